"""What counts as lost, and what a restore refuses."""

import pytest

from jetbridge.api.jetbridge.recovery.rules import data_state, restore_checks
from jetbridge.api.jetbridge.recovery.rules.data_state import Survey
from jetbridge.api.jetbridge.recovery.rules.restore_checks import Records, Wanted
from jetbridge.errors import Conflict, Invalid, NotFound
from jetbridge.model.backup import DataState, Kind, Record
from jetbridge.model.server import TaskState
from tests.unit.api.recovery.build import (
    BOOT,
    DATA,
    FROM_VOLUME,
    NOW,
    VM,
    disk,
    manifest,
    saved_disk,
    saved_flavor,
    saved_volume,
    server,
    volume,
)

INTACT, MISSING, EMPTY = DataState.INTACT, DataState.MISSING, DataState.EMPTY
OWNER = ("p", "u")
WITH_VOLUME = Records(server(), {DATA: volume()})


@pytest.mark.parametrize(
    ("changes", "state"),
    [
        pytest.param({}, None, id="its host knows"),
        pytest.param({"task_state": TaskState.DELETING}, INTACT, id="being deleted"),
        pytest.param({"launched_at": None, "task_state": TaskState.SPAWNING}, INTACT, id="being built"),
        pytest.param({"launched_at": None}, EMPTY, id="never built"),
        pytest.param({"host": None, "shelved_image": "image"}, None, id="the image store knows"),
        pytest.param({"host": None}, MISSING, id="shelved without an image"),
        pytest.param({"host": None, "flavor": FROM_VOLUME}, INTACT, id="shelved, and needs no image"),
    ],
)
def test_what_a_servers_record_says_about_its_data(changes, state):
    assert data_state.of_server(server(**changes)) is state


@pytest.mark.parametrize(
    ("changes", "saved_at", "state"),
    [
        pytest.param({}, NOW, None, id="its host knows"),
        pytest.param({"status": "deleting"}, NOW, INTACT, id="being deleted"),
        pytest.param({"folder_id": None}, NOW, EMPTY, id="blank"),
        pytest.param({"folder_id": None, "status": "error"}, None, EMPTY, id="its creation failed"),
        pytest.param({"folder_id": None, "status": "error"}, NOW, MISSING, id="its restore failed"),
    ],
)
def test_what_a_volumes_record_says_about_its_data(changes, saved_at, state):
    assert data_state.of_volume(volume(**changes), Record(DATA, Kind.VOLUME, NOW, saved_at)) is state


def test_what_the_database_lacks_needs_an_owner():
    restore_checks.require_known_or_new(Wanted(VM, [DATA]), WITH_VOLUME)
    restore_checks.require_known_or_new(Wanted(VM, [DATA], owner=OWNER), Records(None, {}))
    with pytest.raises(NotFound, match=f"Server {VM}"):
        restore_checks.require_known_or_new(Wanted(VM, [DATA]), Records(None, {}))
    with pytest.raises(NotFound, match=f"Volume {DATA}"):
        restore_checks.require_known_or_new(Wanted(VM, [DATA]), Records(server(), {}))


@pytest.mark.parametrize(
    ("records", "named"),
    [
        pytest.param(Records(server(deleted=1), {}), f"Server {VM}", id="a deleted server"),
        pytest.param(Records(None, {}, frozenset({VM})), f"Server {VM}", id="a purged server"),
        pytest.param(Records(server(), {}, frozenset({DATA})), f"Volume {DATA}", id="a deleted volume"),
    ],
)
def test_nothing_deleted_is_revived(records, named):
    with pytest.raises(NotFound, match=named):
        restore_checks.require_known_or_new(Wanted(VM, [DATA], is_newer=True, owner=OWNER), records)


@pytest.mark.parametrize(
    ("volumes", "survey", "refusal"),
    [
        ([], Survey({VM: INTACT, DATA: MISSING}, {"h2": "It is down"}), "Host h2 could not be asked .* It is down."),
        ([], Survey({VM: INTACT, DATA: MISSING}, {}), f"{VM} has its data"),
        ([DATA], Survey({VM: MISSING, DATA: INTACT}, {}), f"{DATA} has its data"),
        ([], Survey({VM: MISSING, DATA: MISSING}, {}), f"Its volume {DATA} has no data"),
    ],
)
def test_an_unknown_host_is_named_first_then_intact_data_then_another_lost_volume(volumes, survey, refusal):
    with pytest.raises(Conflict, match=refusal):
        restore_checks.require_missing(Wanted(VM, volumes), WITH_VOLUME, survey)


