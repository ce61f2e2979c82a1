# A host "n" with devices: ADDRESS, TYPE (default type-PCI), ids (default 10de:1eb8), parent, owner (a server that runs with it), and fields of
# the row. `specs` are device_spec lines; `seen` what Placement has: usage {consumer: {class: amount}} and traits by provider.
# `providers`: total of the class, traits beside COMPUTE_MANAGED_PCI_DEVICE and OWNER_NOVA (which each has), reserved.

# --- one provider per device or physical function ---
- name: a plain function and two VFs
  devices:
    - {address: "0000:17:00.0"}
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0", ids: "8086:1520"}
    - {address: "0000:3b:00.2", type: type-VF, parent: "0000:3b:00.0", ids: "8086:1520"}
  specs: ['{}']
  providers:
    n_0000:17:00.0: {CUSTOM_PCI_10DE_1EB8: 1}
    n_0000:3B:00.0: {CUSTOM_PCI_8086_1520: 2}
  stands_for: {"0000:17:00.0": n_0000:17:00.0, "0000:3b:00.1": n_0000:3B:00.0, "0000:3b:00.2": n_0000:3B:00.0}
- name: a PF without VFs
  devices: [{address: "0000:5e:00.0", type: type-PF}]
  specs: ['{}']
  providers: {n_0000:5E:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}
- name: a PF whose VFs exist but aren't assignable
  devices: [{address: "0000:5e:00.0", type: type-PF}]
  specs: ['{"address": "0000:5e:00.0", "product_id": "1eb8"}']
  providers: {n_0000:5E:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}
- name: a vDPA device is inventory of its PF
  devices: [{address: "0000:3b:00.1", type: vdpa, parent: "0000:3b:00.0"}]
  specs: ['{}']
  providers: {n_0000:3B:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}
- name: VFs of one card that differ in a tag
  devices:
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0"}
    - {address: "0000:3b:00.2", type: type-VF, parent: "0000:3b:00.0", pool_tags: {trusted: "true"}}
  specs: ['{}']
  providers: {n_0000:3B:00.0: {CUSTOM_PCI_10DE_1EB8: 2}}
  warns: ["n_0000:3B:00.0", "trusted=true", "must name that difference"]
- name: two PFs of one card
  devices:
    - {address: "0000:3b:00.2", type: type-VF, parent: "0000:3b:00.0"}
    - {address: "0000:3b:00.3", type: type-VF, parent: "0000:3b:00.1"}
    - {address: "0000:3b:00.4", type: type-VF, parent: "0000:3b:00.0"}
  specs: ['{}']
  providers: {n_0000:3B:00.0: {CUSTOM_PCI_10DE_1EB8: 2}, n_0000:3B:00.1: {CUSTOM_PCI_10DE_1EB8: 1}}
- name: devices of a physical network
  devices: [{address: "0000:17:00.0"}, {address: "0000:18:00.0", ids: "8086:1520"}]
  specs: ['{"vendor_id": "8086", "physical_network": "physnet0"}', '{}']
  providers: {n_0000:17:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}
  stands_for: {"0000:17:00.0": n_0000:17:00.0}
- name: a physical network that is null or empty doesn't count
  devices: [{address: "0000:17:00.0"}, {address: "0000:18:00.0", ids: "8086:1520"}]
  specs: ['{"vendor_id": "8086", "physical_network": null}', '{"vendor_id": "10de", "physical_network": ""}']
  providers: {n_0000:17:00.0: {CUSTOM_PCI_10DE_1EB8: 1}, n_0000:18:00.0: {CUSTOM_PCI_8086_1520: 1}}
- name: a VF of a physical network beside one without
  devices:
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0"}
    - {address: "0000:3b:00.2", type: type-VF, parent: "0000:3b:00.0"}
  specs: ['{"address": "0000:3b:00.1", "physical_network": "physnet0"}', '{}']
  providers: {n_0000:3B:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}
