"""Chooses the flavor, image and network of a launch, for the commands and the web console. Pure.

The arguments are the rows of ``/jetbridge/v1/launch-options``. Each function raises ``NoChoice`` if the user must decide.
"""

from __future__ import annotations

import re
import shlex
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from typing import Any, NamedTuple, TypeVar

from jetbridge.errors import Invalid
from jetbridge.printable import is_printable
from jetbridge.views.capacity import FlavorCapacity
from jetbridge.views.launch import LaunchFlavor, LaunchImage, LaunchNetwork

Row = TypeVar("Row", LaunchFlavor, LaunchImage, LaunchNetwork)
FlavorRow = TypeVar("FlavorRow", bound=FlavorCapacity)

DEFAULT_TAG = "default"
"""Marks the image that a launch takes if there are several."""
MAX_LISTED = 20


class NoChoice(Invalid):
    """The message lists the options that the user can give."""


class GpuRequest(NamedTuple):
    """None stands for the only model, and for the fewest GPUs."""

    model: str | None = None
    number: int | None = None

    @classmethod
    def parse(cls, text: str) -> GpuRequest:
        """Read MODEL, MODEL:COUNT, COUNT x MODEL, COUNT or none. A longer number, such as 4090, is a model."""
        text = text.strip()
        if text.lower() == "none":
            return cls(number=0)
        if re.fullmatch("[0-9]{1,2}", text):
            return cls(number=int(text))
        if counted := re.fullmatch("(.+):([0-9]{1,3})", text):
            return cls(counted[1], int(counted[2]))
        if counted := re.fullmatch("([1-9][0-9]?) ?x ?(.+)", text):
            return cls(counted[2], int(counted[1]))
        return cls(text)


def option_for(flavor: FlavorCapacity, flavors: Sequence[FlavorCapacity]) -> str:
    """Return the option that chooses this flavor: by its GPUs if that is enough, and else by its name."""
    if flavor["gpus"]:
        with suppress(NoChoice):
            if choose_flavor(flavors, GpuRequest.parse(_gpu_option(flavor))) is flavor:
                return f"--gpu {_gpu_option(flavor)}"
    return f"--flavor {shlex.quote(flavor['name'])}"


def choose_flavor(flavors: Sequence[FlavorRow], wanted: GpuRequest | None = None) -> FlavorRow:
    model, number = wanted or GpuRequest()
    usable = [each for each in flavors if each["limited_by"] != "flavor"]
    if not usable:
        raise NoChoice("there is no flavor, which is a size for servers. An admin runs `jetbridge flavor generate`")
    with_gpus = [each for each in usable if each["gpus"]]
    if number == 0:
        return _only_size([each for each in usable if not each["devices"]])
    if not with_gpus and wanted is None:
        return _only_size(usable)
    if not with_gpus:
        raise NoChoice("no flavor has a GPU. Leave out --gpu, or ask an admin to run `jetbridge flavor generate`")
    of_model = with_gpus if model is None else _of_model(with_gpus, model)
    if not of_model:
        raise _gpu_choices(f"there is no GPU named {model!r}", with_gpus)
    matching = [each for each in of_model if number in (None, _count(each))]
    if not matching:
        problem = (
            f"no server with {number} of these GPUs is offered. If a machine has 2, 4 or 8, an admin adds those sizes"
            " with `jetbridge flavor generate`"
        )
        raise _gpu_choices(problem, with_gpus)
    if len({_model(each) for each in matching}) > 1:
        raise _gpu_choices("there are several GPU models", matching)
    return min(matching, key=lambda each: (_count(each), _preference(each)))


def choose_image(images: Sequence[LaunchImage], flavor: LaunchFlavor | None = None) -> LaunchImage:
    """Choose among the operating systems, and prefer a prepared copy that suits the flavor's GPUs.

    The built-in test image counts only if there is no other. ``images`` begins with the newest.
    """
    offered = [each for each in images if not each["iso"]]
    systems = [each for each in offered if not each["builtin"]]
    prepared = [each for each in systems if each["prepared"]]
    suitable = [each for each in prepared if flavor and each["id"] in flavor["prepared_images"]]
    bases = _tagged(offered) or [each for each in systems if not each["snapshot"]]
    newest_copies = {each["prepared"]["base"]: each for each in reversed(suitable) if each["prepared"]}
    copies = [newest_copies[each["id"]] for each in bases if each["id"] in newest_copies]
    candidates = copies or bases or list(newest_copies.values()) or prepared or systems or offered
    if not candidates:
        raise NoChoice("there is no image with an operating system. An admin adds one with `jetbridge image add`")
    if len(candidates) > 1:
        raise _named_choices("there are several images", "--image", systems, images)
    return candidates[0]


def _tagged(images: Sequence[LaunchImage]) -> list[LaunchImage]:
    """The tag of a prepared image counts for its base, which serves the GPUs that it does not suit."""
    by_id, tagged = {each["id"]: each for each in images}, {}
    for image in (each for each in images if DEFAULT_TAG in each["tags"]):
        prepared = image["prepared"]
        meant = by_id.get(prepared["base"], image) if prepared else image
        tagged[meant["id"]] = meant
    return list(tagged.values())


def choose_network(networks: Sequence[LaunchNetwork]) -> LaunchNetwork | None:
    """Return None if there is no network."""
    routed = [each for each in networks if each["routed"]]
    candidates = routed or [each for each in networks if each["name"] == "default"] or networks
    if len(candidates) > 1:
        raise _named_choices("there are several networks", "--network", networks, networks)
    return candidates[0] if candidates else None


