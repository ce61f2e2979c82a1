"""Which advice about a guest would end the server's job, and what is said instead. Pure."""

from __future__ import annotations

from jetbridge.model.guests import kernel_panic
from jetbridge.model.server import Server

_ENDS_A_JOB = frozenset(
    {
        # of a GPU
        *("no-driver", "wrong-driver", "unmapped", "driver-failed", "mismatch", "no-response", "missing"),
        # of a recipe
        *("stalled", "reboot-needed", "driver-too-old", "card-too-old", "kernel-too-new", "cloud-kernel"),
        *("vendor-unreachable", "vendor-key", "vendor-packages", "old-branch", "driver-mismatch"),
        *("fabric-not-ready", "gpu-not-counted", "cuda-failed"),
        # of the guest's system
        *(kernel_panic.CODE, "disk-full", "boot-failed", "user-data-failed"),
        # of the host's warnings
        *("previous-definition", "address-changed", "device-not-attached", "no-nvlink"),
        *("unmapped-bars", "no-pcie-atomics"),
    }
)
"""The codes whose advice is a stop, a reboot or another driver. A warning is often stored before the job exists."""


def sparing_job(server: Server, code: str, message: str) -> str:
    """Return the message of this code, and put off its advice if that would end the server's job."""
    if not server.has_open_job or code not in _ENDS_A_JOB:
        return message
    return (
        f"{message} Wait for the end of the server's job before any reboot, stop or change of driver."
        f" `jetbridge logs {server.uuid}` shows whether the job still works."
    )
