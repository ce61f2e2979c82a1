# Pools (in pool order unless a case says otherwise), requests, and what each request takes: "ADDRESS xN", or the refusal.
# `cells`: the host NUMA nodes of the guest; `sockets`: host cell -> socket. `refused.earlier`: rules of the further reasons.
- name: one device
  pools: ["10de:1eb8 type-PCI 0000:17:00.0"]
  requests: [{alias: GPU, want: [{vendor_id: 10de, product_id: 1eb8}]}]
  takes: {r-GPU: ["0000:17:00.0 type-PCI x1"]}
- name: no requests
  pools: ["10de:1eb8 type-PCI 0000:17:00.0"]
  requests: []
  takes: {}
- name: ids in capitals, Placement's properties don't count
  pools: ["10de:1eb8 type-PCI 0000:17:00.0"]
  requests: [{alias: GPU, want: [{vendor_id: 10DE, product_id: 1EB8, resource_class: X, traits: Y, rp_uuid: Z, rp_uuids: Z}]}]
  takes: {r-GPU: ["0000:17:00.0 type-PCI x1"]}
- name: Placement's properties first, another product
  pools: ["10de:1eb8 type-PCI 0000:17:00.0"]
  requests: [{alias: GPU, want: [{resource_class: X, product_id: "9999"}]}]
  refused: {rule: pci.properties}
- name: an empty spec matches everything
  pools: ["10de:1eb8 type-PCI 0000:17:00.0"]
  requests: [{alias: any, want: [{}]}]
  takes: {r-any: ["0000:17:00.0 type-PCI x1"]}
- name: several pools, in order, only as many as wanted
  pools: ["10de:1eb8 type-PCI 0000:17:00.0", "10de:26ba type-VF 0000:3b:00.0 count=4", "10de:26ba type-VF 0000:5e:00.0 count=4", "10de:26ba type-VF 0000:af:00.0 count=4"]
  requests: [{alias: vf, count: 6, want: [{product_id: 26ba}]}]
  takes: {r-vf: ["0000:3b:00.0 type-VF x4", "0000:5e:00.0 type-VF x2"]}
- name: exactly one pool is enough
  pools: ["10de:26ba type-VF 0000:3b:00.0 count=4", "10de:26ba type-VF 0000:5e:00.0 count=4"]
  requests: [{alias: vf, count: 4, want: [{product_id: 26ba}]}]
  takes: {r-vf: ["0000:3b:00.0 type-VF x4"]}
- name: alternatives are mixed
  pools: ["10de:26b9 type-PF 0000:17:00.0", "1002:74a1 type-PF 0000:18:00.0", "10de:26b9 type-PF 0000:19:00.0", "1002:1111 type-PF 0000:1a:00.0"]
  requests: [{alias: any, count: 3, want: [{vendor_id: 10de, product_id: 26b9, dev_type: type-PF}, {vendor_id: "1002", product_id: 74a1, dev_type: type-PF}]}]
  takes: {r-any: ["0000:17:00.0 type-PF x1", "0000:18:00.0 type-PF x1", "0000:19:00.0 type-PF x1"]}
- name: requests of one alias share a pool
  pools: ["10de:26ba type-VF 0000:3b:00.0 count=3"]
  requests: [{alias: a, count: 2, want: [{product_id: 26ba}]}, {alias: b, want: [{product_id: 26ba}]}]
  takes: {r-a: ["0000:3b:00.0 type-VF x2"], r-b: ["0000:3b:00.0 type-VF x1"]}
- name: two requests with one id
  pools: ["10de:26ba type-VF 0000:3b:00.0 count=3", "10de:26ba type-VF 0000:5e:00.0"]
  requests: [{alias: a, id: r, count: 2, want: [{product_id: 26ba}]}, {alias: b, id: r, count: 2, want: [{product_id: 26ba}]}]
  takes: {r: ["0000:3b:00.0 type-VF x2", "0000:3b:00.0 type-VF x1", "0000:5e:00.0 type-VF x1"]}
- name: tags and interface match
  pools: ["15b3:101e type-VF 0000:5e:00.0 ifname=ens1 trusted=True", "15b3:101e type-VF 0000:5f:00.0 ifname=ens2 trusted=True"]
  requests: [{alias: n, want: [{trusted: "true", parent_ifname: ens2}]}]
  takes: {r-n: ["0000:5f:00.0 type-VF x1"]}
- name: NUMA node as a property
  pools: ["15b3:101e type-PCI 0000:5e:00.0 node=0", "15b3:101e type-PCI 0000:5f:00.0 node=1"]
  requests: [{alias: n, want: [{numa_node: "1", address: "0000:5f:00.0"}]}]
  takes: {r-n: ["0000:5f:00.0 type-PCI x1"]}
- name: counts below one
  pools: ["10de:1eb8 type-PCI 0000:17:00.0"]
  requests: [{alias: GPU, count: 0, want: [{}]}]
  refused: {rule: pci.count, request: GPU, text: "GPU asks for 0 devices", hint: "ask for at least 1", before: null, after: null}
- name: negative count
  pools: ["10de:1eb8 type-PCI 0000:17:00.0"]
  requests: [{alias: GPU, count: -1, want: [{}]}]
  refused: {rule: pci.count, text: "GPU asks for -1 devices"}

# --- properties
- name: empty host
  pools: []
  requests: [{alias: GPU, want: [{vendor_id: 10de, product_id: 1eb8}]}]
  refused: {rule: pci.count, request: GPU, text: "the host has no free device for GPU", hint: null, before: 0, after: 0, earlier: []}
- name: other products
  pools: ["10de:1eb9 type-PCI 0000:17:00.0", "10de:1eb9 type-PCI 0000:18:00.0", "8086:1572 type-PCI 0000:19:00.0"]
  requests: [{alias: GPU, want: [{vendor_id: 10de, product_id: 1eb8, dev_type: type-PCI}]}]
  refused: {rule: pci.properties, request: GPU, before: 3, after: 0, text: "no free device matches GPU (10de:1eb8 type-PCI)", hint: "2 free devices differ only in product_id: 1eb9 instead of 1eb8; compare it with the alias"}
- name: other vendor
  pools: ["10df:1eb8 type-PCI 0000:17:00.0"]
  requests: [{alias: GPU, want: [{vendor_id: 10de, product_id: 1eb8}]}]
  refused: {rule: pci.properties, hint: "1 free device differs only in vendor_id: 10df instead of 10de; compare it with the alias"}
- name: nothing near
  pools: ["8086:1572 type-PCI 0000:19:00.0"]
  requests: [{alias: GPU, want: [{vendor_id: 10de, product_id: 1eb8}]}]
  refused: {rule: pci.properties, before: 1, after: 0, hint: null}
- name: no alternatives match nothing
  pools: ["10de:1eb8 type-PCI 0000:17:00.0"]
  requests: [{alias: GPU, want: []}]
  refused: {rule: pci.properties, text: "no free device matches GPU (nothing)"}
- name: too few
  pools: ["10de:1eb8 type-PCI 0000:17:00.0", "10de:1eb9 type-PCI 0000:18:00.0"]
  requests: [{alias: GPU, count: 2, want: [{vendor_id: 10de, product_id: 1eb8}, {vendor_id: 10de, product_id: 1eba}]}]
  refused: {rule: pci.properties, before: 2, after: 1, text: "1 free device matches GPU (10de:1eb8 or 10de:1eba), 2 wanted", hint: "1 free device differs only in product_id: 1eb9 instead of 1eb8; compare it with the alias"}
