"""A restore takes no protection from a volume or a server."""

import pytest

from jetbridge.cli.main import run
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.moves import Guest, post
from tests.system.support.restores import back_up, forgotten, hosts, restore
from tests.system.support.volumes import GPU, Volume, volume_files

pytestmark = [pytest.mark.all_in_one, pytest.mark.slow]


def spare(guest, volume):
    body = {"volumeAttachment": {"volumeId": volume.id, "delete_on_termination": False}}
    guest.cloud.client.put(f"/servers/{guest.id}/os-volume_attachments/{volume.id}", json=body).raise_for_status()


def doomed(guest):
    attached = guest.cloud.show(guest.id)["os-extended-volumes:volumes_attached"]
    return [each["id"] for each in attached if each["delete_on_termination"]]


@pytest.mark.ci
def test_a_volume_that_was_spared_after_the_backup_outlives_its_server(launch):
    cloud = launch(hosts(1))
    guest = Guest.boot(cloud, {})
    spared, scratch = (Volume.attached_with_marker(guest, delete_on_termination=True) for _ in range(2))
    with forgotten(cloud):
        spare(guest, spared)
    assert doomed(guest) == [scratch.id]
    cloud.act(guest.id, "forceDelete")
    cloud.until(lambda: scratch.id not in volume_files(cloud), "the scratch volume is deleted")
    assert spared.wait("available").id in volume_files(cloud)


@pytest.mark.parametrize("loss", ["missing", "damaged", "dump"])
def test_without_the_replaced_database_every_volume_is_spared(launch, loss):
    cloud = launch(hosts(1))
    guest, database = Guest.boot(cloud, {}), cloud.state / "jetbridge.sqlite3"
    Volume.attached_with_marker(guest, delete_on_termination=True)
    back_up(cloud)
    cloud.stop()
    if loss == "dump":
        assert run(["db", "upgrade", "--restored", "--state-dir", str(cloud.state)]) == 0
    else:
        for path in cloud.state.glob(f"{database.name}*"):
            path.unlink()
        if loss == "damaged":
            database.write_bytes(b"damaged" * 1000)
        assert "delete_on_termination is cleared" in str(restore(cloud))
    cloud.start()
    assert doomed(guest) == []


def test_a_later_lock_and_a_later_extension_stay(launch):
    cloud = launch(fleet(host("h1", [gpu(1)])))
    guest, unlocked = Guest.boot(cloud, {**GPU, "jetbridge:time_limit": "1h"}), Guest.boot(cloud, {})
    path = f"/jetbridge/v1/servers/{guest.id}/deadline"
    cloud.act(unlocked.id, "lock")
    back_up(cloud)
    extended = post(cloud, path, {"extend": "5h"})["deadline"]
    cloud.client.post(f"/servers/{guest.id}/action", json={"lock": {"locked_reason": "thesis"}}).raise_for_status()
    cloud.act(unlocked.id, "unlock")
    [lost] = [each for each in restore(cloud) if "loses its later changes" in each]
    assert lost.endswith(f"({unlocked.id}) loses its later changes of: lock")
    cloud.start()
    assert cloud.client.get(f"{cloud.url}{path}").json()["deadline"] == extended
    assert (cloud.show(guest.id)["locked_reason"], cloud.show(unlocked.id)["locked"]) == ("thesis", True)
    assert cloud.sql("SELECT DISTINCT locked_by FROM instances") == [("admin",)]
