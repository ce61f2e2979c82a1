"""The file in which root hands the responder the names that a host's guests may know.

Its first line is the version of the state, and its second has the ports by address, in JSON.
"""

from __future__ import annotations

import json
import os
from collections import defaultdict
from contextlib import suppress
from pathlib import Path

from jetbridge.model.networks.guest_names import Naming, ProjectNames
from jetbridge.model.networks.host_network import NetworkState

ORDER = "order"
"""The file beside it that has the subnet and the release of the responder that is to run."""
_FILE = "table"
_NO_NAMES = ProjectNames({})


def write(folder: Path, state: NetworkState) -> None:
    """Store the ports of the projects that have one on this host, unless the file has them."""
    heading = f"{state.version} {state.local.host}\n"
    with suppress(FileNotFoundError), (folder / _FILE).open(encoding="utf-8") as file:
        if file.readline() == heading:
            return
    members = state.directory.values()
    projects = {each.naming.project for each in members if each.naming and each.host == state.local.host}
    ports = {
        address: vars(member.naming)
        for address, member in state.directory.items()
        if member.naming and member.naming.project in projects
    }
    publish(folder / _FILE, heading + json.dumps(ports))


def publish(path: Path, text: str) -> None:
    """Replace a file that the responder reads."""
    new = path.with_name("new")
    new.write_text(text, encoding="utf-8")
    new.chmod(0o644)
    new.replace(path)


class NameTable:
    """Follows the file in the current folder."""

    def __init__(self) -> None:
        self._identity: tuple[int, ...] | None = None
        self._by_address: dict[str, ProjectNames] = {}

    def known_to(self, address: str) -> ProjectNames:
        """Return the names of the project that has the address. Raises ``OSError``."""
        status = os.stat(_FILE)
        if (identity := (status.st_ino, status.st_size, status.st_mtime_ns)) != self._identity:
            self._by_address, self._identity = _read(), identity
        return self._by_address.get(address, _NO_NAMES)


def _read() -> dict[str, ProjectNames]:
    projects: dict[str, dict[str, Naming]] = defaultdict(dict)
    with open(_FILE, encoding="utf-8") as file:
        file.readline()
        for address, fields in json.load(file).items():
            projects[fields["project"]][address] = Naming(**fields)
    return {address: names for names in map(ProjectNames, projects.values()) for address in names.ports}
