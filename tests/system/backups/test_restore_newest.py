"""``restore --all`` returns what was saved after the night, says what it cannot, and needs only disk space for that."""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from jetbridge.cli.shared.failures import UNREACHABLE, USAGE
from jetbridge.cli.shared.times import local_time
from jetbridge.virt.simulated.disks import read_data
from tests.system.support import drives
from tests.system.support.backups import HOSTS, Nightly
from tests.system.support.backups import nightly as nightly
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.firmware import add_image, boot, firmware
from tests.system.support.moves import KINDS, Guest, check_audit, every_kind, flavor, force_down, new_port, prepare
from tests.system.support.teams import VISION, with_users
from tests.system.support.volumes import GPU, Volume, new
from tests.system.support.volumes import boot as boot_with_volumes

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow, pytest.mark.direct_hosts("stops the hosts with the service")]


@pytest.fixture
def every_device(tmp_path, capsys):
    with running(tmp_path, every_kind(), with_users(tmp_path)) as cloud:
        nightly = Nightly(cloud, capsys)
        prepare(cloud)
        yield nightly


def one_of_each_kind(cloud):
    """``pci`` is in Placement."""
    return {kind: Guest.boot(cloud, specs, kind if "port" in kind else None) for kind, specs in KINDS.items()}


def without_devices():
    hosts = every_kind()
    return {**hosts, "hosts": [host(each["name"], [], uefi=False) for each in hosts["hosts"]]}


def add_devices(cloud):
    cloud.reload(every_kind())
    for name in ("h1", "h2"):
        cloud.update_resources(name)  # reports them to Placement now


def disk_of(guest):
    """Return a stopped server's root disk, also if its host could not define the guest."""
    [(name, folder)] = guest.cloud.sql("SELECT host, folder FROM instances WHERE uuid = :uuid", uuid=guest.id)
    return guest.cloud.state / "sim" / name / "guests" / folder / "disk"


def lose_host(nightly, name, remaining):
    nightly.cloud.stop()
    shutil.rmtree(nightly.cloud.state / "sim" / name)
    nightly.cloud.write_fleet(remaining)
    nightly.start()
    force_down(nightly.cloud, name)


@pytest.mark.parametrize("lacks_devices", [False, True])
def test_servers_of_every_device_kind_return_as_they_were_saved_alone(every_device, lacks_devices):
    nightly, cloud = every_device, every_device.cloud
    guests, uefi = one_of_each_kind(cloud), boot(cloud, add_image(cloud, hw_firmware_type="uefi"), {})
    uefi.write("uefi")
    shelved = [guest for kind, guest in guests.items() if kind != "accelerator-port"]  # that cannot be shelved
    for guest in shelved:
        guest.do("shelve")
    nightly.set_up()
    nightly.night()
    volumes = {}
    for kind, guest in guests.items():
        if guest in shelved:
            guest.do("unshelve")
        drives.grow(guest, 5).raise_for_status()
        volumes[kind] = nightly.volume(f"of {kind}", guest, "admin")
        guest.write(f"newer {kind}")
        nightly("run", guest.id)

    source = nightly.replace_machine(without_devices() if lacks_devices else every_kind())
    plan = " ".join(nightly("restore", "--all", *source, code=USAGE).split())
    assert "was shelved, and has been saved since; has 5 GiB, not 1" in plan
    assert "is new; is attached to server" in plan
    assert cloud.sql("SELECT id FROM volumes") == []
    outcome = nightly("restore", "--all", "--yes", "--json", *source)
    for kind, guest in guests.items():
        disk = disk_of(guest)
        assert (read_data(disk), json.loads(disk.read_text())["size_gb"]) == (f"newer {kind}", 5)
        assert [each.id for each in Volume.of(guest)] == [volumes[kind].id]
    reasons = {each["id"]: each["reason"] for each in outcome["cannot_start"]}
    assert reasons.keys() == ({each.id for each in (*guests.values(), uefi)} if lacks_devices else set())
    check_audit(cloud)

    if lacks_devices:
        assert "UEFI" in reasons[uefi.id]
        nightly("setup")
        assert not any(nightly.night().values())
        add_devices(cloud)
    assert (uefi.do("os-start"), firmware(uefi), uefi.read()) == ("ACTIVE", "uefi", "uefi")
    for kind, guest in guests.items():
        assert (guest.do("os-start"), guest.read(), drives.sizes(guest)) == ("ACTIVE", f"newer {kind}", (5, 5, 5))
        assert (len(guest.devices), volumes[kind].read_in(guest)) == (1, f"of {kind}")
    check_audit(cloud)


