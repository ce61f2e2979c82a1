import pytest

from lab.private_host import private_host


@pytest.fixture(scope="module")
def host():
    with private_host() as started:
        yield started
