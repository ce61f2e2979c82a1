"""Private PostgreSQL and MariaDB servers: temporary folder, Unix sockets, unprivileged user.

Only the programs of an installed server are used. Data survives a server crash but not a power loss, because fsync is
off.
"""

from __future__ import annotations

import ctypes
import os
import pwd
import shutil
import signal
import subprocess
import tempfile
import threading
import time
from abc import ABC, abstractmethod
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import psycopg
import pymysql

START_SECONDS = 60.0
PASSWORD = "not:a@se/cret"
QUOTED_PASSWORD = "not%3Aa%40se%2Fcret"
INSTALL_HINT = "scripts/setup test installs it"


class DatabaseServer(ABC):
    """One server process. ``kind`` equals ``Database.kind`` of its databases."""

    kind: str
    users: tuple[str, ...]
    stop_signal: int

    def __init__(self) -> None:
        self.folder = Path(
            tempfile.mkdtemp(prefix="jb-", dir="/tmp")
        )  # short, because a socket path is limited to 107 bytes
        self.data = self.folder / "data"
        self._user = _unprivileged_user(self.users)
        self._process: subprocess.Popen[bytes] | None = None
        self._databases = 0
        self.data.mkdir(mode=0o700)
        if self._user is not None:
            for path in (self.folder, self.data):
                os.chown(path, self._user.pw_uid, self._user.pw_gid)
        self.initialise()
        self.start()

    @abstractmethod
    def initialise(self) -> None:
        """Fill the data folder."""

    @abstractmethod
    def command(self) -> Sequence[str]: ...

    @abstractmethod
    def admin(self, *statements: str) -> list[tuple[Any, ...]]:
        """Run statements as the administrator and return the rows of the last one."""

    @abstractmethod
    def make_database(self, name: str) -> None: ...

    @abstractmethod
    def url(self, name: str, socket_folder: Path | None = None) -> str:
        """Return the URL for the owner of database ``name``. ``socket_folder`` selects a proxy's socket folder."""

    @property
    @abstractmethod
    def socket(self) -> Path: ...

    @abstractmethod
    def kill_connections(self, name: str) -> int:
        """Terminate every connection to database ``name`` and return their number."""

    @abstractmethod
    def connections(self, name: str) -> int:
        """Count the client connections to database ``name``."""

    @abstractmethod
    def set_read_only(self, on: bool) -> None:
        """Refuse writes, as a demoted primary does."""

    def new_database(self) -> str:
        """Create an empty database and return its URL."""
        self._databases += 1
        name = f"jetbridge{self._databases}"
        self.make_database(name)
        return self.url(name)

    def start(self) -> None:
        # The server ends with the thread that started it (``_end_with_parent``).
        assert threading.current_thread() is threading.main_thread(), "start and restart servers in the main thread"
        end = time.monotonic() + START_SECONDS
        while not self._is_responding():
            # After a crash, PostgreSQL refuses to start until the old server's last child has exited.
            if self._process is None or self._process.poll() is not None:
                with (self.folder / "server.log").open("ab") as log:
                    self._process = subprocess.Popen(self.command(), stdout=log, stderr=log, **self._as_user())
            assert time.monotonic() < end, f"{self.kind} does not start:\n{self.log()}"
            time.sleep(0.05)

    def _is_responding(self) -> bool:
        try:
            self.admin("SELECT 1")
        except (psycopg.Error, pymysql.Error):
            return False
        return True

    def stop(self) -> None:
        self._end(self.stop_signal)

    def kill(self) -> None:
        """Simulate a crash with SIGKILL."""
        self._end(signal.SIGKILL)

    def restart(self, *, crash: bool = False) -> None:
        if crash:
            self.kill()
        else:
            self.stop()
        self.start()

    def close(self) -> None:
        self.stop()
        shutil.rmtree(self.folder)

    def log(self) -> str:
        return (self.folder / "server.log").read_text(errors="replace")[-4000:]

    def run(self, *command: str) -> None:
        """Run a command as the server's user and check that it succeeds."""
        done = subprocess.run(command, capture_output=True, text=True, check=False, cwd=self.folder, **self._as_user())
        assert done.returncode == 0, f"{' '.join(command)}:\n{done.stdout}{done.stderr}"

    def _end(self, number: int) -> None:
        if self._process is not None:
            self._process.send_signal(number)
            self._process.wait(60)
            self._process = None

    def _as_user(self) -> dict[str, Any]:
        if self._user is None:
            return {"preexec_fn": _end_with_parent}
        user = {"user": self._user.pw_uid, "group": self._user.pw_gid, "extra_groups": ()}
        return {**user, "preexec_fn": _end_with_parent, "env": {"PATH": os.environ["PATH"], "HOME": str(self.folder)}}


