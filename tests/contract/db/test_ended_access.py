"""The record of ended access, on each database."""

from jetbridge.db import users as rows
from jetbridge.identity.directory import UserDirectory
from jetbridge.identity.overrides import NO_PASSWORD
from jetbridge.identity.users import parse_user


def test_each_ended_password_names_the_current_one_until_its_user_is_removed(database):
    def replacements():
        with database.read() as conn:
            return [each.replacement for each in rows.read_ended(conn).values()]

    lines = {name: parse_user(f"{name}:{NO_PASSWORD[:-1]}{name}:lab:admin") for name in "ab"}
    directory = UserDirectory(lambda: lines, database)
    for password in ("second", "third"):
        account = directory.update("a", password=password)
    assert replacements() == [account.entry.bcrypt_hash.decode()] * 2
    directory.remove("a")
    assert (replacements(), list(directory.entries())) == ([None] * 3, ["b"])
