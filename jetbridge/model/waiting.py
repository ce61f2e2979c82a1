"""The flavor keys and the scheduler hint that let a server wait for devices, or give them up when they are needed."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from jetbridge.errors import Invalid
from jetbridge.model.flavor import Flavor
from jetbridge.model.time_limit import format_duration, parse_duration
from jetbridge.pci.parsing import lenient_bool

WAIT_KEY = "jetbridge:wait"
PREEMPTIBLE_KEY = "jetbridge:preemptible"
WAIT_HINT = "wait"

Hints = Mapping[str, Sequence[str]]


def wait_seconds(flavor: Flavor, hints: Hints | None = None) -> int:
    """Return how long a request may wait for devices. Pass the hints only for a create."""
    allowed = parse_duration(flavor.extra_specs.get(WAIT_KEY, "")) or 0
    hinted = (hints or {}).get(WAIT_HINT)
    return min(parse_duration(hinted[0]) or 0, allowed) if hinted else allowed


def is_preemptible(flavor: Flavor) -> bool:
    return lenient_bool(flavor.extra_specs.get(PREEMPTIBLE_KEY))


def check_hint(flavor: Flavor, hints: Hints) -> None:
    """Raise ``Invalid`` unless the hint shortens the flavor's wait. With other flavors, it may be a filter plug-in's."""
    if WAIT_KEY in hints:
        raise Invalid(f"Invalid scheduler hint {WAIT_KEY}: that is the flavor key. The hint's name is {WAIT_HINT}.")
    allowed = wait_seconds(flavor)
    if not allowed or WAIT_HINT not in hints:
        return
    text = ",".join(hints[WAIT_HINT])
    seconds = 0 if text == "0" else parse_duration(text)
    if seconds is None or seconds > allowed or len(hints[WAIT_HINT]) > 1:
        raise Invalid(
            f"Invalid scheduler hint {WAIT_HINT}={text[:40]!r}: give 0, or a duration such as 90m of at most"
            f" {format_duration(allowed)}, the {WAIT_KEY} of flavor {flavor.name}."
        )
