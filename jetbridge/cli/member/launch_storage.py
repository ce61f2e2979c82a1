"""The options of jetbridge launch for shares and for a larger root disk."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated, Any, NamedTuple

import typer

from jetbridge.cli.member.grow_disk_and_cd import parse_size
from jetbridge.cli.member.shares import note_ties
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.output import cell
from jetbridge.limits import ROOT_DISK_GB
from jetbridge.model.share import SHARE_HINT
from jetbridge.reasons import some

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.launch import LaunchFlavor

Share = Annotated[
    list[str] | None,
    typer.Option("--share", metavar="NAME", help="Mount a share of `jetbridge shares` at /shares/NAME. Repeatable."),
]
Disk = Annotated[
    str | None,
    typer.Option("--disk", metavar="GIB", help="A larger disk, such as 300, 2T or +50, if an admin allows that."),
]


class Storage(NamedTuple):
    """``disk_gb`` is None for the flavor's own size."""

    shares: list[str]
    disk_gb: int | None

    def hints(self) -> dict[str, Any]:
        return {SHARE_HINT: self.shares} if self.shares else {}

    def server_fields(self, image_id: str) -> dict[str, Any]:
        if self.disk_gb is None:
            return {}
        root = {"source_type": "image", "uuid": image_id, "destination_type": "local", "boot_index": 0}
        return {"block_device_mapping_v2": [{**root, "volume_size": self.disk_gb, "delete_on_termination": True}]}


def chosen(client: Client, flavor: LaunchFlavor, shares: list[str] | None, disk: str | None) -> Storage:
    offered = {share["name"]: share for share in client.shares.list()} if shares else {}
    for name in shares or ():
        if name not in offered:
            fix = f"Choose from: {cell(some(offered, 10))}" if offered else "It has none yet: ask an admin"
            raise CliError(f"invalid --share {name!r}: your project has no such share. {fix}", USAGE)
    note_ties([offered[name] for name in shares or ()])
    return Storage(shares or [], None if disk is None else _disk_gb(disk, flavor["disk_gb"]))


def _disk_gb(text: str, flavor_gb: int) -> int | None:
    size_gb, is_added = parse_size(text, "--disk")
    size_gb += flavor_gb if is_added else 0
    if not flavor_gb <= size_gb <= ROOT_DISK_GB.maximum:
        raise CliError(
            f"invalid --disk {text!r}: give from {flavor_gb} GiB, which the server has without it,"
            f" to {ROOT_DISK_GB.maximum}",
            USAGE,
        )
    if is_added and not flavor_gb:
        raise CliError(f"invalid --disk {text!r}: this flavor's disk has the image's size. Give the whole size", USAGE)
    return size_gb if size_gb > flavor_gb else None
