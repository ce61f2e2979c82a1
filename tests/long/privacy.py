"""Checks every response to a member: it names no host, and nothing of another project unless the admin shows names."""

from __future__ import annotations

import re
from base64 import b64decode
from collections import Counter

import httpx

from jetbridge.model.user import stable_id
from tests.long.cloud import TeamCloud, project_of
from tests.long.fleet import ADMIN, HOSTS, MEMBERS, PROJECTS

_WORD = re.compile(r"[\w+/=-]+")
_NAMES_THE_ADMIN = re.compile(rf'"(by|user|owner|user_name)":\s*"{ADMIN}"')
"""Advice has the word too, so only fields can be told."""
_FOREIGN_SERVERS = """
SELECT display_name FROM instances WHERE project_id != :project
EXCEPT SELECT display_name FROM instances WHERE project_id = :project
"""
_PAST_USE = ("/jetbridge/v1/usage", "/jetbridge/v1/console/timeline")
"""Only these still name a server that has moved away, by the name under which it held the project's GPUs."""
_PAST_HOLDERS = "SELECT server_name FROM device_holdings WHERE project_id = :project"


class Privacy:
    def __init__(self, cloud: TeamCloud, counts: Counter[str]) -> None:
        self._cloud, self._counts = cloud, counts

    def listen(self) -> None:
        hooks = self._cloud.client.event_hooks["response"]
        if self._check not in hooks:
            hooks.append(self._check)

    def _check(self, response: httpx.Response) -> None:
        request = response.request
        scheme, _, login = request.headers.get("Authorization", "").partition(" ")
        user = b64decode(login).decode().partition(":")[0] if scheme == "Basic" else None
        if user not in MEMBERS or "json" not in response.headers.get("Content-Type", ""):
            return
        response.read()
        words, what = set(_WORD.findall(response.text)), f"{request.method} {request.url.path}: {response.text}"
        assert not words & set(HOSTS), f"{user} learns of the host {words & set(HOSTS)} from {what}"
        told = (words & self._foreign_names(user, request.url.path)) | set(_NAMES_THE_ADMIN.findall(response.text))
        assert not told or self._shows_names(), f"{user} learns of {told} from {what}"
        self._counts["responses with names across projects" if told else "responses without foreign names"] += 1

    def _foreign_names(self, user: str, path: str) -> set[str]:
        strangers = [each for each in MEMBERS if PROJECTS[each] != PROJECTS[user]]
        names = {
            name for each in strangers for name in (each, PROJECTS[each], stable_id("user", each), project_of(each))
        }
        query = f"{_FOREIGN_SERVERS} EXCEPT {_PAST_HOLDERS}" if path in _PAST_USE else _FOREIGN_SERVERS
        return names | {name for (name,) in self._cloud.sql(query, project=project_of(user))}

    def _shows_names(self) -> bool:
        return bool(self._cloud.sql("SELECT 1 FROM choices WHERE name = 'names'"))
