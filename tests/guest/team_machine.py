"""Fixtures for a real host with an invited member."""

import pytest

from lab.cloud_image import cloud_image
from tests.guest.installed import Machine
from tests.guest.members import NETWORK, Laptop
from tests.stock.server import CONFIG


@pytest.fixture(scope="module")
def machine(host):
    machine = Machine(host)
    machine.shell(
        rf"""{NETWORK}
        jetbridge init --yes --listen 10.8.0.1
        sed -i 's/^virt_type.*/virt_type = qemu/; /^device_spec/d' {CONFIG}
        mkdir set; echo page >set/index.html; printf '[share_set]\npath = %s\nprojects = vision\n' $PWD/set >>{CONFIG}
        systemctl enable --now jetbridge
        export OS_CLIENT_CONFIG_FILE=/etc/jetbridge/clouds.yaml OS_CLOUD=jetbridge
        jetbridge quota set --default root_disk_growth=1
        openstack flavor create lab --vcpus 1 --ram 1024 --disk 5
        openstack image create debian --public --disk-format qcow2 --property os_admin_user=debian --file {cloud_image()}"""
    )
    return machine


@pytest.fixture(autouse=True)
def service_log(machine):
    yield
    print(machine.host.run("tail -n 15 /var/lib/jetbridge/jetbridge.log /var/log/*.out"))


@pytest.fixture(scope="module")
def ann(machine):
    return Laptop(machine, "ann", "vision").log_in()
