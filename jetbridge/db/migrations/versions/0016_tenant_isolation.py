"""Tokens, ids of deleted images, lock holders, and access to the host networks that are in use."""

from __future__ import annotations

import uuid

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, short_text

revision = "0016"
down_revision = "0015"
branch_labels = None
depends_on = None

NETWORK_NAMESPACE = uuid.UUID("0e0c6a0e-6c0a-5c5d-8f3c-3b6d2f9a5d11")
ADMIN_PROJECT = "a0000000000000000000000000000001"


def upgrade() -> None:
    op.create_table(
        "auth_tokens",
        sa.Column("digest", short_text(64), nullable=False),
        sa.Column("user_name", long_text(), nullable=False),
        sa.Column("credential", short_text(64), nullable=False),
        sa.Column("parent", short_text(64), nullable=True),
        sa.Column("expires", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("digest", name=op.f("pk_auth_tokens")),
    )
    op.create_index(op.f("ix_auth_tokens_expires"), "auth_tokens", ["expires"])
    op.create_table(
        "deleted_images",
        sa.Column("id", short_text(36), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_deleted_images")),
    )
    op.execute(
        "INSERT INTO deleted_images (id) SELECT DISTINCT image_ref FROM instances"
        " WHERE LENGTH(image_ref) = 36 AND image_ref NOT IN (SELECT id FROM images)"
    )
    op.add_column("instances", sa.Column("locked_by", short_text(16), nullable=True))
    # Only an administrator could have locked another project's server.
    op.execute(
        "UPDATE instances SET locked_by = CASE WHEN project_id <> (SELECT a.project_id FROM instance_actions a"
        " WHERE a.instance_uuid = instances.uuid AND a.action = 'lock' ORDER BY a.id DESC LIMIT 1)"
        " THEN 'admin' ELSE 'owner' END WHERE instances.locked"
    )
    _keep_used_networks()


def _keep_used_networks() -> None:
    """Give a host network to the project that uses it. Share it if several projects do."""
    conn = op.get_bind()
    users: dict[str, set[str]] = {}
    for network_id, project in conn.exec_driver_sql(
        "SELECT network_id, project_id FROM ports UNION SELECT v.network_id, i.project_id"
        " FROM virtual_interfaces v JOIN instances i ON i.uuid = v.instance_uuid WHERE i.deleted = 0"
    ):
        users.setdefault(network_id, set()).add(project)
    names = conn.exec_driver_sql("SELECT name FROM host_networks UNION SELECT network FROM virtual_interfaces")
    unrecorded = set(names.scalars()) - set(conn.exec_driver_sql("SELECT name FROM networks").scalars()) - {"default"}
    insert = sa.text(
        "INSERT INTO networks (id, name, project_id, shared, description, created_at)"
        " VALUES (:id, :name, :owner, :shared, '', CURRENT_TIMESTAMP)"
    )
    for name in sorted(unrecorded):
        network_id = str(uuid.uuid5(NETWORK_NAMESPACE, name))
        if projects := users.get(network_id):
            shared = len(projects) > 1
            owner = ADMIN_PROJECT if shared else min(projects)
            conn.execute(insert, {"id": network_id, "name": name, "owner": owner, "shared": shared})
