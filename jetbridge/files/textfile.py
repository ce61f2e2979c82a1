"""Decode the text files that operators write, whichever editor saved them."""

from __future__ import annotations

import codecs
import re
from pathlib import Path

# UTF-32 comes first: its little-endian mark starts with that of UTF-16.
_ENCODINGS = (
    (codecs.BOM_UTF32_LE, "utf-32"),
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
)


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
    """Return the text with LF line ends and no byte-order mark. Without a mark, the encoding is UTF-8.

    ``errors`` is as in ``bytes.decode``. Raises ``NotText``.
    """
    encoding = next((name for mark, name in _ENCODINGS if data.startswith(mark)), "utf-8")
    try:
        text = _normalise(data.decode(encoding, errors))
    except UnicodeDecodeError as error:
        line = _normalise(data[: error.start].decode(encoding, "replace")).count("\n") + 1
        raise NotText(line, f"byte 0x{data[error.start]:02x} is not {encoding.upper()} text") from None
    if errors == "strict" and "\0" in text:
        raise NotText(text.count("\n", 0, text.index("\0")) + 1, "a NUL byte is not UTF-8 text")
    return text


def _normalise(text: str) -> str:
    # Concatenated files have a mark at the start of each part.
    return re.sub("(?m)^\ufeff+", "", re.sub(r"\r+\n|\r", "\n", text))
