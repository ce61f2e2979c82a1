"""Options for networks and ports, with Nova's names."""

from __future__ import annotations

from dataclasses import dataclass

from oslo_config import cfg, types

from jetbridge.config.service_options import ServiceConnection, connection, service_options
from jetbridge.config.setting import declare, flag, integer, listed, text

GROUP = "neutron"
TUNNEL = "neutron_tunnel"

NODES = "numbers of NUMA nodes separated by commas, such as 0,1"


def node_list(meaning: str) -> cfg.Opt:
    """Define the ``numa_nodes`` option of a network section."""
    return cfg.ListOpt("numa_nodes", item_type=types.Integer(min=0), help=meaning)


_NEUTRON = service_options(
    GROUP,
    endpoint=(
        "URL of the Network service that has the networks and ports, such as http://controller:9696. If neither this"
        " nor auth_url is set, Jetbridge serves its own under /network."
    ),
    example="http://controller:9696",
    project_name="For auth_type password: the service project, in which the user has the roles admin and "
    "service: it binds other projects' ports.",
)


@dataclass(frozen=True)
class NeutronOptions:
    neutron: ServiceConnection = connection("neutron", _NEUTRON.values())  # noqa: RUF009
    neutron_timeout: int = integer("[neutron]timeout", 30, "Timeout in seconds for requests to Neutron.")
    neutron_physnets: tuple[str, ...] = listed(
        "[neutron]physnets",
        (),
        "Physical networks with NUMA affinity. List each one's nodes in a section [neutron_physnet_PHYSNET]. A server "
        "with a guest topology and a port on one of them gets a NUMA node there.",
        "names of physical networks separated by commas, such as physnet0,physnet1",
        read_by_agent=True,
    )
    vif_plugging_timeout: int = integer(
        "[DEFAULT]vif_plugging_timeout",
        0,
        "Seconds that a build waits for Neutron to activate its ports. 0: no wait.",
        expects="a number of seconds",
        minimum=0,
    )
    vif_plugging_is_fatal: bool = flag(
        "[DEFAULT]vif_plugging_is_fatal",
        True,
        "Fail the build after vif_plugging_timeout, instead of logging a warning.",
    )
    ovsdb_connection: str = text(
        "[os_vif_ovs]ovsdb_connection",
        "unix:/run/openvswitch/db.sock",
        "The host's Open vSwitch database.",
        "unix:PATH or tcp:ADDRESS:PORT",
        type=types.String(regex=r"^(unix|tcp):."),
    )
    neutron_tunnel_numa_nodes: tuple[int, ...] = declare(
        TUNNEL,
        node_list("The NUMA nodes of the NICs that carry tunnelled networks (vxlan, gre, geneve)."),
        (),
        NODES,
        read_by_agent=True,
    )


NO_EFFECT = frozenset(
    (GROUP, name)
    for name in (
        "auth_section",
        "default_floating_pool",
        "extension_sync_interval",
        "http_retries",
        "metadata_proxy_shared_secret",
        "ovs_bridge",
        "service_metadata_proxy",
        "service_name",
        "service_type",
    )
)
"""Nova's options in this section that have no effect in Jetbridge."""
