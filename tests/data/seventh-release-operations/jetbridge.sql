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
CREATE TABLE adoption_goals (
	instance_uuid VARCHAR(36) NOT NULL, 
	goal VARCHAR(32) NOT NULL, 
	created_at DATETIME NOT NULL, 
	CONSTRAINT pk_adoption_goals PRIMARY KEY (instance_uuid)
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
INSERT INTO "alembic_version" VALUES('0083');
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
	ended_at DATETIME, repository TEXT, 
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
INSERT INTO "builds" VALUES(1,'cac7ef49-4d85-4754-bc7b-b122415c1c12','build','h3','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:09.939632',0,'[]','[]',NULL,'2027-01-05 17:10:09.573288','2027-01-05 17:10:09.939632','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-9ea25377-d7e5-422b-b92b-94f83dc3b330","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":3,"generation":3,"host":"h3","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h3","upload":null,"upload_started":false,"uuid":"9900cc23-17bd-461d-b723-8b4fb3bfb349","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(2,'cac7ef49-4d85-4754-bc7b-b122415c1c12','stop-and-release',NULL,'update-allocation','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:11.653786',0,'[]','[]',NULL,'2027-01-05 17:10:11.439009','2027-01-05 17:10:11.653786','{"action":"stop","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-29ddb252-1836-42e5-a552-d08ecf62bade","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h3","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"27338cd0-6ee5-4ae5-a645-77058cdcfda1","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(3,'72f9193c-f8b1-463a-b449-020984c68749','build','h3','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:11.994956',0,'[]','[]',NULL,'2027-01-05 17:10:11.810480','2027-01-05 17:10:11.994956','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-a61b0b5e-95db-45b3-b30b-00b090445542","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":2,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":3,"generation":6,"host":"h3","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h3","upload":null,"upload_started":false,"uuid":"78ce7d59-d8f5-4b15-90c1-d4896032523b","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(4,'72f9193c-f8b1-463a-b449-020984c68749','stop-and-release',NULL,'update-allocation','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:12.257852',0,'[]','[]',NULL,'2027-01-05 17:10:12.128724','2027-01-05 17:10:12.257852','{"action":"stop","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-a871bf1d-177a-4b5b-9858-8c7b0a8e3e57","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":2,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h3","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"ebbad769-eab4-481e-ba98-7821d6b5282b","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(5,'72f9193c-f8b1-463a-b449-020984c68749','claim-and-start',NULL,'end-attempt','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:12.842220',0,'[]','[]',NULL,'2027-01-05 17:10:12.463350','2027-01-05 17:10:12.842220','{"action":"start","allocation_before":null,"allocations":{"4637794b-8d79-4249-a3f6-39da1249b44a":{"aa9f88ed-7dfa-4275-a68e-981046215eda":{"DISK_GB":1}},"7a3c772b-9fbc-47f5-a377-35416be2e31b":{"aa9f88ed-7dfa-4275-a68e-981046215eda":{"DISK_GB":1,"MEMORY_MB":512,"VCPU":1}}},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-4ac6351b-bfb2-42c1-9817-168526a2e576","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":2,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":{"drain":null,"drain_error":null,"failures":[],"goal":"claim-and-start","min_memory_mb":0,"stay":false},"selection":{"compute_node_id":3,"generation":9,"host":"h3","providers":{}},"shared":{},"source":"4637794b-8d79-4249-a3f6-39da1249b44a","source_host":"h3","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"9232742f-590c-43f2-8ea8-d549fff281fc","id":2,"is_public":true,"memory_mb":512,"name":"running-job","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h3","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"72f9193c-f8b1-463a-b449-020984c68749","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"6218da88-bf7e-4591-b45a-ab869c1ad1d9","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"7a3c772b-9fbc-47f5-a377-35416be2e31b","target_host":"h3","upload":null,"upload_started":false,"uuid":"d9eee729-dc87-4d34-b941-0715d2fa3576","volume":null,"volume_gb":0,"wait_seconds":86400,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(6,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','build','h1','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:15.976743',0,'[]','[]',NULL,'2027-01-05 17:10:15.843424','2027-01-05 17:10:15.976743','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-2d462ee6-4390-41c5-bb0e-7a04a4115f46","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":3,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":1,"generation":3,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"8b3fd381-b09d-4d34-be57-b87323371c88","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(7,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','stop-and-release',NULL,'update-allocation','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:16.294021',0,'[]','[]',NULL,'2027-01-05 17:10:16.132593','2027-01-05 17:10:16.294021','{"action":"stop","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-e5e31be9-8478-48c4-8db6-773a6af90606","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":3,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"99684055-bc92-4abb-a4f3-3f7798b8a397","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(8,'cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','build','h1','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:16.611575',0,'[]','[]',NULL,'2027-01-05 17:10:16.454676','2027-01-05 17:10:16.611575','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-85ba69fa-0eff-4adb-906b-22e57e3d7334","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":4,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":1,"generation":6,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"12d9ae2c-0c72-4557-8217-f583bee40912","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(9,'cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','stop-and-release',NULL,'update-allocation','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:16.813624',0,'[]','[]',NULL,'2027-01-05 17:10:16.706956','2027-01-05 17:10:16.813624','{"action":"stop","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-37a61557-9048-428e-baa9-c2f5a1275f9a","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":4,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"a6a1cb59-6fa5-4408-9ea2-e1a35ce80bf6","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(10,'45703127-5191-43ee-a18e-832979de2c0d','build','h1','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:17.142965',0,'[]','[]',NULL,'2027-01-05 17:10:17.015602','2027-01-05 17:10:17.142965','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-69d39243-4da8-48a1-8c16-f6fcea67c6b4","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":5,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":1,"generation":9,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"cb0dd798-e15a-4f47-a347-c8d74c9fef78","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(11,'45703127-5191-43ee-a18e-832979de2c0d','stop-and-release',NULL,'update-allocation','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:17.445837',0,'[]','[]',NULL,'2027-01-05 17:10:17.301796','2027-01-05 17:10:17.445837','{"action":"stop","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-10b5f799-13d8-465c-af8e-0799c3b3d05e","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":5,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"cf57a3a3-e94d-48c2-873c-16c894d2f9f3","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(12,'6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','build','h1','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:17.774431',0,'[]','[]',NULL,'2027-01-05 17:10:17.650018','2027-01-05 17:10:17.774431','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-aab71df5-7d4b-43c6-a678-d40c9e4a38b7","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":6,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":1,"generation":12,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"d8544a43-44f3-4138-9327-101f2aaaf3ac","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(13,'6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','stop-and-release',NULL,'update-allocation','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:18.025441',0,'[]','[]',NULL,'2027-01-05 17:10:17.907464','2027-01-05 17:10:18.025441','{"action":"stop","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-a4823a58-30c0-4904-87dc-a2c64b30691a","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":6,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"33cc33bd-f132-416c-803e-16069d8ad29e","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(14,'9a9bfb03-e4c5-4748-b351-9c647d119d33','build','h1','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:18.406749',0,'[]','[]',NULL,'2027-01-05 17:10:18.211161','2027-01-05 17:10:18.406749','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-b4ccbaab-aae0-49df-8b10-c31b17a4b1e3","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":7,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":1,"generation":15,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"7baafced-b59e-45f6-9beb-c20405ad2cec","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(15,'9a9bfb03-e4c5-4748-b351-9c647d119d33','stop-and-release',NULL,'update-allocation','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:18.653168',0,'[]','[]',NULL,'2027-01-05 17:10:18.503406','2027-01-05 17:10:18.653168','{"action":"stop","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-1de47788-e052-49f0-825a-9ad1eb1fbf01","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":7,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"12a2ab02-fa94-454e-bd73-8056970ae252","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(16,'2ef36aea-27c6-4f6e-a4e4-801d396ab57a','build','h1','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:18.847636',0,'[]','[]',NULL,'2027-01-05 17:10:18.779452','2027-01-05 17:10:18.847636','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-b99a3bd0-3b2f-4245-ab3d-7d6307709538","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":8,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":1,"generation":18,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"9bf0dd50-a902-4cd9-bb8a-5d903c8541d9","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(17,'2ef36aea-27c6-4f6e-a4e4-801d396ab57a','shelve',NULL,'finish','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:18.988726',0,'[]','[]',NULL,'2027-01-05 17:10:18.877170','2027-01-05 17:10:18.988726','{"action":"shelve","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-c18a2613-4794-4243-8609-1c947f9ec3e1","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":"c8d8c1d6-46f5-432c-a7f9-944c7161da74","imported":null,"keep_image":false,"layout":"<domain><os><type arch=\"x86_64\" machine=\"q35\">hvm</type></os><devices><disk type=\"file\" device=\"disk\"><target dev=\"vda\" bus=\"virtio\"/><address type=\"pci\" domain=\"0x0000\" bus=\"0x01\" slot=\"0x00\" function=\"0x0\"/></disk><hostdev mode=\"subsystem\" type=\"pci\" managed=\"yes\"><source><address domain=\"0x0000\" bus=\"0x01\" slot=\"0x00\" function=\"0x0\"/></source><address type=\"pci\" domain=\"0x0000\" bus=\"0x02\" slot=\"0x00\" function=\"0x0\"/></hostdev><controller type=\"pci\" index=\"0\" model=\"pcie-root\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/></devices></domain>","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":8,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":"h1","rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":"e2a7bb3b-8cd0-4f44-b57e-6bff58ee118a","source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":true,"uuid":"c8d8c1d6-46f5-432c-a7f9-944c7161da74","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":true,"without_gpus":false}');
INSERT INTO "builds" VALUES(18,'dc9d720b-04af-4aad-a363-b5c38ce19de9','build','h1','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:19.153994',0,'[]','[]',NULL,'2027-01-05 17:10:19.109865','2027-01-05 17:10:19.153994','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-1c0cfd52-dc56-40df-9a1c-6c703de4942b","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":9,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":1,"generation":22,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"40ca8eb1-926e-414f-8d9a-b0d1b0228e58","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(19,'dc9d720b-04af-4aad-a363-b5c38ce19de9','shelve',NULL,'finish','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:19.306152',0,'[]','[]',NULL,'2027-01-05 17:10:19.203276','2027-01-05 17:10:19.306152','{"action":"shelve","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-6c33e120-d31a-4303-9a1f-3d4730fb131b","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":"17e67839-0604-4363-9a88-599ed332d55e","imported":null,"keep_image":false,"layout":"<domain><os><type arch=\"x86_64\" machine=\"q35\">hvm</type></os><devices><disk type=\"file\" device=\"disk\"><target dev=\"vda\" bus=\"virtio\"/><address type=\"pci\" domain=\"0x0000\" bus=\"0x01\" slot=\"0x00\" function=\"0x0\"/></disk><controller type=\"pci\" index=\"0\" model=\"pcie-root\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/></devices></domain>","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":9,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":"h1","rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":"4d3082ed-e657-45c1-82ed-4070094b9c8a","source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":true,"uuid":"17e67839-0604-4363-9a88-599ed332d55e","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":true,"without_gpus":false}');
INSERT INTO "builds" VALUES(20,'09ad4693-5f3f-474c-9078-6e714dc1a593','build','h1','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:19.481695',0,'[]','[]',NULL,'2027-01-05 17:10:19.430633','2027-01-05 17:10:19.481695','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-fe673988-d896-4dd3-b901-67b9892b6bc4","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":10,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":1,"generation":25,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"f234a269-0686-44f5-bd22-2907af0f7e08","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(21,'09ad4693-5f3f-474c-9078-6e714dc1a593','shelve',NULL,'finish','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:19.627454',0,'[]','[]',NULL,'2027-01-05 17:10:19.530240','2027-01-05 17:10:19.627454','{"action":"shelve","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-1044191e-248a-434d-8c80-4ed9b791c8a0","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":"367ff797-c4d5-4404-99fe-5e875586ae96","imported":null,"keep_image":false,"layout":"<domain><os><type arch=\"x86_64\" machine=\"q35\">hvm</type></os><devices><disk type=\"file\" device=\"disk\"><target dev=\"vda\" bus=\"virtio\"/><address type=\"pci\" domain=\"0x0000\" bus=\"0x01\" slot=\"0x00\" function=\"0x0\"/></disk><controller type=\"pci\" index=\"0\" model=\"pcie-root\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/></devices></domain>","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":10,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":"h1","rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":"99918596-167a-43e2-bda6-dd7c31aec1a7","source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":true,"uuid":"367ff797-c4d5-4404-99fe-5e875586ae96","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":true,"without_gpus":false}');
INSERT INTO "builds" VALUES(22,'c0350660-d77f-4897-892f-e4e8c0d96bc6','build','h2','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:19.800989',0,'[]','[]',NULL,'2027-01-05 17:10:19.759860','2027-01-05 17:10:19.800989','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-24f2bce0-fb1b-41d0-ba45-f5beffc54cad","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":11,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":3,"host":"h2","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h2","upload":null,"upload_started":false,"uuid":"370634a1-5573-45a6-8813-29417aed26d2","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(23,'3d458ba4-661a-4a05-a988-4338e9efdfc7','build','h2','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:10:19.903322',0,'[]','[]',NULL,'2027-01-05 17:10:19.861381','2027-01-05 17:10:19.903322','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-7710e36a-3f83-45a5-b8a9-4e977b369fbb","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":12,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":4,"host":"h2","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h2","upload":null,"upload_started":false,"uuid":"6c8c219a-535d-40c9-b963-e6a4f74b9497","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(24,'dc9d720b-04af-4aad-a363-b5c38ce19de9','unshelve','h3','download','running','vm:3405:18f7eeade64d6334','2027-01-05 17:11:08.431698',0,'[]','[]',NULL,'2027-01-05 17:10:19.963552','2027-01-05 17:10:19.993257','{"action":"unshelve","allocation_before":null,"allocations":{"4b55ccc1-3e2d-4b7e-a893-d462ff5a86b7":{"aa9f88ed-7dfa-4275-a68e-981046215eda":{"DISK_GB":1,"MEMORY_MB":512,"VCPU":1}}},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-07ef870c-c607-4b10-a11e-c85eb534e714","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":9,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":{"drain":null,"drain_error":null,"failures":[],"goal":"unshelve","min_memory_mb":0,"stay":false},"selection":{"compute_node_id":3,"generation":11,"host":"h3","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"60012c92-2a70-47b7-8f18-3516ed88f0da","id":9,"is_public":true,"memory_mb":512,"name":"downloading","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"c8d8c1d6-46f5-432c-a7f9-944c7161da74","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"2ef36aea-27c6-4f6e-a4e4-801d396ab57a"}},"instance_uuid":"dc9d720b-04af-4aad-a363-b5c38ce19de9","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"4b55ccc1-3e2d-4b7e-a893-d462ff5a86b7","target_host":"h3","upload":null,"upload_started":false,"uuid":"12dc6dde-1953-4314-a296-56041b4079e7","volume":null,"volume_gb":0,"wait_seconds":0,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(25,'09ad4693-5f3f-474c-9078-6e714dc1a593','unshelve',NULL,'schedule','running','vm:3405:18f7eeade64d6334','2027-01-05 17:11:08.431698',0,'[]','[]',NULL,'2027-01-05 17:10:20.023048','2027-01-05 17:10:20.027604','{"action":"unshelve","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-78967511-cfde-497b-870f-226f10d17942","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":10,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":{"drain":null,"drain_error":null,"failures":[],"goal":"unshelve","min_memory_mb":0,"stay":false},"selection":{},"shared":{},"source":null,"source_host":null,"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"fc332adb-495c-4c8c-8f8b-c679da2cb47f","id":10,"is_public":true,"memory_mb":512,"name":"unshelving","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"17e67839-0604-4363-9a88-599ed332d55e","properties":{"base_image_ref":"c8d8c1d6-46f5-432c-a7f9-944c7161da74","image_type":"snapshot","instance_uuid":"dc9d720b-04af-4aad-a363-b5c38ce19de9"}},"instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"4d3a91e5-78c9-46ae-9780-2b37a1fb79d3","volume":null,"volume_gb":0,"wait_seconds":0,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(26,'c0350660-d77f-4897-892f-e4e8c0d96bc6','grow-disk','h2','grow-root-disk','running','vm:3405:18f7eeade64d6334','2027-01-05 17:11:08.431698',0,'[]','[]',NULL,'2027-01-05 17:10:20.078873','2027-01-05 17:10:20.109644','{"action":"growDisk","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-42af597c-589e-4864-840b-2f90f591941b","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":11,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":3,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h2","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"840413de-b9c7-4242-8d54-1c58b80425cc","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(27,'3d458ba4-661a-4a05-a988-4338e9efdfc7','rebuild','h2','swap-disks','running','vm:3405:18f7eeade64d6334','2027-01-05 17:11:10.472998',0,'[]','[]',NULL,'2027-01-05 17:11:10.462100','2027-01-05 17:11:10.472998','{"action":"rebuild","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{"lacks_login_hook":false},"context":{"project":"a0000000000000000000000000000001","request_id":"req-5d2a831a-b3d4-4d86-a6c9-5d79e4d9ba84","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":12,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":"ef246174-bf4c-4686-aa7f-d6735833d5a2","source_host":"h2","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"00cef5fd-8d20-435b-9b26-af1c014dd491","id":12,"is_public":true,"memory_mb":512,"name":"rebuilding","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h2"],"image":{"id":"367ff797-c4d5-4404-99fe-5e875586ae96","properties":{"base_image_ref":"17e67839-0604-4363-9a88-599ed332d55e","image_type":"snapshot","instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593"}},"instance_uuid":"3d458ba4-661a-4a05-a988-4338e9efdfc7","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"7774b7b4-e1e6-4a2b-be59-3a27f56d94f5","target_host":null,"upload":null,"upload_started":false,"uuid":"7774b7b4-e1e6-4a2b-be59-3a27f56d94f5","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(28,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','claim-and-start','h1','spawn','running','vm:3405:18f7eeade64d6334','2027-01-05 17:11:10.531962',0,'[]','[]',NULL,'2027-01-05 17:11:10.500851','2027-01-05 17:11:10.531962','{"action":"start","allocation_before":null,"allocations":{"83f4aabc-f44c-4a61-81f5-d5b7a85e8e35":{"3b2eb37c-af9c-497e-b8e4-bfbbe920f7fa":{"DISK_GB":1,"MEMORY_MB":512,"VCPU":1}},"c5dbe096-8fa0-4d91-99ad-9840737239ed":{"3b2eb37c-af9c-497e-b8e4-bfbbe920f7fa":{"DISK_GB":1}}},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-3a5111e8-4b1e-486e-9fda-fc3df559bff6","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":3,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":{"drain":null,"drain_error":null,"failures":[],"goal":"claim-and-start","min_memory_mb":0,"stay":false},"selection":{"compute_node_id":1,"generation":28,"host":"h1","providers":{}},"shared":{},"source":"c5dbe096-8fa0-4d91-99ad-9840737239ed","source_host":"h1","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"2b86ce72-8660-41b6-9055-1b40299a13da","id":3,"is_public":true,"memory_mb":512,"name":"spawning","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"ea0baa27-9059-47bb-a840-1cd60f23a8aa","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"56f79366-d5d8-47be-8b51-d29059b2d7fe","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"83f4aabc-f44c-4a61-81f5-d5b7a85e8e35","target_host":"h1","upload":null,"upload_started":false,"uuid":"65d318c7-2a8d-4aac-a0ba-65bd3fed61fb","volume":null,"volume_gb":0,"wait_seconds":0,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(29,'b8bd2f18-f414-44c7-8e1d-87549f66246b','build','h1','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:11:10.588968',0,'[]','[]',NULL,'2027-01-05 17:11:10.553489','2027-01-05 17:11:10.588968','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-96653de9-6468-4525-8bbf-b811d5736993","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":13,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":1,"generation":29,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"58970fda-a513-4d6b-8e8e-0aa374691df0","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(30,'8f34d49e-e7bc-4962-ac79-2b5e9bdf7f42','build','h1','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:11:10.701115',0,'[]','[]',NULL,'2027-01-05 17:11:10.656089','2027-01-05 17:11:10.701115','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-9d34d0a7-ee32-4883-909c-f9eaa1e9083c","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":14,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":1,"generation":31,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"c6376f18-1e85-493f-b5b0-26b940bf3abf","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(31,'cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','move-and-start','h2','transfer-disks','running','vm:3405:18f7eeade64d6334','2027-01-05 17:11:10.874660',0,'[]','[]',NULL,'2027-01-05 17:11:10.758147','2027-01-05 17:11:10.874660','{"action":"start","allocation_before":null,"allocations":{"363c7479-dbc6-43e5-a982-6cf20dd9a428":{"3b2eb37c-af9c-497e-b8e4-bfbbe920f7fa":{"DISK_GB":1}},"c6f64bdc-49a1-47fb-b0d9-b45ecceed22d":{"a63ee215-4286-4776-b9e0-c59aff35dbec":{"DISK_GB":1}}},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-b1df6c32-5e7b-4342-bbe0-ccb23d903092","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"<domain><os><type arch=\"x86_64\" machine=\"q35\">hvm</type></os><devices><disk type=\"file\" device=\"disk\"><target dev=\"vda\" bus=\"virtio\"/><address type=\"pci\" domain=\"0x0000\" bus=\"0x01\" slot=\"0x00\" function=\"0x0\"/></disk><controller type=\"pci\" index=\"0\" model=\"pcie-root\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><hostdev mode=\"subsystem\" type=\"pci\" managed=\"yes\"><source><address domain=\"0x0000\" bus=\"0x01\" slot=\"0x00\" function=\"0x0\"/></source><address type=\"pci\" domain=\"0x0000\" bus=\"0x02\" slot=\"0x00\" function=\"0x0\"/></hostdev></devices></domain>","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":4,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":{"drain":null,"drain_error":null,"failures":[],"goal":"claim-and-start","min_memory_mb":0,"stay":false},"selection":{"compute_node_id":2,"generation":6,"host":"h2","providers":{}},"shared":{},"source":"363c7479-dbc6-43e5-a982-6cf20dd9a428","source_host":"h1","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"529a6751-3e85-40c7-ab80-d22a1def956d","id":4,"is_public":true,"memory_mb":0,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"529a6751-3e85-40c7-ab80-d22a1def956d","id":4,"is_public":true,"memory_mb":512,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"cbd31624-0f1d-44ed-b892-208be8724bb4","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"c6f64bdc-49a1-47fb-b0d9-b45ecceed22d","target_host":"h2","upload":null,"upload_started":false,"uuid":"4621d526-a4ec-410a-9ed5-99b9352c0af0","volume":null,"volume_gb":0,"wait_seconds":0,"waited":false,"was_on":false,"was_shut_down":true,"without_gpus":false}');
INSERT INTO "builds" VALUES(32,'6dac1129-a70a-456e-8224-17e8d1be6310','build','h2','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:11:10.946516',0,'[]','[]',NULL,'2027-01-05 17:11:10.902245','2027-01-05 17:11:10.946516','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-f50df4b9-2610-4b80-88be-cc0f15f56b75","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":15,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":7,"host":"h2","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h2","upload":null,"upload_started":false,"uuid":"f98d3635-7a22-4309-b29e-0ae4edc1704a","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(33,'8aa73a31-95b4-4e15-9c3d-22e13c734379','build','h2','start','done','vm:3405:18f7eeade64d6334','2027-01-05 17:11:11.039078',0,'[]','[]',NULL,'2027-01-05 17:11:10.996500','2027-01-05 17:11:11.039078','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-60878f6b-78b7-4f3c-a5ec-108c95d229a1","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":16,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":9,"host":"h2","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h2","upload":null,"upload_started":false,"uuid":"f46f02db-9edd-4559-8b01-7bbdba19fc17","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(34,'45703127-5191-43ee-a18e-832979de2c0d','claim-and-rescue','h1','claim-again','running','vm:3405:18f7eeade64d6334','2027-01-05 17:11:11.152019',0,'[]','[]',NULL,'2027-01-05 17:11:11.108973','2027-01-05 17:11:11.152019','{"action":"rescue","allocation_before":null,"allocations":{"7eda6763-b7a4-4103-9175-667e02aca703":{"3b2eb37c-af9c-497e-b8e4-bfbbe920f7fa":{"DISK_GB":1,"MEMORY_MB":512,"VCPU":1}},"c35d3381-0ae9-42fd-9f04-2f97307d159c":{"3b2eb37c-af9c-497e-b8e4-bfbbe920f7fa":{"DISK_GB":1}}},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-77266e64-81a4-403f-96a7-842684505e62","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":5,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{"image_id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","key":null,"properties":{"description":"Boots, writes one line on the serial console, halts"},"size_gb":3},"resumed":false,"root_gb":0,"search":{"drain":null,"drain_error":null,"failures":[],"goal":"claim-and-rescue","min_memory_mb":0,"stay":false},"selection":{"compute_node_id":1,"generation":33,"host":"h1","providers":{}},"shared":{},"source":"c35d3381-0ae9-42fd-9f04-2f97307d159c","source_host":"h1","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"76220aa4-f101-4cdf-af2d-d0c1ce22dade","id":5,"is_public":true,"memory_mb":512,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"45703127-5191-43ee-a18e-832979de2c0d","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"76220aa4-f101-4cdf-af2d-d0c1ce22dade","id":5,"is_public":true,"memory_mb":512,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"without_gpus","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"502a84ca-0345-4579-9347-4532bf77964b","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":false,"suspects":[],"swapped":false,"target":"7eda6763-b7a4-4103-9175-667e02aca703","target_host":"h1","upload":null,"upload_started":false,"uuid":"a0934f4e-f206-4f48-9cd0-b7d4097b11a6","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":true}');
INSERT INTO "builds" VALUES(35,'9a9bfb03-e4c5-4748-b351-9c647d119d33','claim-and-start',NULL,'wait','waiting','vm:3405:18f7eeade64d6334','2027-01-05 17:11:11.234078',0,'[]','[]',NULL,'2027-01-05 17:11:11.202031','2027-01-05 17:11:11.234078','{"action":"start","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-af8842eb-d747-430c-9d46-0b17964fa8e7","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":7,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":{"drain":null,"drain_error":null,"failures":[],"goal":"claim-and-start","min_memory_mb":0,"stay":false},"selection":{},"shared":{},"source":"40a7834a-3247-4e5c-b572-241044a8bc5d","source_host":"h1","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"7405a281-61d9-4309-9551-67f9594fff1f","id":7,"is_public":true,"memory_mb":512,"name":"waiting-start","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"9a9bfb03-e4c5-4748-b351-9c647d119d33","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"a581b710-2da7-4d5c-a079-c3887b602c70","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"0835f251-e04d-4197-81a2-f0dbd59a8891","target_host":null,"upload":null,"upload_started":false,"uuid":"1f64944b-f53a-4336-a996-68da4f7a4ccd","volume":null,"volume_gb":0,"wait_seconds":86400,"waited":true,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(36,'2ef36aea-27c6-4f6e-a4e4-801d396ab57a','unshelve',NULL,'wait','waiting','vm:3405:18f7eeade64d6334','2027-01-05 17:11:11.285496',0,'[]','[]',NULL,'2027-01-05 17:11:11.269188','2027-01-05 17:11:11.285496','{"action":"unshelve","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-2c69a18e-0972-4d91-a95e-abf7a03af7b3","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":8,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":{"drain":null,"drain_error":null,"failures":[],"goal":"unshelve","min_memory_mb":0,"stay":false},"selection":{},"shared":{},"source":null,"source_host":null,"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"cd0f7f05-5a3c-43f1-9159-9fe5c148dbd0","id":8,"is_public":true,"memory_mb":512,"name":"waiting-unshelve","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"2ef36aea-27c6-4f6e-a4e4-801d396ab57a","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"a0660c14-b92b-4154-85ad-67e0019d30e6","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"9a845bd1-b7b5-4a24-87e8-c434384a8df9","target_host":null,"upload":null,"upload_started":false,"uuid":"e5c4b956-389d-424b-a2b1-c3a2c62a573a","volume":null,"volume_gb":0,"wait_seconds":86400,"waited":true,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(37,'a29c3887-4b2e-42b9-8f69-365a9b249285','build',NULL,'wait','waiting','vm:3405:18f7eeade64d6334','2027-01-05 17:11:11.322921',0,'[]','[]',NULL,'2027-01-05 17:11:11.303724','2027-01-05 17:11:11.322921','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-f1c2cf8c-a5de-4865-a47f-15b2d20a3b22","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":17,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"82f6be78-9c98-4887-83e2-c0c818f5a23f","volume":null,"volume_gb":0,"wait_seconds":null,"waited":true,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(38,'6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','claim-and-start',NULL,'schedule','running','vm:3405:18f7eeade64d6334','2027-01-05 17:11:11.352508',0,'[]','[]',NULL,'2027-01-05 17:11:11.349623','2027-01-05 17:11:11.352508','{"action":"start","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-caacf574-3e52-46a3-8d6b-e0d714f3d919","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":6,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":{"drain":null,"drain_error":null,"failures":[],"goal":"claim-and-start","min_memory_mb":0,"stay":false},"selection":{},"shared":{},"source":"99e2ee2c-f201-472c-b3e4-694c5bce505a","source_host":"h1","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"2cfa5108-c081-4715-a218-b8c6e457a47a","id":6,"is_public":true,"memory_mb":512,"name":"scheduling","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"2cfa5108-c081-4715-a218-b8c6e457a47a","id":6,"is_public":true,"memory_mb":512,"name":"scheduling","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"without_gpus","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"99e195f6-8dbc-4b3f-911d-1c326ea8ca97","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"289e0927-81ec-459e-b60e-1987e06fbcfc","volume":null,"volume_gb":0,"wait_seconds":0,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":true}');
INSERT INTO "builds" VALUES(39,'cac7ef49-4d85-4754-bc7b-b122415c1c12','claim-and-start',NULL,'wait','waiting','vm:3405:18f7eeade64d6334','2027-01-05 17:11:11.431572',0,'[]','[]',NULL,'2027-01-05 17:11:11.400869','2027-01-05 17:11:11.431572','{"action":"start","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-625361a0-a817-4f1c-b9ea-09506baa052f","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":{"drain":null,"drain_error":null,"failures":[],"goal":"claim-and-start","min_memory_mb":0,"stay":false},"selection":{},"shared":{},"source":"8137aa61-213b-4ccf-bdb9-d76841a14bc2","source_host":"h3","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"83948100-ad82-4d99-9413-e3cecfd52fad","id":1,"is_public":true,"memory_mb":512,"name":"queued-job","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h3","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"cac7ef49-4d85-4754-bc7b-b122415c1c12","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"6e710fa4-da79-4934-8466-f188db667025","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"25cf26ca-7a02-463f-96d9-d95149bab6a9","target_host":null,"upload":null,"upload_started":false,"uuid":"7620a2ff-beae-4844-8c2e-126da7b5c9cc","volume":null,"volume_gb":0,"wait_seconds":86400,"waited":true,"was_on":false,"was_shut_down":false,"without_gpus":false}');
CREATE TABLE card_errors (
	id INTEGER NOT NULL, 
	host VARCHAR(255) NOT NULL, 
	address VARCHAR(16) NOT NULL, 
	ids VARCHAR(9) NOT NULL, 
	serial VARCHAR(255), 
	xid INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	server_name VARCHAR(255) NOT NULL, 
	user_id VARCHAR(255) NOT NULL, 
	reported_at DATETIME NOT NULL, 
	CONSTRAINT pk_card_errors PRIMARY KEY (id)
);
CREATE TABLE channel_keys (
	id INTEGER NOT NULL, 
	secret VARCHAR(64) NOT NULL, 
	CONSTRAINT pk_channel_keys PRIMARY KEY (id)
);
CREATE TABLE channels (
	name VARCHAR(64) NOT NULL, 
	service VARCHAR(64) NOT NULL, 
	secret TEXT NOT NULL, 
	projects TEXT NOT NULL, 
	for_admins BOOLEAN NOT NULL, 
	sent_at DATETIME, 
	error TEXT, 
	failing_since DATETIME, 
	retry_at DATETIME, 
	sender VARCHAR(255), 
	sender_until DATETIME, 
	CONSTRAINT pk_channels PRIMARY KEY (name)
);
CREATE TABLE choices (
	name VARCHAR(32) NOT NULL, 
	amount INTEGER, 
	CONSTRAINT pk_choices PRIMARY KEY (name)
);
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
INSERT INTO "claims" VALUES(1,'8137aa61-213b-4ccf-bdb9-d76841a14bc2','cac7ef49-4d85-4754-bc7b-b122415c1c12','current','h3',3,0,0,1,NULL,NULL,NULL,0,'2027-01-05 17:10:09.843474',160,1048576,0,NULL);
INSERT INTO "claims" VALUES(2,'4637794b-8d79-4249-a3f6-39da1249b44a','72f9193c-f8b1-463a-b449-020984c68749','current','h3',3,1,512,1,NULL,NULL,NULL,0,'2027-01-05 17:10:11.952296',161,1048576,0,NULL);
INSERT INTO "claims" VALUES(3,'c5dbe096-8fa0-4d91-99ad-9840737239ed','ea0baa27-9059-47bb-a840-1cd60f23a8aa','current','h1',1,1,512,1,NULL,NULL,NULL,0,'2027-01-05 17:10:15.915729',158,1048576,0,NULL);
INSERT INTO "claims" VALUES(4,'363c7479-dbc6-43e5-a982-6cf20dd9a428','cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','current','h1',1,0,0,1,NULL,NULL,NULL,0,'2027-01-05 17:10:16.555132',157,1048576,0,NULL);
INSERT INTO "claims" VALUES(5,'c35d3381-0ae9-42fd-9f04-2f97307d159c','45703127-5191-43ee-a18e-832979de2c0d','current','h1',1,0,0,1,NULL,NULL,NULL,0,'2027-01-05 17:10:17.082496',158,1048576,0,NULL);
INSERT INTO "claims" VALUES(6,'99e2ee2c-f201-472c-b3e4-694c5bce505a','6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','current','h1',1,0,0,1,NULL,NULL,NULL,0,'2027-01-05 17:10:17.726516',160,1048576,0,NULL);
INSERT INTO "claims" VALUES(7,'40a7834a-3247-4e5c-b572-241044a8bc5d','9a9bfb03-e4c5-4748-b351-9c647d119d33','current','h1',1,0,0,1,NULL,NULL,NULL,0,'2027-01-05 17:10:18.350417',163,1048576,0,NULL);
INSERT INTO "claims" VALUES(8,'199bb8e9-6ec3-4c0a-b7d6-caf0f4cf9f59','c0350660-d77f-4897-892f-e4e8c0d96bc6','current','h2',2,1,512,3,NULL,NULL,NULL,0,'2027-01-05 17:10:19.788634',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(9,'ef246174-bf4c-4686-aa7f-d6735833d5a2','3d458ba4-661a-4a05-a988-4338e9efdfc7','current','h2',2,1,512,1,NULL,NULL,NULL,0,'2027-01-05 17:10:19.890683',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(10,'4b55ccc1-3e2d-4b7e-a893-d462ff5a86b7','dc9d720b-04af-4aad-a363-b5c38ce19de9','incoming','h3',3,1,512,1,NULL,'{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"60012c92-2a70-47b7-8f18-3516ed88f0da","id":9,"is_public":true,"memory_mb":512,"name":"downloading","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"c8d8c1d6-46f5-432c-a7f9-944c7161da74","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"2ef36aea-27c6-4f6e-a4e4-801d396ab57a"}},"instance_uuid":"dc9d720b-04af-4aad-a363-b5c38ce19de9","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','instance-00000009_4b55ccc1',0,'2027-01-05 17:10:19.991787',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(11,'7774b7b4-e1e6-4a2b-be59-3a27f56d94f5','3d458ba4-661a-4a05-a988-4338e9efdfc7','retained','h2',2,1,512,1,NULL,'{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"00cef5fd-8d20-435b-9b26-af1c014dd491","id":12,"is_public":true,"memory_mb":512,"name":"rebuilding","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h2"],"image":{"id":"367ff797-c4d5-4404-99fe-5e875586ae96","properties":{"base_image_ref":"17e67839-0604-4363-9a88-599ed332d55e","image_type":"snapshot","instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593"}},"instance_uuid":"3d458ba4-661a-4a05-a988-4338e9efdfc7","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','instance-0000000c_7774b7b4',0,'2027-01-05 17:11:10.467825',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(12,'b5e0bd8d-3b47-4353-8d1f-2db24509f0f8','b8bd2f18-f414-44c7-8e1d-87549f66246b','current','h1',1,1,512,1,NULL,NULL,NULL,0,'2027-01-05 17:11:10.576833',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(13,'7ebe087c-471b-4f5e-9af9-33692d75e965','8f34d49e-e7bc-4962-ac79-2b5e9bdf7f42','current','h1',1,1,512,1,NULL,NULL,NULL,0,'2027-01-05 17:11:10.689747',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(14,'c6f64bdc-49a1-47fb-b0d9-b45ecceed22d','cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','incoming','h2',2,0,0,1,NULL,'{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"529a6751-3e85-40c7-ab80-d22a1def956d","id":4,"is_public":true,"memory_mb":0,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"529a6751-3e85-40c7-ab80-d22a1def956d","id":4,"is_public":true,"memory_mb":512,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"cbd31624-0f1d-44ed-b892-208be8724bb4","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','instance-00000004_c6f64bdc',0,'2027-01-05 17:11:10.859601',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(15,'223fb746-bc2c-4d0f-b5f7-02a1b0b639ce','6dac1129-a70a-456e-8224-17e8d1be6310','current','h2',2,1,512,1,NULL,NULL,NULL,0,'2027-01-05 17:11:10.933751',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(16,'d8810e5c-d070-4bce-b016-df156e13be07','8aa73a31-95b4-4e15-9c3d-22e13c734379','current','h2',2,1,512,1,NULL,NULL,NULL,0,'2027-01-05 17:11:11.026885',NULL,NULL,NULL,NULL);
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
	updated_at DATETIME, reported BOOLEAN DEFAULT 0 NOT NULL, shares TEXT, helper_problem TEXT, storage_id VARCHAR(64), copy_rate BIGINT, network_problem TEXT, replaced_code TEXT, 
	CONSTRAINT pk_compute_nodes PRIMARY KEY (id), 
	CONSTRAINT uq_compute_nodes_host_hypervisor_hostname_deleted UNIQUE (host, hypervisor_hostname, deleted), 
	CONSTRAINT uq_compute_nodes_uuid UNIQUE (uuid)
);
INSERT INTO "compute_nodes" VALUES(1,'3b2eb37c-af9c-497e-b8e4-bfbbe920f7fa','h1','h1','QEMU',8002002,33,64,262144,1000,4.0,1.0,1.0,512,0,NULL,'{"address_bits": 46, "arch": "x86_64", "bars": [["0000:01:00.0", false, 288, "10de", "0x03", null, false], ["0000:02:00.0", false, 288, "10de", "0x03", null, false], ["0000:03:00.0", false, 288, "10de", "0x03", null, false]], "features": ["vmx", "avx2", "avx512f"], "max_vcpus": 1024, "model": "Icelake-Server", "seabios": "1.16.2", "topology": {"cores": 64, "dies": 1, "sockets": 1, "threads": 1}, "traits": ["COMPUTE_ADDRESS_SPACE_EMULATED", "COMPUTE_ADDRESS_SPACE_PASSTHROUGH", "COMPUTE_NET_VIF_MODEL_IGB", "COMPUTE_SECURITY_TPM_1_2", "COMPUTE_SECURITY_TPM_2_0", "COMPUTE_SECURITY_UEFI_SECURE_BOOT", "COMPUTE_VIOMMU_MODEL_AUTO", "COMPUTE_VIOMMU_MODEL_INTEL", "COMPUTE_VIOMMU_MODEL_VIRTIO", "HW_ARCH_X86_64", "HW_CPU_X86_AVX2", "HW_CPU_X86_AVX512F", "HW_CPU_X86_INTEL_VMX", "HW_CPU_X86_VMX"], "uefi": true, "vendor": "Intel", "virt_type": "kvm"}',NULL,'127.0.0.1',0,'2027-01-05 17:10:07.816796',NULL,1,NULL,NULL,'dc2e0bd2-d5eb-4320-9db6-d499f53df466',NULL,NULL,NULL);
INSERT INTO "compute_nodes" VALUES(2,'a63ee215-4286-4776-b9e0-c59aff35dbec','h2','h2','QEMU',8002002,11,64,262144,1000,4.0,1.0,1.0,512,0,NULL,'{"address_bits": 46, "arch": "x86_64", "bars": [["0000:01:00.0", false, 288, "10de", "0x03", null, false], ["0000:02:00.0", false, 288, "10de", "0x03", null, false], ["0000:03:00.0", false, 288, "10de", "0x03", null, false]], "features": ["vmx", "avx2", "avx512f"], "max_vcpus": 1024, "model": "Icelake-Server", "seabios": "1.16.2", "topology": {"cores": 64, "dies": 1, "sockets": 1, "threads": 1}, "traits": ["COMPUTE_ADDRESS_SPACE_EMULATED", "COMPUTE_ADDRESS_SPACE_PASSTHROUGH", "COMPUTE_NET_VIF_MODEL_IGB", "COMPUTE_SECURITY_TPM_1_2", "COMPUTE_SECURITY_TPM_2_0", "COMPUTE_SECURITY_UEFI_SECURE_BOOT", "COMPUTE_VIOMMU_MODEL_AUTO", "COMPUTE_VIOMMU_MODEL_INTEL", "COMPUTE_VIOMMU_MODEL_VIRTIO", "HW_ARCH_X86_64", "HW_CPU_X86_AVX2", "HW_CPU_X86_AVX512F", "HW_CPU_X86_INTEL_VMX", "HW_CPU_X86_VMX"], "uefi": true, "vendor": "Intel", "virt_type": "kvm"}',NULL,'127.0.0.1',0,'2027-01-05 17:10:07.833943',NULL,1,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "compute_nodes" VALUES(3,'aa9f88ed-7dfa-4275-a68e-981046215eda','h3','h3','QEMU',8002002,12,64,262144,1000,4.0,1.0,1.0,512,0,NULL,'{"address_bits": 46, "arch": "x86_64", "bars": [["0000:01:00.0", false, 288, "10de", "0x03", null, false]], "features": ["vmx", "avx2", "avx512f"], "max_vcpus": 1024, "model": "Icelake-Server", "seabios": "1.16.2", "topology": {"cores": 64, "dies": 1, "sockets": 1, "threads": 1}, "traits": ["COMPUTE_ADDRESS_SPACE_EMULATED", "COMPUTE_ADDRESS_SPACE_PASSTHROUGH", "COMPUTE_NET_VIF_MODEL_IGB", "COMPUTE_SECURITY_TPM_1_2", "COMPUTE_SECURITY_TPM_2_0", "COMPUTE_SECURITY_UEFI_SECURE_BOOT", "COMPUTE_VIOMMU_MODEL_AUTO", "COMPUTE_VIOMMU_MODEL_INTEL", "COMPUTE_VIOMMU_MODEL_VIRTIO", "HW_ARCH_X86_64", "HW_CPU_X86_AVX2", "HW_CPU_X86_AVX512F", "HW_CPU_X86_INTEL_VMX", "HW_CPU_X86_VMX"], "uefi": true, "vendor": "Intel", "virt_type": "kvm"}',NULL,'127.0.0.1',0,'2027-01-05 17:10:07.837149',NULL,1,NULL,NULL,'68a2bbf8-58cb-4d94-9912-741e61a03826',NULL,NULL,NULL);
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
CREATE TABLE deliveries (
	channel VARCHAR(64) NOT NULL, 
	user_id VARCHAR(255) NOT NULL, 
	notice_id INTEGER NOT NULL, 
	is_warning BOOLEAN NOT NULL, 
	state VARCHAR(16) NOT NULL, 
	created_at DATETIME NOT NULL, 
	retry_at DATETIME, 
	error TEXT, 
	ended_at DATETIME, unconfirmed INTEGER DEFAULT '0' NOT NULL, 
	CONSTRAINT pk_deliveries PRIMARY KEY (channel, user_id, notice_id)
);
CREATE TABLE destinations (
	id VARCHAR(36) NOT NULL, 
	target VARCHAR(64) NOT NULL, 
	project_id VARCHAR(255), 
	privileged_ports BOOLEAN NOT NULL, 
	description VARCHAR(255) NOT NULL, 
	CONSTRAINT pk_destinations PRIMARY KEY (id)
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
	problem TEXT, start_error TEXT, unproven_for VARCHAR(255), 
	CONSTRAINT pk_device_health PRIMARY KEY (compute_node_id, address)
);
INSERT INTO "device_health" VALUES(1,'0000:01:00.0','10de:1eb8',NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "device_health" VALUES(1,'0000:02:00.0','10de:1eb8',NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "device_health" VALUES(1,'0000:03:00.0','10de:1eb8',NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "device_health" VALUES(2,'0000:01:00.0','10de:1eb8',NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "device_health" VALUES(2,'0000:02:00.0','10de:1eb8',NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "device_health" VALUES(2,'0000:03:00.0','10de:1eb8',NULL,0,NULL,NULL,NULL,NULL);
INSERT INTO "device_health" VALUES(3,'0000:01:00.0','10de:1eb8',NULL,0,NULL,NULL,NULL,NULL);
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
INSERT INTO "device_holdings" VALUES(1,'cac7ef49-4d85-4754-bc7b-b122415c1c12','queued-job','a0000000000000000000000000000001','a0000000000000000000000000000001','h3','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:10:09.857811','2027-01-05 17:10:11.580942');
INSERT INTO "device_holdings" VALUES(2,'72f9193c-f8b1-463a-b449-020984c68749','running-job','a0000000000000000000000000000001','a0000000000000000000000000000001','h3','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:10:11.952708','2027-01-05 17:10:12.197800');
INSERT INTO "device_holdings" VALUES(3,'72f9193c-f8b1-463a-b449-020984c68749','running-job','a0000000000000000000000000000001','a0000000000000000000000000000001','h3','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:10:12.602920',NULL);
INSERT INTO "device_holdings" VALUES(4,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','spawning','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:10:15.915922','2027-01-05 17:10:16.247957');
INSERT INTO "device_holdings" VALUES(5,'cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','copying','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:10:16.555308','2027-01-05 17:10:16.763196');
INSERT INTO "device_holdings" VALUES(6,'45703127-5191-43ee-a18e-832979de2c0d','rescuing','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:10:17.082668','2027-01-05 17:10:17.373704');
INSERT INTO "device_holdings" VALUES(7,'6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','scheduling','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:10:17.726768','2027-01-05 17:10:17.962844');
INSERT INTO "device_holdings" VALUES(8,'9a9bfb03-e4c5-4748-b351-9c647d119d33','waiting-start','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:10:18.350621','2027-01-05 17:10:18.581425');
INSERT INTO "device_holdings" VALUES(9,'2ef36aea-27c6-4f6e-a4e4-801d396ab57a','waiting-unshelve','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:10:18.828094','2027-01-05 17:10:18.953971');
INSERT INTO "device_holdings" VALUES(10,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','spawning','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:10.531492',NULL);
INSERT INTO "device_holdings" VALUES(11,'b8bd2f18-f414-44c7-8e1d-87549f66246b','holder-1','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:02:00.0','0000:02:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:10.576964',NULL);
INSERT INTO "device_holdings" VALUES(12,'8f34d49e-e7bc-4962-ac79-2b5e9bdf7f42','holder-2','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:03:00.0','0000:03:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:10.689876',NULL);
INSERT INTO "device_holdings" VALUES(13,'6dac1129-a70a-456e-8224-17e8d1be6310','holder-3','a0000000000000000000000000000001','a0000000000000000000000000000001','h2','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:10.933882',NULL);
INSERT INTO "device_holdings" VALUES(14,'8aa73a31-95b4-4e15-9c3d-22e13c734379','holder-4','a0000000000000000000000000000001','a0000000000000000000000000000001','h2','pci','0000:02:00.0','0000:02:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:11.027016',NULL);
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
INSERT INTO "flavor_extra_specs" VALUES(3,1,'jetbridge:wait','1d');
INSERT INTO "flavor_extra_specs" VALUES(4,2,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(5,2,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(6,2,'jetbridge:wait','1d');
INSERT INTO "flavor_extra_specs" VALUES(7,3,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(8,3,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(9,4,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(10,4,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(11,5,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(12,5,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(13,6,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(14,6,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(15,7,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(16,7,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(17,7,'jetbridge:wait','1d');
INSERT INTO "flavor_extra_specs" VALUES(18,8,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(19,8,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(20,8,'jetbridge:wait','1d');
INSERT INTO "flavor_extra_specs" VALUES(21,13,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(22,13,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(23,14,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(24,14,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(25,15,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(26,15,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(27,16,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(28,16,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(29,17,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(30,17,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(31,17,'jetbridge:wait','1d');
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
	updated_at DATETIME, is_generated BOOLEAN DEFAULT 0 NOT NULL, 
	CONSTRAINT pk_flavors PRIMARY KEY (id), 
	CONSTRAINT uq_flavors_flavorid UNIQUE (flavorid), 
	CONSTRAINT uq_flavors_name UNIQUE (name)
);
INSERT INTO "flavors" VALUES(1,'83948100-ad82-4d99-9413-e3cecfd52fad','queued-job',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:10:09.130575','2027-01-05 17:10:09.188251',0);
INSERT INTO "flavors" VALUES(2,'9232742f-590c-43f2-8ea8-d549fff281fc','running-job',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:10:11.758005','2027-01-05 17:10:11.774894',0);
INSERT INTO "flavors" VALUES(3,'2b86ce72-8660-41b6-9055-1b40299a13da','spawning',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:10:15.797359','2027-01-05 17:10:15.810858',0);
INSERT INTO "flavors" VALUES(4,'529a6751-3e85-40c7-ab80-d22a1def956d','copying',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:10:16.398720','2027-01-05 17:10:16.419710',0);
INSERT INTO "flavors" VALUES(5,'76220aa4-f101-4cdf-af2d-d0c1ce22dade','rescuing',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:10:16.974521','2027-01-05 17:10:16.989731',0);
INSERT INTO "flavors" VALUES(6,'2cfa5108-c081-4715-a218-b8c6e457a47a','scheduling',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:10:17.608475','2027-01-05 17:10:17.621176',0);
INSERT INTO "flavors" VALUES(7,'7405a281-61d9-4309-9551-67f9594fff1f','waiting-start',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:10:18.161072','2027-01-05 17:10:18.177225',0);
INSERT INTO "flavors" VALUES(8,'cd0f7f05-5a3c-43f1-9159-9fe5c148dbd0','waiting-unshelve',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:10:18.762842','2027-01-05 17:10:18.767833',0);
INSERT INTO "flavors" VALUES(9,'60012c92-2a70-47b7-8f18-3516ed88f0da','downloading',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:10:19.099464',NULL,0);
INSERT INTO "flavors" VALUES(10,'fc332adb-495c-4c8c-8f8b-c679da2cb47f','unshelving',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:10:19.419294',NULL,0);
INSERT INTO "flavors" VALUES(11,'830a35ec-42be-4553-a57d-29878460ce93','growing',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:10:19.751307',NULL,0);
INSERT INTO "flavors" VALUES(12,'00cef5fd-8d20-435b-9b26-af1c014dd491','rebuilding',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:10:19.851694',NULL,0);
INSERT INTO "flavors" VALUES(13,'e9d3ad6d-66e2-40a4-90e9-23f4d435da77','holder-1',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:10.545258','2027-01-05 17:11:10.548228',0);
INSERT INTO "flavors" VALUES(14,'5c7f01f3-227c-40ab-93f8-a41228bb35c8','holder-2',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:10.642669','2027-01-05 17:11:10.645354',0);
INSERT INTO "flavors" VALUES(15,'491512fc-9ca3-4c06-874c-cc559009be24','holder-3',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:10.892834','2027-01-05 17:11:10.896115',0);
INSERT INTO "flavors" VALUES(16,'e72f47e8-d99c-44ed-969a-59883ae690b8','holder-4',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:10.987373','2027-01-05 17:11:10.989959',0);
INSERT INTO "flavors" VALUES(17,'a2dec585-d6cd-45ec-a930-e2f0456b9724','waiting-create',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:11.295527','2027-01-05 17:11:11.298040',0);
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
CREATE TABLE guest_warnings (
	claim_uuid VARCHAR(36) NOT NULL, 
	topic VARCHAR(64) NOT NULL, 
	position INTEGER NOT NULL, 
	code VARCHAR(64) NOT NULL, 
	message TEXT NOT NULL, 
	while_held BOOLEAN NOT NULL, 
	CONSTRAINT pk_guest_warnings PRIMARY KEY (claim_uuid, topic, position)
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
	description VARCHAR(255) NOT NULL, privileged_ports BOOLEAN DEFAULT 0 NOT NULL, 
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
CREATE TABLE host_failures (
	id INTEGER NOT NULL, 
	host VARCHAR(255) NOT NULL, 
	failed_at DATETIME NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	error TEXT NOT NULL, 
	CONSTRAINT pk_host_failures PRIMARY KEY (id)
);
CREATE TABLE host_networks (
	compute_node_id INTEGER NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	kind VARCHAR(16) NOT NULL, 
	CONSTRAINT pk_host_networks PRIMARY KEY (compute_node_id, name)
);
INSERT INTO "host_networks" VALUES(1,'default','network');
INSERT INTO "host_networks" VALUES(2,'default','network');
INSERT INTO "host_networks" VALUES(3,'default','network');
CREATE TABLE host_space (
	compute_node_id INTEGER NOT NULL, 
	path TEXT NOT NULL, 
	total_bytes BIGINT NOT NULL, 
	free_bytes BIGINT NOT NULL, 
	reserve_bytes BIGINT NOT NULL, 
	CONSTRAINT pk_host_space PRIMARY KEY (compute_node_id)
);
INSERT INTO "host_space" VALUES(1,'@STATE@/sim/h1/guests',270553174016,81828675584,5368709120);
INSERT INTO "host_space" VALUES(2,'@STATE@/sim/h2/guests',270553174016,81767538688,5368709120);
INSERT INTO "host_space" VALUES(3,'@STATE@/sim/h3/guests',270553174016,81781506048,5368709120);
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
INSERT INTO "images" VALUES('e13f9a68-7d9a-5c58-9812-a692cc94f492','tiny','a0000000000000000000000000000001','active','public','bare','raw',1048576,1048576,'74d86e14ecba0cd71ae43fdfe5197398','sha512','cc12382bd3f8b8c56fe98b9d14ad64330870fe24999b5ad047fe651c50b2b7f9284775683f4dde3ef15edb383610b2ff995b06a9bf5537292f6a18bd38d166ba',0,0,0,'{"description":"Boots, writes one line on the serial console, halts"}','[]','2027-01-05 17:10:07.670248','2027-01-05 17:10:07.740269',0);
INSERT INTO "images" VALUES('c8d8c1d6-46f5-432c-a7f9-944c7161da74','waiting-unshelve-shelved','a0000000000000000000000000000001','active','private','bare','raw',512,512,'5b7169b9cfea8957910653263e8d1c00','sha512','4e5b7a0c929b0a5052d22318112967e0fcdb6623d932b3f625c33dc7e1a148d4cd3557709aef30eb1ea2f9e69f46dc170720d7cb24fa2156b4e4024b9bba6688',1,0,1,'{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"2ef36aea-27c6-4f6e-a4e4-801d396ab57a"}','[]','2027-01-05 17:10:18.891148','2027-01-05 17:10:18.929112',0);
INSERT INTO "images" VALUES('17e67839-0604-4363-9a88-599ed332d55e','downloading-shelved','a0000000000000000000000000000001','active','private','bare','raw',512,512,'eaeb15fcda2551917d08c764e1e8c089','sha512','ed2ebcb7782fb1b29d9d9f41fb395eb53e4e7c74c4c39aa56e0b3a7b7f7566420f12592d7b2e23b14a0f8b30eadb863ae0bb65b3b2b6a2144e329cc8b397410a',1,0,1,'{"base_image_ref":"c8d8c1d6-46f5-432c-a7f9-944c7161da74","image_type":"snapshot","instance_uuid":"dc9d720b-04af-4aad-a363-b5c38ce19de9"}','[]','2027-01-05 17:10:19.215475','2027-01-05 17:10:19.243197',0);
INSERT INTO "images" VALUES('367ff797-c4d5-4404-99fe-5e875586ae96','unshelving-shelved','a0000000000000000000000000000001','active','private','bare','raw',512,512,'fbb2b6f9ae57940107457bfd90a204b0','sha512','727f3dd125c4b1cded69d9d8b3029749057792af64848191f1011efea805da8a0a2d1106ae69d963d7feef28e33b4d6414bf944971f01696803798aa9cf7bec0',1,0,1,'{"base_image_ref":"17e67839-0604-4363-9a88-599ed332d55e","image_type":"snapshot","instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593"}','[]','2027-01-05 17:10:19.542837','2027-01-05 17:10:19.573891',0);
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
	updated_at DATETIME, failure VARCHAR(64), by_admin BOOLEAN, 
	CONSTRAINT pk_instance_actions PRIMARY KEY (id)
);
INSERT INTO "instance_actions" VALUES(1,'cac7ef49-4d85-4754-bc7b-b122415c1c12','create','req-9ea25377-d7e5-422b-b92b-94f83dc3b330','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:09.562911','2027-01-05 17:10:09.939018',NULL,'2027-01-05 17:10:09.562911','2027-01-05 17:10:09.939018',NULL,1);
INSERT INTO "instance_actions" VALUES(2,'cac7ef49-4d85-4754-bc7b-b122415c1c12','stop','req-29ddb252-1836-42e5-a552-d08ecf62bade','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:11.438721','2027-01-05 17:10:11.653654',NULL,'2027-01-05 17:10:11.438721','2027-01-05 17:10:11.653654',NULL,1);
INSERT INTO "instance_actions" VALUES(3,'72f9193c-f8b1-463a-b449-020984c68749','create','req-a61b0b5e-95db-45b3-b30b-00b090445542','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:11.810268','2027-01-05 17:10:11.994832',NULL,'2027-01-05 17:10:11.810268','2027-01-05 17:10:11.994832',NULL,1);
INSERT INTO "instance_actions" VALUES(4,'72f9193c-f8b1-463a-b449-020984c68749','stop','req-a871bf1d-177a-4b5b-9858-8c7b0a8e3e57','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:12.128349','2027-01-05 17:10:12.257755',NULL,'2027-01-05 17:10:12.128349','2027-01-05 17:10:12.257755',NULL,1);
INSERT INTO "instance_actions" VALUES(5,'72f9193c-f8b1-463a-b449-020984c68749','start','req-4ac6351b-bfb2-42c1-9817-168526a2e576','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:12.460005','2027-01-05 17:10:12.815634',NULL,'2027-01-05 17:10:12.460005','2027-01-05 17:10:12.815634',NULL,1);
INSERT INTO "instance_actions" VALUES(6,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','create','req-2d462ee6-4390-41c5-bb0e-7a04a4115f46','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:15.843225','2027-01-05 17:10:15.976554',NULL,'2027-01-05 17:10:15.843225','2027-01-05 17:10:15.976554',NULL,1);
INSERT INTO "instance_actions" VALUES(7,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','stop','req-e5e31be9-8478-48c4-8db6-773a6af90606','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:16.119974','2027-01-05 17:10:16.293916',NULL,'2027-01-05 17:10:16.119974','2027-01-05 17:10:16.293916',NULL,1);
INSERT INTO "instance_actions" VALUES(8,'cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','create','req-85ba69fa-0eff-4adb-906b-22e57e3d7334','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:16.454433','2027-01-05 17:10:16.611450',NULL,'2027-01-05 17:10:16.454433','2027-01-05 17:10:16.611450',NULL,1);
INSERT INTO "instance_actions" VALUES(9,'cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','stop','req-37a61557-9048-428e-baa9-c2f5a1275f9a','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:16.706732','2027-01-05 17:10:16.813535',NULL,'2027-01-05 17:10:16.706732','2027-01-05 17:10:16.813535',NULL,1);
INSERT INTO "instance_actions" VALUES(10,'45703127-5191-43ee-a18e-832979de2c0d','create','req-69d39243-4da8-48a1-8c16-f6fcea67c6b4','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:17.015049','2027-01-05 17:10:17.142856',NULL,'2027-01-05 17:10:17.015049','2027-01-05 17:10:17.142856',NULL,1);
INSERT INTO "instance_actions" VALUES(11,'45703127-5191-43ee-a18e-832979de2c0d','stop','req-10b5f799-13d8-465c-af8e-0799c3b3d05e','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:17.301584','2027-01-05 17:10:17.445742',NULL,'2027-01-05 17:10:17.301584','2027-01-05 17:10:17.445742',NULL,1);
INSERT INTO "instance_actions" VALUES(12,'6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','create','req-aab71df5-7d4b-43c6-a678-d40c9e4a38b7','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:17.649813','2027-01-05 17:10:17.774247',NULL,'2027-01-05 17:10:17.649813','2027-01-05 17:10:17.774247',NULL,1);
INSERT INTO "instance_actions" VALUES(13,'6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','stop','req-a4823a58-30c0-4904-87dc-a2c64b30691a','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:17.907044','2027-01-05 17:10:18.025356',NULL,'2027-01-05 17:10:17.907044','2027-01-05 17:10:18.025356',NULL,1);
INSERT INTO "instance_actions" VALUES(14,'9a9bfb03-e4c5-4748-b351-9c647d119d33','create','req-b4ccbaab-aae0-49df-8b10-c31b17a4b1e3','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:18.210959','2027-01-05 17:10:18.406630',NULL,'2027-01-05 17:10:18.210959','2027-01-05 17:10:18.406630',NULL,1);
INSERT INTO "instance_actions" VALUES(15,'9a9bfb03-e4c5-4748-b351-9c647d119d33','stop','req-1de47788-e052-49f0-825a-9ad1eb1fbf01','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:18.503149','2027-01-05 17:10:18.653073',NULL,'2027-01-05 17:10:18.503149','2027-01-05 17:10:18.653073',NULL,1);
INSERT INTO "instance_actions" VALUES(16,'2ef36aea-27c6-4f6e-a4e4-801d396ab57a','create','req-b99a3bd0-3b2f-4245-ab3d-7d6307709538','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:18.779247','2027-01-05 17:10:18.847522',NULL,'2027-01-05 17:10:18.779247','2027-01-05 17:10:18.847522',NULL,1);
INSERT INTO "instance_actions" VALUES(17,'2ef36aea-27c6-4f6e-a4e4-801d396ab57a','shelve','req-c18a2613-4794-4243-8609-1c947f9ec3e1','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:18.876935','2027-01-05 17:10:18.988618',NULL,'2027-01-05 17:10:18.876935','2027-01-05 17:10:18.988618',NULL,1);
INSERT INTO "instance_actions" VALUES(18,'dc9d720b-04af-4aad-a363-b5c38ce19de9','create','req-1c0cfd52-dc56-40df-9a1c-6c703de4942b','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:19.109646','2027-01-05 17:10:19.153872',NULL,'2027-01-05 17:10:19.109646','2027-01-05 17:10:19.153872',NULL,1);
INSERT INTO "instance_actions" VALUES(19,'dc9d720b-04af-4aad-a363-b5c38ce19de9','shelve','req-6c33e120-d31a-4303-9a1f-3d4730fb131b','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:19.203050','2027-01-05 17:10:19.306059',NULL,'2027-01-05 17:10:19.203050','2027-01-05 17:10:19.306059',NULL,1);
INSERT INTO "instance_actions" VALUES(20,'09ad4693-5f3f-474c-9078-6e714dc1a593','create','req-fe673988-d896-4dd3-b901-67b9892b6bc4','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:19.430427','2027-01-05 17:10:19.481550',NULL,'2027-01-05 17:10:19.430427','2027-01-05 17:10:19.481550',NULL,1);
INSERT INTO "instance_actions" VALUES(21,'09ad4693-5f3f-474c-9078-6e714dc1a593','shelve','req-1044191e-248a-434d-8c80-4ed9b791c8a0','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:19.529994','2027-01-05 17:10:19.627362',NULL,'2027-01-05 17:10:19.529994','2027-01-05 17:10:19.627362',NULL,1);
INSERT INTO "instance_actions" VALUES(22,'c0350660-d77f-4897-892f-e4e8c0d96bc6','create','req-24f2bce0-fb1b-41d0-ba45-f5beffc54cad','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:19.759679','2027-01-05 17:10:19.800849',NULL,'2027-01-05 17:10:19.759679','2027-01-05 17:10:19.800849',NULL,1);
INSERT INTO "instance_actions" VALUES(23,'3d458ba4-661a-4a05-a988-4338e9efdfc7','create','req-7710e36a-3f83-45a5-b8a9-4e977b369fbb','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:19.861189','2027-01-05 17:10:19.903202',NULL,'2027-01-05 17:10:19.861189','2027-01-05 17:10:19.903202',NULL,1);
INSERT INTO "instance_actions" VALUES(24,'dc9d720b-04af-4aad-a363-b5c38ce19de9','unshelve','req-07ef870c-c607-4b10-a11e-c85eb534e714','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:19.963332',NULL,NULL,'2027-01-05 17:10:19.963332','2027-01-05 17:10:19.963332',NULL,1);
INSERT INTO "instance_actions" VALUES(25,'09ad4693-5f3f-474c-9078-6e714dc1a593','unshelve','req-78967511-cfde-497b-870f-226f10d17942','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:20.022830',NULL,NULL,'2027-01-05 17:10:20.022830','2027-01-05 17:10:20.022830',NULL,1);
INSERT INTO "instance_actions" VALUES(26,'c0350660-d77f-4897-892f-e4e8c0d96bc6','growDisk','req-42af597c-589e-4864-840b-2f90f591941b','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:10:20.078636',NULL,NULL,'2027-01-05 17:10:20.078636','2027-01-05 17:10:20.078636',NULL,1);
INSERT INTO "instance_actions" VALUES(27,'3d458ba4-661a-4a05-a988-4338e9efdfc7','rebuild','req-5d2a831a-b3d4-4d86-a6c9-5d79e4d9ba84','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:10.461919',NULL,NULL,'2027-01-05 17:11:10.461919','2027-01-05 17:11:10.461919',NULL,1);
INSERT INTO "instance_actions" VALUES(28,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','start','req-3a5111e8-4b1e-486e-9fda-fc3df559bff6','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:10.500693',NULL,NULL,'2027-01-05 17:11:10.500693','2027-01-05 17:11:10.500693',NULL,1);
INSERT INTO "instance_actions" VALUES(29,'b8bd2f18-f414-44c7-8e1d-87549f66246b','create','req-96653de9-6468-4525-8bbf-b811d5736993','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:10.553346','2027-01-05 17:11:10.588885',NULL,'2027-01-05 17:11:10.553346','2027-01-05 17:11:10.588885',NULL,1);
INSERT INTO "instance_actions" VALUES(30,'8f34d49e-e7bc-4962-ac79-2b5e9bdf7f42','create','req-9d34d0a7-ee32-4883-909c-f9eaa1e9083c','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:10.655004','2027-01-05 17:11:10.701034',NULL,'2027-01-05 17:11:10.655004','2027-01-05 17:11:10.701034',NULL,1);
INSERT INTO "instance_actions" VALUES(31,'cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','start','req-b1df6c32-5e7b-4342-bbe0-ccb23d903092','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:10.757979',NULL,NULL,'2027-01-05 17:11:10.757979','2027-01-05 17:11:10.757979',NULL,1);
INSERT INTO "instance_actions" VALUES(32,'6dac1129-a70a-456e-8224-17e8d1be6310','create','req-f50df4b9-2610-4b80-88be-cc0f15f56b75','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:10.902085','2027-01-05 17:11:10.946436',NULL,'2027-01-05 17:11:10.902085','2027-01-05 17:11:10.946436',NULL,1);
INSERT INTO "instance_actions" VALUES(33,'8aa73a31-95b4-4e15-9c3d-22e13c734379','create','req-60878f6b-78b7-4f3c-a5ec-108c95d229a1','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:10.996337','2027-01-05 17:11:11.038996',NULL,'2027-01-05 17:11:10.996337','2027-01-05 17:11:11.038996',NULL,1);
INSERT INTO "instance_actions" VALUES(34,'45703127-5191-43ee-a18e-832979de2c0d','rescue','req-77266e64-81a4-403f-96a7-842684505e62','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:11.108733',NULL,NULL,'2027-01-05 17:11:11.108733','2027-01-05 17:11:11.108733',NULL,1);
INSERT INTO "instance_actions" VALUES(35,'9a9bfb03-e4c5-4748-b351-9c647d119d33','start','req-af8842eb-d747-430c-9d46-0b17964fa8e7','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:11.201777',NULL,NULL,'2027-01-05 17:11:11.201777','2027-01-05 17:11:11.201777',NULL,1);
INSERT INTO "instance_actions" VALUES(36,'2ef36aea-27c6-4f6e-a4e4-801d396ab57a','unshelve','req-2c69a18e-0972-4d91-a95e-abf7a03af7b3','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:11.269026',NULL,NULL,'2027-01-05 17:11:11.269026','2027-01-05 17:11:11.269026',NULL,1);
INSERT INTO "instance_actions" VALUES(37,'a29c3887-4b2e-42b9-8f69-365a9b249285','create','req-f1c2cf8c-a5de-4865-a47f-15b2d20a3b22','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:11.303579',NULL,NULL,'2027-01-05 17:11:11.303579','2027-01-05 17:11:11.303579',NULL,1);
INSERT INTO "instance_actions" VALUES(38,'6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','start','req-caacf574-3e52-46a3-8d6b-e0d714f3d919','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:11.349460',NULL,NULL,'2027-01-05 17:11:11.349460','2027-01-05 17:11:11.349460',NULL,1);
INSERT INTO "instance_actions" VALUES(39,'cac7ef49-4d85-4754-bc7b-b122415c1c12','start','req-625361a0-a817-4f1c-b9ea-09506baa052f','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:11.400702',NULL,NULL,'2027-01-05 17:11:11.400702','2027-01-05 17:11:11.400702',NULL,1);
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
INSERT INTO "instance_actions_events" VALUES(1,1,'conductor_schedule_and_build_instances','2027-01-05 17:10:09.563428','2027-01-05 17:10:09.808884','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(2,1,'compute__do_build_and_run_instance','2027-01-05 17:10:09.810238','2027-01-05 17:10:09.938926','Success',NULL,'h3');
INSERT INTO "instance_actions_events" VALUES(3,2,'compute_stop_instance','2027-01-05 17:10:11.438834','2027-01-05 17:10:11.653526','Success',NULL,'h3');
INSERT INTO "instance_actions_events" VALUES(4,3,'conductor_schedule_and_build_instances','2027-01-05 17:10:11.810335','2027-01-05 17:10:11.934544','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(5,3,'compute__do_build_and_run_instance','2027-01-05 17:10:11.934697','2027-01-05 17:10:11.994750','Success',NULL,'h3');
INSERT INTO "instance_actions_events" VALUES(6,4,'compute_stop_instance','2027-01-05 17:10:12.128524','2027-01-05 17:10:12.257671','Success',NULL,'h3');
INSERT INTO "instance_actions_events" VALUES(7,5,'compute_start_instance','2027-01-05 17:10:12.463099','2027-01-05 17:10:12.815555','Success',NULL,'h3');
INSERT INTO "instance_actions_events" VALUES(8,6,'conductor_schedule_and_build_instances','2027-01-05 17:10:15.843289','2027-01-05 17:10:15.908945','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(9,6,'compute__do_build_and_run_instance','2027-01-05 17:10:15.909148','2027-01-05 17:10:15.976373','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(10,7,'compute_stop_instance','2027-01-05 17:10:16.132226','2027-01-05 17:10:16.293833','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(11,8,'conductor_schedule_and_build_instances','2027-01-05 17:10:16.454528','2027-01-05 17:10:16.528886','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(12,8,'compute__do_build_and_run_instance','2027-01-05 17:10:16.529109','2027-01-05 17:10:16.611376','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(13,9,'compute_stop_instance','2027-01-05 17:10:16.706808','2027-01-05 17:10:16.813445','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(14,10,'conductor_schedule_and_build_instances','2027-01-05 17:10:17.015460','2027-01-05 17:10:17.073164','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(15,10,'compute__do_build_and_run_instance','2027-01-05 17:10:17.073393','2027-01-05 17:10:17.142785','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(16,11,'compute_stop_instance','2027-01-05 17:10:17.301664','2027-01-05 17:10:17.445634','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(17,12,'conductor_schedule_and_build_instances','2027-01-05 17:10:17.649879','2027-01-05 17:10:17.708974','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(18,12,'compute__do_build_and_run_instance','2027-01-05 17:10:17.709166','2027-01-05 17:10:17.774150','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(19,13,'compute_stop_instance','2027-01-05 17:10:17.907276','2027-01-05 17:10:18.025273','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(20,14,'conductor_schedule_and_build_instances','2027-01-05 17:10:18.211019','2027-01-05 17:10:18.328274','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(21,14,'compute__do_build_and_run_instance','2027-01-05 17:10:18.328399','2027-01-05 17:10:18.406552','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(22,15,'compute_stop_instance','2027-01-05 17:10:18.503244','2027-01-05 17:10:18.652982','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(23,16,'conductor_schedule_and_build_instances','2027-01-05 17:10:18.779315','2027-01-05 17:10:18.823225','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(24,16,'compute__do_build_and_run_instance','2027-01-05 17:10:18.823331','2027-01-05 17:10:18.847443','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(25,17,'compute_shelve','2027-01-05 17:10:18.877022','2027-01-05 17:10:18.988512','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(26,18,'conductor_schedule_and_build_instances','2027-01-05 17:10:19.109715','2027-01-05 17:10:19.136805','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(27,18,'compute__do_build_and_run_instance','2027-01-05 17:10:19.136922','2027-01-05 17:10:19.153794','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(28,19,'compute_shelve','2027-01-05 17:10:19.203134','2027-01-05 17:10:19.305979','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(29,20,'conductor_schedule_and_build_instances','2027-01-05 17:10:19.430495','2027-01-05 17:10:19.456786','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(30,20,'compute__do_build_and_run_instance','2027-01-05 17:10:19.456920','2027-01-05 17:10:19.481462','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(31,21,'compute_shelve','2027-01-05 17:10:19.530086','2027-01-05 17:10:19.627282','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(32,22,'conductor_schedule_and_build_instances','2027-01-05 17:10:19.759737','2027-01-05 17:10:19.784919','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(33,22,'compute__do_build_and_run_instance','2027-01-05 17:10:19.785072','2027-01-05 17:10:19.800773','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(34,23,'conductor_schedule_and_build_instances','2027-01-05 17:10:19.861253','2027-01-05 17:10:19.886769','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(35,23,'compute__do_build_and_run_instance','2027-01-05 17:10:19.886900','2027-01-05 17:10:19.903124','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(36,24,'compute_unshelve','2027-01-05 17:10:19.963411',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(37,25,'compute_unshelve','2027-01-05 17:10:20.022903',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(38,26,'compute_growDisk','2027-01-05 17:10:20.078731',NULL,NULL,NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(39,27,'compute_rebuild','2027-01-05 17:11:10.461989',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(40,28,'compute_start_instance','2027-01-05 17:11:10.500754',NULL,NULL,NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(41,29,'conductor_schedule_and_build_instances','2027-01-05 17:11:10.553396','2027-01-05 17:11:10.573478','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(42,29,'compute__do_build_and_run_instance','2027-01-05 17:11:10.573563','2027-01-05 17:11:10.588829','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(43,30,'conductor_schedule_and_build_instances','2027-01-05 17:11:10.655055','2027-01-05 17:11:10.686546','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(44,30,'compute__do_build_and_run_instance','2027-01-05 17:11:10.686653','2027-01-05 17:11:10.700982','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(45,31,'compute_start_instance','2027-01-05 17:11:10.758040',NULL,NULL,NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(46,31,'compute_move_disks','2027-01-05 17:11:10.870916',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(47,32,'conductor_schedule_and_build_instances','2027-01-05 17:11:10.902140','2027-01-05 17:11:10.931243','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(48,32,'compute__do_build_and_run_instance','2027-01-05 17:11:10.931315','2027-01-05 17:11:10.946384','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(49,33,'conductor_schedule_and_build_instances','2027-01-05 17:11:10.996391','2027-01-05 17:11:11.024094','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(50,33,'compute__do_build_and_run_instance','2027-01-05 17:11:11.024169','2027-01-05 17:11:11.038937','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(51,34,'compute_rescue','2027-01-05 17:11:11.108818',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(52,35,'compute_start_instance','2027-01-05 17:11:11.201869',NULL,NULL,NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(53,35,'conductor_wait_for_devices','2027-01-05 17:11:11.233719',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(54,36,'compute_unshelve','2027-01-05 17:11:11.269084',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(55,36,'conductor_wait_for_devices','2027-01-05 17:11:11.284503',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(56,37,'conductor_schedule_and_build_instances','2027-01-05 17:11:11.303631',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(57,37,'conductor_wait_for_devices','2027-01-05 17:11:11.322559',NULL,NULL,NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(58,38,'compute_start_instance','2027-01-05 17:11:11.349523',NULL,NULL,NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(59,39,'compute_start_instance','2027-01-05 17:11:11.400764',NULL,NULL,NULL,'h3');
INSERT INTO "instance_actions_events" VALUES(60,39,'conductor_wait_for_devices','2027-01-05 17:11:11.431234',NULL,NULL,NULL,NULL);
CREATE TABLE instance_extra (
	id INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	pci_requests TEXT, 
	numa_topology TEXT, 
	flavor TEXT NOT NULL, 
	keypair TEXT, pending_rules TEXT, 
	CONSTRAINT pk_instance_extra PRIMARY KEY (id), 
	CONSTRAINT uq_instance_extra_instance_uuid UNIQUE (instance_uuid)
);
INSERT INTO "instance_extra" VALUES(1,'cac7ef49-4d85-4754-bc7b-b122415c1c12','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"83948100-ad82-4d99-9413-e3cecfd52fad","id":1,"is_public":true,"memory_mb":512,"name":"queued-job","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(2,'72f9193c-f8b1-463a-b449-020984c68749','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"6218da88-bf7e-4591-b45a-ab869c1ad1d9","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"9232742f-590c-43f2-8ea8-d549fff281fc","id":2,"is_public":true,"memory_mb":512,"name":"running-job","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(3,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"56f79366-d5d8-47be-8b51-d29059b2d7fe","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"2b86ce72-8660-41b6-9055-1b40299a13da","id":3,"is_public":true,"memory_mb":512,"name":"spawning","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(4,'cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"529a6751-3e85-40c7-ab80-d22a1def956d","id":4,"is_public":true,"memory_mb":512,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(5,'45703127-5191-43ee-a18e-832979de2c0d','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"76220aa4-f101-4cdf-af2d-d0c1ce22dade","id":5,"is_public":true,"memory_mb":512,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(6,'6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"2cfa5108-c081-4715-a218-b8c6e457a47a","id":6,"is_public":true,"memory_mb":512,"name":"scheduling","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(7,'9a9bfb03-e4c5-4748-b351-9c647d119d33','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"7405a281-61d9-4309-9551-67f9594fff1f","id":7,"is_public":true,"memory_mb":512,"name":"waiting-start","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(8,'2ef36aea-27c6-4f6e-a4e4-801d396ab57a','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"a0660c14-b92b-4154-85ad-67e0019d30e6","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"cd0f7f05-5a3c-43f1-9159-9fe5c148dbd0","id":8,"is_public":true,"memory_mb":512,"name":"waiting-unshelve","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(9,'dc9d720b-04af-4aad-a363-b5c38ce19de9','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"60012c92-2a70-47b7-8f18-3516ed88f0da","id":9,"is_public":true,"memory_mb":512,"name":"downloading","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(10,'09ad4693-5f3f-474c-9078-6e714dc1a593','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"fc332adb-495c-4c8c-8f8b-c679da2cb47f","id":10,"is_public":true,"memory_mb":512,"name":"unshelving","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(11,'c0350660-d77f-4897-892f-e4e8c0d96bc6','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"830a35ec-42be-4553-a57d-29878460ce93","grown_gb":2,"id":11,"is_public":true,"memory_mb":512,"name":"growing","root_gb":3,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(12,'3d458ba4-661a-4a05-a988-4338e9efdfc7','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"00cef5fd-8d20-435b-9b26-af1c014dd491","id":12,"is_public":true,"memory_mb":512,"name":"rebuilding","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(13,'b8bd2f18-f414-44c7-8e1d-87549f66246b','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"e780bfc3-0d9d-4521-a100-22a3b74435c1","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"e9d3ad6d-66e2-40a4-90e9-23f4d435da77","id":13,"is_public":true,"memory_mb":512,"name":"holder-1","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(14,'8f34d49e-e7bc-4962-ac79-2b5e9bdf7f42','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"8544a5b5-4902-41f5-8c11-142b35822bdb","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"5c7f01f3-227c-40ab-93f8-a41228bb35c8","id":14,"is_public":true,"memory_mb":512,"name":"holder-2","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(15,'6dac1129-a70a-456e-8224-17e8d1be6310','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"d0448856-47bb-4fb9-9b80-b6a40c0f7d26","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"491512fc-9ca3-4c06-874c-cc559009be24","id":15,"is_public":true,"memory_mb":512,"name":"holder-3","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(16,'8aa73a31-95b4-4e15-9c3d-22e13c734379','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"c9f9689b-6b48-45ce-a79b-5341c485af59","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"e72f47e8-d99c-44ed-969a-59883ae690b8","id":16,"is_public":true,"memory_mb":512,"name":"holder-4","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(17,'a29c3887-4b2e-42b9-8f69-365a9b249285','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"ddc6a911-2110-4290-ab39-7b71e42134c0","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"a2dec585-d6cd-45ec-a930-e2f0456b9724","id":17,"is_public":true,"memory_mb":512,"name":"waiting-create","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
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
	updated_at DATETIME, instance_name VARCHAR(255), locked_by VARCHAR(16), folder VARCHAR(255), progress INTEGER, access_ip_v4 VARCHAR(64), access_ip_v6 VARCHAR(64), auto_disk_config BOOLEAN, admin_password TEXT, shelved_image VARCHAR(36), stale_definition BOOLEAN, paused_on_full_disk BOOLEAN, footprint VARCHAR(16), preempted_at DATETIME, rescue_image VARCHAR(36), login_offer TEXT, lacks_login_hook BOOLEAN, time_limit_seconds INTEGER, hardware_version INTEGER DEFAULT '1' NOT NULL, detached_volumes TEXT, recipe_report TEXT, asker_id VARCHAR(255), job TEXT, stated_seconds INTEGER, 
	CONSTRAINT pk_instances PRIMARY KEY (id), 
	CONSTRAINT uq_instances_uuid UNIQUE (uuid)
);
INSERT INTO "instances" VALUES(1,'cac7ef49-4d85-4754-bc7b-b122415c1c12','queued-job',NULL,'queued-job','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped','powering-on',4,'83948100-ad82-4d99-9413-e3cecfd52fad','e13f9a68-7d9a-5c58-9812-a692cc94f492','h3','h3',3,1,512,1,0,0,NULL,NULL,0,NULL,'r-b63e63b5',0,0,NULL,'req-9ea25377-d7e5-422b-b92b-94f83dc3b330','2027-01-05 17:10:09.937766',NULL,0,NULL,'2027-01-05 17:10:09.552493','2027-01-05 17:11:11.400609',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'disks_only',NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,'{"cause":null,"ended_at":null,"exit_code":null,"id":"64728de4-db11-48bf-b272-db5e37757007","is_open":true,"may_be_on_drive":false,"request_id":"req-625361a0-a817-4f1c-b9ea-09506baa052f","started_at":null,"state":"queued","submitted_at":"2027-01-05T17:11:11.398478","through_ssh":false,"turn_seconds":null}',7200);
INSERT INTO "instances" VALUES(2,'72f9193c-f8b1-463a-b449-020984c68749','running-job',NULL,'running-job','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'9232742f-590c-43f2-8ea8-d549fff281fc','e13f9a68-7d9a-5c58-9812-a692cc94f492','h3','h3',3,1,512,1,0,0,NULL,NULL,0,NULL,'r-f7ba6abc',0,0,NULL,'req-a61b0b5e-95db-45b3-b30b-00b090445542','2027-01-05 17:10:11.994625',NULL,0,NULL,'2027-01-05 17:10:11.809039','2027-01-05 17:10:15.735258',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,0,NULL,'full',NULL,NULL,NULL,NULL,NULL,5,NULL,'{"changed_at":"2027-01-05T17:10:15.725538","delivered":[],"is_silent":false,"login_name":null,"results":{"boot":"done"}}',NULL,'{"cause":null,"ended_at":null,"exit_code":null,"id":"507ecd34-a45a-4164-bebc-370763224635","is_open":true,"may_be_on_drive":true,"request_id":"req-4ac6351b-bfb2-42c1-9817-168526a2e576","started_at":"2027-01-05T17:10:15.734693","state":"running","submitted_at":"2027-01-05T17:10:12.438024","through_ssh":false,"turn_seconds":null}',NULL);
INSERT INTO "instances" VALUES(3,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','spawning',NULL,'spawning','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped','powering-on',4,'2b86ce72-8660-41b6-9055-1b40299a13da','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-ab9cbf0f',0,0,NULL,'req-2d462ee6-4390-41c5-bb0e-7a04a4115f46','2027-01-05 17:10:15.971090',NULL,0,NULL,'2027-01-05 17:10:15.841889','2027-01-05 17:11:10.531173',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'full',NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(4,'cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','copying',NULL,'copying','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped','powering-on',4,'529a6751-3e85-40c7-ab80-d22a1def956d','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-16913ec6',0,0,NULL,'req-85ba69fa-0eff-4adb-906b-22e57e3d7334','2027-01-05 17:10:16.611275',NULL,0,NULL,'2027-01-05 17:10:16.453192','2027-01-05 17:11:10.868707',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'disks_only',NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(5,'45703127-5191-43ee-a18e-832979de2c0d','rescuing',NULL,'rescuing','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped','rescuing',4,'76220aa4-f101-4cdf-af2d-d0c1ce22dade','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-2d9eb95a',0,0,NULL,'req-69d39243-4da8-48a1-8c16-f6fcea67c6b4','2027-01-05 17:10:17.142676',NULL,0,NULL,'2027-01-05 17:10:17.013915','2027-01-05 17:11:11.108578',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'disks_only',NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(6,'6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','scheduling',NULL,'scheduling','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped','powering-on',4,'2cfa5108-c081-4715-a218-b8c6e457a47a','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-ce1c5fc7',0,0,NULL,'req-aab71df5-7d4b-43c6-a678-d40c9e4a38b7','2027-01-05 17:10:17.773640',NULL,0,NULL,'2027-01-05 17:10:17.648384','2027-01-05 17:11:11.349355',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'disks_only',NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(7,'9a9bfb03-e4c5-4748-b351-9c647d119d33','waiting-start',NULL,'waiting-start','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped','powering-on',4,'7405a281-61d9-4309-9551-67f9594fff1f','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-518b914d',0,0,NULL,'req-b4ccbaab-aae0-49df-8b10-c31b17a4b1e3','2027-01-05 17:10:18.406447',NULL,0,NULL,'2027-01-05 17:10:18.203901','2027-01-05 17:11:11.201548',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'disks_only',NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(8,'2ef36aea-27c6-4f6e-a4e4-801d396ab57a','waiting-unshelve',NULL,'waiting-unshelve','a0000000000000000000000000000001','a0000000000000000000000000000001','shelved_offloaded','unshelving',4,'cd0f7f05-5a3c-43f1-9159-9fe5c148dbd0','e13f9a68-7d9a-5c58-9812-a692cc94f492',NULL,NULL,NULL,1,512,1,0,0,NULL,NULL,0,NULL,'r-99442e77',0,0,NULL,'req-b99a3bd0-3b2f-4245-ab3d-7d6307709538','2027-01-05 17:10:18.847336',NULL,0,NULL,'2027-01-05 17:10:18.778034','2027-01-05 17:11:11.268923',NULL,NULL,NULL,0,NULL,NULL,0,NULL,'c8d8c1d6-46f5-432c-a7f9-944c7161da74',1,NULL,'full',NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(9,'dc9d720b-04af-4aad-a363-b5c38ce19de9','downloading',NULL,'downloading','a0000000000000000000000000000001','a0000000000000000000000000000001','shelved_offloaded','unshelving',4,'60012c92-2a70-47b7-8f18-3516ed88f0da','c8d8c1d6-46f5-432c-a7f9-944c7161da74',NULL,NULL,NULL,1,512,1,0,0,NULL,NULL,0,NULL,'r-6c3d0feb',0,0,NULL,'req-1c0cfd52-dc56-40df-9a1c-6c703de4942b','2027-01-05 17:10:19.153647',NULL,0,NULL,'2027-01-05 17:10:19.108616','2027-01-05 17:10:19.962919',NULL,NULL,NULL,0,NULL,NULL,0,NULL,'17e67839-0604-4363-9a88-599ed332d55e',1,NULL,'full',NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(10,'09ad4693-5f3f-474c-9078-6e714dc1a593','unshelving',NULL,'unshelving','a0000000000000000000000000000001','a0000000000000000000000000000001','shelved_offloaded','unshelving',4,'fc332adb-495c-4c8c-8f8b-c679da2cb47f','17e67839-0604-4363-9a88-599ed332d55e',NULL,NULL,NULL,1,512,1,0,0,NULL,NULL,0,NULL,'r-0747dd82',0,0,NULL,'req-fe673988-d896-4dd3-b901-67b9892b6bc4','2027-01-05 17:10:19.481310',NULL,0,NULL,'2027-01-05 17:10:19.429376','2027-01-05 17:10:20.022679',NULL,NULL,NULL,0,NULL,NULL,0,NULL,'367ff797-c4d5-4404-99fe-5e875586ae96',1,NULL,'full',NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(11,'c0350660-d77f-4897-892f-e4e8c0d96bc6','growing',NULL,'growing','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'830a35ec-42be-4553-a57d-29878460ce93','367ff797-c4d5-4404-99fe-5e875586ae96','h2','h2',2,1,512,3,0,0,NULL,NULL,0,NULL,'r-6bad0958',0,0,NULL,'req-24f2bce0-fb1b-41d0-ba45-f5beffc54cad','2027-01-05 17:10:19.800631',NULL,0,NULL,'2027-01-05 17:10:19.758834','2027-01-05 17:10:19.800645',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(12,'3d458ba4-661a-4a05-a988-4338e9efdfc7','rebuilding',NULL,'rebuilding','a0000000000000000000000000000001','a0000000000000000000000000000001','active','rebuilding',1,'00cef5fd-8d20-435b-9b26-af1c014dd491','367ff797-c4d5-4404-99fe-5e875586ae96','h2','h2',2,1,512,1,0,0,NULL,NULL,0,NULL,'r-00d69a1f',0,0,NULL,'req-7710e36a-3f83-45a5-b8a9-4e977b369fbb','2027-01-05 17:10:19.902966',NULL,0,NULL,'2027-01-05 17:10:19.860169','2027-01-05 17:11:10.461579',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(13,'b8bd2f18-f414-44c7-8e1d-87549f66246b','holder-1',NULL,'holder-1','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'e9d3ad6d-66e2-40a4-90e9-23f4d435da77','367ff797-c4d5-4404-99fe-5e875586ae96','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-65f5c7c8',0,0,NULL,'req-96653de9-6468-4525-8bbf-b811d5736993','2027-01-05 17:11:10.588750',NULL,0,NULL,'2027-01-05 17:11:10.552685','2027-01-05 17:11:10.588757',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(14,'8f34d49e-e7bc-4962-ac79-2b5e9bdf7f42','holder-2',NULL,'holder-2','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'5c7f01f3-227c-40ab-93f8-a41228bb35c8','367ff797-c4d5-4404-99fe-5e875586ae96','h1','h1',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-23b3a4d6',0,0,NULL,'req-9d34d0a7-ee32-4883-909c-f9eaa1e9083c','2027-01-05 17:11:10.700906',NULL,0,NULL,'2027-01-05 17:11:10.654229','2027-01-05 17:11:10.700912',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(15,'6dac1129-a70a-456e-8224-17e8d1be6310','holder-3',NULL,'holder-3','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'491512fc-9ca3-4c06-874c-cc559009be24','367ff797-c4d5-4404-99fe-5e875586ae96','h2','h2',2,1,512,1,0,0,NULL,NULL,0,NULL,'r-904a544a',0,0,NULL,'req-f50df4b9-2610-4b80-88be-cc0f15f56b75','2027-01-05 17:11:10.946311',NULL,0,NULL,'2027-01-05 17:11:10.901240','2027-01-05 17:11:10.946317',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(16,'8aa73a31-95b4-4e15-9c3d-22e13c734379','holder-4',NULL,'holder-4','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'e72f47e8-d99c-44ed-969a-59883ae690b8','367ff797-c4d5-4404-99fe-5e875586ae96','h2','h2',2,1,512,1,0,0,NULL,NULL,0,NULL,'r-1498296a',0,0,NULL,'req-60878f6b-78b7-4f3c-a5ec-108c95d229a1','2027-01-05 17:11:11.038857',NULL,0,NULL,'2027-01-05 17:11:10.995472','2027-01-05 17:11:11.038863',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(17,'a29c3887-4b2e-42b9-8f69-365a9b249285','waiting-create',NULL,'waiting-create','a0000000000000000000000000000001','a0000000000000000000000000000001','building','scheduling',0,'a2dec585-d6cd-45ec-a930-e2f0456b9724','367ff797-c4d5-4404-99fe-5e875586ae96',NULL,NULL,NULL,1,512,1,0,0,NULL,NULL,0,NULL,'r-d1f305cf',0,0,NULL,'req-f1c2cf8c-a5de-4865-a47f-15b2d20a3b22',NULL,NULL,0,NULL,'2027-01-05 17:11:11.302604',NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE job_folders (
	instance_uuid VARCHAR(36) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	sha256 VARCHAR(64) NOT NULL, 
	archive TEXT NOT NULL, 
	CONSTRAINT pk_job_folders PRIMARY KEY (instance_uuid)
);
INSERT INTO "job_folders" VALUES('72f9193c-f8b1-463a-b449-020984c68749','code','b78ebbb4ae2db822d33d0d385da1a487d7a95f183fd19716efe991341bca64c9','H4sIAAAAAAAA/+3OMQrCQBQE0NSeYrtoI6vGeJ5Uss0S1k3h7Q0BEaxsohbvNfOZ5k8tQ8r78d6sKM76rlty9p4xHg+ve+kvp/7chLjmqKfpVocSwjde/aOxpFy3bZlyTvna7ja/HgQAAAAAAAAAAMBHHsDYEPoAKAAA');
INSERT INTO "job_folders" VALUES('cac7ef49-4d85-4754-bc7b-b122415c1c12','code','7183b0758cee27a0f9a92e2972d253df69eaecf5a56793e2f7f18e313f1baff0','H4sIAAAAAAAA/+3OMQrCQBQE0NSeYrtoI4uGeJ6AKdKEuO4W3t4QEMQqTdTivWY+0/zJqRvG4/SoNhRnbdMsOfvMGE9v99Jfzm1ThbjlqJdyz10K4Ruv/tGUhjHv61vpS3+tD7tf7wEAAAAAAAAAAGCdJ62Jmm0AKAAA');
CREATE TABLE job_texts (
	instance_uuid VARCHAR(36) NOT NULL, 
	command TEXT NOT NULL, 
	log TEXT, 
	CONSTRAINT pk_job_texts PRIMARY KEY (instance_uuid)
);
INSERT INTO "job_texts" VALUES('72f9193c-f8b1-463a-b449-020984c68749','["sleep","infinity"]',NULL);
INSERT INTO "job_texts" VALUES('cac7ef49-4d85-4754-bc7b-b122415c1c12','["sleep","infinity"]',NULL);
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
CREATE TABLE known_names (
	kind VARCHAR(16) NOT NULL, 
	id VARCHAR(64) NOT NULL, 
	name TEXT NOT NULL, 
	project_id VARCHAR(64), 
	left_at DATETIME, 
	keys_since DATETIME, 
	CONSTRAINT pk_known_names PRIMARY KEY (kind, id)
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
CREATE TABLE mailboxes (
	user_id VARCHAR(255) NOT NULL, 
	address VARCHAR(255), 
	enabled BOOLEAN NOT NULL, 
	was_admin BOOLEAN NOT NULL, 
	unconfirmed VARCHAR(255), 
	code VARCHAR(64), 
	code_expires_at DATETIME, 
	wrong_codes INTEGER NOT NULL, 
	codes_sent INTEGER NOT NULL, 
	counted_since DATETIME, 
	CONSTRAINT pk_mailboxes PRIMARY KEY (user_id)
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
CREATE TABLE notices (
	id INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT, 
	event VARCHAR(64) NOT NULL, 
	kind VARCHAR(32) NOT NULL, 
	subject TEXT NOT NULL, 
	name TEXT NOT NULL, 
	project_id VARCHAR(255), 
	user_id VARCHAR(255), 
	code VARCHAR(64) NOT NULL, 
	fields TEXT NOT NULL, 
	created_at DATETIME NOT NULL, 
	due_at DATETIME, 
	seen_at DATETIME, 
	ended_at DATETIME, 
	dismissed BOOLEAN NOT NULL, 
	dispatched BOOLEAN NOT NULL, asker_id VARCHAR(255), dismissed_by_asker BOOLEAN DEFAULT 0 NOT NULL, 
	CONSTRAINT uq_notices_event UNIQUE (event)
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
	updated_at DATETIME, fabric VARCHAR(255), switch VARCHAR(12), claim_uuid VARCHAR(36), wiring TEXT, problem TEXT, suspect INTEGER, 
	CONSTRAINT pk_pci_devices PRIMARY KEY (id), 
	CONSTRAINT uq_pci_devices_compute_node_id_address_deleted UNIQUE (compute_node_id, address, deleted)
);
INSERT INTO "pci_devices" VALUES(1,'6188d7aa-43fa-4fdf-9dd6-fd68d2f54ef8',1,'0000:01:00.0','10de','1eb8','type-PCI','pci_0000_01_00_0','label_10de_1eb8','claimed','ok',NULL,NULL,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','56f79366-d5d8-47be-8b51-d29059b2d7fe','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"0","iommu_members":"[\"0000:01:00.0\"]","mmio64_mb":"288"}',NULL,0,NULL,'2027-01-05 17:10:07.842842','2027-01-05 17:11:10.531492',NULL,NULL,'c5dbe096-8fa0-4d91-99ad-9840737239ed',NULL,NULL,NULL);
INSERT INTO "pci_devices" VALUES(2,'16c61ffc-fae3-40a3-9974-8302c2913326',1,'0000:02:00.0','10de','1eb8','type-PCI','pci_0000_02_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'b8bd2f18-f414-44c7-8e1d-87549f66246b','e780bfc3-0d9d-4521-a100-22a3b74435c1','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"1","iommu_members":"[\"0000:02:00.0\"]","mmio64_mb":"288"}',NULL,0,NULL,'2027-01-05 17:10:07.842842','2027-01-05 17:11:10.588404',NULL,NULL,'b5e0bd8d-3b47-4353-8d1f-2db24509f0f8',NULL,NULL,NULL);
INSERT INTO "pci_devices" VALUES(3,'84ba29e3-72bc-4160-aa0e-7285895b1647',1,'0000:03:00.0','10de','1eb8','type-PCI','pci_0000_03_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'8f34d49e-e7bc-4962-ac79-2b5e9bdf7f42','8544a5b5-4902-41f5-8c11-142b35822bdb','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"2","iommu_members":"[\"0000:03:00.0\"]","mmio64_mb":"288"}',NULL,0,NULL,'2027-01-05 17:10:07.842842','2027-01-05 17:11:10.700644',NULL,NULL,'7ebe087c-471b-4f5e-9af9-33692d75e965',NULL,NULL,NULL);
INSERT INTO "pci_devices" VALUES(4,'9b44857c-b630-4020-abd6-e187d9e70146',2,'0000:01:00.0','10de','1eb8','type-PCI','pci_0000_01_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'6dac1129-a70a-456e-8224-17e8d1be6310','d0448856-47bb-4fb9-9b80-b6a40c0f7d26','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"0","iommu_members":"[\"0000:01:00.0\"]","mmio64_mb":"288"}',NULL,0,NULL,'2027-01-05 17:10:07.855344','2027-01-05 17:11:10.946048',NULL,NULL,'223fb746-bc2c-4d0f-b5f7-02a1b0b639ce',NULL,NULL,NULL);
INSERT INTO "pci_devices" VALUES(5,'bfc893e1-64a0-4b33-8f82-0b9df966bea4',2,'0000:02:00.0','10de','1eb8','type-PCI','pci_0000_02_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'8aa73a31-95b4-4e15-9c3d-22e13c734379','c9f9689b-6b48-45ce-a79b-5341c485af59','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"1","iommu_members":"[\"0000:02:00.0\"]","mmio64_mb":"288"}',NULL,0,NULL,'2027-01-05 17:10:07.855344','2027-01-05 17:11:11.038559',NULL,NULL,'d8810e5c-d070-4bce-b016-df156e13be07',NULL,NULL,NULL);
INSERT INTO "pci_devices" VALUES(6,'e9df068d-ee08-42db-93f1-847fbb1df580',2,'0000:03:00.0','10de','1eb8','type-PCI','pci_0000_03_00_0','label_10de_1eb8','available','ok',NULL,NULL,NULL,NULL,'{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"2","iommu_members":"[\"0000:03:00.0\"]","mmio64_mb":"288"}',NULL,0,NULL,'2027-01-05 17:10:07.855344',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "pci_devices" VALUES(7,'4a7407e2-823c-4deb-b371-90c481290ad1',3,'0000:01:00.0','10de','1eb8','type-PCI','pci_0000_01_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'72f9193c-f8b1-463a-b449-020984c68749','6218da88-bf7e-4591-b45a-ab869c1ad1d9','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"0","iommu_members":"[\"0000:01:00.0\"]","mmio64_mb":"288"}',NULL,0,NULL,'2027-01-05 17:10:07.865948','2027-01-05 17:10:12.655098',NULL,NULL,'4637794b-8d79-4249-a3f6-39da1249b44a',NULL,NULL,NULL);
CREATE TABLE placement_consumers (
	instance_uuid VARCHAR(36) NOT NULL, 
	created_at DATETIME, 
	CONSTRAINT pk_placement_consumers PRIMARY KEY (instance_uuid)
);
INSERT INTO "placement_consumers" VALUES('cac7ef49-4d85-4754-bc7b-b122415c1c12','2027-01-05 17:10:09.561767');
INSERT INTO "placement_consumers" VALUES('72f9193c-f8b1-463a-b449-020984c68749','2027-01-05 17:10:11.810091');
INSERT INTO "placement_consumers" VALUES('ea0baa27-9059-47bb-a840-1cd60f23a8aa','2027-01-05 17:10:15.843038');
INSERT INTO "placement_consumers" VALUES('cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','2027-01-05 17:10:16.454202');
INSERT INTO "placement_consumers" VALUES('45703127-5191-43ee-a18e-832979de2c0d','2027-01-05 17:10:17.014911');
INSERT INTO "placement_consumers" VALUES('6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','2027-01-05 17:10:17.649655');
INSERT INTO "placement_consumers" VALUES('9a9bfb03-e4c5-4748-b351-9c647d119d33','2027-01-05 17:10:18.210786');
INSERT INTO "placement_consumers" VALUES('dc9d720b-04af-4aad-a363-b5c38ce19de9','2027-01-05 17:10:19.109480');
INSERT INTO "placement_consumers" VALUES('09ad4693-5f3f-474c-9078-6e714dc1a593','2027-01-05 17:10:19.430232');
INSERT INTO "placement_consumers" VALUES('c0350660-d77f-4897-892f-e4e8c0d96bc6','2027-01-05 17:10:19.759536');
INSERT INTO "placement_consumers" VALUES('3d458ba4-661a-4a05-a988-4338e9efdfc7','2027-01-05 17:10:19.861027');
INSERT INTO "placement_consumers" VALUES('4b55ccc1-3e2d-4b7e-a893-d462ff5a86b7','2027-01-05 17:10:19.970030');
INSERT INTO "placement_consumers" VALUES('c5dbe096-8fa0-4d91-99ad-9840737239ed','2027-01-05 17:11:10.510722');
INSERT INTO "placement_consumers" VALUES('83f4aabc-f44c-4a61-81f5-d5b7a85e8e35','2027-01-05 17:11:10.510763');
INSERT INTO "placement_consumers" VALUES('b8bd2f18-f414-44c7-8e1d-87549f66246b','2027-01-05 17:11:10.553258');
INSERT INTO "placement_consumers" VALUES('8f34d49e-e7bc-4962-ac79-2b5e9bdf7f42','2027-01-05 17:11:10.654905');
INSERT INTO "placement_consumers" VALUES('363c7479-dbc6-43e5-a982-6cf20dd9a428','2027-01-05 17:11:10.766536');
INSERT INTO "placement_consumers" VALUES('c6f64bdc-49a1-47fb-b0d9-b45ecceed22d','2027-01-05 17:11:10.766579');
INSERT INTO "placement_consumers" VALUES('6dac1129-a70a-456e-8224-17e8d1be6310','2027-01-05 17:11:10.901973');
INSERT INTO "placement_consumers" VALUES('8aa73a31-95b4-4e15-9c3d-22e13c734379','2027-01-05 17:11:10.996226');
INSERT INTO "placement_consumers" VALUES('c35d3381-0ae9-42fd-9f04-2f97307d159c','2027-01-05 17:11:11.119486');
INSERT INTO "placement_consumers" VALUES('7eda6763-b7a4-4103-9175-667e02aca703','2027-01-05 17:11:11.119527');
INSERT INTO "placement_consumers" VALUES('40a7834a-3247-4e5c-b572-241044a8bc5d','2027-01-05 17:11:11.216163');
INSERT INTO "placement_consumers" VALUES('0835f251-e04d-4197-81a2-f0dbd59a8891','2027-01-05 17:11:11.216193');
INSERT INTO "placement_consumers" VALUES('2ef36aea-27c6-4f6e-a4e4-801d396ab57a','2027-01-05 17:11:11.273830');
INSERT INTO "placement_consumers" VALUES('9a845bd1-b7b5-4a24-87e8-c434384a8df9','2027-01-05 17:11:11.273886');
INSERT INTO "placement_consumers" VALUES('a29c3887-4b2e-42b9-8f69-365a9b249285','2027-01-05 17:11:11.303483');
INSERT INTO "placement_consumers" VALUES('8137aa61-213b-4ccf-bdb9-d76841a14bc2','2027-01-05 17:11:11.412937');
INSERT INTO "placement_consumers" VALUES('25cf26ca-7a02-463f-96d9-d95149bab6a9','2027-01-05 17:11:11.412981');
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
INSERT INTO "placement_providers" VALUES('a63ee215-4286-4776-b9e0-c59aff35dbec',2,'root','h2',5,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":0,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":262144,"min_unit":1,"reserved":512,"step_size":1,"total":262144},"VCPU":{"allocation_ratio":4.0,"max_unit":64,"min_unit":1,"reserved":0,"step_size":1,"total":64}}','["COMPUTE_ACCELERATORS","COMPUTE_ADDRESS_SPACE_EMULATED","COMPUTE_ADDRESS_SPACE_PASSTHROUGH","COMPUTE_NET_VIF_MODEL_IGB","COMPUTE_NODE","COMPUTE_SECURITY_TPM_1_2","COMPUTE_SECURITY_TPM_2_0","COMPUTE_SECURITY_UEFI_SECURE_BOOT","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","COMPUTE_VIOMMU_MODEL_AUTO","COMPUTE_VIOMMU_MODEL_INTEL","COMPUTE_VIOMMU_MODEL_VIRTIO","HW_ARCH_X86_64","HW_CPU_X86_AVX2","HW_CPU_X86_AVX512F","HW_CPU_X86_INTEL_VMX","HW_CPU_X86_VMX","OWNER_NOVA"]','2027-01-05 17:10:08.282883','2027-01-05 17:10:47.975593',NULL);
INSERT INTO "placement_providers" VALUES('aa9f88ed-7dfa-4275-a68e-981046215eda',3,'root','h3',9,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":0,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":262144,"min_unit":1,"reserved":512,"step_size":1,"total":262144},"VCPU":{"allocation_ratio":4.0,"max_unit":64,"min_unit":1,"reserved":0,"step_size":1,"total":64}}','["COMPUTE_ACCELERATORS","COMPUTE_ADDRESS_SPACE_EMULATED","COMPUTE_ADDRESS_SPACE_PASSTHROUGH","COMPUTE_NET_VIF_MODEL_IGB","COMPUTE_NODE","COMPUTE_SECURITY_TPM_1_2","COMPUTE_SECURITY_TPM_2_0","COMPUTE_SECURITY_UEFI_SECURE_BOOT","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","COMPUTE_VIOMMU_MODEL_AUTO","COMPUTE_VIOMMU_MODEL_INTEL","COMPUTE_VIOMMU_MODEL_VIRTIO","HW_ARCH_X86_64","HW_CPU_X86_AVX2","HW_CPU_X86_AVX512F","HW_CPU_X86_INTEL_VMX","HW_CPU_X86_VMX","OWNER_NOVA"]','2027-01-05 17:10:08.290534','2027-01-05 17:11:08.302139',NULL);
INSERT INTO "placement_providers" VALUES('3b2eb37c-af9c-497e-b8e4-bfbbe920f7fa',1,'root','h1',18,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":0,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":262144,"min_unit":1,"reserved":512,"step_size":1,"total":262144},"VCPU":{"allocation_ratio":4.0,"max_unit":64,"min_unit":1,"reserved":0,"step_size":1,"total":64}}','["COMPUTE_ACCELERATORS","COMPUTE_ADDRESS_SPACE_EMULATED","COMPUTE_ADDRESS_SPACE_PASSTHROUGH","COMPUTE_NET_VIF_MODEL_IGB","COMPUTE_NODE","COMPUTE_SECURITY_TPM_1_2","COMPUTE_SECURITY_TPM_2_0","COMPUTE_SECURITY_UEFI_SECURE_BOOT","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","COMPUTE_VIOMMU_MODEL_AUTO","COMPUTE_VIOMMU_MODEL_INTEL","COMPUTE_VIOMMU_MODEL_VIRTIO","HW_ARCH_X86_64","HW_CPU_X86_AVX2","HW_CPU_X86_AVX512F","HW_CPU_X86_INTEL_VMX","HW_CPU_X86_VMX","OWNER_NOVA"]','2027-01-05 17:10:08.366338','2027-01-05 17:10:28.049969',NULL);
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
INSERT INTO "provider_reports" VALUES(1,'31acf54a27d7dea104519ef4529601a62d32b0a51d9a75652e394a31904b8732',0,NULL,'2027-01-05 17:10:28.050647');
INSERT INTO "provider_reports" VALUES(2,'47ccdfa6fa004a8bd6c37d90515ca6973face049aa66760733c53d900a0dd49e',0,NULL,'2027-01-05 17:10:47.975876');
INSERT INTO "provider_reports" VALUES(3,'c8f48e4e62cd2da1b2333ee7e5b09f7d31f7a573a00b46dd2b42ac6274fafeed',0,NULL,'2027-01-05 17:11:08.302441');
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
INSERT INTO "queue_entries" VALUES('ea0baa27-9059-47bb-a840-1cd60f23a8aa',28,'a0000000000000000000000000000001','e54acc740e796b9d2c909a48d5f5491dcb05a346bf31e9d1cf403ee3fce14422','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"2b86ce72-8660-41b6-9055-1b40299a13da","id":3,"is_public":true,"memory_mb":512,"name":"spawning","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"ea0baa27-9059-47bb-a840-1cd60f23a8aa","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"56f79366-d5d8-47be-8b51-d29059b2d7fe","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}',NULL,NULL,1,'2027-01-05 17:11:10.525920','83f4aabc-f44c-4a61-81f5-d5b7a85e8e35',NULL);
INSERT INTO "queue_entries" VALUES('cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd',31,'a0000000000000000000000000000001','46e05f76067717308d89c2df3dd166c92d9876160ebd54acb735b4bf2bc2ff9c','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"529a6751-3e85-40c7-ab80-d22a1def956d","id":4,"is_public":true,"memory_mb":512,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"cbd31624-0f1d-44ed-b892-208be8724bb4","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}','2027-01-05 17:11:10.758147','2027-01-05 17:11:10.823592',2,'2027-01-05 17:11:10.823537','4621d526-a4ec-410a-9ed5-99b9352c0af0',NULL);
INSERT INTO "queue_entries" VALUES('6dac1129-a70a-456e-8224-17e8d1be6310',32,'a0000000000000000000000000000001','32e32e50511d595afe08c9603192642e4363b9b5db53fb482d6c8ba754b84181','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"491512fc-9ca3-4c06-874c-cc559009be24","id":15,"is_public":true,"memory_mb":512,"name":"holder-3","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h2"],"image":{"id":"367ff797-c4d5-4404-99fe-5e875586ae96","properties":{"base_image_ref":"17e67839-0604-4363-9a88-599ed332d55e","image_type":"snapshot","instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593"}},"instance_uuid":"6dac1129-a70a-456e-8224-17e8d1be6310","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"d0448856-47bb-4fb9-9b80-b6a40c0f7d26","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}',NULL,NULL,2,'2027-01-05 17:11:10.929974',NULL,NULL);
INSERT INTO "queue_entries" VALUES('8aa73a31-95b4-4e15-9c3d-22e13c734379',33,'a0000000000000000000000000000001','fd6311e1f5e7fa44e36476a53f7371eb03d86bb4fe9c091eda4281ee2f0ff999','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"e72f47e8-d99c-44ed-969a-59883ae690b8","id":16,"is_public":true,"memory_mb":512,"name":"holder-4","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h2"],"image":{"id":"367ff797-c4d5-4404-99fe-5e875586ae96","properties":{"base_image_ref":"17e67839-0604-4363-9a88-599ed332d55e","image_type":"snapshot","instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593"}},"instance_uuid":"8aa73a31-95b4-4e15-9c3d-22e13c734379","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"c9f9689b-6b48-45ce-a79b-5341c485af59","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}',NULL,NULL,2,'2027-01-05 17:11:11.022661',NULL,NULL);
INSERT INTO "queue_entries" VALUES('45703127-5191-43ee-a18e-832979de2c0d',34,'a0000000000000000000000000000001','48bf02f79a2f3abbf379c6f77a07c45502881a4492a00c0b801cfeb7345250ae','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"76220aa4-f101-4cdf-af2d-d0c1ce22dade","id":5,"is_public":true,"memory_mb":512,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"45703127-5191-43ee-a18e-832979de2c0d","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"76220aa4-f101-4cdf-af2d-d0c1ce22dade","id":5,"is_public":true,"memory_mb":512,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"without_gpus","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"502a84ca-0345-4579-9347-4532bf77964b","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}',NULL,NULL,1,'2027-01-05 17:11:11.147530','7eda6763-b7a4-4103-9175-667e02aca703',NULL);
INSERT INTO "queue_entries" VALUES('9a9bfb03-e4c5-4748-b351-9c647d119d33',35,'a0000000000000000000000000000001','02938dcc55e2f8713bf9f43fbb35e29c8b0b17698d2e592c062d7cacb5f98e38','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"7405a281-61d9-4309-9551-67f9594fff1f","id":7,"is_public":true,"memory_mb":512,"name":"waiting-start","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h1","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"9a9bfb03-e4c5-4748-b351-9c647d119d33","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"a581b710-2da7-4d5c-a079-c3887b602c70","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}','2027-01-05 17:11:11.202031','2027-01-06 17:11:11.202031',NULL,NULL,NULL,NULL);
INSERT INTO "queue_entries" VALUES('2ef36aea-27c6-4f6e-a4e4-801d396ab57a',36,'a0000000000000000000000000000001','69d2633a401f38223241fdda007bdde1866dd7bb56f087f9b44e6bcfb60c20e1','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"cd0f7f05-5a3c-43f1-9159-9fe5c148dbd0","id":8,"is_public":true,"memory_mb":512,"name":"waiting-unshelve","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"2ef36aea-27c6-4f6e-a4e4-801d396ab57a","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"a0660c14-b92b-4154-85ad-67e0019d30e6","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}','2027-01-05 17:11:11.269188','2027-01-06 17:11:11.269188',NULL,NULL,NULL,NULL);
INSERT INTO "queue_entries" VALUES('a29c3887-4b2e-42b9-8f69-365a9b249285',37,'a0000000000000000000000000000001','7565ccb2e42861ad0ce8951a296c3bfe26e4299384b8ab32cee7f08193b54a94','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"a2dec585-d6cd-45ec-a930-e2f0456b9724","id":17,"is_public":true,"memory_mb":512,"name":"waiting-create","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"367ff797-c4d5-4404-99fe-5e875586ae96","properties":{"base_image_ref":"17e67839-0604-4363-9a88-599ed332d55e","image_type":"snapshot","instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593"}},"instance_uuid":"a29c3887-4b2e-42b9-8f69-365a9b249285","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"ddc6a911-2110-4290-ab39-7b71e42134c0","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}','2027-01-05 17:11:11.303724','2027-01-06 17:11:11.303724',NULL,NULL,NULL,NULL);
INSERT INTO "queue_entries" VALUES('cac7ef49-4d85-4754-bc7b-b122415c1c12',39,'a0000000000000000000000000000001','6c814d2e1fdc3bb8f5fbdf17faf265aae0a89383b0ac55edf70776ed69dffa4a','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"83948100-ad82-4d99-9413-e3cecfd52fad","id":1,"is_public":true,"memory_mb":512,"name":"queued-job","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h3","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"cac7ef49-4d85-4754-bc7b-b122415c1c12","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"6e710fa4-da79-4934-8466-f188db667025","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}}','2027-01-05 17:11:11.400869','2027-01-06 17:11:11.400869',NULL,NULL,NULL,NULL);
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
INSERT INTO "quota_reservations" VALUES('dc9d720b-04af-4aad-a363-b5c38ce19de9','req-07ef870c-c607-4b10-a11e-c85eb534e714','a0000000000000000000000000000001','{"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('09ad4693-5f3f-474c-9078-6e714dc1a593','req-78967511-cfde-497b-870f-226f10d17942','a0000000000000000000000000000001','{"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('ea0baa27-9059-47bb-a840-1cd60f23a8aa','req-3a5111e8-4b1e-486e-9fda-fc3df559bff6','a0000000000000000000000000000001','{"CUSTOM_PCI_10DE_1EB8":1,"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','req-b1df6c32-5e7b-4342-bbe0-ccb23d903092','a0000000000000000000000000000001','{"CUSTOM_PCI_10DE_1EB8":1,"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('45703127-5191-43ee-a18e-832979de2c0d','req-77266e64-81a4-403f-96a7-842684505e62','a0000000000000000000000000000001','{"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('9a9bfb03-e4c5-4748-b351-9c647d119d33','req-af8842eb-d747-430c-9d46-0b17964fa8e7','a0000000000000000000000000000001','{"CUSTOM_PCI_10DE_1EB8":1,"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('2ef36aea-27c6-4f6e-a4e4-801d396ab57a','req-2c69a18e-0972-4d91-a95e-abf7a03af7b3','a0000000000000000000000000000001','{"CUSTOM_PCI_10DE_1EB8":1,"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','req-caacf574-3e52-46a3-8d6b-e0d714f3d919','a0000000000000000000000000000001','{"cores":1,"instances":1,"ram":512}');
INSERT INTO "quota_reservations" VALUES('cac7ef49-4d85-4754-bc7b-b122415c1c12','req-625361a0-a817-4f1c-b9ea-09506baa052f','a0000000000000000000000000000001','{"CUSTOM_PCI_10DE_1EB8":1,"cores":1,"instances":1,"ram":512}');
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
INSERT INTO "request_specs" VALUES(1,'cac7ef49-4d85-4754-bc7b-b122415c1c12','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"83948100-ad82-4d99-9413-e3cecfd52fad","id":1,"is_public":true,"memory_mb":0,"name":"queued-job","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":["h3"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"cac7ef49-4d85-4754-bc7b-b122415c1c12","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"83948100-ad82-4d99-9413-e3cecfd52fad","id":1,"is_public":true,"memory_mb":512,"name":"queued-job","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"6e710fa4-da79-4934-8466-f188db667025","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:10:09.552493','2027-01-05 17:10:11.583857');
INSERT INTO "request_specs" VALUES(2,'72f9193c-f8b1-463a-b449-020984c68749','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"9232742f-590c-43f2-8ea8-d549fff281fc","id":2,"is_public":true,"memory_mb":512,"name":"running-job","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"72f9193c-f8b1-463a-b449-020984c68749","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"6218da88-bf7e-4591-b45a-ab869c1ad1d9","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:10:11.809039','2027-01-05 17:10:12.602682');
INSERT INTO "request_specs" VALUES(3,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"2b86ce72-8660-41b6-9055-1b40299a13da","id":3,"is_public":true,"memory_mb":512,"name":"spawning","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"ea0baa27-9059-47bb-a840-1cd60f23a8aa","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"56f79366-d5d8-47be-8b51-d29059b2d7fe","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:10:15.841889','2027-01-05 17:11:10.531341');
INSERT INTO "request_specs" VALUES(4,'cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"529a6751-3e85-40c7-ab80-d22a1def956d","id":4,"is_public":true,"memory_mb":0,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":["h1"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"529a6751-3e85-40c7-ab80-d22a1def956d","id":4,"is_public":true,"memory_mb":512,"name":"copying","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"cbd31624-0f1d-44ed-b892-208be8724bb4","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:10:16.453192','2027-01-05 17:10:16.768430');
INSERT INTO "request_specs" VALUES(5,'45703127-5191-43ee-a18e-832979de2c0d','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"76220aa4-f101-4cdf-af2d-d0c1ce22dade","id":5,"is_public":true,"memory_mb":0,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":["h1"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"45703127-5191-43ee-a18e-832979de2c0d","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"76220aa4-f101-4cdf-af2d-d0c1ce22dade","id":5,"is_public":true,"memory_mb":512,"name":"rescuing","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"502a84ca-0345-4579-9347-4532bf77964b","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:10:17.013915','2027-01-05 17:10:17.374847');
INSERT INTO "request_specs" VALUES(6,'6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"2cfa5108-c081-4715-a218-b8c6e457a47a","id":6,"is_public":true,"memory_mb":0,"name":"scheduling","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":["h1"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"2cfa5108-c081-4715-a218-b8c6e457a47a","id":6,"is_public":true,"memory_mb":512,"name":"scheduling","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"99e195f6-8dbc-4b3f-911d-1c326ea8ca97","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:10:17.648384','2027-01-05 17:10:17.963768');
INSERT INTO "request_specs" VALUES(7,'9a9bfb03-e4c5-4748-b351-9c647d119d33','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"7405a281-61d9-4309-9551-67f9594fff1f","id":7,"is_public":true,"memory_mb":0,"name":"waiting-start","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":["h1"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"9a9bfb03-e4c5-4748-b351-9c647d119d33","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"7405a281-61d9-4309-9551-67f9594fff1f","id":7,"is_public":true,"memory_mb":512,"name":"waiting-start","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"a581b710-2da7-4d5c-a079-c3887b602c70","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:10:18.203901','2027-01-05 17:10:18.583728');
INSERT INTO "request_specs" VALUES(8,'2ef36aea-27c6-4f6e-a4e4-801d396ab57a','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"cd0f7f05-5a3c-43f1-9159-9fe5c148dbd0","id":8,"is_public":true,"memory_mb":512,"name":"waiting-unshelve","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"2ef36aea-27c6-4f6e-a4e4-801d396ab57a","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"a0660c14-b92b-4154-85ad-67e0019d30e6","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:10:18.778034',NULL);
INSERT INTO "request_specs" VALUES(9,'dc9d720b-04af-4aad-a363-b5c38ce19de9','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"60012c92-2a70-47b7-8f18-3516ed88f0da","id":9,"is_public":true,"memory_mb":512,"name":"downloading","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"image":{"id":"c8d8c1d6-46f5-432c-a7f9-944c7161da74","properties":{"base_image_ref":"e13f9a68-7d9a-5c58-9812-a692cc94f492","image_type":"snapshot","instance_uuid":"2ef36aea-27c6-4f6e-a4e4-801d396ab57a"}},"instance_uuid":"dc9d720b-04af-4aad-a363-b5c38ce19de9","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:10:19.108616',NULL);
INSERT INTO "request_specs" VALUES(10,'09ad4693-5f3f-474c-9078-6e714dc1a593','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"fc332adb-495c-4c8c-8f8b-c679da2cb47f","id":10,"is_public":true,"memory_mb":512,"name":"unshelving","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"image":{"id":"17e67839-0604-4363-9a88-599ed332d55e","properties":{"base_image_ref":"c8d8c1d6-46f5-432c-a7f9-944c7161da74","image_type":"snapshot","instance_uuid":"dc9d720b-04af-4aad-a363-b5c38ce19de9"}},"instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:10:19.429376',NULL);
INSERT INTO "request_specs" VALUES(11,'c0350660-d77f-4897-892f-e4e8c0d96bc6','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"830a35ec-42be-4553-a57d-29878460ce93","grown_gb":2,"id":11,"is_public":true,"memory_mb":512,"name":"growing","root_gb":3,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h2"],"image":{"id":"367ff797-c4d5-4404-99fe-5e875586ae96","properties":{"base_image_ref":"17e67839-0604-4363-9a88-599ed332d55e","image_type":"snapshot","instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593"}},"instance_uuid":"c0350660-d77f-4897-892f-e4e8c0d96bc6","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:10:19.758834','2027-01-05 17:10:20.077530');
INSERT INTO "request_specs" VALUES(12,'3d458ba4-661a-4a05-a988-4338e9efdfc7','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"00cef5fd-8d20-435b-9b26-af1c014dd491","id":12,"is_public":true,"memory_mb":512,"name":"rebuilding","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h2"],"image":{"id":"367ff797-c4d5-4404-99fe-5e875586ae96","properties":{"base_image_ref":"17e67839-0604-4363-9a88-599ed332d55e","image_type":"snapshot","instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593"}},"instance_uuid":"3d458ba4-661a-4a05-a988-4338e9efdfc7","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:10:19.860169',NULL);
INSERT INTO "request_specs" VALUES(13,'b8bd2f18-f414-44c7-8e1d-87549f66246b','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"e9d3ad6d-66e2-40a4-90e9-23f4d435da77","id":13,"is_public":true,"memory_mb":512,"name":"holder-1","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"image":{"id":"367ff797-c4d5-4404-99fe-5e875586ae96","properties":{"base_image_ref":"17e67839-0604-4363-9a88-599ed332d55e","image_type":"snapshot","instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593"}},"instance_uuid":"b8bd2f18-f414-44c7-8e1d-87549f66246b","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"e780bfc3-0d9d-4521-a100-22a3b74435c1","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:10.552685',NULL);
INSERT INTO "request_specs" VALUES(14,'8f34d49e-e7bc-4962-ac79-2b5e9bdf7f42','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"5c7f01f3-227c-40ab-93f8-a41228bb35c8","id":14,"is_public":true,"memory_mb":512,"name":"holder-2","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"image":{"id":"367ff797-c4d5-4404-99fe-5e875586ae96","properties":{"base_image_ref":"17e67839-0604-4363-9a88-599ed332d55e","image_type":"snapshot","instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593"}},"instance_uuid":"8f34d49e-e7bc-4962-ac79-2b5e9bdf7f42","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"8544a5b5-4902-41f5-8c11-142b35822bdb","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:10.654229',NULL);
INSERT INTO "request_specs" VALUES(15,'6dac1129-a70a-456e-8224-17e8d1be6310','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"491512fc-9ca3-4c06-874c-cc559009be24","id":15,"is_public":true,"memory_mb":512,"name":"holder-3","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h2"],"image":{"id":"367ff797-c4d5-4404-99fe-5e875586ae96","properties":{"base_image_ref":"17e67839-0604-4363-9a88-599ed332d55e","image_type":"snapshot","instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593"}},"instance_uuid":"6dac1129-a70a-456e-8224-17e8d1be6310","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"d0448856-47bb-4fb9-9b80-b6a40c0f7d26","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:10.901240',NULL);
INSERT INTO "request_specs" VALUES(16,'8aa73a31-95b4-4e15-9c3d-22e13c734379','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"e72f47e8-d99c-44ed-969a-59883ae690b8","id":16,"is_public":true,"memory_mb":512,"name":"holder-4","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h2"],"image":{"id":"367ff797-c4d5-4404-99fe-5e875586ae96","properties":{"base_image_ref":"17e67839-0604-4363-9a88-599ed332d55e","image_type":"snapshot","instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593"}},"instance_uuid":"8aa73a31-95b4-4e15-9c3d-22e13c734379","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"c9f9689b-6b48-45ce-a79b-5341c485af59","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:10.995472',NULL);
INSERT INTO "request_specs" VALUES(17,'a29c3887-4b2e-42b9-8f69-365a9b249285','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:wait":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"a2dec585-d6cd-45ec-a930-e2f0456b9724","id":17,"is_public":true,"memory_mb":512,"name":"waiting-create","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"367ff797-c4d5-4404-99fe-5e875586ae96","properties":{"base_image_ref":"17e67839-0604-4363-9a88-599ed332d55e","image_type":"snapshot","instance_uuid":"09ad4693-5f3f-474c-9078-6e714dc1a593"}},"instance_uuid":"a29c3887-4b2e-42b9-8f69-365a9b249285","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"ddc6a911-2110-4290-ab39-7b71e42134c0","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:11.302604',NULL);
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
CREATE TABLE restored_servers (
	instance_uuid VARCHAR(36) NOT NULL, 
	guest VARCHAR(16) NOT NULL, 
	has_shelved_image BOOLEAN NOT NULL, 
	CONSTRAINT pk_restored_servers PRIMARY KEY (instance_uuid)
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
	postponed_until DATETIME, gpu_report TEXT, 
	CONSTRAINT pk_server_load PRIMARY KEY (instance_uuid)
);
INSERT INTO "server_load" VALUES('c0350660-d77f-4897-892f-e4e8c0d96bc6','2027-01-05 17:10:47.952655','2027-01-05 17:10:47.952655',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "server_load" VALUES('3d458ba4-661a-4a05-a988-4338e9efdfc7','2027-01-05 17:10:47.952655','2027-01-05 17:10:47.952655',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "server_load" VALUES('72f9193c-f8b1-463a-b449-020984c68749','2027-01-05 17:11:08.281396','2027-01-05 17:11:08.281396',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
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
	updated_at DATETIME, version VARCHAR(255), absent_since DATETIME, 
	CONSTRAINT pk_services PRIMARY KEY (id), 
	CONSTRAINT uq_services_host_binary_deleted UNIQUE (host, binary, deleted), 
	CONSTRAINT uq_services_uuid UNIQUE (uuid)
);
INSERT INTO "services" VALUES(1,'e8590c78-138d-4d89-83df-7e67ea51fb4a','vm','nova-conductor','conductor',0,NULL,0,'2027-01-05 17:11:08.430069','vm:3405:18f7eeade64d6334',0,'2027-01-05 17:10:07.761982',NULL,'0.2.20270105.2929+g92229aa6',NULL);
INSERT INTO "services" VALUES(2,'1a454180-3138-47e3-8d07-f02c333ca705','vm','nova-scheduler','scheduler',0,NULL,0,'2027-01-05 17:11:08.430069','vm:3405:18f7eeade64d6334',0,'2027-01-05 17:10:07.768119',NULL,'0.2.20270105.2929+g92229aa6',NULL);
INSERT INTO "services" VALUES(3,'955ac893-a77c-408d-a4a4-1f2a255fff6f','h1','nova-compute','compute',0,NULL,0,'2027-01-05 17:11:08.430069','vm:3405:18f7eeade64d6334',0,'2027-01-05 17:10:07.795565',NULL,'0.2.20270105.2929+g92229aa6',NULL);
INSERT INTO "services" VALUES(4,'77a9016b-37a8-48ef-91c6-e2d2e924a939','h2','nova-compute','compute',0,NULL,0,'2027-01-05 17:11:08.430069','vm:3405:18f7eeade64d6334',0,'2027-01-05 17:10:07.795565',NULL,'0.2.20270105.2929+g92229aa6',NULL);
INSERT INTO "services" VALUES(5,'a3504c14-ef91-4493-bb04-680d552099bb','h3','nova-compute','compute',0,NULL,0,'2027-01-05 17:11:08.430069','vm:3405:18f7eeade64d6334',0,'2027-01-05 17:10:07.795565',NULL,'0.2.20270105.2929+g92229aa6',NULL);
CREATE TABLE shelved_firmware (
	image_id VARCHAR(36) NOT NULL, 
	name VARCHAR(64) NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	content TEXT NOT NULL, 
	CONSTRAINT pk_shelved_firmware PRIMARY KEY (image_id, name)
);
INSERT INTO "shelved_firmware" VALUES('c8d8c1d6-46f5-432c-a7f9-944c7161da74','layout.xml','2ef36aea-27c6-4f6e-a4e4-801d396ab57a','eJztk89uwyAMxl8F+V7R/at2AF5louA2aAF3mETJ2w+SaKuqSZt22WWcjL/PP9sHK0/RhmQUsVFlvqCw2XUapufDy+ERRLSuCwk1vD08genGqGRzGSVbgccxOGxB4FfRBA2n0COIVdHQBKhkm89YWlbD6C2I48A1CrkEAmmU9T4j84a4uFAJy2Aa9tO+vq2ifu5AcE9lFUCchuQqZDU2lGwtjeqIS20nIvlK5OHIMxeMcN0i2mTP6DXMyHVIpiE7/Bzm1xPcgn6w1f13zG0foxylkqnvMV9zQ/I4VTcsC/dLFneZqLTqr2tunbsL5X/7H9rlxz3J7SzfAbLQO9Y=');
INSERT INTO "shelved_firmware" VALUES('17e67839-0604-4363-9a88-599ed332d55e','layout.xml','dc9d720b-04af-4aad-a363-b5c38ce19de9','eJztkkFuAyEMRa+CvI9I1SbKArhKRcHpWGXwFMhoevvizCiqoiyzLCvj//8zSDaRR0/ZGa7OtJ8JlS9hsLCcju/HN1CjDwNltPD9egA3zKPR4nJGSyDiTAGloPqlRLBwpoSgVsWCCNDJvnxik66FOXpQH5faKyqNGLQzPsaCtW6IKVAnXB9mYb/s+9kS/fICqiZuqwDqfMmhQ1ajoLSMdCZwboVTwvIXSjni0q39YxwxXbu4K8xNoo8z987dxOXf/ky7vu2R3tbxFxFt5NQ=');
INSERT INTO "shelved_firmware" VALUES('367ff797-c4d5-4404-99fe-5e875586ae96','layout.xml','09ad4693-5f3f-474c-9078-6e714dc1a593','eJztkkFuAyEMRa+CvI9I1SbKArhKRcHpWGXwFMhoevvizCiqoiyzLCvj//8zSDaRR0/ZGa7OtJ8JlS9hsLCcju/HN1CjDwNltPD9egA3zKPR4nJGSyDiTAGloPqlRLBwpoSgVsWCCNDJvnxik66FOXpQH5faKyqNGLQzPsaCtW6IKVAnXB9mYb/s+9kS/fICqiZuqwDqfMmhQ1ajoLSMdCZwboVTwvIXSjni0q39YxwxXbu4K8xNoo8z987dxOXf/ky7vu2R3tbxFxFt5NQ=');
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
CREATE TABLE ssh_sessions (
	process VARCHAR(36) NOT NULL, 
	sessions INTEGER NOT NULL, 
	expires_at DATETIME NOT NULL, 
	CONSTRAINT pk_ssh_sessions PRIMARY KEY (process)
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
CREATE TABLE unreported_hosts (
	compute_node_id INTEGER NOT NULL, 
	CONSTRAINT pk_unreported_hosts PRIMARY KEY (compute_node_id)
);
CREATE TABLE unused_reservations (
	id INTEGER NOT NULL, 
	reservation_uuid VARCHAR(36) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	user_id VARCHAR(255) NOT NULL, 
	devices INTEGER NOT NULL, 
	started_at DATETIME NOT NULL, 
	ended_at DATETIME, 
	CONSTRAINT pk_unused_reservations PRIMARY KEY (id)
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
INSERT INTO "verdicts" VALUES(1,'cac7ef49-4d85-4754-bc7b-b122415c1c12','req-9ea25377-d7e5-422b-b92b-94f83dc3b330',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h3"]','2027-01-05 17:10:09.793855');
INSERT INTO "verdicts" VALUES(2,'72f9193c-f8b1-463a-b449-020984c68749','req-a61b0b5e-95db-45b3-b30b-00b090445542',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h3"]','2027-01-05 17:10:11.927889');
INSERT INTO "verdicts" VALUES(3,'72f9193c-f8b1-463a-b449-020984c68749','req-4ac6351b-bfb2-42c1-9817-168526a2e576',2,NULL,'chosen','chosen: GPU gets 0000:01:00.0; the next best host would need a move to another host','{"after":null,"before":null,"hint":null,"request":null,"weigher":"own_host"}',1,'["h3"]','2027-01-05 17:10:12.582920');
INSERT INTO "verdicts" VALUES(4,'72f9193c-f8b1-463a-b449-020984c68749','req-4ac6351b-bfb2-42c1-9817-168526a2e576',2,NULL,NULL,NULL,'{}',2,'["h1","h2"]','2027-01-05 17:10:12.582920');
INSERT INTO "verdicts" VALUES(5,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','req-2d462ee6-4390-41c5-bb0e-7a04a4115f46',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2027-01-05 17:10:15.899151');
INSERT INTO "verdicts" VALUES(6,'cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','req-85ba69fa-0eff-4adb-906b-22e57e3d7334',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2027-01-05 17:10:16.521483');
INSERT INTO "verdicts" VALUES(7,'45703127-5191-43ee-a18e-832979de2c0d','req-69d39243-4da8-48a1-8c16-f6fcea67c6b4',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2027-01-05 17:10:17.071658');
INSERT INTO "verdicts" VALUES(8,'6773c45e-d2f4-42c0-9e73-ffe78eb3a2ee','req-aab71df5-7d4b-43c6-a678-d40c9e4a38b7',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2027-01-05 17:10:17.703835');
INSERT INTO "verdicts" VALUES(9,'9a9bfb03-e4c5-4748-b351-9c647d119d33','req-b4ccbaab-aae0-49df-8b10-c31b17a4b1e3',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2027-01-05 17:10:18.326759');
INSERT INTO "verdicts" VALUES(10,'2ef36aea-27c6-4f6e-a4e4-801d396ab57a','req-b99a3bd0-3b2f-4245-ab3d-7d6307709538',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2027-01-05 17:10:18.821765');
INSERT INTO "verdicts" VALUES(11,'dc9d720b-04af-4aad-a363-b5c38ce19de9','req-1c0cfd52-dc56-40df-9a1c-6c703de4942b',1,NULL,'chosen','chosen','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2027-01-05 17:10:19.135526');
INSERT INTO "verdicts" VALUES(12,'09ad4693-5f3f-474c-9078-6e714dc1a593','req-fe673988-d896-4dd3-b901-67b9892b6bc4',1,NULL,'chosen','chosen','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2027-01-05 17:10:19.455473');
INSERT INTO "verdicts" VALUES(13,'c0350660-d77f-4897-892f-e4e8c0d96bc6','req-24f2bce0-fb1b-41d0-ba45-f5beffc54cad',1,NULL,'chosen','chosen','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:10:19.783413');
INSERT INTO "verdicts" VALUES(14,'3d458ba4-661a-4a05-a988-4338e9efdfc7','req-7710e36a-3f83-45a5-b8a9-4e977b369fbb',1,NULL,'chosen','chosen','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:10:19.885545');
INSERT INTO "verdicts" VALUES(15,'dc9d720b-04af-4aad-a363-b5c38ce19de9','req-07ef870c-c607-4b10-a11e-c85eb534e714',2,NULL,'chosen','chosen; the next best host has more free devices','{"after":null,"before":null,"hint":null,"request":null,"weigher":"device_avoidance"}',1,'["h3"]','2027-01-05 17:10:19.986306');
INSERT INTO "verdicts" VALUES(16,'dc9d720b-04af-4aad-a363-b5c38ce19de9','req-07ef870c-c607-4b10-a11e-c85eb534e714',2,NULL,NULL,NULL,'{}',2,'["h1","h2"]','2027-01-05 17:10:19.986306');
INSERT INTO "verdicts" VALUES(17,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','req-3a5111e8-4b1e-486e-9fda-fc3df559bff6',2,NULL,'chosen','chosen: GPU gets 0000:01:00.0; the next best host would need a move to another host','{"after":null,"before":null,"hint":null,"request":null,"weigher":"own_host"}',1,'["h1"]','2027-01-05 17:11:10.526558');
INSERT INTO "verdicts" VALUES(18,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','req-3a5111e8-4b1e-486e-9fda-fc3df559bff6',2,NULL,NULL,NULL,'{}',1,'["h2"]','2027-01-05 17:11:10.526558');
INSERT INTO "verdicts" VALUES(19,'ea0baa27-9059-47bb-a840-1cd60f23a8aa','req-3a5111e8-4b1e-486e-9fda-fc3df559bff6',2,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',1,'["h3"]','2027-01-05 17:11:10.526558');
INSERT INTO "verdicts" VALUES(20,'b8bd2f18-f414-44c7-8e1d-87549f66246b','req-96653de9-6468-4525-8bbf-b811d5736993',1,NULL,'chosen','chosen: GPU gets 0000:02:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2027-01-05 17:11:10.572632');
INSERT INTO "verdicts" VALUES(21,'8f34d49e-e7bc-4962-ac79-2b5e9bdf7f42','req-9d34d0a7-ee32-4883-909c-f9eaa1e9083c',1,NULL,'chosen','chosen: GPU gets 0000:03:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2027-01-05 17:11:10.685696');
INSERT INTO "verdicts" VALUES(22,'cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','req-b1df6c32-5e7b-4342-bbe0-ccb23d903092',2,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',2,'["h1","h3"]','2027-01-05 17:11:10.824283');
INSERT INTO "verdicts" VALUES(23,'cd5d244f-7cdd-48ce-90a4-f80d10a6b3bd','req-b1df6c32-5e7b-4342-bbe0-ccb23d903092',2,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:11:10.824283');
INSERT INTO "verdicts" VALUES(24,'6dac1129-a70a-456e-8224-17e8d1be6310','req-f50df4b9-2610-4b80-88be-cc0f15f56b75',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:11:10.930542');
INSERT INTO "verdicts" VALUES(25,'8aa73a31-95b4-4e15-9c3d-22e13c734379','req-60878f6b-78b7-4f3c-a5ec-108c95d229a1',1,NULL,'chosen','chosen: GPU gets 0000:02:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:11:11.023302');
INSERT INTO "verdicts" VALUES(26,'45703127-5191-43ee-a18e-832979de2c0d','req-77266e64-81a4-403f-96a7-842684505e62',2,NULL,'chosen','chosen; the next best host would need a move to another host','{"after":null,"before":null,"hint":null,"request":null,"weigher":"own_host"}',1,'["h1"]','2027-01-05 17:11:11.148393');
INSERT INTO "verdicts" VALUES(27,'45703127-5191-43ee-a18e-832979de2c0d','req-77266e64-81a4-403f-96a7-842684505e62',2,NULL,NULL,NULL,'{}',2,'["h2","h3"]','2027-01-05 17:11:11.148393');
INSERT INTO "verdicts" VALUES(28,'9a9bfb03-e4c5-4748-b351-9c647d119d33','req-af8842eb-d747-430c-9d46-0b17964fa8e7',2,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',2,'["h1","h3"]','2027-01-05 17:11:11.226364');
INSERT INTO "verdicts" VALUES(29,'9a9bfb03-e4c5-4748-b351-9c647d119d33','req-af8842eb-d747-430c-9d46-0b17964fa8e7',2,'Promises','promised.request','its free resources are promised to a request that is starting','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:11:11.226364');
INSERT INTO "verdicts" VALUES(30,'2ef36aea-27c6-4f6e-a4e4-801d396ab57a','req-2c69a18e-0972-4d91-a95e-abf7a03af7b3',2,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',2,'["h1","h3"]','2027-01-05 17:11:11.280072');
INSERT INTO "verdicts" VALUES(31,'2ef36aea-27c6-4f6e-a4e4-801d396ab57a','req-2c69a18e-0972-4d91-a95e-abf7a03af7b3',2,'Promises','promised.request','its free resources are promised to a request that is starting','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:11:11.280072');
INSERT INTO "verdicts" VALUES(32,'a29c3887-4b2e-42b9-8f69-365a9b249285','req-f1c2cf8c-a5de-4865-a47f-15b2d20a3b22',1,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',2,'["h1","h3"]','2027-01-05 17:11:11.317474');
INSERT INTO "verdicts" VALUES(33,'a29c3887-4b2e-42b9-8f69-365a9b249285','req-f1c2cf8c-a5de-4865-a47f-15b2d20a3b22',1,'Promises','promised.queue','its free resources are promised to requests in the queue','{"after":null,"before":null,"hint":"a request that does not wait comes after all that do","request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:11:11.317474');
INSERT INTO "verdicts" VALUES(34,'cac7ef49-4d85-4754-bc7b-b122415c1c12','req-625361a0-a817-4f1c-b9ea-09506baa052f',2,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',2,'["h1","h3"]','2027-01-05 17:11:11.423768');
INSERT INTO "verdicts" VALUES(35,'cac7ef49-4d85-4754-bc7b-b122415c1c12','req-625361a0-a817-4f1c-b9ea-09506baa052f',2,'Promises','promised.queue','its free resources are promised to requests in the queue','{"after":null,"before":null,"hint":"a request that does not wait comes after all that do","request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:11:11.423768');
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
	updated_at DATETIME, has_new_efi_loader BOOLEAN DEFAULT 0 NOT NULL, 
	CONSTRAINT pk_volumes PRIMARY KEY (id)
);
CREATE TABLE wanted_servers (
	instance_uuid VARCHAR(36) NOT NULL, 
	event VARCHAR(64) NOT NULL, 
	operation_id INTEGER, 
	CONSTRAINT pk_wanted_servers PRIMARY KEY (instance_uuid)
);
CREATE TABLE wireguard_peers (
	host VARCHAR(255) NOT NULL, 
	public_key VARCHAR(64) NOT NULL, 
	address VARCHAR(64), 
	port INTEGER NOT NULL, level INTEGER, 
	CONSTRAINT pk_wireguard_peers PRIMARY KEY (host)
);
CREATE INDEX ix_builds_instance_uuid ON builds (instance_uuid);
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
CREATE INDEX ix_instances_node ON instances (compute_node_id, deleted);
CREATE INDEX ix_instances_project ON instances (project_id, deleted);
CREATE INDEX ix_compute_nodes_generation ON compute_nodes (id, generation, deleted);
CREATE INDEX ix_builds_state ON builds (state, host);
CREATE INDEX ix_server_arqs_hostname ON server_arqs (hostname);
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
CREATE INDEX ix_volumes_snapshot_of ON volumes (snapshot_of);
CREATE INDEX ix_volumes_source_id ON volumes (source_id);
CREATE INDEX ix_volumes_project_id ON volumes (project_id);
CREATE INDEX ix_volumes_host ON volumes (host);
CREATE INDEX ix_volume_attachments_instance_uuid ON volume_attachments (instance_uuid);
CREATE INDEX ix_volume_attachments_volume_id ON volume_attachments (volume_id);
CREATE INDEX ix_block_devices_instance_uuid ON block_devices (instance_uuid);
CREATE INDEX ix_host_credentials_credential ON host_credentials (credential);
CREATE INDEX ix_volumes_created ON volumes (created_at, id);
CREATE INDEX ix_images_created ON images (created_at, id);
CREATE INDEX ix_ports_created ON ports (created_at, id);
CREATE INDEX ix_volumes_project_created ON volumes (project_id, created_at, id);
CREATE INDEX ix_ports_project_created ON ports (project_id, created_at, id);
CREATE INDEX ix_volume_copies_host ON volume_copies (host);
CREATE INDEX ix_volume_copies_volume_id ON volume_copies (volume_id);
CREATE INDEX ix_server_load_release_at ON server_load (release_at);
CREATE INDEX ix_load_history_start_at ON load_history (start_at);
CREATE INDEX ix_holding_load_day ON holding_load (day);
CREATE UNIQUE INDEX ix_ports_routed_address ON ports (routed_address);
CREATE INDEX ix_security_groups_project_id ON security_groups (project_id);
CREATE INDEX ix_security_group_rules_project_id ON security_group_rules (project_id);
CREATE INDEX ix_security_group_rules_group_id ON security_group_rules (group_id);
CREATE INDEX ix_security_group_rules_remote_group_id ON security_group_rules (remote_group_id);
CREATE INDEX ix_port_security_groups_group_id ON port_security_groups (group_id);
CREATE INDEX ix_floating_ips_project_id ON floating_ips (project_id);
CREATE UNIQUE INDEX ix_floating_ips_port_id ON floating_ips (port_id);
CREATE UNIQUE INDEX ix_floating_ips_address ON floating_ips (address);
CREATE INDEX ix_application_credentials_user_id ON application_credentials (user_id);
CREATE INDEX ix_freed_addresses_freed_at ON freed_addresses (freed_at);
CREATE INDEX ix_deliveries_state_channel ON deliveries (state, channel);
CREATE INDEX ix_notices_dispatched ON notices (dispatched);
CREATE INDEX ix_notices_project_id_user_id ON notices (project_id, user_id);
CREATE INDEX ix_instance_actions_newest ON instance_actions (instance_uuid, id);
CREATE INDEX ix_instance_actions_request ON instance_actions (instance_uuid, request_id);
CREATE INDEX ix_instance_actions_unfinished ON instance_actions (instance_uuid, finish_time);
CREATE INDEX ix_device_holdings_server ON device_holdings (instance_uuid, ended_at);
CREATE INDEX ix_unused_reservations_ended_at ON unused_reservations (ended_at);
DELETE FROM "sqlite_sequence";
COMMIT;
