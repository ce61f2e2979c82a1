"""The entry of clouds.yaml with which OpenStack's clients reach this service."""

from __future__ import annotations

from typing import Any


def cloud_entry(base_url: str, auth_strategy: str, keystone_url: str | None = None) -> dict[str, Any]:
    """Return a cloud that logs in for a token and uses the catalog. Credentials come from the OS_* variables."""
    auth = {"auth_url": keystone_url or f"{base_url}/identity/v3"}
    if keystone_url is None:
        auth["user_domain_name"] = "Default"
    if auth_strategy == "none":
        auth |= {
            "username": "admin",
            "password": "not-checked",
            "project_name": "admin",
            "project_domain_name": "Default",
        }
    domain = {"identity_api_version": "3"} if keystone_url else {}  # `openstack` then assumes the default domain
    # Without `private`, openstacksdk gives a server an interface_ip only if it has a public address.
    addresses = {} if keystone_url else {"private": True}
    endpoint = {"compute_endpoint_override": f"{base_url}/compute/v2.1"}
    return {"auth_type": "password", "auth": auth, **domain, **endpoint, **addresses}
