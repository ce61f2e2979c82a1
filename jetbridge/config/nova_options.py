"""The options of nova.conf that change what users get, for the warning when Jetbridge does not apply one."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from typing import NamedTuple

from jetbridge.pci.parsing import lenient_bool

PLACEMENT = "placement or capacity can differ from Nova's"

_OPTIONS = {
    PLACEMENT: {
        "DEFAULT": """vcpu_pin_set reserved_huge_pages reserved_host_cpus=0 initial_cpu_allocation_ratio=4
            initial_ram_allocation_ratio=1 initial_disk_allocation_ratio=1 default_availability_zone=nova
            default_schedule_zone allow_resize_to_same_host=false enable_new_services=true compute_monitors
            instances_path=$state_path/instances|/var/lib/nova/instances reserved_host_disk_mb=0
            reserved_host_memory_mb=512 cpu_allocation_ratio ram_allocation_ratio disk_allocation_ratio""",
        "cinder": "cross_az_attach=true",
        "compute": """provider_config_location=/etc/nova/provider_config/ image_type_exclude_list
            consecutive_build_service_disable_threshold=10""",
        "libvirt": "file_backed_memory=0 pmem_namespaces num_memory_encrypted_guests=0 num_intel_tdx_guests=0",
        "scheduler": """image_metadata_prefilter=false query_placement_for_image_type_support=false
            query_placement_for_routed_network_aggregates=false query_placement_for_availability_zone=true""",
        "filter_scheduler": """weight_classes=nova.scheduler.weights.all_weighers hypervisor_version_weight_multiplier=1
            num_instances_weight_multiplier=0 io_ops_weight_multiplier=-1 image_props_weight_multiplier=0
            image_props_weight_setting soft_affinity_weight_multiplier=1 soft_anti_affinity_weight_multiplier=1
            build_failure_weight_multiplier=1e6 cross_cell_move_weight_multiplier=1e6
            image_properties_default_architecture isolated_images isolated_hosts
            restrict_isolated_hosts_to_isolated_images=true aggregate_image_properties_isolation_namespace
            aggregate_image_properties_isolation_separator=.""",
        "metrics": "weight_multiplier=1 weight_setting required=true weight_of_unavailable=-1e4",
        "workarounds": "disable_fallback_pcpu_query=false reserve_disk_resource_for_image_cache=false",
    },
    "projects have other limits": {
        "DEFAULT": "max_local_block_devices=3 osapi_compute_unique_server_name_scope",
        "compute": "max_disk_devices_to_attach=-1",
        "quota": """instances=10 cores=20 ram=51200 server_groups=10 server_group_members=10 key_pairs=100
            metadata_items=128 injected_files=5 injected_file_content_bytes=10240 injected_file_path_length=255
            driver=nova.quota.DbQuotaDriver count_usage_from_placement=false unified_limits_resource_strategy=require
            unified_limits_resource_list=servers""",
    },
    "root disks are sparse qcow2 files on their host, and are lost with it": {
        "DEFAULT": "use_cow_images=true preallocate_images=none",
        "libvirt": "images_type=default|qcow2",
    },
    "local disks are not encrypted": {"ephemeral_storage_encryption": "enabled=false"},
    "disks can differ in format, speed or name": {
        "DEFAULT": "default_ephemeral_format=ext4 virt_mkfs",
        "libvirt": "disk_cachemodes hw_disk_discard=unmap disk_prefix use_default_aio_mode_for_volumes=false",
    },
    "volumes over iSCSI, Fibre Channel or NFS cannot be attached": {
        "libvirt": """volume_use_multipath=false iscsi_use_multipath=false volume_enforce_multipath=false
            iser_use_multipath=false iscsi_iface nfs_mount_options""",
    },
    "snapshots can differ in format or properties": {
        "DEFAULT": "non_inheritable_image_properties=cache_in_nova,bittorrent",
        "libvirt": "snapshot_image_format=qcow2 snapshot_compression=false",
    },
    "guests can get other virtual hardware": {
        "DEFAULT": "compute_driver=libvirt.LibvirtDriver|nova.virt.libvirt.LibvirtDriver pointer_model=usbtablet",
        "libvirt": """cpu_mode=host-passthrough cpu_model cpu_models cpu_model_extra_flags hw_machine_type=x86_64=q35
            rng_dev_path=/dev/urandom sysinfo_serial=unique realtime_scheduler_priority=1 enabled_perf_events
            use_virtio_for_bridges=true rx_queue_size tx_queue_size max_queues""",
        "workarounds": "libvirt_disable_apic=false",
    },
    "a guest's TPM is not encrypted with a key from Barbican": {"libvirt": "swtpm_enabled=false"},
    "guests can get other metadata, keys or passwords": {
        "DEFAULT": """force_config_drive=false config_drive_format=iso9660 flat_injected=false password_length=12
            dhcp_domain=novalocal injected_network_template=$pybasedir/nova/virt/interfaces.template""",
        "api": """vendordata_providers=StaticJSON vendordata_dynamic_targets vendordata_jsonfile_path
            dhcp_domain=novalocal enable_instance_password=true""",
        "libvirt": "inject_password=false inject_key=false inject_partition=-2",
    },
    "guests have no metadata service, only a config drive": {"neutron": "service_metadata_proxy=false"},
    "servers can be connected differently": {
        "DEFAULT": "default_access_ip_network_name vif_plugging_is_fatal=true vif_plugging_timeout=300",
        "neutron": "ovs_bridge=br-int",
    },
    "the signatures of images are not verified": {
        "glance": "verify_glance_signatures=false enable_certificate_validation=false default_trusted_certificate_ids",
    },
    "a deleted server comes back only with `jetbridge undelete`, and [jetbridge]keep_deleted_seconds": {
        "DEFAULT": "reclaim_instance_interval=0"
    },
    "servers are started, stopped or given up at other times": {
        "DEFAULT": """resume_guests_state_on_host_boot=false resize_confirm_window=0 shelved_offload_time=0
            reboot_timeout=0 instance_build_timeout=0 rescue_timeout=0 shutdown_timeout=60 arq_binding_timeout=300""",
        "libvirt": "wait_soft_reboot_seconds=120",
    },
    "a rescue boots another image": {"libvirt": "rescue_image_id rescue_kernel_id rescue_ramdisk_id"},
    "a server restarts when it moves to another host": {
        "libvirt": """live_migration_uri live_migration_scheme live_migration_inbound_addr live_migration_tunnelled=false
            live_migration_with_native_tls=false live_migration_permit_post_copy=false
            live_migration_permit_auto_converge=false""",
    },
    "users get other consoles": {
        "consoleauth": "token_ttl=600 enforce_session_timeout=false",
        "spice": "enabled=false",
        "vnc": "enabled=true auth_schemes=none",
    },
    "billing and other consumers get no notifications on the message bus": {
        "DEFAULT": "instance_usage_audit=false volume_usage_poll_interval=0",
        "notifications": "notify_on_state_change notification_format=unversioned",
        "oslo_messaging_notifications": "driver=noop",
    },
    "the API can allow or return something else": {
        "api": "max_limit=1000 compute_link_prefix glance_link_prefix",
        "cors": "allowed_origin",
        "oslo_policy": "policy_file=policy.yaml policy_dirs=policy.d enforce_new_defaults=true",
    },
}
"""The options by consequence and section. After ``=`` come the values that need no warning, separated by ``|``:
Nova's default, and those that say what Jetbridge does anyway."""

