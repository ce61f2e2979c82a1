"""Applies updates to this machine, and restores its state after a boot, a flush or a change of its devices or sysctls."""

from __future__ import annotations

import errno
import hashlib
import logging
import re
import select
import socket
import subprocess
import threading
import time
from collections.abc import Callable, Collection, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import replace
from functools import partial
from pathlib import Path

from jetbridge.errors import HypervisorError, error_text
from jetbridge.model.networks.host_network import (
    BRIDGE,
    TAP_PREFIX,
    FilterRule,
    LocalNetwork,
    NetworkProblem,
    NetworkState,
    NetworkUpdate,
    tap_name,
    updated,
)
from jetbridge.model.networks.network_problems import ProbeStep
from jetbridge.model.networks.refused_destinations import Refusal
from jetbridge.virt.routed import bridge, flows, outbound_problems, probe, refusals, ruleset, uplinks, wireguard
from jetbridge.virt.routed.commands import find, run
from jetbridge.virt.routed.lan import Device, Lan
from jetbridge.virt.routed.names import Names
from jetbridge.virt.routed.path_mtu import PathMtus
from jetbridge.virt.routed.problems import RESTART, find_problems
from jetbridge.virt.routed.ruleset import Ruleset, Surroundings
from jetbridge.virt.routed.store import Store
from jetbridge.virt.routed.validation import require_free, validate

logger = logging.getLogger(__name__)

CHECK_SECONDS, RETRY_SECONDS, PAUSE_SECONDS = 60.0, 3.0, 0.5
"""The time between checks without an event, after a failure, and at least."""
LOOSE_SECONDS = 2.0
"""A tap device that is off the bridge for this long is not one that libvirt is setting up."""
_NETLINK_GROUPS = {
    12: 1 << 6,  # NETLINK_NETFILTER: changes of nftables
    socket.NETLINK_ROUTE: 0x1 | 0x10 | 0x40 | 1 << 23,  # links, and the addresses, routes and sysctls of IPv4
}


