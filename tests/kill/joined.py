"""A killable cloud whose hosts have joined. At a kill point the link is cut, or the agent or the controller is killed."""

from __future__ import annotations

import enum
import multiprocessing.connection
import threading
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from multiprocessing.connection import Connection

import httpx

from jetbridge.config.fleet import load_fleet
from jetbridge.config.settings import Settings
from jetbridge.hostlink import agent, credentials
from jetbridge.service.fleet_agents import fleet_settings
from jetbridge.service.host_process import HostProcess, credential_path, write_credential
from jetbridge.service.joined import hosts, stability
from jetbridge.service.statedir import make_state_dir
from jetbridge.steps.observer import Moment, no_observer
from jetbridge.virt.connection import LinkLost
from tests.servers.ports import free_port
from tests.system.support.child import FORKS, Death, KillableCloud
from tests.system.support.cloud import DEADLINE, TLS
from tests.system.support.moves import post
from tests.system.support.teams import ADMIN


class Fault(enum.StrEnum):
    LINK = "link_cut"
    AGENT = "agent_killed"
    CONTROLLER = "controller_killed"


def cut(link):
    """Abort the link's connections, without a closing handshake."""
    for connection in (link._websocket, *link.streams):
        link._loop.call_soon_threadsafe(connection.transport.abort)


def reconnect_at_once(assign=setattr):
    """Shorten the pauses between sessions. A test has many faults in a row, and would mostly wait."""
    assign(agent, "RETRY_SECONDS", (0.05, 0.1))
    assign(hosts, "SESSION_SECONDS", 0.0)
    assign(stability, "STABLE_SECONDS", 0.0)


def host_of_this_thread():
    """Return the name of the host whose session runs this thread, or None."""
    name = threading.current_thread().name
    return name.removeprefix("host-") if name.startswith("host-") else None


@dataclass(frozen=True)
class Outage(Death):
    """A fault of the host that runs the step, or with ``of_peer`` of the others. A control-plane step affects all.

    The thread waits at the kill point until the test has set the next one. After a step's work or a call, it then gets
    ``LinkLost``, as if the last reply had been lost. Before a step it continues, and its next host call fails.
    """

    fault: Fault
    fault_pipe: Connection
    of_peer: bool

    def strike(self, service, moment):
        reconnect_at_once()
        own = host_of_this_thread()
        sessions = list(service.joined.sessions.items())
        links = {host: each.link for host, each in sessions if own is None or (host == own) != self.of_peer}
        for link in links.values() if self.fault is Fault.LINK else ():
            cut(link)
        self.fault_pipe.send(list(links))
        self.fault_pipe.send(all(link.ended.wait(DEADLINE) for link in links.values()))
        self.fault_pipe.recv()
        if own in links and moment not in (Moment.BEFORE_RECORD, Moment.RECORDED):
            raise LinkLost


class KillableJoinedCloud(KillableCloud):
    """Each host's agent is a process. ``wait_killed`` waits for the fault, and ``start`` repairs it."""

    def __init__(self, folder, fault, *, of_peer=False):
        super().__init__(folder, Settings(hosts_listen="127.0.0.1", hosts_port=free_port()))
        self.fault, self.hosts, self._fault_active = fault, {}, False
        self._fault_pipe, self._service_pipe = FORKS.Pipe()
        if fault is not Fault.CONTROLLER:
            self.death = Outage(fault, self._service_pipe, of_peer)

    def own_fleet(self):
        return replace(load_fleet(self.fleet_file), hosts=())

    def start(self, observe=no_observer, kill_point=None):
        if self.process is None:
            super().start(observe, kill_point)
            transport = _FailDuringFault(lambda: self._fault_active or self._fault_pipe.poll())
            self.client = httpx.Client(
                base_url=self.client.base_url, headers=self.client.headers, timeout=DEADLINE, transport=transport
            )
        elif kill_point is not None:
            self.arm(kill_point)
        self._resume_service()
        self._start_hosts()

    def reload(self, content):
        self.write_fleet(content)
        self._kill_hosts(list(self.hosts))
        self.until(lambda: not self.ask(_connected_hosts), "the sessions have ended")
        self._start_hosts()

    def kill(self):
        if self.fault is Fault.CONTROLLER:
            super().kill()
        elif not self._fault_active:
            self.ask(partial(_start_outage, self.death))
            self.wait_killed()

    def wait_killed(self):
        if self.fault is Fault.CONTROLLER:
            super().wait_killed()
            return
        assert self._fault_pipe.poll(DEADLINE), f"the kill point was not reached:\n{self.log()[-3000:]}"
        self._fault_active, names = True, self._fault_pipe.recv()
        if self.fault is Fault.AGENT:
            self._kill_hosts(names)
        # Until the service has noticed, it would report the old sessions as connected.
        assert self._fault_pipe.recv(), f"the links have not ended:\n{self.log()[-3000:]}"

    def stop(self):
        try:
            self._resume_service()
            super().stop()
        finally:
            self._kill_hosts(list(self.hosts))

    def _resume_service(self):
        if self._fault_active:
            self._fault_active = False
            self._fault_pipe.send(None)

    def _start_hosts(self):
        fleet = load_fleet(self.fleet_file)
        for name in (host.name for host in fleet.hosts if host.name not in self.hosts):
            arguments = (fleet_settings(Settings(), fleet), self._join_host(name), self.fleet_file)
            self.hosts[name] = FORKS.Process(target=_serve_host, args=arguments, daemon=True)
            self.hosts[name].start()
        with suppress(EOFError, ConnectionError):  # the controller has reached its kill point
            self.until(
                lambda: self._fault_pipe.poll() or self.ask(_connected_hosts) == set(self.hosts),
                "the hosts are connected",
            )
            self.wait_hosts_reported()

    def _join_host(self, name):
        """Return the host's state folder, with its credential."""
        folder = self.folder / name
        if not folder.exists():
            if self.settings.auth_strategy == "http_basic":
                self.client.auth = ADMIN
            token = credentials.JoinToken.decode(post(self, f"/jetbridge/v1/hosts/{name}/token", {})["token"])
            credentials.redeem(token, credential := credentials.new_credential(token))
            make_state_dir(folder)
            write_credential(credential_path(folder, name), credential)
            (folder / "sim").symlink_to(self.state / "sim")  # where the invariants read the hypervisors
        return folder

    def _kill_hosts(self, names):
        for process in filter(None, (self.hosts.pop(name, None) for name in names)):
            process.kill()
            process.join()


class _FailDuringFault(httpx.HTTPTransport):
    """Fails the test's requests during a fault, as a killed service would, so that the test goes on to ``wait_killed``."""

    def __init__(self, fault_active):
        super().__init__(verify=TLS)
        self._fault_active, self._threads = fault_active, ThreadPoolExecutor(4)

    def handle_request(self, request):
        reply = None
        while not self._fault_active():
            reply = reply or self._threads.submit(super().handle_request, request)
            if wait([reply], 0.02).done:
                return reply.result()
        raise httpx.ReadError("the fault has struck")


def _connected_hosts(service):
    return {host for host, each in list(service.joined.sessions.items()) if each.agent and not each.link.ended.is_set()}


def _start_outage(outage, service):
    threading.Thread(target=outage.strike, args=(service, Moment.CHANGED), daemon=True).start()


def _serve_host(settings, state, fleet):
    reconnect_at_once()
    HostProcess(settings, state, fleet).start()
    multiprocessing.connection.wait([multiprocessing.parent_process().sentinel])
