"""Chooses the proxy for each of the command line's connections, by one rule."""

from __future__ import annotations

import importlib.util
import ipaddress
import os
import re
import sys
from contextlib import suppress
from urllib.parse import urlsplit

from jetbridge.client.errors import USAGE, ClientError
from jetbridge.client.extras import pip_install

_SOCKS_MODULES = ("socks", "python_socks")


def proxy_for(url: str) -> str | None:
    """Return the environment's proxy for an HTTP or WebSocket URL, as `openstack` chooses it. Raises ``ClientError``.

    Loopback addresses get none, because a proxy cannot reach them.
    """
    url = re.sub("^ws", "http", url)
    host = urlsplit(url).hostname or ""
    if is_local(host) or not _may_have_proxy():
        return None
    from requests.utils import get_environ_proxies, select_proxy

    proxy: str | None = select_proxy(url, get_environ_proxies(url))
    if not proxy:
        return None
    # Desktops write socks:// for SOCKS 5. The proxy resolves names, which may exist only behind it.
    proxy = re.sub("^socks5?://", "socks5h://", proxy if "://" in proxy else f"http://{proxy}").rstrip("/")
    scheme, bypass = proxy.partition("://")[0], f"add {host} to no_proxy"
    if scheme not in ("http", "https", "socks5h"):
        raise ClientError(
            f"a {scheme}:// proxy is not supported: use http://, https:// or socks5h://, or {bypass}", USAGE
        )
    if not scheme.startswith("socks"):
        return proxy
    if not all(map(importlib.util.find_spec, _SOCKS_MODULES)):
        raise ClientError(
            "the environment names a SOCKS proxy, which needs two more packages: run"
            f" `{pip_install(['PySocks', 'python-socks[asyncio]'])}`, or {bypass}",
            USAGE,
        )
    return proxy if re.search(r":\d+$", proxy) else f"{proxy}:1080"


def _may_have_proxy() -> bool:
    """Save the slow import of requests. On macOS and Windows, the system's settings can name a proxy too."""
    return sys.platform != "linux" or any(name.lower().endswith("_proxy") for name in os.environ)


def is_local(host: str) -> bool:
    with suppress(ValueError):
        return ipaddress.ip_address(host).is_loopback
    return host == "localhost"
