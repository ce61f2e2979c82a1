"""Builds the refusal reason for each rule of the PCI fit.

The function for a step of ``in_order.STEPS`` receives the candidate devices ``before`` and ``after`` that step.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace

from jetbridge.pci.alias import how_to_ask_for
from jetbridge.pci.device import DeviceType
from jetbridge.pci.eligible import (
    NOT_COMPARED,
    Candidate,
    Candidates,
    FitContext,
    allowed_by,
    could_serve,
    mismatches,
    pool_value,
    socket_nodes,
    total,
)
from jetbridge.pci.names import PRODUCTS
from jetbridge.pci.pool import Pool
from jetbridge.pci.request import NumaPolicy, PciRequest, Properties
from jetbridge.reasons import Reason
from jetbridge.sentences.message import for_admins

_GPU_VENDORS = ("10de", "1002")
_VNIC_TYPES = {
    DeviceType.PCI: "direct",
    DeviceType.VF: "direct",
    DeviceType.PF: "direct-physical",
    DeviceType.VDPA: "vdpa",
}


def label(request: PciRequest) -> str:
    """Return the name of a request in messages: its alias, or its port's id."""
    return request.alias_name or request.requester_id or request.request_id


def bad_count(request: PciRequest) -> Reason:
    return Reason(
        rule="pci.count",
        text=f"{label(request)} asks for {request.count} devices",
        request=label(request),
        hint="ask for at least 1",
    )


def gave_up(steps: int) -> Reason:
    return Reason(
        rule="pci.search",
        text=f"the search for devices gave up after {steps} steps, so they may or may not fit",
        hint="use fewer aliases that match the same cards, or ask for either their PFs or their VFs",
    )


def properties(situation: FitContext, before: Candidates, after: Candidates) -> Reason:
    request = situation.request
    wanted = " or ".join(_described(alternative) for alternative in request.spec) or "nothing"
    if total(after) == total(before):  # this step removed nothing, so the host has too few devices of any kind
        return _too_few(situation, before, wanted)
    if not after:
        text = f"no free device matches {label(request)} ({wanted})"
    else:
        text = f"{_devices(total(after), 'free')} {_verb(total(after), 'match')} {label(request)} ({wanted}), {request.count} wanted"
    return _reason("pci.properties", situation, before, after, text, _nearest_miss(situation, before, after))


def _too_few(situation: FitContext, candidates: Candidates, wanted: str) -> Reason:
    name, count = label(situation.request), situation.request.count
    if not candidates:
        return _reason("pci.count", situation, candidates, (), f"the host has no free device for {name}", None)
    found = total(candidates)
    of_class = _class_only_request(situation.request)
    if of_class is not None:  # only Placement evaluates resource classes
        text = f"the host has {_devices(found, 'free')} of any resource class, {count} of {of_class} wanted for {name}"
        return _reason("pci.count", situation, candidates, (), text, None)
    text = f"{_devices(found, 'free')} {_verb(found, 'match')} {name} ({wanted}), {count} wanted"
    return _reason("pci.count", situation, candidates, candidates, text, None)


def pfs(situation: FitContext, before: Candidates, after: Candidates) -> Reason:
    lost = total(before) - total(after)
    hint = (
        "ask for whole PFs with a port of VNIC type direct-physical"
        if situation.request.from_port
        else how_to_ask_for(DeviceType.PF, situation.request.alias_name)
    )
    text = f"{_devices(lost)} {_verb(lost, 'match')} the ids but {_is(lost)} type-PF"
    return _reason("pci.device_type", situation, before, after, text, hint)


def vdpa(situation: FitContext, before: Candidates, after: Candidates) -> Reason:
    lost = total(before) - total(after)
    text = f"{_devices(lost)} {_verb(lost, 'match')} the ids but {_is(lost)} vdpa"
    hint = "vDPA devices are given to ports of VNIC type vdpa only; remove the vDPA device to use the VF itself"
    return _reason("pci.device_type", situation, before, after, text, hint)


def remote_managed(situation: FitContext, before: Candidates, after: Candidates) -> Reason:
    lost = total(before) - total(after)
    text = f"{_devices(lost)} {_verb(lost, 'match')} but {_is(lost)} remote-managed"
    hint = (
        "they are given to ports of VNIC type remote-managed only; or drop remote_managed from their device_spec line"
    )
    return _reason("pci.remote_managed", situation, before, after, text, hint)


