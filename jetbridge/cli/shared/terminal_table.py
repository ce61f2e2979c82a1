"""Fits a table to a terminal's width without breaking a word. Pure.

The first of these that fits is taken: one line for each row, without some optional columns; cells that wrap at spaces;
and a block of lines for each row.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from itertools import zip_longest
from typing import NamedTuple

from rich.cells import cell_len

GAP = 2
ROW_LINES = (1, 2, 4)
"""The heights of a row that are tried in turn. Blocks are easier to read than taller rows."""
EMPTY = "-"
TYPED = frozenset(
    {"NAME", "SERVER", "VOLUME", "FLAVOR", "SHARE", "OWNER", "USER", "PROJECT", "CHOOSE WITH", "MOUNTED AT"}
)
"""The columns whose values go into commands. They stay on one line, even if they have spaces."""


class Piece(NamedTuple):
    """Text on a line. ``value`` is the whole cell that it belongs to, or None for a heading or a rule."""

    text: str
    value: str | None


Line = list[Piece]


class Layout(NamedTuple):
    lines: list[Line]
    left_out: list[str]
    """The dropped columns that have values."""


class _Column(NamedTuple):
    heading: str
    cells: Sequence[str]

    @property
    def is_empty(self) -> bool:
        return all(each == EMPTY for each in self.cells)

    @property
    def full_width(self) -> int:
        return max(map(cell_len, (self.heading, *self.cells)))

    def wrap(self, text: str, width: int) -> list[str]:
        return [text] if self.heading.upper() in TYPED else _wrap(text, width)

    def least_width(self, row_lines: int) -> int:
        """Return the width at which no cell needs more lines than these. The heading may have any number."""
        cells = set(self.cells)

        def is_enough(width: int) -> bool:
            wrapped = (self.wrap(each, width) for each in cells)
            return all(len(lines) <= row_lines and max(map(cell_len, lines)) <= width for lines in wrapped)

        longest_word = max(map(cell_len, self.heading.split()), default=0)
        return bisect_left(range(self.full_width), True, lo=longest_word, key=is_enough)


def lay_out(headings: Sequence[str], rows: Sequence[Sequence[str]], width: int, optional: Sequence[str] = ()) -> Layout:
    """``optional`` are the headings of the columns that may be dropped, the least useful first."""
    columns = [_Column(heading, cells) for heading, *cells in zip(headings, *rows, strict=True)]
    for row_lines in ROW_LINES:
        least = [each.least_width(row_lines) for each in columns]
        if kept := _choose(columns, least, width, optional):
            shown = [columns[index] for index in kept]
            widths = _share(shown, [least[index] for index in kept], width)
            left_out = [each.heading for index, each in enumerate(columns) if index not in kept and not each.is_empty]
            return Layout(list(_table(shown, widths)), left_out)
    return Layout(list(_blocks(columns, width)), [])


def _choose(columns: Sequence[_Column], least: Sequence[int], width: int, optional: Sequence[str]) -> list[int]:
    """Return the indexes of the columns that fit, or none if the needed ones do not."""
    usefulness = _usefulness(columns, optional)
    kept = [index for index in range(len(columns)) if index not in usefulness]
    if _total([least[index] for index in kept]) > width:
        return []
    for candidate in sorted(usefulness, key=usefulness.__getitem__, reverse=True):
        if _total([least[index] for index in (*kept, candidate)]) <= width:
            kept.append(candidate)
    return sorted(kept)


def _usefulness(columns: Sequence[_Column], optional: Sequence[str]) -> dict[int, int]:
    """Rank the columns that may be dropped, by index. One without values is the least useful."""
    ranks = {index: optional.index(each.heading) for index, each in enumerate(columns) if each.heading in optional}
    return ranks | {index: -1 for index, each in enumerate(columns) if each.is_empty and index > 0}


def _share(columns: Sequence[_Column], least: Sequence[int], width: int) -> list[int]:
    """Narrow the widest columns that can wrap, until all fit."""
    widths = [min(each.full_width, width) for each in columns]
    while _total(widths) > width:
        widest = max((index for index, each in enumerate(widths) if each > least[index]), key=widths.__getitem__)
        widths[widest] -= 1
    return widths


def _total(widths: Sequence[int]) -> int:
    return sum(widths) + GAP * (len(widths) - 1)


def _table(columns: Sequence[_Column], widths: Sequence[int]) -> Iterator[Line]:
    sized = list(zip(columns, widths, strict=True))
    headings = [_wrap(column.heading, width) for column, width in sized]
    yield from _row(headings, [None] * len(columns), widths)
    yield [Piece("─" * _total(widths), None)]
    for values in zip(*(each.cells for each in columns), strict=True):
        wrapped = [column.wrap(value, width) for (column, width), value in zip(sized, values, strict=True)]
        yield from _row(wrapped, values, widths)


def _row(wrapped: Sequence[Sequence[str]], values: Sequence[str | None], widths: Sequence[int]) -> Iterator[Line]:
    for texts in zip_longest(*wrapped, fillvalue=""):
        cells = zip(texts, values, widths, strict=True)
        yield [Piece(_padded(text, width + GAP), value) for text, value, width in cells]


def _blocks(columns: Sequence[_Column], width: int) -> Iterator[Line]:
    """A value that is wider than the terminal is left to it, so that it can be copied in one piece."""
    indent = max(cell_len(each.heading) for each in columns) + GAP
    for index, values in enumerate(zip(*(each.cells for each in columns), strict=True)):
        if index:
            yield []
        for column, value in zip(columns, values, strict=True):
            texts = [] if value == EMPTY else column.wrap(value, width - indent)
            for label, text in zip_longest([column.heading] if texts else [], texts, fillvalue=""):
                yield [Piece(_padded(label, indent), None), Piece(text, value)]


def _padded(text: str, width: int) -> str:
    return text + " " * (width - cell_len(text))


def _wrap(text: str, width: int) -> list[str]:
    """Break only at spaces. ``textwrap`` would count a wide character as one column."""
    if cell_len(text) <= width:
        return [text]
    lines: list[str] = []
    for word in filter(None, text.split(" ")):
        if lines and cell_len(lines[-1]) + 1 + cell_len(word) <= width:
            lines[-1] += f" {word}"
        else:
            lines.append(word)
    return lines or [""]
