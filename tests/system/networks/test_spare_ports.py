"""A running guest takes NICs until its spare PCIe ports are used."""

import pytest

from jetbridge.virt.guest.pcie_ports import SPARE_PORTS
from tests.system.support.cloud import fleet, host, running
from tests.system.support.moves import Guest, check_agreement

pytestmark = pytest.mark.all_in_one


def test_a_nic_without_a_free_port_is_refused_with_advice_that_works(tmp_path):
    with running(tmp_path, fleet(host("h1", []))) as cloud:
        cloud.wait_hosts_reported()
        guest = Guest.boot(cloud, {})
        path = f"/servers/{guest.id}/os-interface"
        *accepted, refused = (cloud.client.post(path, json={"interfaceAttachment": {}}) for _ in range(SPARE_PORTS + 1))
        assert [each.status_code for each in accepted] == [200] * SPARE_PORTS
        assert refused.status_code == 409
        assert "Stop the server" in refused.text
        assert len(cloud.client.get(path).json()["interfaceAttachments"]) == SPARE_PORTS
        guest.do("os-stop")
        assert cloud.client.post(path, json={"interfaceAttachment": {}}).status_code == 200
        assert (guest.do("os-start"), guest.xml.count("<interface ")) == ("ACTIVE", SPARE_PORTS + 1)
        check_agreement(cloud)
