"""Paginates queries by limit, marker and sort keys, as the REST APIs require."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any, Literal

import sqlalchemy as sa
from sqlalchemy.engine import Connection, Row
from sqlalchemy.sql import ColumnElement, Select

from jetbridge.errors import Invalid

Direction = Literal["asc", "desc"]

_KEYS_AT_ONCE = 1000
_ROWS_AT_ONCE = 25
"""A row can have megabytes of metadata."""


@dataclass(frozen=True)
class Page:
    """A page of a list.

    ``marker`` is the public id of the previous page's last row. ``sort`` holds (key, direction) pairs, most significant
    first. If it is empty, the list's default order applies.
    """

    limit: int | None = None
    marker: str | int | None = None
    sort: tuple[tuple[str, Direction], ...] = ()


EVERYTHING = Page()


def paged(
    conn: Connection,
    query: Select[Any],
    page: Page,
    *,
    keys: Mapping[str, ColumnElement[Any]],
    default: tuple[tuple[str, Direction], ...],
    unique: sa.Column[Any],
    marker_column: sa.Column[Any],
) -> Select[Any]:
    """Sort ``query`` and limit it to ``page``. ``unique`` breaks ties, so that no row is repeated or skipped.

    Raises ``Invalid`` for an unknown sort key or marker.
    """
    order: list[tuple[ColumnElement[Any], Direction]] = []
    for key, direction in page.sort or default:
        if key not in keys:
            raise Invalid(reason=f"sort key {key!r} is not known; use one of {', '.join(sorted(keys))}")
        order.append((_never_null(keys[key]), direction))
    order.append((unique, order[-1][1] if order else "asc"))
    if page.marker is not None:
        row = conn.execute(sa.select(*(column for column, _ in order)).where(marker_column == page.marker)).first()
        if row is None:
            raise Invalid(reason=f"marker {page.marker!r} could not be found")
        query = query.where(_after(order, tuple(row)))
    query = query.order_by(*(column.asc() if direction == "asc" else column.desc() for column, direction in order))
    return query if page.limit is None else query.limit(page.limit)


def scan(
    conn: Connection,
    query: Select[Any],
    page: Page,
    *,
    keys: Mapping[str, ColumnElement[Any]],
    default: tuple[tuple[str, Direction], ...],
    unique: sa.Column[Any],
) -> Iterator[Row[Any]]:
    """Yield the rows after the page's marker in its order, and load them only as they are taken.

    This is for a list that is filtered further in Python, so the caller applies the limit. The marker is a value of
    ``unique``. Raises ``Invalid`` unless ``query`` selects it.
    """
    only_keys = query.with_only_columns(unique)
    if page.marker is not None and conn.scalar(only_keys.where(unique == page.marker)) is None:
        raise Invalid(f"Invalid marker={page.marker!r}: give the ID of an item in this list.")
    page = replace(page, limit=page.limit or _KEYS_AT_ONCE)
    while True:
        ordered = paged(conn, only_keys, page, keys=keys, default=default, unique=unique, marker_column=unique)
        found = conn.scalars(ordered).all()
        for start in range(0, len(found), _ROWS_AT_ONCE):
            batch = found[start : start + _ROWS_AT_ONCE]
            rows = {getattr(row, unique.name): row for row in conn.execute(query.where(unique.in_(batch)))}
            yield from (rows[key] for key in batch if key in rows)
        if len(found) != page.limit:
            return
        page = replace(page, marker=found[-1], limit=_KEYS_AT_ONCE)


def _after(order: list[tuple[ColumnElement[Any], Direction]], values: tuple[Any, ...]) -> ColumnElement[bool]:
    alternatives = []
    for index, (column, direction) in enumerate(order):
        equal = [earlier_column == values[position] for position, (earlier_column, _) in enumerate(order[:index])]
        past_marker = column > values[index] if direction == "asc" else column < values[index]
        alternatives.append(sa.and_(*equal, past_marker))
    # The redundant bound lets the database start its index scan at the marker.
    first_column, direction = order[0]
    return sa.and_(
        first_column >= values[0] if direction == "asc" else first_column <= values[0], sa.or_(*alternatives)
    )


def _never_null(column: ColumnElement[Any]) -> ColumnElement[Any]:
    """Replace NULL with a lowest value. Databases sort NULL differently, and no comparison with it is true."""
    # created_at is always set, and wrapping it would hide its index.
    if not isinstance(column, sa.Column) or not column.nullable or column.name == "created_at":
        return column
    lowest: Any = ""
    if isinstance(column.type, sa.DateTime):
        lowest = datetime(1970, 1, 1)
    elif isinstance(column.type, sa.Integer | sa.Float):
        lowest = -1
    return sa.func.coalesce(column, sa.literal(lowest, column.type))
