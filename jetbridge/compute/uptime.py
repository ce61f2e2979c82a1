"""Reports a host's uptime and load."""

from __future__ import annotations

from jetbridge.compute.host import AgentHost
from jetbridge.rpc import replies


def uptime_message(host: AgentHost) -> replies.Uptime:
    """Return a line like that of uptime(1), or None if /proc cannot be read."""
    uptime, load = ((host.files.read_text(f"/proc/{name}") or "").split() for name in ("uptime", "loadavg"))
    if not uptime or not load:
        return {"uptime": None}
    days, minutes = divmod(int(float(uptime[0])) // 60, 24 * 60)
    up = f"{days} days, {minutes // 60}:{minutes % 60:02}"
    return {"uptime": f" {host.now():%H:%M:%S} up {up},  load average: {', '.join(load[:3])}"}
