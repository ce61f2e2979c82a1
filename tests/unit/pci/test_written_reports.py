"""Reports that a program wrote, and not the host's discovery."""

import pytest

from jetbridge.errors import Invalid
from jetbridge.pci.device_spec import parse_device_specs
from jetbridge.pci.sync import synchronise
from jetbridge.virt.hostfacts import SysfsFacts
from jetbridge.virt.libvirt.files import LocalHostFiles

REPORT = {"address": "0000:3b:00.0", "vendor_id": "10de", "product_id": "1eb8", "dev_type": "type-PCI"}


def devices_of(report, root):
    specs = parse_device_specs(['{"vendor_id": "10de", "product_id": "1eb8"}'], SysfsFacts(LocalHostFiles(root)))
    return synchronise([], [report], specs, 1, str).created


def test_ids_in_upper_case_or_with_a_prefix_match(tmp_path):
    (device,) = devices_of({**REPORT, "vendor_id": "10DE", "product_id": "0x1EB8"}, tmp_path)
    assert (device.vendor_id, device.product_id) == ("10de", "1eb8")


def test_a_function_that_no_line_selects_needs_no_type(tmp_path):
    assert devices_of({"address": "0000:01:00.0", "vendor_id": "8086", "product_id": "1533"}, tmp_path) == ()


@pytest.mark.parametrize("field", REPORT)
def test_a_missing_field_is_named(field, tmp_path):
    with pytest.raises(Invalid, match=f"{field}=None"):
        devices_of({name: value for name, value in REPORT.items() if name != field}, tmp_path)


@pytest.mark.parametrize(("field", "value"), [("vendor_id", 0x10DE), ("product_id", "T4"), ("dev_type", "PCI")])
def test_a_wrong_value_is_named(field, value, tmp_path):
    with pytest.raises(Invalid, match=f"{field}={value!r}"):
        devices_of({**REPORT, field: value}, tmp_path)
