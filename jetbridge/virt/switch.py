"""Plugs ports into Open vSwitch through os-vif, as root or through the privileged helper.

os-vif runs in a child process, because it reads global options and forks its own privsep daemon.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from dataclasses import asdict, dataclass

from jetbridge.errors import HypervisorError
from jetbridge.model.networks.network import Plug
from jetbridge.virt.helper import Helper

TIMEOUT_SECONDS = 180
_FIELD_PATTERNS = {
    "port_id": r"[0-9a-f-]{36}",
    "server_uuid": r"[0-9a-f-]{36}",
    "mac": r"[0-9a-f:]{17}",
    "bridge": r"\w[\w.-]{0,14}",
    "hybrid": "True|False",
    "mtu": r"None|\d{2,5}",
    "datapath": "system|netdev",
}


@dataclass(frozen=True)
class Switch:
    ovsdb_connection: str
    helper: Helper | None = None

    @classmethod
    def if_privileged(cls, ovsdb_connection: str, helper: Helper | None) -> Switch | None:
        return cls(ovsdb_connection, helper) if helper or os.geteuid() == 0 else None

    def change(self, operation: str, plug: Plug) -> None:
        """Plug or unplug a port. Both can be repeated. Raises ``HypervisorError``."""
        failed = f"Could not {operation} port {plug.port_id} on Open vSwitch bridge {plug.bridge}"
        for name, value in asdict(plug).items():
            if not re.fullmatch(_FIELD_PATTERNS[name], str(value), re.ASCII):
                raise HypervisorError(f"{failed}: {name}={value!r} is invalid")
        described = json.dumps(asdict(plug))
        if self.helper is not None:
            self.helper.call("change_port", operation=operation, plug=described)
            return
        command = [sys.executable, "-P", "-m", __name__, operation, described, self.ovsdb_connection]
        fix = "Check Open vSwitch and [os_vif_ovs]ovsdb_connection"
        try:
            subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT_SECONDS, check=True)
        except subprocess.TimeoutExpired:
            raise HypervisorError(f"{failed} within {TIMEOUT_SECONDS} s. {fix}") from None
        except subprocess.CalledProcessError as error:
            cause = (error.stdout or error.stderr).strip().rpartition("\n")[2]
            raise HypervisorError(f"{failed}: {cause}. {fix}") from None


def _run_os_vif(operation: str, plug: Plug, ovsdb_connection: str) -> None:
    import os_vif
    from os_vif.exception import ExceptionBase
    from os_vif.objects import instance_info, network, vif
    from oslo_config import cfg
    from oslo_privsep.priv_context import Method
    from vif_plug_ovs import ovs, privsep

    cfg.CONF.register_opts(ovs.OvsPlugin.CONFIG_OPTS, "os_vif_ovs")
    cfg.CONF.set_override("ovsdb_connection", ovsdb_connection, "os_vif_ovs")
    privsep.vif_plug.start(Method.FORK)
    os_vif.initialize()
    port = (vif.VIFBridge if plug.hybrid else vif.VIFOpenVSwitch)(
        id=plug.port_id,
        address=plug.mac,
        plugin="ovs",
        vif_name=plug.tap,
        bridge_name=plug.guest_bridge,
        network=network.Network(bridge=plug.bridge, mtu=plug.mtu),
        port_profile=vif.VIFPortProfileOpenVSwitch(interface_id=plug.port_id, datapath_type=plug.datapath),
    )
    try:
        {"plug": os_vif.plug, "unplug": os_vif.unplug}[operation](
            port, instance_info.InstanceInfo(uuid=plug.server_uuid)
        )
    except ExceptionBase as error:
        print(" ".join(str(error.__context__ or error).split()))
        raise


if __name__ == "__main__":
    _run_os_vif(sys.argv[1], Plug(**json.loads(sys.argv[2])), sys.argv[3])
