"""One project cannot reach or exhaust what belongs to another."""

import pytest

from jetbridge import limits
from tests.system.access.rows.identity import V3
from tests.system.access.rows.images import upload
from tests.system.access.rows.servers import NEW, S
from tests.system.access.table import (
    IMAGE,
    NETWORK,
    C,
    J,
)
from tests.unit.image.files import qcow2


@pytest.fixture(autouse=True)
def _new_objects(world):
    yield
    world.reset()


def boot(world, caller, **fields):
    return world.send(caller, f"POST {C}/servers", {"server": NEW | fields})


@pytest.mark.parametrize("name", ["kernel_id", "ramdisk_id"])
def test_an_image_property_cannot_name_another_projects_image(world, name):
    response = boot(world, "stranger", imageRef=upload(world, "stranger", name="mine", **{name: "<image>"}))
    assert (response.status_code, name in response.text) == (400, True)


def test_a_control_character_in_a_property_is_refused_by_name(world):
    response = boot(world, "owner", imageRef=upload(world, "owner", hw_machine_type="q35\x1b"))
    assert (response.status_code, "hw_machine_type" in response.text) == (400, True)


def test_the_id_of_a_deleted_image_is_never_reused(world):
    world.ok("owner", f"DELETE {IMAGE}/images/<image>")
    assert world.send("stranger", f"POST {IMAGE}/images", {"id": "<image>"}).status_code == 409


def test_a_host_bridge_is_usable_only_while_it_is_shared(world):
    attach = {"interfaceAttachment": {"net_id": "br-mgmt"}}
    assert boot(world, "owner", networks=[{"uuid": "br-mgmt"}]).status_code == 400
    assert world.send("owner", f"POST {S}/os-interface", attach).status_code == 404
    world.ok("admin", f"PUT {NETWORK}/networks/br-mgmt", {"network": {"shared": True}})
    world.cloud.wait(boot(world, "owner", networks=[{"uuid": "br-mgmt"}]).json()["server"]["id"], "ACTIVE")
    port = world.ok("owner", f"POST {NETWORK}/ports", {"port": {"network_id": "br-mgmt"}})["port"]["id"]
    world.ok("admin", f"PUT {NETWORK}/networks/br-mgmt", {"network": {"shared": False}})
    assert boot(world, "owner", networks=[{"port": port}]).status_code == 400


def test_the_owner_cannot_lift_or_replace_an_administrators_lock(world):
    steps = [("owner", "lock"), ("owner", "unlock"), ("admin", "lock"), ("owner", "lock"), ("owner", "unlock")]
    statuses = [world.send(caller, f"POST {S}/action", {name: None}).status_code for caller, name in steps]
    assert statuses == [202, 202, 202, 403, 403]
    assert world.send("owner", f"DELETE {S}").status_code == 409
    world.ok("admin", f"POST {S}/action", {"unlock": None})
    world.ok("owner", f"DELETE {S}")


def test_a_flavor_without_a_disk_size_counts_the_image(world):
    flavor = world.cloud.flavor("no-disk", {}, disk=0)
    for gib, status in ((1020, "ERROR"), (20, "ACTIVE")):
        image = upload(world, "owner", qcow2(virtual_size=gib << 30), disk_format="qcow2")
        server = boot(world, "owner", imageRef=image, flavorRef=flavor).json()["server"]["id"]
        assert world.cloud.wait(server, "ACTIVE", "ERROR")["status"] == status
    (allocation,) = world.ok("admin", f"GET /placement/allocations/{server}")["allocations"].values()
    assert allocation["resources"]["DISK_GB"] == 20


def test_an_exchanged_token_expires_and_is_revoked_with_the_first(world):
    tokens, first = f"{V3}/auth/tokens", {"X-Subject-Token": world["token"]}
    world.cloud.execute_sql("UPDATE auth_tokens SET expires = expires - 600")
    exchange = {"auth": {"identity": {"methods": ["token"], "token": {"id": "<token>"}}}}
    second = world.send("anonymous", f"POST {tokens}", exchange)
    assert (
        second.json()["token"]["expires_at"] == world.ok("owner", f"GET {tokens}", headers=first)["token"]["expires_at"]
    )
    use = {"X-Auth-Token": second.headers["X-Subject-Token"]}
    world.ok("anonymous", f"GET {C}/flavors", headers=use)
    world.ok("owner", f"DELETE {tokens}", headers=first)
    assert world.send("anonymous", f"GET {C}/flavors", headers=use).status_code == 401


def test_failed_logins_are_logged_and_names_cannot_forge_log_lines(world):
    world.send("mallory", f"GET {C}/flavors")
    world.ok("owner", f"POST {IMAGE}/images", {"name": "one\nforged"})
    assert "Authentication failed from 127.0.0.1 for user 'mallory'" in world.cloud.log()
    assert r"one\nforged" in world.cloud.log()


def test_input_past_a_limit_is_refused_with_the_limit(world):
    fixed_ips = [{"ip_address": "192.0.2.1"}] * 5000
    many_keys = {f"key{number}": "1" for number in range(5000)}
    for limit, response in (
        (limits.METADATA, boot(world, "owner", metadata={str(key): "" for key in range(20_000)})),
        (limits.SERVER_TAGS, boot(world, "owner", tags=[str(tag) for tag in range(51)])),
        (limits.SERVERS, boot(world, "owner", max_count=1001)),
        (limits.NICS, boot(world, "owner", networks=[{"uuid": "default"}] * 5000)),
        (limits.FIXED_IPS, world.send("owner", f"PUT {NETWORK}/ports/<port>", {"port": {"fixed_ips": fixed_ips}})),
        (limits.IMAGE_TAGS, world.send("owner", f"POST {IMAGE}/images", {"tags": ["t"] * 5000})),
        (limits.IMAGE_PROPERTIES, world.send("owner", f"POST {IMAGE}/images", many_keys)),
        (
            limits.EXTRA_SPECS,
            world.send("admin", f"POST {C}/flavors/<flavor>/os-extra_specs", {"extra_specs": many_keys}),
        ),
        (limits.USER_DATA, boot(world, "owner", user_data="A" * 70_000)),
        (limits.NAME_PATTERN, world.send("reader", f"GET {C}/servers?name={'n' * 256}")),
        (limits.FILTER_VALUES, world.send("reader", f"GET {C}/servers?tags={'t,' * 5000}")),
    ):
        assert (response.status_code, f" {limit.maximum}" in response.text) == (400, True), response.text


def test_a_member_sees_only_their_migrations_without_hosts(world):
    larger = world.ok("admin", f"POST {C}/flavors", {"flavor": {"name": "larger", "ram": 768, "vcpus": 1, "disk": 2}})
    world.ok("owner", f"POST {S}/action", {"resize": {"flavorRef": larger["flavor"]["id"]}})
    latest = world.ok("owner", f"GET {C}/os-migrations")["migrations"][0]
    world.cloud.wait(latest["instance_uuid"], "VERIFY_RESIZE")
    assert latest["source_compute"] is None
    assert world.ok("stranger", f"GET {C}/os-migrations")["migrations"] == []


def test_another_site_can_link_to_the_api_but_not_embed_it(world):
    for mode, status in (("no-cors", 403), ("navigate", 200)):
        headers = {"Sec-Fetch-Site": "same-site", "Sec-Fetch-Mode": mode}
        assert world.send("admin", f"GET {J}/status", headers=headers).status_code == status
