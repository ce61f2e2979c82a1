"""Decides whether a change may be made. The plan and the change's own transaction ask alike."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from jetbridge.api.call import Call
from jetbridge.api.compute.servers import admit
from jetbridge.api.jetbridge.reassignment.changes import Change, Owner
from jetbridge.config.volume_options import uses_cinder
from jetbridge.db import (
    aggregates,
    compute_nodes,
    needed,
    operations,
    quota_usage,
    server_groups,
    servers,
    services,
    volumes,
)
from jetbridge.db.clock import utcnow
from jetbridge.db.connection import Connection
from jetbridge.db.server_filter import ServerFilter
from jetbridge.errors import Conflict, OverQuota
from jetbridge.identity.resources import People
from jetbridge.model import server_changes
from jetbridge.model.aggregate import TENANT_KEY, Membership
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.networks.network import Network
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.server import Server, VmState
from jetbridge.model.workflow import GIVE
from jetbridge.quota import disk_growth, objects
from jetbridge.quota import images as image_quotas
from jetbridge.quota import networks as network_quotas
from jetbridge.quota import volumes as volume_quotas
from jetbridge.quota.resources import DISK_GROWTH, GIGABYTES, IMAGE_SIZE, INSTANCES, PORT, SNAPSHOTS, VOLUMES, require
from jetbridge.quota.usage import project_usage
from jetbridge.reasons import some

_IMAGES = "images"
_STEP_TO_RELEASE = {VmState.STOPPED: "release", VmState.PAUSED: "unpause"}


@dataclass
class Checks:
    """Checks changes in their order. Those that pass count against the quotas of the later ones."""

    call: Call
    conn: Connection
    people: People
    networks: Mapping[str, Network]
    _added: Counter[str] = field(default_factory=Counter)

    def require(self, change: Change) -> None:
        """Raise the refusal of a change. A server that would be stopped first counts as stopped."""
        server, to = change.server, change.to
        if server is not None and to is not None:
            self._require_givable(server)
        if server is not None and change.action != "give":
            self._require_stoppable(server)
        if to is not None and change.action == "move":
            self._require_movable(change, to)
        elif to is not None and server is not None:
            self.call.services.quotas.admit_owner(self.conn, server, to.user_id, self.people.user_name(to.user_id))

    def _require_givable(self, server: Server) -> None:
        """Only the admin can tell whether a job is still wanted, so the plan does not end it."""
        has_more_to_run = server.job is not None and server.job.needs_another_turn
        if has_more_to_run or (server.has_open_job and not server.outlives_job):
            raise Conflict(
                f"It has a job. Repeat this when the job has ended, or cancel it with `jetbridge stop {server.uuid}`."
            )
        admit(self.call, self.conn, server.uuid, GIVE)

    def _require_stoppable(self, server: Server) -> None:
        if server.host is not None and server.task_state is None and not server.is_released:
            admit(self.call, self.conn, server.uuid, _STEP_TO_RELEASE.get(server.vm_state, "stop"))

    def _require_movable(self, change: Change, to: Owner) -> None:
        api = self.call.services
        if api.glance or api.neutron or uses_cinder(api.settings):
            raise Conflict(
                "Glance, Neutron or Cinder would keep its parts in the old project. Export the server, and import it there."
            )
        for volume in change.volumes:
            self._require_volume(change, volume)
        if change.server is not None:
            self._require_no_group(change.server)
            self._require_networks(change.server, to)
            self._require_firewalls(change.server)
        for host in sorted(set(_hosts(change))):
            self._require_host(host, to.project_id)
        added = self._added + self._amounts(change)
        self._require_quota(change, to, added)
        self._added = added

    def _require_volume(self, change: Change, volume: LocalVolume) -> None:
        conn, name = self.conn, volume.name or volume.id
        volumes.find(conn, volume.id)  # locks its attachments
        in_use = operations.unfinished(conn, instance_uuid=volume.id) or needed.volume_source(conn, volume.id)
        if in_use or volumes.is_being_copied(conn, volume.id):
            raise Conflict(f"Volume {name} is being changed or copied. Repeat this when that has ended.")
        if change.server is not None:
            self._require_own_volume(change.server, volume)
            return
        for attachment in volumes.attachments(conn, volume_id=volume.id):
            holder = servers.get(conn, attachment.server_uuid, deleted_too=True)
            raise Conflict(
                f"Volume {name} is attached to server {holder.display_name} of {self.people.user_name(holder.user_id)}."
                f" {_detach(holder, volume)}"
            )

    def _require_own_volume(self, server: Server, volume: LocalVolume) -> None:
        """A boot volume is part of its server, whoever has created it."""
        is_data = any(each.volume_id == volume.id and not each.boots for each in server.volumes)
        if is_data and volume.user_id != server.user_id:
            owner = self.people.user_name(volume.user_id)
            raise Conflict(f"It has the volume {volume.name or volume.id} of {owner}. {_detach(server, volume)}")

    def _require_no_group(self, server: Server) -> None:
        if group := server_groups.of_servers(self.conn, [server.uuid]).get(server.uuid):
            raise Conflict(
                "It is in a server group, which stays in its project. If no other server needs the group, run"
                f" `openstack server group delete {group}`."
            )

    def _require_networks(self, server: Server, to: Owner) -> None:
        for nic in server.networks:
            network = self.networks.get(nic.network_id)
            if network is not None and not network.shared and network.project_id != to.project_id:
                raise Conflict(
                    f"Project {self.people.project_name(to.project_id)} may not use its network {network.name}. Share"
                    f" that, or run `openstack server remove network {server.uuid} {network.id}`."
                )

    def _require_firewalls(self, server: Server) -> None:
        """A host that is down keeps its rules. Forcing it down says that its guests are off."""
        if all(nic.network_id != NETWORK_ID for nic in server.networks):
            return
        agents, down_time = services.computes(self.conn), self.call.services.settings.service_down_time
        down = {
            host for host, agent in agents.items() if not (agent.forced_down or agent.is_alive(utcnow(), down_time))
        }
        project = servers.find(self.conn, ServerFilter(project_id=server.project_id)) if down else ()
        if hosts := down & {each.host for each in project if server_changes.is_on(each)}:
            raise Conflict(
                f"Host {some(hosts)} is down, and runs servers of its project. Their firewall would still trust its"
                " address. Repeat this when the host is up."
            )

    def _require_host(self, host: str, project_id: str) -> None:
        settings, node = self.call.services.settings, compute_nodes.of_host(self.conn, host)
        membership = aggregates.memberships(self.conn, [node.id]).get(node.id, Membership())
        is_reserved = "AggregateMultiTenancyIsolation" in settings.enabled_filters and not membership.admits(project_id)
        is_confined = settings.limit_tenants_to_placement_aggregate and (
            settings.placement_aggregate_required_for_tenants or aggregates.has_tenant_filter_for(self.conn, project_id)
        )
        is_listed = any(key.startswith(TENANT_KEY) and value == project_id for key, value in membership.pairs)
        if is_reserved or (is_confined and not is_listed):
            raise Conflict(
                f"Project {self.people.project_name(project_id)} may not use host {host}. Move the data off that host,"
                f" or add {project_id} to {TENANT_KEY} of its aggregate."
            )

    def _amounts(self, change: Change) -> Counter[str]:
        """Return what a change adds to the new project's use."""
        snapshots = sum(bool(each.snapshot_of) for each in change.volumes)
        amounts = Counter({SNAPSHOTS: snapshots, VOLUMES: len(change.volumes) - snapshots})
        amounts[GIGABYTES] = sum(each.size_gb for each in change.volumes)
        if (server := change.server) is not None:
            amounts.update({INSTANCES: 1, PORT: len(server.networks), DISK_GROWTH: server.flavor.grown_gb})
            if server.is_released:  # it may still have passed drives
                kinds = quota_usage.device_kinds(self.conn)
                amounts |= project_usage(self.conn, server.project_id, kinds).servers[server.uuid]
        elif change.image is not None:
            amounts.update({_IMAGES: 1, IMAGE_SIZE: change.image.size or 0})
        return amounts

    def _require_quota(self, change: Change, to: Owner, added: Counter[str]) -> None:
        conn, api, project_id = self.conn, self.call.services, to.project_id
        try:
            if change.server is not None:
                require(api.quotas.headroom(conn, project_id, to.user_id).allowances, added)
                objects.SERVERS.require_room(conn, api.settings, project_id, added[INSTANCES])
                network_quotas.require_room(conn, project_id, {PORT: added[PORT]})
                disk_growth.admit(conn, self.call.context, project_id, added[DISK_GROWTH])
            if change.volumes:
                volume_quotas.admit(conn, project_id, added, max(each.size_gb for each in change.volumes))
                objects.VOLUMES.require_room(conn, api.settings, project_id, added[VOLUMES] + added[SNAPSHOTS])
            if change.kind == "image":
                image_quotas.require_space(image_quotas.image_allowance(conn, project_id), added[IMAGE_SIZE])
                objects.IMAGES.require_room(conn, api.settings, project_id, added[_IMAGES])
        except OverQuota as error:
            project, limits = self.people.project_name(project_id), error.facts["limits"]
            message = f"It exceeds a quota in project {project} for {limits}. Raise that with `jetbridge quota set`."
            raise OverQuota(message, limits=limits) from None


def _hosts(change: Change) -> Iterator[str]:
    yield from filter(None, (each.host for each in (change.server, *change.volumes) if each))


def _detach(server: Server, volume: LocalVolume) -> str:
    return f"Detach it in the console, or with `openstack server remove volume {server.uuid} {volume.id}`."
