"""Tables for networks, ports, security groups, floating IPs and the interfaces of servers."""

from sqlalchemy import BigInteger, Boolean, Column, Index, Integer, Table, UniqueConstraint, false

from jetbridge.db.tables.base import metadata, timestamps
from jetbridge.db.types import long_text, moment, short_text

networks = Table(
    "networks",
    metadata,
    Column("id", short_text(36), primary_key=True),
    Column("name", short_text(255), nullable=False, unique=True),
    Column("project_id", short_text(255), nullable=False),
    Column("shared", Boolean, nullable=False, default=False),
    Column("network_type", short_text(32)),
    Column("physical_network", short_text(64)),
    Column("segmentation_id", Integer),
    Column("description", short_text(255), nullable=False, default=""),
    Column("is_external", Boolean),
    Column("zone_hints", long_text()),
    *timestamps(),
)

ports = Table(
    "ports",
    metadata,
    Column("id", short_text(36), primary_key=True),
    Column("name", short_text(255), nullable=False, default=""),
    Column("network_id", short_text(36), nullable=False),
    Column("project_id", short_text(255), nullable=False),
    Column("mac_address", short_text(32), nullable=False),
    Column("description", short_text(255), nullable=False, default=""),
    Column("admin_state_up", Boolean, nullable=False, default=True),
    Column("device_id", short_text(255), nullable=False, default="", index=True),
    Column("device_owner", short_text(255), nullable=False, default=""),
    Column("fixed_ips", long_text(), nullable=False, default="[]"),
    Column("vnic_type", short_text(64), nullable=False, default="normal"),
    Column("profile", long_text(), nullable=False, default="{}"),
    Column("host", short_text(255)),
    Column("vif_type", short_text(64), nullable=False, default="unbound"),
    Column("vif_details", long_text(), nullable=False, default="{}"),
    Column("numa_affinity_policy", short_text(64)),
    Column("device_profile", short_text(255)),
    Column("port_security", Boolean),  # None: its server is older than the anti-spoofing filter
    Column("routed_address", short_text(64), index=True, unique=True),  # None on other networks
    *timestamps(),
    UniqueConstraint("network_id", "mac_address"),
    Index("ix_ports_created", "created_at", "id"),
    Index("ix_ports_project_created", "project_id", "created_at", "id"),
)

virtual_interfaces = Table(
    "virtual_interfaces",
    metadata,
    Column("id", Integer, primary_key=True),
    Column("instance_uuid", short_text(36), nullable=False, index=True),
    Column("address", short_text(255), nullable=False),  # MAC
    Column("network", short_text(255), nullable=False),  # its name
    Column("network_id", short_text(36), nullable=False),
    Column("uuid", short_text(36), index=True),  # of the port; None until it is created
    Column("tag", short_text(255)),
    Column("vnic_type", short_text(64), nullable=False),
    Column("request_id", short_text(36)),  # of its device request
    Column("made", Boolean, nullable=False),  # the port was created for the server, and is deleted with it
    Column("fixed_ips", long_text(), nullable=False, default="[]"),
    Column("host", short_text(255), index=True),  # the host that has bound the port, or is about to
    Column("automatic_ips", Boolean),
    Column("task", short_text(16), index=True),  # attach, detach
    Column("security_groups", long_text()),
    Column("plug", long_text()),
    Column("claim_uuid", short_text(36)),
    *timestamps(),
)

routed_network = Table(
    "routed_network",
    metadata,
    Column("id", short_text(36), primary_key=True),
    Column("cidr", short_text(64), nullable=False),
    Column("mtu", Integer, nullable=False),
    Column("revision", BigInteger, nullable=False),
)

# One row while an installation waits for the routed network. An upgrade or the first real host adds it.
pending_adoption = Table(
    "pending_adoption",
    metadata,
    Column("id", Integer, primary_key=True, autoincrement=False),
    Column("obstacle", long_text()),  # why the last attempt failed
)

# The routed network's last 1,000 to 2,000 changes.
routed_changes = Table(
    "routed_changes",
    metadata,
    Column("revision", BigInteger, primary_key=True, autoincrement=False),
    Column("kind", short_text(16), nullable=False),
    Column("subject", short_text(36), nullable=False),
)

