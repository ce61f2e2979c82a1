"""Flavors, the service's proposals for new ones, and their rules for turns."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any

from jetbridge.client.resources import COMPUTE, V1, Resource
from jetbridge.client.session import segment

if TYPE_CHECKING:
    from jetbridge.views.findings import FindingView
    from jetbridge.views.flavors import (
        FlavorName,
        FlavorProposals,
        FlavorRulesChange,
        FlavorSize,
        FlavorSizes,
        ProposedFlavor,
    )

_FLAVORS = f"{COMPUTE}/flavors"
_VERSION = {"OpenStack-API-Version": "compute 2.61"}
"""The first in which a flavor has both its description and its extra specs."""


class Flavors(Resource):
    def details(self, *, is_public: bool | None = None) -> list[dict[str, Any]]:
        """List the flavors with their sizes and extra specs. By default, an admin gets the private ones too."""
        parameters = {"is_public": str(is_public).lower()}
        return list(self._session.send("GET", f"{_FLAVORS}/detail", parameters, headers=_VERSION)["flavors"])

    def find(self, key: str) -> FlavorName | None:
        """Return the flavor that has this ID, or else this name."""
        listed = self._session.get(_FLAVORS, is_public="none")["flavors"]
        matches = [each for each in listed if each["id"] == key] or [each for each in listed if each["name"] == key]
        return {"id": matches[0]["id"], "name": matches[0]["name"]} if matches else None

    def create(self, flavor: Mapping[str, Any]) -> dict[str, Any]:
        return dict(self._session.send("POST", _FLAVORS, {}, {"flavor": flavor}, _VERSION)["flavor"])

    def delete(self, flavor_id: str) -> None:
        self._session.send("DELETE", f"{_FLAVORS}/{segment(flavor_id)}", {})

    def extra_specs(self, flavor_id: str) -> dict[str, str]:
        return dict(self._session.get(f"{_FLAVORS}/{segment(flavor_id)}/os-extra_specs")["extra_specs"])

    def set_extra_specs(self, flavor_id: str, extra_specs: Mapping[str, str]) -> None:
        self._session.post(f"{_FLAVORS}/{segment(flavor_id)}/os-extra_specs", {"extra_specs": extra_specs})

    def generate(self, *, dry_run: bool = False) -> list[ProposedFlavor]:
        """Create a flavor for each kind of GPU that has none."""
        result: FlavorProposals = self._session.send("GET" if dry_run else "POST", f"{V1}/flavor-proposals", {})
        return result["flavors"]

    def problems(self) -> list[FindingView]:
        """Return why flavors cannot boot, or cannot use all GPUs at once."""
        return list(self._session.get(f"{V1}/flavor-problems")["problems"])

    def resize(self, keys: Sequence[str] = (), *, dry_run: bool = False) -> FlavorSizes:
        """Size the generated flavors, or else those named, so that each GPU can run a server at once."""
        body = {"flavors": list(keys), "dry_run": dry_run}
        result: FlavorSizes = self._session.post(f"{V1}/flavor-sizes", body)
        return result

    def resize_server(self, key: str) -> FlavorSize:
        """Give a released or waiting server the present vCPUs and memory of its flavor."""
        result: FlavorSize = self._session.post(f"{V1}/servers/{segment(key)}/flavor-size", {})
        return result

    def set_rules(
        self, key: str, rules: Mapping[str, str | None], *, existing: bool = False, dry_run: bool = False
    ) -> FlavorRulesChange:
        """Set ``wait``, ``time_limit`` or ``idle_limit``. None removes a rule. ``existing`` includes its servers."""
        body = {**rules, "existing": existing, "dry_run": dry_run}
        result: FlavorRulesChange = self._session.send("PATCH", f"{V1}/flavors/{segment(key)}/rules", {}, body)
        return result
