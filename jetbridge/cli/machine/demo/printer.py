"""Prints the demo's chapters and events."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Sequence

    from jetbridge.model.events import HopEvent


class Printer:
    """Prints the demo: in colour on a terminal, as plain text when piped, and not at all if ``quiet``."""

    def __init__(self, *, quiet: bool) -> None:
        from jetbridge.cli.shared.output import console

        self._quiet = quiet
        self._console = console()
        self._chapters = 0

    def say(self, line: str, style: str = "") -> None:
        if not self._quiet:
            self._console.print(line, style=style or None, markup=False)
            sys.stdout.flush()

    def model(self, name: str, text: str) -> None:
        """Begin the part about one device model."""
        if self._chapters:
            self.say("")
        self._heading(f"== {name}", text)

    def chapter(self, title: str, text: str) -> None:
        self._chapters += 1
        self.say("")
        self._heading(f"{self._chapters}  {title}", text)

    def row(self, label: str, text: str, style: str = "") -> None:
        self.say(f"   {label:<9} {text}", style)

    def xml(self, element: str) -> None:
        for line in element.splitlines():
            self.say(f"   {line}", "cyan")

    def events(self, events: Sequence[HopEvent]) -> None:
        """Print each hop: its time since the first, its kind (``seam``), and its operation (``what``)."""
        if self._quiet:
            return
        from rich.text import Text

        from jetbridge.cli.shared.output import HOP_STYLES

        for event in events:
            line = Text()
            line.append(f"   {(event.at - events[0].at) * 1000:4.0f} ms  ", style="dim")
            line.append(f"{event.seam.value:<9}", style=HOP_STYLES.get(event.seam.value, ""))
            line.append(f"{event.source} -> {event.target}".ljust(29) + " ")
            line.append(event.what, style="bold")
            self._console.print(line)

    def _heading(self, title: str, text: str) -> None:
        if not self._quiet:
            from rich.text import Text

            self._console.print(Text(title, style="bold").append(f"  {text}", style="not bold"))
