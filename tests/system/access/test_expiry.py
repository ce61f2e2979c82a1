"""An expiry date ends an account's access and its queued work, without a provider, and deletes nothing."""

import sqlite3
from contextlib import closing, contextmanager
from datetime import timedelta

import pytest

from jetbridge.cli.main import run
from jetbridge.db.clock import utcnow
from jetbridge.db.engine import Database
from jetbridge.identity.directory import UserDirectory
from jetbridge.identity.users import read_password_file
from tests.system.support import clock
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.queues import PREEMPTIBLE, Queue, gpus
from tests.system.support.releases import SECOND as SECOND_RELEASE
from tests.system.support.teams import log_in, with_users

pytestmark = [pytest.mark.slow, pytest.mark.all_in_one]

USERS = "/jetbridge/v1/users"


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("expiry")
    with running(folder, fleet(host("h1", [gpu(1), gpu(2)])), with_users(folder)) as cloud:
        yield Queue(cloud)


def expire(site, name, when, **more):
    return site.send("PATCH", f"{USERS}/{name}", {"expires_at": when}, **more)


def pass_time(site, **period):
    site.cloud.advance(**period)
    clock.finish_tasks(site.cloud.service)


def notices(site, user, kind):
    listed = site.ok("GET", "/jetbridge/v1/notices?current=true", user=user)["notices"]
    return [notice["sentence"]["text"] for notice in listed if notice["kind"] == kind]


@pytest.mark.ci
def test_the_owner_is_warned_then_locked_out_with_their_queue_and_admins_learn_of_the_gpus(site):
    one, cloud = site.flavor(gpus(1)), site.cloud
    preempted = site.run(site.flavor(gpus(2) | PREEMPTIBLE))
    held, _ = site.run(one), site.run(one, "bo")
    site.wait_queued(preempted)
    waiting, colleagues = (site.join(one, user, hints={"wait": "1d"}) for user in ("ana", "ali"))
    expire(site, "ana", f"{utcnow() + timedelta(hours=2):%Y-%m-%dT%H:%M:%SZ}").raise_for_status()
    token = log_in(cloud, "ana", "secret")
    assert "Your account expires at" in cloud.until(lambda: notices(site, "ana", "access_ending"), "a warning")[0]
    assert (notices(site, "ali", "access_ending"), set(site.listed())) == ([], {preempted, waiting, colleagues})

    pass_time(site, hours=2)
    refusals = [site.send("GET", "/servers", user="ana"), cloud.client.get("/servers", headers=token)]
    assert [(refusal.status_code, "expired at" in refusal.text) for refusal in refusals] == [(401, True)] * 2
    assert "expired" not in cloud.client.get("/servers", auth=("ana", "a guess")).text
    cloud.until(lambda: set(site.listed()) == {colleagues}, "her requests have left the queue")
    assert "its user's access has ended" in str(cloud.wait(waiting, "ERROR")["fault"])
    pass_time(site, minutes=20)
    (told,) = notices(site, "admin", "gpus_left")
    assert told.startswith("User ana has had no access since")
    assert "1 held GPU" in told

    expire(site, "ana", "never").raise_for_status()
    assert site.ok("GET", f"/servers/{held}", user="ana")["server"]["status"] == "ACTIVE"
    assert notices(site, "ana", "access_ending") == []


def test_the_last_admin_with_a_password_never_expires(site):
    assert "last admin with a password" in expire(site, "admin", "2099-01-01").text
    site.ok("POST", USERS, {"name": "deputy", "password": "long enough", "roles": ["admin"], "expires_at": "now"})
    assert [site.send("DELETE", f"{USERS}/admin").status_code, expire(site, "admin", "now").status_code] == [409, 409]
    assert site.cloud.client.get("/servers", auth=("deputy", "long enough")).status_code == 401


def test_a_newcomer_does_not_get_a_removed_namesakes_date(site):
    site.ok("POST", USERS, {"name": "cy", "expires_at": "2099-01-01"})
    site.ok("DELETE", f"{USERS}/cy")
    assert site.ok("POST", USERS, {"name": "cy"})["user"]["expires_at"] is None


def test_an_expiry_outlasts_the_restore_of_a_backup_from_before_its_table(tmp_path):
    path, config = with_users(tmp_path).http_basic_auth_user_file, tmp_path / "jetbridge.conf"
    config.write_text(f"[api]\nauth_strategy = http_basic\nhttp_basic_auth_user_file = {path}\n")
    file, archive = tmp_path / "jetbridge.sqlite3", [str(tmp_path / "backup.tar.gz"), f"--state-dir={tmp_path}"]
    with closing(sqlite3.connect(file)) as database:
        database.executescript((SECOND_RELEASE / "jetbridge.sql").read_text())

    @contextmanager
    def users_after_start():
        with closing(Database(f"sqlite:///{file}")) as database:
            database.upgrade()
            yield UserDirectory(lambda: read_password_file(path), database)

    assert run(["backup", *archive, f"--config-file={config}"]) == 0
    with users_after_start() as directory:
        directory.update("ana", expires="now")
    assert run(["restore", *archive, "--yes"]) == 0
    with users_after_start() as directory:
        assert [name for name, entry in directory.entries().items() if entry.principal.end] == ["ana"]
