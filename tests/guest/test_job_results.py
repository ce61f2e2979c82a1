"""One job in a real Debian 13: its user data reboots, a mount is slow, and its training runs in the background."""

import json
import shlex

import pytest

from lab.cloud_image import debian_13_image
from tests.guest.members import Laptop, set_up
from tests.stock.server import CONFIG

pytestmark = [pytest.mark.timeout(3600), pytest.mark.in_order]

# The condition and the mount outlast cloud-init's result, after which the job would start.
USER_DATA = """#cloud-config
bootcmd: [cat /proc/sys/kernel/random/boot_id >>/var/boots]
write_files:
- {path: /etc/fstab, append: true, content: "tmpfs /data tmpfs nofail,x-systemd.requires=slow.service 0 0\\n"}
- path: /etc/systemd/system/slow.service
  content: |
    [Unit]
    DefaultDependencies=no
    [Service]
    Type=oneshot
    ExecStart=sh -c 'until grep -qsx done /run/jetbridge-recipes.d/boot; do sleep 1; done; sleep 30'
power_state: {mode: reboot, condition: sleep 30}
"""
TRAINING = """import os, time
end = time.monotonic() + 45
while time.monotonic() < end:
    pass
os.mkdir("/tmp/test-clm")
with open("/tmp/test-clm/model", "w") as file:
    print("weights", file=file)
print("trained")"""
SCRIPT = f"""sort -u /var/boots | wc -l; mountpoint /data; cat /shares/set/data; eval $(ssh-agent) >/dev/null
nohup python3 -c {shlex.quote(TRAINING)} &"""


@pytest.fixture(scope="module")
def ann(host):
    machine = set_up(host, debian_13_image())
    machine.shell(
        rf"""mkdir set; echo samples >set/data; printf '[share_set]\npath = %s\nprojects = ann\n' $PWD/set >>{CONFIG}
        systemctl restart jetbridge"""
    )
    yield Laptop(machine, "ann", "ann").log_in()
    print(host.run("tail -n 60 /var/lib/jetbridge/jetbridge.log /var/lib/jetbridge/instances/*/console.log || :"))


@pytest.fixture(scope="module")
def job(ann):
    (ann.home / "user-data").write_text(USER_DATA)
    command = shlex.join(["sh", "-c", SCRIPT])
    ann.run(f"jetbridge launch train --share set --user-data user-data --wait -- {command} || :", timeout=2400)
    return json.loads(ann.run("jetbridge logs train --json"))


def test_the_job_starts_after_the_reboot_and_the_mounts(job):
    assert job["log"].splitlines()[:3] == ["2", "/data is a mountpoint", "samples"], job


def test_the_training_ends_by_itself_and_the_helper_does_not_hold_the_server(job):
    assert (job["state"], job["holds_server"]) == ("succeeded", False), job
    assert "trained\n\njetbridge: These were idle for 30 seconds, and are ended: ssh-agent." in job["log"]


def test_the_result_in_tmp_is_there_at_the_next_start(ann, job):
    ann.run("jetbridge start train --without-gpus", timeout=1500)
    assert ann.run("jetbridge ssh train -- cat /tmp/test-clm/model", timeout=1500) == "weights\n"
    assert ann.run("jetbridge ssh train -- 'touch /tmp/new; stat -c %a /tmp'") == "1777\n"
