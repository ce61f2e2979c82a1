"""The simulated team loses a host with its disks, and restores everything from the last night's backup."""

from __future__ import annotations

import shutil

from tests.long.facts import Server
from tests.long.fleet import ADMIN, FLAVORS, HOSTS, MEMBERS
from tests.long.repository import BACKUPS, Backups
from tests.long.scene import Scene
from tests.long.situations import situation
from tests.long.volumes import VOLUMES
from tests.system.support import foreign
from tests.system.support.markers import Markers

SERVERS = 9
ACTIONS = ("stop", "stop", "start", "shelve", "pause", "rescue", "migrate", "grow-disk", "change-cd")


@situation()
def a_lost_host_is_restored_from_the_backup(scene: Scene) -> None:
    markers = Markers(scene.cloud)
    work(scene, markers)
    backups = Backups(scene)
    backups.night()
    victim = scene.random.choice([each for each in built(scene) if each.host and not each.task_state])
    host = str(victim.host)
    unsaved = _attach_new_volume(scene, victim)
    unconfirmed = {each.uuid for each in built(scene) if each.vm_state == "resized"}

    _lose(scene, host)
    if scene.random.random() < 0.5:  # a new machine takes its name
        scene.admin.repair([host])
    outcome = backups.restore_all()
    assert {each["id"] for each in outcome.failed} == unsaved, f"not restored: {outcome.failed}"
    assert victim.uuid in {each["id"] for each in outcome.restored}
    scene.admin.repair([host])
    for volume in unsaved:
        scene.request(ADMIN, "DELETE", f"{VOLUMES}/{volume}?force=true")

    for copy in markers.check():  # all data is in place. A move's source host may also keep the old disk
        assert copy["server"] in unconfirmed, copy
        assert copy["guest"] == "shutoff", copy
    scene.volumes.renew_markers()
    for each in HOSTS:
        scene.cloud.update_resources(each)
    for disk in markers.unused_disks():  # such as the old disk of a move that was not confirmed
        scene.admin.discard(disk)
    assert backups.restore_all().restored == []
    scene.request(ADMIN, "PUT", BACKUPS, {"enabled": False})
    scene.counts["restored from the night"] += len(outcome.restored)


def work(scene: Scene, markers: Markers) -> None:
    """Leave servers in many states, each with a marker. So has each volume."""
    choose = scene.random.choice
    scene.running("ana", "generated", on=choose(HOSTS))
    for _ in range(SERVERS - 1):
        scene.members.boot(choose(MEMBERS), choose(small_flavors(scene)), choose(("blank", "image", None)))
        scene.facts()
    for use in ("create", "attach", "create", "attach", "detach", "snapshot"):
        scene.volumes.do(use, scene.random.randrange(10**6))
        scene.facts()
    markers.write()
    for server in built(scene)[1:]:
        for action in scene.random.sample(ACTIONS, 2):
            scene.members.perform(ADMIN, scene.now(server), action)
    scene.facts()
    scene.volumes.renew_markers()


def small_flavors(scene: Scene) -> list[str]:
    """Two hosts must hold all disks."""
    return [name for name in scene.cloud.site.flavors if FLAVORS[name].disk_gb < 600]


def built(scene: Scene) -> list[Server]:
    return [each for each in scene.facts().servers.values() if each.launched_at]


def _attach_new_volume(scene: Scene, server: Server) -> set[str]:
    """Return the volume, if the server's state lets it have one."""
    volume = scene.request(server.owner, "POST", VOLUMES, {"volume": {"size": 1}})["volume"]["id"]
    body = {"volumeAttachment": {"volumeId": volume}}
    response = scene.cloud.send(server.owner, "POST", f"/servers/{server.uuid}/os-volume_attachments", body)
    scene.facts()
    return {volume} if response.is_success else set()


def _lose(scene: Scene, host: str) -> None:
    """Cut the host's power, force it down, and delete its guests, disks and volumes."""
    hypervisor = scene.cloud.hypervisor(host)

    def undefine(service) -> None:
        for domain in hypervisor.domains():
            if domain.name not in foreign.GUESTS:
                hypervisor.undefine_domain(domain.name)

    scene.properties.disturb()
    scene.admin.cause(host, "dead")
    scene.cloud.ask(undefine)
    folder = scene.cloud.state / "sim" / host
    for each in (*folder.glob("guests/instance-*"), *folder.glob("volumes")):
        if each.name not in foreign.FOLDERS:
            shutil.rmtree(each)
    scene.facts()
