"""The defaults that a host adds at a start, a share's caching and the import of a definition, on real libvirt."""

import os
import re
from contextlib import closing
from dataclasses import replace

import pytest

from jetbridge.image.tiny import tiny_disk
from jetbridge.numa.preference import NodePreference
from jetbridge.virt.guest import GuestOptions, build_domain, parse_domain
from jetbridge.virt.guest.tuning import tuned
from jetbridge.virt.libvirt.connection import LibvirtConnection
from tests.guest.clouds import RealCloud
from tests.guest.commands import JETBRIDGE, jetbridge
from tests.guest.hardware import machine_and_addresses
from tests.guest.two_hosts import upload
from tests.system.support.guest_state import audit_text
from tests.system.support.moves import Guest, flavor
from tests.system.support.volumes import Volume
from tests.unit.virt.guests import DESKTOP, FLAVOR, SERVER, device, request, translate

pytestmark = pytest.mark.timeout(900)


@pytest.fixture(scope="module")
def cloud(host):
    started = RealCloud(host)
    started.deadline = 300
    started.start()
    yield started
    started.stop()


@pytest.fixture
def guest(cloud):
    image = upload(cloud, "raw", tiny_disk(), os_shutdown_timeout="0")
    booted = Guest(cloud, cloud.boot(flavor(cloud, {}, ram=64), imageRef=image, config_drive=True))
    assert booted.wait_stable() == "ACTIVE"
    yield booted
    cloud.remove({"id": booted.id})


def direct_files(host, guest):
    """Return the names of the files that the guest's QEMU has open with O_DIRECT."""
    listed = host.run(
        f"cd /proc/$(cat /run/libvirt/qemu/$(virsh domname {guest.id}).pid);"
        " for each in $(ls fd); do echo $(readlink fd/$each) $(grep flags fdinfo/$each); done"
    )
    return {
        path.rpartition("/")[2]
        for path, flags in re.findall(r"(\S+) flags: (\d+)", listed)
        if int(flags, 8) & os.O_DIRECT
    }


@pytest.mark.ci
def test_disks_images_and_volumes_bypass_the_page_cache_in_version_2_only(host, cloud, guest):
    (volume := Volume.create(cloud)).attach(guest).raise_for_status()
    volume.wait("in-use")
    expected = {"root.qcow2", cloud.show(guest.id)["image"]["id"], f"{volume.id}.raw"}
    assert direct_files(host, guest) == expected
    assert guest.do("createImage", {"name": "copy"}) == "ACTIVE"
    for version, files in ((1, set()), (2, expected)):
        guest.do("jetbridge:upgradeHardware", {"version": version})
        guest.do("reboot", {"type": "SOFT"})
        assert (direct_files(host, guest), audit_text(cloud)) == (files, "")
    volume.detach(guest)
    assert (direct_files(host, guest), audit_text(cloud)) == (expected - {f"{volume.id}.raw"}, "")


def test_the_machine_version_and_the_addresses_outlast_a_resize_and_a_shelve(host, cloud, guest):
    guest.do("os-stop")
    older = "s/pc-q35-[0-9.]*/pc-q35-6.2/; s/bus='0x01'/bus='0x07'/"
    host.run(f'virsh dumpxml {guest.id} | sed "{older}" >older.xml; virsh define older.xml')
    guest.do("os-start")
    expected = machine_and_addresses(guest.xml)
    assert expected[0] == "pc-q35-6.2"
    for actions in (["revertResize"], ["confirmResize", "shelve", "unshelve"]):
        guest.resize({}, ram=128)
        assert machine_and_addresses(guest.xml) == expected
        for action in actions:
            guest.do(action)
        assert (machine_and_addresses(guest.xml), audit_text(cloud)) == (expected, "")


def test_a_guest_that_fails_with_its_tuning_starts_without_it(host, cloud, guest):
    name = host.run(f"virsh domname {guest.id}").strip()
    with closing(LibvirtConnection(host.uri, "h1", cloud.state)) as libvirt:
        libvirt.destroy_domain(name)
        libvirt.start_domain(name, near=NodePreference(63, (4095,)))
        assert libvirt.domain_by_name(name).state == "running"
        assert "numatune" not in libvirt.domain_xml(name)
        assert "numatune" not in libvirt.domain_xml(name, defined=True)
        assert libvirt.domain_by_name(name).tuning_error


def test_libvirt_gives_qemu_the_threads_for_a_large_guest(host):
    server = replace(SERVER, flavor=replace(FLAVOR, memory_mb=32768))
    gpu = {"requests": (request("r1"),), "devices": (device("0000:3b:00.0", "r1"),)}
    xml = build_domain(translate(server=server, options=GuestOptions(virt_type="qemu"), **gpu).guest)
    xml = tuned(xml, None, lambda path: False, may_read_cpu_maps=True)
    (host.folder / "large.xml").write_text(re.sub(r"(?s)<hostdev.*</hostdev>", "", xml))  # this host has no VFIO
    assert '"prealloc":true,"prealloc-threads":4' in host.run("virsh domxml-to-native qemu-argv --xml large.xml")


def test_an_imported_desktop_keeps_its_hardware_and_the_rest_is_named(host, cloud):
    xml = DESKTOP.replace("/images", str(host.folder)).replace("type='kvm'", "type='qemu'")
    xml = xml.replace(">4</vcpu>", ">2</vcpu>").replace("cores='2'", "cores='1'")  # a guest cannot outgrow its host
    (host.folder / "desktop.xml").write_text(xml.replace("host-passthrough", "maximum"))
    host.run("truncate -s 1M data.raw scratch.raw; truncate -s 2M system.raw; virsh define desktop.xml")
    host.run(f"{JETBRIDGE} export --libvirt desktop {host.folder}/desktop.tar")
    chosen = flavor(cloud, {}, ram=128, vcpus=2)
    result = jetbridge(
        cloud, ["import", host.folder / "desktop.tar", "--flavor", chosen, "--network", "none", "--json"]
    )
    copy = parse_domain(host.run(f"virsh dumpxml {result['id']}"))
    shape = copy.cpu.topology
    assert (shape.sockets, shape.cores, shape.threads, copy.kvm_hidden, copy.clock) == (1, 1, 2, True, "localtime")
    assert sorted(each.bus for each in copy.disks if each.device == "disk") == ["sata", "sata", "scsi"]
    assert (result["volumes"], result["warnings"]) == (["desktop-sda", "desktop-vda"], [])
    assert all(name in " ".join(result["left_out"]) for name in ("<shmem", "<cputune>", "topoext", "qemu:commandline"))
