"""Gives a root disk the size that the database records for it."""

from __future__ import annotations

from jetbridge.compute import guest_warnings, ownership
from jetbridge.compute.host import AgentHost
from jetbridge.errors import HypervisorError
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.guests.guest_warning import GuestWarning
from jetbridge.model.server import Server
from jetbridge.model.space import GIB
from jetbridge.sentences.message import worded
from jetbridge.sentences.prose import closed

_NOT_GROWN = "root-disk-not-grown"


def grow(host: AgentHost, context: RequestContext, server: Server) -> None:
    """Grow the disk. While the guest runs, only its QEMU can."""
    ownership.require_folder(host, server)
    info, size_gb = host.connection.domain_by_uuid(server.uuid), server.flavor.root_gb
    with host.hypervisor_span(context, "grow_disk", server.uuid, size_gb=str(size_gb)):
        if info is None or info.state == "shutoff":
            host.connection.disks.grow(server.folder, size_gb)
        else:
            host.connection.resize_root_disk(info.name, server.folder, size_gb * GIB)
    guest_warnings.record_for_server(host, server.uuid, _NOT_GROWN, [])


def may_lag(host: AgentHost, claim: Claim) -> bool:
    """Return whether the disk may be smaller than recorded: it was grown, or an earlier start failed to grow it."""
    return bool(claim.server.flavor.grown_gb or guest_warnings.stored(host, claim, _NOT_GROWN))


def grow_before_start(host: AgentHost, context: RequestContext, server: Server) -> None:
    """Catch up with a change of flavor, or with a growth that has failed.

    A failure does not stop the start. After a restore, the disk may be larger than the database says.
    """
    if server.flavor.root_gb and not server.flavor.volume_backed and ownership.owns_folder(host, server):
        try:
            host.connection.disks.grow(server.folder, server.flavor.root_gb)
        except HypervisorError as error:
            text = worded("The root disk keeps its size: {error} Each start tries again.", error=closed(error.message))
            guest_warnings.record_for_server(host, server.uuid, _NOT_GROWN, [GuestWarning(_NOT_GROWN, text)])
        else:
            guest_warnings.record_for_server(host, server.uuid, _NOT_GROWN, [])
