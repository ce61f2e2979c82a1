"""Record the user to whom an image belongs. Of the existing images, that is known only for shelved disks."""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import short_text

revision = "0090"
down_revision = "0089"
branch_labels = None
depends_on = None

_OWN_SHELVED_DISKS = """
UPDATE images SET user_id = (SELECT MIN(i.user_id) FROM instances i WHERE i.shelved_image = images.id AND i.deleted = 0)
WHERE id IN (SELECT shelved_image FROM instances WHERE deleted = 0)
"""


def upgrade() -> None:
    op.add_column("images", sa.Column("user_id", short_text(255)))
    op.execute(_OWN_SHELVED_DISKS)
