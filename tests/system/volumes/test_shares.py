"""Dataset shares on simulated hosts: who gets them, where servers go, and what a changed configuration does."""

import base64
import json
from dataclasses import replace
from pathlib import Path

import pytest

from jetbridge.cli.main import run
from jetbridge.config.fleet import load_fleet
from jetbridge.config.loader import read_settings
from jetbridge.virt.guest import parse_domain
from jetbridge.virt.shares import LAUNCHERS
from jetbridge.virt.simulated.connection import open_fleet_host
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.drives import add_iso
from tests.system.support.jobs import Jobs
from tests.system.support.queues import WAIT, Queue, gpus
from tests.system.support.teams import Teams, host_of, with_users

DATASET = {"path": "/data/set", "projects": "*", "description": "<b>Images</b>"}
RESULTS = {"path": "/data/results", "projects": "vision", "writable": True}
EXPECTED_MOUNTS = {"set": (LAUNCHERS[False], "/data/set"), "results": (LAUNCHERS[True], "/data/results")}


def hosts(**shares):
    """h1 has no share, and would be chosen first."""
    config = {f"share_{name}": options for name, options in shares.items()}
    return fleet(host("h1", []), host("h2", [gpu(1)], config=config), host("h3", [gpu(2)], config=config))


@pytest.fixture(scope="module")
def shared_teams(tmp_path_factory):
    folder = tmp_path_factory.mktemp("shares")
    with running(
        folder, hosts(set=DATASET, results=RESULTS), replace(with_users(folder), resume_guests_state_on_host_boot=True)
    ) as cloud:
        teams = Teams(cloud)
        teams.small, teams.large = cloud.flavor("small", {}), cloud.flavor("large", {}, vcpus=2)
        yield teams


@pytest.fixture
def teams(shared_teams):
    yield shared_teams
    shared_teams.delete_all()
    shared_teams.cloud.reload(hosts(set=DATASET, results=RESULTS))


def boot(teams, **more):
    return teams.boot(teams.small, hints={"share": ["set", "results"]}, **more)["id"]


def domain(teams, server):
    return parse_domain(teams.ok("GET", f"/jetbridge/v1/servers/{server}/xml")["xml"])


def shares_of(teams, server):
    filesystems = domain(teams, server).filesystems
    assert len({each.tag for each in filesystems}) == len(filesystems)
    return {each.tag: (each.launcher, each.folder) for each in filesystems}


def do(teams, server, action, argument=None, status="ACTIVE"):
    teams.cloud.act(server, action, argument)
    return teams.cloud.wait(server, status)


def config_drive(teams, server):
    (drive,) = (disk.path for disk in domain(teams, server).disks if disk.device == "cdrom")
    return {
        Path(name).name: base64.b64decode(data) for name, data in json.loads(Path(drive).read_text())["files"].items()
    }


def audit(teams):
    return json.dumps(teams.ok("GET", "/jetbridge/v1/audit"))


def test_a_member_lists_only_the_shares_of_the_project_and_no_path(teams, capsys):
    assert run(["shares", "--url", teams.cloud.url, "--user", "ana", "--password", "secret"]) == 0
    assert [line.split()[:3] for line in capsys.readouterr().out.splitlines()[1:]] == [
        ["results", "writable", "/shares/results"],
        ["set", "read-only", "/shares/set"],
    ]
    assert teams.ok("GET", "/jetbridge/v1/shares", user="bo")["shares"] == [
        {
            "name": "set",
            "writable": False,
            "description": "<b>Images</b>",
            "mount_point": "/shares/set",
            "ties_server": False,
        }
    ]


@pytest.mark.parametrize(("user", "name"), [("bo", "results"), ("admin", "results"), ("bo", "/etc"), ("bo", "")])
def test_a_share_of_another_project_is_refused_like_an_unknown_one(teams, user, name):
    response = teams.create(teams.small, user, hints={"share": name})
    assert response.status_code == 400
    assert "no such share. Use one of: set." in response.text


def test_the_hint_in_the_plural_is_refused_if_it_names_a_share(teams):
    assert "`--hint share=results --hint share=set`" in teams.create(teams.small, hints={"shares": "set,results"}).text
    assert teams.boot(teams.small, hints={"shares": "1024"})["status"] == "ACTIVE"


