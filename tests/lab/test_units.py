"""The shipped units under real systemd, with a real Linux guest."""

import base64
import re

import pytest

from jetbridge.install.shipped import shipped_text
from lab.cache import LAB, PROJECT
from lab.hardware import NIC0
from tests.lab.cloud import Cloud, Guest, wait_for
from tests.lab.setups import Setup, alias, device_spec

SETUP = Setup(
    "units",
    {
        "DEFAULT": ("update_resources_interval = 300",),
        "pci": (device_spec(address=NIC0.address), alias("NIC", NIC0.ids), "cleaner = /bin/sh /etc/jetbridge/clean"),
    },
)
SYSTEMCTL = "nsenter --all --target $(pgrep --parent $(cat /run/units.pid)) systemctl"
MARKER = "/sys/bus/pci/devices/{}/d3cold_allowed"


def install_units(machine):
    for unit in ("jetbridge.service", "jetbridge-helper.service"):
        # The clients are outside L1.
        machine.put(f"/run/units/{unit}", shipped_text(unit).replace("--listen 127.0.0.1", "--listen 0.0.0.0"))
    if PROJECT.parts[1] in ("home", "root", "tmp"):
        machine.put(
            "/run/units/service.d/checkout.conf", f"[Service]\nProtectHome=tmpfs\nBindReadOnlyPaths={PROJECT}\n"
        )
    # L1 has no polkit, which would admit the group.
    machine.put(
        "/etc/libvirt/libvirtd.conf", 'unix_sock_group="libvirt"\nunix_sock_rw_perms="0770"\nauth_unix_rw="none"\n'
    )
    machine.run(
        "id jetbridge || useradd --system --user-group --groups libvirt jetbridge; rm -rf /var/lib/jetbridge;"
        " read pid </run/libvirtd.pid; kill $pid; while [ -e /run/libvirtd.pid ]; do sleep 1; done; libvirtd -d"
    )


@pytest.fixture(scope="module")
def cloud(machine, serving, tmp_path_factory):
    cloud = Cloud(machine, tmp_path_factory.mktemp("units"), SETUP)
    cloud.install()
    serving.clear()
    cloud.state = "/var/lib/jetbridge"
    machine.put("/etc/jetbridge/clean", f"echo 0 >{MARKER.format('$1')}\n")
    install_units(machine)
    machine.run(f"setsid {LAB}/l1/systemd </dev/null >/run/units.log 2>&1 &")
    try:
        wait_for("systemd runs", lambda: machine.attempt(f"{SYSTEMCTL} is-system-running")[0] == 0 or None, 120, 3)
        machine.run(f"{SYSTEMCTL} start jetbridge", timeout=1800)
        cloud.wait_reported()
        yield cloud
        machine.run(
            f"{SYSTEMCTL} stop jetbridge jetbridge-helper && ! {SYSTEMCTL} is-failed jetbridge jetbridge-helper"
        )
    finally:
        print(
            machine.attempt("cat /run/units.log; kill -9 $(cat /run/units.pid); rm -r /run/systemd/system")[1],
            cloud.log(20),
        )


def test_linux_drives_a_device_under_the_shipped_units(cloud, machine, scenario):
    """Under systemd, Linux binds its driver to the device, and the cleaner then writes to sysfs."""
    scenario.device = NIC0.name
    process = machine.run("ps -eo user:12,args | grep '[j]etbridge up'")
    assert process.split()[0] == "jetbridge"
    machine.run(f"echo 1 >{MARKER.format(NIC0.address)}")

    compute = cloud.sdk.compute
    flavor = compute.create_flavor(name="nic", ram=256, vcpus=1, disk=0)
    compute.create_flavor_extra_specs(flavor, {"pci_passthrough:alias": "NIC:1"})
    script = base64.b64encode(f"/usr/bin/lspci -nk -d {NIC0.ids}; cat /sys/class/net/*/address".encode()).decode()
    server = compute.create_server(
        name="linux", flavor_id=flavor.id, image_id=cloud.upload_linux(), networks="none", user_data=script
    )
    assert cloud.settled(server.id).status == "ACTIVE", cloud.log()
    guest = Guest(cloud, server.id)
    guest.wait_for_linux()
    console = guest.console()
    assert re.search(f"{NIC0.ids}.*Kernel driver in use: e1000e.*{NIC0.mac}", console, re.DOTALL), console
    scenario.evidence.append(f"lspci: {NIC0.ids} on e1000e, MAC {NIC0.mac}")

    cloud.delete(server.id)
    cloud.device_is(NIC0.address, "available")
    assert machine.read(MARKER.format(NIC0.address)) == "0"
    scenario.evidence.append("the helper's cleaner wrote to sysfs")
