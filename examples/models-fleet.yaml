# The hardware for jetbridge-models.conf (docs/concepts/models.md and docs/concepts/pipeline.md):
#   jetbridge up --config-file examples/jetbridge-models.conf --fleet examples/models-fleet.yaml
hosts:
  - name: gpu1
    numa: {cells: 2, cpus_per_cell: 16, threads_per_core: 2, memory_mb_per_cell: 65536, sockets: 2}
    hardware: [t4x4]
    devices:
      # An A40 for vGPUs
      - {address: "0000:65:00.0", vendor_id: "10de", product_id: "2235", numa_node: 0, driver: nvidia, pf: {vfs: 4, max_vfs: 32},
         mdev_types: {nvidia-566: {available: 1, max_instance: 4, name: NVIDIA A40-12Q}}}
      # Two L40S
      - {address: "0000:c1:00.0", vendor_id: "10de", product_id: "26b9", numa_node: 1, driver: vfio-pci, pf: {vfs: 0}}
      - {address: "0000:c2:00.0", vendor_id: "10de", product_id: "26b9", numa_node: 1, driver: vfio-pci, pf: {vfs: 0}}
      # An Alveo U250
      - {address: "0000:d8:00.0", vendor_id: "10ee", product_id: "5004", numa_node: 1, driver: vfio-pci}
      # A ConnectX-6 Dx
      - {address: "0000:5e:00.0", vendor_id: "15b3", product_id: "101d", numa_node: 0, driver: mlx5_core, interface: ens3,
         mac: "0c:42:a1:5e:00:10", pf: {vfs: 2, max_vfs: 8, vf_product_id: "101e", vf_interface: ens3v}}
  # A V100 in a host that cannot start guests
  - name: gpu2
    devices:
      - {address: "0000:3b:00.0", vendor_id: "10de", product_id: "1db4", numa_node: 0, iommu_group: 40, driver: vfio-pci}
    config:
      devices: {enabled_mdev_types: []}
    simulate:
      fail: {start_domain: {error: "vfio 0000:3b:00.0: failed to open /dev/vfio/40: Device or resource busy"}}
