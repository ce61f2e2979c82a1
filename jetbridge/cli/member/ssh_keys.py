"""Finds or creates the user's SSH key, and registers its public half. No file in ~/.ssh is ever replaced."""

from __future__ import annotations

import hashlib
import itertools
import os
import shlex
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared.failures import UNREACHABLE, USAGE, CliError
from jetbridge.cli.shared.output import note
from jetbridge.cli.shared.prompts import agrees

if TYPE_CHECKING:
    from jetbridge.client.api import Client

KeyName = Annotated[str | None, typer.Option(metavar="NAME", help="One of your key pairs.")]
KeyFile = Annotated[Path | None, typer.Option(metavar="FILE", help="A public key, such as ~/.ssh/id_ed25519.pub.")]

FOLDER_MODE = 0o777 if sys.platform == "win32" else 0o700
"""On Windows, a folder inherits the profile's access list. 0o700 would replace it, and OpenSSH checks that list."""
_NEW_TYPES = ("ed25519", "ecdsa", "rsa")
_DEFAULT_TYPES = (*_NEW_TYPES, "ed25519_sk", "ecdsa_sk")
"""ssh tries the file id_TYPE of each by itself."""


def read_public_key(file: Path) -> str:
    from jetbridge.files.textfile import decode
    from jetbridge.limits import OFFERED_KEY

    try:
        with file.open("rb") as stream:
            text = decode(stream.read(4 * OFFERED_KEY.maximum), "replace")
    except OSError as error:
        raise CliError(f"cannot read the public key {file}: {error.strerror}", USAGE) from None
    if not text.lstrip().startswith(("ssh-", "ecdsa-", "sk-")) or "PRIVATE KEY" in text:
        raise CliError(f"{file} is not an SSH public key, so it was not sent. Use the file that ends in .pub", USAGE)
    return text


def default_identities() -> list[Path]:
    return [path for kind in _DEFAULT_TYPES if (path := folder() / f"id_{kind}").is_file()]


def own_public_key(yes: bool) -> str:
    """Return the public half of the first key that ssh uses by itself. Offer to create one if there is none."""
    if not (identities := default_identities()):
        identities = [_create(yes)]
    if _public_file(identities[0]).exists():
        return read_public_key(_public_file(identities[0]))
    return _keygen("-y", "-f", str(identities[0]))


def identity_of(public_key: str) -> Path | None:
    """Return the file in ~/.ssh that has the private half of this key."""
    for file in sorted(folder().glob("*.pub")):
        with suppress(CliError):
            if file.with_suffix("").is_file() and _material(read_public_key(file)) == _material(public_key):
                return file.with_suffix("")
    return None


def identity_option(key_file: Path | None, public_key: str | None) -> str:
    """Return what `jetbridge ssh` needs for a key that it would not find in ~/.ssh. A public half selects an agent's key."""
    if key_file is None or public_key is None or identity_of(public_key):
        return ""
    private = Path(str(key_file).removesuffix(".pub"))
    return f" -- -i {shlex.quote(str((private if private.is_file() else key_file).absolute()))}"


def identities_for(client: Client, uuid: str) -> list[Path]:
    """Return the file of a server's key, if it is in ~/.ssh. ssh would then skip its default files, so they follow."""
    try:
        public_key = client.servers.show(uuid).get("public_key")
    except CliError:  # a policy may allow the tunnel alone
        return []
    identity = identity_of(public_key) if public_key else None
    return list(dict.fromkeys([identity, *default_identities()])) if identity else []


def key_pair_name(public_key: str, registered: Mapping[str, str]) -> str:
    """Return the name of the key pair that has this key, or else an unused one. ``registered`` has keys by name."""
    for name, key in registered.items():
        if _material(key) == _material(public_key):
            return name
    first = f"key-{hashlib.sha256(_material(public_key).encode()).hexdigest()[:8]}"
    names = itertools.chain([first], (f"{first}-{number}" for number in itertools.count(2)))
    return next(name for name in names if name not in registered)


@contextmanager
def key_pair(client: Client, public_key: str) -> Iterator[str]:
    """Yield the name of the user's key pair with this key. If the block is refused, a new pair is removed again."""
    registered = {each["name"]: each["public_key"] for each in client.keypairs.list()}
    name = key_pair_name(public_key, registered)
    is_new = name not in registered and _register(client, name, public_key)
    try:
        yield name
    except CliError as error:
        if is_new and error.code != UNREACHABLE:
            with suppress(CliError):
                client.keypairs.delete(name)
        raise


def _register(client: Client, name: str, public_key: str) -> bool:
    """Return False if another command of this user has been faster."""
    try:
        client.keypairs.create(name, public_key.strip().splitlines()[0])
    except CliError:
        registered = {each["name"]: _material(each["public_key"]) for each in client.keypairs.list()}
        if registered.get(name) != _material(public_key):
            raise
        return False
    return True


def folder() -> Path:
    return Path.home() / ".ssh"


def _public_file(identity: Path) -> Path:
    return identity.with_name(f"{identity.name}.pub")


def _material(public_key: str) -> str:
    """Return a key's type and data, without its comment."""
    return " ".join(public_key.split()[:2])


def _create(yes: bool) -> Path:
    """Create a key under a default name of which neither half exists. ssh-keygen would replace a lone .pub file."""
    paths = {kind: folder() / f"id_{kind}" for kind in _NEW_TYPES}
    free = [kind for kind, path in paths.items() if not any(map(os.path.lexists, (path, _public_file(path))))]
    if not free or not agrees(f"You need an SSH key to log in. Create {paths[free[0]]}?", yes):
        raise CliError("a server needs an SSH key. Give your public key with --key-file FILE", USAGE)
    path = paths[free[0]]
    try:
        folder().mkdir(mode=FOLDER_MODE, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=folder()) as scratch:
            new = Path(scratch, path.name)
            _keygen("-q", "-t", free[0], "-N", "", "-f", str(new))
            os.link(new, path)  # unlike a rename, this fails if the file has appeared meanwhile
            os.link(_public_file(new), _public_file(path))
    except OSError as error:
        if isinstance(error, FileExistsError) and path.is_file():  # another command has been faster
            return path
        raise CliError(f"cannot create {path}: {error.strerror}. Give a public key with --key-file FILE") from None
    note(f"created the SSH key {path}. It has no passphrase; `ssh-keygen -p` adds one")
    return path


def _keygen(*arguments: str) -> str:
    try:
        done = subprocess.run(["ssh-keygen", *arguments], capture_output=True, text=True, check=False)
    except FileNotFoundError:
        raise CliError("ssh-keygen is not installed. Install OpenSSH's client") from None
    if done.returncode:
        raise CliError(f"ssh-keygen failed: {done.stderr.strip()}. Give a public key with --key-file FILE")
    return done.stdout