- name: a VF without a reported PF
  devices: [{address: "0000:3b:00.1", type: type-VF}]
  specs: ['{}']
  error: PlacementPciException
  expected_text: ["0000:3b:00.1", type-VF]
- name: nothing assignable
  devices: []
  specs: ['{}']
  providers: {}

# --- names of classes and traits ---
- name: class and traits of the line
  devices: [{address: "0000:17:00.0"}]
  specs: ['{"resource_class": "gpu", "traits": "HW_GPU_API_VULKAN,red"}']
  providers: {n_0000:17:00.0: {CUSTOM_GPU: 1}}
  traits: {n_0000:17:00.0: [HW_GPU_API_VULKAN, CUSTOM_RED]}
- name: two PFs with a class
  devices:
    - {address: "0000:17:00.0", type: type-PF, ids: "10de:26b9"}
    - {address: "0000:ca:00.0", type: type-PF, ids: "10de:26b9"}
  specs: ['{"vendor_id": "10de", "product_id": "26b9", "resource_class": "l40", "traits": "ada"}']
  providers: {n_0000:17:00.0: {CUSTOM_L40: 1}, n_0000:CA:00.0: {CUSTOM_L40: 1}}
  traits: {n_0000:17:00.0: [CUSTOM_ADA], n_0000:CA:00.0: [CUSTOM_ADA]}
- name: an empty class is none
  devices: [{address: "0000:17:00.0"}]
  specs: ['{"resource_class": "", "traits": ""}']
  providers: {n_0000:17:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}
- name: live_migratable is a trait
  devices: [{address: "0000:17:00.0"}, {address: "0000:18:00.0"}]
  specs: ['{"address": "0000:17:00.0", "live_migratable": true}', '{"live_migratable": false}']
  providers: {n_0000:17:00.0: {CUSTOM_PCI_10DE_1EB8: 1}, n_0000:18:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}
  traits: {n_0000:17:00.0: [HW_PCI_LIVE_MIGRATABLE]}
- name: the first line that matches counts
  devices: [{address: "0000:17:00.0"}]
  specs: ['{"vendor_id": "10de", "resource_class": "gpu"}', '{"address": "0000:17:00.0", "traits": "fast"}']
  providers: {n_0000:17:00.0: {CUSTOM_GPU: 1}}

# --- consistency on one provider ---
- name: PF and one of its VFs
  devices:
    - {address: "0000:3b:00.0", type: type-PF}
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0"}
  specs: ['{}']
  error: PlacementPciDependentDeviceException
  expected_text: ["offers 0000:3b:00.1 beside 0000:3b:00.0"]
- name: VFs whose PF has a higher address
  devices:
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:01.0"}
    - {address: "0000:3b:00.2", type: vdpa, parent: "0000:3b:01.0"}
    - {address: "0000:3b:01.0", type: type-PF}
  specs: ['{}']
  error: PlacementPciDependentDeviceException
  expected_text: ["offers 0000:3b:01.0 beside 0000:3b:00.1,0000:3b:00.2"]
- name: siblings of different classes
  devices: &siblings
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0"}
    - {address: "0000:3b:00.2", type: type-VF, parent: "0000:3b:00.0"}
    - {address: "0000:3b:00.3", type: type-VF, parent: "0000:3b:00.0"}
  specs: ['{"address": "0000:3b:00.3", "resource_class": "b"}', '{"resource_class": "a"}']
  error: PlacementPciMixedResourceClassException
  expected_text: ["CUSTOM_B to 0000:3b:00.3", "CUSTOM_A to 0000:3b:00.1,0000:3b:00.2"]
- name: siblings with different product ids and no class
  devices:
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0", ids: "10de:26b9"}
    - {address: "0000:3b:00.2", type: type-VF, parent: "0000:3b:00.0", ids: "10de:26ba"}
  specs: ['{}']
  error: PlacementPciMixedResourceClassException
  expected_text: ["CUSTOM_PCI_10DE_26BA to 0000:3b:00.2", "CUSTOM_PCI_10DE_26B9 to 0000:3b:00.1"]
