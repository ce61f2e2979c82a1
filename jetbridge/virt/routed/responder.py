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
from contextlib import closing, suppress
from functools import partial
from ipaddress import IPv4Address, IPv4Network
from pathlib import Path

import dns.exception
import dns.flags
import dns.name
import dns.rdata
import dns.update  # dnspython would import it on first use, without privileges

from jetbridge.model.guest_names import (
    MAX_CONNECTIONS,
    MAX_PENDING_QUERIES,
    QUERIES_PER_SECOND,
    QUERY_BURST,
    responder_address,
)
from jetbridge.virt.routed.answers import Asker, Host, answer
from jetbridge.virt.routed.name_table import ORDER, NameTable

FORWARD_SECONDS = 10.0
"""dnsmasq keeps an unanswered query as long."""
IDLE_SECONDS = 10.0
MAX_SEARCH_DOMAINS = 6
MAX_QUERY_BYTES = 512
"""The longest name fits. Parsing a larger message would take other guests' time."""

_PORT, _NOBODY = 53, 65534
_IP_FREEBIND, _SO_RCVBUFFORCE = 15, 33
_BUFFER_BYTES = 4 << 20  # holds several ports' bursts


class Responder:
    def __init__(self, host: Host, udp: socket.socket) -> None:
        self._host, self._udp, self._table = host, udp, NameTable()
        self._tasks: set[asyncio.Task[None]] = set()
        # By the guest's address:
        self._queues: dict[str, deque[tuple[bytes, int]]] = {}  # UDP queries and their source ports
        self._pending: Counter[str] = Counter()
        self._connections: Counter[str] = Counter()
        self._tcp_turns: dict[str, asyncio.Lock] = defaultdict(asyncio.Lock)  # dnsmasq serves 20 connections in all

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
                    wire = await asyncio.wait_for(_receive(reader), IDLE_SECONDS)
                    if not (response := await self._answer(wire, guest, over_tcp=True)):
                        break
                    writer.write(_framed(response))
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
        if self._pending[guest] >= MAX_PENDING_QUERIES:
            return None
        self._pending[guest] += 1
        try:
            async with asyncio.timeout(FORWARD_SECONDS):
                response = await _ask_over_udp(self._host.gateway, wire)
                if whole and int.from_bytes(response[2:4]) & dns.flags.TC:
                    async with self._tcp_turns[guest]:
                        return await _ask_over_tcp(self._host.gateway, wire)
                return response
        except (OSError, EOFError):
            return None
        finally:
            self._pending[guest] -= 1


async def _ask_over_udp(server: str, wire: bytes) -> bytes:
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as channel:
        channel.setblocking(False)
        channel.connect((server, _PORT))
        channel.send(wire)
        return await asyncio.get_running_loop().sock_recv(channel, 65535)


async def _ask_over_tcp(server: str, wire: bytes) -> bytes:
    reader, writer = await asyncio.open_connection(server, _PORT)
    with closing(writer):
        writer.write(_framed(wire))
        return await _receive(reader)


async def _receive(reader: asyncio.StreamReader) -> bytes:
    return await reader.readexactly(int.from_bytes(await reader.readexactly(2)))


def _framed(wire: bytes) -> bytes:
    return len(wire).to_bytes(2) + wire


def _search_domains() -> list[dns.name.Name]:
    """Read the host's search list. As in the C library, the last of the lines ``search`` and ``domain`` counts."""
    words: list[str] = []
    with suppress(OSError):
        for line in Path("/etc/resolv.conf").read_text("utf-8", "replace").splitlines():
            if line.split()[:1] in (["search"], ["domain"]):
                words = line.split()[1:]
    domains = []
    for word in words[:MAX_SEARCH_DOMAINS]:
        with suppress(dns.exception.DNSException):
            domains.append(dns.name.from_text(word.encode()))
    return [each for each in domains if each != dns.name.root]


def _listen(address: str) -> tuple[socket.socket, socket.socket]:
    """The address becomes local only with the bridge, which libvirt creates later."""
    udp, tcp = socket.socket(type=socket.SOCK_DGRAM), socket.socket()
    udp.setblocking(False)
    udp.setsockopt(socket.SOL_SOCKET, _SO_RCVBUFFORCE, _BUFFER_BYTES)
    tcp.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    for each in (tcp, udp):
        each.setsockopt(socket.IPPROTO_IP, _IP_FREEBIND, 1)
    tcp.bind((address, _PORT))
    tcp.listen()
    udp.bind((address, _PORT))  # last, because this socket shows that the responder runs
    return udp, tcp


def _drop_privileges() -> None:
    # The program's files may be root's alone, and an upgrade replaces them.
    dns.rdata.load_all_types()  # type: ignore[no-untyped-call]
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))  # each pending query has a socket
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
    host = Host(IPv4Network(cidr), socket.gethostname().lower().partition(".")[0], _search_domains)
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
