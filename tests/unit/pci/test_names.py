"""The names of PCI classes."""

from jetbridge.pci import names


def test_every_listed_class_is_found_by_its_code():
    for prefix, name in names._CLASSES.items():
        assert names.class_name(f"0x{int(prefix.ljust(6, 'f'), 16):06x}") == name


def test_an_unlisted_class_is_shown_as_its_code():
    assert (names.class_name("0xfe0000"), names.class_name(None)) == ("0xfe0000", "unknown")
