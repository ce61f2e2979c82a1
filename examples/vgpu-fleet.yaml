# A host with cards that are given away in parts (docs/how-to/vgpus.md):
#   jetbridge up --fleet examples/vgpu-fleet.yaml
hosts:
  - name: gpu1
    devices:
      # 16 virtual functions, each with room for one more, until the 4 are made that fit on the card.
      - {address: "0000:3b:00.0", vendor_id: "10de", product_id: "2235", driver: nvidia, pf: {vfs: 16, max_vfs: 16},
         mdev_types: {nvidia-566: {available: 1, max_instance: 4, name: NVIDIA A40-12Q}}}
      # A card without virtual functions, which carries many of one type or few of another.
      - {address: "0000:5e:00.0", vendor_id: "10de", product_id: "1eb8", driver: nvidia,
         mdev_types: {nvidia-222: {available: 16, name: GRID T4-1B}, nvidia-233: {available: 2, name: GRID T4-8Q}}}
      # On kernels without mediated devices the types stand in files of the virtual functions.
      - {address: "0000:86:00.0", vendor_id: "10de", product_id: "26b9", driver: nvidia, pf: {vfs: 4, max_vfs: 4},
         vgpu_types: {1155: NVIDIA L40S-12Q}}
    config:
      devices: {enabled_mdev_types: [nvidia-566, nvidia-233, nvidia-1155]}
      mdev_nvidia-566: {device_addresses: ["0000:3b:00.0"]}
      mdev_nvidia-233: {device_addresses: ["0000:5e:00.0"], mdev_class: CUSTOM_T4}
      mdev_nvidia-1155: {device_addresses: ["0000:86:00.0"], mdev_class: CUSTOM_L40S, max_instances: 2}
