"""Decode the text files that operators write, whichever editor saved them."""

from __future__ import annotations

import io
import re
from pathlib import Path

import webencodings


class NotText(ValueError):
    """A file cannot be decoded. The message starts with the line number."""

    def __init__(self, line: int, cause: str) -> None:
        super().__init__(f"line {line}: {cause}; save the file as UTF-8")
        self.line = line
        self.cause = cause


def read_text(path: Path) -> str:
    """Read a file with ``decode``. Raises ``OSError`` and ``NotText``."""
    return decode(path.read_bytes())


def decode(data: bytes, errors: str = "strict") -> str:
    """Return the text with LF line ends. It is UTF-8, unless a byte-order mark says UTF-16.

    ``errors`` is as in ``bytes.decode``. Raises ``NotText``.
    """
    try:
        text, _ = webencodings.decode(data, "utf-8", errors)
    except UnicodeDecodeError as error:
        cause = f"byte 0x{error.object[error.start]:02x} is not {error.encoding.upper()} text"
        raise NotText(error.object.count(b"\n", 0, error.start) + 1, cause) from None
    text = io.StringIO(text, newline=None).read()
    if errors == "strict" and (stray := re.search("(?m)\0|^\ufeff", text)):
        cause = "a NUL byte is not UTF-8 text" if stray[0] == "\0" else "a second byte-order mark, as in joined files"
        raise NotText(text.count("\n", 0, stray.start()) + 1, cause)
    return text
