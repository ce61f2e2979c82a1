"""Parse an ini file with oslo.config's parser, and keep the line number of each option."""

from __future__ import annotations

import fnmatch
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from oslo_config import iniparser

from jetbridge.config.named_sections import section_name
from jetbridge.files.textfile import NotText, read_text
from jetbridge.findings import ERROR, Finding

OUR_FILES = "jetbridge*.conf"


def is_ours(path: Path) -> bool:
    """Tell a Jetbridge configuration file from another system's, such as nova.conf."""
    return fnmatch.fnmatch(path.name, OUR_FILES)


@dataclass(frozen=True)
class Entry:
    """One assignment. ``section`` and ``name`` are normalised; ``spelling`` has both as they are written."""

    path: Path
    line: int
    section: str
    name: str
    value: str = field(repr=False)
    spelling: tuple[str, str]

    @property
    def location(self) -> str:
        return f"{self.path}:{self.line}"

    @property
    def label(self) -> str:
        return f"[{self.section}]{self.name}"


def read_entries(path: Path) -> list[Entry] | Finding:
    """Return the assignments in file order, or the reason why the file cannot be parsed."""
    parser = _Parser(path)
    try:
        parser.parse(parser.track(read_text(path)))
    except FileNotFoundError:
        return Finding("config.unreadable", ERROR, str(path), "the file does not exist", "correct the path")
    except OSError as error:
        cause = f"can't be read: {error.strerror}"
        return Finding("config.unreadable", ERROR, str(path), cause, "check the path and its permissions")
    except NotText as error:
        return Finding("config.unreadable", ERROR, f"{path}:{error.line}", error.cause, "save the file as UTF-8")
    except iniparser.ParseError as error:
        # The rest of the line may be a password.
        start = re.split(r"[\s=:]", error.line.strip())[0][:40]
        cause = error.msg if error.line[:1].isspace() else f"{error.msg}: {start!r}"
        fix = "write [section] and option = value, and indent only continuation lines"
        return Finding("config.syntax", ERROR, f"{path}:{error.lineno}", cause, fix)
    return parser.entries


class _Parser(iniparser.BaseParser):
    def __init__(self, path: Path) -> None:
        self.entries: list[Entry] = []
        self._path = path
        self._section: str | None = None
        self._start = 0

    def track(self, text: str) -> Iterator[str]:
        """Yield the lines. The base class reports an assignment only after it ends, so remember where it started."""
        for number, line in enumerate(text.split("\n"), start=1):
            yield line
            if line[:1].strip():
                self._start = number

    def new_section(self, section: str) -> None:
        self._section = section

    def assignment(self, key: str, value: list[str]) -> None:
        if self._section is None:
            raise iniparser.ParseError("Section must be started before assignment", self._start, key)
        section, name = section_name(self._section), key.replace("-", "_")
        self.entries.append(Entry(self._path, self._start, section, name, "\n".join(value), (self._section, key)))
