# The fleet that `jetbridge demo` shows, and a start for your own:
#   jetbridge up --fleet my-fleet.yaml
# `jetbridge fleet templates` lists the hardware there is; docs/reference/fleet-file.md explains every key.
hosts:
  - name: t4-[1-2]
    numa: {cells: 2, cpus_per_cell: 16, threads_per_core: 2, memory_mb_per_cell: 65536, sockets: 2}
    hardware: [t4x4]
    config:
      pci: {device_spec: [{vendor_id: "10de", product_id: "1eb8"}]}
  - name: h100-1
    hardware: [h100x8]
    config:
      pci: {device_spec: [{vendor_id: "10de", product_id: "2330"}]}
  - name: a40-1
    numa: {cells: 2, cpus_per_cell: 16, threads_per_core: 2, memory_mb_per_cell: 65536, sockets: 2}
    devices:
      # A vGPU card. It has 16 virtual functions, but memory for only 4 vGPUs of this type.
      - {address: "0000:65:00.0", vendor_id: "10de", product_id: "2235", numa_node: 0, driver: nvidia, pf: {vfs: 16, max_vfs: 16},
         mdev_types: {nvidia-566: {available: 1, max_instance: 4, name: NVIDIA A40-12Q}}}
    config:
      devices: {enabled_mdev_types: [nvidia-566]}
config:
  pci:
    alias:
      - {name: GPU, vendor_id: "10de", product_id: "1eb8", device_type: type-PCI}
      # An H100 supports SR-IOV, so it is a physical function (type-PF).
      - {name: H100, vendor_id: "10de", product_id: "2330", device_type: type-PF}
