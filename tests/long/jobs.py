"""Checks that no turn of a job runs twice and that no server outlives its job, from what the hypervisors have seen.

``job_lists.py`` checks the histories, the order and the resuming.
"""

from __future__ import annotations

import heapq
import json
from collections import Counter
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from pathlib import Path

from jetbridge.db.clock import utcnow
from jetbridge.virt.xml import parse_xml
from tests.long.activities import activity
from tests.long.cloud import TeamCloud
from tests.long.facts import Facts, Server
from tests.long.fleet import ADMIN, HOSTS, PASSWORD
from tests.long.job_lists import RESUMES, Histories
from tests.long.scene import Scene
from tests.long.situations import situation
from tests.system.support import foreign
from tests.system.support.jobs import EMPTY_ARCHIVE, job_path, print_result, print_start, split_run

PATIENCE = (4, 4, 61, 61)
"""A host looks every 3 s. It first confirms a move, and retries a failed release after a minute."""
_FOLDER = {"name": "code", "archive": EMPTY_ARCHIVE}
_THROUGH_SSH = {"command": ["train"], "through_ssh": True, "folder": _FOLDER}
_CLOSED_WITH_FILES = "SELECT job FROM server_jobs WHERE folder_sha256 IS NOT NULL AND closed_at IS NOT NULL"
_RESTING_WITH_JOBS = """
SELECT uuid FROM instances WHERE deleted = 0 AND task_state IS NULL AND (footprint = 'disks_only' OR host IS NULL)
    AND uuid IN (SELECT instance_uuid FROM server_jobs WHERE closed_at IS NULL)
"""
_WITH_LISTS = "SELECT DISTINCT instance_uuid FROM server_jobs WHERE closed_at IS NULL ORDER BY instance_uuid"


@dataclass
class Run:
    """A boot with a job, or its start through SSH."""

    job: str
    host: str
    server: str


