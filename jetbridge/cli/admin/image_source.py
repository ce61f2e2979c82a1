"""Turns the FILE or URL of ``jetbridge image add`` into a verified, uncompressed local file."""

from __future__ import annotations

import bz2
import gzip
import hashlib
import lzma
import os
import tempfile
import zlib
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any

from jetbridge import limits
from jetbridge.cli.shared.failures import NOT_FOUND, USAGE, CliError
from jetbridge.cli.shared.transfer import with_progress
from jetbridge.client.proxies import proxy_for

ALGORITHMS = {64: "sha256", 128: "sha512"}
_COMPRESSED: dict[bytes, Callable[..., Any]] = {b"\xfd7zXZ\0": lzma.open, b"\x1f\x8b": gzip.open, b"BZh": bz2.open}
_CHUNK = 1 << 20
_TIMEOUT_SECONDS = 60
_MAX_REDIRECTS = 20


def is_url(source: str) -> bool:
    return source.lower().startswith(("http://", "https://"))


def chunks_of(path: Path, opener: Callable[..., Any] = open) -> Iterator[bytes]:
    with opener(path, "rb") as file:
        yield from iter(partial(file.read, _CHUNK), b"")


@contextmanager
def local_image(source: str, checksum: str | None) -> Iterator[Path]:
    """``checksum`` is that of the file as it is published. Raises ``CliError``."""
    if checksum is not None and len(checksum) not in ALGORITHMS:
        raise CliError(f"--checksum {checksum!r} is not a SHA-256 or SHA-512 in hexadecimal digits", USAGE)
    if not is_url(source) and not Path(source).is_file():
        raise CliError(f"{source} is neither a file nor an http or https URL", NOT_FOUND)
    # /tmp is often in memory.
    parent = os.environ.get("TMPDIR") or ("/var/tmp" if os.access("/var/tmp", os.W_OK) else None)
    try:
        with tempfile.TemporaryDirectory(prefix="jetbridge-image-", dir=parent) as folder:
            path = _download(source, Path(folder, "download")) if is_url(source) else Path(source)
            if checksum:
                _verify(path, source, checksum.lower())
            yield _unpacked(path, source, Path(folder, "unpacked"))
    except OSError as error:
        raise CliError(f"cannot read or store {source}: {error}. TMPDIR names the folder for downloads") from None


def _download(url: str, target: Path) -> Path:
    """Follow redirects one by one, because each address may have another proxy."""
    import requests

    from jetbridge.client.transport import ERRORS, cause_of

    web = requests.Session()
    web.trust_env = False
    web.verify = os.environ.get("SSL_CERT_FILE") or os.environ.get("SSL_CERT_DIR") or True
    try:
        request = web.prepare_request(requests.Request("GET", url, headers={"Accept-Encoding": "identity"}))
        for _ in range(_MAX_REDIRECTS):
            proxy = proxy_for(str(request.url))
            web.proxies = {"all": proxy} if proxy else {}
            with web, web.send(request, stream=True, allow_redirects=False, timeout=_TIMEOUT_SECONDS) as response:
                if response.next:
                    request = response.next
                    continue
                if response.status_code != 200:
                    raise CliError(f"cannot download {url}: the server answered {response.status_code}. Check the URL")
                length = response.headers.get("content-length", "")
                size = int(length) if length.isdecimal() else None
                chunks = response.raw.stream(_CHUNK, decode_content=False)
                return _store(with_progress("Downloading", size, chunks), target)
    except (requests.RequestException, *ERRORS, ValueError) as error:
        raise CliError(f"cannot download {url}: {cause_of(error)}") from None
    raise CliError(f"cannot download {url}: it redirects more than {_MAX_REDIRECTS} times. Check the URL")


def _verify(path: Path, source: str, checksum: str) -> None:
    digest = hashlib.new(ALGORITHMS[len(checksum)])
    for chunk in with_progress("Verifying", path.stat().st_size, chunks_of(path)):
        digest.update(chunk)
    if digest.hexdigest() != checksum:
        raise CliError(f"nothing was uploaded: the {digest.name} of {source} is {digest.hexdigest()}, not {checksum}")


def _unpacked(path: Path, source: str, target: Path) -> Path:
    start = next(chunks_of(path), b"")
    if not (opener := next((each for magic, each in _COMPRESSED.items() if start.startswith(magic)), None)):
        return path
    try:
        return _store(with_progress("Unpacking", None, chunks_of(path, opener)), target)
    except (EOFError, lzma.LZMAError, zlib.error, OSError) as error:
        if isinstance(error, OSError) and error.errno is not None:  # gzip and bz2 report bad data without an errno
            raise
        raise CliError(f"cannot unpack {source}: {error}. Download it again") from None


def _store(chunks: Iterable[bytes], target: Path) -> Path:
    """Write a sparse file, because raw images are mostly zeros."""
    with target.open("wb") as file:
        for chunk in chunks:
            if chunk == bytes(len(chunk)):
                file.seek(len(chunk), os.SEEK_CUR)
            else:
                file.write(chunk)
            if file.tell() > limits.IMAGE_BYTES.maximum:
                raise CliError(f"the image is larger than the limit of {limits.IMAGE_BYTES.maximum} bytes")
        file.truncate()
    return target
