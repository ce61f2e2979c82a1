"""Store the destinations that guests may reach. An existing routed network keeps its way out."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0058"
down_revision = "0057"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column(
        "host_allowances", sa.Column("privileged_ports", sa.Boolean, nullable=False, server_default=sa.false())
    )
    op.add_column("wireguard_peers", sa.Column("level", sa.Integer))
    # `jetbridge restore` adds this table to a backup of an earlier schema.
    if sa.inspect(op.get_bind()).has_table("destinations"):
        return
    destinations = op.create_table(
        "destinations",
        sa.Column("id", short_text(36), primary_key=True),
        sa.Column("target", short_text(64), nullable=False),
        sa.Column("project_id", short_text(255)),
        sa.Column("privileged_ports", sa.Boolean, nullable=False),
        sa.Column("description", short_text(255), nullable=False),
    )
    if op.get_bind().execute(sa.text("SELECT 1 FROM routed_network")).first():
        rows = [("internet", False, ""), ("lan", False, ""), ("everything", True, "As before the upgrade")]
        op.bulk_insert(
            destinations,
            [
                {"id": target, "target": target, "privileged_ports": privileged, "description": description}
                for target, privileged, description in rows
            ],
        )
