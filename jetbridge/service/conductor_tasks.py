"""Registers the conductor's handlers and periodic tasks in a process."""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Collection, Mapping

from jetbridge.accelerator.bindings import ServerBindings
from jetbridge.compute.reporting.providers import retire_hosts
from jetbridge.conductor.deadlines import shelve_expired
from jetbridge.conductor.gone_hosts import answer_for_gone_hosts
from jetbridge.conductor.ledger import Ledger
from jetbridge.conductor.manager import ConductorManager
from jetbridge.conductor.operations.workflow import Workflows
from jetbridge.conductor.reconcile import reconcile_unplaced
from jetbridge.config.settings import Settings
from jetbridge.db.clock import utcnow
from jetbridge.db.engine import Database
from jetbridge.errors import JetbridgeError
from jetbridge.image.snapshots import Snapshots
from jetbridge.image.store import ImageDirectory
from jetbridge.model.context import RequestContext
from jetbridge.network.ports import Ports
from jetbridge.placement.aggregates import MirrorRepair
from jetbridge.placement.client import PlacementClient
from jetbridge.rpc import payloads
from jetbridge.rpc.bus import Bus, Handler
from jetbridge.steps.runtime import Observer

logger = logging.getLogger(__name__)


class ConductorTasks:
    """The conductor's handlers and periodic work.

    ``owner`` names this process, and ``heartbeat`` writes its heartbeat. ``dead_owners`` returns the processes whose
    heartbeat has timed out.
    """

    def __init__(
        self,
        database: Database,
        bus: Bus,
        settings: Settings,
        bindings: ServerBindings,
        placement: PlacementClient,
        *,
        owner: str,
        observe: Observer,
        heartbeat: Callable[[], None],
        dead_owners: Callable[[], Collection[str]],
        images: ImageDirectory,
        ports: Ports,
    ) -> None:
        self._database = database
        self._bus = bus
        self._settings = settings
        self._bindings = bindings
        self._placement = placement
        self._heartbeat = heartbeat
        self._dead_owners = dead_owners
        self._caught_up_at = time.monotonic() + settings.service_down_time
        self._workflows = Workflows(
            database, bus, settings, placement, Snapshots(settings, images), ports, owner, observe
        )
        self._ledger = Ledger(database, placement)
        self._aggregates = MirrorRepair(database, placement.by("conductor"))
        self._manager = ConductorManager(
            database,
            bus,
            settings,
            owner=owner,
            now=utcnow,
            bindings=bindings,
            ledger=self._ledger,
            observe=observe,
        )

    def handlers(self) -> Mapping[str, Handler]:
        """Return the handlers for ``Bus.serve("conductor", ...)``."""
        return {
            **self._manager.handlers(),
            "retire_hosts": self._retire_hosts,
            "run_operation": self._workflows.run_operation,
            "delete_server": self._delete_server,
        }

    def _delete_server(self, context: RequestContext, payload: payloads.DeleteServer) -> None:
        self._workflows.divert(payload["server_uuid"])
        self._manager.delete_server(context, payload)
        if not payload.get("host"):  # it may have been shelved
            self._workflows.remove_leftovers()

    def _retire_hosts(self, context: RequestContext, payload: payloads.Empty) -> None:
        """Delete the providers of removed hosts from Placement."""
        self._retire_removed(self._placement.by("conductor", context))

    def _retire_removed(self, client: PlacementClient) -> None:
        try:
            retire_hosts(self._database, client)
        except JetbridgeError as error:
            logger.warning("Could not delete the providers of removed hosts from Placement; will retry: %s", error)

    def reconcile(self, *, starting: bool = False) -> None:
        """Run one periodic pass.

        ``starting`` means that no other conductor can be running, so the requests that an earlier process left
        unfinished are ended at once.
        """
        self._heartbeat()  # after a suspend, this process must not find its own heartbeat timed out
        if starting:
            self._caught_up_at = 0.0  # an in-process bus keeps no messages
        reconcile_unplaced(
            self._database,
            now=utcnow,
            service_down_time=self._settings.service_down_time,
            dead_owners=self._dead_owners(),
            starting=starting,
            catching_up=time.monotonic() < self._caught_up_at,
            bindings=self._bindings,
        )
        self._manager.send_again()
        self._workflows.reconcile(self._dead_owners())
        self._ledger.give_back_abandoned()
        self._retire_removed(self._placement.by("conductor"))  # only now: providers with allocations cannot be deleted
        answer_for_gone_hosts(self._database, now=utcnow, service_down_time=self._settings.service_down_time)
        if not starting:
            shelve_expired(self._database, self._bus, utcnow(), self._settings.service_down_time)
            self._aggregates.run()