def test_an_import_gets_only_the_shares_that_it_asks_for(teams, tmp_path, capsys):
    def jetbridge(*words, user="ana"):
        code = run([*words, "--url", teams.cloud.url, "--user", user, "--password", "secret"])
        return code, "".join(capsys.readouterr())

    file = str(tmp_path / "vm.tar")
    assert "import with --share results" in jetbridge("export", boot(teams), file)[1]
    copy = json.loads(jetbridge("import", file, "--share", "set", "--json")[1])["id"]
    assert shares_of(teams, copy) == {"set": EXPECTED_MOUNTS["set"]}
    code, text = jetbridge("import", file, "--share", "results", user="bo")
    assert code == 1
    assert "no such share. Use one of: set." in text


def test_the_number_of_shares_is_limited(teams):
    assert "at most 16" in teams.create(teams.small, hints={"share": list(map(str, range(17)))}).text


def test_the_guest_gets_its_shares_beside_its_own_user_data(teams):
    user_data = b"#cloud-config\nmounts: [[/dev/vdb, /data]]\n"
    server = boot(teams, user_data=base64.b64encode(user_data).decode())
    assert shares_of(teams, server) == EXPECTED_MOUNTS
    assert domain(teams, server).memory_access == "shared"
    files = config_drive(teams, server)
    assert files["user_data"] == user_data
    assert "mount -t virtiofs" in json.loads(files["vendor_data.json"])["cloud-init"]
    assert files["shares"].split() == [b"set", b"results"]
    assert "prepare_shares" in json.dumps(teams.ok("GET", f"/jetbridge/v1/servers/{server}/journey"))
    assert "by hand" not in audit(teams)


@pytest.mark.slow
def test_every_operation_keeps_the_shares_and_a_host_that_has_them(teams):
    assert host_of(teams.boot(teams.small)) == "h1"
    server = boot(teams)
    for steps in (
        [("reboot", {"type": "HARD"})],
        [("resize", {"flavorRef": teams.large}, "VERIFY_RESIZE"), ("confirmResize",)],
        [("migrate", None, "VERIFY_RESIZE"), ("revertResize",)],
        [("rebuild", {"imageRef": teams.image})],
        [("shelve", None, "SHELVED_OFFLOADED"), ("unshelve",)],
    ):
        for step in steps:
            shown = do(teams, server, *step)
        assert host_of(shown) != "h1"
        assert shares_of(teams, server) == EXPECTED_MOUNTS
        assert b"results" in config_drive(teams, server)["shares"]


def test_the_scheduler_names_a_missing_share(teams):
    teams.cloud.reload(hosts(set={**DATASET, "projects": "admin"}))
    failed = teams.boot(teams.small, "admin", hints={"share": "set"}, availability_zone="nova", host="h1")
    assert "does not offer the share set" in json.dumps(
        teams.ok("GET", f"/jetbridge/v1/servers/{failed['id']}/verdicts")
    )


@pytest.mark.parametrize("changed", [{}, {"results": {**RESULTS, "projects": "other"}}], ids=["share", "project"])
def test_a_withdrawn_share_is_reported_and_gone_at_the_next_start(teams, changed):
    server = boot(teams)
    teams.cloud.reload(hosts(set=DATASET, **changed))
    assert "still has share results" in audit(teams)
    listed = teams.ok("GET", f"/jetbridge/v1/servers/{server}/shares", user="ana")["shares"]
    assert {each["name"]: each["available"] for each in listed} == {"set": True, "results": False}

    do(teams, server, "os-stop", status="SHUTOFF")
    do(teams, server, "os-start")
    assert shares_of(teams, server) == {"set": EXPECTED_MOUNTS["set"]}
    assert "still has share" not in audit(teams)
    action = teams.ok("GET", f"/servers/{server}/os-instance-actions", user="ana")["instanceActions"][0]
    assert "no longer offers to the project: results" in action["message"]

    do(teams, server, "shelve", status="SHELVED_OFFLOADED")
    do(teams, server, "unshelve")
    assert shares_of(teams, server) == {"set": EXPECTED_MOUNTS["set"]}


def test_a_job_is_not_run_until_its_withdrawn_share_is_removed(teams):
    site, server = Jobs(teams.cloud), boot(teams)
    do(teams, server, "os-stop", status="SHUTOFF")
    teams.cloud.reload(hosts(set=DATASET))
    site.submit(server, "true").raise_for_status()
    assert site.outcome(server) == ("not_run", "share-missing")

    teams.ok("DELETE", f"/jetbridge/v1/servers/{server}/shares/results", user="ana")
    site.submit(server, "true").raise_for_status()
    assert site.outcome(server) == ("succeeded", None)


