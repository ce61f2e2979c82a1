"""The text of OpenSSH's configuration for SERVER.jetbridge. Pure.

A list of servers would go out of date. Instead, ssh runs ``jetbridge ssh --look-up NAME`` while it reads its
configuration. That writes the server's present login, ID and key to a file, which ssh includes on the next line.
"""

from __future__ import annotations

import codecs
import re
import shlex
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import PurePath, PureWindowsPath

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.model.guests.login_name import plain_name

SUFFIX = ".jetbridge"
"""Marks a server's name as a host name for OpenSSH."""
OWN_CONFIG, SERVERS = "jetbridge/config", "jetbridge/servers"
"""Relative to ~/.ssh, so that a configuration that several computers share has no path of one of them."""
INCLUDE = f"Include {OWN_CONFIG}"

_HOST = re.compile(r"\w[\w.+-]{0,199}", re.ASCII)
_ANY_ID = "????????-????-????-????-????????????"
_MAIN = ("-P", "-m", "jetbridge.cli.main")
_OPTION_VARIABLES = {"--url": "JETBRIDGE_URL", "--state-dir": "JETBRIDGE_STATE_DIR", "--user": "JETBRIDGE_USER"}
_SPECIAL_IN_CMD = "%&|<>^"


@dataclass(frozen=True)
class Invocation:
    """How ssh starts this client, with the options and variables that select the service."""

    python: str
    options: Mapping[str, str]
    variables: Mapping[str, str]
    on_windows: bool

    def proxy_command(self) -> str:
        """Return the value of ProxyCommand, without the host and the port."""
        if not self.on_windows:
            return shlex.join(self._words("forward", "--stdio")).replace("%", "%%")
        if self.variables:  # Windows' ssh starts no shell for a proxy
            return f"cmd.exe /d /c {self._for_cmd()} forward --stdio --"
        return subprocess.list2cmdline([*self._words("forward", "--stdio"), "--"]).replace("%", "%%")

    def look_up_command(self) -> str:
        """Return the command for ``Match exec``, without the host. It stands in double quotes, which have no escape."""
        if self.on_windows:
            return f"{self._for_cmd()} ssh --look-up --"
        self._refuse("\"'\\")
        return shlex.join([*self._words("ssh", "--look-up"), "--"]).replace("%", "%%")

    def _words(self, command: str, flag: str) -> list[str]:
        options = [word for option in self.options.items() for word in option]
        words = [self.python, *_MAIN, command, *options, flag]
        if not self.variables:
            return words
        return ["env", *(f"{name}={value}" for name, value in self.variables.items()), *words]

    def _for_cmd(self) -> str:
        """Start the client without quotes: ``set`` and ``cd`` take the rest of their command, with its spaces."""
        self._refuse(f'"{_SPECIAL_IN_CMD}')
        variables = {**self.variables, **{_OPTION_VARIABLES[name]: value for name, value in self.options.items()}}
        python = PureWindowsPath(self.python)
        steps = [f"set {name}={value}" for name, value in variables.items()]
        steps += [f"cd /d {python.parent}", f".\\{python.name} {' '.join(_MAIN)}"]
        return "&& ".join(steps)

    def _refuse(self, characters: str) -> None:
        for field, value in {"the client's path": self.python, **self.options, **self.variables}.items():
            if not value.isprintable() or set(value) & set(characters):
                raise CliError(
                    f"OpenSSH's configuration cannot hold {field} {value!r}. Use one without control characters and"
                    f" without {' '.join(characters)}",
                    USAGE,
                )


def look_up_lines(client: Invocation) -> str:
    host, unsafe = _host_argument(client)
    # `jetbridge ssh` connects to an ID. It has done the look-up, perhaps at another service.
    patterns = ",".join([f"*{SUFFIX}", f"!{_ANY_ID}{SUFFIX}", *unsafe])
    # `host` does not match if HostName is set. The look-up uses that to read the configuration without starting itself.
    return (
        f'Match host *{SUFFIX} originalhost "{patterns}" exec "{client.look_up_command()} {host}"\n'
        f"    Include {SERVERS}/*.conf\n"
    )


def proxy_lines(client: Invocation) -> str:
    host, unsafe = _host_argument(client)
    command = client.proxy_command()
    # ssh checks this line's quotes by its own rules, and a line that it refuses would break every host.
    unquoted = re.sub(r"""\\.|"(\\.|[^"\\])*"|'(\\.|[^'\\])*'""", "", command)
    if not command.isprintable() or set(unquoted) & {"'", '"'}:
        raise CliError(
            f"OpenSSH's configuration cannot hold the command {command!r}. Use names and paths without control"
            " characters, quotes or a final backslash",
            USAGE,
        )
    exceptions = " ".join(f'"{pattern}"' for pattern in unsafe)
    return f"Host *{SUFFIX} {exceptions}\n    ProxyCommand {command} {host} %p\n"


def _host_argument(client: Invocation) -> tuple[str, list[str]]:
    """Return how a command gets the host name, and patterns that exclude the names that its shell would interpret.

    A host name can come from a stranger, as in a Git submodule's address.
    """
    if client.on_windows:
        return "%n", [f"!*{character}*" for character in _SPECIAL_IN_CMD]
    return "'%n'", ["!*'*"]


def require_host_name(name: str) -> None:
    if not _HOST.fullmatch(name):
        raise CliError(
            f"{name!r} cannot be a host name for OpenSSH. Rename the server with letters, digits and hyphens, or write"
            f" LOGIN@ID{SUFFIX}",
            USAGE,
        )


def server_lines(
    name: str, uuid: str, login: str | None, identities: Sequence[PurePath], host_key_options: Sequence[str]
) -> str:
    """Return one server's settings. Colleagues, images and guests choose these names, so each is checked."""
    require_host_name(name)
    require_host_name(uuid)
    # The host key is stored under the server's ID, because names are reused.
    lines = [f"HostKeyAlias {uuid}{SUFFIX}", *host_key_options]
    if login:
        if not plain_name(login):
            raise CliError(f"the login name {login!r} of server {name} is invalid. Write LOGIN@{name}{SUFFIX}")
        lines.append(f"User {login}")
    lines += map(identity_option, identities)
    return f"Host {name}{SUFFIX}\n" + "".join(f"    {line}\n" for line in lines)


def identity_option(identity: PurePath) -> str:
    path = identity.as_posix().replace("%", "%%")
    if not path.isprintable() or re.search(r'["\\]|\$\{', path):
        raise CliError(f"OpenSSH's configuration cannot name the key {str(identity)!r}. Rename the file")
    return f'IdentityFile "{path}"'


def with_include(config: bytes) -> bytes:
    """Return the user's configuration with ours included first, since ssh takes the first value of each setting."""
    text = config.removeprefix(codecs.BOM_UTF8)
    for line in text.splitlines():
        if line.split()[:2] == INCLUDE.encode().split():
            return config
        if re.match(rb"\s*(host|match)\b", line, re.IGNORECASE):
            break  # a later Include applies only to the hosts of its section
    mark = config.removesuffix(text)
    line_end = b"\r\n" if b"\r\n" in text else b"\n"
    return mark + INCLUDE.encode() + line_end + text
