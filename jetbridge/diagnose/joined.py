"""Checks that apply only on a joined host: its link, and the credentials that it no longer needs."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from jetbridge.config.ini import read_entries
from jetbridge.findings import ERROR, WARNING, Finding

_SECRET_OPTION = re.compile(r"(.*_)?(password|secret|token)|transport_url|((slave|sql)_)?connection")
_KEY_OPTION = re.compile(r"(?:-i\s*|IdentityFile[ =])(/\S+)")
_CONTROLLER_SECRET_FILES = ("users", "users.*.bak", "clouds.yaml*", "tls/*.key*")
_STATE_SECRET_FILES = (".ssh/id_*", ".ssh/authorized_keys", "clouds.yaml", "jetbridge.sqlite3*", "placement.sqlite3*")
_UNLESS_SHARED = "unless another service on this machine uses it"


def link_findings(host: str, link: str) -> Iterator[Finding]:
    """``link`` is the state that the agent recorded."""
    if not link.startswith("connected"):
        fix = "see `systemctl status jetbridge-compute` here, and `jetbridge status` on the controller"
        yield Finding("link.down", ERROR, host, link, fix)


def old_credentials(files: Sequence[Path], state: Path) -> Iterator[Finding]:
    """Find what an agent with database access, or a controller, left in the configuration ``files`` and nearby."""
    entries = [each for parsed in map(read_entries, files) if not isinstance(parsed, Finding) for each in parsed]
    secret_files: list[Path] = []
    for entry in entries:
        if _SECRET_OPTION.fullmatch(entry.name) and entry.value.strip():
            cause = f"a joined host does not need {entry.label}"
            yield Finding("host.old-credential", WARNING, entry.location, cause, f"remove the line, {_UNLESS_SHARED}")
        elif entry.name == "migration_ssh_command":
            secret_files += map(Path, _KEY_OPTION.findall(entry.value))
    secret_files += (
        path for file in files for pattern in _CONTROLLER_SECRET_FILES for path in sorted(file.parent.glob(pattern))
    )
    secret_files += (
        path for pattern in _STATE_SECRET_FILES for path in sorted(state.glob(pattern)) if path.suffix != ".pub"
    )
    for path in (each for each in dict.fromkeys(secret_files) if os.path.isfile(each) and os.path.getsize(each)):
        cause = "a joined host does not need this file, which holds keys or passwords"
        yield Finding("host.old-credential", WARNING, str(path), cause, f"delete it, {_UNLESS_SHARED}")
