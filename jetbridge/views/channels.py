"""The mail server and the chats to which notices are sent."""

from typing_extensions import TypedDict


class ChannelHealth(TypedDict):
    name: str
    service: str
    sent_at: str | None
    error: str | None
    failing_since: str | None
    waiting: int
    """How many notices are not sent yet."""
    refused: int
    """How many of these the server has refused."""
    given_up: int
    """How many were given up in the last day."""
    refusal: str | None


class ChannelProject(TypedDict):
    id: str
    name: str


class ChannelView(ChannelHealth):
    projects: list[ChannelProject]
    for_admins: bool


class ChannelList(TypedDict):
    channels: list[ChannelView]


class ChannelResult(TypedDict):
    channel: ChannelView
    has_links: bool
    """Messages link to the console. They do if [api]public_endpoint is set."""
