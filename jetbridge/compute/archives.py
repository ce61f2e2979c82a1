"""Prepares the archive of a server or volume without an operation, so that it works in every state and blocks nothing.

The server's lock is held only while its files are opened, and is given up as soon as an operation wants it. The download
fails if a stopped guest starts, or if a running one stops or gets other devices.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from typing import Any

import xxhash

from jetbridge.compute import firmware, ownership, space, store, volume_files
from jetbridge.compute.devices.base import Background
from jetbridge.compute.host import AgentHost
from jetbridge.compute.operations import export
from jetbridge.db import operations, volumes
from jetbridge.errors import Conflict, HypervisorError, JetbridgeError, NotFound, NotSupported, error_text
from jetbridge.formats import archive
from jetbridge.model.context import RequestContext
from jetbridge.model.firmware import recorded, with_property
from jetbridge.rpc import payloads, replies
from jetbridge.rpc.bus import Handler
from jetbridge.sentences.message import own
from jetbridge.virt.exports import ExportRequest, VolumeSource

logger = logging.getLogger(__name__)

ABANDONED_SECONDS = 15.0
"""A copy ends if the API has not asked for its result for this long."""
LOCK_SECONDS = 2.0
"""How long an archive waits for its server's lock, which a periodic pass may hold for a moment."""
_CHECK_SECONDS = 0.1


@dataclass
class _Preparation:
    size: int | None = None
    error: str | None = None
    asked_at: float = field(default_factory=time.monotonic)

    @property
    def is_abandoned(self) -> bool:
        return time.monotonic() - self.asked_at > ABANDONED_SECONDS


class Archives:
    """The archives that one agent is preparing. ``open_export`` then serves each under its key."""

    def __init__(self, host: AgentHost, background: Background) -> None:
        self._host, self._background = host, background
        self._preparations: dict[str, _Preparation] = {}

    def handlers(self) -> dict[str, Handler]:
        return {"prepare_archive": self.prepare, "archive_state": self.state, "archive_condition": self.condition}

    def condition(self, context: RequestContext, payload: payloads.ArchiveSubject) -> replies.ArchiveCondition:
        """Return the fields of an ``ExportCondition``, without preparing the archive."""
        if payload["is_volume"]:
            manifest, source = _volume_request(self._host, payload["uuid"])
            facts = (
                manifest.model_dump_json(exclude={"created_at"}),
                source,
                self._host.connection.volumes.version(source.id),
            )
            return {
                "fingerprint": xxhash.xxh3_128_hexdigest(repr(facts).encode()),
                "streams": True,
                "interruption": None,
            }
        with _locked_request(self._host, payload["uuid"], payload["export"]) as request:
            found = self._host.connection.exports.condition(request)
        return {"fingerprint": found.fingerprint, "streams": found.streams, "interruption": found.interruption}

    def prepare(self, context: RequestContext, payload: payloads.PrepareArchive) -> replies.Done:
        for key, each in list(self._preparations.items()):
            if each.is_abandoned:
                self._preparations.pop(key, None)
        preparation = _Preparation()
        if self._preparations.setdefault(payload["key"], preparation) is preparation:
            self._background(partial(self._run, preparation, payload))
        return {}

    def state(self, context: RequestContext, payload: payloads.OneArchive) -> replies.ArchiveState:
        """Return the archive's size once it is ready. Raises ``Conflict`` if it has failed."""
        if (preparation := self._preparations.get(payload["key"])) is None:
            raise Conflict("A restart of the host's agent interrupted the copy. Retry")
        preparation.asked_at = time.monotonic()
        if preparation.error is not None:
            raise Conflict(preparation.error)
        return {"size": preparation.size}

    def _run(self, preparation: _Preparation, payload: payloads.PrepareArchive) -> None:
        host, key, uuid = self._host, payload["key"], payload["uuid"]

        def check_wanted() -> None:
            if preparation.is_abandoned or host.stopping.is_set():
                raise Conflict("The copy was interrupted. Retry")

        try:
            if payload["is_volume"]:
                preparation.size = host.connection.exports.offer_volume(key, *_volume_request(host, uuid))
            else:
                preparation.size = _offer_server(host, key, uuid, payload["export"], check_wanted)
        except Exception as error:
            if not isinstance(error, JetbridgeError):
                logger.exception("Could not prepare the archive of %s", uuid)
            preparation.error = error_text(error)


def _offer_server(
    host: AgentHost, key: str, uuid: str, options: dict[str, Any], check_wanted: Callable[[], None]
) -> int:
    exports, last_check = host.connection.exports, time.monotonic()

    def give_way(percent: int) -> None:
        nonlocal last_check
        if time.monotonic() - last_check >= _CHECK_SECONDS:
            last_check = time.monotonic()
            check_wanted()
            _require_idle(host, uuid)

    with _locked_request(host, uuid, options) as request:
        try:
            return exports.offer_streamed(key, request, host.settings.min_free_disk_mb, give_way)
        except (NotSupported, HypervisorError) as error:
            logger.warning("Host %s cannot stream the disks of server %s, and copies them: %s", host.name, uuid, error)
        if needed := exports.staged_bytes(request):
            # Unlike ``space.copying``, this makes no other copy wait.
            space.require(host, "copying the disks for a backup", needed + sum(host.copies))
        return exports.offer_beside_guest(key, request, give_way)


@contextmanager
def _locked_request(host: AgentHost, uuid: str, options: dict[str, Any]) -> Iterator[ExportRequest]:
    with host.locks.try_hold(uuid, LOCK_SECONDS) as free:
        if not free:
            raise _busy()
        _require_idle(host, uuid)
        claim = store.current_claim(host, uuid)
        ownership.require_folder(host, claim.server)
        firmware.back_up(host, uuid)
        yield export.request_for(host, claim, options, with_cinder=False)


def _busy() -> Conflict:
    return Conflict(own("The server is busy with an operation"), fix=own("retry when that has ended")).with_sentence(
        "refused.busy"
    )


def _require_idle(host: AgentHost, uuid: str) -> None:
    with host.database.read() as conn:
        has_work = any(each.state != "waiting" for each in operations.unfinished(conn, instance_uuid=uuid))
    if has_work or host.locks.is_wanted(uuid):
        raise _busy()


def _volume_request(host: AgentHost, volume_id: str) -> tuple[archive.Manifest, VolumeSource]:
    with host.database.read() as conn:
        volume = volumes.find(conn, volume_id)  # or a snapshot
    if volume is None:
        raise NotFound(noun="Volume", key=volume_id)
    path = volume_files.require_file(host, volume)
    if volume_files.running_guest(host, volume_id):
        raise Conflict(f"{volume} is in use by a running guest. It is saved with its server")
    described = archive.ExportedVolume(name=volume.name, size_gb=volume.size_gb)
    manifest = archive.volume_manifest(volume.name, host.now(), with_property({}, recorded(volume.image_metadata)))
    return manifest, VolumeSource(volume_id, path, described)
