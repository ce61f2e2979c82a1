# Two consumer GPUs. Each shares its IOMMU group with its audio function.
hosts:
  - name: ws1
    devices:
      - {address: "0000:01:00.0", vendor_id: 10de, product_id: "2684", iommu_group: 11, driver: nouveau}
      - {address: "0000:01:00.1", vendor_id: 10de, product_id: 22ba, iommu_group: 11, driver: snd_hda_intel}
      - {address: "0000:02:00.0", vendor_id: 10de, product_id: "2684", iommu_group: 12, driver: nouveau}
      - {address: "0000:02:00.1", vendor_id: 10de, product_id: 22ba, iommu_group: 12, driver: snd_hda_intel}
config:
  pci:
    device_spec: [{vendor_id: 10de}]
    alias: [{name: rtx, vendor_id: 10de, product_id: "2684"}]
