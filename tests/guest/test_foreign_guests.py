"""On a real libvirtd, no operation changes a guest that is not the server's own."""

import pytest

from tests.guest.clouds import RealCloud
from tests.system.support.lost_data import copy_databases

FIRST, SECOND = "instance-00000001", "instance-00000002"


@pytest.fixture(scope="module")
def cloud(host):
    cloud = RealCloud(host)
    cloud.start()
    cloud.flavor("small", {}, ram=32)
    yield cloud
    cloud.stop()


def define_foreign(host, name):
    """Define a UEFI guest with a disk and an NVRAM file."""
    (host.folder / "foreign.xml").write_text(
        f"""<domain type='qemu'><name>{name}</name><memory unit='MiB'>64</memory>
        <os firmware='efi'><type machine='q35'>hvm</type></os><features><acpi/></features>
        <devices><disk type='file'><source file='{host.folder}/{name}.raw'/><target dev='vda'/></disk></devices></domain>"""
    )
    host.run(
        f"head -c 65536 /dev/urandom >{name}.raw; virsh define foreign.xml; virsh start --paused {name}; virsh destroy {name}"
    )


def state_of_guests(host, *names):
    """Return the state, XML and file checksums of these guests."""
    return host.run(
        f"for name in {' '.join(names)}; do virsh domstate $name; virsh dumpxml $name; virsh dumpxml --inactive $name;"
        ' find . /var/lib/libvirt/qemu/nvram -type f -path "*$name*" ! -name "*.log" ! -name "*.xml" -exec sha256sum {} +; done'
    )


def next_name(cloud):
    return f"instance-{cloud.sql('SELECT count(*) FROM instances')[0][0] + 1:08x}"


def test_boots_failures_and_deletes_leave_guests_with_our_names_unchanged(host, cloud):
    define_foreign(host, FIRST)
    define_foreign(host, SECOND)
    # Legacy firmware for the running guest: UEFI would write to its own NVRAM.
    host.run(
        f"virsh dumpxml {FIRST} | sed \"s/ firmware='efi'//; /<nvram/d; /<loader/d; /<firmware>/,/<.firmware>/d\" >foreign.xml;"
        f" virsh define foreign.xml; virsh start {FIRST}"
    )
    before = state_of_guests(host, FIRST, SECOND)
    assert all(text in before for text in ("running", "shut off", f"{SECOND}_VARS.fd\n", f"{FIRST}.raw\n"))
    for _ in (FIRST, SECOND):
        cloud.steps.clear()
        server = cloud.create()
        steps = cloud.steps[cloud.steps.index("folder") : cloud.steps.index("start") + 1]
        assert server["status"] == "ACTIVE", server
        assert host.run(f"virsh domname {server['id']}").strip() == server["OS-EXT-SRV-ATTR:instance_name"]
        cloud.remove(server)
    assert {name: each["notice"] for name, each in cloud.audit().items()} == {FIRST: True, SECOND: True}

    for cloud.fail_at in steps:
        define_foreign(host, name := next_name(cloud))
        foreign_before = state_of_guests(host, name)
        server = cloud.create()
        assert "injected failure" in str(server["fault"]), cloud.fail_at
        cloud.fail_at = None
        cloud.remove(server)
        assert state_of_guests(host, name) == foreign_before
        assert server["id"] not in host.run("virsh list --all --uuid")
    assert state_of_guests(host, FIRST, SECOND) == before
    assert not list(cloud.state.glob("instances/*/owner"))


def test_a_guest_that_took_the_name_of_a_lost_domain_is_not_rebooted_or_deleted(host, cloud):
    server = cloud.create()
    name = server["OS-EXT-SRV-ATTR:instance_name"]
    host.run(f"virsh destroy {name}; virsh undefine {name}")
    cloud.wait(server["id"], "SHUTOFF")
    define_foreign(host, name)
    before = host.run(f"virsh start --paused {name} >/dev/null; virsh dumpxml {name}")
    cloud.act(server["id"], "reboot", {"type": "HARD"})
    renamed = cloud.wait(server["id"], "ACTIVE")
    assert renamed["OS-EXT-SRV-ATTR:instance_name"] != name
    cloud.remove(renamed)
    assert host.run(f"virsh dumpxml {name}") == before


def test_a_server_that_a_restored_database_forgot_is_kept_and_listed(host, cloud, tmp_path):
    copy_databases(cloud, cloud.state, tmp_path)
    name = cloud.create()["OS-EXT-SRV-ATTR:instance_name"]
    before = state_of_guests(host, name)
    assert "root.qcow2\n" in before
    copy_databases(cloud, tmp_path, cloud.state)
    assert next_name(cloud) == name
    server = cloud.create()
    assert server["status"] == "ACTIVE", server
    cloud.remove(server)
    assert state_of_guests(host, name) == before

    finding = cloud.audit()[name]
    assert not finding["notice"]
    advice, by_hand = finding["text"].removesuffix(")").split("(or: ")
    assert f"jetbridge disks recover {name}" in advice
    host.run(by_hand)
    assert name not in cloud.audit()
