"""Reads host generations to find the hosts that changed."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import compress
from operator import ne
from typing import Any

import sqlalchemy as sa
from sqlalchemy.engine import Connection

from jetbridge.db.tables import compute_nodes

_t = compute_nodes.c

_BY_ID = sa.select(_t.id, _t.generation).where(_t.deleted == 0).order_by(_t.id)
_ordered = _BY_ID.subquery().c
_CONCATENATED = {
    "sqlite": sa.select(sa.func.group_concat(_t.id), sa.func.group_concat(_t.generation)).where(_t.deleted == 0),
    "postgresql": sa.select(
        *(sa.func.string_agg(sa.cast(column, sa.Text), ",") for column in (_ordered.id, _ordered.generation))
    ),
}
"""Read all ids and all generations as two strings in the same order: several times faster than one row per host.

SQLite uses an index ordered by id. MariaDB is left out because it truncates such strings (group_concat_max_len).
"""

_CHECKSUM = sa.select(sa.func.count(), sa.func.sum(_t.id), sa.func.max(_t.id), sa.func.sum(_t.generation)).where(
    _t.deleted == 0
)
"""A one-row checksum. Generations only grow, so it changes whenever a host is changed, added or removed."""


@dataclass(frozen=True)
class Generations:
    """The generation of every host.

    ``numbers`` is in the order of ``ids``, and holds strings if the database returned strings. If two readings have
    the same ``checksum``, no host changed in between.
    """

    ids: tuple[int, ...] = ()
    numbers: Sequence[str] | Sequence[int] = ()
    checksum: tuple[Any, ...] = ()

    def changed_since(self, since: Generations) -> frozenset[int]:
        """Return the ids of the hosts that changed or were added after ``since`` was read."""
        if self.ids == since.ids:
            return frozenset(compress(self.ids, map(ne, self.numbers, since.numbers)))
        known = dict(zip(since.ids, since.numbers, strict=True))
        return frozenset(node for node, number in zip(self.ids, self.numbers, strict=True) if known.get(node) != number)


def read(conn: Connection, since: Generations = Generations()) -> Generations:
    """Return the current generations, or ``since`` itself if nothing changed."""
    if conn.dialect.name == "sqlite":  # on SQLite the checksum costs as much as reading all generations
        ids, numbers = checksum = tuple(conn.execute(_CONCATENATED["sqlite"]).one())
        return since if checksum == since.checksum else Generations(_ids(ids), _split(numbers), checksum)
    checksum = tuple(conn.execute(_CHECKSUM).one())
    if checksum == since.checksum:
        return since
    if conn.dialect.name in _CONCATENATED:
        ids, numbers = conn.execute(_CONCATENATED[conn.dialect.name]).one()
        return Generations(_ids(ids), _split(numbers), checksum)
    rows = conn.execute(_BY_ID).all()
    return Generations(tuple(row.id for row in rows), [row.generation for row in rows], checksum)


@lru_cache(maxsize=4)
def _ids(text: str | None) -> tuple[int, ...]:
    """Parse the ids. Cached, because they rarely change between reads."""
    return tuple(map(int, _split(text)))


def _split(text: str | None) -> list[str]:
    """Split an aggregated string, which is NULL if there are no hosts."""
    return [] if text is None else text.split(",")
