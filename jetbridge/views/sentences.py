"""A sentence: what is scarce or what happened, and what the reader can do."""

from typing_extensions import TypedDict


class SentenceTime(TypedDict):
    time: str


class SentenceView(TypedDict):
    """``text`` has the advice, and times in UTC. ``parts`` lacks the advice, and leaves times to the reader's zone.

    ``remedy`` is the code of the ``advice``, and ``command`` follows that advice. The ``fields`` depend on the ``code``.
    """

    code: str
    text: str
    parts: list[str | SentenceTime]
    advice: str | None
    remedy: str | None
    command: str | None
    fields: dict[str, str | int | bool]
