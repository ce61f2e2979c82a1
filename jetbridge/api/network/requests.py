"""The field types and dependencies that the Network API's routes share."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from ipaddress import IPv4Address
from typing import Annotated, Any, TypeVar

from fastapi import Depends
from fastapi.responses import JSONResponse
from pydantic import AfterValidator, BeforeValidator

from jetbridge import limits
from jetbridge.api.call import ServicesOf
from jetbridge.api.fields import Body, Line
from jetbridge.api.services import ApiServices
from jetbridge.db import routed
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid
from jetbridge.model.context import RequestContext
from jetbridge.network.embedded import EmbeddedPorts
from jetbridge.policy import engine as policy_engine

T = TypeVar("T")


def unsupported(feature: str, *disabled: object) -> Any:
    """Return the validator of a field whose feature is missing here. Clients often send the values that disable it."""

    def check(value: object) -> object:
        if value is not None and value not in disabled:
            raise ValueError(f"The embedded Network service has no {feature}: leave it out")
        return value

    return BeforeValidator(check)


def _ipv4_address(text: str) -> str:
    try:
        return str(IPv4Address(text))
    except ValueError:
        raise ValueError("write one whole IPv4 address, such as 192.0.2.200") from None


NullIsEmpty = BeforeValidator(lambda value: () if value is None else value)
Bulk = BeforeValidator(limits.NETWORK_BULK.check)
Ipv4Address = Annotated[str, AfterValidator(_ipv4_address)]
Tags = Annotated[tuple[Line, ...], BeforeValidator(limits.NETWORK_TAGS.check)]


class Owned(Body):
    """A new object, which can name its project."""

    project_id: Line | None = None
    tenant_id: Line | None = None

    def project(self, context: RequestContext, rule: str) -> str:
        """Return the object's project. ``rule`` decides who may name another. Raises ``Forbidden`` and ``Invalid``."""
        if self.project_id and self.tenant_id and self.project_id != self.tenant_id:
            raise Invalid(f"project_id {self.project_id} and tenant_id {self.tenant_id} differ. Give one of them.")
        project = self.project_id or self.tenant_id or context.project
        if project != context.project:
            policy_engine.require(context, rule)
        return project


def one_or_many(noun: str, one: T | None, many: Sequence[T] | None) -> Sequence[T]:
    """Return the objects of a request that creates one, or several in bulk. Raises ``Invalid``."""
    if one is not None and many is None:
        return [one]
    if one is None and many:
        return many
    raise Invalid(f"Invalid input for field/attribute body. Give either {noun!r}, or a list of them in '{noun}s'.")


def created(noun: str, views: Sequence[dict[str, Any]], *, bulk: bool = False) -> JSONResponse:
    return JSONResponse({f"{noun}s": views} if bulk else {noun: views[0]}, status_code=201)


def write(services: ApiServices, change: Callable[[Connection], T]) -> T:
    """Run a change of security groups, floating IPs or offers in one transaction, under their lock."""

    def locked(conn: Connection) -> T:
        routed.lock(conn)
        return change(conn)

    return services.database.write(locked)


async def _embedded_of(services: ServicesOf) -> EmbeddedPorts:
    return EmbeddedPorts(services.database, services.settings)


EmbeddedOf = Annotated[EmbeddedPorts, Depends(_embedded_of)]
