# A GPU workspace whose data outlasts the server. See docs/how-to/terraform.md.

terraform {
  required_providers {
    openstack = {
      source = "terraform-provider-openstack/openstack"
    }
  }
}

# It logs in to the cloud of clouds.yaml that OS_CLOUD names.
provider "openstack" {}

variable "name" {
  default = "workspace"
}

variable "flavor" {
  description = "A name from `openstack flavor list`."
  type        = string
}

variable "image" {
  default = "debian"
}

variable "public_key_file" {
  default = "~/.ssh/id_ed25519.pub"
}

variable "data_gb" {
  default = 100
}

variable "power_state" {
  description = "active or shutoff."
  default     = "active"
}

variable "floating_ip_pool" {
  description = "The network of floating IPs. Leave it empty to connect only with `jetbridge ssh`."
  default     = ""
}

variable "ssh_from" {
  description = "The addresses that may connect to port 22."
  default     = "0.0.0.0/0"
}

data "openstack_networking_network_v2" "default" {
  name = "default"
}

resource "openstack_compute_keypair_v2" "key" {
  name       = var.name
  public_key = file(pathexpand(var.public_key_file))
}

resource "openstack_networking_secgroup_v2" "group" {
  name = var.name
}

resource "openstack_networking_secgroup_rule_v2" "ssh" {
  security_group_id = openstack_networking_secgroup_v2.group.id
  direction         = "ingress"
  ethertype         = "IPv4"
  protocol          = "tcp"
  port_range_min    = 22
  port_range_max    = 22
  remote_ip_prefix  = var.ssh_from
}

# The port keeps the addresses when the server is replaced.
resource "openstack_networking_port_v2" "port" {
  name               = var.name
  network_id         = data.openstack_networking_network_v2.default.id
  security_group_ids = [openstack_networking_secgroup_v2.group.id]
}

resource "openstack_networking_floatingip_v2" "address" {
  count   = var.floating_ip_pool == "" ? 0 : 1
  pool    = var.floating_ip_pool
  port_id = openstack_networking_port_v2.port.id
}

resource "openstack_blockstorage_volume_v3" "data" {
  name                 = "${var.name}-data"
  size                 = var.data_gb
  enable_online_resize = true

  lifecycle {
    prevent_destroy = true
  }
}

resource "openstack_compute_instance_v2" "server" {
  name        = var.name
  flavor_name = var.flavor
  image_name  = var.image
  key_pair    = openstack_compute_keypair_v2.key.name
  power_state = var.power_state

  # Waits for the volume, formats it unless it holds anything, and mounts it at /data.
  user_data = <<-END
    #!/bin/sh -e
    until disk=$(ls /dev/disk/by-id/*${openstack_blockstorage_volume_v3.data.id}); do sleep 2; done 2>/dev/null
    blkid --probe "$disk" || { [ $? = 2 ] && mkfs.ext4 -E root_owner=1000:1000 "$disk"; }
    echo "$disk /data ext4 defaults,nofail 0 2" >>/etc/fstab
    mkdir -p /data
    mount /data
  END

  network {
    port = openstack_networking_port_v2.port.id
  }

  # A create or a start may wait in the queue for a GPU.
  timeouts {
    create = "8h"
    update = "8h"
  }

  # Otherwise a renamed image or a new login key would replace the server. Use -replace to boot another image.
  lifecycle {
    ignore_changes = [image_name, key_pair]
  }
}

# No `device`: the guest names its disks, so the API would show another name, and every plan a change.
resource "openstack_compute_volume_attach_v2" "data" {
  instance_id = openstack_compute_instance_v2.server.id
  volume_id   = openstack_blockstorage_volume_v3.data.id
}

output "address" {
  value = concat(openstack_networking_floatingip_v2.address[*].address, openstack_networking_port_v2.port.all_fixed_ips)[0]
}
