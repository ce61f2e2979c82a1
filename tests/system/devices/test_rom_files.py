"""A card's ROM file comes from the host's configuration, and an edit by hand is named when it is dropped."""

import json

import pytest

from jetbridge.config.settings import Settings
from jetbridge.diagnose.doctor import examine
from jetbridge.diagnose.machine import Hardware, Machine
from jetbridge.diagnose.probe import Probe
from jetbridge.errors import PciConfigInvalidSpec
from jetbridge.pci.device_spec import parse_device_specs
from jetbridge.virt.apparmor import GUEST_RULES, LOCAL_GUEST_RULES
from jetbridge.virt.guest.document import roms_of
from jetbridge.virt.hostfacts import SysfsFacts
from jetbridge.virt.libvirt.files import LocalHostFiles
from tests.system.support.cloud import T4, T4_ALIAS, VF_CARD, VF_SPEC, fleet, gpu, host, hypervisor, running
from tests.system.support.guest_state import audit_text, last_action_details
from tests.system.support.moves import KINDS, V100, Guest, check_agreement, delete_all, flavor, prepare

pytestmark = pytest.mark.all_in_one
ROM = "/usr/share/vgabios/a <card> & co.rom"
TURNS = {**KINDS["pci"], "jetbridge:release_on_stop": "true"}
GPU, AUDIO, ACCELERATOR = "0000:01:00.0", "0000:01:00.1", "0000:05:00.0"


def hosts(rom=ROM, **simulate):
    named = {"rom_file": rom} if rom else {}
    audio = gpu(1, address=AUDIO, product_id="10f8", iommu_group=7, **{"class": "0x040300"})
    devices = [gpu(1, iommu_group=7, **{"class": "0x030000"}), audio, gpu(5, **V100), VF_CARD]
    lines = [{"address": "0000:01:00.*", **named}, {**VF_SPEC[0], **named}, T4]
    return fleet(
        host("h1", devices, simulate=simulate),
        {"name": "h2", "devices": [gpu(2, 0)], "numa": {"cpus_per_cell": 8, "memory_mb_per_cell": 8192}},
        pci={"device_spec": lines, "alias": [T4_ALIAS]},
        accelerator={"device_spec": [{**V100, "type": "GPU", **named}]},
    )


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    with running(tmp_path_factory.mktemp("state"), hosts()) as started:
        prepare(started)
        yield started


@pytest.fixture
def cloud(shared):
    yield shared
    delete_all(shared)


def edit(guest, old, new):
    libvirt = hypervisor(guest.cloud, guest.host)
    xml = libvirt.domain_xml(libvirt.domain_by_uuid(guest.id).name, defined=True)
    assert old in xml
    libvirt.define_domain(xml.replace(old, new, 1))


@pytest.mark.slow
def test_the_file_belongs_to_the_card_through_releases_and_moves_and_is_not_shown_as_a_tag(cloud):
    guest = Guest.boot(cloud, TURNS)
    assert (guest.devices, roms_of(guest.xml), audit_text(cloud)) == ({GPU, AUDIO}, {GPU: ROM}, "")
    guest.do("os-stop")
    assert audit_text(cloud) == ""
    guest.do("os-start")
    assert (roms_of(guest.xml), last_action_details(guest).strip()) == ({GPU: ROM}, "")
    assert not any(
        "vgabios" in cloud.client.get(f"{cloud.url}/jetbridge/v1/{each}").text for each in ("devices", "pools")
    )
    guest.do("migrate")
    assert (guest.host, roms_of(guest.xml)) == ("h2", {})


def test_an_accelerator_and_a_port_get_the_file_of_their_line(cloud):
    guest = Guest.boot(cloud, KINDS["accelerator"], "port")
    assert roms_of(guest.xml) == dict.fromkeys(guest.devices, ROM)
    assert {ACCELERATOR} < guest.devices


