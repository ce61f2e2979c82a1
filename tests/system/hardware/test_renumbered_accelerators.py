"""A server gets an accelerator again after its card has changed address."""

import pytest

from tests.system.support.cloud import T4, gpu
from tests.system.support.moves import post

CONFIG = {"pci": {"device_spec": []}, "accelerator": {"device_spec": [{**T4, "type": "GPU"}]}}
WAYS = {"shelve": ("SHELVED_OFFLOADED", "unshelve"), "jetbridge:release": ("SHUTOFF", "os-start")}


def card(bus):
    return [gpu(bus, vpd={"card_serial_number": "AAA"})]


@pytest.mark.parametrize("leave", WAYS)
def test_a_server_that_gives_up_a_renumbered_accelerator_gets_it_at_its_new_address(rig, leave):
    cloud, (status, back) = rig.cloud, WAYS[leave]
    post(cloud, "/accelerator/v2/device_profiles", [{"name": rig.name, "groups": [{"resources:PGPU": "1"}]}])
    rig.set(devices=card(0x3B), config=CONFIG)
    server = rig.boot(None, {"accel:device_profile": rig.name})
    rig.act(server, "os-stop")
    rig.reboot(devices=card(0x5E))
    assert [each["subject"] for each in rig.audit()] == ["0000:3b:00.0"]

    cloud.act(server, leave)
    cloud.wait(server, status)
    assert rig.act(server, back) == "ACTIVE"
    assert (list(rig.guest(server).vfio_devices), rig.audit()) == (["0000:5e:00.0"], [])
