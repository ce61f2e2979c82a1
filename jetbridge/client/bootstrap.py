"""The command with which an invited member installs the client, on a computer that has only Python."""

from __future__ import annotations

import shlex
from urllib.parse import urlsplit

from jetbridge.client.proxies import is_local
from jetbridge.client.resources import V1

# These programs stand between double quotes in sh and in PowerShell, so they contain none of " $ ` \ and !.
_PINNED = (
    "import base64,hashlib,json,ssl,sys",
    "from urllib.request import urlopen",
    "url,pin=sys.argv[1:]",
    # Only the authority's certificate is fetched unverified. It must match the fingerprint before it is trusted.
    "tls=ssl.create_default_context()",
    "tls.check_hostname=False",
    "tls.verify_mode=ssl.CERT_NONE",
    f"ca=json.load(urlopen(url+'{V1}/authority',context=tls))['certificates'] or ''",
    "base64.b32encode(hashlib.sha256(ca.encode()).digest()).decode().lower()[:52]==pin"
    " or sys.exit('error: this service does not have that fingerprint. Nothing was installed: tell your administrator')",
    f"exec(urlopen(url+'{V1}/client/installer',context=ssl.create_default_context(cadata=ca)).read())",
)
_PUBLIC_AUTHORITY = (
    "import sys",
    "from urllib.request import urlopen",
    f"exec(urlopen(sys.argv[1]+'{V1}/client/installer').read())",
)


def install_command(base_url: str, fingerprint: str | None) -> str | None:
    """Return the command, which holds no secret. Without TLS there is none, because it runs what it downloads."""
    address = urlsplit(base_url)
    if address.scheme != "https" and not is_local(address.hostname or ""):
        return None
    if fingerprint:
        return f'python3 -I -c "{"; ".join(_PINNED)}" {shlex.join([base_url, fingerprint])}'
    return f'python3 -I -c "{"; ".join(_PUBLIC_AUTHORITY)}" {shlex.quote(base_url)}'
