"""One page of `GET /servers/detail` among 10,000 and 100,000 servers, on SQLite: `python -m benchmarks.server_pages`.

A tenth of the servers belong to the caller's project. Requests to the two databases alternate.
"""

from __future__ import annotations

import logging
import tempfile
import time
import uuid
from contextlib import ExitStack
from datetime import timedelta
from functools import partial
from pathlib import Path
from statistics import median

from benchmarks.measure import report
from jetbridge.db.connection import Connection
from jetbridge.db.tables import instance_extra, instances
from tests.unit.api.clouds import open_cloud

SIZES = 10_000, 100_000
PAGE, BATCH, REPEAT = 50, 5000, 15
QUERIES = {
    "project_first": "",
    "project_middle": "&marker={marker}",
    "all_first": "&all_tenants=1",
    "all_middle": "&all_tenants=1&marker={marker}",
}


def server_id(number: int) -> str:
    return str(uuid.uuid5(uuid.NAMESPACE_OID, str(number)))


def multiply(count: int, conn: Connection) -> None:
    """Copy the database's only server."""
    server, extra = (dict(conn.execute(table.select()).mappings().one()) for table in (instances, instance_extra))
    del server["id"], extra["id"]
    for start in range(0, count, BATCH):
        copies = [
            {
                **server,
                "uuid": server_id(number),
                "project_id": f"project{number % 100}" if number % 10 else server["project_id"],
                "created_at": server["created_at"] + timedelta(seconds=number),
            }
            for number in range(start, start + BATCH)
        ]
        conn.execute(instances.insert(), copies)
        conn.execute(instance_extra.insert(), [{**extra, "instance_uuid": copy["uuid"]} for copy in copies])


def main() -> None:
    logging.disable(logging.CRITICAL)
    figures = {}
    with ExitStack() as stack:
        clouds = {}
        for size in SIZES:
            cloud = clouds[size] = stack.enter_context(
                open_cloud(Path(stack.enter_context(tempfile.TemporaryDirectory())))
            )
            cloud.active(cloud.booted(cloud.flavor()))
            cloud.database.write(partial(multiply, size))
        for name, query in QUERIES.items():
            taken: dict[int, list[float]] = {size: [] for size in SIZES}
            for size in SIZES * REPEAT:
                path = f"/servers/detail?limit={PAGE}{query.format(marker=server_id(size // 2))}"
                start = time.process_time()
                response = clouds[size].get(path, version="2.96")
                taken[size].append(1000 * (time.process_time() - start))
                assert len(response.json()["servers"]) == PAGE
            few, many = (median(taken[size]) for size in SIZES)
            figures[name] = {"ms": [round(few, 1), round(many, 1)], "ratio": round(many / few, 2)}
    report(figures)


if __name__ == "__main__":
    main()
