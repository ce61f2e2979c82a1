"""A server or volume as one file: exports, imports, and the archives that a backup reads."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import AbstractContextManager
from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource
from jetbridge.client.session import segment

if TYPE_CHECKING:
    from jetbridge.views.archives import (
        ArchiveFingerprint,
        ExportResult,
        ExportView,
        ImportedServer,
        ImportedVolume,
        ImportResult,
    )

TAR = {"Content-Type": "application/x-tar"}

Download = AbstractContextManager[tuple[int, Iterator[bytes]]]
"""Yields the size and the data. An earlier request must have logged in."""
ImportOptions = Mapping[str, str | list[str]]
"""The query parameters of an import, such as ``name`` and ``flavor``."""


class Archives(Resource):
    def begin_export(self, server_id: str, *, volumes: bool = False) -> ExportView:
        result: ExportResult = self._session.post(f"{V1}/servers/{segment(server_id)}/exports", {"volumes": volumes})
        return result["export"]

    def show_export(self, server_id: str, export_id: int) -> ExportView:
        result: ExportResult = self._session.get(f"{V1}/servers/{segment(server_id)}/exports/{export_id}")
        return result["export"]

    def download_export(self, server_id: str, export_id: int) -> Download:
        return self._session.downloading(f"{V1}/servers/{segment(server_id)}/exports/{export_id}/file")

    def download_server(self, server_id: str, *, volumes: bool = False) -> Download:
        """Read a server in any state. Unlike an export, this blocks no operation."""
        return self._session.downloading(f"{V1}/servers/{segment(server_id)}/archive?volumes={str(volumes).lower()}")

    def download_volume(self, volume_id: str) -> Download:
        return self._session.downloading(f"{V1}/volumes/{segment(volume_id)}/archive")

    def server_fingerprint(self, server_id: str, *, volumes: bool = False) -> ArchiveFingerprint:
        path = f"{V1}/servers/{segment(server_id)}/archive/fingerprint"
        result: ArchiveFingerprint = self._session.get(path, volumes=str(volumes).lower())
        return result

    def volume_fingerprint(self, volume_id: str) -> ArchiveFingerprint:
        result: ArchiveFingerprint = self._session.get(f"{V1}/volumes/{segment(volume_id)}/archive/fingerprint")
        return result

    def check_import(self, head: bytes, options: ImportOptions) -> ImportedServer | ImportedVolume:
        """Validate the import of the file that begins with ``head``, and create nothing."""
        return self.send_import(head, {**options, "check": "true"})

    def send_import(self, data: bytes | Iterable[bytes], options: ImportOptions) -> ImportedServer | ImportedVolume:
        """An iterator is sent only once, so an earlier request must have logged in."""
        result: ImportResult = self._session.send("POST", f"{V1}/imports", options, headers=TAR, content=data)
        return result["import"]
