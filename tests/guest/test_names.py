"""Guests' names with the real responder and rules. Namespaces are the hosts and the guests."""

import os
import re
import signal
import socket
import struct
import time
from contextlib import ExitStack, suppress
from pathlib import Path

import dns.flags
import dns.message
import dns.rcode
import pytest

from jetbridge.model.networks.guest_names import MAX_CONNECTIONS, MAX_PENDING_QUERIES, QUERIES_PER_SECOND, QUERY_BURST
from jetbridge.virt.routed import names
from jetbridge.virt.routed.keeper import Keeper
from lab.routed_hosts import NETWORK
from tests.guest.installed import until
from tests.guest.named_guests import LONG_TEXTS, NAS, SITE, ask, is_answered, named_site, resolved, run_boot_hook

GATEWAY = (NETWORK.gateway, 53)
SO_TIMESTAMP, SO_RCVBUFFORCE = 29, 33


@pytest.fixture(scope="module")
def lab():
    with named_site() as lab:
        first, second = lab.hosts
        lab.node1, lab.node2 = lab.boot("node1", "a", first), lab.boot("node2", "a", second)
        lab.stranger = lab.boot("stranger", "b", first)
        yield lab


def full(guest, label):
    return guest.address, f"{label}.jetbridge.internal"


def responder_of(host):
    return int(re.search(r"pid=(\d+)", host.sh("ss -lnup src 10.213.0.0:53"))[1])


@pytest.mark.ci
def test_a_projects_guests_know_each_other_and_themselves_on_all_hosts(lab):
    for guest in (lab.node1, lab.node2):
        assert resolved(guest, "node1") == full(lab.node1, "node1")
        assert resolved(guest, "NODE2.jetbridge.internal")[0] == lab.node2.address
    assert lab.node2.sh("hostname -f") == "node2.jetbridge.internal\n"
    assert tuple(lab.node1.sh(f"getent hosts {lab.node2.address}").split()) == full(lab.node2, "node2")


@pytest.mark.ci
@pytest.mark.parametrize("tcp", [False, True])
def test_another_project_can_neither_resolve_nor_list_them(lab, tcp):
    def outcome(name, kind="A"):
        response = ask(lab.stranger, name, kind, tcp=tcp)
        return dns.rcode.to_text(response.rcode()), response.answer

    for name in ("node1", "node1.jetbridge.internal", "node1.search.jetbridge.internal", "unused.jetbridge.internal"):
        assert outcome(name) == ("NXDOMAIN", [])
    assert outcome("ip-10-213-0-2.jetbridge.internal") == ("NXDOMAIN", [])
    assert outcome("2.0.213.10.in-addr.arpa", "PTR") == ("NXDOMAIN", [])
    assert outcome("jetbridge.internal", "AXFR") == ("REFUSED", [])
    assert outcome("jetbridge.internal", "ANY") == ("NOERROR", [])


def test_two_projects_may_use_one_name(lab):
    other = lab.boot("node2", "b", lab.hosts[1])
    assert resolved(lab.stranger, "node2") == full(other, "node2")
    assert resolved(lab.node1, "node2") == full(lab.node2, "node2")


def test_a_guest_without_the_search_domain_resolves_short_names(lab):
    earlier = lab.boot("earlier", "a", lab.hosts[0], search=".")
    assert resolved(earlier, "node2") == full(lab.node2, "node2")
    assert resolved(earlier, "nas") == (NAS, "nas.lan")


@pytest.mark.ci
def test_a_server_hides_no_outside_name(lab):
    nas = lab.boot("nas", "a", lab.hosts[0])
    lab.change(nas, hostname="site.example")
    assert resolved(lab.node2, "nas") == (NAS, "nas.lan")
    assert resolved(lab.node2, "nas.jetbridge.internal") == full(nas, "nas")
    assert resolved(nas, "site.example") == (SITE, "site.example")


def test_a_guest_finds_what_its_host_finds_but_not_at_a_loopback_address(lab):
    assert resolved(lab.stranger, "disk.rack") == (NAS, "disk.rack.lan")
    assert resolved(lab.stranger, "printer")[0] == "192.0.2.60"
    assert resolved(lab.stranger, socket.gethostname())[0] == NETWORK.gateway
    assert resolved(lab.stranger, "alias") is None
    assert resolved(lab.stranger, "loopback.example")[0] == "127.0.0.1"


def test_a_long_answer_comes_over_tcp(lab):
    assert ask(lab.node1, "long.example", "TXT").flags & dns.flags.TC
    assert len(ask(lab.node1, "long.example", "TXT", tcp=True).answer[0]) == LONG_TEXTS


