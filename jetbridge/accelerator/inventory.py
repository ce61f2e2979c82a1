"""Derives a host's accelerators from its devices and configuration, and computes the changes. Pure."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from jetbridge.accelerator.device_spec import AcceleratorSpec, first_match
from jetbridge.errors import InvalidConfiguration
from jetbridge.model.accelerator import Accelerator, AcceleratorCondition, AttachHandle, AttachType
from jetbridge.pci.address import PciAddress
from jetbridge.pci.device_spec import Report


@dataclass(frozen=True)
class Changes:
    """The inventory changes to store.

    ``saved`` are new or changed. ``removed`` and ``handles_removed`` are gone and unbound. ``lost`` are bound handles
    that have disappeared from the host or its configuration.
    """

    saved: tuple[Accelerator, ...] = ()
    removed: tuple[Accelerator, ...] = ()
    handles_removed: tuple[AttachHandle, ...] = ()
    lost: tuple[AttachHandle, ...] = ()

    @property
    def any(self) -> bool:
        return bool(self.saved or self.removed or self.handles_removed)


def declared(
    specs: Sequence[AcceleratorSpec],
    reports: Sequence[Report],
    compute_node_id: int,
    hostname: str,
    new_id: Callable[[], str],
) -> tuple[Accelerator, ...]:
    """Build one accelerator per configured card, in address order. A card's VFs become its attach handles.

    Raises ``InvalidConfiguration`` if the functions of a card differ in type, class or traits, since they share a
    provider.
    """
    by_card: dict[str, tuple[Accelerator, AcceleratorSpec]] = {}
    for address, report, spec in _matches(specs, reports):
        card = str(report.get("parent_addr") or address)
        handles = _handles(spec, address, new_id)
        if card in by_card:
            earlier, first_spec = by_card[card]
            if not spec.mistakes and _kind(spec) != _kind(first_spec):
                raise InvalidConfiguration(
                    f"{spec.text} matches {address}, and {first_spec.text} another function of the same card {card}: the"
                    " functions of one card need the same type, class and traits, because they share a resource"
                    " provider. Match them with one line, or leave some out"
                )
            by_card[card] = (replace(earlier, handles=(*earlier.handles, *handles)), first_spec)
            continue
        accelerator = Accelerator(
            uuid=new_id(),
            device_uuid=new_id(),
            compute_node_id=compute_node_id,
            hostname=hostname,
            name=f"{hostname}_accelerator_{card}",
            address=card,
            vendor_id=str(report["vendor_id"]),
            product_id=str(report["product_id"]),
            device_type=spec.device_type,
            resource_class=spec.resource_class,
            traits=spec.traits_of(str(report["product_id"])),
            handles=handles,
        )
        by_card[card] = (accelerator, spec)
    return tuple(_without_pf_handle(accelerator) for accelerator, _ in by_card.values())


def _matches(specs: Sequence[AcceleratorSpec], reports: Sequence[Report]) -> list[tuple[str, Report, AcceleratorSpec]]:
    """Return the matched functions in address order. On each card, those of a correct line come first."""
    by_address = {str(report["address"]): report for report in reports}
    found = [(address, report, spec) for address, report in by_address.items() if (spec := first_match(specs, report))]
    return sorted(found, key=lambda each: (each[1].get("parent_addr") or each[0], bool(each[2].mistakes), each[0]))


def changes(known: Iterable[Accelerator], wanted: Iterable[Accelerator]) -> Changes:
    """Compute the changes from ``known`` to ``wanted``. A missing bound handle stays, marked lost, until released."""
    before = {accelerator.address: accelerator for accelerator in known}
    saved, removed, handles_removed, lost = [], [], [], []
    for accelerator in wanted:
        old = before.pop(accelerator.address, None)
        if old is None:
            saved.append(accelerator)
            continue
        handles, gone = _merged(old.handles, accelerator.handles)
        handles_removed += [handle for handle in gone if handle.arq_uuid is None]
        still_bound = [_marked_lost(handle) for handle in gone if handle.arq_uuid is not None]
        lost += [handle for handle in still_bound if handle not in old.handles]
        new = replace(
            accelerator,
            uuid=old.uuid,
            device_uuid=old.device_uuid,
            enabled=old.enabled,
            rp_uuid=old.rp_uuid,
            id=old.id,
            created_at=old.created_at,
            updated_at=old.updated_at,
            handles=tuple(sorted((*handles, *still_bound), key=_handle_key)),
        )
        remaining = tuple(handle for handle in old.handles if handle not in handles_removed)
        if new != replace(old, handles=tuple(sorted(remaining, key=_handle_key))):
            saved.append(new)
    for old in before.values():
        if all(handle.arq_uuid is None for handle in old.handles):
            removed.append(old)
            continue
        handles_removed += [handle for handle in old.handles if handle.arq_uuid is None]
        still_bound = [_marked_lost(handle) for handle in old.handles if handle.arq_uuid is not None]
        newly_lost = [handle for handle in still_bound if handle not in old.handles]
        lost += newly_lost
        if newly_lost:
            saved.append(replace(old, handles=tuple(still_bound)))
    return Changes(tuple(saved), tuple(removed), tuple(handles_removed), tuple(lost))


def mark_held(wanted: Sequence[Accelerator], known: Sequence[Accelerator], held: Container[str]) -> list[Accelerator]:
    """Mark the handles whose PCI address or stored mdev UUID is in ``held`` (unhealthy or used elsewhere)."""
    held_keys = {_handle_key(handle) for each in known for handle in each.handles if handle.uuid in held}

    def mark(handle: AttachHandle) -> AttachHandle:
        is_held = handle.address in held or _handle_key(handle) in held_keys
        return replace(handle, condition=AcceleratorCondition.HELD) if is_held else handle

    return [replace(each, handles=tuple(map(mark, each.handles))) for each in wanted]


def handle_info(address: str) -> Mapping[str, str]:
    """Convert a PCI address to attach handle fields, in hexadecimal without a prefix."""
    parsed = PciAddress.parse(address)
    domain, bus, slot_function = str(parsed).split(":")
    device, function = slot_function.split(".")
    return {"domain": domain, "bus": bus, "device": device, "function": function}


def identity_of(report: Report) -> str:
    """Describe a function by address, ids and serial number, so that replaced hardware can be detected."""
    serial = f" serial {report['serial']}" if report.get("serial") else ""
    return f"{report['address']} [{report['vendor_id']}:{report['product_id']}]{serial}"[:64]


def _handles(spec: AcceleratorSpec, address: str, new_id: Callable[[], str]) -> tuple[AttachHandle, ...]:
    info = handle_info(address)
    if spec.mdev_type is None:
        network_info = {"physical_network": spec.physical_network} if spec.physical_network else {}
        return (AttachHandle(new_id(), AttachType.PCI, address, {**info, **network_info}),)
    vgpu_info = {**info, "asked_type": spec.mdev_type}
    return tuple(
        AttachHandle(new_id(), AttachType.MDEV, address, vgpu_info, position) for position in range(spec.mdev_count)
    )


def _without_pf_handle(accelerator: Accelerator) -> Accelerator:
    """Drop the PF's own handle if its VFs are offered."""
    functions = tuple(handle for handle in accelerator.handles if handle.address != accelerator.address)
    return replace(accelerator, handles=functions) if functions else accelerator


