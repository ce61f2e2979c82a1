"""The alias tables that keep released modules and names working after a move or a rename."""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from functools import wraps
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder
from importlib.util import find_spec
from types import FunctionType, ModuleType
from typing import Any

MOVED = {
    "jetbridge.api.accelerator": "jetbridge.api.accelerator.routes",
    "jetbridge.api.accelerator_views": "jetbridge.api.accelerator.views",
    "jetbridge.api.auth": "jetbridge.api.middleware.auth",
    "jetbridge.api.compute.lists": "jetbridge.api.compute.extensions",
    "jetbridge.api.compute_lists": "jetbridge.api.compute.extensions",
    "jetbridge.api.compute_routes": "jetbridge.api.compute.routes",
    "jetbridge.api.compute_services": "jetbridge.api.compute.services",
    "jetbridge.api.compute_versions": "jetbridge.api.compute.versions",
    "jetbridge.api.console.journey_texts": "jetbridge.api.console.journey_hops",
    "jetbridge.api.external_events": "jetbridge.api.compute.external_events",
    "jetbridge.api.extra_specs": "jetbridge.api.compute.extra_specs",
    "jetbridge.api.flavor_extra_specs": "jetbridge.api.compute.flavor_extra_specs",
    "jetbridge.api.flavor_views": "jetbridge.api.compute.flavor_views",
    "jetbridge.api.flavors": "jetbridge.api.compute.flavors",
    "jetbridge.api.guards": "jetbridge.api.middleware.guards",
    "jetbridge.api.http": "jetbridge.api.middleware.http",
    "jetbridge.api.hypervisors": "jetbridge.api.compute.hypervisors",
    "jetbridge.api.identity": "jetbridge.api.identity.routes",
    "jetbridge.api.image": "jetbridge.api.image.routes",
    "jetbridge.api.image_views": "jetbridge.api.image.views",
    "jetbridge.api.instance_actions": "jetbridge.api.compute.instance_actions",
    "jetbridge.api.jetbridge.adoption": "jetbridge.api.jetbridge.recovery.routes.adoption",
    "jetbridge.api.jetbridge.archives": "jetbridge.api.jetbridge.recovery.routes.archives",
    "jetbridge.api.jetbridge.backups": "jetbridge.api.jetbridge.recovery.routes.backups",
    "jetbridge.api.jetbridge.disks": "jetbridge.api.jetbridge.recovery.routes.disks",
    "jetbridge.api.jetbridge.host_upload": "jetbridge.api.jetbridge.recovery.from_archive.host_upload",
    "jetbridge.api.jetbridge.import_plan": "jetbridge.api.jetbridge.recovery.from_archive.import_plan",
    "jetbridge.api.jetbridge.imports": "jetbridge.api.jetbridge.recovery.routes.imports",
    "jetbridge.api.jetbridge.lost_data": "jetbridge.api.jetbridge.recovery.from_archive.missing_data",
    "jetbridge.api.jetbridge.recovered_volumes": "jetbridge.api.jetbridge.recovery.from_disk.guest_volumes",
    "jetbridge.api.jetbridge.recovery": "jetbridge.api.jetbridge.recovery.from_disk.disk_recovery",
    "jetbridge.api.jetbridge.restored_copy": "jetbridge.api.jetbridge.recovery.from_archive.server_copy",
    "jetbridge.api.jetbridge.restored_disks": "jetbridge.api.jetbridge.recovery.from_archive.handover",
    "jetbridge.api.jetbridge.restored_image": "jetbridge.api.jetbridge.recovery.from_archive.origin_image",
    "jetbridge.api.jetbridge.restored_servers": "jetbridge.api.jetbridge.recovery.from_archive.server_draft",
    "jetbridge.api.jetbridge.restores": "jetbridge.api.jetbridge.recovery.routes.restores",
    "jetbridge.api.jetbridge.unused_disks": "jetbridge.api.jetbridge.recovery.from_disk.unused_disks",
    "jetbridge.api.jetbridge.uploaded_disks": "jetbridge.api.jetbridge.recovery.from_archive.upload",
    "jetbridge.api.jetbridge.volume_files": "jetbridge.api.jetbridge.recovery.from_disk.other_copies",
    "jetbridge.api.jetbridge.volume_imports": "jetbridge.api.jetbridge.recovery.from_archive.single_volume",
    "jetbridge.api.keypairs": "jetbridge.api.compute.keypairs",
    "jetbridge.api.limits": "jetbridge.api.compute.limits",
    "jetbridge.api.network": "jetbridge.api.network.routes",
    "jetbridge.api.network_views": "jetbridge.api.network.views",
    "jetbridge.api.patterns": "jetbridge.api.compute.server_queries",
    "jetbridge.api.ports": "jetbridge.api.network.ports",
    "jetbridge.api.server_actions": "jetbridge.api.compute.server_actions",
    "jetbridge.api.server_create": "jetbridge.api.compute.server_create",
    "jetbridge.api.server_details": "jetbridge.api.compute.server_details",
    "jetbridge.api.server_interfaces": "jetbridge.api.compute.server_interfaces",
    "jetbridge.api.server_profiles": "jetbridge.api.compute.server_profiles",
    "jetbridge.api.server_queries": "jetbridge.api.compute.server_queries",
    "jetbridge.api.server_requests": "jetbridge.api.compute.server_requests",
    "jetbridge.api.server_views": "jetbridge.api.compute.server_views",
    "jetbridge.api.servers": "jetbridge.api.compute.servers",
    "jetbridge.api.usage": "jetbridge.api.compute.usage",
    "jetbridge.archive": "jetbridge.formats.archive",
    "jetbridge.backup_notes": "jetbridge.files.backup_notes",
    "jetbridge.boot_loaders": "jetbridge.formats.boot_loaders",
    "jetbridge.certificates": "jetbridge.tls.certificates",
    "jetbridge.cli.adopt": "jetbridge.cli.admin.adopt",
    "jetbridge.cli.audit": "jetbridge.cli.admin.audit",
    "jetbridge.cli.backup": "jetbridge.cli.machine.backup",
    "jetbridge.cli.backups": "jetbridge.cli.machine.backups",
    "jetbridge.cli.backups.check_record": "jetbridge.cli.machine.backups.check_record",
    "jetbridge.cli.backups.checks": "jetbridge.cli.machine.backups.checks",
    "jetbridge.cli.backups.choice": "jetbridge.cli.machine.backups.choice",
    "jetbridge.cli.backups.clock": "jetbridge.cli.machine.backups.clock",
    "jetbridge.cli.backups.command": "jetbridge.cli.machine.backups.command",
    "jetbridge.cli.backups.control_plane": "jetbridge.cli.machine.backups.control_plane",
    "jetbridge.cli.backups.data_restore": "jetbridge.cli.machine.backups.data_restore",
    "jetbridge.cli.backups.everything": "jetbridge.cli.machine.backups.everything",
    "jetbridge.cli.backups.local": "jetbridge.cli.machine.backups.local",
    "jetbridge.cli.backups.night": "jetbridge.cli.machine.backups.night",
    "jetbridge.cli.backups.options": "jetbridge.cli.machine.backups.options",
    "jetbridge.cli.backups.plan": "jetbridge.cli.machine.backups.plan",
    "jetbridge.cli.backups.process": "jetbridge.cli.machine.backups.process",
    "jetbridge.cli.backups.repair": "jetbridge.cli.machine.backups.repair",
    "jetbridge.cli.backups.reports": "jetbridge.cli.machine.backups.reports",
    "jetbridge.cli.backups.restic": "jetbridge.cli.machine.backups.restic",
    "jetbridge.cli.backups.restore_command": "jetbridge.cli.machine.backups.restore_command",
    "jetbridge.cli.backups.retention": "jetbridge.cli.machine.backups.retention",
    "jetbridge.cli.backups.run_command": "jetbridge.cli.machine.backups.run_command",
    "jetbridge.cli.backups.site": "jetbridge.cli.machine.backups.site",
    "jetbridge.cli.backups.upkeep_commands": "jetbridge.cli.machine.backups.upkeep_commands",
    "jetbridge.cli.bind": "jetbridge.cli.machine.bind",
    "jetbridge.cli.change_flavor": "jetbridge.cli.member.change_flavor",
    "jetbridge.cli.channels": "jetbridge.cli.admin.channels",
    "jetbridge.cli.client": "jetbridge.client.session",
    "jetbridge.cli.clouds": "jetbridge.client.clouds",
    "jetbridge.cli.completion": "jetbridge.cli.shared.completion",
    "jetbridge.cli.configuration": "jetbridge.cli.machine.configuration",
    "jetbridge.cli.database": "jetbridge.cli.machine.database",
    "jetbridge.cli.deadline": "jetbridge.cli.member.deadline",
    "jetbridge.cli.delete": "jetbridge.cli.member.delete",
    "jetbridge.cli.demo": "jetbridge.cli.machine.demo",
    "jetbridge.cli.demo.accelerator": "jetbridge.cli.machine.demo.accelerator",
    "jetbridge.cli.demo.command": "jetbridge.cli.machine.demo.command",
    "jetbridge.cli.demo.fleet_options": "jetbridge.cli.machine.demo.fleet_options",
    "jetbridge.cli.demo.load": "jetbridge.cli.machine.demo.load",
    "jetbridge.cli.demo.passthrough": "jetbridge.cli.machine.demo.passthrough",
    "jetbridge.cli.demo.placement": "jetbridge.cli.machine.demo.placement",
    "jetbridge.cli.demo.printer": "jetbridge.cli.machine.demo.printer",
    "jetbridge.cli.demo.serve": "jetbridge.cli.machine.demo.serve",
    "jetbridge.cli.demo.stages": "jetbridge.cli.machine.demo.stages",
    "jetbridge.cli.demo.story": "jetbridge.cli.machine.demo.passthrough",
    "jetbridge.cli.demo.summary": "jetbridge.cli.machine.demo.summary",
    "jetbridge.cli.demo.teller": "jetbridge.cli.machine.demo.printer",
    "jetbridge.cli.demo.vgpu": "jetbridge.cli.machine.demo.vgpu",
    "jetbridge.cli.demo_accelerator": "jetbridge.cli.machine.demo.accelerator",
    "jetbridge.cli.demo_placement": "jetbridge.cli.machine.demo.placement",
    "jetbridge.cli.demo_story": "jetbridge.cli.machine.demo.passthrough",
    "jetbridge.cli.demo_vgpu": "jetbridge.cli.machine.demo.vgpu",
    "jetbridge.cli.devices": "jetbridge.cli.admin.devices",
    "jetbridge.cli.disks": "jetbridge.cli.admin.unused_disks",
    "jetbridge.cli.doctor": "jetbridge.cli.machine.doctor",
    "jetbridge.cli.download": "jetbridge.client.transport",
    "jetbridge.cli.drain": "jetbridge.cli.admin.drain",
    "jetbridge.cli.drives": "jetbridge.cli.member.grow_disk_and_cd",
    "jetbridge.cli.dry_run": "jetbridge.cli.member.servers",
    "jetbridge.cli.export": "jetbridge.cli.member.export",
    "jetbridge.cli.failures": "jetbridge.cli.shared.failures",
    "jetbridge.cli.findings": "jetbridge.cli.shared.findings",
    "jetbridge.cli.flavors": "jetbridge.cli.admin.flavors",
    "jetbridge.cli.fleet": "jetbridge.cli.admin.fleet",
    "jetbridge.cli.guest_state": "jetbridge.cli.shared.guest_state",
    "jetbridge.cli.hardware": "jetbridge.cli.admin.device_upkeep",
    "jetbridge.cli.help": "jetbridge.cli.main",
    "jetbridge.cli.helper": "jetbridge.cli.machine.helper",
    "jetbridge.cli.host_tokens": "jetbridge.cli.admin.host_tokens",
    "jetbridge.cli.image_preparation": "jetbridge.cli.admin.image_preparation",
    "jetbridge.cli.image_source": "jetbridge.cli.admin.image_source",
    "jetbridge.cli.images": "jetbridge.cli.admin.images",
    "jetbridge.cli.init": "jetbridge.cli.machine.init",
    "jetbridge.cli.inventory": "jetbridge.cli.admin.inventory",
    "jetbridge.cli.join": "jetbridge.cli.machine.join",
    "jetbridge.cli.journey": "jetbridge.cli.admin.journey",
    "jetbridge.cli.jupyter": "jetbridge.cli.member.jupyter",
    "jetbridge.cli.launch": "jetbridge.cli.member.launch",
    "jetbridge.cli.launch_choices": "jetbridge.cli.member.launch_choices",
    "jetbridge.cli.launch_recipes": "jetbridge.cli.member.launch_recipes",
    "jetbridge.cli.launch_result": "jetbridge.cli.member.launch_result",
    "jetbridge.cli.lint": "jetbridge.cli.machine.lint",
    "jetbridge.cli.listing": "jetbridge.cli.member.listing",
    "jetbridge.cli.load": "jetbridge.cli.member.server_load",
    "jetbridge.cli.login": "jetbridge.cli.member.login",
    "jetbridge.cli.machine.demo": "jetbridge.cli.machine.demo.command",
    "jetbridge.cli.memory": "jetbridge.cli.machine.garbage_collector",
    "jetbridge.cli.network": "jetbridge.cli.admin.network",
    "jetbridge.cli.network_adoption": "jetbridge.cli.admin.network_adoption",
    "jetbridge.cli.notice_email": "jetbridge.cli.member.notice_email",
    "jetbridge.cli.notices": "jetbridge.cli.member.notices",
    "jetbridge.cli.nova": "jetbridge.cli.machine.nova",
    "jetbridge.cli.options": "jetbridge.cli.shared.options",
    "jetbridge.cli.output": "jetbridge.cli.shared.output",
    "jetbridge.cli.own_clouds": "jetbridge.client.own_clouds",
    "jetbridge.cli.own_servers": "jetbridge.cli.shared.own_servers",
    "jetbridge.cli.package": "jetbridge.cli.machine.package",
    "jetbridge.cli.plans": "jetbridge.cli.machine.plans",
    "jetbridge.cli.prompts": "jetbridge.cli.shared.prompts",
    "jetbridge.cli.proxies": "jetbridge.client.proxies",
    "jetbridge.cli.queue": "jetbridge.cli.member.queue",
    "jetbridge.cli.quota": "jetbridge.cli.member.quota",
    "jetbridge.cli.recovery": "jetbridge.cli.admin.disk_recovery",
    "jetbridge.cli.repair": "jetbridge.cli.member.rescue_and_rekey",
    "jetbridge.cli.reservations": "jetbridge.cli.member.reservations",
    "jetbridge.cli.scan": "jetbridge.cli.machine.scan",
    "jetbridge.cli.self_test": "jetbridge.cli.admin.self_test",
    "jetbridge.cli.self_test_report": "jetbridge.cli.admin.self_test_report",
    "jetbridge.cli.self_test_run": "jetbridge.cli.admin.self_test_run",
    "jetbridge.cli.sentences": "jetbridge.cli.shared.sentences",
    "jetbridge.cli.serial_console": "jetbridge.cli.member.serial_console",
    "jetbridge.cli.servers": "jetbridge.cli.member.servers",
    "jetbridge.cli.services": "jetbridge.cli.machine.services",
    "jetbridge.cli.shares": "jetbridge.cli.member.shares",
    "jetbridge.cli.ssh_keys": "jetbridge.cli.member.ssh_keys",
    "jetbridge.cli.status": "jetbridge.cli.admin.status",
    "jetbridge.cli.stop_signal": "jetbridge.cli.machine.stop_signal",
    "jetbridge.cli.transfer": "jetbridge.cli.shared.transfer",
    "jetbridge.cli.transport": "jetbridge.client.transport",
    "jetbridge.cli.tunnel_client": "jetbridge.client.tunnel",
    "jetbridge.cli.tunnels": "jetbridge.cli.member.tunnels",
    "jetbridge.cli.turns": "jetbridge.cli.member.start_stop",
    "jetbridge.cli.uninstall": "jetbridge.cli.machine.uninstall",
    "jetbridge.cli.up": "jetbridge.cli.machine.up",
    "jetbridge.cli.upgrade_hardware": "jetbridge.cli.member.upgrade_hardware",
    "jetbridge.cli.usage": "jetbridge.cli.member.usage",
    "jetbridge.cli.user_stores": "jetbridge.cli.admin.user_stores",
    "jetbridge.cli.users": "jetbridge.cli.admin.users",
    "jetbridge.cli.vgpu": "jetbridge.cli.admin.vgpu",
    "jetbridge.cli.watch": "jetbridge.cli.shared.watch",
    "jetbridge.compute.accelerator_source": "jetbridge.compute.devices.accelerator.providers",
    "jetbridge.compute.accelerators": "jetbridge.compute.devices.accelerator.inventory",
    "jetbridge.compute.allocations": "jetbridge.compute.reporting.allocations",
    "jetbridge.compute.arqs": "jetbridge.compute.devices.accelerator.requests",
    "jetbridge.compute.build": "jetbridge.compute.operations.build",
    "jetbridge.compute.cleaning": "jetbridge.compute.devices.pci.cleaning",
    "jetbridge.compute.delete": "jetbridge.compute.operations.delete",
    "jetbridge.compute.interfaces": "jetbridge.compute.operations.interface",
    "jetbridge.compute.locks": "jetbridge.steps.locks",
    "jetbridge.compute.nics": "jetbridge.compute.devices.port.binding",
    "jetbridge.compute.one_time_use": "jetbridge.compute.devices.pci.one_time_use",
    "jetbridge.compute.operations.regenerate": "jetbridge.compute.operations.power",
    "jetbridge.compute.outdated": "jetbridge.compute.reporting.outdated",
    "jetbridge.compute.pci_source": "jetbridge.compute.devices.pci.providers",
    "jetbridge.compute.power": "jetbridge.compute.operations.power",
    "jetbridge.compute.provider_source": "jetbridge.compute.devices.base",
    "jetbridge.compute.provider_sources": "jetbridge.compute.devices.registry",
    "jetbridge.compute.provider_writer": "jetbridge.compute.reporting.provider_writer",
    "jetbridge.compute.providers": "jetbridge.compute.reporting.providers",
    "jetbridge.compute.registry": "jetbridge.compute.operations.registry",
    "jetbridge.compute.report_queue": "jetbridge.compute.reporting.report_queue",
    "jetbridge.compute.server_allocations": "jetbridge.compute.reporting.server_allocations",
    "jetbridge.compute.survey": "jetbridge.compute.devices.pci.discovery",
    "jetbridge.compute.tracker": "jetbridge.compute.claims",
    "jetbridge.compute.vgpu_cards": "jetbridge.compute.devices.vgpu.cards",
    "jetbridge.compute.vgpu_reconcile": "jetbridge.compute.devices.vgpu.reconcile",
    "jetbridge.compute.vgpus": "jetbridge.compute.devices.vgpu.lifecycle",
    "jetbridge.conductor.operations.workflow": "jetbridge.conductor.operations.move",
    "jetbridge.config.accelerator_options": "jetbridge.config.device_options",
    "jetbridge.config.cleaning_options": "jetbridge.config.device_options",
    "jetbridge.config.guest_options": "jetbridge.config.compute_options",
    "jetbridge.config.load": "jetbridge.config.loader",
    "jetbridge.config.nvlink_options": "jetbridge.config.device_options",
    "jetbridge.config.origin": "jetbridge.config.settings",
    "jetbridge.config.placement_options": "jetbridge.config.scheduler_options",
    "jetbridge.config.rabbit_options": "jetbridge.config.process_options",
    "jetbridge.config.sharing_options": "jetbridge.config.scheduler_options",
    "jetbridge.db.builds": "jetbridge.db.operations",
    "jetbridge.db.holders": "jetbridge.db.queue_inputs",
    "jetbridge.db.idle": "jetbridge.db.connection_pool",
    "jetbridge.db.migrations.target": "jetbridge.db.migrations.head",
    "jetbridge.db.schema": "jetbridge.db.tables",
    "jetbridge.db.tables_accelerator": "jetbridge.db.tables",
    "jetbridge.db.tables_access": "jetbridge.db.tables",
    "jetbridge.db.tables_hardware": "jetbridge.db.tables",
    "jetbridge.db.tables_holdings": "jetbridge.db.tables",
    "jetbridge.db.tables_providers": "jetbridge.db.tables",
    "jetbridge.db.tables_sharing": "jetbridge.db.tables",
    "jetbridge.db.tables_vgpu": "jetbridge.db.tables",
    "jetbridge.config.yaml_edit": "jetbridge.formats.yaml_edit",
    "jetbridge.durable": "jetbridge.files.durable",
    "jetbridge.fat": "jetbridge.formats.fat",
    "jetbridge.identity.tokens": "jetbridge.identity.authenticator",
    "jetbridge.journey.seams": "jetbridge.journey.spans",
    "jetbridge.pasted": "jetbridge.formats.pasted",
    "jetbridge.pci.wanted": "jetbridge.pci.matcher",
    "jetbridge.pci.words": "jetbridge.pci.parsing",
    "jetbridge.pinned_tls": "jetbridge.tls.pinned",
    "jetbridge.placement.door": "jetbridge.placement.auth",
    "jetbridge.placement.sizes": "jetbridge.placement.host_tree",
    "jetbridge.products": "jetbridge.formats.pci_ids",
    "jetbridge.qcow2": "jetbridge.formats.qcow2",
    "jetbridge.rpc.oslo": "jetbridge.rpc.rabbit_bus",
    "jetbridge.scheduler.filters.compute": "jetbridge.scheduler.filters.host",
    "jetbridge.scheduler.filters.load": "jetbridge.scheduler.filters.loader",
    "jetbridge.scheduler.filters.pci": "jetbridge.scheduler.filters.devices",
    "jetbridge.scheduler.filters.reported": "jetbridge.scheduler.filters.host",
    "jetbridge.scheduler.filters.resource": "jetbridge.scheduler.filters.host",
    "jetbridge.scheduler.findings": "jetbridge.scheduler.explain",
    "jetbridge.scheduler.inflight": "jetbridge.scheduler.pending",
    "jetbridge.scheduler.memo": "jetbridge.scheduler.cache",
    "jetbridge.scheduler.placement": "jetbridge.scheduler.allocation",
    "jetbridge.service.clouds": "jetbridge.service.statedir",
    "jetbridge.service.conducting": "jetbridge.service.conductor_tasks",
    "jetbridge.service.front": "jetbridge.service.http_api",
    "jetbridge.service.owners": "jetbridge.service.liveness",
    "jetbridge.service.pools": "jetbridge.service.ticker",
    "jetbridge.service.tls": "jetbridge.service.http",
    "jetbridge.sessions": "jetbridge.config.sessions",
    "jetbridge.space": "jetbridge.files.space",
    "jetbridge.steps.runtime": "jetbridge.steps.observer",
    "jetbridge.textfile": "jetbridge.files.textfile",
    "jetbridge.virt.boot_hook": "jetbridge.virt.in_guest.boot_hook",
    "jetbridge.virt.driver_recipe": "jetbridge.virt.in_guest.recipe_script",
    "jetbridge.virt.libvirt.jobs": "jetbridge.virt.libvirt.backup_jobs",
    "jetbridge.virt.load_reporter": "jetbridge.virt.in_guest.load_reporter",
    "jetbridge.virt.login_script": "jetbridge.virt.in_guest.login_script",
    "jetbridge.virt.pci_names": "jetbridge.pci.names",
    "jetbridge.virt.recipe_script": "jetbridge.virt.in_guest.recipe_script",
    "jetbridge.watched": "jetbridge.files.watched",
}

