"""The text that `jetbridge explain`, `scan`, `audit` and `fleet reload` print."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

import pytest

from jetbridge.cli.admin.audit import no_findings_message
from jetbridge.cli.admin.fleet import reload_lines
from jetbridge.cli.machine.scan import suggested_config_lines
from jetbridge.cli.member.servers import explanation
from jetbridge.model.capacity import capacity_refusals
from jetbridge.model.flavor import Flavor
from tests.unit.scheduler.build import state

UNCHANGED = {name: [] for name in ("added", "removed", "changed", "kept", "unserved", "waiting")}


def verdict(**more: Any) -> dict[str, Any]:
    base: dict[str, Any] = dict.fromkeys(("filter", "rule", "text", "request", "before", "after", "hint"))
    common = {"attempt": 1, "request_id": "req-1", "created_at": "2026-01-01T00:00:00Z", "passed": False}
    return {**base, **common, "host_count": 1, "hosts": ["h1"], **more}


def explain(*verdicts: dict[str, Any], **more: Any) -> str:
    response = {"server": "id", "name": "s", "vm_state": "error", "host": None, "fault": None, "verdicts": verdicts}
    response |= dict.fromkeys(("sentence", "details", "gpu_state", "user", "cuda_version", "pytorch_install"))
    response |= {"warnings": [], "recipes": [], "guest_warnings": []}
    response |= more
    return "\n".join(line for line, _ in explanation(response, response["vm_state"]))


def test_a_refusal_shows_filter_rule_counts_and_hint() -> None:
    text = explain(
        verdict(
            filter="PciPassthroughFilter",
            rule="pci.device_type",
            text="8 devices match the ids but are type-PF",
            request="H100",
            before=8,
            after=0,
            hint="set device_type to type-PF",
            host_count=12,
            hosts=[f"h{n}" for n in range(12)],
        ),
        fault="No valid host was found.",
    )
    for words in (
        "12 hosts refused by PciPassthroughFilter [H100]: 8 devices match the ids but are type-PF",
        "(8 candidates before this rule, 0 after)",
        "rule pci.device_type",
        "hint: set device_type to type-PF",
        "h9, and 2 more",
        "fault: No valid host was found.",
    ):
        assert words in text


def test_hosts_with_other_devices_get_no_advice_where_one_passed() -> None:
    other = verdict(
        filter="F", rule="pci.properties", text="no free device matches A100", hint="compare it with the alias"
    )
    full = verdict(filter="F", rule="pci.count", text="none free", hint="delete a server")
    assert "compare" in explain(other, full)
    text = explain(other, full, verdict(passed=True))
    assert "compare" not in text
    assert "hint: delete a server" in text
    assert "compare" in explain(other, verdict(passed=True, attempt=2))


@pytest.mark.parametrize(
    ("before", "words"),
    [(2, "free (2 candidates before this rule, 0 after)"), (1, "free (1 candidate before this rule, 0 after)")],
)
def test_candidates_before_and_after_a_rule_are_counted(before: int, words: str) -> None:
    assert words in explain(verdict(filter="F", rule="r", text="nothing free", before=before, after=0))


@pytest.mark.parametrize("candidates", [0, 4])
def test_a_rule_that_removed_no_candidates_shows_no_counts(candidates: int) -> None:
    few = verdict(filter="F", rule="pci.count", text="too few", before=candidates, after=candidates)
    assert "before this rule" not in explain(few)


def test_a_memory_refusal_shows_mib_and_no_candidate_counts() -> None:
    """Only devices count as candidates."""
    for memory_mb, words in ((4096, "4096 MiB of memory wanted, 2048 free ("), (9000, "the host has 8192 in all")):
        flavor = Flavor(id=1, flavorid="f", name="f", vcpus=1, memory_mb=memory_mb, root_gb=1)
        (reason,) = capacity_refusals(state(memory_mb=8192, reserved_memory_mb=0, memory_mb_used=6144), flavor)
        text = explain(verdict(filter="ResourceFilter", **asdict(reason)))
        assert words in text
        assert "candidate" not in text


def test_flavor_warnings_are_shown() -> None:
    assert "\nwarning: flavor f: no such key\n" in explain(verdict(passed=True), warnings=["flavor f: no such key"])


def test_each_attempt_has_its_own_heading() -> None:
    text = explain(verdict(passed=True), verdict(passed=True, attempt=2, request_id="req-2"))
    assert "attempt 1, 2026-01-01 00:00 UTC, req-1" in text
    assert "attempt 2, 2026-01-01 00:00 UTC, req-2" in text
    assert text.count("1 host passed every filter") == 2


def test_without_verdicts_it_says_why_there_may_be_none() -> None:
    assert "keep_days" in explain()


def test_members_of_a_project_see_reasons_without_host_names() -> None:
    assert "h1" not in explain(verdict(passed=True, hosts=None))


def scanned_function(address: str, kind: str | None, caution: str | None = None) -> dict[str, Any]:
    suggestion = None
    if kind:
        suggestion = {
            "alias_name": kind,
            "device_spec": f'device_spec = {{"address": "{address}"}}',
            "alias": f'alias = {{"name": "{kind}"}}',
            "flavor": f"pci_passthrough:alias={kind}:1",
            "caution": caution,
            "companion_specs": [],
        }
    return {"address": address, "name": "card", "suggestion": suggestion, "for_vgpus": False}


def test_each_device_gets_its_spec_and_each_kind_one_alias() -> None:
    lines = suggested_config_lines(
        [
            scanned_function("a", "t4"),
            scanned_function("b", None),
            scanned_function("c", "t4"),
            scanned_function("d", "h100"),
        ]
    )
    assert [line for line in lines if line.startswith("device_spec")] == [
        'device_spec = {"address": "a"}',
        'device_spec = {"address": "c"}',
        'device_spec = {"address": "d"}',
    ]
    assert [line for line in lines if line.startswith("alias")] == [
        'alias = {"name": "t4"}',
        'alias = {"name": "h100"}',
    ]
    assert len([line for line in lines if line.startswith("openstack flavor set")]) == 2
    assert suggested_config_lines([scanned_function("b", None)]) == []


def test_a_device_with_a_caution_is_commented_out_with_the_reason() -> None:
    lines = suggested_config_lines(
        [scanned_function("a", "nic", "only if the host can do without eth0"), scanned_function("c", "t4")]
    )
    given = [line for line in lines if line and not line.startswith("#")]
    assert given[:3] == ["[pci]", 'device_spec = {"address": "c"}', 'alias = {"name": "t4"}']
    at = lines.index("# a card, only if the host can do without eth0:")
    assert lines[at + 1 : at + 3] == ['#device_spec = {"address": "a"}', '#alias = {"name": "nic"}']
    alone = suggested_config_lines([scanned_function("a", "nic", "only if the host can do without eth0")])
    assert not [line for line in alone if line.startswith(("device_spec", "alias", "openstack"))]


def test_a_truncated_fault_is_shown_in_full() -> None:
    cut = "No valid host was found. Last failure: start_domain failed on h1: IOMMU..."
    whole = "No valid host was found. Last failure: start_domain failed on h1: IOMMU group 7 of 0000:01:00.0"
    assert f"fault: {whole}" in explain(fault=cut, details=whole)
    assert f"fault: {cut}" in explain(fault=cut, details=None)


def test_the_chosen_host_is_shown_with_its_devices() -> None:
    text = explain(verdict(passed=True, rule="chosen", text="chosen: GPU gets 0000:01:00.0"))
    assert "1 host passed every filter and was chosen: GPU gets 0000:01:00.0" in text


def test_hidden_host_names_are_explained() -> None:
    refused = verdict(filter="PciPassthroughFilter", rule="pci.count", text="the host has no free device")
    assert "only administrators see" in explain({**refused, "hosts": None})
    assert "only administrators see" not in explain(refused)


def test_audit_does_not_count_unreachable_hosts_as_agreeing() -> None:
    assert no_findings_message(5, 4) == "1 of 5 hosts agree, 4 can't be audited:"
    assert (no_findings_message(1, 0), no_findings_message(5, 0)) == (
        "1 host: the database, Placement and libvirt agree",
        "5 hosts: the database, Placement and libvirt agree",
    )


def test_a_host_that_left_with_servers_is_not_listed_as_removed() -> None:
    response = UNCHANGED | {"changed": ["t4-1"], "removed": ["t4-2", "t4-3"], "kept": ["t4-2"]}
    assert reload_lines(response) == [
        "removed: t4-3",
        "changed: t4-1",
        "t4-2 left the fleet but has servers: counts as down",
    ]
    assert reload_lines(UNCHANGED) == ["nothing has changed"]


def test_a_reload_of_many_hosts_names_ten_and_counts_the_rest() -> None:
    response = UNCHANGED | {"changed": [f"gpu{number:03}" for number in range(1, 321)]}
    (line,) = reload_lines(response)
    assert line.startswith("changed: gpu001, gpu002, ")
    assert line.endswith(", gpu010 and 310 more")


def test_a_reload_names_the_options_that_wait_for_the_next_start() -> None:
    response = UNCHANGED | {"waiting": ["[pci]alias", "[filter_scheduler]enabled_filters"]}
    assert reload_lines(response) == [
        "waiting: [pci]alias, [filter_scheduler]enabled_filters (restart the service to apply these options)"
    ]
