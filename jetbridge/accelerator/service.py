"""The embedded accelerator service: manages device profiles, requests (ARQs) and attach handles.

An ARQ goes from Initial to BindStarted, then Bound or BindFailed, then Unbound. Binding and unbinding take the same
host lock as PCI claims, so a PF and its VFs exclude each other across models.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from jetbridge.accelerator.profile import check_profile, devices_of
from jetbridge.config.settings import Settings
from jetbridge.db import (
    accelerators,
    arqs,
    compute_nodes,
    device_profiles,
    holdings,
    needed,
    pci_devices,
    server_arqs,
    used_devices,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.engine import Database
from jetbridge.errors import Conflict, Forbidden, HostNotFound, Invalid, NotFound
from jetbridge.model.accelerator import (
    Accelerator,
    AcceleratorCondition,
    Arq,
    ArqState,
    AttachHandle,
    DeviceProfile,
)
from jetbridge.model.context import RequestContext
from jetbridge.pci.used import Use
from jetbridge.policy.engine import allowed, require
from jetbridge.quota import objects
from jetbridge.reasons import some

logger = logging.getLogger(__name__)

SERVICE_ROLE = "service"
"""The role needed to bind, unbind or delete a bound ARQ. Services that act for a server's owner have it."""

COMPLETED, FAILED = "completed", "failed"


@dataclass(frozen=True)
class Binding:
    """The target of an ARQ's binding. If ``project_id`` is set, the ARQ moves to that project, the server's owner."""

    hostname: str
    device_rp_uuid: str
    instance_uuid: str
    project_id: str | None = None


@dataclass(frozen=True)
class BoundEvent:
    """The result of binding a server's ARQ. ``status`` is completed or failed."""

    instance_uuid: str
    arq_uuid: str
    status: str


Notify = Callable[[RequestContext, Sequence[BoundEvent]], None]
"""Reports binding results to the Compute service."""


