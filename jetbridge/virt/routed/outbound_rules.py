"""Renders what guests may reach outside the routed network: destinations, and services of hosts. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from ipaddress import IPv4Network, collapse_addresses

from jetbridge.model.networks.host_network import LocalNetwork, Opening, Passage
from jetbridge.model.networks.outbound_access import EVERYTHING, INTERNET, LAN, LINK_LOCAL, NAMED_TARGETS, NOT_INTERNET
from jetbridge.virt.routed.refusals import RECORD_AND_REFUSE, REFUSE
from jetbridge.virt.routed.syntax import CLIENT, SERVER, Chains, port_range, set_of

_UNRESTRICTED = (Passage(EVERYTHING, privileged_ports=True),)


def chains(local: LocalNetwork, private: Sequence[str], uplinks: Sequence[str], lans: Sequence[str]) -> Chains:
    """The chain ``leaving`` returns if a guest may have the connection. The other arguments are of ``Surroundings``."""
    passages = _passages(local)

    def allow(*targets: str) -> list[str]:
        return [f"{match} return" for match in _matches((each for each in passages if each.target in targets), lans)]

    prefixes = (each.target for each in passages if each.target not in NAMED_TARGETS)
    return {
        "leaving": [
            f"{SERVER} {LINK_LOCAL} {REFUSE}",
            # `nft list ruleset` would print the ports of a set of protocols in a form that it cannot load.
            *(
                f"ct status snat meta l4proto {protocol} ct reply proto-dst 0-1023 jump privileged_source"
                for protocol in ("tcp", "udp", "sctp")
            ),
            "ct original ip daddr @machines goto host_services",
            f"{SERVER} {local.cidr} return",
            "ct status dnat goto host_services",  # a port that Docker has published
            *allow(*prefixes),
            *_through(private, "goto host_services"),
            *allow(EVERYTHING),
            *_through(uplinks, "goto uplink"),
            RECORD_AND_REFUSE,
        ],
        "uplink": [*allow(LAN, INTERNET), RECORD_AND_REFUSE],
        "privileged_source": [*(f"{match} return" for match in privileged(local, lans)), REFUSE],
        "host_services": [
            *(f"{_at_addresses(each)}{service(each)} return" for each in _remote_openings(local)),
            REFUSE,
        ],
    }


def privileged(local: LocalNetwork, lans: Sequence[str]) -> list[str]:
    """Match the connections whose source port may stay below 1024."""
    openings = (each for each in _remote_openings(local) if each.privileged_ports)
    return [
        *_matches((each for each in _passages(local) if each.privileged_ports), lans),
        *(f"{_at_addresses(each) or 'ct original ip daddr @machines '}{service(each)}" for each in openings),
    ]


def service(opening: Opening) -> str:
    ports = port_range(opening.first, opening.last)
    return f"{CLIENT} {set_of(opening.guests)} meta l4proto {opening.protocol} ct original proto-dst {ports}"


def _remote_openings(local: LocalNetwork) -> list[Opening]:
    return [each for each in local.openings if each.guests and each.addresses != ()]


def _at_addresses(opening: Opening) -> str:
    return f"ct original ip daddr {set_of(opening.addresses)} " if opening.addresses else ""


def _passages(local: LocalNetwork) -> Sequence[Passage]:
    return _UNRESTRICTED if local.way_out is None else [each for each in local.way_out if each.guests != ()]


def _matches(passages: Iterable[Passage], lans: Sequence[str]) -> Iterator[str]:
    """Match by addresses alone. A LAN with public addresses is not part of the internet."""
    for passage in passages:
        client = f"{CLIENT} {'@ports' if passage.guests is None else set_of(passage.guests)}"
        if passage.target == EVERYTHING:
            yield client
        elif passage.target == INTERNET:
            yield f"{client} {SERVER} != {_prefixes((*NOT_INTERNET, *lans))}"
        elif passage.target != LAN:
            yield f"{client} {SERVER} {passage.target}"
        elif lans:
            yield f"{client} {SERVER} {_prefixes(lans)}"


def _prefixes(prefixes: Iterable[str | IPv4Network]) -> str:
    return set_of(collapse_addresses(map(IPv4Network, prefixes)))


def _through(devices: Sequence[str], verdict: str) -> Iterator[str]:
    if devices:
        names = set_of(f'"{name}"' for name in devices)
        yield f"ct direction original oifname {names} {verdict}"
        yield f"ct direction reply iifname {names} {verdict}"
