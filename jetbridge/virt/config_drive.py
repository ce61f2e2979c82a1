"""Builds the contents of a config drive for cloud-init and CirrOS.

https://docs.openstack.org/nova/latest/user/metadata.html describes the format.
"""

from __future__ import annotations

import base64
import binascii
import json
from collections.abc import Mapping, Sequence
from typing import Any

from jetbridge.errors import Invalid
from jetbridge.model.networks.network import Network
from jetbridge.model.networks.routed import NETWORK_ID
from jetbridge.model.server import Server
from jetbridge.virt.in_guest.boot_hook import NO_LOOPBACK_NAME, OWN_NAME, SHARE_LIST, vendor_data
from jetbridge.virt.network_data import network_data

_FOLDER = "openstack/latest"


def config_drive_files(
    server: Server,
    *,
    public_key: str | None = None,
    random_seed: bytes | None = None,
    networks: Mapping[str, Network] | None = None,
    boot_parts: Sequence[str] = (),
    shares: Sequence[str] = (),
    devices: Sequence[Mapping[str, Any]] = (),
) -> Mapping[str, bytes]:
    """Return the drive's contents by path. Raises ``Invalid`` for user data that is not base64.

    ``public_key`` is that of the server's key pair. ``random_seed`` seeds the guest's entropy pool at its first boot.
    ``boot_parts`` are the parts of the boot hook, and ``devices`` is the result of ``device_metadata``.
    """
    files = {
        f"{_FOLDER}/meta_data.json": _json(_meta_data(server, public_key, random_seed) | {"devices": devices}),
        f"{_FOLDER}/network_data.json": _json(network_data(server.networks, networks or {})),
        f"{_FOLDER}/vendor_data.json": _json(_vendor_data(server, boot_parts)),
    }
    if shares:
        files[SHARE_LIST] = "".join(f"{name}\n" for name in shares).encode()
    if server.user_data:
        files[f"{_FOLDER}/user_data"] = _decoded(server.user_data)
    return files


def _vendor_data(server: Server, boot_parts: Sequence[str]) -> dict[str, Any]:
    if any(nic.network_id == NETWORK_ID for nic in server.networks):
        return vendor_data([OWN_NAME, *boot_parts], NO_LOOPBACK_NAME)
    return vendor_data(boot_parts)


def _json(content: Mapping[str, Any]) -> bytes:
    return json.dumps(content, sort_keys=True).encode()


def _decoded(user_data: str) -> bytes:
    try:
        return base64.b64decode(user_data, validate=True)
    except binascii.Error as error:
        raise Invalid(reason=f"user_data is not base64 text: {error}") from None


def _meta_data(server: Server, public_key: str | None, random_seed: bytes | None) -> dict[str, Any]:
    content: dict[str, Any] = {
        "uuid": server.uuid,
        "name": server.display_name,
        "hostname": server.hostname or server.display_name,
        "launch_index": server.launch_index,
        "availability_zone": server.availability_zone or "nova",
        "project_id": server.project_id,
        "meta": dict(server.metadata),
    }
    if server.key_name and public_key:
        content["public_keys"] = {server.key_name: public_key}
        content["keys"] = [{"name": server.key_name, "type": "ssh", "data": public_key}]
    if server.admin_password:
        content["admin_pass"] = server.admin_password
    if random_seed is not None:
        content["random_seed"] = base64.b64encode(random_seed).decode()
    return content
