"""Decides what a failed operation leaves: the code of its sentence, and the server's state. Pure."""

from __future__ import annotations

from jetbridge import errors
from jetbridge.model import states
from jetbridge.model.server import VmState
from jetbridge.model.workflow import Details, Workflow

OTHER_FAILURE = "failed.other"
NO_ROOM = "failed.no_room"
CANCELLED = "queue.cancelled"
EXPIRED = "queue.expired"
BY_RESTORE = "failed.restore"
RESTORED = "DatabaseRestored"
"""The ``error_code`` of an operation that a restore has cancelled."""

_BY_ERROR = (
    (errors.WaitEnded, EXPIRED),
    (errors.DeviceIdentityMismatch, "failed.device"),
    (errors.DisksMissing, "failed.disks"),
    ((errors.HypervisorError, errors.MaxRetriesExceeded, errors.PciDeviceDetachFailed), "failed.host"),
    ((errors.NoValidHost, errors.ComputeResourcesUnavailable, errors.PlacementConflict, errors.Promised), NO_ROOM),
    (errors.ServiceUnavailable, "failed.service"),
)


def failure_code(workflow: Workflow, details: Details) -> str:
    """Return the code of the sentence about an operation that has failed."""
    if details.error_code == RESTORED:
        return BY_RESTORE
    if details.cancelled:
        return CANCELLED
    error_class = getattr(errors, details.error_code or "", Exception)
    code = next((code for classes, code in _BY_ERROR if issubclass(error_class, classes)), OTHER_FAILURE)
    return _cause_of_refusal(workflow, details) if code == NO_ROOM else code


def _cause_of_refusal(workflow: Workflow, details: Details) -> str:
    """The scheduler has found no host, but a lack of room need not be why the operation needed another."""
    if details.failed_starts or (workflow.creates and details.failed_hosts):
        return "failed.host"
    return "failed.lost_card" if details.lost_card else NO_ROOM


def state_after_failure(details: Details, result: states.Transition | None) -> states.Transition | None:
    """Return ERROR for a reboot that leaves the guest off. Clients wait for ACTIVE or ERROR, and else for ever."""
    is_withdrawn = details.cancelled or details.error_code == RESTORED
    if details.action != states.HARD_REBOOT.name or is_withdrawn:
        return result
    if result is None or result.vm_state is not VmState.STOPPED:
        return result
    return states.to_state(VmState.ERROR, result.power_state)