_SETTINGS_ORDER = """
    pci_device_spec pci_alias pci_report_in_placement pci_cleaner pci_cleaner_timeout enabled_filters
    pci_in_placement pci_weight_multiplier host_subset_size shuffle_best_same_weighed_hosts max_attempts
    packing_host_numa_cells_allocation_strategy cpu_dedicated_set cpu_shared_set cpu_allocation_ratio
    ram_allocation_ratio disk_allocation_ratio reserved_host_memory_mb reserved_host_disk_mb
    update_resources_interval service_down_time report_interval host debug transport_url oslo_messaging_rabbit_ssl
    oslo_messaging_rabbit_ssl_ca_file oslo_messaging_rabbit_ssl_cert_file oslo_messaging_rabbit_ssl_key_file
    oslo_messaging_rabbit_ssl_version connection_uri virt_type num_pcie_ports enabled_mdev_types mdev_types
    auth_strategy http_basic_auth_user_file image_dir keep_days workers otlp_endpoint neutron_endpoint_override
    neutron_auth_type neutron_auth_url neutron_username neutron_password neutron_project_name
    neutron_user_domain_name neutron_project_domain_name neutron_region_name neutron_valid_interfaces neutron_cafile
    neutron_insecure neutron_timeout neutron_physnets neutron_tunnel_numa_nodes neutron_physnet_sections
    database_connection accelerator_device_spec arq_binding_timeout cyborg_endpoint_override cyborg_auth_type
    cyborg_auth_url cyborg_username cyborg_password cyborg_project_name cyborg_user_domain_name
    cyborg_project_domain_name cyborg_region_name cyborg_valid_interfaces cyborg_cafile cyborg_insecure
    placement_endpoint_override placement_auth_type placement_auth_url placement_username placement_password
    placement_project_name placement_user_domain_name placement_project_domain_name placement_region_name
    placement_valid_interfaces placement_cafile placement_insecure origins ignored_filters policy_file
    api_ssl_cert_file api_ssl_key_file api_ssl_ca_file api_public_endpoint api_enable_instance_password
    keystone_authtoken_auth_type keystone_authtoken_auth_url keystone_authtoken_username keystone_authtoken_password
    keystone_authtoken_project_name keystone_authtoken_user_domain_name keystone_authtoken_project_domain_name
    keystone_authtoken_region_name keystone_authtoken_cafile keystone_authtoken_insecure
    keystone_authtoken_www_authenticate_uri keystone_authtoken_interface keystone_authtoken_token_cache_time
    keystone_authtoken_service_token_roles oslo_limit_endpoint_id vif_plugging_timeout vif_plugging_is_fatal
    ovsdb_connection glance_endpoint_override glance_auth_type glance_auth_url glance_username glance_password
    glance_project_name glance_user_domain_name glance_project_domain_name glance_region_name
    glance_valid_interfaces glance_cafile glance_insecure glance_timeout image_cache_keep_seconds
    migration_inbound_addr migration_ssh_command migration_rsync_root max_instances_per_host max_io_ops_per_host
    ram_weight_multiplier cpu_weight_multiplier disk_weight_multiplier limit_tenants_to_placement_aggregate
    placement_aggregate_required_for_tenants enable_isolated_aggregate_filtering resume_guests_state_on_host_boot
    vnc_enabled console_relay_address novnc_dir console_ticket_seconds pci_nvlink_group pci_fabric_manager_command
    pci_nvlink_module_ids resize_confirm_window
"""

