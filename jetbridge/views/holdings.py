"""The periods in which servers held devices."""

from typing_extensions import TypedDict


class HoldingView(TypedDict):
    """Its times are in UTC, without a zone."""

    id: int
    instance_uuid: str
    server_name: str
    project_id: str
    user_id: str
    host: str | None
    """Null for a caller who may not see hosts."""
    kind: str
    address: str
    device_key: str
    """Tells apart the devices at one address, such as the vGPUs of a card."""
    model: str
    resource_class: str
    started_at: str
    ended_at: str | None


class HoldingList(TypedDict):
    holdings: list[HoldingView]


class NamedHolding(HoldingView):
    project: str
    user: str


class DeviceHistory(TypedDict):
    holdings: list[NamedHolding]
    more: bool
    """Whether another page follows."""
