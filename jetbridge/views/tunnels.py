"""A tunnel to one TCP port of a guest."""

from typing_extensions import TypedDict


class TunnelView(TypedDict):
    server: str
    """The server's id."""
    path: str
    """The secret path of the WebSocket, relative to the API."""


class TunnelResult(TypedDict):
    tunnel: TunnelView
