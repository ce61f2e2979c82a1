"""Says how many SSH sessions end when this machine's services stop. It needs no login to the API."""

from __future__ import annotations

from contextlib import closing, suppress
from pathlib import Path

from jetbridge.config.loader import load_settings
from jetbridge.db import ssh_sessions
from jetbridge.db.clock import utcnow
from jetbridge.db.engine import Database
from jetbridge.db.users import try_read
from jetbridge.errors import JetbridgeError
from jetbridge.install import machine
from jetbridge.install.layout import CONFIG, HOST_UNIT
from jetbridge.model.console import SSH_PORT
from jetbridge.reasons import counted
from jetbridge.service import operator_files
from jetbridge.service.statedir import StateDir

_ESTABLISHED = "01"


def restart_effect(root: Path) -> str:
    """Return a sentence without its full stop. A count that cannot be read must not prevent an upgrade."""
    sessions, bound = None, ""
    with suppress(JetbridgeError, OSError):
        if machine.joined_state(root):
            agent = machine.main_process(HOST_UNIT)
            sessions = connections_of(agent, SSH_PORT) if agent else 0
        elif state := machine.own_database_folder(root):
            sessions = _stored(StateDir(state).database_url)
        elif url := _shared_database(root):
            sessions, bound = _stored(url), "up to "  # some may pass only through other machines
    if sessions is None:
        return "Guests keep running, but their SSH sessions will end"
    if sessions == 0:
        return "Guests keep running, and no SSH session will end"
    return f"Guests keep running, but {bound}{counted(sessions, 'SSH session')} will end"


def connections_of(pid: int, port: int) -> int:
    """Count a process's connections to a port. A joined host has no database, but its agent connects to the guests."""
    process, open_files = Path(f"/proc/{pid}"), set()
    for descriptor in (process / "fd").iterdir():
        with suppress(FileNotFoundError):
            open_files.add(str(descriptor.readlink()))
    count = 0
    for line in (process / "net/tcp").read_text(encoding="ascii").splitlines()[1:]:
        fields = line.split()
        remote, state, inode = fields[2], fields[3], fields[9]
        if remote.endswith(f":{port:04X}") and state == _ESTABLISHED and f"socket:[{inode}]" in open_files:
            count += 1
    return count


def _shared_database(root: Path) -> str | None:
    state = root / machine.state_of_host(root).relative_to("/")
    files = operator_files.config_files(operator_files.recorded(state)) or [root / CONFIG]
    return load_settings([path for path in files if path.exists()]).settings.database_connection


def _stored(url: str) -> int | None:
    with closing(Database(url)) as database:
        return try_read(database, lambda conn: ssh_sessions.count(conn, utcnow()))
