"""Keeps the two processes running that answer guests: our responder for DNS, and libvirt's dnsmasq for DHCP.

The responder outlasts the process that starts it. Under systemd it is a transient unit, so it needs no unit file, and
none of the capabilities of the unit that starts it.
"""

from __future__ import annotations

import logging
import shutil
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from ipaddress import IPv4Address
from pathlib import Path

from jetbridge import __version__
from jetbridge.errors import HypervisorError
from jetbridge.model.networks.guest_names import responder_address
from jetbridge.model.networks.host_network import BRIDGE, GATEWAY_MAC, LocalNetwork, NetworkProblem, NetworkState
from jetbridge.model.networks.routed import HOST_NETWORK
from jetbridge.virt.routed import bridge, name_table
from jetbridge.virt.routed.commands import run
from jetbridge.virt.routed.lan import Lan

logger = logging.getLogger(__name__)

UNIT = "jetbridge-names.service"
WAIT_SECONDS = 10.0
"""The longest wait for the responder to start or to end."""
RETRY_SECONDS = 30.0
"""The time between two starts of a process that does not come up."""

_UNIT_SETTINGS = (
    "Description=Jetbridge guest names",
    "Restart=on-failure",
    "Before=jetbridge-network.service libvirt-guests.service",  # so it stops after the guests
    # It gives these up once it has its sockets.
    "CapabilityBoundingSet=CAP_NET_BIND_SERVICE CAP_NET_ADMIN CAP_SETUID CAP_SETGID CAP_DAC_READ_SEARCH",
    "NoNewPrivileges=yes",
    "ProtectSystem=strict",
    "ProtectHome=read-only",
    "PrivateDevices=yes",
    "RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6",
)


