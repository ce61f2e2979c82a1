"""Translate between the ids and the names of projects and users."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Annotated

from fastapi import Depends

from jetbridge.api.call import Call
from jetbridge.api.fields import is_uuid
from jetbridge.api.identity.routes import AuthenticatorOf, PrincipalOf
from jetbridge.errors import NotFound
from jetbridge.reasons import some


@dataclass(frozen=True)
class Names:
    """Names by id, for the caller and the users of the password file. Any other id is its own name."""

    projects: Mapping[str, str]
    users: Mapping[str, str]

    def project_id(self, call: Call, key: str) -> str:
        """Resolve a name or id, and check the route's rule against it. Raises ``Forbidden`` and ``NotFound``."""
        by_name = {name: project for project, name in self.projects.items()}
        project = key if key in self.projects else by_name.get(key, key)
        call.require_owner(project, call.context.user)
        if project not in self.projects and not is_uuid(project):
            others = "from `openstack project list`" if call.context.token else f"or one of: {some(by_name, 10)}"
            raise NotFound(f"Project {key!r} could not be found. Use a project id, {others}.")
        return project


def _names(authenticator: AuthenticatorOf, caller: PrincipalOf) -> Names:
    known = (*authenticator.principals(), caller)
    return Names({one.project_id: one.project_name for one in known}, {one.user_id: one.user_name for one in known})


NamesOf = Annotated[Names, Depends(_names)]