class Keeper:
    """Methods raise ``HypervisorError``."""

    def __init__(self, store: Store | None = None) -> None:
        self._store = store or Store()
        self._loaded: tuple[str, Ruleset] | None = None
        self._warnings: dict[str, str] = {}
        self.names = Names(self._store.folder)
        self._watching = threading.Lock()
        self._loose_since: dict[int, float] = {}  # by the index of the tap device
        self._paths, self._is_fit_due = PathMtus(), threading.Event()

    @contextmanager
    def _locked(self) -> Iterator[NetworkState | None]:
        try:
            with self._store.locked():
                yield self._store.load()
        except OSError as error:
            raise HypervisorError(f"Could not set up the routed network: {error}") from error

    @property
    def is_in_use(self) -> bool:
        return self._store.folder.is_dir()

    def public_key(self) -> str | None:
        """Return None until the host has a state."""
        if not self.is_in_use:
            return None
        with self._locked() as state:
            return None if state is None else self._store.public_key()

    def apply(self, update: NetworkUpdate) -> bool:
        """See ``Routing.apply``. Also raises the errors of ``validate``."""
        with self._locked() as before:
            if (state := updated(before, update)) is None:
                return False
            lan, cidr = Lan.read(), state.local.cidr
            validate(update, cidr)
            if before is not None and before.local.cidr == cidr:
                if (local := _with_forgotten_ports(state, before.local, lan)) != state.local:
                    state, update = replace(state, local=local), replace(update, local=local)
            elif update.base is None:
                require_free(cidr, lan.subnets)
                _require_no_guests(before, cidr, lan)
            else:
                return False  # the stored directory belongs to the previous subnet
            try:
                if before is None or (before.version, before.local) != (state.version, state.local):
                    counts = len(state.local.ports), len(state.directory), len(state.peers)
                    logger.info("The routed network has changed: %d ports here, %d in all, %d other hosts", *counts)
                    self._store.save(state, update)
            finally:  # a full disk must not keep a removed rule in force
                try:
                    self._enforce(state, lan, moved=wireguard.moved_peers(before, state))
                finally:  # the next update no longer shows which addresses have changed hands
                    flows.end_outdated(before, state, update)
        return True

    def restore(self) -> None:
        """Make the machine match its stored state, if it has one."""
        if self.is_in_use:
            with self._locked() as state:
                if state is not None:
                    self._enforce(state, Lan.read(), is_repair=True)

    def save_rules(self) -> bool:
        """Store rules that need no process of ours, so without floating IPs or names. Return False without a state."""
        if not self.is_in_use:
            return False
        with self._locked() as state:
            if state is not None:
                alone = replace(_surroundings({}, Lan.read()), has_responder=False)
                self._store.save_rules(ruleset.script(ruleset.render(state, alone, _marker(state, alone))))
            return state is not None

    def fit_tunnel(self) -> None:
        """Fit the tunnel's MTU to the paths. That can take seconds, so it holds no lock."""
        if (state := self._stored()) is not None:
            self._paths.fit(state)

    def _stored(self) -> NetworkState | None:
        if not self.is_in_use:
            return None
        with self._locked() as state:
            return state

    def remove(self) -> None:
        """Remove the tables, routes, WireGuard device and state. No guest may be on the network."""
        with self._locked() as state:
            lan = Lan.read()
            if state is not None:
                bridge.configure(replace(state.local, ports=()), {}, lan)
            wireguard.remove(lan)
            if find("nft"):
                run("nft", "-f", "-", stdin=ruleset.REMOVE)
            self.names.remove()
            self._store.remove()

    def _enforce(self, state: NetworkState, lan: Lan, *, is_repair: bool = False, moved: Collection[str] = ()) -> None:
        floating = _floating_devices(state.local, lan)
        surroundings = _surroundings(floating, lan)
        marker, found = _marker(state, surroundings), _loaded_marker()
        # A process's first update always loads its own rendering, because it may be of a new release.
        if found != marker or not (is_repair or self._loaded):
            self._load(ruleset.render(state, surroundings, marker), marker, found)
            if is_repair:
                logger.warning("Loaded the routed network's rules, which were missing or outdated")
            if found is None and lan.has(BRIDGE):
                _restart_libvirt()
        if bridge.mend(state.local, lan):
            logger.warning("Restored the bridge %s, which was down or without its address", BRIDGE)
            lan = Lan.read()
        bridge.configure(state.local, floating, lan)
        if is_repair:
            self._plug_loose_taps(state.local, lan)
        # Guests also run on a host that cannot connect to the others. `doctor` reports it.
        connect = partial(wireguard.configure, state, self._store.private_key(), lan, moved)
        self._warn_once("connect to the other hosts", connect)
        self._warn_once("serve guests' names", partial(self.names.ensure, state, lan))

    def _plug_loose_taps(self, local: LocalNetwork, lan: Lan) -> None:
        loose = bridge.loose_taps(local, lan) if lan.is_up(BRIDGE) else {}
        now = time.monotonic()
        self._loose_since = {index: self._loose_since.get(index, now) for index in loose.values()}
        if due := [tap for tap, index in loose.items() if now - self._loose_since[index] >= LOOSE_SECONDS]:
            logger.warning("Putting the guests' devices %s back on the bridge", ", ".join(due))
            bridge.plug(due, local.mtu)

    def _load(self, rendered: Ruleset, marker: str, found: str | None) -> None:
        loaded, self._loaded = self._loaded, None
        if loaded is not None and found == loaded[0]:
            with suppress(HypervisorError):  # a flush came in between
                run("nft", "-f", "-", stdin=ruleset.script(rendered, loaded[1]))
                self._loaded = marker, rendered
                return
        run("nft", "-f", "-", stdin=ruleset.script(rendered))
        self._loaded = marker, rendered

    def _warn_once(self, what: str, work: Callable[[], None]) -> bool:
        """Return whether the work succeeded. Log its error unless it is the same as last time."""
        try:
            work()
        except (HypervisorError, OSError) as error:
            if self._warnings.get(what) != (text := error_text(error)):
                logger.error("Could not %s; will retry: %s", what, text)
            self._warnings[what] = text
            return False
        self._warnings.pop(what, None)
        return True

    def start_watching(self) -> None:
        """Call ``restore`` now, and after every change to the machine's firewall or devices until the process ends."""
        if self._watching.acquire(blocking=False):
            self._warn_once("restore the routed network", self.restore)
            threading.Thread(target=self._watch, name="network", daemon=True).start()

    def _watch(self) -> None:
        with ExitStack() as stack:
            while not self.is_in_use:
                time.sleep(RETRY_SECONDS)
            stack.enter_context(self._store.locked("watcher"))  # one process watches, and another takes over
            threading.Thread(target=self._keep_tunnel_fit, name="network-mtu", daemon=True).start()
            events = []
            for protocol, groups in _NETLINK_GROUPS.items():
                events.append(stack.enter_context(socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, protocol)))
                events[-1].bind((0, groups))
            waiting = select.poll()
            for each in events:
                waiting.register(each, select.POLLIN)
            while True:
                for each in events:
                    _drain(each)
                try:
                    is_restored = self._warn_once("restore the routed network", self.restore)
                except Exception:
                    logger.exception("Could not restore the routed network; will retry")
                    is_restored = False
                self._is_fit_due.set()
                time.sleep(PAUSE_SECONDS)
                is_settled = is_restored and not self._loose_since
                deadline = time.monotonic() + (CHECK_SECONDS if is_settled else 0)
                # The end of a process is no event.
                while not waiting.poll(1000 * RETRY_SECONDS):
                    if time.monotonic() >= deadline or self.names.is_down():
                        break

    def _keep_tunnel_fit(self) -> None:
        while self._is_fit_due.wait():
            self._is_fit_due.clear()
            self._warn_once("fit the tunnel's MTU", self.fit_tunnel)
            time.sleep(RETRY_SECONDS)

    def problems(self) -> list[NetworkProblem]:
        if not self.is_in_use:
            return []
        with self._locked() as state:
            if state is None:
                return []
            lan, found = Lan.read(), []
            floating = _floating_devices(state.local, lan)
            if _loaded_marker() != _marker(state, _surroundings(floating, lan)):
                cause = "the routed network's nftables tables are missing or outdated"
                found.append(NetworkProblem("network.rules", cause, RESTART))
            found += self.names.problems(state, lan)
            return [*found, *find_problems(state, lan), *outbound_problems.problems(state.local, floating, lan)]

    def refusals(self) -> list[Refusal]:
        if (state := self._stored()) is None:
            return []
        physical = uplinks.devices(lan := Lan.read())
        return refusals.read(state, physical, uplinks.subnets(lan, physical))

    def probe(self) -> list[ProbeStep]:
        """Updates wait while the scratch ports exist. These are never stored, so the watcher removes them after a kill."""
        if self._stored() is None:
            raise HypervisorError("This host is not on the routed network")
        with self._locked() as state:
            assert state is not None
            if not (lan := Lan.read()).is_up(BRIDGE):
                return [ProbeStep("gateway", False, f"the bridge {BRIDGE} is missing or down")]
            extended, ports = probe.with_scratch_ports(state)
            try:
                self._enforce(extended, lan)
                steps = probe.guest_steps(extended, ports)
            finally:
                self._enforce(state, Lan.read())
        return [*steps, *probe.host_steps(state)]


