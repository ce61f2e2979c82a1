"""The range of Compute API microversions in which each field of a view or request exists.

Unlisted names exist at every version. Only differences that Jetbridge implements are listed. A resource or field that
it lacks is refused at every version.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

OLDEST = 1
NEWEST = 96


@dataclass(frozen=True)
class VersionRange:
    """An inclusive range of minor versions. ``rule`` is the policy rule that a caller needs to see the field."""

    since: int = OLDEST
    until: int = NEWEST
    rule: str | None = None

    def has(self, minor: int) -> bool:
        return self.since <= minor <= self.until

    def describe(self) -> str:
        if self.until == NEWEST:
            return f"from 2.{self.since}"
        return f"up to 2.{self.until}" if self.since == OLDEST else f"from 2.{self.since} to 2.{self.until}"


def since(minor: int, rule: str | None = None) -> VersionRange:
    return VersionRange(since=minor, rule=rule)


def until(minor: int, rule: str | None = None) -> VersionRange:
    return VersionRange(until=minor, rule=rule)


ATTRIBUTES = "os_compute_api:os-extended-server-attributes"
HOST_STATUS = "os_compute_api:servers:show:host_status"
EVENT_HOST = "os_compute_api:os-instance-actions:events:details"

VIEW_FIELDS: Mapping[str, Mapping[str, VersionRange]] = {
    "server": {
        "flavor@ref": until(46),
        "flavor@embedded": since(47),
        "OS-EXT-SRV-ATTR:host": VersionRange(rule=ATTRIBUTES),
        "OS-EXT-SRV-ATTR:hypervisor_hostname": VersionRange(rule=ATTRIBUTES),
        "OS-EXT-SRV-ATTR:instance_name": VersionRange(rule=ATTRIBUTES),
        "OS-EXT-SRV-ATTR:reservation_id": since(3, ATTRIBUTES),
        "OS-EXT-SRV-ATTR:launch_index": since(3, ATTRIBUTES),
        "OS-EXT-SRV-ATTR:hostname@admin": VersionRange(3, 89, ATTRIBUTES),
        "OS-EXT-SRV-ATTR:hostname@all": since(90),
        "OS-EXT-SRV-ATTR:kernel_id": since(3, ATTRIBUTES),
        "OS-EXT-SRV-ATTR:ramdisk_id": since(3, ATTRIBUTES),
        "OS-EXT-SRV-ATTR:root_device_name": since(3, ATTRIBUTES),
        "OS-EXT-SRV-ATTR:user_data": since(3, ATTRIBUTES),
        "locked": since(9),
        "host_status": since(16, HOST_STATUS),
        "description": since(19),
        "tags": since(26),
        "trusted_image_certificates": since(63),
        "server_groups": since(71),
        "locked_reason": since(73),
        "pinned_availability_zone": since(96),
    },
    "server-updated": {  # the response to PUT grew into the full server
        "flavor@ref": until(46),
        "flavor@embedded": since(47),
        "locked": since(9),
        "description": since(19),
        "tags": since(26),
        "trusted_image_certificates": since(63),
        "server_groups": since(71),
        "pinned_availability_zone": since(96),
        **{
            name: since(75, rule)
            for name, rule in {
                "OS-EXT-AZ:availability_zone": None,
                "OS-EXT-SRV-ATTR:host": ATTRIBUTES,
                "OS-EXT-SRV-ATTR:hypervisor_hostname": ATTRIBUTES,
                "OS-EXT-SRV-ATTR:instance_name": ATTRIBUTES,
                "OS-EXT-SRV-ATTR:kernel_id": ATTRIBUTES,
                "OS-EXT-SRV-ATTR:launch_index": ATTRIBUTES,
                "OS-EXT-SRV-ATTR:ramdisk_id": ATTRIBUTES,
                "OS-EXT-SRV-ATTR:reservation_id": ATTRIBUTES,
                "OS-EXT-SRV-ATTR:root_device_name": ATTRIBUTES,
                "OS-EXT-SRV-ATTR:user_data": ATTRIBUTES,
                "OS-EXT-STS:power_state": None,
                "OS-EXT-STS:task_state": None,
                "OS-EXT-STS:vm_state": None,
                "OS-SRV-USG:launched_at": None,
                "OS-SRV-USG:terminated_at": None,
                "config_drive": None,
                "host_status": HOST_STATUS,
                "key_name": None,
                "security_groups": None,
                "os-extended-volumes:volumes_attached": None,
                "locked_reason": None,
            }.items()
        },
        "OS-EXT-SRV-ATTR:hostname@admin": VersionRange(75, 89, ATTRIBUTES),
        "OS-EXT-SRV-ATTR:hostname@all": since(90),
    },
    "flavor": {
        "swap@text": until(74),  # 0 was returned as an empty string
        "swap@number": since(75),
        "description": since(55),
        "extra_specs": since(61),
    },
    "address-updated": {"OS-EXT-IPS:type": since(75), "OS-EXT-IPS-MAC:mac_addr": since(75)},
    "flavor-brief": {"description": since(55)},
    "hypervisor": {
        "id@number": until(52),
        "id@uuid": since(53),
        "cpu_info@text": until(27),
        "cpu_info@object": VersionRange(28, 87),
        "servers": since(53),
        "uptime": since(88),
        **{
            name: until(87)
            for name in (
                "current_workload",
                "disk_available_least",
                "free_disk_gb",
                "free_ram_mb",
                "local_gb",
                "local_gb_used",
                "memory_mb",
                "memory_mb_used",
                "running_vms",
                "vcpus",
                "vcpus_used",
            )
        },
    },
    "hypervisor-brief": {
        "id@number": until(52),
        "id@uuid": since(53),
        "servers": since(53),
    },
    "hypervisor-service": {"id@number": until(52), "id@uuid": since(53)},
    "service": {
        "id@number": until(52),
        "id@uuid": since(53),
        "forced_down": since(11),
    },
    "keypair": {"type": since(2)},
    "server-rebuilt": {"key_name": since(54), "user_data": since(57)},
    "migration": {"migration_type": since(23), "uuid": since(59), "user_id": since(80), "project_id": since(80)},
    "action": {"updated_at": since(58)},
    "event": {
        "traceback": VersionRange(rule=EVENT_HOST),
        "host": since(62, EVENT_HOST),
        "hostId": since(62),
        "details": since(84, EVENT_HOST),
    },
    "limits": {
        **{name: until(35) for name in ("maxSecurityGroups", "maxSecurityGroupRules", "maxTotalFloatingIps")},
        **{name: until(35) for name in ("totalSecurityGroupsUsed", "totalFloatingIpsUsed")},
        "maxImageMeta": until(38),
        **{name: until(56) for name in ("maxPersonality", "maxPersonalitySize")},
    },
    "quota": {
        **{name: until(35) for name in ("fixed_ips", "floating_ips", "security_groups", "security_group_rules")},
        **{name: until(56) for name in ("injected_files", "injected_file_content_bytes", "injected_file_path_bytes")},
    },
    "quota_class": {
        **{name: until(49) for name in ("fixed_ips", "floating_ips", "security_groups", "security_group_rules")},
        **{name: until(56) for name in ("injected_files", "injected_file_content_bytes", "injected_file_path_bytes")},
        **{name: since(50) for name in ("server_groups", "server_group_members")},
    },
    "server_group": {
        **{name: since(13) for name in ("project_id", "user_id")},
        **{name: until(63) for name in ("policies", "metadata")},
        **{name: since(64) for name in ("policy", "rules")},
    },
    "interface": {"tag": since(70)},
    "volume-attachment": {
        "id": until(88),
        "tag": since(70),
        "delete_on_termination": since(79),
        "attachment_id": since(89),
        "bdm_uuid": since(89),
    },
    "volume-attached": {"tag": since(70), "delete_on_termination": since(79)},
    "server-volume": {"delete_on_termination": since(3)},
}

REQUEST_FIELDS: Mapping[str, Mapping[str, VersionRange]] = {
    "server": {
        "description": since(19),
        "tags": since(52),
        "host": since(74),
        "hypervisor_hostname": since(74),
        "hostname": since(90),
        "personality": until(56),
        "trusted_image_certificates": since(63),
    },
    "flavor": {"description": since(55)},
    "network": {"tag": since(32)},
    "interface": {"tag": since(49)},
    "block-device": {"tag": since(32), "volume_type": since(67)},
    "volume-attachment": {"tag": since(49), "delete_on_termination": since(79)},
    "volume-attachment-update": {
        name: since(85) for name in ("id", "serverId", "device", "tag", "delete_on_termination")
    },
    "keypair": {"type": since(2), "user_id": since(10)},
    "server_group": {"policies": until(63), "policy": since(64), "rules": since(64)},
    "migrate": {"host": since(56)},
    "unshelve": {"availability_zone": since(77), "host": since(91)},
    "evacuate": {"onSharedStorage": until(13), "force": VersionRange(29, 67)},
    "rebuild": {"description": since(19), "key_name": since(54), "user_data": since(57), "hostname": since(90)},
    "lock": {"locked_reason": since(73)},
}

ROUTES: Mapping[str, VersionRange] = {
    "images": until(35),
    "image-metadata": until(38),
    "network-lists": until(35),
    "floating-ip-actions": until(43),
    "flavor-update": since(55),
    "hypervisor-uptime": until(87),
    "hypervisor-statistics": until(87),
    "hypervisor-search": until(52),
    "remote-consoles": since(6),
    "console-actions": until(5),
    "server-tags": since(26),
    "service-force-down": VersionRange(11, 52),
    "service-by-host": until(52),
    "service-by-uuid": since(53),
}
