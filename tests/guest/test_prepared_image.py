"""An admin prepares an image on real libvirt, and two members' guests from it are ready without any package.

prepared.py says what stands in for the card and its driver.
"""

import json
import shlex

import pytest

from jetbridge.model.guests.recipes import JUPYTER_PORT, JUPYTER_TOKEN, NVIDIA
from lab.cache import LabError
from lab.recipe_packages import FOLDER
from tests.guest.manual_lines import GUIDE, TUTORIAL, line_of, write_torch_wheel
from tests.guest.members import Laptop
from tests.guest.prepared import LAUNCH, PREPARE, install, prepare_image

pytestmark = [pytest.mark.timeout(7200), pytest.mark.in_order]

# Runs train.py in a kernel that the guest's own JupyterLab has started.
IN_A_NOTEBOOK = f"""import json, pathlib, urllib.request, jupyter_client
token = pathlib.Path("{JUPYTER_TOKEN}")
kernel = json.load(urllib.request.urlopen("http://127.0.0.1:{JUPYTER_PORT}/api/kernels?token=" + token.read_text(), b""))
client = jupyter_client.BlockingKernelClient()
client.load_connection_file(token.with_name("kernel-" + kernel["id"] + ".json"))
client.start_channels(hb=False)  # a kernel that starts slowly would count as dead
client.wait_for_ready(500)
client.execute_interactive("import train", timeout=500)
"""


@pytest.fixture(scope="module")
def machine(host):
    machine = install(host)
    output = prepare_image(machine)
    print(output)
    assert "prepared image debian-gpu: NVIDIA's driver 550.163.01 and JupyterLab" in output
    yield machine
    print(host.run("tail -n 30 /var/lib/jetbridge/jetbridge.log /var/lib/jetbridge/instances/*/console.log || :"))


@pytest.fixture(scope="module")
def members(machine):
    """Each member has a server named train, and the output of its launch in the file launch.log."""
    laptops = [Laptop(machine, user, user).log_in() for user in ("ann", "bo")]
    command = f"jetbridge launch train {LAUNCH} {machine.host.folder}/card"
    launches = [
        each.start(f"{command} {more}", "launch.log") for each, more in zip(laptops, ("--jupyter", ""), strict=True)
    ]
    for laptop, launch in zip(laptops, launches, strict=True):
        assert launch.wait() == 0, (laptop.home / "launch.log").read_text()
    return laptops


def ssh(laptop, command):
    return laptop.run(f"jetbridge ssh train -- '{command}'")


def test_a_failed_script_shows_its_log(machine):
    script = "echo $JETBRIDGE_USER has $(command -v pip)\r\napt-get -q install no-such-package\r\necho went on\r\n"
    (machine.host.folder / "ours.sh").write_text(script, encoding="utf-8-sig")
    output = machine.host.run(f". ./environment; {PREPARE} --script ours.sh 2>&1 || echo exit $?", timeout=3600)
    assert "debian has /opt/jetbridge-jupyter/bin/pip\n" in output
    assert "Unable to locate package no-such-package" in output
    assert "exited with the code 100" in output
    assert output.endswith("exit 1\n")


def test_the_preparations_leave_only_the_image(machine):
    assert machine.compute("/servers?all_tenants=1")["servers"] == []
    assert machine.compute("/flavors?is_public=false")["flavors"] == []
    images = machine.request("GET", "/image/v2/images").json()["images"]
    assert sorted(each["name"] for each in images) == ["debian", "debian-gpu", "tiny"]


def test_a_guest_is_ready_with_no_access_to_packages(members):
    ann = members[0]
    output = (ann.home / "launch.log").read_text()
    print(output)
    assert "Server train is ready, with CUDA 12.4." in output
    assert NVIDIA.url in output
    (shown,) = json.loads(ann.run("jetbridge list --json"))
    assert {each["name"]: each["code"] for each in shown["recipes"]} == {"gpu-driver": "done", "jupyter": "done"}
    assert shown["cuda_version"] == "12.4"
    assert ssh(ann, f"ls {FOLDER}; cat /var/log/apt/* /var/log/dpkg.log") == ""
    assert "Reading package" not in ssh(ann, "cat /var/log/jetbridge-*.log")
    assert ssh(ann, "stat -c %U /opt/jetbridge-jupyter/bin ~") == "debian\ndebian\n"


@pytest.mark.parametrize("file", ["/etc/machine-id", "/var/lib/dbus/machine-id", "/etc/ssh/ssh_host_ed25519_key.pub"])
def test_two_guests_share_no_identity(members, file):
    first, second = (ssh(each, f"cat {file}").split()[:2] for each in members)
    assert first
    assert second
    assert first != second


def test_only_its_owner_can_log_in(machine, members):
    ann = members[0]
    keys = ssh(ann, 'sudo sh -c "cat /root/.ssh/* /home/*/.ssh/*" | grep -oE "AAAA[^ ]+" | sort -u').split()
    assert keys == [(ann.home / ".ssh/id_ed25519.pub").read_text().split()[1]]
    assert ssh(ann, 'sudo cut -d: -f2 /etc/shadow | grep -vxE "[!*]+"; true') == ""

    # The API refuses an admin's tunnel to another project, so the admin's key tries its way through ann's.
    (key := ann.home / "admin-key").touch(0o600)
    key.write_text(machine.shell("cat key").strip() + "\n")
    options = f"-i {key} -o IdentitiesOnly=yes -o BatchMode=yes -o StrictHostKeyChecking=accept-new"
    tunnel = "-o 'ProxyCommand=jetbridge forward --stdio train 22'"
    for account in ("debian", "root"):
        with pytest.raises(LabError, match="Permission denied"):
            ann.run(f"ssh -F /dev/null {options} {tunnel} {account}@train true")


def test_the_manuals_pytorch_is_in_shells_and_notebooks(members):
    ann = members[0]
    assert "PyTorch: pip install torch" in (ann.home / "launch.log").read_text()
    wheel = write_torch_wheel(ann.home)
    ann.run(f"jetbridge ssh train -- 'cat >{FOLDER}/{wheel.name}' <{wheel}")

    assert "Successfully installed torch" in ann.run(line_of(GUIDE, "jetbridge ssh train -- pip"))

    (ann.home / "typed").write_text(f"{line_of(TUTORIAL, 'pip install')} &&\n{line_of(TUTORIAL, 'python -c')}\n")
    assert ann.run("jetbridge ssh train <typed").endswith("stand-in 3\n")
    ann.run("echo 'import torch; print(torch.__version__)' | jetbridge ssh train -- 'cat >train.py'")
    assert ann.run(f"echo {shlex.quote(IN_A_NOTEBOOK)} | jetbridge ssh train -- python") == "0.1\n"


def test_the_manuals_jobs_have_that_pytorch_and_a_colleague_reads_the_result(machine, members):
    ann = members[0]
    ann.run("jetbridge stop train")
    (ann.home / "mnist").mkdir()
    (ann.home / "mnist/train.py").write_text("import torch; print(torch.__version__)\n")
    ann.run(f"cd mnist; {line_of(GUIDE, 'jetbridge run')}")
    ann.run("jetbridge logs train --wait", timeout=1800)
    assert Laptop(machine, "amy", "ann").log_in().run(line_of(GUIDE, "jetbridge logs")) == "0.1\n"
    assert ann.run(line_of(TUTORIAL, "jetbridge run").replace(" vm ", " train "), timeout=1800) == "0.1\n"
