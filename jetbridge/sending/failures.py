"""Says why a message was not sent.

Apprise reports a cause only in its log, whose lines can hold URLs and servers' replies. So a line only selects one of
these texts, and is never passed on.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime

from jetbridge.model.sending import FIRST_RETRY, GIVE_UP_AFTER


@dataclass(frozen=True)
class Failure:
    """``of_message``: only this message or its recipient is affected. ``wait`` is what the server asks for."""

    reason: str
    of_message: bool = False
    may_have_arrived: bool = False
    wait: timedelta | None = None


TIMEOUT = Failure("the server did not answer in time. Check its port, the kind of TLS, and the firewall")
UNKNOWN = Failure("the service did not accept the message. Check the URL or the server's settings")
UNCONFIRMED = Failure(
    "the server did not confirm the message, which may have arrived. Check the server, its port and the kind of TLS",
    of_message=True,
    may_have_arrived=True,
)
RATE_LIMIT_WAIT = timedelta(minutes=1)
"""The wait after HTTP 429 without a known Retry-After."""

_SENDER_REFUSED = re.compile(
    r"""['"], '\S+@\S+'\)$|Sender address rejected|SendAsDenied|\b5\.1\.[78]\b""", re.MULTILINE
)
"""smtplib's error for MAIL FROM ends in the sender. Postfix refuses a sender at RCPT TO, and Exchange after DATA."""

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
    was_connected = "Sending email to" in text
    if not (reply := re.search(r"\(([45]\d\d), b?['\"]", text)):
        return UNCONFIRMED if was_connected else _of_connection(text)
    code = reply[1]
    if code == "530":
        return Failure("the server requires STARTTLS or a login (SMTP 530). Check --security and the user")
    if code in ("534", "535"):
        return Failure(f"the server refused the user or the password (SMTP {code})")
    if _SENDER_REFUSED.search(text):
        return Failure(f"the server refused the sender (SMTP {code}). Check that the account may send as --from")
    if re.search(r"Exception: \{", text):
        return Failure(f"the server refused the recipient (SMTP {code})", of_message=True)
    if was_connected:
        return Failure(f"the server refused the message (SMTP {code})", of_message=True)
    return Failure(f"the server refused the connection or the login (SMTP {code})")


def of_chat(log: Sequence[str]) -> Failure:
    text = "\n".join(log)
    reply = re.search(r"error=(\d{3})\b", text)
    return of_status(int(reply[1])) if reply else of_request(text)


def of_request(error: str) -> Failure:
    """Explain an HTTP request that got no reply."""
    return UNCONFIRMED if re.search(r"Read timed out|Connection (aborted|broken)", error) else _of_connection(error)


def of_status(status: int, wait: timedelta | None = None) -> Failure:
    if status == 429:
        return Failure("the service limits the rate of messages (HTTP 429)", wait=wait or RATE_LIMIT_WAIT)
    if status in (401, 403, 404, 410):
        reason = f"the service refused the URL (HTTP {status}). Check its token, and that the webhook exists"
        return Failure(reason, wait=wait)
    if status == 504:
        reason = "a gateway got no answer from the service (HTTP 504), so the message may have arrived"
        return Failure(reason, of_message=True, may_have_arrived=True, wait=wait)
    reason = f"the service did not accept the message (HTTP {status})"
    return Failure(reason, of_message=status in (400, 413, 422), wait=wait)


def retry_after(headers: Mapping[str, str], now: datetime) -> timedelta | None:
    """Read the header Retry-After, which has seconds or a date."""
    value = headers.get("Retry-After", "").strip()
    if re.fullmatch(r"[0-9]{1,12}(\.[0-9]+)?", value):
        wait = timedelta(seconds=float(value))
    else:
        try:
            date = parsedate_to_datetime(value)
        except (ValueError, OverflowError):
            return None
        wait = date.replace(tzinfo=date.tzinfo or UTC) - now.replace(tzinfo=UTC)
    return min(max(wait, FIRST_RETRY), GIVE_UP_AFTER)


def _of_connection(text: str) -> Failure:
    return next((Failure(reason) for pattern, reason in _CONNECTION.items() if re.search(pattern, text)), UNKNOWN)
