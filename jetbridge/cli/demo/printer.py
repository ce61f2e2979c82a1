"""Prints the demo's chapters and events."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from jetbridge.cli.demo.passthrough import DemoResults
    from jetbridge.model.events import HopEvent


class Printer:
    """Prints the demo: in colour on a terminal, as plain text when piped, and not at all if ``quiet``."""

    def __init__(self, *, quiet: bool) -> None:
        from jetbridge.cli.output import console

        self._quiet = quiet
        self._console = console()
        self._chapters = 0
        self._began: float | None = None

    def say(self, line: str, style: str = "") -> None:
        if not self._quiet:
            self._console.print(line, style=style or None, markup=False)
            sys.stdout.flush()

    def chapter(self, title: str, text: str) -> None:
        self._chapters += 1
        self._began = None
        if not self._quiet:
            from rich.text import Text

            heading = Text(f"{self._chapters}  {title}", style="bold")
            self._console.print(heading.append(f"  {text}", style="not bold") if text else heading)

    def event(self, event: HopEvent) -> None:
        """Print one hop: its time since the chapter's first, its kind (``seam``), and its operation (``what``)."""
        if self._quiet:
            return
        from rich.text import Text

        from jetbridge.cli.output import HOP_STYLES

        self._began = event.at if self._began is None else self._began
        offset_ms = max(0.0, event.at - self._began) * 1000
        duration = f"  {event.seconds * 1000:.0f} ms" if event.seconds is not None else ""
        line = Text()
        line.append(f"  {offset_ms:5.0f} ms  ", style="dim")
        line.append(f"{event.seam.value:<9}", style=HOP_STYLES.get(event.seam.value, ""))
        line.append(f"{event.source} -> {event.target}".ljust(29) + " ")
        line.append(event.what, style="bold")
        line.append(duration, style="dim")
        self._console.print(line)

    def outcome(self, results: DemoResults) -> None:
        assert results.alias is not None
        device = results.device
        wanted = " or ".join(
            ", ".join(f"{key}={value}" for key, value in properties.items()) for properties in results.alias.properties
        )
        node = f", NUMA node {device['numa_node']}" if device["numa_node"] is not None else ""
        for label, text in (
            ("alias", f"{results.alias.name}: {wanted}"),
            ("request", f"{device['request_id']}: fixed before scheduling"),
            ("host", results.host),
            ("device", f"{device['address']} {device['vendor_id']}:{device['product_id']}{node}, {device['status']}"),
            ("XML", f"of {results.domain}, as read back from the hypervisor:"),
        ):
            self.say(f"   {label:<8} {text}")
        for line in results.hostdev.splitlines():
            self.say(f"     {line}", "cyan")
