# Devices: the PF pf, its VFs v1 and v2, and the plain function nic.
# `start` has the initial statuses, by default available. STATUS:x means that server x owns the device.
# Each step is an action, with its error if it is refused. `then` are the statuses afterwards.
- name: a PF and its VFs are claimed, allocated and freed
  steps:
    - {do: claim v1 A, then: {pf: unclaimable, v1: "claimed:A", v2: available}}
    - {do: allocate v1 A, then: {pf: unavailable, v1: "allocated:A", v2: available}}
    - {do: claim v2 B, then: {pf: unavailable, v1: "allocated:A", v2: "claimed:B"}}
    - {do: free v1, then: {pf: unavailable, v1: available, v2: "claimed:B"}}
    - {do: free v2 B, then: {pf: available, v1: available, v2: available}}
    - {do: claim pf A, then: {pf: "claimed:A", v1: unclaimable, v2: unclaimable}}
    - {do: claim v1 A, error: PciDeviceInvalidStatus, expected_text: [v1, unclaimable, "[available]"]}
    - {do: allocate pf A, then: {pf: "allocated:A", v1: unavailable, v2: unavailable}}
    - {do: free pf A, then: {pf: available, v1: available, v2: available}}
- name: a vDPA device is like a VF
  types: {v1: vdpa}
  steps:
    - {do: claim v1 A, then: {pf: unclaimable}}
    - {do: claim pf B, error: PciDeviceInvalidStatus, expected_text: [pf, unclaimable]}
    - {do: free v1 A, then: {pf: available}}
    - {do: claim pf B, then: {v1: unclaimable}}
- name: a plain function has no relatives
  steps:
    - {do: claim nic A, then: {nic: "claimed:A", pf: available, v1: available}}
    - {do: claim nic A, error: PciDeviceInvalidStatus, expected_text: [nic, claimed]}
    - {do: allocate nic A, then: {nic: "allocated:A"}}
    - {do: allocate nic A, error: PciDeviceInvalidStatus, expected_text: ["[available, claimed]"]}
    - {do: free nic A, then: {nic: available}}
    - {do: free nic A, error: PciDeviceInvalidStatus, expected_text: [available instead of, "[allocated, claimed]"]}
- name: allocated without a claim
  steps:
    - {do: allocate pf A, then: {pf: "allocated:A", v1: unavailable}}
    - {do: free pf, then: {pf: available, v1: available}}
    - {do: allocate v1 A, then: {pf: unavailable, v1: "allocated:A", v2: available}}
- name: claimed by another server
  start: {nic: "claimed:A"}
  steps:
    - {do: allocate nic B, error: PciDeviceInvalidOwner, expected_text: [nic, owned by A, B]}
    - {do: free nic B, error: PciDeviceInvalidOwner, expected_text: [owned by A]}
- name: allocated to another server
  start: {nic: "allocated:A"}
  steps:
    - {do: free nic B, error: PciDeviceInvalidOwner, expected_text: [owned by A]}
    - {do: free nic, then: {nic: available}}
- name: an owner is given for a free device
  steps:
    - {do: free nic A, error: PciDeviceInvalidStatus, expected_text: [available]}
- name: PF with an owned VF
  start: {v1: "claimed:A", pf: available}
  steps:
    - {do: claim pf B, error: PciDeviceVFInvalidStatus, expected_text: [pf]}
    - {do: allocate pf B, error: PciDeviceVFInvalidStatus, expected_text: [pf]}
- name: PF with a VF left blocked
  start: {v1: unavailable, v2: unclaimable}
  steps:
    - {do: claim pf B, then: {v1: unclaimable, v2: unclaimable}}
    - {do: allocate pf B, then: {v1: unavailable, v2: unavailable}}
    - {do: free pf B, then: {v1: available, v2: available}}
- name: PF with a VF left unavailable is not allocated at once
  start: {v1: unavailable}
  steps:
    - {do: allocate pf B, error: PciDeviceVFInvalidStatus, expected_text: [pf]}
- name: VF left available by its owned PF
  start: {pf: "claimed:A"}
  steps:
    - {do: claim v1 B, error: PciDevicePFInvalidStatus, expected_text: [pf, v1, claimed, "[available, unavailable, unclaimable]"]}
    - {do: allocate v1 B, error: PciDevicePFInvalidStatus, expected_text: [pf]}
- name: VF left available by its allocated PF
  start: {pf: "allocated:A"}
  steps:
    - {do: claim v1 B, error: PciDevicePFInvalidStatus, expected_text: [pf, allocated]}
- name: a second VF of a blocked PF
  start: {pf: unavailable, v1: "allocated:A"}
  steps:
    - {do: claim v2 B, then: {pf: unavailable, v2: "claimed:B"}}
    - {do: allocate v2 B, then: {pf: unavailable, v2: "allocated:B"}}
    - {do: free v1 A, then: {pf: unavailable, v1: available}}
- name: a VF allocated when its PF was left unclaimable
  start: {pf: unclaimable, v1: "claimed:A", v2: "claimed:B"}
  steps:
    - {do: allocate v1 A, then: {pf: unavailable}}
    - {do: free v1 A, then: {pf: unavailable, v1: available}}
- name: freeing never takes from an owner
  start: {pf: "allocated:A", v1: "allocated:B"}
  steps:
    - {do: free v1 B, then: {pf: "allocated:A", v1: available}}
- name: freeing a PF never takes from an owner
  start: {pf: "allocated:A", v1: "claimed:B"}
  steps:
    - {do: free pf A, then: {pf: available, v1: "claimed:B", v2: available}}
- name: removed relatives don't count
  start: {v1: removed, v2: "claimed:A", pf: unclaimable}
  steps:
    - {do: free v2 A, then: {pf: available, v1: removed}}
    - {do: claim pf A, then: {v1: removed, v2: unclaimable}}
- name: a removed PF doesn't block
  start: {pf: removed}
  steps:
    - {do: claim v1 A, then: {pf: removed, v1: "claimed:A"}}
    - {do: free v1 A, then: {pf: removed, v1: available}}
- name: a deleted PF doesn't block
  start: {pf: deleted}
  steps:
    - {do: claim v1 A, then: {pf: deleted, v1: "claimed:A"}}
- name: remove
  start: {v1: unclaimable, v2: unavailable}
  steps:
    - {do: remove nic, then: {nic: removed}}
    - {do: remove v1, then: {v1: removed, pf: available}}
    - {do: remove v2, then: {v2: removed, pf: available}}
    - {do: remove v2, error: PciDeviceInvalidStatus, expected_text: [removed, "[available, unavailable, unclaimable]"]}
    - {do: allocate v2 A, error: PciDeviceInvalidStatus, expected_text: [removed]}
- name: owned devices aren't removed
  start: {nic: "claimed:A", v1: "allocated:A", v2: "unavailable:A"}
  steps:
    - {do: remove nic, error: PciDeviceInvalidStatus, expected_text: [claimed]}
    - {do: remove v1, error: PciDeviceInvalidStatus, expected_text: [allocated]}
    - {do: remove v2, error: PciDeviceInvalidOwner, expected_text: [owned by A instead of nobody]}
- name: unknown address
  steps:
    - {do: claim gone A, error: PciDeviceNotFound, expected_text: ["7:gone"]}
    - {do: allocate gone A, error: PciDeviceNotFound, expected_text: [gone]}
    - {do: free gone A, error: PciDeviceNotFound, expected_text: [gone]}
    - {do: remove gone, error: PciDeviceNotFound, expected_text: [gone]}
