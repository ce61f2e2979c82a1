"""``jetbridge backups`` on simulated hosts, with real restic. Real disks are tested in tests/guest/test_backups.py."""

import json
import os
import shutil
import stat

import pytest

from jetbridge.cli.machine.backups.night import verified
from jetbridge.cli.shared.failures import CliError
from jetbridge.formats import archive
from jetbridge.virt.simulated.disks import read_data, write_data
from tests.system.support.backups import BACKUPS, HOSTS, Nightly
from tests.system.support.backups import nightly as nightly
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.guest_state import EPHEMERAL, TPM, boot_uefi, firmware_state
from tests.system.support.joined import JoinedCloud
from tests.system.support.moves import Guest, check_audit, flavor, force_down
from tests.system.support.notices import Notices
from tests.system.support.routed import adopt
from tests.system.support.teams import VISION, with_users
from tests.system.support.transfers import more_than_the_sockets_hold
from tests.system.support.volumes import GPU, Volume, boot, new
from tests.unit.archives import ROOT, export_bytes
from tests.zones import on_terminal

pytestmark = pytest.mark.all_in_one
slow = pytest.mark.slow


def subjects(nightly, user="admin"):
    return {each["id"]: each for each in nightly.teams.ok("GET", BACKUPS, user=user)["backups"]}


def test_an_admin_restores_a_deleted_server_into_its_owners_project(nightly):
    guest = nightly.boot("train, 1", specs=GPU, networks="auto")
    nightly.volume("weights", guest)
    owner = nightly.cloud.show(guest.id)["user_id"]
    assert "on another machine" in nightly.set_up()
    files = (nightly.timer.password_file, nightly.timer.schedule_file)
    assert [stat.S_IMODE(each.stat().st_mode) for each in files] == [0o600, 0o600]
    assert nightly.night() == {guest.id: None, None: None}
    nightly.teams.delete({"id": guest.id})

    copy = Guest(nightly.cloud, nightly("restore", "train, 1", "--yes", "--json")["id"])
    shown = nightly.cloud.show(copy.id)
    assert (shown["tenant_id"], shown["user_id"], list(shown["addresses"])) == (VISION, owner, ["default"])
    assert (copy.read(), Volume.of(copy)[0].read_in(copy)) == ("train, 1", "weights")


@pytest.mark.slow
def test_a_backup_from_before_a_move_is_restored_for_the_present_owner(nightly):
    guest = nightly.boot("train", "bo")
    nightly.volume("weights", guest, "bo")
    nightly.set_up()
    nightly.night()
    nightly.client("user", "reassign", "bo", "--to", "ali", "--yes")
    present = nightly.cloud.show(guest.id)
    nightly.teams.delete(present)
    copy = nightly.cloud.show(nightly("restore", "train", "--yes", "--json")["id"])
    assert (copy["tenant_id"], copy["user_id"]) == (VISION, present["user_id"])
    assert nightly.cloud.sql("SELECT project_id FROM volumes") == [(VISION,), (VISION,)]


@pytest.mark.slow
def test_an_admin_imports_a_file_into_a_project_and_its_quota(nightly, tmp_path):
    nightly.client("export", nightly.boot("vm").id, file := tmp_path / "vm.tar", "--yes")
    assert "could not be found" in nightly.client("import", file, "--project", "vison", code=3)
    assert "Policy" in nightly.client("import", file, "--project", "vision", user="bo", code=1)
    copy = nightly.client("import", file, "--project", "vision", "--json")
    assert nightly.teams.ok("GET", f"/servers/{copy['id']}", user="ali")["server"]["tenant_id"] == VISION
    nightly.teams.limit(instances=2)
    assert "quota exceeded" in nightly.client("import", file, "--project", "vision", code=1)


@pytest.mark.slow
@pytest.mark.parametrize("state", ["VERIFY_RESIZE", "SHELVED_OFFLOADED", "RESCUE"])
def test_a_member_exports_a_server_that_admits_no_operation(nightly, tmp_path, state):
    guest = nightly.boot("vm")
    nightly.volume("weights", guest)
    if state == "VERIFY_RESIZE":
        guest.do("resize", {"flavorRef": flavor(nightly.cloud, {}, disk=2)})
    elif state == "RESCUE":
        guest.do("rescue")
        guest.write("rescue system")
    else:
        guest.do("shelve")
    assert "could not be found" in nightly.client("export", guest.id, tmp_path / "vm.tar", user="bo", code=3)
    assert "by hand" not in nightly.client("export", guest.id, tmp_path / "vm.tar", "--volumes", user="ana")
    assert guest.wait_stable() == state
    copy = Guest(nightly.cloud, nightly.client("import", tmp_path / "vm.tar", "--json")["id"])
    assert (copy.read(), Volume.of(copy)[0].read_in(copy)) == ("vm", "weights")


