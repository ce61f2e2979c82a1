"""SIGKILL of the service while it creates, copies, extends, uploads or deletes a local volume."""

from contextlib import suppress

import httpx
import pytest

from jetbridge.model.workflow import WORKFLOWS
from jetbridge.virt.simulated.disks import read_data, write_data
from tests.kill.steps import PART_MOMENTS
from tests.system.support.block_storage import BlockStorage
from tests.system.support.child import KillPoint
from tests.system.support.cloud import fleet, host

CASES = {
    "create": "create-volume-file",
    "snapshot": "create-volume-file",
    "extend": "extend-volume-file",
    "delete": "delete-volume-file",
    "failed-extend": "fail-volume",
    "upload": "upload-volume-file",
    "failed-upload": "drop-image",
}


@pytest.mark.ci
def test_every_step_has_a_case():
    steps = {name for kind in ("create", "extend", "upload", "delete") for name in WORKFLOWS[f"volume-{kind}"].steps}
    assert steps == set(CASES.values())


@pytest.mark.parametrize("moment", PART_MOMENTS)
@pytest.mark.parametrize("case", CASES)
def test_the_change_ends_after_a_restart_and_the_data_is_kept(killable, tmp_path, case, moment):
    cloud = killable
    cloud.write_fleet(fleet(host("h1", [])))
    cloud.start()
    storage = BlockStorage(cloud)
    volume = storage.create()
    file, away = storage.file(volume), tmp_path / "away"
    write_data(file, volume)
    if case.startswith("failed-"):
        file.rename(away)
    extend = ("POST", f"/volumes/{volume}/action", {"os-extend": {"new_size": 2}})
    upload = ("POST", f"/volumes/{volume}/action", {"os-volume_upload_image": {"image_name": "uploaded"}})
    request = {
        "create": ("POST", "/volumes", {"volume": {"size": 1, "imageRef": cloud.image()}}),
        "snapshot": ("POST", "/snapshots", {"snapshot": {"volume_id": volume}}),
        "delete": ("DELETE", f"/volumes/{volume}"),
        **dict.fromkeys(("upload", "failed-upload"), upload),
    }.get(case, extend)
    cloud.arm(KillPoint(CASES[case], moment))
    with suppress(httpx.TransportError):
        storage.ok(*request)
    cloud.wait_killed()
    if case == "snapshot" and moment == PART_MOMENTS[0]:  # as if the copy had been cut short
        [(copy,)] = cloud.sql("SELECT id FROM volumes WHERE status = 'creating'")
        file.with_name(f".staging-{copy}").mkdir()
        file.with_name(f".staging-{copy}").joinpath("volume").write_text("partial")
    if case.startswith("failed-"):
        away.rename(file)
    cloud.start()
    cloud.until(lambda: not cloud.sql("SELECT id FROM builds WHERE state IN ('queued', 'running')"), "it has ended")
    rows = cloud.sql("SELECT id, status, size_gb + growth_gb, image_id FROM volumes")
    sizes = {"create": [1, 1], "snapshot": [1, 1], "extend": [2], "delete": []}.get(case, [1])
    assert [row[1:3] for row in rows] == [("available", size) for size in sizes]
    assert sorted(storage.leftovers()) == sorted(f"{row[0]}.{kind}" for row in rows for kind in ("json", "raw"))
    assert all(read_data(storage.file(row[0])) == volume for row in rows if row[3] is None)
    assert storage.audit() == []
    assert cloud.sql("SELECT status FROM images WHERE name = 'uploaded'") == [("active",)] * (case == "upload")
