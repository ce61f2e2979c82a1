"""Plans the files with which ``init --listen`` serves the API to other computers over TLS."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import yaml
from cryptography import x509
from requests.utils import DEFAULT_CA_BUNDLE_PATH

from jetbridge.config.loader import read_settings
from jetbridge.config.settings import Settings
from jetbridge.errors import Invalid
from jetbridge.files import textfile
from jetbridge.formats.yaml_edit import with_values
from jetbridge.identity.invitation import authority_pem
from jetbridge.install import addresses
from jetbridge.install.addresses import LOOPBACK, ApiAddresses, url_of
from jetbridge.install.layout import CLOUDS, CONFIG, TLS, UNITS
from jetbridge.install.plan import PlannedFile
from jetbridge.service.http import reachable_at
from jetbridge.tls import certificates
from jetbridge.tls.certificates import APPLE_MAX_LIFETIME, RENEWAL_PERIOD
from jetbridge.tls.pinned import KeyPair

UNIT = UNITS / "jetbridge.service"
_COMMAND = re.compile(r"^ExecStart=.* up\b.*[^\\\n]$", re.MULTILINE)


@dataclass(frozen=True)
class Request:
    """The options of ``init``. A ``port`` of None keeps the installed one."""

    listen: str
    names: Sequence[str] = ()
    port: int | None = None
    cert: Path | None = None
    key: Path | None = None
    ca: Path | None = None


@dataclass(frozen=True)
class RemoteAccess:
    """``files`` have their final content, whether or not they exist.

    ``chain`` is the certificate with its intermediates, and ``ca`` the file of a private authority. ``warnings`` name the
    clients that will refuse the certificate. ``before`` are the settings of an existing installation.
    """

    files: list[PlannedFile]
    bind: str
    port: int
    url: str
    is_guess: bool
    chain: Sequence[x509.Certificate]
    ca: Path | None
    warnings: Sequence[str]
    before: Settings | None


@dataclass(frozen=True)
class _Tls:
    files: list[PlannedFile]
    cert: Path
    key: Path
    ca: Path | None
    host: str
    covers_loopback: bool
    strict_problem: str | None = None


def plan_remote_access(root: Path, request: Request, planned: Sequence[PlannedFile]) -> RemoteAccess:
    """``planned`` are the files that ``init`` is about to create. Raises ``Invalid`` and ``OSError``."""
    planned_by_path = {file.path: file for file in planned}
    config, unit = (planned_by_path.get(root / path) or _existing(root / path) for path in (CONFIG, UNIT))
    settings = (
        Settings(auth_strategy="http_basic")
        if config.path in planned_by_path
        else read_settings([config.path]).settings
    )
    if settings.auth_strategy == "none":
        raise Invalid(
            f"{config.path} does not require passwords, so anyone on the network would be an administrator. First set"
            " auth_strategy = http_basic and http_basic_auth_user_file in [api]."
        )
    command, old_port = _command(unit), 8774
    if found := re.search(r" --port[ =](\d+)", command):
        old_port = int(found[1])
    if own_url := re.search(rf"^\w+ *= *http://(127\.0\.0\.1|localhost):{old_port}/.*", config.text, re.MULTILINE):
        raise Invalid(
            f"{config.path} has the line `{own_url[0]}`, which would stop working, because the API will serve only"
            " HTTPS."
            " Comment that section out first. Afterwards, give it the https address, and the authority in cafile."
        )
    port, old_host = request.port or old_port, urlsplit(settings.api_public_endpoint or "").hostname
    api_addresses = addresses.resolve_addresses(request.listen, request.names, old_host)
    tls = _tls(root / TLS, request, api_addresses, settings)
    url = url_of(tls.host, port)
    options = {"public_endpoint": url, "ssl_cert_file": tls.cert, "ssl_key_file": tls.key, "ssl_ca_file": tls.ca}
    new_command = _with_flag(_with_flag(command, "--listen", api_addresses.bind), "--port", str(port))
    files = [
        *tls.files,
        replace(config, text=with_api_options(config.text, options)),
        replace(unit, text=unit.text.replace(command, new_command)),
    ]
    if root / CLOUDS in planned_by_path or (root / CLOUDS).exists():
        clouds = planned_by_path.get(root / CLOUDS) or _existing(root / CLOUDS)
        local_url = reachable_at(api_addresses.bind, port, "https") if tls.covers_loopback else url
        old_bind = re.findall(r" --listen[ =](\S+)", command)
        files.append(_with_new_api_url(clouds, {*LOOPBACK, *old_bind, old_host or ""}, old_port, local_url, tls.ca))
    chain = certificates.load_all(
        next((each.text for each in tls.files if each.path == tls.cert), "") or _read(tls.cert)
    )
    is_guess, before = (
        api_addresses.is_guess and tls.covers_loopback,
        None if config.path in planned_by_path else settings,
    )
    return RemoteAccess(
        files, api_addresses.bind, port, url, is_guess, chain, tls.ca, [*_refusals(tls, chain[0])], before
    )


def _refusals(tls: _Tls, certificate: x509.Certificate) -> Iterator[str]:
    if tls.strict_problem:
        yield (
            f"clients on Python 3.13 or later, which include `jetbridge` and `openstack` on Debian 13, will refuse this"
            f" certificate: {tls.strict_problem}. The authority needs critical basicConstraints and keyUsage=keyCertSign,"
            " and the certificate an authorityKeyIdentifier"
        )
    if certificate.not_valid_after_utc - certificate.not_valid_before_utc > APPLE_MAX_LIFETIME:
        yield (
            f"Safari refuses this certificate, because it is valid for more than {APPLE_MAX_LIFETIME.days} days. To use"
            " the web console in Safari, give --cert a shorter one"
        )


def _existing(path: Path) -> PlannedFile:
    return PlannedFile(path, _read(path), path.stat().st_mode & 0o777, "remote access")


def _read(path: Path) -> str:
    return textfile.decode(path.read_bytes(), "surrogateescape")


def _command(unit: PlannedFile) -> str:
    for drop_in in unit.path.with_suffix(".service.d").glob("*.conf"):
        if re.search(r"^\s*ExecStart\s*=", _read(drop_in), re.MULTILINE):
            raise Invalid(f"{drop_in} overrides the command of the service. Move its ExecStart line to {unit.path}.")
    if not (found := _COMMAND.search(unit.text)):
        raise Invalid(f"{unit.path} does not run `jetbridge up` on one ExecStart line. Join the lines and repeat this.")
    return found[0]


def _with_flag(command: str, flag: str, value: str) -> str:
    changed, count = re.subn(rf" {flag}[ =]\S+", f" {flag} {value}", command)
    return changed if count else f"{command} {flag} {value}"


def with_api_options(text: str, options: Mapping[str, object | None], group: str = "api") -> str:
    """Set options of the section ``group``, or remove those that are None. All other lines stay."""
    lines_to_add = {
        name: f"{name} = {value}".replace("$", "$$") for name, value in options.items() if value is not None
    }
    new_lines, section, section_end = dict(lines_to_add), "", None
    lines: list[str] = []
    for line in text.splitlines():
        if header := re.match(r"\[(.*)\]", line):
            section = header[1].lower()
        name = re.split("[=:]", line)[0].rstrip()
        if section == group and name in options:
            lines_to_add.pop(name, None)
            lines += [new_lines[name]] if name in new_lines else []
        else:
            lines.append(line)
        if section == group and line.strip() and not line.lstrip().startswith(("#", ";")):
            section_end = len(lines)
    if section_end is None:
        lines += ["", f"[{group}]"]
        section_end = len(lines)
    return "\n".join([*lines[:section_end], *lines_to_add.values(), *lines[section_end:]]) + "\n"


def _with_new_api_url(clouds: PlannedFile, hosts: set[str], port: int, url: str, ca: Path | None) -> PlannedFile:
    """Point every URL that leads to the API at its new address."""
    old_url = re.compile(rf"https?://\[?({'|'.join(map(re.escape, hosts))})\]?:{port}(?=/|$)")

    def changes(values: Any) -> Iterator[tuple[str, Any]]:
        if isinstance(values, Mapping):
            for key, value in values.items():
                if isinstance(value, str) and old_url.match(value):
                    yield key, old_url.sub(url, value, 1)
                elif nested := dict(changes(value)):
                    yield key, nested

    try:
        entries = (yaml.safe_load(clouds.text) or {}).get("clouds") or {}
        changed = dict(changes(entries))
        for name, values in changed.items():
            if ca or "cacert" in entries[name]:
                values["cacert"] = ca and str(ca)
        return replace(clouds, text=with_values(clouds.text, {"clouds": changed}) if changed else clouds.text)
    except (yaml.YAMLError, ValueError, AttributeError):
        raise Invalid(f"{clouds.path} is not a plain clouds.yaml. Correct it, or move it away.") from None


def _tls(folder: Path, request: Request, api_addresses: ApiAddresses, settings: Settings) -> _Tls:
    try:
        if request.cert:
            return _copy_certificate(folder, request, api_addresses)
        if settings.api_ssl_cert_file in (None, str(folder / "server.pem")):
            return _generate_certificate(folder, api_addresses)
        cert, ca = Path(settings.api_ssl_cert_file), settings.api_ssl_ca_file
        key, ca_file = Path(settings.api_ssl_key_file or cert), Path(ca) if ca else None
        host = _certified_host(cert, key, ca_file, request, api_addresses)
        return _Tls([], cert, key, ca_file, host, False, _strict_problem(cert, key, ca_file, host))
    except ValueError as error:
        source = request.cert or settings.api_ssl_cert_file or folder
        raise Invalid(f"Cannot use the certificate or key in {source}: {error}. They must be in PEM format.") from None


def _generate_certificate(folder: Path, api_addresses: ApiAddresses) -> _Tls:
    """Keep the authority, because the clients trust it. Renew the server's certificate when necessary."""
    ca, ca_key, cert, key = (folder / name for name in ("ca.pem", "ca.key", "server.pem", "server.key"))
    hosts, files = list(dict.fromkeys((*api_addresses.hosts, *LOOPBACK))), []
    if ca.exists() and cert.exists() and key.exists():
        current = certificates.load(_read(cert))
        hosts = list(dict.fromkeys((*hosts, *certificates.hosts_of(current))))  # clients may still use these
        is_fresh = current.not_valid_after_utc - datetime.now(UTC) > RENEWAL_PERIOD
        if is_fresh and not any(certificates.handshake_problem(cert, key, ca, host) for host in hosts):
            return _Tls([], cert, key, ca, hosts[0], True)
    if not ca.exists():
        authority = certificates.new_authority()
        files += [
            PlannedFile(ca_key, authority.key, 0o600, "the authority's key, which only root can read"),
            PlannedFile(ca, authority.certificate, 0o644, "this installation's certificate authority"),
        ]
    elif ca_key.exists():
        authority = KeyPair(_read(ca), _read(ca_key))
    else:
        raise Invalid(
            f"{ca_key} is missing, so no certificate can be issued. Restore it from a backup. Or move {ca} away to"
            " get a new authority; every user then needs a new invitation."
        )
    server = certificates.new_server(authority, hosts)
    files += [
        PlannedFile(key, server.key, 0o640, "the API's TLS key"),
        PlannedFile(cert, server.certificate, 0o644, f"a certificate for {', '.join(hosts)}"),
    ]
    return _Tls(files, cert, key, ca, hosts[0], True)


