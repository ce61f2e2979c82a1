"""Resolves the project and the user that a request to one of OpenStack's quota routes names."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated

from fastapi import Depends, Request

from jetbridge.api.call import ServicesOf
from jetbridge.api.fields import Line, is_uuid
from jetbridge.api.jetbridge.names import NamesOf
from jetbridge.api.policy import READ_METHODS
from jetbridge.api.services import ApiServices
from jetbridge.api.validation import shorten
from jetbridge.errors import Invalid


def _project(project: Line, names: NamesOf, services: ServicesOf, request: Request) -> str:
    return _id_of("project", project, names.projects, services, request)


def _user(names: NamesOf, services: ServicesOf, request: Request, user_id: Line | None = None) -> str | None:
    return _id_of("user", user_id, names.users, services, request) if user_id else None


def _id_of(kind: str, key: str, names: Mapping[str, str], services: ApiServices, request: Request) -> str:
    """Return the ID for a known name. A change for an unknown name would limit nobody, and raises ``Invalid``.

    An unknown ID is allowed: its owner may be new. Without authentication, any text can be an ID.
    """
    if key in names or is_uuid(key):
        return key
    for known_id, name in names.items():
        if name == key:
            return known_id
    is_change = request.method not in READ_METHODS
    is_id = services.settings.auth_strategy == "none" or (
        kind == "user" and services.settings.auth_strategy == "keystone"
    )
    if is_change and not is_id:  # Keystone's users can have the IDs of an LDAP server
        raise Invalid(f"There is no {kind} {shorten(key)}. Give its ID, which `openstack {kind} list` shows.")
    return key


ProjectId = Annotated[str, Depends(_project)]
UserId = Annotated[str | None, Depends(_user)]
