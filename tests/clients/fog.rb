# Runs a GPU server with a volume through fog, deletes both, and prints what it saw.
require "fog/openstack"
require "json"
require "yaml"

cloud = YAML.load_file(File.expand_path("~/.config/openstack/clouds.yaml"))["clouds"]["jetbridge"]
auth = cloud["auth"]
login = {
  openstack_auth_url: auth["auth_url"].delete_suffix("/v3"),
  openstack_username: auth["username"],
  openstack_api_key: auth["password"],
  openstack_project_name: auth["project_name"],
  openstack_domain_name: "Default",
  connection_options: {ssl_ca_file: cloud["cacert"]},
}
compute = Fog::OpenStack::Compute.new(login)
storage = Fog::OpenStack::Volume.new(login.merge(openstack_service_type: ["volumev3"]))
network = Fog::OpenStack::Network.new(login).networks.find { |each| each.name == "default" }

server = compute.servers.create(
  name: "trainer",
  flavor_ref: compute.flavors.find { |each| each.name == "gpu" }.id,
  image_ref: compute.images.find { |each| each.name == "tiny" }.id,
  nics: [{net_id: network.id}],
)
server.wait_for { ready? }
volume = storage.volumes.create(name: "data", description: "results", size: 1)
volume.wait_for { status == "available" }
server.attach_volume(volume.id, nil)
volume.wait_for { status == "in-use" }
shown = {
  state: server.state,
  address: server.private_ip_address,
  all_addresses: server.ip_addresses,
  floating: server.floating_ip_addresses,
  groups: server.security_groups.map(&:name),
  volume: volume.status,
}
server.detach_volume(volume.id)
volume.wait_for { status == "available" }
volume.destroy
server.destroy
puts JSON.generate(shown)
