"""The embedded Image API."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import anyio
import pytest

from jetbridge.api.image import routes as image
from jetbridge.api.image.routes import PATCH_TYPES
from jetbridge.image.tiny import tiny_disk
from tests.unit.api.app import Api, PasswordFile, open_api
from tests.unit.image.files import qcow2

IMAGES = "/image/v2/images"
OCTETS = {"Content-Type": "application/octet-stream"}


@pytest.fixture
def api(tmp_path: Path) -> Iterator[Api]:
    with open_api(tmp_path, [image.router]) as api:
        yield api


@pytest.fixture
def accounts(tmp_path: Path) -> PasswordFile:
    return PasswordFile(tmp_path / "users")


def create(api: Api, headers: dict[str, str] | None = None, **body: Any) -> str:
    given = {"name": "i", "disk_format": "raw", "container_format": "bare", **body}
    response = api.post(IMAGES, json=given, headers=headers)
    assert response.status_code == 201, response.text
    return str(response.json()["id"])


def upload(api: Api, image_id: str, data: bytes, headers: dict[str, str] | None = None) -> Any:
    return api.put(f"{IMAGES}/{image_id}/file", content=data, headers={**OCTETS, **(headers or {})})


def patch(api: Api, image_id: str, *operations: Any, headers: dict[str, str] | None = None) -> Any:
    return api.patch(
        f"{IMAGES}/{image_id}", json=list(operations), headers={"Content-Type": PATCH_TYPES[0], **(headers or {})}
    )


def test_discovery_is_a_300_with_versions_that_clients_follow(api: Api) -> None:
    response = api.get("/image")
    assert response.status_code == 300
    current = response.json()["versions"][0]
    assert (current["id"], current["status"]) == ("v2.9", "CURRENT")
    assert current["links"][0]["href"] == "http://127.0.0.1:8774/image/v2/"


def test_an_uploaded_image_becomes_active_and_can_be_downloaded(api: Api) -> None:
    image_id = create(api, hw_firmware_type="uefi")
    assert api.get(f"{IMAGES}/{image_id}").json()["status"] == "queued"
    assert api.get(f"{IMAGES}/{image_id}/file").status_code == 204
    assert upload(api, image_id, tiny_disk()).status_code == 204
    shown = api.get(f"{IMAGES}/{image_id}").json()
    assert (shown["status"], shown["size"], shown["hw_firmware_type"]) == ("active", 1024 * 1024, "uefi")
    data = api.get(f"{IMAGES}/{image_id}/file")
    assert data.content == tiny_disk()
    assert data.headers["content-md5"] == shown["checksum"]


def test_an_upload_may_exceed_the_body_limit_of_other_requests(api: Api) -> None:
    image_id = create(api)
    data = bytes(range(256)) * 4096 * 9  # 9 MiB: more than one chunk
    assert upload(api, image_id, data).status_code == 204
    assert api.get(f"{IMAGES}/{image_id}/file").content == data


@pytest.mark.parametrize(
    ("data", "words"), [(qcow2(), "disk_format=raw"), (qcow2(backing_offset=512), "disk_format=raw")]
)
def test_an_upload_in_the_wrong_format_is_a_400_and_the_image_stays_queued(api: Api, data: bytes, words: str) -> None:
    image_id = create(api)
    response = upload(api, image_id, data)
    assert response.status_code == 400
    assert words in response.json()["message"]
    assert api.get(f"{IMAGES}/{image_id}").json()["status"] == "queued"


def test_upload_of_another_media_type_is_a_415(api: Api) -> None:
    response = api.put(f"{IMAGES}/{create(api)}/file", content=b"x", headers={"Content-Type": "application/json"})
    assert response.status_code == 415
    assert "application/octet-stream" in response.json()["message"]


@pytest.mark.parametrize(
    ("body", "status", "words"),
    [
        ({"disk_format": "vmdk"}, 400, ["disk_format='vmdk'", "qcow2", "qemu-img convert"]),
        ({"container_format": "ova"}, 400, ["container_format='ova'", "bare"]),
        ({"visibility": "everyone"}, 400, ["visibility='everyone'", "public"]),
        ({"min_disk": -1}, 400, ["min_disk=-1"]),
        ({"min_ram": "512"}, 400, ["min_ram='512'"]),
        ({"min_ram": True}, 400, ["min_ram=True"]),
        ({"protected": "yes"}, 400, ["protected='yes'"]),
        ({"tags": "x"}, 400, ["tags='x'"]),
        ({"tags": [1]}, 400, ["tags=1"]),
        ({"id": "x"}, 400, ["id='x'", "UUID"]),
        ({"name": "n" * 256}, 400, ["name", "255"]),
        ({"os_hidden": "yes"}, 400, ["os_hidden"]),
        ({"any_property": 5}, 400, ["any_property=5"]),
        ({"any_property": None}, 400, ["any_property=None"]),
        ({"status": "active"}, 403, ["status", "read-only"]),
        ({"size": 5}, 403, ["size", "read-only"]),
        ({"locations": []}, 403, ["locations", "read-only"]),
        ({f"p{n}": "x" for n in range(129)}, 400, ["properties", "at most 128"]),
    ],
)
def test_an_invalid_create_names_the_field_value_and_fix(
    api: Api, body: dict[str, Any], status: int, words: list[str]
) -> None:
    response = api.post(IMAGES, json=body)
    assert response.status_code == status
    assert [word for word in words if word not in response.json()["message"]] == []


@pytest.mark.parametrize("content", [b"", b"[]", b"{", b"null", b'{"name": "\\ud800"}', b"\xff"])
def test_a_malformed_body_is_a_400(api: Api, content: bytes) -> None:
    response = api.post(IMAGES, content=content, headers={"Content-Type": "application/json"})
    assert response.status_code == 400
    assert response.json()["message"]


def test_id_that_is_taken_is_a_409(api: Api) -> None:
    image_id = create(api)
    assert api.post(IMAGES, json={"id": image_id}).status_code == 409


def test_patch_sets_replaces_and_removes(api: Api) -> None:
    image_id = create(api, a="1", b="2")
    response = patch(
        api,
        image_id,
        {"op": "replace", "path": "/name", "value": "new"},
        {"op": "add", "path": "/c", "value": "3"},
        {"op": "remove", "path": "/a"},
        {"op": "replace", "path": "/b", "value": "two"},
        {"op": "replace", "path": "/tags", "value": ["t"]},
        {"op": "add", "path": "/with~1slash", "value": "x"},
    )
    assert response.status_code == 200, response.text
    shown = api.get(f"{IMAGES}/{image_id}").json()
    assert {key: shown.get(key) for key in ("name", "a", "b", "c", "tags", "with/slash")} == {
        "name": "new",
        "a": None,
        "b": "two",
        "c": "3",
        "tags": ["t"],
        "with/slash": "x",
    }


@pytest.mark.parametrize(
    ("operation", "status"),
    [
        ({"op": "remove", "path": "/name"}, 403),
        ({"op": "replace", "path": "/status", "value": "active"}, 403),
        ({"op": "replace", "path": "/id", "value": "x"}, 403),
        ({"op": "remove", "path": "/nothing"}, 409),
        ({"op": "move", "path": "/a"}, 400),
        ({"op": "add", "path": "a", "value": "x"}, 400),
        ({"op": "add", "path": "/a/b", "value": "x"}, 400),
        ({"op": "add", "path": "/a"}, 400),
        ("text", 400),
    ],
)
def test_an_invalid_patch_changes_nothing(api: Api, operation: Any, status: int) -> None:
    image_id = create(api)
    before = api.get(f"{IMAGES}/{image_id}").json()
    assert patch(api, image_id, {"op": "add", "path": "/x", "value": "y"}, operation).status_code == status
    assert api.get(f"{IMAGES}/{image_id}").json() == before


def test_patch_of_another_media_type_is_a_415(api: Api) -> None:
    assert api.patch(f"{IMAGES}/{create(api)}", json=[]).status_code == 415


def names(api: Api, query: str = "", headers: dict[str, str] | None = None) -> list[str]:
    response = api.get(f"{IMAGES}?{query}", headers=headers)
    assert response.status_code == 200, response.text
    return [each["name"] for each in response.json()["images"]]


def test_the_list_is_filtered(api: Api) -> None:
    first = create(api, name="one", tags=["x"], os_distro="debian", min_ram=5)
    second = create(api, name="two, or so", visibility="public")
    create(api, name="three", disk_format="qcow2")
    assert names(api, "name=one") == ["one"]
    assert names(api, f"id=in:{first},{second}&sort=name:asc") == ["one", "two, or so"]
    assert names(api, 'name=in:one,"two, or so"&sort=name:asc') == ["one", "two, or so"]
    assert names(api, "status=active") == []
    assert names(api, "visibility=public") == ["two, or so"]
    assert names(api, "tag=x") == ["one"]
    assert names(api, "os_distro=debian") == ["one"]
    assert names(api, "min_ram=5") == ["one"]
    assert names(api, "disk_format=qcow2") == ["three"]
    assert names(api, "protected=true") == []


def test_list_comes_in_pages_that_follow_each_other(api: Api) -> None:
    for name in ("a", "b", "c", "d", "e"):
        create(api, name=name)
    seen: list[str] = []
    link = f"{IMAGES}?limit=2&sort_key=name&sort_dir=asc"
    while link:
        page = api.get(link).json()
        assert len(page["images"]) <= 2
        seen += [each["name"] for each in page["images"]]
        link = f"/image{page['next']}" if "next" in page else ""
    assert seen == ["a", "b", "c", "d", "e"]
    assert names(api, "sort=name:desc") == ["e", "d", "c", "b", "a"]


@pytest.mark.parametrize(
    "query",
    ["limit=-1", "limit=x", "limit=²", "marker=nope", "sort_key=nope", "sort_dir=up", "sort=name:up", "visibility=nope",
     "protected=maybe", "size_min=x", "created_at=gt:2020"],
)  # fmt: skip
def test_an_invalid_query_is_a_400_that_names_the_parameter(api: Api, query: str) -> None:
    response = api.get(f"{IMAGES}?{query}")
    assert response.status_code == 400
    assert query.partition("=")[0].removeprefix("sort=") in response.json()["message"] or "sort" in query


def test_projects_see_their_own_public_and_community_images(tmp_path: Path, accounts: PasswordFile) -> None:
    ann = accounts.add("ann", "pw", "physics", "member")
    bob = accounts.add("bob", "pw", "biology", "member")
    root = accounts.add("root", "pw", "admin", "admin")
    with open_api(tmp_path, [image.router], settings=accounts.settings) as api:
        private = create(api, ann, name="private", visibility="private")
        shared = create(api, ann, name="shared")
        community = create(api, ann, name="community", visibility="community")
        public = create(api, root, name="public", visibility="public")
        assert sorted(names(api, headers=ann)) == ["community", "private", "public", "shared"]
        assert names(api, headers=bob) == ["public"]
        assert names(api, "visibility=community", headers=bob) == ["community"]
        assert names(api, f"id=in:{community}", headers=bob) == ["community"]
        for hidden in (private, shared):
            assert api.get(f"{IMAGES}/{hidden}", headers=bob).status_code == 404
            assert api.get(f"{IMAGES}/{hidden}/file", headers=bob).status_code == 404
            assert api.delete(f"{IMAGES}/{hidden}", headers=bob).status_code == 404
            assert upload(api, hidden, b"x", bob).status_code == 404
            assert patch(api, hidden, headers=bob).status_code == 404
        for usable in (community, public):
            assert api.get(f"{IMAGES}/{usable}", headers=bob).status_code == 200
            assert api.delete(f"{IMAGES}/{usable}", headers=bob).status_code == 403
            assert patch(api, usable, headers=bob).status_code == 403
        assert api.post(IMAGES, json={"visibility": "public"}, headers=bob).status_code == 403
        assert api.post(IMAGES, json={"owner": "somebody"}, headers=bob).status_code == 403
        assert api.delete(f"{IMAGES}/{private}", headers=root).status_code == 204
        assert api.get(IMAGES).status_code == 401


def test_a_reader_sees_the_projects_images_and_changes_none(tmp_path: Path, accounts: PasswordFile) -> None:
    ann = accounts.add("ann", "pw", "physics", "member")
    eve = accounts.add("eve", "pw", "physics", "reader")
    with open_api(tmp_path, [image.router], settings=accounts.settings) as api:
        image_id = create(api, ann)
        assert api.get(f"{IMAGES}/{image_id}", headers=eve).status_code == 200
        for response in (
            api.post(IMAGES, json={"name": "mine"}, headers=eve),
            patch(api, image_id, {"op": "replace", "path": "/name", "value": "x"}, headers=eve),
            upload(api, image_id, b"x", eve),
            api.put(f"{IMAGES}/{image_id}/tags/x", headers=eve),
            api.delete(f"{IMAGES}/{image_id}", headers=eve),
        ):
            assert response.status_code == 403
            assert "it needs the role member" in response.json()["message"]
        assert api.get(f"{IMAGES}/{image_id}", headers=ann).json()["status"] == "queued"


@pytest.mark.parametrize("body", [{"a": "x\x00"}, {"x\x00": "a"}, {"name": "\x00"}, {"tags": ["\x00"]}])
def test_a_nul_character_is_refused(api: Api, body: dict[str, Any]) -> None:
    response = api.post(IMAGES, json=body)
    assert response.status_code == 400
    assert "NUL character" in response.json()["message"]


def test_an_upload_whose_client_goes_away_leaves_the_image_queued_and_no_traceback(
    api: Api, caplog: pytest.LogCaptureFixture
) -> None:
    image_id = create(api)
    scope = {
        "type": "http",
        "method": "PUT",
        "path": f"{IMAGES}/{image_id}/file",
        "query_string": b"",
        "headers": [(b"content-type", b"application/octet-stream"), (b"content-length", b"1000")],
    }
    messages = iter([{"type": "http.request", "body": b"abc", "more_body": True}, {"type": "http.disconnect"}])

    async def receive() -> Any:
        return next(messages)

    async def send(message: Any) -> None:
        raise AssertionError(f"the client has disconnected, but was sent {message}")

    caplog.set_level("INFO")
    anyio.run(api.client.app, scope, receive, send)
    assert "disconnected" in caplog.text
    assert "Traceback" not in caplog.text
    assert api.get(f"{IMAGES}/{image_id}").json()["status"] == "queued"
    assert upload(api, image_id, b"abc").status_code == 204


def test_tags_are_added_once_and_removed(api: Api) -> None:
    image_id = create(api)
    for _ in range(2):
        assert api.put(f"{IMAGES}/{image_id}/tags/x").status_code == 204
    assert api.get(f"{IMAGES}/{image_id}").json()["tags"] == ["x"]
    assert api.delete(f"{IMAGES}/{image_id}/tags/x").status_code == 204
    assert api.delete(f"{IMAGES}/{image_id}/tags/x").status_code == 404


@pytest.mark.parametrize("name", ["image", "images", "member", "members"])
def test_schemas_are_published(api: Api, name: str) -> None:
    assert api.get(f"/image/v2/schemas/{name}").json()["name"] == name


@pytest.mark.parametrize("key", ["nope", "11111111-2222-4333-8444-555555555555", "..%2f..%2fetc%2fpasswd", "%00"])
def test_a_missing_image_is_a_404_in_glances_error_format(api: Api, key: str) -> None:
    response = api.get(f"{IMAGES}/{key}")
    assert response.status_code in (400, 404)
    assert set(response.json()) == {"message", "code", "title"}


def test_protected_image_is_deleted_only_after_it_is_unprotected(api: Api) -> None:
    image_id = create(api, protected=True)
    assert api.delete(f"{IMAGES}/{image_id}").status_code == 409
    assert patch(api, image_id, {"op": "replace", "path": "/protected", "value": False}).status_code == 200
    assert api.delete(f"{IMAGES}/{image_id}").status_code == 204
    assert api.get(f"{IMAGES}/{image_id}").status_code == 404
