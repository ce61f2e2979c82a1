# [devices]enabled_mdev_types and the [mdev_TYPE] sections. `sections`: their options by type. `virtual`: virtual parents that the host has; `vfs`: PF by VF.
# `types`: class by type, in order; `default`; `addresses`: type by address; `warnings` and `expected_text`: words, in order.
# `carries`: for each function the type it carries (null: none).

- name: without enabled types there are no vGPUs
  enabled: []
  types: {}
  default: null
  carries: {"0000:3b:00.0": null}

- name: a type without a section applies to all cards
  enabled: [nvidia-712]
  types: {nvidia-712: VGPU}
  default: nvidia-712
  carries: {"0000:3b:00.0": nvidia-712, "0000:5e:00.0": nvidia-712, mtty_mtty: nvidia-712}

- name: a second type without addresses is left out with a warning
  enabled: [a, b]
  types: {a: VGPU}
  default: a
  warnings: ["type b", "[mdev_b]device_addresses", "a is already the default type"]
  carries: {"0000:3b:00.0": a}

- name: every type without addresses but the first is left out
  enabled: [a, b, c]
  types: {a: VGPU}
  default: a
  warnings: ["type b", "type c"]

- name: two types with addresses leave other cards unused
  enabled: [a, b]
  sections: {a: {device_addresses: ["0000:3b:00.0"]}, b: {device_addresses: ["0000:5e:00.0"]}}
  types: {a: VGPU, b: VGPU}
  default: null
  carries: {"0000:3b:00.0": a, "0000:5e:00.0": b, "0000:86:00.0": null}

- name: a type with addresses beside the default one
  enabled: [a, b]
  sections: {b: {device_addresses: ["0000:5e:00.0"]}}
  types: {a: VGPU, b: VGPU}
  default: a
  carries: {"0000:3b:00.0": a, "0000:5e:00.0": b}

- name: the default may come last
  enabled: [b, a]
  sections: {b: {device_addresses: ["0000:5e:00.0"]}}
  types: {b: VGPU, a: VGPU}
  default: a
  carries: {"0000:3b:00.0": a, "0000:5e:00.0": b}

- name: a type that is enabled twice counts once
  enabled: [a, a]
  types: {a: VGPU}
  default: a

- name: the class of the default type is that of its cards
  enabled: [a]
  sections: {a: {mdev_class: CUSTOM_SMALL}}
  types: {a: CUSTOM_SMALL}
  default: a

- name: two types of one card need classes of their own
  enabled: [a, b]
  sections: {a: {device_addresses: ["0000:65:00.4"]}, b: {device_addresses: ["0000:65:00.5"], mdev_class: CUSTOM_B}}
  vfs: {"0000:65:00.4": "0000:65:00.0", "0000:65:00.5": "0000:65:00.0"}
  types: {a: VGPU, b: CUSTOM_B}
  default: null
  carries: {"0000:65:00.4": a, "0000:65:00.5": b}

- name: two types of one class on one card are refused
  enabled: [a, b]
  sections: {a: {device_addresses: ["0000:65:00.4"]}, b: {device_addresses: ["0000:65:00.5"]}}
  vfs: {"0000:65:00.4": "0000:65:00.0", "0000:65:00.5": "0000:65:00.0"}
  expected_text: ["0000:65:00.0", "types a and b", "VGPU", mdev_class]

- name: two types of one class on two cards are fine
  enabled: [a, b]
  sections: {a: {device_addresses: ["0000:65:00.4"]}, b: {device_addresses: ["0000:66:00.4"]}}
  vfs: {"0000:65:00.4": "0000:65:00.0", "0000:66:00.4": "0000:66:00.0"}
  types: {a: VGPU, b: VGPU}
  default: null

- name: the card's address stands for all its VFs
  enabled: [a]
  sections: {a: {device_addresses: ["0000:65:00.0"]}}
  vfs: {"0000:65:00.4": "0000:65:00.0", "0000:65:00.5": "0000:65:00.0"}
  types: {a: VGPU}
  default: null
  carries: {"0000:65:00.4": a, "0000:65:00.5": a}

- name: a VF's own address comes before its card's
  enabled: [a, b]
  sections: {a: {device_addresses: ["0000:65:00.0"]}, b: {device_addresses: ["0000:65:00.5"], mdev_class: CUSTOM_B}}
  vfs: {"0000:65:00.4": "0000:65:00.0", "0000:65:00.5": "0000:65:00.0"}
  types: {a: VGPU, b: CUSTOM_B}
  default: null
  carries: {"0000:65:00.4": a, "0000:65:00.5": b}

- name: the default type does not apply to a card with a listed VF
  enabled: [a, b]
  sections: {b: {device_addresses: ["0000:65:00.5"]}}
  vfs: {"0000:65:00.4": "0000:65:00.0", "0000:65:00.5": "0000:65:00.0"}
  types: {a: VGPU, b: VGPU}
  default: a
  carries: {"0000:65:00.4": null, "0000:65:00.5": b, "0000:3b:00.0": a}

- name: upper case is the same address
  enabled: [a]
  sections: {a: {device_addresses: ["0000:3B:00.0"]}}
  types: {a: VGPU}
  default: null
  addresses: {"0000:3b:00.0": a}
  carries: {"0000:3b:00.0": a}

- name: a virtual parent that exists
  enabled: [mtty-1]
  sections: {mtty-1: {device_addresses: [mtty_mtty]}}
  virtual: [mtty_mtty]
  types: {mtty-1: VGPU}
  default: null
  carries: {mtty_mtty: mtty-1, "0000:3b:00.0": null}

- name: a virtual parent that does not exist
  enabled: [mtty-1]
  sections: {mtty-1: {device_addresses: [mtty_mtty]}}
  expected_text: [mtty-1, "incorrect address 'mtty_mtty'", "0000:3b:00.0"]

- name: two types list one address
  enabled: [a, b]
  sections: {a: {device_addresses: ["0000:3b:00.0"]}, b: {device_addresses: ["0000:3b:00.0"]}}
  expected_text: ["0000:3b:00.0 is listed twice", "[mdev_a]", "[mdev_b]"]

- name: two types list one address in another case
  enabled: [a, b]
  sections: {a: {device_addresses: ["0000:3b:00.0"]}, b: {device_addresses: ["0000:3B:00.0"]}}
  expected_text: ["0000:3b:00.0 is listed twice"]

- name: one type lists an address twice
  enabled: [a]
  sections: {a: {device_addresses: ["0000:3b:00.0", "0000:3b:00.0"]}}
  expected_text: ["0000:3b:00.0 is listed twice"]

- name: no address at all
  enabled: [a]
  sections: {a: {device_addresses: ["foo:bar"]}}
  expected_text: ["[mdev_a]device_addresses", "incorrect address 'foo:bar'"]

- name: an address without its domain
  enabled: [a]
  sections: {a: {device_addresses: ["3b:00.0"]}}
  expected_text: ["incorrect address '3b:00.0'"]

- name: a section of a type that is not enabled has no effect
  enabled: [a]
  sections: {b: {device_addresses: ["foo:bar"]}}
  types: {a: VGPU}
  default: a
  warnings: ["[mdev_b] has no effect"]

- name: ramfb without a display
  enabled: [a]
  sections: {a: {ramfb: true}}
  expected_text: ["[mdev_a]ramfb", "display"]
