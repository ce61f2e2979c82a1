"""A real guest runs both recipes beside its owner's user data, and `jetbridge jupyter` reaches a notebook's kernel.

JupyterLab is real. The card and NVIDIA's packages are stand-ins: test_driver_build.py builds the real module.
"""

import re
from urllib.parse import parse_qs, urlsplit

import httpx
import pytest

from jetbridge.model.guests.load import REPORT_KEY
from jetbridge.model.guests.recipes import JUPYTER_PORT, LICENCE_KEY, RECIPES_KEY
from lab.recipe_packages import NVIDIA_CARD, image_with_packages
from tests.guest.commands import follow
from tests.guest.installed import Machine, until

pytestmark = [pytest.mark.timeout(3600), pytest.mark.in_order]

USER_DATA = f"""MIME-Version: 1.0
Content-Type: multipart/mixed; boundary=part

--part
Content-Type: text/plain

{NVIDIA_CARD}
--part
Content-Type: text/cloud-config

user: {{name: ada}}
password: secret
chpasswd: {{expire: false}}
runcmd: [[touch, /etc/from-user-data]]
--part--
"""

# nouveau holds the card until the recipe has rebooted. The command is the manual's.
FIRST_BOOT_JOB = f"""MIME-Version: 1.0
Content-Type: multipart/mixed; boundary=part

--part
Content-Type: text/plain

{NVIDIA_CARD}[ -e /var/lib/jetbridge-recipes/rebooted ] || ln -s ../nouveau driver
--part
Content-Type: text/cloud-config

write_files:
  - path: /opt/train.sh
    permissions: "0755"
    content: |
      #!/bin/sh
      echo "The job has $(nvidia-smi)." >/dev/ttyS0
runcmd:
  - systemd-run --no-block -p After=jetbridge-recipes.service /opt/train.sh
--part--
"""


@pytest.fixture(scope="module")
def machine(host):
    machine = Machine(host)
    follow(machine, "jetbridge init", "systemctl")
    host.run("sed -i 's/^virt_type.*/virt_type = qemu/; /^device_spec/d' /etc/jetbridge/jetbridge.conf")
    host.run("printf '[recipes]\\nnvidia_mirror = none\\n' >>/etc/jetbridge/jetbridge.conf")
    follow(machine, "systemctl", "jetbridge image")
    yield machine
    print(host.run("tail -n 30 /var/lib/jetbridge/jetbridge.log"))


@pytest.fixture(scope="module")
def vm(machine):
    public_key = machine.shell("ssh-keygen -q -t ed25519 -N '' -f key; cat key.pub")
    machine.compute("/os-keypairs", {"keypair": {"name": "key", "public_key": public_key}})
    flavor = machine.flavor("reporting", {REPORT_KEY: "true"}, ram=1024, disk=5)
    image, metadata = machine.image(image_with_packages(), "qcow2"), {RECIPES_KEY: "gpu-driver,jupyter"}
    guest = machine.boot("vm", flavor, image, USER_DATA, key_name="key", metadata=metadata)
    yield guest
    print(guest.log()[-3000:], ssh(machine, "tail -n 30 /var/log/jetbridge-*.log; true"))


def ssh(machine, command):
    return machine.shell(f"jetbridge ssh vm -- -i key '{command}'")


def view(guest):
    return guest.machine.request("GET", f"/jetbridge/v1{guest.path}").json()["server"]


def settled(guest):
    until(lambda: view(guest)["readiness"]["state"] not in ("starting", "installing"), 2700, pause=5)
    return view(guest)


def results(shown):
    return {each["name"]: each["code"] for each in shown["recipes"]}


def test_the_recipes_run_after_the_user_data_and_accept_no_licence(machine, vm):
    shown = settled(vm)
    assert results(shown) == {"gpu-driver": "licence-needed", "jupyter": "done"}
    assert shown["login_name"] == "ada"
    assert ssh(machine, "ls /etc/from-user-data") == "/etc/from-user-data\n"
    assert ssh(machine, "sudo passwd --status ada").startswith("ada P ")
    assert ssh(machine, "command -v nvidia-smi; true") == ""


def test_the_advised_command_installs_the_driver(machine, vm):
    command = re.search(r"`jetbridge ssh vm -- (.*)`", settled(vm)["readiness"]["message"])[1]
    assert "gpu-driver: done" in ssh(machine, command)
    until(lambda: view(vm)["readiness"]["state"] == "ready", 300, pause=5)
    until(lambda: view(vm)["gpu_state"]["state"] == "ready", 300, pause=5)
    assert view(vm)["cuda_version"] == "12.4"


def test_one_command_reaches_jupyter_which_needs_its_token(machine, vm):
    machine.shell("jetbridge jupyter vm -- -i key >address 2>errors </dev/null & echo $! >jupyter.pid")
    address = until(lambda: machine.shell("cat address").strip(), 600)
    (token,), base = parse_qs(urlsplit(address).query)["token"], address.partition("/lab")[0]

    def request(method, url):
        return machine.inside(lambda: httpx.request(method, url, timeout=600, trust_env=False))

    assert "JupyterLab" in request("GET", address).text
    assert request("GET", f"{base}/api/kernels").status_code == 403
    assert request("POST", f"{base}/api/kernels?token={token}").status_code == 201
    assert ssh(machine, f"ss -Hltn sport {JUPYTER_PORT}").split()[3::5] == [f"127.0.0.1:{JUPYTER_PORT}"]
    assert token not in vm.log()
    # sudo logs its arguments.
    assert ssh(machine, f"echo {token} | sudo grep -rls -f - /var/log /var/lib/cloud /home; true") == ""
    machine.shell("kill $(cat jupyter.pid)")


def test_the_next_start_installs_nothing(machine, vm):
    vm.act("reboot", {"type": "SOFT"})
    shown = settled(vm.wait("ACTIVE"))
    assert results(shown) == {"gpu-driver": "done", "jupyter": "done"}
    assert ssh(machine, 'cat /var/log/jetbridge-*.log | grep -cE "Reading package|Collecting"; true') == "0\n"


def test_the_first_boots_job_survives_the_recipes_reboot(machine):
    flavor = machine.flavor("job", {REPORT_KEY: "true"}, ram=1024, disk=5)
    image, metadata = machine.image(image_with_packages(), "qcow2"), {RECIPES_KEY: "gpu-driver", LICENCE_KEY: "nvidia"}
    guest = machine.boot("job", flavor, image, FIRST_BOOT_JOB, metadata=metadata)
    try:
        shown = settled(guest)
        assert results(shown) == {"gpu-driver": "done"}
        assert shown["cuda_version"] == "12.4"
        until(lambda: "The job has" in guest.log(), 300, pause=5)
        until(lambda: view(guest)["gpu_state"]["state"] == "ready", 300, pause=5)
        before_reboot, _, after_reboot = guest.log().rpartition("gpu-driver=rebooting")
        assert before_reboot
        assert "The job has" not in before_reboot
        assert re.findall(r"The job has.*\.", after_reboot) == ["The job has GPU 0: a stand-in."]
    finally:
        print(guest.log()[-6000:])
