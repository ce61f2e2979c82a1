"""Tables for networks, ports and the interfaces of servers."""

from sqlalchemy import Boolean, Column, Index, Integer, Table, UniqueConstraint

from jetbridge.db.tables.base import metadata, timestamps
from jetbridge.db.types import long_text, short_text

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
