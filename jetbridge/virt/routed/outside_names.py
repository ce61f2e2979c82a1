"""Finds the machine that a short name means on the host, for a guest that may also have a server of that name."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from ipaddress import IPv4Network

import dns.exception
import dns.message
import dns.name
import dns.rcode
import dns.rrset
from dns.message import Message
from dns.name import Name
from dns.rdatatype import AAAA, A, RdataType
from dns.rrset import RRset

from jetbridge.virt.routed.host_resolver import HostsFile

OUTSIDE_SECONDS = 2.0
"""How long a server's short name waits for a search domain, which may have that name too. Resolvers retry after five."""
BRIEF_SECONDS = 0.25
"""How long it waits for a domain that was silent last time, and any name waits for a lookup without a domain.

A router knows a name without a domain at once or not at all, but systemd-resolved may ask the LAN for four seconds.
"""
EDNS_BYTES = 1232

_UNUSED_LABEL = dns.name.from_text("jetbridge-wildcard-check", None)
_LOCALHOST = dns.name.from_text("localhost")

Forward = Callable[[bytes, bool], Awaitable[bytes | None]]
"""Asks the host's DNS servers, and returns None if none responds. The flag asks for an answer that is not truncated."""
_Lookup = asyncio.Task[Message | None]


class LookupFailed(Exception):
    """The host's DNS servers could not say whether the name exists."""


@dataclass(frozen=True)
class Host:
    """``search`` returns the host's search domains. ``silent`` has those whose last lookup took too long."""

    subnet: IPv4Network
    name: str
    search: Callable[[], Sequence[Name]]
    hosts_file: Callable[[], HostsFile]
    silent: set[Name] = field(default_factory=set)

    def listed(self, name: Name, kind: RdataType) -> RRset | None:
        """Return the addresses that /etc/hosts has, which may be none. Return None if it lacks the name.

        A loopback address would lead a guest to itself, so it is left out. The host's own name then means the gateway.
        """
        text = name.to_text(omit_final_dot=True).lower()
        if kind not in (A, AAAA) or (addresses := self.hosts_file().addresses.get(text)) is None:
            return None
        found = [each for each in addresses if each.version == (4 if kind == A else 6)]
        if not name.is_subdomain(_LOCALHOST):
            found = [each for each in found if not each.is_loopback]
        if not found and kind == A and text.partition(".")[0] == self.name:
            found = [self.subnet[1]]
        return dns.rrset.from_text_list(name, 0, "IN", kind, [str(each) for each in found])


class OutsideLookup:
    """Looks up one kind of record for one query."""

    def __init__(self, kind: RdataType, host: Host, forward: Forward) -> None:
        self._kind, self._host, self._forward = kind, host, forward

    async def first_record(self, short: Name) -> RRset | None:
        """Return what the host finds. Raises ``LookupFailed``."""
        if listed := self._listed(short):
            return listed
        in_domains, bare = self._start(short)
        has_failed = False
        for lookup in in_domains.values():
            if records := _records(response := await lookup, self._kind):
                return records
            has_failed |= response is None or response.rcode() == dns.rcode.SERVFAIL
        if bare and (records := _records(await _briefly(bare), self._kind)):
            return records
        if has_failed:
            raise LookupFailed
        return None

    async def real_record(self, short: Name) -> RRset | None:
        """Return what the host finds in time, apart from the records that a wildcard makes up."""
        if listed := self._listed(short):
            return listed
        in_domains, bare = self._start(short)
        responses = await asyncio.gather(*(self._in_time(domain, lookup) for domain, lookup in in_domains.items()))
        if records := await self._first_real(responses):
            return records
        return await self._first_real([await _briefly(bare)]) if bare else None

    def _listed(self, short: Name) -> RRset | None:
        names = (_joined(short, domain) for domain in (dns.name.root, *self._host.search()))
        return next(filter(None, (self._host.listed(name, self._kind) for name in names if name)), None)

    def _start(self, short: Name) -> tuple[dict[Name, _Lookup], _Lookup | None]:
        """Start the lookups in the search domains, and the one without. A guest has tried a name with dots as it is."""
        names = {domain: _joined(short, domain) for domain in self._host.search()}
        in_domains = {domain: asyncio.create_task(self._ask(name)) for domain, name in names.items() if name}
        if len(short) > 1:
            return in_domains, None
        return in_domains, asyncio.create_task(self._ask(short + dns.name.root))

    async def _in_time(self, domain: Name, lookup: _Lookup) -> Message | None:
        silent = self._host.silent
        await asyncio.wait([lookup], timeout=BRIEF_SECONDS if domain in silent else OUTSIDE_SECONDS)
        if lookup.done():
            silent.discard(domain)
            return lookup.result()
        silent.add(domain)

        def restore_full_wait(late: _Lookup) -> None:
            if not late.cancelled() and late.result() is not None:
                silent.discard(domain)

        lookup.add_done_callback(restore_full_wait)
        return None

    async def _first_real(self, responses: Sequence[Message | None]) -> RRset | None:
        for response in responses:
            records = _records(response, self._kind)
            if response and records and not await self._is_wildcard(response.question[0].name, records):
                return records
        return None

    async def _is_wildcard(self, name: Name, records: RRset) -> bool:
        """Return whether an unused name beside this one gets the same answer. If in doubt, the record is real.

        A real name may share the wildcard's address. But a wildcard covers nothing below a real name (RFC 4592).
        """
        names = [_joined(_UNUSED_LABEL, each) for each in (name.parent(), name)]
        checks = [asyncio.create_task(self._ask(each)) for each in names if each]
        if len(checks) < len(names) or (await asyncio.wait(checks, timeout=OUTSIDE_SECONDS))[1]:
            return False
        beside, below = (_records(each.result(), self._kind) for each in checks)
        if not (beside and below):
            return False
        return beside.name == records.name or not set(beside).isdisjoint(records)

    async def _ask(self, name: Name) -> Message | None:
        if self._host.listed(name, self._kind) is not None:  # systemd-resolved would give its loopback address
            return dns.message.make_response(dns.message.make_query(name, self._kind))
        query = dns.message.make_query(name, self._kind, use_edns=0, payload=EDNS_BYTES)
        if wire := await self._forward(query.to_wire(), True):
            with suppress(dns.exception.DNSException):
                response = dns.message.from_wire(wire)
                return response if query.is_response(response) else None
        return None


async def _briefly(lookup: _Lookup) -> Message | None:
    await asyncio.wait([lookup], timeout=BRIEF_SECONDS)
    return lookup.result() if lookup.done() else None


def _records(response: Message | None, kind: RdataType) -> RRset | None:
    """Return the records at the end of any aliases."""
    if response is None or response.rcode() != dns.rcode.NOERROR:
        return None
    return next((each for each in response.answer if each.rdtype == kind), None)


def _joined(short: Name, domain: Name) -> Name | None:
    with suppress(dns.name.NameTooLong):
        return short.concatenate(domain)
    return None
