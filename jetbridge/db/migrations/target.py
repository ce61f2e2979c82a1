"""The part of ``Database`` that migrations use."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager
from typing import Protocol, TypeVar

from sqlalchemy.engine import Connection

T = TypeVar("T")


class MigrationTarget(Protocol):
    @property
    def kind(self) -> str: ...

    @property
    def shown_url(self) -> str: ...

    def read_once(self) -> AbstractContextManager[Connection]: ...

    def change_schema(self, fn: Callable[[Connection], T]) -> T: ...

    def use_wal(self) -> None: ...