class AcceleratorService:
    """Implements the Accelerator API's operations and errors. ``context`` identifies the caller."""

    def __init__(
        self, database: Database, notify: Notify, new_id: Callable[[], str], settings: Settings = Settings()
    ) -> None:
        self._settings = settings
        self._database = database
        self._notify = notify
        self._new_id = new_id

    # --- device profiles: managed by administrators, usable by all ---

    def create_profile(
        self,
        context: RequestContext,
        name: str,
        groups: Sequence[Mapping[str, str]],
        description: str | None = None,
        uuid: str | None = None,
    ) -> DeviceProfile:
        """Raises ``Forbidden``, ``Invalid``, ``Conflict``."""
        require(context, "cyborg:device_profile:create")
        profile = DeviceProfile(uuid or self._new_id(), name, check_profile(name, groups), description)

        def write(conn: Connection) -> DeviceProfile:
            objects.DEVICE_PROFILES.admit(conn, self._settings)
            return device_profiles.create(conn, profile)

        return self._database.write(write)

    def profiles(self, names: Sequence[str] | None = None) -> tuple[DeviceProfile, ...]:
        with self._database.read() as conn:
            return device_profiles.listing(conn, names)

    def profile(self, key: str) -> DeviceProfile:
        """Return a profile by UUID or name. Raises ``NotFound``."""
        with self._database.read() as conn:
            return device_profiles.get(conn, key)

    def delete_profiles(self, context: RequestContext, keys: Sequence[str]) -> None:
        """Delete all the profiles or none. Raises ``Forbidden``, ``NotFound``, and ``Conflict`` if an ARQ uses one."""
        require(context, "cyborg:device_profile:delete")

        def write(conn: Connection) -> None:
            for key in keys:
                profile = device_profiles.get(conn, key)
                users = [arq for arq in arqs.listing(conn) if arq.device_profile_name == profile.name]
                if users:
                    raise Conflict(
                        f"Device profile {profile.name} is used by accelerator request {users[0].uuid}: delete its"
                        " server, or it, first"
                    )
                if servers := needed.device_profile(conn, profile.name):
                    raise Conflict(
                        f"Device profile {profile.name} is needed at the next start of these servers: {some(servers)}."
                        " Give them another flavor, or delete them, first"
                    )
                device_profiles.delete(conn, key)

        self._database.write(write)

    # --- devices ---

    def devices(self, **properties: str | None) -> tuple[Accelerator, ...]:
        """List accelerators, filtered by any of ``hostname``, ``device_type`` and ``vendor``."""
        with self._database.read() as conn:
            return accelerators.listing(conn, **properties)

    def device(self, uuid: str) -> Accelerator:
        """Raises ``NotFound``."""
        with self._database.read() as conn:
            return accelerators.get(conn, uuid)

    def enable(self, context: RequestContext, uuid: str, enabled: bool) -> None:
        """Allow or stop new bindings to a device. Existing ones stay. Raises ``Forbidden``, ``NotFound``."""
        require(context, "cyborg:device:enable" if enabled else "cyborg:device:disable")

        def write(conn: Connection) -> None:
            known = accelerators.get(conn, uuid)
            compute_nodes.lock(conn, known.compute_node_id)  # increments the generation, so the agent updates Placement
            accelerators.set_enabled(conn, known.id, enabled)

        self._database.write(write)

    # --- requests ---

    def create(self, context: RequestContext, profile_name: str, group_id: int | None = None) -> tuple[Arq, ...]:
        """Create one ARQ per device of the profile, or of its group ``group_id``, in the caller's project.

        Raises ``NotFound``, ``Invalid``.
        """
        profile = self.profile(profile_name)
        if group_id is not None and not 0 <= group_id < len(profile.groups):
            raise Invalid(
                f"device_profile_group_id={group_id}: profile {profile.name} has groups 0 to {len(profile.groups) - 1}"
            )
        new_arqs = [
            Arq(self._new_id(), ArqState.INITIAL, context.project, profile.name, index, group)
            for index, group in enumerate(profile.groups)
            if group_id in (None, index)
            for _ in range(devices_of(group))
        ]

        def write(conn: Connection) -> tuple[Arq, ...]:
            objects.ARQS.admit(conn, self._settings, context.project, len(new_arqs))
            return arqs.create(conn, new_arqs)

        return self._database.write(write)

    def list(
        self, context: RequestContext, instance_uuid: str | None = None, *, only_resolved: bool = False
    ) -> tuple[Arq, ...]:
        states = [state for state in ArqState if state.resolved] if only_resolved else None
        with self._database.read() as conn:
            return arqs.listing(conn, project_id=_project_scope(context), instance_uuid=instance_uuid, states=states)

    def get(self, context: RequestContext, uuid: str) -> Arq:
        """Return an ARQ. Raises ``NotFound``, also if the caller cannot see its project."""
        with self._database.read() as conn:
            return arqs.get(conn, uuid, project_id=_project_scope(context))

    def bind(self, context: RequestContext, bindings: Mapping[str, Binding | None]) -> None:
        """Bind ARQs by UUID, or unbind those mapped to None. Then report all results to the Compute service.

        An ARQ that gets no handle becomes BindFailed. Raises ``Forbidden``, ``NotFound`` or ``Conflict``, and then
        changes nothing.
        """
        _require_service(context, "bind or unbind an accelerator request")

        def write(conn: Connection) -> dict[str, str | None]:
            _start_binding(conn, bindings)
            for uuid, binding in bindings.items():
                if binding is None:
                    _unbind(conn, uuid)
            return {uuid: _assign_handle(conn, uuid) for uuid, binding in bindings.items() if binding is not None}

        events = []
        for uuid, why in self._database.write(write).items():
            binding = bindings[uuid]
            assert binding is not None
            events.append(BoundEvent(binding.instance_uuid, uuid, COMPLETED if why is None else FAILED))
            if why is not None:
                logger.warning(
                    "[%s] Accelerator request %s can't be bound for server %s on host %s: %s",
                    context.request_id,
                    uuid,
                    binding.instance_uuid,
                    binding.hostname,
                    why,
                )
        if events:
            self._notify(context, events)

    def delete(self, context: RequestContext, uuids: Sequence[str]) -> None:
        """Delete ARQs. Raises ``NotFound`` for missing ones after deleting the others.

        Before deleting any, raises ``Forbidden`` if one is bound and the caller is not a service, and ``Conflict`` if a
        guest may be using one.
        """
        with self._database.read() as conn:
            for uuid in uuids:
                _check_delete(conn, context, uuid)
        missing = [
            uuid
            for uuid in uuids
            if not self._database.write(lambda conn, uuid=uuid: _delete(conn, uuid, context))  # type: ignore[misc]
        ]
        if missing:
            raise NotFound(noun="Accelerator request", key=", ".join(missing))

    def delete_of_server(self, context: RequestContext, instance_uuid: str) -> None:
        """Delete a server's ARQs, if any. Raises ``Forbidden``, and ``Conflict`` if its guest may be using one."""
        _require_service(context, "delete a server's accelerator requests")
        with self._database.read() as conn:
            owned = arqs.listing(conn, instance_uuid=instance_uuid)
            for arq in owned:
                _check_delete(conn, context, arq.uuid)
        for arq in owned:
            self._database.write(lambda conn, arq=arq: _delete(conn, arq.uuid, context))  # type: ignore[misc]