- name: too few of many
  pools: ["10de:26ba type-VF 0000:3b:00.0 count=3"]
  requests: [{alias: vf, count: 4, want: [{}]}]
  refused: {rule: pci.count, before: 3, after: 3, text: "3 free devices match vf (any device), 4 wanted", hint: null}
- name: other type
  pools: ["10de:2330 type-PF 0000:17:00.0", "10de:2330 type-PF 0000:18:00.0"]
  requests: [{alias: H100, want: [{vendor_id: 10de, product_id: "2330", dev_type: type-PCI}]}]
  refused: {rule: pci.properties, hint: "2 free devices differ only in dev_type: type-PF instead of type-PCI; set device_type to type-PF in the alias"}
- name: other type, vdpa
  pools: ["15b3:101e vdpa 0000:5e:00.0"]
  requests: [{alias: n, want: [{vendor_id: 15b3, product_id: 101e, dev_type: type-VF}]}]
  refused: {rule: pci.properties, hint: "1 free device differs only in dev_type: vdpa instead of type-VF"}
- name: other type, port
  pools: ["15b3:101e type-VF 0000:5e:00.0 physical_network=n1"]
  requests: [{port: p1, want: [{physical_network: n1, dev_type: type-PF}]}]
  refused: {rule: pci.properties, request: p1, text: "no free device matches p1 (type-PF physical_network=n1)", hint: "1 free device differs only in dev_type: type-VF instead of type-PF; ports of VNIC type direct get them"}
- name: other type, port, a NIC without functions
  pools: ["15b3:101e type-PCI 0000:5e:00.0 physical_network=n1"]
  requests: [{port: p1, want: [{physical_network: n1, dev_type: type-PF}]}]
  refused: {rule: pci.properties, request: p1, text: "no free device matches p1 (type-PF physical_network=n1)", hint: "1 free device differs only in dev_type: type-PCI instead of type-PF; ports of VNIC type direct get them"}
- name: a card lacks the network and is of another type, port
  fault: the hint advised a physical network for a GPU's PF, which the port still could not use
  pools: ["10de:26b9 type-PF 0000:3b:00.0 count=3", "15b3:101e vdpa 0000:5e:00.0"]
  requests: [{port: p1, want: [{physical_network: n1}]}]
  refused: {rule: pci.properties, text: "no free device matches p1 (physical_network=n1)", hint: null}
- name: a card lacks the network alone, port
  fault: for a direct-physical port, the hint advised using a GPU as a NIC
  pools: ["10de:26b9 type-PF 0000:3b:00.0 count=3"]
  requests: [{port: p1, want: [{physical_network: n1, dev_type: type-PF}]}]
  refused: {rule: pci.properties, hint: null}
- name: a network card lacks the network alone, port
  pools: ["15b3:101d type-PF 0000:3b:00.0 count=3"]
  requests: [{port: p1, want: [{physical_network: n1, dev_type: type-PF}]}]
  refused: {rule: pci.properties, hint: "3 free devices differ only in physical_network: not set instead of n1; if they are NICs, set it in their device_spec line"}
- name: live_migratable is not set
  pools: ["10de:26ba type-VF 0000:3b:00.0 count=3"]
  requests: [{alias: vf, want: [{vendor_id: 10de, product_id: 26ba, live_migratable: "true"}]}]
  refused: {rule: pci.properties, text: "no free device matches vf (10de:26ba live_migratable=true)", hint: "3 free devices differ only in live_migratable: not set instead of true; set it in their device_spec line"}
- name: not live migratable needs an explicit false
  pools: ["10de:26ba type-VF 0000:3b:00.0 live_migratable=true", "10de:26ba type-VF 0000:5e:00.0 live_migratable=false"]
  requests: [{alias: vf, want: [{live_migratable: "false"}]}]
  takes: {r-vf: ["0000:5e:00.0 type-VF x1"]}
- name: live migratable not asked takes any
  pools: ["10de:26ba type-VF 0000:3b:00.0 live_migratable=true"]
  requests: [{alias: vf, want: [{product_id: 26ba}]}]
  takes: {r-vf: ["0000:3b:00.0 type-VF x1"]}
- name: other physical network
  pools: ["15b3:101e type-VF 0000:5e:00.0 physical_network=n2 remote_managed=false"]
  requests: [{port: p1, want: [{physical_network: n1, remote_managed: "False"}]}]
  refused: {rule: pci.properties, text: "no free device matches p1 (physical_network=n1 remote_managed=False)", hint: "1 free device differs only in physical_network: n2 instead of n1; set it in their device_spec line"}
- name: overlay port and an untagged VF
  pools: ["10de:26ba type-VF 0000:3b:00.0 remote_managed=false"]
  requests: [{port: p1, want: [{physical_network: null, remote_managed: "False"}]}]
  refused: {rule: pci.properties, text: "no free device matches p1 (physical_network=none remote_managed=False)", hint: null}
- name: overlay port and a VF for overlay networks
  pools: ["15b3:101e type-VF 0000:5e:00.0 physical_network=null remote_managed=false"]
  requests: [{port: p1, want: [{physical_network: null, remote_managed: "False"}]}]
  takes: {r-p1: ["0000:5e:00.0 type-VF x1"]}
- name: an alias may meet a missing key with none
  pools: ["15b3:101e type-VF 0000:5e:00.0"]
  requests: [{alias: n, want: [{physical_network: null}]}]
  takes: {r-n: ["0000:5e:00.0 type-VF x1"]}
- name: a port and missing keys other than the network
  pools: ["15b3:101e type-VF 0000:5e:00.0 physical_network=n1"]
  requests: [{port: p1, want: [{physical_network: n1, trusted: null}]}]
  takes: {r-p1: ["0000:5e:00.0 type-VF x1"]}
- name: a port without plain functions
  pools: ["15b3:1019 type-PCI 0000:5e:00.0 physical_network=n1"]
  requests: [{port: p1, want: [{physical_network: n1, remote_managed: "False"}]}]
  refused: {rule: pci.properties, hint: "1 free device differs only in remote_managed: not set instead of False; set it in their device_spec line"}
- name: a port that is trusted and a line with a boolean
  pools: ["15b3:101e type-VF 0000:5e:00.0 physical_network=n1 trusted=True"]
  requests: [{port: p1, want: [{physical_network: n1, trusted: "True"}]}]
  takes: {r-p1: ["0000:5e:00.0 type-VF x1"]}

# --- device types
- name: ids of cards that are PFs
  pools: ["10de:2330 type-PF 0000:17:00.0", "10de:2330 type-PF 0000:18:00.0", "10de:2330 type-PF 0000:19:00.0", "10de:2330 type-PF 0000:1a:00.0", "10de:2330 type-PF 0000:1b:00.0", "10de:2330 type-PF 0000:1c:00.0", "10de:2330 type-PF 0000:1d:00.0", "10de:2330 type-PF 0000:1e:00.0", "8086:1572 type-PCI 0000:5e:00.0"]
  requests: [{alias: H100, want: [{vendor_id: 10de, product_id: "2330"}]}]
  refused: {rule: pci.device_type, request: H100, before: 8, after: 0, text: "8 devices match the ids but are type-PF", hint: "set device_type to type-PF in the alias", earlier: []}
- name: one card
  pools: ["10de:2330 type-PF 0000:17:00.0"]
  requests: [{alias: H100, want: [{vendor_id: 10de, product_id: "2330"}]}]
  refused: {rule: pci.device_type, text: "1 device matches the ids but is type-PF", earlier: []}
