"""A job's folder with odd contents, from the member's packer to the guest's unpacker, and what each refuses."""

import base64
import gzip
import io
import os
import random
import subprocess
import tarfile
import tracemalloc

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from jetbridge import limits
from jetbridge.client.errors import ClientError
from jetbridge.client.job_folder import pack
from jetbridge.errors import Invalid
from jetbridge.formats import job_archive
from tests.unit.virt.job_folders import Link, copy, files, kept, leaves, unpack_into, write

ODD_NAMES = ["a", "b", "-rf", "a b", " ", "...", "..a", "é", "e\u0301", "a\nb", "$(x)'\"", "a\\b", "\udcff", "x" * 255]


LINKS = st.sampled_from(["a", "..", "../outside", "../outside/a", "../../outside", "/missing", "\udcff"]).map(Link)
NAMES = st.sampled_from(ODD_NAMES[:2]) | st.sampled_from(ODD_NAMES)  # so that two trees often meet
ENTRIES = st.recursive(st.binary(max_size=2) | LINKS, lambda inner: st.dictionaries(NAMES, inner), max_leaves=6)
TREES = st.dictionaries(NAMES, ENTRIES, max_size=4)


@settings(max_examples=25, derandomize=True, deadline=None, database=None)
@given(TREES, TREES, TREES, st.booleans())
def test_odd_names_links_and_changed_kinds_lose_nothing(tmp_path_factory, own, first, second, mirror):
    base = tmp_path_factory.mktemp("copy")
    outside = {"outside": {"a": b"private"}}
    laptop, home = write(base / "laptop", outside), write(base / "home", outside)
    folder = write(home / "code", own)
    servers_own = leaves(folder)
    for number, tree in enumerate((first, second)):
        source = write(laptop / str(number), tree)
        copy(source, folder, mirror=mirror)
        present = leaves(folder)
        for path, entry in leaves(source).items() - present.items() - kept(folder, "sent"):
            # Only the server's own link or folder can be in its way.
            assert any(path == name or f"{path}/".startswith(f"{name}/") for name in own) or isinstance(entry, str)
    assert servers_own.items() <= present.items() | kept(folder)
    assert b"private" not in present.values()
    assert (home / "outside/a").read_bytes() == b"private"


@settings(max_examples=30, derandomize=True, deadline=None, database=None)
@given(TREES, TREES)
def test_without_the_servers_links_a_copy_is_exact_and_stays_in_its_folder(tmp_path_factory, first, second):
    base = tmp_path_factory.mktemp("copy")
    home = write(base / "home", {"outside": {"a": b"private"}})
    copy(write(base / "0", first), home / "code")
    copy(source := write(base / "1", second), home / "code")
    # A link that leads nowhere leaves a folder in its place.
    places = tuple(f"{path}/" for path in leaves(source) if (home / "code" / path).is_dir())
    assert {path: entry for path, entry in files(home / "code").items() if not f"{path}/".startswith(places)} == {
        path: entry for path, entry in leaves(source).items() if f"{path}/" not in places
    }
    assert (sorted(os.listdir(home)), leaves(home / "outside")) == (["code", "outside"], {"a": b"private"})


@pytest.mark.parametrize("target", ["/missing", "../datasets"])
@pytest.mark.parametrize("own", [{"images": b"large"}, Link("../volume")])
def test_a_link_to_the_laptops_data_leaves_the_servers_data_in_place(tmp_path, capfd, target, own):
    folder = write(tmp_path / "home", {"volume": {"images": b"large"}, "code": {"data": own}}) / "code"
    copy(write(tmp_path / "laptop", {"data": Link(target)}), folder)
    assert ((folder / "data/images").read_bytes(), kept(folder)) == (b"large", set())
    assert "'data' stays" in capfd.readouterr().out


def archive_of(*members):
    with tarfile.open(fileobj=(packed := io.BytesIO()), mode="w:gz") as archive:
        for name, kind, target in members:
            member = tarfile.TarInfo(name)
            member.type, member.linkname = kind, target
            archive.addfile(member)
    return packed.getvalue()


