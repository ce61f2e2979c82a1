"""Setting values in clouds.yaml keeps every other character."""

import pytest
import yaml

from jetbridge.formats.yaml_edit import with_values, without_key

NEW = {"clouds": {"new": {"auth": {"password": 'no: #"ü', "username": "0123"}, "cacert": "/a b"}}}


@pytest.mark.parametrize(
    "text",
    [
        "",
        "# only a comment",
        "clouds:",
        "clouds:  # none yet\ncache: {a: 1}\n",
        "clouds: {}  # none yet\n",
        "---\nclouds:\n    # work\n    a:\n        regions:\n        - x  # first\n\n# end\ncache:\n  b: 1\n",
        "clouds:\n  a:\n    note: |\n      text\n  b:\n    verify:\n",
        "clouds:\r\n  a: {auth: {username: x}}\r\n",
        '{"clouds": {"a": {"auth": {}}}}',
        '{"clouds": {}}',
        "clouds:\n  a: &base\n    region: x\n  b:\n    <<: *base\n",
    ],
)
def test_an_entry_is_added_to_any_layout(text):
    edited = with_values(text, NEW)
    before = yaml.safe_load(text) or {}
    assert yaml.safe_load(edited) == {**before, "clouds": {**(before.get("clouds") or {}), **NEW["clouds"]}}
    characters = iter(edited)
    assert all(each in characters for each in text.replace("{}", ""))


def test_a_value_is_replaced_in_place():
    text = "clouds:\n  a:\n    auth:\n      password: old  # secret\n"
    assert with_values(text, {"clouds": {"a": {"auth": {"password": "no"}}}}) == text.replace("old", '"no"')


@pytest.mark.parametrize("text", ["clouds: [1]", "- 1", "password: 'secret", "clouds:\n  a: &x\n    b: 1\n  new: *x\n"])
def test_a_file_that_would_be_damaged_is_refused_without_quoting_it(text):
    with pytest.raises(ValueError, match=r"mapping|valid YAML|anchor") as refusal:
        with_values(text, NEW)
    assert "secret" not in str(refusal.value)


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("c:\n  a:\n    x: 1\n  # about b\n  b: 2\n", "c:\n  # about b\n  b: 2\n"),
        ("c:\r\n  b: 2\r\n  a: {x: 1}\r\nd: 3\r\n", "c:\r\n  b: 2\r\nd: 3\r\n"),
        ("# mine\nc:\n  a:\n    x: 1", "# mine\nc:\n  {}"),
        ("c: {a: {x: 1}, b: 2}", "c: {b: 2}"),
        ("c: {b: 2, a: 1}", "c: {b: 2}"),
    ],
)
def test_a_key_is_removed_and_can_be_set_again(before, after):
    assert without_key(before, ["c", "a"]) == after
    assert yaml.safe_load(with_values(after, {"c": {"a": {"y": 2}}}))["c"]["a"] == {"y": 2}


@pytest.mark.parametrize("text", ["c:\n  a: &x {y: 1}\n  b: *x\n", "c:\n  a: 1\n  a: 2\n", "d: &x {a: 1}\nc: *x\n"])
def test_a_shared_or_repeated_key_is_not_removed(text):
    with pytest.raises(ValueError, match="anchor"):
        without_key(text, ["c", "a"])


def test_an_unfinished_last_line_gets_the_files_own_line_end():
    assert with_values("a: 1\r\nb: 2", {"c": 3}) == "a: 1\r\nb: 2\r\nc: 3\r\n"
