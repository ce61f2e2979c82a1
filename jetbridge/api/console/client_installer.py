"""Installs the Jetbridge client for the current user, and adds only the command ``jetbridge`` to the path.

The service sends this file with a last line that calls ``main`` with its wheel. It runs on a member's computer, so it
uses only the standard library, and syntax that lets an older Python reach the version check.
"""

from __future__ import annotations

import base64
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
import venv
from importlib.util import find_spec
from pathlib import Path

MINIMUM_PYTHON = (3, 11)


def main(wheel_name: str, wheel_base64: str) -> None:
    if sys.version_info < MINIMUM_PYTHON:
        sys.exit(
            f"error: the client needs Python 3.11 or later, and this is {sys.version.split()[0]}.\n"
            "On macOS or Windows, install Python 3.15 from python.org, and run this again in a new terminal.\n"
            "With conda, run `conda create -n jetbridge python=3.15` and `conda activate jetbridge` first."
        )
    environment = Path.home() / ".local/share/jetbridge"
    try:
        if sys.platform == "win32":
            install(environment / "Scripts/python.exe", wheel_name, wheel_base64)
            add_command_on_windows(environment)
        else:
            install(environment / "bin/python", wheel_name, wheel_base64)
            link_command(environment)
    except (OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"error: could not install the client in {environment}: {error}")
    except KeyboardInterrupt:
        sys.exit("error: the installation was interrupted. Run it again")


def install(python: Path, wheel_name: str, wheel_base64: str) -> None:
    """Install the wheel in the environment of ``python``. An existing environment keeps its other packages."""
    environment = python.parents[1]
    print(f"Installing the client in {environment}", flush=True)
    is_new = not environment.exists()
    if is_new:
        create_environment(environment)
    elif not python.exists() or subprocess.run([python, "-I", "-c", "import pip"], capture_output=True).returncode:
        sys.exit(f"error: {environment} is not a working Python environment. Move it away, and run this again")
    with tempfile.TemporaryDirectory() as folder:
        wheel = Path(folder, wheel_name)
        wheel.write_bytes(base64.b64decode(wheel_base64))
        options = ["--quiet", "--disable-pip-version-check", "--no-warn-script-location", "--only-binary=:all:"]
        options.append("--no-compile")  # a client uses few of the modules, and Python compiles those at their first use
        pip_install = [str(python), "-I", "-m", "pip", "install", *options, str(wheel)]
        if subprocess.run(pip_install).returncode:
            sys.exit("error: pip could not install the client's libraries. Check that it reaches its index, and retry")
        if not is_new:  # pip skips a wheel whose version is installed, even if the files differ or are damaged
            subprocess.run([*pip_install, "--force-reinstall", "--no-deps"], check=True)


def create_environment(environment: Path) -> None:
    if not find_spec("ensurepip"):
        sys.exit("error: this Python cannot make an environment. On Debian or Ubuntu, install python3-venv")
    environment.mkdir(parents=True)  # fails if it exists, so only our own folder is removed below
    try:
        venv.create(environment, with_pip=True, symlinks=sys.platform != "win32")
    except BaseException:
        shutil.rmtree(environment, ignore_errors=True)  # the next run would refuse half an environment
        raise


def link_command(environment: Path) -> None:
    """Link only our command. On the path, the environment's own folder would replace the user's python3 and pip."""
    command, link = environment / "bin/jetbridge", Path.home() / ".local/bin/jetbridge"
    if not os.path.lexists(link):
        link.parent.mkdir(parents=True, exist_ok=True)
        link.symlink_to(command)
    elif link.resolve() != command.resolve():
        sys.exit(f"error: {link} is another program. Move it away and run this again, or use {command}")
    print(f"Installed {link}")

    folders = [Path(each) for each in os.get_exec_path()]
    if link.parent not in folders:
        print("Its folder is not on your path. Run this line, and add it to ~/.bashrc, or on macOS to ~/.zshrc:")
        print('  export PATH="$PATH:$HOME/.local/bin"')
    if command.parent in folders:
        print(f"Remove {command.parent} from the path in your shell's profile. It replaces your python3 and pip.")
        openstack = command.with_name("openstack")  # the user may have added it
        if openstack.exists() and not os.path.lexists(link.with_name("openstack")):
            print(
                f"To keep the command openstack, run:\n  {shlex.join(['ln', '-s', str(openstack), str(link.parent)])}"
            )
    elif (first := shutil.which("jetbridge")) and Path(first).resolve() != command.resolve():
        print(f"Another jetbridge comes first on your path: {first}")


if sys.platform == "win32":
    import ctypes
    import winreg

    def add_command_on_windows(environment: Path) -> None:
        """Copy our command to a folder of its own, and add that to the user's path. A link would need privileges."""
        folder = environment / "command"
        folder.mkdir(exist_ok=True)
        command = shutil.copy(environment / "Scripts/jetbridge.exe", folder)
        with winreg.CreateKey(winreg.HKEY_CURRENT_USER, "Environment") as key:
            try:
                path, kind = winreg.QueryValueEx(key, "Path")
            except FileNotFoundError:
                path, kind = "", winreg.REG_EXPAND_SZ
            entries = [each for each in path.split(";") if each]
            if folder not in map(Path, entries):
                winreg.SetValueEx(key, "Path", 0, kind, ";".join([*entries, str(folder)]))
        # Without this message, new terminals would have the old path until the user's next login.
        all_windows, setting_change, skip_hung = 0xFFFF, 0x1A, 2
        ctypes.windll.user32.SendMessageTimeoutW(all_windows, setting_change, 0, "Environment", skip_hung, 1000, None)
        print(f"Installed {command}. Open a new terminal to use it.")
