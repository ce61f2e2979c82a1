"""A host that loses memory under its servers has the right allocations again once the memory is back."""

from tests.system.support.cloud import fleet, host
from tests.system.support.moves import Guest, check_agreement

WHOLE, HALF = (fleet(host("h1", [], memory_mb=each)) for each in (32768, 16384))


def test_a_resize_is_reverted_to_a_size_that_the_host_no_longer_has(launch):
    cloud = launch(WHOLE)
    guest = Guest.boot(cloud, {}, ram=25600)
    guest.resize({}, ram=512)
    cloud.reload(HALF)
    cloud.update_resources("h1")
    guest.do("revertResize")
    cloud.reload(WHOLE)
    cloud.update_resources("h1")
    check_agreement(cloud)
