"""The limits of projects."""

from typing_extensions import TypedDict


class QuotaView(TypedDict):
    resource: str
    limit: int
    """-1 means unlimited."""
    used: int | None
    """Null in the defaults, and for a limit that does not apply to the project's total."""
    unit: str | None
    aliases: list[str]
    """The PCI aliases that request this resource class."""
    models: list[str]
    """The names of the fleet's devices that count against it."""
    inherited: bool
    """True if a project has no limit of its own. False in the defaults."""
    offered: bool
    """False for a class of devices that no host reports."""


class RequestOverLimit(TypedDict):
    id: str
    name: str
    project: str


class QuotaList(TypedDict):
    quotas: list[QuotaView]
    waiting_over_limit: list[RequestOverLimit]
    """Servers that joined the queue under a higher limit, and still start. The defaults list them after a change."""


class ProjectQuotas(QuotaList):
    project: str
    project_id: str
