"""Profiles the thread that holds a running service's GIL.

py-spy samples from outside. An in-process sampler runs only when the GIL is released, so it overstates I/O.
"""

from __future__ import annotations

import re
import signal
import subprocess
import sysconfig
import tempfile
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

SAMPLES_PER_SECOND = 200
MAX_ROWS = 40
_WORD = r"[^;()\x00-\x1f\x7f-\uffff]+"
STACK = re.compile(rf"({_WORD} \({_WORD}:\d+\);?)+ \d+")


@contextmanager
def profiled(pid: int, file: Path) -> Iterator[None]:
    """Profile a process during the block, and write each function's own and cumulative share of samples to ``file``.

    Requires root, or kernel.yama.ptrace_scope = 0.
    """
    with tempfile.TemporaryDirectory() as folder:
        stacks = Path(folder) / "stacks"
        command = [
            str(Path(sysconfig.get_path("scripts")) / "py-spy"),
            "record",
            "--pid",
            str(pid),
            "--gil",
            "--nonblocking",
        ]
        command += ["--rate", str(SAMPLES_PER_SECOND), "--format", "raw", "--output", str(stacks)]
        sampler = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
        try:
            yield
        finally:
            sampler.send_signal(signal.SIGINT)
            _, output = sampler.communicate(timeout=60)
        if not stacks.exists():
            raise SystemExit(f"py-spy has no profile: {output.strip()}")
        file.write_text(summary(stacks.read_text(errors="replace").split("\n")))


def summary(stacks: Iterable[str]) -> str:
    """Summarise py-spy's raw lines: frames separated by ``;``, outermost first, then a count.

    py-spy does not pause the service, so some lines are garbled. They are skipped.
    """
    own, with_callees = Counter[str](), Counter[str]()
    for line in filter(STACK.fullmatch, stacks):
        stack, _, count = line.rpartition(" ")
        names = [frame.rpartition(":")[0] + ")" for frame in stack.split(";")]  # drop the line number
        own[names[-1]] += int(count)
        for name in set(names):
            with_callees[name] += int(count)
    total = max(own.total(), 1)
    lines = [f"{own.total()} samples", "", "own %  function"]
    lines += [f"{100 * count / total:5.1f}  {name}" for name, count in own.most_common(MAX_ROWS)]
    lines += ["", "with callees %  function of ours"]
    ours = [(name, count) for name, count in with_callees.most_common() if "(jetbridge/" in name]
    lines += [f"{100 * count / total:5.1f}  {name}" for name, count in ours[:MAX_ROWS]]
    return "\n".join(lines) + "\n"
