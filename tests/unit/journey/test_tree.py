"""Arranging a request's spans as a tree."""

from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st

from jetbridge.journey.tree import steps
from tests.unit.journey.spans import span


def depths_and_ids(*spans: object, server: str | None = None) -> list[tuple[int, str]]:
    return [(step.depth, step.span.span_id) for step in steps(spans, server)]  # type: ignore[arg-type]


def test_spans_are_nested_under_their_parents_by_start_time() -> None:
    assert depths_and_ids(
        span("cast", "rest", at=1),
        span("late", "cast", at=9),
        span("early", "cast", at=2),
        span("rest"),
        span("b", at=5),
    ) == [(0, "rest"), (1, "cast"), (2, "early"), (2, "late"), (0, "b")]


def test_span_with_a_lost_parent_becomes_a_root() -> None:
    assert depths_and_ids(span("child", "lost", at=1), span("grandchild", "child", at=2)) == [
        (0, "child"),
        (1, "grandchild"),
    ]


def test_server_filter_omits_spans_of_other_servers() -> None:
    spans = (
        span("rest"),
        span("cast", "rest", at=1, server="s1", essentials={"servers": "2"}),
        span("build1", "cast", at=2, server="s1"),
        span("build2", "cast", at=3, server="s2"),
        span("disk1", "build1", at=4, server="s1"),
        span("disk2", "build2", at=5, server="s2"),
    )
    assert depths_and_ids(*spans, server="s2") == [(0, "rest"), (1, "cast"), (2, "build2"), (3, "disk2")]
    assert len(depths_and_ids(*spans)) == 6


def test_server_filter_keeps_ancestors_of_matching_spans() -> None:
    spans = (span("other", server="s1"), span("mine", "other", at=1, server="s2"), span("not", "other", server="s1"))
    assert depths_and_ids(*spans, server="s2") == [(0, "other"), (1, "mine")]


@given(st.lists(st.integers(-1, 20), max_size=20))
def test_every_span_appears_once_below_its_parent(parents: list[int]) -> None:
    """This holds with missing parents and any start times. A parent is always created before its children."""
    spans = [
        span(str(number), str(parent) if parent < number else "lost", at=-number)
        for number, parent in enumerate(parents)
    ]
    found = steps(spans)
    assert sorted(step.span.span_id for step in found) == sorted(each.span_id for each in spans)
    place = {step.span.span_id: (at, step.depth) for at, step in enumerate(found)}
    for step in found:
        if step.span.parent_id in place:
            at, depth = place[step.span.parent_id]
            assert at < place[step.span.span_id][0]
            assert step.depth == depth + 1
        else:
            assert step.depth == 0