def _restart_libvirt() -> None:
    """Have libvirt restore its own rules, which the same flush has removed. Until then, it can reserve no address.

    A reload does not create its iptables chains again. Guests keep running during a restart.
    """
    running = [each for each in ("libvirtd", "virtnetworkd", "virtnwfilterd") if Path(f"/run/{each}.pid").exists()]
    if running and (systemctl := find("systemctl")):
        logger.warning("Restarting %s, whose firewall rules were flushed too", " and ".join(running))
        quiet = subprocess.DEVNULL
        subprocess.run([systemctl, "try-restart", "--no-block", *running], stdout=quiet, stderr=quiet, check=False)


def _drain(events: socket.socket) -> None:
    while True:
        try:
            events.recv(65536, socket.MSG_DONTWAIT)
        except OSError as error:
            if error.errno != errno.ENOBUFS:  # events were lost, but the check that follows does not need them
                return


def _require_no_guests(before: NetworkState | None, cidr: str, lan: Lan) -> None:
    """A controller that was set up anew may have chosen another subnet."""
    if before is not None and any(lan.has(tap_name(port.mac)) for port in before.local.ports):
        raise HypervisorError(
            f"This host's running guests are in the subnet {before.local.cidr}, not in {cidr}. Run `jetbridge network"
            f" adopt --subnet {before.local.cidr}`, or stop them"
        )


def _with_forgotten_ports(state: NetworkState, before: LocalNetwork, lan: Lan) -> LocalNetwork:
    """Let a running guest that a restored database has forgotten keep its outbound access, until its address is taken."""
    ports = [port for port in state.local.ports if port.groups != (tap_name(port.mac),)]
    rules = {group: each for group, each in state.local.rules.items() if not group.startswith(TAP_PREFIX)}
    taken = {*(port.mac for port in ports), *(port.address for port in ports)}
    for port in before.ports:
        tap = tap_name(port.mac)
        if taken.isdisjoint((port.mac, port.address)) and port.address not in state.directory and lan.has(tap):
            rules[tap] = tuple(
                filter(_is_way_out, (rule for each in port.groups for rule in before.rules.get(each, ())))
            )
            ports.append(replace(port, groups=(tap,), floating_ip=None))
    return replace(state.local, ports=tuple(ports), rules=rules)


def _is_way_out(rule: FilterRule) -> bool:
    return rule.egress and rule.remote_group is None


def _floating_devices(local: LocalNetwork, lan: Lan) -> dict[str, Device]:
    wanted = (port.floating_ip for port in local.ports if port.floating_ip and port.enabled)
    return {address: device for address in wanted if (device := lan.device_for(address))}


def _surroundings(floating: dict[str, Device], lan: Lan) -> Surroundings:
    devices, physical = {address: device.name for address, device in floating.items()}, uplinks.devices(lan)
    return Surroundings(devices, lan.private_bridges, physical, uplinks.subnets(lan, physical))


def _marker(state: NetworkState, surroundings: Surroundings) -> str:
    return hashlib.sha256(repr((state.version, state.local, surroundings)).encode()).hexdigest()[:32]


def _loaded_marker() -> str | None:
    """Return the marker that both tables have, if they are there."""
    with suppress(HypervisorError):
        listed = (run("nft", f"list chain {table} {ruleset.MARKER_CHAIN}") for table in ruleset.TABLES)
        first, second = (re.findall(r'comment "(\w+)"', text) for text in listed)
        return str(first[0]) if first and first == second else None
    return None