RENAMED: dict[str, dict[str, str]] = {
    "jetbridge.api.compute.server_create": {"wish_of": "nic_request_of", "Placement": "Destination"},
    "jetbridge.api.compute.server_requests": {"MOST_SERVERS": "MAX_SERVERS", "MOST_TAGS": "MAX_TAGS"},
    "jetbridge.api.compute.server_views": {"Surroundings": "RelatedData", "surroundings": "related_data"},
    "jetbridge.api.compute.usage": {"Asked": "UsageQuery"},
    "jetbridge.api.middleware.guards": {"complaint_about": "refusal_reason"},
    "jetbridge.api.middleware.http": {"RequestFrame": "RequestMiddleware"},
    "jetbridge.api.network.ports": {"MOST_PROFILE": "MAX_PROFILE_LENGTH"},
    "jetbridge.api.network.routes": {
        "NOTHING_INSTEAD": "UNSUPPORTED_REASON",
    },
    "jetbridge.cli.machine.demo.accelerator": {
        "AcceleratorStory": "AcceleratorResults",
        "tell_of_accelerators": "run_accelerator_demo",
    },
    "jetbridge.cli.machine.demo.passthrough": {"Story": "DemoResults", "Journey": "DemoRun"},
    "jetbridge.cli.machine.demo.printer": {"Teller": "Printer"},
    "jetbridge.compute.devices.accelerator.requests": {
        "LOOK_SECONDS": "POLL_SECONDS",
        "drop_stray_accelerators": "drop_orphaned_accelerators",
    },
    "jetbridge.compute.devices.base": {"Finding": "AuditFinding"},
    "jetbridge.compute.devices.vgpu.cards": {
        "look": "read_vgpus",
        "note_cards": "store_cards",
        "current_shares": "current_capacities",
    },
    "jetbridge.compute.devices.vgpu.lifecycle": {"unmake": "clear_vendor_types", "take_down": "remove_unassigned"},
    "jetbridge.compute.reporting.allocations": {
        "judge": "classify_consumers",
        "TakenBack": "RemovedOrphans",
        "take_back_strays": "remove_orphaned_allocations",
    },
    "jetbridge.compute.reporting.outdated": {"is_put_right": "refresh_excludes_selection"},
    "jetbridge.compute.reporting.provider_writer": {"Placed": "ExistingProvider"},
    "jetbridge.config.options": {
        "nearest(likeness)": "cutoff",
        "nearest_option(likeness)": "cutoff",
        "SECTIONS_OF_FILES_ALONE": "CONFIG_FILE_ONLY_SECTIONS",
        "OF_HOSTS": "PER_HOST_OPTIONS",
        "OF_AGENTS": "AGENT_FIELDS",
    },
    "jetbridge.config.settings": {"Settings.__init__(*)": _SETTINGS_ORDER},
    "jetbridge.db.sqlite_file": {"fold": "checkpoint"},
    "jetbridge.errors": {"in_words": "error_text"},
    "jetbridge.journey.spans": {"Seams": "HopTracer", "Crossing": "HopSpan"},
    "jetbridge.mdev.capacity": {
        "Share": "CardCapacity",
        "shares": "capacities",
        "lost": "missing_vgpus",
        "idle_of(share)": "capacity",
    },
    "jetbridge.mdev.choice": {"Wanted": "VgpuRequest"},
    "jetbridge.model.events": {"Seam": "HopKind", "SeamEvent": "HopEvent"},
    "jetbridge.model.host_state": {
        "Look": "Fingerprint",
        "HostState.look": "fingerprint",
        "HostState.share_look": "intern_fingerprint",
        "HostState.share_look(look)": "fingerprint",
    },
    "jetbridge.model.network": {"Port.wish": "attributes"},
    "jetbridge.model.provider": {"Seen": "ObservedProvider"},
    "jetbridge.model.verdict": {"MOST_HOSTS_NAMED": "MAX_HOSTS_NAMED"},
    "jetbridge.numa.devices": {
        "MOST_TOGETHER": "MAX_TOGETHER",
        "MOST_DEMANDS": "MAX_DEMANDS",
        "Devices.looks": "fingerprints",
    },
    "jetbridge.numa.order": {"Judged": "ScoredChoice", "ordered_cells(judged)": "fit_on_nodes"},
    "jetbridge.numa.request": {"Asked": "FlavorImageSetting"},
    "jetbridge.numa.search": {"Answer": "Result"},
    "jetbridge.pci.choice": {"Take": "PoolPick"},
    "jetbridge.pci.device": {
        "LIFE": "TRANSITIONS",
        "unit_mates": "inseparable_devices",
        "settled": "corrected_statuses",
    },
    "jetbridge.pci.eligible": {
        "Situation": "FitContext",
        "GIVEN_BY_NAME": "EXPLICIT_TYPES",
        "together": "without_conflicting_pfs",
        "near": "by_numa_policy",
    },
    "jetbridge.pci.existing": {"in_all": "describe_totals", "with_devices": "aliases_with_devices"},
    "jetbridge.pci.explain": {"GIVE_TO_ALIASES": "PHYSNET_ADVICE"},
    "jetbridge.pci.fit": {"Take": "PoolPick", "MOST_ORDERS": "MAX_ORDERS"},
    "jetbridge.pci.health": {"blamed": "faulty_devices_in", "inherited": "with_inherited_problems"},
    "jetbridge.pci.iommu": {"wire": "derive_wiring"},
    "jetbridge.pci.matcher": {"Wanted": "PoolMatcher"},
    "jetbridge.pci.pool": {"Pool.look": "fingerprint"},
    "jetbridge.pci.port": {"PortWish": "PortAttributes", "request_of_port(wish)": "port"},
    "jetbridge.placement.auth": {"Door": "AuthMiddleware"},
    "jetbridge.reasons": {"UNASKED": "NOT_CHECKED_IN_PLACEMENT"},
    "jetbridge.rpc.rabbit_bus": {"OsloBus": "RabbitBus", "anyone": "serves_all"},
    "jetbridge.scheduler.allocation": {"Placing": "Allocator"},
    "jetbridge.scheduler.cache": {"Memo": "FilterCache"},
    "jetbridge.scheduler.filters.loader": {
        "OWN": "IMPLEMENTED",
        "OTHERS": "NOT_IMPLEMENTED",
        "BUILT_IN": "ALWAYS_APPLIED",
    },
    "jetbridge.scheduler.pending": {"InFlight": "PendingServers"},
    "jetbridge.scheduler.select": {"Choosing": "SelectionOptions"},
    "jetbridge.service.allinone": {
        "AllInOne.seams": "hops",
        "NAMED": "MAX_NAMED",
        "AllInOne.builds_under_way": "running_operations",
    },
    "jetbridge.service.conductor_tasks": {"Conducting": "ConductorTasks"},
    "jetbridge.steps.observer": {"nobody": "no_observer"},
    "jetbridge.steps.runner": {"Job": "StepRun"},
    "jetbridge.service.http": {"bound": "bind_socket"},
    "jetbridge.service.placement": {"EmbeddedPlacement.settle": "wait_until_serving"},
    "jetbridge.service.http_api": {"open_front": "start_http_api"},
    "jetbridge.service.liveness": {"gone_owners": "dead_owners", "LOOK_SECONDS": "POLL_SECONDS", "NAMED": "MAX_NAMED"},
}
"""The old and new names in each module, by its current path.

An old name is ``name``, ``Class.attribute`` or ``function(keyword)``. ``Class.method(*)`` gives the former order of
its parameters. Entries apply in order. Type checkers do not see the aliases, so they report any use of an old name in
Jetbridge itself.
"""


