"""A guest's kernel panics. Its job must end and free its devices. Any other server must show it, and its owner be told."""

from __future__ import annotations

from functools import partial

from tests.long.activities import activity
from tests.long.facts import Server
from tests.long.notices import NAMES
from tests.long.scene import Scene
from tests.long.situations import situation
from tests.system.support.jobs import job_path

NOTICED_WITHIN = 61
"""The manual's minute."""


def _panic(uuid: str, hypervisor, domain) -> None:
    if domain.uuid == uuid:
        hypervisor.guest_panics(domain.name)


def _crash_notices(scene: Scene, server: Server) -> list[dict]:
    [(owner_id,)] = scene.cloud.sql("SELECT user_id FROM instances WHERE uuid = :uuid", uuid=server.uuid)
    notices = scene.cloud.get("/jetbridge/v1/notices?limit=200", NAMES[owner_id])["notices"]
    return [each for each in notices if each["server_id"] == server.uuid and each["kind"] == "crashed"]


def _live_guest(scene: Scene, server: Server) -> int | None:
    domains = scene.cloud.domains(server.host).values()
    return next((each["id"] for each in domains if each["uuid"] == server.uuid and each["state"] == "running"), None)


def _let_panic(scene: Scene, server: Server) -> None:
    scene.cloud.running_guests(server.host, partial(_panic, server.uuid))()
    scene.cloud.advance(seconds=NOTICED_WITHIN)


@activity(1)
def a_guest_panics(scene: Scene) -> None:
    """The dead guest then meets whatever happens to its server. ``Jobs`` checks that it does not outlive a job."""
    facts = scene.facts()
    running = [each for each in facts.servers.values() if each.vm_state == "active" and not each.task_state]
    if not running or not scene.properties.calm:
        return
    server = scene.random.choice(running)
    if not facts.hosts[server.host].up or (guest := _live_guest(scene, server)) is None:
        return
    has_job = scene.members.jobs.runs_on(server.uuid)
    _let_panic(scene, server)
    if has_job:
        scene.counts["panics under a job"] += 1
    elif scene.facts().servers.get(server.uuid) == server and _live_guest(scene, server) == guest:
        shown = scene.cloud.get(f"/jetbridge/v1/servers/{server.uuid}", server.owner)["server"]
        assert shown["readiness"]["code"] == "kernel-panic", f"{server} has panicked, and shows {shown['readiness']}"
        told = [each for each in _crash_notices(scene, server) if each["current"]]
        assert len(told) == 1, f"the owner of {server} has these notices of its panic: {told}"
        scene.counts["panics without a job"] += 1


@situation(defaults=True)
def a_job_panics_while_a_colleague_waits(scene: Scene) -> None:
    crashing, waiter = (scene.released(user, "generated", on="h1") for user in ("ana", "cy"))
    holder = scene.random.choice(scene.take_all_gpus("bo", "generated"))
    scene.request(crashing.owner, "POST", job_path(crashing.uuid), {"command": ["sleep", "infinity"]})
    scene.do(holder, "delete")
    scene.properties.must_run(crashing.uuid, "a GPU is free", (11, 11, 110))
    scene.request(waiter.owner, "POST", job_path(waiter.uuid), {"command": ["true"]})
    scene.must_wait(waiter)
    _let_panic(scene, scene.facts().servers[crashing.uuid])
    for _ in range(4):
        scene.cloud.advance(seconds=30)
        scene.facts()
    jobs = [scene.cloud.get(job_path(each.uuid), each.owner)["job"] for each in (crashing, waiter)]
    assert [(each["state"], each["cause"]) for each in jobs] == [("interrupted", "kernel-panic"), ("succeeded", None)]
