"""examples/terraform with the real OpenTofu and its OpenStack provider."""

import json
import shutil

import pytest

from jetbridge.virt.simulated.disks import read_data, write_data
from tests.clients.tools import EXAMPLES, configure_tofu
from tests.system.support.block_storage import BlockStorage

pytestmark = pytest.mark.timeout(1800)

SERVER = "openstack_compute_instance_v2.server"


class Tofu:
    def __init__(self, computer, **variables):
        self.computer, self.variables = computer, variables
        configure_tofu(computer.home)

    def run(self, command, *words, code=0):
        (self.computer.home / "terraform.tfvars.json").write_text(json.dumps(self.variables))
        return self.computer.run("tofu", command, *words, code=code)

    def apply(self, *words, **variables):
        """Apply, and check that a new plan finds nothing to change."""
        self.variables |= variables
        output = self.run("apply", "-auto-approve", *words)
        self.run("plan", "-detailed-exitcode")
        return output

    def __getitem__(self, address):
        state = json.loads((self.computer.home / "terraform.tfstate").read_text())
        [resource] = [each for each in state["resources"] if f"{each['type']}.{each['name']}" == address]
        return resource["instances"][0]["attributes"]


@pytest.mark.ci
def test_the_workspace_is_applied_changed_replaced_and_destroyed(cloud, member):
    shutil.copy(EXAMPLES / "terraform/main.tf", member.home)
    member.run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", "key")
    tofu = Tofu(member, flavor="gpu.queued", image="tiny", public_key_file="key.pub", data_gb=1, floating_ip_pool="lan")
    tofu.apply()
    first, volume = cloud.show(tofu[SERVER]["id"]), tofu["openstack_blockstorage_volume_v3.data"]["id"]
    addresses = {each["OS-EXT-IPS:type"]: each["addr"] for each in first["addresses"]["default"]}
    assert member.run("tofu", "output", "-raw", "address") == addresses["floating"]
    assert (first["security_groups"], first["key_name"]) == ([{"name": "workspace"}], "workspace")
    assert len(cloud.owned_addresses(first["id"])) == 1
    storage = BlockStorage(cloud)
    write_data(storage.file(volume), "results")

    tofu.apply(power_state="shutoff", data_gb=2, ssh_from="198.51.100.0/24", image="renamed")
    assert (tofu[SERVER]["id"], cloud.owned_addresses(first["id"])) == (first["id"], [])
    assert storage.show(volume)["size"] == 2

    host = first["OS-EXT-SRV-ATTR:host"]
    [service] = cloud.client.get(f"/os-services?host={host}&binary=nova-compute").json()["services"]
    cloud.client.put(f"/os-services/{service['id']}", json={"status": "disabled"}).raise_for_status()
    try:
        tofu.apply(f"-replace={SERVER}", power_state="active", image="tiny")
    finally:
        cloud.client.put(f"/os-services/{service['id']}", json={"status": "enabled"}).raise_for_status()
    second = cloud.show(tofu[SERVER]["id"])
    assert second["OS-EXT-SRV-ATTR:host"] == storage.show(volume)["os-vol-host-attr:host"] != host
    assert (read_data(storage.file(volume)), second["addresses"]) == ("results", first["addresses"])

    assert "prevent_destroy" in tofu.run("destroy", "-auto-approve", code=1)
    configuration = member.home / "main.tf"
    configuration.write_text(configuration.read_text().replace("prevent_destroy = true", ""))
    tofu.run("destroy", "-auto-approve")
    assert cloud.sql("SELECT name FROM key_pairs WHERE name = 'workspace'") == []
    assert cloud.client.get(f"{cloud.url}/network/v2.0/floatingips").json()["floatingips"] == []


OTHER_RESOURCES = """
terraform {
  required_providers {
    openstack = { source = "terraform-provider-openstack/openstack" }
  }
}
variable "flavor" {}
resource "openstack_identity_application_credential_v3" "ci" {
  name       = "ci"
  roles      = ["reader"]
  expires_at = "2099-01-01T00:00:00Z"
}
resource "openstack_images_image_v2" "image" {
  name             = "blank"
  local_file_path  = "blank.raw"
  container_format = "bare"
  disk_format      = "raw"
  tags             = ["a", "b"]
  properties       = { os_distro = "debian" }
}
resource "openstack_compute_servergroup_v2" "apart" {
  name     = "apart"
  policies = ["soft-anti-affinity"]
}
resource "openstack_compute_instance_v2" "server" {
  name            = "from-volume"
  flavor_name     = var.flavor
  security_groups = ["default"]
  force_delete    = true
  config_drive    = true
  metadata        = { owner = "ci" }
  tags            = ["job"]
  network { name = "default" }
  scheduler_hints { group = openstack_compute_servergroup_v2.apart.id }
  block_device {
    uuid                  = openstack_images_image_v2.image.id
    source_type           = "image"
    destination_type      = "volume"
    volume_size           = 1
    boot_index            = 0
    delete_on_termination = true
  }
}
resource "openstack_networking_floatingip_v2" "address" {
  pool = "lan"
}
resource "openstack_compute_floatingip_associate_v2" "address" {
  floating_ip = openstack_networking_floatingip_v2.address.address
  instance_id = openstack_compute_instance_v2.server.id
}
"""


def test_other_common_resources_show_no_drift_and_a_refusal_can_be_explained(cloud, member):
    (member.home / "main.tf").write_text(OTHER_RESOURCES)
    (member.home / "blank.raw").write_bytes(bytes(4096))
    tofu = Tofu(member, flavor="too-large")
    assert "unexpected state 'ERROR'" in " ".join(tofu.run("apply", "-auto-approve", code=1).split())
    assert "GPU" in member.run("jetbridge", "explain", "from-volume")
    assert "1 destroyed" in tofu.apply(flavor="gpu")
    tofu.run("destroy", "-auto-approve")
