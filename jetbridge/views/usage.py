"""The device-hours of a period."""

from typing import Literal

from typing_extensions import TypedDict

Grouping = Literal["project", "user", "model", "class", "server", "day"]
UsageCategory = Literal["gpu", "other", "drive", "port"]

UsageGroup = TypedDict(
    "UsageGroup",
    {
        "project": str,
        "project_id": str,
        "user": str,
        "user_id": str,
        "model": str,
        "class": str,
        "server": str,
        "server_id": str,
        "day": str,
    },
    total=False,
)


class UsageRow(UsageGroup):
    """A row has a field for each grouping of its report. A project, user or server also has its ID."""

    device_hours: float
    busy_hours: float | None
    """The measured hours in which the GPUs worked."""
    measured_hours: float
    """The hours for which the GPU load is known."""


class UnusedReservation(TypedDict):
    id: str
    name: str
    project: str
    project_id: str
    user: str
    user_id: str
    device_hours: float


class UsageReport(TypedDict):
    start: str
    end: str
    by: list[Grouping]
    category: UsageCategory
    """The devices whose hours are in ``rows``, ``total_hours`` and ``unused_reservations``."""
    total_hours: float
    rows: list[UsageRow]
    other_categories: dict[str, float]
    """The total hours of each other category that has any."""
    unused_reservations: list[UnusedReservation]
    """The hours that were reserved and not used. They count in the queue, but not in ``rows`` or ``total_hours``."""


class UsagePage(TypedDict):
    report: UsageReport
    csv: str
    """The report as ``jetbridge usage --csv`` prints it."""
    daily: list[UsageRow]
    """The same hours by the last grouping and by day."""
