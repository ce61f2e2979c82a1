"""Shows the changes to volumes and attachments in a request's journey."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass

from jetbridge.model.context import RequestContext
from jetbridge.model.volume import Attachment, Connector, NewVolume, Volume, VolumeConnection, VolumeSnapshot
from jetbridge.volume.volumes import Volumes


@dataclass(frozen=True)
class TracedVolumes:
    """Implements ``Volumes``, with a span for each change. Reads get none, because they are polled.

    ``span`` takes the name of a call and its attributes.
    """

    volumes: Volumes
    span: Callable[[str, dict[str, str]], AbstractContextManager[object]]

    def get(self, context: RequestContext | None, volume_id: str) -> Volume:
        return self.volumes.get(context, volume_id)

    def snapshot(self, context: RequestContext | None, snapshot_id: str) -> VolumeSnapshot:
        return self.volumes.snapshot(context, snapshot_id)

    def find(self, key: str) -> Volume | None:
        return self.volumes.find(key)

    def attachments(self, server_uuid: str) -> Sequence[Attachment]:
        return self.volumes.attachments(server_uuid)

    def create(self, context: RequestContext, new: NewVolume) -> Volume:
        with self.span("create_volume", {"size_gb": str(new.size_gb)}):
            return self.volumes.create(context, new)

    def delete(self, context: RequestContext | None, volume_id: str) -> None:
        with self.span("delete_volume", {"volume": volume_id}):
            self.volumes.delete(context, volume_id)

    def reserve(
        self, context: RequestContext | None, volume_id: str, server_uuid: str, connector: Connector | None = None
    ) -> Attachment:
        with self.span("create_attachment", {"volume": volume_id}):
            return self.volumes.reserve(context, volume_id, server_uuid, connector)

    def connect(
        self, context: RequestContext | None, attachment_id: str, connector: Connector, *, renew: bool = False
    ) -> VolumeConnection:
        with self.span("connect_attachment", {"attachment": attachment_id, "host": connector.host}):
            return self.volumes.connect(context, attachment_id, connector, renew=renew)

    def complete(self, context: RequestContext | None, attachment_id: str) -> None:
        with self.span("complete_attachment", {"attachment": attachment_id}):
            self.volumes.complete(context, attachment_id)

    def release(self, context: RequestContext | None, attachment_id: str) -> None:
        with self.span("delete_attachment", {"attachment": attachment_id}):
            self.volumes.release(context, attachment_id)
