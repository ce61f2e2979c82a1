"""Record the images that hold the disks of an import."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import moment, short_text

revision = "0039"
down_revision = "0038"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.create_table(
        "imported_images",
        sa.Column("image_id", short_text(36), nullable=False),
        sa.Column("instance_uuid", short_text(36)),
        sa.Column("heartbeat", moment(), nullable=False),
        sa.PrimaryKeyConstraint("image_id", name=op.f("pk_imported_images")),
    )
