"""Archives as a backup reads and restores them, and what such a transfer may leave on a host."""

import shutil
from pathlib import Path

J = "/jetbridge/v1"


def archive_of(guest):
    cloud = guest.cloud
    response = cloud.client.get(f"{cloud.url}{J}/servers/{guest.id}/archive?volumes=true")
    assert response.is_success, response.text
    return response.content


def condition_of(guest):
    cloud = guest.cloud
    path = f"{J}/servers/{guest.id}/archive/fingerprint?volumes=true"
    return cloud.client.get(f"{cloud.url}{path}").raise_for_status().json()


def restore_as_new(cloud, content, **parameters):
    return cloud.client.post(f"{cloud.url}{J}/imports", params={"restore": True, **parameters}, content=content)


def restore_in_place(guest, volumes, content):
    cloud, parameters = guest.cloud, {"server": guest.id, "volume": [each.id for each in volumes]}
    return cloud.client.post(f"{cloud.url}{J}/restores", params=parameters, content=content)


def lose_files(guest, *volumes):
    """Stop a simulated server, and delete its folder and these volumes' files."""
    guest.do("os-stop")
    shutil.rmtree(guest.disk.parent)
    for each in volumes:
        each.file.unlink()


def leftovers(folder):
    """Return the temporary folders of transfers below a state folder."""
    return [each for pattern in (".upload*", ".staging-*") for each in folder.rglob(pattern)]


def more_than_the_sockets_hold():
    """Return a disk's content whose download cannot end while its client reads nothing.

    A download crosses up to four connections, and the largest buffers of each depend on the kernel.
    """
    largest = [int(Path("/proc/sys/net/ipv4", name).read_text().split()[-1]) for name in ("tcp_rmem", "tcp_wmem")]
    in_the_relays = 8 << 20
    return "x" * (4 * sum(largest) + in_the_relays)
