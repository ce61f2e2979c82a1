# Which vGPUs a server gets: the host as in mdev_capacity.yaml; `want`: "CARD CLASS AMOUNT". `gets`: "UUID PARENT TYPE", new ones with the UUIDs new-1, new-2, ...
# `expected_text`: words of the refusal.

- name: the first server of a card gets a new mdev
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=16"]
  want: pci_0000_3b_00_0 VGPU 1
  gets: ["new-1 pci_0000_3b_00_0 t"]

- name: a free mdev is reused before a new one is created
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=14"]
  ours: ["u1 pci_0000_3b_00_0 t ready", "u2 pci_0000_3b_00_0 t s1 ready"]
  want: pci_0000_3b_00_0 VGPU 2
  gets: ["u1 pci_0000_3b_00_0 t", "new-1 pci_0000_3b_00_0 t"]

- name: an existing mdev is preferred to one that is only recorded
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=15"]
  ours: ["u1 pci_0000_3b_00_0 t reserved absent", "u2 pci_0000_3b_00_0 t ready"]
  want: pci_0000_3b_00_0 VGPU 1
  gets: ["u2 pci_0000_3b_00_0 t"]

- name: no more is taken than is wanted
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=14"]
  ours: ["u1 pci_0000_3b_00_0 t ready", "u2 pci_0000_3b_00_0 t ready"]
  want: pci_0000_3b_00_0 VGPU 1
  gets: ["u1 pci_0000_3b_00_0 t"]

- name: another server's vGPU is not free, even before it is created
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=1"]
  ours: ["u1 pci_0000_3b_00_0 t s1 reserved absent"]
  want: pci_0000_3b_00_0 VGPU 1
  expected_text: ["pci_0000_3b_00_0 has 0 of 1 vGPUs of type t (VGPU) left, 1 wanted"]

- name: several of one card
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=16"]
  want: pci_0000_3b_00_0 VGPU 3
  gets: ["new-1 pci_0000_3b_00_0 t", "new-2 pci_0000_3b_00_0 t", "new-3 pci_0000_3b_00_0 t"]

- name: the agent picks the VFs
  enabled: [t]
  vf_card: {name: pci_0000_65_00_0, vfs: 4, offer: "t=1/3"}
  want: pci_0000_65_00_0 VGPU 3
  gets: ["new-1 pci_0000_65_00_1 t", "new-2 pci_0000_65_00_2 t", "new-3 pci_0000_65_00_3 t"]

- name: the refusal of a fifth vGPU gives the card's capacity
  enabled: [t]
  vf_card: {name: pci_0000_65_00_0, vfs: 16, offer: "t=1/4"}
  ours: ["u1 pci_0000_65_00_1@pci_0000_65_00_0 t s1 ready", "u2 pci_0000_65_00_2@pci_0000_65_00_0 t s2 ready",
         "u3 pci_0000_65_00_3@pci_0000_65_00_0 t s3 ready", "u4 pci_0000_65_00_4@pci_0000_65_00_0 t s4 ready"]
  want: pci_0000_65_00_0 VGPU 1
  expected_text: ["pci_0000_65_00_0 has 0 of 4 vGPUs of type t"]

- name: all or nothing
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=0"]
  ours: ["u1 pci_0000_3b_00_0 t ready"]
  want: pci_0000_3b_00_0 VGPU 2
  expected_text: ["has 1 of 1 vGPUs", "2 wanted."]

- name: a refusal names the foreign vGPUs
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=0"]
  foreign: ["pci_0000_3b_00_0 t"]
  want: pci_0000_3b_00_0 VGPU 1
  expected_text: ["has 0 of 0 vGPUs", "1 created outside Jetbridge"]

- name: a foreign mdev is never assigned
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=3"]
  foreign: ["pci_0000_3b_00_0 t"]
  want: pci_0000_3b_00_0 VGPU 1
  gets: ["new-1 pci_0000_3b_00_0 t"]

- name: max_instances limits the host
  enabled: [t]
  sections: {t: {max_instances: 1}}
  parents: ["pci_0000_3b_00_0 t=4"]
  want: pci_0000_3b_00_0 VGPU 2
  expected_text: ["has 1 of 1 vGPUs"]

- name: the class selects one of a card's two types
  enabled: [a, b]
  sections: {a: {device_addresses: ["0000:65:00.1"]}, b: {device_addresses: ["0000:65:00.2"], mdev_class: CUSTOM_B}}
  vf_card: {name: pci_0000_65_00_0, vfs: 4, offer: "a=1 b=1"}
  want: pci_0000_65_00_0 CUSTOM_B 1
  gets: ["new-1 pci_0000_65_00_2 b"]

- name: a parent that lost its type
  enabled: [a]
  parents: ["pci_0000_3b_00_0 b=4"]
  want: pci_0000_3b_00_0 VGPU 1
  expected_text: ["pci_0000_3b_00_0 offers no VGPU", "no vGPUs now", "enabled_mdev_types"]

- name: a class that the card does not have
  enabled: [a]
  parents: ["pci_0000_3b_00_0 a=4", "pci_0000_5e_00_0 a=4"]
  want: pci_0000_3b_00_0 CUSTOM_B 1
  expected_text: ["offers no CUSTOM_B", "it offers VGPU;"]

- name: free vGPUs of other cards are not used
  enabled: [a, b]
  sections: {a: {device_addresses: ["0000:3b:00.0"]}, b: {device_addresses: ["0000:5e:00.0"], mdev_class: CUSTOM_B}}
  parents: ["pci_0000_3b_00_0 a=4", "pci_0000_5e_00_0 b=4"]
  want: pci_0000_3b_00_0 CUSTOM_B 1
  expected_text: ["offers no CUSTOM_B: it offers VGPU;"]

- name: a vGPU that is being removed is not assigned
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=0"]
  ours: ["u1 pci_0000_3b_00_0 t removing"]
  want: pci_0000_3b_00_0 VGPU 1
  expected_text: ["has 0 of 0 vGPUs"]
