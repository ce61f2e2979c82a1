import pytest

from tests.beside_nova.cloud import fill_nova
from tests.beside_nova.nova import running_nova
from tests.openstack.services import running_openstack


@pytest.fixture(scope="session")
def nova(tmp_path_factory):
    folder = tmp_path_factory.mktemp("openstack")
    with running_openstack(folder) as openstack, running_nova(openstack, folder / "nova") as started:
        fill_nova(started)
        yield started
