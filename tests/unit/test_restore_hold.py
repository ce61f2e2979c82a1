"""Which evidence puts a server of a restored database on hold."""

from types import SimpleNamespace

import pytest

from jetbridge.mdev.marks import is_marked, marked
from jetbridge.model.disk import DiskKind, UnusedDisk
from jetbridge.model.restore_hold import Evidence, GuestReport, Hold, hold_of

UNCHANGED, CHANGED, ABSENT = GuestReport


def disk(host="h2", guest="shutoff", **more):
    return [UnusedDisk("folder", DiskKind.LOST, host, guest=guest, **more)]


CASES = {
    "nothing has changed": ("h1", Evidence(UNCHANGED), None),
    "its host has not reported": ("h1", Evidence(UNCHANGED, unreported={"h1"}), Hold("h1")),
    "another host has not reported": ("h1", Evidence(UNCHANGED, unreported={"h2"}), None),
    "it has left its host for an unknown one": ("h1", Evidence(ABSENT, unreported={"h2"}), Hold("h2")),
    "it was shelved, and a host has not reported": (None, Evidence(UNCHANGED, unreported={"h2"}), Hold("h2")),
    "it was deleted": ("h1", Evidence(ABSENT), None),
    "it has changed": ("h1", Evidence(CHANGED), Hold()),
    "it has changed on a host that is forced down": ("h1", Evidence(CHANGED, forced_down={"h1"}), None),
    "it has a newer shelved disk": ("h1", Evidence(ABSENT, has_shelved_image=True), Hold()),
    "it has an older shelved disk": ("h1", Evidence(UNCHANGED, has_shelved_image=True), None),
    "it has a guest elsewhere": ("h1", Evidence(UNCHANGED, disks=disk()), Hold()),
    "that guest's host is forced down": ("h1", Evidence(ABSENT, disks=disk(), forced_down={"h2"}), None),
    "a failed move has left a folder": ("h1", Evidence(UNCHANGED, disks=disk(guest=None)), None),
    "its only folder is elsewhere": ("h1", Evidence(ABSENT, disks=disk(guest=None)), Hold()),
    "only a joined host says so": ("h1", Evidence(UNCHANGED, disks=disk(joined=True)), None),
    "a joined host has a signed note": ("h1", Evidence(UNCHANGED, disks=disk(joined=True, signed=True)), Hold()),
    "its own joined host says so": ("h1", Evidence(ABSENT, disks=disk("h1", joined=True)), Hold()),
}


@pytest.mark.parametrize(("host", "evidence", "hold"), CASES.values(), ids=CASES)
def test_a_server_is_held_only_if_it_may_have_newer_data(host, evidence, hold):
    assert hold_of(SimpleNamespace(host=host), evidence) == hold


def test_a_member_learns_no_host_and_no_command_of_an_administrator():
    assert "h1" not in Hold("h1").reason("uuid", is_admin=False)
    assert "jetbridge adopt" not in Hold().reason("uuid", is_admin=False)


def test_only_a_marked_uuid_counts_as_ours():
    uuid = "c0ffee00-0000-4000-8000-000000000001"
    assert is_marked(marked(uuid))
    assert not is_marked(uuid)
    assert not is_marked("")
