"""An HTTP proxy in front of a service, which fails requests as a restart or a busy service does."""

import http.client
import http.server
import threading
from contextlib import closing, contextmanager, suppress
from urllib.parse import urlsplit

_BUSY = b'{"serviceUnavailable": {"code": 503, "message": "The database is busy."}}'


class Proxy(http.server.ThreadingHTTPServer):
    """``fault(method, path)`` returns "503", "drop" or None, or else "lose" or "504" for a request that is passed on.

    ``after(method, path)`` runs before a response is passed on.
    ``rewrite(path, content)`` returns the response's body. ``headers`` replace its own, and None removes one.
    """

    request_queue_size = 64  # a browser opens several connections at once

    def __init__(self, target):
        super().__init__(("127.0.0.1", 0), _Handler)
        self.target = urlsplit(target).netloc
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.fault = self.after = lambda method, path: None
        self.headers = {}
        self.rewrite = lambda path, content: content


class _Handler(http.server.BaseHTTPRequestHandler):
    def forward(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.headers.get("Transfer-Encoding") == "chunked":
            body = b"".join(iter(self.chunk, b""))
            del self.headers["Transfer-Encoding"]
        fault = self.server.fault(self.command, self.path)
        if fault == "503":
            self.answer(503, [("Content-Length", len(_BUSY))], _BUSY)
        elif fault != "drop":
            with closing(http.client.HTTPConnection(self.server.target)) as service, suppress(ConnectionError):
                service.request(self.command, self.path, body, dict(self.headers))
                reply = service.getresponse()
                content = self.server.rewrite(self.path, reply.read())
                if "Content-Length" in reply.headers:
                    reply.headers.replace_header("Content-Length", str(len(content)))
                for name, value in self.server.headers.items():
                    del reply.headers[name]
                    if value is not None:
                        reply.headers[name] = value
                self.server.after(self.command, self.path)
                if fault == "504":
                    self.answer(504, [], b"<h1>Gateway Time-out</h1>")
                elif fault is None:
                    self.answer(reply.status, reply.getheaders(), content)

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = forward

    def chunk(self):
        return self.rfile.read(int(self.rfile.readline(), 16) + 2)[:-2]

    def answer(self, status, headers, content):
        self.send_response_only(status)
        for name, value in headers:
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(content)

    def log_message(self, *arguments):
        pass


@contextmanager
def flaky_proxy(target):
    with Proxy(target) as proxy:
        thread = threading.Thread(target=proxy.serve_forever, args=(0.01,))
        thread.start()
        try:
            yield proxy
        finally:
            proxy.shutdown()
            thread.join()