@pytest.mark.slow
def test_a_start_follows_the_configuration_and_explains_an_unreadable_file(launch):
    guest = Guest.boot(cloud := launch(hosts(rom=None)), KINDS["pci"])
    for rom in (ROM, None):
        guest.do("os-stop")
        cloud.reload(hosts(rom))
        guest.do("os-start")
        assert roms_of(guest.xml).get(GPU) == rom
    guest.do("os-stop")
    error = f'-device {{"driver":"vfio-pci","host":"{GPU}"}}: failed to find romfile "/root/card.rom"'
    cloud.reload(hosts("/root/card.rom", fail={"start_domain": {"error": error, "times": 1}}))
    assert guest.attempt("os-start") == "SHUTOFF"
    assert "put it in /usr/share/vgabios" in last_action_details(guest)
    assert guest.do("os-start") == "ACTIVE"
    check_agreement(cloud)


def test_a_rom_added_by_hand_outlasts_a_stop_and_is_named_by_audit_and_by_the_release(cloud):
    guest = Guest.boot(cloud, KINDS["pci"], on="h2")
    edit(guest, "</hostdev>", "<rom file='/srv/mine.rom'/></hostdev>")
    named = "<rom> of hostdev 0000:02:00.0"
    assert named in audit_text(cloud)
    guest.do("os-stop")
    guest.do("os-start")
    assert "/srv/mine.rom" in guest.xml
    guest.do("os-stop")
    guest.do("jetbridge:release")
    assert named in last_action_details(guest)


@pytest.mark.parametrize(
    ("old", "new", "named"),
    [
        ("<acpi/>", "<acpi/><pae/>", "the changed element <features>"),
        ("<on_crash>destroy</on_crash>", "", "removes <on_crash>"),
        ('<model type="virtio"/>', '<model type="e1000"/>', "<model> of interface"),
        ('model="virtio-scsi"', 'model="lsilogic"', "the changed element <controller>"),
    ],
)
def test_an_edit_of_a_released_server_is_named_by_the_start_that_drops_it(cloud, old, new, named):
    pinned = flavor(cloud, {**TURNS, "hw:cpu_policy": "dedicated"})
    guest = Guest(cloud, cloud.boot(pinned, networks="auto", config_drive=True))
    guest.wait_stable()
    guest.do("os-stop")
    edit(guest, old, new)
    assert named in audit_text(cloud)
    guest.do("os-start")
    assert named in last_action_details(guest)
    assert ";" not in last_action_details(guest)
    assert audit_text(cloud) == ""


@pytest.mark.parametrize("value", ["card.rom", "", 7, "/a\nb", "/" + "x" * 1024])
def test_a_value_that_is_no_absolute_path_is_refused(tmp_path, value):
    with pytest.raises(PciConfigInvalidSpec, match=r"rom_file .* is not an absolute path"):
        parse_device_specs([json.dumps({**T4, "rom_file": value})], SysfsFacts(LocalHostFiles(tmp_path)))


@pytest.mark.parametrize(
    ("path", "content", "rule", "cause"),
    [
        ("/usr/share/vgabios/a.rom", b"\x55\xaa", "", None),
        ("/srv/a.rom", b"\x55\xaa", '"/srv/a.rom" r,', None),
        ("/srv/a.rom", b"\x55\xaa", "", "no AppArmor rule"),
        ("/usr/share/vgabios/a.rom", b"NVGI", "", "55 AA"),
        ("/usr/share/vgabios/a.rom", b"", "", "missing"),
    ],
)
def test_doctor_checks_the_file(tmp_path, path, content, rule, cause):
    files = {
        "/usr/bin/virsh": b"",
        "/sys/module/apparmor/parameters/enabled": b"Y",
        GUEST_RULES: b"  /usr/share/vgabios/** r,\n",
        LOCAL_GUEST_RULES: rule.encode(),
        path: content,
    }
    for name, data in files.items():
        (tmp_path / name[1:]).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name[1:]).write_bytes(data)
    machine = Machine("h1", Settings(pci_device_spec=(json.dumps({**T4, "rom_file": path}),)))
    findings = examine(machine, Probe(Hardware((), LocalHostFiles(tmp_path))))["findings"]
    assert [cause in each["cause"] for each in findings if each["code"] == "device.rom"] == [True] * bool(cause)