@pytest.mark.slow
def test_a_server_starts_while_its_backup_is_read(nightly):
    guest = nightly.boot("vm")
    guest.write(more_than_the_sockets_hold())
    guest.do("os-stop")
    with nightly.cloud.client.stream("GET", f"{nightly.cloud.url}/jetbridge/v1/servers/{guest.id}/archive") as response:
        assert (response.status_code, guest.do("os-start")) == (200, "ACTIVE")


def test_the_end_of_a_damaged_archive_is_never_passed_on():
    whole = export_bytes(ROOT)
    for data in (whole[:-1], whole.replace(b'"name": "', b'"name":"x', 1)):
        passed = []
        with pytest.raises(archive.BadExport):
            passed.extend(verified(data[start : start + 512] for start in range(0, len(data), 512))[1])
        assert sum(map(len, passed)) < len(data)
    assert b"".join(verified([whole[:700], whole[700:]])[1]) == whole


@pytest.mark.slow
def test_status_and_metrics_name_what_has_no_recent_backup(nightly):
    saved, forgotten = nightly.boot("saved"), nightly.boot("forgotten", "bo")
    nightly.boot("scratch", metadata={"jetbridge:backup": "false"})
    assert (
        "Use true or false"
        in nightly.teams.create(flavor(nightly.cloud, {}), metadata={"jetbridge:backup": "never"}).text
    )
    assert "No backup is set up" in nightly.client("status")
    nightly.teams.ok("PUT", BACKUPS, {"enabled": True})
    assert "has not saved" not in nightly.client("status")
    nightly.cloud.advance(hours=37)
    nightly.teams.ok("POST", f"{BACKUPS}/results", {"id": saved.id, "kind": "server"})
    nightly.teams.ok("POST", f"{BACKUPS}/results", {"id": forgotten.id, "kind": "server", "error": "Host h1 is down"})
    status = " ".join(nightly.client("status").split())
    assert "1 of 3 saved in the last 36 hours, 1 opted out" in status
    assert "not saved server forgotten, the control plane in the last 36 hours" in status
    assert "The last backup of server forgotten has failed: Host h1 is down" in status
    assert (
        'jetbridge_backups_overdue{kind="server"} 1.0' in nightly.cloud.client.get(f"{nightly.cloud.url}/metrics").text
    )
    (seen,) = subjects(nightly, "bo").values()
    assert (seen["overdue"], "h1" in seen["error"]) == (True, False)


