"""Configures log files and formats."""

from __future__ import annotations

import contextlib
import logging
import os
import re
import sys
from io import TextIOWrapper
from itertools import pairwise
from logging.handlers import WatchedFileHandler
from pathlib import Path
from typing import Any

from jetbridge.config.settings import Settings
from jetbridge.service.statedir import owner_only

FORMAT = "%(asctime)s.%(msecs)03d %(process)d %(levelname)s %(shown_name)s %(prefix)s%(message)s"
SHOWN_NAMES = {"uvicorn.error": "uvicorn"}
"""uvicorn logs everything under this name, not only errors."""
DATE_FORMAT = "%Y-%m-%d %H:%M:%S"


class LineFormatter(logging.Formatter):
    """Formats ``TIME PID LEVEL LOGGER [REQUEST-ID] [instance: UUID] MESSAGE``.

    The bracketed parts appear if the record has them: ``extra={"request_id": ..., "server": ...}``.
    """

    def __init__(self) -> None:
        super().__init__(FORMAT, DATE_FORMAT)

    def format(self, record: logging.LogRecord) -> str:
        prefix = ""
        if request_id := getattr(record, "request_id", None):
            prefix += f"[{request_id}] "
        if server := getattr(record, "server", None):
            prefix += f"[instance: {server}] "
        record.prefix = prefix
        record.shown_name = SHOWN_NAMES.get(record.name, record.name)
        record.exc_text = None  # another formatter may have cached an unescaped traceback
        return super().format(record)

    def formatMessage(self, record: logging.LogRecord) -> str:
        # The HTTP server logs the URLs of WebSockets, which hold console tickets.
        return escaped(re.sub(r"(?<=[?&]token=)\w+", "***", super().formatMessage(record)))

    def formatException(self, ei: Any) -> str:
        return "\n".join(f"  {escaped(line)}" for line in super().formatException(ei).split("\n"))


def escaped(text: str) -> str:
    """Escape control characters, so that a user's text cannot forge a log line or control a terminal."""
    return re.sub(r"[\x00-\x08\x0a-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff]", lambda found: ascii(found[0])[1:-1], text)


class LogFile(WatchedFileHandler):
    """Rotates the file by size, and reopens it after another program's rotation.

    A write failure is reported once on the terminal and never stops the work.
    """

    _error_reported = False

    def __init__(self, path: Path, max_mb: int, backups: int) -> None:
        super().__init__(path, encoding="utf-8")
        self._max_bytes = max_mb << 20
        self._backups = backups

    def _open(self) -> TextIOWrapper:
        return TextIOWrapper(
            open(self.baseFilename, "ab", opener=owner_only), encoding=self.encoding, errors=self.errors
        )

    def emit(self, record: logging.LogRecord) -> None:
        try:
            super().emit(record)
            if self.stream is not None and os.fstat(self.stream.fileno()).st_size >= self._max_bytes:
                self._rotate()
        except OSError:  # from reopening or rotating
            self.handleError(record)

    def _rotate(self) -> None:
        """Rename FILE to FILE.1, FILE.1 to FILE.2, and so on. The oldest file is overwritten."""
        names = [self.baseFilename, *(f"{self.baseFilename}.{number + 1}" for number in range(self._backups))]
        for newer, older in reversed(list(pairwise(names))):
            with contextlib.suppress(FileNotFoundError):
                os.replace(newer, older)
        self.reopenIfNeeded()

    def handleError(self, record: logging.LogRecord) -> None:
        if not self._error_reported:
            self._error_reported = True
            print(f"warning: {self.baseFilename} can't be written: {sys.exc_info()[1]}", file=sys.stderr)


def log_to_file(path: Path, level: int = logging.INFO, settings: Settings = Settings()) -> logging.Handler:
    """Append the product's log lines to ``path``. Returns the handler, for ``stop_logging``."""
    path.parent.mkdir(parents=True, exist_ok=True)
    handler = LogFile(path, settings.log_max_mb, settings.log_backups)
    handler.setFormatter(LineFormatter())
    handler.setLevel(level)
    for name in LOGGERS:
        logger = logging.getLogger(name)
        logger.addHandler(handler)
        if logger.getEffectiveLevel() > level or logger.level == logging.NOTSET:
            logger.setLevel(level)
    return handler


def stop_logging(handler: logging.Handler) -> None:
    for name in LOGGERS:
        logging.getLogger(name).removeHandler(handler)
    with contextlib.suppress(OSError):  # a full disk must not prevent the shutdown
        handler.close()


LOGGERS = ("jetbridge", "uvicorn.error", "keystonemiddleware", "opentelemetry")
"""The loggers that write to the log file."""
