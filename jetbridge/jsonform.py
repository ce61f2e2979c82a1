"""Converts dataclasses to and from JSON values with pydantic, which is imported on first use because that is slow."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Annotated, Any, TypeVar

if TYPE_CHECKING:
    from pydantic import TypeAdapter

T = TypeVar("T")


@dataclass(frozen=True)
class StoredAs:
    """An annotation that passes a value through ``convert`` on its way to JSON."""

    convert: Callable[[Any], Any]

    def __get_pydantic_core_schema__(self, source: Any, handler: Any) -> Any:
        from pydantic import PlainSerializer

        return handler.generate_schema(Annotated[source, PlainSerializer(self.convert)])


SortedSet = Annotated[frozenset[T], StoredAs(sorted)]
"""A set that is stored as a sorted list, so that equal values have equal JSON."""


_ADAPTERS: dict[type, TypeAdapter[Any]] = {}


def _adapter(kind: type[T]) -> TypeAdapter[T]:
    if kind not in _ADAPTERS:
        from pydantic import TypeAdapter

        _ADAPTERS[kind] = TypeAdapter(kind)
    return _ADAPTERS[kind]


def to_json(value: object) -> dict[str, Any]:
    found: dict[str, Any] = _adapter(type(value)).dump_python(value, mode="json")
    return found


def from_json(kind: type[T], data: object) -> T:
    """Ignores unknown keys, and uses the default for a missing one. Raises ``ValueError``."""
    return _adapter(kind).validate_python(data)
