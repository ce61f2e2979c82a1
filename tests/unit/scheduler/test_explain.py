"""The message that explains why no host was found."""

from __future__ import annotations

from dataclasses import replace

from jetbridge.findings import Severity
from jetbridge.model.verdict import VerdictGroup
from jetbridge.reasons import Reason
from jetbridge.scheduler.explain import MAX_CHARACTERS, refusal_finding, summary


def refused(host: str, by: str, reason: Reason) -> VerdictGroup:
    return VerdictGroup(by, reason, 1, (host,))


NO_GPU = Reason("pci.properties", "no free device matches GPU (10de:1eb8)", before=3, after=0)
DISABLED = Reason("service.disabled", "disabled: maintenance")


def test_the_summary_counts_refused_hosts_by_filter_with_reasons() -> None:
    verdicts = [refused("a", "PciPassthroughFilter", NO_GPU), refused("b", "PciPassthroughFilter", NO_GPU)]
    assert summary([*verdicts, refused("c", "ComputeFilter", DISABLED)]) == (
        "3 hosts considered: 2 refused by PciPassthroughFilter (no free device matches GPU (10de:1eb8)), "
        "1 by ComputeFilter (disabled: maintenance)"
    )


def test_one_host_is_reported_in_the_singular() -> None:
    assert summary([refused("a", "ComputeFilter", DISABLED)]) == (
        "1 host considered: 1 refused by ComputeFilter (disabled: maintenance)"
    )


def test_refusals_that_differ_only_in_counts_are_grouped_with_one_hint() -> None:
    one = Reason("numa.cpu", "4 dedicated CPUs wanted", before=1, hint="the most is 1")
    two = Reason("numa.cpu", "4 dedicated CPUs wanted", before=2, hint="the most is 2")
    assert summary([refused("a", "F", one), refused("b", "F", two)]) == (
        "2 hosts considered: 2 refused by F (4 dedicated CPUs wanted). Hint: the most is 1"
    )


def test_a_refusal_without_a_hint_does_not_hide_a_later_hint() -> None:
    reasons = (NO_GPU, replace(NO_GPU, hint="one differs only in product_id"), replace(NO_GPU, hint="later"), NO_GPU)
    assert summary([refused(f"h{at}", "F", reason) for at, reason in enumerate(reasons)]) == (
        "4 hosts considered: 4 refused by F (no free device matches GPU (10de:1eb8)). Hint: one differs only in product_id"
    )


def test_the_most_frequent_reasons_first_and_the_rest_counted() -> None:
    verdicts = [refused("z", "F", Reason("r", "rare"))]
    verdicts += [refused(f"a{at}", "F", Reason("r", "frequent")) for at in range(3)]
    verdicts += [refused(f"b{at}", "F", Reason("r", "less so")) for at in range(2)]
    verdicts += [refused("c", "F", Reason("r", "another")), refused("d", "F", Reason("r", "last"))]
    assert summary(verdicts) == (
        "8 hosts considered: 8 refused by F (3 hosts: frequent; 2 hosts: less so; 1 host: rare; 2 hosts for other reasons)"
    )


def test_hosts_with_other_models_do_not_hide_the_host_with_the_requested_one() -> None:
    others = [refused(f"h{at}", "F", replace(NO_GPU, text=f"only model {at % 3}")) for at in range(6)]
    full = refused("gpu", "F", Reason("pci.count", "no free device"))
    assert "by F (1 host: no free device; 2 hosts: only model 0;" in summary([*others, full])


def test_hints_come_last_each_once() -> None:
    """A fault's message is truncated, so hints must not push out the causes."""
    verdicts = [
        refused("a", "F", Reason("r", "one", hint="do this")),
        refused("b", "F", Reason("r", "two", hint="do that")),
        refused("c", "G", Reason("r", "three", hint="do this")),
    ]
    assert summary(verdicts) == (
        "3 hosts considered: 2 refused by F (1 host: one; 1 host: two), 1 by G (three). Hints: do this; do that"
    )


def test_an_empty_fleet_advises_starting_an_agent() -> None:
    assert summary([]) == "No compute host is known: start an agent and check its log."