class Jobs:
    def __init__(self, cloud: TeamCloud, counts: Counter[str]) -> None:
        self._cloud, self._counts = cloud, counts
        self._offsets: dict[str, int] = {}
        self._begun: set[str] = set()
        self._open: dict[str, Run] = {}
        self._restored: set[str] = set()
        self.histories = Histories(cloud, counts)

    def restoring(self) -> None:
        """A restore stops nothing. It may also forget a job that is on a drive, which only a real guest's marker covers."""
        self.check_runs()
        self._restored |= {each.job for each in self._open.values()}
        self._open.clear()

    def check_runs(self) -> None:
        # A list can go on at another host, so the order across the journals decides which job is a server's last.
        for host, entry in heapq.merge(*map(self._new_entries, HOSTS), key=lambda pair: pair[1]["at"]):
            if entry["call"] == "reboot":
                self.histories.record_restart(host)
            if entry["call"] != "run-job" or entry["job"] in self._restored:
                continue
            assert entry["job"] not in self._begun, f"a guest has booted with a job again: {entry}"
            self._begun.add(entry["job"])
            self._open[entry["uuid"]] = Run(entry["job"], host, entry["uuid"])
            self.histories.record_boot(entry["uuid"], host, entry["job"])
            self._counts["jobs run" if split_run(entry["job"])[1] == 1 else "jobs resumed"] += 1
        self.histories.end_batch()

    def _new_entries(self, host: str) -> list[tuple[str, dict]]:
        """Return the host with each start of a job and each reboot that its journal has gained."""
        path = self._cloud.state / "sim" / host / "journal.jsonl"
        if not path.exists():
            return []
        with path.open("rb") as journal:
            offset = self._offsets.get(host, 0)
            journal.seek(offset if offset <= path.stat().st_size else 0)
            lines = [line for line in journal if b'"run-job"' in line or b'"reboot"' in line]
            self._offsets[host] = journal.tell()
        return [(host, json.loads(line)) for line in lines]

    def start_through_ssh(self, uuid: str, host: str, job: str) -> None:
        """Do what a running guest does with the job's script. No later boot may then bring that job."""
        xml = self._live_xml(host, uuid)
        if xml and "Kernel panic" not in _console(xml).read_text():  # a dead guest answers no SSH
            print_start(_console(xml), job)
            self._begun.add(job)
            self._open[uuid] = Run(job, host, uuid)
            self.histories.record_boot(uuid, host, job)
            self._counts["jobs started through SSH"] += 1

    def check_ends(self, *, is_calm: bool) -> None:
        """Wait for the release of each server whose job no longer runs. A fault may delay that."""
        self.check_runs()
        for (stored,) in self._cloud.sql(_CLOSED_WITH_FILES):
            raise AssertionError(f"a job's files have outlived it: {stored}")
        patience = list(PATIENCE)
        while (stuck := self._stuck_servers()) and is_calm:
            assert patience, f"these servers have outlived their jobs, or do not ask for the next turn: {stuck}"
            begun = len(self._begun)
            self._cloud.advance(seconds=patience.pop(0))
            self._cloud.wait_quiet()
            self.check_runs()
            if len(self._begun) > begun:  # a list has gone on
                patience = list(PATIENCE)
        self.histories.check()

    def _stuck_servers(self) -> list[object]:
        return [*(self._idle_servers() if self._open else ()), *self._cloud.sql(_RESTING_WITH_JOBS)]

    def runs_on(self, uuid: str) -> bool:
        self.check_runs()
        return uuid in self._open

    def forget_released(self) -> None:
        """Call this before a request that may start a server whose job is over."""
        self.check_runs()
        if self._open:
            self._idle_servers()

    def forget_ended(self) -> None:
        """While requests overlap, a member may start a released server again before any check has seen it off."""
        self.check_runs()
        self._open = {uuid: run for uuid, run in self._open.items() if self._still_runs(run)}

    def _idle_servers(self) -> list[object]:
        facts, idle = Facts(self._cloud), []
        for uuid, run in list(self._open.items()):
            server = facts.servers.get(uuid)
            if server and server.host and (not facts.hosts[server.host].up or self._still_runs(run)):
                continue
            if server and server.host and (self._live_xml(server.host, uuid) or not server.released):
                idle.append(server)
            else:
                del self._open[uuid]
                self._counts["servers released after a job"] += 1
        return idle

    def _live_xml(self, host: str, uuid: str) -> str | None:
        return next((each.get("live_xml") for each in self._cloud.domains(host).values() if each["uuid"] == uuid), None)

    def _still_runs(self, run: Run) -> bool:
        xml = self._live_xml(run.host, run.server)
        console = _console(xml).read_text() if xml and _console(xml).exists() else ""
        return f"{run.job} running;" in console and f"{run.job} exited" not in console and "Kernel panic" not in console


def _console(xml: str) -> Path:
    return Path(parse_xml(xml).find("devices/serial/log").get("file"))


def _end_job(exit_code: int, hypervisor, domain) -> None:
    console = _console(hypervisor.domain_xml(domain.name))
    text = console.read_text() if console.exists() else ""
    for line in () if "Kernel panic" in text else text.splitlines():
        if line.startswith("jetbridge-job:") and line.endswith(" running;"):
            print_result(console, line.split()[1], f"exited {exit_code}", b"done")


@activity(2)
def a_member_runs_a_job(scene: Scene) -> None:
    """The job then meets whatever happens to its server."""
    servers = [each for each in scene.facts().servers.values() if each.vm_state in ("active", "stopped")]
    if not servers or scene.properties.hurried:
        return
    server = scene.random.choice(servers)
    scene.attempt(server, "stop")
    scene.attempt(server, "run-job")
    if scene.random.random() < 0.5:
        scene.properties.check()
        scene.members.act(scene.random.randrange(10**6), "generated", among=[server.uuid], evenly=True)


@activity(2)
def a_member_leaves_a_job_on_a_running_server(scene: Scene) -> None:
    """Sometimes SSH fails after the submission."""
    servers = [each for each in scene.facts().servers.values() if each.vm_state == "active"]
    if not servers or not scene.properties.calm:
        return
    server = scene.random.choice(servers)
    scene.members.jobs.forget_released()
    response = scene.cloud.send(server.owner, "POST", job_path(server.uuid), _THROUGH_SSH)
    if response.is_success and scene.random.random() < 0.7:
        scene.members.jobs.start_through_ssh(server.uuid, server.host, response.json()["job"]["id"])


