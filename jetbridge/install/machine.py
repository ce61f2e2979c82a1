"""Inspects and changes this machine for ``jetbridge init``. Existing files are never changed."""

from __future__ import annotations

import grp
import importlib.util
import os
import pwd
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import closing, suppress
from pathlib import Path

from jetbridge.db import flavors as flavor_rows
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError
from jetbridge.install.gpus import HostSize
from jetbridge.install.plan import ACCOUNT, STATE, PlannedFile
from jetbridge.install.shipped import program
from jetbridge.model.flavor import Flavor
from jetbridge.service.statedir import StateDir, make_state_dir
from jetbridge.virt.files import closed_folder

_GIB = 1024**3
_HIDDEN_FROM_UNITS = ("/home", "/root", "/tmp", "/var/tmp")


def host_size(state: Path) -> HostSize:
    disk = shutil.disk_usage(next(folder for folder in (state, *state.parents) if folder.exists()))
    memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    return HostSize(os.cpu_count() or 1, memory // _GIB, disk.free // _GIB)


def has_kvm() -> bool:
    return Path("/dev/kvm").exists()


def obstacles() -> Iterator[str]:
    """Describe what would stop the units from running."""
    try:
        grp.getgrnam("libvirt")
    except KeyError:
        yield "libvirt is not installed. Install the packages libvirt-daemon-system, qemu-system-x86 and qemu-utils"
    if importlib.util.find_spec("libvirt") is None:
        yield "libvirt's Python binding is missing. Install Jetbridge with the extra [libvirt]"
    for path in (program(), Path(sys.executable).resolve()):
        if closed_folder(path) or any(path.is_relative_to(folder) for folder in _HIDDEN_FROM_UNITS):
            yield f"the service cannot read {path}: its unit hides /home, /root and /tmp, and it is not root. Install Jetbridge into /opt/jetbridge with the system's Python"
            return
    if program().stat().st_uid != 0:
        yield f"the helper would run {program()} as root, but another user owns it. Install Jetbridge as root"


def find_account() -> pwd.struct_passwd | None:
    with suppress(KeyError):
        return pwd.getpwnam(ACCOUNT)
    return None


def create_account() -> pwd.struct_passwd:
    options = ("--system", "--user-group", "--groups=libvirt", f"--home-dir=/{STATE}", "--shell=/usr/sbin/nologin")
    done = subprocess.run(["/usr/sbin/useradd", *options, ACCOUNT], capture_output=True, text=True, check=False)
    if done.returncode:
        raise JetbridgeError(f"Could not create the system user {ACCOUNT}: {done.stderr.strip()}")
    return pwd.getpwnam(ACCOUNT)


def write_file(file: PlannedFile, account: pwd.struct_passwd | None) -> None:
    """Create the file atomically. Raises ``FileExistsError`` if it exists."""
    _make_folder(file.path.parent)
    with tempfile.NamedTemporaryFile("w", encoding="utf-8", dir=file.path.parent) as new:
        new.write(file.text)
        new.flush()
        os.fchmod(new.fileno(), file.mode)
        if account is not None:
            os.fchown(new.fileno(), -1, account.pw_gid)
        os.fsync(new.fileno())
        os.link(new.name, file.path)


def is_unused(state: Path) -> bool:
    return not state.exists() or all(entry.name == "lost+found" for entry in state.iterdir())


def create_state(state: Path, flavors: Sequence[Flavor], account: pwd.struct_passwd | None) -> None:
    """Create the database with the flavors, in a state folder that is missing or empty."""
    _make_folder(state.parent)
    make_state_dir(state)
    with closing(Database(StateDir(state).database_url)) as database:
        database.upgrade()
        database.write(lambda conn: [flavor_rows.create(conn, flavor) for flavor in flavors])
    if account is not None:
        for path in (*state.iterdir(), state):
            os.chown(path, account.pw_uid, account.pw_gid, follow_symlinks=False)


def _make_folder(folder: Path) -> None:
    if not folder.exists():
        folder.mkdir(parents=True)
        folder.chmod(0o755)
