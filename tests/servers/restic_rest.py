"""A server of restic's REST protocol on the loopback, for a repository in a folder."""

import json
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class RestServer(ThreadingHTTPServer):
    """Like rest-server's --append-only, ``append_only`` refuses to delete anything but locks."""

    append_only = False

    def __init__(self, folder):
        super().__init__(("127.0.0.1", 0), _Handler)
        self.folder, self.location = folder, f"rest:http://127.0.0.1:{self.server_port}/"
        self.hangs_on, self.is_hanging, self.closing = None, threading.Event(), threading.Event()
        """A request such as "POST /data" that gets no response."""

    def handle_error(self, request, client_address):
        """restic closes connections when it is ended."""


@contextmanager
def rest_server(folder):
    with RestServer(folder) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield server
        finally:
            server.closing.set()
            server.shutdown()


class _Handler(BaseHTTPRequestHandler):
    def parse_request(self):
        parsed, server = super().parse_request(), self.server
        if parsed and server.hangs_on and f"{self.command} {self.path}".startswith(server.hangs_on):
            server.is_hanging.set()
            server.closing.wait()
            return False
        return parsed

    @property
    def file(self):
        kind, _, name = self.path.strip("/").partition("/")
        return self.server.folder / kind / (name[:2] if kind == "data" else "") / name

    def do_GET(self):
        if self.file.is_dir():
            files = [
                {"name": each.name, "size": each.stat().st_size} for each in self.file.rglob("*") if each.is_file()
            ]
            self._reply(200, json.dumps(files).encode(), "application/vnd.x.restic.rest.v2")
        elif not self.file.exists():
            self._reply(404)
        elif wanted := self.headers["Range"]:
            first, last = wanted.removeprefix("bytes=").split("-")
            self._reply(206, self.file.read_bytes()[int(first) : int(last) + 1 if last else None])
        else:
            self._reply(200, self.file.read_bytes())

    do_HEAD = do_GET

    def do_POST(self):
        self.file.write_bytes(self.rfile.read(int(self.headers["Content-Length"])))
        self._reply(200)

    def do_DELETE(self):
        if self.server.append_only and not self.path.startswith("/locks/"):
            self._reply(403)
            return
        self.file.unlink(missing_ok=True)
        self._reply(200)

    def _reply(self, status, body=b"", content_type="application/octet-stream"):
        self.send_response(status)
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def log_message(self, *arguments):
        pass