def test_a_restored_server_gives_up_a_port_whose_device_is_gone_and_changes_its_flavor(every_device):
    nightly, cloud = every_device, every_device.cloud
    detaching, changing = (Guest.boot(cloud, {}, "port") for _ in range(2))
    nightly.set_up()
    nightly.night()
    source = nightly.replace_machine(without_devices())
    assert "2 of 2 cannot start now" in nightly("restore", "--all", "--yes", *source)

    [(port,)] = cloud.sql("SELECT id FROM ports WHERE device_id = :uuid", uuid=detaching.id)
    cloud.client.delete(f"/servers/{detaching.id}/os-interface/{port}").raise_for_status()
    cloud.until(lambda: not cloud.sql("SELECT 1 FROM builds WHERE state NOT IN ('done', 'failed')"), "it is detached")
    assert cloud.sql("SELECT id FROM ports WHERE device_id = :uuid", uuid=detaching.id) == []
    assert (detaching.do("os-start"), detaching.read()) == ("ACTIVE", detaching.id)
    add_devices(cloud)
    changing.do("jetbridge:changeFlavor", {"flavorRef": flavor(cloud, GPU)})
    assert (changing.do("os-start"), len(changing.devices)) == ("ACTIVE", 2)
    check_audit(cloud)


def test_what_is_new_or_has_moved_since_the_night_returns_and_what_was_deleted_before_does_not(nightly):
    cloud = nightly.cloud
    first, second, deleted = nightly.boot("first"), nightly.boot("second"), nightly.boot("deleted")
    moved, extended, gone = (nightly.volume(name, first) for name in ("moved", "extended", "gone"))
    nightly.set_up()
    nightly.night()
    nightly.teams.delete({"id": deleted.id})
    gone.detach(first).raise_for_status()
    cloud.client.delete(gone.wait("available").url).raise_for_status()
    gone.wait("gone")
    nightly.night()

    for volume in (moved, extended):
        volume.detach(first).raise_for_status()
        volume.wait("available")
    moved.attach(second).raise_for_status()
    moved.wait("in-use").write("moved on")
    second.resize(GPU, disk=3)
    second.do("confirmResize")
    cloud.client.post(f"{extended.url}/action", json={"os-extend": {"new_size": 4}}).raise_for_status()
    extended.wait("available").write("longer")
    late = nightly.boot("late", specs=GPU, networks="auto")
    from_volume = boot_with_volumes(cloud, new("image", uuid=nightly.teams.image, boot_index=0), image=False)
    Volume.of(from_volume)[0].write("system")
    before = {each.id: cloud.show(each.id) for each in (second, late)}
    for each in (second, extended, late, from_volume):
        nightly("run", each.id)

    source = nightly.replace_machine(HOSTS)
    outcome = nightly("restore", "--all", "--yes", "--json", *source)
    assert (outcome["newer"], outcome["warnings"], outcome["cannot_start"]) == ([], [], [])
    assert [each.do("os-start") for each in (first, second, late, from_volume)] == ["ACTIVE"] * 4
    assert (Volume.of(first), moved.read_in(second), late.read()) == ([], "moved on", "late")
    assert (extended.status, read_data(extended.file)) == ("available", "longer")
    assert cloud.client.get(extended.url).json()["volume"]["size"] == 4
    assert Volume.of(from_volume)[0].read_in(from_volume) == "system"
    for guest in (second, late):
        shown = cloud.show(guest.id)
        assert (shown["flavor"], shown["tenant_id"], len(guest.devices)) == (before[guest.id]["flavor"], VISION, 1)
    macs = [
        each["addresses"]["default"][0]["OS-EXT-IPS-MAC:mac_addr"] for each in (before[late.id], cloud.show(late.id))
    ]
    assert macs[0] == macs[1]
    assert (gone.status, cloud.client.get(f"/servers/{deleted.id}").status_code) == ("gone", 404)
    check_audit(cloud)

    nightly.teams.delete({"id": late.id})
    assert "0 restored, 0 failed" in nightly("restore", "--all", *source)


@pytest.mark.parametrize("lacks_devices", [False, True])
def test_an_old_backup_is_named_with_its_date_and_one_from_a_wrong_clock_hides_nothing(every_device, lacks_devices):
    nightly, cloud = every_device, every_device.cloud
    guests = one_of_each_kind(cloud)
    old, misdated = guests["vgpu"], guests["port"]
    nightly.set_up()
    nightly("run", misdated.id)
    nightly.redate(nightly.snapshots(misdated)[0], 365)
    misdated.write("later")
    assert "Check the clock" in nightly("run")
    nightly.redate(nightly.snapshots(old)[0], -40)
    (ahead, _), (saved,) = nightly.snapshots(misdated), nightly.snapshots(old)

    source = nightly.replace_machine(without_devices() if lacks_devices else every_kind())
    outcome = nightly("restore", "--all", "--yes", "--json", *source, code=1)
    assert (outcome["failed"], read_data(disk_of(misdated)), read_data(disk_of(old))) == ([], "later", old.id)
    [warning], [left] = outcome["warnings"], outcome["left_behind"]
    assert warning["id"] == old.id
    assert f"its data of {local_time(saved.time)}, which is older than the rest" in warning["text"]
    assert left["text"].endswith(f"run: jetbridge backups restore {misdated.id} --snapshot {ahead.id[:8]}")
    assert nightly.restored(misdated) == "later"
    assert nightly.restored(misdated, "--snapshot", ahead.id[:8]) == misdated.id


