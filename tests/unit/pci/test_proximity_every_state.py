"""Compare the choice with all alternatives on small hosts, for every set of free devices and every count."""

from __future__ import annotations

from itertools import combinations

import pytest

from jetbridge.pci.device import DeviceType, PciDevice, Status
from jetbridge.pci.fit import Choice, fit, pick_devices
from jetbridge.pci.pool import pools_of
from tests.unit.pci.build import device, request

pytestmark = pytest.mark.slow

Groups = list[frozenset[int]]

HOSTS = {
    # One character per device: its group at that level, or "." for none.
    "2 nodes of 2 pairs": {"node": "00001111", "switch": "aabbccdd"},
    "1 node of 4 pairs": {"node": "00000000", "switch": "aabbccdd"},
    "2 nodes of 4, no switches": {"node": "00001111"},
    "switches of 3, 2, 1 and 2": {"node": "00000111", "switch": "aaabbcdd"},
    "a pair within a node, a pair of no node": {"node": "...00011", "switch": "ee.bb..."},
    "singles of nodes beside pairs": {"node": "...01111", "switch": ".e.a.dd."},
    "some of no switch, some of no node": {"node": "000011..", "switch": "aa..bbcc"},
    "2 fabrics of 2 nodes": {"fabric": "xxxxyyyy", "node": "00112233", "switch": "aabbccdd"},
    "fabrics of 3, 3 and 1": {"fabric": "xxxyyyz.", "node": "00011122"},
    "bridges between the two of a switch": {"fabric": "wwxxyyzz", "node": "00001111", "switch": "aaaabbbb"},
    "one bridge": {"fabric": "xx......", "node": "00001111"},
    "VFs of 4 cards": {"node": "00000111", "card": "33344566"},
}


ALL_DEVICES = frozenset(range(8))


@pytest.mark.parametrize(
    ("tagged", "offered"),
    [
        (frozenset(), ALL_DEVICES),
        (frozenset({1, 4, 6}), ALL_DEVICES),
        (frozenset({1, 4, 6, 7}), frozenset({1, 4, 6, 7})),
    ],
    ids=["all alike", "some tagged: they come last", "tagged ones only"],
)
@pytest.mark.parametrize("host", HOSTS.values(), ids=HOSTS)
def test_the_choice_is_the_best_of_all_possible_choices(
    host: dict[str, str], tagged: frozenset[int], offered: frozenset[int]
) -> None:
    """``offered`` holds the devices that the request matches. The others still count in their groups, free or not."""
    levels = [_groups(host.get(level, "." * 8)) for level in ("fabric", "node", "switch", "card")]

    def costs(free: frozenset[int], taken: frozenset[int]) -> tuple[int, ...]:
        """Return the costs that the rules minimise, most important first.

        They are: tagged devices taken, groups spanned at each level, wholly free groups left partly used, cards used,
        wholly free groups used at levels where no group fits the request, free devices left in the used groups, and
        wholly free groups used at any level.
        """
        touched = [[group for group in groups if not group.isdisjoint(taken)] for groups in levels]
        *near, cards = map(len, touched)
        broken = sum(group <= free and not group <= taken for groups in touched for group in groups)
        within = [max(len(group & free & offered) for group in groups) for groups in levels]
        apart = (at for at, limit in enumerate(within) if limit < len(taken))
        whole = [sum(group <= free for group in groups) for groups in touched]
        left = (sum(len(group & free - taken) for group in groups) for groups in touched)
        return len(taken & tagged), *near, broken, cards, sum(whole[at] for at in apart), *left, sum(whole)

    properties = {} if offered == ALL_DEVICES else {"tag": "1"}
    for number in range(2, 9):
        for free in map(frozenset, combinations(range(8), number)):
            devices = [_device(host, at, used=at not in free, tagged=at in tagged) for at in range(8)]
            pools = pools_of(devices)
            for count in range(1, len(free & offered)):
                wanted = request({"alias": "gpu", "count": count, "want": [properties]})
                choice = fit(pools, [wanted])
                assert isinstance(choice, Choice)
                taken = frozenset(devices.index(one) for one in pick_devices(devices, choice)[wanted.request_id])
                least = min(costs(free, frozenset(others)) for others in combinations(free & offered, count))
                assert costs(free, taken) == least, f"{sorted(taken)} of {sorted(free)}"


def _groups(names: str) -> Groups:
    """Return the groups of one level. An ungrouped device forms its own group."""
    alone = [frozenset({at}) for at, name in enumerate(names) if name == "."]
    return alone + [frozenset(at for at in range(8) if names[at] == name) for name in set(names) - {"."}]


def _device(host: dict[str, str], at: int, *, used: bool, tagged: bool) -> PciDevice:
    places = {level: names[at] for level, names in host.items() if names[at] != "."}
    card = f"0000:{places['card']}0:00.0" if "card" in places else None
    return device(
        f"0000:{places['card']}0:01.{at}" if card else f"0000:{at + 1}0:00.0",
        DeviceType.VF if card else DeviceType.PCI,
        parent_addr=card,
        numa_node=int(places["node"]) if "node" in places else None,
        status=Status.ALLOCATED if used else Status.AVAILABLE,
        extra_info={level: places[level] for level in ("fabric", "switch") if level in places},
        pool_tags={"tag": "1"} if tagged else {},
    )
