"""Checks that an interrupted transfer has left nothing behind."""

from tests.kill.results import check_results
from tests.system.support.moves import check_agreement
from tests.system.support.transfers import leftovers
from tests.system.support.volumes import check_attachments


def check_clean(cloud):
    check_agreement(cloud)
    for name in ("h1", "h2"):
        cloud.update_resources(name)
    cloud.until(lambda: not leftovers(cloud.state), "nothing is left", lambda: leftovers(cloud.state))
    check_attachments(cloud)
    check_results(cloud)