@pytest.mark.parametrize(("volumes", "state"), [([DATA], MISSING), ([DATA], EMPTY), ([], INTACT), ([], EMPTY)])
def test_a_server_is_restored_only_while_it_lacks_its_data(volumes, state):
    restore_checks.require_missing(Wanted(VM, volumes), WITH_VOLUME, Survey({VM: MISSING, DATA: state}, {}))
    with pytest.raises(Conflict, match="never replaces"):
        restore_checks.require_missing(Wanted(VM, volumes), WITH_VOLUME, Survey({VM: INTACT, DATA: state}, {}))


def test_a_newer_archive_may_update_a_shelved_server_that_has_no_disk_of_its_own():
    survey, shelved = Survey({VM: INTACT}, {}), server(host=None, flavor=FROM_VOLUME)
    restore_checks.require_missing(Wanted(VM, is_newer=True), Records(shelved, {}), survey)
    for is_newer, recorded in ((False, shelved), (True, server(host=None)), (True, server(flavor=FROM_VOLUME))):
        with pytest.raises(Conflict, match="has its data"):
            restore_checks.require_missing(Wanted(VM, is_newer=is_newer), Records(recorded, {}), survey)


def test_a_disk_on_a_host_goes_before_the_backup():
    lost_volume = disk(id=DATA, server=None, host="h2")
    restore_checks.require_none_on_hosts(Wanted(None, [BOOT]), [disk(), lost_volume])
    with pytest.raises(Conflict, match="Host h1 has its disk folder"):
        restore_checks.require_none_on_hosts(Wanted(VM), [lost_volume, disk()])
    with pytest.raises(Conflict, match=f"Host h2 has its disk {DATA}"):
        restore_checks.require_none_on_hosts(Wanted(None, [DATA]), [disk(), lost_volume])


def test_the_archive_must_hold_each_wanted_volume():
    saved = manifest(saved_disk(), saved_volume(DATA))
    assert restore_checks.saved_volumes(Wanted(VM, [DATA]), saved) == {DATA: saved_volume(DATA)}
    for wanted in (Wanted(VM, [BOOT]), Wanted(VM, attach=[BOOT])):
        with pytest.raises(Invalid, match=f"does not hold volume {BOOT}"):
            restore_checks.saved_volumes(wanted, saved)


@pytest.mark.parametrize(
    ("recorded", "saved"),
    [
        pytest.param(None, manifest(saved_volume(DATA), flavor=saved_flavor(name="")), id="a volume's archive"),
        pytest.param(server(), manifest(saved_volume(BOOT, boot=True)), id="it booted from a volume"),
        pytest.param(server(flavor=FROM_VOLUME), manifest(saved_disk()), id="it boots from a volume"),
    ],
)
def test_the_archive_must_hold_the_servers_kind_of_root_disk(recorded, saved):
    with pytest.raises(Invalid, match="does not hold the root disk"):
        restore_checks.require_root_disk(Wanted(VM), recorded, saved)


def test_only_a_new_server_must_get_its_boot_volume_attached():
    saved = manifest(saved_volume(BOOT, boot=True))
    restore_checks.require_root_disk(Wanted(VM), server(flavor=FROM_VOLUME), saved)
    restore_checks.require_root_disk(Wanted(VM, attach=[BOOT]), None, saved)
    with pytest.raises(Invalid, match=f"boots from volume {BOOT}"):
        restore_checks.require_root_disk(Wanted(VM, [BOOT]), None, saved)


def test_a_server_keeps_its_system_if_its_boot_volume_is_not_restored():
    saved = manifest(saved_volume(BOOT, boot=True))
    assert not restore_checks.gets_saved_system(Wanted(VM), saved)
    assert restore_checks.gets_saved_system(Wanted(VM, [BOOT]), saved)
    assert restore_checks.gets_saved_system(Wanted(VM, is_newer=True), saved)
    assert restore_checks.gets_saved_system(Wanted(VM), manifest(saved_disk()))
