"""Give the code of a device's problem a column, so that no query searches the problem's JSON text."""

from __future__ import annotations

import json

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0093"
down_revision = "0092"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("device_health", sa.Column("problem_code", short_text(64)))
    health = sa.table("device_health", *map(sa.column, ("compute_node_id", "address", "problem", "problem_code")))
    for row in op.get_bind().execute(sa.select(health).where(health.c.problem.is_not(None))).all():
        is_row = (health.c.compute_node_id == row.compute_node_id) & (health.c.address == row.address)
        op.execute(health.update().where(is_row).values(problem_code=json.loads(row.problem)["code"]))
