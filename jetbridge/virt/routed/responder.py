"""The process that answers guests' DNS queries, over UDP and TCP. ``names.py`` starts it as root, with a folder.

It opens its sockets, enters the folder and becomes the user nobody. It ends when the folder's file ``ORDER`` changes.
"""

from __future__ import annotations

import asyncio
import logging
import os
import resource
import socket
import sys
from collections import Counter, defaultdict, deque
from collections.abc import Coroutine
from contextlib import suppress
from functools import partial
from ipaddress import IPv4Address, IPv4Network
from pathlib import Path

import dns.flags
import dns.name
import dns.rdata
import dns.update  # dnspython would import it on first use, without privileges

from jetbridge.model.networks.guest_names import (
    MAX_CONNECTIONS,
    MAX_PENDING_QUERIES,
    QUERIES_PER_SECOND,
    QUERY_BURST,
    responder_address,
)
from jetbridge.virt.routed import host_resolver
from jetbridge.virt.routed.answers import Asker, answer
from jetbridge.virt.routed.host_resolver import PORT, ParsedFile, framed, receive_framed
from jetbridge.virt.routed.name_table import ORDER, NameTable
from jetbridge.virt.routed.outside_names import Host

FORWARD_SECONDS = 4.0
"""The guest then gets SERVFAIL, before its resolver's own timeout of five seconds."""
IDLE_SECONDS = 10.0
MAX_QUERY_BYTES = 512
"""The longest name fits. Parsing a larger message would take other guests' time."""

_NOBODY = 65534
_IP_FREEBIND, _SO_RCVBUFFORCE = 15, 33
_BUFFER_BYTES = 4 << 20  # holds several ports' bursts
_QUESTION_OFFSET = 12
_resolv_conf = ParsedFile("/etc/resolv.conf", host_resolver.parse_resolv_conf)


class Responder:
    def __init__(self, host: Host, udp: socket.socket) -> None:
        self._host, self._udp, self._table = host, udp, NameTable()
        self._tasks: set[asyncio.Task[None]] = set()
        # By the guest's address:
        self._queues: dict[str, deque[tuple[bytes, int]]] = {}  # UDP queries and their source ports
        self._pending: Counter[tuple[str, bool]] = Counter()  # and by whether the name has no domain
        self._connections: Counter[str] = Counter()
        self._tcp_turns: dict[str, asyncio.Lock] = defaultdict(asyncio.Lock)  # a small router takes few connections

    def receive_datagrams(self) -> None:
        """Empty the socket into a queue for each guest. The queues take turns, so no guest waits behind another."""
        with suppress(BlockingIOError):
            for _ in range(QUERY_BURST):
                wire, (guest, port) = self._udp.recvfrom(MAX_QUERY_BYTES + 1)
                if guest not in self._queues:
                    self._queues[guest] = deque(maxlen=QUERY_BURST)
                    self._start(self._serve_queue(guest))
                self._queues[guest].append((wire, port))

    async def _serve_queue(self, guest: str) -> None:
        while self._queues[guest]:
            self._start(self._reply(guest, *self._queues[guest].popleft()))
            await asyncio.sleep(0)
        del self._queues[guest]

    async def _reply(self, guest: str, wire: bytes, port: int) -> None:
        if response := await self._answer(wire, guest, over_tcp=False):
            with suppress(OSError):
                self._udp.sendto(response, (guest, port))

    def _start(self, work: Coroutine[None, None, None]) -> None:
        self._tasks.add(task := asyncio.create_task(work))
        task.add_done_callback(self._tasks.discard)

    async def serve_connection(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        guest = (writer.get_extra_info("peername") or ("",))[0]
        self._connections[guest] += 1
        try:
            with suppress(OSError, EOFError):
                while self._connections[guest] <= MAX_CONNECTIONS:
                    wire = await asyncio.wait_for(receive_framed(reader), IDLE_SECONDS)
                    if not (response := await self._answer(wire, guest, over_tcp=True)):
                        break
                    writer.write(framed(response))
                    await asyncio.wait_for(writer.drain(), IDLE_SECONDS)
                    await asyncio.sleep(self._connections[guest] / QUERIES_PER_SECOND)  # the rules count only UDP's
        finally:
            self._connections[guest] -= 1
            writer.transport.abort()

    async def _answer(self, wire: bytes, guest: str, *, over_tcp: bool) -> bytes | None:
        if len(wire) > MAX_QUERY_BYTES or IPv4Address(guest) not in self._host.subnet:
            return None
        asker = Asker(guest, self._table.known_to(guest), partial(self._forward, guest))
        return await answer(wire, asker, self._host, over_tcp=over_tcp)

    async def _forward(self, guest: str, wire: bytes, whole: bool) -> bytes | None:
        # Lookups without a domain can last long after the guest has its answer. They must not crowd out its others.
        budget = guest, _has_one_label(wire)
        if self._pending[budget] >= MAX_PENDING_QUERIES:
            return None
        self._pending[budget] += 1
        try:
            async with asyncio.timeout(FORWARD_SECONDS):
                if (found := await host_resolver.ask_in_order(_resolv_conf().servers, wire)) is None:
                    return None
                server, response = found
                if whole and int.from_bytes(response[2:4]) & dns.flags.TC:
                    async with self._tcp_turns[guest]:
                        return await host_resolver.ask_over_tcp(server, wire)
                return response
        except (OSError, EOFError):
            return None
        finally:
            self._pending[budget] -= 1


def _has_one_label(query: bytes) -> bool:
    name, _ = dns.name.from_wire(query, _QUESTION_OFFSET)
    return len(name) == 2  # with the root


def _listen(address: str) -> tuple[socket.socket, socket.socket]:
    """The address becomes local only with the bridge, which libvirt creates later."""
    udp, tcp = socket.socket(type=socket.SOCK_DGRAM), socket.socket()
    udp.setblocking(False)
    udp.setsockopt(socket.SOL_SOCKET, _SO_RCVBUFFORCE, _BUFFER_BYTES)
    tcp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    for each in (tcp, udp):
        each.setsockopt(socket.IPPROTO_IP, _IP_FREEBIND, 1)
    tcp.bind((address, PORT))
    tcp.listen()
    udp.bind((address, PORT))  # last, because this socket shows that the responder runs
    return udp, tcp


def _drop_privileges() -> None:
    # The program's files may be root's alone, and an upgrade replaces them.
    dns.rdata.load_all_types()  # type: ignore[no-untyped-call]
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))  # each pending query has sockets
    os.setgroups([])
    os.setgid(_NOBODY)
    os.setuid(_NOBODY)


def _order() -> str | None:
    with suppress(FileNotFoundError):
        return Path(ORDER).read_text(encoding="utf-8")
    return None


async def _serve(order: str) -> None:
    cidr = order.split()[0]
    udp, tcp = _listen(responder_address(cidr))
    name, hosts_file = (
        socket.gethostname().lower().partition(".")[0],
        ParsedFile("/etc/hosts", host_resolver.parse_hosts),
    )
    host = Host(IPv4Network(cidr), name, lambda: _resolv_conf().search, hosts_file)
    responder = Responder(host, udp)
    _drop_privileges()
    asyncio.get_running_loop().add_reader(udp, responder.receive_datagrams)
    await asyncio.start_server(responder.serve_connection, sock=tcp)
    while _order() == order:
        await asyncio.sleep(1)


def main(folder: str) -> None:
    logging.basicConfig(format="%(levelname)s %(message)s")
    os.chdir(folder)  # its parent is closed to all but root
    if order := _order():
        asyncio.run(_serve(order))


if __name__ == "__main__":
    main(sys.argv[1])