@settings(max_examples=60, derandomize=True, deadline=None, database=None)
@given(
    st.lists(
        st.tuples(
            st.lists(st.sampled_from(["a", "a", "b", "..", ".", ".jetbridge"]), min_size=1, max_size=3).map("/".join),
            st.sampled_from([tarfile.REGTYPE, tarfile.SYMTYPE, tarfile.DIRTYPE, tarfile.LNKTYPE]),
            st.sampled_from(["..", "../b"]),
        ),
        max_size=3,
    )
)
def test_another_programs_archive_is_refused_whole_or_stays_in_the_folder(tmp_path_factory, members):
    home = write(tmp_path_factory.mktemp("copy") / "home", {"b": b"mine"})
    try:
        unpack_into(home / "code", archive_of(*members))
    except ValueError:
        assert os.listdir(home) == ["b"]
    assert set(os.listdir(home)) <= {"b", "code"}
    assert ((home / "b").read_bytes(), sorted(os.listdir(home.parent))) == (b"mine", ["archive", "home"])


def test_an_absolute_path_and_a_path_through_a_link_are_refused(tmp_path):
    home = write(tmp_path / "home", {})
    with pytest.raises(ValueError, match="must not have the path"):
        unpack_into(home / "code", archive_of((str(home / "b"), tarfile.REGTYPE, "")))
    with pytest.raises(ValueError, match="has the path 'a' twice"):
        unpack_into(home / "code", archive_of(("a", tarfile.SYMTYPE, ".."), ("a/b", tarfile.REGTYPE, "")))
    assert os.listdir(home) == []


def refusal(folder):
    with pytest.raises(ClientError) as raised:
        pack(folder)
    return raised.value.message


@pytest.mark.parametrize("margin", [-4096, 4096])
def test_the_limit_counts_compressed_bytes_and_names_the_largest_files(tmp_path, margin):
    noise = random.Random(margin).randbytes(limits.JOB_FOLDER.maximum + margin)
    write(tmp_path, {"small.py": b"1", "data": {"model.pt": noise}})
    if margin < 0:
        assert pack(tmp_path).files == 2
    else:
        assert refusal(tmp_path).splitlines()[1].split() == ["8.0", "MiB", "data/model.pt"]
        assert "rsync" in refusal(tmp_path)


def test_what_cannot_be_copied_is_refused(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(write(tmp_path / "home/ada", {"file": b""})))
    with (write(tmp_path / "large", {}) / "dataset").open("wb") as file:
        file.truncate(1 << 40)  # which would take hours to read
    assert "1,048,576.0 MiB  dataset" in refusal(tmp_path / "large")
    assert "whole home folder" in refusal(tmp_path / "home")
    assert "not a folder" in refusal(tmp_path / "home/ada/file")
    assert "No such file" in refusal(tmp_path / "missing")
    assert "more than 200 levels deep" in refusal(write(tmp_path / "deep" / ("a/" * 201), {}).parents[200])
    assert "Rename it" in refusal(write(tmp_path / "a\nb", {}))
    assert "Save it as UTF-8" in refusal(write(tmp_path / "windows", {".gitignore": ".env\r\n".encode("utf-16")}))


def test_files_that_will_not_work_in_the_guest_are_named(tmp_path):
    tree = {"run.sh": b"ls\r\n", "data": Link("../data"), "inner": Link("run.sh"), "sub": {}}
    os.mkfifo(write(tmp_path / "code", tree) / "pipe")
    packed = pack(tmp_path / "code/sub/..")
    assert (packed.folder.name, packed.files) == ("code", 3)
    assert [each.rpartition(": ")[2] for each in packed.warnings] == ["data", "pipe", "run.sh"]


