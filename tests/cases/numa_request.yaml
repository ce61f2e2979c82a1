# A flavor and an image, and the resulting guest NUMA nodes (cells) or error.
# cells: [shared CPUs, dedicated CPUs, MiB] per cell. error: class, and message.

- name: nothing asked, no topology
  vcpus: 4
  memory_mb: 4096
  topology: null

- name: shared alone is no topology
  vcpus: 4
  memory_mb: 4096
  flavor: {"hw:cpu_policy": shared}
  topology: null

- name: other keys are ignored
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodesx": "x", "hw_rng:allowed": "True", "hw:cpu_sockets": "2"}
  topology: null

- name: two nodes, divided evenly
  vcpus: 4
  memory_mb: 4096
  flavor: {"hw:numa_nodes": "2"}
  topology: {cells: [["0-1", "", 2048], ["2-3", "", 2048]]}

- name: the image may ask where the flavor doesn't
  vcpus: 4
  memory_mb: 4096
  image: {hw_numa_nodes: "2"}
  topology: {cells: [["0-1", "", 2048], ["2-3", "", 2048]]}

- name: the image may say the same
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "1"}
  image: {hw_numa_nodes: "1"}
  topology: {cells: [["0-1", "", 512]]}

- name: the image may not contradict the node count
  vcpus: 4
  memory_mb: 4096
  flavor: {"hw:numa_nodes": "2"}
  image: {hw_numa_nodes: "4"}
  error: [ImageNumaForbidden, "Image property hw_numa_nodes='4' may not override the flavor's hw:numa_nodes='2'. Remove the property from the image, or use a flavor with the same value"]

- name: CPUs and memory by node
  vcpus: 4
  memory_mb: 4096
  flavor: {"hw:numa_nodes": "2", "hw:numa_cpus.0": "0,^1,2-3", "hw:numa_cpus.1": "1", "hw:numa_mem.0": "3072", "hw:numa_mem.1": "1024"}
  topology: {cells: [["0,2-3", "", 3072], ["1", "", 1024]]}

- name: CPUs by node from the image
  vcpus: 2
  memory_mb: 1024
  flavor: {"hw:numa_nodes": "2"}
  image: {hw_numa_cpus.0: "1", hw_numa_cpus.1: "0", hw_numa_mem.0: "512", hw_numa_mem.1: "512"}
  topology: {cells: [["1", "", 512], ["0", "", 512]]}

- name: dedicated CPUs make a topology of one cell
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated}
  topology: {cells: [["", "0-1", 512]], cpu_policy: dedicated}

- name: dedicated from the image
  vcpus: 2
  memory_mb: 512
  image: {hw_cpu_policy: dedicated, hw_cpu_thread_policy: isolate}
  topology: {cells: [["", "0-1", 512]], cpu_policy: dedicated, thread_policy: isolate}

- name: the flavor's dedicated is stronger than the image's shared
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated}
  image: {hw_cpu_policy: shared}
  topology: {cells: [["", "0", 512]], cpu_policy: dedicated}

- name: an image may not pin where the flavor shares
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:cpu_policy": shared}
  image: {hw_cpu_policy: dedicated}
  error: [ImageNumaForbidden, "Image property hw_cpu_policy='dedicated' may not override the flavor's hw:cpu_policy='shared'. Use a flavor that doesn't fix the CPU policy, or one that pins"]

- name: an image may not pin all CPUs of a mixed flavor
  vcpus: 4
  memory_mb: 512
  flavor: {"hw:cpu_policy": mixed, "hw:cpu_dedicated_mask": "0"}
  image: {hw_cpu_policy: dedicated}
  error: [ImageNumaForbidden, "Image property hw_cpu_policy='dedicated' may not override the flavor's hw:cpu_policy='mixed'. Use a flavor with hw:cpu_policy=dedicated"]

- name: mixed
  vcpus: 4
  memory_mb: 512
  flavor: {"hw:cpu_policy": mixed, "hw:cpu_dedicated_mask": "2-3", "hw:numa_nodes": "2"}
  topology: {cells: [["0-1", "", 256], ["", "2-3", 256]], cpu_policy: mixed}

- name: a mask of exclusions means all others
  vcpus: 4
  memory_mb: 512
  flavor: {"hw:cpu_policy": mixed, "hw:cpu_dedicated_mask": "^0-1"}
  topology: {cells: [["0-1", "2-3", 512]], cpu_policy: mixed}

- name: mixed without a mask
  vcpus: 4
  memory_mb: 512
  flavor: {"hw:cpu_policy": mixed}
  error: [InvalidNumaRequest, "Invalid hw:cpu_policy='mixed': say which guest CPUs are dedicated with hw:cpu_dedicated_mask, for example 2-3"]

