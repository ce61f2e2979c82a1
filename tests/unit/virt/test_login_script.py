"""The guest's script for a new login, run by a shell in a folder that stands for the guest's root."""

import os
import subprocess
from dataclasses import replace
from datetime import datetime

import pytest

from jetbridge.api.compute.keypairs import generate
from jetbridge.model.login_offer import after_reading, describe, next_offer
from jetbridge.virt.login_script import login_script

OLD, NEW, OTHER = ({"name": "k", "public_key": f"{generate()[1]} it's $(odd)"} for _ in range(3))
old, new, other = (f"{key['public_key']}\n" for key in (OLD, NEW, OTHER))
DISABLED = f'command="echo Log in as debian" {old}'


class Guest:
    def __init__(self, root):
        self.root = root
        homes = {"root": "/root", "debian": "/home/debian", "ana": "/home/ana", "bo": "/home/bo"}
        self.write("etc/passwd", "".join(f"{n}:x:{os.getuid()}:{os.getgid()}::{h}:/bin/sh\n" for n, h in homes.items()))
        self.write("etc/cloud/cloud.cfg", "system_info:\n  default_user:\n    name: 'debian'\n  name: other\n")
        self.write("var/lib/cloud/instance/sem/config_scripts_user", "")
        self.write("dev/ttyS0", "")
        self.write("bin/chpasswd", f"#!/bin/sh\ncat >>{root}/passwords\n").chmod(0o755)
        for home in homes.values():
            (root / home[1:]).mkdir(parents=True)

    def write(self, name, text):
        (path := self.root / name).parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def give(self, **keys):
        for user, text in keys.items():
            self.write(f"{'root' if user == 'root' else f'home/{user}'}/.ssh/authorized_keys", text)

    @property
    def keys(self):
        return {path.parts[-3]: path.read_text() for path in self.root.glob("**/.ssh/authorized_keys")}

    def run(self, script):
        self.write("dev/ttyS0", "")
        subprocess.run(["sh", script], env={"PATH": f"{self.root}/bin:/usr/bin:/bin"}, check=True, capture_output=True)
        return (self.root / "dev/ttyS0").read_text().strip().rpartition(" ")[2]

    def boot(self, offer, admin=""):
        return self.run(self.write("login.sh", login_script(offer, admin, str(self.root)).decode()))


@pytest.fixture
def guest(tmp_path):
    return Guest(tmp_path)


def test_a_key_replaces_the_old_one_wherever_that_was_and_leaves_other_keys(guest):
    guest.give(root=DISABLED, debian=other + old.strip(), ana=old, bo=other)
    assert guest.boot(next_offer("req-1", None, OLD, key=NEW, replace_keys=True)) == "applied"
    assert guest.keys == {"root": "", "debian": other + new, "ana": new, "bo": other}


def test_an_offer_is_applied_once_and_confirmed_at_every_boot(guest):
    guest.give(debian=old.strip())
    offer = next_offer("req-1", None, OLD, key=NEW, password_hash="$2b$hash")
    assert (guest.boot(offer), guest.keys) == ("applied", {"debian": old + new})
    guest.give(debian=other)
    assert (guest.boot(offer), guest.keys) == ("applied", {"debian": other})
    assert (guest.root / "passwords").read_text() == "root:$2b$hash\n"


def test_a_replacement_also_removes_keys_that_were_added_or_only_offered_since(guest):
    guest.give(debian=old + other)
    offer = next_offer("req-2", next_offer("req-1", None, OLD, key=OTHER), OLD, key=NEW, replace_keys=True)
    assert (guest.boot(offer), guest.keys) == ("applied", {"debian": new})


@pytest.mark.parametrize(("admin", "default", "account"), [("bo", "debian", "bo"), ("", "gone", "root")])
def test_without_an_old_key_the_images_account_or_root_gets_it(guest, admin, default, account):
    guest.write("etc/cloud/cloud.cfg.d/90.cfg", f"system_info:\n default_user:\n  name: {default}\n")
    assert (guest.boot(next_offer("req-1", None, None, key=NEW), admin), guest.keys) == ("applied", {account: new})


def test_at_the_first_boot_it_waits_for_cloud_init_to_create_the_accounts(guest):
    (guest.root / "var/lib/cloud/instance/sem/config_scripts_user").unlink()
    assert (guest.boot(next_offer("req-1", None, None, key=NEW)), guest.keys) == ("", {})
    (late,) = guest.root.glob("var/lib/cloud/instance/scripts/*")
    assert (guest.run(late), guest.keys, late.exists()) == ("applied", {"debian": new}, False)


def test_a_link_in_place_of_the_keys_is_not_followed(guest):
    (guest.root / "home/debian/.ssh").symlink_to(guest.root / "etc")
    assert guest.boot(next_offer("req-1", None, None, key=NEW)) == "failed"
    assert (list(guest.root.glob("etc/authorized*")), guest.keys) == ([], {})


@pytest.mark.parametrize(("recorded", "replace_keys", "unknown"), [(OLD, True, 0), (OLD, False, 0), (None, True, 1)])
def test_a_key_without_a_record_as_after_a_restore_is_reported_to_remain(guest, recorded, replace_keys, unknown):
    guest.give(root=DISABLED, debian=f"# {other}{old}")
    now = datetime(2027, 1, 1)
    offer = replace(next_offer("req-1", None, recorded, key=NEW, replace_keys=replace_keys), delivered_at=now)
    assert guest.boot(offer) == "applied"
    result = after_reading(offer, (guest.root / "dev/ttyS0").read_bytes(), is_running=True, now=now)
    assert (result.unknown_keys, "still has 1 other key" in describe(result, "id")) == (unknown, bool(unknown))