def others_drives(situation: FitContext, before: Candidates, after: Candidates) -> Reason:
    lost = total(before) - total(after)
    text = f"{_devices(lost, 'free')} {_verb(lost, 'match')} but {_is(lost)} kept for another project, whose data is on the drive"
    erase = "an administrator can erase a drive and free it"
    hint = for_admins(f"{erase}: see `jetbridge devices health`", erase)
    return _reason("pci.kept_drive", situation, before, after, text, hint)


def taken(situation: FitContext, before: Candidates, after: Candidates) -> Reason:
    blockers = _takers_phrase(situation.blockers, before)
    takers = _takers_phrase(situation.takers, before)
    lost, count = total(before) - total(after), total(before)
    subject = f"{_devices(count, 'free')} {_verb(count, 'match')} {label(situation.request)}"
    if blockers:
        text = (
            f"{subject}, {situation.request.count} wanted, but {lost} can't be given: a PF and its VFs exclude each"
            f" other, and the server's {blockers} their {_blocking_kind(situation, before)}"
        )
        return _reason(
            "pci.dependency", situation, before, after, text, "the server needs devices of two cards, or of one kind"
        )
    isolated = _count_isolated(situation, before)
    text = f"{subject}, but the server's {takers} {lost - isolated}"
    fewer = "ask for fewer" if situation.request.from_port else "ask for fewer, or widen one of the aliases"
    hint = f"all requests of a server are served from different devices: {fewer}"
    if isolated:
        text += ", and group_policy isolate allows only one device per provider"
        if total(after) + isolated >= situation.request.count:
            hint = "set group_policy=none in the flavor to allow several devices from one provider"
    return _reason("pci.taken", situation, before, after, text, hint)


def _count_isolated(situation: FitContext, candidates: Candidates) -> int:
    """Count the free devices excluded because group_policy isolate allows only one device per provider."""
    return sum(
        candidate.count - 1
        for candidate in candidates
        if situation.apart and candidate.pool.rp_uuid is not None and candidate.index in situation.takers
    )


def allowed(situation: FitContext, before: Candidates, after: Candidates) -> Reason:
    count = total(before)
    of_class = _class_only_request(situation.request)
    pools = Counter(candidate.pool.rp_uuid for candidate in before)
    ambiguous = sorted(
        name for name, kinds in pools.items() if kinds > 1 and name in (situation.allowed or ()) and name
    )
    if ambiguous:
        text = (
            f"{_devices(count)} {_verb(count, 'match')} {label(situation.request)}, but of different kinds on one"
            f" card, for which Placement has one provider ({', '.join(ambiguous)}): it can't tell them apart"
        )
        hint = "give all VFs of a card the same tags in [pci]device_spec, or name the tag in the alias"
        return _reason("placement.eligible", situation, before, after, text, hint)
    if of_class is None:
        text = f"{_devices(count)} {_verb(count, 'match')} {label(situation.request)}, {total(after)} of them {_is(total(after))} free in Placement"
    else:
        text = f"{_devices(total(after))} of {of_class} {_is(total(after))} free in Placement, {situation.request.count} wanted for {label(situation.request)}"
    if situation.apart:
        text += ", each from a different provider because of group_policy isolate"
    port_only_note = left_to_ports(situation.request, [candidate.pool for candidate in before])
    if port_only_note:
        return _reason("placement.eligible", situation, before, after, f"{text}: {port_only_note}", PHYSNET_ADVICE)
    hint = for_admins(
        "`jetbridge devices` names those that were used and wait to be cleaned, `openstack resource provider"
        " inventory list UUID` those that are reserved, and `openstack resource provider show --allocations UUID`"
        " the consumers of the others"
    )
    return _reason("placement.eligible", situation, before, after, text, hint)


PHYSNET_ADVICE = "to let aliases use them, remove physical_network from their line in [pci]device_spec"


def left_to_ports(request: PciRequest, pools: Iterable[Pool]) -> str:
    """Explain that a ``physical_network`` tag keeps the alias's devices out of Placement.

    Return "" if no matching device is known to have that tag.
    """
    if any(alternative.get(name) for alternative in request.spec for name in NOT_COMPARED):
        return ""  # classes and traits cannot be checked for devices outside Placement
    count = sum(pool.count for pool in pools if pool.tags.get("physical_network") and could_serve(pool, request))
    if not count:
        return ""
    has, them = ("has", "it") if count == 1 else ("have", "them")
    return f"{_devices(count)} of {label(request)} {has} a physical_network, so that only ports get {them}"