# The fixed and floating IPs of the routed network that are held for their last project.
freed_addresses = Table(
    "freed_addresses",
    metadata,
    Column("address", short_text(64), primary_key=True),
    Column("project_id", short_text(255), nullable=False),
    Column("freed_at", moment(), nullable=False, index=True),
)

security_groups = Table(
    "security_groups",
    metadata,
    Column("id", short_text(36), primary_key=True),
    Column("project_id", short_text(255), nullable=False, index=True),
    Column("name", short_text(255), nullable=False),
    Column("description", short_text(255), nullable=False),
    Column("created_at", moment()),
    Column("updated_at", moment()),
)

security_group_rules = Table(
    "security_group_rules",
    metadata,
    Column("id", short_text(36), primary_key=True),
    Column("group_id", short_text(36), nullable=False, index=True),
    Column("project_id", short_text(255), nullable=False, index=True),
    Column("direction", short_text(16), nullable=False),
    Column("ethertype", short_text(16), nullable=False),
    Column("protocol", short_text(40)),
    Column("port_min", Integer),
    Column("port_max", Integer),
    Column("remote_prefix", short_text(64)),
    Column("remote_group_id", short_text(36), index=True),
    Column("description", short_text(255), nullable=False),
    Column("created_at", moment()),
)

port_security_groups = Table(
    "port_security_groups",
    metadata,
    Column("port_id", short_text(36), primary_key=True),
    Column("group_id", short_text(36), primary_key=True, index=True),
)

floating_subnets = Table(
    "floating_subnets",
    metadata,
    Column("id", short_text(36), primary_key=True),
    Column("network_id", short_text(36), nullable=False),
    Column("name", short_text(255), nullable=False),
    Column("description", short_text(255), nullable=False),
    Column("cidr", short_text(64), nullable=False),
    Column("gateway", short_text(64)),
    Column("pools", long_text(), nullable=False),
    Column("created_at", moment()),
)

floating_ips = Table(
    "floating_ips",
    metadata,
    Column("id", short_text(36), primary_key=True),
    Column("project_id", short_text(255), nullable=False, index=True),
    Column("network_id", short_text(36), nullable=False),
    Column("subnet_id", short_text(36), nullable=False),
    Column("address", short_text(64), nullable=False, index=True, unique=True),
    Column("port_id", short_text(36), index=True, unique=True),
    Column("description", short_text(255), nullable=False),
    Column("created_at", moment()),
    Column("updated_at", moment()),
)

host_allowances = Table(
    "host_allowances",
    metadata,
    Column("id", short_text(36), primary_key=True),
    Column("protocol", short_text(16), nullable=False),
    Column("port_min", Integer, nullable=False),
    Column("port_max", Integer, nullable=False),
    Column("host", short_text(255)),
    Column("project_id", short_text(255)),
    Column("description", short_text(255), nullable=False),
    Column("privileged_ports", Boolean, nullable=False, server_default=false()),
)

destinations = Table(
    "destinations",
    metadata,
    Column("id", short_text(36), primary_key=True),
    Column("target", short_text(64), nullable=False),
    Column("project_id", short_text(255)),
    Column("privileged_ports", Boolean, nullable=False),
    Column("description", short_text(255), nullable=False),
)

host_addresses = Table(
    "host_addresses",
    metadata,
    Column("host", short_text(255), primary_key=True),
    Column("address", short_text(64), primary_key=True),
    Column("prefix", Integer, nullable=False),
    Column("is_gateway", Boolean, nullable=False),
)

wireguard_peers = Table(
    "wireguard_peers",
    metadata,
    Column("host", short_text(255), primary_key=True),
    Column("public_key", short_text(64), nullable=False),
    Column("address", short_text(64)),
    Column("port", Integer, nullable=False),
)

network_tags = Table(
    "network_tags",
    metadata,
    Column("resource_id", short_text(36), primary_key=True),
    Column("tag", short_text(255), primary_key=True),
)
