# Configuration files as operators write them. `settings`: the values that differ from the defaults.
# `warnings`: a pattern for each warning, in order. `error`: a pattern for the refusal.
# FOLDER stands for the folder of the files.

- name: no file at all
  files: {}
  settings: {}

- name: every section is read from jetbridge.conf
  files:
    jetbridge.conf: |
      [DEFAULT]
      cpu_allocation_ratio = 2
      ram_allocation_ratio = 1.5
      disk_allocation_ratio = 1.0
      reserved_host_memory_mb = 1024
      reserved_host_disk_mb = 10
      update_resources_interval = 30
      service_down_time = 120
      report_interval = 20
      host = box
      debug = yes
      [pci]
      device_spec = {"vendor_id": "10de"}
      alias = {"name": "GPU", "vendor_id": "10de"}
      report_in_placement = true
      [filter_scheduler]
      enabled_filters = ComputeFilter, PciPassthroughFilter
      pci_in_placement = on
      pci_weight_multiplier = 0
      host_subset_size = 3
      shuffle_best_same_weighed_hosts = 1
      [scheduler]
      max_attempts = 5
      [compute]
      packing_host_numa_cells_allocation_strategy = True
      cpu_dedicated_set = 4-15,^8
      cpu_shared_set = 0-3
      [libvirt]
      connection_uri = qemu+ssh://root@box/system
      virt_type = qemu
      num_pcie_ports = 28
      [api]
      auth_strategy = http_basic
      http_basic_auth_user_file = /etc/jetbridge/users
      [jetbridge]
      keep_days = 7
      workers = 32
      [placement]
      endpoint_override = http://controller:8778
      auth_type = password
      auth_url = http://controller:5000/v3
      username = placement
      password = sesame
      project_name = service
      valid_interfaces = public
      insecure = true
  settings:
    placement.endpoint_override: http://controller:8778
    placement.auth_type: password
    placement.auth_url: http://controller:5000/v3
    placement.username: placement
    placement.password: sesame
    placement.project_name: service
    placement.valid_interfaces: [public]
    placement.insecure: true
    cpu_allocation_ratio: 2.0
    ram_allocation_ratio: 1.5
    reserved_host_memory_mb: 1024
    reserved_host_disk_mb: 10
    update_resources_interval: 30
    service_down_time: 120
    report_interval: 20
    host: box
    debug: true
    pci_device_spec: ['{"vendor_id": "10de"}']
    pci_alias: ['{"name": "GPU", "vendor_id": "10de"}']
    pci_report_in_placement: true
    enabled_filters: [ComputeFilter, PciPassthroughFilter]
    pci_in_placement: true
    pci_weight_multiplier: 0.0
    host_subset_size: 3
    shuffle_best_same_weighed_hosts: true
    max_attempts: 5
    packing_host_numa_cells_allocation_strategy: true
    cpu_dedicated_set: 4-15,^8
    cpu_shared_set: 0-3
    connection_uri: qemu+ssh://root@box/system
    virt_type: qemu
    num_pcie_ports: 28
    auth_strategy: http_basic
    http_basic_auth_user_file: /etc/jetbridge/users
    keep_days: 7
    workers: 32

- name: nova.conf gives the queue type, but not the TLS options of its own broker
  files:
    nova.conf: |
      [oslo_messaging_rabbit]
      ssl = true
      rabbit_quorum_queue = true
      rabbit_transient_quorum_queue = false
      rabbit_quorum_delivery_limit = 5
  settings:
    rabbit_quorum_queue: true
    rabbit_transient_quorum_queue: false
    rabbit_quorum_delivery_limit: 5
  warnings:
    - 'nova\.conf: its sections \[oslo_messaging_rabbit\] are not read.*Exceptions: rabbit_quorum_queue'

