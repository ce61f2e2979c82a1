"""Builds and parses a server's note: the description stored next to its disk, for recovery without the database."""

from __future__ import annotations

import json
import re

from pydantic import TypeAdapter

from jetbridge import limits
from jetbridge.db import request_specs
from jetbridge.errors import JetbridgeError
from jetbridge.model.disk import NicNote, ServerNote, fit_columns, is_uuid
from jetbridge.model.flavor import Flavor
from jetbridge.model.footprint import restored
from jetbridge.model.hardware_version import VERSIONS
from jetbridge.model.image_use import images_of
from jetbridge.model.request_spec import RequestSpec
from jetbridge.model.server import Server
from jetbridge.model.share import requested_shares
from jetbridge.pci.port import VnicType

_NOTE, _FLAVOR = TypeAdapter(ServerNote), TypeAdapter(Flavor)
_TEXTS, _NAMES = TypeAdapter(list[dict[str, str]]), TypeAdapter(tuple[str, ...])
_MAC = re.compile(r"[0-9a-fA-F]{2}(:[0-9a-fA-F]{2}){5}")


def describe(server: Server, spec: RequestSpec) -> ServerNote:
    nics = tuple(
        NicNote(nic.network_id or nic.network, nic.mac) for nic in server.networks if nic.vnic_type is VnicType.NORMAL
    )
    return ServerNote(
        server.uuid,
        server.display_name,
        server.project_id,
        server.user_id,
        request_specs.to_json(restored(spec)),
        server.hostname,
        nics,
        hardware_version=server.hardware_version,
    )


def to_text(note: ServerNote) -> str:
    return _NOTE.dump_json(note).decode()


def from_text(text: str) -> ServerNote | None:
    """Return None for a missing or damaged note. Its disk can still be recovered into a named server."""
    try:
        note = _NOTE.validate_json(text)
        return note if _is_plausible(note, request_specs.from_json(note.spec)) else None
    except (ValueError, LookupError, TypeError, AttributeError, ArithmeticError, JetbridgeError):
        return None


def _is_plausible(note: ServerNote, spec: RequestSpec) -> bool:
    """Return whether the API could have created this server. A joined host can write any note."""
    flavor = spec.flavor
    _FLAVOR.validate_json(json.dumps(note.spec["flavor"]), strict=True)
    _TEXTS.validate_python([spec.image_properties, {"image": spec.image_ref or ""}], strict=True)
    shares = _NAMES.validate_python(requested_shares(spec.hints), strict=True)
    sizes = (flavor.id, flavor.root_gb, flavor.ephemeral_gb, flavor.swap_mb, flavor.image_gb, flavor.rxtx_factor)
    names = (note.name, note.project_id, note.user_id, note.hostname, flavor.name, flavor.flavorid, *shares)
    return (
        is_uuid(note.uuid)
        and note.hardware_version in VERSIONS
        and all(0 <= size < 2**31 for size in (*sizes, flavor.vcpus - 1, flavor.memory_mb - 1))
        and 0 <= flavor.grown_gb <= flavor.root_gb
        and len(spec.cds.images) <= limits.CD_DRIVES.maximum
        and all(each is None or is_uuid(each) for each in spec.cds.images)
        and fit_columns(*names, *images_of(spec.image_ref, spec.image_properties), *flavor.extra_specs)
        and len(note.nics) <= limits.NICS.maximum
        and all(fit_columns(nic.network_id) and _MAC.fullmatch(nic.mac) for nic in note.nics)
    )
