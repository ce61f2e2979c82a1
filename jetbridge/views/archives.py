"""A server or volume as one file: its export, its import and its fingerprint."""

from typing import Literal, NotRequired, final

from typing_extensions import TypedDict


class ExportView(TypedDict):
    """``busy`` is true while it blocks other actions on the server. ``progress`` is in percent, and ``size`` in bytes."""

    id: int
    server_id: str
    state: Literal["preparing", "ready", "failed"]
    busy: bool
    progress: int
    size: int | None
    left_out: list[str]
    error: str | None


class ExportResult(TypedDict):
    export: ExportView


@final
class ImportedServer(TypedDict):
    """``id`` is null after a mere check. Only a restored server has ``cannot_start``, which is null if it runs or waits."""

    kind: Literal["server"]
    id: str | None
    name: str
    flavor: str
    may_wait: bool
    networks: list[str]
    volumes: list[str | None]
    exported_at: str
    left_out: list[str]
    warnings: list[str]
    cannot_start: NotRequired[str | None]


@final
class ImportedVolume(TypedDict):
    """After a mere check, ``id`` is null and there is no ``status``."""

    kind: Literal["volume"]
    id: str | None
    name: str | None
    exported_at: str
    warnings: list[str]
    status: NotRequired[str]


ImportResult = TypedDict("ImportResult", {"import": ImportedServer | ImportedVolume})


class ArchiveFingerprint(TypedDict):
    """Archives with an equal ``fingerprint`` have equal content. A running server has none.

    Without ``streams``, the host copies the disks before a download begins. ``interruption`` is why it ended the last one.
    """

    fingerprint: str | None
    streams: bool
    interruption: str | None