- name: only the device options are read from nova.conf
  files:
    nova.conf: |
      [DEFAULT]
      transport_url = rabbit://nova:hunter2@controller
      my_ip = 192.0.2.7
      cpu_allocation_ratio = 16
      [api_database]
      connection = mysql+pymysql://nova:hunter2@controller/nova_api
      [database]
      connection = mysql+pymysql://nova:hunter2@controller/nova
      [placement]
      auth_url = http://controller:5000
      [libvirt]
      virt_type = qemu
      cpu_mode = host-passthrough
      [pci]
      device_spec = {"vendor_id": "10de", "product_id": "1eb8"}
      alias = {"name": "a", "vendor_id": "10de"}
      alias = {"name": "b", "vendor_id": "10de"}
      [filter_scheduler]
      enabled_filters = ComputeFilter,PciPassthroughFilter
      available_filters = nova.scheduler.filters.all_filters
  settings:
    virt_type: qemu
    pci_device_spec: ['{"vendor_id": "10de", "product_id": "1eb8"}']
    pci_alias: ['{"name": "a", "vendor_id": "10de"}', '{"name": "b", "vendor_id": "10de"}']
    enabled_filters: [ComputeFilter, PciPassthroughFilter]
  warnings:
    - 'nova\.conf: its sections \[DEFAULT\], \[api_database\], \[database\], \[placement\] are not read.*\[DEFAULT\]cpu_allocation_ratio'
    - '\[DEFAULT\]cpu_allocation_ratio is not read by Jetbridge from this file'
    - 'nova\.conf: \[libvirt\]cpu_mode, \[filter_scheduler\]available_filters: options that Jetbridge does not have'

- name: a share in a file of another name is reported as not read, and not as misspelt
  files:
    nova.conf: |
      [share_set]
      path = /data/set
  settings: {}
  warnings:
    - 'its sections \[share_set\] are not read.*it supports \[share_set\]path'

- name: deprecated names are read with a warning
  files:
    jetbridge.conf: |
      [DEFAULT]
      pci_passthrough_whitelist = {"address": "*:3b:*"}
      pci_alias = {"name": "a"}
      [pci]
      passthrough_whitelist = [{"vendor_id": "10de"}]
      device_spec = {"vendor_id": "8086"}
  settings:
    pci_device_spec: ['{"address": "*:3b:*"}', '[{"vendor_id": "10de"}]', '{"vendor_id": "8086"}']
    pci_alias: ['{"name": "a"}']
  warnings:
    - '\[DEFAULT\]pci_passthrough_whitelist is an old name; write \[pci\]device_spec'
    - '\[DEFAULT\]pci_alias is an old name; write \[pci\]alias'
    - '\[pci\]passthrough_whitelist is an old name; write \[pci\]device_spec'

- name: of several files the later wins, and multi-valued options add up
  files:
    nova.conf: |
      [pci]
      alias = {"name": "a"}
      [scheduler]
      max_attempts = 1
    jetbridge-local.conf: |
      [pci]
      alias = {"name": "b"}
      [scheduler]
      max_attempts = 2
  settings:
    pci_alias: ['{"name": "a"}', '{"name": "b"}']
    max_attempts: 2

- name: a value over several lines
  files:
    jetbridge.conf: |
      [pci]
      device_spec = [{"vendor_id": "10de"},
                     {"vendor_id": "8086"}]
  settings:
    pci_device_spec: ["[{\"vendor_id\": \"10de\"},\n{\"vendor_id\": \"8086\"}]"]

- name: the last of a repeated single value counts
  files:
    jetbridge.conf: |
      [scheduler]
      max_attempts = 1
      [pci]
      [scheduler]
      max-attempts = 4
  settings: {max_attempts: 4}

- name: empty values
  files:
    jetbridge.conf: |
      [pci]
      alias =
      device_spec =
      [compute]
      cpu_dedicated_set =
      [filter_scheduler]
      enabled_filters =
  settings: {enabled_filters: []}

- name: a typo gets the nearest name
  files:
    jetbridge.conf: |
      [pci]
      device_specs = {"vendor_id": "10de"}
      [scheduler]
      host_subset_size = 2
      nonsense = 1
      [libvrit]
      virt_type = qemu
      [elsewhere]
      x = 1
  settings: {}
  warnings:
    - '\[pci\]device_specs is not known and has no effect; did you mean \[pci\]device_spec\?'
    - '\[scheduler\]host_subset_size is not known and has no effect; did you mean \[filter_scheduler\]host_subset_size\?'
    - '\[scheduler\]nonsense is not known and has no effect'
    - 'section \[libvrit\] is not known and has no effect; did you mean \[libvirt\]\?'
    - 'section \[elsewhere\] is not known and has no effect; remove it$'

