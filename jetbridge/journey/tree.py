"""Arranges a request's spans as a tree."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from jetbridge.model.span import Span


@dataclass(frozen=True)
class Step:
    """A span and its depth in the tree. Depth 0 means that it has no known parent."""

    depth: int
    span: Span


def steps(spans: Sequence[Span], server: str | None = None) -> tuple[Step, ...]:
    """Order spans depth first, by start time. With ``server``, omit spans that concern only other servers."""
    known = {span.span_id for span in spans}
    children: dict[str | None, list[Span]] = {}
    for span in sorted(spans, key=lambda span: span.started_at):
        parent = span.parent_id if span.parent_id in known else None  # the children of a lost span become roots
        children.setdefault(parent, []).append(span)

    def is_relevant(span: Span) -> bool:
        return (
            server is None
            or span.server in (None, server)
            or "servers" in span.essentials  # an attribute of spans that concern several servers
            or any(is_relevant(child) for child in children.get(span.span_id, ()))
        )

    def walk(parent: str | None, depth: int) -> Iterator[Step]:
        for span in children.get(parent, ()):
            if is_relevant(span):
                yield Step(depth, span)
                yield from walk(span.span_id, depth + 1)

    return tuple(walk(None, 0))
