"""Errors that are found after loading name the option's source file."""

from __future__ import annotations

from pathlib import Path

import pytest

from jetbridge.config.loader import load_settings
from jetbridge.config.settings import Settings, naming_origin
from jetbridge.errors import PciInvalidAlias
from jetbridge.pci.alias import parse_aliases


def test_an_alias_without_an_id_is_reported_with_its_line_fix_and_file(tmp_path: Path) -> None:
    path = tmp_path / "nova.conf"
    path.write_text('[pci]\nalias = {"name": "GPU", "vendor_id": "10de"}\n')
    settings = load_settings([path]).settings
    with pytest.raises(PciInvalidAlias) as caught, naming_origin(settings, "pci", "alias"):
        parse_aliases(settings.pci_alias)
    assert caught.value.message == (
        'Invalid [pci]alias config: GPU: needs vendor_id and product_id, in \'{"name": "GPU", "vendor_id": "10de"}\'.'
        f" [pci]alias is set in {path}."
        ' Write {"name": "GPU", "vendor_id": "10de", "product_id": "1eb8", "device_type": "type-PCI"}'
    )


def test_no_origin_is_added_for_an_option_that_no_file_sets() -> None:
    with pytest.raises(PciInvalidAlias, match=r"reason$"), naming_origin(Settings(), "pci", "alias"):
        raise PciInvalidAlias("reason")


def test_adding_the_origin_does_not_double_the_punctuation(tmp_path: Path) -> None:
    path = tmp_path / "nova.conf"
    path.write_text("[pci]\nalias = {}\n")
    settings = load_settings([path]).settings
    for reason, expected in (
        ("did you mean name?", "did you mean name? [pci]"),
        ("write a name.", "write a name. [pci]"),
    ):
        with pytest.raises(PciInvalidAlias) as caught, naming_origin(settings, "pci", "alias"):
            raise PciInvalidAlias(reason)
        assert f"{expected}alias is set in {path}" in caught.value.message
