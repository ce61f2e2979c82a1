# The cloud that nova_fill.py has Nova build. Each host has 2 NUMA nodes with 4 CPUs each.
filters: [ComputeFilter, ComputeCapabilitiesFilter, ImagePropertiesFilter, ServerGroupAntiAffinityFilter,
  SameHostFilter, DifferentHostFilter, AggregateInstanceExtraSpecsFilter, AggregateMultiTenancyIsolation,
  AggregateTypeAffinityFilter, AggregateNumInstancesFilter, PciPassthroughFilter, NUMATopologyFilter]
aliases:
  - {name: t4, vendor_id: 10de, product_id: 1eb8, device_type: type-PCI}
  - {name: t4-pf, vendor_id: 10de, product_id: 1eb8, device_type: type-PF}
  - {name: t4-fast, vendor_id: 10de, product_id: 1eb8, traits: fast}
  - {name: t4-capability, vendor_id: 10de, product_id: 1eb8, capability_type: pci}
  - {name: h100, vendor_id: 10de, product_id: "2330"}
# `gpus`: the NUMA node of each T4. Every host is an availability zone of its own.
hosts:
  busy: {gpus: [0], report: true, metadata: {max_instances_per_host: "5"}}
  pair: {gpus: [0, 1], report: true, metadata: {tier: gold}}
  pinned: {gpus: [0], dedicated: 4-7, shared: 0-3}
  typo: {gpus: [0], product: 1eb9}
  private: {metadata: {filter_tenant_id: another}}
  typed: {metadata: {instance_type: another, "trait:CUSTOM_LICENSED": required}}
  capped: {metadata: {max_instances_per_host: "0"}}
  disabled: {service: {status: disabled}}
  down: {service: {forced_down: true}}
running: {zone: busy, alias: "t4:1", group: true, options: &placed {filter_scheduler: {pci_in_placement: true}}}
# `expected_text` must be in the explanation. The expected filter comes from Nova's log.
refused:
  too-many: {alias: "t4:3", expected_text: 3 wanted}
  all-in-use: {alias: "t4:1", zone: busy, expected_text: 1 allocated}
  mistyped-spec: {alias: "t4:1", zone: typo, expected_text: device_spec}
  other-model: {alias: "h100:1", expected_text: "10de:2330"}
  wrong-type: {alias: "t4-pf:1", expected_text: set device_type to type-PCI}
  capability-type: {alias: "t4-capability:1", expected_text: remove capability_type}
  two-aliases: {alias: "t4:2,t4-fast:1", expected_text: takes}
  port: {port: true, expected_text: physnet4}
  one-node: {alias: "t4:2", specs: {"hw:numa_nodes": "1"}, expected_text: policy}
  far-cpus: {alias: "t4:1", zone: pinned, specs: {"hw:cpu_policy": dedicated}, expected_text: NUMA node 0}
  no-dedicated-cpus: {zone: pair, specs: {"hw:cpu_policy": dedicated}}
  four-nodes: {size: {vcpu: 4}, specs: {"hw:numa_nodes": "4"}}
  huge-pages: {specs: {"hw:mem_page_size": 1GB}, expected_text: page}
  aggregate: {specs: {"aggregate_instance_extra_specs:tier": silver}, expected_text: tier=silver}
  unscoped-key: {specs: {group_policy: none}, expected_text: group_policy}
  capability: {specs: {"capabilities:cpu_info:vendor": Other}, expected_text: vendor}
  hypervisor-type: {image: {img_hv_type: vmware}, expected_text: vmware}
  emulated-architecture: {image: {hw_architecture: sparc}, alias: "t4:3"}
  anti-affinity: {zone: busy, group: true}
  same-host: {zone: pair, hint: same_host}
  different-host: {zone: busy, hint: different_host}
  other-project: {zone: private}
  other-flavor: {zone: typed}
  server-limit: {zone: capped, expected_text: limit}
  host-down: {zone: down, expected_text: down}
  host-disabled: {zone: ":disabled", expected_text: --enable}
  memory: {size: {memory_mb: 40000000}, expected_text: 40000000 MEMORY_MB}
  cpus: {size: {vcpu: 12}, expected_text: max_unit}
  disk: {size: {disk: 9000}, expected_text: DISK_GB}
  vgpu: {specs: {"resources:VGPU": "1"}, expected_text: VGPU}
  trait: {specs: {"trait:HW_GPU_API_VULKAN": required}, expected_text: HW_GPU_API_VULKAN}
  image-trait: {image: {"trait:HW_GPU_API_VULKAN": required}, expected_text: HW_GPU_API_VULKAN}
  unknown-class: {specs: {"resources:CUSTOM_NOTHING": "1"}, expected_text: CUSTOM_NOTHING}
  isolated: {zone: typed, options: {scheduler: {enable_isolated_aggregate_filtering: true}}, expected_text: CUSTOM_LICENSED}
  placed-too-many: {alias: "t4:3", options: *placed, expected_text: CUSTOM_PCI_10DE_1EB8}
  placed-trait: {alias: "t4-fast:1", options: *placed, expected_text: CUSTOM_FAST}
  placed-unreported: {alias: "t4:1", zone: pinned, options: *placed, expected_text: report_in_placement}
  placed-wrong-type: {alias: "t4-pf:1", options: *placed, expected_text: type-PF}
