"""The nightly backup's credential, timeouts and reports."""

import json
import os
import shutil
import signal
import stat
import subprocess
import sys
import threading
from contextlib import ExitStack, contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx
import pytest

from jetbridge.cli.machine.backups.site import opened
from jetbridge.files.backup_notes import USER
from jetbridge.steps.observer import Moment
from tests.servers.restic_rest import rest_server
from tests.system.support.backups import BACKUPS
from tests.system.support.backups import each_restic as each_restic
from tests.system.support.backups import nightly as nightly
from tests.system.support.teams import Teams

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]
FAILED = 'jetbridge_backups_failed{kind="control-plane"} 1.0'


def status(nightly):
    return " ".join(nightly.client("status").split())


def test_the_nights_go_on_after_the_admin_has_changed_the_password(nightly):
    nightly.boot("vm")
    nightly.set_up()
    admin = nightly.teams.ok("GET", "/jetbridge/v1/users")["users"][0]
    assert admin["name"] == "admin"
    nightly.teams.ok("PATCH", f"/jetbridge/v1/users/{admin['id']}", {"password": "another password"})
    assert "2 saved, 0 failed" in nightly("run")


def test_the_credential_is_private_makes_only_backups_and_can_be_replaced(nightly):
    guest, file = nightly.boot("vm"), nightly.timer.credential_file
    nightly.set_up()
    secret = file.read_text().strip()

    def code(method, path):
        return httpx.request(method, f"{nightly.cloud.url}{path}", auth=(USER, secret), trust_env=False).status_code

    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    assert not any(secret.encode() in each.read_bytes() for each in nightly.cloud.state.iterdir() if each.is_file())
    assert code("GET", BACKUPS) == 200
    assert code("DELETE", f"/compute/v2.1/servers/{guest.id}") == 403
    assert code("GET", "/jetbridge/v1/users") == 403
    file.unlink()  # as in an installation that pip has upgraded
    assert not any(nightly.night().values())
    assert code("GET", BACKUPS) == 401


def test_a_night_that_could_not_begin_shows_as_failed_until_one_succeeds(nightly):
    nightly.set_up()
    nightly.cloud.stop()
    nightly("run", "--retry-after", "0", code=4)
    nightly.start()
    assert "failed: nothing listens at" in status(nightly)
    assert FAILED in nightly.metrics()
    with opened(nightly.root, None, None, None) as site, site.exclusive():
        nightly("run", code=1)
    assert "failed: a backup, check or restore is running" in status(nightly)
    nightly.night()
    assert "failed" not in status(nightly)
    assert FAILED not in nightly.metrics()


@pytest.mark.usefixtures("each_restic")
@pytest.mark.parametrize("request_", ["GET /keys", "POST /data"])
def test_a_repository_that_hangs_fails_one_night(nightly, request_):
    nightly.boot("vm")
    nightly.set_up()
    with rest_server(nightly.location) as server:
        nightly("setup", server.location)
        nightly("setup", "--timeout", "2")
        server.hangs_on = request_
        assert "it made no progress for 2 s" in nightly.night(code=1)[None]
        assert "timed out" in status(nightly)
        server.hangs_on = None
        nightly("setup", "--timeout", "600")
        assert not any(nightly.night().values())


@pytest.mark.usefixtures("each_restic")
def test_a_stopped_night_leaves_no_lock_and_shows_as_failed(nightly):
    guest = nightly.boot("vm")
    nightly.set_up()
    with rest_server(nightly.location) as server:
        nightly("setup", server.location)
        server.hangs_on = "POST /data"
        night = subprocess.Popen(
            [Path(sys.executable).with_name("jetbridge"), "backups", "run", "--root", nightly.root]
        )
        assert server.is_hanging.wait(120)
        night.send_signal(signal.SIGTERM)
        assert night.wait(120) == 130
    assert list((nightly.location / "locks").iterdir()) == []
    assert nightly.snapshots(guest) == []
    assert "failed: it was interrupted" in status(nightly)


@pytest.mark.usefixtures("each_restic")
@pytest.mark.skipif(os.geteuid() != 0, reason="drops a capability of root")
def test_a_control_plane_with_an_unreadable_image_is_no_backup(nightly, tmp_path, monkeypatch):
    nightly.set_up("--no-prune")
    nightly.night()
    (good,) = nightly.repository.snapshots()
    (image := nightly.cloud.state / "images/00000000-0000-4000-8000-000000000000").write_text("an image")
    image.chmod(0)
    (wrapper := tmp_path / "bin/restic").parent.mkdir()
    limited = "setpriv --bounding-set=-dac_override,-dac_read_search"  # like root on an NFS mount
    wrapper.write_text(f'#!/bin/sh\nexec {limited} {shutil.which("restic")} "$@"\n')
    wrapper.chmod(0o755)
    monkeypatch.setenv("PATH", f"{wrapper.parent}:{os.environ['PATH']}")
    assert image.name in nightly.night(code=1)[None]
    assert len(nightly.repository.snapshots()) > 1
    assert nightly.repository.restorable() == [good]
    nightly("prune")
    assert nightly.repository.snapshots() == [good]


def test_the_night_names_what_it_leaves_out(nightly):
    nightly.boot("vm")
    scratch = nightly.boot("scratch", metadata={"jetbridge:backup": "false"})
    nightly.set_up()
    output = nightly("run")
    assert f"not saved: server scratch ({scratch.id}): it has jetbridge:backup=false" in output
    assert "not saved: the guest's memory, and data that it has not yet written to disk (of vm)" in output
    assert "memory" in nightly("list", "vm", "--json")["backups"][0]["left_out"][0]