@pytest.mark.parametrize("first_line", [b"#!/usr/bin/env python3\r\n", b"\xef\xbb\xbf#!/usr/bin/env python3\n"])
def test_a_script_that_linux_cannot_start_is_named(tmp_path, first_line):
    write(tmp_path, {"train.py": first_line, "module.py": b"import os\r\n", "good": b"#!/bin/sh\ncat <<E\n\r\nE"})
    assert [each.rpartition(": ")[2] for each in pack(tmp_path, program="python").warnings] == ["train.py"]


def test_a_job_whose_own_program_has_crlf_is_refused(tmp_path):
    with pytest.raises(ClientError, match=r"\./train.py has Windows line ends"):
        pack(write(tmp_path, {"train.py": b"#!/usr/bin/env python3\r\n"}), program="./train.py")


def tar_of(*sizes, name="f", **header):
    """Return a tar file with that many zeros in each file."""
    with (
        tarfile.open(fileobj=(packed := io.BytesIO()), mode="w:gz", compresslevel=1) as archive,
        open("/dev/zero", "rb") as zeros,
    ):
        for number, size in enumerate(sizes):
            member = tarfile.TarInfo(f"{name}{number}")
            member.size, member.pax_headers = size, header
            archive.addfile(member, zeros)
    return packed.getvalue()


def changed(change):
    return gzip.compress(change(gzip.decompress(tar_of(600, 600))))


WRONG_ARCHIVES = {
    "large": (lambda: tar_of(limits.JOB_FOLDER_CONTENT.maximum, 1), "more than 64 MiB"),
    "deep": (lambda: tar_of(0, name="a/" * 1100), "200 levels deep"),
    "long name": (lambda: tar_of(0, name="a" * 255), "that Linux allows"),
    "large header": (lambda: tar_of(0, comment="a" * 2**22), "headers are too large"),
    "gzip cut": (lambda: tar_of(600)[:-4], "cut short"),
    "tar cut in a file": (lambda: changed(lambda tar: tar[:700]), "cut short"),
    "tar cut between files": (lambda: changed(lambda tar: tar[:1536]), "cut short"),
    "damaged header": (lambda: changed(lambda tar: tar[:1536] + b"x" + tar[1537:]), "cut short"),
    "no tar": (lambda: gzip.compress(b"text"), "no tar file"),
    "no gzip": (lambda: b"PK", "no tar file"),
    "outside": (lambda: tar_of(0, name="../"), "must not have the path"),
    "twice": (lambda: archive_of(*[("a", tarfile.REGTYPE, "")] * 2), "twice"),
    "device": (lambda: archive_of(("a", tarfile.CHRTYPE, "")), "no file, folder or symbolic link"),
}


@pytest.mark.parametrize("case", WRONG_ARCHIVES)
def test_the_service_refuses_a_wrong_archive_in_little_memory(case):
    make, reason = WRONG_ARCHIVES[case]
    archive = make()
    tracemalloc.start()
    try:
        with pytest.raises(Invalid, match=reason):
            job_archive.check(archive)
        assert tracemalloc.get_traced_memory()[1] < 2**20
    finally:
        tracemalloc.stop()


@pytest.mark.slow
def test_the_service_takes_as_many_entries_as_the_client_packs_and_no_more(tmp_path):
    most = limits.JOB_FOLDER_ENTRIES.maximum
    job_archive.check(base64.b64decode(pack(write(tmp_path, dict.fromkeys(map(str, range(most)), b""))).folder.archive))
    with pytest.raises(Invalid, match="more than 20,000 files"):
        job_archive.check(tar_of(*[0] * (most + 1)))


def test_the_service_takes_an_empty_archive_and_one_that_tar_makes(tmp_path):
    job_archive.check(gzip.compress(bytes(1024)))
    write(tmp_path, {"a/" + "é" * 100: b"1", "link": Link("a")})
    for form in ("gnu", "posix"):
        job_archive.check(subprocess.check_output(["tar", "-czf", "-", f"--format={form}", "."], cwd=tmp_path))
