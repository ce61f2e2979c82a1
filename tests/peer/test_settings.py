"""The table of flavor keys and image properties, compared with Nova's definitions and functions."""

import random
import re

from jetbridge.errors import NotSupported
from jetbridge.extra_specs.table import flavor_key, image_key
from tests.peer.process import PeerRaised
from tests.unit.extra_specs.samples import GUEST_KEYS, flavor_and_image_properties, guest_of, random_keys

# Nova's objects hold these as lists, which images write as one property for each item.
LISTS = {"hw_numa_cpus": "hw_numa_cpus.0", "hw_numa_mem": "hw_numa_mem.0", "traits_required": "trait:CUSTOM_A"}
COMPARED = re.compile(r"hw:(cpu_|serial|pmu|tpm|locked|vif_multi|virtio_packed)")


def test_the_table_has_every_key_and_value_of_nova(nova):
    known = nova.ask("ask_keys")
    assert len(known["flavor"]) > 100
    assert len(known["image"]) > 100
    for find, names in ((flavor_key, known["flavor"]), (image_key, known["image"])):
        for name, values in names.items():
            key = find(re.sub(r"\{\w+\}", "0", LISTS.get(name, name)))
            assert key is not None, name
            assert all(key.syntax.parse(value) is not None for value in values), name


def test_guests_get_the_values_that_nova_derives(nova):
    rng, compared = random.Random(27), 0
    keys = [key for key in GUEST_KEYS if COMPARED.match(key.name)]
    while compared < 500:
        written, vcpus = random_keys(rng, 4, keys), rng.choice([4, 8, 12, 16])
        flavor, image = flavor_and_image_properties(written)
        try:
            guest = guest_of(written, vcpus)
        except NotSupported:
            continue  # Nova silently drops much of what is refused here
        compared += 1
        try:
            expected = nova.ask("ask_guest_settings", vcpus=vcpus, specs=flavor.extra_specs, properties=image)
        except PeerRaised as error:
            expected = str(error)
        shape, nic = guest.cpu.topology, guest.interfaces[0]
        assert expected == {
            "topology": [shape.sockets, shape.cores, shape.threads],
            "serial_ports": len(guest.serials),
            "realtime": sorted(guest.realtime_cpus or ()),
            "locked": guest.memory_locked,
            "pmu": guest.pmu,
            "tpm": guest.tpm and [guest.tpm.version, guest.tpm.model],
            "multiqueue": bool(nic.queues),
            "packed_ring": bool(nic.packed_ring),
        }, (vcpus, written)
