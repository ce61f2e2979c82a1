"""Splits long id lists into batches. SQLite allows 32766 variables per statement."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import Any, TypeVar

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row
from sqlalchemy.sql import Select

T = TypeVar("T")

MOST = 500


def batches(values: Sequence[T]) -> Iterator[Sequence[T]]:
    return (values[start : start + MOST] for start in range(0, len(values), MOST))


class Narrowed:
    """The rows of ``query``, all or those with ``column`` among some ids. Made once, as ``Rows`` is."""

    def __init__(self, query: Select[Any], column: sa.Column[Any]) -> None:
        self._all = query
        self._some = query.where(column.in_(sa.bindparam("wanted", expanding=True)))

    def rows(self, conn: Connection, ids: Collection[int] | None) -> Sequence[Any]:
        """Those of the ids; None: all. A list too long for one statement does not narrow: the caller, who wants one statement, gets all
        rows and picks."""
        if ids is None or len(ids) > MOST:
            return conn.execute(self._all).all()
        return conn.execute(self._some, {"wanted": list(ids)}).all()


class Rows:
    """The rows of ``query`` whose ``column`` is among some values. Made once for what is asked often, as the statements at the head of the
    other modules here are: SQLAlchemy takes longer to build a statement than to run it."""

    def __init__(self, query: Select[Any], column: sa.Column[Any]) -> None:
        self._one = query.where(column == sa.bindparam("wanted"))
        self._many = query.where(column.in_(sa.bindparam("wanted", expanding=True)))

    def among(self, conn: Connection, values: Sequence[str]) -> Iterator[Row[Any]]:
        if len(values) == 1:
            yield from conn.execute(self._one, {"wanted": values[0]})
            return
        for batch in batches(values):
            yield from conn.execute(self._many, {"wanted": list(batch)})