def _kind(spec: AcceleratorSpec) -> tuple[object, ...]:
    return (spec.device_type, spec.resource_class, spec.traits)


def _merged(
    old: Sequence[AttachHandle], wanted: Sequence[AttachHandle]
) -> tuple[list[AttachHandle], list[AttachHandle]]:
    """Return the wanted handles merged with their stored state, and the stored handles that are no longer wanted."""
    unmatched = {_handle_key(handle): handle for handle in old}
    merged = []
    for handle in wanted:
        stored = unmatched.get(_handle_key(handle))
        same_definition = stored is not None and (stored.attach_type, stored.info) == (handle.attach_type, handle.info)
        if stored is None or (not same_definition and stored.arq_uuid is None):
            if stored is not None:
                handle = replace(handle, id=stored.id, uuid=stored.uuid, accelerator_id=stored.accelerator_id)
                unmatched.pop(_handle_key(handle))
            merged.append(handle)
        elif same_definition:
            unmatched.pop(_handle_key(handle))
            # A report of the host does not say whether the function is clean.
            awaits_cleaning = (
                stored.condition is AcceleratorCondition.CLEANING and handle.condition is AcceleratorCondition.OK
            )
            merged.append(stored if awaits_cleaning else replace(stored, condition=handle.condition))
    return merged, list(unmatched.values())


def _marked_lost(handle: AttachHandle) -> AttachHandle:
    return replace(handle, condition=AcceleratorCondition.LOST)


def _handle_key(handle: AttachHandle) -> tuple[str, int]:
    return handle.address, handle.position
