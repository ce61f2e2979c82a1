"""Members state how long they need a turn. The oracle decides where that must start them."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import httpx

from tests.long.activities import activity
from tests.long.facts import Facts, Server
from tests.long.fleet import ADMIN, FLAVORS, MEMBERS, Flavor
from tests.long.oracle import LONGEST_PASS, Request
from tests.long.scene import Scene
from tests.long.situations import situation

MINUTES = (10, 50, 170, 12 * 60, 13 * 60, 30 * 24 * 60)
SLACK = timedelta(minutes=1)


def _draw(scene: Scene, flavor: Flavor) -> int:
    """Return minutes that the flavor's time limit allows."""
    return scene.random.choice([each for each in MINUTES if not flavor.hours or each <= 60 * flavor.hours])


def _state(scene: Scene, server: Server, duration: str | None) -> httpx.Response:
    path = f"/jetbridge/v1/servers/{server.uuid}/duration"
    response = scene.cloud.send(server.owner, "PUT", path, {"duration": duration})
    assert response.status_code < 500 or not scene.properties.calm, response.text
    return response


def _has_gpus(flavor: Flavor) -> bool:
    return bool(flavor.gpu or flavor.vgpu or flavor.accelerator)


def _expect_turn(scene: Scene, uuid: str, minutes: int, host: str | None) -> None:
    """Check that the server runs if the oracle has found it a host, and that its turn then ends in time."""
    if host:
        scene.counts["starts with a duration demanded"] += 1
        scene.properties.must_run(uuid, f"for {minutes} minutes it fitted {host} and delayed no promise")
    facts = scene.facts()
    if scene.properties.calm and uuid in facts.servers and facts.servers[uuid].vm_state == "active":
        assert facts.ends[uuid] <= facts.now + timedelta(minutes=minutes) + SLACK, f"{uuid} may overstay {minutes}m"


@activity(4)
def a_member_launches_for_a_while(scene: Scene) -> None:
    name = scene.random.choice(["two", *(each for each in scene.cloud.site.flavors if _has_gpus(FLAVORS[each]))])
    facts, minutes = scene.members.make_room(), _draw(scene, FLAVORS[name])
    request = Request(FLAVORS[name], stated=timedelta(minutes=minutes))
    host = scene.properties.calm and scene.properties.oracle(facts).host_for(request)
    hints = scene.random.choice((None, {"wait": "2h"}, {"wait": "2h"}))
    if uuid := scene.members.create(scene.random.choice(MEMBERS), name, hints=hints, duration=f"{minutes}m"):
        _expect_turn(scene, uuid, minutes, host)


@activity(3)
def a_member_starts_for_a_while(scene: Scene) -> None:
    facts = scene.facts()
    released = [each for each in facts.servers.values() if each.released and _has_gpus(each.flavor)]
    if not (idle := [each for each in released if each.vm_state == "stopped" and not each.task_state]):
        return
    server = scene.random.choice(idle)
    minutes = _draw(scene, server.flavor)
    request = replace(Request.of(server), stated=timedelta(minutes=minutes))
    host = scene.properties.calm and scene.properties.oracle(facts).host_for(request)
    scene.members.jobs.forget_released()
    body = {"jetbridge:start": {"wait": "2h", "duration": f"{minutes}m"}}
    if scene.cloud.send(server.owner, "POST", f"/servers/{server.uuid}/action", body).is_success:
        _expect_turn(scene, server.uuid, minutes, host)


@activity(3)
def a_waiting_member_states_a_duration(scene: Scene) -> None:
    """The duration that the queue advises must start the request. The oracle judges any other one."""
    facts = scene.facts()
    if not (entries := [each for each in facts.queue if each["server_id"] in facts.waiting]):
        return
    advised = [each for each in entries if each["starts_with_seconds"]]
    entry = scene.random.choice(advised or entries)
    server = facts.servers[entry["server_id"]]
    minutes = entry["starts_with_seconds"] // 60 if advised else _draw(scene, server.flavor)
    response = _state(scene, server, f"{minutes}m")
    if advised and scene.properties.calm and not server.locked:
        assert response.is_success, f"the advice for {entry} was refused: {response.text}"
        scene.counts["advised durations followed"] += 1
        scene.properties.must_run(server.uuid, f"it has followed the advice of {entry}")


