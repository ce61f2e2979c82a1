hosts:
- name: pci
  devices:
  - address: '0000:01:00.0'
    vendor_id: 10de
    product_id: 1eb8
    driver: vfio-pci
    numa_node: 0
  - address: '0000:02:00.0'
    vendor_id: 10de
    product_id: 1eb8
    driver: vfio-pci
    numa_node: 1
  - address: '0000:03:00.0'
    vendor_id: 10de
    product_id: 1eb8
    driver: vfio-pci
    numa_node: 1
  - address: 0000:a1:00.0
    vendor_id: 15b3
    product_id: 101d
    driver: mlx5_core
    interface: p0
    pf:
      vfs: 2
      max_vfs: 8
      vf_product_id: 101e
      vf_interface: p0v
  numa:
    cells: 2
    cpus_per_cell: 4
    memory_mb_per_cell: 8192
  config:
    pci:
      device_spec:
      - &id001
        vendor_id: 10de
        product_id: 1eb8
      - vendor_id: 15b3
        product_id: 101e
        physical_network: n1
      report_in_placement: true
- name: mdev
  vcpus: 64
  memory_mb: 262144
  devices:
  - address: '0000:01:00.0'
    vendor_id: 10de
    product_id: '2235'
    driver: nvidia
    mdev_types:
      nvidia-222:
        available: 2
  config:
    devices:
      enabled_mdev_types:
      - nvidia-222
- name: vendor
  vcpus: 64
  memory_mb: 262144
  devices:
  - address: '0000:01:00.0'
    vendor_id: 10de
    product_id: '2235'
    driver: nvidia
    pf:
      vfs: 2
    vgpu_types:
      '558': A40-4Q
  config:
    devices:
      enabled_mdev_types:
      - nvidia-558
    mdev_nvidia-558:
      mdev_class: CUSTOM_VF
- name: cyborg
  vcpus: 64
  memory_mb: 262144
  devices:
  - address: '0000:01:00.0'
    vendor_id: 10de
    product_id: 1eb8
    driver: vfio-pci
  config:
    pci:
      device_spec: []
    accelerator:
      device_spec:
      - vendor_id: 10de
        product_id: 1eb8
        type: GPU
- name: alias
  vcpus: 64
  memory_mb: 262144
  devices:
  - address: '0000:01:00.0'
    vendor_id: 10de
    product_id: 1eb8
    driver: vfio-pci
config:
  pci:
    device_spec:
    - *id001
    alias:
    - name: GPU
      vendor_id: 10de
      product_id: 1eb8
      device_type: type-PCI
