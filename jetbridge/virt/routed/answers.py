"""Decides the answer to one DNS query of a guest.

| Name | Answer |
|---|---|
| In ``DOMAIN`` | A server of the guest's project |
| Short: one label, or in ``SEARCH_DOMAIN`` | The guest itself, else the host's real record, else such a server, else a wildcard's |
| The reverse name of an address in the subnet | The name of such a server |
| Any other | That of the host's /etc/hosts, else that of its DNS servers |
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from ipaddress import ip_address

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
from dns.rdatatype import AAAA, ANY, AXFR, CNAME, IXFR, PTR, A
from dns.rrset import RRset

from jetbridge.model.networks.guest_names import DOMAIN, SEARCH_DOMAIN, ProjectNames
from jetbridge.virt.routed.outside_names import EDNS_BYTES, Forward, Host, LookupFailed, OutsideLookup

TTL = 5

_DOMAIN, _SEARCH_DOMAIN = dns.name.from_text(DOMAIN), dns.name.from_text(SEARCH_DOMAIN)
_ADDRESS_TYPES = (A, AAAA, ANY)
_PLAIN_UDP_BYTES, _TCP_BYTES = 512, 65535


@dataclass(frozen=True)
class Asker:
    address: str
    names: ProjectNames
    forward: Forward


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
        if forwarded := await asker.forward(wire, over_tcp):
            return forwarded
        response = _response(query, rcode=dns.rcode.SERVFAIL)
    size = _TCP_BYTES if over_tcp else max(_PLAIN_UDP_BYTES, min(query.payload, EDNS_BYTES))
    return response.to_wire(max_size=size, prefer_truncation=True)


async def _own_answer(query: Message, asker: Asker, host: Host) -> Message | None:
    """Return None if the query is for the host's DNS servers."""
    if query.opcode() != dns.opcode.QUERY or len(query.question) != 1 or query.question[0].rdtype in (AXFR, IXFR):
        return _response(query, rcode=dns.rcode.REFUSED)
    question = query.question[0]
    name = question.name
    if question.rdclass != dns.rdataclass.IN:
        return _response(query, rcode=dns.rcode.REFUSED)
    if name != _SEARCH_DOMAIN and name.is_subdomain(_SEARCH_DOMAIN):
        return await _short_answer(query, name.relativize(_SEARCH_DOMAIN), asker, host)
    if name.is_subdomain(_DOMAIN):
        if address := asker.names.address_of(_text(name.relativize(_DOMAIN))):
            return _server_answer(query, address, asker.names)
        return _response(query, rcode=dns.rcode.NOERROR if name in (_DOMAIN, _SEARCH_DOMAIN) else dns.rcode.NXDOMAIN)
    if address := _reversed_address(name):
        return _reverse_answer(query, address, asker.names, host)
    if (
        len(name) == 2 and question.rdtype in _ADDRESS_TYPES and _text(name) != "localhost."
    ):  # without the search domain
        return await _short_answer(query, name.relativize(dns.name.root), asker, host)
    if (listed := host.listed(name, question.rdtype)) is not None:
        return _response(query, [listed] if listed else [])
    return None


async def _short_answer(query: Message, short: Name, asker: Asker, host: Host) -> Message:
    question, text = query.question[0], _text(short)
    if text == "localhost":
        return _response(query, rcode=dns.rcode.NXDOMAIN)
    if asker.names.is_own_name(asker.address, text):
        return _server_answer(query, asker.address, asker.names)
    # A name exists if it has an IPv4 address, so that both queries of getaddrinfo() mean the same machine.
    outside = OutsideLookup(A if question.rdtype in _ADDRESS_TYPES else question.rdtype, host, asker.forward)
    if server := asker.names.address_of(text):
        real = await outside.real_record(short)
        return _alias_answer(query, real) if real else _server_answer(query, server, asker.names)
    try:
        found = await outside.first_record(short)
    except LookupFailed:
        return _response(query, rcode=dns.rcode.SERVFAIL)
    return _alias_answer(query, found) if found else _response(query, rcode=dns.rcode.NXDOMAIN)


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


def _reverse_answer(query: Message, address: str, names: ProjectNames, host: Host) -> Message | None:
    question = query.question[0]
    if address in names.ports:
        name = _canonical_name(address, names)
    elif ip_address(address) in host.subnet:
        return _response(query, rcode=dns.rcode.NXDOMAIN)
    elif not (name := host.hosts_file().names.get(address, "")):
        return None
    record = dns.rrset.from_text(question.name, TTL, "IN", PTR, name)
    return _response(query, [record] if question.rdtype in (PTR, ANY) else [])


def _reversed_address(name: Name) -> str | None:
    with suppress(dns.exception.DNSException, ValueError):
        return str(ip_address(dns.reversename.to_address(name)))
    return None


def _response(query: Message, records: Sequence[RRset] = (), rcode: dns.rcode.Rcode = dns.rcode.NOERROR) -> Message:
    response = dns.message.make_response(query, recursion_available=True, our_payload=EDNS_BYTES)
    response.set_rcode(rcode)
    response.answer.extend(records)
    return response


def _canonical_name(address: str, names: ProjectNames) -> str:
    return f"{names.canonical_label(address)}.{DOMAIN}."


def _text(name: Name) -> str:
    return name.to_text().lower()