@pytest.mark.ci
@slow
@pytest.mark.direct_hosts("starts the hosts before their credentials are restored")
def test_everything_returns_on_a_new_installation_that_has_no_gpu(nightly):
    cloud = nightly.cloud
    waiting = nightly.boot("waiting", specs={**GPU, "jetbridge:release_on_stop": "true", "jetbridge:wait": "1d"})
    waiting.do("os-stop")
    uefi = boot_uefi(cloud, {**TPM, **GPU}, **EPHEMERAL)
    uefi.write("uefi")
    write_data(uefi.disk.with_name("ephemeral.qcow2"), "scratch")
    running_, resized = nightly.boot("running", specs=GPU, networks="auto"), nightly.boot("resized", "bo")
    cloud.act(waiting.id, "os-start")
    shelved, scratch = nightly.boot("shelved"), nightly.boot("scratch", metadata={"jetbridge:backup": "no"})
    from_volume = boot(cloud, new("image", uuid=nightly.teams.image, boot_index=0), image=False)
    Volume.of(from_volume)[0].write("system")
    volumes = {name: nightly.volume(name, guest) for name, guest in (("a", running_), ("b", shelved), ("c", running_))}
    volumes["c"].detach(running_).raise_for_status()
    volumes["c"].wait("available")
    shelved.do("shelve")
    assert resized.do("resize", {"flavorRef": flavor(cloud, {}, disk=2)}) == "VERIFY_RESIZE"
    guests = {"running": running_, "resized": resized, "waiting": waiting, "uefi": uefi, "shelved": shelved}
    before = {name: cloud.show(each.id) for name, each in guests.items()}
    firmware, ports = firmware_state(uefi), cloud.sql("SELECT id, mac_address, device_id FROM ports")
    assert before["waiting"]["OS-EXT-STS:task_state"] == "powering-on"
    nightly.set_up("--keep-monthly", "24")
    saved = nightly.night()
    assert saved == dict.fromkeys([*(each.id for each in (*guests.values(), from_volume, volumes["c"])), None])

    source = ("--repository", nightly.location, "--password-file", nightly.lose_everything())
    cloud.write_fleet(fleet(host("h1", []), host("h2", [])))
    nightly.start()
    assert "Add --yes" in nightly("restore", "--all", *source, code=2)
    assert "is used by another jetbridge" in nightly("restore", "--all", "--yes", *source, code=1)
    cloud.stop()
    assert "repeat this command" in nightly("restore", "--all", "--yes", *source, code=4)
    cloud.write_fleet(fleet(host("h1", []), host("h2", [])))  # the fleet file is part of the restored configuration
    nightly.start()
    outcome = nightly("restore", "--all", "--yes", "--json", *source, code=1)
    advice = f"it has no backup. Unless its disk may come back, run: jetbridge delete {scratch.id}"
    assert [(each["id"], each["error"]) for each in outcome["failed"]] == [(scratch.id, advice)]
    nightly.client("delete", scratch.id, "--yes")
    assert "0 restored, 0 failed" in nightly("restore", "--all")
    assert nightly.timer.units() == []
    assert nightly("setup", "--json")["keep_monthly"] == 24

    assert cloud.sql("SELECT id, mac_address, device_id FROM ports") == ports
    assert cloud.sql("SELECT name FROM images WHERE name LIKE '%imported%'") == []
    assert shelved.do("unshelve") == "ACTIVE"
    for name, guest in guests.items():
        after = cloud.show(guest.id)
        assert (guest.read(), after["status"]) == (name, "ACTIVE" if guest is shelved else "SHUTOFF")
        assert after["image"]["id"] == before[name]["image"]["id"]
        for field in ("tenant_id", "user_id", "flavor", "os-extended-volumes:volumes_attached"):
            assert after[field] == before[name][field]
    assert {name: read_data(each.file) for name, each in volumes.items()} == {name: name for name in volumes}
    assert read_data(uefi.disk.with_name("ephemeral.qcow2")) == "scratch"
    assert (from_volume.do("os-start"), Volume.of(from_volume)[0].read_in(from_volume)) == ("ACTIVE", "system")
    cloud.reload(HOSTS)
    assert (uefi.do("os-start"), len(uefi.devices), firmware_state(uefi)) == ("ACTIVE", 1, firmware)
    check_audit(cloud)


@slow
def test_only_what_a_lost_host_had_is_restored_on_the_others(nightly):
    cloud = nightly.cloud
    lost, intact = (nightly.boot(name, "admin", GPU, host=name) for name in ("h1", "h2"))
    attached, detached = nightly.volume("attached", lost, "admin"), nightly.volume("detached", lost, "admin")
    nightly.set_up()
    nightly.night()
    detached.detach(lost).raise_for_status()
    detached.wait("available")
    intact.write("newer")
    data = b"".join(nightly.cloud.client.get(f"{cloud.url}/jetbridge/v1/servers/{intact.id}/archive").iter_bytes())
    assert (
        "never replaces" in nightly.teams.send("POST", f"/jetbridge/v1/restores?server={intact.id}", content=data).text
    )

    cloud.stop()
    shutil.rmtree(cloud.state / "sim/h1")
    cloud.write_fleet(fleet(host("h2", [gpu(1)])))
    nightly.start()
    refusal = nightly("restore", "--all", code=1)
    assert "host h1 was left out" in refusal
    assert "first power it off" in refusal
    force_down(cloud, "h1")
    assert "3 restored, 0 failed" in nightly("restore", "--all", "--yes")
    assert (intact.read(), intact.wait_stable(), read_data(detached.file)) == ("newer", "ACTIVE", "detached")
    nightly.teams.delete({"id": intact.id})
    assert (lost.do("os-start"), lost.read(), attached.read_in(lost)) == ("ACTIVE", "h1", "attached")


