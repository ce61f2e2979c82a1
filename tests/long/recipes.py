"""Members give their servers a recipe, which then goes through whatever happens to those servers."""

from __future__ import annotations

from functools import partial
from pathlib import Path

from jetbridge.model.guests.recipes import GPU_DRIVER, JUPYTER, RECIPES_KEY
from jetbridge.virt.xml import parse_xml
from tests.long.activities import activity
from tests.long.scene import Scene


def _print_on_console(uuid: str, line: str, hypervisor, domain) -> None:
    if domain.uuid == uuid:
        log = parse_xml(hypervisor.domain_xml(domain.name)).find("devices/serial/log")
        with Path(log.get("file")).open("a") as console:
            console.write(line)


@activity(1)
def a_guest_reports_on_its_recipes(scene: Scene) -> None:
    """An owner sees the CUDA version and the failed recipe of the guest's present run, and of no earlier one."""
    running = [each for each in scene.facts().servers.values() if each.vm_state == "active" and not each.task_state]
    if not running:
        return
    server = scene.random.choice(running)
    properties = {RECIPES_KEY: f"{GPU_DRIVER},{JUPYTER}"}
    scene.cloud.send(server.owner, "POST", f"/servers/{server.uuid}/metadata", {"metadata": properties})
    if not scene.attempt(server, "hard-reboot").is_success:
        return

    def is_undisturbed() -> bool:
        facts = scene.facts()
        return scene.properties.calm and facts.servers.get(server.uuid) == server and facts.hosts[server.host].up

    if not is_undisturbed():
        return
    path = f"/jetbridge/v1/servers/{server.uuid}"
    assert scene.cloud.get(path, server.owner)["server"]["cuda_version"] is None, f"{server} claims CUDA unchecked"
    line = f"\njetbridge-recipes: boot=done compute=cuda-13.2-sm80 {GPU_DRIVER}=done {JUPYTER}=no-packages;\n"
    scene.cloud.running_guests(server.host, partial(_print_on_console, server.uuid, line))()
    scene.cloud.advance(seconds=61)
    if is_undisturbed():
        shown = scene.cloud.get(path, server.owner)["server"]
        assert [each["code"] for each in shown["recipes"]] == ["done", "no-packages"], f"{server} shows {shown}"
        assert shown["cuda_version"] == "13.2", f"{server} shows {shown}"
        scene.counts["recipe reports checked"] += 1
