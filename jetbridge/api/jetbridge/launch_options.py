"""/jetbridge/v1/launch-options: what a launch can choose from, and its defaults."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from fastapi import APIRouter

from jetbridge.api.call import Call, ComputeCall
from jetbridge.api.jetbridge.access import PREFIX
from jetbridge.api.jetbridge.capacity import capacity
from jetbridge.db import flavors
from jetbridge.image.store import TINY_ID
from jetbridge.model import launch
from jetbridge.model.firmware import is_copy_of_a_disk
from jetbridge.model.image import Image, ImageStatus, Visibility
from jetbridge.model.routed import NETWORK_ID
from jetbridge.network.ports import visible_networks

router = APIRouter(prefix=PREFIX)


@router.get("/launch-options")
def launch_options(call: ComputeCall) -> Any:
    """List the ``flavors``, ``images`` and ``networks`` for a new server of the caller, whose ID is ``user_id``.

    A flavor has the fields of ``/capacity``. ``defaults`` has the IDs of the ``flavor``,
    ``image`` and ``network`` that ``jetbridge launch`` takes. Each is null if the user must choose.
    """
    found, images, networks = _flavors(call), _images(call), _networks(call)
    defaults = {
        "flavor": _default(launch.choose_flavor, found),
        "image": _default(launch.choose_image, images),
        "network": _default(launch.choose_network, networks),
    }
    return {
        "flavors": found,
        "images": images,
        "networks": networks,
        "defaults": defaults,
        "user_id": call.context.user,
    }


def _default(choose: Callable[[Sequence[launch.Row]], launch.Row | None], rows: Sequence[launch.Row]) -> str | None:
    try:
        chosen = choose(rows)
    except launch.NoChoice:
        return None
    return chosen["id"] if chosen else None


def _flavors(call: Call) -> list[launch.Row]:
    """An admin sees the private flavors of other projects too, but should not get one by default."""
    with call.services.database.read() as conn:
        usable = flavors.find(conn, is_public=None, project_id=call.context.project, include_disabled=False)
    ids = {each.flavorid for each in usable}
    return [each for each in capacity(call)["flavors"] if each["id"] in ids]


def _images(call: Call) -> list[launch.Row]:
    """Another project's image is left out unless it is public, so that no launch boots a stranger's disk by default."""

    def is_offered(image: Image) -> bool:
        is_ours = image.visibility is Visibility.PUBLIC or image.owner == call.context.project
        boots = image.status is ImageStatus.ACTIVE and image.disk_format not in ("aki", "ari")
        return is_ours and boots and not image.os_hidden

    images = call.services.image_catalog.list(call.context, keep=is_offered) if call.allowed("get_images") else ()
    return [
        {
            "id": each.id,
            "name": each.name,
            "tags": list(each.tags),
            "builtin": each.id == TINY_ID,
            "iso": each.disk_format == "iso",
            "snapshot": is_copy_of_a_disk(each.properties),
        }
        for each in images
    ]


def _networks(call: Call) -> list[launch.Row]:
    visible = visible_networks(call.services.ports, call.context) if call.allowed("get_network") else ()
    return [
        {"id": each.id, "name": each.name, "routed": each.id == NETWORK_ID} for each in visible if not each.external
    ]