- name: a typo in nova.conf is reported but Nova's other options are not
  files:
    nova.conf: |
      [pci]
      allias = {"name": "a"}
      alais = {"name": "b"}
      [libvirt]
      volume_clear = shred
  settings: {}
  warnings:
    - '\[pci\]allias is not known and has no effect; did you mean \[pci\]alias\?'
    - '\[pci\]alais is not known and has no effect; did you mean \[pci\]alias\?'
    - '\[libvirt\]volume_clear: options that Jetbridge does not have'

- name: an option that Jetbridge lacks is reported
  files:
    nova.conf: |
      [scheduler]
      max_placement_results = 100
  settings: {}
  warnings:
    - '\[scheduler\]max_placement_results: options that Jetbridge does not have'

- name: vGPU types of a nova.conf
  files:
    nova.conf: |
      [devices]
      enabled_mdev_types = nvidia-35, nvidia-36
      [mdev_nvidia-35]
      device_addresses = 0000:84:00.0,0000:85:00.0
      mdev_class = CUSTOM_SMALL
      [mdev_nvidia-36]
      max_instances = 2
  settings:
    enabled_mdev_types: [nvidia-35, nvidia-36]
    mdev_types:
      nvidia-35: {device_addresses: ["0000:84:00.0", "0000:85:00.0"], mdev_class: CUSTOM_SMALL}
      nvidia-36: {max_instances: 2}

- name: NUMA nodes of networks
  files:
    nova.conf: |
      [neutron]
      physnets = physnet0, physnet1
      [neutron_physnet_physnet0]
      numa_nodes = 0
      [neutron_tunnel]
      numa_nodes = 1
    jetbridge.conf: |
      [neutron_physnet_physnet1]
      numa_nodes = 0, 1
      [neutron_physnet_physnet2]
      numa_nodes = 1
      numa_node = 1
  settings:
    neutron_physnets: [physnet0, physnet1]
    neutron_physnet_sections: {physnet0: {numa_nodes: [0]}, physnet1: {numa_nodes: [0, 1]}, physnet2: {numa_nodes: [1]}}
    neutron_tunnel_numa_nodes: [1]
  warnings:
    - 'did you mean \[neutron_physnet_physnet2\]numa_nodes'
    - 'section \[neutron_physnet_physnet2\] has no effect: physnet2 is not in \[neutron\]physnets'

- name: a network's NUMA node that is not a number
  files:
    jetbridge.conf: |
      [neutron_physnet_physnet0]
      numa_nodes = 0, left
  error: '\[neutron_physnet_physnet0\]numa_nodes = .0, left.: .*write numbers of NUMA nodes separated by commas'

- name: a negative NUMA node of tunnels
  files:
    jetbridge.conf: |
      [neutron_tunnel]
      numa_nodes = -1
  error: '\[neutron_tunnel\]numa_nodes = .-1.: .*write numbers of NUMA nodes separated by commas'

- name: vGPU types by their old names
  files:
    nova.conf: |
      [devices]
      enabled_vgpu_types = nvidia-35
      [vgpu_nvidia-35]
      device_addresses = 0000:84:00.0
      max_instances = 1
      [mdev_nvidia-35]
      max_instances = 2
  settings:
    enabled_mdev_types: [nvidia-35]
    mdev_types: {nvidia-35: {device_addresses: ["0000:84:00.0"], max_instances: 2}}
  warnings:
    - '\[devices\]enabled_vgpu_types is an old name; write \[devices\]enabled_mdev_types'
    - '\[vgpu_nvidia-35\] is an old name; write \[mdev_nvidia-35\]'

- name: a later file overrides a vGPU type's options
  files:
    nova.conf: |
      [mdev_nvidia-35]
      mdev_class = CUSTOM_SMALL
      max_instances = 2
    jetbridge.conf: |
      [mdev_nvidia-35]
      max_instances = 3
      display = yes
      ramfb = yes
  settings:
    mdev_types: {nvidia-35: {mdev_class: CUSTOM_SMALL, max_instances: 3, display: true, ramfb: true}}

- name: an invalid resource class
  files:
    nova.conf: |
      [mdev_nvidia-35]
      mdev_class = CUSTOM_small
  error: 'nova.conf:2: \[mdev_nvidia-35\]mdev_class = .CUSTOM_small.*VGPU, or CUSTOM_'

