"""Sorts the mappings of ``block_device_mapping_v2`` into root disk, scratch disks, CDs and volumes. Pure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from jetbridge import limits
from jetbridge.api.compute.server_requests import BlockDevice, NewServer
from jetbridge.errors import Invalid
from jetbridge.model.flavor import Flavor

_Allowed = Mapping[str, tuple[Any, ...]]
_ON_HOST: _Allowed = {
    "delete_on_termination": (True, None),
    **dict.fromkeys(("volume_type", "disk_bus", "tag"), (None,)),
}
_ROOT: _Allowed = {**_ON_HOST, "source_type": ("image",), "boot_index": (0, None), "guest_format": (None,)}
_SCRATCH: _Allowed = {**_ON_HOST, "uuid": (None,), "guest_format": (None, "ext4", "swap")}
_CD: _Allowed = {"source_type": ("image",), "tag": (None,), "guest_format": (None,)}


@dataclass(frozen=True)
class Layout:
    """``image_id`` is None for a server that boots from one of the ``volumes``. A CD that can boot comes first."""

    image_id: str | None
    volumes: Sequence[BlockDevice]
    cds: Sequence[BlockDevice]
    scratch: Sequence[BlockDevice]
    root_gb: int | None = None


def of_request(new: NewServer) -> Layout:
    """Raises ``Invalid``."""
    mappings = new.block_device_mapping_v2 or ()
    for device in mappings:
        _check(device)
    devices = _with_root_first(mappings, new.imageRef)
    disks = [each for each in devices if not each.is_cd]
    layout = Layout(
        image_id=None,
        volumes=[each for each in disks if each.destination == "volume"],
        cds=_cds_in_boot_order(devices),
        scratch=[each for each in disks if _is_scratch(each)],
    )
    return _with_boot_source(layout, _root_among(disks), new.imageRef)


def _cds_in_boot_order(devices: Sequence[BlockDevice]) -> list[BlockDevice]:
    """Return the CDs with a place in the boot order, and then the others. The sort keeps the request's order in each."""

    def has_no_place(cd: BlockDevice) -> bool:
        # ``_with_root_first`` leaves a CD the index 0 only if it has made that CD the root disk's image.
        return cd.boot_index is None or cd.boot_index <= 0

    return sorted((each for each in devices if each.is_cd), key=has_no_place)


def _root_among(disks: Sequence[BlockDevice]) -> BlockDevice | None:
    """Return the mapping of the root disk. A local disk from an image is one, even without ``boot_index``."""
    roots = []
    for disk in disks:
        is_local_image = disk.destination == "local" and not _is_scratch(disk)
        if disk.boots or is_local_image:
            roots.append(disk)
    if len(roots) > 1:
        raise _invalid(f"{len(roots)} mappings are boot disks. Give one of them boot_index=0, and the others -1")
    return roots[0] if roots else None


def _with_boot_source(layout: Layout, root: BlockDevice | None, image_ref: str) -> Layout:
    """Reconcile the two ways in which a request can name what boots: ``imageRef`` and the root disk's mapping."""
    if root is None:
        if not image_ref:
            raise Invalid("Invalid imageRef provided: it is empty. Give the id of an image, or a boot volume.")
        return replace(layout, image_id=image_ref)
    if image_ref and root.source_type == "blank":
        # The image is an installer, which puts a system on the blank volume.
        installer = BlockDevice(source_type="image", uuid=image_ref, device_type="cdrom")
        return replace(layout, cds=[installer, *layout.cds])
    if image_ref and root.uuid != image_ref:
        raise _invalid(f"uuid={root.uuid!r} differs from imageRef={image_ref!r}: name one boot disk")
    if root.destination == "local":
        return replace(layout, image_id=root.uuid, root_gb=root.volume_size)
    return layout


def with_root_size(size_gb: int, flavor: Flavor, image_gb: int) -> Flavor:
    """Return the server's copy of the flavor. A root disk above the flavor's counts as grown. Raises ``Invalid``."""
    if not image_gb <= size_gb <= limits.ROOT_DISK_GB.maximum:
        raise _invalid(
            f"volume_size={size_gb} for the root disk must be from {image_gb} GiB, which the image needs, to"
            f" {limits.ROOT_DISK_GB.maximum}. Leave it out to get the flavor's size"
        )
    return replace(flavor, root_gb=size_gb) if size_gb < flavor.root_gb else flavor.grown_to(size_gb)


