"""Folders on a real file system, and copies between them by the member's packer and the guest's unpacker."""

import base64
import io
import os
import subprocess
import tarfile
from contextlib import chdir
from pathlib import Path

from jetbridge.client.job_folder import pack
from jetbridge.formats import job_archive
from jetbridge.model.jobs.job_folder import NOTES
from jetbridge.virt.in_guest.job_unpack import unpack


class Link(str):
    __slots__ = ()


def write(folder, tree):
    folder.mkdir(parents=True, exist_ok=True)
    for name, entry in tree.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        if isinstance(entry, dict):
            write(folder / name, entry)
        elif isinstance(entry, Link):
            (folder / name).symlink_to(entry)
        else:
            (folder / name).write_bytes(entry)
    return folder


def leaves(folder):
    """Return each file's content and each link's target, by path. No link is followed."""
    entries = {}
    for parent, folders, names in os.walk(folder):
        for path in (Path(parent, name) for name in folders + names):
            if path.is_symlink() or path.is_file():
                entries[str(path.relative_to(folder))] = os.readlink(path) if path.is_symlink() else path.read_bytes()
    return entries


def files(folder):
    """Return the leaves that a job sees."""
    return {path: entry for path, entry in leaves(folder).items() if not path.startswith(".jetbridge/")}


def kept(folder, kind="kept"):
    """Return the server's files that were moved aside, or with ``sent`` those of the copies."""
    return {pair for aside in folder.glob(f".jetbridge/{kind}-*") for pair in leaves(aside).items()}


def unpack_into(folder, archive):
    folder.parent.mkdir(exist_ok=True)
    (file := folder.parent.with_name("archive")).write_bytes(archive)
    with chdir(folder.parent):
        unpack(str(file), folder.name)


def copy(source, folder, **options):
    archive = base64.b64decode(pack(source, **options).folder.archive)
    job_archive.check(archive)
    unpack_into(folder, archive)


def packed(folder):
    """Return the names of the packed files and links, and of the folders."""
    with tarfile.open(fileobj=io.BytesIO(base64.b64decode(pack(folder).folder.archive))) as archive:
        names = {member.name for member in archive if not member.isdir()} - {NOTES}
        return names, {member.name for member in archive if member.isdir()}


def git(folder, *arguments):
    settings = ["-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "protocol.file.allow=always"]
    return subprocess.check_output(["git", *settings, *arguments], cwd=folder, stderr=subprocess.PIPE).decode()


def use_own_home(monkeypatch, home):
    """Keep the machine's settings for git out of a test."""
    monkeypatch.setenv("HOME", str(write(home, {})))
    monkeypatch.setenv("GIT_CONFIG_NOSYSTEM", "1")
    for name in ("XDG_CONFIG_HOME", "GIT_CONFIG_GLOBAL", "GIT_DIR", "GIT_INDEX_FILE"):
        monkeypatch.delenv(name, raising=False)
    return home
