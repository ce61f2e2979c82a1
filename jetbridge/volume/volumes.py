"""The interface shared by the embedded Block Storage service and the Cinder client."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Protocol

from jetbridge.model.context import RequestContext
from jetbridge.model.volume import Attachment, Connector, NewVolume, Volume, VolumeConnection, VolumeSnapshot


class Volumes(Protocol):
    """Every method raises ``ServiceUnavailable`` if Cinder is unreachable or ``[cinder]`` is incomplete.

    A ``context`` of None acts as the service, which sees every project. Call no method inside a transaction.
    """

    def get(self, context: RequestContext | None, volume_id: str) -> Volume:
        """Raises ``NotFound``, also for a volume that the caller may not see."""

    def snapshot(self, context: RequestContext | None, snapshot_id: str) -> VolumeSnapshot:
        """Raises ``NotFound``, also for a snapshot that the caller may not see."""

    def create(self, context: RequestContext, new: NewVolume) -> Volume:
        """Start creating a volume in the caller's project, or return the one already created with ``new.key``.

        Poll ``get`` until it is ``available`` or ``error``. Raises ``Invalid``, ``NotFound``, ``OverQuota`` and
        ``Conflict``.
        """

    def find(self, key: str) -> Volume | None:
        """Return the volume that ``create`` made for this idempotency key, so that a rollback finds it after a crash."""

    def delete(self, context: RequestContext | None, volume_id: str) -> None:
        """Start deleting a volume, unless it is gone. Raises ``Invalid`` if it is busy, attached or has snapshots."""

    def reserve(
        self, context: RequestContext | None, volume_id: str, server_uuid: str, connector: Connector | None = None
    ) -> Attachment:
        """Create an attachment. During a move, the server gets a second attachment for the destination host.

        Pass ``connector`` for a second attachment, because Cinder refuses to connect it later.
        Raises ``NotFound``, and ``Invalid`` if another server has the volume or it is not ready.
        """

    def connect(
        self, context: RequestContext | None, attachment_id: str, connector: Connector, *, renew: bool = False
    ) -> VolumeConnection:
        """Connect the attachment to the host in ``connector``, and return the connection details. It is idempotent.

        With ``renew``, the storage back end is asked again, and the attachment needs another ``complete``.
        Raises ``NotFound``, ``NotSupported`` for another connection type, and ``Conflict`` if a blank local volume does
        not fit on this host. A local volume that is on another host must be moved before a guest can use it.
        """

    def complete(self, context: RequestContext | None, attachment_id: str) -> None:
        """Mark the volume as in use. It is idempotent. Raises ``NotFound``."""

    def release(self, context: RequestContext | None, attachment_id: str) -> None:
        """Delete an attachment, unless it is gone. No guest may still use it."""

    def attachments(self, server_uuid: str) -> Sequence[Attachment]:
        """Return all attachments of a server, including those whose ``reserve`` response was lost."""
