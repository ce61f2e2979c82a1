"""The table of calls that a joined host serves, derived from the interfaces' annotations, and their JSON form.

A release may add calls, and parameters and fields that have defaults. Defaults are not sent, so an older agent refuses
only the call that needs something it lacks. ``tests/data/host_calls.json`` records the table.
"""

from __future__ import annotations

import inspect
import json
import threading
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, cached_property
from typing import Any, Protocol, get_type_hints

from pydantic import ConfigDict, TypeAdapter

from jetbridge.limits import HOST_BULK_BYTES, HOST_REPLY_BYTES, HOST_REPLY_ITEMS
from jetbridge.virt.cleaner import Cleaner
from jetbridge.virt.connection import HostFiles, HypervisorConnection
from jetbridge.virt.consoles import Consoles
from jetbridge.virt.dhcp import Dhcp
from jetbridge.virt.exports import Exports
from jetbridge.virt.fabric_manager import FabricManager
from jetbridge.virt.firmware import Firmware
from jetbridge.virt.load import GuestLoad
from jetbridge.virt.read_ahead import BatchReader
from jetbridge.virt.rescue import Rescues
from jetbridge.virt.routing import Routing
from jetbridge.virt.shares import SharedFolders
from jetbridge.virt.storage import Folders, GuestDisks, ImageFile, Progress
from jetbridge.virt.switch import Switch
from jetbridge.virt.tunnels import Tunnels
from jetbridge.virt.uploads import Uploads
from jetbridge.virt.volumes import VolumeFiles


@dataclass(frozen=True)
class ImageRecord:
    """The image metadata with which a host verifies an image's data."""

    id: str
    status: str
    disk_format: str | None
    size: int | None
    created_at: str
    checksum: str | None = None
    os_hash_algo: str | None = None
    os_hash_value: str | None = None


class Transfers(Protocol):
    """The calls that move bulk data. A ``ticket`` lets the host open one stream to the control plane."""

    def connect(self, ticket: str, port: int) -> None:
        """Join the stream to a one-time port on the host's loopback address."""

    def listen(self, ticket: str) -> tuple[int, str]:
        """Offer the stream on a one-time port on the host's loopback address. Return port and secret."""

    def fetch_image(self, ticket: str, image: ImageRecord) -> ImageFile:
        """Return the cached image. If it is missing, read it from the stream."""

    def upload_image(self, ticket: str, file: ImageFile) -> None: ...

    def must_download(self, name: str) -> bool: ...

    def cached(self) -> list[str]: ...

    def prune(self, cached: Sequence[str], in_use: Sequence[str]) -> None: ...


class LeftoverCalls(Protocol):
    """Implemented and documented by ``leftovers.Leftovers``."""

    def locks(self) -> list[str]: ...


CONNECTION_INTERFACES: Mapping[str, type] = {
    "dhcp": Dhcp,
    "routing": Routing,
    "consoles": Consoles,
    "load": GuestLoad,
    "shares": SharedFolders,
    "tunnels": Tunnels,
    "folders": Folders,
    "disks": GuestDisks,
    "volumes": VolumeFiles,
    "firmware": Firmware,
    "exports": Exports,
    "rescues": Rescues,
    "uploads": Uploads,
}
"""The interfaces that are attributes of a ``HypervisorConnection``."""
INTERFACES: Mapping[str, type] = {
    "connection": HypervisorConnection,
    **CONNECTION_INTERFACES,
    "files": HostFiles,
    "batch": BatchReader,
    "cleaner": Cleaner,
    "fabric_manager": FabricManager,
    "switch": Switch,
    "transfers": Transfers,
    "leftovers": LeftoverCalls,
}

QUICK_SECONDS, LONG_SECONDS = 300.0, 7 * 24 * 3600.0
_REPLY_LIMIT_OVERRIDES = {
    "connection.capabilities": 4 << 20,
    "connection.domain_capabilities": 1 << 20,
    "connection.networks": 256 << 10,
    "routing.facts": 256 << 10,
    "routing.obstacles": 4 << 10,
    "routing.problems": 256 << 10,
    "routing.refusals": 1 << 20,
    "disks.facts": 1 << 20,
    "firmware.files": HOST_BULK_BYTES.maximum,
    "firmware.current": HOST_BULK_BYTES.maximum,
}
"""The results that the control plane stores or caches have lower size limits, and firmware state has a higher one."""

