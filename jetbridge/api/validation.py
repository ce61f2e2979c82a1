"""Formats validation errors with the field, the value and the fix."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from fastapi import Request

Problem = Mapping[str, Any]
"""One entry of pydantic's ``errors()``."""

_SHOULD_BE = "Input should be "


def describe_validation(problems: Sequence[Problem], request: Request | None = None, body: Any = None) -> str:
    """Describe the most useful of pydantic's ``problems`` by field, value and cause. ``body`` is the input."""
    # A misspelt field is reported as both unknown and missing. The unknown name is the better clue.
    problem = min(problems, key=lambda each: {"extra_forbidden": 0, "missing": 2}.get(each["type"], 1))
    problem, reason = _of_alternatives(problem, problems, body)
    source = problem["loc"][0] if problem["loc"] else "body"
    path = ".".join(str(part) for part in _value_path(problem, body))
    kind = problem["type"]
    if kind == "json_invalid":
        syntax = problem.get("ctx", {}).get("error", "not JSON")
        return f"The request body is not valid JSON: {syntax} (at character {problem['loc'][-1]}). Send a JSON object."
    if source == "body" and not path:
        content_type = request.headers.get("content-type") if request is not None else None
        if kind in ("model_attributes_type", "model_type", "dict_type") and isinstance(
            problem.get("input"), bytes | str
        ):
            return f"The Content-Type {content_type!r} is not supported: send a JSON object as application/json."
        if kind == "missing":
            return "The request body is missing: send a JSON object as application/json."
        if kind in ("too_short", "too_long"):
            return f"The request body: {problem['msg']}."
        expected = "list" if kind == "list_type" else "object"
        return f"The request body must be a JSON {expected}, not {shorten(problem.get('input'))}."
    if kind == "extra_forbidden":
        parent, _, name = path.rpartition(".")
        return (
            f"Invalid input for field/attribute {parent or 'body'}. Additional properties are not allowed "
            f"({name!r} was unexpected): leave it out."
        )
    if kind == "missing":
        parent, _, name = path.rpartition(".")
        return f"Invalid input for field/attribute {parent or source}. {name!r} is a required property."
    return f"Invalid input for field/attribute {path}. Value: {shorten(problem.get('input'))}. {reason}."


def _of_alternatives(problem: Problem, problems: Sequence[Problem], body: Any) -> tuple[Problem, str]:
    """Choose the problem to report for a union field, where each alternative reports its own.

    Prefer the alternative that got deepest into the value, then an error from one of Jetbridge's validators. The
    remaining reasons are joined with "or".
    """
    loc, path = problem["loc"], _value_path(problem, body)
    union_index = next((index for index, part in enumerate(loc[1:]) if index >= len(path) or part != path[index]), None)
    if union_index is None:
        return problem, _reason(problem)
    alternatives = [each for each in problems if each["loc"][: union_index + 1] == loc[: union_index + 1]]
    depth = max(len(_value_path(each, body)) for each in alternatives)
    alternatives = [each for each in alternatives if len(_value_path(each, body)) == depth]
    alternatives = [each for each in alternatives if each["type"] == "value_error"] or alternatives
    reasons = list(
        dict.fromkeys(
            _reason(each) for each in alternatives if _value_path(each, body) == _value_path(alternatives[0], body)
        )
    )
    return alternatives[0], " or ".join([reasons[0], *(each.removeprefix(_SHOULD_BE) for each in reasons[1:])])


def _value_path(problem: Problem, body: Any) -> list[str | int]:
    """Return the keys and indexes that lead to the value, without the labels that pydantic adds for union members."""
    where, *parts = problem["loc"] or ("body",)
    if where != "body" or body is None:
        return parts
    path: list[str | int] = []
    for index, part in enumerate(parts):
        if (isinstance(body, Mapping) and part in body) or (isinstance(body, list) and isinstance(part, int)):
            body = body[part]
        elif problem["type"] != "missing" or index + 1 < len(parts):
            continue
        path.append(part)
    return path


def _reason(problem: Problem) -> str:
    """Return the problem's message with JSON's type names instead of Python's."""
    if problem["type"] in ("list_type", "tuple_type"):
        return f"{_SHOULD_BE}a list"
    if problem["type"] in ("model_attributes_type", "model_type", "dict_type"):
        return f"{_SHOULD_BE}an object"
    if problem["type"] == "too_long":
        return f"Too many items: give at most {problem['ctx']['max_length']}"
    return str(problem["msg"]).removeprefix("Value error, ")


def shorten(value: object, limit: int = 120) -> str:
    """Return ``value`` as truncated ASCII text for a message."""
    text = ascii(value)
    return text if len(text) <= limit else f"{text[:limit]}..."
