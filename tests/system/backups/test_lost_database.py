"""``up`` refuses a damaged or lost database, and both ways back leave each server as it was."""

import re
import shlex

import pytest

from jetbridge.cli.main import run
from jetbridge.cli.shared.failures import UNREACHABLE
from jetbridge.errors import JetbridgeError
from tests.damaged_databases import crash_and_damage, garble_schema, zero_page
from tests.system.support.backups import Nightly
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.joined import JoinedCloud
from tests.system.support.lost_controller import lose_controller
from tests.system.support.moves import Guest, check_agreement
from tests.system.support.queues import RELEASE
from tests.system.support.restores import (
    adopt_fixture,  # noqa: F401
    back_up,
    check_adopted,
    forgotten,
    restore,
    state_of,
)
from tests.system.support.teams import with_users
from tests.system.support.volumes import GPU

pytestmark = [pytest.mark.all_in_one, pytest.mark.direct_hosts("stops the hosts with the service")]

ONE_CARD = fleet(host("h1", [gpu(1)], disk_gb=100))
LARGE = {"ram": 209715}
"""A generated flavor has most of the memory of a host with one card."""
RUNNING, RELEASED = ("h1", "active", "full"), ("h1", "stopped", "disks_only")


@pytest.fixture
def cloud(tmp_path):
    with running(tmp_path, ONE_CARD) as started:
        yield started


LOSSES = {
    "deleted": lambda database: database.unlink(),
    "zeroed page": lambda database: zero_page(database, "instances"),
    "garbled schema": garble_schema,
}