def providers(situation: FitContext, before: Candidates, after: Candidates) -> Reason:
    listed = Counter(situation.providers)
    pools = Counter(candidate.pool.rp_uuid for candidate in before if candidate.pool.rp_uuid in listed)
    ambiguous = sorted(provider for provider, count in pools.items() if provider and count > 1)
    unserved = sorted(set(listed) - {candidate.pool.rp_uuid for candidate in after})
    if listed.total() != situation.request.count:
        text = f"Placement's choice names {_devices(listed.total())}, {situation.request.count} wanted"
    elif ambiguous:
        text = f"provider {', '.join(ambiguous)} stands for devices of different kinds"
    elif not unserved:  # a later step refused what Placement chose
        text = f"Placement chose {total(after)} of the {_devices(total(before))} that match {label(situation.request)}"
        return _reason("pci.providers", situation, before, after, text, None)
    else:
        text = f"the devices of provider {', '.join(unserved)}, which Placement chose, are not free or don't match"
    hint = "the host's devices and Placement disagree: they are reported again at the host's next periodic pass"
    return _reason("pci.providers", situation, before, after, text, hint)


def dependency(situation: FitContext, before: Candidates, after: Candidates) -> Reason:
    text = (
        f"{_devices(total(before))} match {label(situation.request)}, but only {total(after)} of them together: "
        "a PF and its VFs exclude each other"
    )
    return _reason("pci.dependency", situation, before, after, text, "ask for PFs or for VFs, not for either")


def numa(situation: FitContext, before: Candidates, after: Candidates) -> Reason:
    request, cells = situation.request, situation.cells
    assert cells is not None  # without cells this step removes no device
    guest = _nodes(cells.chosen)
    if request.policy is NumaPolicy.SOCKET and None in cells.sockets.values():
        rule = f"policy socket needs every host node's socket, and the host doesn't report it (guest on {guest})"
    elif request.policy is NumaPolicy.SOCKET:
        rule = f"policy socket allows only {_nodes(socket_nodes(cells))}, the sockets of the guest"
    elif request.policy is NumaPolicy.REQUIRED:
        rule = f"policy required allows only the guest's {guest}"
    else:
        rule = f"policy {request.policy} allows only the guest's {guest} and devices of unknown node"
    where = _nodes({candidate.pool.numa_node for candidate in before})
    text = f"{_devices(total(before))} {_verb(total(before), 'match')}, on {where}, but {rule}: {total(after)} left"
    return _reason("pci.numa", situation, before, after, text, _looser_policy(situation, before))


def _looser_policy(situation: FitContext, before: Candidates) -> str:
    request, cells = situation.request, situation.cells
    assert cells is not None
    # ``cells`` may list every node that the guest could use, though it may get only one. Try each alone.
    places = [replace(cells, chosen=frozenset({cell})) for cell in cells.chosen]
    enough = next(
        (
            policy
            for policy in (NumaPolicy.LEGACY, NumaPolicy.SOCKET)
            if any(total(allowed_by(policy, before, place, request.count)) >= request.count for place in places)
        ),
        NumaPolicy.PREFERRED,  # accepts any device
    )
    if request.from_port:
        return f"numa_affinity_policy {enough} on the port would accept them"
    return f"policy {enough} would accept them: the policy comes from the flavor's hw:pci_numa_affinity_policy, or else the image's hw_pci_numa_affinity_policy, or else the alias's numa_policy"


def _nearest_miss(situation: FitContext, before: Candidates, after: Candidates) -> str | None:
    """Describe the most common mismatch among the rejected devices that differ in exactly one property."""
    kept = {candidate.index for candidate in after}
    misses: Counter[tuple[str, str | None, str | None]] = Counter()
    for candidate in before:
        if candidate.index not in kept:
            for miss in _single_misses(situation.request, candidate):
                misses[miss] += candidate.count
    if not misses:
        return None
    (name, wanted, have), count = min(misses.items(), key=lambda item: (-item[1], str(item[0])))
    return f"{_devices(count, 'free')} {_verb(count, 'differ')} only in {_difference(name, wanted, have, situation.request)}"


