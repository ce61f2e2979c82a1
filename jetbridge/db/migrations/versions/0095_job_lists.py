"""Store a list of jobs for each server. Its present job becomes the first."""

from __future__ import annotations

import json
from datetime import datetime

import sqlalchemy as sa
from alembic import op

from jetbridge.db.types import long_text, moment, short_text

revision = "0095"
down_revision = "0094"
branch_labels = None
depends_on = None

_PRESENT_JOBS = sa.text(
    "SELECT t.instance_uuid, i.job, t.command, t.log, f.name, f.sha256 FROM job_texts t"
    " JOIN instances i ON i.uuid = t.instance_uuid LEFT JOIN job_folders f ON f.instance_uuid = t.instance_uuid"
    " WHERE i.job IS NOT NULL"
)


def upgrade() -> None:
    server_jobs = op.create_table(
        "server_jobs",
        sa.Column("id", short_text(36), primary_key=True),
        sa.Column("instance_uuid", short_text(36), nullable=False),
        sa.Column("number", sa.Integer, nullable=False),
        sa.Column("job", long_text(), nullable=False),
        sa.Column("closed_at", moment(), index=True),
        sa.Column("command", long_text(), nullable=False),
        sa.Column("variable_names", long_text()),
        sa.Column("folder_name", short_text(255)),
        sa.Column("folder_sha256", short_text(64)),
        sa.Column("git_commit", short_text(64)),
        sa.Column("has_changes", sa.Boolean, nullable=False),
        sa.Column("log", long_text()),
        sa.UniqueConstraint("instance_uuid", "number", name="uniq_server_jobs_number"),
    )
    op.create_table(
        "job_archives",
        sa.Column("instance_uuid", short_text(36), primary_key=True),
        sa.Column("sha256", short_text(64), primary_key=True),
        sa.Column("archive", long_text(), nullable=False),
    )
    op.create_table(
        "job_variables",
        sa.Column("job_id", short_text(36), primary_key=True),
        sa.Column("variables", long_text()),
    )
    connection = op.get_bind()
    for row in connection.execute(_PRESENT_JOBS).all():
        job = json.loads(row.job)
        closed_at = None if job["is_open"] else datetime.fromisoformat(job["ended_at"] or job["submitted_at"])
        connection.execute(
            server_jobs.insert().values(
                id=job["id"],
                instance_uuid=row.instance_uuid,
                number=1,
                job=row.job,
                closed_at=closed_at,
                command=row.command,
                folder_name=row.name,
                folder_sha256=row.sha256,
                has_changes=False,
                log=row.log,
            )
        )
    op.execute(
        "INSERT INTO job_archives (instance_uuid, sha256, archive) SELECT instance_uuid, sha256, archive FROM job_folders"
    )
    op.drop_table("job_folders")
    op.drop_table("job_texts")
