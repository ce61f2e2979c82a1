"""The guest's script for a new login, run by a shell in a folder that stands for the guest's root."""

import pytest

from jetbridge.model.guests.login_offer import describe, next_offer
from tests.unit.virt.login_guest import DISABLED, NEW, OLD, OTHER, Guest, new, old, other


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
    result = guest.result(next_offer("req-1", None, recorded, key=NEW, replace_keys=replace_keys))
    assert result.state == "applied"
    assert result.unknown_keys == unknown
    assert ("still has 1 other key" in describe(result, "id")) == bool(unknown)


def test_the_accounts_are_named_at_every_boot(guest):
    guest.give(root=DISABLED, debian=old, ana=old, bo=other)
    offer = next_offer("req-1", None, OLD, key=NEW, replace_keys=True)
    for _ in range(2):
        assert "accepts the new key for debian, ana." in describe(guest.result(offer), "id")


def test_a_refused_key_leaves_the_old_one_and_is_tried_again_without_the_password(guest):
    guest.give(debian=old)
    working = (guest.root / "bin/ssh").read_text()
    guest.write("bin/ssh", "#!/bin/sh\necho Permission denied\n")
    offer = next_offer("req-1", None, OLD, key=NEW, replace_keys=True, password_hash="$2b$hash")
    assert guest.result(offer).problem == "new-key-refused"
    assert guest.keys == {"debian": old + new}
    guest.write("bin/ssh", working)
    assert guest.result(offer).state == "applied"
    assert guest.keys == {"debian": new}
    assert (guest.root / "passwords").read_text() == "root:$2b$hash\n"
