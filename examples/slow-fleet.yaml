# One host whose guests take ten seconds to start: slow enough to see a device claimed (docs/how-to/trace-a-request.md).
hosts:
  - name: gpu1
    numa: {cells: 2, cpus_per_cell: 16, threads_per_core: 2, memory_mb_per_cell: 65536, sockets: 2}
    hardware: [t4x4]
    devices:
      # A card whose GPU is given away in parts, 8 of the type at most.
      - {address: "0000:65:00.0", vendor_id: "10de", product_id: "2235", numa_node: 0, driver: nvidia, mdev_types: {nvidia-558: {available: 8}}}
    config:
      devices: {enabled_mdev_types: [nvidia-558]}
    simulate: {delay: {start_domain: 10}}
config:
  pci: {report_in_placement: true}
  filter_scheduler: {pci_in_placement: true}
