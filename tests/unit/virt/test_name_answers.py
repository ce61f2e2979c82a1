"""Names that collide, unusual queries, and an outside that fails. tests/guest/test_names.py has the real dnsmasq."""

import asyncio
import random
from ipaddress import IPv4Network

import dns.message
import dns.name
import dns.rcode
import dns.rrset
import pytest

from jetbridge.model.guest_names import Naming, ProjectNames, label_of
from jetbridge.virt.routed import answers
from jetbridge.virt.routed.answers import Asker, Host

HOST = Host(IPv4Network("10.213.0.0/16"), "gpubox", lambda: [dns.name.from_text("lan")])
OLD, NEW, THIRD = "10.213.0.9", "10.213.0.3", "10.213.0.4"


def project(old, new):
    """Each server is a hostname and a name."""
    servers = {OLD: old, NEW: new, THIRD: ("third", "third")}
    return ProjectNames(
        {
            address: Naming("p", hostname, label_of(name), since)
            for since, (address, (hostname, name)) in enumerate(servers.items())
        }
    )


NAMES = project(("db.example.org", "Main DB"), ("node", "node"))


def outside(rcode=dns.rcode.NXDOMAIN, address=None):
    async def forward(wire, whole):
        response = dns.message.make_response(query := dns.message.from_wire(wire))
        response.set_rcode(rcode)
        if address:
            response.answer.append(dns.rrset.from_text(query.question[0].name, 60, "IN", "A", address))
        return response.to_wire()

    return forward


def ask(name, kind="A", *, names=NAMES, source=THIRD, forward=None):
    """Return the response's code and its records' data."""
    asker = Asker(source, names, forward or outside())
    wire = asyncio.run(answers.answer(dns.message.make_query(name, kind).to_wire(), asker, HOST, over_tcp=False))
    response = dns.message.from_wire(wire)
    return [dns.rcode.to_text(response.rcode()), *(each.to_text() for records in response.answer for each in records)]


@pytest.mark.parametrize(
    ("old", "new", "holder"),
    [
        (("web", "web"), ("web", "web"), OLD),
        (("web", "renamed"), ("web", "web"), NEW),
        (("web", "renamed"), ("other", "web"), NEW),
        (("other", "web"), ("web", "web"), NEW),
        (("web", "Webserver"), ("web", "Another"), OLD),
    ],
)
def test_one_server_has_a_shared_name(old, new, holder):
    assert project(old, new).address_of("web") == holder


def test_the_newer_of_two_namesakes_finds_itself_under_a_full_name_that_others_resolve():
    names, unique = project(("web", "web"), ("web", "web")), "ip-10-213-0-3.jetbridge.internal."
    assert ask("web", names=names, source=NEW) == ["NOERROR", unique, NEW]
    assert ask("3.0.213.10.in-addr.arpa", "PTR", names=names) == ["NOERROR", unique]
    assert ask(unique, names=names) == ["NOERROR", NEW]


def test_no_server_takes_the_name_of_anothers_address():
    assert project(("ip-10-213-0-3", "ip-10-213-0-3"), ("b", "b")).address_of("ip-10-213-0-3") == NEW


def test_a_server_whose_name_has_no_label_is_known_by_its_hostname():
    assert project(("server-1", "计算"), ("b", "b")).canonical_label(OLD) == "server-1"


def test_a_hostname_with_dots_is_only_the_guests_own():
    assert ask("db.example.org.search.jetbridge.internal", source=OLD)[-1] == OLD
    assert ask("db.example.org.search.jetbridge.internal") == ["NXDOMAIN"]
    assert ask("db")[-1] == OLD


def test_a_guests_own_name_is_its_address_although_the_outside_has_it_too():
    forward = outside(dns.rcode.NOERROR, "192.0.2.7")
    assert ask("node", source=NEW, forward=forward)[-1] == NEW
    assert ask("node", forward=forward) == ["NOERROR", "node.lan.", "192.0.2.7"]


def test_a_server_has_no_ipv6_address_and_an_unknown_name_does_not_exist():
    assert ask("node.jetbridge.internal", "AAAA") == ["NOERROR"]
    assert ask("unknown.search.jetbridge.internal", "AAAA") == ["NXDOMAIN"]


def test_servers_are_found_while_the_outside_fails_or_is_silent(monkeypatch):
    monkeypatch.setattr(answers, "OUTSIDE_SECONDS", 0.01)
    assert ask("node", forward=outside(dns.rcode.SERVFAIL))[-1] == NEW
    assert ask("node", forward=lambda wire, whole: asyncio.Event().wait())[-1] == NEW
    assert ask("unknown", forward=outside(dns.rcode.SERVFAIL)) == ["SERVFAIL"]


def test_a_damaged_query_raises_nothing():
    names = ("node", "node.search.jetbridge.internal", "3.0.213.10.in-addr.arpa", ".".join(["a" * 56] * 4))
    queries = [dns.message.make_query(name, "A", use_edns=0).to_wire() for name in names]
    chance, asker = random.Random(1), Asker(THIRD, NAMES, outside())

    async def answered():
        for _ in range(500):
            wire = bytearray(chance.choice(queries))
            wire[chance.randrange(len(wire))] = chance.randrange(256)
            if response := await answers.answer(bytes(wire), asker, HOST, over_tcp=False):
                yield response[:2] == wire[:2]

    async def collect():
        return {each async for each in answered()}

    assert asyncio.run(collect()) == {True}
