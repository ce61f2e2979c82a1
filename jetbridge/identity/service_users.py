"""Checks at start that Keystone accepts the configured service users."""

from __future__ import annotations

from collections.abc import Iterator

from keystoneauth1 import exceptions, session

from jetbridge.config.service_options import ServiceConnection
from jetbridge.config.sessions import keystone_password
from jetbridge.config.settings import Settings

TIMEOUT_SECONDS = 10


def login_problems(settings: Settings) -> Iterator[str]:
    """Log in once as each service user. A problem is not fatal, because Keystone may start or change later."""
    by_user: dict[tuple[str, ...], list[ServiceConnection]] = {}
    for service in (
        settings.keystone_authtoken,
        settings.glance,
        settings.neutron,
        settings.placement,
        settings.cyborg,
    ):
        if all(service.credentials.values()):
            by_user.setdefault(tuple(service.credentials.values()), []).append(service)
    for services in by_user.values():
        first = services[0]
        url, user, project = first.auth_url, first.username, first.project_name
        subject = f"user {user} of {', '.join(f'[{service.section}]' for service in services)}"
        connection = session.Session(verify=first.verify, timeout=TIMEOUT_SECONDS)
        try:
            access = keystone_password(first).get_access(connection)
        except exceptions.Unauthorized:
            yield f"Keystone rejected {subject}. Check its password, and its roles in project {project}"
        except exceptions.ClientException as error:
            yield f"could not log in to Keystone at {url} as {subject}: {error}"
        else:
            if "service" not in (access.role_names or ()):
                yield f"{subject} lacks the role service. Run `openstack role add --user {user} --project {project} service`"
