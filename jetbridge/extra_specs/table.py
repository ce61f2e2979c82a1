"""Every flavor key and image property that Nova 34 defines. Drives validation and the reference page."""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import partial

from jetbridge.extra_specs.key import BOOLEAN, TEXT, Conflict, Effect, Key, Syntax, Value, integer, matching, one_of
from jetbridge.model.footprint import RELEASE_KEY
from jetbridge.model.guests.load import IDLE_KEY, REPORT_KEY
from jetbridge.model.idle import ALWAYS, WARNING_KEY, WHEN_KEY, WHEN_NEEDED
from jetbridge.model.mobility import STAY_KEY
from jetbridge.model.peer_access import PEER_KEY
from jetbridge.model.time_limit import DURATION_SYNTAX, LIMIT_KEY, MAX_KEY, parse_duration
from jetbridge.model.waiting import PREEMPTIBLE_KEY, WAIT_KEY, parse_wait


def _key(
    effect: Effect,
    flavor: str,
    image: str,
    syntax: Syntax,
    meaning: str,
    conflict: Conflict = Conflict.EQUAL,
    *,
    refused: str = "",
    defaults: tuple[Value, ...] = (),
) -> Key:
    """Declare a key. Spellings are separated by spaces, and the code refers to the key by the first one."""
    spellings = tuple(flavor.split()), tuple(image.split())
    return Key(
        (flavor or image).split()[0], *spellings, effect, syntax, meaning, conflict, tuple(refused.split()), defaults
    )


_guest = partial(_key, Effect.GUEST)
_scheduling = partial(_key, Effect.SCHEDULING)
_unsupported = partial(_key, Effect.UNSUPPORTED)


def _descriptive(image: str, meaning: str) -> Key:
    return _key(Effect.DESCRIPTIVE, "", image, TEXT, meaning)


def _hw(name: str) -> tuple[str, str]:
    return f"hw:{name}", f"hw_{name}"


CPU_PARTS = ("sockets", "cores", "threads")
DISK_LIMITS = tuple(f"{direction}_{unit}_sec" for unit in ("bytes", "iops") for direction in ("read", "write", "total"))
VIDEO_WITH_RAM = ("vga", "qxl", "bochs", "vmvga")
NIC_DIRECTIONS = ("inbound", "outbound")
NIC_LIMITS = {"average": "KiB/s", "peak": "KiB/s", "burst": "KiB"}

_POSITIVE, _COUNT, _INT32 = integer(1), integer(0), integer(0, 2**31 - 1)
_CPUS = matching(r"\^?\d+(-\d+)?(,\^?\d+(-\d+)?)*", "a list of CPUs such as 0-3,^1")
_PAGE_SIZE = matching(r"large|small|any|\d+([KMGT]i?(b|bit|B)?)?", "large, small, any or a size such as 2MB")
_MACHINE = matching(r"(?-i:pc|q35|virt|pseries|s390)(-[\w.-]+)?", "a machine type such as q35, pc, pc-q35-7.2 or virt")
_BUS = one_of("virtio scsi sata ide usb fdc xen lxc uml")
_VMWARE_RESOURCES = ("cpu", "memory", "disk_io", "vif")
_DURATION = Syntax(parse_duration, DURATION_SYNTAX)
_WAIT = Syntax(parse_wait, f"0, or {DURATION_SYNTAX}")
_OFF = (False,)

