"""Sends one message, as a post or through Apprise, which is imported at the first use."""

from __future__ import annotations

import logging
import re
import threading
from functools import cache
from typing import Any
from urllib.parse import quote

from jetbridge.db.clock import utcnow
from jetbridge.errors import Invalid
from jetbridge.sending import failures, posts
from jetbridge.sending.failures import Failure
from jetbridge.sending.messages import Message
from jetbridge.sending.targets import Chat, MailServer, Target

logger = logging.getLogger(__name__)

EXTRA_SECONDS = 15.0
"""What a whole message may take beyond one read. A slow server could otherwise answer bit by bit forever."""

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
    **dict.fromkeys(("format", "emojis", "overflow"), "Jetbridge sends plain text, and keeps it short"),
    **dict.fromkeys(("retry", "wait", "optional", "cto", "rto"), "Jetbridge has its own timeouts and retries"),
}

_ADDRESS = re.compile(r"[\w+-][\w+'-]*(\.[\w+'-]+)*@[a-z0-9-]+(\.[a-z0-9-]+)+", re.ASCII)
"""Narrower than the standard, because a server may relay on % or !."""
_ONLY_MARKDOWN = ("Rocket.Chat", "Teams", "Webex")
"""Apprise escapes plain text for these, which breaks commands and links. Users' text is inert already."""
_SECURE_MODES = {"starttls": "starttls", "tls": "ssl", "none": "insecure"}


def chat_service(chat: Chat) -> str:
    """Return the name of the URL's service. Raises ``Invalid``, without repeating the URL."""
    parsed = _apprise().plugins.url_to_dict(chat.url) or {}
    if not (service := _service(chat)):
        raise Invalid(
            "The URL is not one of a supported chat service. Give the webhook URL of Slack, Discord, Teams or Google"
            " Chat, or an Apprise URL for Matrix, Mattermost or Rocket.Chat. For a webhook, write jsons://HOST/PATH."
        )
    for option in REFUSED_OPTIONS.keys() & parsed["qsd"].keys():
        fix = f"To pass it to the webhook, write -{option}" if service == "webhook" else "Leave it out"
        raise Invalid(f"The URL's option {option} is not allowed, because {REFUSED_OPTIONS[option]}. {fix}.")
    if (plugin := _plugin(chat, None)) is None:
        raise Invalid(f"The URL is not complete or not valid for {service}. Copy it again.")
    if posts.other_query(service, chat.url, plugin) and not posts.build(service, chat.url, plugin, Message("Test", "")):
        raise Invalid(f"The URL's query has a parameter that cannot be passed on to {service}. Leave it out.")
    return service


def _service(chat: Chat) -> str:
    scheme = (_apprise().plugins.url_to_dict(chat.url) or {}).get("schema")
    return next((name for name, schemes in SERVICES.items() if scheme in schemes), "")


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


def send(target: Target, message: Message, address: str | None, timeout: float) -> Failure | None:
    """Send to the chat, or to ``address`` through the mail server. Return None after a success.

    The server may be silent for ``timeout`` seconds.
    """
    outcome: list[Failure | None] = []

    def attempt() -> None:
        try:
            outcome.append(_send(target, message, address, timeout))
        except Exception as error:  # noqa: BLE001  its text and its traceback could show the secret
            logger.error("Sending failed with %s", type(error).__name__)
            outcome.append(failures.UNKNOWN)

    thread = threading.Thread(target=attempt, name="send", daemon=True)
    thread.start()
    thread.join(timeout + EXTRA_SECONDS)
    return outcome[0] if outcome else failures.UNCONFIRMED


def _send(target: Target, message: Message, address: str | None, timeout: float) -> Failure | None:
    apprise, plugin = _apprise(), _plugin(target, address)
    service = _service(target) if isinstance(target, Chat) else "SMTP"
    if isinstance(target, Chat) and (post := posts.build(service, target.url, plugin, message)):
        return _post(post, plugin, timeout)
    plugin.overflow_mode = apprise.OverflowMode.TRUNCATE  # of a split message, one refused part would repeat all
    plugin.socket_connect_timeout = plugin.socket_read_timeout = timeout
    result = apprise.Apprise(plugin).notify(
        message.body,
        message.subject,
        apprise.NotifyType.WARNING if message.is_warning else apprise.NotifyType.INFO,
        body_format=apprise.NotifyFormat.MARKDOWN if service in _ONLY_MARKDOWN else apprise.NotifyFormat.TEXT,
        log_level=logging.DEBUG,
    )
    if result:
        return None
    # The other lines repeat the message, in which a user's text could imitate a cause.
    log = [each.message for each in result.logs() if each.level != "DEBUG" or each.message.startswith("Socket Exc")]
    return failures.of_chat(log) if isinstance(target, Chat) else failures.of_mail(log)


def _post(post: posts.Post, plugin: Any, timeout: float) -> Failure | None:
    import requests

    try:
        with requests.request(
            post.method,
            post.url,
            json=post.json,
            data=post.form,
            headers={"User-Agent": "Jetbridge", **post.headers},
            auth=post.login,
            verify=plugin.verify_certificate,
            allow_redirects=plugin.redirects,
            timeout=(EXTRA_SECONDS, timeout),
            stream=True,  # only the status and the headers matter
        ) as reply:
            if 200 <= reply.status_code < 300:
                return None
            return failures.of_status(reply.status_code, failures.retry_after(reply.headers, utcnow()))
    except requests.RequestException as error:
        return failures.of_request(str(error))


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
