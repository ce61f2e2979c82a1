"""/jetbridge/v1/vgpus: the vGPU types of cards, and the existing vGPUs."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path
from typing import Any

from jetbridge.api.jetbridge import vgpus as api
from jetbridge.db import compute_nodes, vgpu_cards, vgpus
from jetbridge.db.connection import Connection
from jetbridge.mdev.cards import Card, CardType
from jetbridge.mdev.values import Instance, Kind, State, Vgpu
from tests.contract.db.rows import node
from tests.unit.api.app import Api, PasswordFile, open_api

NOW = datetime(2026, 1, 2, 3, 4, 5)
CARD = Card(
    "pci_0000_65_00_0",
    "0000:65:00.0",
    Kind.MDEV,
    16,
    (CardType("nvidia-558", "A40-4Q", 16), CardType("nvidia-712", "A40-12Q", 11, "VGPU", 4)),
    {"VGPU": 4},
    (Instance("pci_0000_65_00_5", "nvidia-712", "u-0"), Instance("pci_0000_65_00_6", "nvidia-558", "u-4", False)),
)
VFIO_CARD = Card("pci_0000_66_00_0", "0000:66:00.0", Kind.VFIO, 4, foreign=(Instance("pci_0000_66_00_2", "nvidia-5"),))
ASSIGNED = Vgpu("u-1", Kind.MDEV, CARD.name, "pci_0000_65_00_4", "nvidia-712", "VGPU", "s-1", State.READY)
FREE = Vgpu("u-2", Kind.MDEV, CARD.name, "pci_0000_65_00_7", "nvidia-712", "VGPU", None, State.READY)
VF = Vgpu("u-3", Kind.VFIO, VFIO_CARD.name, "pci_0000_66_00_1", "nvidia-5", "VGPU", "s-1", State.READY)


def with_vgpu_rows(app: Api) -> Api:
    def fill(conn: Connection) -> None:
        host = compute_nodes.upsert(conn, node("gpu001"), now=NOW)
        compute_nodes.upsert(conn, node("gpu002"), now=NOW)
        vgpus.save(conn, host.id, [ASSIGNED, FREE, VF], now=NOW)
        vgpu_cards.replace(conn, host.id, [CARD, VFIO_CARD])

    app.services.database.write(fill)
    return app


def listed(app: Api, path: str, collection: str) -> list[dict[str, Any]]:
    response = app.get(path)
    assert response.status_code == 200, response.text
    found: list[dict[str, Any]] = response.json()[collection]
    return found


def test_types_show_their_class_total_and_usage(tmp_path: Path) -> None:
    with open_api(tmp_path, [api.router]) as app:
        one, other = listed(with_vgpu_rows(app), "/jetbridge/v1/vgpus/types", "types")
        assert (one["type"], one["resource_class"], one["total"], one["used"], one["available"]) == (
            "nvidia-558",
            None,
            None,
            0,
            16,
        )
        assert other == {
            "host": "gpu001",
            "host_state": "down",  # no agent sends heartbeats in this test
            "parent": "pci_0000_65_00_0",
            "address": "0000:65:00.0",
            "kind": "mdev",
            "functions": 16,
            "type": "nvidia-712",
            "name": "A40-12Q",
            "available": 11,
            "resource_class": "VGPU",
            "total": 4,
            "used": 1,
        }
        assert listed(app, "/jetbridge/v1/vgpus/types?host=gpu002", "types") == []


def test_own_and_foreign_vgpus_are_listed_together(tmp_path: Path) -> None:
    with open_api(tmp_path, [api.router]) as app:
        found = listed(with_vgpu_rows(app), "/jetbridge/v1/vgpus?host=gpu001", "vgpus")
        shown = [(one["uuid"], one["parent"][-1], one["owner"], one["state"], one["instance_uuid"]) for one in found]
        assert shown == [
            ("u-1", "4", "jetbridge", "ready", "s-1"),
            ("u-0", "5", "foreign", "ready", None),
            ("u-4", "6", "foreign", "defined", None),
            ("u-2", "7", "jetbridge", "ready", None),
            (None, "1", "jetbridge", "missing", "s-1"),  # its card lists no type
            (None, "2", "foreign", "ready", None),
        ]
        assert found[0]["type"] == "nvidia-712"
        assert listed(app, "/jetbridge/v1/vgpus?host=gpu002", "vgpus") == []


def test_an_unknown_host_is_404(tmp_path: Path) -> None:
    with open_api(tmp_path, [api.router]) as app:
        assert app.get("/jetbridge/v1/vgpus?host=x").status_code == 404
        assert app.get("/jetbridge/v1/vgpus/types?host=x").status_code == 404


def test_only_admins_see_vgpus(tmp_path: Path) -> None:
    file = PasswordFile(tmp_path / "users")
    member = file.add("ann", "pw", "blue", "member")
    with open_api(tmp_path, [api.router], settings=file.settings) as app:
        for path in ("/jetbridge/v1/vgpus", "/jetbridge/v1/vgpus/types"):
            assert app.get(path, headers=member).status_code == 403
