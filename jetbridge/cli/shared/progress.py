"""Waits for a server's action, and shows its progress."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING

from jetbridge.client.waiting import failure

if TYPE_CHECKING:
    from jetbridge.client.api import Client

POLL_SECONDS = 0.5


def wait_for_action(client: Client, server_id: str, name: str, show: Callable[[int], None]) -> None:
    """Wait until the server's task has ended. Raises ``CliError`` if its latest action of this name failed."""
    while (server := client.servers.details(server_id))["OS-EXT-STS:task_state"] is not None:
        show(server.get("progress", 0))
        time.sleep(POLL_SECONDS)
    history = client.servers.history(server_id)
    if error := failure(next(each for each in history if each["action"] == name)):
        raise error


@contextmanager
def progress_bar(label: str) -> Iterator[Callable[[int], None]]:
    """Print the label. On a terminal, also show a bar that takes a percentage."""
    from rich.console import Console
    from rich.progress import BarColumn, Progress, TaskProgressColumn, TimeElapsedColumn

    print(label, file=sys.stderr)
    columns = BarColumn(), TaskProgressColumn(), TimeElapsedColumn()
    with Progress(*columns, console=Console(stderr=True), transient=True, disable=not sys.stderr.isatty()) as bar:
        task = bar.add_task("")
        yield lambda percent: bar.update(task, completed=percent or None)