# --- authorisation ---


def _project_scope(context: RequestContext) -> str | None:
    """Return the project whose ARQs the caller can see, or None for all projects."""
    return None if allowed(context, "cyborg:arq:all_projects") else context.project


def _require_service(context: RequestContext, what: str) -> None:
    if not allowed(context, "cyborg:arq:update"):
        raise Forbidden(f"Policy doesn't allow to {what}: it needs the role {SERVICE_ROLE}, use the Compute API.")


def _check_delete(conn: Connection, context: RequestContext, uuid: str) -> Arq | None:
    """Return the ARQ, or None if the caller cannot see it. Raises ``Forbidden`` or ``Conflict`` if it must stay."""
    try:
        arq = arqs.get(conn, uuid, project_id=_project_scope(context))
    except NotFound:
        return None
    if arq.instance_uuid is not None:
        _require_service(context, f"delete accelerator request {uuid}, which server {arq.instance_uuid} has")
        _refuse_in_use(conn, uuid)
    return arq


def _refuse_in_use(conn: Connection, uuid: str) -> None:
    """Raise ``Conflict`` if a guest may be using the ARQ's device, whatever the caller's roles.

    An ARQ that was bound to a server by hand is not attached to its guest, so it passes.
    """
    server = server_arqs.guest_of(conn, uuid)
    if server is not None:
        raise Conflict(f"Server {server} needs its accelerator requests until it is deleted: delete the server")


# --- binding, inside one transaction ---


def _start_binding(conn: Connection, bindings: Mapping[str, Binding | None]) -> None:
    """Validate every ARQ, and move those to bind to BindStarted with their target."""
    servers = {binding.instance_uuid for binding in bindings.values() if binding is not None}
    for server in servers:
        others = [arq for arq in arqs.listing(conn, instance_uuid=server) if arq.uuid not in bindings]
        if others:
            raise Conflict(
                f"Server {server} has accelerator request {others[0].uuid} already: bind all requests of a server in"
                " one call"
            )
    for uuid, binding in bindings.items():
        arq = arqs.get(conn, uuid)
        if binding is None:
            _lock_host(conn, arq)
            _refuse_in_use(conn, uuid)
            continue
        started = arqs.change(
            conn,
            uuid,
            ArqState.BIND_STARTED,
            hostname=binding.hostname,
            device_rp_uuid=binding.device_rp_uuid,
            instance_uuid=binding.instance_uuid,
            project_id=binding.project_id or arq.project_id,
        )
        if not started:
            raise Conflict(f"Accelerator request {uuid} is {arq.state}: unbind it before binding it again")


