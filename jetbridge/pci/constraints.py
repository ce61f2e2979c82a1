"""Makes a choice of devices respect IOMMU groups, multi-function cards and NVLink partitions.

A pool's ``wiring`` lists these dependencies. Extras are devices that a server gets without requesting them, such as a
GPU's audio function.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from operator import itemgetter

from jetbridge.pci.choice import Choice, Fitter, PoolPick, Refusal
from jetbridge.pci.device import VIRTUAL
from jetbridge.pci.pool import Pool
from jetbridge.pci.wiring import Partition
from jetbridge.reasons import Reason, counted, some
from jetbridge.sentences.message import for_admins

Cost = Callable[[Choice], tuple[int, ...]]


def completed(choice: Choice, pools: Sequence[Pool]) -> Choice | Refusal:
    """Return the choice with its extras, or the first dependency that it lacks. ``pools`` are all that are free."""
    free = _by_address(pools)
    choice = _with_companions(choice, free)
    gpus = _partitioned_gpus(choice)
    if not gpus:
        return _checked(choice)
    known = _all_partitions(pools)
    exact = [partition for partition in _free_partitions(known, free) if gpus.keys() == set(partition.gpus)]
    results = [_checked(_with_extras(choice, gpus[each.gpus[0]], each.switches, free)) for each in exact]
    results.append(Refusal((_no_partition(len(gpus), known, free),)))
    return next((result for result in results if isinstance(result, Choice)), results[0])


def constrained(pools: Sequence[Pool], fit: Fitter, cost: Cost) -> Choice | Refusal:
    """Fit the requests. If they take partitioned GPUs, return the cheapest choice that is exactly one partition.

    It can refuse although other devices would do.
    """
    result = _with_whole_cards(pools, fit)
    count = 0 if isinstance(result, Refusal) else len(_partitioned_gpus(result))
    if not count:
        return result
    free = _by_address(pools)
    known = _all_partitions(pools)
    free_partitions = _free_partitions(known, free)
    options = []
    for partition in free_partitions:
        if len(partition.gpus) == count and (option := _on_partition(partition, pools, fit)):
            broken = sum(not set(partition.gpus).isdisjoint(other.gpus) for other in free_partitions)
            options.append(((*cost(option), broken), option))
    if options:
        return min(options, key=itemgetter(0))[1]
    outside = _with_whole_cards([pool for pool in pools if not _partitions(pool)], fit)
    return outside if isinstance(outside, Choice) else Refusal((_no_partition(count, known, free),))


def _on_partition(partition: Partition, pools: Sequence[Pool], fit: Fitter) -> Choice | None:
    """Fit the requests so that they take all GPUs of the partition, and add its switches."""
    inside = [pool for pool in pools if not _partitions(pool) or pool.address in partition.gpus]
    result = _with_whole_cards(inside, fit)
    if isinstance(result, Refusal) or len(gpus := _partitioned_gpus(result)) != len(partition.gpus):
        return None
    choice = _with_extras(result, gpus[partition.gpus[0]], partition.switches, _by_address(pools))
    return None if _missing_dependencies(choice) else choice


def _with_whole_cards(pools: Sequence[Pool], fit: Fitter) -> Choice | Refusal:
    """Fit again without each chosen device that lacks a function it depends on."""
    reasons: list[Reason] = []
    while isinstance(result := fit(pools), Choice):
        result = _with_companions(result, _by_address(pools))
        unusable = _missing_dependencies(result)
        if not unusable:
            return result
        reasons += unusable.values()
        pools = [pool for pool in pools if pool.dev_type in VIRTUAL or pool.address not in unusable]
    return Refusal((reasons[0],)) if reasons else result


def _with_companions(choice: Choice, free: Mapping[str, Pool]) -> Choice:
    for request_id, takes in choice.takes.items():
        companions = [each for take in takes if take.pool.wiring for each in take.pool.wiring.companions]
        choice = _with_extras(choice, request_id, companions, free)
    return choice


def _checked(choice: Choice) -> Choice | Refusal:
    reasons = tuple(_missing_dependencies(choice).values())
    return Refusal(reasons[:1]) if reasons else choice


def _missing_dependencies(choice: Choice) -> dict[str, Reason]:
    """Return a reason for each chosen function that lacks another, by its address."""
    taken = _by_address([take.pool for take in choice.taken])
    return {address: reason for address, pool in taken.items() if (reason := _missing_dependency(pool, taken))}


def _missing_dependency(pool: Pool, taken: Mapping[str, Pool]) -> Reason | None:
    wiring = pool.wiring
    if wiring is None:
        return None
    if missing := set(wiring.companions) - taken.keys():
        text = f"{pool.address} needs function {some(missing)} of its card, which is not free"
        return Reason("pci.companion", text, hint=for_admins("jetbridge devices shows its state"))
    has_gpu = any(
        each.vendor_id == pool.vendor_id and not (each.wiring and each.wiring.primary) for each in taken.values()
    )
    if wiring.primary is not None and wiring.primary not in taken and has_gpu:
        text = f"{pool.address} is a function of GPU {wiring.primary}, which the server does not get"
        return Reason("pci.companion", text, hint="request only the GPU; its other functions come with it")
    if missing := set(wiring.needs) - taken.keys():
        text = f"the IOMMU group of {pool.address} is not viable: {some(missing)} stays on a host driver"
        return Reason("pci.iommu_group", text, hint=f"bind {some(missing)} to vfio-pci, or request the whole group")
    return None


def _with_extras(choice: Choice, request_id: str, addresses: Sequence[str], free: Mapping[str, Pool]) -> Choice:
    taken = {take.pool.address for take in choice.taken}
    more = tuple(PoolPick(free[each], 1) for each in addresses if each in free and each not in taken)
    if not more:
        return choice
    return replace(choice, extras={**choice.extras, request_id: choice.extras.get(request_id, ()) + more})


def _no_partition(count: int, known: Sequence[Partition], free: Mapping[str, Pool]) -> Reason:
    sizes = sorted({len(each.gpus) for each in known})
    text = f"no free NVLink partition of {counted(count, 'GPU')} fits the server"
    hint: str = for_admins("jetbridge devices partitions lists them")
    if count not in sizes:
        text = f"the host has no NVLink partition of {counted(count, 'GPU')}"
        hint = f"request {' or '.join(map(str, sizes))} GPUs"
    elif switches := {switch for each in known if len(each.gpus) == count for switch in each.switches} - free.keys():
        text, hint = f"NVSwitch {some(switches)} is not available", "allow the NVSwitches in [pci]device_spec"
    return Reason("pci.partition", text, hint=hint)


def _partitions(pool: Pool) -> tuple[Partition, ...]:
    return pool.wiring.partitions if pool.wiring else ()


def _all_partitions(pools: Sequence[Pool]) -> list[Partition]:
    return list(dict.fromkeys(partition for pool in pools for partition in _partitions(pool)))


def _free_partitions(known: Sequence[Partition], free: Mapping[str, Pool]) -> list[Partition]:
    return [partition for partition in known if free.keys() >= {*partition.gpus, *partition.switches}]


def _partitioned_gpus(choice: Choice) -> dict[str, str]:
    """Return the request id of each chosen GPU that belongs to a partition."""
    return {take.pool.address: key for key, takes in choice.takes.items() for take in takes if _partitions(take.pool)}


def _by_address(pools: Sequence[Pool]) -> dict[str, Pool]:
    return {pool.address: pool for pool in pools if pool.dev_type not in VIRTUAL}
