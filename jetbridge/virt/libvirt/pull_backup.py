"""libvirt's backup job in pull mode, which serves a running guest's disks over NBD as they were at one instant.

Before the guest overwrites a block, QEMU saves it in a scratch file. If that write fails, the guest is paused. The backup
outlives its client, so only an abort ends it: https://libvirt.org/formatbackup.html
"""

from __future__ import annotations

import logging
import os
import socket
import tempfile
import threading
import time
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from pathlib import Path
from uuid import uuid4

from jetbridge.errors import DomainNotFound, HypervisorError, NotSupported
from jetbridge.files.space import measure
from jetbridge.model.space import MIB, size_text
from jetbridge.virt.helper import BACKUP_SOCKET, DOMAIN_FOLDERS, Helper
from jetbridge.virt.libvirt.backup_jobs import end_pull_backup
from jetbridge.virt.libvirt.disks import QcowDisks
from jetbridge.virt.libvirt.nbd_disks import NbdDisk
from jetbridge.virt.libvirt.session import Session

logger = logging.getLogger(__name__)

MIN_FLOOR = 64 * MIB
"""The agent resumes a guest that a full disk has paused only if this much is free."""
_CHECK_SECONDS = 0.1
_RETRY_SECONDS = 2.0
_END_SECONDS = 30.0
_SHORT_NAME = 20  # libvirt cuts a domain's name to this length in the name of its folder


class PullBackup:
    """One backup job. ``scratch`` has a new file in a staging folder for each disk, by the disk's path or serial.

    A thread ends the backup job when it is closed or its scratch space runs low, and then closes ``folders``.
    """

    def __init__(
        self, session: Session, domain: str, scratch: Mapping[str, Path], min_free_mb: int | None, folders: ExitStack
    ) -> None:
        self._session, self._domain, self._scratch, self._folders = session, domain, scratch, folders
        self._min_free_mb = min_free_mb
        self._closed = threading.Event()
        self._watcher = threading.Thread(target=self._watch, name="backup-job", daemon=True)
        self._floors: dict[Path, int] = {}
        self.shortage: str | None = None
        self.disks: dict[str, NbdDisk] = {}

    def begin(self, disks: QcowDisks, helper: Helper | None) -> None:
        """Start the backup job and connect ``self.disks``. Call ``close`` afterwards, also after a failure."""
        try:
            for file in self._scratch.values():
                space = measure(file.parent, self._min_free_mb)
                # A disk that is already below its reserve needs a backup no less.
                self._floors[file.parent] = max(min(space.reserve, space.free // 2), MIN_FLOOR)
            if shortage := self._find_shortage():
                raise OSError(shortage)
            with self._socket_path(helper) as path:
                for key, export in disks.begin_backup(self._domain, self._scratch, path).items():
                    with _connect(path, helper) as server:
                        self.disks[key] = NbdDisk.of_socket(server, export)
        finally:
            self._watcher.start()

    def close(self) -> None:
        """End the backup job. While libvirt is unreachable, the thread keeps trying."""
        self._closed.set()
        self._watcher.join(_END_SECONDS)

    @contextmanager
    def _socket_path(self, helper: Helper | None) -> Iterator[Path]:
        """AppArmor lets QEMU listen only in libvirt's folder for the domain. A session's libvirt has that elsewhere."""
        number = self._session.call("backup", lambda virt: virt.lookupByName(self._domain).ID(), subject=self._domain)
        folder = DOMAIN_FOLDERS / f"domain-{number}-{self._domain[:_SHORT_NAME]}"
        if helper is not None or os.path.isdir(folder):
            yield folder / BACKUP_SOCKET
            return
        with tempfile.TemporaryDirectory(prefix="jetbridge-") as temporary:
            os.chmod(temporary, 0o1733)  # QEMU's user creates the socket. Other users cannot learn its name.
            yield Path(temporary, uuid4().hex)

    def _find_shortage(self) -> str | None:
        for folder, floor in self._floors.items():
            if measure(folder, None).free < floor:
                return (
                    f"less than {size_text(floor)} is free in {folder.parent}, where the host keeps what the guest"
                    " overwrites during a backup. Free some space there, or stop the server for its backup"
                )
        return None

    def _watch(self) -> None:
        with self._folders:
            try:
                while not self.shortage and not self._closed.wait(_CHECK_SECONDS):
                    self.shortage = self._find_shortage()
            except OSError as error:
                self.shortage = f"the free space cannot be measured: {error}"
            for disk in self.disks.values():
                disk.close()
            self._abort()

    def _abort(self) -> None:
        libvirt, file = self._session.libvirt, str(next(iter(self._scratch.values())))
        while not self._session.is_closed:
            try:
                self._session.call(
                    "backup", lambda virt: end_pull_backup(libvirt, virt.lookupByName(self._domain), file)
                )
                return
            except DomainNotFound:
                return
            except HypervisorError as error:
                logger.warning("Could not end the backup job of guest %s; will retry: %s", self._domain, error)
                time.sleep(_RETRY_SECONDS)


def _connect(path: Path, helper: Helper | None) -> socket.socket:
    if helper is not None:
        return helper.connect("connect_backup", folder=path.parent.name)
    server = socket.socket(socket.AF_UNIX)
    try:
        server.connect(str(path))
    except OSError as error:
        server.close()
        if isinstance(error, PermissionError):
            raise NotSupported(reason=f"only root or the privileged helper can connect to {path}") from None
        raise
    return server
