"""Says why a message was not sent.

Apprise reports a cause only in its log, whose lines can hold URLs and servers' replies. So a line only selects one of
these texts, and is never passed on.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass


@dataclass(frozen=True)
class Failure:
    """``of_message``: the server works, but has refused this message or its recipient."""

    reason: str
    of_message: bool = False


TIMEOUT = Failure("the server did not answer in time. Check its port, the kind of TLS, and the firewall")
UNKNOWN = Failure("the service did not accept the message. Check the URL or the server's settings")

_CONNECTION = {
    r"Name or service not known|name resolution|Failed to resolve|No address associated": "the server's name was not"
    " found in DNS. Check its spelling",
    r"Connection refused": "the server refused the connection. Check that it runs, and its port",
    r"Network is unreachable|No route to host": "the controller has no route to the server",
    r"CERTIFICATE_VERIFY_FAILED": "the server's certificate is not trusted, has expired, or is for another name",
    r"\[SSL": "the TLS handshake failed. Check the port and the kind of TLS",
    r"timed out": TIMEOUT.reason,
    r"STARTTLS extension not supported": "the server does not offer STARTTLS. Check the port and --security",
    r"AUTH extension not supported|No suitable authentication": "the server offers no login with a password. Give no"
    " user, or check the port",
    r"ProxyError": "the proxy in the service's environment failed",
    r"Connection (unexpectedly closed|reset|aborted)": "the server closed the connection. Check the port and the kind"
    " of TLS",
}


def of_mail(log: Sequence[str]) -> Failure:
    text = "\n".join(log)
    if not (reply := re.search(r"\(([45]\d\d), b?['\"]", text)):
        return _of_connection(text)
    code = reply[1]
    if code == "530":
        return Failure("the server requires STARTTLS or a login (SMTP 530). Check --security and the user")
    if code in ("534", "535"):
        return Failure(f"the server refused the user or the password (SMTP {code})")
    if re.search(r"Exception: \{", text):
        return Failure(f"the server refused the recipient (SMTP {code})", of_message=True)
    if "Sending email to" in text:
        return Failure(f"the server refused the sender or the message (SMTP {code})", of_message=True)
    return Failure(f"the server refused the connection or the login (SMTP {code})")


def of_chat(log: Sequence[str]) -> Failure:
    text = "\n".join(log)
    if not (reply := re.search(r"error=(\d{3})\b", text)):
        return _of_connection(text)
    status = int(reply[1])
    if status in (401, 403, 404, 410):
        return Failure(f"the service refused the URL (HTTP {status}). Check its token, and that the webhook exists")
    if status == 429:
        return Failure("the service limits the rate of messages (HTTP 429)")
    return Failure(f"the service did not accept the message (HTTP {status})", of_message=status in (400, 413, 422))


def _of_connection(text: str) -> Failure:
    return next((Failure(reason) for pattern, reason in _CONNECTION.items() if re.search(pattern, text)), UNKNOWN)
