"""A new key is called applied only if the real OpenSSH server accepts it, and refuses the old one."""

import os
import shutil
import subprocess

import pytest

from jetbridge.model.guests.login_offer import describe, next_offer
from tests.unit.virt.login_guest import NEW, OLD, Guest, new, old, other

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(os.getuid() != 0 or not shutil.which("/usr/sbin/sshd"), reason="needs root and sshd"),
]

SSHD = """#!/bin/sh
exec unshare --mount sh -ec '
for path in etc/passwd etc/ssh home run root; do mount --bind {root}/$path /$path; done
exec /usr/sbin/sshd "$@"' sshd "$@"
"""
"""Runs sshd with the guest's accounts and files."""
REPLACE = next_offer("req-1", None, OLD, key=NEW, replace_keys=True)


@pytest.fixture
def guest(tmp_path):
    guest = Guest(tmp_path)
    (tmp_path / "bin/ssh").unlink()
    guest.write("bin/sshd", SSHD.format(root=tmp_path))
    accounts = {"root": (0, "/root"), "debian": (1000, "/home/debian"), "sshd": (101, "/run/sshd")}
    guest.write("etc/passwd", "".join(f"{n}:*:{i}:{i}::{home}:/bin/sh\n" for n, (i, home) in accounts.items()))
    os.chown(tmp_path / "home/debian", 1000, 1000)
    configure(guest, "")
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", tmp_path / "etc/ssh/key"], check=True)
    return guest


def configure(guest, text):
    guest.write("etc/ssh/sshd_config", f"HostKey /etc/ssh/key\n{text}\n")


@pytest.mark.parametrize(
    ("setting", "file"),
    [
        ("", "home/debian/.ssh/authorized_keys"),
        ("", "home/debian/.ssh/authorized_keys2"),
        ("AuthorizedKeysFile /etc/ssh/logins/%u", "etc/ssh/logins/debian"),
        ("Match User debian\nAuthorizedKeysFile %h/keys/%U", "home/debian/keys/1000"),
        ("AuthorizedKeysFile /etc/ssh/shared\nAllowUsers debian", "etc/ssh/shared"),
    ],
)
def test_the_key_is_replaced_in_the_file_that_sshd_reads(guest, setting, file):
    configure(guest, setting)
    keys = guest.write(file, other + old)
    result = guest.result(REPLACE)
    assert result.state == "applied"
    assert result.accounts == ("debian",)
    assert result.unknown_keys == 1
    assert keys.read_text() == other + new


def test_a_first_key_goes_to_a_new_file_outside_the_home_folder(guest):
    configure(guest, "AuthorizedKeysFile /etc/ssh/logins/%u")
    assert guest.result(next_offer("req-1", None, None, key=NEW)).accounts == ("debian",)


@pytest.mark.parametrize(
    "setting",
    [
        "PubkeyAuthentication no",
        "AuthorizedKeysFile none",
        "AuthorizedKeysFile /etc/ssh/shared",
        "AllowUsers ana",
        "PubkeyAcceptedAlgorithms ecdsa-sha2-nistp521",
    ],
)
def test_a_key_that_sshd_would_not_use_is_not_called_applied(guest, setting):
    configure(guest, setting)
    guest.give(debian=old)
    result = guest.result(REPLACE)
    assert result.state == "not_taken"
    assert "sshd does not accept the new key" in describe(result, "id")
    assert old in guest.keys["debian"]


def test_a_home_folder_that_others_can_write_to_makes_sshd_refuse_the_key(guest):
    (guest.root / "home/debian").chmod(0o777)
    assert guest.result(REPLACE).problem == "new-key-refused"


def test_root_is_not_named_if_it_may_not_log_in(guest):
    configure(guest, "PermitRootLogin no")
    guest.give(root=old, debian=old)
    assert guest.result(REPLACE).accounts == ("debian",)


def test_an_old_key_that_a_program_still_gives_to_sshd_is_reported(guest):
    configure(guest, "AuthorizedKeysCommand /usr/bin/cat /etc/ssh/directory\nAuthorizedKeysCommandUser root")
    guest.write("etc/ssh/directory", old)
    result = guest.result(REPLACE)
    assert result.state == "not_taken"
    assert result.problem == "old-key-accepted"
