# The vGPU capacity of a host. `parents`: "NAME[@CARD] [vfio] TYPE=AVAILABLE[/LIMIT] ..."; `ours`: "UUID PARENT[@CARD] TYPE [SERVER] [STATE] [class=CLASS] [vfio] [absent]"
# (it exists on the host unless absent); `foreign`: "PARENT TYPE [inactive]", created outside Jetbridge. `enabled`, `sections`, `vfs` as in mdev_config.yaml.
# `totals`: by card and class, as the providers show; `free`: by card and type.

- name: a card with 16 of a type
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=16"]
  totals: {pci_0000_3b_00_0: {VGPU: 16}}

- name: after one guest there is one mdev and room for 15
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=15"]
  ours: ["u1 pci_0000_3b_00_0 t s1 ready"]
  totals: {pci_0000_3b_00_0: {VGPU: 16}}
  free: {pci_0000_3b_00_0: {t: 15}}

- name: the mdev of a deleted guest is free
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=15"]
  ours: ["u1 pci_0000_3b_00_0 t ready"]
  totals: {pci_0000_3b_00_0: {VGPU: 16}}
  free: {pci_0000_3b_00_0: {t: 16}}

- name: two cards without a cap
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=4", "pci_0000_5e_00_0 t=4"]
  totals: {pci_0000_3b_00_0: {VGPU: 4}, pci_0000_5e_00_0: {VGPU: 4}}

- name: one mdev exists and three more fit
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=3"]
  ours: ["u1 pci_0000_3b_00_0 t ready"]
  totals: {pci_0000_3b_00_0: {VGPU: 4}}

- name: a cap fills the first card and leaves none of the second
  enabled: [t]
  sections: {t: {max_instances: 4}}
  parents: ["pci_0000_3b_00_0 t=4", "pci_0000_5e_00_0 t=4"]
  totals: {pci_0000_3b_00_0: {VGPU: 4}}

- name: a cap below the first card's capacity caps it
  enabled: [t]
  sections: {t: {max_instances: 10}}
  parents: ["pci_0000_3b_00_0 t=16", "pci_0000_5e_00_0 t=16"]
  totals: {pci_0000_3b_00_0: {VGPU: 10}}

- name: a cap above the first card's capacity goes on with the second
  enabled: [t]
  sections: {t: {max_instances: 20}}
  parents: ["pci_0000_3b_00_0 t=16", "pci_0000_5e_00_0 t=16"]
  totals: {pci_0000_3b_00_0: {VGPU: 16}, pci_0000_5e_00_0: {VGPU: 4}}

- name: existing vGPUs count towards max_instances
  enabled: [t]
  sections: {t: {max_instances: 2}}
  parents: ["pci_0000_3b_00_0 t=0"]
  ours: ["u1 pci_0000_3b_00_0 t ready", "u2 pci_0000_3b_00_0 t ready"]
  totals: {pci_0000_3b_00_0: {VGPU: 2}}

- name: max_instances never drops an existing vGPU
  enabled: [t]
  sections: {t: {max_instances: 1}}
  parents: ["pci_0000_3b_00_0 t=0"]
  ours: ["u1 pci_0000_3b_00_0 t ready", "u2 pci_0000_3b_00_0 t s1 ready"]
  totals: {pci_0000_3b_00_0: {VGPU: 2}}

- name: vGPUs on a later card count before the first card is filled
  enabled: [t]
  sections: {t: {max_instances: 10}}
  parents: ["pci_0000_3b_00_0 t=16", "pci_0000_5e_00_0 t=13"]
  ours: ["u1 pci_0000_5e_00_0 t s1 ready", "u2 pci_0000_5e_00_0 t s2 ready", "u3 pci_0000_5e_00_0 t ready"]
  totals: {pci_0000_3b_00_0: {VGPU: 7}, pci_0000_5e_00_0: {VGPU: 3}}

- name: each type has its own max_instances
  enabled: [a, b]
  sections: {a: {max_instances: 1, device_addresses: ["0000:3b:00.0"]}, b: {max_instances: 2, device_addresses: ["0000:5e:00.0"]}}
  parents: ["pci_0000_3b_00_0 a=4 b=4", "pci_0000_5e_00_0 a=4 b=4"]
  totals: {pci_0000_3b_00_0: {VGPU: 1}, pci_0000_5e_00_0: {VGPU: 2}}

- name: the cap of a type counts no mdevs of another one
  enabled: [a, b]
  sections: {a: {max_instances: 2, device_addresses: ["0000:3b:00.0"]}, b: {device_addresses: ["0000:5e:00.0"]}}
  parents: ["pci_0000_3b_00_0 a=4", "pci_0000_5e_00_0 b=3"]
  ours: ["u1 pci_0000_5e_00_0 b s1 ready"]
  totals: {pci_0000_3b_00_0: {VGPU: 2}, pci_0000_5e_00_0: {VGPU: 4}}

- name: foreign mdevs count towards max_instances
  enabled: [t]
  sections: {t: {max_instances: 4}}
  parents: ["pci_0000_3b_00_0 t=15"]
  foreign: ["pci_0000_3b_00_0 t"]
  totals: {pci_0000_3b_00_0: {VGPU: 3}}

