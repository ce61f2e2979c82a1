"""Warns about the guests that failed to start with their host's tuning, and run without it."""

from __future__ import annotations

from jetbridge.compute import guest_warnings
from jetbridge.compute.devices.base import HostView
from jetbridge.compute.host import AgentHost
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.sentences.message import worded

_UNTUNED = "started-without-tuning"


def renew(host: AgentHost, view: HostView) -> None:
    found = {
        uuid: [_warning(info.tuning_error)]
        for uuid, info in view.domains.items()
        if info.tuning_error and info.state != "shutoff"
    }
    guest_warnings.record_for_host(host, _UNTUNED, found)


def _warning(error: str) -> GuestWarning:
    text = worded(
        "The guest may be slower, because it did not start with direct disk I/O and memory near its GPU, and runs"
        " without them. Each start tries again. If this stays, show an administrator the error: {error}",
        error=error,
    )
    return GuestWarning(_UNTUNED, text, while_held=True)