@slow
def test_a_joined_host_that_lost_its_disks_gets_them_back(tmp_path, capsys):
    cloud = JoinedCloud(tmp_path, with_users(tmp_path))
    cloud.write_fleet(fleet(host("h1", [gpu(1)])))
    cloud.start()
    try:
        nightly = Nightly(cloud, capsys)
        guest = nightly.boot("vm", specs=GPU)
        attached, detached = nightly.volume("attached", guest), nightly.volume("detached", guest)
        detached.detach(guest).raise_for_status()
        detached.wait("available")
        nightly.set_up()
        assert nightly.night() == dict.fromkeys([guest.id, detached.id, None])
        guest.do("os-stop")
        for folder in (guest.disk.parent, attached.file.parent):
            shutil.rmtree(folder)
        assert "3 restored, 0 failed" in nightly("restore", "--all", "--yes")
        assert (guest.do("os-start"), guest.read(), attached.read_in(guest)) == ("ACTIVE", "vm", "attached")
        assert read_data(detached.file) == "detached"
        check_audit(cloud)
    finally:
        cloud.stop()


@slow
def test_a_restored_server_keeps_its_security_groups(nightly):
    adopt(nightly.cloud)
    groups = f"{nightly.cloud.url}/network/v2.0/security-groups"
    group = nightly.teams.ok("POST", groups, {"security_group": {"name": "closed"}}, "ana")["security_group"]["id"]
    nightly.teams.ok("POST", groups, {"security_group": {"name": "closed"}})  # the admin's own must not be taken
    guest = nightly.boot("vm", networks="auto", security_groups=[{"name": "closed"}])
    guest.do("shelve")
    nightly.set_up()
    nightly.night()
    copy = nightly("restore", guest.id, "--json")["id"]
    (port,) = nightly.teams.ok("GET", f"/network/v2.0/ports?device_id={copy}")["ports"]
    assert port["security_groups"] == [group]


@slow
def test_a_stream_that_was_cut_is_no_backup(nightly):
    guest = nightly.boot("vm")
    nightly.set_up()
    nightly.night()
    good = next(each for each in nightly.repository.snapshots() if each.subject == guest.id)
    tags = [(key, value) for key, value in good.tags.items() if key not in ("jetbridge", "size")]

    def interrupted():
        yield bytes(4 << 20)
        raise CliError("the download was interrupted")

    with pytest.raises(CliError, match="interrupted"):
        nightly.repository.save_stream(guest.id, tags, 8 << 20, interrupted())
    nightly.repository.save_stream(guest.id, tags, 8 << 20, [bytes(4 << 20)])  # as if the writer had been killed
    assert [each.is_complete for each in nightly.repository.snapshots() if each.subject == guest.id] == [True, False]
    assert [each["snapshot"] for each in nightly("list", "vm", "--json")["backups"]] == [good.id]
    assert f"restore {guest.id} --snapshot {good.id[:8]}" in nightly("restore", good.id[:8], code=3)

    shutil.rmtree(guest.disk.parent)
    assert "is missing" in nightly.night(code=1)[guest.id]
    assert [each.id for each in nightly.repository.snapshots() if each.subject == guest.id] == [good.id]


@slow
def test_retention_spares_failing_servers_and_the_snapshots_of_others(nightly):
    works, fails, deleted = (nightly.boot(name) for name in ("works", "fails", "deleted"))
    nightly.set_up("--keep-daily", "2", "--keep-weekly", "0", "--keep-monthly", "0")

    def counts():
        listed = nightly.restic("snapshots", "--json").decode()
        return [listed.count(f'"hostname":"{each.id}"') for each in (works, fails, deleted)]

    for key, days_ago in ((works.id, 3), (works.id, 4), (fails.id, 3), (fails.id, 4), (fails.id, 5)):
        nightly.plant(key, days_ago)
    nightly.plant(works.id, 9, tags="by-hand")
    nightly.plant(deleted.id, 9, tags="jetbridge,kind=server,size=1,installation=another")
    shutil.rmtree(fails.disk.parent)
    errors = nightly.night(code=1)
    assert [key for key, error in errors.items() if error] == [fails.id]
    assert counts() == [3, 2, 2]

    for each in (works, fails, deleted):
        nightly.teams.delete({"id": each.id})
    nightly.night()
    assert counts() == [3, 2, 2]
    nightly.cloud.advance(days=31)
    nightly.night()
    assert counts() == [1, 0, 1]
    nightly.restic("check")


@slow
def test_a_deleted_volume_is_restored_as_a_new_one(nightly):
    guest = nightly.boot("vm", metadata={"jetbridge:backup": "false"})
    volume = nightly.volume("weights", guest)
    volume.detach(guest).raise_for_status()
    volume.wait("available")
    nightly.set_up()
    assert nightly.night() == {volume.id: None, None: None}
    nightly.cloud.client.delete(volume.url).raise_for_status()
    assert "holds only a volume" in nightly("restore", "weights", "--yes", "--network", "default", code=1)
    copy = Volume(nightly.cloud, nightly("restore", "weights", "--yes", "--json")["id"])
    assert (nightly.teams.ok("GET", copy.url, user="ana")["volume"]["name"], read_data(copy.file)) == ("weights",) * 2


