"""Sets and removes values in a YAML file's text. All other characters stay, including comments and the layout."""

from __future__ import annotations

import json
import re
import textwrap
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

import yaml


def with_values(text: str, changes: Mapping[str, Any]) -> str:
    """Merge nested mappings into the document. Raises ``ValueError`` if other values would change too."""
    try:
        expected = _merged(yaml.safe_load(text), changes)
        for path, value in _leaves(changes):
            edited = _with_value(text, path, value)
            text = text if yaml.safe_load(edited) == yaml.safe_load(text) else edited
        if yaml.safe_load(text) != expected:
            raise ValueError("the values are shared with other entries through a YAML anchor")
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None)  # the error's own text quotes the line, which may hold a password
        raise ValueError("it is not valid YAML" + (f" near line {mark.line + 1}" if mark else "")) from None
    return text


def without_key(text: str, path: Sequence[str]) -> str:
    """Remove an existing key from a valid document. Raises ``ValueError`` if other values would change too."""
    with suppress(yaml.YAMLError, KeyError):
        edited = _without_key(text, path)
        if yaml.safe_load(edited) == _removed(yaml.safe_load(text), path):
            return edited
    raise ValueError(f"{'.'.join(path)} is repeated, or shared with other entries through a YAML anchor")


def _removed(before: Any, path: Sequence[str]) -> Any:
    if len(path) > 1:
        return {**before, path[0]: _removed(before[path[0]], path[1:])}
    return {key: value for key, value in before.items() if key != path[0]}


def _without_key(text: str, path: Sequence[str]) -> str:
    node: Any = yaml.compose(text)
    for name in path:
        parent = node
        key, node = {pair[0].value: pair for pair in parent.value}[name]
    before, after = text[: key.start_mark.index], text[_content_end(node) + 1 :]
    if parent.flow_style:  # one comma goes too
        if comma := re.match(r"\s*, *", after):
            return before + after[comma.end() :]
        return re.sub(r",\s*$", "", before) + after
    if len(parent.value) == 1:  # without any key, the parent would become null
        return f"{before}{{}}{after}"
    return before.rstrip(" ") + after.partition("\n")[2]


def _merged(before: Any, changes: Any) -> Any:
    if not isinstance(changes, Mapping):
        return changes
    if not isinstance(before, Mapping | None):
        raise ValueError(f"it has no mapping in which to set {', '.join(changes)}")
    before = before or {}
    return {**before, **{key: _merged(before.get(key), value) for key, value in changes.items()}}


def _leaves(changes: Mapping[str, Any], above: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], Any]]:
    for key, value in changes.items():
        if isinstance(value, Mapping):
            yield from _leaves(value, (*above, key))
        else:
            yield (*above, key), value


def _with_value(text: str, path: Sequence[str], value: Any) -> str:
    """Return the text with one value set at ``path``. "Flow" is YAML's inline style, and "block" the indented one."""
    node, column, in_flow = yaml.compose(text), 0, False
    # Descend as far as the keys exist. The rest of the path becomes new nested mappings.
    while path and isinstance(node, yaml.MappingNode):
        found = [pair for pair in node.value if pair[0].value == path[0]]
        if not found:
            break
        in_flow, (key, node), path = bool(node.flow_style), found[-1], path[1:]
        column = key.start_mark.column + 2
    for name in reversed(path):
        value = {name: value}
    if node is None:
        return _after_line(text, len(text), _block(value, 0))
    start, end = node.start_mark.index, node.end_mark.index
    if isinstance(node, yaml.MappingNode) and path:
        if not node.flow_style:
            return _after_line(text, _content_end(node), _block(value, node.value[0][0].start_mark.column))
        if node.value:  # insert before the first key, without the braces
            start = node.value[0][0].start_mark.index
            return f"{text[:start]}{_flow(value)[1:-1]}, {text[start:]}"
    if path and not in_flow:  # in place of null or {}
        return _after_line(text[:start] + text[end:], start, _block(value, column))
    return f"{text[:start]}{' ' if start == end else ''}{_flow(value)}{text[end:]}"


def _content_end(node: Any) -> int:
    """Return the position of the node's last character. A block's own end lies after the comments that follow it."""
    while isinstance(node, yaml.CollectionNode) and not node.flow_style:
        node = node.value[-1][1] if isinstance(node, yaml.MappingNode) else node.value[-1]
    return int(node.end_mark.index) - 1


def _after_line(text: str, position: int, lines: str) -> str:
    """Insert ``lines`` after the line that contains ``position``, with the text's own line ends."""
    line_end = "\r\n" if "\r\n" in text else "\n"
    if text and not text.endswith("\n"):
        text += line_end
    end = text.find("\n", position) + 1 or len(text)
    return text[:end] + lines.replace("\n", line_end) + text[end:]


def _block(value: Any, column: int) -> str:
    return textwrap.indent(yaml.safe_dump(value, sort_keys=False, width=1 << 16), " " * column)


def _flow(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False)
