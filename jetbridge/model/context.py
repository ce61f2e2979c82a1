"""The request context: the caller's identity and roles."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Protocol

from jetbridge.model.application_credential import Delegation

ADMIN_ID = "a0000000000000000000000000000001"
"""The user and project id when authentication is off. It has 32 hexadecimal digits, like a Keystone id."""


class Rules(Protocol):
    def allows(self, context: RequestContext, rule: str, project: str, user: str) -> bool: ...


@dataclass(frozen=True)
class RequestContext:
    """Passed through every layer and every message. ``user`` and ``project`` are ids."""

    user: str
    project: str
    roles: frozenset[str]
    request_id: str
    policy: Rules | None = field(default=None, compare=False, repr=False)
    """The operator's rules, set by the API. None: the defaults."""
    token: str | None = field(default=None, compare=False, repr=False)
    """The caller's Keystone token, for requests to other services on the caller's behalf."""
    delegation: Delegation | None = field(default=None, compare=False, repr=False)
    """Set by the API if the caller has logged in with an application credential."""
    key_login: str | None = field(default=None, compare=False, repr=False)
    """Set by the API if the caller has logged in with a login key. Their consoles and tunnels are tied to it."""

    @property
    def is_admin(self) -> bool:
        if self.policy is None:
            return "admin" in self.roles
        return self.policy.allows(self, "context_is_admin", self.project, self.user)

    @property
    def project_scope(self) -> str | None:
        """The project whose objects the caller can look up. None: all projects."""
        return None if self.is_admin else self.project

    def sees(self, project: str) -> bool:
        """Return whether the caller can look up the project's objects."""
        return self.project_scope in (None, project)

    def to_message(self) -> dict[str, object]:
        return {
            "user": self.user,
            "project": self.project,
            # The receiver has no policy file, so the role carries the API's decision.
            "roles": sorted(self.roles | {"admin"} if self.is_admin else self.roles - {"admin"}),
            "request_id": self.request_id,
            **({"auth_token": self.token} if self.token else {}),
        }

    @classmethod
    def from_message(cls, message: dict[str, object]) -> RequestContext:
        roles = message["roles"]
        assert isinstance(roles, list)
        return cls(
            user=str(message["user"]),
            project=str(message["project"]),
            roles=frozenset(str(role) for role in roles),
            request_id=str(message["request_id"]),
            token=str(message.get("auth_token") or "") or None,
        )
