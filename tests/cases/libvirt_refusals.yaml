# The exact errors of libvirt 9.0 and QEMU 7.2 when a guest cannot be defined or started. "..." matches varying text.
# They are checked against the simulator (tests/unit/virt/simulated/test_refusals.py) and against the lab's real libvirt
# (tests/lab/test_refusals.py). Addresses are those of lab/hardware.py and of the fleet template `lab`.
# `held`: functions that another guest (named other) runs with. `wanted`: those of the guest that is refused. `managed` defaults to yes.
- name: in use
  held: ["0000:00:06.0"]
  wanted: ["0000:00:06.0"]
  text: "Requested operation is not valid: PCI device 0000:00:06.0 is in use by driver QEMU, domain other"
- name: member of a group in use
  held: ["0000:01:01.0", "0000:01:02.0"]
  wanted: ["0000:01:02.0"]
  text: "Requested operation is not valid: PCI device 0000:01:02.0 is in use by driver QEMU, domain other"
- name: not managed and on a driver of the host
  wanted: ["0000:00:0b.0"]
  managed: "no"
  text: "Requested operation is not valid: Unmanaged PCI device 0000:00:0b.0 must be manually detached from the host"
- name: twice in one guest
  wanted: ["0000:00:06.0", "0000:00:06.0"]
  text: "XML error: Hostdev already exists in the domain configuration"
- name: a bridge
  wanted: ["0000:40:00.0"]
  text: "internal error: Non-endpoint PCI devices cannot be assigned to guests"
- name: not there
  wanted: ["0000:99:00.0"]
  text: "Device 0000:99:00.0 not found: could not access /sys/bus/pci/devices/0000:99:00.0/config: No such file or directory"
# libvirt begins with "qemu unexpectedly closed the monitor", or with "process exited while connecting to monitor" when it hadn't got that far.
- name: half of a group
  wanted: ["0000:01:01.0"]
  text: >-
    internal error: ... monitor: ...qemu-system-x86_64: -device
    {"driver":"vfio-pci","host":"0000:01:01.0","id":"hostdev0",...}: vfio 0000:01:01.0: group ... is not viable

    Please ensure all devices within the iommu_group are bound to their vfio bus driver.
- name: a node that the host lacks
  extra: <numatune><memory mode='strict' nodeset='7'/></numatune>
  text: "unsupported configuration: NUMA node 7 is unavailable"
- name: a network that the host lacks
  devices: <interface type='network'><source network='nope'/></interface>
  text: "Network not found: no network with matching name 'nope'"
- name: a disk that is gone
  devices: <disk type='file'><source file='/nope'/><target dev='vda'/></disk>
  text: "Cannot access storage file '/nope': No such file or directory"
- name: a kernel that is gone
  kernel: /nope
  text: "unable to stat: /nope: No such file or directory"
- name: a bus number that PCI lacks
  devices: <hostdev mode='subsystem' type='pci'><source><address domain='0' bus='0x300' slot='0' function='0'/></source></hostdev>
  text: "XML error: Invalid PCI address bus='0x300', must be <= 0xFF"
