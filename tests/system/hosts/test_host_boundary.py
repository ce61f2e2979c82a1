"""The interfaces to a host carry plain data, and the check that runs in every system test finds a faulty call."""

from __future__ import annotations

import re
from dataclasses import is_dataclass
from pathlib import Path
from typing import Any, get_args, get_type_hints

import jetbridge.compute
from jetbridge.compute import lost_disks
from jetbridge.compute.queries import uptime_message
from jetbridge.hostlink.calls import CALLS
from jetbridge.model.context import RequestContext
from tests.unit.compute.conftest import bench

__all__ = ["bench"]


def types_in(annotation):
    yield annotation
    fields = get_type_hints(annotation).values() if is_dataclass(annotation) or hasattr(annotation, "_fields") else ()
    for each in (*get_args(annotation), *fields):
        yield from types_in(each)


def test_every_host_call_is_declared_with_plain_data():
    assert CALLS
    for call in CALLS.values():
        for name, annotation in call.hints.items():
            if name not in (call.progress, call.cancel):
                assert not {Any, object, Path, RequestContext} & set(types_in(annotation)), call.name


def test_a_host_call_inside_a_transaction_is_reported(bench, boundary_violations):
    host = bench().host
    uptime_message(host)
    assert boundary_violations == []
    with host.database.read():
        uptime_message(host)
    host.database.write(lambda conn: lost_disks.guest_on(host, "unknown", "folder"))
    assert {fault.splitlines()[0] for fault in boundary_violations} == {
        "files.read_text was called inside a transaction:",
        "connection.domain_by_uuid was called inside a transaction:",
    }
    boundary_violations.clear()


def test_compute_opens_no_file():
    """import-linter forbids the modules that do I/O. This is the one built-in that does."""
    sources = Path(jetbridge.compute.__file__).parent.rglob("*.py")
    assert [source for source in sources if re.search(r"(?<![\w.])open\(", source.read_text())] == []
