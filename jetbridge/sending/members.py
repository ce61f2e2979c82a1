"""Decides who may get a notice, by the roles that the user has now."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from jetbridge.db import choices
from jetbridge.db.engine import Database
from jetbridge.identity.authenticator import Authenticator
from jetbridge.model.context import RequestContext
from jetbridge.model.notice import Notice
from jetbridge.model.server_changes import with_names
from jetbridge.model.user import USER
from jetbridge.policy.engine import allowed


class Members:
    def __init__(self, authenticator: Authenticator) -> None:
        self._authenticator = authenticator

    def names(self) -> dict[str, str]:
        """Return the users' names by id, also of those who have left. Keystone's users are not among them."""
        former = {each.id: each.name for each in self._authenticator.former_names().values() if each.kind == USER}
        return former | {each.user_id: each.user_name for each in self._authenticator.principals()}

    def known_admins(self) -> set[str]:
        """Return the ids of the admins, apart from Keystone's."""
        users = self._authenticator.with_access()
        contexts = (self._context(each.user_id, each.project_id, each.roles) for each in users)
        return {context.user for context in contexts if gets_faults(context)}

    def recipients(self, notices: Sequence[Notice]) -> dict[int, set[str]]:
        """Return who gets each notice of a project, by its id. It may ask Keystone."""
        projects = {each.project_id for each in notices if each.project_id}
        members = {project: self._authenticator.member_ids(project, max_age=0) for project in projects}
        return {each.id: each.recipients(members[each.project_id]) for each in notices if each.project_id}

    def named(self, database: Database, notices: Sequence[Notice]) -> list[Notice]:
        """Name the people who caused these notices, as far as their projects may know them."""
        with database.read() as conn:
            shows_names = choices.shows_names(conn)
        return with_names(notices, self._authenticator.user_name, across_projects=shows_names)

    def readable(self, user_id: str, notices: Sequence[Notice]) -> list[Notice]:
        """Return the notices that this user may read. Raises ``ServiceUnavailable`` if Keystone does not say."""
        contexts = [self._context(user_id, project, roles) for project, roles in self._roles(user_id).items()]
        return [notice for notice in notices if any(_may_read(context, notice) for context in contexts)]

    def _roles(self, user_id: str) -> Mapping[str, frozenset[str]]:
        if keystone := self._authenticator.keystone:
            return keystone.roles_by_project(user_id)
        return {each.project_id: each.roles for each in self._authenticator.with_access() if each.user_id == user_id}

    def _context(self, user_id: str, project_id: str, roles: frozenset[str]) -> RequestContext:
        return RequestContext(user_id, project_id, roles, "", self._authenticator.policy())


def gets_faults(context: RequestContext) -> bool:
    return allowed(context, "jetbridge:notices:faults")


def _may_read(context: RequestContext, notice: Notice) -> bool:
    if notice.project_id is None:
        return gets_faults(context)
    return context.sees(notice.project_id) and allowed(context, "jetbridge:notices:list", notice.project_id)
