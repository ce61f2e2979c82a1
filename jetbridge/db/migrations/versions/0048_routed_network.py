"""Store the routed network, security groups, floating IPs and the tags of network resources."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0048"
down_revision = "0047"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("networks", sa.Column("is_external", sa.Boolean))
    op.add_column("networks", sa.Column("zone_hints", long_text()))
    op.add_column("ports", sa.Column("routed_address", short_text(64)))
    op.create_index("ix_ports_routed_address", "ports", ["routed_address"], unique=True)
    op.create_table(
        "routed_network",
        sa.Column("id", short_text(36), primary_key=True),
        sa.Column("cidr", short_text(64), nullable=False),
        sa.Column("mtu", sa.Integer, nullable=False),
        sa.Column("revision", sa.BigInteger, nullable=False),
    )
    op.create_table(
        "routed_changes",
        sa.Column("revision", sa.BigInteger, primary_key=True, autoincrement=False),
        sa.Column("kind", short_text(16), nullable=False),
        sa.Column("subject", short_text(36), nullable=False),
    )
    op.create_table(
        "security_groups",
        sa.Column("id", short_text(36), primary_key=True),
        sa.Column("project_id", short_text(255), nullable=False, index=True),
        sa.Column("name", short_text(255), nullable=False),
        sa.Column("description", short_text(255), nullable=False),
        sa.Column("created_at", moment()),
        sa.Column("updated_at", moment()),
    )
    op.create_table(
        "security_group_rules",
        sa.Column("id", short_text(36), primary_key=True),
        sa.Column("group_id", short_text(36), nullable=False, index=True),
        sa.Column("project_id", short_text(255), nullable=False, index=True),
        sa.Column("direction", short_text(16), nullable=False),
        sa.Column("ethertype", short_text(16), nullable=False),
        sa.Column("protocol", short_text(40)),
        sa.Column("port_min", sa.Integer),
        sa.Column("port_max", sa.Integer),
        sa.Column("remote_prefix", short_text(64)),
        sa.Column("remote_group_id", short_text(36), index=True),
        sa.Column("description", short_text(255), nullable=False),
        sa.Column("created_at", moment()),
    )
    op.create_table(
        "port_security_groups",
        sa.Column("port_id", short_text(36), primary_key=True),
        sa.Column("group_id", short_text(36), primary_key=True, index=True),
    )
    op.create_table(
        "floating_subnets",
        sa.Column("id", short_text(36), primary_key=True),
        sa.Column("network_id", short_text(36), nullable=False),
        sa.Column("name", short_text(255), nullable=False),
        sa.Column("description", short_text(255), nullable=False),
        sa.Column("cidr", short_text(64), nullable=False),
        sa.Column("gateway", short_text(64)),
        sa.Column("pools", long_text(), nullable=False),
        sa.Column("created_at", moment()),
    )
    op.create_table(
        "floating_ips",
        sa.Column("id", short_text(36), primary_key=True),
        sa.Column("project_id", short_text(255), nullable=False, index=True),
        sa.Column("network_id", short_text(36), nullable=False),
        sa.Column("subnet_id", short_text(36), nullable=False),
        sa.Column("address", short_text(64), nullable=False, index=True, unique=True),
        sa.Column("port_id", short_text(36), index=True, unique=True),
        sa.Column("description", short_text(255), nullable=False),
        sa.Column("created_at", moment()),
        sa.Column("updated_at", moment()),
    )
    op.create_table(
        "host_allowances",
        sa.Column("id", short_text(36), primary_key=True),
        sa.Column("protocol", short_text(16), nullable=False),
        sa.Column("port_min", sa.Integer, nullable=False),
        sa.Column("port_max", sa.Integer, nullable=False),
        sa.Column("host", short_text(255)),
        sa.Column("project_id", short_text(255)),
        sa.Column("description", short_text(255), nullable=False),
    )
    op.create_table(
        "host_addresses",
        sa.Column("host", short_text(255), primary_key=True),
        sa.Column("address", short_text(64), primary_key=True),
        sa.Column("prefix", sa.Integer, nullable=False),
        sa.Column("is_gateway", sa.Boolean, nullable=False),
    )
    op.create_table(
        "network_tags",
        sa.Column("resource_id", short_text(36), primary_key=True),
        sa.Column("tag", short_text(255), primary_key=True),
    )
