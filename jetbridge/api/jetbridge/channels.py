"""/jetbridge/v1/channels: the mail server and the chats to which notices are sent."""

from __future__ import annotations

import logging
import re
from collections.abc import Mapping
from typing import Annotated, Literal

from fastapi import APIRouter
from pydantic import BeforeValidator, Field

from jetbridge import limits
from jetbridge.api.call import ComputeCall, ServicesOf
from jetbridge.api.compute.server_views import timestamp
from jetbridge.api.fields import Body, Line
from jetbridge.api.identity.routes import PrincipalOf
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.names import NamesOf
from jetbridge.api.policy import needs
from jetbridge.api.results import returns, returns_nothing
from jetbridge.db import channels, deliveries
from jetbridge.db.connection import Connection
from jetbridge.errors import Invalid
from jetbridge.model.sending import MAIL, Channel
from jetbridge.sending import setup, targets, transport
from jetbridge.views.channels import ChannelHealth, ChannelList, ChannelProject, ChannelResult, ChannelView

logger = logging.getLogger(__name__)

UPDATE = "jetbridge:channels:update"


def _secret(value: object) -> object:
    """Raise ``Invalid``, because the message of a ``ValueError`` would get the value."""
    if not isinstance(value, str) or not value.isprintable() or len(value) > limits.CHANNEL_SECRET.maximum:
        raise Invalid(f"A URL, server or login must be one line of at most {limits.CHANNEL_SECRET.maximum} characters.")
    return value


def _object(value: object) -> object:
    if not isinstance(value, Mapping | None):
        raise Invalid("The field mail must be an object with server and sender.")
    return value


Secret = Annotated[str, BeforeValidator(_secret)]


class MailSettings(Body):
    server: Secret
    sender: Line
    security: Literal["starttls", "tls", "none"] = "starttls"
    user: Secret = ""
    password: Secret = ""


class ChannelTest(Body):
    test_to: Line | None = None


class NewChannel(ChannelTest):
    mail: Annotated[MailSettings | None, BeforeValidator(_object)] = None
    url: Secret = ""
    projects: Annotated[list[Line], BeforeValidator(limits.CHANNEL_PROJECTS.check)] = Field(default=[])
    for_admins: bool = False


router = APIRouter(prefix=f"{PREFIX}/channels")


@router.get("", dependencies=[needs("jetbridge:channels:list")], **returns(ChannelList))
def index(services: ServicesOf, names: NamesOf) -> ChannelList:
    """List the ``channels`` with their projects, their health and how many notices wait. Servers and URLs are secret."""
    with services.database.read() as conn:
        return {"channels": [_view(conn, each, names.projects) for each in channels.listing(conn)]}


@router.put("/{name}", dependencies=[needs(UPDATE)], **returns(ChannelResult))
def put(name: Line, body: NewChannel, call: ComputeCall, names: NamesOf, caller: PrincipalOf) -> ChannelResult:
    """Send a test, and add or replace the channel if it arrives.

    The channel named ``mail`` takes ``mail`` and ``test_to``. Any other is a chat: it takes ``url``, and gets the
    notices of ``projects`` and, with ``for_admins``, those for admins.
    """
    services, target = call.services, _target(name, body)
    service = transport.chat_service(target) if isinstance(target, targets.Chat) else "SMTP"
    projects = tuple(sorted({names.project_id(call, key) for key in body.projects}))
    new = Channel(name, service, "", projects, body.for_admins)
    channel = setup.add(services.database, new, target, _recipient(body))
    services.channels_changed()
    logger.info("User %a set up channel %s (%s)", caller.user_name, name, service)
    with services.database.read() as conn:
        view = _view(conn, channel, names.projects)
    return {"channel": view, "has_links": services.settings.api_public_endpoint is not None}


@router.post("/{name}/test", dependencies=[needs(UPDATE)], **returns_nothing())
def send_test(name: Line, services: ServicesOf, body: ChannelTest = ChannelTest()) -> None:
    """Send a test, for mail to ``test_to``. A failure returns 409 with its cause."""
    setup.send_test(services.database, name, _recipient(body))


@router.delete("/{name}", dependencies=[needs(UPDATE)], **returns_nothing())
def remove(name: Line, services: ServicesOf, caller: PrincipalOf) -> None:
    """Remove a channel, and the messages that wait for it. Users keep their addresses."""
    setup.remove(services.database, name)
    services.channels_changed()
    logger.info("User %a removed channel %s", caller.user_name, name)


def summary(conn: Connection) -> list[ChannelHealth]:
    """Return the part of the service's status."""
    return [_health(conn, each) for each in channels.listing(conn)]


def _recipient(body: ChannelTest) -> str | None:
    return None if body.test_to is None else transport.mail_address(body.test_to)


def _target(name: str, body: NewChannel) -> targets.Target:
    if name == MAIL:
        if not (body.mail and body.test_to) or body.url or body.projects or body.for_admins:
            raise Invalid("The channel mail takes only mail and test_to, and needs both. Give a chat another name.")
        mail, sender = body.mail, transport.sender_address(body.mail.sender)
        return targets.mail_server(mail.server.strip(), mail.security, sender, mail.user, mail.password)
    if not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9_.-]{0,63}", name):
        raise Invalid("The channel's name is not valid. Use up to 64 letters, digits and . _ -")
    if body.mail or body.test_to or not body.url:
        raise Invalid(f"Channel {name} is a chat. Give its url, and neither mail nor test_to.")
    if not (body.projects or body.for_admins):
        raise Invalid(f"Channel {name} would get no notices. Give projects, for_admins or both.")
    return targets.Chat(body.url.strip())


def _view(conn: Connection, channel: Channel, project_names: Mapping[str, str]) -> ChannelView:
    projects: list[ChannelProject] = [{"id": each, "name": project_names.get(each, each)} for each in channel.projects]
    return {**_health(conn, channel), "projects": projects, "for_admins": channel.for_admins}


def _health(conn: Connection, channel: Channel) -> ChannelHealth:
    backlog = deliveries.backlog(conn, channel.name)
    return {
        "name": channel.name,
        "service": channel.service,
        "sent_at": timestamp(channel.sent_at),
        "error": channel.error,
        "failing_since": timestamp(channel.failing_since),
        "waiting": backlog.waiting,
        "refused": backlog.refused,
        "given_up": backlog.given_up,
        "refusal": backlog.refusal,
    }
