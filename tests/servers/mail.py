"""A mail server and a webhook on the loopback address, which keep what they receive."""

from __future__ import annotations

import asyncio
import email
import email.policy
import json
import re
import socket
import ssl
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl

from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

SENDER = "jetbridge@example.org"
WAIT_SECONDS = 60


class _Receiver:
    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.stop()

    def wait(self, text, count=1, **more):
        """Wait until ``count`` messages have ``text``, and return the last of them."""
        end = time.monotonic() + WAIT_SECONDS
        while len(found := self.having(text, **more)) < count:
            assert time.monotonic() < end, f"no message has {text!r}: {list(map(str, self.having('')))}"
            time.sleep(0.02)
        return found[-1]


class MailServer(_Receiver):
    """Use it with ``with``. After ``stop``, ``start`` serves the same port again.

    With ``certificates`` it requires STARTTLS, and with ``login``, a user and a password, it requires these too.
    It refuses the addresses in ``unknown``. While ``answers`` is cleared, it keeps a message but does not confirm it.
    The same holds while its recipient is in ``slow``. It keeps a message to those in ``cut_off``, and hangs up.
    ``replies`` has its refusal of the commands MAIL, RCPT or DATA.
    """

    def __init__(self, certificates=None, login=None, port=0):
        self.messages = []
        self.unknown, self.slow, self.cut_off = set(), set(), set()
        self.replies = {}
        self.answers = threading.Event()
        self.answers.set()
        self._login = login
        self._tls = None
        if certificates:
            self._tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
            self._tls.load_cert_chain(certificates.cert_file, certificates.key_file)
        with socket.create_server(("127.0.0.1", port)) as free:
            self.port = free.getsockname()[1]
        self.address = f"127.0.0.1:{self.port}"
        self._controller = None

    def start(self):
        self._controller = Controller(
            self,
            hostname="127.0.0.1",
            port=self.port,
            server_hostname="mail.example.org",
            ready_timeout=WAIT_SECONDS,
            tls_context=self._tls,
            require_starttls=bool(self._tls),
            authenticator=self._authenticate,
            auth_required=bool(self._login),
        )
        self._controller.start()

    def stop(self):
        self.answers.set()
        self.slow.clear()
        if self._controller:
            self._controller.stop()
            self._controller = None

    def channel(self, **changes):
        """Return the body of ``PUT /jetbridge/v1/channels/mail`` for this server."""
        mail = {"server": self.address, "security": "starttls" if self._tls else "none", "sender": SENDER}
        if self._login:
            mail["user"], mail["password"] = self._login
        return {"mail": mail | changes, "test_to": "admin@example.org"}

    def having(self, text, to=None):
        """Return the messages whose subject or body has ``text``. ``recipients`` is each one's envelope."""
        addressed = [each for each in self.messages if to is None or to in each.recipients]
        return [each for each in addressed if text in each["Subject"] or text in each.get_content()]

    def code(self, to):
        """Return the last confirmation code that went to this address."""
        return re.search(r"--code (\d+)", self.wait("--code", to=to).get_content())[1]

    def _authenticate(self, server, session, envelope, mechanism, data):
        return AuthResult(success=(data.login.decode(), data.password.decode()) == self._login, handled=False)

    async def handle_MAIL(self, server, session, envelope, address, options):
        envelope.mail_from = address
        return self.replies.get("MAIL", "250 OK")

    async def handle_RCPT(self, server, session, envelope, address, options):
        if address in self.unknown:
            return "550 5.1.1 No such mailbox"
        envelope.rcpt_tos.append(address)
        return self.replies.get("RCPT", "250 OK")

    async def handle_DATA(self, server, session, envelope):
        if "DATA" in self.replies:
            return self.replies["DATA"]
        message = email.message_from_bytes(envelope.content, policy=email.policy.default)
        message.recipients = envelope.rcpt_tos
        self.messages.append(message)
        if self.cut_off & set(message.recipients):
            server.transport.close()
        while not self.answers.is_set() or self.slow & set(message.recipients):
            await asyncio.sleep(0.02)
        return "250 OK"


class Webhook(_Receiver):
    """Takes JSON or a form at any path, and answers with ``status`` and ``headers``.

    ``url`` is its Apprise URL, which holds ``TOKEN``. ``requests`` also has the refused ones. Without a ``status`` it hangs
    up, and while ``answers`` is cleared it does not confirm.
    """

    TOKEN = "s3cr3t-t0ken"

    def __init__(self, port=0):
        self.messages = []
        self.requests = []
        self.status, self.headers = 200, {}
        self.answers = threading.Event()
        self.answers.set()
        webhook = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self):
                text, status = self.rfile.read(int(self.headers["Content-Length"])).decode(), webhook.status
                body = json.loads(text) if "json" in self.headers["Content-Type"] else dict(parse_qsl(text))
                webhook.requests.append(self)
                if status == 200:
                    webhook.messages.append(body)
                webhook.answers.wait()
                if status is None:
                    return
                self.send_response(status)
                for name, value in webhook.headers.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(self.path.encode())  # error pages often repeat the path

            def log_message(self, *_):
                pass

        self._server = ThreadingHTTPServer(("127.0.0.1", port), Handler)
        self.address = f"127.0.0.1:{self._server.server_port}"
        self.url = f"json://{self.address}/{self.TOKEN}"

    def start(self):
        threading.Thread(target=self._server.serve_forever, args=(0.02,), daemon=True).start()

    def stop(self):
        self.answers.set()
        self._server.shutdown()
        self._server.server_close()

    def having(self, text):
        return [each for each in self.messages if any(text in str(value) for value in each.values())]