# fmt: off
KEYS: tuple[Key, ...] = (
    # Firmware and machine
    _guest(*_hw("machine_type"), _MACHINE, "QEMU machine type. Default: q35, pc for an image with an IDE bus, or virt on aarch64. A host that lacks the version uses its newest.", Conflict.IMAGE),
    _guest("", "hw_firmware_type", one_of("bios uefi"), "Firmware. Default: bios, or uefi on aarch64."),
    _guest("os:secure_boot", "os_secure_boot", one_of("required disabled optional"),
           "Secure Boot, with UEFI on q35. `optional` enables it on hosts that support it."),
    _guest(*_hw("boot_menu"), BOOLEAN, "The firmware's boot menu.", Conflict.FLAVOR),
    _guest("", "os_command_line", TEXT, "Command line of the kernel that `kernel_id` names."),
    _guest("", "os_type", TEXT, "`windows` selects Hyper-V enlightenments, local time and a SATA config drive."),
    _guest("hw:hide_hypervisor_id hide_hypervisor_id", "img_hide_hypervisor_id", BOOLEAN,
           "Hide the hypervisor's signature from GPU drivers.", Conflict.EITHER),
    _guest(*_hw("viommu_model"), one_of("intel smmuv3 virtio auto"), "Virtual IOMMU. `auto` is virtio."),
    _guest("", "hw_time_offset", one_of("utc localtime"), "The guest's hardware clock. Default: utc, or localtime for Windows."),
    _guest("", "hw_time_hpet", BOOLEAN, "HPET timer on x86."),
    _guest("", "os_shutdown_timeout", integer(0, 3600), "Seconds that a stop waits for the guest. Default: 60."),
    _guest("", "os_require_quiesce", BOOLEAN, "Snapshots must be consistent, so the server must be stopped for one."),
    # CPU and memory
    *(_guest(*_hw(f"cpu_{part}"), _POSITIVE, f"Number of CPU {part}. An image's number is a preference.", Conflict.IMAGE) for part in CPU_PARTS),
    *(_guest(*_hw(f"cpu_max_{part}"), _POSITIVE, f"Maximum number of CPU {part}.", Conflict.LOWER) for part in CPU_PARTS),
    _guest(*_hw("maxphysaddr_mode"), one_of("passthrough emulate"), "Source of the CPU's physical address width."),
    _guest(*_hw("maxphysaddr_bits"), integer(32, 52), "Emulated physical address width.", Conflict.FLAVOR),
    _guest(*_hw("pmu"), BOOLEAN, "Virtual performance monitoring unit."),
    _guest("hw:cpu_realtime", "", BOOLEAN, "Run dedicated vCPUs with real-time priority, and lock memory."),
    _guest(*_hw("cpu_realtime_mask"), _CPUS, "The real-time vCPUs.", Conflict.IMAGE),
    _guest(*_hw("locked_memory"), BOOLEAN, "Never swap the guest's memory. Needs `hw:mem_page_size`."),
    _guest("quota:cpu_shares", "", integer(2, 262144, also=(0,)), "CPU weight. With cgroup v2, at most 10000."),
    _guest("quota:cpu_period", "", integer(1000, 1000000, also=(0,)), "CPU accounting period, in microseconds."),
    _guest("quota:cpu_quota", "", integer(1000, 2**44 - 1, also=(0, -1)), "Microseconds for each vCPU in each period."),
    # Disks
    _guest("", "hw_disk_bus", _BUS, "Bus of the disks. Default: virtio.", refused="fdc xen lxc uml"),
    _guest("", "hw_cdrom_bus", _BUS, "Bus of CDs and the config drive. Default: scsi, but sata for Windows and for the CDs of an installation.",
           refused="virtio fdc xen lxc uml"),
    _guest("", "hw_volume_bus", one_of("scsi sata"), "Bus of data volumes. Default: scsi. With sata, attach and detach need a stopped server."),
    _guest("", "hw_scsi_model", one_of("virtio-scsi lsilogic lsisas1068 lsisas1078 vmpvscsi buslogic ibmvscsi"),
           "SCSI controller. Default: virtio-scsi.", refused="buslogic ibmvscsi"),
    _guest("", "img_config_drive", one_of("optional mandatory"), "`mandatory` always attaches a config drive."),
    *(_guest(f"quota:disk_{limit}", "", _COUNT, "Limit of each disk.") for limit in DISK_LIMITS),
    # Emulated NICs
    _guest("", "hw_vif_model",
           one_of("virtio e1000 e1000e igb rtl8139 ne2k_pci pcnet vmxnet3 netfront spapr-vlan lan9118 sriov vmxnet"),
           "Model of emulated NICs. Default: virtio.", refused="netfront spapr-vlan lan9118 sriov vmxnet"),
    _guest(*_hw("vif_multiqueue_enabled"), BOOLEAN, "One queue per vCPU on virtio NICs."),
    _guest(*_hw("virtio_packed_ring"), BOOLEAN, "Packed virtqueues on virtio NICs."),
    *(_guest(f"quota:vif_{direction}_{limit}", "", _INT32, f"Limit of each bridged or macvtap NIC, in {unit}.")
      for direction in NIC_DIRECTIONS for limit, unit in NIC_LIMITS.items()),
    # Other devices
    _guest(*_hw("tpm_version"), one_of("1.2 2.0"), "Emulated TPM. The host needs swtpm. Its state is not encrypted."),
    _guest(*_hw("tpm_model"), one_of("tpm-tis tpm-crb"), "TPM interface. Default: tpm-tis."),
    _guest(*_hw("watchdog_action"), one_of("none pause poweroff reset disabled"), "Watchdog action.", Conflict.FLAVOR),
    _guest(*_hw("serial_port_count"), _COUNT, "Serial ports, at most 4. The first is the console.", Conflict.LOWER),
    _guest("", "hw_qemu_guest_agent", BOOLEAN, "Channel for the QEMU guest agent."),
    _guest(REPORT_KEY, "", BOOLEAN, "A reporter in the guest sends the GPUs' load. Default: true with an idle limit."),
    _guest(PEER_KEY, "", BOOLEAN, "NVIDIA cards of one NUMA node copy to each other directly over PCIe. Not for GeForce cards."),
    _guest("hw_rng:allowed", "", BOOLEAN, "Random number generator. Default: true."),
    _guest("hw_rng:rate_bytes", "", _INT32, "Random bytes in each period."),
    _guest("hw_rng:rate_period", "", _INT32, "Length of that period, in milliseconds."),
    _guest("", "hw_video_model", one_of("virtio vga cirrus qxl bochs vmvga none xen gop"),
           "Emulated display. Default: virtio. `none` leaves the GPU as the only display.", refused="xen gop"),
    _guest("", "hw_video_ram", integer(0, 512), "Memory of a vga, qxl, bochs or vmvga display, in MiB."),
    _guest("hw_video:ram_max_mb", "", _COUNT, "Permits `hw_video_ram` up to this size."),
    _guest("", "hw_input_bus", one_of("usb virtio"), "Bus of the keyboard and the tablet."),
    _guest("", "hw_pointer_model", one_of("usbtablet"), "USB tablet. Guests with a VNC console have one by default."),
    _guest(*_hw("usb_model"), one_of("none nec-xhci qemu-xhci"), "USB controller."),

    _scheduling("pci_passthrough:alias", "", TEXT, "PCI devices, as `NAME:COUNT,...`."),
    _scheduling("accel:device_profile", "", TEXT, "Accelerator device profile."),
    _scheduling(*_hw("pci_numa_affinity_policy"), one_of("required preferred legacy socket"), "NUMA affinity of devices."),
    _scheduling("resources*:*", "", TEXT, "Amount of a resource class, such as VGPU. PCPU asks for dedicated CPUs."),
    _scheduling("trait*:*", "trait:*", TEXT, "`required` or `forbidden` trait. Images can only require one."),
    _scheduling("member_of*:*", "", TEXT, "`required` or `forbidden` Placement aggregate."),
    _scheduling("group_policy", "", one_of("none isolate"), "Whether numbered groups may share a provider."),
    _scheduling(*_hw("cpu_policy"), one_of("dedicated shared mixed"), "CPU pinning."),
    _scheduling("hw:cpu_dedicated_mask", "", _CPUS, "The dedicated vCPUs of a mixed guest."),
    _scheduling(*_hw("cpu_thread_policy"), one_of("prefer isolate require"), "Use of hardware threads."),
    _scheduling("hw:emulator_threads_policy", "", one_of("isolate share"), "Host CPUs of QEMU's own threads."),
    _scheduling(*_hw("mem_page_size"), _PAGE_SIZE, "Page size."),
    _scheduling(*_hw("numa_nodes"), _POSITIVE, "Number of guest NUMA nodes."),
    _scheduling(*_hw("numa_cpus.#"), _CPUS, "vCPUs of one NUMA node."),
    _scheduling(*_hw("numa_mem.#"), _POSITIVE, "Memory of one NUMA node, in MiB."),
    _scheduling("aggregate_instance_extra_specs:*", "", TEXT, "Required metadata of the host's aggregates."),
    _scheduling(LIMIT_KEY, "", _DURATION, "Shelve or release the server after this time, such as `8h`."),
    _scheduling(RELEASE_KEY, "", BOOLEAN, "A stopped server gives back its GPUs, CPUs and memory."),
    _scheduling(STAY_KEY, "", BOOLEAN, "A start never moves the released server to another host."),
    _scheduling(MAX_KEY, "", _DURATION, "The total time up to which the owner can extend the limit. It overrides `jetbridge allow extend`."),
    _scheduling(WAIT_KEY, "", _WAIT, "How long a create, start or unshelve waits for devices, by default and at most. `0` forbids waiting."),
    _scheduling(PREEMPTIBLE_KEY, "", BOOLEAN, "May use idle or reserved devices, and is stopped when they are needed."),
    _scheduling(IDLE_KEY, "", _DURATION, "Warn and then release a server whose GPUs and CPUs have been idle this long."),
    _scheduling(WARNING_KEY, "", _DURATION, "The time from that warning to the release. Default: 15m."),
    _scheduling(WHEN_KEY, "", one_of(f"{WHEN_NEEDED} {ALWAYS}"), "By default, an idle server is released only to let a waiting request start."),
    _scheduling("capabilities:*", "", TEXT, "Required host capability."),
    _scheduling("", "hw_architecture architecture", TEXT, "Required host architecture."),
    _scheduling("", "img_hv_type hypervisor_type", TEXT, "Required hypervisor."),
    _scheduling("", "img_hv_requested_version hypervisor_version_requires", TEXT, "Required hypervisor version."),
    _scheduling("", "hw_vm_mode vm_mode", TEXT, "Required virtualisation mode."),

    _descriptive("os_distro os_admin_user vmware_ostype", "The image's operating system."),
    _descriptive("img_owner_id owner_id img_version vmware_image_version", "The image's origin."),
    _descriptive("img_root_device_name root_device_name img_bdm_v2 bdm_v2 hw_auto_disk_config auto_disk_config",
                 "The image's disk layout."),
    _descriptive("hw_disk_type vmware_disktype img_compression_level xenapi_image_compression_level", "The file's encoding."),
    _descriptive("hw_rescue_bus hw_rescue_device", "Nova's choice of a rescue drive. Here the image's format decides."),
    _descriptive("hw_rng_model", "The image has a driver for virtio-rng, which guests get by default."),
    _descriptive("img_signature img_signature_hash_method img_signature_certificate_uuid img_signature_key_type",
                 "The image's signature. Jetbridge does not verify it."),

    _unsupported(*_hw("mem_encryption"), BOOLEAN, "memory encryption", defaults=_OFF),
    _unsupported("hw:mem_encryption_model", "", one_of("amd-sev amd-sev-es amd-sev-snp intel-tdx"), "memory encryption"),
    _unsupported(*_hw("ephemeral_encryption"), BOOLEAN, "disk encryption", defaults=_OFF),
    _unsupported("hw:ephemeral_encryption_format", "", one_of("plain luks luksv2"), "disk encryption"),
    _unsupported("hw:tpm_secret_security", "", one_of("user host deployment"), "encrypted TPM state"),
    _unsupported("hw:pmem", "", TEXT, "persistent memory"),
    _unsupported(*_hw("sound_model"), one_of("sb16 es1370 pcspk ac97 ich6 ich9 usb virtio"), "sound over SPICE"),
    _unsupported(*_hw("redirected_usb_ports"), integer(0, 15), "USB redirection over SPICE", defaults=(0,)),
    _unsupported("", "hw_emulation_architecture", TEXT, "emulation of another architecture"),
    _unsupported("", "hw_firmware_stateless", BOOLEAN, "stateless firmware", defaults=_OFF),
    _unsupported("", "cinder_encryption_key_id", TEXT, "images of encrypted volumes"),
    _unsupported("", "img_block_device_mapping block_device_mapping img_mappings mappings", TEXT, "volumes", defaults=("[]",)),
    _unsupported("vmware:hw_version vmware:storage_policy", "", TEXT, "VMware only"),
    _unsupported(" ".join(f"quota:{each}_{limit}" for each in _VMWARE_RESOURCES for limit in ("limit", "reservation", "shares_share")),
                 "", integer(-1), "VMware only", defaults=(0, -1)),
    _unsupported(" ".join(f"quota:{each}_shares_level" for each in _VMWARE_RESOURCES),
                 "", one_of("custom high normal low"), "VMware only", defaults=("normal",)),
    _descriptive("hw_mem_encryption_model hw_ephemeral_encryption_format hw_ephemeral_encryption_secret_uuid hw_floppy_bus",
                 "Details of a feature that another key or a volume must ask for."),
    _descriptive("img_linked_clone vmware_linked_clone img_cache_in_nova cache_in_nova hw_device_id xenapi_device_id hw_ipxe_boot"
                 " ipxe_boot img_bittorrent bittorrent img_use_agent xenapi_use_agent", "For VMware or Xen. No effect on KVM, as in Nova."),
    _descriptive("os_skip_agent_inject_ssh xenapi_skip_agent_inject_ssh os_skip_agent_inject_files_at_boot"
                 " xenapi_skip_agent_inject_files_at_boot", "Abilities of the image's Xen agent."),
)
# fmt: on

BY_NAME = {key.name: key for key in KEYS}


def _finder(keys: dict[str, Key]) -> Callable[[str], Key | None]:
    """Return a function that looks up a key by spelling. ``*`` in a spelling matches any text, and ``#`` a number."""
    patterns = [
        (re.compile(re.escape(spelling).replace(r"\*", ".*").replace(r"\#", "[0-9]+")), key)
        for spelling, key in keys.items()
        if "*" in spelling or "#" in spelling
    ]
    return lambda name: keys.get(name) or next((key for pattern, key in patterns if pattern.fullmatch(name)), None)


flavor_key = _finder({spelling: key for key in KEYS for spelling in key.flavor})
image_key = _finder({spelling: key for key in KEYS for spelling in key.image})
