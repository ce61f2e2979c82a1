"""Checks the services' calls to a host: none runs inside a transaction, and all carry only plain data.

Arguments and results pass through JSON by the interface's annotations, as they would on their way to a remote host.
"""

from __future__ import annotations

import inspect
import sys
import threading
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cache, wraps
from typing import Any, get_type_hints

import pytest
from pydantic import ConfigDict, TypeAdapter
from sqlalchemy import event
from sqlalchemy.pool import Pool

from jetbridge.image.files import FolderImages, ImageCache
from jetbridge.model.context import RequestContext
from jetbridge.virt.cleaner import Cleaner
from jetbridge.virt.connection import HostFiles, HypervisorConnection, HypervisorEvent
from jetbridge.virt.consoles import Consoles
from jetbridge.virt.dhcp import Dhcp
from jetbridge.virt.exports import Exports
from jetbridge.virt.fabric_manager import FabricManager
from jetbridge.virt.firmware import Firmware
from jetbridge.virt.folders import GuestFolders
from jetbridge.virt.shares import SharedFolders
from jetbridge.virt.simulated.connection import SimulatedConnection
from jetbridge.virt.simulated.consoles import SimulatedConsoles
from jetbridge.virt.simulated.dhcp import SimulatedDhcp
from jetbridge.virt.simulated.disks import SimulatedDisks
from jetbridge.virt.simulated.exports import SimulatedExports
from jetbridge.virt.simulated.shares import SimulatedShares
from jetbridge.virt.simulated.sysfs import SimulatedHostFiles
from jetbridge.virt.simulated.tunnels import SimulatedTunnels
from jetbridge.virt.simulated.volumes import SimulatedVolumes
from jetbridge.virt.storage import Folders, GuestDisks, ImageFiles, Progress
from jetbridge.virt.switch import Switch
from jetbridge.virt.tunnels import Tunnels
from jetbridge.virt.volumes import VolumeFiles

IMPLEMENTATIONS: dict[type, tuple[type, ...]] = {
    HypervisorConnection: (SimulatedConnection,),
    HostFiles: (SimulatedHostFiles,),
    Dhcp: (SimulatedDhcp,),
    SharedFolders: (SimulatedShares,),
    Tunnels: (SimulatedTunnels,),
    Consoles: (SimulatedConsoles,),
    Exports: (SimulatedExports,),
    Folders: (GuestFolders,),
    GuestDisks: (SimulatedDisks,),
    VolumeFiles: (SimulatedVolumes,),
    ImageFiles: (FolderImages, ImageCache),
    **{interface: (interface,) for interface in (Firmware, Cleaner, FabricManager, Switch)},
}
SIGNALS = (Progress, threading.Event, Callable[[HypervisorEvent], None])
"""Progress, cancellation and events are the only arguments that are not data."""
CONTEXT = RequestContext | None
"""The image calls act for a user, whose context has the same JSON form as on the bus."""
_BASE64 = ConfigDict(ser_json_bytes="base64", val_json_bytes="base64")


def calls_of(interface: type) -> dict[str, Callable[..., Any]]:
    return {name: each for name, each in vars(interface).items() if inspect.isfunction(each) and name[0] != "_"}


@cache
def adapter(annotation: Any) -> TypeAdapter[Any]:
    return TypeAdapter(tuple[annotation], config=_BASE64)  # a bare dataclass accepts no config


def _through_json(value: Any, annotation: Any) -> Any:
    if annotation in SIGNALS:
        return value
    if annotation == CONTEXT:
        return value and RequestContext.from_message(_through_json(value.to_message(), dict[str, Any]))
    return adapter(annotation).validate_json(adapter(annotation).dump_json((value,), warnings="error"))[0]


@contextmanager
def watching() -> Iterator[list[str]]:
    """Yield a list that collects the faulty calls. An exception would be lost in a service's error handling."""
    faults: list[str] = []
    connections: dict[int, int] = {}  # the thread that uses each database connection

    def checked(declared: Callable[..., Any], method: Callable[..., Any]) -> Callable[..., Any]:
        name, signature, hints = declared.__qualname__, inspect.signature(declared), get_type_hints(declared)

        def send(value: Any, key: str) -> Any:
            try:
                return _through_json(value, hints[key])
            except (TypeError, ValueError) as error:
                faults.append(f"{name}: {key} does not pass through JSON: {error}")
                return value

        @wraps(method)
        def call(self: object, *args: Any, **kwargs: Any) -> Any:
            caller = sys._getframe(1).f_globals["__name__"]
            if not caller.startswith("jetbridge."):
                return method(self, *args, **kwargs)
            if threading.get_ident() in list(connections.values()):
                faults.append(f"{name} was called inside a transaction:\n{''.join(traceback.format_stack(limit=8))}")
            if not caller.startswith(("jetbridge.compute.", "jetbridge.diagnose.")):  # the host's own side
                return method(self, *args, **kwargs)
            _, *arguments = signature.bind(self, *args, **kwargs).arguments.items()
            return send(method(self, **{key: send(value, key) for key, value in arguments}), "return")

        return call

    listeners = {
        "checkout": lambda connection, record, proxy: connections.update({id(record): threading.get_ident()}),
        "checkin": lambda connection, record: connections.pop(id(record), None),
    }
    with pytest.MonkeyPatch.context() as patch:
        for interface, classes in IMPLEMENTATIONS.items():
            for name, declared in calls_of(interface).items():
                for cls in classes:
                    patch.setattr(cls, name, checked(declared, getattr(cls, name)))
        for name, listener in listeners.items():
            event.listen(Pool, name, listener)
        yield faults
        for name, listener in listeners.items():
            event.remove(Pool, name, listener)
