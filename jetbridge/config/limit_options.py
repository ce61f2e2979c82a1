"""Options that limit connections, logins, console sessions and stored objects."""

from __future__ import annotations

import ipaddress
from dataclasses import dataclass

from oslo_config import types

from jetbridge.config.setting import MAX_INT, flag, integer, listed


class _Network(types.String):
    def __call__(self, value: str) -> str:
        return str(ipaddress.ip_network(value.strip()))


def _objects(name: str, default: int, subject: str) -> int:
    return integer(f"[limits]{name}", default, f"The maximum number of {subject}", maximum=MAX_INT)


@dataclass(frozen=True)
class LimitOptions:
    client_timeout: int = integer(
        "[api]client_timeout",
        60,
        "Seconds for a client to send its headers, or to continue a stalled transfer.",
        maximum=MAX_INT,
    )
    max_connections: int = integer(
        "[api]max_connections",
        4096,
        "Open connections per API process. A new one displaces the longest idle one.",
        maximum=MAX_INT,
    )
    failed_login_burst: int = integer(
        "[api]failed_login_burst", 10, "Wrong passwords from one address before its logins are slowed.", maximum=MAX_INT
    )
    failed_login_delay: int = integer(
        "[api]failed_login_delay", 2, "Seconds between the logins of an address that is slowed.", maximum=3600
    )
    trusted_proxies: tuple[str, ...] = listed(
        "[api]trusted_proxies",
        (),
        "Reverse proxies whose X-Forwarded-For header gives the client's address.",
        "addresses or networks separated by commas, such as 127.0.0.1,192.0.2.0/28",
        item_type=_Network(),
    )
    max_sessions_per_server: int = integer(
        "[consoleauth]max_sessions_per_server",
        16,
        "Open console sessions of one server, per API process.",
        maximum=MAX_INT,
    )
    max_sessions_per_user: int = integer(
        "[consoleauth]max_sessions_per_user", 64, "Open console sessions of one user, per API process.", maximum=MAX_INT
    )
    servers_per_project: int = _objects(
        "servers_per_project", 100_000, "servers of a project, including shelved and failed ones."
    )
    server_groups_per_project: int = _objects("server_groups_per_project", 10_000, "server groups of a project.")
    images_per_project: int = _objects(
        "images_per_project", 5000, "images and snapshots of a project. Shelving is never refused."
    )
    queued_images_per_project: int = _objects(
        "queued_images_per_project", 250, "images of a project that have no data yet. Shelving is never refused."
    )
    unattached_ports_per_project: int = _objects(
        "unattached_ports_per_project", 5000, "ports of a project that no server uses."
    )
    security_groups_per_project: int = _objects("security_groups_per_project", 1000, "security groups of a project.")
    security_group_rules_per_project: int = _objects(
        "security_group_rules_per_project", 5000, "rules in all security groups of a project."
    )
    unbound_arqs_per_project: int = _objects(
        "unbound_arqs_per_project", 10_000, "accelerator requests of a project that no server uses."
    )
    volumes_per_project: int = _objects("volumes_per_project", 10_000, "local volumes and snapshots of a project.")
    key_pairs_per_user: int = _objects("key_pairs_per_user", 1000, "key pairs of a user.")
    tokens_per_user: int = _objects("tokens_per_user", 20_000, "unexpired tokens of a user.")
    console_tickets_per_user: int = _objects("console_tickets_per_user", 1000, "unexpired console URLs of a user.")
    max_flavors: int = _objects("max_flavors", 10_000, "flavors.")
    max_aggregates: int = _objects("max_aggregates", 10_000, "host aggregates.")
    max_networks: int = _objects("max_networks", 10_000, "networks created through the embedded Network API.")
    max_device_profiles: int = _objects(
        "max_device_profiles", 10_000, "device profiles of the embedded Accelerator API."
    )
    properties_per_flavor: int = _objects("properties_per_flavor", 1024, "extra specs of a flavor.")
    projects_per_flavor: int = _objects("projects_per_flavor", 10_000, "projects with access to a private flavor.")
    properties_per_aggregate: int = _objects("properties_per_aggregate", 10_000, "properties of a host aggregate.")
    max_tunnels_per_server: int = integer(
        "[consoleauth]max_tunnels_per_server",
        64,
        "Open tunnel connections to one server, per API process.",
        maximum=MAX_INT,
    )
    max_tunnels_per_user: int = integer(
        "[consoleauth]max_tunnels_per_user",
        128,
        "Open tunnel connections of one user, per API process.",
        maximum=MAX_INT,
    )
    anti_spoofing: bool = flag(
        "[libvirt]anti_spoofing",
        True,
        "Hold guests on libvirt's DHCP networks to their own MAC and IPv4 address. It applies at a guest's next hard"
        " reboot. `openstack port set --disable-port-security` exempts one port.",
        read_by_agent=True,
    )
