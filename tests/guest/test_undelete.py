"""An undeleted guest boots with its files, its firmware state and its SSH host key, on real libvirt."""

import json
import shlex

import pytest

from lab.cloud_image import cloud_image
from tests.guest.hardware import NV_DEFINE, NV_READ, NV_WRITE, TPM_FUNCTION
from tests.guest.members import Laptop, set_up

# efivarfs makes unknown variables immutable, except under the GUID of Linux's crash records.
VARIABLE = "/sys/firmware/efi/efivars/Mine-cfc8fc79-be2e-4ddc-97f0-9f98bfe298a0"
TOOLS = f"""{TPM_FUNCTION}
exec 2>&1; mountpoint -q /sys/firmware/efi/efivars || mount -t efivarfs none /sys/firmware/efi/efivars"""
STORE = f"""{TOOLS}
tpm '{NV_DEFINE}' >/dev/null; tpm '{NV_WRITE}'in-a-tpm'\\000\\000' >/dev/null
printf '\\007\\000\\000\\000in-uefi' >/tmp/value; dd if=/tmp/value of={VARIABLE} conv=notrunc status=none
echo on-disk >/root/results; sync
"""
READ = f"""{TOOLS}
tpm '{NV_READ}' | dd bs=1 skip=16 count=8 status=none; echo; cat {VARIABLE} | tail -c +5; echo
cat /root/results /var/lib/cloud/data/instance-id /etc/ssh/ssh_host_ed25519_key.pub
"""


@pytest.mark.timeout(3600)
def test_an_undeleted_guest_has_its_files_firmware_state_and_host_key(host):
    machine = set_up(host, cloud_image(firmware="uefi"))
    machine.compute("/flavors/pinned/os-extra_specs", {"extra_specs": {"hw:tpm_version": "2.0"}})
    ann = Laptop(machine, "ann", "vision").log_in()

    def as_root(script):
        return ann.run(f"echo {shlex.quote(script)} | jetbridge ssh train -- sudo bash", timeout=1200)

    ann.run("jetbridge launch train", timeout=2400)
    assert as_root(STORE) == ""
    before = as_root(READ)
    assert before.splitlines()[:3] == ["in-a-tpm", "in-uefi", "on-disk"], before

    deleted = json.loads(ann.run("jetbridge delete train --yes --json"))
    assert deleted["undelete_until"]
    assert host.run("virsh -q list --all; find /var/lib/libvirt/swtpm -type f").strip() == ""
    assert "is back" in ann.run("jetbridge undelete train")
    ann.run("jetbridge start train", timeout=2400)
    assert as_root(READ) == before  # ssh would refuse another host key
    assert "agree" in machine.shell("jetbridge audit 2>&1")

    ann.run("jetbridge delete train --forever --yes")
    assert host.run("find /var/lib/jetbridge/instances -name 'instance-*'") == ""
