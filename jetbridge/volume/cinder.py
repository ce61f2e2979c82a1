"""Volumes in Cinder, through its attachment API."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from typing import Any
from urllib.parse import quote

from jetbridge.config.settings import Settings
from jetbridge.errors import Conflict, Invalid, NotFound, NotSupported, ServiceUnavailable
from jetbridge.model.context import RequestContext
from jetbridge.model.volume import (
    IO_LIMITS,
    RBD,
    Attachment,
    AttachmentStatus,
    Connector,
    NewVolume,
    Volume,
    VolumeConnection,
    VolumeSnapshot,
    VolumeStatus,
)
from jetbridge.volume.cinder_client import CinderClient

KEY = "jetbridge:key"
"""The metadata item by which a volume is found when the response to its creation was lost."""

_TYPES_BY_CONNECTOR_FIELD = {"initiator": "iscsi", "wwpns": "fibre_channel", "nqn": "nvmeof"}
"""These back ends fail before they name their type, because our connector lacks the field. Their error names it."""


class CinderVolumes:
    """Implements ``Volumes``.

    Cinder authorises the requests that name a volume, with the caller's token. The later steps of an attachment run as
    the service user, because they may outlast that token.
    """

    def __init__(self, settings: Settings) -> None:
        self._client = CinderClient(settings)
        self._has_keystone = settings.auth_strategy == "keystone"

    def get(self, context: RequestContext | None, volume_id: str) -> Volume:
        found = self._client.request(context, "GET", _path("volumes", volume_id)).get("volume", {})
        if found.get("id") != volume_id or not _may_see(context, found.get("os-vol-tenant-attr:tenant_id")):
            raise NotFound(noun="Volume", key=volume_id)
        return _volume(found)

    def snapshot(self, context: RequestContext | None, snapshot_id: str) -> VolumeSnapshot:
        found = self._client.request(context, "GET", _path("snapshots", snapshot_id)).get("snapshot", {})
        project = found.get("os-extended-snapshot-attributes:project_id")
        if found.get("id") != snapshot_id or not _may_see(context, project):
            raise NotFound(noun="Snapshot", key=snapshot_id)
        source = self.get(None, found["volume_id"])
        return VolumeSnapshot(
            id=snapshot_id,
            volume_id=source.id,
            project_id=project or source.project_id,
            user_id=found.get("user_id") or "",
            size_gb=found["size"],
            status=found["status"],
            name=found.get("name"),
            description=found.get("description"),
            metadata=found.get("metadata") or {},
            image_metadata=source.image_metadata,
            bootable=source.bootable,
        )

    def create(self, context: RequestContext, new: NewVolume) -> Volume:
        if volume := self.find(new.key):
            return volume
        if self._has_keystone and context.token is None:  # the volume would belong to the service user's project
            raise Conflict("The request was interrupted before its volume was created in Cinder. Retry it.")
        fields = {
            "size": new.size_gb,
            "name": new.name,
            "description": new.description,
            "imageRef": new.image_id,
            "snapshot_id": new.snapshot_id,
            "source_volid": new.source_volume_id,
            "volume_type": new.volume_type,
            "metadata": {**new.metadata, KEY: new.key},
        }
        body = {"volume": {name: value for name, value in fields.items() if value is not None}}
        return _volume(self._client.request(context, "POST", "/volumes", json=body)["volume"], context.project)

    def find(self, key: str) -> Volume | None:
        """Return the oldest match, because a user who knows the key can put it on later volumes."""
        found = self._client.list("volumes", metadata=repr({KEY: key}), sort="created_at:asc")
        return next((_volume(each) for each in found if each["metadata"].get(KEY) == key), None)

    def delete(self, context: RequestContext | None, volume_id: str) -> None:
        with suppress(NotFound):
            if self.get(context, volume_id).status != VolumeStatus.DELETING:
                self._client.request(context, "DELETE", _path("volumes", volume_id))

    def reserve(
        self, context: RequestContext | None, volume_id: str, server_uuid: str, connector: Connector | None = None
    ) -> Attachment:
        volume = self.get(context, volume_id)
        for feature, used in (("encrypted", volume.encrypted), ("multi-attach", volume.multiattach)):
            if used:
                raise NotSupported(reason=f"volume {volume_id} is {feature}. Use a volume of another type.")
        fields = {"volume_uuid": volume_id, "instance_uuid": server_uuid}
        body = {"attachment": {**fields, **(_connector(connector) if connector else {})}}
        return _attachment(self._client.request(context, "POST", "/attachments", json=body)["attachment"])

    def connect(
        self, context: RequestContext | None, attachment_id: str, connector: Connector, *, renew: bool = False
    ) -> VolumeConnection:
        path = _path("attachments", attachment_id)
        found = self._client.request(None, "GET", path)["attachment"]
        # A second update would take a finished attachment back to "attaching".
        if renew or "driver_volume_type" not in (found.get("connection_info") or {}):
            try:
                found = self._client.request(None, "PUT", path, json={"attachment": _connector(connector)})[
                    "attachment"
                ]
            except (Invalid, ServiceUnavailable) as error:
                if missing := re.search(rf"\b({'|'.join(_TYPES_BY_CONNECTOR_FIELD)})\b", error.message):
                    raise _unsupported(found["volume_id"], _TYPES_BY_CONNECTOR_FIELD[missing[1]]) from error
                raise
        return connection_of(found["volume_id"], found["connection_info"])

    def complete(self, context: RequestContext | None, attachment_id: str) -> None:
        self._client.request(None, "POST", f"{_path('attachments', attachment_id)}/action", json={"os-complete": None})

    def release(self, context: RequestContext | None, attachment_id: str) -> None:
        with suppress(NotFound):
            self._client.request(None, "DELETE", _path("attachments", attachment_id))

    def attachments(self, server_uuid: str) -> Sequence[Attachment]:
        found = map(_attachment, self._client.list("attachments", instance_id=server_uuid))
        return [each for each in found if each.server_uuid == server_uuid]


def connection_of(volume_id: str, info: Mapping[str, Any]) -> VolumeConnection:
    """Read Cinder's ``connection_info``. Raises ``NotSupported`` for any other type than RBD."""
    if (kind := info.get("driver_volume_type")) != RBD:
        raise _unsupported(volume_id, kind)
    data = info.get("data", info)
    limits = ((name, _number(volume_id, data.get("qos_specs") or {}, name)) for name in IO_LIMITS)
    return VolumeConnection(
        kind=RBD,
        volume_id=volume_id,
        name=data["name"],
        monitors=tuple((host, str(port)) for host, port in zip(data["hosts"], data["ports"], strict=True)),
        auth_username=data.get("auth_username") if data.get("auth_enabled") else None,
        secret_uuid=data.get("secret_uuid") if data.get("auth_enabled") else None,
        read_only=data.get("access_mode") == "ro",
        discard=bool(data.get("discard")),
        limits=tuple((name, number) for name, number in limits if number),
        logical_block_size=_number(volume_id, data, "logical_block_size"),
        physical_block_size=_number(volume_id, data, "physical_block_size"),
    )


