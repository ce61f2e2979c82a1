"""The plan of ``backups restore --all``, for the cases that tests/system/backups/test_restore_newest.py does not reach."""

from datetime import UTC, datetime, timedelta

from jetbridge.cli.machine.backups.plan import Inventory, Record, Setting, plan
from jetbridge.cli.machine.backups.restic import Snapshot, in_order

NIGHT = datetime(2027, 3, 17, 2, tzinfo=UTC)
NOW = NIGHT + timedelta(hours=20)


def at(hours):
    return NIGHT + timedelta(hours=hours)


def saved(subject, hours, *volumes, kind="server", tags=(), **fields):
    return Snapshot(f"{subject}@{hours}", at(hours), subject, {"kind": kind, **dict(tags)}, volumes, **fields)


def server(key, state="missing", **fields):
    return Record(id=key, kind="server", name=key, state=state, **fields)


def volume(key, server_id=None, state="missing", **fields):
    return Record(id=key, kind="volume", name=key, state=state, server_id=server_id, **fields)


def planned(snapshots, records, *, known_until=0, setting=(), **inventory):
    """The database has heard of each backup up to the hour ``known_until``."""
    known = {each.subject: each.time for each in snapshots if each.time <= at(known_until)}
    inventory = Inventory(records=records, **{"saved_at": known, **inventory})
    night = saved("site", 0, kind="control-plane")
    return plan(in_order(snapshots, NOW), inventory, Setting(night, NOW, **dict(setting)))


def sources(result):
    return {each.id: each.snapshot.id for each in result.items}


def left_behind(result):
    return {each.id: each.text.rpartition(" ")[2] for each in result.remarks if each.is_left_behind}


def test_a_volume_that_came_and_went_after_the_night_returns_detached():
    result = planned([saved("a", 0), saved("a", 1, "v"), saved("a", 2)], [server("a")])
    assert (sources(result), result.attach) == ({"a": "a@2", "v": "a@1"}, {})


def test_two_servers_that_have_exchanged_volumes_get_each_other_s():
    snapshots = [saved("a", 0, "v"), saved("b", 0, "w"), saved("a", 1, "w"), saved("b", 2, "v")]
    result = planned(snapshots, [server("a"), server("b"), volume("v", "a"), volume("w", "b")])
    assert (sorted(result.detach), result.attach) == (["v", "w"], {"a": ["w"], "b": ["v"]})
    assert [[item.id for item in each.items] for each in result.uploads] == [["w", "a"], ["v", "b"]]


def test_a_record_that_is_newer_than_the_backups_keeps_its_attachments_and_its_deletions():
    snapshots = [saved("a", 1, "v", "deleted volume"), saved("b", 1), saved("deleted server", 1)]
    records, deleted = [server("a"), server("b"), volume("v", "b")], {"deleted volume", "deleted server"}
    result = planned(snapshots, records, known_until=1, deleted=deleted)
    assert (sources(result), result.detach, result.attach) == ({"a": "a@1", "b": "b@1", "v": "a@1"}, [], {})
    assert [[item.id for item in each.items] for each in result.uploads] == [["v"], ["a"], ["b"]]


def test_what_has_its_data_is_never_restored_and_keeps_its_volumes():
    snapshots = [saved("a", 0, "v"), saved("b", 0), saved("a", 1), saved("b", 2, "v")]
    result = planned(snapshots, [server("a", "intact"), server("b"), volume("v", "a", "intact")])
    assert (sources(result), result.detach, result.attach) == ({"b": "b@2"}, [], {})
    assert "without volume v, which server a has" in result.remarks[0].text


def test_a_state_of_a_newer_service_lets_no_restore_replace_the_data():
    view = {
        "id": "v",
        "kind": "volume",
        "name": "v",
        "created_at": None,
        "size_gb": 1,
        "server_id": None,
        "boots": False,
    }
    snapshots = [saved("v", 0, kind="volume")]
    assert sources(planned(snapshots, [Record.of({**view, "state": "missing"})])) == {"v": "v@0"}
    assert sources(planned(snapshots, [Record.of({**view, "state": "archived"})])) == {}


