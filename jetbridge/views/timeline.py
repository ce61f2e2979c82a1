"""The web console's timeline of the GPUs."""

from typing import Literal

from typing_extensions import TypedDict

from jetbridge.views.states import FleetDeviceState


class TimelineParty(TypedDict):
    """A server or a reservation. A past turn has only its person."""

    user: str
    project: str
    name: str | None
    id: str | None
    """Null unless the caller can look it up."""
    is_ours: bool
    """The caller can look up the objects of its project."""
    is_mine: bool


class TimelineTurn(TypedDict):
    party: TimelineParty | None
    """Null for another project whose names are hidden. Its adjacent turns on one card are then one."""
    count: int
    start: str
    end: str | None
    """Null if no end is known."""
    in_reservation: bool
    is_stranded: bool
    """Its host is down or has lost the card, so no deadline frees it."""
    is_preemptible: bool
    is_borrowed: bool
    """A job that resumes has the GPU until someone else needs it. Such a turn is also preemptible."""


class TimelineCard(TypedDict):
    host: str | None
    """Null, like ``address``, unless the caller may list hosts."""
    address: str | None
    state: FleetDeviceState
    """As on the fleet page."""
    is_reserved: bool
    """It is free, but a reservation that has begun keeps such a card."""
    past: list[TimelineTurn]
    holder: TimelineTurn | None


class TimelineRequest(TypedDict):
    party: TimelineParty | None
    count: int
    position: int | None
    """Among the requests for this model. Null once it has its devices, and if the scheduler does not respond."""
    since: str | None
    """Null unless the caller can look it up."""
    start: str | None
    """Null if no start is known."""
    end: str | None
    in_reservation: bool
    is_preemptible: bool


class TimelineReservation(TypedDict):
    party: TimelineParty | None
    flavor: str | None
    """Null unless the caller can look it up."""
    count: int
    in_use: int
    start: str
    end: str
    risk: str | None
    """Why some of its servers have no place. Null also unless the caller can look it up."""


class TimelineBand(TypedDict):
    """The mean number of GPUs in each hour from the timeline's start. No GPU counts in two of the lists."""

    ours: list[float]
    others: list[float]
    reserved: list[float]
    expected: list[float]


class TimelinePerson(TypedDict):
    user: str
    count: int


class TimelineModel(TypedDict):
    """It has either ``cards``, or a ``band`` with some of its ``holders`` and the ``people`` who hold most."""

    name: str
    """Empty for the reservations without GPUs."""
    unit: Literal["GPU", "vGPU", "device"]
    total: int
    """0 if no host reports the model, as with an external Cyborg."""
    in_use: int
    reserved: int
    """Reserved now, and not in use."""
    free: int
    cards: list[TimelineCard]
    band: TimelineBand | None
    holders: list[TimelineTurn]
    people: list[TimelinePerson]
    waiting: int
    """The number of requests. ``requests`` has the first ones, and the caller's own."""
    requests: list[TimelineRequest]
    reservations: list[TimelineReservation]


class TimelineView(TypedDict):
    start: str
    now: str
    end: str
    models: list[TimelineModel]
    allows_reservations: bool