_LOCAL_METHODS = ("connection.close", "connection.subscribe", "exports.close", "folders.path")
_LONG_CALLS = frozenset(
    (
        *("connection.start_domain", "connection.destroy_domain", "connection.delete_guest_files", "cleaner.run"),
        *("connection.attach_device", "connection.detach_device"),
        *("disks.insert_iso", "disks.provide_scratch_disk", "disks.fetch", "disks.flatten", "disks.snapshot"),
        *("exports.offer", "exports.wait", "exports.restore", "transfers.fetch_image", "transfers.upload_image"),
        *("volumes.create", "volumes.copy", "volumes.delete", "firmware.files", "firmware.current", "firmware.put"),
        *("volumes.fetch", "volumes.discard", "volumes.as_image", "volumes.clear_staging"),
        *("exports.offer_beside_guest", "exports.offer_volume", "exports.offer_streamed"),
        *("uploads.complete", "uploads.discard"),
    )
)
"""The calls with a long timeout. Their duration grows with the guest's disks, firmware or memory."""
_BASE64 = ConfigDict(ser_json_bytes="base64", val_json_bytes="base64")


class OversizedReply(ValueError):
    """A reply exceeds its limit. A healthy host can cause this, so the call fails but the link stays up."""


@dataclass(frozen=True)
class Call:
    """One host call. ``name`` is INTERFACE.METHOD, and ``declared`` is that method. Decoding raises ``ValueError``."""

    name: str
    declared: Callable[..., Any]

    @property
    def seconds(self) -> float:
        return LONG_SECONDS if self.name in _LONG_CALLS else QUICK_SECONDS

    @property
    def reply_bytes(self) -> int:
        return _REPLY_LIMIT_OVERRIDES.get(self.name, HOST_REPLY_BYTES.maximum)

    @cached_property
    def signature(self) -> inspect.Signature:
        return inspect.signature(self.declared)

    @cached_property
    def hints(self) -> Mapping[str, Any]:
        return get_type_hints(self.declared)

    @cached_property
    def progress(self) -> str | None:
        """The name of the parameter that receives progress, if there is one."""
        return next((name for name, hint in self.hints.items() if hint == Progress), None)

    @cached_property
    def cancel(self) -> str | None:
        """The name of the parameter that cancels the call, if there is one."""
        return next((name for name, hint in self.hints.items() if hint is threading.Event), None)

    def bind(self, *positional: Any, **named: Any) -> dict[str, Any]:
        """Return the arguments by name, without those that have their default."""
        _, *given = self.signature.bind(None, *positional, **named).arguments.items()
        return {name: value for name, value in given if value != self.signature.parameters[name].default}

    def encode_arguments(self, arguments: Mapping[str, Any]) -> bytes:
        data = {
            name: _adapter(self.hints[name]).dump_json((value,), exclude_defaults=True).decode()
            for name, value in arguments.items()
            if name not in (self.progress, self.cancel)
        }
        return json.dumps(data).encode()

    def decode_arguments(self, body: bytes) -> dict[str, Any]:
        data = json.loads(body)
        if unknown := data.keys() - self.hints.keys():
            raise ValueError(f"unknown parameter {min(unknown)}")
        return {name: _adapter(self.hints[name]).validate_json(text, extra="forbid")[0] for name, text in data.items()}

    def encode_result(self, result: Any) -> bytes:
        return _adapter(self.hints["return"]).dump_json((result,))

    def decode_result(self, body: bytes) -> Any:
        """Also raises ``OversizedReply``."""
        if len(body) > self.reply_bytes:
            raise OversizedReply(f"more than {self.reply_bytes} bytes")
        result = _adapter(self.hints["return"]).validate_json(body)[0]
        if isinstance(result, list | tuple | set | dict) and len(result) > HOST_REPLY_ITEMS.maximum:
            raise OversizedReply(f"more than {HOST_REPLY_ITEMS.maximum} items")
        return result


@cache
def _adapter(annotation: Any) -> TypeAdapter[Any]:
    return TypeAdapter(tuple[annotation], config=_BASE64)  # a bare dataclass accepts no config


CALLS: Mapping[str, Call] = {
    name: Call(name, declared)
    for prefix, interface in INTERFACES.items()
    for method, declared in vars(interface).items()
    if inspect.isfunction(declared)
    and not method.startswith("_")
    and (name := f"{prefix}.{method}") not in _LOCAL_METHODS
}
