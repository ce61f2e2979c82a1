"""Builds the archive of an exported server."""

import io
import random

from jetbridge.formats import archive
from jetbridge.formats.archive import ExportedFlavor, Manifest, Member

FLAVOR = ExportedFlavor(name="small", vcpus=1, memory_mb=512, root_gb=1)


def export_bytes(*files, **fields):
    """``files`` are pairs of a member's fields and its content."""
    members = tuple(Member(size=len(content), **described) for described, content in files)
    manifest = Manifest(
        **{"created_at": "2026-01-01T00:00:00Z", "name": "vm", "flavor": FLAVOR, **fields}, files=members
    )
    data = b"".join(archive.write(manifest, {each["name"]: io.BytesIO(content) for each, content in files}))
    assert len(data) == archive.size_of(manifest)
    return data


ROOT = ({"name": "root.raw", "role": "root"}, random.Random(1).randbytes(700))
