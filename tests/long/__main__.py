"""Runs the simulated team for one seed.

The same seed and count give the same run, down to the order of the threads.
"""

import argparse
import os
import sys
import tempfile
from pathlib import Path

from tests import simulation
from tests.long.planted import FAULTS

MIN_OPERATIONS = 2
"""Every run ends with two operations that check the cloud and empty it."""


def parse_arguments() -> argparse.Namespace:
    """Return the checked arguments, with a seed and an existing empty folder."""
    faults = [f"{name} ({fault.seed})" for name, fault in FAULTS.items()]
    parser = argparse.ArgumentParser(
        prog="python -m tests.long",
        description=__doc__,
        epilog="\n  ".join(["faults, each with a seed that finds it:", *faults]),
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("--seed", type=int, help="chooses the site and the operations; required without --plant")
    parser.add_argument("--operations", type=int, default=1000, help="how many (default: 1000)")
    parser.add_argument(
        "--situation", metavar="NAME", help="play only this one of situations.py, even if it is switched off"
    )
    parser.add_argument(
        "--plant",
        choices=FAULTS,
        metavar="FAULT",
        help="run with one of the faults below, which the team should find; no file changes",
    )
    parser.add_argument(
        "--folder",
        type=Path,
        help="an empty folder for the state, the report and the trace (default: a new temporary one, which is kept)",
    )
    arguments = parser.parse_args()
    if arguments.seed is None:
        if not arguments.plant:
            parser.error("--seed is required without --plant")
        arguments.seed = FAULTS[arguments.plant].seed
        arguments.situation = arguments.situation or FAULTS[arguments.plant].situation
    if arguments.operations < MIN_OPERATIONS:
        parser.error(f"--operations {arguments.operations} is too few. Give at least {MIN_OPERATIONS}")
    folder = arguments.folder = (arguments.folder or Path(tempfile.mkdtemp(prefix="team-"))).resolve()
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        parser.error(f"--folder {folder} cannot be created: {error.strerror}")
    if any(folder.iterdir()):
        parser.error(f"--folder {folder} is not empty")
    return arguments


def flags_to_repeat(arguments: argparse.Namespace) -> list[str]:
    """Return the flags that decide the run. The folder is not one of them, and is no longer empty afterwards."""
    values = {name: value for name, value in vars(arguments).items() if name != "folder" and value is not None}
    return [f"--{name}={value}" for name, value in values.items()]


def main() -> int:
    if os.environ.get("PYTHONHASHSEED") != "0":  # it decides the order of sets
        os.execve(sys.executable, sys.orig_argv, {**os.environ, "PYTHONHASHSEED": "0"})
    arguments = parse_arguments()
    simulation.install(arguments.seed)
    if arguments.plant:
        FAULTS[arguments.plant].plant()
    from tests.long.run import run

    code = run(arguments.folder, arguments.seed, arguments.operations, arguments.situation)
    if code == 1:
        print("repeat: .venv/bin/python -m tests.long", *flags_to_repeat(arguments))
    return code


if __name__ == "__main__":
    code = main()
    sys.stdout.flush()
    os._exit(code)  # the service's threads never end
