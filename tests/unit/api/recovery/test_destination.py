"""Where a restore's data goes, and what the restored server claims there."""

from dataclasses import replace

import pytest

from jetbridge.api.jetbridge.recovery.rules import destination
from jetbridge.api.jetbridge.recovery.rules.destination import Hosts
from jetbridge.errors import Conflict
from jetbridge.model.footprint import reduced
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Footprint
from jetbridge.pci.device import Condition
from jetbridge.pci.request import PciRequest
from tests.unit.api.recovery.build import SMALL, VM, server, volume
from tests.unit.pci.build import device

BOTH = frozenset({"h1", "h2"})
SPEC = RequestSpec(VM, "p", SMALL, None, pci_requests=(PciRequest("r1", 1, (), "gpu"), PciRequest("r2", 1, (), "nvme")))
GPU = device("0000:01:00.0", request_id="r1", extra_info={"class": "0x030200"})
DRIVE = device("0000:02:00.0", request_id="r2", extra_info={"class": "0x010802"})


def test_new_volumes_and_those_of_a_lost_host_go_to_one_host():
    volumes = {key: volume(key, host=host) for key, host in (("stays", "h1"), ("lost", "gone"), ("new", None))}
    assert [each.id for each in destination.homeless(volumes, Hosts(BOTH))] == ["lost", "new"]
    placed = destination.placed(volumes, Hosts(BOTH), "h2")
    assert {key: each.host for key, each in placed.items()} == {"stays": "h1", "lost": "h2", "new": "h2"}


def test_a_server_needs_an_enabled_host():
    destination.require_one_enabled(Hosts(BOTH, disabled=frozenset({"h1"})))
    destination.require_one_enabled(Hosts(frozenset()))
    with pytest.raises(Conflict, match="--enable h1 nova-compute"):
        destination.require_one_enabled(Hosts(BOTH, disabled=BOTH | {"gone"}))


def test_a_host_that_is_forced_down_gets_nothing():
    assert destination.last_resort(Hosts(BOTH, with_new_folder=frozenset({"gone", "h2"}))) == "h2"
    assert destination.last_resort(Hosts(BOTH, with_new_folder=frozenset({"gone"}))) is None
    destination.require_usable("h1", Hosts(BOTH))
    with pytest.raises(Conflict, match="The only host, gone, is forced down"):
        destination.require_usable("gone", Hosts(BOTH))


@pytest.mark.parametrize(("drive", "kept"), [(DRIVE, ["nvme"]), (replace(DRIVE, condition=Condition.LOST), [])])
def test_on_its_own_host_a_server_keeps_only_a_drive_that_is_still_there(drive, kept):
    spec = destination.released_on_own_host(server(), SPEC, SPEC, [GPU, drive])
    assert [each.alias_name for each in spec.pci_requests] == kept
    assert (spec.force_host, spec.flavor.vcpus) == ("h1", 0)


@pytest.mark.parametrize(
    ("own_host", "kept", "upload_host", "order"),
    [
        pytest.param(None, (), None, [(None, False), (None, True)], id="no host"),
        pytest.param("h1", (), None, [("h1", False), ("h1", True), (None, False), (None, True)], id="own host first"),
        pytest.param("h1", ("r2",), None, [("h1", False), ("h1", True)], id="a drive keeps it there"),
        pytest.param(None, (), "h2", [("h2", False), (None, False), ("h2", True), (None, True)], id="uploaded"),
    ],
)
def test_the_order_of_hosts_and_of_claims_for_data_alone(own_host, kept, upload_host, order):
    released = replace(reduced(SPEC, Footprint.DISKS_ONLY, kept), force_host=own_host)
    tried = destination.requests_to_try(released, upload_host)
    assert [(each.force_host, each.is_data_only) for each in tried] == order
