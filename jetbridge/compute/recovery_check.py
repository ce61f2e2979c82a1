"""Checks that a recovery will find a host, before it stops the guest that runs on the recovered disk."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.compute import restored_guests, store
from jetbridge.compute.holders import devices_of, known_guests
from jetbridge.compute.host import AgentHost
from jetbridge.db import request_specs, server_notes
from jetbridge.errors import Conflict
from jetbridge.extra_specs.resolve import stored_settings
from jetbridge.model.adoption import left_running
from jetbridge.model.footprint import reduced, wants_devices
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint
from jetbridge.sentences.message import Form, from_form, worded
from jetbridge.steps.runner import StepRun
from jetbridge.virt.connection import DomainInfo
from jetbridge.virt.guest.definition import memory_of


def require_fit(host: AgentHost, run: StepRun, guest: DomainInfo) -> None:
    """Raise ``Conflict`` if the scheduler would refuse the server even after the guest has stopped."""
    spec = request_specs.from_json(run.details.spec)
    refusal = _refusal(host, run, spec)
    if refusal and wants_devices(spec) and (lost := restored_guests.lost_cards_of(host, [guest]).get(guest.uuid)):
        raise Conflict(left_running(lost))
    if refusal and spec.force_host in (None, host.name) and _frees_enough(host, run, spec, guest):
        rest = _beyond_the_guest(spec, has_memory=_frees_enough_memory(host, run, spec, guest))
        refusal = _refusal(host, run, replace(rest, force_host=host.name))
    if refusal:
        raise Conflict(worded("The guest keeps running, because its server would fit on no host. {why}", why=refusal))


def _refusal(host: AgentHost, run: StepRun, spec: RequestSpec) -> str | None:
    request = {
        "server_uuid": run.server.uuid,
        "spec": request_specs.to_json(spec),
        "exclude_hosts": [],
        "may_wait": False,
    }
    refusal: Form | None = host.bus.call(run.context, "scheduler", "check_move", request, source=host.source)["refusal"]
    return from_form(refusal) if refusal else None


def _frees_enough(host: AgentHost, run: StepRun, spec: RequestSpec, guest: DomainInfo) -> bool:
    """Return whether the server can have the guest's devices, and needs no others."""
    note = server_notes.from_text(host.connection.disks.facts(str(run.details.disk_folder)).note)
    if note and request_specs.from_json(note.spec).full_flavor.extra_specs != spec.full_flavor.extra_specs:
        return False
    devices = devices_of(host, [guest]).keys()
    if not devices:
        return not wants_devices(spec)
    if spec.footprint is not Footprint.FULL:
        return True
    others = (claim for claim in store.view(host).live.values() if claim.server.uuid != run.server.uuid)
    return all(devices.isdisjoint(host.functions_of(claim)) for claim in others)


def _frees_enough_memory(host: AgentHost, run: StepRun, spec: RequestSpec, guest: DomainInfo) -> bool:
    """Return whether the server needs no more memory than the guest has, and no other server's claim counts on that."""
    own_mb = memory_of(host.connection.domain_xml(guest.name)).size_mb
    if spec.flavor.memory_mb > own_mb or known_guests(host, [guest.uuid]):
        return False
    view = store.view(host)
    others = (claim for claim in view.live.values() if claim.server.uuid != run.server.uuid)
    offered_mb = view.node.memory_mb - view.node.reserved_memory_mb + own_mb
    return sum(claim.spec.flavor.memory_mb for claim in others) + spec.flavor.memory_mb <= offered_mb


def _beyond_the_guest(spec: RequestSpec, *, has_memory: bool) -> RequestSpec:
    """Return the request without the devices and the memory, which the host withholds while an unknown guest has them."""
    has_huge_pages = bool(stored_settings(spec.full_flavor, spec.image_properties).text("hw:mem_page_size"))
    needs_only_disks = has_memory or has_huge_pages or spec.footprint is Footprint.DISKS_ONLY
    rest = reduced(spec, Footprint.DISKS_ONLY if needs_only_disks else Footprint.WITHOUT_GPUS, ())
    groups = tuple(group for group in rest.groups if not group.resources)
    return replace(rest, pci_requests=(), groups=groups, port_profiles={}, omitted=None)
