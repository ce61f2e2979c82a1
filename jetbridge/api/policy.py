"""Applies the policy rules to API routes."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from fastapi import Depends, Request

from jetbridge.errors import NotFound
from jetbridge.model.context import RequestContext
from jetbridge.policy.engine import require
from jetbridge.policy.rules import RULES

READ_METHODS = frozenset({"GET", "HEAD"})


@dataclass(frozen=True)
class RuleCheck:
    """A route's check of one rule. The OpenAPI document lists it."""

    rule: str

    async def __call__(self, request: Request) -> None:
        require(request.state.context, self.rule)
        request.state.rule = self.rule


def needs(rule: str) -> Any:
    """Return a route dependency that checks the rule before the body is validated. List it first.

    A lookup of the route's server checks the rule again, against the server's owner.
    """
    assert rule in RULES, f"{rule} is not in jetbridge.policy.rules"
    return Depends(RuleCheck(rule))


def require_method(context: RequestContext, method: str) -> None:
    """Apply the default for routes without a rule: only members may make changes. Raises ``Forbidden``."""
    if method not in READ_METHODS:
        require(context, "project_member_or_admin")


def require_own_project(context: RequestContext, project: str, noun: str, key: str) -> None:
    """Raise ``NotFound`` for another project's object, so that its existence stays hidden."""
    if not context.sees(project):
        raise NotFound(noun=noun, key=key)
