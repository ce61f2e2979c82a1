"""Decides which assigned functions may have changed hands between a backup and its restore. Pure.

The server that has a function in the restored database may have given it up since, and another guest may have used it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace

from jetbridge.pci.used import Clearance, Use, is_drive
from jetbridge.virt.connection import DomainInfo
from jetbridge.virt.holders import RUNNING


@dataclass(frozen=True)
class Evidence:
    """The host's domains that run with each function, or are defined with it."""

    domains: Mapping[str, list[DomainInfo]]

    def runs(self, address: str) -> bool:
        return any(each.state in RUNNING for each in self.domains.get(address, ()))

    def has_kept(self, use: Use, *, cleaning_is_automatic: bool) -> bool:
        """Return whether the function is with its owner, who then either kept it or got it back clean.

        A function leaves a stopped guest's definition before it is freed. That weaker proof counts only where the
        alternative is to keep the server off until an admin acts.
        """
        domains = self.domains.get(use.address, ())
        if any(each.uuid == use.instance_uuid and each.state in RUNNING for each in domains):
            return True
        return not cleaning_is_automatic and {each.uuid for each in domains} == {use.instance_uuid}


def changed_hands(
    assigned: list[Use], class_of: Callable[[str], str | None], evidence: Evidence, *, cleaner: bool
) -> Iterator[Use]:
    """Yield the records of the assigned functions that must be cleaned before their owner starts."""
    for use in assigned:
        drive = is_drive(class_of(use.address))
        if not evidence.has_kept(use, cleaning_is_automatic=cleaner and not drive):
            yield replace(use, clearance=Clearance.ADMIN if drive else Clearance.BEFORE_START)
