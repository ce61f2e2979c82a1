"""A TCP relay on loopback that makes a server unreachable for an exact time."""

import selectors
import socket
import socketserver
import threading
import time
from contextlib import suppress


class Relay(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, target_port):
        super().__init__(("127.0.0.1", 0), _Forwarder)
        self.port = self.server_address[1]
        self.target_port = target_port
        self.outage_end = 0.0
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def refuse_for(self, seconds):
        """Close every connection that carries data during that time."""
        self.outage_end = time.monotonic() + seconds

    def __exit__(self, *error):
        self.shutdown()
        super().__exit__(*error)


class _Forwarder(socketserver.BaseRequestHandler):
    def handle(self):
        with (
            suppress(OSError),
            socket.create_connection(("127.0.0.1", self.server.target_port)) as target,
            selectors.DefaultSelector() as selector,
        ):
            selector.register(self.request, selectors.EVENT_READ, data=target)
            selector.register(target, selectors.EVENT_READ, data=self.request)
            while True:
                for ready, _ in selector.select():
                    data = ready.fileobj.recv(65536)
                    if not data or time.monotonic() < self.server.outage_end:
                        return
                    ready.data.sendall(data)
