"""A host and its claims, in memory. Each step calls the function that the service calls for it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from uuid import uuid4

from jetbridge.core.inventory import Inventory
from jetbridge.core.refusals import pci_refusal, why_withheld
from jetbridge.core.request import request_of
from jetbridge.core.results import fit_of, pools_to_show
from jetbridge.core.values import Fit, Flavor, Pool, Refusal
from jetbridge.core.vgpus import choose_vgpus, vgpu_capacities
from jetbridge.errors import ComputeResourcesUnavailable, Conflict, Invalid, NotFound
from jetbridge.mdev.values import Vgpu
from jetbridge.model.fitting import fit_on_host
from jetbridge.model.host_state import HostState
from jetbridge.model.request_spec import RequestSpec
from jetbridge.numa.fit import ServerFit
from jetbridge.numa.topology import GuestTopology
from jetbridge.numa.usage import with_usage
from jetbridge.pci import device as device_states
from jetbridge.pci.device import Condition, Devices
from jetbridge.pci.fit import pick_devices
from jetbridge.pci.pool import pools_of
from jetbridge.reasons import some
from jetbridge.sentences.prose import unclosed


@dataclass(frozen=True)
class _Claim:
    spec: RequestSpec
    topology: GuestTopology | None
    addresses: Mapping[str, str]
    """The ID of the request that each PCI device serves."""
    vgpus: tuple[Vgpu, ...]
    fit: Fit


class Host:
    """A host, as ``read_host``, ``load_host`` or ``describe_host`` returns it. It never changes the machine."""

    def __init__(self, _inventory: Inventory) -> None:
        if not isinstance(_inventory, Inventory):
            raise Invalid("A Host cannot be constructed: call read_host, load_host or describe_host.")
        self._inventory = _inventory
        # These are replaced and never edited, so that a copy of the host has claims of its own.
        self._devices: Devices = _inventory.devices
        self._claims: Mapping[str, _Claim] = {}
        self._next_claim = uuid4()

    def __repr__(self) -> str:
        return f"<Host {self.name}>"

    @property
    def name(self) -> str:
        return self._inventory.state.host

    @property
    def warnings(self) -> tuple[str, ...]:
        """What could not be read of the host, and the options that have no effect on it."""
        return self._inventory.warnings

    @property
    def pools(self) -> tuple[Pool, ...]:
        """The free devices and vGPUs. They are computed on each use, and never stored."""
        capacities = vgpu_capacities(self._inventory, self._vgpus())
        return pools_to_show(self._inventory, pools_of(self._devices.values()), capacities)

    @property
    def withheld(self) -> Mapping[str, str]:
        """The reason for each configured function that is neither claimed nor free, by its address."""
        reasons = {address: why_withheld(self._devices, device) for address, device in self._devices.items()}
        return {address: text for address, text in reasons.items() if text} | dict(self._inventory.problems)

    @property
    def claims(self) -> Mapping[str, Fit]:
        """What each server has claimed, by its name."""
        return {server: claim.fit for server, claim in self._claims.items()}

    def fit(self, flavor: Flavor) -> Fit | Refusal:
        """Return what a claim would get now, or why it would fail. Raises ``Invalid`` for a bad flavor."""
        planned = self._plan(flavor)
        return planned if isinstance(planned, Refusal) else planned.fit

    def claim(self, server: str, flavor: Flavor) -> Fit:
        """Take the flavor's CPUs, memory and devices for a server. Raises ``ComputeResourcesUnavailable`` if it cannot."""
        _check_name(server)
        if server in self._claims:
            raise Conflict(f"Server {server} already has a claim on host {self.name}. Free it, or use another name.")
        planned = self._plan(flavor)
        if isinstance(planned, Refusal):
            raise ComputeResourcesUnavailable(reason=unclosed(f"on host {self.name}: {planned}"))
        devices = dict(self._devices)
        for address, request_id in planned.addresses.items():
            devices.update(device_states.claim(devices, address, server, request_id))
        self._devices, self._claims, self._next_claim = devices, {**self._claims, server: planned}, uuid4()
        return planned.fit

    def free(self, server: str) -> None:
        """Give back all that the server has claimed. Raises ``NotFound`` if it has no claim."""
        _check_name(server)
        if server not in self._claims:
            known = f"Its claims are {some(self._claims)}" if self._claims else "It has no claims"
            raise NotFound(f"Host {self.name} has no claim of server {server!r}. {known}.")
        devices, claims = dict(self._devices), dict(self._claims)
        for address in claims.pop(server).addresses:
            devices.update(device_states.free(devices, address, server))
            if devices[address].one_time_use:
                devices[address] = replace(devices[address], condition=Condition.CLEANING)
        self._devices, self._claims = devices, claims

    def _plan(self, flavor: Flavor) -> _Claim | Refusal:
        inventory = self._inventory
        spec = request_of(flavor, inventory.aliases)
        fitted = fit_on_host(self._state(), spec, packing=inventory.packing, providers=None, owned={})
        if not isinstance(fitted, ServerFit):
            return pci_refusal(fitted.reasons, spec, self._devices, self.withheld)
        vgpus = choose_vgpus(inventory, self._vgpus(), spec, self._next_claim)
        if isinstance(vgpus, Refusal):
            return vgpus
        picked = [
            replace(device, request_id=request_id)
            for request_id, devices in pick_devices(self._devices.values(), fitted.choice).items()
            for device in devices
        ]
        addresses = {device.address: str(device.request_id) for device in picked}
        return _Claim(spec, fitted.guest, addresses, vgpus, fit_of(inventory, spec, fitted.guest, picked, vgpus))

    def _state(self) -> HostState:
        """Return the host with the usage of its claims."""
        empty, claims = self._inventory.state, self._claims.values()
        return replace(
            empty,
            vcpus_used=sum(claim.spec.flavor.vcpus for claim in claims),
            memory_mb_used=sum(claim.spec.flavor.memory_mb for claim in claims),
            memory_mb_pinned=sum(claim.spec.flavor.memory_mb for claim in claims if claim.spec.pins_memory),
            numa=empty.numa and with_usage(empty.numa, [claim.topology for claim in claims if claim.topology]),
            pools=pools_of(self._devices.values()),
        )

    def _vgpus(self) -> Sequence[Vgpu]:
        return [vgpu for claim in self._claims.values() for vgpu in claim.vgpus]


def _check_name(server: object) -> None:
    if not isinstance(server, str) or not server:
        raise Invalid(f"Invalid server={server!r}: pass the name of the claim, such as 'train'.")