- name: some of the cards that match the ids
  pools: ["10de:26b9 type-PF 0000:17:00.0", "10de:26b9 type-PF 0000:18:00.0", "10de:26b9 type-PCI 0000:19:00.0"]
  requests: [{alias: n, count: 2, want: [{product_id: 26b9}]}]
  refused: {rule: pci.device_type, before: 3, after: 1, text: "2 devices match the ids but are type-PF"}
- name: some remote-managed devices
  pools: ["15b3:101e type-VF 0000:5e:00.0 count=2 remote_managed=true", "15b3:101e type-VF 0000:5f:00.0"]
  requests: [{alias: n, count: 2, want: [{vendor_id: 15b3}]}]
  refused: {rule: pci.remote_managed, before: 3, after: 1, text: "2 devices match but are remote-managed"}
- name: a port does not take PFs
  pools: ["15b3:101d type-PF 0000:5e:00.0 physical_network=n1"]
  requests: [{port: p1, want: [{physical_network: n1}]}]
  refused: {rule: pci.device_type, hint: "ask for whole PFs with a port of VNIC type direct-physical"}
- name: VFs instead of an unasked PF with the same ids
  pools: ["10de:26ba type-PF 0000:17:00.0", "10de:26ba type-VF 0000:17:00.0 count=4"]
  requests: [{alias: n, want: [{product_id: 26ba}]}]
  takes: {r-n: ["0000:17:00.0 type-VF x1"]}
- name: the PF when it is asked for
  pools: ["10de:26ba type-PF 0000:17:00.0", "10de:26ba type-VF 0000:17:00.0 count=4"]
  requests: [{alias: n, want: [{product_id: 26ba, dev_type: type-PF}]}]
  takes: {r-n: ["0000:17:00.0 type-PF x1"]}
- name: one alternative that asks for PFs lets them in
  pools: ["10de:2330 type-PF 0000:17:00.0"]
  requests: [{alias: n, want: [{product_id: "1111", dev_type: type-PF}, {product_id: "2330"}]}]
  takes: {r-n: ["0000:17:00.0 type-PF x1"]}
- name: vDPA devices unasked
  pools: ["15b3:101e vdpa 0000:5e:00.0 count=2", "15b3:101e type-VF 0000:5f:00.0"]
  requests: [{alias: n, count: 2, want: [{vendor_id: 15b3, product_id: 101e}]}]
  refused: {rule: pci.device_type, before: 3, after: 1, text: "2 devices match the ids but are vdpa", hint: "vDPA devices are given to ports of VNIC type vdpa only; remove the vDPA device to use the VF itself"}
- name: vDPA devices asked for
  pools: ["15b3:101e vdpa 0000:5e:00.0 physical_network=n1"]
  requests: [{port: p1, want: [{physical_network: n1, dev_type: vdpa}]}]
  takes: {r-p1: ["0000:5e:00.0 vdpa x1"]}
- name: remote-managed devices unasked
  pools: ["15b3:101e type-VF 0000:5e:00.0 count=2 remote_managed=yes"]
  requests: [{alias: n, want: [{vendor_id: 15b3, product_id: 101e}]}]
  refused: {rule: pci.remote_managed, before: 2, after: 0, text: "2 devices match but are remote-managed", hint: "they are given to ports of VNIC type remote-managed only; or drop remote_managed from their device_spec line"}
- name: one remote-managed device
  pools: ["15b3:101e type-VF 0000:5e:00.0 remote_managed=true"]
  requests: [{alias: n, want: [{vendor_id: 15b3}]}]
  refused: {rule: pci.remote_managed, text: "1 device matches but is remote-managed"}
- name: remote-managed devices asked for
  pools: ["15b3:101e type-VF 0000:5e:00.0 remote_managed=false physical_network=n1", "15b3:101e type-VF 0000:5f:00.0 remote_managed=true physical_network=n1"]
  requests: [{port: p1, want: [{physical_network: n1, remote_managed: "True"}]}]
  takes: {r-p1: ["0000:5f:00.0 type-VF x1"]}
- name: one alternative that asks for remote-managed devices lets them in
  pools: ["15b3:101e type-VF 0000:5f:00.0 remote_managed=true"]
  requests: [{alias: n, want: [{product_id: 101e}, {product_id: "1111", remote_managed: "True"}]}]
  takes: {r-n: ["0000:5f:00.0 type-VF x1"]}
- name: reasons of earlier steps follow the one that decided
  pools: ["10de:26ba type-PCI 0000:01:00.0", "10de:26ba type-PF 0000:17:00.0", "10de:26ba vdpa 0000:18:00.0", "10de:26ba type-VF 0000:19:00.0 remote_managed=true", "10de:1111 type-VF 0000:1a:00.0"]
  requests: [{alias: n, want: [{product_id: 26ba}]}, {alias: m, want: [{product_id: 26ba}]}]
  refused: {rule: pci.taken, request: m, before: 1, after: 0, earlier: [pci.device_type, pci.device_type, pci.remote_managed]}

# --- jointly
- name: two aliases, one device
  pools: ["10de:1eb8 type-PCI 0000:17:00.0"]
  requests: [{alias: a, want: [{product_id: 1eb8}]}, {alias: b, want: [{product_id: 1eb8}]}]
  refused: {rule: pci.taken, request: b, before: 1, after: 0, text: "1 free device matches b, but the server's request a takes 1", hint: "all requests of a server are served from different devices: ask for fewer, or widen one of the aliases"}
- name: two aliases, three devices, four wanted
  pools: ["10de:1eb8 type-VF 0000:17:00.0 count=3"]
  requests: [{alias: a, count: 1, want: [{product_id: 1eb8}]}, {alias: b, count: 1, want: [{product_id: 1eb8}]}, {alias: c, count: 2, want: [{product_id: 1eb8}]}]
  refused: {rule: pci.taken, request: c, before: 3, after: 1, text: "3 free devices match c, but the server's requests a and b take 2"}
- name: ports of one network, and one more than it has VFs
  pools: ["15b3:101e type-VF 0000:5e:00.0 physical_network=n1 count=2"]
  requests: [{port: p1, want: [{physical_network: n1}]}, {port: p2, want: [{physical_network: n1}]}, {port: p3, want: [{physical_network: n1}]}]
  refused: {rule: pci.taken, request: p3, text: "2 free devices match p3, but the server's requests p1 and p2 take 2", hint: "all requests of a server are served from different devices: ask for fewer"}
- name: two aliases, five devices, six wanted
  pools: ["10de:1eb8 type-VF 0000:17:00.0 count=3", "10de:1eb8 type-VF 0000:18:00.0 count=2"]
  requests: [{alias: a, count: 2, want: [{product_id: 1eb8}]}, {alias: b, count: 4, want: [{product_id: 1eb8}]}]
  refused: {rule: pci.taken, request: b, before: 5, after: 3, text: "5 free devices match b, but the server's request a takes 2"}
- name: the blocked ones are named among several kinds
  pools: ["10de:26b9 type-PF 0000:17:00.0", "10de:26b9 type-PF 0000:18:00.0", "10de:26ba type-VF 0000:17:00.0 count=2"]
  requests: [{alias: pf, want: [{product_id: 26b9, dev_type: type-PF, address: '0000:17:00.0'}]}, {alias: either, count: 2, want: [{dev_type: type-PF}, {dev_type: type-VF}]}]
  refused: {rule: pci.dependency, request: either, before: 4, after: 1, text: "4 free devices match either, 2 wanted, but 3 can't be given: a PF and its VFs exclude each other, and the server's request pf takes their PF"}