def with_scratch_disks(layout: Layout, flavor: Flavor) -> Flavor:
    """Return the server's copy of the flavor. As in Nova, a mapping can make a disk smaller. Raises ``Invalid``."""
    swap = [each for each in layout.scratch if each.guest_format == "swap"]
    ephemeral = [each for each in layout.scratch if each.guest_format != "swap"]
    return replace(
        flavor,
        ephemeral_gb=_scratch_size(ephemeral, flavor, "ephemeral", flavor.ephemeral_gb, "GiB"),
        swap_mb=_scratch_size(swap, flavor, "swap", flavor.swap_mb, "MiB"),
    )


def _scratch_size(mappings: Sequence[BlockDevice], flavor: Flavor, kind: str, size: int, unit: str) -> int:
    if not mappings:
        return size
    if len(mappings) > 1:
        raise _invalid(f"a server has one {kind} disk, not {len(mappings)}. Use destination_type='volume' for more")
    if not 0 < (wanted := mappings[0].volume_size or size) <= size:
        raise _invalid(
            f"source_type='blank' on the host asks for {f'{wanted} {unit} of' if wanted else 'the'} {kind} disk, but"
            f" flavor {flavor.name} has {size} {unit}. Use another flavor, or destination_type='volume'"
        )
    return wanted


def _with_root_first(devices: Sequence[BlockDevice], image_ref: str) -> Sequence[BlockDevice]:
    """Rewrite a request that boots a CD first. A blank root disk before that CD does the same, until it has a system."""
    if (cd := next((each for each in devices if each.is_cd and each.boots), None)) is None:
        return devices
    root = next((each for each in devices if not each.is_cd and each.boot_index in (0, 1)), None)
    if root is None and image_ref in ("", cd.uuid):
        return [BlockDevice(source_type="image", uuid=cd.uuid), *devices]
    if root is None or root.source_type != "blank" or root.destination != "volume":
        raise _invalid("a CD has boot_index=0, but it can boot only before a blank disk. Give it another boot_index")
    indexes = {id(root): 0, id(cd): 1}
    return [each.model_copy(update={"boot_index": indexes.get(id(each), each.boot_index)}) for each in devices]


def _is_scratch(device: BlockDevice) -> bool:
    return (device.source_type, device.destination) == ("blank", "local")


def _check(device: BlockDevice) -> None:
    if device.is_cd:
        _require(device, _CD, "with device_type='cdrom'. Give an ISO image")
    elif device.destination == "local":
        if _is_scratch(device) and device.boots:
            raise _invalid("a local disk with source_type='blank' cannot boot. Use an ISO image, or boot_index=-1")
        fix = "for a local disk, which the flavor and the image define. Use destination_type='volume'"
        _require(device, _SCRATCH if _is_scratch(device) else _ROOT, fix)
    elif device.source_type in ("image", "blank") and device.volume_size is None:
        raise _invalid(f"source_type={device.source_type!r} with destination_type='volume' needs volume_size, in GiB")
    elif device.source_type == "volume" and device.volume_type is not None:
        raise _invalid(f"volume_type={device.volume_type!r} applies only to a new volume. Leave it out")
    elif device.source_type == "blank" and device.uuid:
        raise _invalid("a volume with source_type='blank' has no uuid. Leave it out")
    else:
        _require(device, {"guest_format": (None,)}, "for a volume. Format it in the guest")
    if device.uuid is None and device.source_type != "blank":
        raise _invalid(f"uuid is missing: give the {device.source_type}'s id")


def _require(device: BlockDevice, allowed: _Allowed, fix: str) -> None:
    for name, values in allowed.items():
        if (value := getattr(device, name)) not in values:
            raise _invalid(f"{name}={value!r} is not supported {fix}")


def _invalid(problem: str) -> Invalid:
    return Invalid(f"Invalid block_device_mapping_v2: {problem}.")
