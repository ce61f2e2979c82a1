"""Errors carry a code, a status and their facts."""

from jetbridge import errors


def test_an_error_is_built_from_its_template_or_from_a_ready_message() -> None:
    error = errors.PciDeviceInvalidStatus(node_id=1, address="0000:3b:00.0", status="claimed", wanted="available")
    assert str(error) == "PCI device 1:0000:3b:00.0 is claimed instead of available"
    assert (error.code, error.http_status, error.facts["status"]) == ("PciDeviceInvalidStatus", 400, "claimed")
    assert str(errors.Conflict("taken")) == "taken"