def _number(volume_id: str, values: Mapping[str, Any], name: str) -> int | None:
    if (value := values.get(name)) is None:
        return None
    if not str(value).strip().isdecimal():
        raise NotSupported(
            reason=f"Cinder gives volume {volume_id} the setting {name} = {value!r}. An administrator must change it to"
            " a whole number."
        )
    return int(value)


def _unsupported(volume_id: str, kind: str | None) -> NotSupported:
    return NotSupported(
        reason=f"volume {volume_id} has the connection type {kind}, but only {RBD} is supported. Use a volume type that"
        " is stored in Ceph."
    )


def _connector(connector: Connector) -> dict[str, Any]:
    fields = {"host": connector.host, "os_type": "linux", "multipath": False}
    return {"connector": fields | ({"mountpoint": connector.device} if connector.device else {})}


def _may_see(context: RequestContext | None, project: str | None) -> bool:
    """Check the caller's access. Cinder has done that only for a caller with a Keystone token."""
    return context is None or context.token is not None or context.sees(project or "")


def _path(collection: str, key: str) -> str:
    return f"/{collection}/{quote(key, safe='')}"


def _time(text: str | None) -> datetime | None:
    return datetime.fromisoformat(text).replace(tzinfo=None) if text else None


def _attachment(found: Mapping[str, Any]) -> Attachment:
    since = _time(found.get("attached_at"))
    return Attachment(found["id"], found["volume_id"], found["instance"], found["status"], attached_at=since)


def _volume(found: Mapping[str, Any], project: str = "") -> Volume:
    attachments = (
        Attachment(
            id=each["attachment_id"],
            volume_id=found["id"],
            server_uuid=each["server_id"],
            status=AttachmentStatus.ATTACHED,
            host=each.get("host_name"),
            device=each.get("device"),
            attached_at=_time(each.get("attached_at")),
        )
        for each in found.get("attachments", ())
    )
    return Volume(
        id=found["id"],
        project_id=found.get("os-vol-tenant-attr:tenant_id") or project,
        user_id=found.get("user_id") or "",
        size_gb=found["size"],
        status=found["status"],
        name=found.get("name"),
        description=found.get("description"),
        bootable=found.get("bootable") == "true",
        attachments=tuple(attachments),
        metadata=found.get("metadata") or {},
        image_metadata=found.get("volume_image_metadata") or {},
        snapshot_id=found.get("snapshot_id"),
        source_volume_id=found.get("source_volid"),
        multiattach=bool(found.get("multiattach")),
        encrypted=bool(found.get("encrypted")),
        created_at=_time(found.get("created_at")),
        updated_at=_time(found.get("updated_at")),
    )