def files_of(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def refused_start(cloud):
    before = files_of(cloud.state)
    with pytest.raises(JetbridgeError) as refusal:
        cloud.start()
    assert files_of(cloud.state) == before
    return refusal.value.message


def take_turns(cloud):
    """Return two released servers and a running one, which have shared the card."""
    released = []
    for _ in range(2):
        released.append(Guest.boot(cloud, GPU | RELEASE, **LARGE))
        released[-1].do("os-stop")
    return [*released, Guest.boot(cloud, GPU | RELEASE, **LARGE)]


def assert_as_they_were(guests):
    assert [state_of(each) for each in guests] == [RELEASED, RELEASED, RUNNING]
    assert [each.read() for each in guests] == [each.id for each in guests]


@pytest.mark.parametrize(
    "loss", ["deleted", *(pytest.param(each, marks=pytest.mark.slow) for each in list(LOSSES)[1:])]
)
def test_without_a_backup_the_advice_of_up_brings_the_servers_back(cloud, adopt, loss):
    guests, database = take_turns(cloud), cloud.state / "jetbridge.sqlite3"
    cloud.stop()
    assert run(["db", "start-empty", "--state-dir", str(cloud.state)]) == 1  # it is intact
    damaged = LOSSES[loss](database)

    message = refused_start(cloud)
    assert "jetbridge backups restore --all" in message
    assert "SELECT" not in message
    assert run(shlex.split(re.search("`jetbridge (db start-empty.*?)`", message)[1])) == 0
    assert [each.read_bytes() for each in cloud.state.glob("lost-*/jetbridge.sqlite3")] == [damaged] * bool(damaged)
    cloud.start()
    adopt(cloud, "--yes")
    assert_as_they_were(guests)
    check_adopted(cloud, adopt)
    assert [guests[2].do("os-stop"), guests[0].do("os-start")] == ["SHUTOFF", "ACTIVE"]


@pytest.mark.slow
@pytest.mark.parametrize("table", ["flavors", None], ids=["zeroed page", "emptied"])
def test_doctor_and_an_unconfirmed_restore_leave_a_damaged_database_as_it_is(cloud, capsys, table):
    back_up(cloud)
    cloud.stop()
    damaged, state = crash_and_damage(cloud.state / "jetbridge.sqlite3", table), ["--state-dir", str(cloud.state)]
    run(["doctor", *state])
    assert "IOMMU:" in capsys.readouterr().out
    assert run(["restore", str(cloud.folder / "backup"), *state]) == 2
    assert {each: each.read_bytes() for each in damaged} == damaged


@pytest.mark.slow
def test_a_database_that_another_command_has_created_anew_is_still_lost(cloud):
    Guest.boot(cloud, GPU)
    cloud.stop()
    for each in cloud.state.glob("*.sqlite3"):
        each.unlink()
    assert run(["db", "upgrade", "--state-dir", str(cloud.state)]) == 0
    assert "the state folder has servers' disks" in refused_start(cloud)


@pytest.mark.slow
def test_a_damaged_placement_is_filled_again(cloud):
    guest = Guest.boot(cloud, GPU)
    cloud.stop()
    zero_page(cloud.state / "placement.sqlite3", "allocations")
    assert "move it away" in refused_start(cloud)
    for each in cloud.state.glob("placement.sqlite3*"):
        each.rename(cloud.folder / each.name)
    cloud.start()
    cloud.update_resources("h1")
    assert state_of(guest) == RUNNING
    check_agreement(cloud)


@pytest.mark.slow
@pytest.mark.parametrize("loss", LOSSES)
def test_the_nightly_backup_replaces_a_lost_database(tmp_path, capsys, loss):
    with running(tmp_path, ONE_CARD, with_users(tmp_path)) as cloud:
        nightly, database = Nightly(cloud, capsys), cloud.state / "jetbridge.sqlite3"
        nightly.set_up()
        nightly.night()
        guest = nightly.boot("train", "admin", GPU)
        cloud.stop()
        damaged = LOSSES[loss](database)
        assert "jetbridge backups restore --all" in refused_start(cloud)
        assert "repeat this command" in nightly("restore", "--all", "--yes", code=UNREACHABLE)  # it has no unit
        nightly.start()
        assert "adopted 1 of 1 change" in nightly("restore", "--all", "--yes")
        assert (guest.running_on, guest.read()) == (["h1"], "train")
        kept = [each.read_bytes() for each in cloud.state.glob("restore-*/jetbridge.sqlite3")]
        assert kept == [damaged] * bool(damaged)


@pytest.mark.slow
def test_a_restore_works_whichever_table_is_damaged(tmp_path):
    with running(tmp_path, ONE_CARD, with_users(tmp_path)) as cloud:
        assert run(["network", "adopt", "--url", cloud.url, "--user", "admin", "--password", "secret"]) == 0
        back_up(cloud)
        tables = cloud.sql("SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT LIKE 'sqlite%'")
        restore(cloud)
        for (table,) in tables:
            zero_page(cloud.state / "jetbridge.sqlite3", table)
            assert any("the previous one is in" in line for line in restore(cloud)), table
        cloud.start()


@pytest.mark.slow
def test_a_guests_own_memory_does_not_count_against_its_adoption(cloud, adopt):
    with forgotten(cloud):
        guests = take_turns(cloud)
    for _ in range(2):
        adopt(cloud, "--yes")
        assert_as_they_were(guests)
    check_adopted(cloud, adopt)


@pytest.mark.slow
@pytest.mark.parametrize("specs", [GPU, {}], ids=["card", "memory"])
def test_a_repeated_adoption_never_stops_a_guest_that_could_not_start_again(cloud, adopt, specs):
    deleted = Guest.boot(cloud, specs, **LARGE)
    with forgotten(cloud):
        cloud.delete(deleted.id)
        cloud.wait_gone(deleted.id)
        guests = take_turns(cloud)
    for _ in range(2):
        adopt(cloud, "--yes", code=1)
        assert [each.running_on for each in guests] == [[], [], ["h1"]]
    cloud.delete(deleted.id)
    cloud.wait_gone(deleted.id)
    adopt(cloud, "--yes")
    assert_as_they_were(guests)


@pytest.mark.slow
def test_a_stopped_server_that_finds_its_card_taken_needs_only_its_disk(cloud, adopt):
    deleted = Guest.boot(cloud, GPU)
    with forgotten(cloud):
        cloud.delete(deleted.id)
        cloud.wait_gone(deleted.id)
        stopped = Guest.boot(cloud, GPU)
        stopped.do("os-stop")
    adopt(cloud, "--yes")
    assert (state_of(stopped), stopped.read()) == (RELEASED, stopped.id)


@pytest.mark.slow
def test_a_repetition_makes_up_for_a_failed_start_but_not_for_the_owners_stop(cloud, adopt):
    guest = Guest.boot(cloud, GPU | RELEASE)
    guest.do("os-stop")
    deleted = Guest.boot(cloud, GPU)
    with forgotten(cloud):
        cloud.delete(deleted.id)
        cloud.wait_gone(deleted.id)
        guest.do("os-start")
    adopt(cloud, "--yes", code=1)
    cloud.delete(deleted.id)
    cloud.wait_gone(deleted.id)
    assert adopt(cloud, "--yes") == {(guest.id, "started")}
    assert state_of(guest) == RUNNING
    guest.do("os-stop")
    assert adopt(cloud, "--yes") == set()


@pytest.mark.slow
@pytest.mark.parametrize("call", ["define_domain", "start_domain"])
def test_a_repetition_knows_the_state_of_the_guests_that_a_failed_adoption_has_removed(cloud, adopt, call):
    with forgotten(
        cloud, then=fleet(host("h1", [gpu(1)], disk_gb=100, simulate={"fail": {call: {"error": "injected failure"}}}))
    ):
        guests = take_turns(cloud)
    adopt(cloud, "--yes", code=1)
    cloud.stop()
    cloud.write_fleet(ONE_CARD)
    cloud.start()
    adopt(cloud, "--yes")
    assert_as_they_were(guests)
    assert adopt(cloud) == set()


@pytest.mark.slow
def test_the_servers_of_a_joined_host_return_to_a_new_controller_as_they_were(tmp_path, adopt):
    cloud = JoinedCloud(tmp_path)
    cloud.write_fleet(ONE_CARD)
    try:
        cloud.start()
        guests = take_turns(cloud)
        lose_controller(cloud)
        adopt(cloud, "--yes")
        assert_as_they_were(guests)
    finally:
        cloud.stop()


@pytest.mark.slow
def test_before_the_adoption_status_names_it_and_flavors_get_their_full_size(cloud, adopt, capsys):
    def admin(*words):
        capsys.readouterr()
        assert run([*words, "--url", cloud.url]) == 0
        return " ".join(capsys.readouterr().out.split())

    take_turns(cloud)
    cloud.stop()
    (cloud.state / "jetbridge.sqlite3").unlink()
    assert run(["db", "start-empty", "--state-dir", str(cloud.state)]) == 0
    cloud.start()
    cloud.wait_hosts_reported()
    assert " 131072 " in admin("flavor", "generate")
    status = admin("status")
    assert "no record of 3 disks. After a restore or a lost database, run `jetbridge adopt`" in status
    assert "flavor resize" not in status
    adopt(cloud, "--yes")
    assert "no record" not in admin("status")
