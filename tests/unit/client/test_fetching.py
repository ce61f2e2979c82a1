"""The guest's program and the transfer, and a transfer from a guest that lies. They need only the small client."""

import io
import json
import os
import random
import subprocess
import sys

import pytest

from jetbridge.client.errors import ClientError
from jetbridge.client.fetch import names
from jetbridge.client.fetch.destination import Destination
from jetbridge.client.fetch.replies import GREETING, Disconnected, Guest
from jetbridge.client.fetch.transfer import Report, Transfer
from jetbridge.virt.in_guest.shell import source

needs_posix = pytest.mark.skipif(sys.platform == "win32", reason="needs links and the guest's program")


@pytest.fixture
def here(tmp_path):
    (folder := tmp_path / "laptop" / "destination").mkdir(parents=True)
    return folder


@pytest.fixture
def home(tmp_path):
    write(tmp_path / "guest", {"project/.jetbridge/copied.json": "", "project/out/a.txt": "a", "notes.txt": "notes"})
    return tmp_path / "guest"


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def files_in(folder):
    paths = (path for path in folder.rglob("*") if not path.is_dir() or path.is_symlink())
    return {path.relative_to(folder).as_posix(): path.read_text() if path.is_file() else None for path in paths}


def transfer(guest, here, paths, *, overwrite=False, folder_name="project"):
    work = Transfer(guest, Destination(here), report := Report())
    work.compare(folder_name, [names.asked(path, "/home/ana", windows=False) for path in paths])
    if overwrite:
        work.overwrite()
    work.copy(lambda done: None)
    return report


def fetch(home, here, *paths, **options):
    command = [sys.executable, "-I", "-S", "-c", source("send_files.py")]
    with subprocess.Popen(command, env={"HOME": str(home)}, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as program:
        while program.stdout.readline().strip() != GREETING:
            pass
        return transfer(Guest(program.stdout, program.stdin), here, paths, **options)


def stream(*replies):
    lines = (reply if isinstance(reply, bytes) else json.dumps(reply).encode() + b"\n" for reply in replies)
    return Guest(io.BytesIO(b"".join(lines)), io.BytesIO())


CONTENT = (["begin", 0o6777, 0], ["data", 4], b"evil", ["done", False])


@needs_posix
@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("out", {"out/a.txt": "a"}),
        ("./out/", {"out/a.txt": "a"}),
        ("o*/*.txt", {"out/a.txt": "a"}),
        (".", {"out/a.txt": "a"}),
        ("notes.txt", {"notes.txt": "notes"}),
        ("../notes.txt", {"notes.txt": "notes"}),
        ("~/project/out", {"out/a.txt": "a"}),
        ("/home/ana/project/out/a.txt", {"a.txt": "a"}),
        ("~", {"notes.txt": "notes", "project/out/a.txt": "a"}),
    ],
)
def test_a_path_starts_in_the_copied_folder_or_else_in_the_home(home, here, path, expected):
    assert (fetch(home, here, path).failed, files_in(here)) == ({}, expected)


@needs_posix
def test_the_copy_of_the_current_folder_wins_over_a_later_one(home, here):
    write(home, {"other/.jetbridge/copied.json": "", "other/out/a.txt": "other"})
    os.utime(home / "project/.jetbridge/copied.json", (0, 0))
    fetch(home, here, "out")
    assert files_in(here) == {"out/a.txt": "a"}
    fetch(home, here, "out", folder_name="Downloads", overwrite=True)
    assert files_in(here) == {"out/a.txt": "other"}


@needs_posix
def test_only_what_is_missing_is_copied_and_a_differing_file_stays(home, here):
    large = random.Random(1).randbytes(3_000_000)
    write(home / "project/out", {"same": "1", "differs": "1", "größe [1].txt": ""})
    (home / "project/out/large").write_bytes(large)
    write(here / "out", {"same": "1", "differs": "2"})
    os.utime(here / "out/differs", (0, 0))
    report = fetch(home, here, "out", "out/a.txt")
    assert (report.unchanged, report.kept, report.failed) == (["out/same"], ["out/differs"], {})
    assert report.fetched == {"out/a.txt": 1, "out/größe [1].txt": 0, "out/large": len(large)}
    assert ((here / "out/large").read_bytes() == large, (here / "out/differs").read_text()) == (True, "2")
    assert fetch(home, here, "out", overwrite=True).fetched == {"out/differs": 1}


@needs_posix
def test_a_link_is_kept_only_inside_the_path_and_followed_only_if_it_is_named(home, here):
    out = home / "project/out"
    (out / "latest").symlink_to("a.txt")
    (out / "outside").symlink_to("../../notes.txt")
    os.mkfifo(out / "pipe")
    assert sorted(fetch(home, here, "out").left_out) == ["out/outside", "out/pipe"]
    assert os.readlink(here / "out/latest") == "a.txt"
    assert fetch(home, here, "out").kept == []
    fetch(home, here, "out/outside")
    assert ((here / "out/outside").is_symlink(), (here / "out/outside").read_text()) == (False, "notes")


@needs_posix
def test_two_files_of_one_name_are_not_mixed_up(home, here):
    write(home, {"second/a.txt": "b"})
    times = (home / "project/out/a.txt").stat()
    os.utime(home / "second/a.txt", ns=(times.st_atime_ns, times.st_mtime_ns))
    report = fetch(home, here, "~/project/out/a.txt", "~/second/a.txt")
    assert (files_in(here), list(report.failed)) == ({"a.txt": "a"}, ["a.txt"])


