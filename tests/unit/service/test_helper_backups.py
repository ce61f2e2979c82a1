"""The helper connects the agent to a backup job's socket, and to no other."""

import socket
import tempfile
from pathlib import Path

import pytest

from jetbridge.config.settings import Settings
from jetbridge.errors import HypervisorError
from jetbridge.service.helper.actions import Machine
from jetbridge.service.helper.server import serving
from jetbridge.virt.helper import BACKUP_SOCKET, Helper
from jetbridge.virt.libvirt.files import LocalHostFiles

DOMAIN = "domain-1-instance-00000001"


@pytest.fixture
def folder():
    with tempfile.TemporaryDirectory() as short:  # a socket's path is limited
        Path(short, DOMAIN).mkdir()
        yield Path(short)


@pytest.fixture
def helper(folder):
    with serving(folder / "helper", Machine(Settings, LocalHostFiles(folder), folder, domain_folders=folder)):
        yield Helper(str(folder / "helper"))


def test_the_agent_gets_a_connected_socket(folder, helper):
    qemu = socket.create_server(str(folder / DOMAIN / BACKUP_SOCKET), family=socket.AF_UNIX)
    with qemu, helper.connect("connect_backup", folder=DOMAIN) as ours, qemu.accept()[0] as theirs:
        theirs.sendall(b"NBDMAGIC")
        assert ours.recv(8) == b"NBDMAGIC"


def test_a_link_or_another_folder_is_refused(folder, helper):
    with socket.create_server(str(folder / BACKUP_SOCKET), family=socket.AF_UNIX):
        (folder / DOMAIN / BACKUP_SOCKET).symlink_to(folder / BACKUP_SOCKET)
        (folder / "domain-2-link").symlink_to(folder)
        refusals = {
            DOMAIN: "is not a socket",
            "domain-2-link": "Not a directory",
            f"{DOMAIN}/..": "not libvirt's folder",
        }
        for name, reason in refusals.items():
            with pytest.raises(HypervisorError, match=reason):
                helper.connect("connect_backup", folder=name)