- name: mixed from the image can have no mask
  vcpus: 4
  memory_mb: 512
  image: {hw_cpu_policy: mixed}
  error: [InvalidNumaRequest, "Invalid hw_cpu_policy='mixed': mixed needs hw:cpu_dedicated_mask, which only a flavor can give: set both in the flavor"]

- name: a mask without mixed
  vcpus: 4
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated, "hw:cpu_dedicated_mask": "0"}
  error: [InvalidNumaRequest, "Invalid hw:cpu_dedicated_mask='0': a mask needs hw:cpu_policy=mixed: set it, or remove the mask"]

- name: a mask of all CPUs
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": mixed, "hw:cpu_dedicated_mask": "0-1"}
  error: [InvalidNumaRequest, "Invalid hw:cpu_dedicated_mask='0-1': a mixed guest has dedicated and shared CPUs: the mask must name at least one CPU, and not all"]

- name: a mask beyond the CPUs
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": mixed, "hw:cpu_dedicated_mask": "2"}
  error: [InvalidNumaRequest, "Invalid hw:cpu_dedicated_mask='2': the flavor has guest CPUs 0 to 1"]

- name: unknown CPU policy
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": pinned}
  error: [InvalidNumaRequest, "Invalid hw:cpu_policy='pinned': use one of shared, dedicated, mixed"]

- name: unknown CPU policy of the image beside a good one of the flavor
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated}
  image: {hw_cpu_policy: pinned}
  error: [InvalidNumaRequest, "Invalid hw_cpu_policy='pinned': use one of shared, dedicated, mixed"]

- name: thread policy without pinning
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_thread_policy": isolate}
  error: [InvalidNumaRequest, "Invalid hw:cpu_thread_policy='isolate': a thread policy needs pinned CPUs: set hw:cpu_policy=dedicated (or mixed), or leave it out"]

- name: thread policies that differ
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated, "hw:cpu_thread_policy": isolate}
  image: {hw_cpu_thread_policy: require}
  error: [ImageNumaForbidden, "Image property hw_cpu_thread_policy='require' may not override the flavor's hw:cpu_thread_policy='isolate'. Remove the property from the image, or use a flavor with the same value"]

- name: unknown thread policy
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated, "hw:cpu_thread_policy": spread}
  error: [InvalidNumaRequest, "Invalid hw:cpu_thread_policy='spread': use one of prefer, isolate, require"]

- name: isolated emulator threads
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated, "hw:emulator_threads_policy": isolate}
  topology: {cells: [["", "0-1", 512]], cpu_policy: dedicated, emulator_isolate: true}

- name: shared emulator threads
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated, "hw:emulator_threads_policy": share}
  topology: {cells: [["", "0-1", 512]], cpu_policy: dedicated, emulator_share: true}

- name: isolated emulator threads without pinning
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:emulator_threads_policy": isolate}
  error: [InvalidNumaRequest, "Invalid hw:emulator_threads_policy='isolate': isolated emulator threads need pinned CPUs: set hw:cpu_policy=dedicated (or mixed)"]

- name: a page size makes a topology
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:mem_page_size": large}
  topology: {cells: [["0-1", "", 512]], page: large}

- name: page size in KiB
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:mem_page_size": "2048"}
  topology: {cells: [["0", "", 512]], page: "2048"}

- name: page size with unit
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:mem_page_size": "2MB"}
  topology: {cells: [["0", "", 512]], page: "2048"}

- name: page size in GB
  vcpus: 1
  memory_mb: 1024
  flavor: {"hw:mem_page_size": "1GB"}
  topology: {cells: [["0", "", 1024]], page: "1048576"}

- name: the image chooses a size that the flavor leaves open
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:mem_page_size": any}
  image: {hw_mem_page_size: 2MB}
  topology: {cells: [["0", "", 512]], page: "2048"}

- name: the image may not choose a size by itself
  vcpus: 1
  memory_mb: 512
  image: {hw_mem_page_size: large}
  error: [ImageNumaForbidden, "Image property hw_mem_page_size='large' may not override the flavor's hw:mem_page_size='not set'. An image may choose a page size only when the flavor has hw:mem_page_size=large or any"]

- name: the image may not choose another size
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:mem_page_size": small}
  image: {hw_mem_page_size: large}
  error: [ImageNumaForbidden, "Image property hw_mem_page_size='large' may not override the flavor's hw:mem_page_size='small'. An image may choose a page size only when the flavor has hw:mem_page_size=large or any"]

