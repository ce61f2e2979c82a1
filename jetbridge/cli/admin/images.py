"""jetbridge image: adds an image from a file or a URL, and prepares one for the GPUs."""

from __future__ import annotations

import enum
import re
import shlex
from contextlib import suppress
from pathlib import Path, PurePosixPath
from typing import TYPE_CHECKING, Annotated
from urllib.parse import unquote, urlsplit

import typer

from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.firmware import Firmware
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import cell, note, print_json, warn
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.client.api import Client
from jetbridge.client.extras import require_openstack

if TYPE_CHECKING:
    from jetbridge.views.images import PublishedImage

image = typer.Typer(
    no_args_is_help=True, help="Add and prepare images. `openstack image` lists, changes and deletes them."
)

_MARKUP = re.compile(rb"(\xef\xbb\xbf)?\s*<(!doctype|html|head|\?xml)", re.IGNORECASE)


class Format(enum.StrEnum):
    QCOW2 = "qcow2"
    RAW = "raw"
    ISO = "iso"


@image.command()
@with_service
def add(
    service: Service,
    source: Annotated[
        str, typer.Argument(metavar="FILE|URL", help="A disk image. It may be packed by xz, gzip or bzip2.")
    ],
    name: Annotated[str | None, typer.Option("--name", help="The image's name.", show_default="the file's")] = None,
    public: Annotated[bool, typer.Option("--public", help="Let every project use it. Needs the role admin.")] = False,
    checksum: Annotated[
        str | None, typer.Option("--checksum", help="The file's published SHA-256 or SHA-512.", show_default=False)
    ] = None,
    disk_format: Annotated[
        Format | None, typer.Option("--format", help="qcow2, raw or iso.", metavar="FORMAT", show_default="detected")
    ] = None,
    firmware: Annotated[
        Firmware | None, typer.Option("--firmware", help="bios or uefi.", show_default="uefi if bios cannot boot it")
    ] = None,
    as_json: Json = False,
) -> None:
    """Upload an image, and detect its format and whether it needs UEFI. This computer downloads a URL.

    [bold]Examples[/bold]

      jetbridge image add https://cloud.debian.org/images/cloud/trixie/latest/debian-13-generic-amd64.qcow2 --public

      jetbridge image add disk.raw.xz --name training
    """
    require_openstack("`jetbridge image add`")
    from jetbridge.cli.admin.image_source import is_url, local_image
    from jetbridge.formats.boot_loaders import boot_loaders
    from jetbridge.formats.qcow2 import is_truncated
    from jetbridge.image.firmware import firmware_of
    from jetbridge.model.firmware import PROPERTY, EfiLoader

    file_name = PurePosixPath(unquote(urlsplit(source).path) if is_url(source) else source).name
    name = name or re.sub(r"(\.(qcow2|img|raw|iso))?(\.(xz|gz|bz2))?$", "", file_name) or "image"
    client = service.connect()
    _refuse_taken(client, name)
    # Create the record first, so that a refusal comes before the download.
    record = {"name": name, "container_format": "bare", **({"visibility": "public"} if public else {})}
    image_id = client.images.create(record)["id"]
    try:
        with local_image(source, checksum) as file:
            _refuse_no_disk(file, source)
            image_format = disk_format.value if disk_format else _format_of(file, source)
            if is_truncated(file):
                raise CliError(f"{source} is incomplete: the qcow2 file ends before its data does. Download it again")
            boot_firmware = firmware.value if firmware else firmware_of(file, image_format)
            properties = {PROPERTY: boot_firmware} if boot_firmware and (firmware or boot_firmware == "uefi") else {}
            boots_both_ways = not properties and boot_loaders((file, image_format)).efi is EfiLoader.DEFAULT
            _upload(client, image_id, file, {"disk_format": image_format, **properties})
    except BaseException:
        with suppress(CliError):
            client.images.delete(image_id)
        raise
    added = client.images.show(image_id)
    is_data_cd = boot_firmware is None and image_format == "iso"
    if boot_firmware is None and not is_data_cd:
        warn(
            "could not detect the firmware, so BIOS is used. For UEFI: openstack image set --property"
            f" {PROPERTY}=uefi {added['id']}"
        )
    if as_json:
        print_json(added)
    else:
        boot = "not bootable" if is_data_cd else f"boots with {(boot_firmware or 'bios').upper()}"
        boot += " (UEFI for servers with a GPU)" if boots_both_ways else ""
        typer.echo(f"added image {name}: {image_format}, {boot}, id {added['id']}")


