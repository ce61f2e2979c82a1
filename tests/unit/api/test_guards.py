"""The checks of the listen address and of the Host and Origin headers."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from jetbridge.api.image import routes as image
from jetbridge.api.middleware.guards import check_encrypted, check_listen, check_placement_listen, host_of, is_loopback
from jetbridge.config.settings import Settings
from jetbridge.errors import InvalidConfiguration
from tests.connections import connected
from tests.unit.api.app import PasswordFile, open_api


@pytest.mark.parametrize(
    "host",
    [
        "localhost",
        "LOCALHOST",
        "localhost.",
        "localhost:8774",
        "127.0.0.1",
        "127.0.0.1:1",
        "127.9.8.7",
        "[::1]",
        "[::1]:8774",
    ],
)
def test_names_of_this_machine_are_served_on_loopback_whatever_the_port(tmp_path: Path, host: str) -> None:
    with open_api(tmp_path, [image.router]) as api:
        assert api.get("/image/v2/images", headers={"Host": host}).status_code == 200


@pytest.mark.parametrize(
    "host",
    [
        "evil.example",
        "localhost.evil.example",
        "127.0.0.1.evil.example",
        "evil.example:8774",
        "evil.example:127.0.0.1",
        "10.0.0.1",
        "0.0.0.0",
        "[fe80::1]",
        "localhost@evil.example",
        "",
        "[",
    ],
)
def test_a_foreign_host_header_gets_403_on_loopback(tmp_path: Path, host: str) -> None:
    with open_api(tmp_path, [image.router]) as api:
        response = api.get("/image/v2/images", headers={"Host": host})
        assert response.status_code == 403
        assert "Host" in response.json()["message"]


@pytest.mark.parametrize(
    ("origin", "status"),
    [
        ("http://127.0.0.1:8774", 200),
        ("http://localhost:3000", 403),
        ("http://127.0.0.1", 403),
        ("http://[::1]:9", 403),
        ("https://evil.example", 403),
        ("http://localhost.evil.example", 403),
        ("null", 403),
        ("", 403),
        ("http://[", 403),
    ],
)
def test_origin_must_have_the_name_and_port_of_the_service_on_loopback(
    tmp_path: Path, origin: str, status: int
) -> None:
    with open_api(tmp_path, [image.router]) as api:
        assert api.get("/image/v2/images", headers={"Origin": origin}).status_code == status


def test_on_other_addresses_the_origin_must_match_the_host_header(tmp_path: Path) -> None:
    accounts = PasswordFile(tmp_path / "users")
    ann = accounts.add("ann", "pw", "p", "member")
    with open_api(
        tmp_path, [image.router], settings=accounts.settings, listen="0.0.0.0", url="http://gpu1:8774"
    ) as api:
        assert api.get("/image/v2/images", headers=ann).status_code == 200
        assert api.get("/image/v2/images", headers={**ann, "Origin": "http://GPU1:8774"}).status_code == 200
        assert api.get("/image/v2/images", headers={**ann, "Origin": "http://evil.example"}).status_code == 403
        assert api.get("/image/v2/images", headers={**ann, "Origin": "http://localhost"}).status_code == 403


@pytest.mark.parametrize("listen", ["127.0.0.1", "127.0.0.53", "::1", "[::1]", "localhost"])
def test_loopback_needs_no_passwords(listen: str) -> None:
    check_listen(Settings(), listen)


@pytest.mark.parametrize("listen", ["0.0.0.0", "::", "192.168.1.5", "gpu1.example", ""])
def test_other_addresses_are_refused_without_passwords(listen: str) -> None:
    with pytest.raises(InvalidConfiguration) as refusal:
        check_listen(Settings(), listen)
    assert "http_basic_auth_user_file" in refusal.value.message
    with pytest.raises(InvalidConfiguration):
        check_listen(Settings(auth_strategy="http_basic"), listen)
    check_listen(Settings(auth_strategy="http_basic", http_basic_auth_user_file=Path("users")), listen)


@pytest.mark.parametrize("strategy", ["http_basic", "keystone"])
def test_passwords_cross_a_network_in_clear_only_by_choice(strategy: str) -> None:
    plain = Settings(auth_strategy=strategy)
    check_encrypted(plain, "127.0.0.1")
    with pytest.raises(InvalidConfiguration, match=r"unencrypted.*ssl_cert_file.*public_endpoint"):
        check_encrypted(plain, "0.0.0.0")
    check_encrypted(replace(plain, api_ssl_cert_file="cert.pem"), "0.0.0.0")
    check_encrypted(replace(plain, api_public_endpoint="https://proxy.example"), "0.0.0.0")
    check_encrypted(replace(plain, api_public_endpoint="http://gpu.example:8774"), "0.0.0.0")


@pytest.mark.parametrize("endpoint", [None, "http://ctl.example:8778", "http://127.0.0.1:8778"])
@pytest.mark.parametrize(
    "api",
    [
        {},
        {"api_public_endpoint": "https://proxy.example"},
        {"api_ssl_cert_file": "cert.pem", "api_public_endpoint": "https://ctl.example:8774"},
    ],
)
def test_placement_takes_passwords_from_a_network_only_by_choice(api: dict[str, Any], endpoint: str | None) -> None:
    settings = connected(Settings(**api), placement={"endpoint_override": endpoint})
    check_placement_listen(settings, "127.0.0.1")
    with pytest.raises(InvalidConfiguration, match=r"unencrypted.*/placement.*insecure = true"):
        check_placement_listen(settings, "0.0.0.0")
    check_placement_listen(
        connected(settings, placement={"endpoint_override": "https://proxy.example:8778"}), "0.0.0.0"
    )
    check_placement_listen(connected(settings, placement={"insecure": True}), "0.0.0.0")


def test_the_choice_of_clear_passwords_for_the_api_covers_placement() -> None:
    check_placement_listen(Settings(api_public_endpoint="http://ctl.example:8774"), "0.0.0.0")


@pytest.mark.parametrize(
    ("header", "host"),
    [("a:1", "a"), ("a", "a"), ("[::1]:1", "::1"), ("[::1]", "::1"), ("::1", "::1"), ("a:b:c", "a:b:c")],
)
def test_the_port_and_brackets_are_stripped_from_a_host_header(header: str, host: str) -> None:
    assert host_of(header) == host


def test_lookalike_names_are_not_loopback() -> None:
    assert not any(map(is_loopback, ["localhost.example", "127.0.0.1.example", "2130706433", "0", "::ffff:10.0.0.1"]))