def named(rows: Sequence[Row], key: str, noun: str) -> Row:
    """Return the flavor, image or network that has this id, or else this name."""
    found = [each for each in rows if each["id"] == key] or [each for each in rows if each["name"] == key]
    if not rows:
        raise NoChoice(f"there is no {noun} {key!r}, nor any other. Ask an admin to add one")
    if not found:
        raise _named_choices(f"there is no {noun} {key!r}", f"--{noun}", rows, rows)
    if len(found) > 1:
        raise _named_choices(f"several {noun}s are named {key!r}", f"--{noun}", found, rows)
    return found[0]


def size_of(flavor: FlavorCapacity) -> str:
    """Describe a flavor, as in "1 x Tesla T4, 12 CPUs, 51 GiB of memory, 100 GiB of disk"."""
    parts = [f"{count} x {model}" for model, count in flavor["models"].items()]
    parts.append("1 CPU" if flavor["vcpus"] == 1 else f"{flavor['vcpus']} CPUs")
    parts.append(f"{round(flavor['memory_mb'] / 1024, 1):g} GiB of memory")
    if flavor["disk_gb"]:
        parts.append(f"{flavor['disk_gb']} GiB of disk")
    return ", ".join(parts)


def _preference(flavor: FlavorCapacity) -> tuple[Any, ...]:
    """Generated flavors release on stop, so they come before smaller ones that an admin made for a test."""
    size = flavor["vcpus"], flavor["memory_mb"], flavor["disk_gb"]
    other_devices = sum(flavor["models"].values()) - _count(flavor)
    return flavor["preemptible"], other_devices, not flavor["fits"], not flavor["releases_on_stop"], size


def _only_size(flavors: Sequence[FlavorRow]) -> FlavorRow:
    if not flavors:
        raise NoChoice(
            "every flavor has a GPU. Ask an admin for one without, or start a stopped server with"
            " `jetbridge start --without-gpus NAME`"
        )
    if len(flavors) > 1:
        raise _choices(
            "there are several sizes", {f"--flavor {shlex.quote(one['name'])}": size_of(one) for one in flavors}
        )
    return flavors[0]


def _of_model(flavors: Sequence[FlavorRow], text: str) -> list[FlavorRow]:
    """Match whole words, so that a10 is no A100, and rtx4090 is a GeForce RTX 4090. A whole name matches only itself.

    A card's PCI IDs also match, because they were its name until the site had a newer list of names.
    """
    wanted = "".join(_words(text)).lower()
    exact = [each for each in flavors if "".join(_words(_model(each))).lower() == wanted]
    by_name = [each for each in flavors if wanted in _phrases(_words(_model(each).lower()))]
    return exact or by_name or [each for each in flavors if _has_only_card(each, wanted)]


def _has_only_card(flavor: FlavorCapacity, wanted: str) -> bool:
    cards = flavor["gpu_ids"]
    return len(cards) == 1 and wanted in (cards[0].replace(":", ""), cards[0].partition(":")[2])


def _phrases(words: Sequence[str]) -> set[str]:
    return {"".join(words[start:end]) for start in range(len(words)) for end in range(start + 1, len(words) + 1)}


def _words(text: str) -> list[str]:
    return re.findall("[A-Za-z0-9]+", text)


def _gpu_option(flavor: FlavorCapacity) -> str:
    """Name a flavor's GPUs as --gpu does, as in Tesla-T4:2."""
    model = "-".join(_words(_model(flavor)))
    return model if _count(flavor) == 1 else f"{model}:{_count(flavor)}"


def _model(flavor: FlavorCapacity) -> str:
    return " and ".join(sorted(flavor["gpus"]))


def _count(flavor: FlavorCapacity) -> int:
    return sum(flavor["gpus"].values())


def _gpu_choices(problem: str, flavors: Iterable[FlavorCapacity]) -> NoChoice:
    lines: dict[str, str] = {}
    for each in sorted(flavors, key=lambda each: (_model(each), _count(each), _preference(each))):
        state = "free now" if each["fits"] else "not free now"
        lines.setdefault(f"--gpu {_gpu_option(each)}", f"{size_of(each)} ({state})")
    return _choices(problem, lines)


def _named_choices(problem: str, option: str, listed: Sequence[Row], every: Sequence[Row]) -> NoChoice:
    """List each row by its name, or by its id if the name does not identify it."""
    uses = Counter(each["name"] for each in every)
    lines = {}
    for each in listed:
        if each["name"] and uses[each["name"]] == 1:
            lines[f"{option} {shlex.quote(each['name'])}"] = ""
        else:
            lines[f"{option} {each['id']}"] = each["name"] or ""
    return _choices(problem, lines)


def _choices(problem: str, remarks: Mapping[str, str]) -> NoChoice:
    shown = list(remarks)[:MAX_LISTED]
    width = max(map(len, shown))
    lines = [f"  {option:{width}}  {remarks[option]}".rstrip() for option in shown]
    if len(remarks) > MAX_LISTED:
        lines.append(f"  and {len(remarks) - MAX_LISTED} more")
    printable = ("".join(each if is_printable(each) else " " for each in line) for line in lines)
    return NoChoice(problem, fix="\n".join(["choose one of these options:", *printable]))
