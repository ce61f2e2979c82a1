"""What the caller can do with one server now."""

from typing_extensions import TypedDict

from jetbridge.views.sentences import SentenceView


class AllowedActions(TypedDict):
    actions: list[str]
    withheld: dict[str, str]
    """The message with which each other action would be refused, or that says why it is of no use."""
    lacking_resources: list[str]
    """The withheld actions that lack only quota or free resources."""
    can_wait: dict[str, int]
    """The longest wait in seconds, for each of those that the queue would take."""
    sentences: dict[str, SentenceView]
    """The plain sentence of each withheld action."""
