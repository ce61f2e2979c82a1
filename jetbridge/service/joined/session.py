"""One session of a joined host. Like an agent process, it has its own owner name, threads and recovery."""

from __future__ import annotations

import logging
import threading
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import partial
from typing import Any

from jetbridge import __version__
from jetbridge.compute.agent import ComputeAgent
from jetbridge.config import sides
from jetbridge.config.settings import Settings
from jetbridge.db import host_credentials, services
from jetbridge.errors import JetbridgeError, NotSupported, error_text
from jetbridge.hostlink import wire
from jetbridge.hostlink.files import FilesProxy
from jetbridge.hostlink.link import Link
from jetbridge.hostlink.proxies import ConnectionProxy, Proxy
from jetbridge.hostlink.wire import Message
from jetbridge.image.files import ImageStore
from jetbridge.service.agents import AgentResources, Agents, HostParts
from jetbridge.service.fleet_agents import check_host_options
from jetbridge.service.joined.bus import MAX_CALLERS, SessionBus
from jetbridge.service.joined.images import JoinedImages
from jetbridge.service.joined.lane import BoundedExecutor
from jetbridge.service.liveness import dead_owners, new_owner, refuse_served
from jetbridge.virt.connection import LinkLost

logger = logging.getLogger(__name__)


class Session:
    """``shared`` has the process's resources. Its pools and owner name are replaced with the session's."""

    def __init__(self, link: Link, shared: AgentResources, settings: Settings, images: ImageStore) -> None:
        self.link, self.owner = link, new_owner()
        self.agent: ComputeAgent | None = None
        self._registered: ComputeAgent | None = None
        self.finished = threading.Event()
        self._settings, self._images = settings, images
        name, limits = f"host-{link.host}", (settings.workers, settings.workers, MAX_CALLERS)
        work, cleanings, calls = (BoundedExecutor(limit, name) for limit in limits)
        reports = BoundedExecutor(1, name, parent=shared.reporting)  # a report never calls the host
        self._executors = (work, cleanings, calls, reports)
        self._resources = replace(
            shared,
            bus=SessionBus(shared.bus, link.host, work, calls),
            executor=work,
            cleaning=cleanings,
            reporting=reports,
            ticker=shared.ticker.with_submit(work.submit),
            owner=self.owner,
            dead_owners=partial(dead_owners, shared.database, self.owner, settings.service_down_time),
            stopping=link.ended,
            lock_hosts=self._refuse_served,
        )
        self._agents = Agents(self._resources)

    def register(self) -> None:
        """Check the host's options and take over its service, or end the link with the reason.

        This is much quicker than ``start``. It keeps the host's heartbeat going while many other hosts start first.
        """
        with self._closing_link_on_error():
            agent = self._agent()
            self._agents.register([self.link.host])
            self._registered = agent

    def start(self) -> None:
        """Start the agent of a registered host, or end the link with the reason."""
        link = self.link
        if self._registered is None or link.ended.is_set():
            return
        with self._closing_link_on_error():
            self._agents.start([self._registered])
            self.agent = self._registered
            link.send(Message("ready"))
            logger.info("Host %s has connected, with Jetbridge %s", link.host, link.hello.version)
            self._record_session(None)

    def finish(self) -> None:
        """Wait for the threads of an ended link, and let another session take the host.

        The host's last heartbeat stays, so that it counts as down only after ``service_down_time``.
        """
        try:
            self._agents.remove(self.link.host)
            self._resources.bus.withdraw("compute", server=self.link.host)  # a failed start may have left handlers
            for wait in (False, True):
                for executor in self._executors:
                    executor.shutdown(wait)
            with suppress(JetbridgeError):
                self._resources.database.write(partial(services.clear_owner, owner=self.owner))
        finally:
            self.finished.set()

    @contextmanager
    def _closing_link_on_error(self) -> Iterator[None]:
        try:
            yield
        except LinkLost:
            pass
        except Exception as error:
            if not isinstance(error, JetbridgeError):
                logger.exception("Could not start the agent of host %s", self.link.host)
            self.link.close(problem := error_text(error))
            self._record_session(problem)

    def _record_session(self, problem: str | None) -> None:
        link = self.link
        with suppress(JetbridgeError):
            self._resources.database.write(
                partial(host_credentials.record_session, host=link.host, version=link.hello.version, problem=problem)
            )

    def _agent(self) -> ComputeAgent:
        link, hello = self.link, self.link.hello
        if not wire.OLDEST_PROTOCOL <= hello.protocol <= wire.PROTOCOL:
            older = "this host" if hello.protocol < wire.PROTOCOL else "the control plane"
            raise NotSupported(f"Jetbridge {__version__} cannot serve an agent of {hello.version}. Upgrade {older}.")

        def proxy(interface: str) -> Any:
            served = any(name.startswith(f"{interface}.") for name in hello.calls)
            return Proxy(link, interface) if served else None

        connection: Any = ConnectionProxy(link)
        files: Any = FilesProxy(link)
        fabric_manager = proxy("fabric_manager")
        settings = sides.of_joined_host(
            self._settings, link.host, hello.options, has_cleaner=hello.has_cleaner, has_fmpm=fabric_manager is not None
        )
        parts = HostParts(
            connection,
            files,
            JoinedImages(link, self._images),
            proxy("cleaner"),
            fabric_manager,
            proxy("switch"),
            joined=True,
        )
        check_host_options(link.host, settings, parts.files)
        return self._resources.agent_of(link.host, parts, settings, hello.disk_gb)

    def _refuse_served(self, hosts: Collection[str]) -> None:
        wait, down_time = 2.0 * max(self._settings.report_interval, 1), self._settings.service_down_time
        refuse_served(
            self._resources.database, self.owner, wait, down_time, services.COMPUTE, hosts, pause=self.link.ended.wait
        )
        if self.link.ended.is_set():
            raise LinkLost
