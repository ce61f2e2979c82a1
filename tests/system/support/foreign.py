"""Guests of another system on simulated hosts, under the names that our first servers would get."""

from jetbridge.virt.simulated.state import Domain, Store

GUESTS = {"instance-00000001": "running", "instance-00000002": "shutoff"}
FOLDERS = (*GUESTS, "instance-00000003")  # the last has no domain


def add_guests(folder):
    """Add the guests to the simulated host in ``folder``, before its agent starts. Return their snapshot."""
    store = Store(folder.name, folder)
    memory = store.load()
    for name, state in GUESTS.items():
        uuid = f"{name[-8:]}-0000-4000-8000-00000000f0f0"
        xml = f"<domain type='kvm'><name>{name}</name><uuid>{uuid}</uuid><os firmware='efi'/></domain>"
        memory.domains[name] = Domain(name, uuid, xml, state, live_xml=xml if state == "running" else None)
    store.save(memory)
    for name in FOLDERS:
        (folder / "guests" / name).mkdir(parents=True)
        (folder / "guests" / name / "disk").write_text(f"data of {name}")
    return snapshot(folder)


def snapshot(folder):
    """Return the domain and files of each foreign name."""
    domains = Store(folder.name, folder).load().domains
    return {
        name: (domains.get(name), {path.name: path.read_bytes() for path in (folder / "guests" / name).glob("*")})
        for name in FOLDERS
    }
