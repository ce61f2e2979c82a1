"""Checks the folders of shares, and installs the programs through which libvirt starts virtiofsd."""

from __future__ import annotations

import inspect
import os
import sys
import tempfile
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from jetbridge.errors import HypervisorError
from jetbridge.virt import virtiofsd
from jetbridge.virt.helper import Helper
from jetbridge.virt.mounts import lacks_mount
from jetbridge.virt.shares import LAUNCHERS

_SYSTEM_PYTHON = "/usr/bin/python3"


class LibvirtShares:
    """``private`` maps a label for error messages to each folder that holds all projects' data. No share may overlap one."""

    def __init__(self, private: Mapping[str, Path | None], helper: Helper | None, root: Path = Path("/")) -> None:
        self._private = {label: folder for label, folder in private.items() if folder}
        self._helper = helper
        self._root = root

    def problems(self, paths: Mapping[str, str]) -> Mapping[str, str]:
        return {name: problem for name, path in paths.items() if (problem := self._problem(Path(path)))}

    def _problem(self, folder: Path) -> str | None:
        real = Path(os.path.realpath(folder))
        for label, private in self._private.items():
            other = Path(os.path.realpath(private))
            if real.is_relative_to(other) or other.is_relative_to(real):
                return f"overlaps:{label}"
        if lacks_mount(real, self._root):
            return "not-mounted"
        if virtiofsd.find_daemon() is None:
            return "no-virtiofsd"
        with suppress(PermissionError):  # virtiofsd runs as root, and libvirt checks the folder again
            if not folder.is_dir():
                return "missing"
        return None

    def prepare(self) -> None:
        if self._helper is not None:
            self._helper.call("install_share_launchers")
            return
        try:
            install_launchers()
        except OSError as error:
            fix = "Run the agent as root, or run the unit jetbridge-helper"
            raise HypervisorError(f"Cannot install the launchers of virtiofsd: {error}. {fix}") from error


def install_launchers() -> None:
    """Needs root. Raises ``OSError``."""
    python = _SYSTEM_PYTHON if Path(_SYSTEM_PYTHON).exists() else os.path.realpath(sys.executable)
    # Through env, the interpreter leaves libvirtd's AppArmor profile, as virtiofsd itself would.
    text = f"#!/usr/bin/env -S {python} -IS\n{inspect.getsource(virtiofsd)}"
    for path in map(Path, LAUNCHERS.values()):
        if not path.exists() or path.read_text() != text:
            path.parent.mkdir(exist_ok=True)
            with tempfile.NamedTemporaryFile("w", dir=path.parent, prefix=f".{path.name}", delete=False) as new:
                new.write(text)
                new.flush()
                os.fchmod(new.fileno(), 0o755)
                os.fsync(new.fileno())
            os.replace(new.name, path)
