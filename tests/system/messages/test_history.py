"""Past operations must not slow down current ones."""

from __future__ import annotations

from pathlib import Path

import pytest
import sqlalchemy as sa

from tests.system.support.cloud import fleet, gpu, host, running

pytestmark = pytest.mark.all_in_one

GROWING_TABLES = (
    *("instances", "instance_extra", "instance_actions", "instance_actions_events", "instance_faults"),
    *("builds", "request_specs", "verdicts", "spans", "server_arqs", "virtual_interfaces"),
)
"""Tables that keep history, or have rows for every server."""


def test_boot_delete_and_periodic_passes_never_scan_a_growing_table(
    tmp_path: Path,
) -> None:
    statements: set[str] = set()
    with running(tmp_path, fleet(host("one", [gpu(0x17)]))) as cloud:
        if cloud.database_url.get_backend_name() != "sqlite":
            pytest.skip("only SQLite gives reliable query plans without table statistics")
        flavor = cloud.flavor("gpu", {"pci_passthrough:alias": "GPU:1"})
        assert cloud.service is not None
        with cloud.service.database.statement_hook(statements.add):
            server = cloud.boot(flavor)
            cloud.wait(server, "ACTIVE")
            cloud.delete(server)
            cloud.wait_gone(server)
            for _ in range(2):
                cloud.agent("one").periodic()
        engine = sa.create_engine(cloud.database_url)
        with engine.connect() as conn:
            plans = {
                text: [
                    str(row[3]) for row in conn.exec_driver_sql(f"EXPLAIN QUERY PLAN {text}", (None,) * text.count("?"))
                ]
                for text in statements
                if text.lstrip().startswith(("SELECT", "UPDATE", "INSERT", "DELETE"))
            }
        engine.dispose()
    assert len(plans) > 40
    table_scans = [
        (step, text)
        for text, steps in plans.items()
        for step in steps
        for name in GROWING_TABLES
        if step == f"SCAN {name}"
    ]
    assert not table_scans, table_scans