def test_a_shelved_disk_that_has_survived_stays_and_the_later_backup_is_named():
    result = planned([saved("a", 0), saved("a", 1)], [server("a", "intact", is_shelved=True, shelved_image="i")])
    assert (result.items, left_behind(result)) == ([], {"a": "a@1"})


def test_what_had_no_data_at_the_night_gets_that_of_its_later_backup():
    records = [server("queued", "empty"), volume("blank", state="empty"), volume("unused", state="empty")]
    result = planned([saved("queued", 1, "blank")], records)
    assert (sources(result).keys(), result.attach, result.unsaved) == ({"queued", "blank"}, {"queued": ["blank"]}, [])


def test_a_boot_volume_goes_to_the_server_that_last_had_it():
    result = planned([saved("a", 0, "v"), saved("b", 1, "v")], [server("a"), volume("v", "a", boots=True)])
    assert (sources(result), result.detach, result.attach) == ({"v": "b@1", "b": "b@1"}, ["v"], {"b": ["v"]})
    assert "gave its boot volume" in result.remarks[0].text


def test_a_later_backup_that_is_damaged_is_left_behind():
    result = planned([saved("a", 0), saved("a", 1, is_damaged=True)], [server("a")])
    assert (sources(result), left_behind(result)) == ({"a": "a@0"}, {"a": "a@1"})


def test_a_backup_from_before_its_server_existed_may_be_the_newest():
    result = planned([saved("a", -9000), saved("a", 0)], [server("a", created_at=at(-100))])
    assert (sources(result), left_behind(result)) == ({"a": "a@0"}, {"a": "a@-9000"})


def test_an_unchanged_server_s_backup_is_as_recent_as_the_night_that_confirmed_it():
    snapshots = [saved("stopped", -480, tags={"fingerprint": "f"}), saved("failing", -24)]
    result = planned(snapshots, [server("stopped"), server("failing")], saved_at={"stopped": NIGHT, "failing": at(-24)})
    assert ([each.date for each in result.items], [each.id for each in result.remarks]) == (
        [NIGHT, at(-24)],
        ["failing"],
    )
    assert left_behind(result) == {}


def test_a_new_server_is_only_named_while_a_host_that_may_have_it_is_down():
    result = planned([saved("new", 1)], [], unknown_hosts={"h2": "It is down"})
    assert (result.items, left_behind(result)) == ([], {"new": "new@1"})


def test_a_volume_that_the_database_has_long_forgotten_stays_deleted():
    snapshots = [saved("a", -3000, "forgotten"), saved("a", 0)]
    result = planned(snapshots, [server("a")], saved_at={"a": NIGHT, "site": at(-24)})
    assert (sources(result), result.remarks) == ({"a": "a@0"}, [])


def test_a_chosen_night_leaves_later_backups_and_names_them():
    result = planned([saved("a", 0), saved("a", 1), saved("new", 1)], [server("a")], setting={"as_of_night": True})
    assert (sources(result), left_behind(result)) == ({"a": "a@0"}, {})
    assert {each.id for each in result.remarks} == {"a", "new"}


def test_an_interrupted_restore_of_a_server_that_boots_from_a_volume_is_repeated_or_named():
    """Its volume has its data, but the backup also has its TPM state. One that was saved before has a state of its own."""
    records = [server("a", "intact", is_shelved=True), volume("v", "a", "intact", boots=True)]
    assert sources(planned([saved("a", 1, "v")], records)) == {"a": "a@1"}
    result = planned([saved("a", 0, "v"), saved("a", 1, "v")], records)
    assert (result.items, left_behind(result)) == ([], {"a": "a@1"})
    result = planned([saved("a", 0, "v")], records)
    assert (result.items, result.remarks) == ([], [])
