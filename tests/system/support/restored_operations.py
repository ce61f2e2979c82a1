"""Restores a database that has unfinished operations."""

import shutil

from jetbridge.service.restore import restore_backup
from tests.system.support.invariants import check_always


def restore(cloud, archive):
    """Restore, and let the conductor and the hosts do everything that they do by themselves."""
    cloud.stop()
    restore_backup(archive, cloud.state, lambda _: None)
    for replaced in cloud.state.glob("restore-*"):
        shutil.rmtree(replaced)
    cloud.start()
    wait_idle(cloud)
    for (name,) in cloud.sql("SELECT host FROM compute_nodes WHERE deleted = 0"):
        cloud.update_resources(name)
    check_always(cloud)


def wait_idle(cloud):
    def busy():
        return cloud.sql(
            "SELECT kind, step FROM builds WHERE state IN ('running', 'queued') OR step = 'wait' AND state = 'waiting'"
        )

    cloud.until(lambda: not busy(), "no operation is left", busy)
