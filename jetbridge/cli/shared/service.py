"""The one parameter through which a command learns which service to call."""

from __future__ import annotations

import inspect
from collections.abc import Callable
from functools import wraps
from typing import TYPE_CHECKING, Any

from jetbridge.cli.shared import versions
from jetbridge.cli.shared.options import Password, ServiceStateDir, Url, User

if TYPE_CHECKING:
    from jetbridge.client.api import Client


class Service:
    """The connection options of a command."""

    def __init__(
        self, *, url: Url = None, state_dir: ServiceStateDir = None, user: User = None, password: Password = None
    ) -> None:
        self.url = url
        self.state_dir = state_dir
        self.user = user
        self.password = password

    def connect(self) -> Client:
        from jetbridge.cli.shared.output import warn
        from jetbridge.client.connection import client_for

        client = client_for(self.url, self.state_dir, self.user, self.password, warn=warn)
        versions.connected.set(client)
        return client


def with_service(command: Callable[..., None]) -> Callable[..., None]:
    """Give a command the options of ``Service``, which it receives as its first parameter.

    Typer has no groups of parameters, so it is shown a signature in which the options replace that parameter.
    """
    options = inspect.signature(Service, eval_str=True).parameters
    _, *own = inspect.signature(command, eval_str=True).parameters.values()
    parameters = [*own, *options.values()]

    @wraps(command)
    def call(**arguments: Any) -> None:
        service = Service(**{name: arguments.pop(name, None) for name in options})
        command(service, **arguments)

    call.__signature__ = inspect.Signature(parameters)  # type: ignore[attr-defined]
    call.__annotations__ = {each.name: each.annotation for each in parameters}
    return call