@activity(1)
def a_member_replaces_a_queued_job(scene: Scene) -> None:
    if not scene.properties.calm:
        return
    facts = scene.facts()
    for server in (facts.servers[uuid] for uuid in facts.waiting if uuid in facts.servers):
        job = scene.cloud.get(f"/jetbridge/v1/servers/{server.uuid}", server.owner)["server"]["job"]
        if (job and job["state"] == "queued") or scene.random.random() < 0.5:  # a plain start can take a job too
            body = {"command": ["sleep", "infinity"], "replace": True, "folder": _FOLDER}
            scene.counts["jobs replaced"] += scene.cloud.send(
                server.owner, "POST", job_path(server.uuid), body
            ).is_success


def _listed_job(*, resume: bool, program: str = "sleep", **more: object) -> dict:
    command = [program, "infinity", *([RESUMES] if resume else [])]
    return {"command": command, "resume": resume, "add": True, "folder": _FOLDER, **more}


def _history(scene: Scene, server: Server) -> list[dict]:
    return scene.members.jobs.histories.of_server(server.uuid, server.owner)


def _outcomes(scene: Scene, server: Server) -> list[tuple[str, str | None]]:
    return [(job["state"], job["cause"]) for job in _history(scene, server)]


def _server_with_list(scene: Scene) -> Server | None:
    servers = scene.facts().servers
    listed = [servers[uuid] for (uuid,) in scene.cloud.sql(_WITH_LISTS) if uuid in servers]
    return scene.random.choice(listed) if listed and not scene.properties.hurried else None


@activity(4)
def a_member_leaves_a_list_of_jobs(scene: Scene) -> None:
    """The list then meets whatever happens to its server. Short durations make its jobs resume."""
    servers = [each for each in scene.facts().servers.values() if each.launched_at]
    if not servers or scene.properties.hurried:
        return
    server, rng = scene.random.choice(servers), scene.random
    if not scene.members.jobs.runs_on(server.uuid):
        scene.attempt(server, "stop")
    scene.members.jobs.forget_released()
    for program in rng.choices(("sleep", "true", "false"), (4, 1, 1), k=rng.randint(2, 4)):
        body = _listed_job(resume=rng.random() < 0.6, program=program, duration=rng.choice((None, "30m")))
        scene.counts["jobs listed"] += scene.cloud.send(server.owner, "POST", job_path(server.uuid), body).is_success
    if rng.random() < 0.5:
        scene.properties.check()
        scene.members.act(rng.randrange(10**6), "generated", among=[server.uuid], evenly=True)


@activity(2)
def a_member_cancels_one_job(scene: Scene) -> None:
    if (server := _server_with_list(scene)) is None:
        return
    if not (waiting := [job for job in _history(scene, server) if not job["ended"]]):
        return
    chosen = scene.random.choice(waiting)
    path = f"{job_path(server.uuid)}s/{chosen['number']}"
    if not scene.cloud.send(server.owner, "DELETE", path).is_success:
        return
    scene.facts()
    scene.counts["jobs cancelled"] += 1
    if scene.properties.calm:
        assert scene.cloud.get(path, server.owner)["job"]["ended"], f"{chosen} was cancelled"
        cancelled = {job["id"] for job in _history(scene, server) if job["cause"] == "cancelled"}
        assert cancelled & {job["id"] for job in waiting} <= {chosen["id"]}, f"more than {chosen} was cancelled"


@activity(2)
def a_member_ends_a_whole_list(scene: Scene) -> None:
    """An undelete brings back the history, and no job that waits."""
    if (server := _server_with_list(scene)) is None or not scene.properties.calm:
        return
    assert not scene.attempt(server, "give").is_success, f"{server} was given away with its jobs"
    action = scene.random.choice(("stop", "cancel", "shelve", "delete"))
    response = scene.members.delete_and_undelete(server) if action == "delete" else scene.attempt(server, action)
    if response is not None and response.is_success and server.uuid in scene.facts().servers:
        jobs = _history(scene, server)
        assert jobs, f"{server} has lost its history"
        assert all(job["ended"] for job in jobs), f"the {action} of {server} has left {jobs}"
        scene.counts[f"lists ended by {action}"] += 1


