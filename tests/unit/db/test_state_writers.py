"""Only ``db.servers.transition`` changes a server's states.

The source check finds a state that is named in a write. ``Changes`` lets mypy find one that is passed in a mapping.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

import jetbridge
from jetbridge.db import servers

PACKAGE = Path(jetbridge.__file__).parent
STATES = {"vm_state", "task_state", "power_state"}
IN_MEMORY = {"Server", "ServerFilter", "Transition", "from_row", "replace"}
"""These calls build values, and store nothing."""
SQL = re.compile(rf"\bUPDATE\b.*\bSET\b.*\b({'|'.join(STATES)})\s*=", re.IGNORECASE | re.DOTALL)


def callee_name(node: ast.AST) -> str | None:
    return ast.unparse(node.func).rpartition(".")[2] if isinstance(node, ast.Call) else None


def is_state(node: ast.AST | None) -> bool:
    """Return whether the node is a state's name or column."""
    return getattr(node, "attr", None) in STATES or (isinstance(node, ast.Constant) and node.value in STATES)


def names_a_state_key(node: ast.AST) -> bool:
    if isinstance(node, ast.Subscript):
        return isinstance(node.ctx, ast.Store) and is_state(node.slice)
    return isinstance(node, ast.Dict) and any(map(is_state, node.keys))


def writes_to_database(node: ast.AST) -> bool:
    """Return whether the node passes values to the database. JSON documents and filters have the same keys."""
    if callee_name(node) == "update":
        return len(node.args) > 1  # not that of a dict
    return callee_name(node) in ("execute", "values", "transition") and bool(node.args or node.keywords)


def state_writers(source: str) -> Iterator[str]:
    """Yield each top-level definition that could write a state."""
    for definition in ast.parse(source).body:
        nodes = list(ast.walk(definition))
        keyed = any(map(writes_to_database, nodes)) and any(map(names_a_state_key, nodes))
        passed = any(
            callee_name(node) not in (None, *IN_MEMORY) and STATES & {each.arg for each in node.keywords}
            for node in nodes
        )
        in_sql = any(isinstance(node, ast.Constant) and SQL.search(str(node.value)) for node in nodes)
        if keyed or passed or in_sql:
            yield getattr(definition, "name", f"line {definition.lineno}")


def test_only_the_transition_and_the_creation_or_revival_of_a_row_write_a_state() -> None:
    found = {
        f"{path.relative_to(PACKAGE)}: {name}"
        for path in PACKAGE.rglob("*.py")
        if "migrations" not in path.parts and any(state in path.read_text() for state in STATES)
        for name in state_writers(path.read_text())
    }
    assert found == {"db/servers.py: create", "db/servers.py: revive", "db/servers.py: transition"}


def test_the_other_changes_of_a_server_include_no_state() -> None:
    assert servers.Changes.__annotations__.keys() & STATES == set()


@pytest.mark.parametrize(
    "statement",
    [
        "servers.update(conn, uuid, task_state=None)",
        "servers.update(conn, uuid, **{'vm_state': 'error'})",
        "changes['power_state'] = 0; servers.update(conn, uuid, **changes)",
        "return instances.update().values(vm_state='error')",
        "return instances.update().values({instances.c.vm_state: 'error'})",
        "conn.execute(_CHANGE, {'of': uuid, 'task_state': None})",
        "conn.exec_driver_sql('update instances set task_state = NULL')",
    ],
)
def test_the_check_finds_each_way_to_write_a_state(statement: str) -> None:
    assert list(state_writers(f"def rogue():\n    {statement}")) == ["rogue"]