def test_what_changes_during_a_night_is_saved_too_or_named_without_failing_it(nightly, tmp_path):
    guests = {each.id: each for each in map(nightly.boot, "abc")}
    nightly.set_up()
    saved, giving, deleted = (guests[each["id"]] for each in nightly.teams.ok("GET", BACKUPS)["backups"][:3])
    detached = nightly.volume("detached", giving)
    (wrapper := tmp_path / "bin/restic").parent.mkdir()
    pause = f"[ -e {tmp_path}/$go ] || touch {tmp_path}/paused; until [ -e {tmp_path}/$go ]; do sleep 0.05; done"
    cases = f"*--stdin*) go=servers; {pause};; backup*) go=control-plane; {pause};;"
    wrapper.write_text(f'#!/bin/sh\ncase "$*" in {cases} esac\nexec {shutil.which("restic")} "$@"\n')
    wrapper.chmod(0o755)
    command = [Path(sys.executable).with_name("jetbridge"), "backups", "run", "--json", "--root", nightly.root]
    environment = os.environ | {"PATH": f"{wrapper.parent}:{os.environ['PATH']}"}

    @contextmanager
    def before_saving(what):
        nightly.cloud.until((tmp_path / "paused").exists, f"the night is about to save the {what}")
        yield
        (tmp_path / "paused").unlink()
        (tmp_path / what).touch()

    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE) as night, ExitStack() as ending:
        ending.callback(night.terminate)
        with before_saving("servers"):
            detached.detach(giving).raise_for_status()
            detached.wait("available")
            nightly.teams.delete({"id": deleted.id})
            created, attached = nightly.boot("created"), nightly.volume("attached", saved)
        with before_saving("control-plane"):
            too_late = nightly.boot("too late")
        outcome = json.loads(night.communicate()[0])
    assert night.returncode == 0
    held = {key for each in nightly.repository.snapshots() for key in (each.subject, *each.volumes)}
    assert held >= {saved.id, giving.id, created.id, attached.id, detached.id}
    assert outcome["left_out"] == [
        f"server too late ({too_late.id}): it changed during the nightly backup. Run: jetbridge backups run {too_late.id}"
    ]


def test_a_busy_server_is_named_and_fails_the_night_only_once_it_has_missed_one_before(nightly):
    cloud, stuck, may_go_on = nightly.cloud, threading.Event(), threading.Event()

    def hold_the_stop(step, moment):
        if (step, moment) == ("power-off", Moment.RECORDED):
            stuck.set()
            may_go_on.wait(300)

    cloud.stop()
    cloud.start(observe=hold_the_stop)
    nightly.teams = Teams(cloud)
    busy, other = nightly.boot("busy"), nightly.boot("other")
    nightly.set_up()
    nightly.night()
    command = f"jetbridge backups run {busy.id}"
    try:
        cloud.act(busy.id, "os-stop")
        assert stuck.wait(60)
        outcome = nightly("run", "--retry-after", "0", "--json")
        assert outcome["left_out"] == [
            f"server busy ({busy.id}): it was busy during the nightly backup. Run: {command}"
        ]
        assert [len(nightly.snapshots(each)) for each in (busy, other)] == [1, 2]
        assert "failed" not in status(nightly)
        assert "busy with an operation" in nightly("run", "busy", "--retry-after", "0", code=1)

        two_nights_ago = datetime.now(UTC) - timedelta(hours=48)
        nightly.teams.ok(
            "POST", f"{BACKUPS}/results", {"id": busy.id, "kind": "server", "good_at": str(two_nights_ago)}
        )
        assert nightly.night(code=1)[busy.id].endswith(command)
        assert "The last backup of server busy has failed: It is busy" in status(nightly)
    finally:
        may_go_on.set()
    cloud.wait(busy.id, "SHUTOFF")
    nightly(*command.split()[2:])
    assert "3 of 3 saved" in status(nightly)


def test_an_unchanged_stopped_server_or_detached_volume_counts_as_saved_without_being_read(nightly):
    running, stopped = nightly.boot("running"), nightly.boot("stopped")
    nightly.volume("attached", stopped)
    detached = nightly.volume("detached", running)
    detached.detach(running).raise_for_status()
    detached.wait("available")
    stopped.do("os-stop")
    nightly.set_up()

    def skipped():
        return {each["id"] for each in nightly("run", "--json")["results"] if each["unchanged"]}

    assert skipped() == set()
    nightly.cloud.execute_sql("UPDATE backups SET saved_at = '2020-01-01 00:00:00'")
    assert skipped() == {stopped.id, detached.id}
    assert nightly.cloud.sql("SELECT id FROM backups WHERE saved_at < '2021-01-01'") == []
    assert len(nightly.snapshots(stopped)) == 1
    stopped.do("os-start")
    stopped.write("changed")
    stopped.do("os-stop")
    assert skipped() == {detached.id}
    assert nightly.restored(stopped) == "changed"


def test_a_mistyped_command_writes_no_file(nightly, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    state = ("--state-dir", nightly.cloud.state)
    assert "jetbridge backups run" in nightly.jetbridge("backup", "run", *state, code=2)
    assert not (tmp_path / "run").exists()
    nightly.jetbridge("backup", "./run", *state)
    assert (tmp_path / "run").is_file()
