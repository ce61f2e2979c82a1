"""Puts a server or an operation into any state, by writing only to the database."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from typing import Any

from jetbridge.db import operations, servers
from jetbridge.db.connection import Connection
from jetbridge.model.operation import Operation, OperationState
from jetbridge.model.server import TaskState, VmState
from jetbridge.model.states import Transition


def set_states(conn: Connection, uuid: str, *, now: datetime | None = None, **changes: Any) -> bool:
    """Change these states and other fields of a server, whatever its present state is."""
    task = changes.pop("task_state", servers.get(conn, uuid).task_state)
    vm_state, power_state = changes.pop("vm_state", None), changes.pop("power_state", None)
    forced = Transition("forced", tuple(VmState), task, (None, *TaskState), vm_state, power_state)
    return servers.transition(conn, uuid, forced, now=now, **changes)


def running_operation(conn: Connection, uuid: str, owner: str, kind: str = "build", **fields: Any) -> Operation:
    """Store an operation that the process ``owner`` is running."""
    return operations.save(conn, replace(operations.new(uuid, kind), state="running", owner=owner, **fields))


def end_operation(conn: Connection, operation: Operation, state: OperationState = "done") -> Operation:
    return operations.save(conn, replace(operation, state=state))
