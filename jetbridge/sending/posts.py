"""Builds the HTTP request for a chat that takes a message as one post.

Apprise only reads these URLs. Its own requests drop a URL's query, and its results lack the header Retry-After.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any
from urllib.parse import unquote, urlencode

from jetbridge.sending.messages import Message

_CONNECTION_OPTIONS = ("user", "pass", "password", "port")
_PASTED_KEYS = {
    "Slack": (),
    "Discord": (),
    "Google Chat": ("key", "token"),
    "Teams": ("api-version", "sp", "sv", "sig"),
}
"""The services whose own URL is pasted, with the keys of its query."""


@dataclass(frozen=True, repr=False)
class Post:
    url: str
    json: Mapping[str, Any] | None = None
    form: Mapping[str, str] | None = None
    method: str = "POST"
    headers: Mapping[str, str] = field(default_factory=dict)
    login: tuple[str, str] | None = None


def build(service: str, url: str, plugin: Any, message: Message) -> Post | None:
    """Return None if Apprise must send, as for a bot's login or several rooms. ``plugin`` is its reading of ``url``."""
    if service in _PASTED_KEYS:
        has_options = any(_is_option(key, plugin) and key not in _PASTED_KEYS[service] for key, _ in _query(url))
        return Post(url, _pasted_body(service, message)) if url.startswith("https://") and not has_options else None
    builders = {"webhook": _webhook, "Mattermost": _mattermost, "Rocket.Chat": _rocket_chat}
    post = builders[service](plugin, message) if service in builders else None
    return post and replace(post, url=_with_query(post.url, other_query(service, url, plugin)))


def other_query(service: str, url: str, plugin: Any) -> str:
    """Return the part of the query that Apprise would drop, as it was written."""
    known = _PASTED_KEYS.get(service, ())
    return "&".join(pair for key, pair in _query(url) if not _is_option(key, plugin) and key not in known)


def _query(url: str) -> list[tuple[str, str]]:
    pairs = filter(None, url.partition("?")[2].split("&"))
    return [(unquote(pair.partition("=")[0]).lower(), pair) for pair in pairs]


def _is_option(key: str, plugin: Any) -> bool:
    return key.startswith(("+", "-", ":")) or key in plugin.template_args or key in _CONNECTION_OPTIONS


def _with_query(url: str, query: str) -> str:
    return f"{url}{'&' if '?' in url else '?'}{query}" if query else url


def _pasted_body(service: str, message: Message) -> dict[str, Any]:
    if service == "Teams":
        card = {"contentType": "application/vnd.microsoft.card.adaptive", "content": _card(message)}
        return {"type": "message", "attachments": [card]}
    return {"content" if service == "Discord" else "text": message.text}


def _card(message: Message) -> dict[str, Any]:
    """A card's text block joins lines, and links only what is written as a link. No user's text has ``://``."""
    lines = [f"[{line}]({line})" if "://" in line else line for line in message.text.splitlines() if line]
    blocks = [{"type": "TextBlock", "text": line, "wrap": True} for line in lines]
    blocks[0]["weight"] = "Bolder"
    return {"type": "AdaptiveCard", "version": "1.4", "body": blocks, "msteams": {"width": "full"}}


def _webhook(plugin: Any, message: Message) -> Post:
    """The fields are those of Apprise, on which existing receivers rely."""
    kind = "warning" if message.is_warning else "info"
    fields: dict[str, Any] = {"version": "1.0", "title": message.subject, "message": message.body, "type": kind}
    url = _with_query(plugin.request_url, urlencode(plugin.params))
    post = Post(url, method=plugin.method, headers=plugin.headers, login=plugin.request_auth)
    if plugin.protocol == "json":
        return replace(post, json=_changed(fields | {"attachments": []}, plugin.payload_extras))
    form = _changed(fields, plugin.payload_overrides | plugin.payload_extras)
    return replace(post, url=_with_query(url, urlencode(form))) if post.method == "GET" else replace(post, form=form)


def _changed(fields: Mapping[str, Any], options: Mapping[str, str]) -> dict[str, Any]:
    """Apply the options ``:KEY=VALUE``. Each adds a field, renames a known one or, without a value, removes it."""
    renamed = {options.get(key, key): value for key, value in fields.items() if options.get(key, key)}
    return renamed | {key: value for key, value in options.items() if key not in fields}


def _mattermost(plugin: Any, message: Message) -> Post | None:
    if plugin.mode != "webhook" or len(plugin.targets) > 1:
        return None
    body = {"text": message.text, "username": plugin.user or "Jetbridge"}
    if plugin.targets:
        body["channel"] = plugin.targets[0][1]
    if plugin.icon_url:
        body["icon_url"] = plugin.icon_url
    return Post(f"{plugin.request_url.rstrip('/')}/hooks/{plugin.token}", body)


def _rocket_chat(plugin: Any, message: Message) -> Post | None:
    rooms = [*(f"@{each}" for each in plugin.users), *(f"#{each}" for each in plugin.channels), *plugin.rooms]
    if plugin.mode != "webhook" or len(rooms) > 1:
        return None
    body = {"text": message.text, "channel": rooms[0]} if rooms else {"text": message.text}
    return Post(f"{plugin.api_url}/hooks/{plugin.webhook}", body)
