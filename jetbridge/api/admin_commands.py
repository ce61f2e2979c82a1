"""Removes admin-only commands from stored faults and the scheduler's verdicts, for callers who may not run them."""

from __future__ import annotations

import re

from jetbridge.model.context import RequestContext
from jetbridge.policy import engine as policy_engine

_COMMAND = (
    r"(?:jetbridge (?:devices|hosts|journey|scan|vgpu)"
    r"|openstack (?:resource provider|allocation candidate|compute service))"
)
_IN_PARENTHESES = re.compile(rf" \([^()]*{_COMMAND}[^()]*\)")
_CLAUSE = re.compile(r"(?<=[.;]) ")


def hide_admin_commands(context: RequestContext, text: str) -> str:
    if not re.search(_COMMAND, text) or policy_engine.allowed(context, "jetbridge:devices:list"):
        return text
    clauses = _CLAUSE.split(_IN_PARENTHESES.sub("", text))
    kept = [each for each in clauses if not re.search(_COMMAND, each)]
    if len(kept) == len(clauses):
        return " ".join(kept)
    return f"{' '.join(kept).rstrip('.;')}. An administrator can see more.".removeprefix(". ")
