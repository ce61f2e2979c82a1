"""Creates providers in a real Placement."""

from collections.abc import Mapping

from jetbridge.placement.client import PlacementClient
from jetbridge.placement.records import ProviderRecord
from tests.unit.scheduler.build import new_id


def create_provider(
    client: PlacementClient, name: str, totals: Mapping[str, int], root: ProviderRecord | None = None
) -> ProviderRecord:
    record = client.create_provider(new_id(), name, root.uuid if root else None)
    wanted = {resource: {"total": total, "max_unit": total} for resource, total in totals.items()}
    generation = client.set_inventories(record.uuid, record.generation, wanted)
    client.set_traits(record.uuid, generation, frozenset({"OWNER_NOVA"}))
    return record
