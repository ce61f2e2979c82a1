"""The training guide's command with PyTorch's CPU build, in two namespaces that are guests of two hosts."""

import os
import re
import shlex
import signal
import subprocess
from contextlib import ExitStack, suppress
from pathlib import Path

import pytest

from tests.guest.installed import until
from tests.guest.named_guests import named_site

ROOT = Path(__file__).parents[2]
TORCH = Path(os.environ.get("JETBRIDGE_TEST_TORCH", ROOT / ".venv/torch"))
GUIDE = (ROOT / "docs/how-to/train-on-two-servers.md").read_text()
COMMAND = re.search(r"^ +(torchrun .*)$", GUIDE, re.MULTILINE)[1].replace("=gpu", "=1")
STATIC = "torchrun --nnodes=2 --node-rank={rank} --master-addr=node1 train.py"

pytestmark = [pytest.mark.long_only, pytest.mark.timeout(900)]


def kill(process):
    with suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)


@pytest.mark.parametrize("command", [COMMAND, STATIC], ids=["c10d", "static"])
def test_two_servers_on_two_hosts_train_one_model(command, tmp_path):
    assert (TORCH / "bin/torchrun").exists(), "run `make suite NAME=training`, which installs PyTorch"
    with named_site() as lab, ExitStack() as stack:
        guests = [lab.boot(name, "a", host) for name, host in zip(("node1", "node2"), lab.hosts, strict=True)]
        until(lambda: guests[1].sh("bash -c ': <>/dev/tcp/node1/1' 2>&1 | grep refused || true"), 120)
        jobs = []
        for rank, guest in enumerate(guests):
            options = {"cwd": ROOT / "examples", "stdout": subprocess.PIPE, "text": True, "start_new_session": True}
            environment = {"PATH": f"{TORCH}/bin:/usr/bin", "TMPDIR": str(tmp_path), "OMP_NUM_THREADS": "1"}
            job = guest.call(subprocess.Popen, shlex.split(command.format(rank=rank)), env=environment, **options)
            jobs.append(stack.enter_context(job))
            stack.callback(kill, job)
        for job in jobs:
            assert job.communicate(timeout=600)[0] == "y = 3.00x + 1.00, from 512 samples\n"
            assert job.returncode == 0
