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
_TEXTS = {
    "sqlite": sa.select(sa.func.group_concat(_t.id), sa.func.group_concat(_t.generation)).where(_t.deleted == 0),
    "postgresql": sa.select(
        *(sa.func.string_agg(sa.cast(column, sa.Text), ",") for column in (_ordered.id, _ordered.generation))
    ),
}
"""Two texts, of ids and generations in the same order, are read several times sooner than a row for each host. SQLite goes through an index
that is in the order of ids. Not on MariaDB, which cuts such texts (group_concat_max_len)."""

_TALLY = sa.select(sa.func.count(), sa.func.sum(_t.id), sa.func.max(_t.id), sa.func.sum(_t.generation)).where(
    _t.deleted == 0
)
"""One row that tells whether any generation moved, any host came or went: each changes one of the numbers, for generations only grow."""


@dataclass(frozen=True)
class Generations:
    """The generation of every host, ``numbers`` in the order of ``ids``; as texts where the database gives them so. ``sign``: equal to an
    earlier one, all hosts are as they were."""

    ids: tuple[int, ...] = ()
    numbers: Sequence[str] | Sequence[int] = ()
    sign: tuple[Any, ...] = ()

    def moved(self, since: Generations) -> frozenset[int]:
        """The hosts that moved or came since an earlier look."""
        if self.ids == since.ids:
            return frozenset(compress(self.ids, map(ne, self.numbers, since.numbers)))
        known = dict(zip(since.ids, since.numbers, strict=True))
        return frozenset(node for node, number in zip(self.ids, self.numbers, strict=True) if known.get(node) != number)


def look(conn: Connection, since: Generations = Generations()) -> Generations:
    """The generations as they are; ``since`` itself when nothing moved."""
    if conn.dialect.name == "sqlite":  # reads as much for the tally as for the texts
        ids, numbers = sign = tuple(conn.execute(_TEXTS["sqlite"]).one())
        return since if sign == since.sign else Generations(_ids(ids), _split(numbers), sign)
    sign = tuple(conn.execute(_TALLY).one())
    if sign == since.sign:
        return since
    if conn.dialect.name in _TEXTS:
        ids, numbers = conn.execute(_TEXTS[conn.dialect.name]).one()
        return Generations(_ids(ids), _split(numbers), sign)
    rows = conn.execute(_BY_ID).all()
    return Generations(tuple(row.id for row in rows), [row.generation for row in rows], sign)


@lru_cache(maxsize=4)
def _ids(text: str | None) -> tuple[int, ...]:
    """They are the same from look to look, as a rule."""
    return tuple(map(int, _split(text)))


def _split(text: str | None) -> list[str]:
    """Of no hosts at all a database makes no text."""
    return [] if text is None else text.split(",")
