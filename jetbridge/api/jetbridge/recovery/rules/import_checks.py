"""Which networks and security groups an imported server gets, and whether it has room."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from jetbridge.errors import Conflict, Invalid, NotFound
from jetbridge.findings import ERROR
from jetbridge.model.flavor import Flavor
from jetbridge.model.networks.network import Network
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.waiting import wait_seconds
from jetbridge.reasons import some
from jetbridge.views.findings import FindingView


def networks(requested: Sequence[str], saved: Sequence[str], visible: Sequence[Network]) -> list[Network]:
    """Return the requested networks, or else those of the saved ones that exist here. Raises ``NotFound``."""
    found = []
    for key in requested or saved:
        matches = [each for each in visible if key in (each.id, each.name)]
        if len(matches) == 1:
            found += matches
        elif requested:
            raise NotFound(f"No single network is named {key}. Give a name or id from `openstack network list`.")
    return found


def wanted_groups(
    requested: Sequence[str], saved: Sequence[str] | None, chosen_networks: Sequence[Network]
) -> list[str] | None:
    """Return the requested security groups, or else the saved ones. None stands for the default group.

    Any other choice could leave the server more open than it was, so only the caller makes it.
    """
    if not chosen_networks:
        return None
    if requested:
        return list(requested)
    return None if saved is None else list(saved)


def require_filtered(chosen_networks: Iterable[Network]) -> None:
    """Raise ``Invalid`` if a server without a security group would be reachable on one of these."""
    for network in chosen_networks:
        if network.id != NETWORK_ID:
            raise Invalid(f"Network {network.name} cannot cut off a server that has no security group.")


def saved_groups_refusal(saved: Sequence[str], cause: Invalid) -> Invalid:
    """The caller has not named these groups, so say where they come from."""
    return Invalid(
        f"The exported server had these security groups: {some(saved) if saved else 'none'}. {cause.message}"
        " To choose others, import with --security-group, such as --security-group default."
    )


def require_capacity(flavor: Flavor, findings: Iterable[FindingView]) -> None:
    """Raise ``Conflict`` if the build would neither fit now nor wait. ``findings`` are those of its dry run."""
    for finding in findings:
        may_wait = finding["code"] != "request.quota" and wait_seconds(flavor) > 0
        if finding["severity"] == ERROR and not may_wait:
            raise Conflict(
                f"A server of flavor {flavor.name} does not fit now: {finding['cause']}. Retry later, or choose"
                " another flavor with --flavor and resize the server afterwards."
            )
