"""Where ``jetbridge user`` makes its changes: in this machine's password file and database, or through the API."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

from jetbridge.cli.shared.extras import has_service, require_service
from jetbridge.cli.shared.service import Service
from jetbridge.client.api import Client
from jetbridge.client.resources.users import Users

if TYPE_CHECKING:
    from jetbridge.cli.machine.local_users import LocalUsers


class RemoteUsers(Users):
    def __init__(self, client: Client) -> None:
        super().__init__(client)
        self.caller = client.user

    def projects(self) -> dict[str, str]:
        return {each["name"]: each["project"] for each in self.list()}


def connect_as_user(state_dir: Path | None) -> Client:
    url, user, password = (os.environ.get(f"JETBRIDGE_{name}") for name in ("URL", "USER", "PASSWORD"))
    return Service(url=url, state_dir=state_dir, user=user, password=password).connect()


@contextmanager
def open_users(
    file: Path | None, config_files: list[Path] | None, state_dir: Path | None
) -> Iterator[LocalUsers | RemoteUsers]:
    """Prefer this machine's installation if the caller can read it. Otherwise use the service in clouds.yaml."""
    if not (file or config_files or _has_installation(state_dir)):
        with closing(connect_as_user(state_dir)) as client:
            if (client.user and client.password) or not has_service():
                yield RemoteUsers(client)
                return
    require_service("`jetbridge user` with --file or --config-file")
    from jetbridge.cli.machine.local_users import open_local

    with open_local(file, config_files, state_dir) as users:
        yield users


def _has_installation(state_dir: Path | None) -> bool:
    if not has_service():
        return False
    from jetbridge.cli.machine.installed_users import can_read_installation

    return can_read_installation(state_dir)
