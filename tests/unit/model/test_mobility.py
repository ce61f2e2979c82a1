"""The estimate of a copy, and the limit of concurrent copies."""

import pytest

from jetbridge.model.mobility import HostStorage, Measurement, copy_seconds, may_copy

GB = 10**9
SIZE = Measurement(disk_bytes=20 * GB, image_bytes=5 * GB, volume_bytes=10 * GB)


@pytest.mark.parametrize(
    ("source", "target", "has_image", "seconds"),
    [
        (HostStorage(), HostStorage(), True, 300),
        (HostStorage(), HostStorage(), False, 350),
        (HostStorage("a", GB), HostStorage("b"), True, 30),
        (HostStorage("a", GB), HostStorage("b", GB // 2), True, 60),
        (HostStorage("a", GB), HostStorage("a", GB), False, 10),
    ],
    ids=["default rate", "missing image", "measured rate", "the slower host", "shared storage copies only volumes"],
)
def test_a_copy_takes_the_time_of_its_allocated_bytes(source, target, has_image, seconds):
    assert copy_seconds(SIZE, source, target, has_image=has_image) == seconds


@pytest.mark.parametrize(
    ("running", "ahead", "allowed"),
    [
        ([], [], True),
        (["ac"], [], True),
        (["ac", "da"], [], False),
        (["bc", "db"], [], False),
        (["cd", "cd"], [], True),
        (["ac"], ["ad"], False),
        (["ac", "de", "df"], ["ad"], True),
    ],
    ids=["idle", "below", "full source", "full target", "other hosts", "an older one first", "the older one is stuck"],
)
def test_a_copy_begins_when_both_hosts_are_below_the_limit(running, ahead, allowed):
    assert may_copy("ab", running, ahead, limit=2) is allowed
