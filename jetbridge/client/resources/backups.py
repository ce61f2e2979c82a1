"""What the nightly backup covers, and its results."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource

if TYPE_CHECKING:
    from jetbridge.views.backups import BackupExpiry, BackupList, BackupOmissions, BackupSetting

_BACKUPS = f"{V1}/backups"


class Backups(Resource):
    def show(self) -> BackupList:
        result: BackupList = self._session.get(_BACKUPS)
        return result

    def left_out(self) -> list[str]:
        """Name the servers and the services whose data is not saved."""
        result: BackupOmissions = self._session.get(f"{_BACKUPS}/left-out")
        return result["left_out"]

    def switch(self, *, enabled: bool) -> BackupSetting:
        """Tell the service whether to expect a backup every night."""
        result: BackupSetting = self._session.send("PUT", _BACKUPS, {}, {"enabled": enabled})
        return result

    def record_result(self, fields: Mapping[str, object]) -> None:
        self._session.post(f"{_BACKUPS}/results", fields)

    def record_repository(self, fields: Mapping[str, object]) -> None:
        """An absent field keeps its value."""
        self._session.post(f"{_BACKUPS}/repository", fields)

    def expire(self, days: int, forgotten: Sequence[str] = ()) -> BackupExpiry:
        """Find what has been deleted for ``days``. ``forgotten`` are the IDs that no longer have snapshots."""
        result: BackupExpiry = self._session.post(f"{_BACKUPS}/expiry", {"days": days, "forgotten": list(forgotten)})
        return result
