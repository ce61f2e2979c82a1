"""A private host with a real libvirtd, in Linux namespaces that have no route out. Needs root.

/etc, /run, /var/lib, /var/log and /var/cache are private. Other paths are shared with this machine.
AppArmor, polkit and cgroups are off.
"""

from __future__ import annotations

import contextlib
import os
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from lab.cache import LAB, LabError

_ENVIRONMENT = ("env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LANG=C.UTF-8", "LIBVIRT_DEFAULT_URI=qemu:///system")


class PrivateHost:
    """``folder`` has the same path inside and outside, and QEMU's user can enter it."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def power_on(self) -> None:
        """Start the host and wait for libvirtd. The network ``default`` is active."""
        log = self.folder / "host.log"
        namespaces = ("--net", "--mount", "--pid", "--uts", "--mount-proc", "--propagation=private", "--kill-child")
        with log.open("a") as errors:
            self._process = subprocess.Popen(
                [*_ENVIRONMENT, "unshare", *namespaces, LAB / "linux/private-host", self.folder],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=errors,
            )
        assert self._process.stdout is not None
        if not self._process.stdout.readline():
            self.power_off()
            raise LabError(f"The private host did not start: {log.read_text()}")
        self._init = int(subprocess.check_output(["pgrep", "--parent", str(self._process.pid)]))

    def power_off(self) -> None:
        """Kill every process of the host at once, like a power cut. Its files stay."""
        if self._process.returncode is None:
            self._process.communicate()

    def path(self, inside: str) -> Path:
        """Return the path by which this process reaches an absolute path of the host."""
        return Path(f"/proc/{self._init}/root{inside}")

    @property
    def uri(self) -> str:
        """The libvirt URI for clients outside the host."""
        return f"qemu+unix:///system?socket={self.path('/run/libvirt/libvirt-sock')}"

    @property
    def network_namespace(self) -> Path:
        return Path(f"/proc/{self._init}/ns/net")

    def command(self, script: str) -> list[str]:
        """Return the arguments that run a shell script inside the host, in ``folder``."""
        enter = ("nsenter", f"--target={self._init}", "--net", "--mount", "--pid", "--uts")
        return [*_ENVIRONMENT, f"HOME={self.folder}", *enter, "bash", "-ec", f"cd; {script}"]

    def run(self, script: str, *, check: bool = True, timeout: float = 600) -> str:
        """Run a shell script inside the host and return its standard output."""
        done = subprocess.run(self.command(script), input="", capture_output=True, text=True, timeout=timeout)
        if check and done.returncode:
            raise LabError(f"{script!r} failed with status {done.returncode}: {done.stdout}{done.stderr}")
        return done.stdout

    def stop_libvirtd(self) -> None:
        self.run("pid=$(cat /run/libvirtd.pid); kill $pid; tail --pid $pid -s 0.1 -f /dev/null")

    def start_libvirtd(self) -> None:
        self.run("libvirtd --daemon; virsh uri")


@contextlib.contextmanager
def private_host() -> Iterator[PrivateHost]:
    """Run a new private host, and remove its processes and files afterwards."""
    if os.geteuid() != 0:
        raise LabError("A private libvirt host needs namespaces and mounts. Run this as root.")
    with tempfile.TemporaryDirectory(prefix="jetbridge-host-") as folder:
        os.chmod(folder, 0o755)
        host = PrivateHost(Path(folder))
        host.power_on()
        try:
            yield host
        finally:
            host.power_off()
