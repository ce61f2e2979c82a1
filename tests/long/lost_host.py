"""The simulated team loses a host with its disks, and restores everything from the last night's backup.

restic cannot run in the simulation, so the archives stay in memory. They come from the routes that a night reads, and
the code of `jetbridge backups restore --all` chooses and sends them.
"""

from __future__ import annotations

import io
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from datetime import UTC

from jetbridge import archive
from jetbridge.cli.backups.everything import Outcome, Restore
from jetbridge.cli.backups.night import BACKUPS
from jetbridge.cli.backups.restic import Snapshot
from jetbridge.cli.backups.site import opened
from jetbridge.db.clock import utcnow
from tests.long.facts import Server
from tests.long.fleet import ADMIN, FLAVORS, HOSTS, MEMBERS, PASSWORD
from tests.long.scene import Scene
from tests.long.situations import situation
from tests.long.volumes import VOLUMES
from tests.system import foreign
from tests.system.markers import Markers

SERVERS = 9
ACTIONS = ("stop", "stop", "start", "shelve", "pause", "rescue", "migrate", "grow-disk", "change-cd")


class Night:
    """Saves everything that is due, and offers it as a ``Repository`` does."""

    def __init__(self, scene: Scene) -> None:
        self._data: dict[str, bytes] = {}
        self._snapshots: list[Snapshot] = []
        self._installation = scene.request(ADMIN, "PUT", BACKUPS, {"enabled": True})["installation"]
        for subject in scene.cloud.get(BACKUPS)["backups"]:
            self._save(scene, subject["kind"], subject["id"])

    def _save(self, scene: Scene, kind: str, key: str) -> None:
        volumes: tuple[str, ...] = ()
        if kind != "control-plane":
            response = scene.cloud.send(ADMIN, "GET", f"/jetbridge/v1/{kind}s/{key}/archive?volumes=true")
            assert response.is_success, f"{kind} {key} was not saved: {response.text}"
            self._data[key] = response.content
            volumes = tuple(filter(None, map(archive.volume_id_of, archive.Reader([response.content]).manifest.files)))
        tags, now = {"kind": kind, "installation": self._installation}, utcnow().replace(tzinfo=UTC)
        self._snapshots.append(Snapshot(key, now, key, tags, volumes, len(self._data.get(key, b""))))

    def restorable(self, prefix: str | None) -> list[Snapshot]:
        return self._snapshots

    @contextmanager
    def reading(self, snapshot: Snapshot) -> Iterator[Iterator[bytes]]:
        yield iter([self._data[snapshot.id]])


@situation()
def a_lost_host_is_restored_from_the_backup(scene: Scene) -> None:
    markers = Markers(scene.cloud)
    _work(scene, markers)
    night = Night(scene)
    victim = scene.random.choice([each for each in _built(scene) if each.host and not each.task_state])
    host = str(victim.host)
    unsaved = _attach_new_volume(scene, victim)

    _lose(scene, host)
    if scene.random.random() < 0.5:  # a new machine takes its name
        scene.admin.repair([host])
    outcome = _restore(scene, night)
    assert {each["id"] for each in outcome.failed} == unsaved, f"not restored: {outcome.failed}"
    assert victim.uuid in {each["id"] for each in outcome.restored}
    scene.admin.repair([host])
    for volume in unsaved:
        scene.request(ADMIN, "DELETE", f"{VOLUMES}/{volume}?force=true")

    assert markers.check() == []
    scene.volumes.renew_markers()
    for each in HOSTS:
        scene.cloud.update_resources(each)
    for disk in markers.unused_disks():  # such as the old disk of a move that was not confirmed
        scene.admin.discard(disk)
    assert _restore(scene, night).restored == []
    scene.request(ADMIN, "PUT", BACKUPS, {"enabled": False})
    scene.counts["restored from the night"] += len(outcome.restored)


def _work(scene: Scene, markers: Markers) -> None:
    """Leave servers in many states, each with a marker. So has each volume."""
    choose = scene.random.choice
    flavors = [name for name in scene.cloud.site.flavors if FLAVORS[name].disk_gb < 600]  # two hosts must hold all
    scene.running("ana", "generated", on=choose(HOSTS))
    for _ in range(SERVERS - 1):
        scene.members.boot(choose(MEMBERS), choose(flavors), choose(("blank", "image", None)))
        scene.facts()
    for use in ("create", "attach", "create", "attach", "detach", "snapshot"):
        scene.volumes.do(use, scene.random.randrange(10**6))
        scene.facts()
    markers.write()
    for server in _built(scene)[1:]:
        for action in scene.random.sample(ACTIONS, 2):
            scene.members.perform(ADMIN, scene.now(server), action)
    scene.facts()
    scene.volumes.renew_markers()


def _built(scene: Scene) -> list[Server]:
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


def _restore(scene: Scene, night: Night) -> Outcome:
    scene.facts()
    controller = opened(scene.cloud.folder / "root", scene.cloud.state, ADMIN, PASSWORD)
    with redirect_stdout(io.StringIO()), redirect_stderr(io.StringIO()), controller as site:
        command = Restore(site, None, yes=True, as_json=True)
        command.from_repository(night)
    scene.facts()
    return command.outcome
