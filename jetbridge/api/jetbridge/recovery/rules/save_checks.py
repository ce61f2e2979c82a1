"""Whether a server can be saved to an archive. The rules are in the order of their use."""

from __future__ import annotations

from jetbridge.errors import Conflict
from jetbridge.model.admission import Facts
from jetbridge.model.backup import has_local_disks
from jetbridge.model.server import PowerState, Server


def require_root_disk(server: Server, *, with_volumes: bool) -> None:
    """Raise ``Conflict`` unless the archive would hold the server's system."""
    if not has_local_disks(server):
        raise Conflict(f"Server {server.uuid} is not built, is being deleted, or has no root disk outside Cinder.")
    if server.flavor.volume_backed and not with_volumes:
        raise Conflict(f"The root disk of server {server.uuid} is a volume. Export it with --volumes.")


def require_readable(facts: Facts) -> None:
    """Raise ``Conflict`` unless the server's host can read its disks now, as consistently as its image demands."""
    server = facts.server
    if not facts.host_is_up:
        raise Conflict(f"The host with the disk of server {server.uuid} is down. Retry when it is back.")
    if facts.needs_quiesce and server.host and server.power_state in (PowerState.RUNNING, PowerState.PAUSED):
        raise Conflict(
            f"The image of server {server.uuid} has os_require_quiesce, and Jetbridge cannot freeze a running guest's"
            " file systems. It can be saved only while it is stopped."
        )