- name: an invalid page size
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:mem_page_size": "2 pages"}
  error: [InvalidNumaRequest, "Invalid hw:mem_page_size='2 pages': use small, large, any, or a size such as 2048 (KiB), 2MB or 1GB"]

- name: a page size of zero
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:mem_page_size": "0"}
  error: [InvalidNumaRequest, "Invalid hw:mem_page_size='0': use small, large, any, or a size such as 2048 (KiB), 2MB or 1GB"]

- name: no nodes
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "0"}
  error: [InvalidNumaRequest, "Invalid hw:numa_nodes='0': use a whole number of at least 1"]

- name: nodes in words
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": two}
  error: [InvalidNumaRequest, "Invalid hw:numa_nodes='two': use a whole number of at least 1"]

- name: more nodes than CPUs
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "3"}
  error: [InvalidNumaRequest, "Invalid hw:numa_nodes='3': the flavor has 2 VCPUs and every node needs at least one"]

- name: CPUs that can't be divided
  vcpus: 3
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2"}
  error: [InvalidNumaRequest, "Invalid hw:numa_nodes='2': 3 VCPUs can't be divided evenly: give hw:numa_cpus.N and hw:numa_mem.N for every node"]

- name: memory that can't be divided
  vcpus: 2
  memory_mb: 513
  flavor: {"hw:numa_nodes": "2"}
  error: [InvalidNumaRequest, "Invalid hw:numa_nodes='2': 513 MiB can't be divided evenly: give hw:numa_cpus.N and hw:numa_mem.N for every node"]

- name: CPUs for one node only
  vcpus: 4
  memory_mb: 4096
  flavor: {"hw:numa_nodes": "2", "hw:numa_cpus.0": "0-1", "hw:numa_mem.0": "2048", "hw:numa_mem.1": "2048"}
  error: [InvalidNumaRequest, "Invalid hw:numa_cpus.0='0-1': hw:numa_cpus.1 is missing: give it for every node"]

- name: CPUs without memory
  vcpus: 4
  memory_mb: 4096
  flavor: {"hw:numa_nodes": "2", "hw:numa_cpus.0": "0-1", "hw:numa_cpus.1": "2-3"}
  error: [InvalidNumaRequest, "Invalid hw:numa_cpus.0='0-1': give hw:numa_mem.N for every node too, or neither of the two"]

- name: a CPU in two nodes
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2", "hw:numa_cpus.0": "0-1", "hw:numa_cpus.1": "1", "hw:numa_mem.0": "256", "hw:numa_mem.1": "256"}
  error: [InvalidNumaRequest, "Invalid hw:numa_cpus.1='1': CPU 1 is in another node already"]

- name: a CPU in no node
  vcpus: 4
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2", "hw:numa_cpus.0": "0-1", "hw:numa_cpus.1": "2", "hw:numa_mem.0": "256", "hw:numa_mem.1": "256"}
  error: [InvalidNumaRequest, "Invalid hw:numa_cpus.1='2': CPU 3 is in no node: every one of the flavor's 4 VCPUs needs one"]

- name: a CPU that the flavor doesn't have
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2", "hw:numa_cpus.0": "0", "hw:numa_cpus.1": "1-2", "hw:numa_mem.0": "256", "hw:numa_mem.1": "256"}
  error: [InvalidNumaRequest, "Invalid hw:numa_cpus.1='1-2': the flavor has guest CPUs 0 to 1"]

- name: an empty CPU list
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "1", "hw:numa_cpus.0": ""}
  error: [InvalidNumaRequest, "Invalid hw:numa_cpus.0='': '' is not a CPU, a range such as 0-3, or an exclusion such as ^2"]

- name: an invalid CPU list
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "1", "hw:numa_cpus.0": "0;1"}
  error: [InvalidNumaRequest, "Invalid hw:numa_cpus.0='0;1': '0;1' is not a CPU, a range such as 0-3, or an exclusion such as ^2"]

- name: memory that doesn't add up
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2", "hw:numa_cpus.0": "0", "hw:numa_cpus.1": "1", "hw:numa_mem.0": "256", "hw:numa_mem.1": "512"}
  error: [InvalidNumaRequest, "Invalid hw:numa_mem.1='512': the nodes have 768 MiB together, the flavor has 512"]

- name: a node that doesn't exist
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "1", "hw:numa_mem.1": "256"}
  error: [InvalidNumaRequest, "Invalid hw:numa_mem.1='256': the guest's nodes are numbered 0 to 0"]

- name: CPUs by node without nodes
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_cpus.0": "0-1"}
  error: [InvalidNumaRequest, "Invalid hw:numa_cpus.0='0-1': set hw:numa_nodes as well"]

