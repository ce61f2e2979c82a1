"""Checks at start that Keystone accepts the configured service users."""

from __future__ import annotations

from collections.abc import Iterator

from keystoneauth1 import exceptions, session

from jetbridge.config.sessions import keystone_password, verify
from jetbridge.config.settings import Settings
from jetbridge.identity.keystone import CREDENTIALS, GROUP

SECTIONS = (GROUP, "glance", "neutron", "placement", "cyborg")
TIMEOUT_SECONDS = 10


def login_problems(settings: Settings) -> Iterator[str]:
    """Log in once as each service user. A problem is not fatal, because Keystone may start or change later."""
    by_user: dict[tuple[str, ...], list[str]] = {}
    for section in SECTIONS:
        credentials = tuple(getattr(settings, f"{section}_{name}") for name in CREDENTIALS)
        if all(credentials):
            by_user.setdefault(credentials, []).append(section)
    for (url, user, _, project, *_), sections in by_user.items():
        subject = f"user {user} of {', '.join(f'[{section}]' for section in sections)}"
        connection = session.Session(verify=verify(settings, sections[0]), timeout=TIMEOUT_SECONDS)
        try:
            access = keystone_password(settings, sections[0]).get_access(connection)
        except exceptions.Unauthorized:
            yield f"Keystone rejected {subject}. Check its password, and its roles in project {project}"
        except exceptions.ClientException as error:
            yield f"could not log in to Keystone at {url} as {subject}: {error}"
        else:
            if "service" not in (access.role_names or ()):
                yield f"{subject} lacks the role service. Run `openstack role add --user {user} --project {project} service`"
