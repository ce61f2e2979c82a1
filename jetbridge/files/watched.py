"""Keeps a value parsed from a file current while the service runs."""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable
from pathlib import Path
from typing import Generic, TypeVar

from jetbridge.errors import InvalidConfiguration

logger = logging.getLogger(__name__)

T = TypeVar("T")


class WatchedFile(Generic[T]):
    """Parses the file again when it changes. A later invalid version is logged, and the last valid one stays in use.

    The constructor raises the ``InvalidConfiguration`` of ``parse``.
    """

    def __init__(self, path: Path, parse: Callable[[Path], T]) -> None:
        self._path = path
        self._parse = parse
        self._lock = threading.Lock()
        self._loaded_version = self._version()
        self._value = parse(path)

    def current(self) -> T:
        with self._lock:
            if (version := self._version()) != self._loaded_version:
                self._loaded_version = version
                try:
                    self._value = self._parse(self._path)
                    logger.info("Reloaded %s", self._path)
                except InvalidConfiguration as error:
                    logger.error("Could not reload %s; its previous content stays in use: %s", self._path, error)
            return self._value

    def _version(self) -> tuple[int, ...] | None:
        try:
            found = self._path.stat()
        except OSError:
            return None
        return found.st_ino, found.st_size, found.st_ctime_ns
