"""The filter interface. Plug-ins register in the entry point group ``jetbridge.filters``."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Sequence
from dataclasses import replace
from typing import Protocol, runtime_checkable

from jetbridge.config.settings import Settings
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.reasons import Reason
from jetbridge.sentences.message import joined, own

MAX_TEXTS = 3
"""The maximum number of one host's reasons that are merged into one message."""


class HostFilter(Protocol):
    """Checks one host for one server. It must be a pure function of the host state and the request."""

    @property
    def name(self) -> str:
        """The name used in ``[filter_scheduler]enabled_filters`` and in the log."""
        ...

    def check(self, state: HostState, spec: RequestSpec) -> Reason | None:
        """Return why the host cannot take the server, or None if it can. The reason must not name the host."""
        ...


@runtime_checkable
class ValueFilter(HostFilter, Protocol):
    """A filter whose result can be cached, so that equivalent hosts are checked once.

    The result may depend only on the host's fingerprint and on the requested resources, not on the identity of the
    host, the server or its owner. Other filters run for every host on every request.
    """

    def sees(self, state: HostState) -> Hashable | None:
        """Return the part of the host's fingerprint that the result depends on, as a cache key.

        Hosts with equal keys are checked once, even if they differ otherwise. Return None if checking is cheaper than a
        cache lookup.
        """
        ...


FilterFactory = Callable[[Settings], HostFilter]
"""The type of a ``jetbridge.filters`` entry point: it creates the filter from the settings."""


def merged(reasons: Sequence[Reason]) -> Reason:
    """Merge several reasons into one, with the first one's rule and the joined texts and hints."""
    first, *rest = reasons
    texts = list(dict.fromkeys(reason.text for reason in reasons))[:MAX_TEXTS]
    hints = list(dict.fromkeys(reason.hint for reason in reasons if reason.hint))[:MAX_TEXTS]
    if not rest:
        return first
    return replace(first, text=joined("; ", map(own, texts)), hint=joined("; ", map(own, hints)) or None)
