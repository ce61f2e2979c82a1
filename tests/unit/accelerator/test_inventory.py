"""Deriving accelerators and attach handles from a host's devices, and the changes between inventories."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from jetbridge.accelerator.inventory import changes, declared
from jetbridge.errors import InvalidConfiguration
from jetbridge.model.accelerator import Accelerator, AcceleratorCondition, AttachHandle, AttachType
from tests.unit.accelerator.hosts import T4, id_generator, report, specs

GPU = {**T4, "type": "GPU"}
PF = "0000:81:00.0"


def accelerators_of(lines: list[dict[str, Any]], *reports: dict[str, Any]) -> tuple[Accelerator, ...]:
    return declared(specs(*lines), reports, 1, "gpu1", id_generator())


def with_row_ids(*found: Accelerator) -> tuple[Accelerator, ...]:
    """Add the ids that the database would assign."""
    return tuple(
        replace(
            each,
            id=index,
            handles=tuple(
                replace(handle, id=10 * index + position, accelerator_id=index)
                for position, handle in enumerate(each.handles)
            ),
        )
        for index, each in enumerate(found, start=1)
    )


def with_bound_handle(accelerator: Accelerator, position: int = 0) -> Accelerator:
    handles = list(accelerator.handles)
    handles[position] = replace(handles[position], arq_uuid="arq")
    return replace(accelerator, handles=tuple(handles))


def test_a_function_is_a_device_with_one_handle() -> None:
    (found,) = accelerators_of([GPU], report("0000:3b:00.0"), report("0000:5e:00.0", product_id="26b9"))
    (handle,) = found.handles
    assert (found.address, found.name, found.resource_class) == (
        "0000:3b:00.0",
        "gpu1_accelerator_0000:3b:00.0",
        "PGPU",
    )
    assert (handle.attach_type, handle.info) == (
        AttachType.PCI,
        {"domain": "0000", "bus": "3b", "device": "00", "function": "0"},
    )


def test_virtual_functions_are_handles_of_their_card() -> None:
    (card,) = accelerators_of([GPU], report("0000:81:10.0", PF), report("0000:81:10.2", PF))
    assert (card.address, [handle.address for handle in card.handles]) == (PF, ["0000:81:10.0", "0000:81:10.2"])


def test_pf_is_not_offered_when_its_vfs_are() -> None:
    (card,) = accelerators_of([GPU], report(PF), report("0000:81:10.0", PF))
    assert [handle.address for handle in card.handles] == ["0000:81:10.0"]


def test_mediated_devices_are_handles_of_their_parent() -> None:
    (card,) = accelerators_of([{**GPU, "mdev_type": "nvidia-55", "mdev_count": 2}], report("0000:3b:00.0"))
    assert [(handle.attach_type, handle.position) for handle in card.handles] == [("MDEV", 0), ("MDEV", 1)]
    assert card.handles[0].info["asked_type"] == "nvidia-55"


def test_vfs_of_one_card_with_different_traits_are_refused() -> None:
    lines = [{**GPU, "address": "0000:81:10.0"}, {**GPU, "address": "0000:81:10.2", "traits": "CUSTOM_B"}]
    with pytest.raises(InvalidConfiguration, match="same type, class and traits"):
        accelerators_of(lines, report("0000:81:10.0", PF), report("0000:81:10.2", PF))


def test_unchanged_inventory_produces_no_changes() -> None:
    found = accelerators_of([GPU], report("0000:3b:00.0"), report("0000:81:10.0", PF), report("0000:81:10.2", PF))
    assert not changes(with_row_ids(*found), found).any


def test_new_accelerators_are_saved_and_missing_ones_removed() -> None:
    old = with_row_ids(*accelerators_of([GPU], report("0000:3b:00.0")))
    new = accelerators_of([GPU], report("0000:5e:00.0"))
    change = changes(old, new)
    assert (change.saved, change.removed) == (new, old)


def test_handle_of_a_missing_vf_is_removed() -> None:
    (old,) = with_row_ids(*accelerators_of([GPU], report("0000:81:10.0", PF), report("0000:81:10.2", PF)))
    change = changes([old], accelerators_of([GPU], report("0000:81:10.0", PF)))
    assert change.handles_removed == old.handles[1:]


def test_missing_bound_handle_is_kept_as_lost() -> None:
    (old,) = with_row_ids(*accelerators_of([GPU], report("0000:3b:00.0")))
    change = changes([with_bound_handle(old)], ())
    assert change.removed == ()
    (kept,) = change.saved
    assert kept.handles[0].condition is AcceleratorCondition.LOST
    assert not changes([kept], ()).any
    (found_again,) = changes([kept], accelerators_of([GPU], report("0000:3b:00.0"))).saved
    assert found_again.handles[0].condition is AcceleratorCondition.OK


def test_changed_line_does_not_convert_a_bound_handle() -> None:
    (old,) = with_row_ids(*accelerators_of([GPU], report("0000:3b:00.0")))
    new = accelerators_of([{**GPU, "mdev_type": "nvidia-55", "mdev_count": 1}], report("0000:3b:00.0"))

    def kinds(handles: tuple[AttachHandle, ...]) -> list[tuple[str, str]]:
        return [(handle.attach_type.value, handle.condition.value) for handle in handles]

    (changed,) = changes([with_bound_handle(old)], new).saved
    assert kinds(changed.handles) == [("PCI", "lost")]
    (free,) = changes([old], new).saved
    assert kinds(free.handles) == [("MDEV", "ok")]
    assert free.handles[0].id == old.handles[0].id


def test_handle_info_includes_the_physical_network() -> None:
    nics = [
        {"address": address, "type": "NIC", "physical_network": name}
        for address, name in (("3b:00.0", "n1"), ("5e:00.0", None))
    ]
    wired, unwired = accelerators_of(nics, report("0000:3b:00.0"), report("0000:5e:00.0"))
    assert wired.handles[0].info["physical_network"] == "n1"
    assert "physical_network" not in unwired.handles[0].info