def test_a_long_summary_is_truncated() -> None:
    verdicts = [refused("a", f"Filter{at}", Reason("r", "x" * 200)) for at in range(20)]
    text = summary(verdicts)
    assert len(text) == MAX_CHARACTERS
    assert text.endswith("…")


def test_other_devices_are_not_hinted_when_the_alias_matches_devices_in_use() -> None:
    busy = Reason("pci.properties", "no free device matches T4", request="T4", hint="one differs only in product_id")
    typo = Reason("pci.properties", "no free device matches X", request="X", hint="two differ only in product_id")
    known = {"T4": "8 devices of T4 in all, none of them free", "A40": "1 device of A40 in all, 1 of them free"}
    assert summary([refused("a", "F", busy)], known) == (
        "1 host considered: 1 refused by F (no free device matches T4). 8 devices of T4 in all, none of them free"
    )
    assert summary([refused("a", "F", typo)], known).endswith(". Hint: two differ only in product_id")
    assert "in all" not in summary([refused("a", "G", Reason("ram", "4 MiB wanted"))], known)


def test_an_alias_that_no_host_offers_points_to_device_spec() -> None:
    """Without this, an operator who forgot device_spec would look for the servers that use the devices."""
    empty = Reason("pci.count", "the host has no free device", request="T4")
    assert summary([refused("a", "F", empty)], {"T4": None}).endswith(
        "(the host has no free device). No host offers a device of T4: [pci]device_spec must list the devices to expose"
        " (jetbridge scan prints the lines)"
    )
    assert "No host offers" not in summary([refused("a", "G", Reason("ram", "4 MiB wanted"))], {"T4": None})


def test_two_aliases_free_on_different_hosts_are_explained() -> None:
    """Each alias has free devices, so the message must say that no host has both."""
    no_t4, no_h100 = (
        Reason("pci.properties", f"no free device matches {name}", request=name) for name in ("T4", "H100")
    )
    known = {name: f"8 devices of {name} in all, 8 of them free" for name in ("T4", "H100")}
    both = ". No host has enough of T4 and H100 at once"
    assert summary([refused("a", "F", no_t4), refused("b", "F", no_h100)], known).endswith(both)
    assert both not in summary([refused("a", "F", no_t4)], known)
    assert both not in summary(
        [refused("a", "F", no_t4), refused("b", "F", no_h100), refused("c", "G", DISABLED)], known
    )


def test_enough_free_devices_split_over_hosts_are_explained() -> None:
    """Five are requested and five are free, but at most four on one host."""
    few = [Reason("pci.count", f"{free} match T4, 5 wanted", request="T4", after=free) for free in (1, 4)]
    verdicts = [refused(host, "F", reason) for host, reason in zip("ab", few, strict=True)]
    known = {"T4": "8 devices of T4 in all, 5 of them free"}
    assert summary(verdicts, known).endswith(". 8 devices of T4 in all, 5 of them free, at most 4 on one host")
    assert summary([*verdicts, refused("c", "G", DISABLED)], known).endswith("5 of them free")
    assert summary(verdicts, known, with_pending=True).endswith("5 of them free")


def test_hints_for_hosts_with_the_requested_devices_come_first() -> None:
    others = Reason("pci.properties", "no free device matches H100", hint="one differs only in product_id")
    cards = Reason("pci.pfs", "8 devices match the ids but are type-PF", hint="set device_type to type-PF in the alias")
    verdicts = [refused("t1", "F", others), refused("t2", "F", others), refused("h1", "F", cards)]
    assert summary(verdicts).endswith(
        ". Hints: set device_type to type-PF in the alias; one differs only in product_id"
    )


def test_a_release_is_advised_for_memory_but_not_for_disk_space() -> None:
    def fix(rule: str) -> str:
        return refusal_finding("ResourceFilter", Reason(rule, "too little"), Severity.INFO, "h1").fix

    assert "`jetbridge stop` a server" in fix("ram")
    assert "jetbridge stop" not in fix("disk")
    assert "delete a server" in fix("disk")
