# [pci]alias values that are refused (`placement`: with [filter_scheduler]pci_in_placement). In `expected_text`, $ is the end.
- {name: not JSON, values: ["{name"], expected_text: ["'{name'", not JSON]}
- {name: lone surrogate, values: ['{"name": "\ud800", "vendor_id": "10de", "product_id": "1eb8"}'], expected_text: [not JSON, surrogates not allowed]}
- {name: list, values: ['[{"name": "n"}]'], expected_text: [expected an object]}
- {name: number, values: ["5"], expected_text: [expected an object, "'5'"]}
- {name: no name, values: ['{"vendor_id": "10de", "product_id": "1eb8"}'], expected_text: [name is missing]}
- {name: name empty, values: ['{"name": "", "vendor_id": "10de", "product_id": "1eb8"}'], expected_text: [name, text of 1 to 256 characters$]}
- {name: name number, values: ['{"name": 5, "vendor_id": "10de", "product_id": "1eb8"}'], expected_text: ["name 5", 1 to 256]}
- {name: vdpa, values: ['{"name": "n", "device_type": "vdpa"}'], expected_text: [device_type, vdpa, "type-PCI, type-PF, type-VF"]}
- {name: three digits, values: ['{"name": "n", "vendor_id": "10d"}'], expected_text: [vendor_id, 10d, four hexadecimal digits$]}
- {name: five characters, values: ['{"name": "n", "vendor_id": "10dex"}'], expected_text: [vendor_id, 10dex]}
- {name: line end, values: ['{"name": "n", "vendor_id": "10de\n"}'], expected_text: [vendor_id]}
- {name: product not hex, values: ['{"name": "n", "product_id": "1ebx"}'], expected_text: [product_id, 1ebx]}
- {name: product number, values: ['{"name": "n", "product_id": 1000}'], expected_text: [product_id, "1000"]}
- {name: policy, values: ['{"name": "n", "numa_policy": "strict"}'], expected_text: [numa_policy, strict, "required, legacy, preferred, socket"]}
- {name: boolean, values: ['{"name": "n", "live_migratable": true}'], expected_text: [live_migratable, "true"]}
- {name: boolean word, values: ['{"name": "n", "live_migratable": "perhaps"}'], expected_text: [live_migratable, perhaps]}
- {name: capability, values: ['{"name": "n", "capability_type": "usb"}'], expected_text: [capability_type, usb, one of pci$]}
- {name: class number, values: ['{"name": "n", "resource_class": 5}'], expected_text: [resource_class, expected text$]}
- {name: traits list, values: ['{"name": "n", "traits": ["a"]}'], expected_text: [traits, expected text$]}
- {name: unknown field, values: ['{"name": "n", "foo": "x"}'], expected_text: [unknown field foo, "Known fields are name, vendor_id"]}
- {name: another name for the product id, values: ['{"name": "n", "device_id": "20b5"}'], expected_text: [unknown field device_id, "Did you mean product_id?"]}
- {name: misspelt field, values: ['{"name": "n", "vendorid": "10de"}'], expected_text: [unknown field vendorid, "Did you mean vendor_id?"]}
- name: policies differ
  values: ['{"name": "n", "vendor_id": "10de", "product_id": "1eb8"}', '{"name": " n ", "vendor_id": "10de", "product_id": "1eb9", "numa_policy": "required"}']
  expected_text: [alias n, policy mismatch, legacy and required]
- name: policies are compared before types
  values: ['{"name": "n", "vendor_id": "10de", "product_id": "1eb8", "device_type": "type-PF"}', '{"name": "n", "vendor_id": "10de", "product_id": "1eb9", "numa_policy": "required"}']
  expected_text: [policy mismatch]
- name: types differ
  values: ['{"name": "n", "vendor_id": "10de", "product_id": "1eb8", "device_type": "type-VF"}', '{"name": "n", "vendor_id": "10de", "product_id": "1eb9", "device_type": "type-PF"}']
  expected_text: [alias n, device type mismatch, type-VF and type-PF]
- name: one type missing
  values: ['{"name": "n", "vendor_id": "10de", "product_id": "1eb8", "device_type": "type-VF"}', '{"name": "n", "vendor_id": "10de", "product_id": "1eb9"}']
  expected_text: [device type mismatch, type-VF and none]
- name: no product
  values: ['{"name": "zz", "vendor_id": "10de"}', '{"name": "good", "vendor_id": "10de", "product_id": "1eb8"}', '{"name": "aa", "product_id": "10de"}']
  expected_text: ["aa,zz: needs vendor_id and product_id"]
- name: class instead of ids without placement
  values: ['{"name": "n", "resource_class": "GPU"}']
  expected_text: ["n: needs vendor_id and product_id"]
- name: second line without ids
  values: ['{"name": "n", "vendor_id": "10de", "product_id": "1eb8"}', '{"name": "n", "vendor_id": "10de"}']
  expected_text: ["n: needs"]
- name: traits alone
  placement: true
  values: ['{"name": "n", "traits": "fast"}']
  expected_text: ["n: needs vendor_id and product_id, or resource_class"]
- name: one id with placement
  placement: true
  values: ['{"name": "n", "vendor_id": "10de"}']
  expected_text: ["n: needs"]
- name: alternatives with placement, before ids
  placement: true
  values: ['{"name": "z"}', '{"name": "z"}', '{"name": "a"}', '{"name": "a"}', '{"name": "one"}']
  expected_text: ["z,a: several lines", resource_class, device_spec]