- name: the PF whose VFs no later request needs
  pools: ["10de:26b9 type-PF 0000:17:00.0", "10de:26b9 type-PF 0000:65:00.0", "10de:26ba type-VF 0000:17:00.0 count=4"]
  requests: [{alias: pf, want: [{product_id: 26b9, dev_type: type-PF}]}, {alias: vf, want: [{product_id: 26ba}]}]
  takes: {r-pf: ["0000:65:00.0 type-PF x1"], r-vf: ["0000:17:00.0 type-VF x1"]}
- name: the PF that blocks the fewest VFs of a later request
  pools: ["10de:26b9 type-PF 0000:17:00.0", "10de:26b9 type-PF 0000:65:00.0", "10de:26ba type-VF 0000:17:00.0 count=4", "10de:26ba type-VF 0000:65:00.0 count=2"]
  requests: [{alias: pf, want: [{product_id: 26b9, dev_type: type-PF}]}, {alias: vf, count: 4, want: [{product_id: 26ba}]}]
  takes: {r-pf: ["0000:65:00.0 type-PF x1"], r-vf: ["0000:17:00.0 type-VF x4"]}
- name: VFs come from the card whose PF a third request rules out
  pools: ["10de:26b9 type-PF 0000:17:00.0", "10de:26b9 type-PF 0000:65:00.0", "10de:26ba type-VF 0000:17:00.0", "10de:26ba type-VF 0000:65:00.0 count=3"]
  requests: [{alias: vf, want: [{product_id: 26ba}]}, {alias: pf, want: [{product_id: 26b9, dev_type: type-PF}]}, {alias: other, want: [{product_id: 26ba}]}]
  takes: {r-vf: ["0000:65:00.0 type-VF x1"], r-pf: ["0000:17:00.0 type-PF x1"], r-other: ["0000:65:00.0 type-VF x1"]}
- name: the PF with the most VFs, if no request needs them
  pools: ["10de:26b9 type-PF 0000:17:00.0", "10de:26b9 type-PF 0000:65:00.0", "10de:26ba type-VF 0000:17:00.0", "10de:26bb type-VF 0000:65:00.0 count=5", "10de:26ba type-VF 0000:99:00.0"]
  requests: [{alias: pf, want: [{product_id: 26b9, dev_type: type-PF}]}, {alias: vf, want: [{product_id: 26ba}]}]
  takes: {r-pf: ["0000:65:00.0 type-PF x1"], r-vf: ["0000:17:00.0 type-VF x1"]}
- name: an order in which all are served, though moving the refused one to the front doesn't find it
  cells: [0]
  pools: ["10de:26b9 type-PCI 0000:17:00.0 node=0", "10de:26b9 type-PCI 0000:18:00.0", "10de:26b9 type-PCI 0000:19:00.0 node=1"]
  requests: [{alias: p, want: [{}], policy: preferred}, {alias: r, want: [{}], policy: required}, {alias: l, want: [{}]}]
  takes: {r-p: ["0000:19:00.0 type-PCI x1"], r-r: ["0000:17:00.0 type-PCI x1"], r-l: ["0000:18:00.0 type-PCI x1"]}
- name: two aliases, two devices
  pools: ["10de:1eb8 type-PCI 0000:17:00.0", "10de:1eb8 type-PCI 0000:18:00.0"]
  requests: [{alias: a, want: [{product_id: 1eb8}]}, {alias: b, want: [{product_id: 1eb8}]}]
  takes: {r-a: ["0000:17:00.0 type-PCI x1"], r-b: ["0000:18:00.0 type-PCI x1"]}
- name: PF and VF of the only card
  pools: ["10de:26b9 type-PF 0000:17:00.0", "10de:26ba type-VF 0000:17:00.0 count=4"]
  requests: [{alias: pf, want: [{product_id: 26b9, dev_type: type-PF}]}, {alias: vf, want: [{product_id: 26ba}]}]
  refused: {rule: pci.dependency, request: vf, before: 4, after: 0, text: "4 free devices match vf, 1 wanted, but 4 can't be given: a PF and its VFs exclude each other, and the server's request pf takes their PF", hint: "the server needs devices of two cards, or of one kind"}
- name: VF and PF of the only card
  pools: ["10de:26b9 type-PF 0000:17:00.0", "10de:26ba type-VF 0000:17:00.0 count=4"]
  requests: [{alias: vf, want: [{product_id: 26ba}]}, {alias: pf, want: [{product_id: 26b9, dev_type: type-PF}]}]
  refused: {rule: pci.dependency, request: pf, before: 1, after: 0, text: "1 free device matches pf, 1 wanted, but 1 can't be given: a PF and its VFs exclude each other, and the server's request vf takes their VFs"}
- name: PF and vDPA device of the only card
  pools: ["15b3:101d type-PF 0000:5e:00.0", "15b3:101e vdpa 0000:5e:00.0 physical_network=n1"]
  requests: [{port: p1, want: [{physical_network: n1, dev_type: vdpa}]}, {alias: pf, want: [{product_id: 101d, dev_type: type-PF}]}]
  refused: {rule: pci.dependency, request: pf, text: "1 free device matches pf, 1 wanted, but 1 can't be given: a PF and its VFs exclude each other, and the server's request p1 takes their VFs"}
- name: PF of one card, VF of the other
  pools: ["10de:26b9 type-PF 0000:17:00.0", "10de:26b9 type-PF 0000:18:00.0", "10de:26ba type-VF 0000:17:00.0 count=4", "10de:26ba type-VF 0000:18:00.0 count=4"]
  requests: [{alias: pf, want: [{product_id: 26b9, dev_type: type-PF}]}, {alias: vf, count: 2, want: [{product_id: 26ba}]}]
  takes: {r-pf: ["0000:17:00.0 type-PF x1"], r-vf: ["0000:18:00.0 type-VF x2"]}
- name: PF and its own VF can't serve one request
  pools: ["10de:26b9 type-PF 0000:17:00.0", "10de:26ba type-VF 0000:17:00.0"]
  requests: [{alias: either, count: 2, want: [{product_id: 26b9, dev_type: type-PF}, {product_id: 26ba, dev_type: type-VF}]}]
  refused: {rule: pci.dependency, request: either, before: 2, after: 1, text: "2 devices match either, but only 1 of them together: a PF and its VFs exclude each other", hint: "ask for PFs or for VFs, not for either"}
- name: PF and vDPA device can't serve one request
  pools: ["10de:26b9 type-PF 0000:17:00.0", "10de:26ba vdpa 0000:17:00.0"]
  requests: [{port: p1, count: 2, want: [{dev_type: type-PF}, {dev_type: vdpa}]}]
  refused: {rule: pci.dependency}
- name: either kind, VFs of the card are taken rather than the whole card
  pools: ["10de:26b9 type-PF 0000:17:00.0", "10de:26b9 type-PF 0000:18:00.0", "10de:26ba type-VF 0000:17:00.0 count=2"]
  requests: [{alias: either, count: 3, want: [{product_id: 26b9, dev_type: type-PF}, {product_id: 26ba, dev_type: type-VF}]}]
  takes: {r-either: ["0000:18:00.0 type-PF x1", "0000:17:00.0 type-VF x2"]}
- name: siblings stay
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2", "10de:26bb type-VF 0000:17:00.0"]
  requests: [{alias: a, want: [{product_id: 26ba}]}, {alias: b, want: [{product_id: 26bb}]}, {alias: c, want: [{product_id: 26ba}]}]
  takes: {r-a: ["0000:17:00.0 type-VF x1"], r-b: ["0000:17:00.0 type-VF x1"], r-c: ["0000:17:00.0 type-VF x1"]}
