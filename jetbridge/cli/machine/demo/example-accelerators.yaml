# The host for the Cyborg part of `jetbridge demo`.
# Its GPUs belong to the accelerator service, and flavors request them through device profiles.
hosts:
  - name: accelerated-1
    numa: {cells: 2, cpus_per_cell: 16, threads_per_core: 2, memory_mb_per_cell: 65536, sockets: 2}
    hardware: [t4x4]
    config:
      accelerator: {device_spec: [{vendor_id: "10de", product_id: "1eb8", type: GPU}]}