@activity(2)
def the_jobs_of_a_host_end(scene: Scene) -> None:
    host = scene.random.choice(HOSTS)
    if scene.facts().hosts[host].up:
        scene.cloud.running_guests(host, partial(_end_job, scene.random.choice((0, 3))))()


@situation(defaults=True)
def three_members_leave_jobs_for_one_gpu(scene: Scene) -> None:
    servers = [scene.released(user, "generated", on="h1") for user in ("ana", "bo", "cy")]
    holder = scene.random.choice(scene.take_all_gpus("bo", "generated"))
    for server, command in zip(servers, ("true", "false", "true"), strict=True):
        scene.request(server.owner, "POST", job_path(server.uuid), {"command": [command], "folder": _FOLDER})
        scene.must_wait(server)
    scene.do(holder, "delete")
    for _ in range(8):
        scene.cloud.advance(seconds=30)
        scene.facts()
    assert [scene.cloud.get(job_path(each.uuid), each.owner)["job"]["exit_code"] for each in servers] == [0, 1, 0]


@situation(defaults=True)
def a_job_on_a_running_server_ends_while_a_shelved_one_waits_with_a_replaced_job(scene: Scene) -> None:
    waiter = scene.do(scene.running("cy", "generated", on="h1"), "shelve")
    holder = scene.random.choice(scene.take_all_gpus("ana", "generated"))
    scene.request(waiter.owner, "POST", job_path(waiter.uuid), {"command": ["false"]})
    scene.request(waiter.owner, "POST", job_path(waiter.uuid), {"command": ["true"], "replace": True})

    scene.request(holder.owner, "POST", job_path(holder.uuid), _THROUGH_SSH)  # SSH fails
    scene.cloud.advance(seconds=400)
    assert scene.now(holder).vm_state == "active", f"a failed submission has stopped {holder}"
    job = scene.request(holder.owner, "POST", job_path(holder.uuid), _THROUGH_SSH)["job"]
    scene.members.jobs.start_through_ssh(holder.uuid, holder.host, job["id"])
    scene.cloud.advance(seconds=400)
    scene.must_wait(waiter)

    scene.cloud.running_guests(holder.host, partial(_end_job, 3))()
    for _ in range(8):
        scene.cloud.advance(seconds=30)
        scene.facts()
    assert [scene.cloud.get(job_path(each.uuid), each.owner)["job"]["exit_code"] for each in (holder, waiter)] == [3, 0]


def _begin_list(scene: Scene, server: Server, user: str | None = None, **terms: object) -> None:
    """Submit a job that resumes and one that succeeds at once, and let the first begin."""
    for body in _listed_job(resume=True, **terms), _listed_job(resume=False, program="true"):
        scene.request(user or server.owner, "POST", job_path(server.uuid), body)
    _must_run_first_job(scene, server, turn=1)


def _let_hosts_notice(scene: Scene) -> None:
    for seconds in (61, 4, 4):
        scene.cloud.advance(seconds=seconds)
        scene.facts()
        scene.members.jobs.check_runs()


def _must_run_first_job(scene: Scene, server: Server, turn: int) -> None:
    _let_hosts_notice(scene)
    first, second = _history(scene, server)
    assert (first["state"], first["turn"], second["state"]) == ("running", turn, "queued"), f"{first}, {second}"


def _restart_host(scene: Scene, host: str) -> None:
    """That also stops the guests of other systems, which must then stay as they are."""
    hypervisor = scene.cloud.hypervisor(host)

    def restart(service) -> object:
        hypervisor.reboot_host()
        return foreign.snapshot(scene.cloud.state / "sim" / host)

    scene.cloud.foreign[host] = scene.cloud.ask(restart)


def _crash(uuid: str, hypervisor, domain) -> None:
    if domain.uuid == uuid:
        hypervisor.destroy_domain(domain.name)