- name: all kinds of VFs leave with the PF
  pools: ["10de:26b9 type-PF 0000:17:00.0", "10de:26ba type-VF 0000:17:00.0 count=2", "10de:26bb type-VF 0000:17:00.0"]
  requests: [{alias: pf, want: [{dev_type: type-PF}]}, {alias: b, want: [{product_id: 26bb}]}]
  refused: {rule: pci.dependency, request: b}
- name: VFs of the card that a later request doesn't need whole
  pools: ["10de:26b9 type-PF 0000:17:00.0 node=0", "10de:26ba type-VF 0000:17:00.0 node=0", "10de:26b9 type-PF 0000:18:00.0", "10de:26ba type-VF 0000:18:00.0 count=2"]
  requests: [{alias: vf, count: 2, want: [{product_id: 26ba}]}, {alias: pf, want: [{product_id: 26b9, dev_type: type-PF}]}]
  takes: {r-vf: ["0000:18:00.0 type-VF x2"], r-pf: ["0000:17:00.0 type-PF x1"]}
- name: a PF that matches a later request for VFs is no device of that request
  pools: ["10de:26b9 type-PF 0000:18:00.0", "10de:26b9 type-PF 0000:17:00.0 speed=fast", "10de:26ba type-VF 0000:17:00.0 speed=fast", "10de:26ba type-VF 0000:18:00.0 count=2 speed=fast"]
  requests: [{alias: pf, want: [{dev_type: type-PF}]}, {alias: fast, count: 2, want: [{speed: fast}]}]
  takes: {r-pf: ["0000:17:00.0 type-PF x1"], r-fast: ["0000:18:00.0 type-VF x2"]}
- name: a preferred request leaves the local device to a required one
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=0", "10de:1eb8 type-PCI 0000:18:00.0 node=1"]
  requests: [{alias: a, want: [{product_id: 1eb8}], policy: preferred}, {alias: b, want: [{product_id: 1eb8}], policy: required}]
  cells: [0]
  takes: {r-a: ["0000:18:00.0 type-PCI x1"], r-b: ["0000:17:00.0 type-PCI x1"]}
- name: a preferred request leaves the local devices to two required ones
  pools: ["10de:1eb9 type-PCI 0000:17:00.0 node=0", "10de:1eb8 type-PCI 0000:18:00.0 node=1", "10de:1eb8 type-PCI 0000:19:00.0 node=0"]
  requests: [{alias: a, want: [{product_id: 1eb8}, {product_id: 1eb9}], policy: preferred}, {alias: b, want: [{product_id: 1eb8}], policy: required}, {alias: c, want: [{product_id: 1eb9}], policy: required}]
  cells: [0]
  takes: {r-a: ["0000:18:00.0 type-PCI x1"], r-b: ["0000:19:00.0 type-PCI x1"], r-c: ["0000:17:00.0 type-PCI x1"]}
- name: plain functions have no relatives
  pools: ["10de:26b9 type-PCI 0000:17:00.0", "10de:26b9 type-PF 0000:18:00.0"]
  requests: [{alias: a, want: [{dev_type: type-PCI}]}, {alias: b, want: [{dev_type: type-PF}]}]
  takes: {r-a: ["0000:17:00.0 type-PCI x1"], r-b: ["0000:18:00.0 type-PF x1"]}
- name: a plain function and a card at one address
  pools: ["10de:26b9 type-PCI 0000:17:00.0", "10de:26b9 type-PF 0000:17:00.0", "10de:26ba type-VF 0000:17:00.0"]
  requests: [{alias: a, want: [{dev_type: type-PCI}]}, {alias: b, want: [{product_id: 26ba}]}]
  takes: {r-a: ["0000:17:00.0 type-PCI x1"], r-b: ["0000:17:00.0 type-VF x1"]}

# --- NUMA
- name: required, device on the guest's node
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=1", "10de:1eb8 type-PCI 0000:18:00.0 node=0", "10de:1eb8 type-PCI 0000:19:00.0"]
  cells: [0]
  requests: [{alias: g, policy: required, want: [{}]}]
  takes: {r-g: ["0000:18:00.0 type-PCI x1"]}
- name: required, two of which one is near
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=1", "10de:1eb8 type-PCI 0000:18:00.0 node=0", "10de:1eb8 type-PCI 0000:19:00.0"]
  cells: [0]
  requests: [{alias: g, count: 2, policy: required, want: [{}]}]
  refused: {rule: pci.numa, request: g, before: 3, after: 1, text: "3 devices match, on NUMA node 0, 1, unknown, but policy required allows only the guest's NUMA node 0: 1 left", hint: "policy legacy would accept them: the policy comes from the flavor's hw:pci_numa_affinity_policy, or else the image's hw_pci_numa_affinity_policy, or else the alias's numa_policy"}
- name: required, and no cell by itself has enough with those of unknown node
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=0", "10de:1eb8 type-PCI 0000:18:00.0 node=1", "10de:1eb8 type-PCI 0000:19:00.0"]
  cells: [0, 1]
  requests: [{port: p1, count: 3, policy: required, want: [{}]}]
  refused: {rule: pci.numa, before: 3, after: 2, hint: "numa_affinity_policy preferred on the port would accept them"}
- name: required and a device of unknown node
  pools: ["10de:1eb8 type-PCI 0000:19:00.0"]
  cells: [0, 1]
  requests: [{port: p1, policy: required, want: [{}]}]
  refused: {rule: pci.numa, before: 1, after: 0, text: "1 device matches, on NUMA node unknown, but policy required allows only the guest's NUMA node 0, 1: 0 left", hint: "numa_affinity_policy legacy on the port would accept them"}
- name: a node without devices, required
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=0", "10de:1eb8 type-PCI 0000:18:00.0 node=1", "10de:1eb8 type-PCI 0000:19:00.0"]
  cells: [7]
  requests: [{alias: g, policy: required, want: [{}]}]
  refused: {rule: pci.numa, before: 3, after: 0}
- name: a node without devices, legacy
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=0", "10de:1eb8 type-PCI 0000:18:00.0 node=1", "10de:1eb8 type-PCI 0000:19:00.0"]
  cells: [7]
  requests: [{alias: g, policy: legacy, want: [{}]}]
  takes: {r-g: ["0000:19:00.0 type-PCI x1"]}
- name: a node without devices, preferred
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=0", "10de:1eb8 type-PCI 0000:18:00.0 node=1", "10de:1eb8 type-PCI 0000:19:00.0"]
  cells: [7]
  requests: [{alias: g, count: 2, policy: preferred, want: [{}]}]
  takes: {r-g: ["0000:19:00.0 type-PCI x1", "0000:17:00.0 type-PCI x1"]}
- name: legacy takes the device near and the one of unknown node
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=0", "10de:1eb8 type-PCI 0000:18:00.0 node=1", "10de:1eb8 type-PCI 0000:19:00.0"]
  cells: [0]
  requests: [{alias: g, count: 2, policy: legacy, want: [{}]}]
  takes: {r-g: ["0000:17:00.0 type-PCI x1", "0000:19:00.0 type-PCI x1"]}
