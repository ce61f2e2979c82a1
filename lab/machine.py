"""Starts and stops L1, and runs commands in it."""

from __future__ import annotations

import contextlib
import itertools
import json
import os
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from concurrent.futures import Future
from pathlib import Path
from typing import Any

from lab.cache import CACHE, PROJECT, LabError, built, fingerprint
from lab.hardware import KERNEL_OPTIONS, device_options, machine_options
from lab.image import code, environment
from lab.kernel import l1_kernel

SERVICE_PORT = 8774
PLACEMENT_PORT = 8778
"""The ports of the API and Placement in L1. ``Machine.port`` and ``Machine.placement_port`` forward to them."""
START_SECONDS = 900
COMMAND_SECONDS = 600
"""The default command timeout in seconds. Under heavy load, ``virsh create`` can take more than a minute."""
MEMORY_MB = 3072
GRACE_SECONDS = 120
"""Extra seconds to wait for a response under load. L1's agent enforces the command's own timeout."""
RUN = CACHE / "run"


class CommandFailed(LabError):
    pass


class Machine:
    """A running L1, returned by ``start`` or ``attach``."""

    def __init__(self, folder: Path) -> None:
        facts = json.loads((folder / "machine.json").read_text())
        self.folder = folder
        self.pid: int = facts["pid"]
        self.port: int = facts["port"]
        self.placement_port: int = facts["placement_port"]
        self._channel = socket.socket(socket.AF_UNIX)
        self._channel.connect(str(folder / "agent.sock"))
        self._numbers = itertools.count(1)
        self._writing = threading.Lock()
        self._waiting: dict[int, Future[tuple[int, str]]] = {}
        threading.Thread(target=self._read, name="l1-agent", daemon=True).start()

    # --- commands ---

    def run(self, command: str, *, timeout: float = COMMAND_SECONDS, check: bool = True) -> str:
        """Run a shell command in L1 and return its output. With ``check``, a failure raises ``CommandFailed``."""
        code, output = self.attempt(command, timeout=timeout)
        if check and code != 0:
            raise CommandFailed(f"in L1, {command!r} ended with {code}: {output.strip()}")
        return output

    def attempt(self, command: str, *, timeout: float = COMMAND_SECONDS) -> tuple[int, str]:
        """Run a shell command in L1 and return its exit code and output."""
        try:
            return self._send(command, timeout).result(timeout + GRACE_SECONDS)
        except TimeoutError:
            raise LabError(f"L1's agent doesn't answer to {command!r}") from None

    def _send(self, command: str, timeout: float) -> Future[tuple[int, str]]:
        number = next(self._numbers)
        future: Future[tuple[int, str]] = Future()
        self._waiting[number] = future
        line = json.dumps({"id": number, "command": command, "timeout": timeout}).encode() + b"\n"
        with self._writing:
            self._channel.sendall(line)
        return future

    def read(self, path: str) -> str:
        return self.run(f"cat {shlex.quote(path)}").strip()

    def driver(self, address: str) -> str | None:
        """Read from sysfs which driver a PCI function is bound to."""
        code, output = self.attempt(f"readlink /sys/bus/pci/devices/{address}/driver")
        return output.strip().rsplit("/", 1)[-1] if code == 0 else None

    def put(self, path: str, text: str) -> None:
        self.run(f"mkdir -p $(dirname {shlex.quote(path)}) && printf %s {shlex.quote(text)} >{shlex.quote(path)}")

    def monitor(self, command: str, **arguments: object) -> Any:
        """Send a QMP command to L1's QEMU, for example to unplug or plug a device."""
        with contextlib.closing(socket.socket(socket.AF_UNIX)) as channel:
            channel.connect(str(self.folder / "monitor.sock"))
            stream = channel.makefile("rw", encoding="utf-8")
            for request in ({"execute": "qmp_capabilities"}, {"execute": command, "arguments": arguments}):
                stream.write(json.dumps(request) + "\n")
                stream.flush()
                reply = _monitor_reply(stream)
        if "error" in reply:
            raise LabError(f"QEMU refused {command}: {reply['error']['desc']}")
        return reply["return"]

    # --- lifecycle ---

    @property
    def alive(self) -> bool:
        return _alive(self.pid)

    def wait_ready(self, seconds: float) -> None:
        """Wait until L1's agent responds. It starts after libvirt is ready."""
        deadline = time.monotonic() + seconds
        reply = self._send("true", 10)
        while not reply.done():
            if not self.alive:
                raise LabError(f"L1 ended while it started; its console:\n{self.console_tail()}")
            if time.monotonic() > deadline:
                raise LabError(f"L1 wasn't up after {seconds:g} s; its console:\n{self.console_tail()}")
            try:
                reply.result(0.5)
            except TimeoutError:
                continue
            except LabError:  # L1 exited since the last check
                raise LabError(f"L1 ended while it started; its console:\n{self.console_tail()}") from None

    def wait_for_reset(self, seconds: float) -> None:
        """Wait until QEMU reports that L1 has reset itself. Give up when its console has been silent for ``seconds``."""
        console, events = self.folder / "console.log", b""
        with contextlib.closing(socket.socket(socket.AF_UNIX)) as channel:
            channel.settimeout(seconds)
            channel.connect(str(self.folder / "monitor.sock"))
            channel.sendall(b'{"execute": "qmp_capabilities"}\n')
            while not any(json.loads(line).get("event") == "RESET" for line in events.split(b"\n")[:-1]):
                printed = console.stat().st_size
                try:
                    received = channel.recv(65536)
                except TimeoutError:
                    if console.stat().st_size > printed:
                        continue
                    raise LabError(f"L1 hangs in its shutdown; its console:\n{self.console_tail()}") from None
                if not received:
                    raise LabError(f"L1 ended instead of resetting; its console:\n{self.console_tail()}")
                events += received

    def console_tail(self, lines: int = 30) -> str:
        with contextlib.suppress(OSError):
            text = (self.folder / "console.log").read_text(errors="replace")
            errors = (self.folder / "qemu.log").read_text(errors="replace")
            return "\n".join([*text.splitlines()[-lines:], *errors.splitlines()[-lines:]])
        return "(none)"

    def reset(self, *kept: str) -> None:
        """Press L1's reset button. L1 has no disk, so libvirt's definitions and the paths in ``kept`` are carried over."""
        archive = self.run(f"tar -czP /etc/libvirt/qemu/*.xml /etc/mdevctl.d {shlex.join(kept)} | base64 -w 60000")
        self.monitor("set-action", reboot="reset")
        self.monitor("system_reset")
        self.wait_ready(900)
        for line in archive.split():
            self.run(f"echo {line} >>/tmp/kept")
        self.run("base64 -d /tmp/kept | tar -xzP && kill -HUP $(pidof libvirtd)")

    def stop(self) -> None:
        """Stop L1 without a shutdown. It writes only to memory, so there is nothing to save."""
        with contextlib.suppress(OSError):
            self._channel.close()
        _end(self.pid)
        (self.folder / "machine.json").unlink(missing_ok=True)

    def _read(self) -> None:
        with contextlib.suppress(OSError):
            for line in self._channel.makefile("rb"):
                with contextlib.suppress(ValueError):
                    reply = json.loads(line)
                    future = self._waiting.pop(reply["id"], None)
                    if future is not None:
                        future.set_result((reply["code"], reply["output"]))
        for future in tuple(self._waiting.values()):
            if not future.done():
                future.set_exception(LabError("L1 is gone"))


