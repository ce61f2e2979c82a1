"""Turns the scheduler's account of what is scarce into a sentence that names the GPU's model.

``find`` asks the scheduler, so call it outside any transaction.
"""

from __future__ import annotations

import logging
from collections.abc import Sequence

from jetbridge.api.jetbridge.device_names import DeviceNames
from jetbridge.api.services import ApiServices
from jetbridge.db import request_specs
from jetbridge.errors import JetbridgeError
from jetbridge.model.context import RequestContext
from jetbridge.model.request_spec import RequestSpec
from jetbridge.placement.groups import groups_of
from jetbridge.quota.resources import label_of
from jetbridge.rpc.replies import Shortage
from jetbridge.sentences import Sentence

logger = logging.getLogger(__name__)

TIMEOUT_SECONDS = 10.0
"""A response goes out with a vaguer sentence, rather than wait longer for the scheduler."""

NO_ROOM = Sentence.of("busy.other")


def find(
    services: ApiServices, context: RequestContext, specs: Sequence[RequestSpec], *, shared: bool = False
) -> list[Sentence | None]:
    """Return what each request lacks now. None: nothing that the queue knows of, or the scheduler did not answer.

    A view that clients poll asks for the ``shared`` forecast.
    """
    payload = {"specs": [request_specs.to_json(spec) for spec in specs], "exclude_hosts": [], "shared": shared}
    try:
        reply = services.bus.call(
            context, "scheduler", "find_shortages", payload, source="api", timeout=TIMEOUT_SECONDS
        )
    except JetbridgeError as error:
        logger.warning("[%s] Could not find out what is scarce: %s", context.request_id, error)
        return [None] * len(specs)
    with services.database.read() as conn:
        names = DeviceNames.read(conn)
    return [named(each, spec, names) if each else None for spec, each in zip(specs, reply["shortages"], strict=True)]


def named(shortage: Shortage, spec: RequestSpec, names: DeviceNames) -> Sentence:
    return Sentence(shortage["code"], shortage["fields"]).with_fields(gpu=model_name(spec, names, shortage["need"]))


def model_name(spec: RequestSpec, names: DeviceNames, need: int = 0) -> str | None:
    """Name the devices of a PCI request by its index. A higher index means the vGPUs and accelerators."""
    if need < len(spec.pci_requests):
        return names.of_alias(spec.pci_requests[need], spec.groups)
    of_aliases = [group for request in spec.pci_requests for group in groups_of(request, spec.groups)]
    others = names.of_groups(group for group in spec.groups if group not in of_aliases)
    return " or ".join(label_of(name) for name in others) or None
