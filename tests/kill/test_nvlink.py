"""A service that is killed around a guest's start or stop leaves no NVLink partition active."""

import pytest

from tests.system.hardware.cards import Board
from tests.system.hardware.conftest import content
from tests.system.support.child import SENT, KillPoint, killed_at
from tests.system.support.invariants import check_at_rest


@pytest.mark.parametrize("call", ["start_domain", "destroy_domain"])
def test_a_killed_operation_leaves_no_active_partition(killable, tmp_path, call):
    board, cloud = Board(tmp_path / "fabric.json"), killable
    cloud.write_fleet(content("alias", {"name": "hgx", "hardware": ["h100x8"], "config": board.config}))
    with killed_at(cloud, KillPoint(call, SENT)):
        server = cloud.wait(cloud.boot(cloud.flavor("pair", {"pci_passthrough:alias": "h100:2"})), "ACTIVE")
        cloud.delete(server["id"])
    assert len(board.active) == 1
    cloud.start()
    check_at_rest(cloud)
    if call == "start_domain":  # the build has resumed
        assert len(board.active) == 1
        cloud.delete(cloud.only_server())
        cloud.wait_gone(cloud.only_server())
    assert (board.active, set(cloud.statuses())) == ([], {"available"})