- name: a class of more than 255 characters
  files:
    nova.conf: |
      [mdev_nvidia-35]
      mdev_class = CUSTOM_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
  error: 'nova.conf:2: \[mdev_nvidia-35\]mdev_class = .CUSTOM_AAA.*VGPU, or CUSTOM_'

- name: max_instances of zero
  files:
    nova.conf: |
      [mdev_nvidia-35]
      max_instances = 0
  error: '\[mdev_nvidia-35\]max_instances = .0.*at least 1'

- name: a typo in the section of a vGPU type
  files:
    jetbridge.conf: |
      [mdev_nvidia-35]
      device_address = 0000:84:00.0
  settings: {ignored_restrictions: ["[mdev_nvidia-35]device_address"]}
  warnings:
    - '\[mdev_nvidia-35\]device_address is not known .* no further device .* write \[mdev_nvidia-35\]device_addresses'

- name: a configured database
  files:
    jetbridge-site.conf: |
      [database]
      connection = postgresql://jetbridge:pw@db/jetbridge
  settings: {database_connection: "postgresql://jetbridge:pw@db/jetbridge"}

- name: the default database is in the state folder
  files:
    jetbridge.conf: |
      [database]
      connection =
  settings: {}

- name: the password of a database is not repeated by warnings
  files:
    jetbridge.conf: |
      [database]
      connection = postgresql://jetbridge:$pw@db/jetbridge
  settings: {database_connection: "postgresql://jetbridge:$pw@db/jetbridge"}
  warnings: ['\[database\]connection is used as written: references[^$]*$']


- name: references are not resolved silently
  files:
    jetbridge.conf: |
      [api]
      http_basic_auth_user_file = $state_path/users
  settings: {http_basic_auth_user_file: $state_path/users}
  warnings: ['references to other options are not resolved']

- name: a number out of range
  files: {jetbridge.conf: "[scheduler]\nmax_attempts = 0\n"}
  error: 'jetbridge\.conf:2: \[scheduler\]max_attempts = .0.: .*; write a whole number of at least 1'

- name: a command without a program
  files: {jetbridge.conf: "[pci]\ncleaner = '' --full\n"}
  error: '\[pci\]cleaner = .*: the first word, the program, is empty; write a command such as'

- name: a command with a quote that is never closed
  files:
    jetbridge.conf: |
      [pci]
      cleaner = /usr/local/bin/wipe "all of it
  error: '\[pci\]cleaner = .*: No closing quotation; write a command such as'

- name: an invalid number
  files: {jetbridge.conf: "[filter_scheduler]\npci_weight_multiplier = lots\n"}
  error: '\[filter_scheduler\]pci_weight_multiplier = .lots.: .*; write a number of at least 0'

- name: an infinite weight
  files: {jetbridge.conf: "[DEFAULT]\ncpu_allocation_ratio = nan\n"}
  error: '\[DEFAULT\]cpu_allocation_ratio = .nan.'

- name: an invalid boolean
  files: {jetbridge.conf: "[pci]\nreport_in_placement = maybe\n"}
  error: '\[pci\]report_in_placement = .maybe.: .*; write true or false'

- name: an invalid choice
  files: {jetbridge.conf: "[libvirt]\nvirt_type = xen\n"}
  error: '\[libvirt\]virt_type = .xen.: .*; write kvm or qemu'

- name: too many ports
  files: {jetbridge.conf: "[libvirt]\nnum_pcie_ports = 29\n"}
  error: '\[libvirt\]num_pcie_ports = .29.: .*; write a whole number from 0 to 28'

- name: an invalid CPU list
  files: {jetbridge.conf: "[compute]\ncpu_dedicated_set = 4-2\n"}
  error: '\[compute\]cpu_dedicated_set = .4-2.: .*backwards.*; write a CPU list such as 4-15,\^8'

- name: an option before any section
  files: {jetbridge.conf: "max_attempts = 1\n"}
  error: 'jetbridge\.conf:1: .*write \[section\]'

- name: a line that is neither section nor option
  files: {jetbridge.conf: "[pci]\nalias\n"}
  error: 'jetbridge\.conf:2: .*alias'

- name: a section that is not closed
  files: {jetbridge.conf: "[pci\nalias = x\n"}
  error: 'jetbridge\.conf:1'