- name: each card reports its type alone
  enabled: [a, b]
  sections: {a: {device_addresses: ["0000:3b:00.0"]}, b: {device_addresses: ["0000:5e:00.0"]}}
  parents: ["pci_0000_3b_00_0 a=4 b=8", "pci_0000_5e_00_0 a=4 b=8"]
  totals: {pci_0000_3b_00_0: {VGPU: 4}, pci_0000_5e_00_0: {VGPU: 8}}

- name: an mdev of a type that is not allowed there is neither counted nor used
  enabled: [a]
  parents: ["pci_0000_3b_00_0 a=3 b=0"]
  ours: ["u1 pci_0000_3b_00_0 b ready"]
  totals: {pci_0000_3b_00_0: {VGPU: 3}}

- name: the class of each type
  enabled: [a, b]
  sections: {a: {device_addresses: ["0000:3b:00.0"]}, b: {device_addresses: ["0000:5e:00.0"], mdev_class: CUSTOM_BIG}}
  parents: ["pci_0000_3b_00_0 a=4 b=8", "pci_0000_5e_00_0 a=4 b=8"]
  totals: {pci_0000_3b_00_0: {VGPU: 4}, pci_0000_5e_00_0: {CUSTOM_BIG: 8}}

- name: a card that does not offer its type has no provider
  enabled: [a]
  parents: ["pci_0000_3b_00_0 b=8"]
  totals: {}

- name: a type does not match by prefix
  enabled: [nvidia-55]
  parents: ["pci_0000_3b_00_0 nvidia-558=8", "pci_0000_5e_00_0 nvidia-55=2 nvidia-558=8"]
  totals: {pci_0000_5e_00_0: {VGPU: 2}}

- name: a card with 16 VFs is limited to its type's maximum of 4
  enabled: [t]
  vf_card: {name: pci_0000_65_00_0, vfs: 16, offer: "t=1/4"}
  totals: {pci_0000_65_00_0: {VGPU: 4}}

- name: the provider stays when the type is used up
  enabled: [t]
  vf_card: {name: pci_0000_65_00_0, vfs: 16, offer: "t=0/4"}
  ours: ["u1 pci_0000_65_00_1@pci_0000_65_00_0 t s1 ready", "u2 pci_0000_65_00_2@pci_0000_65_00_0 t s2 ready",
         "u3 pci_0000_65_00_3@pci_0000_65_00_0 t s3 ready", "u4 pci_0000_65_00_4@pci_0000_65_00_0 t s4 ready"]
  totals: {pci_0000_65_00_0: {VGPU: 4}}
  free: {pci_0000_65_00_0: {t: 0}}

- name: without a described maximum the total drops when the card is full
  enabled: [t]
  vf_card: {name: pci_0000_65_00_0, vfs: 16, offer: "t=0"}
  ours: ["u1 pci_0000_65_00_1@pci_0000_65_00_0 t s1 ready"]
  totals: {pci_0000_65_00_0: {VGPU: 1}}

- name: the VFs are the limit where the type would allow more
  enabled: [t]
  vf_card: {name: pci_0000_65_00_0, vfs: 4, offer: "t=1/32"}
  totals: {pci_0000_65_00_0: {VGPU: 4}}

- name: max_instances is the limit where the description says none
  enabled: [t]
  sections: {t: {max_instances: 4}}
  vf_card: {name: pci_0000_65_00_0, vfs: 16, offer: "t=1"}
  totals: {pci_0000_65_00_0: {VGPU: 4}}

- name: foreign mdevs reduce the card's capacity
  enabled: [t]
  vf_card: {name: pci_0000_65_00_0, vfs: 16, offer: "t=1/4"}
  foreign: ["pci_0000_65_00_7 t"]
  totals: {pci_0000_65_00_0: {VGPU: 3}}

- name: a card with 4 VFs
  enabled: [nvidia-712]
  vf_card: {name: pci_0000_65_00_0, vfs: 4, offer: "nvidia-712=1"}
  totals: {pci_0000_65_00_0: {VGPU: 4}}

- name: VFs of two types on one card are two classes of one provider
  enabled: [a, b]
  sections: {a: {device_addresses: ["0000:65:00.1"]}, b: {device_addresses: ["0000:65:00.2", "0000:65:00.3"], mdev_class: CUSTOM_B}}
  vf_card: {name: pci_0000_65_00_0, vfs: 4, offer: "a=1 b=1"}
  totals: {pci_0000_65_00_0: {VGPU: 1, CUSTOM_B: 2}}

- name: a foreign mdev is never offered
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=14"]
  ours: ["u1 pci_0000_3b_00_0 t ready"]
  foreign: ["pci_0000_3b_00_0 t"]
  totals: {pci_0000_3b_00_0: {VGPU: 15}}

- name: a disabled type stays with its server and is not offered
  enabled: [b]
  parents: ["pci_0000_3b_00_0 t=3 b=0"]
  ours: ["u1 pci_0000_3b_00_0 t s1 ready", "u2 pci_0000_3b_00_0 t ready"]
  totals: {pci_0000_3b_00_0: {VGPU: 1}}
  free: {pci_0000_3b_00_0: {b: 0}}

