"""The client's error, and its kinds. The command line uses the kinds as exit codes."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from jetbridge.views.sentences import SentenceView

FAILURE = 1
USAGE = 2
NOT_FOUND = 3
UNREACHABLE = 4


class ClientError(Exception):
    """A request that was refused, or could not be made. ``code`` is one of the kinds above.

    ``sentence`` is the API's short explanation, and ``headline`` is one from the client. With either, ``message`` is
    the detail. ``service_code`` is the service's stable name for its refusal, such as ``ServerNotFound``.
    """

    def __init__(
        self,
        message: str,
        code: int = FAILURE,
        *,
        headline: str = "",
        sentence: SentenceView | None = None,
        service_code: str | None = None,
    ) -> None:
        super().__init__(message)
        self.message = message
        self.code = code
        self.headline = headline
        self.sentence = sentence
        self.service_code = service_code


class ServiceBusy(ClientError):
    """The service, or a proxy in front of it, has answered that it cannot serve the request now."""
