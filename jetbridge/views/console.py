"""Data shaped for the web console's forms and its pages about servers."""

from typing_extensions import TypedDict

from jetbridge.views.guests import GuestState
from jetbridge.views.jobs import JobView
from jetbridge.views.load import LoadSummary
from jetbridge.views.sentences import SentenceView
from jetbridge.views.states import ServerStateName


class ServerRevision(TypedDict):
    revision: str


class UserDataCheck(TypedDict):
    warning: str | None


class ChoiceOwner(TypedDict):
    user: str
    """The person's name. It names the project too if that is not the caller's, or if no person is known."""
    is_own: bool


class ImageChoice(TypedDict):
    id: str
    name: str | None
    builtin: bool
    """The tiny image that ships with Jetbridge."""
    iso: bool
    hidden: bool
    owner: ChoiceOwner | None
    """Null for a public image."""


class ImageChoices(TypedDict):
    images: list[ImageChoice]


class DeletableImages(TypedDict):
    images: list[str]
    """Their IDs."""


class NetworkChoice(TypedDict):
    id: str
    name: str
    routed: bool
    owner: ChoiceOwner | None
    """Null for a shared network."""


class NetworkChoices(TypedDict):
    networks: list[NetworkChoice]


class DeviceChoice(TypedDict):
    """A kind of device, with the extra spec that requests it."""

    label: str
    key: str
    value: str
    counted: bool
    """Whether the number of devices must be appended to ``value``."""


class DeviceChoices(TypedDict):
    devices: list[DeviceChoice]


class ServerOwner(TypedDict):
    name: str
    """The server's name."""
    user: str
    is_own: bool


class ServerOwners(TypedDict):
    owners: dict[str, ServerOwner]
    """By the server's ID."""


class ServerActivity(LoadSummary, GuestState):
    state: ServerStateName
    deadline: str | None
    """When a time limit or the end of a reservation stops the server."""
    extendable_seconds: int | None
    """How far its owner can move that. Null if only the queue limits it."""
    sentence: SentenceView | None
    """Why it was stopped or has failed."""
    job: JobView | None


class ServerActivities(TypedDict):
    loads: dict[str, ServerActivity]
    """By the server's ID."""


class ReservableFlavor(TypedDict):
    id: str
    name: str
    models: dict[str, int]
    vcpus: int
    memory_mb: int
    most: int
    """The number of servers that the empty hosts and the caller's quota could hold."""


class ReservableFlavors(TypedDict):
    flavors: list[ReservableFlavor]
