"""The context of a request handler: the caller, the microversion and the service's dependencies."""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable
from contextlib import nullcontext
from dataclasses import dataclass, replace
from typing import Annotated, Any

from fastapi import Depends, Request

from jetbridge.api import microversions, policy
from jetbridge.api.microversions import Version
from jetbridge.api.project_shares import SharedCapacity
from jetbridge.api.services import ApiServices
from jetbridge.errors import Invalid
from jetbridge.identity.authenticator import Authenticator
from jetbridge.model.context import RequestContext
from jetbridge.policy import engine as policy_engine
from jetbridge.rpc.replies import MoveCheck


@dataclass(frozen=True)
class Call:
    """One API request. ``url`` is the Compute API's base URL as the caller sees it, without a trailing slash."""

    context: RequestContext
    services: ApiServices
    version: Version
    url: str
    authenticator: Authenticator
    rule: str | None = None
    """The policy rule of the route or action."""
    check_login: Callable[[], None] = lambda: None
    """Raises ``Unauthorized`` if the caller's access has ended since the request began."""
    caller: RequestContext | None = None
    """The admin's own context, while ``context`` is that of the project for which the admin acts."""
    shown_checks: dict[str, MoveCheck] | None = None
    """The scheduler's answers by question, in a request that tries actions only to show their outcome."""

    def at_least(self, minor: int) -> bool:
        return self.version.minor >= minor

    def allowed(self, rule: str) -> bool:
        return policy_engine.allowed(self.context, rule)

    def require(self, rule: str, project: str | None = None, user: str | None = None) -> None:
        policy_engine.require(self.context, rule, project, user)

    def with_rule(self, rule: str) -> Call:
        """Check the rule of an action, and return the call that the action's handler uses."""
        self.require(rule)
        return replace(self, rule=rule)

    def require_owner(self, project: str, user: str) -> None:
        """Check the call's rule against the owner of the object that it acts on."""
        if self.rule is not None:
            self.require(self.rule, project, user)

    def shape(self, view: str, full: dict[str, Any]) -> dict[str, Any]:
        """Keep the fields that the view has at this microversion, and that the caller may see."""
        return microversions.shape(view, full, self.version, self.allowed)


# These route dependencies never block. They are async because FastAPI would run each sync one in a worker thread.


async def context_of(request: Request) -> RequestContext:
    """Return the caller's context. Raises ``Forbidden`` for a reader's change to a route without its own rule."""
    context: RequestContext = request.state.context
    if (project := getattr(request.state, "url_project", context.project)) != context.project:
        raise Invalid(f"The URL names project {project}, but the caller's project is {context.project}.")
    if not hasattr(request.state, "rule"):
        policy.require_method(context, request.method)
    return context


async def services_of(request: Request) -> ApiServices:
    services: ApiServices = request.app.state.services
    return services


async def compute_call(request: Request) -> Call:
    return Call(
        context=await context_of(request),
        services=await services_of(request),
        version=getattr(request.state, "version", microversions.MINIMUM),
        url=f"{str(request.base_url).rstrip('/')}/compute/v2.1",
        authenticator=request.state.authenticator,
        rule=getattr(request.state, "rule", None),
        check_login=request.state.check_login,
    )


ComputeCall = Annotated[Call, Depends(compute_call)]
ContextOf = Annotated[RequestContext, Depends(context_of)]
ServicesOf = Annotated[ApiServices, Depends(services_of)]


def takes_place_in(capacity: Callable[[ApiServices], SharedCapacity]) -> Any:
    """Return a route dependency that counts the request for its project until the response has been sent.

    Admins and services are exempt: one service user downloads the images of all hosts.
    """

    async def hold(context: ContextOf, services: ServicesOf) -> AsyncIterator[None]:
        is_exempt = context.is_admin or "service" in context.roles
        with nullcontext() if is_exempt else capacity(services).held(context.project):
            yield

    return Depends(hold)


STREAM = takes_place_in(lambda services: services.streams)


def at_version(route: str) -> Any:
    """Return a route dependency that limits the route to its microversions in ``version_table.ROUTES``."""

    async def check(call: ComputeCall) -> None:
        microversions.check_route(route, call.version)

    return Depends(check)
