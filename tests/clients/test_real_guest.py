"""examples/packer provisions a real Debian guest over SSH, and examples/terraform boots the image. Needs root."""

import shlex
import shutil

import pytest

from lab.cloud_image import cloud_image
from lab.private_host import private_host
from tests.clients.tools import CLOUDS_FILE, EXAMPLES, OFFLINE, PATH, configure_tofu, needs_packer
from tests.guest.installed import Machine
from tests.stock.server import CONFIG

pytestmark = [needs_packer, pytest.mark.timeout(3600)]


@pytest.fixture
def machine():
    with private_host() as host:
        machine = Machine(host)
        machine.shell(
            f"""jetbridge init --yes --listen 127.0.0.2
            sed -i 's/^virt_type.*/virt_type = qemu/; /^device_spec/d' {CONFIG}
            systemctl enable --now jetbridge
            export OS_CLIENT_CONFIG_FILE=/etc/jetbridge/clouds.yaml OS_CLOUD=jetbridge
            openstack flavor create lab --vcpus 1 --ram 1024 --disk 5
            jetbridge image add {cloud_image()} --name debian --public"""
        )
        yield machine
        print(
            host.run(
                "tail -n 30 /var/lib/jetbridge/jetbridge.log /var/lib/jetbridge/instances/*/console.log", check=False
            )
        )


def test_packers_image_boots_as_a_workspace_that_mounts_its_volume(machine):
    home = machine.host.folder / "ann"
    shutil.copytree(EXAMPLES / "packer", home)
    shutil.copy(EXAMPLES / "terraform/main.tf", home)
    (home / "marker.sh").write_text("echo provisioned by $(whoami) >/etc/built\n")
    configure_tofu(home)
    variables = {"HOME": home, "PATH": f"/opt/jetbridge/bin:{PATH}", "OS_CLOUD": "jetbridge", **OFFLINE}
    variables["OS_CLIENT_CONFIG_FILE"] = home / CLOUDS_FILE
    environment = shlex.join(f"{name}={value}" for name, value in variables.items())

    def as_member(script, **more):
        return machine.host.run(f"env -C {home} {environment} bash -ec {shlex.quote(script)}", timeout=2400, **more)

    as_member(f"jetbridge login {shlex.quote(machine.shell('jetbridge user add ann --invite').strip())}")
    as_member(
        """export OS_CACERT=$(echo ~/.config/openstack/jetbridge-*.pem)
        packer build -var flavor=lab -var network=$(openstack network show default -f value -c id) \\
            -var source_image=debian -var script=marker.sh image.pkr.hcl
        ssh-keygen -q -t ed25519 -N '' -f key
        tofu apply -auto-approve -var flavor=lab -var image=our-software -var public_key_file=key.pub -var data_gb=1"""
    )
    machine.until(lambda: "finished at" in as_member("openstack console log show workspace"), 1500)
    report = "hostname; cat /etc/built; wc -l <.ssh/authorized_keys; touch /data/mine; findmnt -no FSTYPE /data"
    shown = as_member(f"jetbridge ssh debian@workspace -- -i key -o StrictHostKeyChecking=accept-new '{report}'")
    assert shown.splitlines() == ["workspace", "provisioned by root", "1", "ext4"]
