# Guests on hosts of several cells. cells and guest: arguments of tests/unit/numa/build.py. devices: NUMA node of each free
# GPU (null: unknown). want: count and policy. expected: host cells in the order of the guest's, or the rule that refuses.

# --- order of host cells: free pinnable CPUs 2, 4, 2; devices 0, 2, 0 ---
- name: spread, no device wanted, the cell with devices last
  cells: [{dedicated: 2}, {dedicated: 4}, {dedicated: 2}]
  devices: [1, 1]
  guest: {dedicated: 1}
  expected: [0]
- name: spread, a device wanted
  cells: [{dedicated: 2}, {dedicated: 4}, {dedicated: 2}]
  devices: [1, 1]
  guest: {dedicated: 1}
  want: {count: 1}
  expected: [1]
- name: pack, guests without devices still avoid cells with devices
  cells: [{dedicated: 2}, {dedicated: 4}, {dedicated: 2}]
  devices: [1, 1]
  guest: {dedicated: 1}
  packing: true
  expected: [0]
- name: pack, a device wanted
  cells: [{dedicated: 2}, {dedicated: 4}, {dedicated: 2}]
  devices: [1, 1]
  guest: {dedicated: 1}
  want: {count: 1}
  packing: true
  expected: [1]
- name: GPUs on cell 0, a guest without devices goes to cell 1
  cells: [{shared: 4}, {shared: 4}]
  devices: [0, 0]
  guest: {shared: 2}
  expected: [1]
- name: only the GPUs' cell has room
  cells: [{shared: 4}, {shared: 1}]
  devices: [0, 0]
  guest: {shared: 2}
  expected: [0]
- name: spread over CPU usage
  cells: [{shared: 4, cpu_usage: 3}, {shared: 4, cpu_usage: 1}]
  guest: {shared: 1}
  expected: [1]
- name: pack over CPU usage
  cells: [{shared: 4, cpu_usage: 1}, {shared: 4, cpu_usage: 3}]
  guest: {shared: 1}
  packing: true
  expected: [1]
- name: spread over free dedicated CPUs
  cells: [{dedicated: 4, pinned: 2}, {dedicated: 4, pinned: 1}]
  guest: {dedicated: 1}
  expected: [1]
- name: pack over free dedicated CPUs
  cells: [{dedicated: 4, pinned: 1}, {dedicated: 4, pinned: 2}]
  guest: {dedicated: 1}
  packing: true
  expected: [1]
- name: spread over free memory
  cells: [{shared: 4, memory_usage_mb: 512}, {shared: 4}]
  guest: {shared: 1}
  expected: [1]
- name: pack over free memory
  cells: [{shared: 4}, {shared: 4, memory_usage_mb: 512}]
  guest: {shared: 1}
  packing: true
  expected: [1]
- name: CPUs count before memory
  cells: [{shared: 4, cpu_usage: 1, memory_usage_mb: 0}, {shared: 4, cpu_usage: 0, memory_usage_mb: 512}]
  guest: {shared: 1}
  expected: [1]
- name: equal cells keep the host's order
  cells: [{shared: 4}, {shared: 4}, {shared: 4}]
  guest: {shared: 1}
  expected: [0]
- name: with no cell to spare the order is the host's
  cells: [{shared: 4, cpu_usage: 3}, {shared: 4}]
  guest: {cells: 2, shared: 1}
  expected: [0, 1]
- name: several guest cells follow the order
  cells: [{shared: 4, cpu_usage: 3}, {shared: 4, cpu_usage: 1}, {shared: 4}]
  guest: {cells: 2, shared: 1}
  expected: [2, 1]

# --- a guest that fits on node 1 only, by policy and the device's node ---
- {name: policy preferred unknown, cells: &one [{dedicated: 1, pinned: 1}, {dedicated: 1}], devices: [null], guest: {dedicated: 1}, want: {policy: preferred}, expected: [1]}
- {name: policy preferred node 0, cells: *one, devices: [0], guest: {dedicated: 1}, want: {policy: preferred}, expected: [1]}
- {name: policy preferred node 1, cells: *one, devices: [1], guest: {dedicated: 1}, want: {policy: preferred}, expected: [1]}
- {name: policy legacy unknown, cells: *one, devices: [null], guest: {dedicated: 1}, want: {policy: legacy}, expected: [1]}
- {name: policy legacy node 0, cells: *one, devices: [0], guest: {dedicated: 1}, want: {policy: legacy}, expected: pci.numa}
- {name: policy legacy node 1, cells: *one, devices: [1], guest: {dedicated: 1}, want: {policy: legacy}, expected: [1]}
- {name: policy required unknown, cells: *one, devices: [null], guest: {dedicated: 1}, want: {policy: required}, expected: pci.numa}
- {name: policy required node 0, cells: *one, devices: [0], guest: {dedicated: 1}, want: {policy: required}, expected: pci.numa}
- {name: policy required node 1, cells: *one, devices: [1], guest: {dedicated: 1}, want: {policy: required}, expected: [1]}
- {name: no policy is legacy, cells: *one, devices: [0], guest: {dedicated: 1}, want: {}, expected: pci.numa}
- name: the search goes on until the device is near
  cells: [{shared: 4}, {shared: 4}, {shared: 4}]
  devices: [2]
  guest: {cells: 2, shared: 1}
  want: {policy: required}
  expected: [2, 0]
- name: required with two devices on two nodes, one guest cell
  cells: [{shared: 4}, {shared: 4}]
  devices: [0, 1]
  guest: {shared: 1}
  want: {count: 2, policy: required}
  expected: pci.numa
- name: required with two devices on two nodes, two guest cells
  cells: [{shared: 4}, {shared: 4}]
  devices: [0, 1]
  guest: {cells: 2, shared: 1}
  want: {count: 2, policy: required}
  expected: [0, 1]
- name: preferred with two devices on two nodes
  cells: [{shared: 4}, {shared: 4}]
  devices: [0, 1]
  guest: {shared: 1}
  want: {count: 2, policy: preferred}
  expected: [0]

# --- policy socket ---
- name: policy socket, sibling node of the same socket
  cells: [{shared: 1, socket: 0, cpu_usage: 1}, {shared: 1, socket: 0}]
  devices: [0]
  guest: {shared: 1}
  want: {policy: socket}
  limits: [1.0, 1.0]
  expected: [1]
- name: policy socket, another socket
  cells: [{shared: 1, socket: 0, cpu_usage: 1}, {shared: 1, socket: 1}]
  devices: [0]
  guest: {shared: 1}
  want: {policy: socket}
  limits: [1.0, 1.0]
  expected: pci.numa
- name: policy socket, three cells on two sockets, device on node 0 of socket 0
  cells: [{dedicated: 1, pinned: 1, socket: 0}, {dedicated: 1, socket: 0}, {dedicated: 1, socket: 1}, {dedicated: 1, socket: 1}]
  devices: [0]
  guest: {cells: 3, dedicated: 1}
  want: {policy: socket}
  expected: [1, 2, 3]

# --- refusals ---
- name: more guest cells than host cells
  cells: [{shared: 4}]
  guest: {cells: 2, shared: 1}
  expected: numa.cells
- name: two guest cells that fit only on the same host cell
  cells: [{dedicated: 4}, {dedicated: 1}]
  guest: {cells: 2, dedicated: 2}
  expected: numa.cells
- name: a host without devices is refused by the PCI fit
  cells: [{shared: 4}]
  guest: {shared: 1}
  want: {count: 1}
  expected: pci.count
