"""The client of ``jetbridge helper``, which performs the agent's few privileged actions.

A connection carries one JSON line each way, and the reply may bring a socket. Closing it cancels the action.
"""

from __future__ import annotations

import json
import os
import select
import socket
import threading
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from jetbridge import __version__
from jetbridge.errors import HypervisorError
from jetbridge.sentences.prose import as_clause, with_fix
from jetbridge.sentences.remedies import HELPER_FIX

SOCKET_VARIABLE = "JETBRIDGE_HELPER_SOCKET"
DEFAULT_SOCKET = Path("/run/jetbridge-helper/socket")
DOMAIN_FOLDERS = Path("/var/lib/libvirt/qemu")
"""libvirt keeps a folder here for each running domain. Only root and QEMU's user can enter it."""
BACKUP_SOCKET = "jetbridge-backup.sock"
_POLL_MILLISECONDS = 500


@dataclass(frozen=True)
class Helper:
    path: str

    @classmethod
    def from_environment(cls) -> Helper | None:
        """Return the helper that the systemd unit names. Without one, the agent acts with its own privileges."""
        path = os.environ.get(SOCKET_VARIABLE)
        return cls(path) if path else None

    def call(self, action: str, cancel: threading.Event | None = None, **arguments: str) -> Any:
        """Return the action's result. Raises ``HypervisorError``."""
        return self._result(action, self._request(action, arguments, cancel))

    def connect(self, action: str, **arguments: str) -> socket.socket:
        """Return the socket that the action has connected. Raises ``HypervisorError``."""
        descriptors: list[int] = []
        self._result(action, self._request(action, arguments, descriptors=descriptors))
        connected = socket.socket(fileno=descriptors[0])
        connected.set_inheritable(False)
        return connected

    def _result(self, action: str, reply: Any) -> Any:
        if "error" in reply:
            cause = f"The privileged helper failed in {action}: {reply['error']}"
            if problem := self.problem():
                raise HypervisorError(with_fix(cause, problem), fix=HELPER_FIX)
            raise HypervisorError(cause)
        return reply["result"]

    def problem(self) -> str | None:
        """Return the cause if the helper runs another version than this process, or does not respond. ``HELPER_FIX`` mends both."""
        try:
            version = self._request("version", {}).get("result")  # earlier releases lack this action
        except HypervisorError as error:
            return as_clause(error.cause)
        if version == __version__:
            return None
        running = f"version {version}" if version else "an earlier version"
        return f"the privileged helper runs {running} of Jetbridge, not {__version__}"

    def _request(
        self,
        action: str,
        arguments: dict[str, str],
        cancel: threading.Event | None = None,
        descriptors: list[int] | None = None,
    ) -> Any:
        try:
            with socket.socket(socket.AF_UNIX) as channel, channel.makefile("rb") as replies:
                channel.connect(self.path)
                channel.sendall(json.dumps({"action": action, "arguments": arguments}).encode() + b"\n")
                readable = select.poll()
                readable.register(channel, select.POLLIN)
                while cancel is not None and not readable.poll(_POLL_MILLISECONDS):
                    if cancel.is_set():
                        channel.shutdown(socket.SHUT_WR)
                        break
                start = b""
                if descriptors is not None:  # they arrive with the first byte
                    start, descriptors[:], _, _ = socket.recv_fds(channel, 1, 1)
                return json.loads(start + replies.readline())
        except (OSError, ValueError) as error:
            fix = "start it with `systemctl start jetbridge-helper`"
            raise HypervisorError(f"The privileged helper does not respond at {self.path}: {error}", fix=fix) from error


def regain_access(helper: Helper | None, path: Path) -> None:
    """Make a guest's file usable again after libvirt gave it to root or to QEMU's user."""
    if helper is not None and path.is_file() and not os.access(path, os.R_OK):
        helper.call("share_guest_file", path=str(path))
