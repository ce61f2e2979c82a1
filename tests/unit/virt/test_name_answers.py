"""Names that collide, unusual queries, and an outside that fails. tests/guest/test_names.py has real DNS servers."""

import asyncio
import random
from ipaddress import IPv4Network

import dns.message
import dns.name
import dns.rcode
import dns.rrset
import pytest

from jetbridge.model.networks.guest_names import Naming, ProjectNames, label_of
from jetbridge.virt.routed import answers, outside_names
from jetbridge.virt.routed.answers import Asker
from jetbridge.virt.routed.host_resolver import parse_hosts, parse_resolv_conf
from jetbridge.virt.routed.outside_names import Host

WILDCARD, REAL = "192.0.2.80", "192.0.2.7"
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


def host(hosts="", search="lan"):
    domains = parse_resolv_conf(f"search {search}").search
    return Host(IPv4Network("10.213.0.0/16"), "gpubox", lambda: domains, lambda: parse_hosts(hosts))


def zones(**records):
    """Answer as an authoritative server of each domain does, with the wildcards of RFC 4592."""
    data = {f"{label}.{domain}.": value for domain, labels in records.items() for label, value in labels.items()}

    async def forward(wire, whole):
        response = dns.message.make_response(query := dns.message.from_wire(wire))
        name = encloser = query.question[0].name
        while len(encloser) > 2 and encloser.to_text() not in data:
            encloser = encloser.parent()
        if address := data.get(name.to_text()) or data.get(f"*.{encloser}"):
            response.answer.append(dns.rrset.from_text(name, 60, "IN", "A", address))
        else:
            response.set_rcode(dns.rcode.NXDOMAIN)
        return response.to_wire()

    return forward


def outside(rcode=dns.rcode.NXDOMAIN):
    async def forward(wire, whole):
        response = dns.message.make_response(dns.message.from_wire(wire))
        response.set_rcode(rcode)
        return response.to_wire()

    return forward


def ask(name, kind="A", *, names=NAMES, source=THIRD, forward=None, on=None):
    """Return the response's code and its records' data."""
    asker = Asker(source, names, forward or outside())
    query = dns.message.make_query(name, kind).to_wire()
    wire = asyncio.run(answers.answer(query, asker, on or host(), over_tcp=False))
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
    forward = zones(lan={"node": REAL})
    assert ask("node", source=NEW, forward=forward)[-1] == NEW
    assert ask("node", forward=forward) == ["NOERROR", "node.lan.", REAL]


def test_a_server_has_no_ipv6_address_and_an_unknown_name_does_not_exist():
    assert ask("node.jetbridge.internal", "AAAA") == ["NOERROR"]
    assert ask("unknown.search.jetbridge.internal", "AAAA") == ["NXDOMAIN"]


def test_servers_are_found_while_the_outside_fails_or_is_silent(monkeypatch):
    monkeypatch.setattr(outside_names, "OUTSIDE_SECONDS", 0.01)
    assert ask("node", forward=outside(dns.rcode.SERVFAIL))[-1] == NEW
    assert ask("node", forward=lambda wire, whole: asyncio.Event().wait())[-1] == NEW
    assert ask("unknown", forward=outside(dns.rcode.SERVFAIL)) == ["SERVFAIL"]


def test_a_domain_that_was_silent_is_waited_for_only_briefly_until_it_answers_again(monkeypatch):
    def silence(wire, whole):
        return asyncio.Event().wait()

    machine = host()
    monkeypatch.setattr(outside_names, "BRIEF_SECONDS", 0.01)
    monkeypatch.setattr(outside_names, "OUTSIDE_SECONDS", 0.01)
    ask("node", forward=silence, on=machine)
    monkeypatch.setattr(outside_names, "OUTSIDE_SECONDS", 3600)
    assert ask("node", forward=silence, on=machine)[-1] == NEW
    monkeypatch.setattr(outside_names, "BRIEF_SECONDS", 3600)
    assert ask("node", forward=zones(lan={"node": REAL}), on=machine)[-1] == REAL
    assert not machine.silent


@pytest.mark.parametrize(
    ("records", "hosts", "expected"),
    [
        ({"lan": {"*": WILDCARD}}, "", NEW),
        ({"lan": {"*": WILDCARD}, "corp": {"*": REAL}}, "", NEW),
        ({"lan": {"*": WILDCARD, "node": REAL}}, "", REAL),
        ({"lan": {"*": WILDCARD, "node": WILDCARD}}, "", WILDCARD),
        ({"lan": {"*": WILDCARD, "node": REAL, "*.node": REAL}}, "", REAL),
        ({"lan": {"node": REAL, "*.node": REAL}}, "", REAL),
        ({"lan": {"*": WILDCARD}, "corp": {"node": REAL}}, "", REAL),
        ({"lan": {"*": WILDCARD}}, f"{REAL} node", REAL),
        ({"lan": {"*": WILDCARD}}, f"{WILDCARD} node.lan", WILDCARD),
    ],
)
def test_a_server_beats_a_wildcard_but_no_real_record(records, hosts, expected):
    assert ask("node", forward=zones(**records), on=host(hosts, "lan corp"))[-1] == expected


def test_a_wildcard_still_answers_for_a_name_that_no_server_has():
    assert ask("wiki", forward=zones(lan={"*": WILDCARD})) == ["NOERROR", "wiki.lan.", WILDCARD]


def test_a_number_keeps_its_full_name_and_gets_a_short_one_that_no_other_server_has():
    names = project(("42", "42"), ("1", "训练1"))
    assert ask("42.jetbridge.internal", names=names)[-1] == OLD
    assert ask("server-42", names=names) == ["NOERROR", "server-42.jetbridge.internal.", OLD]
    assert ask("server-1", names=names)[-1] == NEW
    taken = project(("42", "42"), ("server-42", "renamed"))
    assert taken.address_of("server-42") == NEW
    assert taken.canonical_label(OLD) == "ip-10-213-0-9"


def test_a_bad_line_of_the_hosts_files_hides_only_itself():
    machine = host(f"nonsense here\n{REAL} Printer.lan printer # old\n999.1.1.1 printer\n2001:db8::7 printer.lan")
    assert ask("printer", on=machine) == ["NOERROR", REAL]
    assert ask("printer.lan", "AAAA", on=machine) == ["NOERROR", "2001:db8::7"]
    assert ask("7.2.0.192.in-addr.arpa", "PTR", on=machine) == ["NOERROR", "Printer.lan."]
    read = parse_resolv_conf("nameserver\nnameserver nas\nnameserver fe80::1%eth0\ndomain old\nsearch a..b . lan")
    assert read.servers == ["fe80::1%eth0"]
    assert read.search == [dns.name.from_text("lan")]


def test_a_damaged_query_raises_nothing():
    names = ("node", "node.search.jetbridge.internal", "3.0.213.10.in-addr.arpa", ".".join(["a" * 56] * 4))
    queries = [dns.message.make_query(name, "A", use_edns=0).to_wire() for name in names]
    chance, asker = random.Random(1), Asker(THIRD, NAMES, outside())

    async def answered():
        for _ in range(500):
            wire = bytearray(chance.choice(queries))
            wire[chance.randrange(len(wire))] = chance.randrange(256)
            if response := await answers.answer(bytes(wire), asker, host(), over_tcp=False):
                yield response[:2] == wire[:2]

    async def collect():
        return {each async for each in answered()}

    assert asyncio.run(collect()) == {True}
