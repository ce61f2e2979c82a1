"""The routed network, its offers of floating IPs, and what guests may reach."""

from __future__ import annotations

from typing import TYPE_CHECKING

from jetbridge.client.resources import V1, Resource
from jetbridge.client.session import segment

if TYPE_CHECKING:
    from jetbridge.views.network import (
        DestinationResult,
        DestinationView,
        FloatingOffer,
        FloatingOfferResult,
        HostAllowanceResult,
        HostAllowanceView,
        NetworkAdoption,
        NetworkView,
        RefusedDestinationList,
    )

_PATH = f"{V1}/network"


class Network(Resource):
    def show(self) -> NetworkView:
        result: NetworkView = self._session.get(_PATH)
        return result

    def refused(self) -> RefusedDestinationList:
        result: RefusedDestinationList = self._session.get(f"{_PATH}/refused")
        return result

    def adopt(self, subnet: str | None = None) -> NetworkAdoption:
        result: NetworkAdoption = self._session.post(f"{_PATH}/adopt", {"subnet": subnet})
        return result

    def offer(self, first: str, last: str, *, network: str = "lan", subnet: str | None = None) -> FloatingOffer:
        body = {"first": first, "last": last, "network": network, "subnet": subnet}
        result: FloatingOfferResult = self._session.post(f"{_PATH}/offers", body)
        return result["offer"]

    def withdraw(self, offer_id: str) -> None:
        self._session.send("DELETE", f"{_PATH}/offers/{segment(offer_id)}", {})

    def allow_service(
        self,
        protocol: str,
        port_min: int,
        port_max: int,
        *,
        host: str | None = None,
        project: str | None = None,
        description: str = "",
        privileged_ports: bool = False,
    ) -> HostAllowanceView:
        service = {"protocol": protocol, "port_min": port_min, "port_max": port_max, "host": host}
        body = {**service, "project": project, "description": description, "privileged_ports": privileged_ports}
        result: HostAllowanceResult = self._session.post(f"{_PATH}/allowances", body)
        return result["allowance"]

    def deny_service(self, allowance_id: str) -> None:
        self._session.send("DELETE", f"{_PATH}/allowances/{segment(allowance_id)}", {})

    def allow_destination(
        self, target: str, *, project: str | None = None, description: str = "", privileged_ports: bool = False
    ) -> DestinationView:
        body = {"target": target, "project": project, "description": description, "privileged_ports": privileged_ports}
        result: DestinationResult = self._session.post(f"{_PATH}/destinations", body)
        return result["destination"]

    def deny_destination(self, destination_id: str) -> None:
        self._session.send("DELETE", f"{_PATH}/destinations/{segment(destination_id)}", {})
