"""The typed client. Each attribute holds the routes of one noun."""

from __future__ import annotations

from jetbridge.client.session import Session


class Client(Session):
    """A client of one service. Its results are the types of ``jetbridge.views``."""
