"""The password file.

It has one user per line, ``user:bcrypt:project:roles``, with commas between the roles. Blank lines and lines that
begin with ``#`` are skipped.
"""

from __future__ import annotations

import difflib
import logging
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path

import bcrypt

from jetbridge.errors import Invalid, InvalidConfiguration
from jetbridge.files.textfile import NotText, read_text
from jetbridge.model.admittance import End
from jetbridge.model.application_credential import Delegation
from jetbridge.model.context import ADMIN_ID, RequestContext
from jetbridge.model.user import MIN_PASSWORD_CHARACTERS, stable_id

logger = logging.getLogger(__name__)

BCRYPT_COST = 10
MAX_PASSWORD_BYTES = 72
"""bcrypt ignores further bytes."""
ALL_ROLES = ("admin", "member", "reader", "service")
_IMPLIED = {"admin": ("member", "reader"), "member": ("reader",)}
_BCRYPT = re.compile(r"\$2[abxy]\$(0[4-9]|[12]\d|3[01])\$[./A-Za-z0-9]{53}")
_ROLE = re.compile(r"[a-z][a-z0-9_-]*")


@dataclass(frozen=True)
class Principal:
    """A user in a project, by ids and names."""

    user_id: str
    user_name: str
    project_id: str
    project_name: str
    roles: frozenset[str]
    login: str = field(default="", compare=False, repr=False)
    """Changes when the user's access ends. Empty unless the users are in the database."""
    expires: float = field(default=0.0, compare=False, repr=False)
    """When a Keystone token expires, as a Unix time."""
    delegation: Delegation | None = field(default=None, compare=False, repr=False)
    has_key: bool = field(default=False, compare=False, repr=False)
    """Whether the caller has logged in with a login key."""
    end: End | None = field(default=None, compare=False, repr=False)
    """When the user's account stops working."""

    def context(self, request_id: str) -> RequestContext:
        key_login = self.login if self.has_key else None
        return RequestContext(
            self.user_id, self.project_id, self.roles, request_id, delegation=self.delegation, key_login=key_login
        )


ADMIN = Principal(ADMIN_ID, "admin", ADMIN_ID, "admin", frozenset(ALL_ROLES))
ANONYMOUS = Principal("", "", "", "", frozenset())
"""The anonymous caller of routes that need no authentication, such as the version documents."""


@dataclass(frozen=True)
class PasswordEntry:
    principal: Principal
    bcrypt_hash: bytes

    @property
    def line(self) -> str:
        """The entry as a line of a password file."""
        principal = self.principal
        return ":".join(
            [principal.user_name, self.bcrypt_hash.decode(), principal.project_name, ",".join(sorted(principal.roles))]
        )


def read_password_file(path: Path) -> Mapping[str, PasswordEntry]:
    """Return the users by name. Raises ``InvalidConfiguration`` with the file and line."""
    try:
        lines = read_text(path).split("\n")
    except (OSError, NotText) as error:
        raise InvalidConfiguration(reason=f"[api]http_basic_auth_user_file={path}: {error}") from None
    entries: dict[str, PasswordEntry] = {}
    line_of: dict[str, int] = {}
    for number, line in enumerate(lines, start=1):
        if not line.strip() or line.lstrip().startswith("#"):
            continue
        try:
            entry = parse_user(line.strip())
            name = entry.principal.user_name
            if name in entries:
                raise ValueError(f"the user {name!r} is defined on line {line_of[name]} already")
        except ValueError as error:
            raise InvalidConfiguration(
                reason=f"{path} line {number}: {error}. Write user:bcrypt:project:roles"
            ) from None
        entries[name], line_of[name] = entry, number
    if not entries:
        raise InvalidConfiguration(reason=f"{path} names no user. Write user:bcrypt:project:roles, one per line")
    return entries


def parse_user(line: str) -> PasswordEntry:
    """Parse a line of a password file. Raises ``ValueError``."""
    fields = line.split(":")
    if len(fields) != 4:
        raise ValueError(f"{len(fields)} fields instead of 4")
    user, password, project, roles_text = (part.strip() for part in fields)
    if not user or not project:
        raise ValueError("user and project must not be empty")
    if not _BCRYPT.fullmatch(password):
        raise ValueError(
            f"the second field of user {user!r} is not a bcrypt hash (make one with htpasswd -nBC 10 {user})"
        )
    roles = {role.strip() for role in roles_text.split(",") if role.strip()}
    if not roles:
        raise ValueError(f"user {user!r} has no role (admin, member, reader or service)")
    _check_roles(user, roles)
    principal = Principal(stable_id("user", user), user, stable_id("project", project), project, with_implied(roles))
    return PasswordEntry(principal, password.encode())


def with_implied(roles: Iterable[str]) -> frozenset[str]:
    return frozenset(each for role in roles for each in (role, *_IMPLIED.get(role, ())))


def _check_roles(user: str, roles: set[str]) -> None:
    """Report misspelt roles. Other names are allowed, because a policy file can use them. Raises ``ValueError``."""
    for role in sorted(roles.difference(ALL_ROLES)):
        near = difflib.get_close_matches(role.lower(), ALL_ROLES, n=1, cutoff=0.8)
        if not _ROLE.fullmatch(role) or (near and roles.isdisjoint(ALL_ROLES)):
            raise ValueError(f"{role!r} is not a role" + (f" (did you mean {near[0]}?)" if near else ""))
        if near:
            logger.warning("Password file: user %r has the unknown role %r; did you mean %s?", user, role, near[0])


def require_long_enough(password: str | None) -> None:
    """Raise ``Invalid`` for a short new password. An existing line of a password file may have any password."""
    if password is not None and len(password) < MIN_PASSWORD_CHARACTERS:
        raise Invalid(f"The new password is too short. Use at least {MIN_PASSWORD_CHARACTERS} characters.")


def hash_password(password: str) -> str:
    """Raises ``Invalid`` for a password that could not be used to log in."""
    if not password.isprintable() or not 0 < len(password.encode()) <= MAX_PASSWORD_BYTES:
        raise Invalid(f"A password must be printable text of 1 to {MAX_PASSWORD_BYTES} bytes.")
    return bcrypt.hashpw(password.encode(), bcrypt.gensalt(BCRYPT_COST)).decode()


def user_line(name: str, password: str, project: str, roles: Iterable[str]) -> str:
    """Return a line for the password file. Raises ``Invalid``."""
    return hashed_line(name, hash_password(password), project, roles)


def hashed_line(name: str, password_hash: str, project: str, roles: Iterable[str]) -> str:
    for what, value in (("user", name), ("project", project), ("role", joined := ",".join(roles))):
        if not value.isprintable() or value != value.strip() or ":" in value or value.startswith("#"):
            raise Invalid(
                f"Invalid {what} name {value!r}: remove colons, outer spaces, control characters and a leading #."
            )
    line = f"{name}:{password_hash}:{project}:{joined}"
    try:
        parse_user(line)
    except ValueError as error:
        raise Invalid(f"Invalid user: {error}.") from None
    return line
