"""Connects Neutron's ports to the host's Open vSwitch, and waits for Neutron to wire them."""

from __future__ import annotations

import logging
import time
from collections.abc import Callable

from jetbridge.compute.devices.port import warnings
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.db import interfaces
from jetbridge.errors import PortBindingFailed
from jetbridge.model.networks.network import Plug, Port
from jetbridge.model.server import NetworkRequest
from jetbridge.network.vifs import plug_of

logger = logging.getLogger(__name__)

POLL_SECONDS = 5.0


def plug(host: AgentHost, nic: NetworkRequest, port: Port) -> Plug | None:
    """Record the port's plug, then create it. Raises ``PortBindingFailed`` or ``HypervisorError``."""
    new_plug = plug_of(port, host.ports.network(port.network_id)) if port.vif_type == "ovs" else None
    if new_plug is None:
        return None
    if new_plug.hybrid and host.switch is None:
        reason = "ovs_hybrid_plug needs os-vif, which runs only on a real host with root or jetbridge-helper"
        raise PortBindingFailed(port=port.id, host=host.name, reason=reason)
    if nic.plug != new_plug:
        unplug(host, nic)
    host.database.write(lambda conn: interfaces.set_plug(conn, nic.id, new_plug))
    if host.switch is not None:  # otherwise libvirt alone adds the tap device to the existing bridge
        host.switch.change("plug", new_plug)
    return new_plug


def restore(host: AgentHost, nic: NetworkRequest) -> None:
    """Recreate a hybrid plug's Linux bridge, which does not survive a host reboot."""
    if (
        host.switch
        and nic.plug
        and nic.plug.hybrid
        and not host.files.list_dir(f"/sys/class/net/{nic.plug.guest_bridge}")
    ):
        host.switch.change("plug", nic.plug)


def unplug(host: AgentHost, nic: NetworkRequest) -> None:
    if nic.plug is None:
        return
    if host.switch is not None:
        host.switch.change("unplug", nic.plug)
    host.database.write(lambda conn: interfaces.set_plug(conn, nic.id, None))


def wait_until_active(host: AgentHost, server_uuid: str, check_cancelled: Callable[[], None]) -> None:
    """Wait for Neutron to report the ports ACTIVE.

    ``network-vif-plugged`` prompts a check. Raises ``PortBindingFailed``.
    """
    timeout = host.settings.vif_plugging_timeout
    if host.neutron is None or not timeout:
        return
    deadline, event_count = time.monotonic() + timeout, host.events.expect(server_uuid)
    try:
        while inactive := warnings.inactive_ports(host, server_uuid):
            check_cancelled()
            seconds_left = deadline - time.monotonic()
            if seconds_left <= 0 or inactive[0].status == "ERROR":
                reason = f"Neutron reports it {inactive[0].status} (vif_plugging_timeout is {timeout} s). Check Neutron's agent"
                if host.settings.vif_plugging_is_fatal:
                    raise PortBindingFailed(port=inactive[0].id, host=host.name, reason=reason)
                warnings.record_inactive(host, server_uuid, inactive)
                return
            logger.info(
                "Waiting up to %.0f s for Neutron to activate port %s",
                seconds_left,
                inactive[0].id,
                extra=log_fields(None, server_uuid),
            )
            event_count = host.events.wait(server_uuid, event_count, min(seconds_left, POLL_SECONDS))
    finally:
        host.events.forget(server_uuid)
