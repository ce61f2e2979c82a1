# Pattern of test ids: the reason for leaving them out.
'compute\.volumes\.test_volume(_snapshots|s_get|s_list|s_negative)\.': The deprecated proxy for volumes is not served.
'(?i:multi_?attach)': Multi-attach volumes are refused.
'test_volume_swap|test_update_attached_volume_with_nonexistent_volume_in_body': Swapping an attached volume is refused.
test_assisted_volume_snapshots: Only Cinder's NFS drivers use assisted snapshots, and NFS volumes are refused.
test_rebuild_volume_backed_server: The rebuild of a volume-backed server is refused.
'(?i:floating)': The deprecated proxy for floating IPs is read-only.
'(?i:security_?group|secgroup)': The deprecated proxy for security groups is read-only.
'admin\.test_hosts': The deprecated os-hosts API is not served.
test_list_extensions: It expects the extension for os-hosts.
'\.test_(tenant_)?networks\.': The deprecated network proxies are not served.
test_instance_usage_audit_log: There is no periodic usage audit. `jetbridge usage` reports usage.
test_live_migration: Live migration is not supported.
'suspend|test_resume_|test_migrate_server_invalid_state': They suspend a server, which is not supported.
ServerStableDeviceRescueTest: The rescue image's format chooses its drive, not hw_rescue_device and hw_rescue_bus.
test_stable_device_rescue_bfv_blank_volume: It creates a server from a disk image and a blank boot volume, which needs an ISO.
test_create_backup: Rotated backups are not supported. Snapshots are.
test_restore_: There is no soft delete.
test_server_diagnostics: Guest diagnostics are not served.
test_inject_network_info: Network data reaches a guest only on its config drive.
'\.test_server_password\.': A guest stores its password through the metadata service, and there is none.
test_keypairsv22_create_list_show_with_type: Key pairs of type x509 are not supported.
'QuotasAdmin(Test|NegativeTest)': They create projects, which the embedded Identity API cannot.
test_create_server_multi_nic: Members cannot create embedded networks or subnets.
'test_create_image_from_(stopped|paused)_server': They read Glance's tasks API, which the embedded Image API lacks.
test_list_api_versions: It expects the legacy v2.0 API.
'test_delete_image_blank_id|test_get_usage_tenant_with_empty_tenant_id': A trailing slash names the collection, not an empty id.
