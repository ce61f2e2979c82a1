"""The differences between the database, libvirt and Placement."""

from typing import NotRequired

from typing_extensions import TypedDict


class AuditFindingView(TypedDict):
    host: str
    """Empty if it belongs to no host."""
    ledger: str
    """The kind of records that differ, such as devices, domains or allocations."""
    subject: str
    text: str
    notice: bool
    """It is for information, and no inconsistency."""


class AuditReport(TypedDict):
    hosts: int
    findings: list[AuditFindingView]
    unseen: dict[str, str]
    """The error of each host that could not be audited."""
    next_marker: NotRequired[str]
    """Only the last page lacks it."""
    remaining: NotRequired[int]
    """How many hosts follow this page."""
