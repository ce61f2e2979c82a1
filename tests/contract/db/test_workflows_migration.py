"""The upgrade turns the operations that were unfinished at the previous schema into workflows."""

from __future__ import annotations

from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

import sqlalchemy as sa
from alembic import command

from jetbridge.db import actions, operations, servers, tables
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.db.migrations.runner import alembic_config
from jetbridge.model.context import RequestContext
from jetbridge.model.server import TaskState, VmState
from jetbridge.model.workflow import WORKFLOWS, Details
from tests.contract.db import rows
from tests.records import running_operation
from tests.schema import new_database

BEFORE = "0030"


@dataclass(frozen=True)
class Case:
    """A server with an open action. ``row`` is the kind of its running operation, if that schema recorded one."""

    action: str
    vm_state: VmState
    task: TaskState | None
    host: str | None
    row: str | None
    becomes: tuple[str, str] | None  # the kind and step


_V, _T = VmState, TaskState
CASES = {
    "unsent build": Case("create", _V.BUILDING, _T.SCHEDULING, None, None, ("build", "select-host")),
    "scheduling build": Case("create", _V.BUILDING, _T.SCHEDULING, None, "build", ("build", "select-host")),
    "claimed build": Case("create", _V.BUILDING, _T.SPAWNING, "h1", "build", ("build", "roll-back")),
    "build on a down host": Case("create", _V.ERROR, None, "h1", "build", ("build", "roll-back")),
    "unsent delete": Case("delete", _V.ACTIVE, _T.DELETING, "h1", None, ("delete", "stop")),
    "running delete": Case("delete", _V.ACTIVE, _T.DELETING, "h1", "delete", ("delete", "stop")),
    "delete without a host": Case("delete", _V.ERROR, _T.DELETING, None, None, ("delete", "forget")),
    "delete during a build": Case("delete", _V.BUILDING, _T.DELETING, "h1", "build", ("delete", "stop")),
    "start": Case("start", _V.STOPPED, _T.POWERING_ON, "h1", None, ("start", "power-on")),
    "stop": Case("stop", _V.ACTIVE, _T.POWERING_OFF, "h1", None, ("stop", "power-off")),
    "reboot": Case("reboot", _V.ACTIVE, _T.REBOOTING, "h1", None, ("reboot", "reboot")),
    "hard reboot": Case("reboot", _V.ACTIVE, _T.REBOOTING_HARD, "h1", None, ("hard-reboot", "power-cycle")),
    "pause": Case("pause", _V.ACTIVE, _T.PAUSING, "h1", None, ("pause", "pause")),
    "unpause": Case("unpause", _V.PAUSED, _T.UNPAUSING, "h1", None, ("unpause", "unpause")),
    "attach": Case("attach_interface", _V.ACTIVE, None, "h1", "attach", None),
    "detach": Case("detach_interface", _V.ACTIVE, None, "h1", "detach", None),
    "unsent detach": Case("detach_interface", _V.ACTIVE, None, "h1", None, None),
}
RESIZE = Case("resize", _V.ACTIVE, _T.RESIZE_MIGRATING, "h1", "resize", None)


def store(conn: Connection, case: Case) -> str:
    uuid = servers.create(conn, rows.server(vm_state=case.vm_state, task_state=case.task)).uuid
    if case.host:
        servers.place(conn, uuid, case.host, case.host, 1)
    actions.start(conn, uuid, case.action, f"req-{uuid}")
    actions.start_event(conn, uuid, f"req-{uuid}", "event")
    if case.row:
        details = {"context": {"request_id": f"req-{uuid}"}} if case is RESIZE else {}
        running_operation(conn, uuid, "old process", case.row, host=case.host, step="old step", details=details)
    return uuid


def copy_to_previous_schema(source: Connection, target: Connection) -> None:
    command.upgrade(alembic_config(target), BEFORE)
    for table in (
        tables.instances,
        tables.instance_extra,
        tables.operations,
        tables.instance_actions,
        tables.instance_actions_events,
    ):
        names = {column["name"] for column in sa.inspect(target).get_columns(table.name)} - {"id"}
        columns = [column for column in table.columns if column.name in names]
        dropped = {"alternates": "[]"} if table is tables.operations else {}
        old = sa.table(table.name, *(sa.column(each.name, each.type) for each in columns), *map(sa.column, dropped))
        for row in source.execute(sa.select(*columns).order_by(*table.primary_key)).mappings():
            target.execute(old.insert().values(**row, **dropped))


def test_every_unfinished_operation_is_converted(empty_url: str, tmp_path: Path) -> None:
    with closing(new_database(tmp_path / "rows.sqlite3")) as source, closing(Database(empty_url)) as database:
        uuids = source.write(lambda conn: {name: store(conn, case) for name, case in CASES.items()})
        resizing = source.write(lambda conn: store(conn, RESIZE))
        with source.read() as stored:
            database.change_schema(lambda conn: copy_to_previous_schema(stored, conn))
        assert database.upgrade()
        with database.read() as conn:
            for name, case in CASES.items():
                check_converted(conn, name, case, uuids[name])
            (resize,) = operations.of_server(conn, resizing)
            assert (resize.state, resize.step) == ("running", "old step"), "it was a workflow already"
            assert actions.of_server(conn, resizing)[0].finish_time is None


def check_converted(conn: Connection, name: str, case: Case, uuid: str) -> None:
    server, found = servers.get(conn, uuid), operations.of_server(conn, uuid)
    action, (event,) = actions.get(conn, uuid, f"req-{uuid}")
    assert (server.vm_state, server.task_state) == (case.vm_state, case.task), name
    assert [each.state for each in found] == ["failed"] * bool(case.row) + ["queued"] * bool(case.becomes), name
    if case.becomes is None:
        assert (action.message, event.result) == ("Error", "Error"), name
        assert action.finish_time is not None, name
        return
    operation, details = found[-1], Details(**found[-1].details)
    assert (operation.kind, operation.step) == case.becomes, name
    site = WORKFLOWS[operation.kind].steps[operation.step].site
    assert operation.host == details.host_of(site) == case.host, name
    assert RequestContext.from_message(details.context).request_id == action.request_id, name
    assert (action.finish_time, event.finish_time) == (None, None), name
