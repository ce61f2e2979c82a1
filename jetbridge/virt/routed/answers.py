"""Decides the answer to one DNS query of a guest.

| Name | Answer |
|---|---|
| In ``DOMAIN`` | A server of the guest's project |
| Short: one label, or in ``SEARCH_DOMAIN`` | The guest itself, else what the host finds under that name, else such a server |
| The reverse name of an address in the subnet | The name of such a server |
| Any other | dnsmasq's, without the loopback addresses of the host's own names |
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from ipaddress import IPv4Address, IPv4Network, ip_address

import dns.exception
import dns.flags
import dns.message
import dns.name
import dns.opcode
import dns.rcode
import dns.rdataclass
import dns.reversename
import dns.rrset
from dns.message import Message
from dns.name import Name
from dns.rdatatype import AAAA, ANY, AXFR, CNAME, IXFR, PTR, A, RdataType
from dns.rrset import RRset

from jetbridge.model.guest_names import DOMAIN, SEARCH_DOMAIN, ProjectNames

TTL = 5
OUTSIDE_SECONDS = 2.0
"""How long a server's short name waits for the outside, which may have that name too. Resolvers retry after five."""

_DOMAIN, _SEARCH_DOMAIN = dns.name.from_text(DOMAIN), dns.name.from_text(SEARCH_DOMAIN)
_LOCALHOST = dns.name.from_text("localhost")
_ADDRESS_TYPES = (A, AAAA, ANY)
_PLAIN_UDP_BYTES, _EDNS_BYTES, _TCP_BYTES = 512, 1232, 65535


@dataclass(frozen=True)
class Host:
    """``search`` returns the host's search domains."""

    subnet: IPv4Network
    name: str
    search: Callable[[], Sequence[Name]]

    @property
    def gateway(self) -> str:
        return str(self.subnet[1])


@dataclass(frozen=True)
class Asker:
    """``forward`` asks dnsmasq, and returns None if that fails. Its flag asks for an answer that is not truncated."""

    address: str
    names: ProjectNames
    forward: Callable[[bytes, bool], Awaitable[bytes | None]]


async def answer(wire: bytes, asker: Asker, host: Host, *, over_tcp: bool) -> bytes | None:
    """Return None for a query that gets no answer. The guest's resolver repeats it."""
    try:
        query = dns.message.from_wire(wire)
    except dns.exception.DNSException:
        return None
    if query.flags & dns.flags.QR:
        return None
    response = await _own_answer(query, asker, host)
    if response is None:
        forwarded = await asker.forward(wire, over_tcp)
        if forwarded is None or (response := _corrected(query, forwarded, host)) is None:
            return forwarded
    size = _TCP_BYTES if over_tcp else max(_PLAIN_UDP_BYTES, min(query.payload, _EDNS_BYTES))
    return response.to_wire(max_size=size, prefer_truncation=True)


async def _own_answer(query: Message, asker: Asker, host: Host) -> Message | None:
    """Return None if the query is for dnsmasq."""
    if query.opcode() != dns.opcode.QUERY or len(query.question) != 1 or query.question[0].rdtype in (AXFR, IXFR):
        return _response(query, rcode=dns.rcode.REFUSED)
    question = query.question[0]
    name = question.name
    if question.rdclass != dns.rdataclass.IN:
        return None
    if name != _SEARCH_DOMAIN and name.is_subdomain(_SEARCH_DOMAIN):
        return await _short_answer(query, name.relativize(_SEARCH_DOMAIN), asker, host)
    if name.is_subdomain(_DOMAIN):
        if address := asker.names.address_of(_text(name.relativize(_DOMAIN))):
            return _server_answer(query, address, asker.names)
        return _response(query, rcode=dns.rcode.NOERROR if name in (_DOMAIN, _SEARCH_DOMAIN) else dns.rcode.NXDOMAIN)
    if reversed_address := _reversed_address(name, host.subnet):
        return _reverse_answer(query, reversed_address, asker.names)
    if len(name) == 2 and question.rdtype in _ADDRESS_TYPES:  # a guest without the search domain
        return await _short_answer(query, name.relativize(dns.name.root), asker, host)
    return None


async def _short_answer(query: Message, short: Name, asker: Asker, host: Host) -> Message | None:
    question, text = query.question[0], _text(short)
    if text == "localhost":
        return None
    if asker.names.is_own_name(asker.address, text):
        return _server_answer(query, asker.address, asker.names)
    server = asker.names.address_of(text)
    # A name exists if it has an IPv4 address, so that both queries of getaddrinfo() mean the same machine.
    kind = A if question.rdtype in _ADDRESS_TYPES else question.rdtype
    lookups = [asyncio.create_task(_look_up(each, kind, asker, host)) for each in _outside_names(short, host)]
    if lookups:
        await asyncio.wait(lookups, timeout=OUTSIDE_SECONDS)
    results = [each.result() for each in lookups if each.done()]
    if not any(results):
        if server:
            return _server_answer(query, server, asker.names)
        results = await asyncio.gather(*lookups)
    if found := next(filter(None, results), None):
        return _alias_answer(query, found[0])
    return _response(query, rcode=dns.rcode.SERVFAIL if None in results else dns.rcode.NXDOMAIN)


