"""Finds the mistakes in a configuration that would offer more devices than its author meant. Pure.

A mistaken line still matches, so a guest keeps its devices with their tags and providers. Each of them gets a problem,
which withholds it from further servers.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from jetbridge.pci.address import FIELDS
from jetbridge.pci.device_spec import DeviceSpec, Report
from jetbridge.pci.keys import KNOWN_TAGS, SELECTORS, is_unsupported_restriction, meant_key
from jetbridge.pci.parsing import nearest
from jetbridge.pci.problem import Problem

MISCONFIGURED = "misconfigured"
VGPU_SECTIONS = ("[devices]", "[mdev_", "[vgpu_")

_MAX_KEY_SHOWN = 80


class Mistake(NamedTuple):
    """A key that stands for the known key ``meant``. Without one, it is a restriction that Jetbridge does not have."""

    key: str
    meant: str | None
    cause: str
    fix: str


def mistakes_of(spec: DeviceSpec) -> Iterator[Mistake]:
    """Yield the line's mistaken keys. Its other unknown keys are private tags."""
    for key, value in spec.tags.items():
        if key not in KNOWN_TAGS and (mistake := mistake_of(key, value)):
            yield mistake
    yield from address_mistakes(spec)


def mistake_of(unknown_key: str, value: str | None) -> Mistake | None:
    if meant := meant_key(unknown_key, value):
        return misspelt(unknown_key, meant)
    if not is_unsupported_restriction(unknown_key, value):
        return None
    shown = unknown_key[:_MAX_KEY_SHOWN]
    fix = f"remove {shown}, and select only the devices for guests with product_id and address"
    return Mistake(unknown_key, None, f"{shown} does not restrict what device_spec selects", fix)


def misspelt(key: str, meant: str) -> Mistake:
    return Mistake(key, meant, f"{key[:_MAX_KEY_SHOWN]} is not a known key, {meant} is", f"write {meant}")


def address_mistakes(spec: DeviceSpec) -> Iterator[Mistake]:
    for key in spec.ignored_keys:
        shown, meant = key[:_MAX_KEY_SHOWN], "slot" if key == "device" else nearest(key, FIELDS)
        cause = f"key {shown} of address is ignored, known are domain, bus, slot and function"
        yield Mistake(key, meant, cause, f"write {meant}" if meant else f"remove {shown}")


def withheld_by_lines(specs: Sequence[DeviceSpec], reports: Iterable[Report]) -> dict[str, Problem]:
    """Return the problem of each function that a ``[pci]device_spec`` line with a mistaken key selects."""
    mistakes = {spec.position: list(mistakes_of(spec)) for spec in specs}
    if not any(mistakes.values()):
        return {}
    problems = {}
    for report in reports:
        matching = [spec for spec in specs if spec.gives(report)]
        if matching and not _offers_as_meant(matching, mistakes):
            first = matching[0]
            problems[report["address"]] = line_problem("[pci]device_spec", first, mistakes[first.position][0])
    return problems


def line_problem(option: str, spec: DeviceSpec, mistake: Mistake) -> Problem:
    """Members can read a device's problem, so it does not quote the line, which may have a path."""
    cause = f"Line {spec.position} of {option} has a mistaken key: {mistake.cause}."
    return Problem(MISCONFIGURED, cause, f"In that line, {mistake.fix}. Then restart the host's service.")


def withheld_by_options(
    ignored: Sequence[str], sections: tuple[str, ...], functions: Iterable[str]
) -> dict[str, Problem]:
    """Return a problem for all ``functions``, if the label of an ``ignored`` restriction starts like ``sections``."""
    label = next((label for label in ignored if label.startswith(sections)), None)
    if label is None:
        return {}
    cause = f"{label} is meant to restrict the offered devices, but Jetbridge has no such option."
    fix = "Follow the advice of `jetbridge lint`, and restart the host's service."
    return dict.fromkeys(functions, Problem(MISCONFIGURED, cause, fix))


def _offers_as_meant(matching: Sequence[DeviceSpec], mistakes: Mapping[int, Sequence[Mistake]]) -> bool:
    """Return whether a function would be offered in the same way once its first matching line is corrected.

    That is so if only the line's selection is mistaken, and the next one is correct and offers it with the same tags.
    """
    first = matching[0]
    if not mistakes[first.position]:
        return True
    if any(mistake.meant not in (*SELECTORS, *FIELDS) for mistake in mistakes[first.position]):
        return False
    if len(matching) == 1 or mistakes[matching[1].position]:
        return False
    correct = matching[1]
    mistaken_keys = {mistake.key for mistake in mistakes[first.position]}
    tags = {key: value for key, value in first.tags.items() if key not in mistaken_keys}
    return (tags, first.rom_file) == (correct.tags, correct.rom_file)
