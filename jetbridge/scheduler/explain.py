"""Summarises why no valid host was found."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from jetbridge.model.verdict import VerdictGroup
from jetbridge.reasons import OTHER_DEVICES, Reason, counted

MOST_REASONS = 3
"""The number of reasons shown per filter. The rest are only counted."""

MOST_CHARACTERS = 1200

TOO_FEW = (OTHER_DEVICES, "pci.count", "placement.eligible")
"""The rules that refuse a host for having too few free devices of the requested kind."""

OFFER = "[pci]device_spec must list the devices to expose (jetbridge scan prints the lines)"

_Told = tuple[Reason, int]
"""A reason and how many hosts one filter refused with the same rule and text."""


def summary(
    groups: Sequence[VerdictGroup], in_all: Mapping[str, str | None] | None = None, *, beside_others: bool = False
) -> str:
    """Describe how many hosts each filter refused and why, followed by hints.

    Filters are listed by the number of hosts refused. Refusals with the same rule and text are counted together and use
    the first hint among them. Hints for hosts that have the requested devices come before hints for hosts that have
    other devices, because a fault's message is truncated.

    ``in_all`` describes, by alias, how many matching devices exist; None means that no host offers any. If some exist,
    hints about devices with other IDs are dropped. ``beside_others`` means that ``groups`` counted devices for pending
    servers, which ``in_all`` does not.
    """
    if not groups:
        return "No compute host is known: start an agent and check its log."
    fallen: Counter[str | None] = Counter()
    for group in groups:
        if not group.passed:
            fallen[group.filter] += group.host_count
    parts: list[str] = []
    reasons: list[Reason] = []
    for name, count in fallen.most_common():
        told = _told(group for group in groups if group.filter == name)
        verb = "refused " if not parts else ""
        parts.append(f"{count} {verb}by {name} ({_reasons(told)})")
        reasons += [reason for reason, _ in told[:MOST_REASONS]]
    known = {alias: words for alias, words in (in_all or {}).items() if words is not None}
    nearest = sorted(reasons, key=lambda reason: reason.rule == OTHER_DEVICES)
    hints = list(dict.fromkeys(hint for reason in nearest if (hint := _hint(reason, known))))[:MOST_REASONS]
    lacking = {reason.request for reason in reasons if reason.rule in TOO_FEW}
    only_devices = all(group.reason and group.reason.rule in TOO_FEW for group in groups)
    most = _most(groups) if only_devices and not beside_others else {}
    existing = "".join(f". {words}{most.get(alias, '')}" for alias, words in known.items() if alias in lacking)
    if nowhere := [alias for alias in in_all or {} if alias in lacking - known.keys()]:
        existing += f". No host offers a device of {' or '.join(nowhere)}: {OFFER}"
    if len(lacking & known.keys()) > 1 and only_devices:
        existing += f". No host has enough of {' and '.join(alias for alias in known if alias in lacking)} at once"
    advice = f". {'Hint' if len(hints) == 1 else 'Hints'}: {'; '.join(hints)}" if hints else ""
    considered = sum(group.host_count for group in groups)
    return _cut(f"{counted(considered, 'host')} considered: {', '.join(parts)}{existing}{advice}")


def _most(groups: Iterable[VerdictGroup]) -> dict[str, str]:
    """Describe, by alias, the most free devices on any one host, if several hosts have some.

    This explains a refusal when the fleet as a whole has enough.
    """
    free: dict[str, list[int]] = {}
    for group in groups:
        if group.reason and group.reason.request and group.reason.after:
            free.setdefault(group.reason.request, []).extend([group.reason.after] * group.host_count)
    return {alias: f", at most {max(hosts)} on one host" for alias, hosts in free.items() if len(hosts) > 1}


def _hint(reason: Reason, in_all: Mapping[str, str]) -> str | None:
    return None if reason.rule == OTHER_DEVICES and reason.request in in_all else reason.hint


def _told(groups: Iterable[VerdictGroup]) -> list[_Told]:
    """Order reasons by frequency. Hosts without a matching device come last, because a fault is truncated."""
    found: dict[tuple[str, str], _Told] = {}
    for group in groups:
        if group.reason is not None:
            key = group.reason.rule, group.reason.text
            reason, hosts = found.get(key, (group.reason, 0))
            found[key] = reason if reason.hint else group.reason, hosts + group.host_count
    return sorted(found.values(), key=lambda told: (told[0].rule == OTHER_DEVICES and not told[0].after, -told[1]))


def _reasons(told: Sequence[_Told]) -> str:
    if len(told) == 1:
        return told[0][0].text
    texts = [f"{counted(hosts, 'host')}: {reason.text}" for reason, hosts in told[:MOST_REASONS]]
    rest = sum(hosts for _, hosts in told[MOST_REASONS:])
    return "; ".join([*texts, f"{counted(rest, 'host')} for other reasons"] if rest else texts)


def _cut(text: str) -> str:
    return text if len(text) <= MOST_CHARACTERS else text[: MOST_CHARACTERS - 1].rstrip() + "…"
