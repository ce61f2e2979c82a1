"""Divides the API's capacity for long requests among projects, so that one project cannot use it up."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager

from jetbridge.errors import ProjectShareUsed


class SharedCapacity:
    """Gives a project another place only while it holds fewer than are free. Use it only on the event loop.

    So one project gets half of ``total``, a second one half of the rest, and so on.
    """

    def __init__(self, objects: str, total: int) -> None:
        self._objects, self._total = objects, total
        self._held: Counter[str] = Counter()

    @contextmanager
    def held(self, project: str) -> Iterator[None]:
        """Raises ``ProjectShareUsed``. A project's first place is never refused: callers enforce a hard total."""
        count = self._held[project]
        if count and count >= self._total - self._held.total():
            raise ProjectShareUsed(count=count, objects=self._objects)
        self._held[project] += 1
        try:
            yield
        finally:
            self._held -= Counter([project])