class MovedModules:
    """Import hook that resolves an old path to the same module object as the new path."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        if name not in MOVED:
            return None
        if MOVED[name].startswith(f"{name}."):
            return None  # the module became a package of the same name, which uses ``former_names``
        # Subclassing importlib.abc.Loader would slow down the start of every command.
        return ModuleSpec(name, self)  # type: ignore[arg-type]

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = import_module(MOVED[module.__name__])


class RenamedNames:
    """Import hook that adds the old names to a module of ``RENAMED`` once its code has run."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path, target) if name in RENAMED else None
        if spec is not None:
            spec.loader = _AliasingLoader(spec.loader)  # type: ignore[assignment]
        return spec


class _AliasingLoader:
    def __init__(self, loader: Any) -> None:
        self._loader = loader

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        self._loader.exec_module(module)
        for old, new in RENAMED[module.__name__].items():
            _add_alias(module, old, new)


def _add_alias(module: ModuleType, old: str, new: str) -> None:
    path, _, keyword = old.removesuffix(")").partition("(")
    class_name, _, name = path.rpartition(".")
    owner = getattr(module, class_name) if class_name else module
    if keyword == "*":
        alias = _with_old_order(getattr(owner, name), new.split())
    elif keyword:
        alias = _with_old_keyword(getattr(owner, name), keyword, new)
    elif not class_name or isinstance(getattr(owner, new, None), FunctionType):
        alias = getattr(owner, new)
    else:
        alias = property(lambda self: getattr(self, new), lambda self, value: setattr(self, new, value))
    setattr(owner, name, alias)


def _with_old_keyword(function: Callable[..., Any], old: str, new: str) -> Any:
    @wraps(function)
    def call(*args: Any, **kwargs: Any) -> Any:
        if old in kwargs:
            value = kwargs.pop(old)
            return function(*args, **kwargs, **{new: value})
        return function(*args, **kwargs)

    return call


def _with_old_order(method: Callable[..., Any], names: Sequence[str]) -> Any:
    @wraps(method)
    def call(self: object, *args: Any, **kwargs: Any) -> Any:
        return method(self, **dict(zip(names[: len(args)], args, strict=True)), **kwargs)

    return call


def former_names(package: str) -> Callable[[str], Any]:
    """Return a ``__getattr__`` for a package that replaced a module of the same name."""

    def lookup(name: str) -> Any:
        if name.startswith("__") or find_spec(f"{package}.{name}"):
            raise AttributeError(f"module {package!r} has no attribute {name!r}")
        return getattr(import_module(MOVED[package]), name)

    return lookup
