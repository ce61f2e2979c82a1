"""How a server's host was chosen, or why no host fits."""

from typing_extensions import TypedDict

from jetbridge.views.guests import GuestState
from jetbridge.views.sentences import SentenceView
from jetbridge.views.states import VmStateName


class VerdictView(TypedDict):
    """The hosts that had the same filter result in one attempt. Only admins see their names.

    ``before`` and ``after`` count the candidate devices around the ``rule`` that left too few.
    """

    attempt: int
    request_id: str
    created_at: str
    passed: bool
    filter: str | None
    rule: str | None
    text: str | None
    request: str | None
    """The name of an alias, or the ID of a port."""
    before: int | None
    after: int | None
    hint: str | None
    weigher: str | None
    host_count: int
    hosts: list[str] | None


class ServerExplanation(GuestState):
    """Only admins see the ``host``, and the ``details`` of the fault."""

    server: str
    name: str
    user: str
    """The owner's name."""
    vm_state: VmStateName
    host: str | None
    sentence: SentenceView | None
    fault: str | None
    details: str | None
    warnings: list[str]
    verdicts: list[VerdictView]
