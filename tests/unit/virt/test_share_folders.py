"""A share must not give guests the disks, volumes or images of other projects."""

import pytest

from jetbridge.virt.libvirt.shares import LibvirtShares


@pytest.mark.parametrize(
    ("share", "overlaps"),
    [("data", True), ("data/volumes", True), ("data/volumes/x", True), ("link", True), ("data/volumes-2", False)],
)
def test_a_share_cannot_overlap_a_private_folder(tmp_path, share, overlaps):
    (tmp_path / "link").symlink_to(tmp_path / "data")
    shares = LibvirtShares({"the volume folder": tmp_path / "data/volumes", "the image folder": None}, None)
    assert ("overlaps the volume folder" in shares.problems({"a": str(tmp_path / share)})["a"]) == overlaps
