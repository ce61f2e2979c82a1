description: The devices of the lab (docs/development/lab.md), as its libvirt describes them
devices:
  - {address: "0000:00:06.0", vendor_id: "1234", product_id: 11e8, iommu_group: 4, class: "0x00ff00"}
  - {address: "0000:00:0a.0", vendor_id: "8086", product_id: 100c, driver: e1000, class: "0x020000"}
  - {address: "0000:00:0b.0", vendor_id: "8086", product_id: 100f, driver: e1000, class: "0x020000"}
  - {address: "0000:00:07.0", vendor_id: 1b36, product_id: 000e, iommu_group: 5, class: "0x060400"}
  - {address: "0000:01:01.0", vendor_id: "8086", product_id: 100e, driver: e1000, class: "0x020000", iommu_group: 5}
  - {address: "0000:01:02.0", vendor_id: "8086", product_id: 100e, driver: e1000, class: "0x020000", iommu_group: 5}
  - {address: "0000:41:00.0", vendor_id: "8086", product_id: 10d3, driver: e1000e, class: "0x020000", numa_node: 0, switch: "0000:40:00.0"}
  - address: "0000:42:00.0"
    vendor_id: "1234"
    product_id: "1111"
    driver: labvgpu
    class: "0x038000"
    numa_node: 0
    mdev_types:
      labvgpu-1: {available: 4, name: Single port serial}
      labvgpu-2: {available: 2, name: Dual port serial}
  - {address: "0000:81:00.0", vendor_id: "8086", product_id: 10d3, driver: e1000e, class: "0x020000", numa_node: 1}
  - address: "0000:82:00.0"
    vendor_id: 1b36
    product_id: "0010"
    driver: nvme
    class: "0x010802"
    numa_node: 1
    pf: {vfs: 2, max_vfs: 4, vf_product_id: "0010"}