@pytest.mark.slow
def test_a_waiting_create_says_that_its_share_is_withdrawn_and_starts_when_it_returns(teams):
    queue = Queue(teams.cloud)
    flavor = queue.flavor(gpus(1) | WAIT)
    holders = [queue.run(flavor) for _ in range(2)]
    server = queue.join(flavor, hints={"share": ["results"]})
    teams.cloud.reload(hosts(set=DATASET))
    for holder in holders:
        queue.remove(holder)
    assert "does not offer the share results" in queue.wait_queued(server)["reason"]
    teams.cloud.reload(hosts(set=DATASET, results=RESULTS))
    queue.active(server)
    assert shares_of(teams, server) == {"results": EXPECTED_MOUNTS["results"]}


def test_after_a_host_reboot_a_share_that_became_read_only_is_read_only(teams):
    server = boot(teams)
    cloud, name = teams.cloud, host_of(teams.cloud.show(server))
    cloud.stop()
    (machine,) = (each for each in load_fleet(cloud.fleet_file).hosts if each.name == name)
    open_fleet_host(machine, cloud.state / "sim")[0].reboot_host()
    cloud.write_fleet(hosts(set=DATASET, results={**RESULTS, "writable": False}))
    cloud.start()
    cloud.client.auth = ("admin", "secret")
    cloud.wait(server, "ACTIVE")
    assert shares_of(teams, server)["results"] == (LAUNCHERS[False], "/data/results")


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        ("[share_a]\nprojects = *", "[share_a] has no path"),
        ("[share_a]\npath = /a", "[share_a] has no projects"),
        ("[share_a b]\npath = /a\nprojects = *", "invalid share name"),
        *((f"[share_a]\npath = {path}\nprojects = *", "[share_a]path") for path in ("a", "/", "/a/../b", "/a,b")),
        (
            "[share_a]\npath = /a\nprojects = *\nwritable = true\n[share_b]\npath = /a/b\nprojects = *",
            "inside the writable share a",
        ),
    ],
)
def test_a_wrong_section_is_refused_with_its_line(tmp_path, text, cause):
    (path := tmp_path / "jetbridge.conf").write_text(text)
    finding = read_settings([path]).findings[0]
    assert cause in finding.cause
    assert finding.location.startswith(f"{path}:")


def change(teams, server, *words):
    return run(["shares", server, *words, "--url", teams.cloud.url, "--user", "ana", "--password", "secret"])


@pytest.mark.parametrize("reboot", ["SOFT", "HARD"])
def test_added_and_removed_shares_apply_at_the_next_start(teams, reboot):
    server = teams.boot(teams.cloud.flavor(f"gpu-{reboot}", gpus(1)))["id"]
    assert (change(teams, server, "--add", "set", "--add", "results"), shares_of(teams, server)) == (0, {})
    do(teams, server, "reboot", {"type": reboot})
    assert (shares_of(teams, server), config_drive(teams, server)["shares"]) == (EXPECTED_MOUNTS, b"set\nresults\n")
    assert change(teams, server, "--remove", "set", "--remove", "results") == 0
    assert shares_of(teams, server) == EXPECTED_MOUNTS
    assert "share" not in audit(teams)
    do(teams, server, "reboot", {"type": reboot})
    assert shares_of(teams, server) == {}
    assert "shares" not in config_drive(teams, server)


def test_only_a_share_of_the_project_and_the_host_can_be_added(teams):
    server = teams.boot(teams.small, "bo")
    path = f"/jetbridge/v1/servers/{server['id']}/shares"
    assert (host_of(server), teams.send("PUT", f"{path}/set", user="bo").status_code) == ("h1", 409)
    assert teams.send("PUT", f"{path}/results").status_code == 400  # an admin is no exception
    do(teams, server["id"], "shelve", status="SHELVED_OFFLOADED")
    teams.ok("PUT", f"{path}/set", user="bo")
    do(teams, server["id"], "unshelve")
    assert shares_of(teams, server["id"]) == {"set": EXPECTED_MOUNTS["set"]}


def test_a_mount_point_is_shown_only_where_the_guest_mounts_the_share(teams, capsys):
    installer = add_iso(teams.cloud, os_type="windows", visibility="public")
    assert change(teams, teams.boot(teams.small, hints={"share": "set"}, imageRef=installer)["id"]) == 0
    output = capsys.readouterr()
    assert "/shares/set" not in output.out
    assert "WinFsp" in output.err
    earlier = teams.boot(teams.small, hints={"share": "set"})["id"]
    teams.cloud.execute_sql("UPDATE instances SET lacks_login_hook = :yes WHERE uuid = :id", yes=True, id=earlier)
    listed = teams.ok("PUT", f"/jetbridge/v1/servers/{earlier}/shares/results")["shares"]
    assert [each["mount_point"] for each in listed] == ["/shares/set", None]
    assert "mount -t virtiofs results" in listed[1]["mount_advice"]
