"""The XML of volumes."""

from dataclasses import replace
from pathlib import PurePosixPath

import pytest

from jetbridge.errors import NotSupported
from jetbridge.model.block_device import drive_letters
from jetbridge.model.volume import LOCAL, RBD, VolumeConnection
from jetbridge.virt.guest import build_domain
from jetbridge.virt.guest.manual import manual_edits
from jetbridge.virt.guest.volumes import GuestVolume, hot_plug_xml, target_of, volumes_of
from jetbridge.virt.xml import parse_xml
from jetbridge.volume.cinder import connection_of
from tests.unit.virt.guests import FILES, translate

ID = "00000000-0000-4000-8000-000000000001"
FILE = GuestVolume(VolumeConnection(LOCAL, ID), 0, PurePosixPath("/data/v.raw"))


def test_an_rbd_disk_names_its_monitors_and_its_secret():
    connection = VolumeConnection(RBD, ID, "pool/a&b", (("192.0.2.1", "6789"),), "cinder", "secret-id")
    assert (
        volumes_of(build_domain(translate(volumes=[GuestVolume(connection, 2)]).guest))[ID].split()
        == (
            f"""<disk type="network" device="disk">
          <driver name="qemu" type="raw" discard="unmap"/>
          <target dev="sdac" bus="scsi"/>
          <source protocol="rbd" name="pool/a&amp;b">
            <host name="192.0.2.1" port="6789"/>
            <auth username="cinder"> <secret type="ceph" uuid="secret-id"/> </auth>
          </source>
          <serial>{ID}</serial>
          <alias name="ua-volume-{ID}"/>
          <address type="drive" controller="0" bus="0" target="3" unit="0"/>
        </disk>"""
        ).split()
    )


CEPH = {"driver_volume_type": "rbd", "name": "pool/a", "hosts": ["192.0.2.1"], "ports": ["6789"]}


def test_cinders_qos_specs_and_block_sizes_reach_the_disk():
    specs = {"read_iops_sec": "100", "read_iops_sec_max": 200, "write_iops_sec": "0", "of_the_back_end": "x"}
    connection = connection_of(ID, {**CEPH, "qos_specs": specs, "logical_block_size": "4096"})
    *_, disk = hot_plug_xml(build_domain(translate().guest), GuestVolume(connection, 0))
    root = parse_xml(disk)
    assert {each.tag: each.text for each in root.find("iotune")} == {"read_iops_sec": "100", "read_iops_sec_max": "200"}
    assert dict(root.find("blockio").attrib) == {"logical_block_size": "4096"}


def test_a_qos_spec_that_is_no_number_is_refused_by_name():
    with pytest.raises(NotSupported, match="read_iops_sec = '1k'"):
        connection_of(ID, {**CEPH, "qos_specs": {"read_iops_sec": "1k"}})


def test_another_connection_type_is_refused_by_name():
    with pytest.raises(NotSupported, match="connection type iscsi"):
        translate(volumes=[GuestVolume(VolumeConnection("iscsi", ID), 0)])


@pytest.mark.parametrize("properties", [{}, {"hw_scsi_model": "lsilogic"}, {"hw_disk_bus": "scsi"}])
def test_a_hot_plugged_volume_has_the_place_that_a_new_definition_gives_it(properties):
    before, after = (build_domain(translate(image_properties=properties, volumes=each).guest) for each in ([], [FILE]))
    *controller, disk = hot_plug_xml(before, FILE)
    assert disk.split() == volumes_of(after)[ID].split()
    assert len(controller) == after.count("virtio-scsi") - before.count("virtio-scsi")
    assert manual_edits(after, before, ()) == []


def test_a_boot_volume_is_the_first_disk():
    files = replace(FILES, root_disk=None, swap_disk=FILES.root_disk)
    guest = translate(files=files, volumes=[replace(FILE, slot=None)]).guest
    assert ([disk.target for disk in guest.disks], target_of(build_domain(guest), ID)) == (["vda", "vdb"], "vda")


def test_drives_are_named_as_in_linux():
    assert [drive_letters(index) for index in (0, 25, 26, 51, 52)] == ["a", "z", "aa", "az", "ba"]
