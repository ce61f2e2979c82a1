"""Splits long id lists into batches. SQLite allows 32766 variables per statement."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import Any, TypeVar

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row
from sqlalchemy.sql import Select

T = TypeVar("T")

MAX_IDS = 500


def batches(values: Sequence[T]) -> Iterator[Sequence[T]]:
    return (values[start : start + MAX_IDS] for start in range(0, len(values), MAX_IDS))


def one_of(column: sa.ColumnElement[Any], constants: Iterable[str]) -> sa.ColumnElement[bool]:
    """Like ``column.in_``, for prebuilt queries. With plain values, SQLAlchemy rewrites the SQL at every execution."""
    return column.in_([sa.literal(str(value), column.type) for value in constants])


class FilterableQuery:
    """A prebuilt query that returns all rows, or only those whose ``column`` is among some ids."""

    def __init__(self, query: Select[*tuple[Any, ...]], column: sa.Column[Any]) -> None:
        self._all = query
        self._some = LookupQuery(query, column)

    def rows(self, conn: Connection, ids: Collection[int] | None) -> Sequence[Any]:
        """Return the rows of these ids, in one statement.

        If ``ids`` is None or too long for one statement, all rows are returned and the caller must filter them.
        """
        if ids is None or len(ids) > MAX_IDS:
            return conn.execute(self._all).all()
        return list(self._some.among(conn, list(ids)))


class LookupQuery:
    """A prebuilt query for the rows whose ``column`` is among some values.

    Frequent queries are built once, at import, because SQLAlchemy takes longer to build a statement than to run it.
    """

    def __init__(self, query: Select[*tuple[Any, ...]], column: sa.Column[Any]) -> None:
        self._one = query.where(column == sa.bindparam("wanted"))
        self._many = query.where(column.in_(sa.bindparam("wanted", expanding=True)))

    def among(self, conn: Connection, values: Sequence[str | int]) -> Iterator[Row[Any]]:
        if len(values) == 1:
            yield from conn.execute(self._one, {"wanted": values[0]}).all()
            return
        for batch in batches(values):
            yield from conn.execute(self._many, {"wanted": list(batch)})
