"""Checks the services' calls to a host: none runs inside a transaction, and all carry only plain data.

Arguments and results pass through the link's JSON form, as they would on their way to a joined host.
"""

from __future__ import annotations

import inspect
import sys
import threading
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import wraps
from typing import Any

import pytest
from sqlalchemy import event
from sqlalchemy.pool import Pool

from jetbridge.hostlink.calls import CALLS, INTERFACES, Call
from jetbridge.image.files import FolderImages, ImageCache
from jetbridge.virt.folders import GuestFolders
from jetbridge.virt.simulated.connection import SimulatedConnection
from jetbridge.virt.simulated.consoles import SimulatedConsoles
from jetbridge.virt.simulated.dhcp import SimulatedDhcp
from jetbridge.virt.simulated.disks import SimulatedDisks
from jetbridge.virt.simulated.exports import SimulatedExports
from jetbridge.virt.simulated.load import SimulatedLoad
from jetbridge.virt.simulated.rescue import SimulatedRescues
from jetbridge.virt.simulated.routing import SimulatedRouting
from jetbridge.virt.simulated.shares import SimulatedShares
from jetbridge.virt.simulated.sysfs import SimulatedHostFiles
from jetbridge.virt.simulated.tunnels import SimulatedTunnels
from jetbridge.virt.simulated.uploads import SimulatedUploads
from jetbridge.virt.simulated.volumes import SimulatedVolumes
from jetbridge.virt.storage import ImageFiles

SIMULATED = {
    "connection": SimulatedConnection,
    "files": SimulatedHostFiles,
    "dhcp": SimulatedDhcp,
    "routing": SimulatedRouting,
    "shares": SimulatedShares,
    "tunnels": SimulatedTunnels,
    "consoles": SimulatedConsoles,
    "load": SimulatedLoad,
    "exports": SimulatedExports,
    "uploads": SimulatedUploads,
    "rescues": SimulatedRescues,
    "folders": GuestFolders,
    "disks": SimulatedDisks,
    "volumes": SimulatedVolumes,
}
"""The classes behind the interfaces of a simulated host. The other interfaces are classes themselves."""


def _methods() -> Iterator[tuple[type, str, Call | None]]:
    """Yield each method that reaches a host. The image calls have no ``Call``: the link has its own for them."""
    for name, call in CALLS.items():
        interface, method = name.split(".")
        if interface not in ("transfers", "leftovers"):
            yield SIMULATED.get(interface, INTERFACES[interface]), method, call
    for method, declared in vars(ImageFiles).items():
        if inspect.isfunction(declared) and method[0] != "_":
            yield from ((cls, method, None) for cls in (FolderImages, ImageCache))


@contextmanager
def watching() -> Iterator[list[str]]:
    """Yield a list that collects the faulty calls. An exception would be lost in a service's error handling."""
    faults: list[str] = []
    connections: dict[int, int] = {}  # the thread that uses each database connection

    def checked(method: Callable[..., Any], call: Call | None) -> Callable[..., Any]:
        name = call.name if call else method.__qualname__

        def through_json(value: Any, encode: Callable[[Any], bytes], decode: Callable[[bytes], Any]) -> Any:
            try:
                return decode(encode(value))
            except (TypeError, ValueError) as error:
                faults.append(f"{name} does not pass through JSON: {error}")
                return value

        @wraps(method)
        def run(self: object, *args: Any, **kwargs: Any) -> Any:
            caller = sys._getframe(1).f_globals["__name__"]
            if not caller.startswith("jetbridge."):
                return method(self, *args, **kwargs)
            if threading.get_ident() in list(connections.values()):
                faults.append(f"{name} was called inside a transaction:\n{''.join(traceback.format_stack(limit=8))}")
            if not call or not caller.startswith(("jetbridge.compute.", "jetbridge.diagnose.")):  # the host's own side
                return method(self, *args, **kwargs)
            arguments = call.bind(*args, **kwargs)
            arguments |= through_json(arguments, call.encode_arguments, call.decode_arguments)
            return through_json(method(self, **arguments), call.encode_result, call.decode_result)

        return run

    listeners = {
        "checkout": lambda connection, record, proxy: connections.update({id(record): threading.get_ident()}),
        "checkin": lambda connection, record: connections.pop(id(record), None),
    }
    with pytest.MonkeyPatch.context() as patch:
        for cls, name, call in _methods():
            patch.setattr(cls, name, checked(getattr(cls, name), call))
        for name, listener in listeners.items():
            event.listen(Pool, name, listener)
        yield faults
        for name, listener in listeners.items():
            event.remove(Pool, name, listener)
