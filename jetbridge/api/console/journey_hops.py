"""Explains a span: its purpose, the data it carried, and whether it caused or undid a failure. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import timedelta

from jetbridge.accelerator.profile import PROFILE
from jetbridge.api.console.journey_texts import HOPS, RETURNED_BUILD, WORKFLOW_STEPS
from jetbridge.db.compute_nodes import ComputeNode
from jetbridge.db.holdings import VGPU, Holding
from jetbridge.db.verdicts import StoredVerdict
from jetbridge.journey.tree import Step
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.span import Span
from jetbridge.model.workflow import SELECT_HOST
from jetbridge.placement.groups import groups_of

DEVICE_KEYS = ("pci_passthrough:alias", "resources", PROFILE)
"""Prefixes of the flavor keys that request devices."""

_ROLLBACK_STEPS = ("halt", "switch-back", "swap-back", "restore", "clean")
_REVERSING = ("destroy", "undefine", "delete", "release", "clear", "detach")


@dataclass(frozen=True)
class Facts:
    """``devices`` were held at some time during the request. ``node`` is the server's present host."""

    server: Server
    spec: RequestSpec | None
    devices: Sequence[Holding]
    verdicts: Sequence[StoredVerdict]
    node: ComputeNode | None
    request_id: str


def service_of(name: str) -> str:
    """Return the service of a span's source or target, without its host."""
    return "network" if name == "neutron" else name.partition(":")[0]


def operation_of(what: str) -> str:
    """Return a span's operation without object ids."""
    return "/".join(what.split("/")[:2])


def describe(span: Span) -> tuple[str, str]:
    """Return a title and an explanation."""
    service = service_of(span.target)
    if _returns_build(span):
        return RETURNED_BUILD
    known = (
        WORKFLOW_STEPS.get(span.essentials.get("step", ""))
        or HOPS.get(f"{service} {operation_of(span.what)}")
        or HOPS.get(service)
    )
    return known or (span.what[:1].upper() + span.what[1:].replace("_", " "), "")


def _returns_build(span: Span) -> bool:
    return span.essentials.get("step") == SELECT_HOST and service_of(span.source) == "compute"


def carried(span: Span, facts: Facts) -> list[dict[str, str]]:
    """Return the forms of the device request that appear in this hop: alias, request, pool, device or xml."""
    service = service_of(span.target)
    found: dict[str, list[str]] = {"xml": span.essentials.get("xml", "").splitlines()}
    if service == "api" and facts.spec:
        extra = facts.spec.flavor.extra_specs
        found["alias"] = [f"{key}={value}" for key, value in extra.items() if key.startswith(DEVICE_KEYS)]
    elif service == "conductor" and span.source == "api" and facts.spec:
        found["request"] = list(_requests(facts.spec))
    elif service == "scheduler":
        ended = span.started_at + timedelta(seconds=span.seconds)
        found["pool"] = [
            each.group.hosts[0] + each.group.reason.text.removeprefix("chosen")
            for each in facts.verdicts
            if each.group.reason and each.group.reason.rule == "chosen" and span.started_at <= each.created_at <= ended
        ]
    elif service == "compute":
        found["device"] = [
            f"{each.model} {each.device_key}" for each in facts.devices if span.target == f"compute:{each.host}"
        ]
    return [{"form": form, "value": "\n".join(lines)} for form, lines in found.items() if lines]


def _requests(spec: RequestSpec) -> Iterator[str]:
    of_aliases = [group for request in spec.pci_requests for group in groups_of(request, spec.groups)]
    for request in spec.pci_requests:
        wanted = " or ".join(", ".join(f"{key}={value}" for key, value in each.items()) for each in request.spec)
        classes = {name for group in groups_of(request, spec.groups) for name in group.resources}
        yield f"{request.count} × {', '.join(classes) or request.alias_name or 'port'} ({wanted})"
    for group in spec.groups:
        if group not in of_aliases:
            yield from (f"{amount} × {name}" for name, amount in group.resources.items())


def device_models(facts: Facts) -> list[str]:
    """Return the device models that the request uses."""
    spec = facts.spec
    if spec is None:
        return []
    in_placement = [bool(groups_of(each, spec.groups)) for each in spec.pci_requests if each.alias_name]
    used = {
        "Alias passthrough": False in in_placement,
        "PCI in Placement": True in in_placement,
        "vGPU": any(each.kind == VGPU for each in facts.devices) or any("VGPU" in g.resources for g in spec.groups),
        "Cyborg": PROFILE in spec.flavor.extra_specs or bool(spec.port_profiles),
        "SR-IOV port": any(not each.alias_name for each in spec.pci_requests),
    }
    return [name for name, is_used in used.items() if is_used]


def cause_of(trace: Sequence[Step]) -> int | None:
    """Return the index of the hop at which a failed request first went wrong."""
    failed = [at for at, step in enumerate(trace) if step.span.error or _returns_build(step.span)]
    if not failed:
        # The error arose between two calls, so the last hop before the rollback is the closest.
        rollback = (
            at for at, step in enumerate(trace) if step.span.essentials.get("step") in (*_ROLLBACK_STEPS, "release")
        )
        return max(next(rollback, len(trace)) - 1, 0) if trace else None
    cause = failed[0]
    for at in failed[1:]:  # an error passes up through the calls that wait for it
        if trace[cause].span.error and trace[at].span.parent_id == trace[cause].span.span_id:
            cause = at
    return cause


def is_undo(span: Span, action: str, after_failure: bool) -> bool:
    """Whether a hop of a request with a failure reversed an earlier change. A boot removes things only to undo."""
    if span.essentials.get("step") in _ROLLBACK_STEPS:
        return after_failure
    removed = span.what.lower().startswith(_REVERSING) and not span.error and span.essentials.get("status") != "404"
    return removed and (action == "create" or (after_failure and action != "delete"))
