"""Which servers can be saved to an archive."""

import pytest

from jetbridge.api.jetbridge.recovery.rules import save_checks
from jetbridge.errors import Conflict
from jetbridge.model.admission import Facts
from jetbridge.model.block_device import BlockDevice
from jetbridge.model.server import PowerState, TaskState
from tests.unit.api.recovery.build import BOOT, FROM_VOLUME, server

BOOT_VOLUME = BlockDevice("mapping", BOOT, "vda", slot=None, compute_node_id=1)


@pytest.mark.parametrize(
    "changes", [{"launched_at": None}, {"task_state": TaskState.DELETING}, {"flavor": FROM_VOLUME}]
)
def test_a_server_without_a_root_disk_is_refused(changes):
    save_checks.require_root_disk(server(), with_volumes=False)
    with pytest.raises(Conflict, match="is not built, is being deleted, or has no root disk"):
        save_checks.require_root_disk(server(**changes), with_volumes=True)


def test_a_boot_volume_must_be_asked_for():
    from_volume = server(flavor=FROM_VOLUME, volumes=(BOOT_VOLUME,))
    save_checks.require_root_disk(from_volume, with_volumes=True)
    with pytest.raises(Conflict, match="Export it with --volumes"):
        save_checks.require_root_disk(from_volume, with_volumes=False)


def test_a_host_that_is_down_is_named_before_the_image():
    with pytest.raises(Conflict, match=r"is down\. Retry"):
        save_checks.require_readable(Facts(server(), host_is_up=False, needs_quiesce=True))


@pytest.mark.parametrize("state", [PowerState.RUNNING, PowerState.PAUSED])
def test_an_image_that_needs_a_freeze_is_saved_only_without_a_guest(state):
    save_checks.require_readable(Facts(server(power_state=state)))
    save_checks.require_readable(Facts(server(power_state=state, host=None), needs_quiesce=True))
    save_checks.require_readable(Facts(server(power_state=PowerState.SHUTDOWN), needs_quiesce=True))
    with pytest.raises(Conflict, match="os_require_quiesce"):
        save_checks.require_readable(Facts(server(power_state=state), needs_quiesce=True))