@situation()
def a_job_resumes_after_a_duration_a_restart_and_a_drain_but_not_after_a_crash(scene: Scene) -> None:
    server = scene.released("ana", "generated", on="h1")
    _begin_list(scene, server, duration="1h")
    scene.cloud.advance(minutes=61)
    _must_run_first_job(scene, server, turn=2)

    _restart_host(scene, scene.now(server).host)
    _must_run_first_job(scene, server, turn=3)

    host = scene.now(server).host
    scene.request(ADMIN, "POST", f"/jetbridge/v1/hosts/{host}/drain", {})
    _must_run_first_job(scene, server, turn=4)
    assert scene.now(server).host != host, f"the drain has left {server}"

    scene.cloud.running_guests(scene.now(server).host, partial(_crash, server.uuid))()
    _let_hosts_notice(scene)
    assert _outcomes(scene, server) == [("interrupted", "crash"), ("succeeded", None)]


@situation(defaults=False)
def a_job_resumes_after_its_reservation(scene: Scene) -> None:
    server = scene.released("ana", "generated", on="h1")
    scene.reserve("ana", server=server.uuid, duration="1h")
    _begin_list(scene, server)
    scene.cloud.advance(minutes=61)
    _must_run_first_job(scene, server, turn=2)


@situation(defaults=False)
def a_job_resumes_after_a_preemption(scene: Scene) -> None:
    server = scene.do(scene.running("ana", "spot", on="h1"), "stop-and-release")
    _begin_list(scene, server)
    holders = scene.take_all_gpus("bo", "generated")
    scene.must_wait(server)
    scene.do(scene.random.choice(holders), "delete")
    _must_run_first_job(scene, server, turn=2)


@situation()
def a_leavers_list_ends_and_a_colleague_gets_the_server_with_its_history(scene: Scene) -> None:
    """The job that runs keeps its turn."""
    server, users = scene.released("ana", "generated", on="h1"), "/jetbridge/v1/users"
    owner = f"/jetbridge/v1/servers/{server.uuid}/owner"
    scene.request(ADMIN, "POST", users, {"name": "dee", "project": "vision", "password": PASSWORD})
    scene.request("ana", "PUT", owner, {"user": "dee"})
    _begin_list(scene, server, "dee", duration="1h")
    scene.request(ADMIN, "DELETE", f"{users}/dee")
    scene.cloud.advance(minutes=61)
    _let_hosts_notice(scene)
    scene.request(ADMIN, "PUT", owner, {"user": "ali"})
    scene.request("ali", "POST", job_path(server.uuid), {"command": ["true"]})
    _let_hosts_notice(scene)
    assert _outcomes(scene, server) == [("interrupted", "time-limit"), ("not_run", "access-ended"), ("succeeded", None)]


@situation()
def an_expired_account_s_list_ends_and_a_later_date_gives_the_server_back(scene: Scene) -> None:
    """The job that runs keeps its turn, but does not resume."""
    server, users = scene.released("ana", "generated", on="h1"), "/jetbridge/v1/users"
    owner = f"/jetbridge/v1/servers/{server.uuid}/owner"
    scene.cloud.send(ADMIN, "DELETE", f"{users}/fay")  # a restore may have brought her back
    scene.request(ADMIN, "POST", users, {"name": "fay", "project": "vision", "password": PASSWORD})
    scene.request("ana", "PUT", owner, {"user": "fay"})
    _begin_list(scene, server, "fay", duration="1h")
    scene.request(ADMIN, "PATCH", f"{users}/fay", {"expires_at": f"{utcnow() + timedelta(minutes=30):%FT%TZ}"})
    for _ in range(2):
        scene.cloud.advance(minutes=31)
        _let_hosts_notice(scene)
    assert scene.cloud.send("fay", "GET", job_path(server.uuid)).status_code == 401
    scene.request(ADMIN, "PATCH", f"{users}/fay", {"expires_at": "never"})
    scene.request("fay", "POST", job_path(server.uuid), {"command": ["true"]})
    _let_hosts_notice(scene)
    assert _outcomes(scene, server) == [("interrupted", "time-limit"), ("not_run", "access-ended"), ("succeeded", None)]
    scene.request("fay", "PUT", owner, {"user": "ana"})
    scene.request(ADMIN, "DELETE", f"{users}/fay")
