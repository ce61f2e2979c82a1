"""The caller's SSH key pairs, in the Compute API."""

from __future__ import annotations

from typing import Any

from jetbridge.client.resources import COMPUTE, Resource
from jetbridge.client.session import segment

_KEY_PAIRS = f"{COMPUTE}/os-keypairs"


class KeyPairs(Resource):
    def list(self) -> list[dict[str, Any]]:
        return [each["keypair"] for each in self._session.get(_KEY_PAIRS)["keypairs"]]

    def create(self, name: str, public_key: str) -> None:
        self._session.post(_KEY_PAIRS, {"keypair": {"name": name, "public_key": public_key}})

    def delete(self, name: str) -> None:
        self._session.send("DELETE", f"{_KEY_PAIRS}/{segment(name)}", {})
