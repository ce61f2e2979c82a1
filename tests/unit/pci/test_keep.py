"""A server that is resized on its host keeps its devices, and gets the others near them."""

from types import SimpleNamespace

import pytest

from jetbridge.pci.fit import Refusal, fit
from jetbridge.pci.keep import fit_keeping, owned_by
from jetbridge.pci.pool import pools_of
from tests.unit.pci.build import device, request


def resized(nodes, own, count):
    """Return the buses of the GPUs after the resize, or None. The GPU on bus N is on NUMA node ``nodes[N]``."""
    devices = [
        device(f"0000:{bus:02x}:00.0", numa_node=node, claim_uuid="mine" if bus in own else None)
        for bus, node in enumerate(nodes)
    ]
    wanted = request({"alias": "gpu", "count": count, "want": [{"vendor_id": "10de"}]})

    def fit_server(pools):
        choice = fit(pools, [wanted])
        return choice if isinstance(choice, Refusal) else SimpleNamespace(choice=choice)

    result = fit_keeping(pools_of(devices), owned_by(devices, "mine"), fit_server)
    if isinstance(result, Refusal):
        return None
    return {int(take.pool.address.split(":")[1], 16) for take in result.choice.taken}


@pytest.mark.parametrize(
    ("nodes", "own", "count", "after"),
    [
        ([0, 0, 0], {2}, 1, {2}),
        ([0, 0, 1, 1], {1, 2}, 2, {1, 2}),
        ([0, 0, 1, 1], {3}, 2, {2, 3}),
        ([0, 0, 1, 1], {0}, 2, {0, 1}),
        ([0], set(), 1, {0}),
        ([0, 0], {1}, 3, None),
    ],
)
def test_a_server_keeps_its_gpus_and_gets_the_nearest_others(nodes, own, count, after):
    assert resized(nodes, own, count) == after
