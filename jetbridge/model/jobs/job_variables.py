"""The variables that a job gets from its submitter. Their values may be secrets, so no message repeats one. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping

from jetbridge import limits
from jetbridge.errors import Invalid

NUMBER = "JETBRIDGE_JOB_NUMBER"
"""The variable that tells a job its number."""

_NAME = re.compile(r"[A-Za-z_][A-Za-z0-9_]{0,254}")
_NOT_TEXT = re.compile("[\0\ud800-\udfff]")


def is_name(name: str) -> bool:
    return _NAME.fullmatch(name) is not None


def check(variables: Mapping[str, object]) -> dict[str, str]:
    """Return the variables. Raises ``Invalid``."""
    checked = {}
    for name, value in limits.JOB_VARIABLES.check(variables).items():
        if not is_name(name):  # it may be a value in the wrong place
            raise Invalid(
                "Invalid name of a variable: write at most 255 letters, digits and _, and begin with no digit."
            )
        if name == NUMBER:
            raise Invalid(f"Invalid variable {name}: Jetbridge sets it. Choose another name.")
        if not isinstance(value, str) or _NOT_TEXT.search(value):
            raise Invalid(f"Invalid value of the variable {name}: give Unicode text without a NUL character.")
        checked[name] = value
    limits.JOB_VARIABLE_BYTES.check("".join(checked.values()).encode())
    return checked
