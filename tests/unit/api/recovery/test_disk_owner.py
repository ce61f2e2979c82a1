"""Which server gets an unused disk, and with which flavor and system."""

from dataclasses import replace

import pytest

from jetbridge.api.jetbridge.recovery.rules import disk_owner
from jetbridge.errors import Conflict
from jetbridge.model.disk import ServerNote
from jetbridge.model.image import Image, ImageStatus
from jetbridge.model.request_spec import RequestSpec
from tests.unit.api.recovery.build import NOW, SMALL, VM, disk, server

NOTE = ServerNote(VM, "vm", "p", "u", {})
LARGE = replace(SMALL, name="large", root_gb=20)
STORED = RequestSpec(VM, "p", SMALL, "rebuilt", {"os_distro": "fedora"}, prefers_uefi=True)
NOTED = RequestSpec(VM, "p", LARGE, "first", {"os_distro": "debian", "hw_firmware_type": "uefi"})


def test_a_named_server_must_be_in_the_project_of_the_note():
    disk_owner.require_same_project(disk(note=NOTE), server())
    disk_owner.require_same_project(disk(), server(project_id="other"))
    with pytest.raises(Conflict, match="belongs to project p"):
        disk_owner.require_same_project(disk(note=NOTE), server(project_id="other"))


def test_the_record_goes_before_the_note():
    assert disk_owner.own_server(disk(note=NOTE), server()) == server()
    assert disk_owner.own_server(disk(note=NOTE), None) == NOTE


def test_a_note_does_not_revive_a_deleted_server():
    with pytest.raises(Conflict, match=r"belongs to a deleted server\. Create a server"):
        disk_owner.own_server(disk(note=NOTE), server(deleted=True))


@pytest.mark.parametrize("note", [None, replace(NOTE, uuid="other")])
def test_only_its_own_note_records_a_server(note):
    with pytest.raises(Conflict, match=r"does not say which server it belongs to\. Create a server"):
        disk_owner.own_server(disk(note=note), None)


def test_only_the_disks_own_server_returns_to_the_noted_flavor():
    assert disk_owner.usual_flavor(disk(), NOTED, server()) == LARGE
    assert disk_owner.usual_flavor(disk(), NOTED, server(uuid="other")) == SMALL
    assert disk_owner.usual_flavor(disk(), None, server()) == SMALL


def test_only_a_grown_disk_enlarges_the_flavor():
    assert disk_owner.with_grown_disk(SMALL, NOTED) == SMALL
    assert disk_owner.with_grown_disk(SMALL, replace(NOTED, flavor=LARGE.grown_to(50))).root_gb == 50


def test_a_joined_hosts_word_changes_no_recorded_servers_shares():
    assert disk_owner.gets_noted_shares(disk(), server(), is_new=False)
    assert disk_owner.gets_noted_shares(disk(joined=True), server(), is_new=True)
    assert not disk_owner.gets_noted_shares(disk(joined=True), server(), is_new=False)
    assert not disk_owner.gets_noted_shares(disk(), server(uuid="other"), is_new=False)


def test_a_rebuilt_server_returns_to_the_noted_image_and_firmware():
    assert disk_owner.other_base(disk(base="first"), NOTED, STORED) is None
    spec = disk_owner.with_system_of(disk(base="first"), NOTED, STORED, None)
    assert (spec.image_ref, spec.image_properties, spec.prefers_uefi) == ("first", NOTED.image_properties, False)


def test_the_disks_base_overrules_the_noted_image_but_not_its_firmware():
    over_base = disk(base="rebuilt")
    assert disk_owner.other_base(over_base, NOTED, STORED) == "rebuilt"
    assert disk_owner.other_base(over_base, None, STORED) is None
    base = Image("rebuilt", "p", ImageStatus.ACTIVE, NOW, properties={"os_distro": "arch", "hw_firmware_type": "bios"})
    spec = disk_owner.with_system_of(over_base, NOTED, STORED, base)
    assert (spec.image_ref, spec.image_properties) == ("rebuilt", {"os_distro": "arch", "hw_firmware_type": "uefi"})
