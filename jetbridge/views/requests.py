"""What has become of a request whose reply was lost."""

from typing_extensions import TypedDict

from jetbridge.views.states import RequestState


class RequestOutcome(TypedDict):
    """An ``answered`` request has its reply's ``status`` and ``body``. Of an ``accepted`` one, only ``server_id`` is known."""

    state: RequestState
    request_id: str | None
    status: int | None
    body: str | None
    server_id: str | None
