# One machine with 64 GiB and one GPU, on which a team takes turns:
#   jetbridge up --fleet examples/one-gpu.yaml
hosts:
  - name: gpu-1
    vcpus: 16
    memory_mb: 65536
    devices:
      - {address: "0000:3b:00.0", vendor_id: "10de", product_id: "20b5", driver: vfio-pci}
config:
  pci:
    device_spec: [{vendor_id: "10de", product_id: "20b5"}]
    alias: [{name: A100, vendor_id: "10de", product_id: "20b5", device_type: type-PCI}]