@pytest.mark.parametrize(
    "name",
    [
        *("../escaped", "out/../../escaped", "out//a", "out/./a", "/out/a", "", "other", ".bashrc"),
        *(
            "out/.git/hooks/pre-commit",
            "out/.GIT/config",
            "out/.g\u200cit/config",
            "out/a\x00b",
            "out/\x1b[2J",
            "out/\udc80",
        ),
    ],
)
def test_a_guest_cannot_write_under_a_name_that_was_not_asked_for(here, name):
    for entry in (["file", 0, name, 4, 0], ["folder", 0, name], ["link", 0, name, "a"]):
        report = transfer(stream(entry, ["end"], *CONTENT), here, ["out"], overwrite=True)
        assert (list(report.failed), list(here.parent.rglob("*"))) == ([name], [here])


def test_a_pattern_admits_no_hidden_file(here):
    assert list(transfer(stream(["file", 0, ".profile", 4, 0], ["end"], *CONTENT), here, ["*"]).failed) == [".profile"]


@pytest.mark.parametrize(
    "part", ["..\\..\\escaped", "C:escaped", "a:stream", "NUL", "con.txt", "COM1 .log", ".git.", ".git ", "GIT~1", "a?"]
)
def test_names_that_windows_would_misread_are_refused_there(part, here):
    request = names.asked("out", "C:\\Users\\ana", windows=True)
    assert names.name_problem(f"out/{part}/a", request, windows=True)
    assert names.name_problem("out/console.v2~old/epoch=1 (copy).txt", request, windows=True) is None
    if sys.platform == "win32":
        transfer(stream(["file", 0, f"out/{part}", 4, 0], ["end"], *CONTENT), here, ["out"])
        assert list(here.parent.rglob("*")) == [here]


def test_a_windows_user_may_type_backslashes():
    assert names.asked(".\\out\\a", "C:\\Users\\ana", windows=True).spellings == ["out/a"]
    assert names.asked("C:\\Users\\ana\\out", "C:\\Users\\ana", windows=True).spellings[-1] == "~/out"


@needs_posix
def test_no_sequence_of_fetches_writes_or_links_outside_the_path(here):
    generator, parts = random.Random(7), ["a", "b", "..", "."]
    for _ in range(150):
        entries = []
        for _ in range(4):
            name = "/".join(["out", *generator.choices(["a", "b"], k=generator.randint(1, 3))])
            target = "/".join(generator.choices(parts, k=generator.randint(1, 4)))
            entries.append(
                generator.choice([["link", 0, name, target], ["link", 0, name, target], ["file", 0, name, 4, 1]])
            )
        transfer(stream(*entries, ["end"], *CONTENT * 4), here, ["out"], overwrite=True)
        assert [path for path in here.parent.rglob("*") if not path.is_relative_to(here / "out")] == [here]
        assert all(os.path.realpath(path).startswith(str(here / "out")) for path in here.rglob("*"))
        for path in generator.sample(links := [path for path in here.rglob("*") if not path.is_dir()], len(links) // 2):
            path.unlink()


@needs_posix
def test_a_link_of_the_users_own_is_not_followed(here, tmp_path):
    write(tmp_path / "private", {"key": "mine"})
    (here / "out").symlink_to(tmp_path / "private")
    (here / "key").symlink_to(tmp_path / "private/key")
    guest = stream(["file", 0, "out/key", 4, 0], ["file", 1, "key", 4, 0], ["end"], *CONTENT)
    report = transfer(guest, here, ["out", "key"], overwrite=True)
    assert (list(report.failed), files_in(tmp_path / "private")) == (["out/key"], {"key": "mine"})
    assert (here / "key").stat().st_mode & 0o7022 == 0


@pytest.mark.parametrize(
    "replies",
    [
        [b"[" * 60_000 + b"\n"],
        [b"x" * 70_000],
        [["file", 1, "out/a", 4, 0]],
        [["file", 0, "out/a", -1, 0]],
        [["file", 0, "out/a", 1 << 62, 0], ["end"]],
        [["file", 0, "out/a", 4, 0], ["end"], ["begin", 0, 0], ["data", 1 << 40]],
        [["file", 0, "out/a", 4, 0], ["end"], ["begin", 0, 0], ["data", -1]],
    ],
)
def test_a_garbled_or_oversized_reply_ends_the_fetch(here, replies):
    with pytest.raises(ClientError) as error:
        transfer(stream(*replies), here, ["out"])
    assert (isinstance(error.value, Disconnected), files_in(here)) == (False, {})


def test_a_lost_connection_leaves_the_old_file_and_no_part_of_the_new_one(here):
    write(here, {"out/a": "old"})
    with pytest.raises(Disconnected):
        transfer(stream(["file", 0, "out/a", 8, 0], ["end"], *CONTENT[:3]), here, ["out"], overwrite=True)
    assert files_in(here) == {"out/a": "old"}


def test_a_file_that_fails_on_either_side_spares_the_next(here):
    entries = [["file", 0, f"out/{name}", 4, 10**30] for name in ("cut", "x" * 200, f"{'x' * 200}/below", "next")]
    guest = stream(*entries, ["end"], *CONTENT[:3], ["unreadable", "Input/output error"], *CONTENT * 3)
    report = transfer(guest, here, ["out"])
    assert (len(report.failed), files_in(here)["out/next"], len(files_in(here))) == (2, "evil", 2)
