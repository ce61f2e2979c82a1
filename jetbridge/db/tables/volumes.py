"""Tables of the embedded Block Storage service."""

from sqlalchemy import Boolean, Column, Index, Integer, Table, false

from jetbridge.db.tables.base import metadata, timestamps
from jetbridge.db.types import long_text, moment, short_text

volumes = Table(
    "volumes",
    metadata,
    Column("id", short_text(36), primary_key=True),
    Column("snapshot_of", short_text(36), index=True),  # set for a snapshot, which is a volume that no server can use
    Column("project_id", short_text(255), nullable=False, index=True),
    Column("user_id", short_text(255), nullable=False),
    Column("name", short_text(255)),
    Column("description", short_text(255)),
    Column("size_gb", Integer, nullable=False),
    Column("growth_gb", Integer, nullable=False),  # what an unfinished extend adds
    Column("status", short_text(32), nullable=False),  # attachments turn "available" into the other states
    Column("host", short_text(255), index=True),
    Column("folder_id", short_text(36)),  # of the volume folder that has the file; None until there is a file
    Column("bootable", Boolean, nullable=False),
    Column("metadata", long_text(), nullable=False),
    Column("image_metadata", long_text(), nullable=False),
    Column("image_id", short_text(255)),
    Column("source_id", short_text(36), index=True),  # the volume or snapshot that it is a copy of
    Column("from_snapshot", Boolean, nullable=False),
    Column("has_new_efi_loader", Boolean, nullable=False, server_default=false()),  # and no server has booted it
    Column("fault", long_text()),
    Column("fault_form", long_text()),  # None if an earlier release stored the fault
    *timestamps(),
    Index("ix_volumes_created", "created_at", "id"),
    Index("ix_volumes_project_created", "project_id", "created_at", "id"),
)

volume_attachments = Table(
    "volume_attachments",
    metadata,
    Column("id", short_text(36), primary_key=True),
    Column("volume_id", short_text(36), nullable=False, index=True),
    Column("instance_uuid", short_text(36), nullable=False, index=True),
    Column("status", short_text(32), nullable=False),
    Column("host", short_text(255)),
    Column("device", short_text(255)),
    Column("attached_at", moment()),
)

# The copies of local volumes that a move is making or has left. `role` is incoming, current, kept, released or
# superseded. `version` is that of the valid file, while both are equal.
volume_copies = Table(
    "volume_copies",
    metadata,
    Column("uuid", short_text(36), primary_key=True),  # the same for the two ends of one move
    Column("host", short_text(255), primary_key=True, index=True),
    Column("volume_id", short_text(36), nullable=False, index=True),
    Column("role", short_text(16), nullable=False),
    Column("operation_id", Integer),
    Column("size_gb", Integer, nullable=False),
    Column("version", short_text(64)),
    Column("progress", Integer, nullable=False),
)

volume_folders = Table(
    "volume_folders",  # only the folders that are on another file system than the guests' disks, or are restricted
    metadata,
    Column("host", short_text(255), primary_key=True),
    Column("separate_gb", Integer),
    Column("problem", long_text()),
)
