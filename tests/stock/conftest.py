import shutil

import pytest

from lab.stock_host import RELEASES, install, stock_host
from tests.guest.installed import build_wheel
from tests.stock.server import Server, tutorial

SHARE_PACKAGES = {"debian12": [], "debian13": ["virtiofsd"]}
"""The packages that docs/how-to/shares.md adds."""


@pytest.fixture(scope="session", params=RELEASES)
def installed(request, tmp_path_factory):
    """A release after the tutorial's "Install", with a wheel of this checkout."""
    folder = tmp_path_factory.mktemp(request.param)
    wheel = build_wheel(folder)
    lines = [command.text for command in tutorial("install")]
    packages = [word for line in lines if line.startswith("apt ") for word in line.split()[3:]]
    packages += SHARE_PACKAGES[request.param]
    commands = "\n".join(line for line in lines if not line.startswith("apt "))
    install(request.param, packages, wheel, commands.replace("'.[", f"'{wheel.name}["), folder)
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
