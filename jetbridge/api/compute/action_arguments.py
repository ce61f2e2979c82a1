"""Parses the argument of a server action."""

from __future__ import annotations

from typing import Any

from pydantic import BaseModel, ValidationError

from jetbridge.api.validation import describe_validation, shorten
from jetbridge.errors import Invalid


def no_argument(name: str, argument: Any) -> None:
    """Check one of Jetbridge's own actions. Nova's accept any value, and clients send null, "" or an object."""
    if argument not in (None, {}):
        raise Invalid(f"Invalid input for field/attribute {name}. Value: {shorten(argument)}. Send null.")


def parse_optional(model: type[BaseModel], name: str, argument: Any) -> Any:
    """Parse the argument of an action that took any value before a microversion gave it fields."""
    return parse_argument(model, name, None if argument in ("", "null") else argument)


def parse_argument(model: type[BaseModel], name: str, argument: Any) -> Any:
    try:
        return model.model_validate({} if argument is None else argument)
    except ValidationError as error:
        problems = [{**problem, "loc": ("body", name, *problem["loc"])} for problem in error.errors()]
        raise Invalid(describe_validation(problems, body={name: argument})) from None
