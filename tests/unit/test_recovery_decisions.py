"""Which disks `disks recover --all` takes, and which notes of a joined host are readable."""

import json
from dataclasses import replace
from datetime import datetime
from uuid import uuid4

import pytest

from jetbridge.db import server_notes
from jetbridge.model.disk import DiskKind, UnusedDisk, VolumeNote
from jetbridge.model.flavor import Flavor
from jetbridge.model.recovery import latest, review_folder, review_volume
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import PowerState, Server, VmState

UUID, FLAVOR = str(uuid4()), Flavor(1, "1", "small", 1, 512, 1)
SERVER = Server(1, UUID, "vm", "p", "u", VmState.ACTIVE, None, PowerState.RUNNING, FLAVOR, None, datetime(2026, 1, 1))
ON_H1 = replace(SERVER, host="h1", launched_at=SERVER.created_at)
SHELVED = replace(ON_H1, host=None, shelved_image="image")
NOTE = server_notes.describe(SERVER, RequestSpec(UUID, "p", FLAVOR, None))


def folder(host, guest=None, **more):
    return UnusedDisk(f"{host}-{guest}", DiskKind.LOST, host, UUID, NOTE, guest=guest, joined=True, **more)


@pytest.mark.parametrize(
    ("server", "disks", "chosen"),
    [
        pytest.param(None, [folder("h1")], 0, id="the only disk"),
        pytest.param(None, [folder("h1"), folder("h2", "shutoff")], 1, id="the disk with the guest"),
        pytest.param(None, [folder("h1", "shutoff"), folder("h2", "running")], None, id="two guests"),
        pytest.param(None, [replace(folder("h1"), note=None)], None, id="no description"),
        pytest.param(ON_H1, [folder("h2", "running")], None, id="the server has its own guest"),
        pytest.param(ON_H1, [folder("h1")], None, id="an earlier disk"),
        pytest.param(ON_H1, [folder("h1", "running")], 0, id="rebuilt after the backup"),
        pytest.param(replace(ON_H1, power_state=PowerState.NOSTATE), [folder("h2", "running")], 0, id="moved"),
        pytest.param(SHELVED, [folder("h2")], None, id="older than the shelved disk"),
        pytest.param(replace(SHELVED, shelved_image=None), [folder("h2")], 0, id="a failed recovery"),
    ],
)
def test_only_the_disk_last_in_use_is_recovered_without_a_choice(server, disks, chosen):
    assert latest(disks, {UUID: server} if server else {}, ()) == ([] if chosen is None else [disks[chosen]])


def test_the_disk_of_a_deleted_server_is_not_recovered_without_a_choice():
    assert latest([folder("h1", "running")], {}, {UUID}) == []


@pytest.mark.parametrize(
    ("server", "asks"), [(None, False), (replace(ON_H1, host="h2"), False), (ON_H1, True), (SHELVED, True)]
)
def test_even_a_signed_disk_needs_consent_to_replace_that_of_a_server_elsewhere(server, asks):
    review = review_folder(folder("h2", signed=True), server, [], {})
    assert (bool(review.risks), review.unverified) == (asks, ())


def test_a_server_or_volume_that_two_hosts_claim_needs_consent():
    volume = UnusedDisk(UUID, DiskKind.VOLUME, "h2", volume=VolumeNote(None, "p", 1), joined=True)
    assert "host h1" in review_volume(volume, [volume, replace(volume, host="h1")], is_recorded=False).risks[0]
    assert "host h1" in review_folder(folder("h2"), None, [folder("h1", "running")], {}).risks[0]


@pytest.mark.parametrize(
    ("path", "value"),
    [
        ("name", "x" * 256),
        ("project_id", "p\0"),
        ("nics", [{"network_id": "n", "mac": "'/><a"}]),
        ("spec.flavor.vcpus", -4),
        ("spec.flavor.vcpus", "4"),
        ("spec.flavor.memory_mb", 2**63),
        ("spec.flavor.extra_specs", {"key": 1}),
        ("spec.image.properties", {"kernel_id": ["image"]}),
        ("spec.image.id", 7),
        ("spec.scheduler_hints", {"share": [1]}),
    ],
)
def test_a_note_that_the_api_could_not_have_written_is_ignored(path, value):
    note = parent = json.loads(server_notes.to_text(NOTE))
    assert server_notes.from_text(json.dumps(note)) is not None
    *parents, key = path.split(".")
    for name in parents:
        parent = parent[name]
    parent[key] = value
    assert server_notes.from_text(json.dumps(note)) is None