def start(early: str = "") -> Machine:
    """Boot L1 and wait until its libvirt responds. On failure, raise ``LabError`` with the end of its console.

    ``early`` names a module that L1 runs as soon as the project is mounted.
    """
    kernel, image = l1_kernel(), environment()
    shutil.rmtree(RUN, ignore_errors=True)
    RUN.mkdir(parents=True, mode=0o700)
    port, placement_port = free_ports(2)
    python = os.path.realpath(sys.executable)
    command = [
        *("qemu-system-x86_64", "-name", "jetbridge-lab", "-nodefaults", "-no-reboot", "-display", "none"),
        *machine_options(MEMORY_MB),
        *("-kernel", str(kernel.image), "-initrd", str(kernel.initrd)),
        *(
            "-append",
            " ".join((*KERNEL_OPTIONS, f"lab.project={PROJECT}", f"lab.python={python}", f"lab.early={early}")),
        ),
        *("-chardev", f"file,id=console,path={RUN}/console.log", "-serial", "chardev:console"),
        *("-qmp", f"unix:{RUN}/monitor.sock,server=on,wait=off"),
        *_share("root", Path("/")),
        *_share("project", PROJECT),
        *("-device", "virtio-serial-pci", "-chardev", f"socket,id=agent,path={RUN}/agent.sock,server=on,wait=off"),
        *("-device", "virtserialport,chardev=agent,name=lab"),
        *("-netdev", f"user,id=service,{_forward(port, SERVICE_PORT)},{_forward(placement_port, PLACEMENT_PORT)}"),
        *("-device", "virtio-net-pci,netdev=service,romfile="),
        *("-device", "virtio-rng-pci"),
        *_image("environment", image, 0xD),
        *_image("code", code(RUN), 0xE),
        *device_options(RUN),
    ]
    with (RUN / "qemu.log").open("wb") as log:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)
    (RUN / "machine.json").write_text(json.dumps({"pid": process.pid, "port": port, "placement_port": placement_port}))
    try:
        wait_for_socket(RUN / "agent.sock", process)
        machine = Machine(RUN)
        machine.wait_ready(START_SECONDS)
        _keep_capabilities(machine, image)
    except BaseException:
        _end(process.pid)
        (RUN / "machine.json").unlink(missing_ok=True)
        raise
    return machine


