"""The names of PCI vendors, products and classes."""

import re

from jetbridge.pci import names


def test_every_listed_class_is_found_by_its_code():
    for prefix, name in names._CLASSES.items():
        assert names.class_name(f"0x{int(prefix.ljust(6, 'f'), 16):06x}") == name


def test_an_unlisted_class_is_shown_as_its_code():
    assert (names.class_name("0xfe0000"), names.class_name(None)) == ("0xfe0000", "unknown")


def test_every_id_has_four_hex_digits_and_every_product_a_known_vendor():
    ids = [*names.VENDORS, *(product for _, product in names.PRODUCTS)]
    assert [each for each in ids if not re.fullmatch("[0-9a-f]{4}", each)] == []
    assert {vendor for vendor, _ in names.PRODUCTS} <= names.VENDORS.keys()