def _assign_handle(conn: Connection, uuid: str) -> str | None:
    """Assign a handle to an ARQ in BindStarted. Return None, or the reason for the failure."""
    arq = arqs.get(conn, uuid)
    if arq.state is not ArqState.BIND_STARTED or arq.device_rp_uuid is None or arq.hostname is None:
        return f"its state changed to {arq.state}"
    accelerator = accelerators.by_provider(conn, arq.device_rp_uuid)
    if accelerator is None or accelerator.hostname != arq.hostname:
        arqs.change(conn, uuid, ArqState.BIND_FAILED)
        return f"resource provider {arq.device_rp_uuid} is not an accelerator of host {arq.hostname}"
    try:
        compute_nodes.lock(conn, accelerator.compute_node_id)
    except HostNotFound:
        arqs.change(conn, uuid, ArqState.BIND_FAILED)
        return f"host {arq.hostname} is gone"
    # Read it again under the host lock.
    accelerator = accelerators.get(conn, accelerator.uuid)
    free, refusal = _free_handles(conn, accelerator, arq.instance_uuid)
    # A resize binds again. Its server gets the same function back, and other servers take that one last.
    last_holders = holdings.last_accelerator_holders(conn, arq.hostname) if len(free) > 1 else {}
    ranks = {key: -1 if holder == arq.instance_uuid else 1 for key, holder in last_holders.items()}
    for handle in sorted(free, key=lambda each: ranks.get(each.uuid) or ranks.get(each.address, 0)):
        if accelerators.assign_handle(conn, handle.id, uuid):
            arqs.change(conn, uuid, ArqState.BOUND)
            accelerators.block_conflicting_devices(conn, accelerator.compute_node_id)
            return None
    arqs.change(conn, uuid, ArqState.BIND_FAILED)
    return refusal or f"all of {accelerator.name} is taken"


def _free_handles(
    conn: Connection, accelerator: Accelerator, server: str | None
) -> tuple[list[AttachHandle], str | None]:
    """Return the assignable handles, and the reason why an unbound one was excluded, if any."""
    if not accelerator.enabled:
        return [], f"{accelerator.name} is disabled"
    devices = pci_devices.of_host(conn, accelerator.compute_node_id)
    uses = used_devices.of_node(conn, accelerator.compute_node_id)
    free, why = [], None
    # A server that binds again in a resize or a revert gets back the functions that it has not released.
    for handle in sorted(accelerator.handles, key=lambda each: each.address not in uses):
        if handle.arq_uuid is not None:
            continue
        if handle.condition is not AcceleratorCondition.OK:
            why = f"the state of {handle.address} is {handle.condition}"
            continue
        if handle.address in uses and not _may_have_used(conn, uses[handle.address], server):
            why = f"{handle.address} is not cleaned yet"
            continue
        owner = accelerators.owned_relative(devices, accelerator, handle.address)
        if owner is not None:
            why = f"{handle.address} can't be given while server {owner.instance_uuid} has {owner.address}, of the same card"
            continue
        free.append(handle)
    return free, why


def _may_have_used(conn: Connection, use: Use, server: str | None) -> bool:
    """Return whether a server may have a used function: its own, or a drive that is kept for its project."""
    return use.project_id == used_devices.project_of(conn, server) if use.is_kept else use.instance_uuid == server


def _unbind(conn: Connection, uuid: str) -> None:
    arq = arqs.get(conn, uuid)
    _release_handle(conn, arq, _lock_host(conn, arq))
    arqs.change(conn, uuid, ArqState.UNBOUND, hostname=None, device_rp_uuid=None, instance_uuid=None)


def _delete(conn: Connection, uuid: str, context: RequestContext) -> bool:
    """Delete an ARQ, or return False if it does not exist. Check again, because it may have been attached since."""
    arq = _check_delete(conn, context, uuid)
    if arq is None:
        return False
    node_id = _lock_host(conn, arq)
    _refuse_in_use(conn, uuid)
    _release_handle(conn, arq, node_id)
    return arqs.delete(conn, uuid)


def _lock_host(conn: Connection, arq: Arq) -> int | None:
    """Lock the host of the ARQ's handle and return its id. This serialises with attaching the device to a guest."""
    node_id = None if arq.handle is None else accelerators.node_of(conn, arq.handle.accelerator_id)
    if node_id is not None:
        compute_nodes.lock(conn, node_id)
    return node_id


def _release_handle(conn: Connection, arq: Arq, node_id: int | None) -> None:
    """Release the ARQ's handle. ``node_id`` is the result of ``_lock_host``."""
    if arq.handle is None:
        return
    accelerators.release_handle(conn, arq.uuid, now=utcnow())
    if node_id is not None:
        accelerators.block_conflicting_devices(conn, node_id)