class Postgres(DatabaseServer):
    kind = "postgresql"
    users = ("postgres", "nobody")
    stop_signal = signal.SIGINT  # fast shutdown, which terminates open connections

    def initialise(self) -> None:
        # Production clusters use a language's collation, so test with one if it is installed.
        options = ("--username=admin", "--auth=trust", "--encoding=UTF8", f"--locale={_language_locale()}", "--no-sync")
        self.run(_postgres_program("initdb"), f"--pgdata={self.data}", *options)

    def command(self) -> Sequence[str]:
        values = {
            "listen_addresses": "",
            "unix_socket_directories": str(self.folder),
            "fsync": "off",
            "full_page_writes": "off",
            "max_connections": "200",
            "shared_buffers": "64MB",
        }
        settings = [part for name, value in values.items() for part in ("-c", f"{name}={value}")]
        return (_postgres_program("postgres"), "-D", str(self.data), *settings)

    @property
    def socket(self) -> Path:
        return self.folder / ".s.PGSQL.5432"

    def admin(self, *statements: str) -> list[tuple[Any, ...]]:
        with psycopg.connect(host=str(self.folder), user="admin", dbname="postgres", autocommit=True) as connection:
            rows: list[tuple[Any, ...]] = []
            for statement in statements:
                cursor = connection.execute(statement.encode())
                rows = cursor.fetchall() if cursor.description else []
            return rows

    def make_database(self, name: str) -> None:
        if not self.admin("SELECT 1 FROM pg_roles WHERE rolname = 'jetbridge'"):
            self.admin(f"CREATE USER jetbridge PASSWORD '{PASSWORD}'")
        self.admin(f"CREATE DATABASE {name} OWNER jetbridge")

    def url(self, name: str, socket_folder: Path | None = None) -> str:
        return f"postgresql://jetbridge:{QUOTED_PASSWORD}@/{name}?host={socket_folder or self.folder}"

    def kill_connections(self, name: str) -> int:
        return len(self.admin(f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '{name}'"))

    def connections(self, name: str) -> int:
        return len(self.admin(f"SELECT 1 FROM pg_stat_activity WHERE datname = '{name}' AND usename = 'jetbridge'"))

    def set_read_only(self, on: bool) -> None:
        if on:
            (self.data / "standby.signal").touch()
            self.restart()
        else:
            self.admin("SELECT pg_promote()")


class MariaDb(DatabaseServer):
    kind = "mariadb"
    users = ("mysql", "nobody")
    stop_signal = signal.SIGTERM

    def initialise(self) -> None:
        self.run(
            _program("mariadb-install-db"),
            "--no-defaults",
            f"--datadir={self.data}",
            "--auth-root-authentication-method=normal",
            "--skip-test-db",
            *self._settings(),
        )

    def _settings(self) -> tuple[str, ...]:
        return (
            # Temporary tables are named by PID, which can collide when containers share a folder.
            f"--tmpdir={self.data.parent}",
            "--innodb-flush-log-at-trx-commit=2",  # commits reach the OS cache, which survives a server crash
            "--innodb-flush-method=nosync",
            "--innodb-doublewrite=0",
            "--innodb-buffer-pool-size=64M",
            "--innodb-log-file-size=16M",
            "--aria-log-file-size=8M",
        )

    def command(self) -> Sequence[str]:
        return (
            _program("mariadbd"),
            "--no-defaults",
            f"--datadir={self.data}",
            f"--socket={self.socket}",
            f"--pid-file={self.folder}/pid",
            "--skip-networking",
            "--max-connections=200",
            *self._settings(),
        )

    @property
    def socket(self) -> Path:
        return self.folder / "mariadb.sock"

    def admin(self, *statements: str) -> list[tuple[Any, ...]]:
        connection = pymysql.connect(unix_socket=str(self.socket), user="root", autocommit=True)
        with connection, connection.cursor() as cursor:
            for statement in statements:
                cursor.execute(statement)
            return list(cursor.fetchall())

    def make_database(self, name: str) -> None:
        self.admin(
            f"CREATE USER IF NOT EXISTS jetbridge@localhost IDENTIFIED BY '{PASSWORD}'",
            f"CREATE DATABASE {name}",
            f"GRANT ALL ON {name}.* TO jetbridge@localhost",
        )

    def url(self, name: str, socket_folder: Path | None = None) -> str:
        socket = (socket_folder or self.folder) / self.socket.name
        return f"mariadb://jetbridge:{QUOTED_PASSWORD}@localhost/{name}?unix_socket={socket}"

    def kill_connections(self, name: str) -> int:
        ids = self.admin(f"SELECT id FROM information_schema.processlist WHERE db = '{name}'")
        for (number,) in ids:
            try:
                self.admin(f"KILL {number}")
            except pymysql.Error as error:
                if error.args[0] != pymysql.constants.ER.NO_SUCH_THREAD:
                    raise
        return len(ids)

    def connections(self, name: str) -> int:
        return len(self.admin(f"SELECT id FROM information_schema.processlist WHERE db = '{name}'"))

    def set_read_only(self, on: bool) -> None:
        self.admin(f"SET GLOBAL read_only = {int(on)}")


class PgBouncer:
    """PgBouncer in transaction mode in front of ``server``, otherwise with its default settings."""

    def __init__(self, server: DatabaseServer, **settings: object) -> None:
        self._server = server
        self._folder = Path(tempfile.mkdtemp(prefix="pgbouncer-", dir=server.folder))
        os.chown(self._folder, server.folder.stat().st_uid, server.folder.stat().st_gid)
        (self._folder / "users").write_text(f'"jetbridge" "{PASSWORD}"\n')
        settings |= {
            "pool_mode": "transaction",
            "unix_socket_dir": self._folder,
            "listen_port": 5432,
            "auth_file": self._folder / "users",
        }
        lines = "".join(f"{name} = {value}\n" for name, value in settings.items())
        (self._folder / "pgbouncer.ini").write_text(f"[databases]\n* = host={server.folder}\n[pgbouncer]\n{lines}")

    def __enter__(self) -> PgBouncer:
        command = [_program("pgbouncer"), self._folder / "pgbouncer.ini"]
        with (self._folder / "log").open("ab") as log:
            self._process = subprocess.Popen(command, stdout=log, stderr=log, **self._server._as_user())
        end = time.monotonic() + START_SECONDS
        while not (self._folder / self._server.socket.name).exists():
            assert self._process.poll() is None, (self._folder / "log").read_text()
            assert time.monotonic() < end, "PgBouncer does not start"
            time.sleep(0.05)
        return self

    def __exit__(self, *error: object) -> None:
        self._process.kill()
        self._process.wait()

    def url(self, direct_url: str) -> str:
        return direct_url.replace(str(self._server.folder), str(self._folder))


SERVERS: dict[str, type[DatabaseServer]] = {server.kind: server for server in (Postgres, MariaDb)}


def _unprivileged_user(users: Sequence[str]) -> pwd.struct_passwd | None:
    """Return the user to run the server as, or None if we are not root. Both servers refuse to run as root."""
    if os.geteuid() != 0:
        return None
    known = {entry.pw_name: entry for entry in pwd.getpwall()}
    return next(known[user] for user in users if user in known)


def _program(name: str) -> str:
    found = shutil.which(name, path=f"{os.environ['PATH']}:/usr/sbin:/usr/local/sbin")
    assert found is not None, f"{name} is missing: {INSTALL_HINT}"
    return found


def _postgres_program(name: str) -> str:
    # Debian keeps the programs of each release in a folder of their own.
    folders = sorted(Path("/usr/lib/postgresql").glob("*/bin"), key=lambda path: int(path.parent.name))
    found = shutil.which(name, path=str(folders[-1])) if folders else shutil.which(name)
    assert found is not None, f"PostgreSQL's {name} is missing: {INSTALL_HINT}"
    return found


def _language_locale() -> str:
    installed = subprocess.run(["locale", "-a"], capture_output=True, text=True, check=False).stdout.split()
    return next((name for name in installed if name.lower() in ("en_us.utf8", "de_de.utf8")), "C.UTF-8")


def _end_with_parent() -> None:
    # prctl(PR_SET_PDEATHSIG, SIGQUIT): a killed test run leaves no server behind (man 2 prctl).
    ctypes.CDLL(None).prctl(1, signal.SIGQUIT)