- name: siblings with different product ids under one class
  devices:
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0", ids: "10de:26b9"}
    - {address: "0000:3b:00.2", type: type-VF, parent: "0000:3b:00.0", ids: "10de:26ba"}
  specs: ['{"resource_class": "gpu"}']
  providers: {n_0000:3B:00.0: {CUSTOM_GPU: 2}}
  warns: ["n_0000:3B:00.0", "their product"]
- name: siblings with different traits
  devices: *siblings
  specs: ['{"address": "0000:3b:00.3", "traits": "slow,blue"}', '{"traits": "red"}']
  error: PlacementPciMixedTraitsException
  expected_text: ["CUSTOM_BLUE,CUSTOM_SLOW", "0000:3b:00.3", "CUSTOM_RED", "0000:3b:00.1,0000:3b:00.2"]
- name: siblings that differ in what isn't Placement's
  devices: *siblings
  specs: ['{"address": "0000:3b:00.3", "managed": false, "trusted": "true", "mine": "x"}', '{}']
  providers: {n_0000:3B:00.0: {CUSTOM_PCI_10DE_1EB8: 3}}
- name: a VF with one_time_use
  devices: *siblings
  specs: ['{"one_time_use": true}']
  error: PlacementPciException
  expected_text: [one_time_use, "n_0000:3B:00.0", type-PF, "device_spec {"]
- name: a VF with one_time_use false
  devices: *siblings
  specs: ['{"one_time_use": false}']
  error: PlacementPciException
  expected_text: [one_time_use, "n_0000:3B:00.0"]
- name: a PF with one_time_use false
  devices: [{address: "0000:5e:00.0", type: type-PF}]
  specs: ['{"one_time_use": false}']
  providers: {n_0000:5E:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}

# --- inventory ---
- name: one-time-use, before its first use
  devices: [{address: "0000:17:00.0"}]
  specs: ['{"one_time_use": true}']
  providers: {n_0000:17:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}
  traits: {n_0000:17:00.0: [HW_PCI_ONE_TIME_USE]}
- name: one-time-use, in use (also when the tag was added while a guest uses the device)
  devices: [{address: "0000:17:00.0", owner: a}]
  specs: ['{"one_time_use": true}']
  seen: {n_0000:17:00.0: {usage: {a: {CUSTOM_PCI_10DE_1EB8: 1}}}}
  providers: {n_0000:17:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}
  traits: {n_0000:17:00.0: [HW_PCI_ONE_TIME_USE]}
  reserved: {n_0000:17:00.0: 1}
- name: one-time-use, released before it was reserved
  devices: [{address: "0000:17:00.0", extra_info: {one_time_use: used}}]
  specs: ['{"one_time_use": true}']
  providers: {n_0000:17:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}
  traits: {n_0000:17:00.0: [HW_PCI_ONE_TIME_USE]}
  reserved: {n_0000:17:00.0: 1}
- name: one-time-use, reserved once, so that an operator may lower it
  devices: [{address: "0000:17:00.0", extra_info: {one_time_use: reserved}}]
  specs: ['{"one_time_use": true}']
  providers: {n_0000:17:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}
  traits: {n_0000:17:00.0: [HW_PCI_ONE_TIME_USE]}
