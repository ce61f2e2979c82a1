"""Members give their servers a recipe, which then goes through whatever happens to those servers."""

from __future__ import annotations

from functools import partial
from pathlib import Path

from jetbridge.model.recipes import JUPYTER, RECIPES_KEY
from jetbridge.virt.xml import parse_xml
from tests.long.activities import activity
from tests.long.scene import Scene


def _print_on_console(uuid: str, line: str, hypervisor, domain) -> None:
    if domain.uuid == uuid:
        log = parse_xml(hypervisor.domain_xml(domain.name)).find("devices/serial/log")
        with Path(log.get("file")).open("a") as console:
            console.write(line)


@activity(1)
def a_guest_reports_a_failed_recipe(scene: Scene) -> None:
    """An owner sees the failure of a recipe that the guest was started with."""
    running = [each for each in scene.facts().servers.values() if each.vm_state == "active" and not each.task_state]
    if not running:
        return
    server = scene.random.choice(running)
    scene.cloud.send(server.owner, "POST", f"/servers/{server.uuid}/metadata", {"metadata": {RECIPES_KEY: JUPYTER}})
    if not scene.attempt(server, "hard-reboot").is_success:
        return

    def is_undisturbed() -> bool:
        facts = scene.facts()
        return scene.properties.calm and facts.servers.get(server.uuid) == server and facts.hosts[server.host].up

    if not is_undisturbed():
        return
    line = f"\njetbridge-recipes: boot=done {JUPYTER}=no-packages;\n"
    scene.cloud.running_guests(server.host, partial(_print_on_console, server.uuid, line))()
    scene.cloud.advance(seconds=61)
    if is_undisturbed():
        shown = scene.cloud.get(f"/jetbridge/v1/servers/{server.uuid}", server.owner)["server"]["recipes"]
        assert [each["code"] for each in shown] == ["no-packages"], f"{server} shows {shown}"
        scene.counts["recipe reports checked"] += 1