- name: legacy mixes near and unknown in their order
  pools: ["10de:1eb8 type-PCI 0000:17:00.0", "10de:1eb8 type-PCI 0000:18:00.0 node=0", "10de:1eb8 type-PCI 0000:19:00.0", "10de:1eb8 type-PCI 0000:1a:00.0 node=1"]
  cells: [0]
  requests: [{alias: g, count: 2, want: [{}]}]
  takes: {r-g: ["0000:17:00.0 type-PCI x1", "0000:18:00.0 type-PCI x1"]}
- name: legacy prefers near when that is enough
  pools: ["10de:1eb8 type-PCI 0000:17:00.0", "10de:1eb8 type-PCI 0000:18:00.0 node=0"]
  cells: [0]
  requests: [{alias: g, policy: legacy, want: [{}]}]
  takes: {r-g: ["0000:18:00.0 type-PCI x1"]}
- name: legacy, three
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=0", "10de:1eb8 type-PCI 0000:18:00.0 node=1", "10de:1eb8 type-PCI 0000:19:00.0"]
  cells: [0]
  requests: [{alias: g, count: 3, want: [{}]}]
  refused: {rule: pci.numa, before: 3, after: 2, text: "3 devices match, on NUMA node 0, 1, unknown, but policy legacy allows only the guest's NUMA node 0 and devices of unknown node: 2 left", hint: "policy preferred would accept them: the policy comes from the flavor's hw:pci_numa_affinity_policy, or else the image's hw_pci_numa_affinity_policy, or else the alias's numa_policy"}
- name: preferred takes all, near and unknown first
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=1", "10de:1eb8 type-PCI 0000:18:00.0 node=0", "10de:1eb8 type-PCI 0000:19:00.0"]
  cells: [0]
  requests: [{alias: g, count: 3, policy: preferred, want: [{}]}]
  takes: {r-g: ["0000:18:00.0 type-PCI x1", "0000:19:00.0 type-PCI x1", "0000:17:00.0 type-PCI x1"]}
- name: preferred, near and unknown are enough
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=1", "10de:1eb8 type-PCI 0000:18:00.0", "10de:1eb8 type-PCI 0000:19:00.0 node=0"]
  cells: [0]
  requests: [{alias: g, count: 2, policy: preferred, want: [{}]}]
  takes: {r-g: ["0000:18:00.0 type-PCI x1", "0000:19:00.0 type-PCI x1"]}
- name: preferred far away
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=1"]
  cells: [0]
  requests: [{alias: g, policy: preferred, want: [{}]}]
  takes: {r-g: ["0000:17:00.0 type-PCI x1"]}
- name: any of several cells
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=0", "10de:1eb8 type-PCI 0000:18:00.0 node=1"]
  cells: [0, 1]
  requests: [{alias: g, count: 2, policy: required, want: [{}]}]
  takes: {r-g: ["0000:17:00.0 type-PCI x1", "0000:18:00.0 type-PCI x1"]}
- name: no cells, no policy
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=1"]
  requests: [{alias: g, policy: required, want: [{}]}]
  takes: {r-g: ["0000:17:00.0 type-PCI x1"]}
- name: same socket
  pools: ["10de:1eb8 type-PCI 0000:16:00.0", "10de:1eb8 type-PCI 0000:17:00.0 node=2", "10de:1eb8 type-PCI 0000:18:00.0 node=1"]
  cells: [0]
  sockets: {0: 0, 1: 0, 2: 1}
  requests: [{alias: g, policy: socket, want: [{}]}]
  takes: {r-g: ["0000:18:00.0 type-PCI x1"]}
- name: other socket
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=1"]
  cells: [0]
  sockets: {0: 0, 1: 1}
  requests: [{alias: g, policy: socket, want: [{}]}]
  refused: {rule: pci.numa, before: 1, after: 0, text: "1 device matches, on NUMA node 1, but policy socket allows only NUMA node 0, the sockets of the guest: 0 left", hint: "policy preferred would accept them: the policy comes from the flavor's hw:pci_numa_affinity_policy, or else the image's hw_pci_numa_affinity_policy, or else the alias's numa_policy"}
- name: other socket, unknown device
  pools: ["10de:1eb8 type-PCI 0000:17:00.0"]
  cells: [0]
  sockets: {0: 0, 1: 1}
  requests: [{alias: g, policy: socket, want: [{}]}]
  refused: {rule: pci.numa, hint: "policy legacy would accept them: the policy comes from the flavor's hw:pci_numa_affinity_policy, or else the image's hw_pci_numa_affinity_policy, or else the alias's numa_policy"}
- name: socket would do
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=1"]
  cells: [0]
  sockets: {0: 0, 1: 0}
  requests: [{alias: g, policy: legacy, want: [{}]}]
  refused: {rule: pci.numa, hint: "policy socket would accept them: the policy comes from the flavor's hw:pci_numa_affinity_policy, or else the image's hw_pci_numa_affinity_policy, or else the alias's numa_policy"}
- name: a socket is unknown
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=1"]
  cells: [0]
  sockets: {0: 0, 1: null}
  requests: [{alias: g, policy: socket, want: [{}]}]
  refused: {rule: pci.numa, before: 1, after: 0, text: "1 device matches, on NUMA node 1, but policy socket needs every host node's socket, and the host doesn't report it (guest on NUMA node 0): 0 left"}
- name: a socket is unknown but the guest's own node has enough
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=0"]
  cells: [0]
  sockets: {0: 0, 1: null}
  requests: [{alias: g, policy: socket, want: [{}]}]
  takes: {r-g: ["0000:17:00.0 type-PCI x1"]}
- name: sockets of other cells only
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 node=1"]
  cells: [0]
  sockets: {1: 0}
  requests: [{alias: g, policy: socket, want: [{}]}]
  refused: {rule: pci.numa, text: "1 device matches, on NUMA node 1, but policy socket allows only no NUMA node, the sockets of the guest: 0 left"}
- name: an unasked PF near must not hide the VF of unknown node
  pools: ["10de:26ba type-PF 0000:17:00.0 node=0", "10de:26ba type-VF 0000:18:00.0"]
  cells: [0]
  requests: [{alias: g, want: [{product_id: 26ba}]}]
  takes: {r-g: ["0000:18:00.0 type-VF x1"]}
- name: preferred follows the provider Placement chose
  pools: ["10de:26b9 type-PCI 0000:17:00.0 node=0 rp=p0", "10de:26b9 type-PCI 0000:ca:00.0 node=1 rp=p1"]
  cells: [0]
  providers: {r-g: [p1]}
  requests: [{alias: g, policy: preferred, want: [{product_id: 26b9}]}]
  takes: {r-g: ["0000:ca:00.0 type-PCI x1"]}
- name: required with the provider on the other node
  pools: ["10de:26b9 type-PCI 0000:17:00.0 node=0 rp=p0", "10de:26b9 type-PCI 0000:ca:00.0 node=1 rp=p1"]
  cells: [0]
  providers: {r-g: [p1]}
  requests: [{alias: g, policy: required, want: [{product_id: 26b9}]}]
  refused: {rule: pci.numa, before: 1, after: 0}
- name: what an earlier request took isn't near any more
  pools: ["10de:26b9 type-PCI 0000:17:00.0 node=0", "10de:26b9 type-PCI 0000:18:00.0"]
  cells: [0]
  requests: [{alias: a, policy: required, want: [{}]}, {alias: b, want: [{}]}]
  takes: {r-a: ["0000:17:00.0 type-PCI x1"], r-b: ["0000:18:00.0 type-PCI x1"]}

