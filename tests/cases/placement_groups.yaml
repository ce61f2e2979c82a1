# A flavor's extra specs: the groups (requester id, resources, required and forbidden traits, and perhaps required and forbidden aggregates), or the words of the refusal.
- name: none
  specs: {"hw:numa_nodes": "1"}
  groups: []
- name: unsuffixed
  specs: {"resources:VGPU": "2"}
  groups: [["", {VGPU: 2}, [], []]]
- name: traits of the unsuffixed group
  specs: {"resources:VGPU": "1", "trait:CUSTOM_FAST": required, "trait:CUSTOM_OLD": forbidden}
  groups: [["", {VGPU: 1}, [CUSTOM_FAST], [CUSTOM_OLD]]]
- name: traits of the host alone
  specs: {"trait:HW_CPU_X86_AVX2": required}
  groups: [["", {}, [HW_CPU_X86_AVX2], []]]
- name: numbered
  specs: {"resources2:CUSTOM_B": "1", "resources1:CUSTOM_A": "1", "trait1:CUSTOM_T": required, group_policy: none}
  groups: [["1", {CUSTOM_A: 1}, [CUSTOM_T], []], ["2", {CUSTOM_B: 1}, [], []]]
- name: named suffixes, as Placement takes them since 1.33
  specs: {"resources_fast-GPU:VGPU": "1"}
  groups: [["_fast-GPU", {VGPU: 1}, [], []]]
- name: several classes in one group
  specs: {"resources1:VGPU": "1", "resources1:CUSTOM_MEM": "8"}
  groups: [["1", {VGPU: 1, CUSTOM_MEM: 8}, [], []]]
- name: aggregates of the host and of a provider
  specs: {"member_of:11111111-2222-3333-4444-555555555555": required, "resources1:VGPU": "1", "member_of1:66666666-7777-8888-9999-000000000000": forbidden}
  groups:
    - ["", {}, [], [], [11111111-2222-3333-4444-555555555555], []]
    - ["1", {VGPU: 1}, [], [], [], [66666666-7777-8888-9999-000000000000]]
- name: an aggregate by its name
  specs: {"member_of:rack7": required}
  expected_text: "member_of:rack7: 'rack7' is not an aggregate: write its UUID"
- name: aggregate with another word
  specs: {"member_of:11111111-2222-3333-4444-555555555555": "yes"}
  expected_text: "member_of:11111111-2222-3333-4444-555555555555: write required or forbidden"
- name: aggregates of a group without resources
  specs: {"member_of_t:11111111-2222-3333-4444-555555555555": required}
  expected_text: "there is no resources_t: key for this group: add one, or write member_of: without a suffix"
- name: resources, a trait and an aggregate of one group
  specs: {"resources:VGPU": "1", "member_of:11111111-2222-3333-4444-555555555555": forbidden, "trait:CUSTOM_A": required}
  groups: [["", {VGPU: 1}, [CUSTOM_A], [], [], [11111111-2222-3333-4444-555555555555]]]
- name: sizes are the flavor's own
  specs: {"resources:VCPU": "2", "resources:MEMORY_MB": "512", "resources:DISK_GB": "0"}
  groups: []
- name: an amount of zero
  specs: {"resources:VGPU": "0"}
  groups: []
- name: amount is a word
  specs: {"resources:VGPU": "one"}
  expected_text: "Invalid value 'one' for extra spec resources:VGPU: write a whole number"
- name: negative amount
  specs: {"resources1:VGPU": "-1"}
  expected_text: "Invalid value '-1' for extra spec resources1:VGPU"
- name: fraction
  specs: {"resources:VGPU": "1.5"}
  expected_text: "Invalid value '1.5' for extra spec resources:VGPU"
- name: too much
  specs: {"resources:VGPU": "2147483648"}
  expected_text: "Invalid value '2147483648' for extra spec resources:VGPU"
- name: other digits
  specs: {"resources:VGPU": "²"}
  expected_text: "Invalid value '²' for extra spec resources:VGPU"
- name: the longest suffix
  specs: {"resourcesAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA:VGPU": "1"}
  groups:
    - [AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA, {VGPU: 1}, [], []]
- name: a suffix too long
  specs: {"resourcesAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA:VGPU": "1"}
  expected_text: "Extra spec resourcesAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA:VGPU: the suffix of resources has 65 characters: write at most 64"
- name: a trait's suffix too long
  specs: {"traitAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA:CUSTOM_A": required}
  expected_text: "the suffix of trait has 65 characters"
- name: unknown class
  specs: {"resources:GPU": "1"}
  expected_text: "resources:GPU: 'GPU' is not a resource class"
- name: class that Placement refuses
  specs: {"resources:CUSTOM_a": "1"}
  expected_text: "'CUSTOM_a' is not a resource class"
- name: unknown trait
  specs: {"trait:FAST": required}
  expected_text: "trait:FAST: 'FAST' is not a trait"
- name: trait with another word
  specs: {"resources1:VGPU": "1", "trait1:CUSTOM_A": "yes"}
  expected_text: "Invalid value 'yes' for extra spec trait1:CUSTOM_A: write required or forbidden"
- name: traits of a group without resources
  specs: {"trait7:CUSTOM_A": required}
  expected_text: "trait7:CUSTOM_A: there is no resources7: key"
- name: a size on its own provider
  specs: {"resources1:VCPU": "2"}
  expected_text: "resources1:VCPU=2: VCPU is counted by the flavor's own"
- name: unknown policy
  specs: {"resources1:VGPU": "1", group_policy: apart}
  expected_text: "Invalid value 'apart' for extra spec group_policy: write none or isolate"