_OLD_NAMES = {
    ("DEFAULT", "console_token_ttl"): ("consoleauth", "token_ttl"),
    ("DEFAULT", "vnc_enabled"): ("vnc", "enabled"),
    ("DEFAULT", "notify_on_state_change"): ("notifications", "notify_on_state_change"),
    ("DEFAULT", "notification_format"): ("notifications", "notification_format"),
    ("DEFAULT", "notification_driver"): ("oslo_messaging_notifications", "driver"),
    ("libvirt", "iscsi_transport"): ("libvirt", "iscsi_iface"),
}
"""The names that a long-lived nova.conf may still have, besides ``[DEFAULT]quota_*``."""

_IMPORTED_QUOTAS = ("instances", "cores", "ram", "metadata_items", "key_pairs", "server_groups", "server_group_members")
IMPORTED = {"[quota]driver"}.union(*({f"[quota]{name}", f"[DEFAULT]quota_{name}"} for name in _IMPORTED_QUOTAS))
"""The options whose effect ``jetbridge nova import`` copies."""

REPLACEMENTS = {
    "vcpu_pin_set": "[compute]cpu_dedicated_set and cpu_shared_set",
    "reserved_host_cpus": "[compute]cpu_shared_set",
    "console_token_ttl": "[consoleauth]token_ttl",
    "vnc_enabled": "[vnc]enabled",
    "instances_path": "--state-dir",
    "images_type": "servers that boot from Cinder volumes",
    "hw_machine_type": "images with the property hw_machine_type",
    "force_config_drive": "images with the property img_config_drive=mandatory",
    **{f"initial_{kind}_allocation_ratio": f"[DEFAULT]{kind}_allocation_ratio" for kind in ("cpu", "ram", "disk")},
}


class Loss(NamedTuple):
    """What follows when an option is dropped."""

    consequence: str
    harmless_values: tuple[str, ...]

    def follows_from(self, value: str) -> bool:
        return bool(value) and not any(_same_value(value, harmless) for harmless in self.harmless_values)


@cache
def losses() -> Mapping[tuple[str, str], Loss]:
    """Return the loss of each option, by section and name."""
    found = {}
    for consequence, sections in _OPTIONS.items():
        for section, words in sections.items():
            for word in words.split():
                name, _, values = word.partition("=")
                found[section, name] = Loss(consequence, tuple(values.split("|")))
                if section == "quota":
                    found["DEFAULT", f"quota_{name}"] = found[section, name]
    return found | {old: found[new] for old, new in _OLD_NAMES.items()}


def _same_value(written: str, known: str) -> bool:
    if known in ("true", "false"):
        return lenient_bool(written) == lenient_bool(known)
    try:
        return float(written) == float(known)
    except ValueError:
        return written.replace(" ", "") == known
