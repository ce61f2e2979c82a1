"""The port bindings that a host accepts."""

import subprocess
import sys

import pytest

from jetbridge.errors import PortBindingFailed
from jetbridge.model.networks.network import Port
from jetbridge.network.vifs import SUPPORTED, check_binding
from jetbridge.pci.port import VnicType


def bound_port(vnic, vif, **details):
    return Port("p1", "n1", "project", "fa:16:3e:00:00:01", vnic_type=VnicType(vnic), vif_type=vif, vif_details=details)


@pytest.mark.parametrize(
    ("port", "named"),
    [
        (bound_port("normal", "vhostuser"), "vhostuser is not supported"),
        (bound_port("normal", "tap"), "tap is not supported"),
        (bound_port("vdpa", "ovs"), "ovs is not supported for a vdpa port"),
        (bound_port("direct", "ovs"), "ovs is not supported for a direct port"),
        (bound_port("direct", "binding_failed"), "binding_failed"),
    ],
)
def test_a_binding_that_would_be_plugged_wrongly_is_refused(port, named):
    with pytest.raises(PortBindingFailed, match=named):
        check_binding(port, "net1")


def test_every_vnic_type_has_a_binding():
    assert set(SUPPORTED) == set(VnicType)


@pytest.mark.slow
def test_the_installed_versions_of_os_vif_and_its_dependencies_load():
    subprocess.run([sys.executable, "-c", "import vif_plug_ovs.ovs"], check=True, capture_output=True)
