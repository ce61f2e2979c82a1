import pytest

from jetbridge.model.host_reserve import Promised, default_reserve, grown_reserve


@pytest.mark.parametrize(("memory_gb", "reserve_mb"), [(2, 512), (12, 1024), (24, 2048), (64, 3358), (1024, 23019)])
def test_the_default_reserve_fits_the_host(memory_gb, reserve_mb):
    assert default_reserve(memory_gb * 1024) == reserve_mb


def test_a_start_that_does_not_fit_anyway_holds_nothing_back():
    assert grown_reserve(512, 3000, 64000, Promised(starts=(63600, 62000))) == 2000


def test_the_reserve_never_shrinks_for_servers():
    assert grown_reserve(2000, 3000, 64000, Promised(held=63000)) == 2000
