"""The disks that no server uses."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource
from jetbridge.client.session import segment

if TYPE_CHECKING:
    from jetbridge.views.disks import DiscardedDisk, DiskRecovery, UnusedDiskList


class Disks(Resource):
    def unused(self, host: str | None = None) -> UnusedDiskList:
        result: UnusedDiskList = self._session.get(f"{V1}/disks", host=host)
        return result

    def recover(
        self,
        disk: str,
        *,
        host: str | None = None,
        server: str | None = None,
        flavor: str | None = None,
        to_host: str | None = None,
        released: bool = False,
        accept: Sequence[str] = (),
        dry_run: bool = False,
    ) -> DiskRecovery:
        """Begin to give a disk back to its server. ``accept`` must repeat the risks that a ``dry_run`` returns."""
        body: dict[str, object] = {
            "host": host,
            "server": server,
            "flavor": flavor,
            "to_host": to_host,
            "released": released,
            "accept": list(accept),
            "dry_run": dry_run,
        }
        result: DiskRecovery = self._session.post(f"{V1}/disks/{segment(disk)}/recover", body)
        return result

    def discard(self, disk: str, *, host: str | None = None, force: bool = False) -> DiscardedDisk:
        """Delete a disk for good. ``force`` powers off a guest that runs on it."""
        parameters = {"force": str(force).lower()}
        if host:
            parameters["host"] = host
        result: DiscardedDisk = self._session.send("DELETE", f"{V1}/disks/{segment(disk)}", parameters)
        return result
