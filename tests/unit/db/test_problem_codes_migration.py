"""An upgrade keeps the lost cards of an earlier release lost."""

import json
import sqlite3
from contextlib import closing
from pathlib import Path

import sqlalchemy as sa

from jetbridge.db.engine import Database
from jetbridge.db.kinds import IS_LOST
from jetbridge.db.tables import device_health

RELEASED = Path(__file__).parents[2] / "data/seventh-release/jetbridge.sql"


def test_a_stored_problem_gets_its_code(tmp_path):
    codes = {"0000:01:00.0": "off_bus", "0000:02:00.0": "disabled"}
    with closing(sqlite3.connect(path := tmp_path / "db")) as conn, conn:
        conn.executescript(RELEASED.read_text())
        for address, code in codes.items():
            problem = json.dumps({"code": code, "cause": "It is gone.", "fix": "Find it."})
            conn.execute(
                "UPDATE device_health SET problem = ? WHERE compute_node_id = 1 AND address = ?", (problem, address)
            )
    columns = device_health.c
    with closing(Database(f"sqlite:///{path}")) as database:
        database.upgrade()
        with database.read() as conn:
            coded = conn.execute(sa.select(columns.address, columns.problem_code).where(columns.problem_code != ""))
            assert dict(coded.all()) == codes
            assert conn.execute(sa.select(columns.address).where(IS_LOST)).scalars().all() == ["0000:01:00.0"]
