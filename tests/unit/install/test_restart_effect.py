"""What an upgrade says about SSH sessions before it stops the services."""

import os
import socket
from contextlib import closing

import pytest

from jetbridge.db import ssh_sessions
from jetbridge.db.clock import utcnow
from jetbridge.db.engine import Database
from jetbridge.install.restart_effect import connections_of, restart_effect
from tests.schema import migrated


@pytest.fixture
def embedded(tmp_path):
    for folder in ("var/lib/jetbridge", "etc/jetbridge"):
        (tmp_path / folder).mkdir(parents=True)
    (tmp_path / "etc/jetbridge/jetbridge.conf").touch()
    return tmp_path / "var/lib/jetbridge/jetbridge.sqlite3"


def test_the_sessions_of_all_apis_are_counted(tmp_path, embedded):
    embedded.write_bytes(migrated())
    assert restart_effect(tmp_path) == "Guests keep running, and no SSH session will end"
    with closing(Database(f"sqlite:///{embedded}")) as database:
        database.write(lambda conn: ssh_sessions.record(conn, "first", 2, utcnow()))
        database.write(lambda conn: ssh_sessions.record(conn, "second", 1, utcnow()))
    assert restart_effect(tmp_path) == "Guests keep running, but 3 SSH sessions will end"
    (tmp_path / "etc/jetbridge/jetbridge.conf").write_text(f"[database]\nconnection = sqlite:///{embedded}\n")
    assert restart_effect(tmp_path) == "Guests keep running, but up to 3 SSH sessions will end"


@pytest.mark.parametrize("content", [b"", b"damaged" * 1000], ids=["no table", "damaged"])
def test_a_database_without_the_count_still_gives_a_warning(tmp_path, embedded, content):
    embedded.write_bytes(content)
    assert restart_effect(tmp_path) == "Guests keep running, but their SSH sessions will end"


def test_only_the_agents_own_connections_count_on_a_joined_host():
    with socket.create_server(("127.0.0.1", 0)) as guest:
        port = guest.getsockname()[1]
        with socket.create_connection(("127.0.0.1", port)), guest.accept()[0]:
            assert connections_of(os.getpid(), port) == 1
            assert connections_of(os.getppid(), port) == 0
        assert connections_of(os.getpid(), port) == 0