def test_if_this_machine_may_have_the_wrong_clock_nothing_is_restored_unasked(nightly):
    guest = nightly.boot("vm")
    nightly.set_up()
    nightly.night()
    nightly("run", "vm")
    nightly.redate(nightly.snapshots(guest)[1], 3)
    guest.do("os-stop")
    shutil.rmtree((disk := guest.disk).parent)
    for words in (("--all", "--yes"), ("vm",)):
        assert "If this machine's clock is wrong" in nightly("restore", *words, code=USAGE)
    assert list(disk.parent.parent.glob("instance-*")) == []


@pytest.mark.parametrize(("answer", "expected"), [("y", "misdated"), ("n", "later")])
def test_a_terminal_is_asked_whether_the_backups_from_the_future_are_the_newest(nightly, answer, expected):
    guest = nightly.boot("vm")
    guest.write("misdated")
    nightly.set_up()
    nightly("run", "vm")
    nightly.redate(nightly.snapshots(guest)[0], 3)
    guest.write("later")
    nightly.night()
    guest.do("os-stop")
    shutil.rmtree(guest.disk.parent)
    login = ("--user", "admin", "--password", "secret", "--root", nightly.root, "--state-dir", nightly.cloud.state)
    command = [Path(sys.executable).with_name("jetbridge"), "backups", "restore", "--all", *login]

    keyboard, terminal = os.openpty()
    try:
        os.write(keyboard, f"\n{answer}\ny\n".encode())  # Enter alone is no answer
        done = subprocess.run(command, stdin=terminal, capture_output=True, text=True, timeout=300)
    finally:
        os.close(keyboard)
        os.close(terminal)
    assert (done.returncode, done.stderr.count("Were they made after all the others?")) == (0, 2), done.stderr
    assert (guest.do("os-start"), guest.read()) == ("ACTIVE", expected)


@pytest.mark.parametrize("kinds", [("vgpu", "accelerator"), ("pci", "port")], ids="-".join)
@pytest.mark.parametrize("policy", ["affinity", "anti-affinity"])
def test_the_members_of_a_group_return_after_the_loss_of_their_host(every_device, policy, kinds):
    nightly = every_device
    body = {"server_group": {"name": "pair", "policy": policy}}
    hints = {"group": nightly.teams.ok("POST", "/os-server-groups", body)["server_group"]["id"]}
    nics = {"port": [{"port": new_port(nightly.cloud)}]}
    pair = [nightly.boot(kind, "admin", KINDS[kind], hints=hints, networks=nics.get(kind, "none")) for kind in kinds]
    volume = nightly.volume("data", pair[0], "admin")
    nightly.set_up()
    nightly.night()
    lost, hosts = pair[0].host, every_kind()
    lose_host(nightly, lost, {**hosts, "hosts": [each for each in hosts["hosts"] if each["name"] != lost]})

    outcome = nightly("restore", "--all", "--yes", "--json")
    assert (read_data(disk_of(pair[0])), read_data(volume.file)) == (kinds[0], "data")
    if policy == "affinity":
        assert [(each.do("os-start"), each.read()) for each in pair] == [("ACTIVE", kind) for kind in kinds]
    else:
        [stuck] = outcome["cannot_start"]
        assert stuck["id"] == pair[0].id
        assert "anti-affinity group pair" in stuck["reason"]


def test_a_disk_that_is_larger_than_its_record_returns_whole(nightly):
    """After a revert, the record is the newer one. The other host has no GPU, and too little memory."""
    guest = nightly.boot("vm", "admin", GPU, host="h1", size={"ram": 8192})
    guest.resize(GPU, disk=3, ram=8192)
    nightly.set_up()
    nightly.night()
    guest.do("revertResize")
    lose_host(nightly, "h1", fleet(host("h2", [gpu(1)], memory_mb=4096)))
    [stuck] = nightly("restore", "--all", "--yes", "--json")["cannot_start"]
    assert "memory" in stuck["reason"]
    assert (guest.read(), drives.sizes(guest)) == ("vm", (3, 3, 3))