@activity(3)
def a_member_extends_or_drops_a_duration(scene: Scene) -> None:
    """That must be refused if the next request in the queue needs just this server's GPUs."""
    facts = scene.facts()
    running = [each for each in facts.servers.values() if each.stated_seconds and each.vm_state == "active"]
    if not (holders := [each for each in running if each.uuid in facts.ends and not each.task_state]):
        return
    server = scene.random.choice(holders)
    response = _state(scene, server, scene.random.choice((None, f"{_draw(scene, server.flavor)}m")))
    scene.counts["durations changed"] += response.is_success
    end = scene.facts().ends.get(server.uuid)
    is_longer = end is None or end > facts.ends[server.uuid] + SLACK
    if response.is_success and is_longer and scene.properties.calm and not server.gives_way:
        assert not _is_awaited(scene, facts, server), f"{server} has extended its turn while a request waits for it"


def _is_awaited(scene: Scene, facts: Facts, server: Server) -> bool:
    """Return whether this turn is the first to end, and a waiting request would then surely get its GPUs."""
    own_end = facts.ends[server.uuid]
    other_ends = [end for uuid, end in facts.ends.items() if uuid != server.uuid]
    if facts.reservations or any(end <= own_end + timedelta(hours=1) for end in other_ends):
        return False
    return scene.properties.oracle(facts).first_would_start_without(server)


@situation(defaults=True)
def a_short_turn_uses_a_gpu_that_is_kept_for_a_larger_request(scene: Scene) -> None:
    """The member passes, and cannot turn that into a long turn."""
    endless = scene.running("bo", "generated", on="h3")
    with scene.only("h3"):
        large = scene.create("cy", "two")
        short = scene.create("bo", "generated", hints={"wait": "2h"})
        _state(scene, short, "10m").raise_for_status()
        scene.must_run(short, "it needs the free GPU for ten minutes")
        for longer in (None, f"{LONGEST_PASS // timedelta(hours=1) + 1}h"):
            assert _state(scene, short, longer).status_code == 409, f"the duration {longer} was accepted"
        _state(scene, short, "1h").raise_for_status()
        scene.do(endless, "stop")
        scene.must_wait(large)
        scene.cloud.advance(minutes=61)
        scene.must_run(large, "the stated hour is over")
        assert scene.now(short).released


@situation(defaults=True)
def an_admins_limit_frees_a_gpu_and_then_is_a_promise(scene: Scene) -> None:
    """The limit can be changed until a request counts on its end."""
    holder = scene.running("bo", "two", on="h3")
    path = f"/jetbridge/v1/servers/{holder.uuid}/deadline"
    for limit in ("1h", None, "2h"):
        scene.request(ADMIN, "PUT", path, {"limit": limit})
    end = scene.facts().ends[holder.uuid]
    with scene.only("h3"):
        waiting = scene.create("cy", "two")
        for longer in (None, "8h"):
            refused = scene.cloud.send(ADMIN, "PUT", path, {"limit": longer})
            assert refused.status_code == 409, f"the limit {longer} was accepted"
        assert scene.facts().ends[holder.uuid] == end, "a refused limit has moved the deadline"
        scene.request(ADMIN, "PUT", path, {"limit": "1h"})
        scene.must_wait(waiting)
        scene.cloud.advance(minutes=61)
        scene.must_run(waiting, "the admin's hour is over")
    scene.request(ADMIN, "PUT", path, {"limit": None})  # the oracle knows only the limits of flavors