@slow
def test_a_first_setup_needs_a_copy_of_the_password_and_consent_for_the_own_disk(nightly):
    def answering(typed, code):
        with on_terminal(typed) as screen:
            nightly("setup", nightly.location, code=code)
        return screen.getvalue()

    assert "same file system" in nightly("setup", nightly.location, code=2)
    assert "--password-file" in nightly("setup", nightly.location, "--same-disk", code=2)
    assert "Keep the backups there anyway?" in answering("\n", 2)
    assert "when you can store the password" in answering("y\n\n", 1)
    assert [each for each in (nightly.location, nightly.timer.password_file) if each.exists()] == []
    assert not nightly.teams.ok("GET", BACKUPS)["enabled"]
    shown = answering("y\ny\n", 0)
    assert nightly.timer.password_file.read_text() in shown
    assert "own disk" not in nightly.client("status")


@slow
def test_a_repository_that_is_found_on_the_own_disk_keeps_running_as_a_fault(nightly, tmp_path):
    nightly.set_up()
    schedule = json.loads(nightly.timer.schedule_file.read_text())
    del schedule["accepted_on_own_disk"]  # as the last release wrote it
    nightly.timer.schedule_file.write_text(json.dumps(schedule))
    assert nightly.night() == {None: None}
    nightly("setup", nightly.location, "--at", "03:00")
    assert f"{nightly.location} is on the controller's own disk" in " ".join(nightly.client("status").split())
    site = Notices(nightly.cloud)
    site.check_faults()
    assert site.codes("admin", current=True) == ["fault.backup_on_own_disk"]

    unmounted = nightly.location.rename(tmp_path / "unmounted")
    assert "same file system" in nightly("setup", nightly.location, code=2)
    unmounted.rename(nightly.location)
    nightly("setup", "--same-disk")
    assert "own disk" not in nightly.client("status")


@slow
def test_setup_keeps_its_options_and_refuses_what_cannot_work(nightly, tmp_path, monkeypatch):
    assert "not set up" in nightly("run", code=1)
    assert "name the repository" in nightly("setup", code=2)
    assert "HH:MM" in nightly("setup", nightly.location, "--at", "25:00", code=2)
    assert "inside the state folder" in nightly("setup", nightly.cloud.state / "backups", code=2)
    assert "`sudo --preserve-env=NO_SUCH_KEY`" in nightly("setup", nightly.location, "--env", "NO_SUCH_KEY", code=2)
    nightly.set_up("--at", "23:30", "--keep-weekly", "0")
    changed = nightly("setup", "--keep-daily", "3", "--json")
    assert [changed[key] for key in ("at", "keep_weekly", "keep_daily", "created")] == ["23:30", 0, 3, False]
    timer, service = nightly.timer.units()
    assert "OnCalendar=*-*-* 23:30" in timer.read_text()
    assert "backups run" in service.read_text()
    password = nightly.timer.password_file.read_text()
    (wrong := tmp_path / "wrong").write_text("guess")
    assert "another password" in nightly("setup", "--password-file", wrong, code=1)
    assert nightly.timer.password_file.read_text() == password

    moved = nightly.location.rename(tmp_path / "unmounted")
    assert "restic snapshots failed" in nightly.night(code=1)[None]
    assert "failed: Nothing was saved, because the repository cannot be used" in nightly.client("status")
    assert ("Mount or connect it" in nightly("setup", "--at", "03:00", code=1), nightly.location.exists()) == (
        True,
        False,
    )
    moved.rename(nightly.location)
    monkeypatch.setenv("B2_ACCOUNT_ID", "id")
    monkeypatch.delenv("B2_ACCOUNT_KEY", raising=False)  # without it, restic connects to nothing
    assert "($B2_ACCOUNT_ID) is empty. As in the nightly backup" in nightly("setup", "b2:bucket", code=1)
    assert "($B2_ACCOUNT_KEY) is empty" in nightly("setup", "b2:bucket", "--env", "B2_ACCOUNT_ID", code=1)
    with monkeypatch.context() as patch:
        patch.setenv("PATH", os.devnull)
        assert "apt install restic" in nightly("list", code=1)
    nightly("disable")
    assert (nightly.timer.units(), nightly.timer.password_file.exists()) == ([], True)
    assert "not enabled" in nightly("run", code=1)
