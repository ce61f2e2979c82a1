BEGIN TRANSACTION;
CREATE TABLE accelerator_requests (
	id INTEGER NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	state VARCHAR(16) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	device_profile_name VARCHAR(255) NOT NULL, 
	device_profile_group_id INTEGER NOT NULL, 
	profile_group TEXT NOT NULL, 
	hostname VARCHAR(255), 
	device_rp_uuid VARCHAR(36), 
	instance_uuid VARCHAR(36), 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_accelerator_requests PRIMARY KEY (id), 
	CONSTRAINT uq_accelerator_requests_uuid UNIQUE (uuid)
);
CREATE TABLE accelerators (
	id INTEGER NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	device_uuid VARCHAR(36) NOT NULL, 
	compute_node_id INTEGER NOT NULL, 
	hostname VARCHAR(255) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	address VARCHAR(12) NOT NULL, 
	vendor_id VARCHAR(4) NOT NULL, 
	product_id VARCHAR(4) NOT NULL, 
	device_type VARCHAR(16) NOT NULL, 
	resource_class VARCHAR(255) NOT NULL, 
	traits TEXT NOT NULL, 
	enabled BOOLEAN NOT NULL, 
	rp_uuid VARCHAR(36), 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_accelerators PRIMARY KEY (id), 
	CONSTRAINT uq_accelerators_compute_node_id_address UNIQUE (compute_node_id, address), 
	CONSTRAINT uq_accelerators_device_uuid UNIQUE (device_uuid), 
	CONSTRAINT uq_accelerators_uuid UNIQUE (uuid)
);
CREATE TABLE aggregate_hosts (
	aggregate_id INTEGER NOT NULL, 
	host VARCHAR(255) NOT NULL, 
	CONSTRAINT pk_aggregate_hosts PRIMARY KEY (aggregate_id, host)
);
CREATE TABLE aggregate_metadata (
	aggregate_id INTEGER NOT NULL, 
	"key" VARCHAR(255) NOT NULL, 
	value VARCHAR(255) NOT NULL, 
	CONSTRAINT pk_aggregate_metadata PRIMARY KEY (aggregate_id, "key")
);
CREATE TABLE aggregates (
	id INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT, 
	uuid VARCHAR(36) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	created_at DATETIME NOT NULL, 
	updated_at DATETIME, 
	CONSTRAINT uq_aggregates_uuid UNIQUE (uuid), 
	CONSTRAINT uq_aggregates_name UNIQUE (name)
);
CREATE TABLE alembic_version (
	version_num VARCHAR(32) NOT NULL, 
	CONSTRAINT alembic_version_pkc PRIMARY KEY (version_num)
);
INSERT INTO "alembic_version" VALUES('0054');
CREATE TABLE application_credentials (
	id VARCHAR(32) NOT NULL, 
	user_id VARCHAR(64) NOT NULL, 
	project_id VARCHAR(64) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	description TEXT, 
	secret_hash VARCHAR(64) NOT NULL, 
	roles TEXT NOT NULL, 
	expires_at DATETIME, 
	CONSTRAINT pk_application_credentials PRIMARY KEY (id)
);
CREATE TABLE attach_handles (
	id INTEGER NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	accelerator_id INTEGER NOT NULL, 
	attach_type VARCHAR(16) NOT NULL, 
	address VARCHAR(12) NOT NULL, 
	position INTEGER NOT NULL, 
	info TEXT NOT NULL, 
	condition VARCHAR(16) NOT NULL, 
	arq_uuid VARCHAR(36), 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_attach_handles PRIMARY KEY (id), 
	CONSTRAINT uq_attach_handles_accelerator_id_address_position UNIQUE (accelerator_id, address, position), 
	CONSTRAINT uq_attach_handles_arq_uuid UNIQUE (arq_uuid), 
	CONSTRAINT uq_attach_handles_uuid UNIQUE (uuid)
);
CREATE TABLE auth_tokens (
	digest VARCHAR(64) NOT NULL, 
	user_name TEXT NOT NULL, 
	credential VARCHAR(64) NOT NULL, 
	parent VARCHAR(64), 
	expires BIGINT NOT NULL, 
	CONSTRAINT pk_auth_tokens PRIMARY KEY (digest)
);
CREATE TABLE backups (
	id VARCHAR(36) NOT NULL, 
	kind VARCHAR(16) NOT NULL, 
	created_at DATETIME NOT NULL, 
	saved_at DATETIME, 
	error TEXT, 
	ended_at DATETIME, 
	CONSTRAINT pk_backups PRIMARY KEY (id)
);
CREATE TABLE block_devices (
	id INTEGER NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	volume_id VARCHAR(36), 
	device VARCHAR(255) NOT NULL, 
	slot INTEGER, 
	state VARCHAR(16) NOT NULL, 
	delete_on_termination BOOLEAN NOT NULL, 
	tag VARCHAR(255), 
	source TEXT, 
	compute_node_id INTEGER, 
	attachments TEXT NOT NULL, 
	pending BOOLEAN NOT NULL, 
	CONSTRAINT pk_block_devices PRIMARY KEY (id), 
	CONSTRAINT uq_block_devices_uuid UNIQUE (uuid), 
	CONSTRAINT uq_block_devices_volume_id UNIQUE (volume_id)
);
CREATE TABLE builds (
	id INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	kind VARCHAR(32) NOT NULL, 
	host VARCHAR(255), 
	step VARCHAR(64), 
	state VARCHAR(16) NOT NULL, 
	owner VARCHAR(255) NOT NULL, 
	heartbeat DATETIME NOT NULL, 
	attempts INTEGER NOT NULL, 
	tried_hosts TEXT NOT NULL, 
	alternates TEXT NOT NULL, 
	reason TEXT, 
	created_at DATETIME, 
	updated_at DATETIME, details TEXT, 
	CONSTRAINT pk_builds PRIMARY KEY (id)
);
INSERT INTO "builds" VALUES(1,'8135107d-ead3-4b94-bf96-64861204d5f1','build','h1','start','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:29.609752',0,'[]','[]',NULL,'2026-12-30 13:17:28.726197','2026-12-30 13:17:29.609752','{"action":"create","allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-de168819-4804-41df-9f69-2d3f484454c7","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{"compute_node_id":1,"generation":3,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload_started":false,"uuid":"41b0c1c5-f307-4b71-a3b3-a248af5734e4","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(2,'8135107d-ead3-4b94-bf96-64861204d5f1','stop-and-release',NULL,'update-allocation','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:31.721865',0,'[]','[]',NULL,'2026-12-30 13:17:30.963681','2026-12-30 13:17:31.721865','{"action":"stop","allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-bdecc95d-7bba-4572-b98a-66059a7d44b7","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload_started":false,"uuid":"5fa81dd0-e548-472b-95ca-92b7e00930f0","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(3,'c629866c-6c27-46a3-9be1-7dfcc4ea82e1','build','h1','start','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:32.406496',0,'[]','[]',NULL,'2026-12-30 13:17:32.059655','2026-12-30 13:17:32.406496','{"action":"create","allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-e821a8d9-fb2a-4f50-a6d6-9e0b99daffce","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":2,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{"compute_node_id":1,"generation":6,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload_started":false,"uuid":"90e48b58-b6e2-46c7-9460-2d5f286f8a47","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(4,'c629866c-6c27-46a3-9be1-7dfcc4ea82e1','stop-and-release',NULL,'update-allocation','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:33.052903',0,'[]','[]',NULL,'2026-12-30 13:17:32.605959','2026-12-30 13:17:33.052903','{"action":"stop","allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-bda155e0-64f5-49a4-acd5-55069b1adc08","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":2,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload_started":false,"uuid":"cea71079-4acc-4b22-b4d5-71643faa7ff5","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(5,'339acea7-fa7e-4fe4-a356-861befd25b6b','build','h1','start','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:33.603416',0,'[]','[]',NULL,'2026-12-30 13:17:33.288754','2026-12-30 13:17:33.603416','{"action":"create","allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-64b3dd16-232c-44c0-8c48-4dd5a7267f59","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":3,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{"compute_node_id":1,"generation":9,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload_started":false,"uuid":"12f1ceb5-28e5-46b5-b4a6-b93241b8e227","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(6,'339acea7-fa7e-4fe4-a356-861befd25b6b','stop-and-release',NULL,'update-allocation','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:34.250231',0,'[]','[]',NULL,'2026-12-30 13:17:33.841075','2026-12-30 13:17:34.250231','{"action":"stop","allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-f0fd68d5-6ecb-4db8-bd5c-825775d931f6","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":3,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload_started":false,"uuid":"b02b2be3-681f-4959-a095-61cdac10a724","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(7,'cb6a144e-eef0-4161-bd8e-2b3afb6ca547','build','h1','start','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:34.778416',0,'[]','[]',NULL,'2026-12-30 13:17:34.482542','2026-12-30 13:17:34.778416','{"action":"create","allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-f76f3cc4-8eee-452b-8d56-a0c8a21c2f03","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":4,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{"compute_node_id":1,"generation":12,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload_started":false,"uuid":"94f66aef-602b-4dce-9db4-e539bad82c4b","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(8,'cb6a144e-eef0-4161-bd8e-2b3afb6ca547','stop-and-release',NULL,'update-allocation','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:35.355346',0,'[]','[]',NULL,'2026-12-30 13:17:35.024777','2026-12-30 13:17:35.355346','{"action":"stop","allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-8d09a41d-0ba9-41b4-8b91-3dc02cd87982","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":4,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload_started":false,"uuid":"0f0448bc-35b4-479c-a4cf-187c1045e0fc","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(9,'74677a6a-1e1d-4f80-adee-12b67a73dc2a','build','h1','start','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:36.026715',0,'[]','[]',NULL,'2026-12-30 13:17:35.656170','2026-12-30 13:17:36.026715','{"action":"create","allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-0d1a1053-d469-46f3-9755-abf3f5cfee1d","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":5,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{"compute_node_id":1,"generation":15,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload_started":false,"uuid":"e99279e0-d181-4b04-97b6-838363e73427","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(10,'74677a6a-1e1d-4f80-adee-12b67a73dc2a','stop-and-release',NULL,'update-allocation','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:36.622801',0,'[]','[]',NULL,'2026-12-30 13:17:36.173959','2026-12-30 13:17:36.622801','{"action":"stop","allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-30b2bfc5-6808-4f4f-bee1-c5d2ab8e728c","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":5,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload_started":false,"uuid":"ba35d462-14b0-472b-b5f5-4d6686a22cd3","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(11,'8611db32-3146-4fdf-8472-5b369f167905','build','h1','start','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:37.167179',0,'[]','[]',NULL,'2026-12-30 13:17:36.808577','2026-12-30 13:17:37.167179','{"action":"create","allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-eb35ccd9-228e-4534-bb76-b140fb8cfdda","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":6,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{"compute_node_id":1,"generation":18,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload_started":false,"uuid":"77b0af7c-c785-4f24-a1f5-aa7539ca7a59","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(12,'8611db32-3146-4fdf-8472-5b369f167905','shelve',NULL,'finish','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:38.200744',0,'[]','[]',NULL,'2026-12-30 13:17:37.424748','2026-12-30 13:17:38.200744','{"action":"shelve","allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-24918c12-8a6e-4d21-896e-e498d7cfa765","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":"9eff286d-49a2-4c8f-8910-8865283d99e9","imported":null,"keep_image":false,"layout":"<domain><os><type arch=\"x86_64\" machine=\"q35\">hvm</type></os><devices><controller type=\"pci\" index=\"0\" model=\"pcie-root\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/></devices></domain>","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":6,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":"h1","rescue":{},"root_gb":0,"selection":{},"shared":{},"source":"502cc95f-a99d-443f-9659-1b948d54f7a7","source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload_started":true,"uuid":"9eff286d-49a2-4c8f-8910-8865283d99e9","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(13,'8135107d-ead3-4b94-bf96-64861204d5f1','claim-and-start','h1','spawn','running','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:44.535803',0,'[]','[]',NULL,'2026-12-30 13:17:38.546140','2026-12-30 13:17:38.857306','{"action":"start","allocations":{"6fce5b02-57db-45d0-8fb5-b3d20c588568":{"148848a7-4771-474f-a7f9-cbe84a774032":{"DISK_GB":1,"MEMORY_MB":512,"VCPU":1}},"97aa39af-aeda-410b-a41e-3876985abfdf":{"148848a7-4771-474f-a7f9-cbe84a774032":{"DISK_GB":1}}},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-0f888d52-b929-4e88-986e-c38781047e95","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{"compute_node_id":1,"generation":22,"host":"h1","providers":{}},"shared":{},"source":"97aa39af-aeda-410b-a41e-3876985abfdf","source_host":"h1","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"37bf4e23-a97b-49c4-933d-9b25e272f93f","id":1,"is_public":true,"memory_mb":512,"name":"spawning","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"8135107d-ead3-4b94-bf96-64861204d5f1","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"bc74bcd2-ec51-4078-ae3f-cd37ba39b05c","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"6fce5b02-57db-45d0-8fb5-b3d20c588568","target_host":"h1","upload_started":false,"uuid":"2557ee5c-ea77-4f64-b75d-ac32385c56b6","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(14,'f798a366-0cec-44c1-ac7b-567e2676d7f3','build','h1','start','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:39.344509',0,'[]','[]',NULL,'2026-12-30 13:17:38.982173','2026-12-30 13:17:39.344509','{"action":"create","allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-61eef972-7c3e-4141-bc24-4feb31a72706","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":7,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{"compute_node_id":1,"generation":23,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload_started":false,"uuid":"f348d8e5-35d7-4021-84f7-ba147398f145","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(15,'535bc2c0-22b4-4764-a9d0-bbc03d317562','build','h1','start','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:40.018650',0,'[]','[]',NULL,'2026-12-30 13:17:39.663328','2026-12-30 13:17:40.018650','{"action":"create","allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-103b6926-a4c1-4b4c-a937-b93840def30f","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":8,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{"compute_node_id":1,"generation":25,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload_started":false,"uuid":"5f3bd4d2-7bf0-4d49-9576-0e3030ef6f91","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(16,'2bb42efa-08f3-44c0-ad41-9adb7c881286','build','h1','start','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:41.907406',0,'[]','[]',NULL,'2026-12-30 13:17:40.627243','2026-12-30 13:17:41.907406','{"action":"create","allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-12858351-e2e6-4e12-b372-f532659f735b","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":9,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{"compute_node_id":1,"generation":28,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload_started":false,"uuid":"5e82aa71-f241-43f2-85e3-37022485f7c6","volume":null,"volume_gb":0,"waited":true,"without_gpus":false}');
INSERT INTO "builds" VALUES(17,'535bc2c0-22b4-4764-a9d0-bbc03d317562','stop-and-release',NULL,'requeue','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:41.430215',0,'[]','[]',NULL,'2026-12-30 13:17:40.946928','2026-12-30 13:17:41.430215','{"action":"release","allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-65fa1024-1b8f-4fa4-bada-c2ab54a1dc6b","roles":["admin"],"user":"preemption"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":60,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":8,"parent":null,"preempted":true,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload_started":false,"uuid":"90fe1ad5-3802-41d4-91ce-fc8f4125ac6f","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(18,'535bc2c0-22b4-4764-a9d0-bbc03d317562','move-and-start',NULL,'requeue','failed','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:42.991588',0,'[]','[]','fetch_disk failed on h2: No space left on device (step transfer-disks)','2026-12-30 13:17:41.454499','2026-12-30 13:17:42.991588','{"action":"start","allocations":{"a642d09b-3f36-4326-b3fc-415317f40a1e":{"464eec05-e539-455b-80ac-cff2e3e0a8ce":{"DISK_GB":1}},"eb17b5ef-ad07-4b33-a65a-3d466e63e8e3":{"148848a7-4771-474f-a7f9-cbe84a774032":{"DISK_GB":1}}},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-783ef296-1d62-4226-ae73-b09d4017bb17","roles":["admin"],"user":"preemption"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":"fetch_disk failed on h2: No space left on device (step transfer-disks)","error_code":"HypervisorError","export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"<domain><os><type arch=\"x86_64\" machine=\"q35\">hvm</type></os><devices><controller type=\"pci\" index=\"0\" model=\"pcie-root\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/></devices></domain>","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":8,"parent":null,"preempted":true,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":"h2","rescue":{},"root_gb":0,"selection":{"compute_node_id":2,"generation":3,"host":"h2","providers":{}},"shared":{},"source":"eb17b5ef-ad07-4b33-a65a-3d466e63e8e3","source_host":"h1","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:preemptible":"true","jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"59700176-8e02-40c0-9e02-4d893c685b6f","id":8,"is_public":true,"memory_mb":0,"name":"preempted","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":null,"image":{"id":"9eff286d-49a2-4c8f-8910-8865283d99e9","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}},"instance_uuid":"535bc2c0-22b4-4764-a9d0-bbc03d317562","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:preemptible":"true","jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"59700176-8e02-40c0-9e02-4d893c685b6f","id":8,"is_public":true,"memory_mb":512,"name":"preempted","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"535dd7f8-9baa-4c63-934c-a7883120a692","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"a642d09b-3f36-4326-b3fc-415317f40a1e","target_host":"h2","upload_started":false,"uuid":"039fef71-6293-4c94-b396-b85b984ed0cb","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(19,'535bc2c0-22b4-4764-a9d0-bbc03d317562','claim-and-start',NULL,'wait','waiting','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:43.198411',0,'[]','[]',NULL,'2026-12-30 13:17:43.024933','2026-12-30 13:17:43.198411','{"action":"start","allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-d30376a5-fc19-45c5-97c2-010d733f7514","roles":["admin"],"user":"preemption"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":8,"parent":null,"preempted":true,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{},"shared":{},"source":"eb17b5ef-ad07-4b33-a65a-3d466e63e8e3","source_host":"h1","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:preemptible":"true","jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"59700176-8e02-40c0-9e02-4d893c685b6f","id":8,"is_public":true,"memory_mb":512,"name":"preempted","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"home":"h1","image":{"id":"9eff286d-49a2-4c8f-8910-8865283d99e9","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}},"instance_uuid":"535bc2c0-22b4-4764-a9d0-bbc03d317562","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"535dd7f8-9baa-4c63-934c-a7883120a692","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"349d85a0-3a5a-4910-9fa6-48e5da8062df","target_host":null,"upload_started":false,"uuid":"d215db70-ba30-4aa8-8c97-9ae647ea56b3","volume":null,"volume_gb":0,"waited":true,"without_gpus":false}');
INSERT INTO "builds" VALUES(20,'c629866c-6c27-46a3-9be1-7dfcc4ea82e1','move-and-start','h2','transfer-disks','running','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:44.535803',0,'[]','[]',NULL,'2026-12-30 13:17:43.760676','2026-12-30 13:17:44.310793','{"action":"start","allocations":{"99354cf7-e730-4b43-92da-cba037864e62":{"148848a7-4771-474f-a7f9-cbe84a774032":{"DISK_GB":1}},"a35c15fa-6329-4810-a8fc-bd20850485c0":{"464eec05-e539-455b-80ac-cff2e3e0a8ce":{"DISK_GB":1}}},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-4de933a8-00d5-470d-a52e-158ea092c4c8","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"<domain><os><type arch=\"x86_64\" machine=\"q35\">hvm</type></os><devices><controller type=\"pci\" index=\"0\" model=\"pcie-root\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/></devices></domain>","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":2,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{"compute_node_id":2,"generation":6,"host":"h2","providers":{}},"shared":{},"source":"99354cf7-e730-4b43-92da-cba037864e62","source_host":"h1","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"546cf9d0-2d20-4bc9-a1bb-2bddea76e2d5","id":2,"is_public":true,"memory_mb":0,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"c629866c-6c27-46a3-9be1-7dfcc4ea82e1","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"546cf9d0-2d20-4bc9-a1bb-2bddea76e2d5","id":2,"is_public":true,"memory_mb":512,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"a1de58ad-edef-4ad9-adbc-b0addad843dd","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"a35c15fa-6329-4810-a8fc-bd20850485c0","target_host":"h2","upload_started":false,"uuid":"04119780-7f07-4b2e-bd80-6fd35c51b04b","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(21,'a695cef5-b69a-4ddf-b14e-ec856f90ac61','build','h2','start','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:44.769363',0,'[]','[]',NULL,'2026-12-30 13:17:44.427129','2026-12-30 13:17:44.769363','{"action":"create","allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-d2bc9796-c6e9-415c-a7f4-e5c47510727c","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":10,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{"compute_node_id":2,"generation":7,"host":"h2","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h2","upload_started":false,"uuid":"8c851419-cc1b-483a-b3e9-2f523b3bd7bd","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(22,'ac336b5e-a490-45bb-bdc5-2f4819c29f88','build','h2','start','done','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:45.586287',0,'[]','[]',NULL,'2026-12-30 13:17:45.047602','2026-12-30 13:17:45.586287','{"action":"create","allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-a52620e9-2a9d-441f-9b58-59476f0d5ba8","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":11,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{"compute_node_id":2,"generation":9,"host":"h2","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h2","upload_started":false,"uuid":"d2419566-4580-488c-b0a7-e11c6012e73a","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(23,'339acea7-fa7e-4fe4-a356-861befd25b6b','claim-and-rescue','h1','claim-again','running','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:46.386484',0,'[]','[]',NULL,'2026-12-30 13:17:46.082853','2026-12-30 13:17:46.386484','{"action":"rescue","allocations":{"5e4eca32-7375-46df-ab2e-21aa2ebc6d26":{"148848a7-4771-474f-a7f9-cbe84a774032":{"DISK_GB":1}},"bdcabaef-e011-4b82-b5bc-a44f66a8c8eb":{"148848a7-4771-474f-a7f9-cbe84a774032":{"DISK_GB":1,"MEMORY_MB":512,"VCPU":1}}},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-ba6a94fa-0fb9-479f-920d-0020f79d6966","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":3,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{"image_id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","key":null,"properties":{"description":"Boots, writes one line on the serial console, halts"},"size_gb":3},"root_gb":0,"selection":{"compute_node_id":1,"generation":30,"host":"h1","providers":{}},"shared":{},"source":"5e4eca32-7375-46df-ab2e-21aa2ebc6d26","source_host":"h1","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"cfec3aaa-de55-4922-aa44-a75585916b32","id":3,"is_public":true,"memory_mb":512,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"339acea7-fa7e-4fe4-a356-861befd25b6b","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"cfec3aaa-de55-4922-aa44-a75585916b32","id":3,"is_public":true,"memory_mb":512,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"without_gpus","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"dd7e9d05-ab2c-40f5-a04d-880a7ec9698f","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":false,"suspects":[],"swapped":false,"target":"bdcabaef-e011-4b82-b5bc-a44f66a8c8eb","target_host":"h1","upload_started":false,"uuid":"78a7b086-358d-44aa-acc0-f03750a6bfaf","volume":null,"volume_gb":0,"waited":false,"without_gpus":true}');
INSERT INTO "builds" VALUES(24,'74677a6a-1e1d-4f80-adee-12b67a73dc2a','claim-and-start',NULL,'wait','waiting','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:46.879042',0,'[]','[]',NULL,'2026-12-30 13:17:46.585180','2026-12-30 13:17:46.879042','{"action":"start","allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-1575ca58-cdf5-4c14-b27f-39ee1510b15b","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":5,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{},"shared":{},"source":"9a0caed3-8e13-4c3f-8ea4-0b884cc27d27","source_host":"h1","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"6b45e669-58c9-493c-b1cc-8bb4cf4344b4","id":5,"is_public":true,"memory_mb":512,"name":"waiting-start","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"74677a6a-1e1d-4f80-adee-12b67a73dc2a","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"9fe3a83d-a8f1-4eb7-a0ba-45c66383217e","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"046e5a2a-1bc7-4678-8c3d-e96de500633c","target_host":null,"upload_started":false,"uuid":"025d0703-6d15-4e2a-9397-fbd1ee759375","volume":null,"volume_gb":0,"waited":true,"without_gpus":false}');
INSERT INTO "builds" VALUES(25,'8611db32-3146-4fdf-8472-5b369f167905','unshelve',NULL,'wait','waiting','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:47.384401',0,'[]','[]',NULL,'2026-12-30 13:17:47.168161','2026-12-30 13:17:47.384401','{"action":"unshelve","allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-66944ec4-46a0-4643-b5c1-7e2d4ffb9f62","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":6,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{},"shared":{},"source":null,"source_host":null,"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"897354c7-12fb-44e7-bffd-c563a06c02d1","id":6,"is_public":true,"memory_mb":512,"name":"waiting-unshelve","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"cf040587-0e9e-4a8d-9f4c-8eceec7f29e6","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"43a46cb5-c780-4d53-a7fd-ba058bd17737","target_host":null,"upload_started":false,"uuid":"f518baa8-974c-4467-aa62-bd9a2e30ed81","volume":null,"volume_gb":0,"waited":true,"without_gpus":false}');
INSERT INTO "builds" VALUES(26,'4e713a80-329d-4582-a3db-2b55e5c3b883','build',NULL,'wait','waiting','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:47.912752',0,'[]','[]',NULL,'2026-12-30 13:17:47.638825','2026-12-30 13:17:47.912752','{"action":"create","allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-6a104643-0e0f-489a-a54f-11dc6d64a1ab","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":12,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload_started":false,"uuid":"9bfb63a1-fdda-4870-8a09-fe1b7dd5861b","volume":null,"volume_gb":0,"waited":true,"without_gpus":false}');
INSERT INTO "builds" VALUES(27,'cb6a144e-eef0-4161-bd8e-2b3afb6ca547','claim-and-start',NULL,'schedule','running','vm:517:18f60a7e9d0b7512','2026-12-30 13:17:48.247382',0,'[]','[]',NULL,'2026-12-30 13:17:48.235618','2026-12-30 13:17:48.247382','{"action":"start","allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-9f4d7a2d-ac7d-4dac-b854-78901879d0e1","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":4,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"root_gb":0,"selection":{},"shared":{},"source":"b9c68072-2f8d-4f95-aa2d-dfed189b5ad2","source_host":"h1","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"f8b6033e-6e5f-4d22-9523-48b4d9ae955f","id":4,"is_public":true,"memory_mb":512,"name":"scheduling","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"cb6a144e-eef0-4161-bd8e-2b3afb6ca547","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"f8b6033e-6e5f-4d22-9523-48b4d9ae955f","id":4,"is_public":true,"memory_mb":512,"name":"scheduling","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"without_gpus","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"e4371b47-f975-4918-b7df-d5423902b22e","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload_started":false,"uuid":"e96e21bf-a4ee-4e50-9a53-4bdc421d6224","volume":null,"volume_gb":0,"waited":false,"without_gpus":true}');
CREATE TABLE claims (
	id INTEGER NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	role VARCHAR(16) NOT NULL, 
	host VARCHAR(255) NOT NULL, 
	compute_node_id INTEGER NOT NULL, 
	vcpus INTEGER NOT NULL, 
	memory_mb INTEGER NOT NULL, 
	disk_gb INTEGER NOT NULL, 
	numa_topology TEXT, 
	request_spec TEXT, 
	folder VARCHAR(255), 
	keep_disk BOOLEAN NOT NULL, 
	created_at DATETIME, disk_bytes BIGINT, image_bytes BIGINT, volume_bytes BIGINT, manual_edits VARCHAR(255), 
	CONSTRAINT pk_claims PRIMARY KEY (id), 
	CONSTRAINT uq_claims_uuid UNIQUE (uuid)
);
INSERT INTO "claims" VALUES(1,'97aa39af-aeda-410b-a41e-3876985abfdf','8135107d-ead3-4b94-bf96-64861204d5f1','current','h1',1,1,512,1,NULL,NULL,NULL,0,'2026-12-30 13:17:29.393040',158,1048576,0,NULL);
INSERT INTO "claims" VALUES(2,'99354cf7-e730-4b43-92da-cba037864e62','c629866c-6c27-46a3-9be1-7dfcc4ea82e1','current','h1',1,0,0,1,NULL,NULL,NULL,0,'2026-12-30 13:17:32.271376',157,1048576,0,NULL);
INSERT INTO "claims" VALUES(3,'5e4eca32-7375-46df-ab2e-21aa2ebc6d26','339acea7-fa7e-4fe4-a356-861befd25b6b','current','h1',1,0,0,1,NULL,NULL,NULL,0,'2026-12-30 13:17:33.518471',158,1048576,0,NULL);
INSERT INTO "claims" VALUES(4,'b9c68072-2f8d-4f95-aa2d-dfed189b5ad2','cb6a144e-eef0-4161-bd8e-2b3afb6ca547','current','h1',1,0,0,1,NULL,NULL,NULL,0,'2026-12-30 13:17:34.686057',160,1048576,0,NULL);
INSERT INTO "claims" VALUES(5,'9a0caed3-8e13-4c3f-8ea4-0b884cc27d27','74677a6a-1e1d-4f80-adee-12b67a73dc2a','current','h1',1,0,0,1,NULL,NULL,NULL,0,'2026-12-30 13:17:35.883112',163,1048576,0,NULL);
INSERT INTO "claims" VALUES(6,'714e2bcf-93b0-4a84-b9d4-8ee34cbdf3ba','f798a366-0cec-44c1-ac7b-567e2676d7f3','current','h1',1,1,512,1,NULL,NULL,NULL,0,'2026-12-30 13:17:39.219349',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(7,'eb17b5ef-ad07-4b33-a65a-3d466e63e8e3','535bc2c0-22b4-4764-a9d0-bbc03d317562','current','h1',1,0,0,1,NULL,NULL,NULL,0,'2026-12-30 13:17:39.892120',159,512,0,NULL);
INSERT INTO "claims" VALUES(8,'50933130-1bfe-473b-a1ee-8d43006ebd51','2bb42efa-08f3-44c0-ad41-9adb7c881286','current','h1',1,1,512,1,NULL,NULL,NULL,0,'2026-12-30 13:17:41.683994',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(9,'a35c15fa-6329-4810-a8fc-bd20850485c0','c629866c-6c27-46a3-9be1-7dfcc4ea82e1','incoming','h2',2,0,0,1,NULL,'{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"546cf9d0-2d20-4bc9-a1bb-2bddea76e2d5","id":2,"is_public":true,"memory_mb":0,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"c629866c-6c27-46a3-9be1-7dfcc4ea82e1","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"546cf9d0-2d20-4bc9-a1bb-2bddea76e2d5","id":2,"is_public":true,"memory_mb":512,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"a1de58ad-edef-4ad9-adbc-b0addad843dd","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','instance-00000002_a35c15fa',0,'2026-12-30 13:17:44.132410',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(10,'09d6221b-28d2-4867-9e53-d5b4eaaa5151','a695cef5-b69a-4ddf-b14e-ec856f90ac61','current','h2',2,1,512,1,NULL,NULL,NULL,0,'2026-12-30 13:17:44.688816',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(11,'a6aa4495-d40e-44b3-a9d9-92b7345d0062','ac336b5e-a490-45bb-bdc5-2f4819c29f88','current','h2',2,1,512,1,NULL,NULL,NULL,0,'2026-12-30 13:17:45.388176',NULL,NULL,NULL,NULL);
CREATE TABLE commits (
	token VARCHAR(32) NOT NULL, 
	created_at DATETIME NOT NULL, 
	CONSTRAINT pk_commits PRIMARY KEY (token)
);
CREATE TABLE compute_nodes (
	id INTEGER NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	host VARCHAR(255) NOT NULL, 
	hypervisor_hostname VARCHAR(255) NOT NULL, 
	hypervisor_type VARCHAR(64) NOT NULL, 
	hypervisor_version INTEGER NOT NULL, 
	generation INTEGER NOT NULL, 
	vcpus INTEGER NOT NULL, 
	memory_mb INTEGER NOT NULL, 
	local_gb INTEGER NOT NULL, 
	cpu_allocation_ratio FLOAT NOT NULL, 
	ram_allocation_ratio FLOAT NOT NULL, 
	disk_allocation_ratio FLOAT NOT NULL, 
	reserved_memory_mb INTEGER NOT NULL, 
	reserved_disk_gb INTEGER NOT NULL, 
	numa_topology TEXT, 
	cpu_info TEXT, 
	probe_error TEXT, 
	host_ip VARCHAR(64), 
	deleted INTEGER NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, reported BOOLEAN DEFAULT 0 NOT NULL, shares TEXT, helper_problem TEXT, storage_id VARCHAR(64), copy_rate BIGINT, 
	CONSTRAINT pk_compute_nodes PRIMARY KEY (id), 
	CONSTRAINT uq_compute_nodes_host_hypervisor_hostname_deleted UNIQUE (host, hypervisor_hostname, deleted), 
	CONSTRAINT uq_compute_nodes_uuid UNIQUE (uuid)
);
INSERT INTO "compute_nodes" VALUES(1,'148848a7-4771-474f-a7f9-cbe84a774032','h1','h1','QEMU',8002002,30,64,262144,1000,4.0,1.0,1.0,512,0,NULL,'{"address_bits": 46, "arch": "x86_64", "features": ["vmx", "avx2", "avx512f"], "max_vcpus": 1024, "model": "Icelake-Server", "topology": {"cores": 64, "dies": 1, "sockets": 1, "threads": 1}, "traits": ["COMPUTE_ADDRESS_SPACE_EMULATED", "COMPUTE_ADDRESS_SPACE_PASSTHROUGH", "COMPUTE_NET_VIF_MODEL_IGB", "COMPUTE_SECURITY_TPM_1_2", "COMPUTE_SECURITY_TPM_2_0", "COMPUTE_SECURITY_UEFI_SECURE_BOOT", "COMPUTE_VIOMMU_MODEL_AUTO", "COMPUTE_VIOMMU_MODEL_INTEL", "COMPUTE_VIOMMU_MODEL_VIRTIO", "HW_ARCH_X86_64", "HW_CPU_X86_AVX2", "HW_CPU_X86_AVX512F", "HW_CPU_X86_INTEL_VMX", "HW_CPU_X86_VMX"], "vendor": "Intel"}',NULL,'127.0.0.1',0,'2026-12-30 13:17:24.125728',NULL,1,NULL,NULL,'dc506ed5-d4a2-43ba-a711-018ccbd02354',NULL);
INSERT INTO "compute_nodes" VALUES(2,'464eec05-e539-455b-80ac-cff2e3e0a8ce','h2','h2','QEMU',8002002,11,64,262144,1000,4.0,1.0,1.0,512,0,NULL,'{"address_bits": 46, "arch": "x86_64", "features": ["vmx", "avx2", "avx512f"], "max_vcpus": 1024, "model": "Icelake-Server", "topology": {"cores": 64, "dies": 1, "sockets": 1, "threads": 1}, "traits": ["COMPUTE_ADDRESS_SPACE_EMULATED", "COMPUTE_ADDRESS_SPACE_PASSTHROUGH", "COMPUTE_NET_VIF_MODEL_IGB", "COMPUTE_SECURITY_TPM_1_2", "COMPUTE_SECURITY_TPM_2_0", "COMPUTE_SECURITY_UEFI_SECURE_BOOT", "COMPUTE_VIOMMU_MODEL_AUTO", "COMPUTE_VIOMMU_MODEL_INTEL", "COMPUTE_VIOMMU_MODEL_VIRTIO", "HW_ARCH_X86_64", "HW_CPU_X86_AVX2", "HW_CPU_X86_AVX512F", "HW_CPU_X86_INTEL_VMX", "HW_CPU_X86_VMX"], "vendor": "Intel"}',NULL,'127.0.0.1',0,'2026-12-30 13:17:24.191596',NULL,1,NULL,NULL,'74fa1c94-4990-4b55-961e-f638e1afd176',NULL);
CREATE TABLE console_tickets (
	token_hash VARCHAR(64) NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	kind VARCHAR(16) NOT NULL, 
	user_id VARCHAR(255) NOT NULL, 
	expires_at DATETIME NOT NULL, credential TEXT, port INTEGER, 
	CONSTRAINT pk_console_tickets PRIMARY KEY (token_hash)
);
CREATE TABLE deleted_images (
	id VARCHAR(36) NOT NULL, 
	CONSTRAINT pk_deleted_images PRIMARY KEY (id)
);
CREATE TABLE device_cleanings (
	id INTEGER NOT NULL, 
	compute_node_id INTEGER NOT NULL, 
	address VARCHAR(12) NOT NULL, 
	instance_uuid VARCHAR(36), 
	state VARCHAR(16) NOT NULL, 
	owner VARCHAR(255), 
	command TEXT, 
	exit_code INTEGER, 
	seconds DOUBLE, 
	output TEXT, 
	reason TEXT, 
	started_at DATETIME NOT NULL, 
	finished_at DATETIME, 
	CONSTRAINT pk_device_cleanings PRIMARY KEY (id)
);
CREATE TABLE device_health (
	compute_node_id INTEGER NOT NULL, 
	address VARCHAR(16) NOT NULL, 
	ids VARCHAR(9) NOT NULL, 
	serial VARCHAR(255), 
	fatal_errors INTEGER NOT NULL, 
	hold TEXT, 
	problem TEXT, 
	CONSTRAINT pk_device_health PRIMARY KEY (compute_node_id, address)
);
INSERT INTO "device_health" VALUES(1,'0000:01:00.0','10de:1eb8',NULL,0,NULL,NULL);
INSERT INTO "device_health" VALUES(1,'0000:02:00.0','10de:1eb8',NULL,0,NULL,NULL);
INSERT INTO "device_health" VALUES(1,'0000:03:00.0','10de:1eb8',NULL,0,NULL,NULL);
INSERT INTO "device_health" VALUES(2,'0000:01:00.0','10de:1eb8',NULL,0,NULL,NULL);
INSERT INTO "device_health" VALUES(2,'0000:02:00.0','10de:1eb8',NULL,0,NULL,NULL);
INSERT INTO "device_health" VALUES(2,'0000:03:00.0','10de:1eb8',NULL,0,NULL,NULL);
CREATE TABLE device_holdings (
	id INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	server_name VARCHAR(255) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	user_id VARCHAR(255) NOT NULL, 
	host VARCHAR(255) NOT NULL, 
	kind VARCHAR(16) NOT NULL, 
	address VARCHAR(255) NOT NULL, 
	device_key VARCHAR(36) NOT NULL, 
	model VARCHAR(255) NOT NULL, 
	resource_class VARCHAR(255) NOT NULL, 
	started_at DATETIME NOT NULL, 
	ended_at DATETIME, 
	CONSTRAINT pk_device_holdings PRIMARY KEY (id)
);
INSERT INTO "device_holdings" VALUES(1,'8135107d-ead3-4b94-bf96-64861204d5f1','spawning','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-30 13:17:29.396630','2026-12-30 13:17:31.415696');
INSERT INTO "device_holdings" VALUES(2,'c629866c-6c27-46a3-9be1-7dfcc4ea82e1','copying','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-30 13:17:32.271673','2026-12-30 13:17:32.798620');
INSERT INTO "device_holdings" VALUES(3,'339acea7-fa7e-4fe4-a356-861befd25b6b','rescuing','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-30 13:17:33.518784','2026-12-30 13:17:34.052057');
INSERT INTO "device_holdings" VALUES(4,'cb6a144e-eef0-4161-bd8e-2b3afb6ca547','scheduling','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-30 13:17:34.686433','2026-12-30 13:17:35.141944');
INSERT INTO "device_holdings" VALUES(5,'74677a6a-1e1d-4f80-adee-12b67a73dc2a','waiting-start','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-30 13:17:35.883397','2026-12-30 13:17:36.395078');
INSERT INTO "device_holdings" VALUES(6,'8611db32-3146-4fdf-8472-5b369f167905','waiting-unshelve','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-30 13:17:37.061616','2026-12-30 13:17:38.040284');
INSERT INTO "device_holdings" VALUES(7,'8135107d-ead3-4b94-bf96-64861204d5f1','spawning','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-30 13:17:38.855532',NULL);
INSERT INTO "device_holdings" VALUES(8,'f798a366-0cec-44c1-ac7b-567e2676d7f3','holder-1','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:02:00.0','0000:02:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-30 13:17:39.219617',NULL);
INSERT INTO "device_holdings" VALUES(9,'535bc2c0-22b4-4764-a9d0-bbc03d317562','preempted','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:03:00.0','0000:03:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-30 13:17:39.892623','2026-12-30 13:17:41.086606');
INSERT INTO "device_holdings" VALUES(10,'2bb42efa-08f3-44c0-ad41-9adb7c881286','holder-2','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:03:00.0','0000:03:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-30 13:17:41.684811',NULL);
INSERT INTO "device_holdings" VALUES(11,'a695cef5-b69a-4ddf-b14e-ec856f90ac61','holder-3','a0000000000000000000000000000001','a0000000000000000000000000000001','h2','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-30 13:17:44.690255',NULL);
INSERT INTO "device_holdings" VALUES(12,'ac336b5e-a490-45bb-bdc5-2f4819c29f88','holder-4','a0000000000000000000000000000001','a0000000000000000000000000000001','h2','pci','0000:02:00.0','0000:02:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-30 13:17:45.388632',NULL);
CREATE TABLE device_profiles (
	id INTEGER NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	description TEXT, 
	groups TEXT NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_device_profiles PRIMARY KEY (id), 
	CONSTRAINT uq_device_profiles_name UNIQUE (name), 
	CONSTRAINT uq_device_profiles_uuid UNIQUE (uuid)
);
CREATE TABLE ended_access (
	kind VARCHAR(32) NOT NULL, 
	subject VARCHAR(64) NOT NULL, 
	secret VARCHAR(64) NOT NULL, 
	replacement VARCHAR(64), 
	ended_at DATETIME NOT NULL, 
	pending BOOLEAN NOT NULL, 
	CONSTRAINT pk_ended_access PRIMARY KEY (kind, subject, secret)
);
CREATE TABLE flavor_extra_specs (
	id INTEGER NOT NULL, 
	flavor_id INTEGER NOT NULL, 
	"key" VARCHAR(255) NOT NULL, 
	value VARCHAR(255), 
	CONSTRAINT pk_flavor_extra_specs PRIMARY KEY (id), 
	CONSTRAINT uq_flavor_extra_specs_flavor_id_key UNIQUE (flavor_id, "key")
);
INSERT INTO "flavor_extra_specs" VALUES(1,1,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(2,1,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(3,2,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(4,2,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(5,3,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(6,3,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(7,4,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(8,4,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(9,5,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(10,5,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(11,5,'jetbridge:wait','1d');
INSERT INTO "flavor_extra_specs" VALUES(12,6,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(13,6,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(14,6,'jetbridge:wait','1d');
INSERT INTO "flavor_extra_specs" VALUES(15,7,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(16,7,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(17,8,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(18,8,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(19,8,'jetbridge:preemptible','true');
INSERT INTO "flavor_extra_specs" VALUES(20,9,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(21,9,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(22,10,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(23,10,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(24,11,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(25,11,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(26,12,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(27,12,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(28,12,'jetbridge:wait','1d');
CREATE TABLE flavor_projects (
	id INTEGER NOT NULL, 
	flavor_id INTEGER NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	CONSTRAINT pk_flavor_projects PRIMARY KEY (id), 
	CONSTRAINT uq_flavor_projects_flavor_id_project_id UNIQUE (flavor_id, project_id)
);
CREATE TABLE flavors (
	id INTEGER NOT NULL, 
	flavorid VARCHAR(255) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	vcpus INTEGER NOT NULL, 
	memory_mb INTEGER NOT NULL, 
	root_gb INTEGER NOT NULL, 
	ephemeral_gb INTEGER NOT NULL, 
	swap INTEGER NOT NULL, 
	rxtx_factor FLOAT NOT NULL, 
	is_public BOOLEAN NOT NULL, 
	disabled BOOLEAN NOT NULL, 
	description TEXT, 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_flavors PRIMARY KEY (id), 
	CONSTRAINT uq_flavors_flavorid UNIQUE (flavorid), 
	CONSTRAINT uq_flavors_name UNIQUE (name)
);
INSERT INTO "flavors" VALUES(1,'37bf4e23-a97b-49c4-933d-9b25e272f93f','spawning',1,512,1,0,0,1.0,1,0,NULL,'2026-12-30 13:17:26.995226','2026-12-30 13:17:27.144321');
INSERT INTO "flavors" VALUES(2,'546cf9d0-2d20-4bc9-a1bb-2bddea76e2d5','copying',1,512,1,0,0,1.0,1,0,NULL,'2026-12-30 13:17:31.981280','2026-12-30 13:17:32.002717');
INSERT INTO "flavors" VALUES(3,'cfec3aaa-de55-4922-aa44-a75585916b32','rescuing',1,512,1,0,0,1.0,1,0,NULL,'2026-12-30 13:17:33.165266','2026-12-30 13:17:33.218694');
INSERT INTO "flavors" VALUES(4,'f8b6033e-6e5f-4d22-9523-48b4d9ae955f','scheduling',1,512,1,0,0,1.0,1,0,NULL,'2026-12-30 13:17:34.381397','2026-12-30 13:17:34.405779');
INSERT INTO "flavors" VALUES(5,'6b45e669-58c9-493c-b1cc-8bb4cf4344b4','waiting-start',1,512,1,0,0,1.0,1,0,NULL,'2026-12-30 13:17:35.588225','2026-12-30 13:17:35.618705');
INSERT INTO "flavors" VALUES(6,'897354c7-12fb-44e7-bffd-c563a06c02d1','waiting-unshelve',1,512,1,0,0,1.0,1,0,NULL,'2026-12-30 13:17:36.695245','2026-12-30 13:17:36.727725');
INSERT INTO "flavors" VALUES(7,'e7008103-5bb0-40f4-b82b-fad1118ab30e','holder-1',1,512,1,0,0,1.0,1,0,NULL,'2026-12-30 13:17:38.889412','2026-12-30 13:17:38.910965');
INSERT INTO "flavors" VALUES(8,'59700176-8e02-40c0-9e02-4d893c685b6f','preempted',1,512,1,0,0,1.0,1,0,NULL,'2026-12-30 13:17:39.553908','2026-12-30 13:17:39.594280');
INSERT INTO "flavors" VALUES(9,'7bb290a2-86ee-4c5b-ae26-1279c81aea74','holder-2',1,512,1,0,0,1.0,1,0,NULL,'2026-12-30 13:17:40.470440','2026-12-30 13:17:40.518247');
INSERT INTO "flavors" VALUES(10,'728e2756-987f-4615-94d8-f383ae1affcd','holder-3',1,512,1,0,0,1.0,1,0,NULL,'2026-12-30 13:17:44.342106','2026-12-30 13:17:44.368445');
INSERT INTO "flavors" VALUES(11,'e41215c1-dad7-4c1d-9f5a-d954d74e0f90','holder-4',1,512,1,0,0,1.0,1,0,NULL,'2026-12-30 13:17:44.946809','2026-12-30 13:17:44.978255');
INSERT INTO "flavors" VALUES(12,'a2c8144f-be62-4ab2-a82d-41ca925e0c44','waiting-create',1,512,1,0,0,1.0,1,0,NULL,'2026-12-30 13:17:47.430138','2026-12-30 13:17:47.537631');
CREATE TABLE floating_ips (
	id VARCHAR(36) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	network_id VARCHAR(36) NOT NULL, 
	subnet_id VARCHAR(36) NOT NULL, 
	address VARCHAR(64) NOT NULL, 
	port_id VARCHAR(36), 
	description VARCHAR(255) NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_floating_ips PRIMARY KEY (id)
);
CREATE TABLE floating_subnets (
	id VARCHAR(36) NOT NULL, 
	network_id VARCHAR(36) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	description VARCHAR(255) NOT NULL, 
	cidr VARCHAR(64) NOT NULL, 
	gateway VARCHAR(64), 
	pools TEXT NOT NULL, 
	created_at DATETIME, 
	CONSTRAINT pk_floating_subnets PRIMARY KEY (id)
);
CREATE TABLE freed_addresses (
	address VARCHAR(64) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	freed_at DATETIME NOT NULL, 
	CONSTRAINT pk_freed_addresses PRIMARY KEY (address)
);
CREATE TABLE holding_load (
	holding_id INTEGER NOT NULL, 
	day DATETIME NOT NULL, 
	measured_seconds DOUBLE NOT NULL, 
	busy_seconds DOUBLE NOT NULL, 
	CONSTRAINT pk_holding_load PRIMARY KEY (holding_id, day)
);
CREATE TABLE host_addresses (
	host VARCHAR(255) NOT NULL, 
	address VARCHAR(64) NOT NULL, 
	prefix INTEGER NOT NULL, 
	is_gateway BOOLEAN NOT NULL, 
	CONSTRAINT pk_host_addresses PRIMARY KEY (host, address)
);
CREATE TABLE host_allowances (
	id VARCHAR(36) NOT NULL, 
	protocol VARCHAR(16) NOT NULL, 
	port_min INTEGER NOT NULL, 
	port_max INTEGER NOT NULL, 
	host VARCHAR(255), 
	project_id VARCHAR(255), 
	description VARCHAR(255) NOT NULL, 
	CONSTRAINT pk_host_allowances PRIMARY KEY (id)
);
CREATE TABLE host_audits (
	compute_node_id INTEGER NOT NULL, 
	ended_at DATETIME NOT NULL, 
	findings TEXT NOT NULL, 
	CONSTRAINT pk_host_audits PRIMARY KEY (compute_node_id)
);
CREATE TABLE host_credentials (
	host VARCHAR(255) NOT NULL, 
	token VARCHAR(64), 
	token_expires_at DATETIME, 
	credential VARCHAR(64), 
	joined_at DATETIME, 
	agent_version VARCHAR(128), 
	problem TEXT, session VARCHAR(255), address VARCHAR(64), duplicate_address VARCHAR(64), duplicate_seen_at DATETIME, 
	CONSTRAINT pk_host_credentials PRIMARY KEY (host)
);
CREATE TABLE host_networks (
	compute_node_id INTEGER NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	kind VARCHAR(16) NOT NULL, 
	CONSTRAINT pk_host_networks PRIMARY KEY (compute_node_id, name)
);
INSERT INTO "host_networks" VALUES(1,'default','network');
INSERT INTO "host_networks" VALUES(2,'default','network');
CREATE TABLE host_space (
	compute_node_id INTEGER NOT NULL, 
	path TEXT NOT NULL, 
	total_bytes BIGINT NOT NULL, 
	free_bytes BIGINT NOT NULL, 
	reserve_bytes BIGINT NOT NULL, 
	CONSTRAINT pk_host_space PRIMARY KEY (compute_node_id)
);
CREATE TABLE images (
	id VARCHAR(36) NOT NULL, 
	name VARCHAR(255), 
	owner VARCHAR(255) NOT NULL, 
	status VARCHAR(30) NOT NULL, 
	visibility VARCHAR(16) NOT NULL, 
	container_format VARCHAR(20), 
	disk_format VARCHAR(20), 
	size BIGINT, 
	virtual_size BIGINT, 
	checksum VARCHAR(32), 
	os_hash_algo VARCHAR(64), 
	os_hash_value VARCHAR(128), 
	min_disk INTEGER NOT NULL, 
	min_ram INTEGER NOT NULL, 
	protected BOOLEAN NOT NULL, 
	properties TEXT NOT NULL, 
	tags TEXT NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, os_hidden BOOLEAN DEFAULT 0 NOT NULL, 
	CONSTRAINT pk_images PRIMARY KEY (id)
);
INSERT INTO "images" VALUES('e13f9a68-7d9a-5c58-9812-a692cc94f492','tiny','a0000000000000000000000000000001','active','public','bare','raw',1048576,1048576,'74d86e14ecba0cd71ae43fdfe5197398','sha512','cc12382bd3f8b8c56fe98b9d14ad64330870fe24999b5ad047fe651c50b2b7f9284775683f4dde3ef15edb383610b2ff995b06a9bf5537292f6a18bd38d166ba',0,0,0,'{"description":"Boots, writes one line on the serial console, halts"}','[]','2026-12-30 13:17:23.475533','2026-12-30 13:17:23.865365',0);
INSERT INTO "images" VALUES('9eff286d-49a2-4c8f-8910-8865283d99e9','waiting-unshelve-shelved','a0000000000000000000000000000001','active','private','bare','raw',512,512,'5b7169b9cfea8957910653263e8d1c00','sha512','4e5b7a0c929b0a5052d22318112967e0fcdb6623d932b3f625c33dc7e1a148d4cd3557709aef30eb1ea2f9e69f46dc170720d7cb24fa2156b4e4024b9bba6688',1,0,1,'{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}','[]','2026-12-30 13:17:37.521833','2026-12-30 13:17:37.838017',0);
CREATE TABLE imported_images (
	image_id VARCHAR(36) NOT NULL, 
	instance_uuid VARCHAR(36), 
	heartbeat DATETIME NOT NULL, 
	CONSTRAINT pk_imported_images PRIMARY KEY (image_id)
);
CREATE TABLE instance_actions (
	id INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	action VARCHAR(255) NOT NULL, 
	request_id VARCHAR(64) NOT NULL, 
	user_id VARCHAR(255), 
	project_id VARCHAR(255), 
	start_time DATETIME NOT NULL, 
	finish_time DATETIME, 
	message VARCHAR(255), 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_instance_actions PRIMARY KEY (id)
);
INSERT INTO "instance_actions" VALUES(1,'8135107d-ead3-4b94-bf96-64861204d5f1','create','req-de168819-4804-41df-9f69-2d3f484454c7','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:28.707694','2026-12-30 13:17:29.608675',NULL,'2026-12-30 13:17:28.707694','2026-12-30 13:17:29.608675');
INSERT INTO "instance_actions" VALUES(2,'8135107d-ead3-4b94-bf96-64861204d5f1','stop','req-bdecc95d-7bba-4572-b98a-66059a7d44b7','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:30.963371','2026-12-30 13:17:31.721714',NULL,'2026-12-30 13:17:30.963371','2026-12-30 13:17:31.721714');
INSERT INTO "instance_actions" VALUES(3,'c629866c-6c27-46a3-9be1-7dfcc4ea82e1','create','req-e821a8d9-fb2a-4f50-a6d6-9e0b99daffce','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:32.059321','2026-12-30 13:17:32.406383',NULL,'2026-12-30 13:17:32.059321','2026-12-30 13:17:32.406383');
INSERT INTO "instance_actions" VALUES(4,'c629866c-6c27-46a3-9be1-7dfcc4ea82e1','stop','req-bda155e0-64f5-49a4-acd5-55069b1adc08','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:32.605599','2026-12-30 13:17:33.052717',NULL,'2026-12-30 13:17:32.605599','2026-12-30 13:17:33.052717');
INSERT INTO "instance_actions" VALUES(5,'339acea7-fa7e-4fe4-a356-861befd25b6b','create','req-64b3dd16-232c-44c0-8c48-4dd5a7267f59','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:33.288190','2026-12-30 13:17:33.603311',NULL,'2026-12-30 13:17:33.288190','2026-12-30 13:17:33.603311');
INSERT INTO "instance_actions" VALUES(6,'339acea7-fa7e-4fe4-a356-861befd25b6b','stop','req-f0fd68d5-6ecb-4db8-bd5c-825775d931f6','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:33.840708','2026-12-30 13:17:34.250069',NULL,'2026-12-30 13:17:33.840708','2026-12-30 13:17:34.250069');
INSERT INTO "instance_actions" VALUES(7,'cb6a144e-eef0-4161-bd8e-2b3afb6ca547','create','req-f76f3cc4-8eee-452b-8d56-a0c8a21c2f03','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:34.475474','2026-12-30 13:17:34.778307',NULL,'2026-12-30 13:17:34.475474','2026-12-30 13:17:34.778307');
INSERT INTO "instance_actions" VALUES(8,'cb6a144e-eef0-4161-bd8e-2b3afb6ca547','stop','req-8d09a41d-0ba9-41b4-8b91-3dc02cd87982','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:35.023872','2026-12-30 13:17:35.355230',NULL,'2026-12-30 13:17:35.023872','2026-12-30 13:17:35.355230');
INSERT INTO "instance_actions" VALUES(9,'74677a6a-1e1d-4f80-adee-12b67a73dc2a','create','req-0d1a1053-d469-46f3-9755-abf3f5cfee1d','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:35.651621','2026-12-30 13:17:36.026587',NULL,'2026-12-30 13:17:35.651621','2026-12-30 13:17:36.026587');
INSERT INTO "instance_actions" VALUES(10,'74677a6a-1e1d-4f80-adee-12b67a73dc2a','stop','req-30b2bfc5-6808-4f4f-bee1-c5d2ab8e728c','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:36.173680','2026-12-30 13:17:36.622674',NULL,'2026-12-30 13:17:36.173680','2026-12-30 13:17:36.622674');
INSERT INTO "instance_actions" VALUES(11,'8611db32-3146-4fdf-8472-5b369f167905','create','req-eb35ccd9-228e-4534-bb76-b140fb8cfdda','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:36.808259','2026-12-30 13:17:37.167045',NULL,'2026-12-30 13:17:36.808259','2026-12-30 13:17:37.167045');
INSERT INTO "instance_actions" VALUES(12,'8611db32-3146-4fdf-8472-5b369f167905','shelve','req-24918c12-8a6e-4d21-896e-e498d7cfa765','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:37.424279','2026-12-30 13:17:38.200622',NULL,'2026-12-30 13:17:37.424279','2026-12-30 13:17:38.200622');
INSERT INTO "instance_actions" VALUES(13,'8135107d-ead3-4b94-bf96-64861204d5f1','start','req-0f888d52-b929-4e88-986e-c38781047e95','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:38.545696',NULL,NULL,'2026-12-30 13:17:38.545696','2026-12-30 13:17:38.545696');
INSERT INTO "instance_actions" VALUES(14,'f798a366-0cec-44c1-ac7b-567e2676d7f3','create','req-61eef972-7c3e-4141-bc24-4feb31a72706','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:38.981795','2026-12-30 13:17:39.344265',NULL,'2026-12-30 13:17:38.981795','2026-12-30 13:17:39.344265');
INSERT INTO "instance_actions" VALUES(15,'535bc2c0-22b4-4764-a9d0-bbc03d317562','create','req-103b6926-a4c1-4b4c-a937-b93840def30f','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:39.662955','2026-12-30 13:17:40.018538',NULL,'2026-12-30 13:17:39.662955','2026-12-30 13:17:40.018538');
INSERT INTO "instance_actions" VALUES(16,'2bb42efa-08f3-44c0-ad41-9adb7c881286','create','req-12858351-e2e6-4e12-b372-f532659f735b','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:40.626863','2026-12-30 13:17:41.907302',NULL,'2026-12-30 13:17:40.626863','2026-12-30 13:17:41.907302');
INSERT INTO "instance_actions" VALUES(17,'535bc2c0-22b4-4764-a9d0-bbc03d317562','release','req-65fa1024-1b8f-4fa4-bada-c2ab54a1dc6b','preemption','a0000000000000000000000000000001','2026-12-30 13:17:40.946403','2026-12-30 13:17:41.430051',NULL,'2026-12-30 13:17:40.946403','2026-12-30 13:17:41.430051');
INSERT INTO "instance_actions" VALUES(18,'535bc2c0-22b4-4764-a9d0-bbc03d317562','start','req-783ef296-1d62-4226-ae73-b09d4017bb17','preemption','a0000000000000000000000000000001','2026-12-30 13:17:41.454164','2026-12-30 13:17:42.989159','Error: fetch_disk failed on h2: No space left on device (step transfer-disks)','2026-12-30 13:17:41.454164','2026-12-30 13:17:42.989159');
INSERT INTO "instance_actions" VALUES(19,'535bc2c0-22b4-4764-a9d0-bbc03d317562','start','req-d30376a5-fc19-45c5-97c2-010d733f7514','preemption','a0000000000000000000000000000001','2026-12-30 13:17:43.024592',NULL,NULL,'2026-12-30 13:17:43.024592','2026-12-30 13:17:43.024592');
INSERT INTO "instance_actions" VALUES(20,'c629866c-6c27-46a3-9be1-7dfcc4ea82e1','start','req-4de933a8-00d5-470d-a52e-158ea092c4c8','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:43.743101',NULL,NULL,'2026-12-30 13:17:43.743101','2026-12-30 13:17:43.743101');
INSERT INTO "instance_actions" VALUES(21,'a695cef5-b69a-4ddf-b14e-ec856f90ac61','create','req-d2bc9796-c6e9-415c-a7f4-e5c47510727c','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:44.426813','2026-12-30 13:17:44.769266',NULL,'2026-12-30 13:17:44.426813','2026-12-30 13:17:44.769266');
INSERT INTO "instance_actions" VALUES(22,'ac336b5e-a490-45bb-bdc5-2f4819c29f88','create','req-a52620e9-2a9d-441f-9b58-59476f0d5ba8','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:45.046546','2026-12-30 13:17:45.586168',NULL,'2026-12-30 13:17:45.046546','2026-12-30 13:17:45.586168');
INSERT INTO "instance_actions" VALUES(23,'339acea7-fa7e-4fe4-a356-861befd25b6b','rescue','req-ba6a94fa-0fb9-479f-920d-0020f79d6966','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:46.082419',NULL,NULL,'2026-12-30 13:17:46.082419','2026-12-30 13:17:46.082419');
INSERT INTO "instance_actions" VALUES(24,'74677a6a-1e1d-4f80-adee-12b67a73dc2a','start','req-1575ca58-cdf5-4c14-b27f-39ee1510b15b','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:46.584685',NULL,NULL,'2026-12-30 13:17:46.584685','2026-12-30 13:17:46.584685');
INSERT INTO "instance_actions" VALUES(25,'8611db32-3146-4fdf-8472-5b369f167905','unshelve','req-66944ec4-46a0-4643-b5c1-7e2d4ffb9f62','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:47.163399',NULL,NULL,'2026-12-30 13:17:47.163399','2026-12-30 13:17:47.163399');
INSERT INTO "instance_actions" VALUES(26,'4e713a80-329d-4582-a3db-2b55e5c3b883','create','req-6a104643-0e0f-489a-a54f-11dc6d64a1ab','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:47.638302',NULL,NULL,'2026-12-30 13:17:47.638302','2026-12-30 13:17:47.638302');
INSERT INTO "instance_actions" VALUES(27,'cb6a144e-eef0-4161-bd8e-2b3afb6ca547','start','req-9f4d7a2d-ac7d-4dac-b854-78901879d0e1','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-30 13:17:48.235169',NULL,NULL,'2026-12-30 13:17:48.235169','2026-12-30 13:17:48.235169');
CREATE TABLE instance_actions_events (
	id INTEGER NOT NULL, 
	action_id INTEGER NOT NULL, 
	event VARCHAR(255) NOT NULL, 
	start_time DATETIME NOT NULL, 
	finish_time DATETIME, 
	result VARCHAR(255), 
	details TEXT, 
	host VARCHAR(255), 
	CONSTRAINT pk_instance_actions_events PRIMARY KEY (id)
);
INSERT INTO "instance_actions_events" VALUES(1,1,'conductor_schedule_and_build_instances','2026-12-30 13:17:28.720734','2026-12-30 13:17:29.296562','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(2,1,'compute__do_build_and_run_instance','2026-12-30 13:17:29.298519','2026-12-30 13:17:29.608435','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(3,2,'compute_stop_instance','2026-12-30 13:17:30.963484','2026-12-30 13:17:31.721514','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(4,3,'conductor_schedule_and_build_instances','2026-12-30 13:17:32.059427','2026-12-30 13:17:32.239217','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(5,3,'compute__do_build_and_run_instance','2026-12-30 13:17:32.239501','2026-12-30 13:17:32.406276','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(6,4,'compute_stop_instance','2026-12-30 13:17:32.605728','2026-12-30 13:17:33.052446','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(7,5,'conductor_schedule_and_build_instances','2026-12-30 13:17:33.288442','2026-12-30 13:17:33.491377','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(8,5,'compute__do_build_and_run_instance','2026-12-30 13:17:33.491632','2026-12-30 13:17:33.603200','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(9,6,'compute_stop_instance','2026-12-30 13:17:33.840844','2026-12-30 13:17:34.249929','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(10,7,'conductor_schedule_and_build_instances','2026-12-30 13:17:34.475590','2026-12-30 13:17:34.662038','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(11,7,'compute__do_build_and_run_instance','2026-12-30 13:17:34.662327','2026-12-30 13:17:34.778196','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(12,8,'compute_stop_instance','2026-12-30 13:17:35.024214','2026-12-30 13:17:35.355100','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(13,9,'conductor_schedule_and_build_instances','2026-12-30 13:17:35.651718','2026-12-30 13:17:35.868572','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(14,9,'compute__do_build_and_run_instance','2026-12-30 13:17:35.868763','2026-12-30 13:17:36.026455','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(15,10,'compute_stop_instance','2026-12-30 13:17:36.173781','2026-12-30 13:17:36.622544','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(16,11,'conductor_schedule_and_build_instances','2026-12-30 13:17:36.808352','2026-12-30 13:17:37.025965','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(17,11,'compute__do_build_and_run_instance','2026-12-30 13:17:37.026239','2026-12-30 13:17:37.166942','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(18,12,'compute_shelve','2026-12-30 13:17:37.424474','2026-12-30 13:17:38.200482','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(19,13,'compute_start_instance','2026-12-30 13:17:38.545850',NULL,NULL,NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(20,14,'conductor_schedule_and_build_instances','2026-12-30 13:17:38.981904','2026-12-30 13:17:39.188784','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(21,14,'compute__do_build_and_run_instance','2026-12-30 13:17:39.189091','2026-12-30 13:17:39.339656','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(22,15,'conductor_schedule_and_build_instances','2026-12-30 13:17:39.663085','2026-12-30 13:17:39.852649','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(23,15,'compute__do_build_and_run_instance','2026-12-30 13:17:39.852863','2026-12-30 13:17:40.018434','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(24,16,'conductor_schedule_and_build_instances','2026-12-30 13:17:40.626976','2026-12-30 13:17:41.625541','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(25,16,'conductor_wait_for_devices','2026-12-30 13:17:40.845769','2026-12-30 13:17:41.625541','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(26,17,'compute_stop_instance','2026-12-30 13:17:40.946627','2026-12-30 13:17:41.429846','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(27,18,'compute_start_instance','2026-12-30 13:17:41.454278','2026-12-30 13:17:42.988916','Error','fetch_disk failed on h2: No space left on device (step transfer-disks)','h1');
INSERT INTO "instance_actions_events" VALUES(28,16,'compute__do_build_and_run_instance','2026-12-30 13:17:41.625792','2026-12-30 13:17:41.907199','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(29,18,'compute_move_disks','2026-12-30 13:17:42.230140','2026-12-30 13:17:42.988916','Error','fetch_disk failed on h2: No space left on device (step transfer-disks)',NULL);
INSERT INTO "instance_actions_events" VALUES(30,19,'compute_start_instance','2026-12-30 13:17:43.024712',NULL,NULL,NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(31,19,'conductor_wait_for_devices','2026-12-30 13:17:43.194102',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(32,20,'compute_start_instance','2026-12-30 13:17:43.760203',NULL,NULL,NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(33,20,'compute_move_disks','2026-12-30 13:17:44.244830',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(34,21,'conductor_schedule_and_build_instances','2026-12-30 13:17:44.426900','2026-12-30 13:17:44.630580','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(35,21,'compute__do_build_and_run_instance','2026-12-30 13:17:44.630821','2026-12-30 13:17:44.769166','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(36,22,'conductor_schedule_and_build_instances','2026-12-30 13:17:45.047080','2026-12-30 13:17:45.318744','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(37,22,'compute__do_build_and_run_instance','2026-12-30 13:17:45.319077','2026-12-30 13:17:45.586032','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(38,23,'compute_rescue','2026-12-30 13:17:46.082569',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(39,24,'compute_start_instance','2026-12-30 13:17:46.584852',NULL,NULL,NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(40,24,'conductor_wait_for_devices','2026-12-30 13:17:46.878023',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(41,25,'compute_unshelve','2026-12-30 13:17:47.163531',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(42,25,'conductor_wait_for_devices','2026-12-30 13:17:47.374106',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(43,26,'conductor_schedule_and_build_instances','2026-12-30 13:17:47.638483',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(44,26,'conductor_wait_for_devices','2026-12-30 13:17:47.910684',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(45,27,'compute_start_instance','2026-12-30 13:17:48.235324',NULL,NULL,NULL,'h1');
CREATE TABLE instance_extra (
	id INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	pci_requests TEXT, 
	numa_topology TEXT, 
	flavor TEXT NOT NULL, 
	keypair TEXT, 
	CONSTRAINT pk_instance_extra PRIMARY KEY (id), 
	CONSTRAINT uq_instance_extra_instance_uuid UNIQUE (instance_uuid)
);
INSERT INTO "instance_extra" VALUES(1,'8135107d-ead3-4b94-bf96-64861204d5f1','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"bc74bcd2-ec51-4078-ae3f-cd37ba39b05c","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"37bf4e23-a97b-49c4-933d-9b25e272f93f","id":1,"is_public":true,"memory_mb":512,"name":"spawning","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(2,'c629866c-6c27-46a3-9be1-7dfcc4ea82e1','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"546cf9d0-2d20-4bc9-a1bb-2bddea76e2d5","id":2,"is_public":true,"memory_mb":512,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(3,'339acea7-fa7e-4fe4-a356-861befd25b6b','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"cfec3aaa-de55-4922-aa44-a75585916b32","id":3,"is_public":true,"memory_mb":512,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(4,'cb6a144e-eef0-4161-bd8e-2b3afb6ca547','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"f8b6033e-6e5f-4d22-9523-48b4d9ae955f","id":4,"is_public":true,"memory_mb":512,"name":"scheduling","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(5,'74677a6a-1e1d-4f80-adee-12b67a73dc2a','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"6b45e669-58c9-493c-b1cc-8bb4cf4344b4","id":5,"is_public":true,"memory_mb":512,"name":"waiting-start","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(6,'8611db32-3146-4fdf-8472-5b369f167905','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"cf040587-0e9e-4a8d-9f4c-8eceec7f29e6","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"897354c7-12fb-44e7-bffd-c563a06c02d1","id":6,"is_public":true,"memory_mb":512,"name":"waiting-unshelve","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(7,'f798a366-0cec-44c1-ac7b-567e2676d7f3','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"8c0d8b97-30c3-4308-ba9a-f9dc4e26e0fd","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"e7008103-5bb0-40f4-b82b-fad1118ab30e","id":7,"is_public":true,"memory_mb":512,"name":"holder-1","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(8,'535bc2c0-22b4-4764-a9d0-bbc03d317562','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:preemptible":"true","jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"59700176-8e02-40c0-9e02-4d893c685b6f","id":8,"is_public":true,"memory_mb":512,"name":"preempted","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(9,'2bb42efa-08f3-44c0-ad41-9adb7c881286','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"246370e5-c7c0-4ec0-8b2f-bf3c2f8a28b3","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"7bb290a2-86ee-4c5b-ae26-1279c81aea74","id":9,"is_public":true,"memory_mb":512,"name":"holder-2","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(10,'a695cef5-b69a-4ddf-b14e-ec856f90ac61','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"17ab0693-612f-4dab-adbd-91079eb8e67f","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"728e2756-987f-4615-94d8-f383ae1affcd","id":10,"is_public":true,"memory_mb":512,"name":"holder-3","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(11,'ac336b5e-a490-45bb-bdc5-2f4819c29f88','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"2b3b0ec2-f6ee-48a2-9a15-d29cc31d96a6","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"e41215c1-dad7-4c1d-9f5a-d954d74e0f90","id":11,"is_public":true,"memory_mb":512,"name":"holder-4","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(12,'4e713a80-329d-4582-a3db-2b55e5c3b883','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"f219d8a1-ab0f-484c-abb0-e3a72c5237cd","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"a2c8144f-be62-4ab2-a82d-41ca925e0c44","id":12,"is_public":true,"memory_mb":512,"name":"waiting-create","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
CREATE TABLE instance_faults (
	id INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	code INTEGER NOT NULL, 
	message VARCHAR(255), 
	details TEXT, 
	host VARCHAR(255), 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_instance_faults PRIMARY KEY (id)
);
INSERT INTO "instance_faults" VALUES(1,'535bc2c0-22b4-4764-a9d0-bbc03d317562',500,'fetch_disk failed on h2: No space left on device (step transfer-disks)',NULL,NULL,'2026-12-30 13:17:42.951189',NULL);
CREATE TABLE instance_metadata (
	id INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	"key" VARCHAR(255) NOT NULL, 
	value VARCHAR(255), 
	CONSTRAINT pk_instance_metadata PRIMARY KEY (id), 
	CONSTRAINT uq_instance_metadata_instance_uuid_key UNIQUE (instance_uuid, "key")
);
CREATE TABLE "instances" (
	id INTEGER NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	display_name VARCHAR(255) NOT NULL, 
	display_description VARCHAR(255), 
	hostname VARCHAR(255), 
	project_id VARCHAR(255) NOT NULL, 
	user_id VARCHAR(255) NOT NULL, 
	vm_state VARCHAR(255) NOT NULL, 
	task_state VARCHAR(255), 
	power_state INTEGER NOT NULL, 
	flavorid VARCHAR(255) NOT NULL, 
	image_ref VARCHAR(255), 
	host VARCHAR(255), 
	node VARCHAR(255), 
	compute_node_id INTEGER, 
	vcpus INTEGER NOT NULL, 
	memory_mb INTEGER NOT NULL, 
	root_gb INTEGER NOT NULL, 
	ephemeral_gb INTEGER NOT NULL, 
	swap_mb INTEGER NOT NULL, 
	key_name VARCHAR(255), 
	user_data TEXT, 
	config_drive BOOLEAN NOT NULL, 
	availability_zone VARCHAR(255), 
	reservation_id VARCHAR(255), 
	launch_index INTEGER NOT NULL, 
	locked BOOLEAN NOT NULL, 
	locked_reason VARCHAR(255), 
	request_id VARCHAR(64), 
	launched_at DATETIME, 
	terminated_at DATETIME, 
	deleted INTEGER NOT NULL, 
	deleted_at DATETIME, 
	created_at DATETIME, 
	updated_at DATETIME, instance_name VARCHAR(255), locked_by VARCHAR(16), folder VARCHAR(255), progress INTEGER, access_ip_v4 VARCHAR(64), access_ip_v6 VARCHAR(64), auto_disk_config BOOLEAN, admin_password TEXT, shelved_image VARCHAR(36), stale_definition BOOLEAN, paused_on_full_disk BOOLEAN, footprint VARCHAR(16), preempted_at DATETIME, rescue_image VARCHAR(36), login_offer TEXT, lacks_login_hook BOOLEAN, time_limit_seconds INTEGER, hardware_version INTEGER DEFAULT '1' NOT NULL, 
	CONSTRAINT pk_instances PRIMARY KEY (id), 
	CONSTRAINT uq_instances_uuid UNIQUE (uuid)
);
INSERT INTO "instances" VALUES(1,'8135107d-ead3-4b94-bf96-64861204d5f1','spawning',NULL,'spawning','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped','powering-on',4,'37bf4e23-a97b-49c4-933d-9b25e272f93f','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-032e4728',0,0,NULL,'req-de168819-4804-41df-9f69-2d3f484454c7','2026-12-30 13:17:29.594211',NULL,0,NULL,'2026-12-30 13:17:28.685912','2026-12-30 13:17:38.848119',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'full',NULL,NULL,NULL,NULL,NULL,2);
INSERT INTO "instances" VALUES(2,'c629866c-6c27-46a3-9be1-7dfcc4ea82e1','copying',NULL,'copying','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped','powering-on',4,'546cf9d0-2d20-4bc9-a1bb-2bddea76e2d5','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-3faf7078',0,0,NULL,'req-e821a8d9-fb2a-4f50-a6d6-9e0b99daffce','2026-12-30 13:17:32.406075',NULL,0,NULL,'2026-12-30 13:17:32.050761','2026-12-30 13:17:44.222265',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'disks_only',NULL,NULL,NULL,NULL,NULL,2);
INSERT INTO "instances" VALUES(3,'339acea7-fa7e-4fe4-a356-861befd25b6b','rescuing',NULL,'rescuing','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped','rescuing',4,'cfec3aaa-de55-4922-aa44-a75585916b32','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-595e2ba7',0,0,NULL,'req-64b3dd16-232c-44c0-8c48-4dd5a7267f59','2026-12-30 13:17:33.602999',NULL,0,NULL,'2026-12-30 13:17:33.274432','2026-12-30 13:17:46.081528',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'disks_only',NULL,NULL,NULL,NULL,NULL,2);
INSERT INTO "instances" VALUES(4,'cb6a144e-eef0-4161-bd8e-2b3afb6ca547','scheduling',NULL,'scheduling','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped','powering-on',4,'f8b6033e-6e5f-4d22-9523-48b4d9ae955f','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-b625d02f',0,0,NULL,'req-f76f3cc4-8eee-452b-8d56-a0c8a21c2f03','2026-12-30 13:17:34.777975',NULL,0,NULL,'2026-12-30 13:17:34.473344','2026-12-30 13:17:48.234834',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'disks_only',NULL,NULL,NULL,NULL,NULL,2);
INSERT INTO "instances" VALUES(5,'74677a6a-1e1d-4f80-adee-12b67a73dc2a','waiting-start',NULL,'waiting-start','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped','powering-on',4,'6b45e669-58c9-493c-b1cc-8bb4cf4344b4','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-2a5f9524',0,0,NULL,'req-0d1a1053-d469-46f3-9755-abf3f5cfee1d','2026-12-30 13:17:36.026133',NULL,0,NULL,'2026-12-30 13:17:35.649751','2026-12-30 13:17:46.579717',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'disks_only',NULL,NULL,NULL,NULL,NULL,2);
INSERT INTO "instances" VALUES(6,'8611db32-3146-4fdf-8472-5b369f167905','waiting-unshelve',NULL,'waiting-unshelve','a0000000000000000000000000000001','a0000000000000000000000000000001','shelved_offloaded','unshelving',4,'897354c7-12fb-44e7-bffd-c563a06c02d1','e13f9a68-7d9a-5c58-9812-a692cc94f492',NULL,NULL,NULL,1,512,1,0,0,NULL,NULL,0,NULL,'r-42c5e74e',0,0,NULL,'req-eb35ccd9-228e-4534-bb76-b140fb8cfdda','2026-12-30 13:17:37.166776',NULL,0,NULL,'2026-12-30 13:17:36.795666','2026-12-30 13:17:47.162561',NULL,NULL,NULL,0,NULL,NULL,0,NULL,'9eff286d-49a2-4c8f-8910-8865283d99e9',1,NULL,'full',NULL,NULL,NULL,NULL,NULL,2);
INSERT INTO "instances" VALUES(7,'f798a366-0cec-44c1-ac7b-567e2676d7f3','holder-1',NULL,'holder-1','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'e7008103-5bb0-40f4-b82b-fad1118ab30e','9eff286d-49a2-4c8f-8910-8865283d99e9','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-b6cb9daa',0,0,NULL,'req-61eef972-7c3e-4141-bc24-4feb31a72706','2026-12-30 13:17:39.339492',NULL,0,NULL,'2026-12-30 13:17:38.979402','2026-12-30 13:17:39.339504',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,2);
INSERT INTO "instances" VALUES(8,'535bc2c0-22b4-4764-a9d0-bbc03d317562','preempted',NULL,'preempted','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped','powering-on',4,'59700176-8e02-40c0-9e02-4d893c685b6f','9eff286d-49a2-4c8f-8910-8865283d99e9','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-384b6abb',0,0,NULL,'req-103b6926-a4c1-4b4c-a937-b93840def30f','2026-12-30 13:17:40.018258',NULL,0,NULL,'2026-12-30 13:17:39.661260','2026-12-30 13:17:43.024337',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,0,NULL,'disks_only',NULL,NULL,NULL,NULL,NULL,2);
INSERT INTO "instances" VALUES(9,'2bb42efa-08f3-44c0-ad41-9adb7c881286','holder-2',NULL,'holder-2','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'7bb290a2-86ee-4c5b-ae26-1279c81aea74','9eff286d-49a2-4c8f-8910-8865283d99e9','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-1b67d8c5',0,0,NULL,'req-12858351-e2e6-4e12-b372-f532659f735b','2026-12-30 13:17:41.906993',NULL,0,NULL,'2026-12-30 13:17:40.624617','2026-12-30 13:17:41.907004',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,2);
INSERT INTO "instances" VALUES(10,'a695cef5-b69a-4ddf-b14e-ec856f90ac61','holder-3',NULL,'holder-3','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'728e2756-987f-4615-94d8-f383ae1affcd','9eff286d-49a2-4c8f-8910-8865283d99e9','h2','h2',2,1,512,1,0,0,NULL,NULL,0,NULL,'r-d5129038',0,0,NULL,'req-d2bc9796-c6e9-415c-a7f4-e5c47510727c','2026-12-30 13:17:44.768972',NULL,0,NULL,'2026-12-30 13:17:44.424831','2026-12-30 13:17:44.769007',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,2);
INSERT INTO "instances" VALUES(11,'ac336b5e-a490-45bb-bdc5-2f4819c29f88','holder-4',NULL,'holder-4','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'e41215c1-dad7-4c1d-9f5a-d954d74e0f90','9eff286d-49a2-4c8f-8910-8865283d99e9','h2','h2',2,1,512,1,0,0,NULL,NULL,0,NULL,'r-b3ef4f5c',0,0,NULL,'req-a52620e9-2a9d-441f-9b58-59476f0d5ba8','2026-12-30 13:17:45.585834',NULL,0,NULL,'2026-12-30 13:17:45.042086','2026-12-30 13:17:45.585846',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,2);
INSERT INTO "instances" VALUES(12,'4e713a80-329d-4582-a3db-2b55e5c3b883','waiting-create',NULL,'waiting-create','a0000000000000000000000000000001','a0000000000000000000000000000001','building','scheduling',0,'a2c8144f-be62-4ab2-a82d-41ca925e0c44','9eff286d-49a2-4c8f-8910-8865283d99e9',NULL,NULL,NULL,1,512,1,0,0,NULL,NULL,0,NULL,'r-6971b79b',0,0,NULL,'req-6a104643-0e0f-489a-a54f-11dc6d64a1ab',NULL,NULL,0,NULL,'2026-12-30 13:17:47.629826',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,2);
CREATE TABLE key_pairs (
	id INTEGER NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	user_id VARCHAR(255) NOT NULL, 
	type VARCHAR(16) NOT NULL, 
	fingerprint VARCHAR(255) NOT NULL, 
	public_key TEXT NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_key_pairs PRIMARY KEY (id), 
	CONSTRAINT uq_key_pairs_user_id_name UNIQUE (user_id, name)
);
CREATE TABLE link_certificates (
	id INTEGER NOT NULL, 
	certificate TEXT NOT NULL, 
	private_key TEXT NOT NULL, 
	CONSTRAINT pk_link_certificates PRIMARY KEY (id)
);
CREATE TABLE load_history (
	instance_uuid VARCHAR(36) NOT NULL, 
	start_at DATETIME NOT NULL, 
	seconds DOUBLE NOT NULL, 
	gpu DOUBLE, 
	gpu_peak DOUBLE, 
	cpu DOUBLE, 
	disk DOUBLE, 
	network DOUBLE, 
	CONSTRAINT pk_load_history PRIMARY KEY (instance_uuid, start_at)
);
CREATE TABLE locks (
	name VARCHAR(300) NOT NULL, 
	CONSTRAINT pk_locks PRIMARY KEY (name)
);
CREATE TABLE logins (
	user_id VARCHAR(64) NOT NULL, 
	password VARCHAR(64) NOT NULL, 
	project_id VARCHAR(64) NOT NULL, 
	serial VARCHAR(32) NOT NULL, 
	CONSTRAINT pk_logins PRIMARY KEY (user_id)
);
CREATE TABLE lost_disks (
	compute_node_id INTEGER NOT NULL, 
	folder VARCHAR(255) NOT NULL, 
	facts TEXT NOT NULL, 
	CONSTRAINT pk_lost_disks PRIMARY KEY (compute_node_id, folder)
);
CREATE TABLE network_tags (
	resource_id VARCHAR(36) NOT NULL, 
	tag VARCHAR(255) NOT NULL, 
	CONSTRAINT pk_network_tags PRIMARY KEY (resource_id, tag)
);
CREATE TABLE networks (
	id VARCHAR(36) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	shared BOOLEAN NOT NULL, 
	network_type VARCHAR(32), 
	physical_network VARCHAR(64), 
	segmentation_id INTEGER, 
	description VARCHAR(255) NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, is_external BOOLEAN, zone_hints TEXT, 
	CONSTRAINT pk_networks PRIMARY KEY (id), 
	CONSTRAINT uq_networks_name UNIQUE (name)
);
CREATE TABLE nvlink_activations (
	compute_node_id INTEGER NOT NULL, 
	partition_id VARCHAR(16) NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	CONSTRAINT pk_nvlink_activations PRIMARY KEY (compute_node_id, partition_id)
);
CREATE TABLE pci_devices (
	id INTEGER NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	compute_node_id INTEGER NOT NULL, 
	address VARCHAR(12) NOT NULL, 
	vendor_id VARCHAR(4) NOT NULL, 
	product_id VARCHAR(4) NOT NULL, 
	dev_type VARCHAR(8) NOT NULL, 
	dev_id VARCHAR(255), 
	label VARCHAR(255), 
	status VARCHAR(36) NOT NULL, 
	condition VARCHAR(16) NOT NULL, 
	numa_node INTEGER, 
	parent_addr VARCHAR(12), 
	instance_uuid VARCHAR(36), 
	request_id VARCHAR(36), 
	pool_tags TEXT NOT NULL, 
	resource_class VARCHAR(255), 
	traits TEXT, 
	one_time_use BOOLEAN NOT NULL, 
	managed BOOLEAN NOT NULL, 
	serial VARCHAR(255), 
	parent_ifname VARCHAR(32), 
	rp_uuid VARCHAR(36), 
	extra_info TEXT NOT NULL, 
	stale_update TEXT, 
	deleted INTEGER NOT NULL, 
	deleted_at DATETIME, 
	created_at DATETIME, 
	updated_at DATETIME, fabric VARCHAR(255), switch VARCHAR(12), claim_uuid VARCHAR(36), wiring TEXT, problem TEXT, 
	CONSTRAINT pk_pci_devices PRIMARY KEY (id), 
	CONSTRAINT uq_pci_devices_compute_node_id_address_deleted UNIQUE (compute_node_id, address, deleted)
);
INSERT INTO "pci_devices" VALUES(1,'f5f6773a-5fac-419c-84b5-528fab4fb53c',1,'0000:01:00.0','10de','1eb8','type-PCI','pci_0000_01_00_0','label_10de_1eb8','claimed','ok',NULL,NULL,'8135107d-ead3-4b94-bf96-64861204d5f1','bc74bcd2-ec51-4078-ae3f-cd37ba39b05c','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"0","iommu_members":"[\"0000:01:00.0\"]"}',NULL,0,NULL,'2026-12-30 13:17:24.231475','2026-12-30 13:17:38.855532',NULL,NULL,'97aa39af-aeda-410b-a41e-3876985abfdf',NULL,NULL);
INSERT INTO "pci_devices" VALUES(2,'680849e5-5bf5-4085-85a7-1124f2456681',1,'0000:02:00.0','10de','1eb8','type-PCI','pci_0000_02_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'f798a366-0cec-44c1-ac7b-567e2676d7f3','8c0d8b97-30c3-4308-ba9a-f9dc4e26e0fd','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"1","iommu_members":"[\"0000:02:00.0\"]"}',NULL,0,NULL,'2026-12-30 13:17:24.231475','2026-12-30 13:17:39.338701',NULL,NULL,'714e2bcf-93b0-4a84-b9d4-8ee34cbdf3ba',NULL,NULL);
INSERT INTO "pci_devices" VALUES(3,'313d5d73-e713-4cf0-9dc2-388940ec3b79',1,'0000:03:00.0','10de','1eb8','type-PCI','pci_0000_03_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'2bb42efa-08f3-44c0-ad41-9adb7c881286','246370e5-c7c0-4ec0-8b2f-bf3c2f8a28b3','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"2","iommu_members":"[\"0000:03:00.0\"]"}',NULL,0,NULL,'2026-12-30 13:17:24.231475','2026-12-30 13:17:41.906238',NULL,NULL,'50933130-1bfe-473b-a1ee-8d43006ebd51',NULL,NULL);
INSERT INTO "pci_devices" VALUES(4,'1983db24-1513-4122-94ff-b2e479f3879e',2,'0000:01:00.0','10de','1eb8','type-PCI','pci_0000_01_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'a695cef5-b69a-4ddf-b14e-ec856f90ac61','17ab0693-612f-4dab-adbd-91079eb8e67f','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"0","iommu_members":"[\"0000:01:00.0\"]"}',NULL,0,NULL,'2026-12-30 13:17:24.283632','2026-12-30 13:17:44.768214',NULL,NULL,'09d6221b-28d2-4867-9e53-d5b4eaaa5151',NULL,NULL);
INSERT INTO "pci_devices" VALUES(5,'cd065b62-6b31-4031-8455-d9c389a15fb2',2,'0000:02:00.0','10de','1eb8','type-PCI','pci_0000_02_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'ac336b5e-a490-45bb-bdc5-2f4819c29f88','2b3b0ec2-f6ee-48a2-9a15-d29cc31d96a6','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"1","iommu_members":"[\"0000:02:00.0\"]"}',NULL,0,NULL,'2026-12-30 13:17:24.283632','2026-12-30 13:17:45.585015',NULL,NULL,'a6aa4495-d40e-44b3-a9d9-92b7345d0062',NULL,NULL);
INSERT INTO "pci_devices" VALUES(6,'db71c23d-327b-4e8b-96af-f8b12aa58b8b',2,'0000:03:00.0','10de','1eb8','type-PCI','pci_0000_03_00_0','label_10de_1eb8','available','ok',NULL,NULL,NULL,NULL,'{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"2","iommu_members":"[\"0000:03:00.0\"]"}',NULL,0,NULL,'2026-12-30 13:17:24.283632',NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE placement_consumers (
	instance_uuid VARCHAR(36) NOT NULL, 
	created_at DATETIME, 
	CONSTRAINT pk_placement_consumers PRIMARY KEY (instance_uuid)
);
INSERT INTO "placement_consumers" VALUES('8135107d-ead3-4b94-bf96-64861204d5f1','2026-12-30 13:17:28.706233');
INSERT INTO "placement_consumers" VALUES('c629866c-6c27-46a3-9be1-7dfcc4ea82e1','2026-12-30 13:17:32.058997');
INSERT INTO "placement_consumers" VALUES('339acea7-fa7e-4fe4-a356-861befd25b6b','2026-12-30 13:17:33.282803');
INSERT INTO "placement_consumers" VALUES('cb6a144e-eef0-4161-bd8e-2b3afb6ca547','2026-12-30 13:17:34.475182');
INSERT INTO "placement_consumers" VALUES('74677a6a-1e1d-4f80-adee-12b67a73dc2a','2026-12-30 13:17:35.651392');
INSERT INTO "placement_consumers" VALUES('8611db32-3146-4fdf-8472-5b369f167905','2026-12-30 13:17:36.808001');
INSERT INTO "placement_consumers" VALUES('97aa39af-aeda-410b-a41e-3876985abfdf','2026-12-30 13:17:38.586829');
INSERT INTO "placement_consumers" VALUES('6fce5b02-57db-45d0-8fb5-b3d20c588568','2026-12-30 13:17:38.586899');
INSERT INTO "placement_consumers" VALUES('f798a366-0cec-44c1-ac7b-567e2676d7f3','2026-12-30 13:17:38.981560');
INSERT INTO "placement_consumers" VALUES('535bc2c0-22b4-4764-a9d0-bbc03d317562','2026-12-30 13:17:39.662746');
INSERT INTO "placement_consumers" VALUES('2bb42efa-08f3-44c0-ad41-9adb7c881286','2026-12-30 13:17:40.626546');
INSERT INTO "placement_consumers" VALUES('eb17b5ef-ad07-4b33-a65a-3d466e63e8e3','2026-12-30 13:17:41.526511');
INSERT INTO "placement_consumers" VALUES('a642d09b-3f36-4326-b3fc-415317f40a1e','2026-12-30 13:17:41.526599');
INSERT INTO "placement_consumers" VALUES('349d85a0-3a5a-4910-9fa6-48e5da8062df','2026-12-30 13:17:43.098417');
INSERT INTO "placement_consumers" VALUES('99354cf7-e730-4b43-92da-cba037864e62','2026-12-30 13:17:43.822537');
INSERT INTO "placement_consumers" VALUES('a35c15fa-6329-4810-a8fc-bd20850485c0','2026-12-30 13:17:43.822598');
INSERT INTO "placement_consumers" VALUES('a695cef5-b69a-4ddf-b14e-ec856f90ac61','2026-12-30 13:17:44.426615');
INSERT INTO "placement_consumers" VALUES('ac336b5e-a490-45bb-bdc5-2f4819c29f88','2026-12-30 13:17:45.045880');
INSERT INTO "placement_consumers" VALUES('5e4eca32-7375-46df-ab2e-21aa2ebc6d26','2026-12-30 13:17:46.157211');
INSERT INTO "placement_consumers" VALUES('bdcabaef-e011-4b82-b5bc-a44f66a8c8eb','2026-12-30 13:17:46.157277');
INSERT INTO "placement_consumers" VALUES('9a0caed3-8e13-4c3f-8ea4-0b884cc27d27','2026-12-30 13:17:46.652845');
INSERT INTO "placement_consumers" VALUES('046e5a2a-1bc7-4678-8c3d-e96de500633c','2026-12-30 13:17:46.652923');
INSERT INTO "placement_consumers" VALUES('43a46cb5-c780-4d53-a7fd-ba058bd17737','2026-12-30 13:17:47.207418');
INSERT INTO "placement_consumers" VALUES('4e713a80-329d-4582-a3db-2b55e5c3b883','2026-12-30 13:17:47.637884');
CREATE TABLE placement_providers (
	uuid VARCHAR(36) NOT NULL, 
	compute_node_id INTEGER NOT NULL, 
	kind VARCHAR(32) NOT NULL, 
	name VARCHAR(200) NOT NULL, 
	generation BIGINT, 
	inventories TEXT NOT NULL, 
	traits TEXT NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, device_class VARCHAR(255), 
	CONSTRAINT pk_placement_providers PRIMARY KEY (uuid)
);
INSERT INTO "placement_providers" VALUES('464eec05-e539-455b-80ac-cff2e3e0a8ce',2,'root','h2',5,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":0,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":262144,"min_unit":1,"reserved":512,"step_size":1,"total":262144},"VCPU":{"allocation_ratio":4.0,"max_unit":64,"min_unit":1,"reserved":0,"step_size":1,"total":64}}','["COMPUTE_ACCELERATORS","COMPUTE_ADDRESS_SPACE_EMULATED","COMPUTE_ADDRESS_SPACE_PASSTHROUGH","COMPUTE_NET_VIF_MODEL_IGB","COMPUTE_NODE","COMPUTE_SECURITY_TPM_1_2","COMPUTE_SECURITY_TPM_2_0","COMPUTE_SECURITY_UEFI_SECURE_BOOT","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","COMPUTE_VIOMMU_MODEL_AUTO","COMPUTE_VIOMMU_MODEL_INTEL","COMPUTE_VIOMMU_MODEL_VIRTIO","HW_ARCH_X86_64","HW_CPU_X86_AVX2","HW_CPU_X86_AVX512F","HW_CPU_X86_INTEL_VMX","HW_CPU_X86_VMX","OWNER_NOVA"]','2026-12-30 13:17:24.607812','2026-12-30 13:17:43.772188',NULL);
INSERT INTO "placement_providers" VALUES('148848a7-4771-474f-a7f9-cbe84a774032',1,'root','h1',19,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":0,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":262144,"min_unit":1,"reserved":512,"step_size":1,"total":262144},"VCPU":{"allocation_ratio":4.0,"max_unit":64,"min_unit":1,"reserved":0,"step_size":1,"total":64}}','["COMPUTE_ACCELERATORS","COMPUTE_ADDRESS_SPACE_EMULATED","COMPUTE_ADDRESS_SPACE_PASSTHROUGH","COMPUTE_NET_VIF_MODEL_IGB","COMPUTE_NODE","COMPUTE_SECURITY_TPM_1_2","COMPUTE_SECURITY_TPM_2_0","COMPUTE_SECURITY_UEFI_SECURE_BOOT","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","COMPUTE_VIOMMU_MODEL_AUTO","COMPUTE_VIOMMU_MODEL_INTEL","COMPUTE_VIOMMU_MODEL_VIRTIO","HW_ARCH_X86_64","HW_CPU_X86_AVX2","HW_CPU_X86_AVX512F","HW_CPU_X86_INTEL_VMX","HW_CPU_X86_VMX","OWNER_NOVA"]','2026-12-30 13:17:24.629000','2026-12-30 13:17:43.621225',NULL);
CREATE TABLE port_security_groups (
	port_id VARCHAR(36) NOT NULL, 
	group_id VARCHAR(36) NOT NULL, 
	CONSTRAINT pk_port_security_groups PRIMARY KEY (port_id, group_id)
);
CREATE TABLE ports (
	id VARCHAR(36) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	network_id VARCHAR(36) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	mac_address VARCHAR(32) NOT NULL, 
	description VARCHAR(255) NOT NULL, 
	admin_state_up BOOLEAN NOT NULL, 
	device_id VARCHAR(255) NOT NULL, 
	device_owner VARCHAR(255) NOT NULL, 
	fixed_ips TEXT NOT NULL, 
	vnic_type VARCHAR(64) NOT NULL, 
	profile TEXT NOT NULL, 
	host VARCHAR(255), 
	vif_type VARCHAR(64) NOT NULL, 
	vif_details TEXT NOT NULL, 
	numa_affinity_policy VARCHAR(64), 
	device_profile VARCHAR(255), 
	created_at DATETIME, 
	updated_at DATETIME, port_security BOOLEAN, routed_address VARCHAR(64), 
	CONSTRAINT pk_ports PRIMARY KEY (id), 
	CONSTRAINT uq_ports_network_id_mac_address UNIQUE (network_id, mac_address)
);
CREATE TABLE provider_reports (
	compute_node_id INTEGER NOT NULL, 
	digest VARCHAR(64), 
	waiting BOOLEAN NOT NULL, 
	error TEXT, 
	updated_at DATETIME, 
	CONSTRAINT pk_provider_reports PRIMARY KEY (compute_node_id)
);
INSERT INTO "provider_reports" VALUES(1,'31acf54a27d7dea104519ef4529601a62d32b0a51d9a75652e394a31904b8732',0,NULL,'2026-12-30 13:17:43.622225');
INSERT INTO "provider_reports" VALUES(2,'47ccdfa6fa004a8bd6c37d90515ca6973face049aa66760733c53d900a0dd49e',0,NULL,'2026-12-30 13:17:43.773130');
CREATE TABLE queue_entries (
	instance_uuid VARCHAR(36) NOT NULL, 
	operation_id INTEGER NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	shape VARCHAR(64) NOT NULL, 
	request TEXT NOT NULL, 
	since DATETIME, 
	expires_at DATETIME, 
	compute_node_id INTEGER, 
	granted_at DATETIME, 
	claim_uuid VARCHAR(36), 
	protected_at DATETIME, 
	CONSTRAINT pk_queue_entries PRIMARY KEY (instance_uuid)
);
INSERT INTO "queue_entries" VALUES('8135107d-ead3-4b94-bf96-64861204d5f1',13,'a0000000000000000000000000000001','172f62e4b40f4b4d6605f44d7a7c825d314cdc4c648cb2de6818591ab3b5e75a','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"37bf4e23-a97b-49c4-933d-9b25e272f93f","id":1,"is_public":true,"memory_mb":512,"name":"spawning","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"8135107d-ead3-4b94-bf96-64861204d5f1","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"bc74bcd2-ec51-4078-ae3f-cd37ba39b05c","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}',NULL,NULL,1,'2026-12-30 13:17:38.768377','6fce5b02-57db-45d0-8fb5-b3d20c588568',NULL);
INSERT INTO "queue_entries" VALUES('2bb42efa-08f3-44c0-ad41-9adb7c881286',16,'a0000000000000000000000000000001','570f805352f16db18f7bb736ca0663fed3e1214b5393319d8f1e548ae01987b0','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"7bb290a2-86ee-4c5b-ae26-1279c81aea74","id":9,"is_public":true,"memory_mb":512,"name":"holder-2","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"image":{"id":"9eff286d-49a2-4c8f-8910-8865283d99e9","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}},"instance_uuid":"2bb42efa-08f3-44c0-ad41-9adb7c881286","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"246370e5-c7c0-4ec0-8b2f-bf3c2f8a28b3","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}','2026-12-30 13:17:40.627243','2026-12-30 13:24:40.794080',1,'2026-12-30 13:17:41.367140',NULL,NULL);
INSERT INTO "queue_entries" VALUES('535bc2c0-22b4-4764-a9d0-bbc03d317562',19,'a0000000000000000000000000000001','4041edd8294230195ccca0f37b7ce9ddde09a066ca5657894ff288011391bf94','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:preemptible":"true","jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"59700176-8e02-40c0-9e02-4d893c685b6f","id":8,"is_public":true,"memory_mb":512,"name":"preempted","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"home":"h1","image":{"id":"9eff286d-49a2-4c8f-8910-8865283d99e9","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}},"instance_uuid":"535bc2c0-22b4-4764-a9d0-bbc03d317562","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"535dd7f8-9baa-4c63-934c-a7883120a692","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}','2026-12-30 13:17:43.024933',NULL,NULL,NULL,NULL,NULL);
INSERT INTO "queue_entries" VALUES('c629866c-6c27-46a3-9be1-7dfcc4ea82e1',20,'a0000000000000000000000000000001','ef0231b0eb73e0dc9c6306aa352a0d76e889eeec655a0ff441ce711a33615a5e','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"546cf9d0-2d20-4bc9-a1bb-2bddea76e2d5","id":2,"is_public":true,"memory_mb":512,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"c629866c-6c27-46a3-9be1-7dfcc4ea82e1","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"a1de58ad-edef-4ad9-adbc-b0addad843dd","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}','2026-12-30 13:17:43.760676','2026-12-30 13:17:43.959382',2,'2026-12-30 13:17:43.959332','04119780-7f07-4b2e-bd80-6fd35c51b04b',NULL);
INSERT INTO "queue_entries" VALUES('a695cef5-b69a-4ddf-b14e-ec856f90ac61',21,'a0000000000000000000000000000001','19c20002ef3db255c9082d264f05e33e077a787af826e63b6b5a6e5e4d1a11b8','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"728e2756-987f-4615-94d8-f383ae1affcd","id":10,"is_public":true,"memory_mb":512,"name":"holder-3","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h2"],"image":{"id":"9eff286d-49a2-4c8f-8910-8865283d99e9","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}},"instance_uuid":"a695cef5-b69a-4ddf-b14e-ec856f90ac61","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"17ab0693-612f-4dab-adbd-91079eb8e67f","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}',NULL,NULL,2,'2026-12-30 13:17:44.621245',NULL,NULL);
INSERT INTO "queue_entries" VALUES('ac336b5e-a490-45bb-bdc5-2f4819c29f88',22,'a0000000000000000000000000000001','7964e98c70465cea8b41961ba58460c066a6f96a03f255e155ba5c3bff4ba298','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"e41215c1-dad7-4c1d-9f5a-d954d74e0f90","id":11,"is_public":true,"memory_mb":512,"name":"holder-4","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h2"],"image":{"id":"9eff286d-49a2-4c8f-8910-8865283d99e9","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}},"instance_uuid":"ac336b5e-a490-45bb-bdc5-2f4819c29f88","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"2b3b0ec2-f6ee-48a2-9a15-d29cc31d96a6","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}',NULL,NULL,2,'2026-12-30 13:17:45.298919',NULL,NULL);
INSERT INTO "queue_entries" VALUES('339acea7-fa7e-4fe4-a356-861befd25b6b',23,'a0000000000000000000000000000001','2f400e547d5fa3c7208e60b24adafd1558b48a72ad8969616f21554588907c28','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"cfec3aaa-de55-4922-aa44-a75585916b32","id":3,"is_public":true,"memory_mb":512,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"339acea7-fa7e-4fe4-a356-861befd25b6b","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"cfec3aaa-de55-4922-aa44-a75585916b32","id":3,"is_public":true,"memory_mb":512,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"without_gpus","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"dd7e9d05-ab2c-40f5-a04d-880a7ec9698f","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}',NULL,NULL,1,'2026-12-30 13:17:46.343032','bdcabaef-e011-4b82-b5bc-a44f66a8c8eb',NULL);
INSERT INTO "queue_entries" VALUES('74677a6a-1e1d-4f80-adee-12b67a73dc2a',24,'a0000000000000000000000000000001','87f7f86da7a5305cab384eadacde7c5e9749c78d1788e1eaada3beaf4f813660','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"6b45e669-58c9-493c-b1cc-8bb4cf4344b4","id":5,"is_public":true,"memory_mb":512,"name":"waiting-start","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"74677a6a-1e1d-4f80-adee-12b67a73dc2a","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"9fe3a83d-a8f1-4eb7-a0ba-45c66383217e","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}','2026-12-30 13:17:46.585180','2026-12-31 13:17:46.585180',NULL,NULL,NULL,NULL);
INSERT INTO "queue_entries" VALUES('8611db32-3146-4fdf-8472-5b369f167905',25,'a0000000000000000000000000000001','8b223ee9201e0e9c90e269e2fc5065340e10919bddd1d663c31dab68f3c804c5','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"897354c7-12fb-44e7-bffd-c563a06c02d1","id":6,"is_public":true,"memory_mb":512,"name":"waiting-unshelve","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"cf040587-0e9e-4a8d-9f4c-8eceec7f29e6","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}','2026-12-30 13:17:47.168161','2026-12-31 13:17:47.168161',NULL,NULL,NULL,NULL);
INSERT INTO "queue_entries" VALUES('4e713a80-329d-4582-a3db-2b55e5c3b883',26,'a0000000000000000000000000000001','bdc3d8ea1524d116a0df2dc48987d0968fd1f39e72a59236726556d2b4600115','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"a2c8144f-be62-4ab2-a82d-41ca925e0c44","id":12,"is_public":true,"memory_mb":512,"name":"waiting-create","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"9eff286d-49a2-4c8f-8910-8865283d99e9","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}},"instance_uuid":"4e713a80-329d-4582-a3db-2b55e5c3b883","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"f219d8a1-ab0f-484c-abb0-e3a72c5237cd","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}','2026-12-30 13:17:47.638825','2026-12-31 13:17:47.638825',NULL,NULL,NULL,NULL);
CREATE TABLE quota_classes (
	class_name VARCHAR(255) NOT NULL, 
	resource VARCHAR(255) NOT NULL, 
	hard_limit INTEGER NOT NULL, 
	CONSTRAINT pk_quota_classes PRIMARY KEY (class_name, resource)
);
CREATE TABLE quota_reservations (
	instance_uuid VARCHAR(36) NOT NULL, 
	request_id VARCHAR(64) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	amounts TEXT NOT NULL, 
	CONSTRAINT pk_quota_reservations PRIMARY KEY (instance_uuid, request_id)
);
INSERT INTO "quota_reservations" VALUES('8135107d-ead3-4b94-bf96-64861204d5f1','req-0f888d52-b929-4e88-986e-c38781047e95','a0000000000000000000000000000001','{"CUSTOM_PCI_10DE_1EB8":1,"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('535bc2c0-22b4-4764-a9d0-bbc03d317562','req-d30376a5-fc19-45c5-97c2-010d733f7514','a0000000000000000000000000000001','{"CUSTOM_PCI_10DE_1EB8":1,"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('c629866c-6c27-46a3-9be1-7dfcc4ea82e1','req-4de933a8-00d5-470d-a52e-158ea092c4c8','a0000000000000000000000000000001','{"CUSTOM_PCI_10DE_1EB8":1,"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('339acea7-fa7e-4fe4-a356-861befd25b6b','req-ba6a94fa-0fb9-479f-920d-0020f79d6966','a0000000000000000000000000000001','{"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('74677a6a-1e1d-4f80-adee-12b67a73dc2a','req-1575ca58-cdf5-4c14-b27f-39ee1510b15b','a0000000000000000000000000000001','{"CUSTOM_PCI_10DE_1EB8":1,"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('8611db32-3146-4fdf-8472-5b369f167905','req-66944ec4-46a0-4643-b5c1-7e2d4ffb9f62','a0000000000000000000000000000001','{"CUSTOM_PCI_10DE_1EB8":1,"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('cb6a144e-eef0-4161-bd8e-2b3afb6ca547','req-9f4d7a2d-ac7d-4dac-b854-78901879d0e1','a0000000000000000000000000000001','{"cores":1,"instances":1,"ram":512}');
CREATE TABLE quotas (
	project_id VARCHAR(255) NOT NULL, 
	user_id VARCHAR(255) NOT NULL, 
	resource VARCHAR(255) NOT NULL, 
	hard_limit INTEGER NOT NULL, 
	CONSTRAINT pk_quotas PRIMARY KEY (project_id, user_id, resource)
);
CREATE TABLE request_specs (
	id INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	spec TEXT NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_request_specs PRIMARY KEY (id), 
	CONSTRAINT uq_request_specs_instance_uuid UNIQUE (instance_uuid)
);
INSERT INTO "request_specs" VALUES(1,'8135107d-ead3-4b94-bf96-64861204d5f1','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"37bf4e23-a97b-49c4-933d-9b25e272f93f","id":1,"is_public":true,"memory_mb":512,"name":"spawning","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"8135107d-ead3-4b94-bf96-64861204d5f1","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"bc74bcd2-ec51-4078-ae3f-cd37ba39b05c","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-30 13:17:28.685912','2026-12-30 13:17:38.848899');
INSERT INTO "request_specs" VALUES(2,'c629866c-6c27-46a3-9be1-7dfcc4ea82e1','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"546cf9d0-2d20-4bc9-a1bb-2bddea76e2d5","id":2,"is_public":true,"memory_mb":0,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":["h1"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"c629866c-6c27-46a3-9be1-7dfcc4ea82e1","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"546cf9d0-2d20-4bc9-a1bb-2bddea76e2d5","id":2,"is_public":true,"memory_mb":512,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"a1de58ad-edef-4ad9-adbc-b0addad843dd","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-30 13:17:32.050761','2026-12-30 13:17:32.809579');
INSERT INTO "request_specs" VALUES(3,'339acea7-fa7e-4fe4-a356-861befd25b6b','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"cfec3aaa-de55-4922-aa44-a75585916b32","id":3,"is_public":true,"memory_mb":0,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":["h1"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"339acea7-fa7e-4fe4-a356-861befd25b6b","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"cfec3aaa-de55-4922-aa44-a75585916b32","id":3,"is_public":true,"memory_mb":512,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"dd7e9d05-ab2c-40f5-a04d-880a7ec9698f","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-30 13:17:33.274432','2026-12-30 13:17:34.054358');
INSERT INTO "request_specs" VALUES(4,'cb6a144e-eef0-4161-bd8e-2b3afb6ca547','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"f8b6033e-6e5f-4d22-9523-48b4d9ae955f","id":4,"is_public":true,"memory_mb":0,"name":"scheduling","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":["h1"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"cb6a144e-eef0-4161-bd8e-2b3afb6ca547","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"f8b6033e-6e5f-4d22-9523-48b4d9ae955f","id":4,"is_public":true,"memory_mb":512,"name":"scheduling","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"e4371b47-f975-4918-b7df-d5423902b22e","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-30 13:17:34.473344','2026-12-30 13:17:35.165156');
INSERT INTO "request_specs" VALUES(5,'74677a6a-1e1d-4f80-adee-12b67a73dc2a','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"6b45e669-58c9-493c-b1cc-8bb4cf4344b4","id":5,"is_public":true,"memory_mb":0,"name":"waiting-start","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":["h1"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"74677a6a-1e1d-4f80-adee-12b67a73dc2a","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"6b45e669-58c9-493c-b1cc-8bb4cf4344b4","id":5,"is_public":true,"memory_mb":512,"name":"waiting-start","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"9fe3a83d-a8f1-4eb7-a0ba-45c66383217e","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-30 13:17:35.649751','2026-12-30 13:17:36.404602');
INSERT INTO "request_specs" VALUES(6,'8611db32-3146-4fdf-8472-5b369f167905','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"897354c7-12fb-44e7-bffd-c563a06c02d1","id":6,"is_public":true,"memory_mb":512,"name":"waiting-unshelve","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"cf040587-0e9e-4a8d-9f4c-8eceec7f29e6","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-30 13:17:36.795666',NULL);
INSERT INTO "request_specs" VALUES(7,'f798a366-0cec-44c1-ac7b-567e2676d7f3','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"e7008103-5bb0-40f4-b82b-fad1118ab30e","id":7,"is_public":true,"memory_mb":512,"name":"holder-1","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"image":{"id":"9eff286d-49a2-4c8f-8910-8865283d99e9","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}},"instance_uuid":"f798a366-0cec-44c1-ac7b-567e2676d7f3","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"8c0d8b97-30c3-4308-ba9a-f9dc4e26e0fd","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-30 13:17:38.979402',NULL);
INSERT INTO "request_specs" VALUES(8,'535bc2c0-22b4-4764-a9d0-bbc03d317562','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:preemptible":"true","jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"59700176-8e02-40c0-9e02-4d893c685b6f","id":8,"is_public":true,"memory_mb":0,"name":"preempted","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":["h1"],"image":{"id":"9eff286d-49a2-4c8f-8910-8865283d99e9","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}},"instance_uuid":"535bc2c0-22b4-4764-a9d0-bbc03d317562","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:preemptible":"true","jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"59700176-8e02-40c0-9e02-4d893c685b6f","id":8,"is_public":true,"memory_mb":512,"name":"preempted","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"535dd7f8-9baa-4c63-934c-a7883120a692","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-30 13:17:39.661260','2026-12-30 13:17:41.099357');
INSERT INTO "request_specs" VALUES(9,'2bb42efa-08f3-44c0-ad41-9adb7c881286','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"7bb290a2-86ee-4c5b-ae26-1279c81aea74","id":9,"is_public":true,"memory_mb":512,"name":"holder-2","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"image":{"id":"9eff286d-49a2-4c8f-8910-8865283d99e9","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}},"instance_uuid":"2bb42efa-08f3-44c0-ad41-9adb7c881286","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"246370e5-c7c0-4ec0-8b2f-bf3c2f8a28b3","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-30 13:17:40.624617',NULL);
INSERT INTO "request_specs" VALUES(10,'a695cef5-b69a-4ddf-b14e-ec856f90ac61','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"728e2756-987f-4615-94d8-f383ae1affcd","id":10,"is_public":true,"memory_mb":512,"name":"holder-3","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h2"],"image":{"id":"9eff286d-49a2-4c8f-8910-8865283d99e9","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}},"instance_uuid":"a695cef5-b69a-4ddf-b14e-ec856f90ac61","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"17ab0693-612f-4dab-adbd-91079eb8e67f","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-30 13:17:44.424831',NULL);
INSERT INTO "request_specs" VALUES(11,'ac336b5e-a490-45bb-bdc5-2f4819c29f88','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"e41215c1-dad7-4c1d-9f5a-d954d74e0f90","id":11,"is_public":true,"memory_mb":512,"name":"holder-4","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h2"],"image":{"id":"9eff286d-49a2-4c8f-8910-8865283d99e9","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}},"instance_uuid":"ac336b5e-a490-45bb-bdc5-2f4819c29f88","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"2b3b0ec2-f6ee-48a2-9a15-d29cc31d96a6","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-30 13:17:45.042086',NULL);
INSERT INTO "request_specs" VALUES(12,'4e713a80-329d-4582-a3db-2b55e5c3b883','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"a2c8144f-be62-4ab2-a82d-41ca925e0c44","id":12,"is_public":true,"memory_mb":512,"name":"waiting-create","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"9eff286d-49a2-4c8f-8910-8865283d99e9","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"8611db32-3146-4fdf-8472-5b369f167905"}},"instance_uuid":"4e713a80-329d-4582-a3db-2b55e5c3b883","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"f219d8a1-ab0f-484c-abb0-e3a72c5237cd","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-30 13:17:47.629826',NULL);
CREATE TABLE reservation_servers (
	instance_uuid VARCHAR(36) NOT NULL, 
	reservation_uuid VARCHAR(36) NOT NULL, successors TEXT, since DATETIME, 
	CONSTRAINT pk_reservation_servers PRIMARY KEY (instance_uuid)
);
CREATE TABLE reservations (
	uuid VARCHAR(36) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	user_id VARCHAR(255) NOT NULL, 
	spec TEXT NOT NULL, 
	amounts TEXT NOT NULL, 
	nodes TEXT NOT NULL, 
	pinned BOOLEAN NOT NULL, 
	missing INTEGER NOT NULL, 
	cancelled BOOLEAN NOT NULL, 
	start_at DATETIME NOT NULL, 
	end_at DATETIME NOT NULL, 
	created_at DATETIME NOT NULL, 
	updated_at DATETIME NOT NULL, delay_seconds INTEGER, early_seconds INTEGER, closed_at DATETIME, risk TEXT, 
	CONSTRAINT pk_reservations PRIMARY KEY (uuid)
);
CREATE TABLE restored_hosts (
	compute_node_id INTEGER NOT NULL, 
	CONSTRAINT pk_restored_hosts PRIMARY KEY (compute_node_id)
);
CREATE TABLE restores (
	id INTEGER NOT NULL, 
	created_at DATETIME NOT NULL, 
	CONSTRAINT pk_restores PRIMARY KEY (id)
);
CREATE TABLE routed_changes (
	revision BIGINT NOT NULL, 
	kind VARCHAR(16) NOT NULL, 
	subject VARCHAR(36) NOT NULL, 
	CONSTRAINT pk_routed_changes PRIMARY KEY (revision)
);
CREATE TABLE routed_network (
	id VARCHAR(36) NOT NULL, 
	cidr VARCHAR(64) NOT NULL, 
	mtu INTEGER NOT NULL, 
	revision BIGINT NOT NULL, 
	CONSTRAINT pk_routed_network PRIMARY KEY (id)
);
CREATE TABLE security_group_rules (
	id VARCHAR(36) NOT NULL, 
	group_id VARCHAR(36) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	direction VARCHAR(16) NOT NULL, 
	ethertype VARCHAR(16) NOT NULL, 
	protocol VARCHAR(40), 
	port_min INTEGER, 
	port_max INTEGER, 
	remote_prefix VARCHAR(64), 
	remote_group_id VARCHAR(36), 
	description VARCHAR(255) NOT NULL, 
	created_at DATETIME, 
	CONSTRAINT pk_security_group_rules PRIMARY KEY (id)
);
CREATE TABLE security_groups (
	id VARCHAR(36) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	description VARCHAR(255) NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_security_groups PRIMARY KEY (id)
);
CREATE TABLE server_arqs (
	id INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	build_id INTEGER NOT NULL, 
	profile VARCHAR(255) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	requester_id VARCHAR(255) NOT NULL, 
	port_id VARCHAR(36), 
	arq_uuid VARCHAR(36), 
	hostname VARCHAR(255), 
	rp_uuid VARCHAR(36), 
	event VARCHAR(16), 
	attach_type VARCHAR(16), 
	attach_info TEXT NOT NULL, 
	handle_uuid VARCHAR(36), 
	identity VARCHAR(64), 
	created_at DATETIME, 
	updated_at DATETIME, claim_uuid VARCHAR(36), 
	CONSTRAINT pk_server_arqs PRIMARY KEY (id), 
	CONSTRAINT uq_server_arqs_arq_uuid UNIQUE (arq_uuid)
);
CREATE TABLE server_group_members (
	instance_uuid VARCHAR(36) NOT NULL, 
	group_uuid VARCHAR(36) NOT NULL, 
	CONSTRAINT pk_server_group_members PRIMARY KEY (instance_uuid)
);
CREATE TABLE server_groups (
	id INTEGER NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	user_id VARCHAR(255) NOT NULL, 
	policy VARCHAR(32) NOT NULL, 
	max_server_per_host INTEGER, 
	CONSTRAINT pk_server_groups PRIMARY KEY (id), 
	CONSTRAINT uq_server_groups_uuid UNIQUE (uuid)
);
CREATE TABLE server_load (
	instance_uuid VARCHAR(36) NOT NULL, 
	sampled_at DATETIME NOT NULL, 
	valid_until DATETIME NOT NULL, 
	gpu DOUBLE, 
	gpu_peak DOUBLE, 
	cpu DOUBLE, 
	disk DOUBLE, 
	network DOUBLE, 
	idle_since DATETIME, 
	idle_until DATETIME, 
	release_at DATETIME, 
	postponed_until DATETIME, 
	CONSTRAINT pk_server_load PRIMARY KEY (instance_uuid)
);
CREATE TABLE services (
	id INTEGER NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	host VARCHAR(255) NOT NULL, 
	binary VARCHAR(64) NOT NULL, 
	topic VARCHAR(64) NOT NULL, 
	disabled BOOLEAN NOT NULL, 
	disabled_reason VARCHAR(255), 
	forced_down BOOLEAN NOT NULL, 
	last_seen_up DATETIME, 
	owner VARCHAR(255), 
	deleted INTEGER NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, version VARCHAR(255), 
	CONSTRAINT pk_services PRIMARY KEY (id), 
	CONSTRAINT uq_services_host_binary_deleted UNIQUE (host, binary, deleted), 
	CONSTRAINT uq_services_uuid UNIQUE (uuid)
);
INSERT INTO "services" VALUES(1,'ee55f691-0d10-4d61-9714-cea0588bb78b','vm','nova-conductor','conductor',0,NULL,0,'2026-12-30 13:17:44.520540','vm:517:18f60a7e9d0b7512',0,'2026-12-30 13:17:23.915975',NULL,'0');
INSERT INTO "services" VALUES(2,'f0e696b7-7a08-4a84-bee1-7092436ca227','vm','nova-scheduler','scheduler',0,NULL,0,'2026-12-30 13:17:44.520540','vm:517:18f60a7e9d0b7512',0,'2026-12-30 13:17:23.934888',NULL,'0');
INSERT INTO "services" VALUES(3,'c67fe092-9e93-4749-8e7a-99a87bd7b673','h1','nova-compute','compute',0,NULL,0,'2026-12-30 13:17:44.520540','vm:517:18f60a7e9d0b7512',0,'2026-12-30 13:17:24.007357',NULL,'0');
INSERT INTO "services" VALUES(4,'58016591-a2e2-424b-8f43-3a305ea18775','h2','nova-compute','compute',0,NULL,0,'2026-12-30 13:17:44.520540','vm:517:18f60a7e9d0b7512',0,'2026-12-30 13:17:24.007357',NULL,'0');
CREATE TABLE shelved_firmware (
	image_id VARCHAR(36) NOT NULL, 
	name VARCHAR(64) NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	content TEXT NOT NULL, 
	CONSTRAINT pk_shelved_firmware PRIMARY KEY (image_id, name)
);
INSERT INTO "shelved_firmware" VALUES('9eff286d-49a2-4c8f-8910-8865283d99e9','layout.xml','8611db32-3146-4fdf-8472-5b369f167905','eJztkkEKAjEMRa9Ssh8qqIOLtFeR0gZaaJsayzBze6ciLgTXbtx98t/LJsHAxaVqke8W+9ZIOfHRwHqZr/MJVHE+pkoGbscz2LgU1IOyqIcQaEme9uC5duGcSdSoDTSfQKUaaDVw2NdwoPyc0iTMHfQ355OcGssf/yGu30fWr195AL7Ixp4=');
CREATE TABLE spans (
	id INTEGER NOT NULL, 
	trace_id VARCHAR(32) NOT NULL, 
	span_id VARCHAR(16) NOT NULL, 
	parent_id VARCHAR(16), 
	request_id VARCHAR(64), 
	server VARCHAR(36), 
	seam VARCHAR(16) NOT NULL, 
	source VARCHAR(255) NOT NULL, 
	target VARCHAR(255) NOT NULL, 
	what VARCHAR(255) NOT NULL, 
	started_at DATETIME NOT NULL, 
	duration DOUBLE NOT NULL, 
	essentials TEXT NOT NULL, 
	error TEXT, 
	CONSTRAINT pk_spans PRIMARY KEY (id)
);
CREATE TABLE tags (
	resource_id VARCHAR(36) NOT NULL, 
	tag VARCHAR(80) NOT NULL, 
	CONSTRAINT pk_tags PRIMARY KEY (resource_id, tag)
);
CREATE TABLE time_limits (
	instance_uuid VARCHAR(36) NOT NULL, 
	started_at DATETIME NOT NULL, 
	extended_seconds INTEGER NOT NULL, extended_for VARCHAR(255), 
	CONSTRAINT pk_time_limits PRIMARY KEY (instance_uuid)
);
CREATE TABLE used_devices (
	compute_node_id INTEGER NOT NULL, 
	address VARCHAR(16) NOT NULL, 
	vendor_id VARCHAR(4) NOT NULL, 
	product_id VARCHAR(4) NOT NULL, 
	serial VARCHAR(255), 
	parent_addr VARCHAR(16), 
	clearance VARCHAR(16) NOT NULL, 
	instance_uuid VARCHAR(36), 
	claim_uuid VARCHAR(36), 
	CONSTRAINT pk_used_devices PRIMARY KEY (compute_node_id, address)
);
CREATE TABLE users (
	name VARCHAR(255) NOT NULL, 
	password_hash VARCHAR(64), 
	project VARCHAR(255), 
	roles TEXT, 
	removed BOOLEAN NOT NULL, 
	file_password VARCHAR(64), 
	file_access VARCHAR(64), 
	invitation VARCHAR(64), 
	invitation_expires BIGINT, 
	CONSTRAINT pk_users PRIMARY KEY (name)
);
CREATE TABLE verdicts (
	id INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	request_id VARCHAR(64) NOT NULL, 
	attempt INTEGER NOT NULL, 
	filter VARCHAR(64), 
	rule VARCHAR(64), 
	text TEXT, 
	details TEXT NOT NULL, 
	host_count INTEGER NOT NULL, 
	hosts TEXT NOT NULL, 
	created_at DATETIME, 
	CONSTRAINT pk_verdicts PRIMARY KEY (id)
);
INSERT INTO "verdicts" VALUES(1,'8135107d-ead3-4b94-bf96-64861204d5f1','req-de168819-4804-41df-9f69-2d3f484454c7',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2026-12-30 13:17:29.274593');
INSERT INTO "verdicts" VALUES(2,'c629866c-6c27-46a3-9be1-7dfcc4ea82e1','req-e821a8d9-fb2a-4f50-a6d6-9e0b99daffce',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2026-12-30 13:17:32.226734');
INSERT INTO "verdicts" VALUES(3,'339acea7-fa7e-4fe4-a356-861befd25b6b','req-64b3dd16-232c-44c0-8c48-4dd5a7267f59',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2026-12-30 13:17:33.474534');
INSERT INTO "verdicts" VALUES(4,'cb6a144e-eef0-4161-bd8e-2b3afb6ca547','req-f76f3cc4-8eee-452b-8d56-a0c8a21c2f03',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2026-12-30 13:17:34.653608');
INSERT INTO "verdicts" VALUES(5,'74677a6a-1e1d-4f80-adee-12b67a73dc2a','req-0d1a1053-d469-46f3-9755-abf3f5cfee1d',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2026-12-30 13:17:35.864512');
INSERT INTO "verdicts" VALUES(6,'8611db32-3146-4fdf-8472-5b369f167905','req-eb35ccd9-228e-4534-bb76-b140fb8cfdda',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2026-12-30 13:17:37.017369');
INSERT INTO "verdicts" VALUES(7,'8135107d-ead3-4b94-bf96-64861204d5f1','req-0f888d52-b929-4e88-986e-c38781047e95',2,NULL,'chosen','chosen: GPU gets 0000:01:00.0; the next best host would need a move to another host','{"after":null,"before":null,"hint":null,"request":null,"weigher":"own_host"}',1,'["h1"]','2026-12-30 13:17:38.774076');
INSERT INTO "verdicts" VALUES(8,'8135107d-ead3-4b94-bf96-64861204d5f1','req-0f888d52-b929-4e88-986e-c38781047e95',2,NULL,NULL,NULL,'{}',1,'["h2"]','2026-12-30 13:17:38.774076');
INSERT INTO "verdicts" VALUES(9,'f798a366-0cec-44c1-ac7b-567e2676d7f3','req-61eef972-7c3e-4141-bc24-4feb31a72706',1,NULL,'chosen','chosen: GPU gets 0000:02:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2026-12-30 13:17:39.171888');
INSERT INTO "verdicts" VALUES(10,'535bc2c0-22b4-4764-a9d0-bbc03d317562','req-103b6926-a4c1-4b4c-a937-b93840def30f',1,NULL,'chosen','chosen: GPU gets 0000:03:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2026-12-30 13:17:39.843948');
INSERT INTO "verdicts" VALUES(11,'2bb42efa-08f3-44c0-ad41-9adb7c881286','req-12858351-e2e6-4e12-b372-f532659f735b',1,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',1,'["h1"]','2026-12-30 13:17:40.772894');
INSERT INTO "verdicts" VALUES(12,'2bb42efa-08f3-44c0-ad41-9adb7c881286','req-12858351-e2e6-4e12-b372-f532659f735b',2,NULL,'chosen','chosen: GPU gets 0000:03:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2026-12-30 13:17:41.614122');
INSERT INTO "verdicts" VALUES(13,'535bc2c0-22b4-4764-a9d0-bbc03d317562','req-783ef296-1d62-4226-ae73-b09d4017bb17',2,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',1,'["h1"]','2026-12-30 13:17:41.868301');
INSERT INTO "verdicts" VALUES(14,'535bc2c0-22b4-4764-a9d0-bbc03d317562','req-783ef296-1d62-4226-ae73-b09d4017bb17',2,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2026-12-30 13:17:41.868301');
INSERT INTO "verdicts" VALUES(15,'535bc2c0-22b4-4764-a9d0-bbc03d317562','req-d30376a5-fc19-45c5-97c2-010d733f7514',3,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',1,'["h1"]','2026-12-30 13:17:43.147398');
INSERT INTO "verdicts" VALUES(16,'c629866c-6c27-46a3-9be1-7dfcc4ea82e1','req-4de933a8-00d5-470d-a52e-158ea092c4c8',2,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',1,'["h1"]','2026-12-30 13:17:43.967188');
INSERT INTO "verdicts" VALUES(17,'c629866c-6c27-46a3-9be1-7dfcc4ea82e1','req-4de933a8-00d5-470d-a52e-158ea092c4c8',2,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2026-12-30 13:17:43.967188');
INSERT INTO "verdicts" VALUES(18,'a695cef5-b69a-4ddf-b14e-ec856f90ac61','req-d2bc9796-c6e9-415c-a7f4-e5c47510727c',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2026-12-30 13:17:44.625544');
INSERT INTO "verdicts" VALUES(19,'ac336b5e-a490-45bb-bdc5-2f4819c29f88','req-a52620e9-2a9d-441f-9b58-59476f0d5ba8',1,NULL,'chosen','chosen: GPU gets 0000:02:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2026-12-30 13:17:45.306449');
INSERT INTO "verdicts" VALUES(20,'339acea7-fa7e-4fe4-a356-861befd25b6b','req-ba6a94fa-0fb9-479f-920d-0020f79d6966',2,NULL,'chosen','chosen','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2026-12-30 13:17:46.352671');
INSERT INTO "verdicts" VALUES(21,'74677a6a-1e1d-4f80-adee-12b67a73dc2a','req-1575ca58-cdf5-4c14-b27f-39ee1510b15b',2,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',1,'["h1"]','2026-12-30 13:17:46.792770');
INSERT INTO "verdicts" VALUES(22,'74677a6a-1e1d-4f80-adee-12b67a73dc2a','req-1575ca58-cdf5-4c14-b27f-39ee1510b15b',2,'Promises','promised.request','its free resources are promised to a request that is starting','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2026-12-30 13:17:46.792770');
INSERT INTO "verdicts" VALUES(23,'8611db32-3146-4fdf-8472-5b369f167905','req-66944ec4-46a0-4643-b5c1-7e2d4ffb9f62',2,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',1,'["h1"]','2026-12-30 13:17:47.308798');
INSERT INTO "verdicts" VALUES(24,'8611db32-3146-4fdf-8472-5b369f167905','req-66944ec4-46a0-4643-b5c1-7e2d4ffb9f62',2,'Promises','promised.request','its free resources are promised to a request that is starting','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2026-12-30 13:17:47.308798');
INSERT INTO "verdicts" VALUES(25,'4e713a80-329d-4582-a3db-2b55e5c3b883','req-6a104643-0e0f-489a-a54f-11dc6d64a1ab',1,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',1,'["h1"]','2026-12-30 13:17:47.811154');
INSERT INTO "verdicts" VALUES(26,'4e713a80-329d-4582-a3db-2b55e5c3b883','req-6a104643-0e0f-489a-a54f-11dc6d64a1ab',1,'Promises','promised.queue','its free resources are promised to requests in the queue','{"after":null,"before":null,"hint":"to take a turn, use a flavor with jetbridge:wait","request":null,"weigher":null}',1,'["h2"]','2026-12-30 13:17:47.811154');
CREATE TABLE vgpu_cards (
	id INTEGER NOT NULL, 
	compute_node_id INTEGER NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	address VARCHAR(255), 
	kind VARCHAR(8) NOT NULL, 
	functions INTEGER NOT NULL, 
	types TEXT NOT NULL, 
	totals TEXT NOT NULL, 
	foreign_vgpus TEXT NOT NULL, 
	CONSTRAINT pk_vgpu_cards PRIMARY KEY (id), 
	CONSTRAINT uq_vgpu_cards_compute_node_id_name UNIQUE (compute_node_id, name)
);
CREATE TABLE vgpus (
	id INTEGER NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	compute_node_id INTEGER NOT NULL, 
	kind VARCHAR(8) NOT NULL, 
	card VARCHAR(255) NOT NULL, 
	parent VARCHAR(255) NOT NULL, 
	type VARCHAR(255) NOT NULL, 
	resource_class VARCHAR(255) NOT NULL, 
	instance_uuid VARCHAR(36), 
	state VARCHAR(16) NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, claim_uuid VARCHAR(36), 
	CONSTRAINT pk_vgpus PRIMARY KEY (id), 
	CONSTRAINT uq_vgpus_uuid UNIQUE (uuid)
);
CREATE TABLE virtual_interfaces (
	id INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	address VARCHAR(255) NOT NULL, 
	network VARCHAR(255) NOT NULL, 
	network_id VARCHAR(36) NOT NULL, 
	uuid VARCHAR(36), 
	tag VARCHAR(255), 
	vnic_type VARCHAR(64) NOT NULL, 
	request_id VARCHAR(36), 
	made BOOLEAN NOT NULL, 
	fixed_ips TEXT NOT NULL, 
	host VARCHAR(255), 
	task VARCHAR(16), 
	created_at DATETIME, 
	updated_at DATETIME, claim_uuid VARCHAR(36), automatic_ips BOOLEAN, security_groups TEXT, plug TEXT, 
	CONSTRAINT pk_virtual_interfaces PRIMARY KEY (id)
);
CREATE TABLE volume_attachments (
	id VARCHAR(36) NOT NULL, 
	volume_id VARCHAR(36) NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	status VARCHAR(32) NOT NULL, 
	host VARCHAR(255), 
	device VARCHAR(255), 
	attached_at DATETIME, 
	CONSTRAINT pk_volume_attachments PRIMARY KEY (id)
);
CREATE TABLE volume_copies (
	uuid VARCHAR(36) NOT NULL, 
	host VARCHAR(255) NOT NULL, 
	volume_id VARCHAR(36) NOT NULL, 
	role VARCHAR(16) NOT NULL, 
	operation_id INTEGER, 
	size_gb INTEGER NOT NULL, 
	version VARCHAR(64), 
	progress INTEGER NOT NULL, 
	CONSTRAINT pk_volume_copies PRIMARY KEY (uuid, host)
);
CREATE TABLE volume_folders (
	host VARCHAR(255) NOT NULL, 
	separate_gb INTEGER, 
	problem TEXT, old_agent BOOLEAN DEFAULT 0 NOT NULL, 
	CONSTRAINT pk_volume_folders PRIMARY KEY (host)
);
CREATE TABLE volumes (
	id VARCHAR(36) NOT NULL, 
	snapshot_of VARCHAR(36), 
	project_id VARCHAR(255) NOT NULL, 
	user_id VARCHAR(255) NOT NULL, 
	name VARCHAR(255), 
	description VARCHAR(255), 
	size_gb INTEGER NOT NULL, 
	growth_gb INTEGER NOT NULL, 
	status VARCHAR(32) NOT NULL, 
	host VARCHAR(255), 
	folder_id VARCHAR(36), 
	bootable BOOLEAN NOT NULL, 
	metadata TEXT NOT NULL, 
	image_metadata TEXT NOT NULL, 
	image_id VARCHAR(255), 
	source_id VARCHAR(36), 
	from_snapshot BOOLEAN NOT NULL, 
	fault TEXT, 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_volumes PRIMARY KEY (id)
);
CREATE TABLE wireguard_peers (
	host VARCHAR(255) NOT NULL, 
	public_key VARCHAR(64) NOT NULL, 
	address VARCHAR(64), 
	port INTEGER NOT NULL, 
	CONSTRAINT pk_wireguard_peers PRIMARY KEY (host)
);
CREATE INDEX ix_builds_instance_uuid ON builds (instance_uuid);
CREATE INDEX ix_instance_actions_instance_uuid ON instance_actions (instance_uuid);
CREATE INDEX ix_instance_actions_events_action_id ON instance_actions_events (action_id);
CREATE INDEX ix_instance_faults_instance_uuid ON instance_faults (instance_uuid);
CREATE INDEX ix_pci_devices_instance ON pci_devices (instance_uuid, deleted);
CREATE INDEX ix_pci_devices_node_status ON pci_devices (compute_node_id, deleted, status);
CREATE INDEX ix_verdicts_instance_uuid ON verdicts (instance_uuid);
CREATE INDEX ix_commits_created_at ON commits (created_at);
CREATE INDEX ix_spans_request_id ON spans (request_id);
CREATE INDEX ix_spans_server ON spans (server);
CREATE INDEX ix_spans_started_at ON spans (started_at);
CREATE INDEX ix_accelerators_rp_uuid ON accelerators (rp_uuid);
CREATE INDEX ix_accelerator_requests_instance_uuid ON accelerator_requests (instance_uuid);
CREATE INDEX ix_accelerator_requests_project_id ON accelerator_requests (project_id);
CREATE INDEX ix_server_arqs_instance_uuid ON server_arqs (instance_uuid);
CREATE INDEX ix_placement_providers_compute_node_id ON placement_providers (compute_node_id);
CREATE INDEX ix_device_cleanings_device ON device_cleanings (compute_node_id, address);
CREATE INDEX ix_vgpus_compute_node_id ON vgpus (compute_node_id);
CREATE INDEX ix_vgpus_instance_uuid ON vgpus (instance_uuid);
CREATE INDEX ix_ports_device_id ON ports (device_id);
CREATE INDEX ix_virtual_interfaces_host ON virtual_interfaces (host);
CREATE INDEX ix_virtual_interfaces_instance_uuid ON virtual_interfaces (instance_uuid);
CREATE INDEX ix_virtual_interfaces_uuid ON virtual_interfaces (uuid);
CREATE INDEX ix_instances_project ON instances (project_id, deleted);
CREATE INDEX ix_instances_node ON instances (compute_node_id, deleted);
CREATE INDEX ix_compute_nodes_generation ON compute_nodes (id, generation, deleted);
CREATE INDEX ix_builds_state ON builds (state, host);
CREATE INDEX ix_server_arqs_hostname ON server_arqs (hostname);
CREATE INDEX ix_device_holdings_instance_uuid ON device_holdings (instance_uuid);
CREATE INDEX ix_device_holdings_ended_at ON device_holdings (ended_at);
CREATE INDEX ix_device_holdings_host ON device_holdings (host, ended_at);
CREATE INDEX ix_aggregate_hosts_host ON aggregate_hosts (host);
CREATE INDEX ix_server_groups_project_id ON server_groups (project_id);
CREATE INDEX ix_server_group_members_group_uuid ON server_group_members (group_uuid);
CREATE INDEX ix_quota_reservations_project_id ON quota_reservations (project_id);
CREATE INDEX ix_instances_created ON instances (created_at, id);
CREATE INDEX ix_instances_project_created ON instances (project_id, deleted, created_at, id);
CREATE INDEX ix_auth_tokens_expires ON auth_tokens (expires);
CREATE INDEX ix_claims_instance ON claims (instance_uuid);
CREATE INDEX ix_claims_node ON claims (compute_node_id);
CREATE INDEX ix_instances_shelved_image ON instances (shelved_image);
CREATE INDEX ix_instances_living ON instances (deleted_at, created_at, id);
CREATE INDEX ix_instance_actions_ended ON instance_actions (action, finish_time);
CREATE INDEX ix_services_owner ON services (owner);
CREATE INDEX ix_virtual_interfaces_task ON virtual_interfaces (task);
CREATE INDEX ix_instances_task ON instances (task_state, deleted_at);
CREATE INDEX ix_placement_providers_device_class ON placement_providers (device_class);
CREATE INDEX ix_reservations_project_id ON reservations (project_id);
CREATE INDEX ix_reservations_end_at ON reservations (end_at);
CREATE INDEX ix_volumes_host ON volumes (host);
CREATE INDEX ix_volumes_snapshot_of ON volumes (snapshot_of);
CREATE INDEX ix_volumes_project_id ON volumes (project_id);
CREATE INDEX ix_volumes_source_id ON volumes (source_id);
CREATE INDEX ix_volume_attachments_instance_uuid ON volume_attachments (instance_uuid);
CREATE INDEX ix_volume_attachments_volume_id ON volume_attachments (volume_id);
CREATE INDEX ix_block_devices_instance_uuid ON block_devices (instance_uuid);
CREATE INDEX ix_host_credentials_credential ON host_credentials (credential);
CREATE INDEX ix_volumes_created ON volumes (created_at, id);
CREATE INDEX ix_images_created ON images (created_at, id);
CREATE INDEX ix_ports_created ON ports (created_at, id);
CREATE INDEX ix_volumes_project_created ON volumes (project_id, created_at, id);
CREATE INDEX ix_ports_project_created ON ports (project_id, created_at, id);
CREATE INDEX ix_volume_copies_volume_id ON volume_copies (volume_id);
CREATE INDEX ix_volume_copies_host ON volume_copies (host);
CREATE INDEX ix_server_load_release_at ON server_load (release_at);
CREATE INDEX ix_load_history_start_at ON load_history (start_at);
CREATE INDEX ix_holding_load_day ON holding_load (day);
CREATE UNIQUE INDEX ix_ports_routed_address ON ports (routed_address);
CREATE INDEX ix_security_groups_project_id ON security_groups (project_id);
CREATE INDEX ix_security_group_rules_project_id ON security_group_rules (project_id);
CREATE INDEX ix_security_group_rules_group_id ON security_group_rules (group_id);
CREATE INDEX ix_security_group_rules_remote_group_id ON security_group_rules (remote_group_id);
CREATE INDEX ix_port_security_groups_group_id ON port_security_groups (group_id);
CREATE UNIQUE INDEX ix_floating_ips_port_id ON floating_ips (port_id);
CREATE INDEX ix_floating_ips_project_id ON floating_ips (project_id);
CREATE UNIQUE INDEX ix_floating_ips_address ON floating_ips (address);
CREATE INDEX ix_application_credentials_user_id ON application_credentials (user_id);
CREATE INDEX ix_freed_addresses_freed_at ON freed_addresses (freed_at);
DELETE FROM "sqlite_sequence";
COMMIT;
