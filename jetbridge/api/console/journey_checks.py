"""The commands with which an operator verifies a hop, with the request's ids filled in. Pure.

A journey is the trace of one request, and a hop is one of its spans. ``Span.what`` is the span's operation name, and
``Span.essentials`` holds its attributes. ``Facts`` has the request's database records.

Commands show the current state. Those that need the guest are offered only while the server is on a host.
"""

from __future__ import annotations

from collections.abc import Iterator
from shlex import quote

from jetbridge.accelerator.profile import PROFILE
from jetbridge.api.console.journey_hops import DEVICE_KEYS, Facts, service_of
from jetbridge.db.holdings import ACCELERATOR, PCI, PORT, VGPU, Holding
from jetbridge.model.span import Span
from jetbridge.views.console_journeys import HopCheck


def _check(shows: str, command: str, expect: str = "") -> HopCheck:
    return {"shows": shows, "command": command, "expect": expect}


def checks(span: Span, facts: Facts) -> list[HopCheck]:
    """Return at least one command for the hop."""
    specific = _BY_SERVICE.get(service_of(span.target))
    events = f"openstack server event show {facts.server.uuid} {quote(facts.request_id)} -f yaml"
    return (list(specific(span, facts)) if specific else []) or [
        _check("The request's events", events, facts.request_id)
    ]


def _sql(columns: str, table: str, facts: Facts, more: str = "") -> str:
    return f"jetbridge sql \"SELECT {columns} FROM {table} WHERE instance_uuid='{facts.server.uuid}'{more}\""


def _held(facts: Facts, *kinds: str) -> Holding | None:
    return next((each for each in facts.devices if each.ended_at is None and each.kind in kinds), None)


def _api(span: Span, facts: Facts) -> Iterator[HopCheck]:
    if facts.spec and facts.request_id == facts.server.request_id:
        flavor = facts.spec.flavor
        key = next((key for key in flavor.extra_specs if key.startswith(DEVICE_KEYS)), "")
        yield _check(
            "The flavor's device request", f"openstack flavor show {quote(flavor.flavorid)} -c properties", key
        )


def _conductor(span: Span, facts: Facts) -> Iterator[HopCheck]:
    if facts.spec and span.source == "api" and span.essentials.get("kind") == "build":
        aliases = [f'"alias_name":"{each.alias_name}"' for each in facts.spec.pci_requests if each.alias_name]
        classes = [name for group in facts.spec.groups for name in group.resources]
        command = _sql("spec", "nova_api.request_specs", facts)
        yield _check("The stored request spec", command, [*aliases, *classes, ""][0])


def _scheduler(span: Span, facts: Facts) -> Iterator[HopCheck]:
    if span.what == "serve_queue":
        yield _check("The requests that wait now", "jetbridge queue")
        return
    filters = [each.group.filter for each in facts.verdicts if each.group.filter]
    expect = [*filters, ""][0] if span.error else "chosen"
    yield _check("Why each host was chosen or refused", f"jetbridge explain {facts.server.uuid}", expect)


def _placement(span: Span, facts: Facts) -> Iterator[HopCheck]:
    allocation = f"openstack resource provider allocation show {facts.server.uuid}"
    if facts.node is None:
        yield _check("The allocation, which is empty while the server has no host", allocation)
    elif "/allocations" in span.what:
        classes = [name for group in (facts.spec.groups if facts.spec else ()) for name in group.resources]
        yield _check("The server's allocation", allocation, [*classes, "MEMORY_MB"][0])
    else:
        command = f"openstack resource provider list --in-tree {facts.node.uuid}"
        yield _check("The providers of the server's host", command, facts.node.hypervisor_hostname)


def _compute(span: Span, facts: Facts) -> Iterator[HopCheck]:
    if device := _held(facts, PCI, PORT):
        command = _sql("address, status", "nova.pci_devices", facts, " AND deleted=0")
        yield _check("The server's PCI devices", command, device.address)
    if device := _held(facts, VGPU):
        yield _check("The host's vGPUs", f"jetbridge vgpu list --host {quote(device.host)}", facts.server.display_name)
    if _held(facts, ACCELERATOR):
        yield from _accelerator(span, facts)
    if device := next((each for each in facts.devices if each.ended_at is not None), None):
        command = _sql("host, address, started_at, ended_at", "device_holdings", facts)
        yield _check("When the devices were claimed and freed", command, device.address)


def _accelerator(span: Span, facts: Facts) -> Iterator[HopCheck]:
    if "device_profiles" in span.what:
        profile = facts.server.flavor.extra_specs.get(PROFILE, "")
        yield _check("The device profiles", "openstack accelerator device profile list", profile)
    else:
        bound = facts.server.uuid if _held(facts, ACCELERATOR) else ""
        yield _check("The accelerator requests and their servers", "openstack accelerator arq list", bound)


def _network(span: Span, facts: Facts) -> Iterator[HopCheck]:
    macs = [nic.mac for nic in facts.server.networks if facts.node]
    yield _check("The server's ports", f"openstack port list --device-id {facts.server.uuid}", [*macs, ""][0])


def _volume(span: Span, facts: Facts) -> Iterator[HopCheck]:
    yield _check("The volumes and their servers", "openstack volume list --all-projects")


def _libvirt(span: Span, facts: Facts) -> Iterator[HopCheck]:
    host = span.source.partition(":")[2]
    xml = f"jetbridge xml {facts.server.uuid}"
    if span.what == "node_devices":
        addresses = [each.address for each in facts.devices if each.host == host]
        yield _check("The host's devices and drivers", f"jetbridge scan --host {quote(host)}", [*addresses, ""][0])
    elif span.error:
        return
    elif facts.node is None or facts.node.host != host:
        yield _check("That nothing was left behind on the host", f"jetbridge audit --host {quote(host)}")
    elif "mdev" in span.what:
        yield from _compute(span, facts)
    elif span.what == "create_root_disk":
        yield _check("The guest's disk", f"{xml} | grep -A3 '<disk'", "<source")
    elif span.what == "define_domain" and _held(facts, *{each.kind for each in facts.devices} - {PORT}):
        yield _check("The devices in the guest's XML", f"{xml} | grep -A4 '<hostdev'", "<address")
    else:
        yield _check("The server's state", f"openstack server show {facts.server.uuid} -c status")


_BY_SERVICE = {
    "api": _api,
    "conductor": _conductor,
    "scheduler": _scheduler,
    "placement": _placement,
    "compute": _compute,
    "accelerator": _accelerator,
    "network": _network,
    "volume": _volume,
    "libvirt": _libvirt,
}
