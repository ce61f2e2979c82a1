"""An admin raises the MTU of the routed network."""

from functools import partial

import pytest

from jetbridge.api.network import routes as network
from jetbridge.db import routed, routed_state
from jetbridge.model.networks.routed import NETWORK_ID
from tests.unit.api.app import open_api


@pytest.fixture
def api(tmp_path):
    with open_api(tmp_path, [network.router]) as api:
        api.services.database.write(partial(routed.create, cidr="10.0.0.0/16"))
        yield api


def set_mtu(api, mtu):
    return api.request("PUT", f"/network/v2.0/networks/{NETWORK_ID}", json={"network": {"mtu": mtu}})


def state(api, since=None):
    with api.services.database.read() as conn:
        return routed_state.read(conn, since)


def test_hosts_that_follow_the_changes_get_the_new_mtu(api):
    before = state(api)
    assert set_mtu(api, 8920).json()["network"]["mtu"] == 8920
    assert state(api, before).network.mtu == 8920


@pytest.mark.parametrize("mtu", [0, 1499, 9001])
def test_an_mtu_out_of_range_is_refused(api, mtu):
    assert f"mtu. Value: {mtu}. Give 1500 to 9000." in set_mtu(api, mtu).text
    assert state(api).network.mtu == 1500
