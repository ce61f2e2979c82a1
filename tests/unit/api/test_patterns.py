"""The regular expressions that filter server lists."""

from __future__ import annotations

import pytest

from jetbridge.api.compute.server_queries import check_pattern
from jetbridge.db.server_filter import name_matcher
from jetbridge.errors import Invalid


@pytest.mark.parametrize("text", ["web", "^web-[0-9]+$", ".*gpu.*", "a|b", "(a|b)c", "x{1,3}", "gpu00[1-4]", "", r"\d"])
def test_common_patterns_are_accepted(text: str) -> None:
    assert check_pattern("name", text) == text


@pytest.mark.parametrize("text", [r"(a)\1", "(?=a)", "[", "*", "(?P<x", "x" * 256, "(a{999}){999}", r"\pL{999}"])
def test_patterns_that_are_wrong_or_too_large_are_refused(text: str) -> None:
    with pytest.raises(Invalid, match="name"):
        check_pattern("name", text)


@pytest.mark.parametrize("text", ["(a+)+$", "(a|aa)+$", "a.*b.*c.*d", ".?" * 120 + "b"])
def test_patterns_with_catastrophic_backtracking_are_matched_quickly(text: str) -> None:
    assert not name_matcher(check_pattern("name", text))("a" * 254 + "!")
