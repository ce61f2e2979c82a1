"""The Compute API's key pairs."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec, rsa

from tests.unit.api.app import PasswordFile
from tests.unit.api.clouds import Cloud, message, open_cloud

ED25519 = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAABAgMEBQYHCAkKCwwNDg8QERITFBUWFxgZGhscHR4f someone@here"
FINGERPRINT = "0f:a2:0a:d7:38:3e:65:45:08:6b:63:84:1c:ff:dc:ba"  # as `ssh-keygen -l -E md5` prints it


def create_keypair(cloud: Cloud, *, version: str = "2.1", headers: Any = None, **pair: Any) -> Any:
    return cloud.request("POST", "/os-keypairs", {"keypair": {"name": "k", **pair}}, version=version, headers=headers)


def test_an_imported_key_is_stored(cloud: Cloud) -> None:
    created = create_keypair(cloud, public_key=ED25519).json()["keypair"]
    assert created["public_key"] == ED25519
    assert created["fingerprint"] == FINGERPRINT
    assert "private_key" not in created
    shown = cloud.get("/os-keypairs/k").json()["keypair"]
    assert shown["fingerprint"] == created["fingerprint"]
    assert cloud.get("/os-keypairs").json()["keypairs"][0]["keypair"]["name"] == "k"
    assert create_keypair(cloud, public_key=ED25519).status_code == 409


def test_a_generated_public_key_matches_its_private_key(cloud: Cloud) -> None:
    created = create_keypair(cloud).json()["keypair"]
    private = serialization.load_ssh_private_key(created["private_key"].encode(), None)
    public = private.public_key().public_bytes(serialization.Encoding.OpenSSH, serialization.PublicFormat.OpenSSH)
    assert created["public_key"].startswith(public.decode())
    assert "private_key" not in cloud.get("/os-keypairs/k").json()["keypair"]


@pytest.mark.parametrize(
    "key",
    [
        ec.generate_private_key(ec.SECP256R1()).public_key(),
        rsa.generate_private_key(public_exponent=65537, key_size=2048).public_key(),
    ],
    ids=["ecdsa", "rsa"],
)
def test_ecdsa_and_rsa_keys_are_accepted(cloud: Cloud, key: Any) -> None:
    line = key.public_bytes(serialization.Encoding.OpenSSH, serialization.PublicFormat.OpenSSH).decode()
    assert create_keypair(cloud, public_key=f"{line} me\n").status_code == 200


@pytest.mark.parametrize("key", ["nonsense", "ssh-rsa", "ssh-rsa !!!", "ssh-ed25519 AAAA", "-----BEGIN RSA", " ", ""])
def test_an_invalid_public_key_is_refused(cloud: Cloud, key: str) -> None:
    response = create_keypair(cloud, public_key=key)
    assert response.status_code == 400
    assert "public_key" in message(response)


def test_names_and_types_are_validated_by_microversion(cloud: Cloud) -> None:
    assert create_keypair(cloud, name="a/b", public_key=ED25519).status_code == 400
    assert create_keypair(cloud, name="a@b.c", public_key=ED25519, version="2.91").status_code == 400
    assert create_keypair(cloud, name="a@b.c", public_key=ED25519, version="2.92").status_code == 201
    assert create_keypair(cloud, type="ssh", version="2.1").status_code == 400
    assert create_keypair(cloud, type="ssh", version="2.2").json()["keypair"]["type"] == "ssh"
    refused = create_keypair(cloud, name="x", type="x509", version="2.2")
    assert refused.status_code == 400
    assert "'x509'" in message(refused)
    missing = create_keypair(cloud, name="y", version="2.92")
    assert missing.status_code == 400
    assert "'public_key' is a required property" in message(missing)
    assert cloud.request("DELETE", "/os-keypairs/k").status_code == 202
    assert cloud.request("DELETE", "/os-keypairs/a@b.c", version="2.2").status_code == 204
    assert cloud.request("DELETE", "/os-keypairs/k").status_code == cloud.get("/os-keypairs/k").status_code == 404


def test_the_list_is_paged(cloud: Cloud) -> None:
    for name in "abc":
        assert create_keypair(cloud, name=name, public_key=ED25519).status_code == 200
    page = cloud.get("/os-keypairs?limit=2", version="2.35").json()
    assert [each["keypair"]["name"] for each in page["keypairs"]] == ["a", "b"]
    assert "marker=b" in page["keypairs_links"][0]["href"]
    assert len(cloud.get("/os-keypairs?limit=2", version="2.34").json()["keypairs"]) == 3


def test_keys_belong_to_users(tmp_path: Path) -> None:
    users = PasswordFile(tmp_path / "passwords")
    admin = users.add("admin", "a", "admin", "admin")
    alice, bob = users.add("alice", "a", "red", "member"), users.add("bob", "b", "red", "member")
    with open_cloud(tmp_path, settings=users.settings) as cloud:
        created = create_keypair(cloud, public_key=ED25519, version="2.10", headers=alice).json()["keypair"]
        assert cloud.get("/os-keypairs/k", headers=bob).status_code == 404
        assert create_keypair(cloud, public_key=ED25519, headers=bob).status_code == 200
        path = f"/os-keypairs/k?user_id={created['user_id']}"
        assert cloud.get(path, version="2.10", headers=bob).status_code == 403
        assert cloud.get(path, version="2.10", headers=admin).json()["keypair"]["user_id"] == created["user_id"]
        assert cloud.request("DELETE", path, version="2.10", headers=bob).status_code == 403
        assert cloud.request("DELETE", path, version="2.10", headers=admin).status_code == 204
        other = {"name": "n", "public_key": ED25519, "user_id": created["user_id"]}
        assert create_keypair(cloud, **other, version="2.10", headers=bob).status_code == 403
        assert create_keypair(cloud, **other, version="2.9", headers=admin).status_code == 400
