"""Shows the progress of long transfers on stderr: a bar on a terminal, otherwise a line every half minute."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager

_LINE_SECONDS = 30.0


@contextmanager
def bar(title: str, total: int | None, *, in_bytes: bool = False) -> Iterator[Callable[[int], None]]:
    """Yield a function that takes the amount done so far."""
    if sys.stderr.isatty():
        from rich.console import Console
        from rich.progress import DownloadColumn, Progress, TransferSpeedColumn

        sizes = (DownloadColumn(binary_units=True), TransferSpeedColumn()) if in_bytes else ()
        columns = (*Progress.get_default_columns(), *sizes)
        with Progress(*columns, console=Console(stderr=True), transient=True, redirect_stdout=False) as progress:
            task = progress.add_task(title, total=total)
            yield lambda done: progress.update(task, completed=done)
        return
    last = time.monotonic()

    def line(done: int) -> None:
        nonlocal last
        if time.monotonic() - last >= _LINE_SECONDS:
            last = time.monotonic()
            print(f"{title}: {f'{100 * done // total}%' if total else f'{done >> 20} MiB'}", file=sys.stderr)

    yield line


def with_progress(title: str, total: int | None, chunks: Iterable[bytes]) -> Iterator[bytes]:
    done = 0
    with bar(title, total, in_bytes=True) as advance:
        for chunk in chunks:
            yield chunk
            advance(done := done + len(chunk))
