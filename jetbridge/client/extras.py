"""What the small client requires. It has the files of the whole package, and only these of its dependencies.

import-linter keeps the service's libraries out of ``cli/member/``, ``cli/admin/`` and ``cli/shared/``.
"""

from __future__ import annotations

import shlex
import sys
from collections.abc import Iterable
from importlib.util import find_spec

from jetbridge.client.errors import USAGE, ClientError

REQUIREMENTS = (
    "pathspec>=1.1",
    "pydantic>=2.12",
    "PyYAML>=6",
    "requests>=2.31",
    "rich>=13",
    "typer>=0.37,<0.38",
    "typing-extensions>=4.12",
    "urllib3>=2.8.1",
    'uvloop>=0.20; sys_platform != "win32"',
    "webencodings>=0.6",
    "websockets>=15",
    "xxhash>=3",
)

EXTRA = "openstack"
EXTRA_REQUIREMENTS = {
    "keystoneauth1": "keystoneauth1>=5.6",
    "lxml": "lxml>=5",
    "openstack": "openstacksdk>=4",
    "oslo_utils": "oslo.utils>=8",
    "zstandard": "zstandard>=0.23",
}
"""By the name under which each is imported."""


def require_openstack(what: str) -> None:
    """Raise ``ClientError`` if the extra is not installed."""
    if not all(map(find_spec, EXTRA_REQUIREMENTS)):
        # `pip install jetbridge[openstack]` could fetch a stranger's package of that name from a public index.
        command = pip_install(EXTRA_REQUIREMENTS.values())
        raise ClientError(f"{what} needs the client's extra {EXTRA!r}. Install its libraries with:\n  {command}", USAGE)


def pip_install(requirements: Iterable[str]) -> str:
    """Return the command that adds packages to this environment, for a POSIX shell or for PowerShell."""
    python = shlex.quote(sys.executable)
    if sys.platform == "win32":
        python = "& '{}'".format(sys.executable.replace("'", "''"))
    return f"{python} -m pip install --prefer-binary {shlex.join(requirements)}"
