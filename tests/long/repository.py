"""The simulated team's backups. restic cannot run in the simulation, so they stay in memory.

They come from the routes that a night reads, and the code of `jetbridge backups restore --all` chooses and sends them.
"""

from __future__ import annotations

import io
import json
import tarfile
import time
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from dataclasses import dataclass
from datetime import UTC

from jetbridge.cli.machine.backups.data_restore import Outcome
from jetbridge.cli.machine.backups.everything import Restore
from jetbridge.cli.machine.backups.restic import ARCHIVE, Snapshot
from jetbridge.cli.machine.backups.site import opened
from jetbridge.db.clock import utcnow
from tests.long.fleet import ADMIN, PASSWORD
from tests.long.scene import Scene

BACKUPS = "/jetbridge/v1/backups"


@dataclass(frozen=True)
class Copy:
    """A root disk or a volume in a backup. ``server`` had it then."""

    content: bytes
    size_bytes: int
    server: str | None
    backup: int


class Backups:
    """Offers what a restore needs of a ``Repository``.

    ``newest`` has the last copy of each server's root disk and of each volume, and ``last_backup`` the number of each
    subject's last backup. They come from the order of the saves and from the archives alone, never from a date or a record.
    """

    def __init__(self, scene: Scene) -> None:
        self._scene = scene
        self._files: dict[str, dict[str, bytes]] = {}
        self._snapshots: list[Snapshot] = []
        self._installation = scene.request(ADMIN, "PUT", BACKUPS, {"enabled": True})["installation"]
        self.newest: dict[str, Copy] = {}
        self.last_backup: dict[str, int] = {}

    def subjects(self) -> list[dict]:
        """Return the servers and the detached volumes."""
        return self._scene.cloud.get(BACKUPS)["backups"][:-1]

    def night(self) -> None:
        for subject in self.subjects():
            self.save(subject)
        images = {str(each): each.read_bytes() for each in self._scene.cloud.state.glob("images/*") if each.is_file()}
        self._add({"id": self._installation, "kind": "control-plane"}, images, ())

    def save(self, subject: dict) -> None:
        """Save a server or volume, as `jetbridge backups run NAME` does."""
        kind, key, scene = subject["kind"], subject["id"], self._scene
        response = scene.cloud.send(ADMIN, "GET", f"/jetbridge/v1/{kind}s/{key}/archive?volumes=true")
        assert response.is_success, f"{kind} {key} was not saved: {response.text}"
        volumes, number = [], len(self._snapshots)
        with tarfile.open(fileobj=io.BytesIO(response.content)) as tar:
            for file in json.load(tar.extractfile("manifest.json"))["files"]:
                content = tar.extractfile(file["name"]).read().rstrip(b"\0")
                if file["role"] == "root":
                    self.newest[key] = Copy(content, file["virtual_size"], key, number)
                elif file["role"] == "volume":
                    volumes.append(file["name"].removeprefix("volume-").partition(".")[0])
                    self.newest[volumes[-1]] = Copy(
                        content, file["virtual_size"], key if kind == "server" else None, number
                    )
        self.last_backup[key] = number
        self._add(subject, {f"/{ARCHIVE}": response.content}, volumes)
        scene.request(ADMIN, "POST", f"{BACKUPS}/results", {"id": key, "kind": kind, "volumes": volumes})

    def _add(self, subject: dict, files: dict[str, bytes], volumes: list[str] | tuple[()]) -> None:
        time.sleep(0.01)  # the virtual clock may stand still otherwise
        tags = {key: subject[key] for key in ("kind", "name", "project_id", "user_id") if subject.get(key)}
        key, size = f"{len(self._snapshots):08x}", len(files.get(f"/{ARCHIVE}", b""))
        self._files[key] = files
        tags["installation"] = self._installation
        self._snapshots.append(Snapshot(key, utcnow().replace(tzinfo=UTC), subject["id"], tags, tuple(volumes), size))

    def snapshots(self) -> list[Snapshot]:
        return self._snapshots

    def restorable(self, prefix: str | None) -> list[Snapshot]:
        return self._snapshots

    def files(self, snapshot: Snapshot) -> dict[str, int]:
        return {path: len(data) for path, data in self._files[snapshot.id].items()}

    @contextmanager
    def reading(self, snapshot: Snapshot, path: str = f"/{ARCHIVE}") -> Iterator[Iterator[bytes]]:
        yield iter([self._files[snapshot.id][path]])

    def restore_all(self) -> Outcome:
        scene = self._scene
        scene.facts()
        controller = opened(scene.cloud.folder / "root", scene.cloud.state, ADMIN, PASSWORD)
        with redirect_stdout(io.StringIO()), redirect_stderr(io.StringIO()), controller as site:
            command = Restore(site, None, yes=True, as_json=True)
            command.from_repository(self)
        scene.facts()
        return command.outcome
