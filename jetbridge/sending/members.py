"""Decides who may get a notice, by the roles that the user has now."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from jetbridge.identity.authenticator import Authenticator
from jetbridge.model.context import RequestContext
from jetbridge.model.notice import Notice
from jetbridge.policy.engine import allowed


class Members:
    def __init__(self, authenticator: Authenticator) -> None:
        self._authenticator = authenticator

    def names(self) -> dict[str, str]:
        """Return the users' names by id. Keystone's users are not among them."""
        return {each.user_id: each.user_name for each in self._authenticator.principals()}

    def known_admins(self) -> set[str]:
        """Return the ids of the admins, apart from Keystone's."""
        users = self._authenticator.principals()
        contexts = (self._context(each.user_id, each.project_id, each.roles) for each in users)
        return {context.user for context in contexts if gets_faults(context)}

    def readable(self, user_id: str, notices: Sequence[Notice]) -> list[Notice]:
        """Return the notices that this user may read. Raises ``ServiceUnavailable`` if Keystone does not say."""
        contexts = [self._context(user_id, project, roles) for project, roles in self._roles(user_id).items()]
        return [notice for notice in notices if any(_may_read(context, notice) for context in contexts)]

    def _roles(self, user_id: str) -> Mapping[str, frozenset[str]]:
        if keystone := self._authenticator.keystone:
            return keystone.roles_by_project(user_id)
        return {each.project_id: each.roles for each in self._authenticator.principals() if each.user_id == user_id}

    def _context(self, user_id: str, project_id: str, roles: frozenset[str]) -> RequestContext:
        return RequestContext(user_id, project_id, roles, "", self._authenticator.policy())


def gets_faults(context: RequestContext) -> bool:
    return allowed(context, "jetbridge:notices:faults")


def _may_read(context: RequestContext, notice: Notice) -> bool:
    if notice.project_id is None:
        return gets_faults(context)
    return context.sees(notice.project_id) and allowed(context, "jetbridge:notices:list", notice.project_id)