# --- providers
- name: one device per occurrence
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1", "10de:26ba type-VF 0000:18:00.0 count=2 rp=p2"]
  providers: {r-v: [p1, p2, p2]}
  requests: [{alias: v, count: 3, want: [{}]}]
  takes: {r-v: ["0000:17:00.0 type-VF x1", "0000:18:00.0 type-VF x2"]}
- name: each provider supplies its allocation, whatever its node
  pools: ["10de:26ba type-VF 0000:17:00.0 count=4 node=0 rp=p1", "10de:26ba type-VF 0000:18:00.0 count=4 node=1 rp=p2"]
  cells: [0]
  providers: {r-v: [p1, p2]}
  requests: [{alias: v, count: 2, policy: preferred, want: [{}]}]
  takes: {r-v: ["0000:17:00.0 type-VF x1", "0000:18:00.0 type-VF x1"]}
- name: unrestricted without a list
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2"]
  providers: {other: [p1], r-v: []}
  requests: [{alias: v, want: [{}]}]
  takes: {r-v: ["0000:17:00.0 type-VF x1"]}
- name: ports are unrestricted
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2"]
  providers: {r-p1: [px]}
  requests: [{port: p1, want: [{}]}]
  takes: {r-p1: ["0000:17:00.0 type-VF x1"]}
- name: unknown provider
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1"]
  providers: {r-v: [px]}
  requests: [{alias: v, want: [{}]}]
  refused: {rule: pci.providers, request: v, before: 2, after: 0, text: "the devices of provider px, which Placement chose, are not free or don't match", hint: "the host's devices and Placement disagree: they are reported again at the host's next periodic pass"}
- name: no other device replaces an allocated provider that does not match
  pools: ["10de:26ba type-VF 0000:17:00.0 count=4 rp=p1", "10de:9999 type-VF 0000:18:00.0 count=4 rp=p2"]
  providers: {r-v: [p1, p2]}
  requests: [{alias: v, count: 2, want: [{product_id: 26ba}]}]
  refused: {rule: pci.providers, before: 4, after: 1, text: "the devices of provider p2, which Placement chose, are not free or don't match"}
- name: a provider with too few devices
  pools: ["10de:26ba type-VF 0000:17:00.0 rp=p1", "10de:26ba type-VF 0000:18:00.0 count=4 rp=p2", "10de:26ba type-VF 0000:19:00.0 count=4"]
  providers: {r-v: [p1, p1, p2]}
  requests: [{alias: v, count: 3, want: [{}]}]
  refused: {rule: pci.providers, before: 9, after: 1, text: "the devices of provider p1, which Placement chose, are not free or don't match"}
- name: a list of another length
  pools: ["10de:26ba type-VF 0000:17:00.0 count=4 rp=p1"]
  providers: {r-v: [p1]}
  requests: [{alias: v, count: 2, want: [{}]}]
  refused: {rule: pci.providers, before: 4, after: 0, text: "Placement's choice names 1 device, 2 wanted"}
- name: a longer list
  pools: ["10de:26ba type-VF 0000:17:00.0 count=4 rp=p1"]
  providers: {r-v: [p1, p1]}
  requests: [{alias: v, count: 1, want: [{}]}]
  refused: {rule: pci.providers, text: "Placement's choice names 2 devices, 1 wanted"}
- name: two pools of one provider
  pools: ["10de:26ba type-VF 0000:17:00.0 count=4 rp=p1", "10de:26bb type-VF 0000:17:00.0 count=4 rp=p1", "10de:26bb type-VF 0000:18:00.0 rp=p0"]
  providers: {r-v: [p1]}
  requests: [{alias: v, count: 1, want: [{}]}]
  refused: {rule: pci.providers, before: 9, after: 0, text: "provider p1 stands for devices of different kinds"}
- name: two pools of one of the providers
  pools: ["10de:26ba type-VF 0000:17:00.0 count=4 rp=p1", "10de:26bb type-VF 0000:17:00.0 count=4 rp=p1", "10de:26bb type-VF 0000:18:00.0 rp=p2"]
  providers: {r-v: [p1, p2]}
  requests: [{alias: v, count: 2, want: [{}]}]
  refused: {rule: pci.providers, text: "provider p1 stands for devices of different kinds"}
- name: an unlisted provider's two pools aren't the reason
  pools: ["10de:26ba type-VF 0000:18:00.0 rp=p2", "10de:26bb type-VF 0000:18:00.0 rp=p2"]
  providers: {r-v: [p1]}
  requests: [{alias: v, count: 1, want: [{}]}]
  refused: {rule: pci.providers, text: "the devices of provider p1, which Placement chose, are not free or don't match"}
- name: an unlisted provider may have two pools
  pools: ["10de:26ba type-VF 0000:17:00.0 rp=p1", "10de:26ba type-VF 0000:18:00.0 rp=p2", "10de:26bb type-VF 0000:18:00.0 rp=p2"]
  providers: {r-v: [p1]}
  requests: [{alias: v, count: 1, want: [{}]}]
  takes: {r-v: ["0000:17:00.0 type-VF x1"]}
- name: a provider's devices that an earlier request took
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1", "10de:26ba type-VF 0000:18:00.0 count=2 rp=p2"]
  providers: {r-b: [p1]}
  requests: [{alias: a, count: 4, want: [{}]}, {alias: b, want: [{}]}]
  refused: {rule: pci.taken, before: 4, after: 0}
- name: a provider's device that a later request is bound to is left to it
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1", "10de:26ba type-VF 0000:18:00.0 count=2 rp=p2"]
  providers: {r-b: [p1]}
  requests: [{alias: a, count: 2, want: [{}]}, {alias: b, want: [{}]}]
  takes: {r-a: ["0000:18:00.0 type-VF x2"], r-b: ["0000:17:00.0 type-VF x1"]}

# --- among the providers that Placement would let serve the request
- name: only an eligible provider's device
  pools: ["10de:26b9 type-PCI 0000:17:00.0 rp=p1", "10de:26b9 type-PCI 0000:18:00.0 rp=p2"]
  allowed: {r-v: [p2]}
  requests: [{alias: v, want: [{}]}]
  takes: {r-v: ["0000:18:00.0 type-PCI x1"]}
- name: eligibility is by request
  pools: ["10de:26b9 type-PCI 0000:17:00.0 rp=p1", "10de:26b9 type-PCI 0000:18:00.0 rp=p2"]
  allowed: {r-other: [p2]}
  requests: [{alias: v, want: [{}]}]
  takes: {r-v: ["0000:17:00.0 type-PCI x1"]}
- name: no eligible provider at all
  pools: ["10de:26b9 type-PCI 0000:17:00.0 rp=p1", "10de:26b9 type-PCI 0000:18:00.0"]
  allowed: {r-v: []}
  requests: [{alias: v, want: [{}]}]
  refused: {rule: placement.eligible, request: v, before: 2, after: 0}
- name: a device without a provider is eligible for nothing
  pools: ["10de:26b9 type-PCI 0000:17:00.0", "10de:26b9 type-PCI 0000:18:00.0 rp=p2"]
  allowed: {r-v: [p1, p2]}
  requests: [{alias: v, count: 2, want: [{}]}]
  refused: {rule: placement.eligible, request: v, before: 2, after: 1}
- name: an eligible provider with two pools can't be told apart by the claim
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1", "10de:26bb type-VF 0000:17:00.0 count=2 rp=p1", "10de:26bb type-VF 0000:18:00.0 rp=p2"]
  allowed: {r-v: [p1, p2]}
  requests: [{alias: v, want: [{}]}]
  takes: {r-v: ["0000:18:00.0 type-VF x1"]}