- name: a type that is enabled again is offered
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=3"]
  ours: ["u1 pci_0000_3b_00_0 t s1 ready", "u2 pci_0000_3b_00_0 t ready"]
  totals: {pci_0000_3b_00_0: {VGPU: 5}}

- name: VFs with a vendor type
  enabled: [nvidia-558]
  vf_card: {name: pci_0000_65_00_0, vfs: 8, offer: "vfio nvidia-558=1"}
  totals: {pci_0000_65_00_0: {VGPU: 8}}

- name: a full card lists no type that can be created
  enabled: [nvidia-558]
  parents: ["pci_0000_65_00_1@pci_0000_65_00_0 vfio nvidia-558=0", "pci_0000_65_00_2@pci_0000_65_00_0 vfio"]
  ours: ["u1 pci_0000_65_00_1@pci_0000_65_00_0 nvidia-558 s1 ready vfio"]
  totals: {pci_0000_65_00_0: {VGPU: 1}}

- name: a VF with a foreign vendor type
  enabled: [nvidia-558]
  parents: ["pci_0000_65_00_1@pci_0000_65_00_0 vfio nvidia-558=0/4", "pci_0000_65_00_2@pci_0000_65_00_0 vfio nvidia-558=1/4"]
  foreign: ["pci_0000_65_00_1 nvidia-558"]
  totals: {pci_0000_65_00_0: {VGPU: 1}}

- name: a recorded vGPU takes capacity before it is created
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=4"]
  ours: ["u1 pci_0000_3b_00_0 t s1 reserved absent"]
  totals: {pci_0000_3b_00_0: {VGPU: 4}}
  free: {pci_0000_3b_00_0: {t: 3}}

- name: an inactive mdev takes no capacity
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=4"]
  ours: ["u1 pci_0000_3b_00_0 t ready inactive"]
  totals: {pci_0000_3b_00_0: {VGPU: 4}}
  free: {pci_0000_3b_00_0: {t: 4}}

- name: inactive foreign mdevs are not counted
  enabled: [t]
  sections: {t: {max_instances: 4}}
  parents: ["pci_0000_3b_00_0 t=4/4"]
  foreign: ["pci_0000_3b_00_0 t inactive"]
  totals: {pci_0000_3b_00_0: {VGPU: 4}}

- name: a vGPU that is being removed is not free and takes capacity
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=1/2"]
  ours: ["u1 pci_0000_3b_00_0 t removing"]
  totals: {pci_0000_3b_00_0: {VGPU: 1}}
  free: {pci_0000_3b_00_0: {t: 1}}

- name: a vGPU in a foreign guest is not free and takes capacity
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=1/2"]
  ours: ["u1 pci_0000_3b_00_0 t held"]
  totals: {pci_0000_3b_00_0: {VGPU: 1}}
  free: {pci_0000_3b_00_0: {t: 1}}

- name: a free mdev on a missing VF is not counted
  enabled: [t]
  parents: ["pci_0000_65_00_1@pci_0000_65_00_0 t=1"]
  ours: ["u1 pci_0000_65_00_2@pci_0000_65_00_0 t ready absent"]
  totals: {pci_0000_65_00_0: {VGPU: 1}}
  free: {pci_0000_65_00_0: {t: 1}}

- name: assigned vGPUs keep their class after it changes
  enabled: [t]
  sections: {t: {mdev_class: CUSTOM_T}}
  parents: ["pci_0000_3b_00_0 t=3"]
  ours: ["u1 pci_0000_3b_00_0 t s1 ready class=VGPU"]
  totals: {pci_0000_3b_00_0: {CUSTOM_T: 3, VGPU: 1}}

- name: a missing card keeps the inventory of its servers
  enabled: [t]
  parents: []
  ours: ["u1 pci_0000_3b_00_0 t s1 ready absent", "u2 pci_0000_3b_00_0 t ready absent"]
  totals: {pci_0000_3b_00_0: {VGPU: 1}}

- name: a function in device_spec carries no vGPU
  enabled: [t]
  parents: ["pci_0000_3b_00_0 t=4", "pci_0000_5e_00_0 t=4"]
  given_elsewhere: ["0000:3b:00.0"]
  totals: {pci_0000_5e_00_0: {VGPU: 4}}

- name: a VF in device_spec carries no vGPU, but its siblings do
  enabled: [t]
  vf_card: {name: pci_0000_65_00_0, vfs: 4, offer: "t=1"}
  given_elsewhere: ["0000:65:00.2"]
  totals: {pci_0000_65_00_0: {VGPU: 3}}

- name: the VFs of a card in device_spec carry no vGPUs
  enabled: [t]
  vf_card: {name: pci_0000_65_00_0, vfs: 4, offer: "t=1"}
  given_elsewhere: ["0000:65:00.0"]
  totals: {}

- name: a virtual parent
  enabled: [mtty-2]
  parents: ["mtty_mtty mtty-1=24 mtty-2=12"]
  totals: {mtty_mtty: {VGPU: 12}}