def test_a_volume_alone_returns_from_a_later_backup_of_its_server(nightly):
    guest = nightly.boot("vm")
    volume = nightly.volume("weights", guest)
    volume.detach(guest).raise_for_status()
    volume.wait("available")
    nightly.set_up()
    nightly.night()
    volume.attach(guest).raise_for_status()
    volume.wait("in-use").write("newer")
    nightly("run", "vm")
    assert read_data(Volume(nightly.cloud, nightly("restore", "weights", "--yes", "--json")["id"]).file) == "newer"


def test_the_choice_of_an_installation_leaves_no_later_backup_out(nightly):
    guest, other = nightly.boot("vm"), "11111111-1111-4111-8111-111111111111"
    nightly.set_up()
    nightly.night()
    guest.write("saved alone")
    nightly("run", "vm")
    nightly.plant(other, 3, tags=f"jetbridge,kind=control-plane,installation={other}")
    source = ("--all", "--yes", "--repository", nightly.location, "--password-file", nightly.lose_everything())
    nightly.start()
    nightly.cloud.stop()
    choices = re.findall(r"(\S+) \(last saved", nightly("restore", *source, code=USAGE))
    assert choices[0] == other
    nightly("restore", *source, "--snapshot", choices[1], code=UNREACHABLE)
    nightly.start()
    assert "1 restored, 0 failed" in nightly("restore", *source, "--snapshot", choices[1])
    assert guest.read() == "saved alone"


def test_a_restore_that_fails_for_its_host_says_why_and_can_be_repeated(nightly):
    """The night's database has h1 disabled, as before a planned replacement. The new h1 has too little space."""
    cloud = nightly.cloud
    guest = nightly.boot("vm", size={"disk": 100})
    guest.do("shelve")
    [(service,)] = cloud.sql("SELECT uuid FROM services WHERE host = 'h1' AND topic = 'compute'")
    nightly.teams.ok("PUT", f"/os-services/{service}", {"status": "disabled"})
    nightly.set_up()
    nightly.night()
    guest.do("unshelve")
    volume = nightly.volume("data", guest)
    nightly("run", "vm")
    source = ("--all", "--yes", "--json", *nightly.replace_machine(fleet(host("h1", [], disk_gb=50))))
    force_down(cloud, "h2")

    failed = nightly("restore", *source, code=1)["failed"]
    assert [each["id"] for each in failed] == [volume.id, guest.id]
    assert failed[1]["error"].endswith("openstack compute service set --enable h1 nova-compute")
    nightly.teams.ok("PUT", f"/os-services/{service}", {"status": "enabled"})
    outcome = nightly("restore", *source, code=1)
    assert [[each["id"] for each in outcome[key]] for key in ("restored", "failed")] == [[volume.id], [guest.id]]
    cloud.stop()
    cloud.write_fleet(fleet(host("h1", [])))
    nightly.start()
    nightly("restore", *source)
    assert (guest.do("os-start"), guest.read(), volume.read_in(guest)) == ("ACTIVE", "vm", "data")


def test_the_result_says_whose_server_is_whose_and_who_is_missing(nightly):
    users = nightly.cloud.folder / "users"
    anas, renamed = nightly.boot("train"), nightly.boot("draft")
    everybody = users.read_text()
    users.write_text("\n".join(each for each in everybody.splitlines() if not each.startswith("bo:")))
    nightly.set_up()
    nightly.night()
    users.write_text(everybody)
    bos = nightly.boot("train", "bo")
    assert f"{bos.id} (server of project =speech)" in nightly("run", "train", code=USAGE)
    nightly.teams.ok("PUT", f"/servers/{renamed.id}", {"server": {"name": "final"}})
    for each in (bos, renamed):
        nightly("run", each.id)

    output = nightly("restore", "--all", "--yes", *nightly.replace_machine(HOSTS))
    assert f"train ({anas.id[:8]} of vision)" in output
    assert "was saved as final, and keeps its earlier name" in output
    [warning] = [line for line in output.splitlines() if "has no user" in line]
    assert bos.id in warning
    assert warning.endswith("jetbridge user add NAME --project =speech --invite")


def test_after_a_first_night_is_restored_status_counts_it_and_a_server_without_a_backup_says_what_it_lacks(nightly):
    nightly.boot("vm")
    lost = [nightly.boot(name, metadata={"jetbridge:backup": "false"}) for name in ("scratch", "released")]
    lost[1].do("os-stop")
    lost[1].do("jetbridge:release")
    nightly.set_up()
    nightly.night()
    nightly("restore", "--all", "--yes", *nightly.replace_machine(HOSTS), code=1)
    assert "2 of 2 saved" in nightly.client("status")
    listed = " ".join(nightly.client("list", user="ana").split())
    assert listed.count("Its disks are missing on its host") == 2
    for name in ("scratch", "released"):
        assert "because its disks are missing" in nightly.client("start", name, user="ana", code=1)
