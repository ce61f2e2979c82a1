"""Product names of PCI devices."""

from jetbridge.formats.pci_ids import parse_products, product_name


def test_a_product_is_named_without_its_chip_or_else_by_its_ids():
    assert product_name("10de", "1eb8") == "Tesla T4"
    assert product_name("8086", "10ca") == "82576 Virtual Function"
    assert product_name("ffff", "0001") == "ffff:0001"


def test_pci_ids_gives_only_the_products_of_the_vendor():
    text = (
        "1111  A\n\t0001  Other\n2222  B\n# note\n\t0001  One\r\n\t\t1111 0002  Board\n\n\t0003  Two\nC 03  X\n\t00  Y"
    )
    assert parse_products(text.splitlines(keepends=True), "2222") == {"0001": "One", "0003": "Two"}
