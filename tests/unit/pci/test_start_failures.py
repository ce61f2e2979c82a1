"""The choice of cards after a failed start, and the verdict on them."""

from itertools import combinations

import pytest

from jetbridge.pci.health import HealthRecord
from jetbridge.pci.start_failures import (
    MAX_EXCHANGES,
    FailedStart,
    after_only_attempt,
    after_start,
    blamed,
    cards_to_avoid,
    culprits,
)

HEALTHY = HealthRecord("10de:1eb8")


def failure(cards, error="no luck"):
    return FailedStart("h1", dict.fromkeys(cards), tuple(sorted(cards)), error)


def start(cards, host_cards, bad):
    """Retry as a host does, with errors that name no card. Return the working cards or None, and the failures."""
    cards, failures = set(cards), []
    while bad in cards:
        failures.append(failure(cards))
        if len(failures) > MAX_EXCHANGES:
            return None, failures
        for avoided in cards_to_avoid(failures, ()):
            leaving, free = cards & avoided.keys(), sorted(set(host_cards) - cards - avoided.keys())
            if len(free) >= len(leaving):
                cards = cards - leaving | set(free[: len(leaving)])
                break
    return cards, failures


@pytest.mark.parametrize(("count", "host_cards"), [(1, "ab"), (2, "abc"), (2, "abcd"), (4, "abcdef"), (4, "abcdefgh")])
def test_one_bad_card_is_left_within_two_exchanges_and_is_among_the_culprits(count, host_cards):
    for cards in combinations(host_cards, count):
        for bad in cards:
            working, failures = start(cards, host_cards, bad)
            assert working is not None
            assert [bad in each for each in culprits(failures, working)] == [True]


def test_two_cards_that_failed_in_turn_are_both_culprits():
    assert culprits([failure("a", "x"), failure("b", "y")], "c") == {frozenset("a"): "x", frozenset("b"): "y"}


def test_a_repeat_that_works_with_the_same_card_blames_none():
    assert culprits([failure("a")], "a") == {}


def test_a_suspect_card_leaves_first():
    assert list(cards_to_avoid([failure("ab")], "b"))[1].keys() == {"b"}


@pytest.mark.parametrize("is_certain", [True, False])
def test_only_a_certain_repeat_quarantines(is_certain):
    suspect = blamed(HEALTHY, "h1", "a", "x", is_certain=True)
    assert suspect.hold is None
    assert (blamed(suspect, "h1", "a", "x", is_certain=is_certain).hold is not None) == is_certain


def test_a_repeat_is_recognised_across_guests():
    text = "start_domain instance-{} failed on h1: {} qemu-system-x86_64: vfio 0000:01:00.0: no reset"
    suspect = blamed(HEALTHY, "h1", "a", text.format("0000000a", "2026-01-02T03:04:05.6Z"), is_certain=True)
    assert after_only_attempt(suspect, "h1", "a", text.format("000000ff", "2026-02-03T04:05:06.7Z"), None).hold


@pytest.mark.parametrize(
    ("guest", "ids", "is_suspect"), [("g", "10de:1eb8", True), ("x", "10de:1eb8", False), ("g", "10de:2330", False)]
)
def test_a_lone_failure_counts_when_its_guest_starts_on_the_same_model(guest, ids, is_suspect):
    records = {"a": after_only_attempt(HEALTHY, "h1", "a", "x", "g"), "b": HealthRecord(ids)}
    assert (records | after_start(records, "b", [guest]))["a"].is_suspect == is_suspect


def test_a_start_gives_up_after_two_exchanges_as_the_manual_says():
    working, failures = start("abcd", "abcde", bad="d")  # one spare card clears only one suspect at a time
    assert (working, len(failures)) == (None, 3)