def _single_misses(request: PciRequest, candidate: Candidate) -> set[tuple[str, str | None, str | None]]:
    misses: set[tuple[str, str | None, str | None]] = set()
    if request.from_port and not _may_be_nic(candidate.pool):
        return misses
    for alternative in request.spec:
        if alternative.get("resource_class"):
            continue  # resource classes are not compared here, so the device may have another class
        wrong = mismatches(candidate.pool, alternative, from_port=request.from_port)
        untyped = request.from_port and "dev_type" not in alternative
        if untyped and candidate.pool.dev_type in (DeviceType.PF, DeviceType.VDPA):
            continue  # a later step would refuse it for its type
        if len(wrong) == 1:
            misses.add((wrong[0], alternative[wrong[0]], pool_value(candidate.pool, wrong[0])))
    return misses


def _may_be_nic(pool: Pool) -> bool:
    """Guess from the product, or else the vendor, whether the pool holds NICs. Pools have no device class."""
    if pool.parent_ifname or "physical_network" in pool.tags:
        return True
    known = PRODUCTS.get((pool.vendor_id, pool.product_id))
    return known[1].startswith("0x02") if known else pool.vendor_id not in _GPU_VENDORS


def _difference(name: str, wanted: str | None, have: str | None, request: PciRequest) -> str:
    difference = f"{name}: {have or 'not set'} instead of {wanted or 'none'}"
    if name in ("vendor_id", "product_id"):
        return f"{difference}; compare it with the alias"
    if name != "dev_type":
        condition = "if they are NICs, " if name == "physical_network" and have is None else ""
        return f"{difference}; {condition}set it in their device_spec line"
    if request.from_port:
        return f"{difference}; ports of VNIC type {_VNIC_TYPES[DeviceType(have)]} get them" if have else difference
    if have == DeviceType.VDPA:
        return difference
    return f"{difference}; {how_to_ask_for(str(have), request.alias_name)}"


def _described(alternative: Properties) -> str:
    ids = f"{alternative.get('vendor_id') or '*'}:{alternative.get('product_id') or '*'}"
    words = [] if ids == "*:*" else [ids]
    if alternative.get("dev_type"):
        words.append(str(alternative["dev_type"]))
    hidden = NOT_COMPARED | {"vendor_id", "product_id", "dev_type"}
    words += [f"{name}={value or 'none'}" for name, value in sorted(alternative.items()) if name not in hidden]
    return " ".join(words) or "any device"


def _class_only_request(request: PciRequest) -> str | None:
    """Return the resource class of an alias that has no properties to match against pools."""
    for alternative in request.spec:
        if alternative.get("resource_class") and not alternative.keys() - NOT_COMPARED:
            return alternative["resource_class"]
    return None


def _reason(
    rule: str, situation: FitContext, before: Candidates, after: Candidates, text: str, hint: str | None
) -> Reason:
    return Reason(
        rule=rule,
        text=text,
        request=label(situation.request),
        before=total(before),
        after=total(after),
        hint=hint,
    )


def _takers_phrase(by_index: Mapping[int, Collection[str]], candidates: Candidates) -> str:
    """Return a phrase such as ``request GPU takes``, or "" if no request is listed for the candidates."""
    names = sorted({name for candidate in candidates for name in by_index.get(candidate.index, ())})
    if len(names) < 2:
        return "".join(f"request {name} takes" for name in names)
    return f"requests {', '.join(names[:-1])} and {names[-1]} take"


def _blocking_kind(situation: FitContext, candidates: Candidates) -> str:
    blocked = [candidate for candidate in candidates if candidate.index in situation.blockers]
    return "VFs" if blocked[0].pool.dev_type is DeviceType.PF else "PF"


def _nodes(nodes: Iterable[int | None]) -> str:
    known = sorted(node for node in nodes if node is not None)
    words = [str(node) for node in known] + (["unknown"] if None in set(nodes) else [])
    return f"NUMA node {', '.join(words)}" if words else "no NUMA node"


def _devices(count: int, kind: str = "") -> str:
    noun = "device" if count == 1 else "devices"
    return f"{count} {kind} {noun}" if kind else f"{count} {noun}"


def _verb(count: int, verb: str) -> str:
    return (verb + ("es" if verb.endswith("ch") else "s")) if count == 1 else verb


def _is(count: int) -> str:
    return "is" if count == 1 else "are"
