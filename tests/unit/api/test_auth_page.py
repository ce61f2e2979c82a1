"""The example password file in docs/how-to/authentication.md is valid, and accepts the page's credentials."""

from __future__ import annotations

import re
from pathlib import Path

import yaml

from jetbridge.identity.authenticator import Authenticator
from jetbridge.identity.users import read_password_file

PAGE = (Path(__file__).parents[3] / "docs" / "how-to/authentication.md").read_text()


def block(language: str) -> str:
    found = re.search(rf"```{language}\n(.*?)```", PAGE, re.DOTALL)
    assert found is not None
    return found[1]


def test_the_documented_cloud_logs_in_with_the_documented_password_file(tmp_path: Path) -> None:
    path = tmp_path / "users"
    path.write_text(block("text"))
    users = read_password_file(path)
    assert {name: (entry.principal.project_name, min(entry.principal.roles)) for name, entry in users.items()} == {
        "alice": ("ops", "admin"),
        "bob": ("research", "member"),
    }
    auth = yaml.safe_load(block("yaml"))["clouds"]["jetbridge"]["auth"]
    alice = Authenticator(users).check_password(auth["username"], auth["password"])
    assert alice.project_name == auth["project_name"]
