"""Add aggregates, server groups, quotas, time limits, and indexes for pages of servers."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0015"
down_revision = "0014"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "aggregates",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("uuid", short_text(36), nullable=False),
        sa.Column("name", short_text(255), nullable=False),
        sa.Column("created_at", moment(), nullable=False),
        sa.Column("updated_at", moment(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_aggregates")),
        sa.UniqueConstraint("uuid", name=op.f("uq_aggregates_uuid")),
        sa.UniqueConstraint("name", name=op.f("uq_aggregates_name")),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "aggregate_hosts",
        sa.Column("aggregate_id", sa.Integer(), nullable=False),
        sa.Column("host", short_text(255), nullable=False),
        sa.PrimaryKeyConstraint("aggregate_id", "host", name=op.f("pk_aggregate_hosts")),
    )
    op.create_index(op.f("ix_aggregate_hosts_host"), "aggregate_hosts", ["host"])
    op.create_table(
        "aggregate_metadata",
        sa.Column("aggregate_id", sa.Integer(), nullable=False),
        sa.Column("key", short_text(255), nullable=False),
        sa.Column("value", short_text(255), nullable=False),
        sa.PrimaryKeyConstraint("aggregate_id", "key", name=op.f("pk_aggregate_metadata")),
    )
    op.create_table(
        "server_groups",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("uuid", short_text(36), nullable=False),
        sa.Column("name", short_text(255), nullable=False),
        sa.Column("project_id", short_text(255), nullable=False),
        sa.Column("user_id", short_text(255), nullable=False),
        sa.Column("policy", short_text(32), nullable=False),
        sa.Column("max_server_per_host", sa.Integer(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_server_groups")),
        sa.UniqueConstraint("uuid", name=op.f("uq_server_groups_uuid")),
    )
    op.create_index(op.f("ix_server_groups_project_id"), "server_groups", ["project_id"])
    op.create_table(
        "server_group_members",
        sa.Column("instance_uuid", short_text(36), nullable=False),
        sa.Column("group_uuid", short_text(36), nullable=False),
        sa.PrimaryKeyConstraint("instance_uuid", name=op.f("pk_server_group_members")),
    )
    op.create_index(op.f("ix_server_group_members_group_uuid"), "server_group_members", ["group_uuid"])
    op.create_table(
        "quotas",
        sa.Column("project_id", short_text(255), nullable=False),
        sa.Column("user_id", short_text(255), nullable=False),
        sa.Column("resource", short_text(255), nullable=False),
        sa.Column("hard_limit", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("project_id", "user_id", "resource", name=op.f("pk_quotas")),
    )
    op.create_table(
        "quota_classes",
        sa.Column("class_name", short_text(255), nullable=False),
        sa.Column("resource", short_text(255), nullable=False),
        sa.Column("hard_limit", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("class_name", "resource", name=op.f("pk_quota_classes")),
    )
    op.create_table(
        "quota_reservations",
        sa.Column("instance_uuid", short_text(36), nullable=False),
        sa.Column("request_id", short_text(64), nullable=False),
        sa.Column("project_id", short_text(255), nullable=False),
        sa.Column("amounts", long_text(), nullable=False),
        sa.PrimaryKeyConstraint("instance_uuid", "request_id", name=op.f("pk_quota_reservations")),
    )
    op.create_index(op.f("ix_quota_reservations_project_id"), "quota_reservations", ["project_id"])
    op.create_table(
        "time_limits",
        sa.Column("instance_uuid", short_text(36), nullable=False),
        sa.Column("started_at", moment(), nullable=False),
        sa.Column("extended_seconds", sa.Integer(), nullable=False),
        sa.PrimaryKeyConstraint("instance_uuid", name=op.f("pk_time_limits")),
    )
    op.create_table(
        "locks",
        sa.Column("name", short_text(300), nullable=False),
        sa.PrimaryKeyConstraint("name", name=op.f("pk_locks")),
    )
    op.create_index("ix_instances_created", "instances", ["created_at", "id"])
    op.create_index("ix_instances_project_created", "instances", ["project_id", "deleted", "created_at", "id"])