def test_a_name_follows_a_move_a_rename_and_its_addresss_next_project(lab):
    first, second = lab.hosts
    guest, friend = lab.boot("first", "c", first), lab.boot("friend", "c", first)
    lab.move(guest, second)
    assert resolved(guest, "friend") == full(friend, "friend")
    assert resolved(friend, "first") == full(guest, "first")
    lab.change(guest, label="renamed")
    assert resolved(friend, "renamed") == resolved(friend, "first") == full(guest, "renamed")
    lab.change(guest, project="d")
    assert resolved(friend, "renamed") is None
    assert resolved(guest, "friend") is None


def test_the_boot_hook_writes_the_address_only_while_dns_lacks_the_guests_name(lab):
    guest = lab.boot("listed", "e", lab.hosts[0])
    guest.call(socket.sethostname, "chosen")
    run_boot_hook(guest)
    assert resolved(guest, "chosen") == (guest.address, "chosen")
    guest.call(socket.sethostname, "listed")
    run_boot_hook(guest)
    assert guest.sh("cat /etc/hosts") == "127.0.0.1 localhost\n"


def test_queries_that_wait_for_the_outside_hold_up_no_other_guest(lab):
    busy = lab.boot("busy", "f", lab.hosts[0])
    with busy.socket(socket.AF_INET, socket.SOCK_DGRAM) as channel:
        for number in range(3 * MAX_PENDING_QUERIES):
            channel.sendto(dns.message.make_query(f"n{number}.silent.example", "A").to_wire(), GATEWAY)
    assert ask(busy, "busy").answer
    assert ask(lab.node1, "not-cached.example").rcode() == dns.rcode.NXDOMAIN


def test_a_flood_is_cut_to_the_ports_rate(lab):
    loud = lab.boot("loud", "f", lab.hosts[0])
    query, answers = dns.message.make_query("loud", "A").to_wire(), 0
    with loud.socket(socket.AF_INET, socket.SOCK_DGRAM) as channel:
        channel.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 64 << 20)
        began = time.monotonic()
        for _ in range(20 * QUERY_BURST):
            channel.sendto(query, GATEWAY)
        allowed = QUERY_BURST + QUERIES_PER_SECOND * (time.monotonic() - began)
        assert ask(lab.node1, "node2").answer
        channel.settimeout(1)
        with suppress(TimeoutError):
            while channel.recv(512):
                answers += 1
    assert QUERY_BURST <= answers <= allowed + 1


def test_a_guest_is_answered_before_anothers_backlog(lab):
    host, loud = lab.hosts[0], lab.boot("backlog", "f", lab.hosts[0])
    assert ask(lab.node1, "node1").answer  # it has the gateway's MAC address now
    query = dns.message.make_query("jetbridge.internal", "A").to_wire()
    with ExitStack() as stack:
        channels = [stack.enter_context(each.socket(socket.AF_INET, socket.SOCK_DGRAM)) for each in (loud, lab.node1)]
        os.kill(responder_of(host), signal.SIGSTOP)
        for channel, count in zip(channels, (100, 1), strict=True):
            channel.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMP, 1)
            channel.settimeout(20)
            for _ in range(count):
                channel.sendto(query, GATEWAY)
        os.kill(responder_of(host), signal.SIGCONT)

        def arrival(channel):
            return struct.unpack("ll", channel.recvmsg(512, 64)[1][0][2])

        assert arrival(channels[1]) < [arrival(channels[0]) for _ in range(100)][50]


def test_a_guests_connections_are_limited(lab):
    with ExitStack() as stack:
        for _ in range(MAX_CONNECTIONS):
            stack.enter_context(lab.stranger.socket()).connect(GATEWAY)
        assert not is_answered(lab.stranger, "stranger", tcp=True)
        assert ask(lab.node1, "node2", tcp=True).answer
    until(lambda: is_answered(lab.stranger, "stranger", tcp=True), 20, 0.1)


@pytest.mark.ci
def test_the_responder_has_no_privileges_and_is_named_and_started_again_when_it_dies(lab):
    host = lab.hosts[0]
    status = Path(f"/proc/{responder_of(host)}/status").read_text()
    assert re.search(r"^Uid:(\t65534){4}$", status, re.MULTILINE)
    assert re.search(r"^CapPrm:\t0+$", status, re.MULTILINE)
    os.kill(responder_of(host), signal.SIGKILL)
    until(lambda: "network.names" in {each.code for each in host.call(host.keeper.problems)}, 20, 0.1)
    host.call(host.keeper.restore)
    until(lambda: is_answered(lab.node1, "node2"), 60)


def test_a_new_process_keeps_the_responder_unless_that_is_of_another_release(lab, monkeypatch):
    host = lab.hosts[0]
    before = responder_of(host)
    host.call(Keeper().restore)
    assert responder_of(host) == before
    monkeypatch.setattr(names, "__version__", "99")
    host.call(Keeper().restore)
    assert responder_of(host) != before
    assert ask(lab.node1, "node2").answer
