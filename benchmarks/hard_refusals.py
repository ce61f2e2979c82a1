"""CPU of the slowest refusals on one host of 16 cards with VFs: `python -m benchmarks.hard_refusals`.

It draws hosts with flavors of up to eight aliases that compete for PFs and VFs. It then changes the slowest ones at
random, and keeps each change that makes the refusal slower. The guest has up to half of the host's NUMA nodes.
"""

from __future__ import annotations

import argparse
import gc
import random
import time
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from benchmarks.measure import report
from jetbridge.numa.fit import fit_server
from jetbridge.pci.device import DeviceType
from jetbridge.pci.fit import Refusal
from jetbridge.pci.pool import Part, Pool, assembled
from jetbridge.pci.request import NumaPolicy, PciRequest
from jetbridge.pci.wiring import Wiring
from tests.unit.numa.build import guest, host, host_cell

CARDS = 16
MAX_ALIASES = 8
VF_COUNTS = ((4,), (8, 16), (1, 2, 3, 4), tuple(range(1, 17)), (32, 64))
POLICIES = (*[NumaPolicy.REQUIRED] * 4, *NumaPolicy)


class Card(NamedTuple):
    model: int
    vfs: int
    node: int


class Trial(NamedTuple):
    """With ``paired``, each two PFs share an IOMMU group and are on their host driver."""

    nodes: int
    guest_nodes: int
    models: int
    vf_counts: Sequence[int]
    paired: bool
    cards: Sequence[Card] = ()
    requests: Sequence[PciRequest] = ()


def draw_trial(rng: random.Random, nodes: int) -> Trial:
    guest_nodes = rng.choice((0, nodes // 4, nodes // 2, nodes // 2))
    trial = Trial(nodes, guest_nodes, rng.choice((1, 2, 3, 4, 8)), rng.choice(VF_COUNTS), paired=rng.random() < 0.3)
    cards = [_draw_card(rng, trial) for _ in range(CARDS)]
    requests = [_draw_request(rng, trial, number) for number in range(rng.randint(2, MAX_ALIASES))]
    return trial._replace(cards=cards, requests=requests)


def _draw_card(rng: random.Random, trial: Trial) -> Card:
    return Card(rng.randrange(trial.models), rng.choice(trial.vf_counts), rng.randrange(trial.nodes))


def _draw_request(rng: random.Random, trial: Trial, number: int) -> PciRequest:
    dev_type = rng.choice((DeviceType.PF, DeviceType.VF))
    models = rng.sample(range(trial.models), rng.randint(1, min(trial.models, 4)))
    spec = tuple({"product_id": f"{model:04x}", "dev_type": dev_type.value} for model in models)
    count = rng.randint(1, 3 if dev_type is DeviceType.PF else max(trial.vf_counts))
    return PciRequest(str(number), count, spec, f"alias{number}", numa_policy=rng.choice(POLICIES))


def changed(rng: random.Random, trial: Trial) -> Trial:
    """Replace one card, one request, or a request's count."""
    cards, requests = list(trial.cards), list(trial.requests)
    number, luck = rng.randrange(len(requests)), rng.random()
    if luck < 0.3:
        cards[rng.randrange(CARDS)] = _draw_card(rng, trial)
    elif luck < 0.6:
        requests[number] = _draw_request(rng, trial, number)
    else:
        count = requests[number].count + rng.choice((-2, -1, 1, 2))
        requests[number] = replace(requests[number], count=max(count, 1))
    return trial._replace(cards=cards, requests=requests)


def pools_of(trial: Trial) -> tuple[Pool, ...]:
    addresses = [f"0000:{number + 1:02x}:00.0" for number in range(CARDS)]
    parts = []
    for number, card in enumerate(trial.cards):
        vfs = Pool("15b3", f"{card.model:04x}", card.node, DeviceType.VF, addresses[number], card.vfs)
        wiring = Wiring(addresses[number & ~1], needs=(addresses[number ^ 1],)) if trial.paired else None
        pf = replace(vfs, dev_type=DeviceType.PF, count=1, wiring=wiring)
        parts += [Part(pool, pool.count, None, f"switch {number // 2}") for pool in (pf, vfs)]
    return assembled(parts)


def refusal_ms(trial: Trial) -> tuple[float, str]:
    """Return the CPU time and the rule of the refusal. A trial that fits counts as 0."""
    topology = host(*(host_cell(node, dedicated=4, socket=node * 2 // trial.nodes) for node in range(trial.nodes)))
    wanted = guest(trial.guest_nodes, dedicated=4) if trial.guest_nodes else None
    pools = pools_of(trial)
    start = time.process_time()
    result = fit_server(topology, wanted, pools, trial.requests)
    elapsed = time.process_time() - start
    return (elapsed * 1000, result.reasons[0].rule) if isinstance(result, Refusal) else (0, "")


def slowest(nodes: int, trials: int) -> tuple[float, str]:
    rng = random.Random(nodes)
    drawn = [draw_trial(rng, nodes) for _ in range(trials)]
    results = []
    for trial in sorted(drawn, key=refusal_ms)[-3:]:
        worst = refusal_ms(trial)
        for _ in range(trials // 6):
            variant = changed(rng, trial)
            if (result := refusal_ms(variant)) > worst:
                trial, worst = variant, min(result, refusal_ms(variant))
        results.append(min(refusal_ms(trial) for _ in range(3)))
    return max(results)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--trials", type=int, default=400, help="hosts to draw for each size (default: 400)")
    parser.add_argument("--nodes", type=int, nargs="+", default=[2, 4, 8, 16], help="numbers of host NUMA nodes")
    arguments = parser.parse_args()
    gc.freeze()  # as the services do
    results = {}
    for nodes in arguments.nodes:
        milliseconds, rule = slowest(nodes, arguments.trials)
        results[nodes] = {"ms": round(milliseconds, 1), "rule": rule}
        print(f"{nodes:2} NUMA nodes: {milliseconds:6.1f} ms ({rule})", flush=True)
    report({"slowest_by_nodes": results})


if __name__ == "__main__":
    main()
