"""Checks that no job runs twice and that no server outlives its job, from what the simulated hypervisors have seen."""

from __future__ import annotations

import base64
import gzip
import json
from collections import Counter
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from jetbridge.virt.xml import parse_xml
from tests.long.activities import activity
from tests.long.cloud import TeamCloud
from tests.long.facts import Facts
from tests.long.fleet import HOSTS
from tests.long.scene import Scene
from tests.long.situations import situation
from tests.system.support.jobs import job_path, print_result, print_start

PATIENCE = (0, 4, 4, 61, 61)
"""A host looks every 3 s. It first confirms a move, and retries a failed release after a minute."""
_FOLDER = {"name": "code", "archive": base64.b64encode(gzip.compress(bytes(1024), mtime=0)).decode()}
_THROUGH_SSH = {"command": ["train"], "through_ssh": True, "folder": _FOLDER}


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

    def restoring(self) -> None:
        """A restore stops nothing. It may also forget a job that is on a drive, which only a real guest's marker covers."""
        self.check_runs()
        self._restored |= {each.job for each in self._open.values()}
        self._open.clear()

    def check_runs(self) -> None:
        for host in HOSTS:
            path = self._cloud.state / "sim" / host / "journal.jsonl"
            if not path.exists():
                continue
            with path.open("rb") as journal:
                offset = self._offsets.get(host, 0)
                journal.seek(offset if offset <= path.stat().st_size else 0)
                lines = [line for line in journal if b'"run-job"' in line]
                self._offsets[host] = journal.tell()
            for entry in map(json.loads, lines):
                if entry["job"] in self._restored:
                    continue
                assert entry["job"] not in self._begun, f"a guest has booted with a job again: {entry}"
                self._begun.add(entry["job"])
                self._open[entry["uuid"]] = Run(entry["job"], host, entry["uuid"])
                self._counts["jobs run"] += 1

    def start_through_ssh(self, uuid: str, host: str, job: str) -> None:
        """Do what a running guest does with the job's script. No later boot may then bring that job."""
        xml = self._live_xml(host, uuid)
        if xml and "Kernel panic" not in _console(xml).read_text():  # a dead guest answers no SSH
            print_start(_console(xml), job)
            self._begun.add(job)
            self._open[uuid] = Run(job, host, uuid)
            self._counts["jobs started through SSH"] += 1

    def check_ends(self, *, is_calm: bool) -> None:
        """Wait for the release of each server whose job no longer runs. A fault may delay that."""
        self.check_runs()
        for (stored,) in self._cloud.sql("SELECT job FROM server_jobs WHERE folder_sha256 IS NOT NULL"):
            assert json.loads(stored)["ended_at"] is None, f"a job's files have outlived it: {stored}"
        if not self._open:
            return
        for seconds in PATIENCE:
            if seconds:
                self._cloud.advance(seconds=seconds)
                self._cloud.wait_quiet()
            if not (idle := self._idle_servers()) or not is_calm:
                return
        raise AssertionError(f"these servers have outlived their jobs: {idle}")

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


@activity(1)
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
