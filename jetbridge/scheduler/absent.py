"""Distinguishes hosts that lack a device from hosts where it is in use. The filters see only free devices."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.verdict import VerdictGroup
from jetbridge.reasons import OTHER_DEVICES, Reason, some
from jetbridge.scheduler.select import Outcome

DeviceKinds = Callable[[Collection[str]], Mapping[str, set[str]]]


def with_absent_devices(outcome: Outcome, specs: Sequence[RequestSpec], kinds: DeviceKinds) -> Outcome:
    """Reword the filter results of the server that found no host.

    A group too large to list all its hosts is unchanged.
    """
    if outcome.selections is not None:
        return outcome
    *_, server = outcome.verdicts
    wanted = {
        request.alias_name: {f"{each['vendor_id']}:{each['product_id']}".lower() for each in request.spec}
        for request in specs[0].pci_requests
        if request.alias_name and all(each.get("vendor_id") and each.get("product_id") for each in request.spec)
    }
    groups = tuple(part for group in outcome.verdicts[server] for part in _split(group, wanted, kinds))
    return replace(outcome, verdicts={**outcome.verdicts, server: groups})


def _split(group: VerdictGroup, wanted: Mapping[str, set[str]], kinds: DeviceKinds) -> Iterator[VerdictGroup]:
    reason = group.reason or Reason("", "")
    ids = wanted.get(reason.request or "")
    if (
        not ids
        or reason.after
        or reason.rule not in (OTHER_DEVICES, "pci.count")
        or group.host_count > len(group.hosts)
    ):
        yield group
        return
    parts: dict[Reason, list[str]] = {}
    for host, offered in kinds(group.hosts).items():
        text = f"the host offers no {reason.request} ({some(ids)}) for passthrough"
        absent = replace(reason, rule=OTHER_DEVICES, text=f"{text}, only {some(offered)}" if offered else text)
        parts.setdefault(reason if ids & offered else absent, []).append(host)
    yield from (VerdictGroup(group.filter, each, len(hosts), tuple(hosts)) for each, hosts in parts.items())
