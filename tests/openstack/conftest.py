import os
from pathlib import Path

import pytest

from tests.openstack.services import OpenStack, running_openstack


@pytest.fixture(scope="session")
def openstack(tmp_path_factory):
    if folder := os.environ.get("JETBRIDGE_TEST_OPENSTACK"):
        yield OpenStack(Path(folder))
        return
    with running_openstack(tmp_path_factory.mktemp("openstack")) as started:
        yield started
