"""Members fetch files from servers that are stopped or wait. Whatever happens meanwhile, each visit ends."""

from __future__ import annotations

from collections.abc import Callable

from tests.long.activities import activity
from tests.long.facts import Server
from tests.long.scene import Scene
from tests.long.situations import situation
from tests.system.support.jobs import job_path
from tests.system.support.visits import visits_path

_PLACE = """
SELECT operation_id, since FROM queue_entries q JOIN builds b ON b.id = operation_id
WHERE q.instance_uuid = :uuid AND b.state = 'waiting'
"""
_ACTIONS_SINCE = """
SELECT 1 FROM instance_actions WHERE instance_uuid = :uuid AND action != 'fetch'
AND (finish_time >= :since OR start_time >= :since)
"""


def _condition(scene: Scene, server: Server) -> tuple:
    [job] = scene.cloud.sql(
        "SELECT json_extract(job, '$.id'), json_extract(job, '$.state') FROM instances WHERE uuid = :uuid",
        uuid=server.uuid,
    )
    return scene.now(server), scene.cloud.sql(_PLACE, uuid=server.uuid), job, _guest_runs(scene, server)


def _guest_runs(scene: Scene, server: Server) -> bool:
    domains = scene.cloud.domains(server.host).values()
    return any(domain["uuid"] == server.uuid and domain["state"] == "running" for domain in domains)


def _begin(scene: Scene, server: Server) -> str | None:
    """Return the lease, or None if the visit was refused or found no room."""
    response = scene.cloud.send(server.owner, "POST", visits_path(server.uuid))
    scene.facts()
    if not response.is_success:
        assert response.status_code in (403, 409), f"the visit of {server} was refused: {response.text}"
        return None
    lease = response.json()["visit"]["id"]
    if scene.request(server.owner, "PUT", visits_path(server.uuid, lease))["visit"]["state"] != "running":
        return None
    assert _guest_runs(scene, server), f"the guest of {server} does not run in its visit"
    assert scene.now(server).vm_state == "stopped", f"a visit has started {server}"
    scene.counts["visits"] += 1
    return lease


def _let_leases_expire(scene: Scene, server: Server) -> None:
    for _ in range(4):
        scene.cloud.advance(seconds=61)
        scene.facts()
    unfinished = "SELECT step FROM builds WHERE kind = 'visit' AND state IN ('queued', 'running')"
    assert not scene.cloud.sql(unfinished), f"the visit of {server} has outlived its lease"
    assert not scene.cloud.sql("SELECT 1 FROM instances WHERE visit IS NOT NULL AND deleted = 0")


def _the_fetch_ends(scene: Scene, server: Server, lease: str) -> None:
    scene.request(server.owner, "DELETE", visits_path(server.uuid, lease))
    assert not _guest_runs(scene, server) or scene.now(server).vm_state == "active"


def _the_laptop_is_closed(scene: Scene, server: Server, lease: str) -> None:
    pass


def _someone_acts(scene: Scene, server: Server, lease: str) -> None:
    scene.attempt(server, scene.random.choice(("start", "run-job", "release", "cancel", "give", "shelve")))


def _it_is_deleted_and_undeleted(scene: Scene, server: Server, lease: str) -> None:
    scene.members.delete_and_undelete(scene.now(server))


def _a_colleague_boots(scene: Scene, server: Server, lease: str) -> None:
    scene.create("bo", "generated")


def _the_admin_backs_up(scene: Scene, server: Server, lease: str) -> None:
    """The team's next restore may then bring the visit back."""
    scene.admin.back_up(False)


_MEANWHILE: tuple[Callable[[Scene, Server, str], None], ...] = (
    *(_the_fetch_ends, _the_laptop_is_closed, _someone_acts, _someone_acts),
    *(_it_is_deleted_and_undeleted, _a_colleague_boots, _the_admin_backs_up),
)


@activity(2)
def a_member_fetches(scene: Scene) -> None:
    """The server ends as it was, unless another request has changed it."""
    facts = scene.facts()
    if not scene.properties.calm or not all(host.up for host in facts.hosts.values()):
        return
    if running := [server for server in facts.servers.values() if server.vm_state == "active"]:
        scene.attempt(scene.random.choice(running), "stop")
        facts = scene.facts()
    if not (stopped := [server for server in facts.servers.values() if server.vm_state == "stopped"]):
        return
    server = scene.random.choice([server for server in stopped if server.uuid in facts.waiting] or stopped)
    scene.members.jobs.forget_released()
    before = _condition(scene, server)
    if lease := _begin(scene, server):
        scene.random.choice(_MEANWHILE)(scene, server, lease)
    _let_leases_expire(scene, server)
    if not scene.cloud.sql(_ACTIONS_SINCE, uuid=server.uuid, since=str(facts.now)):
        is_granted = before[1] and not scene.cloud.sql(_PLACE, uuid=server.uuid)
        assert is_granted or _condition(scene, server) == before, f"a visit has changed {server}"
        scene.counts["servers as they were after a visit"] += 1


@situation(defaults=True, one_card=True)
def a_member_fetches_while_a_job_waits_and_again_until_its_turn(scene: Scene) -> None:
    server = scene.released("ana", "generated", on="h1")
    holders = scene.take_all_gpus("bo", "generated")
    scene.request(server.owner, "POST", job_path(server.uuid), {"command": ["true"]})
    before = _condition(scene, server)
    assert _begin(scene, server), "a generated flavor leaves room for a visit"
    _let_leases_expire(scene, server)
    assert _condition(scene, server) == before

    assert _begin(scene, server)
    scene.do(scene.random.choice(holders), "delete")  # on another host, the server moves
    for _ in range(8):
        scene.cloud.advance(seconds=30)
        scene.facts()
    assert scene.cloud.get(job_path(server.uuid), server.owner)["job"]["exit_code"] == 0
