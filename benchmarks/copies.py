"""Multiplies one host's database rows, so that a large fleet needs no agents. Also runs in the .peer environment."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

HOST = "original"
"""The name of the host to copy."""

PLACEMENT = {
    "resource_providers": ("id", "root_provider_id", "parent_provider_id"),
    "inventories": ("id", "resource_provider_id"),
    "resource_provider_traits": ("resource_provider_id",),
}
_UUID_START = re.compile(r"[0-9a-f]{5}(?=[0-9a-f]{3}(-[0-9a-f]{4}){3}-[0-9a-f]{12})")
_IDS_PER_HOST = 100


def copy_host(conn: Any, tables: Mapping[str, Sequence[str]], hosts: int) -> None:
    """Copy the rows of an SQLite connection until there are ``hosts`` hosts. ``tables`` names the integer keys.

    A UUID changes in the same way in every database, so references between databases still hold. Each copy has one
    more MiB of memory than the previous one, so no two hosts are equal.
    """
    for table, keys in tables.items():
        cursor = conn.execute(f"SELECT * FROM {table}" + (f" WHERE host = '{HOST}'" if table == "services" else ""))
        columns, rows = [each[0] for each in cursor.description], cursor.fetchall()
        copies = (
            [_changed(name, value, keys, number) for name, value in zip(columns, row, strict=True)]
            for number in range(1, hosts)
            for row in rows
        )
        conn.executemany(f"INSERT INTO {table} VALUES ({', '.join('?' * len(columns))})", copies)
    conn.commit()


def _changed(column: str, value: Any, keys: Sequence[str], number: int) -> Any:
    if value is None:
        return None
    if column in keys:
        return value + number * _IDS_PER_HOST
    if column == "memory_mb":
        return value + number
    if isinstance(value, str):
        return _UUID_START.sub(f"{number:05x}", value).replace(HOST, f"copy{number}")
    return value