- name: as many nodes as CPUs, blanks around values
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": " 2 ", "hw:cpu_policy": " dedicated "}
  topology: {cells: [["", "0", 256], ["", "1", 256]], cpu_policy: dedicated}

- name: an image may not mix where the flavor shares
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": shared}
  image: {hw_cpu_policy: mixed}
  error: [ImageNumaForbidden, "Image property hw_cpu_policy='mixed' may not override the flavor's hw:cpu_policy='shared'. Use a flavor that doesn't fix the CPU policy, or one that pins"]

- name: the flavor's mixed is stronger than the image's shared
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": mixed, "hw:cpu_dedicated_mask": "1"}
  image: {hw_cpu_policy: shared}
  topology: {cells: [["0", "1", 512]], cpu_policy: mixed}

- name: the image may mix where the flavor mixes
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": mixed, "hw:cpu_dedicated_mask": "1"}
  image: {hw_cpu_policy: mixed}
  topology: {cells: [["0", "1", 512]], cpu_policy: mixed}

- name: dedicated from the flavor stays where the image mixes
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated}
  image: {hw_cpu_policy: mixed}
  topology: {cells: [["", "0-1", 512]], cpu_policy: dedicated}

- name: thread policy of a mixed guest
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": mixed, "hw:cpu_dedicated_mask": "1", "hw:cpu_thread_policy": prefer}
  topology: {cells: [["0", "1", 512]], cpu_policy: mixed, thread_policy: prefer}

- name: the flavor's prefer is kept whatever the image wants
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated, "hw:cpu_thread_policy": prefer}
  image: {hw_cpu_thread_policy: require}
  topology: {cells: [["", "0-1", 512]], cpu_policy: dedicated, thread_policy: prefer}

- name: equal thread policies
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated, "hw:cpu_thread_policy": require}
  image: {hw_cpu_thread_policy: require}
  topology: {cells: [["", "0-1", 512]], cpu_policy: dedicated, thread_policy: require}

- name: unknown thread policy of the image beside a good one of the flavor
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated, "hw:cpu_thread_policy": prefer}
  image: {hw_cpu_thread_policy: spread}
  error: [InvalidNumaRequest, "Invalid hw_cpu_thread_policy='spread': use one of prefer, isolate, require"]

- name: emulator policies that differ
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated, "hw:emulator_threads_policy": share}
  image: {hw_emulator_threads_policy: isolate}
  error: [ImageNumaForbidden, "Image property hw_emulator_threads_policy='isolate' may not override the flavor's hw:emulator_threads_policy='share'. Remove the property from the image, or use a flavor with the same value"]

- name: unknown emulator policy
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:emulator_threads_policy": float}
  error: [InvalidNumaRequest, "Invalid hw:emulator_threads_policy='float': use one of isolate, share"]

- name: shared emulator threads need no pinning, and make no topology
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:emulator_threads_policy": share}
  topology: null

- name: an empty mask
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": mixed, "hw:cpu_dedicated_mask": "0,^0"}
  error: [InvalidNumaRequest, "Invalid hw:cpu_dedicated_mask='0,^0': a mixed guest has dedicated and shared CPUs: the mask must name at least one CPU, and not all"]

- name: a mask that excludes every CPU
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": mixed, "hw:cpu_dedicated_mask": "^0-1"}
  error: [InvalidNumaRequest, "Invalid hw:cpu_dedicated_mask='^0-1': a mixed guest has dedicated and shared CPUs: the mask must name at least one CPU, and not all"]

- name: an invalid mask
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:cpu_policy": mixed, "hw:cpu_dedicated_mask": "one"}
  error: [InvalidNumaRequest, "Invalid hw:cpu_dedicated_mask='one': 'one' is not a CPU, a range such as 0-3, or an exclusion such as ^2"]

- name: only a flavor can set the mask
  vcpus: 2
  memory_mb: 512
  image: {hw_cpu_dedicated_mask: "0", hw_cpu_policy: dedicated}
  topology: {cells: [["", "0-1", 512]], cpu_policy: dedicated}

- name: small pages of 4 KiB by letter
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:mem_page_size": 4K}
  topology: {cells: [["0", "", 512]], page: "4"}

- name: one page of 1 KiB
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:mem_page_size": "1"}
  topology: {cells: [["0", "", 512]], page: "1"}

- name: unit with a blank and an i
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:mem_page_size": "2 mib"}
  topology: {cells: [["0", "", 512]], page: "2048"}

- name: small pages
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:mem_page_size": small}
  topology: {cells: [["0", "", 512]], page: small}

