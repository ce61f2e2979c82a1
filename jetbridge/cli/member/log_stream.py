"""Turns a job's log, which arrives in arbitrary pieces, into safe text for a terminal or a file. Pure."""

from __future__ import annotations

import codecs
import re

from jetbridge.model.jobs.job_report import log_text

MAX_LINE = 64 * 1024
"""A longer line is broken, so that a program that prints no newline cannot fill the memory."""
GAP = "[...]\n"
_ANCHOR = 1000
_CURSOR_UP = "\x1b[A"  # tqdm draws nested bars with it
_BREAKS = re.compile(f"(\r|{re.escape(_CURSOR_UP)})")
_UNFINISHED_ESCAPE = re.compile(r"\x1b(?:\[[0-?]{0,64}[ -/]{0,8}|\][^\x07\x1b\n]{0,2048}\x1b?)?\Z")


class LogStream:
    """On a terminal, progress bars move. Elsewhere only whole lines are printed, each with its bar's last state."""

    def __init__(self, *, is_terminal: bool) -> None:
        self._is_terminal = is_terminal
        self._decoder = codecs.getincrementaldecoder("utf-8")(errors="replace")
        self._held = ""  # the beginning of an escape sequence
        self._line = ""
        self._recent = ""  # the end of the whole lines, as the service would store them

    def feed(self, data: bytes) -> str:
        """Return the text to print for the log's next bytes."""
        text, self._held = self._held + self._decoder.decode(data), ""
        if unfinished := _UNFINISHED_ESCAPE.search(text):
            text, self._held = text[: unfinished.start()], unfinished[0]
        lines = self._whole_lines(text)
        self._recent = (self._recent + lines)[-_ANCHOR:]
        if not self._is_terminal:
            return lines
        return "".join(each if _BREAKS.fullmatch(each) else _cleaned(each) for each in _BREAKS.split(text))

    def _whole_lines(self, text: str) -> str:
        whole, newline, line = (self._line + text).rpartition("\n")
        self._line = line[max(line.rstrip("\r").rfind("\r"), 0) :]
        if len(self._line) > MAX_LINE:
            return _cleaned(whole + newline + self._take_line() + "\n")
        return _cleaned(whole + newline)

    def _take_line(self) -> str:
        line, self._line = self._line, ""
        return line

    def end(self) -> str:
        """Return the text that ends an unfinished last line."""
        if not (line := _cleaned(self._take_line())):
            return ""
        return "\n" if self._is_terminal else f"{line}\n"

    def rest(self, stored: str) -> str:
        """Return what is missing from a stream that was cut off, given the end of the log that the service has."""
        position = stored.find(self._recent)
        text = GAP + stored if position < 0 else stored[position + len(self._recent) :]
        if not text:
            return self.end()
        redraw = "\r" if self._is_terminal and self._line else ""
        return redraw + text.removesuffix("\n") + "\n"


def _cleaned(text: str) -> str:
    return log_text(text.encode())