@image.command()
@with_service
def prepare(
    service: Service,
    base: Annotated[
        str | None, typer.Argument(metavar="[IMAGE]", help="A cloud image.", show_default="the one that `launch` takes")
    ] = None,
    name: Annotated[str | None, typer.Option(help="The new image's name.", show_default="such as IMAGE-gpu")] = None,
    gpu: Annotated[
        str | None,
        typer.Option(metavar="MODEL", help="Such as V100, or PCI IDs such as 10de:20b0.", show_default="the newest"),
    ] = None,
    accept_licence: Annotated[
        bool, typer.Option("--accept-licence", help="Accept the licence of NVIDIA's driver for the image's users.")
    ] = False,
    allow_older_driver: Annotated[
        bool, typer.Option("--allow-older-driver", help="Publish even a driver that is too old for PyPI's PyTorch.")
    ] = False,
    research: Annotated[
        bool, typer.Option("--research", help="Add git, tmux, rsync, PyTorch, nvcc and Docker, by the shipped script.")
    ] = False,
    script: Annotated[
        Path | None, typer.Option(metavar="FILE", help="Run this script as root, to add your own software.")
    ] = None,
    no_script: Annotated[bool, typer.Option("--no-script", help="Drop the script of the previous image.")] = False,
    print_script: Annotated[
        bool, typer.Option("--print-script", help="Only print the script of --research, for you to edit.")
    ] = False,
    network: Annotated[str | None, typer.Option(metavar="NAME", help="Another network than the default.")] = None,
    cpus: Annotated[int, typer.Option(min=1, max=256, help="The CPUs of the server that builds the driver.")] = 2,
    ram: Annotated[int, typer.Option(metavar="MIB", min=512, max=2**20, help="Its memory.")] = 2048,
    disk: Annotated[
        int | None,
        typer.Option(
            metavar="GIB",
            min=1,
            max=1024,
            help="Its disk. Smaller flavors cannot use the image.",
            show_default="10; with a script 20, or 35 for AMD",
        ),
    ] = None,
    timeout: Annotated[int, typer.Option(metavar="MINUTES", min=1, max=1440, help="How long it may take.")] = 120,
    as_json: Json = False,
) -> None:
    """Make a public image that has the GPU's driver and JupyterLab, so that new servers install nothing.

    It needs the role admin, and no GPU. `jetbridge launch` then prefers the
    image for each GPU that its driver suits. Run it again for a fresh one,
    which takes over the name. Existing servers do not change.

    [bold]Examples[/bold]

      jetbridge image prepare --accept-licence

      jetbridge image prepare debian --gpu V100 --research

      jetbridge image prepare --script our-software.sh
    """
    from jetbridge.cli.admin.image_preparation import Preparation, Request, name_of
    from jetbridge.cli.admin.image_script import chosen_script, research_text

    if print_script:
        typer.echo(research_text(), nl=False)
        return
    chosen = chosen_script(script, research=research, no_script=no_script)
    request = Request(
        base, name, gpu, network, accept_licence, allow_older_driver, cpus, ram, disk, timeout, chosen, no_script
    )
    preparation = Preparation(service.connect(), request)
    result = preparation.run()
    if as_json:
        print_json(result)
    else:
        typer.echo(_summary_of(result["image"]))
    for each in result["replaced"]:
        note(f"the previous image is now hidden. When no server uses it, run `openstack image delete {each['id']}`")
    same_script = ["--script", str(script)] if script else ["--research"] if research else []
    for card in preparation.other_cards():
        words = [preparation.base["name"] or preparation.base["id"], "--gpu", card, *same_script]
        command = f"jetbridge image prepare {cell(shlex.join(words))}"
        note(f"the {name_of(card)} needs another driver. For that, run `{command}`")


def _summary_of(made: PublishedImage) -> str:
    driver = f"NVIDIA's driver {made['driver']}" if made["driver"] else "the GPU's driver"
    script = made["script"]
    contents = f"{driver}, JupyterLab and the script {cell(script['name'])}" if script else f"{driver} and JupyterLab"
    return f"prepared image {cell(made['name'])}: {contents}, id {made['id']}"


def _refuse_taken(client: Client, name: str) -> None:
    """Refuse a name that is in use, because `openstack server create --image NAME` fails for a duplicate."""
    try:
        duplicates = client.images.named(name)
    except CliError as error:
        if error.service_code == "NotFound":  # a list that finds nothing is no error
            raise CliError("this service's images are in Glance: use `openstack image create`", USAGE) from None
        raise
    if duplicates:
        raise CliError(f"an image named {name!r} exists already ({duplicates[0]['id']}). Give another --name")


def _refuse_no_disk(file: Path, source: str) -> None:
    """Refuse what a failed download leaves. With --format raw, any data would pass."""
    with file.open("rb") as content:
        start = content.read(512)
    if not start:
        raise CliError(f"{source} is empty. Download it again")
    if _MARKUP.match(start):
        raise CliError(f"{source} is a web page, not a disk image. Check the download's address")


def _format_of(file: Path, source: str) -> str:
    from jetbridge.image.formats import detect, packing

    found = detect(file)
    if found is None:
        if advice := packing(file):
            raise CliError(f"{source} {advice}")
        raise CliError(
            f"{source} is not a qcow2 or ISO image, and has no boot sector. If it is a raw disk, add --format raw"
        )
    if found not in tuple(Format):
        raise CliError(f"{source} is a {found} image. Convert it with `qemu-img convert -O qcow2 IN OUT`, and add that")
    return found


def _upload(client: Client, image_id: str, file: Path, fields: dict[str, str]) -> None:
    from jetbridge.cli.admin.image_source import chunks_of
    from jetbridge.cli.shared.transfer import with_progress

    client.images.update(image_id, fields)
    size = file.stat().st_size
    client.images.upload(image_id, size, with_progress("Uploading", size, chunks_of(file)))