- name: the image may choose any
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:mem_page_size": large}
  image: {hw_mem_page_size: any}
  topology: {cells: [["0", "", 512]], page: any}

- name: the same size in other words
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:mem_page_size": "2048"}
  image: {hw_mem_page_size: 2MB}
  topology: {cells: [["0", "", 512]], page: "2048"}

- name: a bad size of the image
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:mem_page_size": large}
  image: {hw_mem_page_size: huge}
  error: [InvalidNumaRequest, "Invalid hw_mem_page_size='huge': use small, large, any, or a size such as 2048 (KiB), 2MB or 1GB"]

- name: a node without CPUs
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2", "hw:numa_cpus.0": "0-1", "hw:numa_cpus.1": "1,^1", "hw:numa_mem.0": "256", "hw:numa_mem.1": "256"}
  error: [InvalidNumaRequest, "Invalid hw:numa_cpus.1='1,^1': a node needs at least one CPU"]

- name: a node without memory
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2", "hw:numa_cpus.0": "0", "hw:numa_cpus.1": "1", "hw:numa_mem.0": "512", "hw:numa_mem.1": "0"}
  error: [InvalidNumaRequest, "Invalid hw:numa_mem.1='0': use a whole number of MiB, 1 or more"]

- name: a node with 1 MiB
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2", "hw:numa_cpus.0": "0", "hw:numa_cpus.1": "1", "hw:numa_mem.0": "511", "hw:numa_mem.1": "1"}
  topology: {cells: [["0", "", 511], ["1", "", 1]]}

- name: memory in words
  vcpus: 1
  memory_mb: 512
  flavor: {"hw:numa_nodes": "1", "hw:numa_mem.0": half}
  error: [InvalidNumaRequest, "Invalid hw:numa_mem.0='half': use a whole number of MiB, 1 or more"]

- name: memory without CPUs
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2", "hw:numa_mem.0": "256", "hw:numa_mem.1": "256"}
  error: [InvalidNumaRequest, "Invalid hw:numa_mem.0='256': give hw:numa_cpus.N for every node too, or neither of the two"]

- name: memory of the second node only
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2", "hw:numa_mem.1": "256"}
  error: [InvalidNumaRequest, "Invalid hw:numa_mem.1='256': hw:numa_mem.0 is missing: give it for every node"]

- name: one node may have its CPUs given alone
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "1", "hw:numa_cpus.0": "0-1"}
  topology: {cells: [["0-1", "", 512]]}

- name: CPUs of a node that differ between flavor and image
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "1", "hw:numa_cpus.0": "0-1"}
  image: {hw_numa_cpus.0: "0,1"}
  error: [ImageNumaForbidden, "Image property hw_numa_cpus.0='0,1' may not override the flavor's hw:numa_cpus.0='0-1'. Remove the property from the image, or use a flavor with the same value"]

- name: a node with a name
  vcpus: 2
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2"}
  image: {hw_numa_cpus.first: "0"}
  error: [InvalidNumaRequest, "Invalid hw_numa_cpus.first='0': the guest's nodes are numbered 0 to 1"]

- name: the third CPU in no node
  vcpus: 4
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2", "hw:numa_cpus.0": "0-1", "hw:numa_cpus.1": "3", "hw:numa_mem.0": "256", "hw:numa_mem.1": "256"}
  error: [InvalidNumaRequest, "Invalid hw:numa_cpus.1='3': CPU 2 is in no node: every one of the flavor's 4 VCPUs needs one"]

- name: two CPUs in no node
  vcpus: 4
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2", "hw:numa_cpus.0": "0", "hw:numa_cpus.1": "1", "hw:numa_mem.0": "256", "hw:numa_mem.1": "256"}
  error: [InvalidNumaRequest, "Invalid hw:numa_cpus.1='1': CPU 2 is in no node: every one of the flavor's 4 VCPUs needs one"]

- name: two CPUs in two nodes each
  vcpus: 4
  memory_mb: 512
  flavor: {"hw:numa_nodes": "2", "hw:numa_cpus.0": "0-2", "hw:numa_cpus.1": "1-3", "hw:numa_mem.0": "256", "hw:numa_mem.1": "256"}
  error: [InvalidNumaRequest, "Invalid hw:numa_cpus.1='1-3': CPU 1 is in another node already"]

- name: as many CPUs as a guest may have
  vcpus: 4096
  memory_mb: 512
  topology: null

- name: an excessive CPU count is refused before it is expanded
  vcpus: 2147483647
  memory_mb: 512
  flavor: {"hw:cpu_policy": dedicated}
  error: [InvalidNumaRequest, "Invalid vcpus=2147483647: a guest has 4096 at most"]
