"""Store a server's rescue image, the key or password that is offered to it, and its own time limit."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, short_text

revision = "0049"
down_revision = "0048"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("instances", sa.Column("rescue_image", short_text(36)))
    op.add_column("instances", sa.Column("login_offer", long_text()))
    op.add_column("instances", sa.Column("lacks_login_hook", sa.Boolean))
    op.add_column("instances", sa.Column("time_limit_seconds", sa.Integer))
    # cloud-init keeps the vendor data of its first boot. A guest without a config drive has yet to get any.
    op.execute(
        "UPDATE instances SET lacks_login_hook = TRUE WHERE deleted = 0 AND launched_at IS NOT NULL"
        " AND (config_drive OR user_data IS NOT NULL OR key_name IS NOT NULL)"
    )
