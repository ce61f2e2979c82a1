"""Sends one message through Apprise, which is imported at the first use."""

from __future__ import annotations

import logging
import re
import threading
from dataclasses import dataclass
from functools import cache
from typing import Any
from urllib.parse import quote

from jetbridge.errors import Invalid
from jetbridge.sending import failures
from jetbridge.sending.failures import Failure
from jetbridge.sending.targets import Chat, MailServer, Target

logger = logging.getLogger(__name__)

SEND_SECONDS = 45.0
"""The limit for one message. Apprise's own timeouts apply to each read, so a slow server could extend them forever."""
READ_SECONDS = 30.0
"""Apprise waits 4 s for a chat. A slower one would get each message again and again."""

SERVICES = {
    "Slack": ("slack",),
    "Discord": ("discord",),
    "Teams": ("workflow", "workflows"),
    "Matrix": ("matrix", "matrixs"),
    "Mattermost": ("mmost", "mmosts"),
    "Rocket.Chat": ("rocket", "rockets"),
    "Zulip": ("zulip",),
    "Google Chat": ("gchat",),
    "Webex": ("webex", "wxteams"),
    "Telegram": ("tgram", "telegram"),
    "ntfy": ("ntfy", "ntfys"),
    "Gotify": ("gotify", "gotifys"),
    "webhook": ("json", "jsons", "form", "forms"),
}
"""The allowed schemes. Others of Apprise run programs, or use the controller's devices, files or system log."""

REFUSED_OPTIONS = {
    "template": "it reads a file on the controller",
    "attach": "notices have no attachments",
    **dict.fromkeys(("format", "emojis", "overflow"), "Jetbridge sends plain text, and splits it itself"),
    **dict.fromkeys(("retry", "wait", "optional", "cto", "rto"), "Jetbridge has its own timeouts and retries"),
}

_ADDRESS = re.compile(r"[\w+-][\w+'-]*(\.[\w+'-]+)*@[a-z0-9-]+(\.[a-z0-9-]+)+", re.ASCII)
"""Narrower than the standard, because a server may relay on % or !."""
_SECURE_MODES = {"starttls": "starttls", "tls": "ssl", "none": "insecure"}


@dataclass(frozen=True)
class Message:
    subject: str
    body: str
    is_warning: bool = False


def chat_service(chat: Chat) -> str:
    """Return the name of the URL's service. Raises ``Invalid``, without repeating the URL."""
    parsed = _apprise().plugins.url_to_dict(chat.url) or {}
    service = next((name for name, schemes in SERVICES.items() if parsed.get("schema") in schemes), None)
    if service is None:
        raise Invalid(
            "The URL is not one of a supported chat service. Give the webhook URL of Slack, Discord, Teams or Google"
            f" Chat, or an Apprise URL for one of: {', '.join(SERVICES)}. For a webhook, write jsons://HOST/PATH."
        )
    for option in REFUSED_OPTIONS.keys() & parsed["qsd"].keys():
        raise Invalid(f"The URL's option {option} is not allowed, because {REFUSED_OPTIONS[option]}. Leave it out.")
    if _plugin(chat, None) is None:
        raise Invalid(f"The URL is not complete or not valid for {service}. Copy it again.")
    return service


def mail_address(text: str) -> str:
    """Return the normal form of one e-mail address. Raises ``Invalid``."""
    local, _, domain = text.strip().rpartition("@")
    address = f"{local}@{domain.lower()}"
    if len(address) <= 254 and _ADDRESS.fullmatch(address):
        return address
    raise Invalid(
        f"The e-mail address {text!a} is not valid. Write one such as ana@example.org, with only ASCII letters,"
        " digits and . _ + - '"
    )


def sender_address(text: str) -> str:
    """Return the normal form of an address that Apprise can send from. Raises ``Invalid``."""
    address = mail_address(text)
    plugin = _plugin(MailServer("localhost", 25, "none", address), address)
    if plugin is None or plugin.from_addr[1] != address:
        raise Invalid(
            f"The e-mail address {address!a} cannot be the sender. Use a plain one, such as gpus@example.org."
        )
    return address


def send(target: Target, message: Message, address: str | None = None) -> Failure | None:
    """Send to the chat, or to ``address`` through the mail server. Return None after a success."""
    outcome: list[Failure | None] = []
    thread = threading.Thread(target=lambda: outcome.append(_send(target, message, address)), name="send", daemon=True)
    thread.start()
    thread.join(SEND_SECONDS)
    return outcome[0] if outcome else failures.TIMEOUT


def _send(target: Target, message: Message, address: str | None) -> Failure | None:
    apprise = _apprise()
    try:
        plugin = _plugin(target, address)
        plugin.overflow_mode = apprise.OverflowMode.SPLIT
        plugin.socket_connect_timeout = plugin.socket_read_timeout = READ_SECONDS
        result = apprise.Apprise(plugin).notify(
            message.body,
            message.subject,
            apprise.NotifyType.WARNING if message.is_warning else apprise.NotifyType.INFO,
            body_format=apprise.NotifyFormat.TEXT,
            log_level=logging.DEBUG,
        )
    except Exception as error:  # noqa: BLE001  its text and its traceback could show the secret
        logger.error("Apprise failed with %s", type(error).__name__)
        return failures.UNKNOWN
    if result:
        return None
    # The other lines repeat the message, in which a user's text could imitate a cause.
    log = [each.message for each in result.logs() if each.level != "DEBUG" or each.message.startswith("Socket Exc")]
    return failures.of_chat(log) if isinstance(target, Chat) else failures.of_mail(log)


def _plugin(target: Target, address: str | None) -> Any:
    """Return None if Apprise refuses the target. An address is passed as a value, and never as a part of a URL."""
    apprise = _apprise()
    # Without a timeout, Apprise sends in the caller's thread. The threads of its pool would delay the service's exit.
    asset = apprise.AppriseAsset(app_id="Jetbridge", app_desc="Jetbridge", async_mode=False, service_timeout=0)
    if isinstance(target, Chat):
        return apprise.Apprise.instantiate(target.url, asset)
    settings = {
        "schema": "mailto",
        "host": target.host,
        "smtp_host": target.host,
        "port": target.port,
        "secure_mode": _SECURE_MODES[target.security],
        "user": quote(target.user),  # Apprise unquotes both
        "password": quote(target.password),
        "from_addr": f"Jetbridge <{target.sender}>",
        "headers": {"Auto-Submitted": "auto-generated"},
    }
    if (plugin := apprise.Apprise.instantiate(settings, asset)) is not None:
        plugin.targets = [(False, address)]  # Apprise's parser would read o'brien@ as the name o and the user brien
    return plugin


@cache
def _apprise() -> Any:
    import apprise

    # A result has the causes only at this level. Those lines hold secrets, so they must reach no log.
    log = logging.getLogger(apprise.LOGGER_NAME)
    log.propagate = False
    log.setLevel(logging.DEBUG)
    return apprise
