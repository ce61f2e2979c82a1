"""The mail server or chat URL of a channel, which is a secret. No error of this module repeats it."""

from __future__ import annotations

import json
import re
from dataclasses import asdict, dataclass
from urllib.parse import urlsplit

from cryptography.fernet import Fernet

from jetbridge.errors import Invalid

PORTS = {"starttls": 587, "tls": 465, "none": 25}
"""The default port for each kind of security."""


@dataclass(frozen=True, repr=False)
class MailServer:
    host: str
    port: int
    security: str
    sender: str
    user: str = ""
    password: str = ""


@dataclass(frozen=True, repr=False)
class Chat:
    url: str


Target = MailServer | Chat


def mail_server(server: str, security: str, sender: str, user: str, password: str) -> MailServer:
    """``server`` is HOST or HOST:PORT. Raises ``Invalid``."""
    if not re.fullmatch(r"([A-Za-z0-9_.-]{1,253}|\[[0-9A-Fa-f:.]{2,45}\])(:[1-9][0-9]{0,4})?", server):
        raise Invalid("The mail server is not valid. Write HOST or HOST:PORT, such as smtp.example.org:587.")
    try:
        parts = urlsplit(f"//{server}")
        port = parts.port or PORTS[security]
    except ValueError:
        raise Invalid("The mail server has an invalid IPv6 address, or a port above 65535. Correct it.") from None
    if bool(user) != bool(password):
        raise Invalid("A login to the mail server needs a user and a password. Give both or neither.")
    if not (user + password).isascii():
        raise Invalid("The mail server's user or password is not ASCII, which cannot be sent. Use another login.")
    if password and security == "none":
        raise Invalid("With the security none, the password would be sent unencrypted. Use starttls or tls.")
    return MailServer(parts.hostname or "", port, security, sender, user, password)


def new_key() -> str:
    return Fernet.generate_key().decode()


def encrypt(target: Target, key: str) -> str:
    return Fernet(key).encrypt(json.dumps(asdict(target)).encode()).decode()


def decrypt(secret: str, key: str) -> Target:
    fields = json.loads(Fernet(key).decrypt(secret))
    return Chat(**fields) if "url" in fields else MailServer(**fields)