- name: three VFs, one in use, all lines removed
  devices: [{address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0", owner: a, traits: red}]
  specs: []
  seen: {n_0000:3B:00.0: {usage: {a: {CUSTOM_VF: 1}}, traits: [COMPUTE_MANAGED_PCI_DEVICE, OWNER_NOVA, CUSTOM_RED]}}
  providers: {n_0000:3B:00.0: {CUSTOM_VF: 1}}
  traits: {n_0000:3B:00.0: [CUSTOM_RED]}
  stands_for: {"0000:3b:00.1": n_0000:3B:00.0}
  warns: ["0000:3b:00.1", "server a"]
- name: the guest is deleted and its allocation not yet
  devices: []
  specs: []
  seen: {n_0000:3B:00.0: {usage: {a: {CUSTOM_VF: 1}}, traits: [COMPUTE_MANAGED_PCI_DEVICE, OWNER_NOVA]}}
  providers: {n_0000:3B:00.0: {CUSTOM_VF: 1}}
  warns: ["n_0000:3B:00.0", "server a"]
- name: the guest and its allocation are gone
  devices: []
  specs: []
  seen: {n_0000:3B:00.0: {traits: [COMPUTE_MANAGED_PCI_DEVICE, OWNER_NOVA]}}
  providers: {}
- name: a PF in use and its line removed
  devices: [{address: "0000:5e:00.0", type: type-PF, owner: a, resource_class: gpu}]
  specs: []
  seen: {n_0000:5E:00.0: {usage: {a: {CUSTOM_GPU: 1}}, traits: [COMPUTE_MANAGED_PCI_DEVICE, OWNER_NOVA]}}
  providers: {n_0000:5E:00.0: {CUSTOM_GPU: 1}}
  warns: ["0000:5e:00.0", "server a"]
- name: a PF in use and its line removed, without reading Placement
  devices: [{address: "0000:5e:00.0", type: type-PF, owner: a, resource_class: gpu, traits: "red"}]
  specs: []
  providers: {n_0000:5E:00.0: {CUSTOM_GPU: 1}}
  traits: {n_0000:5E:00.0: [CUSTOM_RED]}
  heal: [[a, n_0000:5E:00.0, CUSTOM_GPU, 1]]
  warns: ["server a"]
- name: two VFs, one in use, and only its line removed
  devices:
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0", owner: a}
    - {address: "0000:3b:00.2", type: type-VF, parent: "0000:3b:00.0"}
  specs: ['{"address": "0000:3b:00.2"}']
  seen: {n_0000:3B:00.0: {usage: {a: {CUSTOM_PCI_10DE_1EB8: 1}}}}
  providers: {n_0000:3B:00.0: {CUSTOM_PCI_10DE_1EB8: 2}}
  warns: ["0000:3b:00.1", "server a"]
- name: one of three VFs is gone
  devices:
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0"}
    - {address: "0000:3b:00.2", type: type-VF, parent: "0000:3b:00.0"}
  specs: ['{}']
  seen: {n_0000:3B:00.0: {}}
  providers: {n_0000:3B:00.0: {CUSTOM_PCI_10DE_1EB8: 2}}
- name: all of them are gone
  devices: []
  specs: ['{}']
  seen: {n_0000:3B:00.0: {}}
  providers: {}
- name: Placement's usage exceeds the devices
  devices: [{address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0"}]
  specs: ['{}']
  seen: {n_0000:3B:00.0: {usage: {a: {CUSTOM_PCI_10DE_1EB8: 2}, b: {CUSTOM_PCI_10DE_1EB8: 1}}}}
  providers: {n_0000:3B:00.0: {CUSTOM_PCI_10DE_1EB8: 3}}
- name: the VFs' lines replaced by the PF's
  devices: [{address: "0000:3b:00.0", type: type-PF, ids: "10de:26b9"}]
  specs: ['{"product_id": "26b9", "resource_class": "pf", "traits": "whole"}']
  seen: {n_0000:3B:00.0: {traits: [CUSTOM_RED]}}
  providers: {n_0000:3B:00.0: {CUSTOM_PF: 1}}
  traits: {n_0000:3B:00.0: [CUSTOM_WHOLE]}
- name: a PF in use, its line replaced by one for its VFs
  devices:
    - {address: "0000:3b:00.0", type: type-PF, owner: a}
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0", status: unavailable}
  specs: ['{"address": "0000:3b:00.1"}']
  seen: {n_0000:3B:00.0: {usage: {a: {CUSTOM_PCI_10DE_1EB8: 1}}}}
  error: PlacementPciDependentDeviceException
  expected_text: ["0000:3b:00.0", "server a", "0000:3b:00.1"]
- name: a VF in use, the lines replaced by one for the PF
  devices:
    - {address: "0000:3b:00.0", type: type-PF, status: unavailable}
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0", owner: a}
  specs: ['{"address": "0000:3b:00.0", "resource_class": "x"}']
  seen: {n_0000:3B:00.0: {usage: {a: {CUSTOM_PCI_10DE_1EB8: 1}}}}
  error: PlacementPciDependentDeviceException
  expected_text: ["0000:3b:00.1 (used by server a)", "0000:3b:00.0"]
- name: the class changed while a device is in use
  devices: [{address: "0000:17:00.0", owner: a}]
  specs: ['{"resource_class": "new"}']
  seen: {n_0000:17:00.0: {usage: {a: {CUSTOM_OLD: 1}}}}
  error: PlacementPciException
  expected_text: ["n_0000:17:00.0", CUSTOM_NEW, CUSTOM_OLD, "server a", "inventory in use"]
- name: a PF in use that vanished from the host
  devices: [{address: "0000:5e:00.0", type: type-PF, owner: a, condition: lost}]
  specs: ['{}']
  seen: {n_0000:5E:00.0: {usage: {a: {CUSTOM_PCI_10DE_1EB8: 1}}}}
  providers: {n_0000:5E:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}
- name: free, and no line matches
  devices: [{address: "0000:17:00.0"}]
  specs: []
  providers: {}
  warns: ["0000:17:00.0 "]
- name: a device that is removed
  devices: [{address: "0000:17:00.0", status: removed}]
  specs: ['{}']
  providers: {}

# --- allocations of servers that were there before ---
- name: several guests with several devices
  devices:
    - {address: "0000:17:00.0", owner: a}
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0", owner: a}
    - {address: "0000:3b:00.2", type: type-VF, parent: "0000:3b:00.0", owner: b}
    - {address: "0000:3b:00.3", type: type-VF, parent: "0000:3b:00.0", owner: a}
    - {address: "0000:3b:00.4", type: type-VF, parent: "0000:3b:00.0"}
  specs: ['{}']
  providers: {n_0000:17:00.0: {CUSTOM_PCI_10DE_1EB8: 1}, n_0000:3B:00.0: {CUSTOM_PCI_10DE_1EB8: 4}}
  heal:
    - [a, n_0000:17:00.0, CUSTOM_PCI_10DE_1EB8, 1]
    - [a, n_0000:3B:00.0, CUSTOM_PCI_10DE_1EB8, 2]
    - [b, n_0000:3B:00.0, CUSTOM_PCI_10DE_1EB8, 1]
- name: one of two healed already
  devices:
    - {address: "0000:3b:00.1", type: type-VF, parent: "0000:3b:00.0", owner: a}
    - {address: "0000:3b:00.2", type: type-VF, parent: "0000:3b:00.0", owner: a}
  specs: ['{}']
  seen: {n_0000:3B:00.0: {usage: {a: {CUSTOM_PCI_10DE_1EB8: 1}}}}
  providers: {n_0000:3B:00.0: {CUSTOM_PCI_10DE_1EB8: 2}}
  heal: [[a, n_0000:3B:00.0, CUSTOM_PCI_10DE_1EB8, 2]]
- name: no allocation is missing
  devices: [{address: "0000:17:00.0", owner: a}]
  specs: ['{}']
  seen: {n_0000:17:00.0: {usage: {a: {CUSTOM_PCI_10DE_1EB8: 1}}}}
  providers: {n_0000:17:00.0: {CUSTOM_PCI_10DE_1EB8: 1}}

# --- errors of the whole host ---
- name: devname
  devices: []
  specs: ['{"devname": "eth7"}']
  error: PlacementPciException
  expected_text: [devname, eth7, "device_spec {", address]
