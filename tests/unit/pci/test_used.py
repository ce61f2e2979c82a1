"""Which functions are withheld after a guest has used one."""

from dataclasses import replace

import pytest

from jetbridge.pci.device import Condition, DeviceType, Status
from jetbridge.pci.used import Clearance, Use, problem_of, suspected_use, use_of, with_conditions
from jetbridge.pci.wiring import Wiring
from tests.unit.pci.build import by_address, device, report

GPU, SOUND, VF, SIBLING, OTHER = "0000:01:00.0", "0000:01:00.1", "0000:01:00.4", "0000:01:00.5", "0000:02:00.0"
USE = Use(GPU, "10de", "1eb8")


@pytest.mark.parametrize(
    ("one_time_use", "cleaner", "in_placement", "clearance"),
    [
        (False, False, True, None),
        (False, True, False, "cleaner"),
        (True, True, True, "cleaner"),
        (True, False, False, "cleaner"),
        (True, False, True, "placement"),
    ],
)
def test_placement_clears_only_a_one_time_use_device_without_a_cleaner(one_time_use, cleaner, in_placement, clearance):
    use = use_of(device(GPU, one_time_use=one_time_use), cleaner=cleaner, in_placement=in_placement)
    assert (use and use.clearance) == clearance


@pytest.mark.parametrize(
    ("used", "withheld"), [(GPU, {GPU, SOUND, VF, SIBLING}), (SOUND, {GPU, SOUND, VF, SIBLING}), (VF, {GPU, VF})]
)
def test_a_released_function_withholds_those_that_give_access_to_it(used, withheld):
    devices = by_address(
        device(GPU, DeviceType.PF, wiring=Wiring(unit=GPU)),
        device(SOUND, wiring=Wiring(unit=GPU)),
        device(VF, DeviceType.VF, parent_addr=GPU),
        device(SIBLING, DeviceType.VF, parent_addr=GPU),
        device(OTHER),
    )
    use = replace(USE, address=used, parent_addr=devices[used].parent_addr)
    changed = with_conditions(devices, [use])
    assert {each.address: each.condition for each in changed} == dict.fromkeys(withheld, Condition.CLEANING)
    assert with_conditions(devices | by_address(*changed), []) == [devices[each.address] for each in changed]
    assert with_conditions(devices, [replace(use, claim_uuid="claim")]) == []


@pytest.mark.parametrize("state", [{"status": Status.ALLOCATED}, {"condition": Condition.HELD}])
def test_a_device_that_a_guest_has_keeps_its_condition(state):
    assert with_conditions(by_address(device(GPU, **state)), [USE]) == []


def test_a_one_time_use_device_is_withheld_until_placement_has_reserved_it():
    use = replace(USE, clearance=Clearance.PLACEMENT)
    (used,) = with_conditions(by_address(device(GPU, one_time_use=True, extra_info={"driver": "nvidia"})), [use])
    assert (used.condition, used.extra_info) == (Condition.CLEANING, {"driver": "nvidia", "one_time_use": "used"})
    reserved = replace(used, extra_info={"one_time_use": "reserved"})
    assert with_conditions(by_address(reserved), [use]) == [replace(reserved, condition=Condition.OK)]
    assert with_conditions(by_address(reserved), [USE]) == []  # its cleaner has still to run


@pytest.mark.parametrize("clearance", Clearance)
def test_an_assigned_function_awaits_cleaning_only_if_another_guest_may_have_used_it(clearance):
    released = replace(USE, clearance=clearance)
    assert released.awaits_cleaning
    assert not released.changed_hands
    assert replace(released, claim_uuid="claim").awaits_cleaning is (clearance in ("admin", "before_start"))


def test_a_record_describes_a_device_unless_its_ids_or_its_serial_number_differ():
    use = replace(USE, serial="1")
    assert use.describes(device(OTHER, serial="1"))
    assert use.describes(device(OTHER))
    assert not use.describes(device(GPU, serial="2"))
    assert not use.describes(device(GPU, product_id="20b0"))


def test_of_functions_without_a_history_only_a_drive_waits_for_an_admin():
    drive = suspected_use(report(OTHER, "144d:a808", serial="S4", **{"class": "0x010802"}))
    vf = suspected_use(report(VF, parent_addr=GPU, **{"class": "0x030200"}))
    assert drive == Use(OTHER, "144d", "a808", serial="S4", clearance=Clearance.ADMIN)
    assert vf == replace(USE, address=VF, parent_addr=GPU)
    assert problem_of(drive, "h1", None).fix.startswith("Save any data")
    assert problem_of(vf, "h1", None) is None
    assert problem_of(vf, "h1", "it timed out").cause == f"{VF} is not cleaned: it timed out."
