"""qemu-img checks the qcow2 files that exports and backups generate."""

import json
import os
import random
import subprocess

import pytest

from jetbridge.virt.ordered_qcow2 import CLUSTER, Extent, OrderedQcow2, raw_extents

GIB = 1 << 30


def qemu_img(*arguments):
    return subprocess.run(["qemu-img", *arguments], check=True, capture_output=True, text=True).stdout


def sparse_file(path, size, pieces):
    with path.open("wb") as file:
        file.truncate(size)
        for offset, data in pieces:
            os.pwrite(file.fileno(), data[: size - offset], offset)
    return path


@pytest.mark.parametrize("size", [512, CLUSTER + 1024, 3 * GIB, 5000 * GIB])
@pytest.mark.parametrize("writes", [0, 12])
def test_the_file_is_valid_and_equals_its_source(tmp_path, size, writes):
    seeded = random.Random(size)
    offsets = [0, size - 1, GIB // 2 - 100, *(seeded.randrange(size) for _ in range(writes))][:writes]
    pieces = [(each, seeded.randbytes(seeded.randrange(1, 3 << 19))) for each in offsets if each < size]
    raw = sparse_file(tmp_path / "raw", size, pieces)
    ordered = OrderedQcow2(size, raw_extents(raw))
    with raw.open("rb") as source, (tmp_path / "qcow2").open("wb") as target:
        target.writelines(ordered.chunks(source))
    assert (tmp_path / "qcow2").stat().st_size == ordered.size < 32 << 20
    assert json.loads(qemu_img("check", "--output=json", tmp_path / "qcow2"))["image-end-offset"] == ordered.size
    assert json.loads(qemu_img("info", "--output=json", tmp_path / "qcow2"))["virtual-size"] == size
    qemu_img("compare", "-f", "raw", "-F", "qcow2", raw, tmp_path / "qcow2")


def test_the_order_of_the_source_file_makes_no_difference(tmp_path):
    first, second = b"1" * CLUSTER, b"2" * CLUSTER

    def generated(content, *offsets):
        (tmp_path / "source").write_bytes(content)
        extents = [Extent(number * GIB, CLUSTER, offset) for number, offset in enumerate(offsets)]
        with (tmp_path / "source").open("rb") as source:
            return b"".join(OrderedQcow2(2 * GIB, extents).chunks(source))

    assert generated(first + second, 0, CLUSTER) == generated(second + first, CLUSTER, 0)


@pytest.mark.parametrize("data_clusters", [32759, 32760, 32761, 70000])
def test_the_reference_counts_cover_a_file_that_needs_several_blocks(tmp_path, data_clusters):
    ordered = OrderedQcow2(8 * GIB, [Extent(0, data_clusters * CLUSTER, 0)])
    metadata = ordered.size - data_clusters * CLUSTER
    with open(os.devnull, "rb") as source, (tmp_path / "qcow2").open("wb") as target:
        chunks = ordered.chunks(source)
        while target.tell() < metadata:
            target.write(next(chunks))
        target.truncate(ordered.size)
    report = json.loads(qemu_img("check", "--output=json", tmp_path / "qcow2"))
    assert (report["allocated-clusters"], report["image-end-offset"]) == (data_clusters, ordered.size)
