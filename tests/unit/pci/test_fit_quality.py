"""The brute-force search of benchmarks/fit_quality.py, and Jetbridge's decisions against it."""

from __future__ import annotations

import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import pytest

from benchmarks.brute_force import Alias, Case, Device, Partition, is_feasible, is_valid
from benchmarks.fit_quality import ERRORS, Outcome, compare, jetbridge_outcome, wired_outcome
from benchmarks.random_hosts import draw_cases
from benchmarks.wired_hosts import draw_wired_cases

SOCKETS = (0, 0, 1, 1)


def gpu(address: str, model: str, node: int | None = 0) -> Device:
    return Device(address, model, "type-PCI", node)


def alias(*models: str, dev_type: str = "type-PCI", policy: str = "required", count: int = 1) -> Alias:
    return Alias(models, dev_type, policy, count)


def test_the_search_loads_nothing_of_jetbridge() -> None:
    program = "import sys, benchmarks.brute_force; print('jetbridge' in sys.modules)"
    printed = subprocess.check_output([sys.executable, "-c", program], cwd=Path(__file__).parents[3], text=True)
    assert printed == "False\n"


def test_the_search_gives_each_device_to_one_alias_and_tries_every_way() -> None:
    devices = (gpu("1", "a"), gpu("2", "b"))
    assert is_feasible(Case(SOCKETS, devices, (alias("a", "b"), alias("a")), 0))
    assert not is_feasible(Case(SOCKETS, devices, (alias("a", "b", count=2), alias("a")), 0))


def test_the_search_never_assigns_a_pf_with_its_own_vf() -> None:
    card = (Device("pf", "a", "type-PF", 0), Device("vf", "a", "type-VF", 0, "pf"))
    aliases = (alias("a", dev_type="type-PF"), alias("a", dev_type="type-VF"))
    assert not is_feasible(Case(SOCKETS, card, aliases, 0))
    assert is_feasible(Case(SOCKETS, (*card, Device("other pf", "a", "type-PF", 0)), aliases, 0))


@pytest.mark.parametrize(
    ("policy", "allowed"),
    [("required", [0]), ("socket", [0, 1]), ("legacy", [0, None]), ("preferred", [0, 1, 2, None])],
)
def test_the_search_follows_each_numa_policy(policy: str, allowed: list[int | None]) -> None:
    aliases = (alias("a"), alias("b", policy=policy))  # the first holds the guest on node 0
    for node in (0, 1, 2, None):
        devices = (gpu("1", "a"), gpu("2", "b", node))
        assert is_feasible(Case(SOCKETS, devices, aliases, guest_nodes=1)) == (node in allowed), node
        assert is_feasible(Case(SOCKETS, devices, aliases, guest_nodes=0))


def test_a_claim_is_valid_only_with_the_right_nodes_and_devices() -> None:
    devices = (gpu("1", "a"), gpu("2", "a", 2), gpu("3", "b"))
    case = Case(SOCKETS, devices, (alias("a", count=2),), guest_nodes=2)
    assert is_valid(case, [0, 2], [["1", "2"]])
    for nodes in ([0, 1], [0, 1, 2], []):
        assert not is_valid(case, nodes, [["1", "2"]]), nodes
    for addresses in (["1"], ["1", "1"], ["1", "3"]):
        assert not is_valid(case, [0, 2], [addresses]), addresses


def test_jetbridge_decides_as_the_search_does_and_constant_answers_do_not() -> None:
    refused: Outcome = {"passed": False, "claimed": None}
    passed: Outcome = {"passed": True, "claimed": None}
    sides = {"jetbridge": jetbridge_outcome, "never": lambda case: refused, "always": lambda case: passed}
    counts = compare(draw_cases(seed=1, count=400), sides)
    assert counts["jetbridge"] == dict.fromkeys(ERRORS, 0)
    assert 100 < counts["feasible"] < 300
    assert counts["never"]["false_refusals"] == counts["always"]["failed_claims"] == counts["feasible"]
    assert counts["always"]["false_passes"] == counts["always"]["false_passes_caught"] == 400 - counts["feasible"]


GPU = Device("gpu", "a", "type-PCI", 0, is_gpu=True, group=1)
AUDIO = Device("audio", "d", "type-PCI", 0, gpu_addr="gpu")
OTHER = Device("other", "b", "type-PCI", 0, is_gpu=True, group=1)


def fits(devices: list[Device], *aliases: Alias, **more: object) -> bool:
    return is_feasible(Case(SOCKETS, tuple(devices), aliases, 0, **more))


def test_the_search_follows_the_rules_of_groups() -> None:
    assert fits([GPU, OTHER], alias("a"))
    assert not fits([GPU, replace(OTHER, is_taken=True)], alias("a"))
    assert not fits([GPU, replace(OTHER, on_host_driver=True)], alias("a"))
    assert fits([GPU, replace(OTHER, on_host_driver=True)], alias("a"), alias("b"))
    assert not fits([GPU, replace(OTHER, on_host_driver=True, is_offered=False)], alias("a"), alias("b"))


def test_the_search_keeps_a_card_together() -> None:
    assert fits([GPU, replace(AUDIO, group=1, on_host_driver=True)], alias("a"))
    assert not fits([GPU, replace(AUDIO, is_taken=True)], alias("a"))
    assert fits([GPU, AUDIO, OTHER], alias("d"))
    assert not fits([GPU, AUDIO, OTHER], alias("d"), alias("b"))
    case = Case(SOCKETS, (GPU, AUDIO, OTHER), (alias("a"),), 0)
    assert [is_valid(case, [], [["gpu"]], extras) for extras in ([], ["audio"], ["audio", "other"])] == [0, 1, 0]


def test_the_search_takes_whole_partitions_with_their_switches() -> None:
    switch = Device("switch", "e", "type-PCI", 0)
    board = (Partition(frozenset({"gpu", "other"}), frozenset({"switch"})),)
    assert not fits([GPU, OTHER, switch], alias("a"), partitions=board)
    assert fits([GPU, OTHER, switch], alias("a", "b", count=2), partitions=board)
    assert not fits([GPU, OTHER, replace(switch, is_taken=True)], alias("a", "b", count=2), partitions=board)


def test_the_search_follows_traits_and_isolation() -> None:
    vfs = [Device(name, "c", "type-VF", 0, "pf") for name in "12"]
    two = alias("c", dev_type="type-VF", count=2)
    assert fits(vfs, two, group_policy="none")
    assert not fits(vfs, two, group_policy="isolate")
    assert not fits(vfs, replace(two, traits=frozenset({"FAST"})), group_policy="none")


def test_jetbridge_decides_as_the_search_does_where_devices_depend_on_each_other() -> None:
    counts = compare(draw_wired_cases(seed=1, count=400), {"jetbridge": wired_outcome})
    assert counts["jetbridge"] == dict.fromkeys(ERRORS, 0)
    assert 80 < counts["feasible"] < 200