def attach() -> Machine | None:
    """Connect to an L1 that is already running. Return None if there is none."""
    try:
        pid = json.loads((RUN / "machine.json").read_text())["pid"]
    except (OSError, ValueError):
        return None
    if not _alive(pid):
        return None
    return Machine(RUN)


def _keep_capabilities(machine: Machine, image: Path) -> None:
    """Cache libvirt's QEMU capabilities for the next L1, because probing them takes as long as a guest's boot."""

    def build(folder: Path) -> None:
        machine.run("virsh -q domcapabilities --virttype qemu --machine q35")
        for path in machine.run("ls /var/cache/libvirt/qemu/capabilities/*.xml").split():
            (folder / Path(path).name).write_text(machine.run(f"cat {shlex.quote(path)}"))

    built("capabilities", fingerprint([], str(image.stat().st_mtime_ns), l1_kernel().version), build)


def _share(tag: str, path: Path) -> Iterator[str]:
    # security_model=none passes owners and modes through without the privilege to change them.
    # multidevs=remap is needed because one shared folder may span several file systems.
    yield from (
        "-virtfs",
        f"local,path={path},mount_tag={tag},security_model=none,readonly=on,multidevs=remap",
    )


def _image(name: str, image: Path, slot: int) -> Iterator[str]:
    """Yield options that map an image copy-on-write into L1's memory, so that L1 reads it without disk I/O.

    L1 sees the images as /dev/pmem0 and /dev/pmem1, in slot order.
    """
    size = image.stat().st_size
    yield from ("-object", f"memory-backend-file,id={name},mem-path={image},size={size},share=off")
    yield from ("-device", f"virtio-pmem-pci,memdev={name},bus=pcie.0,addr={slot:#x}")


def _forward(port: int, port_in_l1: int) -> str:
    return f"hostfwd=tcp:127.0.0.1:{port}-:{port_in_l1}"


def free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as probes:
        found = [probes.enter_context(socket.socket()) for _ in range(count)]
        for probe in found:
            probe.bind(("127.0.0.1", 0))
        return [int(probe.getsockname()[1]) for probe in found]


def wait_for_socket(path: Path, process: subprocess.Popen[bytes]) -> None:
    deadline = time.monotonic() + 30
    while not _is_listening(path):
        if process.poll() is not None or time.monotonic() > deadline:
            raise LabError(f"QEMU didn't start: {path.with_name('qemu.log').read_text(errors='replace').strip()}")
        time.sleep(0.05)


def _is_listening(path: Path) -> bool:
    """The file exists a moment before QEMU listens on it."""
    with socket.socket(socket.AF_UNIX) as probe:
        return probe.connect_ex(str(path)) == 0


def _monitor_reply(stream: Any) -> dict[str, Any]:
    for line in stream:
        message: dict[str, Any] = json.loads(line)
        if "return" in message or "error" in message:
            return message
    raise LabError("QEMU's monitor closed")


def _alive(pid: int) -> bool:
    try:
        name = Path(f"/proc/{pid}/cmdline").read_bytes()
    except OSError:
        return False
    return b"jetbridge-lab" in name


def _end(pid: int) -> None:
    if not _alive(pid):
        return
    with contextlib.suppress(OSError):
        os.kill(pid, signal.SIGKILL)
    with contextlib.suppress(ChildProcessError):
        os.waitpid(pid, 0)
