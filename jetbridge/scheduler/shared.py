"""Interns equal values to save memory."""

from __future__ import annotations

from collections.abc import Hashable
from typing import Generic, TypeVar

T = TypeVar("T", bound=Hashable)


class Shared(Generic[T]):
    """An intern pool: returns the first equal value seen, which saves memory and speeds up comparison.

    The pool is cleared when full. That is safe, because interning is only an optimisation.
    """

    def __init__(self, most: int) -> None:
        self._most = most
        self._values: dict[T, T] = {}

    def of(self, value: T) -> T:
        if len(self._values) >= self._most:
            self._values.clear()
        return self._values.setdefault(value, value)