- name: VFs of one card that differ in a tag
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1", "10de:26ba type-VF 0000:17:00.0 count=2 rp=p1 trusted=true"]
  allowed: {r-v: [p1]}
  requests: [{alias: v, want: [{}]}]
  refused: {rule: placement.eligible, before: 4, after: 0, text: "4 devices match v, but of different kinds on one card, for which Placement has one provider (p1): it can't tell them apart", hint: "give all VFs of a card the same tags in [pci]device_spec, or name the tag in the alias"}
- name: and an alias that names the tag
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1", "10de:26ba type-VF 0000:17:00.0 count=2 rp=p1 trusted=true"]
  allowed: {r-v: [p1]}
  requests: [{alias: v, want: [{trusted: "true"}]}]
  takes: {r-v: ["0000:17:00.0 type-VF x1"]}
- name: an eligible provider gives several where nothing keeps them apart
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1", "10de:26ba type-VF 0000:18:00.0 rp=p2"]
  allowed: {r-v: [p1, p2]}
  requests: [{alias: v, count: 2, want: [{}]}]
  takes: {r-v: ["0000:17:00.0 type-VF x2"]}
- name: group_policy isolate takes one of each provider
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1", "10de:26ba type-VF 0000:18:00.0 count=2 rp=p2"]
  allowed: {r-v: [p1, p2]}
  apart: true
  requests: [{alias: v, count: 2, want: [{}]}]
  takes: {r-v: ["0000:17:00.0 type-VF x1", "0000:18:00.0 type-VF x1"]}
- name: group_policy isolate and too few providers
  pools: ["10de:26ba type-VF 0000:17:00.0 count=4 rp=p1", "10de:26ba type-VF 0000:18:00.0 count=4 rp=p2"]
  allowed: {r-v: [p1, p2]}
  apart: true
  requests: [{alias: v, count: 3, want: [{}]}]
  refused: {rule: placement.eligible, before: 8, after: 2, text: "8 devices match v, 2 of them are free in Placement, each from a different provider because of group_policy isolate"}
- name: group_policy isolate holds for all requests of the server
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1", "10de:26ba type-VF 0000:18:00.0 count=2 rp=p2"]
  allowed: {r-a: [p1, p2], r-b: [p1, p2]}
  apart: true
  requests: [{alias: a, want: [{}]}, {alias: b, want: [{}]}]
  takes: {r-a: ["0000:17:00.0 type-VF x1"], r-b: ["0000:18:00.0 type-VF x1"]}
- name: group_policy isolate holds for requests of other properties
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1", "10de:26ba type-VF 0000:18:00.0 count=3 rp=p2"]
  allowed: {r-a: [p1, p2], r-b: [p1, p2]}
  apart: true
  requests: [{alias: a, want: [{}]}, {alias: b, want: [{product_id: 26ba}]}]
  takes: {r-a: ["0000:17:00.0 type-VF x1"], r-b: ["0000:18:00.0 type-VF x1"]}
- name: group_policy isolate ignores devices without a provider
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2"]
  apart: true
  allowed: {}
  requests: [{alias: a, want: [{}]}, {alias: b, want: [{product_id: 26ba}]}]
  takes: {r-a: ["0000:17:00.0 type-VF x1"], r-b: ["0000:17:00.0 type-VF x1"]}
- name: group_policy isolate keeps from the second request what the first didn't take
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1"]
  allowed: {r-a: [p1], r-b: [p1]}
  apart: true
  requests: [{alias: a, want: [{}]}, {alias: b, want: [{}]}]
  refused: {rule: pci.taken, before: 2, after: 0, text: "2 free devices match b, but the server's request a takes 1, and group_policy isolate allows only one device per provider", hint: "set group_policy=none in the flavor to allow several devices from one provider"}
- name: group_policy isolate where the requests would be too many without it too
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1", "10de:26ba type-VF 0000:18:00.0 rp=p2"]
  allowed: {r-a: [p1, p2], r-b: [p1, p2]}
  apart: true
  requests: [{alias: a, count: 2, want: [{}]}, {alias: b, count: 2, want: [{}]}]
  refused: {rule: pci.taken, before: 3, after: 0, text: "3 free devices match b, but the server's request a takes 2, and group_policy isolate allows only one device per provider", hint: "all requests of a server are served from different devices: ask for fewer, or widen one of the aliases"}
- name: group_policy isolate is no reason where each provider has one device
  pools: ["10de:26ba type-VF 0000:17:00.0 rp=p1"]
  allowed: {r-a: [p1], r-b: [p1]}
  apart: true
  requests: [{alias: a, want: [{}]}, {alias: b, want: [{}]}]
  refused: {rule: pci.taken, text: "1 free device matches b, but the server's request a takes 1"}
- name: group_policy isolate ignores a port's VF
  pools: ["15b3:101e type-VF 0000:5e:00.0 count=2 physical_network=n1"]
  allowed: {r-a: [p1]}
  apart: true
  requests: [{port: p1, want: [{physical_network: n1}]}, {port: p2, want: [{physical_network: n1}]}]
  takes: {r-p1: ["0000:5e:00.0 type-VF x1"], r-p2: ["0000:5e:00.0 type-VF x1"]}
- name: Placement has other devices of the class, and the one that matches is a port's
  pools: ["10de:1eb8 type-PCI 0000:17:00.0 rp=p1", "10de:1eb8 type-PCI 0000:18:00.0 count=2 physical_network=n1 live_migratable=true"]
  allowed: {r-GPU: [p1]}
  requests: [{alias: GPU, want: [{product_id: 1eb8, live_migratable: "true"}]}]
  refused: {rule: placement.eligible, before: 2, after: 0, text: "2 devices match GPU, 0 of them are free in Placement: 2 devices of GPU have a physical_network, so that only ports get them", hint: "to let aliases use them, remove physical_network from their line in [pci]device_spec"}
- name: the only matching device is for ports
  pools: ["10de:1eb8 type-PCI 0000:18:00.0 physical_network=n1"]
  allowed: {r-GPU: [p1]}
  requests: [{alias: GPU, want: [{product_id: 1eb8}]}]
  refused: {rule: placement.eligible, text: "1 device matches GPU, 0 of them are free in Placement: 1 device of GPU has a physical_network, so that only ports get it"}
- name: whether devices with a physical_network are of a class or have a trait isn't known
  pools: ["10de:1eb8 type-PCI 0000:18:00.0 physical_network=n1"]
  allowed: {r-GPU: [p1]}
  requests: [{alias: GPU, want: [{product_id: 1eb8, traits: fast}]}]
  refused: {rule: placement.eligible, text: "1 device matches GPU, 0 of them are free in Placement"}
- name: devices on networks without a physical one are in Placement as others are
  pools: ["10de:1eb8 type-PCI 0000:18:00.0 physical_network=null rp=p2"]
  allowed: {r-GPU: [p1]}
  requests: [{alias: GPU, want: [{product_id: 1eb8}]}]
  refused: {rule: placement.eligible, text: "1 device matches GPU, 0 of them are free in Placement"}
- name: without group_policy isolate two requests share a provider
  pools: ["10de:26ba type-VF 0000:17:00.0 count=2 rp=p1", "10de:26ba type-VF 0000:18:00.0 count=3 rp=p2"]
  allowed: {r-a: [p1, p2], r-b: [p1]}
  requests: [{alias: a, want: [{}]}, {alias: b, want: [{}]}]
  takes: {r-a: ["0000:18:00.0 type-VF x1"], r-b: ["0000:17:00.0 type-VF x1"]}