def _outside_names(short: Name, host: Host) -> list[Name]:
    """Return the names that the host's resolver would try. A guest has tried one with dots as it is."""
    names = []
    for domain in (*host.search(), *([dns.name.root] if len(short) == 1 else [])):
        with suppress(dns.name.NameTooLong):
            names.append(short + domain)
    return names


async def _look_up(name: Name, kind: RdataType, asker: Asker, host: Host) -> list[RRset] | None:
    """Return the records of this kind, or None if the lookup fails."""
    query = dns.message.make_query(name, kind, use_edns=0, payload=_EDNS_BYTES)
    wire = await asker.forward(query.to_wire(), True)
    if wire is None or (response := _corrected(query, wire, host) or _parsed(wire)) is None:
        return None
    if response.rcode() == dns.rcode.SERVFAIL and len(name) > 2:  # systemd-resolved fails every single label
        return None
    return [each for each in response.answer if each.rdtype == kind]


def _server_answer(query: Message, address: str, names: ProjectNames) -> Message:
    return _alias_answer(query, dns.rrset.from_text(_canonical_name(address, names), TTL, "IN", A, address))


def _alias_answer(query: Message, records: RRset) -> Message:
    """Answer with another name's records. A resolver takes the alias for the full name, as in ``hostname -f``."""
    question, section = query.question[0], []
    if len(records.name) <= 2:  # a single label is no full name
        records = dns.rrset.from_rdata_list(question.name, records.ttl, list(records))
    elif records.name != question.name:
        section.append(dns.rrset.from_text(question.name, min(TTL, records.ttl), "IN", CNAME, records.name.to_text()))
    if question.rdtype in (records.rdtype, ANY):
        section.append(records)
    return _response(query, section)


def _reverse_answer(query: Message, address: str, names: ProjectNames) -> Message:
    question = query.question[0]
    if address not in names.ports:
        return _response(query, rcode=dns.rcode.NXDOMAIN)
    record = dns.rrset.from_text(question.name, TTL, "IN", PTR, _canonical_name(address, names))
    return _response(query, [record] if question.rdtype in (PTR, ANY) else [])


def _reversed_address(name: Name, subnet: IPv4Network) -> str | None:
    with suppress(dns.exception.DNSException, ValueError):
        if name.is_subdomain(dns.reversename.ipv4_reverse_domain):
            address = dns.reversename.to_address(name)
            return address if IPv4Address(address) in subnet else None
    return None


def _corrected(query: Message, wire: bytes, host: Host) -> Message | None:
    """Return dnsmasq's response without the host's loopback addresses, or None if it has none.

    Those come from the host's /etc/hosts, and so have no TTL. A public name for 127.0.0.1 has one, and is left alone.
    The host's own name gets the gateway's address.
    """
    name = query.question[0].name
    if query.question[0].rdtype not in _ADDRESS_TYPES or name.is_subdomain(_LOCALHOST):
        return None
    if (response := _parsed(wire)) is None:
        return None
    is_corrected = False
    for records in [each for each in response.answer if each.rdtype in (A, AAAA) and each.ttl == 0]:
        if len(kept := [each for each in records if not ip_address(each.to_text()).is_loopback]) == len(records):
            continue
        is_corrected = True
        response.answer.remove(records)
        if kept:
            response.answer.append(dns.rrset.from_rdata_list(records.name, 0, kept))
        elif records.rdtype == A and _text(name).partition(".")[0] == host.name:
            response.answer.append(dns.rrset.from_text(records.name, 0, "IN", A, host.gateway))
    return response if is_corrected else None


def _parsed(wire: bytes) -> Message | None:
    with suppress(dns.exception.DNSException):
        return dns.message.from_wire(wire)
    return None


def _response(query: Message, records: Sequence[RRset] = (), rcode: dns.rcode.Rcode = dns.rcode.NOERROR) -> Message:
    response = dns.message.make_response(query, recursion_available=True, our_payload=_EDNS_BYTES)
    response.set_rcode(rcode)
    response.answer.extend(records)
    return response


def _canonical_name(address: str, names: ProjectNames) -> str:
    return f"{names.canonical_label(address)}.{DOMAIN}."


def _text(name: Name) -> str:
    return name.to_text().lower()
