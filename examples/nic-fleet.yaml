# One host for docs/how-to/sriov-ports.md and docs/how-to/accelerators.md: network cards whose virtual functions are for ports, and cards that the
# accelerator service owns.
#   jetbridge up --fleet examples/nic-fleet.yaml
hosts:
  - name: net1
    hardware: [connectx6]
    devices:
      - {address: "0000:3b:00.0", vendor_id: "10de", product_id: "1eb8", driver: vfio-pci, numa_node: 0}
      - {address: "0000:5e:00.0", vendor_id: "15b3", product_id: "101d", driver: mlx5_core, numa_node: 0, interface: ens3,
         mac: "0c:42:a1:5e:00:10", pf: {vfs: 2, max_vfs: 8, vf_product_id: "101e", vf_interface: ens3v}}
    config:
      pci:
        device_spec:
          - {vendor_id: "15b3", product_id: "101e", address: "0000:a1:00.0", physical_network: physnet1}
          - {vendor_id: "15b3", product_id: "101e", address: "0000:a1:00.1", physical_network: physnet1}  # these carry vDPA devices
      accelerator:
        device_spec:
          - {vendor_id: "10de", product_id: "1eb8", type: GPU}
          - {vendor_id: "15b3", product_id: "101e", address: "0000:5e:00.0", type: NIC, physical_network: physnet1}