def _copy_certificate(folder: Path, request: Request, api_addresses: ApiAddresses) -> _Tls:
    """Copy the operator's files, because the service can rarely read them where they are."""
    assert request.cert is not None
    source_key, leaf = request.key or request.cert, certificates.load(_read(request.cert))
    trusted = request.ca or (request.cert if certificates.is_issued_by(leaf, leaf) else None)
    host = _certified_host(request.cert, source_key, trusted, request, api_addresses)
    cert, key, ca = (folder / name for name in ("own.pem", "own.key", "own-ca.pem"))
    files = [
        PlannedFile(key, _read(source_key), 0o640, f"a copy of {source_key}"),
        PlannedFile(cert, authority_pem(str(request.cert)), 0o644, f"the certificates of {request.cert}"),
    ]
    if trusted:
        files.append(PlannedFile(ca, authority_pem(str(trusted)), 0o644, f"the certificates of {trusted}"))
    return _Tls(
        files, cert, key, ca if trusted else None, host, False, _strict_problem(request.cert, source_key, trusted, host)
    )


def _strict_problem(cert: Path, key: Path, ca: Path | None, host: str) -> str | None:
    return certificates.handshake_problem(cert, key, ca or Path(DEFAULT_CA_BUNDLE_PATH), host, strict=True)


def _certified_host(cert: Path, key: Path, ca: Path | None, request: Request, api_addresses: ApiAddresses) -> str:
    """Return the first host name for which the certificate is valid. A name that the operator gave must be valid."""
    in_certificate = [each for each in certificates.hosts_of(certificates.load(_read(cert))) if "*" not in each]
    trust = ca or Path(DEFAULT_CA_BUNDLE_PATH)
    required_hosts = (
        api_addresses.hosts[: len(request.names)]
        if request.listen.strip("[]") == api_addresses.bind
        else api_addresses.hosts
    )
    problems = {
        host: certificates.handshake_problem(cert, key, trust, host) for host in (*api_addresses.hosts, *in_certificate)
    }
    usable = [host for host, problem in problems.items() if problem is None]
    if refused := [host for host in required_hosts if host not in usable] or ([] if usable else list(problems)):
        raise Invalid(
            f"Clients would refuse the certificate {cert} for {refused[0]}: {problems[refused[0]]}. Give a valid"
            " certificate for that name with --cert and --key, and a private authority with --ca."
        )
    return usable[0]
