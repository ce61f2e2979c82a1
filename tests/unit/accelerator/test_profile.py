"""Validating device profiles and converting them to request groups."""

from __future__ import annotations

from typing import Any

import pytest

from jetbridge.accelerator.profile import check_profile, devices_of, request_groups
from jetbridge.errors import Invalid
from jetbridge.model.request_group import RequestGroup

NOVA_OWNER_TRAITS = frozenset({"OWNER_NOVA"})


def test_each_profile_group_becomes_a_request_group() -> None:
    profile = [
        {"resources:FPGA": "1", "trait:CUSTOM_CARD_A": "required"},
        {"resources:PGPU": "1", "accel:bitstream_id": "x", "trait:CUSTOM_OLD": "forbidden"},
    ]
    assert request_groups(profile) == (
        (
            RequestGroup("device_profile_0", {"FPGA": 1}, frozenset({"CUSTOM_CARD_A"}), NOVA_OWNER_TRAITS),
            RequestGroup("device_profile_1", {"PGPU": 1}, frozenset(), NOVA_OWNER_TRAITS | {"CUSTOM_OLD"}),
        ),
        (),
    )


def test_port_id_is_appended_to_the_requester_id() -> None:
    (group,), _ = request_groups([{"resources:FPGA": "1"}], port_id="aa11")
    assert group.requester_id == "device_profile_0aa11"


def test_keys_of_other_forms_are_ignored() -> None:
    (group,), warnings = request_groups([{"resources:FPGA": "1", "accel:function_id": "f"}])
    assert (group.resources, warnings) == ({"FPGA": 1}, ())


def test_key_suffixes_are_ignored() -> None:
    (group,), _ = request_groups([{"resources1:FPGA": "1", "resources2:FPGA": "2", "trait1:CUSTOM_A": "required"}])
    assert (group.resources, group.required) == ({"FPGA": 3}, {"CUSTOM_A"})


@pytest.mark.parametrize(
    "entry",
    [{"resources:GPUS": "1"}, {"resources:FPGA": "-1"}, {"resources:FPGA": "x"}, {"trait:CUSTOM_A": "maybe"}],
)
def test_invalid_entries_are_skipped_with_a_warning(entry: dict[str, str]) -> None:
    (group,), (warning,) = request_groups([{"resources:PGPU": "1", **entry}])
    assert (group.resources, group.required) == ({"PGPU": 1}, frozenset())
    assert next(iter(entry)) in warning


def test_devices_of_sums_all_resource_classes() -> None:
    assert devices_of({"resources:PGPU": "2", "resources:FPGA": "1", "trait:CUSTOM_A": "required"}) == 3


def test_a_profile_is_kept_trimmed_and_as_text() -> None:
    kept = check_profile("infer-1", [{"resources: PGPU ": 1, "trait: CUSTOM_A": "required"}])  # type: ignore[dict-item]
    assert kept == ({"resources:PGPU": "1", "trait:CUSTOM_A": "required"},)


@pytest.mark.parametrize(
    ("name", "groups", "message"),
    [
        ("in fer", [{"resources:PGPU": "1"}], "name 'in fer'"),
        ("a", [], "groups is empty"),
        ("a", [{"trait:CUSTOM_A": "required"}], "asks for no device"),
        ("a", [{"resources:PGPU": "0"}], "value '0' of resources:PGPU"),
        ("a", [{"resources:PGPU": "one"}], "value 'one' of resources:PGPU"),
        ("a", [{"resources:GPUS": "1"}], "'GPUS'"),
        ("a", [{"resources:PGPU": "1", "trait:CUSTOM_A": "yes"}], "value 'yes'"),
        ("a", [{"resources:PGPU": "1", "trait:lower": "required"}], "'lower'"),
        ("a", [{"resources:PGPU": "1", "color:red": "1"}], "key 'color:red'"),
        ("a", [{"resources:PGPU": "65"}], "more than 64 devices"),
        ("a", [{"resources:PGPU": "1", "resources: PGPU": "2"}], "resources:PGPU is repeated"),
    ],
)
def test_invalid_profile_error_names_the_problem(name: str, groups: list[Any], message: str) -> None:
    with pytest.raises(Invalid, match="evice profile") as refused:
        check_profile(name, groups)
    assert message in refused.value.message
