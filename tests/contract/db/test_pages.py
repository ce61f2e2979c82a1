"""A page of a list loads only its rows, and following the markers gives each row once."""

from dataclasses import replace
from datetime import datetime, timedelta
from itertools import islice

import pytest

from jetbridge.db import images, operations, ports, tables, volume_lists, volumes
from jetbridge.db.paging import Page
from jetbridge.db.volume_lists import VolumeFilter
from jetbridge.errors import Invalid
from jetbridge.model.image import Image, ImageStatus
from jetbridge.model.local_volume import LocalVolume
from jetbridge.model.networks.network import Port
from jetbridge.model.volume import Attachment, AttachmentStatus

IDS = [f"{number:02}" for number in range(60)]
LISTS = {
    "volumes": (
        lambda conn, page, project="p": volume_lists.matching(conn, VolumeFilter(False, {"project_id": project}), page),
        "metadata",
    ),
    "images": (lambda conn, page, project="p": images.usable(conn, project, page), "properties"),
    "ports": (lambda conn, page, project="p": ports.matching(conn, page, project_id=project), "profile"),
}


@pytest.fixture
def filled(database):
    def write(conn):
        for number, key in enumerate(IDS):
            at, name = datetime(2027, 1, 1) + timedelta(seconds=number // 4), "ab"[number % 2] if number % 3 else None
            fields = {"name": name, "bootable": number % 2 == 0, "metadata": {"tens": key[0]}, "created_at": at}
            volumes.create(conn, LocalVolume(key, "p", "u", 1, "available", **fields))
            images.insert(conn, Image(key, "p", ImageStatus.QUEUED, at, name))
            ports.create(conn, Port(id=key, network_id="n", project_id="p", mac=key, name=name or ""), now=at)
        volumes.save_attachment(conn, Attachment("a", "07", "server", AttachmentStatus.ATTACHED))

    database.write(write)
    return database


def walk(conn, listed, sort, size=7):
    found = []
    while page := list(islice(listed(conn, Page(size, found[-1].id if found else None, sort)), size)):
        found += page
    return found


def test_the_markers_lead_through_each_list_in_order(filled):
    with filled.read() as conn:
        for listed, _ in LISTS.values():
            assert [each.id for each in walk(conn, listed, (("created_at", "desc"),))] == IDS[::-1]
            by_name = [(each.name or "", each.id) for each in walk(conn, listed, (("name", "asc"),))]
            assert (len(by_name), by_name) == (60, sorted(by_name))
            with pytest.raises(Invalid, match="marker"):
                list(listed(conn, Page(1, "07"), "other"))


def test_a_page_does_not_load_the_other_rows(filled):
    for name, (listed, column) in LISTS.items():
        table = getattr(tables, name)
        damage = table.update().where(table.c.id.not_in(["10", "11", "12"])).values({column: "not JSON"})
        filled.write(lambda conn, damage=damage: conn.execute(damage))
        with filled.read() as conn:
            found = islice(listed(conn, Page(3, "09", (("created_at", "asc"),))), 3)
            assert [each.id for each in found] == ["10", "11", "12"]


def test_volumes_are_filtered_and_sorted_by_the_fields_that_the_api_shows(filled):
    listed, _ = LISTS["volumes"]
    with filled.read() as conn:
        assert [each.id for each in volume_lists.matching(conn, VolumeFilter(False, {"status": "in-use"}))] == ["07"]
        assert walk(conn, listed, (("status", "desc"),))[0].id == "07"
        assert [each.bootable for each in walk(conn, listed, (("bootable", "asc"),))] == [False] * 30 + [True] * 30
        wanted = VolumeFilter(False, {"bootable": 1}, {"tens": "0"})
        assert [each.id for each in volume_lists.matching(conn, wanted, Page(2))] == ["08", "06", "04", "02", "00"]
        assert (volume_lists.count(conn, wanted), volume_lists.count(conn, VolumeFilter(snapshots=True))) == (5, 0)


def test_migrations_are_paged_by_uuid_within_a_project(database):
    def write(conn):
        for key in "abcde":
            details = {"uuid": key, "project_id": "q" if key == "c" else "p%", "spec": {"project_id": "p%"}}
            operations.save(conn, replace(operations.new("server", "resize"), details=details))

    database.write(write)
    with database.read() as conn:
        assert [each.details["uuid"] for each in operations.migrations(conn, "p%", Page(1, "e"))] == list("dba")
        with pytest.raises(Invalid, match="marker"):
            operations.migrations(conn, "p%", Page(1, "c"))