class Names:
    """Hold the lock of the store, whose folder is given. Methods raise ``HypervisorError`` or ``OSError``."""

    def __init__(self, store_folder: Path) -> None:
        # Under /run, so that a full disk keeps no outdated name in force.
        self._private = Path("/run", store_folder.name)
        self._shared, self._log = self._private / "names", self._private / "names.log"
        self._local: LocalNetwork | None = None
        self._started_at: dict[str, float] = {}  # by the address of a process that has not come up since

    def ensure(self, state: NetworkState, lan: Lan) -> None:
        """Give the responder the state's names, and start it and dnsmasq unless they run. Never waits for libvirt."""
        local, address = state.local, responder_address(state.local.cidr)
        self._private.mkdir(mode=0o700, exist_ok=True)
        self._shared.mkdir(exist_ok=True)
        self._shared.chmod(0o755)
        name_table.write(self._shared, state)
        self._order(local)
        self._local = local
        if lan.is_up(BRIDGE) and not _is_local(address, lan):
            run("ip", "route", "replace", "local", address, "dev", BRIDGE)
        if bridge.is_started() and self._is_start_due(local.gateway):
            logger.warning("Having libvirt start the routed network's dnsmasq, which is not running")
            _start_dnsmasq(local.gateway)
        if self._is_start_due(address):
            self._start_responder(address)
        if not _listens(address):
            raise HypervisorError(f"The responder for guests' names is not running: {self._where_to_look()}")

    def is_down(self) -> bool:
        """Return whether a process has ended since ``ensure``. Cheap, and needs no lock."""
        return self._local is not None and bool(self._stopped(self._local))

    def problems(self, state: NetworkState, lan: Lan) -> list[NetworkProblem]:
        """Change nothing, and send no packet."""
        found, address = self._stopped(state.local), responder_address(state.local.cidr)
        if lan.is_up(BRIDGE) and not _is_local(address, lan):
            cause = f"the local route to the responder at {address} is missing, so guests resolve no name"
            found.append(NetworkProblem("network.names", cause, "see `journalctl -u jetbridge-network`"))
        return found

    def remove(self) -> None:
        """End the responder. Its route goes with the bridge."""
        order, self._local = self._stored_order(), None
        with suppress(FileNotFoundError):
            shutil.rmtree(self._private)
        if order:
            _wait_for_end(order)

    def _stopped(self, local: LocalNetwork) -> list[NetworkProblem]:
        found = []
        if not _listens(responder_address(local.cidr)):
            cause = "the responder for guests' names is not running, so guests resolve no name"
            found.append(NetworkProblem("network.names", cause, self._where_to_look()))
        if bridge.is_started() and not _listens(local.gateway):
            cause = f"dnsmasq does not listen on {local.gateway}, so guests get no address"
            fix = "see `journalctl -t libvirtd -t virtnetworkd -t dnsmasq`"
            found.append(NetworkProblem("network.dnsmasq", cause, fix))
        return found

    def _order(self, local: LocalNetwork) -> None:
        """End a responder of another subnet or release. Only once, because two releases may run here for a while."""
        wanted, stored = f"{local.cidr} {__version__}", self._stored_order()
        if stored is None or (stored != wanted and (self._local is None or self._local.cidr != local.cidr)):
            name_table.publish(self._shared / name_table.ORDER, wanted)
            if stored:
                _wait_for_end(stored)

    def _stored_order(self) -> str | None:
        with suppress(FileNotFoundError):
            return (self._shared / name_table.ORDER).read_text(encoding="utf-8")
        return None

    def _is_start_due(self, address: str) -> bool:
        if _listens(address):
            self._started_at.pop(address, None)
            return False
        now = time.monotonic()
        if address in self._started_at and now - self._started_at[address] < RETRY_SECONDS:
            return False
        self._started_at[address] = now
        return True

    def _start_responder(self, address: str) -> None:
        logger.info("Starting the responder for guests' names")
        command = [sys.executable, "-P", "-m", "jetbridge.virt.routed.responder", str(self._shared)]
        if _has_systemd():
            options = ("--quiet", "--collect", "--no-block", f"--unit={UNIT}")
            settings = (f"--property={each}" for each in _UNIT_SETTINGS)
            # This fails while the unit exists: systemd is restarting it, or has yet to note its end.
            if not _wait(lambda: _listens(address) or self._run("systemd-run", *options, *settings, *command)):
                return
        else:
            self._run("setsid", "--fork", *command)
        if _wait(lambda: _listens(address)):
            del self._started_at[address]

    def _run(self, *command: str) -> bool:
        with self._log.open("w") as log:
            return subprocess.run(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd="/").returncode == 0

    def _where_to_look(self) -> str:
        return f"see `journalctl -u {UNIT}` and {self._log}" if _has_systemd() else f"see {self._log}"


def _start_dnsmasq(gateway: str) -> None:
    """Rewrite the gateway's own reservation. libvirt then starts dnsmasq if that is gone, and touches no guest.

    In the background, because systemd starts libvirtd only once the network's unit is ready.
    """
    entry = f"<host mac='{GATEWAY_MAC}' ip='{gateway}'/>"
    update = ("net-update", HOST_NETWORK, "modify", "ip-dhcp-host", entry, "--live")
    command = ["setsid", "--fork", "timeout", str(RETRY_SECONDS), "virsh", "-q", "-c", "qemu:///system", *update]
    subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, check=False)


def _has_systemd() -> bool:
    """Look for the socket on which systemd accepts root's requests."""
    return Path("/run/systemd/private").is_socket()


def _listens(address: str) -> bool:
    """Return whether a UDP socket is bound to port 53 of exactly this address."""
    bound = f"{int.from_bytes(IPv4Address(address).packed, sys.byteorder):08X}:0035"
    return f": {bound} " in Path("/proc/thread-self/net/udp").read_text()


def _is_local(address: str, lan: Lan) -> bool:
    return any(each.get("type") == "local" and each.get("dst") == address for each in lan.routes)


def _wait_for_end(order: str) -> None:
    address = responder_address(order.split()[0])
    _wait(lambda: not _listens(address))


def _wait(is_done: Callable[[], bool]) -> bool:
    deadline = time.monotonic() + WAIT_SECONDS
    while not is_done():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.1)
    return True
