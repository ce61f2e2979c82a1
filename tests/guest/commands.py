"""Runs `jetbridge`, and the tutorial's commands, against real libvirt."""

import json
import subprocess
import sys
from dataclasses import replace
from pathlib import Path

from lab.cache import PROJECT
from tests.system.support.transcript import check_command, commands_of

JETBRIDGE = Path(sys.executable).with_name("jetbridge")


def jetbridge(cloud, words, fails=False):
    """Run the command on the cloud's host, whose libvirt it may read."""
    done = subprocess.run([JETBRIDGE, *words, "--url", cloud.url], capture_output=True, text=True)
    assert bool(done.returncode) == fails, done.stderr + cloud.log()[-3000:]
    return done.stderr if fails or "--json" not in words else json.loads(done.stdout)


TUTORIAL = commands_of(PROJECT / "docs/tutorials/gpu-machine.md", "console machine")
CLOUD_INIT_DONE = "finished at"


def follow(machine, first, end=None, options=""):
    """Run the tutorial from the command that starts with ``first`` up to the one that starts with ``end``.

    ``options`` are added to each command.
    """

    def position(text):
        return text and next(index for index, command in enumerate(TUTORIAL) if command.text.startswith(text))

    for command in TUTORIAL[position(first) : position(end)]:
        check_command(replace(command, text=f"{command.text} {options}"), machine.shell)
