import shutil

import pytest

from lab.stock_host import RELEASES, stock_host
from tests.stock.server import Server, install_tutorial


@pytest.fixture(scope="session", params=RELEASES)
def installed(request, tmp_path_factory):
    """A release after the tutorial's "Install", with a package of this checkout."""
    folder = tmp_path_factory.mktemp(request.param)
    install_tutorial(request.param, folder)
    yield folder
    shutil.rmtree(folder)


@pytest.fixture(scope="class")
def server(installed, tmp_path_factory):
    folder = tmp_path_factory.mktemp("host")
    with stock_host(installed, folder) as machine:
        yield Server(machine)
    shutil.rmtree(folder)


@pytest.fixture(autouse=True)
def logs(server):
    yield
    print(server.host.run("journalctl -q -n 30 -u 'jetbridge*' -u libvirtd; dmesg | grep DENIED", check=False))
