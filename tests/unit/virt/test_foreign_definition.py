"""An import keeps or names each element of a libvirt definition, and refuses only a guest that could not boot."""

import pytest
from lxml import etree

from jetbridge.errors import Invalid
from jetbridge.virt.libvirt.foreign_definition import account_for, text_of
from jetbridge.virt.xml import parse_xml
from tests.unit.virt.guests import DESKTOP, translate

SYSTEM = "<source file='/images/system.raw'/>"
NAMED_PARTS = {
    *("uuid", "mac", "address", "hostdev", "metadata", "cputune", "vmport", "feature", "on_crash", "serial"),
    *("sound", "shmem", "memballoon", "commandline"),
}


def account(*edits):
    xml = DESKTOP
    for old, new in zip(edits[::2], edits[1::2], strict=True):
        assert old in xml
        xml = xml.replace(old, new, 1)
    return account_for(parse_xml(xml))


def newly_dropped(*edits):
    return set(account(*edits).dropped) - set(account().dropped)


def test_the_server_gets_the_topology_the_hidden_hypervisor_the_clock_and_the_buses():
    found = account()
    guest = translate(image_properties=found.properties).guest
    shape = guest.cpu.topology
    assert (shape.sockets, shape.cores, shape.threads, guest.kvm_hidden, guest.clock) == (1, 2, 2, True, "localtime")
    assert (text_of(found.root, "source/@file"), guest.disks[0].bus) == ("/images/system.raw", "sata")
    assert [(text_of(each.element, "target/@dev"), each.bus) for each in found.data_disks] == [
        ("sda", "sata"),
        ("vda", "scsi"),
    ]
    assert found.description == "Workstation with a GPU"


def test_everything_else_is_named():
    assert account().dropped == (
        "passed-through devices, and any data on them",
        "the MAC and IP addresses",
        "its CD-ROM and floppy drives, with their media",
        "the UUID, by which licensed software may know the machine",
        "the version of the machine type, and the addresses of the devices",
        "the bus virtio of the disk vda, which becomes a volume on scsi",
        "<metadata>",
        "<cputune>",
        "value='whatever' in <features><hyperv><vendor_id>",
        "<features><vmport state='off'>",
        "<cpu><feature policy='require' name='topoext'>",
        "<on_crash>restart",
        "cache='writeback' in <disk sda><driver>",
        "<disk sda><serial>DATA1",
        "<sound model='ich9'>",
        "<shmem name='looking-glass'>",
        "<memballoon model='none'>",
        "<qemu:commandline>",
    )


@pytest.mark.parametrize(("offset", "windows"), [("localtime", False), ("utc", True)])
def test_the_clock_does_not_depend_on_the_system(offset, windows):
    linux = ("microsoft.com/win", "debian.org", "<hyperv", "<other", "</hyperv", "</other")
    found = account("localtime", offset, *(() if windows else linux))
    guest = translate(image_properties=found.properties).guest
    assert (guest.clock, guest.hyperv is not None) == (offset, windows)


def test_an_unknown_element_is_named_unless_a_part_around_it_is():
    silent = set()
    for number, _ in enumerate(parse_xml(DESKTOP).iter()):
        domain = parse_xml(DESKTOP)
        etree.SubElement(parent := list(domain.iter())[number], "novel")
        around = [etree.QName(each).localname for each in (parent, *parent.iterancestors())]
        is_in_named_part = NAMED_PARTS.intersection(around) or parent.xpath("ancestor-or-self::disk[@device='cdrom']")
        if not is_in_named_part and not any("<novel>" in text for text in account_for(domain).dropped):
            silent.add("/".join(reversed(around)))
    assert silent == set()


@pytest.mark.parametrize(
    ("old", "new", "named"),
    [
        ("e1000e", "vmxnet", "<interface><model type='vmxnet'>"),
        ("offset='localtime'", "offset='variable'", "offset='variable' in <clock>"),
        ("dies='1' cores='2'", "dies='2' cores='1'", "dies='2' in <cpu><topology>"),
        ("<source file='/images/data.raw'/>", "<source protocol='rbd' name='a/b'/>", "the disk sda, which is not"),
        ("</os>", "<nvram format='qcow2'>/a</nvram></os>", "the UEFI variables, which are in qcow2"),
    ],
)
def test_what_a_server_cannot_have_is_named_and_not_refused(old, new, named):
    assert [text.startswith(named) for text in newly_dropped(old, new)] == [True]


def test_the_root_disk_keeps_its_scsi_controller():
    on_scsi = ("dev='sdb' bus='sata'", "dev='sdb' bus='scsi'", "<input ")
    for model, kept in (("lsilogic", "lsilogic"), ("virtio-transitional", "virtio-scsi")):
        found = account(*on_scsi, f"<controller type='scsi' index='0' model='{model}'/><input ")
        assert (found.properties["hw_disk_bus"], found.properties["hw_scsi_model"]) == ("scsi", kept)


@pytest.mark.parametrize(
    ("edits", "reason"),
    [
        (("<boot order='2'/>", "", "</hostdev>", "<boot order='2'/></hostdev>"), "boots from a passed-through drive"),
        (("order='2'", "order='3'", "</hostdev>", "<boot order='2'/></hostdev>"), "boots from a passed-through drive"),
        ((SYSTEM, "<source protocol='rbd' name='a/b'/>"), "boot disk sdb"),
        ((SYSTEM, f"{SYSTEM}<encryption format='luks'/>"), "boot disk sdb"),
        (("dev='sdb' bus='sata'", "dev='sdb' bus='xen'"), "could not boot"),
    ],
)
def test_a_guest_whose_copy_could_not_boot_is_refused(edits, reason):
    with pytest.raises(Invalid, match=reason):
        account(*edits)
