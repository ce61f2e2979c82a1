"""Operations of the simulated team that one function describes. Each acts on the cloud as it happens to be.

To add one, write a function with ``@activity(WEIGHT)``. ``operations.WEIGHTS`` has the weights to compare with.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from tests.long.idleness import report
from tests.long.scene import Scene
from tests.system.loads import BUSY, state_line

ACTIVITIES: dict[str, Callable[[Scene], None]] = {}
ACTIVITY_WEIGHTS: dict[str, float] = {}

GPU_STATES = {"nvidia,ok": "ready", "-,ok": "no-driver", "-,unmapped": "unmapped"}
"""The code that an owner must see for each report."""


def activity(weight: float) -> Callable:
    def register(play: Callable[[Scene], None]) -> Callable[[Scene], None]:
        ACTIVITIES[play.__name__], ACTIVITY_WEIGHTS[play.__name__] = play, weight
        return play

    return register


@activity(1)
def guests_report_their_gpus(scene: Scene) -> None:
    """An owner sees what the guest has just reported, whatever the server has been through."""
    servers = [each for each in scene.facts().servers.values() if each.flavor.reports and each.flavor.gpu]
    running = [each for each in servers if each.vm_state == "active" and each.footprint in (None, "full")]
    sent = {each: scene.random.choice(list(GPU_STATES)) for each in running}
    scene.cloud.ask(partial(report, {each.uuid: state_line(text) + BUSY for each, text in sent.items()}))
    scene.cloud.advance(seconds=61)
    facts = scene.facts()
    for server, text in sent.items():
        if scene.properties.calm and facts.servers.get(server.uuid) == server and facts.hosts[server.host].up:
            shown = scene.cloud.get(f"/jetbridge/v1/servers/{server.uuid}", server.owner)["server"]["gpu_state"]
            assert [each["code"] for each in shown["gpus"]] == [GPU_STATES[text]], f"{server} sent {text}: {shown}"
            scene.counts["GPU reports checked"] += 1


@activity(1)
def the_admin_gives_rules_to_existing_servers(scene: Scene) -> None:
    """No running server gets a deadline by that, and no request leaves the queue.

    The flavor itself gets its defaults back, because the situations expect them.
    """
    choices = {"wait": "3h", "time_limit": "8h", "idle_limit": "6h"}
    rules = {name: scene.random.choice((value, value, None)) for name, value in choices.items()}
    before = scene.facts()
    deadlines = before.ends
    listed = scene.admin.set_rules("generated", **rules, existing=True)["servers"]
    scene.admin.set_rules("generated", **dict.fromkeys(rules))
    after = scene.facts()
    scene.counts["servers given rules"] += len(listed)
    if not scene.properties.calm:
        return
    for uuid in (each["id"] for each in listed if each["id"] in before.servers):
        server = before.servers[uuid]
        if server.vm_state == "active" and after.servers.get(uuid) == server and not before.reservations:
            assert after.ends.get(uuid) == deadlines.get(uuid), f"the deadline of {server} has changed"
        if uuid in before.waiting:
            has_its_turn = after.servers[uuid].vm_state == "active" or after.servers[uuid].task_state
            assert uuid in after.waiting or has_its_turn, f"{server} has left the queue"
