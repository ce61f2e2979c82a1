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
INSERT INTO "application_credentials" VALUES('a50ea37e7ddc4cd789aa45bca4e7d068','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','ci',NULL,'$2b$10$zsP0BnU10jaMrbGPGzIq2eMXb/zyRR86EJVpKqo3dKKyjls/MZ1na','member,reader',NULL);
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
INSERT INTO "backups" VALUES('367d6175-23e2-4688-8c3a-42c17d6d44a8','server','2027-01-05 17:12:14.611408','2027-01-05 17:12:14.611408',NULL,NULL,NULL);
INSERT INTO "backups" VALUES('6f1d0185-6762-4f44-8aca-2c02770b41a8','server','2027-01-05 17:12:14.891236','2027-01-05 17:12:14.891236',NULL,NULL,NULL);
INSERT INTO "backups" VALUES('406c8fa1-5235-4509-aa5d-e6e8ef976844','server','2027-01-05 17:12:15.168450','2027-01-05 17:12:15.168450',NULL,NULL,NULL);
INSERT INTO "backups" VALUES('3bd8529f-b8e2-49a3-b342-2232d54d88f6','server','2027-01-05 17:12:15.446323','2027-01-05 17:12:15.446323',NULL,NULL,NULL);
INSERT INTO "backups" VALUES('14592b58-5a80-4dc1-b3b1-a29693251b69','server','2027-01-05 17:12:15.733717','2027-01-05 17:12:15.733717',NULL,NULL,NULL);
INSERT INTO "backups" VALUES('1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','server','2027-01-05 17:12:16.010236','2027-01-05 17:12:16.010236',NULL,NULL,NULL);
INSERT INTO "backups" VALUES('f9d5ab89-2472-4203-932e-d63226d8c677','server','2027-01-05 17:12:16.301842','2027-01-05 17:12:16.301842',NULL,NULL,NULL);
INSERT INTO "backups" VALUES('ca44f381-6604-4beb-84c6-80afd1e5fe8b','volume','2027-01-05 17:12:16.301842','2027-01-05 17:12:16.301842',NULL,NULL,NULL);
INSERT INTO "backups" VALUES('7b98b50d-2788-4d3f-9515-5381f27ba60c','server','2027-01-05 17:12:16.650740','2027-01-05 17:12:16.650740',NULL,NULL,NULL);
INSERT INTO "backups" VALUES('3fa7e297-0713-4717-ad0a-d6c96571ed2c','server','2027-01-05 17:12:17.006459','2027-01-05 17:12:17.006459',NULL,NULL,NULL);
INSERT INTO "backups" VALUES('14fbeed8-6e31-41da-bfee-07cd02334dcf','server','2027-01-05 17:12:17.402313','2027-01-05 17:12:17.402313',NULL,NULL,NULL);
INSERT INTO "backups" VALUES('16d9138a-9200-438e-bc5d-95e34fd21eba','server','2027-01-05 17:12:17.728428','2027-01-05 17:12:17.728428',NULL,NULL,NULL);
INSERT INTO "backups" VALUES('4663cd47-fb53-4a58-8117-3bc4295158c2','volume','2027-01-05 17:12:17.728428','2027-01-05 17:12:17.728428',NULL,NULL,NULL);
INSERT INTO "backups" VALUES('e07a3052-d334-44f8-9caa-4865170dd9cf','control-plane','2027-01-05 17:12:13.357244','2027-01-05 17:12:18.080494',NULL,NULL,'{"check_error":null,"checked_at":"2027-01-05T17:12:15.589177Z","damage":null,"retention_error":null}');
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
INSERT INTO "block_devices" VALUES(1,'0b1efaa1-be50-4461-b171-29bfda905fd8','16d9138a-9200-438e-bc5d-95e34fd21eba','4663cd47-fb53-4a58-8117-3bc4295158c2','/dev/sda',0,'attached',0,NULL,NULL,2,'[{"connection":{"auth_username":null,"discard":true,"kind":"local","limits":[],"logical_block_size":null,"monitors":[],"name":null,"physical_block_size":null,"read_only":false,"secret_uuid":null,"volume_id":"4663cd47-fb53-4a58-8117-3bc4295158c2"},"id":"0b2eca57-9479-41b4-9573-4f84cd54499a","node":2}]',0);
INSERT INTO "block_devices" VALUES(2,'ca44f381-6604-4beb-84c6-80afd1e5fe8b','f9d5ab89-2472-4203-932e-d63226d8c677','ca44f381-6604-4beb-84c6-80afd1e5fe8b','/dev/vda',NULL,'attached',0,NULL,'{"bootable":false,"description":null,"has_new_efi_loader":true,"host":null,"image_id":"69643fbf-9c92-4f3f-bcba-3a200855b0e2","image_metadata":{"checksum":"6b724e9dd666d2a71daa120b8f7042bc","container_format":"bare","disk_format":"raw","image_id":"69643fbf-9c92-4f3f-bcba-3a200855b0e2","image_name":"cloud","min_disk":"0","min_ram":"0","size":"524288"},"key":"ca44f381-6604-4beb-84c6-80afd1e5fe8b","metadata":{},"name":null,"size_gb":1,"snapshot_id":null,"source_volume_id":null,"upload":null,"volume_type":null}',2,'[{"connection":{"auth_username":null,"discard":true,"kind":"local","limits":[],"logical_block_size":null,"monitors":[],"name":null,"physical_block_size":null,"read_only":false,"secret_uuid":null,"volume_id":"ca44f381-6604-4beb-84c6-80afd1e5fe8b"},"id":"dfd8ae0e-a47a-4feb-8c26-d5bb8b55a8d9","node":2}]',0);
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
INSERT INTO "builds" VALUES(1,'16d9138a-9200-438e-bc5d-95e34fd21eba','build','h1','start','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:53.029889',0,'[]','[]',NULL,'2027-01-05 17:11:50.201683','2027-01-05 17:11:50.529889','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-377943ea-2e75-4c14-8084-a4140652ddbb","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":4,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"46c95bb8-0553-4aff-b003-3994dc99ae6d","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(2,'16d9138a-9200-438e-bc5d-95e34fd21eba','attach-volume',NULL,'settle-volumes','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:53.323876',0,'[]','[]',NULL,'2027-01-05 17:11:50.748287','2027-01-05 17:11:50.823876','{"action":"attach_volume","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-afba077f-38cb-465b-9caa-4f1221b510e6","roles":["admin","member","reader"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"5d70da34-7fc6-44f5-9717-279d5a50acaa","volume":"0b1efaa1-be50-4461-b171-29bfda905fd8","volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(3,'16d9138a-9200-438e-bc5d-95e34fd21eba','grow-disk','h1','grow-root-disk','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:53.409404',0,'[]','[]',NULL,'2027-01-05 17:11:50.874118','2027-01-05 17:11:50.909404','{"action":"growDisk","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-8363a34e-dbb6-4257-a700-e3626663d918","roles":["admin","member","reader"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":3,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"99aef840-9f1b-4055-93ec-5973e27781ff","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(4,'16d9138a-9200-438e-bc5d-95e34fd21eba','change-cd','h1','change-cds','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:53.463139',0,'[]','[]',NULL,'2027-01-05 17:11:50.951531','2027-01-05 17:11:50.963139','{"action":"changeCd","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{"images":["7e4ec022-594d-40af-aefc-f5708a43b47f"],"installer":false},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-41392555-33ea-4d2a-81ff-754d1bc9cfab","roles":["admin","member","reader"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"a35c0914-6bca-4c8d-b858-b7c139effe0a","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(5,'14fbeed8-6e31-41da-bfee-07cd02334dcf','build','h1','start','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:53.537643',0,'[]','[]',NULL,'2027-01-05 17:11:50.989391','2027-01-05 17:11:51.037643','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-16f4f4c6-b378-4d3d-84ec-95cbfdcd9ef1","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":2,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":8,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"4d6d5795-14e7-49bc-a05b-31310f15374d","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(6,'14fbeed8-6e31-41da-bfee-07cd02334dcf','stop-and-release',NULL,'update-allocation','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:53.657852',0,'[]','[]',NULL,'2027-01-05 17:11:51.090353','2027-01-05 17:11:51.157852','{"action":"stop","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-8ef12bce-caf1-4f8a-bf25-527e0df94e26","roles":["admin","member","reader"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":2,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"1dda1999-2077-415e-b7b1-ca22b060617a","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(7,'3fa7e297-0713-4717-ad0a-d6c96571ed2c','build','h1','start','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:53.758096',0,'[]','[]',NULL,'2027-01-05 17:11:51.213487','2027-01-05 17:11:51.258096','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-e1c46763-ed71-4a04-b45c-2ed55d642a80","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":3,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":11,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"1cbc27d4-e687-463f-9880-923c7dc2ce25","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(8,'3fa7e297-0713-4717-ad0a-d6c96571ed2c','shelve',NULL,'finish','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:53.933576',0,'[]','[]',NULL,'2027-01-05 17:11:51.305602','2027-01-05 17:11:51.433576','{"action":"shelve","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-de66f4e8-aff1-4966-bac1-975cc451d78f","roles":["admin","member","reader"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":"ca6bd19d-9997-43d8-bcb9-4262c2293f02","imported":null,"keep_image":false,"layout":"<domain><os><type arch=\"x86_64\" machine=\"q35\">hvm</type></os><devices><disk type=\"file\" device=\"disk\"><target dev=\"vda\" bus=\"virtio\"/><address type=\"pci\" domain=\"0x0000\" bus=\"0x01\" slot=\"0x00\" function=\"0x0\"/></disk><hostdev mode=\"subsystem\" type=\"pci\" managed=\"yes\"><source><address domain=\"0x0000\" bus=\"0x02\" slot=\"0x00\" function=\"0x0\"/></source><address type=\"pci\" domain=\"0x0000\" bus=\"0x02\" slot=\"0x00\" function=\"0x0\"/></hostdev><controller type=\"pci\" index=\"0\" model=\"pcie-root\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/><controller type=\"pci\" model=\"pcie-root-port\"/></devices></domain>","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":3,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":"h1","rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":"39cafeeb-4c2e-42cb-bbdc-f28dc89f4781","source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":true,"uuid":"ca6bd19d-9997-43d8-bcb9-4262c2293f02","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":true,"without_gpus":false}');
INSERT INTO "builds" VALUES(9,'7b98b50d-2788-4d3f-9515-5381f27ba60c','build','h1','start','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:54.091421',0,'[]','[]',NULL,'2027-01-05 17:11:51.553617','2027-01-05 17:11:51.591421','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-be55212b-3162-4260-9845-c495aabffb45","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":4,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":15,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"50edc07d-7d17-455b-b5c5-fa060dae767d","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(10,'f9d5ab89-2472-4203-932e-d63226d8c677','build','h1','start','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:54.325923',0,'[]','[]',NULL,'2027-01-05 17:11:51.650553','2027-01-05 17:11:51.825923','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-222f7d17-36dc-41d8-ac8b-e8d6a79ba899","roles":["admin","member","reader"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":5,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":16,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"221abf55-4efe-407e-8b70-1f4c7d8a4641","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(11,'ca44f381-6604-4beb-84c6-80afd1e5fe8b','volume-create','h1','create-volume-file','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:54.198536',0,'[]','[]',NULL,'2027-01-05 17:11:51.686102','2027-01-05 17:11:51.698536','{"action":"volume-create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-222f7d17-36dc-41d8-ac8b-e8d6a79ba899","roles":["admin","member","reader"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":null,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":false,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"53b4f454-1bcf-4746-ac58-bd2def5d927f","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(12,'16d9138a-9200-438e-bc5d-95e34fd21eba','export','h1','send-export','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:54.498857',0,'[]','[]',NULL,'2027-01-05 17:11:51.984936','2027-01-05 17:11:51.998857','{"action":"export","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-24c5d7f3-8089-46ef-b498-e770d3da4543","roles":["admin","member","reader"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{"attached":{"4663cd47-fb53-4a58-8117-3bc4295158c2":{"name":"weights","size_gb":1}},"left_out":["the guest''s memory, and data that it has not yet written to disk","passed-through devices, and any data on them","ports, with their MAC and IP addresses","the ISO images in the CD drives"],"size":9216,"volumes":true},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":"faba085e-30e1-433a-b70b-72c1baa2b962","source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"529d70c9-0cc6-4b0a-af6a-03da8ae10329","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(13,'1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','build','h1','start','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:54.700689',0,'[]','[]',NULL,'2027-01-05 17:11:52.133849','2027-01-05 17:11:52.200689','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-3d630da2-1df8-4e66-85f5-c7ed35f784d3","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":6,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":18,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"b316abf5-5bd7-4826-956c-76c038d8004e","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(14,'14592b58-5a80-4dc1-b3b1-a29693251b69','build','h1','start','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:54.876137',0,'[]','[]',NULL,'2027-01-05 17:11:52.325839','2027-01-05 17:11:52.376137','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-4efb57ee-fc08-4e51-a325-df5f3661f07b","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":7,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":20,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"2d1364e4-b880-4b60-b69f-726aab431161","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(15,'3bd8529f-b8e2-49a3-b342-2232d54d88f6','build','h1','start','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:54.994207',0,'[]','[]',NULL,'2027-01-05 17:11:52.439802','2027-01-05 17:11:52.494207','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-36821bd3-e2d2-4bf5-8d3d-b32dd8dee983","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":8,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":22,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"6ac5284b-03d9-4732-817a-b13167fadae6","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(16,'406c8fa1-5235-4509-aa5d-e6e8ef976844','build','h1','start','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:55.112610',0,'[]','[]',NULL,'2027-01-05 17:11:52.566480','2027-01-05 17:11:52.612610','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-1f96df65-46e0-404a-a202-87f29b9bc1d2","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":9,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":24,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"3ecbb278-9779-4862-91b2-e71d44ac01de","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(17,'6f1d0185-6762-4f44-8aca-2c02770b41a8','build','h2','start','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:55.251945',0,'[]','[]',NULL,'2027-01-05 17:11:52.698379','2027-01-05 17:11:52.751945','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-92fb7152-ded9-4bea-bf92-9a726fe1e754","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":10,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":1,"generation":4,"host":"h2","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h2","upload":null,"upload_started":false,"uuid":"99c43c75-ebde-4cfd-b676-53a024a72223","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(18,'6f1d0185-6762-4f44-8aca-2c02770b41a8','stop-and-release',NULL,'update-allocation','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:55.332180',0,'[]','[]',NULL,'2027-01-05 17:11:52.789108','2027-01-05 17:11:52.832180','{"action":"stop","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-e9951747-a4fe-4011-b37c-15ef469f8ad5","roles":["admin","member","reader"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":10,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h2","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"79c93ffe-3c50-4376-b17a-bae9ebba113c","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(19,'6f1d0185-6762-4f44-8aca-2c02770b41a8','claim-and-start',NULL,'end-attempt','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:11:55.570940',0,'[]','[]',NULL,'2027-01-05 17:11:52.904572','2027-01-05 17:11:53.070940','{"action":"start","allocation_before":null,"allocations":{"d32a9f9e-9f71-4d45-89d2-3f2e926474f5":{"e5824603-a87b-4aef-8a58-f88af975f6b6":{"DISK_GB":1,"MEMORY_MB":512,"VCPU":1}},"f691c5ae-6f41-420f-aef1-9a6149d70e35":{"e5824603-a87b-4aef-8a58-f88af975f6b6":{"DISK_GB":1}}},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-38d050f7-a82b-4234-92fd-35803b58610d","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":10,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":{"drain":null,"drain_error":null,"failures":[],"goal":"claim-and-start","min_memory_mb":0,"stay":false},"selection":{"compute_node_id":1,"generation":7,"host":"h2","providers":{}},"shared":{},"source":"f691c5ae-6f41-420f-aef1-9a6149d70e35","source_host":"h2","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"44d76e4c-57d1-4dbc-983f-5f4916d2346f","id":10,"is_public":true,"memory_mb":512,"name":"5865235554734ac08bd8ee8786a257ec","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h2","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"6f1d0185-6762-4f44-8aca-2c02770b41a8","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"8781835a-2347-45d5-887d-346f7df5f44f","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"d32a9f9e-9f71-4d45-89d2-3f2e926474f5","target_host":"h2","upload":null,"upload_started":false,"uuid":"d81322a8-2920-4350-b8c9-6d18f1e99ab2","volume":null,"volume_gb":0,"wait_seconds":604800,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(20,'6f1d0185-6762-4f44-8aca-2c02770b41a8','stop-and-release',NULL,'update-allocation','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:12:01.644127',0,'[]','[]',NULL,'2027-01-05 17:11:59.057691','2027-01-05 17:11:59.144127','{"action":"release","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-a735fe19-fd13-4693-bdd6-b32a6bfef7f5","roles":["admin"],"user":"job-end"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":60,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":10,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h2","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"e457535d-8207-475f-87ae-aeedb68dc1e7","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(21,'367d6175-23e2-4688-8c3a-42c17d6d44a8','build','h2','start','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:12:01.775362',0,'[]','[]',NULL,'2027-01-05 17:11:59.208203','2027-01-05 17:11:59.275362','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-68248dfc-c71a-43f0-83af-66ffd4e46a08","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":11,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":1,"generation":10,"host":"h2","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h2","upload":null,"upload_started":false,"uuid":"fcc020ee-872f-4aa2-84d8-7f399303a396","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(22,'367d6175-23e2-4688-8c3a-42c17d6d44a8','stop-and-release',NULL,'update-allocation','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:12:01.863734',0,'[]','[]',NULL,'2027-01-05 17:11:59.309356','2027-01-05 17:11:59.363734','{"action":"stop","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-aabdc112-c183-40bf-9945-879ee8265380","roles":["admin","member","reader"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":11,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h2","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"9e0c9324-357d-4fa2-b7bd-fb7052939f33","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(23,'367d6175-23e2-4688-8c3a-42c17d6d44a8','claim-and-start',NULL,'end-attempt','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:12:02.045397',0,'[]','[]',NULL,'2027-01-05 17:11:59.418667','2027-01-05 17:11:59.545397','{"action":"start","allocation_before":null,"allocations":{"49e0285c-4f7e-4cd2-9ba6-5de8e3b6ac2b":{"e5824603-a87b-4aef-8a58-f88af975f6b6":{"DISK_GB":1,"MEMORY_MB":512,"VCPU":1}},"6abef9df-ed42-4a02-89dc-020c7b8015c0":{"e5824603-a87b-4aef-8a58-f88af975f6b6":{"DISK_GB":1}}},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-66802cea-68d9-4777-8fb6-43ce71102266","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":11,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":{"drain":null,"drain_error":null,"failures":[],"goal":"claim-and-start","min_memory_mb":0,"stay":false},"selection":{"compute_node_id":1,"generation":13,"host":"h2","providers":{}},"shared":{},"source":"6abef9df-ed42-4a02-89dc-020c7b8015c0","source_host":"h2","spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:report_load":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"dbeaa5a2-5527-4c90-bc50-ea87cfc8539d","id":11,"is_public":true,"memory_mb":512,"name":"ac02d2e6dc2a42f6a01535fa23b7e72f","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h2","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"367d6175-23e2-4688-8c3a-42c17d6d44a8","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"dbfefeb0-2dbb-43f0-8eb0-39c9f9a6594d","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}},"start_guest":true,"suspects":[],"swapped":false,"target":"49e0285c-4f7e-4cd2-9ba6-5de8e3b6ac2b","target_host":"h2","upload":null,"upload_started":false,"uuid":"d005a8ea-0b2a-4954-a15f-61d89966a73a","volume":null,"volume_gb":0,"wait_seconds":604800,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(24,'367d6175-23e2-4688-8c3a-42c17d6d44a8','stop-and-release',NULL,'update-allocation','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:12:08.142900',0,'[]','[]',NULL,'2027-01-05 17:12:05.530909','2027-01-05 17:12:05.642900','{"action":"release","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-50c53600-57b7-4eea-b501-842f5b9865df","roles":["admin"],"user":"job-end"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":60,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":11,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h2","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"46b6cc66-9804-4741-97b5-0920879f92d9","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(25,'39042359-21dc-4395-b6e5-656aec4ed40b','build','h1','start','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:12:08.462203',0,'[]','[]',NULL,'2027-01-05 17:12:05.873962','2027-01-05 17:12:05.962203','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-58f9be30-a14b-455d-8367-485e7e50e129","roles":["admin","member","reader"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":12,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":2,"generation":26,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload":null,"upload_started":false,"uuid":"73cd7b12-8260-447d-9398-a674dee94273","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(26,'39042359-21dc-4395-b6e5-656aec4ed40b','snapshot',NULL,'finish','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:12:08.605286',0,'[]','[]',NULL,'2027-01-05 17:12:06.057970','2027-01-05 17:12:06.105286','{"action":"createImage","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-9b0d0522-c147-42cf-a904-9ce283fc12f4","roles":["admin","member","reader"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":"1220a522-534b-4594-a331-5ea3241bd01b","imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":12,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":"c7fb7246-4990-450b-bcfd-c402b8895995","source_host":"h1","spec":{},"start_guest":false,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":true,"uuid":"232119d9-883d-4faf-bd25-120645d467a0","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(27,'39042359-21dc-4395-b6e5-656aec4ed40b','delete','h1','stop','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:12:08.765460',0,'[]','[]',NULL,'2027-01-05 17:12:06.224222','2027-01-05 17:12:06.265460','{"action":"delete","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-be441336-5a88-4f12-b007-cb59ed569c25","roles":["admin","member","reader"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":12,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":false,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"fc4c74c4-8276-40ff-85f0-b4fbb3667aa9","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(28,'da76249a-3c66-4908-9503-f8844c7ce6eb','build','h2','start','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:12:09.426480',0,'[]','[]',NULL,'2027-01-05 17:12:06.854658','2027-01-05 17:12:06.926480','{"action":"create","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":1,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-e5e640ff-214e-4988-8cb3-437536983bdd","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":12,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{"compute_node_id":1,"generation":16,"host":"h2","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h2","upload":null,"upload_started":false,"uuid":"b6acdcca-5d9b-43bc-be78-c73d2cdbc65b","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":false,"was_shut_down":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(29,'da76249a-3c66-4908-9503-f8844c7ce6eb','delete','h2','stop','done','vm:5848:18f7eec59160d0ef','2027-01-05 17:12:10.334362',0,'[]','[]',NULL,'2027-01-05 17:12:10.314764','2027-01-05 17:12:10.334362','{"action":"delete","allocation_before":null,"allocations":{},"at_next_start":false,"attempts":0,"binds_arqs":false,"cancelled":false,"cds":{},"changes":{},"context":{"project":"a809c15903c556988c1edcefe3ee0664","request_id":"req-d5cd7f6f-2852-4171-9cdb-ce21ff7dcac0","roles":["member","reader"],"user":"ce2deea2d91d524f9a43eb36254f23b9"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"error_host":null,"export":{},"failed_hosts":[],"failed_starts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"layout":"","lost_card":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":12,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a809c15903c556988c1edcefe3ee0664","released_host":null,"rescue":{},"resumed":false,"root_gb":0,"search":null,"selection":{},"shared":{},"source":null,"source_host":"h2","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload":null,"upload_started":false,"uuid":"0c6e786c-d104-4fd5-bfe4-be9b94b08ab8","volume":null,"volume_gb":0,"wait_seconds":null,"waited":false,"was_on":true,"was_shut_down":false,"without_gpus":false}');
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
INSERT INTO "card_errors" VALUES(1,'h2','0000:01:00.0','10de:1eb8',NULL,79,'367d6175-23e2-4688-8c3a-42c17d6d44a8','copied','ce2deea2d91d524f9a43eb36254f23b9','2027-01-05 17:12:02.552897');
CREATE TABLE channel_keys (
	id INTEGER NOT NULL, 
	secret VARCHAR(64) NOT NULL, 
	CONSTRAINT pk_channel_keys PRIMARY KEY (id)
);
INSERT INTO "channel_keys" VALUES(1,'8U2kMH_RQ0hLwXgfuykk3L8lKpxQL3ewRPzfl7COkmU=');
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
INSERT INTO "channels" VALUES('mail','SMTP','gAAAAABrPSRmT6MrChjS8zUp9XV7kAxWJj_Kt3sgL7f82ECJuJ0Q5OpuLFj_n23gkMUObB6QbL_CBFzCY7UWiPPT-XGWVKI9xVjt0hYZoSjx5lhaa492ax-zCKkASkZKVCIJAfNxbJ3H10hID3sAAzlGjyBvmDvWQpaqSQ1QBtlHAIt9fClOHxTVw-EF1TTV2mP1eT0uqAFPeEuVtQPRtnE-jV6Uvv7D3i2kug6XugtXI4aTcEIXkL8=','[]',0,'2027-01-05 17:12:08.800500',NULL,NULL,NULL,NULL,NULL);
INSERT INTO "channels" VALUES('chat','webhook','gAAAAABrPSRmQCg7RzjMHyZXUyh-xNa36H1h8niG4PqmSx6R8Vpnh3Oo_8ipaqmFIvgd5-T8MCmEInrm3T_96KSPMNY-7upt3NpIxboJn5e6iDAUNL1jmv6eU2tWtUgaW9STEjo_Kt4k','["a809c15903c556988c1edcefe3ee0664"]',0,'2027-01-05 17:12:08.769326',NULL,NULL,NULL,NULL,NULL);
CREATE TABLE choices (
	name VARCHAR(32) NOT NULL, 
	amount INTEGER, 
	CONSTRAINT pk_choices PRIMARY KEY (name)
);
INSERT INTO "choices" VALUES('names',NULL);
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
INSERT INTO "claims" VALUES(1,'faba085e-30e1-433a-b70b-72c1baa2b962','16d9138a-9200-438e-bc5d-95e34fd21eba','current','h1',2,1,512,3,NULL,NULL,NULL,0,'2027-01-05 17:11:50.251072',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(2,'949f416d-d1fd-485e-9e29-9d29f13c7e90','14fbeed8-6e31-41da-bfee-07cd02334dcf','current','h1',2,0,0,1,NULL,NULL,NULL,0,'2027-01-05 17:11:51.023861',190,524288,0,NULL);
INSERT INTO "claims" VALUES(3,'9b967851-91d3-4027-81be-bdb54d410c68','7b98b50d-2788-4d3f-9515-5381f27ba60c','current','h1',2,1,512,1,NULL,NULL,NULL,0,'2027-01-05 17:11:51.580590',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(4,'6e260cb2-cecd-4a1d-bcd5-b0f120adc541','f9d5ab89-2472-4203-932e-d63226d8c677','current','h1',2,1,512,0,NULL,NULL,NULL,0,'2027-01-05 17:11:51.681134',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(5,'3b070435-42cc-41a5-bfcc-d2427fa19a4d','1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','current','h1',2,1,512,1,NULL,NULL,NULL,0,'2027-01-05 17:11:52.179293',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(6,'52bb6d12-ea06-4daa-a047-1c226a1b9dea','14592b58-5a80-4dc1-b3b1-a29693251b69','current','h1',2,1,512,1,NULL,NULL,NULL,0,'2027-01-05 17:11:52.354590',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(7,'08298cfb-3454-47b6-a29d-c0162592029f','3bd8529f-b8e2-49a3-b342-2232d54d88f6','current','h1',2,1,512,1,NULL,NULL,NULL,0,'2027-01-05 17:11:52.472912',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(8,'e9adbdb3-6b4c-4626-b24a-ac5dad988499','406c8fa1-5235-4509-aa5d-e6e8ef976844','current','h1',2,1,512,1,NULL,NULL,NULL,0,'2027-01-05 17:11:52.596687',NULL,NULL,NULL,NULL);
INSERT INTO "claims" VALUES(9,'f691c5ae-6f41-420f-aef1-9a6149d70e35','6f1d0185-6762-4f44-8aca-2c02770b41a8','current','h2',1,0,0,1,NULL,NULL,NULL,0,'2027-01-05 17:11:52.737427',153,1048576,0,NULL);
INSERT INTO "claims" VALUES(10,'6abef9df-ed42-4a02-89dc-020c7b8015c0','367d6175-23e2-4688-8c3a-42c17d6d44a8','current','h2',1,0,0,1,NULL,NULL,NULL,0,'2027-01-05 17:11:59.249323',156,1048576,0,NULL);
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
INSERT INTO "compute_nodes" VALUES(1,'e5824603-a87b-4aef-8a58-f88af975f6b6','h2','h2','QEMU',8002002,19,64,262144,1000,4.0,1.0,1.0,512,0,NULL,'{"address_bits": 46, "arch": "x86_64", "bars": [["0000:01:00.0", false, 288, "10de", "0x03", null, false], ["0000:02:00.0", false, 288, "10de", "0x03", null, false], ["0000:03:00.0", false, 288, "10de", "0x03", null, false]], "features": ["vmx", "avx2", "avx512f"], "max_vcpus": 1024, "model": "Icelake-Server", "seabios": "1.16.2", "topology": {"cores": 64, "dies": 1, "sockets": 1, "threads": 1}, "traits": ["COMPUTE_ADDRESS_SPACE_EMULATED", "COMPUTE_ADDRESS_SPACE_PASSTHROUGH", "COMPUTE_NET_VIF_MODEL_IGB", "COMPUTE_SECURITY_TPM_1_2", "COMPUTE_SECURITY_TPM_2_0", "COMPUTE_SECURITY_UEFI_SECURE_BOOT", "COMPUTE_VIOMMU_MODEL_AUTO", "COMPUTE_VIOMMU_MODEL_INTEL", "COMPUTE_VIOMMU_MODEL_VIRTIO", "HW_ARCH_X86_64", "HW_CPU_X86_AVX2", "HW_CPU_X86_AVX512F", "HW_CPU_X86_INTEL_VMX", "HW_CPU_X86_VMX"], "uefi": true, "vendor": "Intel", "virt_type": "kvm"}',NULL,'127.0.0.1',0,'2027-01-05 17:11:49.683626',NULL,1,NULL,NULL,'63e35072-8934-43e9-8db0-7f583fffa1bc',NULL,NULL,NULL);
INSERT INTO "compute_nodes" VALUES(2,'45be123b-d696-4395-9678-d2633ed80087','h1','h1','QEMU',8002002,29,64,262144,1000,4.0,1.0,1.0,512,2,NULL,'{"address_bits": 46, "arch": "x86_64", "bars": [["0000:01:00.0", false, 288, "10de", "0x03", null, false], ["0000:02:00.0", false, 288, "10de", "0x03", null, false], ["0000:03:00.0", false, 288, "10de", "0x03", null, false]], "features": ["vmx", "avx2", "avx512f"], "max_vcpus": 1024, "model": "Icelake-Server", "seabios": "1.16.2", "topology": {"cores": 64, "dies": 1, "sockets": 1, "threads": 1}, "traits": ["COMPUTE_ADDRESS_SPACE_EMULATED", "COMPUTE_ADDRESS_SPACE_PASSTHROUGH", "COMPUTE_NET_VIF_MODEL_IGB", "COMPUTE_SECURITY_TPM_1_2", "COMPUTE_SECURITY_TPM_2_0", "COMPUTE_SECURITY_UEFI_SECURE_BOOT", "COMPUTE_VIOMMU_MODEL_AUTO", "COMPUTE_VIOMMU_MODEL_INTEL", "COMPUTE_VIOMMU_MODEL_VIRTIO", "HW_ARCH_X86_64", "HW_CPU_X86_AVX2", "HW_CPU_X86_AVX512F", "HW_CPU_X86_INTEL_VMX", "HW_CPU_X86_VMX"], "uefi": true, "vendor": "Intel", "virt_type": "kvm"}',NULL,'127.0.0.1',0,'2027-01-05 17:11:49.687184',NULL,1,NULL,NULL,'03059a80-9ac6-44e2-9096-c9e522333a6d',NULL,NULL,NULL);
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
INSERT INTO "deliveries" VALUES('chat','',14,1,'sent','2027-01-05 17:12:06.923640',NULL,NULL,'2027-01-05 17:12:08.769326',0);
INSERT INTO "deliveries" VALUES('mail','ce2deea2d91d524f9a43eb36254f23b9',14,1,'sent','2027-01-05 17:12:06.923640',NULL,NULL,'2027-01-05 17:12:08.800500',0);
CREATE TABLE destinations (
	id VARCHAR(36) NOT NULL, 
	target VARCHAR(64) NOT NULL, 
	project_id VARCHAR(255), 
	privileged_ports BOOLEAN NOT NULL, 
	description VARCHAR(255) NOT NULL, 
	CONSTRAINT pk_destinations PRIMARY KEY (id)
);
INSERT INTO "destinations" VALUES('internet','internet',NULL,0,'');
INSERT INTO "destinations" VALUES('lan','lan',NULL,0,'');
INSERT INTO "destinations" VALUES('3ea30acb-d688-4ae5-80fa-b2a58cf49bb3','10.50.0.8/32','a809c15903c556988c1edcefe3ee0664',0,'');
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
INSERT INTO "device_holdings" VALUES(1,'16d9138a-9200-438e-bc5d-95e34fd21eba','running','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:50.251644',NULL);
INSERT INTO "device_holdings" VALUES(2,'14fbeed8-6e31-41da-bfee-07cd02334dcf','released','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','h1','pci','0000:02:00.0','0000:02:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:51.024070','2027-01-05 17:11:51.124861');
INSERT INTO "device_holdings" VALUES(3,'3fa7e297-0713-4717-ad0a-d6c96571ed2c','shelved','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','h1','pci','0000:02:00.0','0000:02:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:51.245153','2027-01-05 17:11:51.392920');
INSERT INTO "device_holdings" VALUES(4,'1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','notebook','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','h1','pci','0000:02:00.0','0000:02:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:52.179458',NULL);
INSERT INTO "device_holdings" VALUES(5,'406c8fa1-5235-4509-aa5d-e6e8ef976844','limited','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','h1','pci','0000:03:00.0','0000:03:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:52.596882',NULL);
INSERT INTO "device_holdings" VALUES(6,'6f1d0185-6762-4f44-8aca-2c02770b41a8','job','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','h2','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:52.737583','2027-01-05 17:11:52.807235');
INSERT INTO "device_holdings" VALUES(7,'6f1d0185-6762-4f44-8aca-2c02770b41a8','job','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','h2','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:52.978397','2027-01-05 17:11:59.106914');
INSERT INTO "device_holdings" VALUES(8,'367d6175-23e2-4688-8c3a-42c17d6d44a8','copied','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','h2','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:59.249549','2027-01-05 17:11:59.330147');
INSERT INTO "device_holdings" VALUES(9,'367d6175-23e2-4688-8c3a-42c17d6d44a8','copied','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','h2','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:11:59.474962','2027-01-05 17:12:05.584805');
INSERT INTO "device_holdings" VALUES(10,'da76249a-3c66-4908-9503-f8844c7ce6eb','warned','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','h2','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2027-01-05 17:12:06.899687','2027-01-05 17:12:10.332862');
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
INSERT INTO "flavor_extra_specs" VALUES(2,2,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(3,2,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(4,3,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(5,4,'hw:tpm_version','2.0');
INSERT INTO "flavor_extra_specs" VALUES(6,6,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(7,6,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(8,9,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(9,9,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(10,9,'jetbridge:time_limit','8h');
INSERT INTO "flavor_extra_specs" VALUES(11,10,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(12,10,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(13,11,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(14,11,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(15,11,'jetbridge:report_load','true');
INSERT INTO "flavor_extra_specs" VALUES(16,12,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(17,12,'jetbridge:release_on_stop','true');
INSERT INTO "flavor_extra_specs" VALUES(18,12,'jetbridge:time_limit','4m');
INSERT INTO "flavor_extra_specs" VALUES(19,12,'jetbridge:time_limit_max','1d');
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
INSERT INTO "flavors" VALUES(1,'af067ae1-eeb4-4aa9-8065-a30bf5377558','d10ccfba2b694d5ba244b6a8cf53ced2',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:50.178938','2027-01-05 17:11:50.185017',0);
INSERT INTO "flavors" VALUES(2,'63f12056-fa87-44fb-b44c-2f510f156994','862df5bf077240ab8556495413c08682',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:50.978818','2027-01-05 17:11:50.983019',0);
INSERT INTO "flavors" VALUES(3,'dcbd48f9-5315-4303-a24f-6cb262900b14','f524fbe12ffa451fa2ee392aefc06190',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:51.203016','2027-01-05 17:11:51.207774',0);
INSERT INTO "flavors" VALUES(4,'d27672aa-d9ba-45ca-a6d9-326ba61a517d','f4bb261f30a64326881861bd5752738c',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:51.543303','2027-01-05 17:11:51.547823',0);
INSERT INTO "flavors" VALUES(5,'9f603a82-9586-44fa-8421-716b5e42b0b6','cc86a1ac1e9d472c84a16b0610c53bd7',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:51.643364',NULL,0);
INSERT INTO "flavors" VALUES(6,'4d628fb9-983c-4663-989a-16366806f18b','e913cea2bd154ff5ab928ee8b6cce453',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:52.122452','2027-01-05 17:11:52.126640',0);
INSERT INTO "flavors" VALUES(7,'4a1648de-6def-4b2d-8b58-64e9335dad31','8486ee94631d4452a37f994462503992',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:52.317746',NULL,0);
INSERT INTO "flavors" VALUES(8,'5e314e7a-7714-48d8-837e-d6c80d0b36a1','18fa9a9f0f524ab7aaf02aba6e297ebb',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:52.428227',NULL,0);
INSERT INTO "flavors" VALUES(9,'095e7b91-16f5-4f42-9315-f01c92b7e3a2','f8',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:52.554993','2027-01-05 17:11:52.672155',0);
INSERT INTO "flavors" VALUES(10,'44d76e4c-57d1-4dbc-983f-5f4916d2346f','5865235554734ac08bd8ee8786a257ec',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:52.687208','2027-01-05 17:11:52.692177',0);
INSERT INTO "flavors" VALUES(11,'dbeaa5a2-5527-4c90-bc50-ea87cfc8539d','ac02d2e6dc2a42f6a01535fa23b7e72f',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:11:59.197554','2027-01-05 17:11:59.201775',0);
INSERT INTO "flavors" VALUES(12,'ae41cd15-0cc8-41b0-8f63-e79fc0e7fced','f11',1,512,1,0,0,1.0,1,0,NULL,'2027-01-05 17:12:06.838453','2027-01-05 17:12:06.844838',0);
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
INSERT INTO "freed_addresses" VALUES('10.0.227.97','a0000000000000000000000000000001','2027-01-05 17:12:06.238595');
CREATE TABLE guest_warnings (
	claim_uuid VARCHAR(36) NOT NULL, 
	topic VARCHAR(64) NOT NULL, 
	position INTEGER NOT NULL, 
	code VARCHAR(64) NOT NULL, 
	message TEXT NOT NULL, 
	while_held BOOLEAN NOT NULL, 
	CONSTRAINT pk_guest_warnings PRIMARY KEY (claim_uuid, topic, position)
);
INSERT INTO "guest_warnings" VALUES('6abef9df-ed42-4a02-89dc-020c7b8015c0','xid',0,'gpu-card-error','The GPU at 0000:05:00.0 in the guest has had an error: Xid 79, it has fallen off the bus. The card is at fault, and your program is not. Check its latest results.',0);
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
INSERT INTO "host_addresses" VALUES('h1','172.24.0.1',32,1);
INSERT INTO "host_addresses" VALUES('h1','172.26.53.220',14,0);
INSERT INTO "host_addresses" VALUES('h2','172.24.0.1',32,1);
INSERT INTO "host_addresses" VALUES('h2','172.24.211.128',14,0);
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
INSERT INTO "host_networks" VALUES(2,'default','network');
INSERT INTO "host_networks" VALUES(2,'jetbridge-routed','network');
INSERT INTO "host_networks" VALUES(1,'default','network');
INSERT INTO "host_networks" VALUES(1,'jetbridge-routed','network');
CREATE TABLE host_space (
	compute_node_id INTEGER NOT NULL, 
	path TEXT NOT NULL, 
	total_bytes BIGINT NOT NULL, 
	free_bytes BIGINT NOT NULL, 
	reserve_bytes BIGINT NOT NULL, 
	CONSTRAINT pk_host_space PRIMARY KEY (compute_node_id)
);
INSERT INTO "host_space" VALUES(1,'@STATE@/sim/h2/guests',270553174016,81787830272,5368709120);
INSERT INTO "host_space" VALUES(2,'@STATE@/sim/h1/guests',270553174016,81787867136,5368709120);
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
INSERT INTO "images" VALUES('e13f9a68-7d9a-5c58-9812-a692cc94f492','tiny','a0000000000000000000000000000001','active','public','bare','raw',1048576,1048576,'74d86e14ecba0cd71ae43fdfe5197398','sha512','cc12382bd3f8b8c56fe98b9d14ad64330870fe24999b5ad047fe651c50b2b7f9284775683f4dde3ef15edb383610b2ff995b06a9bf5537292f6a18bd38d166ba',0,0,0,'{"description":"Boots, writes one line on the serial console, halts"}','[]','2027-01-05 17:11:49.377083','2027-01-05 17:11:49.436196',0);
INSERT INTO "images" VALUES('69643fbf-9c92-4f3f-bcba-3a200855b0e2','cloud','a0000000000000000000000000000001','active','public','bare','raw',524288,524288,'6b724e9dd666d2a71daa120b8f7042bc','sha512','2f91148e68b17f791ce25ece2e3d33c8a1bae846e0ba37eae05681e728562963823c2060ad8b37090fdbf118f231a3df636cacb82a5a5f878545a73845a9fe74',0,0,0,'{}','[]','2027-01-05 17:11:49.994881','2027-01-05 17:11:50.009999',0);
INSERT INTO "images" VALUES('7e4ec022-594d-40af-aefc-f5708a43b47f','f1378f27f4484ba5a41cea20de0c489f','a0000000000000000000000000000001','active','public','bare','iso',65536,65536,'5ed17ad40a7bacbd32c5ca7e4225ee39','sha512','1a1fe10d9ce9f61b1a940fe67e3e8f2d8dded8e10d9975264b390e0e8e4bc69e26d71ed76a47c3471c0b815c3d0ef841013dec12bf719ca172306b675566ed78',0,0,0,'{}','[]','2027-01-05 17:11:50.929071','2027-01-05 17:11:50.942087',0);
INSERT INTO "images" VALUES('ca6bd19d-9997-43d8-bcb9-4262c2293f02','shelved-shelved','a809c15903c556988c1edcefe3ee0664','active','private','bare','raw',512,512,'725d3b2929feeced65b86d275b64e8eb','sha512','406663a2a079deddcc8793b6aed19aee04007bfb8c1438ac366cb2a85df4438101de897965ed804a1c2a1aaf9234a9817d5d06adb4445864e9c588373e897eda',1,0,1,'{"base_image_ref":"69643fbf-9c92-4f3f-bcba-3a200855b0e2","hw_firmware_type":"uefi","image_type":"snapshot","instance_uuid":"3fa7e297-0713-4717-ad0a-d6c96571ed2c"}','[]','2027-01-05 17:11:51.320424','2027-01-05 17:11:51.360962',0);
INSERT INTO "images" VALUES('0bb57425-59c5-461f-8e15-71e90e0bf505','uefi','a0000000000000000000000000000001','active','public','bare','raw',524288,524288,'6b724e9dd666d2a71daa120b8f7042bc','sha512','2f91148e68b17f791ce25ece2e3d33c8a1bae846e0ba37eae05681e728562963823c2060ad8b37090fdbf118f231a3df636cacb82a5a5f878545a73845a9fe74',0,0,0,'{"hw_firmware_type":"uefi"}','[]','2027-01-05 17:11:51.524847','2027-01-05 17:11:51.539019',0);
INSERT INTO "images" VALUES('1220a522-534b-4594-a331-5ea3241bd01b','prepared','a0000000000000000000000000000001','active','public','bare','raw',512,512,'aba532244e6b26723452f440a1be1dad','sha512','21c5c0163e53bd1ceae3e92e0c659f18192736b734c274ae511c0c55825b189426f7d836f1530043f15b29f7af0ea78137afaba57994ca9203db9412d635a86b',10,0,0,'{"base_image_ref":"69643fbf-9c92-4f3f-bcba-3a200855b0e2","jetbridge:prepared_accepted_by":"a0000000000000000000000000000001","jetbridge:prepared_base":"69643fbf-9c92-4f3f-bcba-3a200855b0e2","jetbridge:prepared_card":"10de:1eb8","jetbridge:prepared_driver":"595.45.04","jetbridge:prepared_modules":"open"}','[]','2027-01-05 17:12:06.052584','2027-01-05 17:12:06.207885',0);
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
INSERT INTO "instance_actions" VALUES(1,'16d9138a-9200-438e-bc5d-95e34fd21eba','create','req-377943ea-2e75-4c14-8084-a4140652ddbb','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:11:50.200614','2027-01-05 17:11:50.529293',NULL,'2027-01-05 17:11:50.200614','2027-01-05 17:11:50.529293',NULL,0);
INSERT INTO "instance_actions" VALUES(2,'16d9138a-9200-438e-bc5d-95e34fd21eba','attach_volume','req-afba077f-38cb-465b-9caa-4f1221b510e6','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:50.748094','2027-01-05 17:11:50.821827',NULL,'2027-01-05 17:11:50.748094','2027-01-05 17:11:50.821827',NULL,1);
INSERT INTO "instance_actions" VALUES(3,'16d9138a-9200-438e-bc5d-95e34fd21eba','growDisk','req-8363a34e-dbb6-4257-a700-e3626663d918','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:50.873912','2027-01-05 17:11:50.908292',NULL,'2027-01-05 17:11:50.873912','2027-01-05 17:11:50.908292',NULL,1);
INSERT INTO "instance_actions" VALUES(4,'16d9138a-9200-438e-bc5d-95e34fd21eba','changeCd','req-41392555-33ea-4d2a-81ff-754d1bc9cfab','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:50.951330','2027-01-05 17:11:50.962345',NULL,'2027-01-05 17:11:50.951330','2027-01-05 17:11:50.962345',NULL,1);
INSERT INTO "instance_actions" VALUES(5,'14fbeed8-6e31-41da-bfee-07cd02334dcf','create','req-16f4f4c6-b378-4d3d-84ec-95cbfdcd9ef1','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:11:50.989190','2027-01-05 17:11:51.037553',NULL,'2027-01-05 17:11:50.989190','2027-01-05 17:11:51.037553',NULL,0);
INSERT INTO "instance_actions" VALUES(6,'14fbeed8-6e31-41da-bfee-07cd02334dcf','stop','req-8ef12bce-caf1-4f8a-bf25-527e0df94e26','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:51.090109','2027-01-05 17:11:51.156586',NULL,'2027-01-05 17:11:51.090109','2027-01-05 17:11:51.156586',NULL,1);
INSERT INTO "instance_actions" VALUES(7,'3fa7e297-0713-4717-ad0a-d6c96571ed2c','create','req-e1c46763-ed71-4a04-b45c-2ed55d642a80','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:11:51.213315','2027-01-05 17:11:51.257995',NULL,'2027-01-05 17:11:51.213315','2027-01-05 17:11:51.257995',NULL,0);
INSERT INTO "instance_actions" VALUES(8,'3fa7e297-0713-4717-ad0a-d6c96571ed2c','shelve','req-de66f4e8-aff1-4966-bac1-975cc451d78f','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:51.305403','2027-01-05 17:11:51.432523',NULL,'2027-01-05 17:11:51.305403','2027-01-05 17:11:51.432523',NULL,1);
INSERT INTO "instance_actions" VALUES(9,'7b98b50d-2788-4d3f-9515-5381f27ba60c','create','req-be55212b-3162-4260-9845-c495aabffb45','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:11:51.553438','2027-01-05 17:11:51.591330',NULL,'2027-01-05 17:11:51.553438','2027-01-05 17:11:51.591330',NULL,0);
INSERT INTO "instance_actions" VALUES(10,'f9d5ab89-2472-4203-932e-d63226d8c677','create','req-222f7d17-36dc-41d8-ac8b-e8d6a79ba899','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:51.650381','2027-01-05 17:11:51.825810',NULL,'2027-01-05 17:11:51.650381','2027-01-05 17:11:51.825810',NULL,1);
INSERT INTO "instance_actions" VALUES(11,'16d9138a-9200-438e-bc5d-95e34fd21eba','export','req-24c5d7f3-8089-46ef-b498-e770d3da4543','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:51.984746','2027-01-05 17:11:51.998527',NULL,'2027-01-05 17:11:51.984746','2027-01-05 17:11:51.998527',NULL,1);
INSERT INTO "instance_actions" VALUES(12,'1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','create','req-3d630da2-1df8-4e66-85f5-c7ed35f784d3','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:11:52.133568','2027-01-05 17:11:52.200583',NULL,'2027-01-05 17:11:52.133568','2027-01-05 17:11:52.200583',NULL,0);
INSERT INTO "instance_actions" VALUES(13,'14592b58-5a80-4dc1-b3b1-a29693251b69','create','req-4efb57ee-fc08-4e51-a325-df5f3661f07b','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:11:52.325632','2027-01-05 17:11:52.375970',NULL,'2027-01-05 17:11:52.325632','2027-01-05 17:11:52.375970',NULL,0);
INSERT INTO "instance_actions" VALUES(14,'3bd8529f-b8e2-49a3-b342-2232d54d88f6','create','req-36821bd3-e2d2-4bf5-8d3d-b32dd8dee983','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:11:52.439591','2027-01-05 17:11:52.494087',NULL,'2027-01-05 17:11:52.439591','2027-01-05 17:11:52.494087',NULL,0);
INSERT INTO "instance_actions" VALUES(15,'406c8fa1-5235-4509-aa5d-e6e8ef976844','create','req-1f96df65-46e0-404a-a202-87f29b9bc1d2','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:11:52.566299','2027-01-05 17:11:52.612503',NULL,'2027-01-05 17:11:52.566299','2027-01-05 17:11:52.612503',NULL,0);
INSERT INTO "instance_actions" VALUES(16,'6f1d0185-6762-4f44-8aca-2c02770b41a8','create','req-92fb7152-ded9-4bea-bf92-9a726fe1e754','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:11:52.698177','2027-01-05 17:11:52.751842',NULL,'2027-01-05 17:11:52.698177','2027-01-05 17:11:52.751842',NULL,0);
INSERT INTO "instance_actions" VALUES(17,'6f1d0185-6762-4f44-8aca-2c02770b41a8','stop','req-e9951747-a4fe-4011-b37c-15ef469f8ad5','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:52.788913','2027-01-05 17:11:52.831232',NULL,'2027-01-05 17:11:52.788913','2027-01-05 17:11:52.831232',NULL,1);
INSERT INTO "instance_actions" VALUES(18,'6f1d0185-6762-4f44-8aca-2c02770b41a8','start','req-38d050f7-a82b-4234-92fd-35803b58610d','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:11:52.904318','2027-01-05 17:11:53.067947',NULL,'2027-01-05 17:11:52.904318','2027-01-05 17:11:53.067947',NULL,0);
INSERT INTO "instance_actions" VALUES(19,'6f1d0185-6762-4f44-8aca-2c02770b41a8','release','req-a735fe19-fd13-4693-bdd6-b32a6bfef7f5','job-end','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:11:59.057392','2027-01-05 17:11:59.141626',NULL,'2027-01-05 17:11:59.057392','2027-01-05 17:11:59.141626',NULL,1);
INSERT INTO "instance_actions" VALUES(20,'367d6175-23e2-4688-8c3a-42c17d6d44a8','create','req-68248dfc-c71a-43f0-83af-66ffd4e46a08','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:11:59.207930','2027-01-05 17:11:59.275223',NULL,'2027-01-05 17:11:59.207930','2027-01-05 17:11:59.275223',NULL,0);
INSERT INTO "instance_actions" VALUES(21,'367d6175-23e2-4688-8c3a-42c17d6d44a8','stop','req-aabdc112-c183-40bf-9945-879ee8265380','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:11:59.309160','2027-01-05 17:11:59.362440',NULL,'2027-01-05 17:11:59.309160','2027-01-05 17:11:59.362440',NULL,1);
INSERT INTO "instance_actions" VALUES(22,'367d6175-23e2-4688-8c3a-42c17d6d44a8','start','req-66802cea-68d9-4777-8fb6-43ce71102266','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:11:59.418490','2027-01-05 17:11:59.544320',NULL,'2027-01-05 17:11:59.418490','2027-01-05 17:11:59.544320',NULL,0);
INSERT INTO "instance_actions" VALUES(23,'367d6175-23e2-4688-8c3a-42c17d6d44a8','release','req-50c53600-57b7-4eea-b501-842f5b9865df','job-end','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:12:05.530628','2027-01-05 17:12:05.640813',NULL,'2027-01-05 17:12:05.530628','2027-01-05 17:12:05.640813',NULL,1);
INSERT INTO "instance_actions" VALUES(24,'39042359-21dc-4395-b6e5-656aec4ed40b','create','req-58f9be30-a14b-455d-8367-485e7e50e129','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:12:05.873662','2027-01-05 17:12:05.962085',NULL,'2027-01-05 17:12:05.873662','2027-01-05 17:12:05.962085',NULL,1);
INSERT INTO "instance_actions" VALUES(25,'39042359-21dc-4395-b6e5-656aec4ed40b','createImage','req-9b0d0522-c147-42cf-a904-9ce283fc12f4','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:12:06.057665','2027-01-05 17:12:06.105141',NULL,'2027-01-05 17:12:06.057665','2027-01-05 17:12:06.105141',NULL,1);
INSERT INTO "instance_actions" VALUES(26,'39042359-21dc-4395-b6e5-656aec4ed40b','delete','req-be441336-5a88-4f12-b007-cb59ed569c25','a0000000000000000000000000000001','a0000000000000000000000000000001','2027-01-05 17:12:06.223826','2027-01-05 17:12:06.255867',NULL,'2027-01-05 17:12:06.223826','2027-01-05 17:12:06.255867',NULL,1);
INSERT INTO "instance_actions" VALUES(27,'da76249a-3c66-4908-9503-f8844c7ce6eb','create','req-e5e640ff-214e-4988-8cb3-437536983bdd','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:12:06.853989','2027-01-05 17:12:06.923459',NULL,'2027-01-05 17:12:06.853989','2027-01-05 17:12:06.923459',NULL,0);
INSERT INTO "instance_actions" VALUES(28,'da76249a-3c66-4908-9503-f8844c7ce6eb','delete','req-d5cd7f6f-2852-4171-9cdb-ce21ff7dcac0','ce2deea2d91d524f9a43eb36254f23b9','a809c15903c556988c1edcefe3ee0664','2027-01-05 17:12:10.314497','2027-01-05 17:12:10.333350',NULL,'2027-01-05 17:12:10.314497','2027-01-05 17:12:10.333350',NULL,0);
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
INSERT INTO "instance_actions_events" VALUES(1,1,'conductor_schedule_and_build_instances','2027-01-05 17:11:50.200992','2027-01-05 17:11:50.244311','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(2,1,'compute__do_build_and_run_instance','2027-01-05 17:11:50.245032','2027-01-05 17:11:50.529219','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(3,2,'compute_attach_volume','2027-01-05 17:11:50.748168','2027-01-05 17:11:50.821754','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(4,3,'compute_growDisk','2027-01-05 17:11:50.873989','2027-01-05 17:11:50.908195','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(5,4,'compute_changeCd','2027-01-05 17:11:50.951412','2027-01-05 17:11:50.962270','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(6,5,'conductor_schedule_and_build_instances','2027-01-05 17:11:50.989252','2027-01-05 17:11:51.019496','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(7,5,'compute__do_build_and_run_instance','2027-01-05 17:11:51.019603','2027-01-05 17:11:51.037493','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(8,6,'compute_stop_instance','2027-01-05 17:11:51.090199','2027-01-05 17:11:51.156470','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(9,7,'conductor_schedule_and_build_instances','2027-01-05 17:11:51.213372','2027-01-05 17:11:51.240833','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(10,7,'compute__do_build_and_run_instance','2027-01-05 17:11:51.240944','2027-01-05 17:11:51.257930','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(11,8,'compute_shelve','2027-01-05 17:11:51.305478','2027-01-05 17:11:51.432419','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(12,9,'conductor_schedule_and_build_instances','2027-01-05 17:11:51.553497','2027-01-05 17:11:51.576750','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(13,9,'compute__do_build_and_run_instance','2027-01-05 17:11:51.576839','2027-01-05 17:11:51.591273','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(14,10,'conductor_schedule_and_build_instances','2027-01-05 17:11:51.650437','2027-01-05 17:11:51.676834','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(15,10,'compute__do_build_and_run_instance','2027-01-05 17:11:51.677009','2027-01-05 17:11:51.825738','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(16,11,'compute_export','2027-01-05 17:11:51.984818','2027-01-05 17:11:51.998456','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(17,12,'conductor_schedule_and_build_instances','2027-01-05 17:11:52.133647','2027-01-05 17:11:52.174582','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(18,12,'compute__do_build_and_run_instance','2027-01-05 17:11:52.174706','2027-01-05 17:11:52.200518','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(19,13,'conductor_schedule_and_build_instances','2027-01-05 17:11:52.325695','2027-01-05 17:11:52.350552','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(20,13,'compute__do_build_and_run_instance','2027-01-05 17:11:52.350648','2027-01-05 17:11:52.375901','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(21,14,'conductor_schedule_and_build_instances','2027-01-05 17:11:52.439654','2027-01-05 17:11:52.468446','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(22,14,'compute__do_build_and_run_instance','2027-01-05 17:11:52.468571','2027-01-05 17:11:52.494013','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(23,15,'conductor_schedule_and_build_instances','2027-01-05 17:11:52.566358','2027-01-05 17:11:52.592317','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(24,15,'compute__do_build_and_run_instance','2027-01-05 17:11:52.592447','2027-01-05 17:11:52.612435','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(25,16,'conductor_schedule_and_build_instances','2027-01-05 17:11:52.698238','2027-01-05 17:11:52.733588','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(26,16,'compute__do_build_and_run_instance','2027-01-05 17:11:52.733714','2027-01-05 17:11:52.751777','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(27,17,'compute_stop_instance','2027-01-05 17:11:52.788991','2027-01-05 17:11:52.831164','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(28,18,'compute_start_instance','2027-01-05 17:11:52.904436','2027-01-05 17:11:53.067862','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(29,19,'compute_stop_instance','2027-01-05 17:11:59.057503','2027-01-05 17:11:59.141515','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(30,20,'conductor_schedule_and_build_instances','2027-01-05 17:11:59.207996','2027-01-05 17:11:59.240388','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(31,20,'compute__do_build_and_run_instance','2027-01-05 17:11:59.240503','2027-01-05 17:11:59.275135','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(32,21,'compute_stop_instance','2027-01-05 17:11:59.309235','2027-01-05 17:11:59.362337','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(33,22,'compute_start_instance','2027-01-05 17:11:59.418553','2027-01-05 17:11:59.544230','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(34,23,'compute_stop_instance','2027-01-05 17:12:05.530730','2027-01-05 17:12:05.640684','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(35,24,'conductor_schedule_and_build_instances','2027-01-05 17:12:05.873756','2027-01-05 17:12:05.921483','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(36,24,'compute__do_build_and_run_instance','2027-01-05 17:12:05.921644','2027-01-05 17:12:05.962014','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(37,25,'compute_createImage','2027-01-05 17:12:06.057776','2027-01-05 17:12:06.105027','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(38,26,'compute_terminate_instance','2027-01-05 17:12:06.223947','2027-01-05 17:12:06.255867','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(39,27,'conductor_schedule_and_build_instances','2027-01-05 17:12:06.854080','2027-01-05 17:12:06.891731','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(40,27,'compute__do_build_and_run_instance','2027-01-05 17:12:06.891884','2027-01-05 17:12:06.923367','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(41,28,'compute_terminate_instance','2027-01-05 17:12:10.314603','2027-01-05 17:12:10.333350','Success',NULL,'h2');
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
INSERT INTO "instance_extra" VALUES(1,'16d9138a-9200-438e-bc5d-95e34fd21eba','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"49d76a8d-7b98-40c0-800e-3d22a475dd8a","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:1"},"flavorid":"af067ae1-eeb4-4aa9-8065-a30bf5377558","grown_gb":2,"id":1,"is_public":true,"memory_mb":512,"name":"d10ccfba2b694d5ba244b6a8cf53ced2","root_gb":3,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(2,'14fbeed8-6e31-41da-bfee-07cd02334dcf','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"63f12056-fa87-44fb-b44c-2f510f156994","id":2,"is_public":true,"memory_mb":512,"name":"862df5bf077240ab8556495413c08682","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(3,'3fa7e297-0713-4717-ad0a-d6c96571ed2c','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"9d73215c-eb8e-42ba-9fb9-3f964803db3a","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:1"},"flavorid":"dcbd48f9-5315-4303-a24f-6cb262900b14","id":3,"is_public":true,"memory_mb":512,"name":"f524fbe12ffa451fa2ee392aefc06190","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(4,'7b98b50d-2788-4d3f-9515-5381f27ba60c','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"hw:tpm_version":"2.0"},"flavorid":"d27672aa-d9ba-45ca-a6d9-326ba61a517d","id":4,"is_public":true,"memory_mb":512,"name":"f4bb261f30a64326881861bd5752738c","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(5,'f9d5ab89-2472-4203-932e-d63226d8c677','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"9f603a82-9586-44fa-8421-716b5e42b0b6","id":5,"is_public":true,"memory_mb":512,"name":"cc86a1ac1e9d472c84a16b0610c53bd7","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1,"volume_backed":true}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(6,'1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"5c69a269-93e3-4132-a6c2-227878a5895e","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"4d628fb9-983c-4663-989a-16366806f18b","id":6,"is_public":true,"memory_mb":512,"name":"e913cea2bd154ff5ab928ee8b6cce453","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(7,'14592b58-5a80-4dc1-b3b1-a29693251b69','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"4a1648de-6def-4b2d-8b58-64e9335dad31","id":7,"is_public":true,"memory_mb":512,"name":"8486ee94631d4452a37f994462503992","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(8,'3bd8529f-b8e2-49a3-b342-2232d54d88f6','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"5e314e7a-7714-48d8-837e-d6c80d0b36a1","id":8,"is_public":true,"memory_mb":512,"name":"18fa9a9f0f524ab7aaf02aba6e297ebb","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(9,'406c8fa1-5235-4509-aa5d-e6e8ef976844','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"ac15cc97-64a9-4e92-897c-c34056a0cef0","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"095e7b91-16f5-4f42-9315-f01c92b7e3a2","id":9,"is_public":true,"memory_mb":512,"name":"f8","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,'{"before":{},"flavorid":"095e7b91-16f5-4f42-9315-f01c92b7e3a2","keys":{"jetbridge:time_limit":"8h"}}');
INSERT INTO "instance_extra" VALUES(10,'6f1d0185-6762-4f44-8aca-2c02770b41a8','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"44d76e4c-57d1-4dbc-983f-5f4916d2346f","id":10,"is_public":true,"memory_mb":512,"name":"5865235554734ac08bd8ee8786a257ec","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(11,'367d6175-23e2-4688-8c3a-42c17d6d44a8','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:report_load":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"dbeaa5a2-5527-4c90-bc50-ea87cfc8539d","id":11,"is_public":true,"memory_mb":512,"name":"ac02d2e6dc2a42f6a01535fa23b7e72f","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(12,'39042359-21dc-4395-b6e5-656aec4ed40b','{"requests":[]}',NULL,'{"description":"Prepares the image prepared. Jetbridge deletes it afterwards.","disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"prepare-image-2698a885","id":12,"is_public":false,"memory_mb":2048,"name":"prepare-image-2698a885","root_gb":10,"rxtx_factor":1.0,"swap_mb":0,"vcpus":2}',NULL,NULL);
INSERT INTO "instance_extra" VALUES(13,'da76249a-3c66-4908-9503-f8844c7ce6eb','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"1c9f681b-fbcf-4081-b943-ade8c792118d","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:time_limit":"4m","jetbridge:time_limit_max":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"ae41cd15-0cc8-41b0-8f63-e79fc0e7fced","id":12,"is_public":true,"memory_mb":512,"name":"f11","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL,NULL);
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
INSERT INTO "instance_metadata" VALUES(1,'1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','jetbridge:recipes','gpu-driver,jupyter');
INSERT INTO "instance_metadata" VALUES(2,'1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','jetbridge:accept_licence','nvidia');
INSERT INTO "instance_metadata" VALUES(3,'39042359-21dc-4395-b6e5-656aec4ed40b','jetbridge:recipes','none');
INSERT INTO "instance_metadata" VALUES(4,'39042359-21dc-4395-b6e5-656aec4ed40b','jetbridge:prepares_image','prepared');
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
INSERT INTO "instances" VALUES(1,'16d9138a-9200-438e-bc5d-95e34fd21eba','running',NULL,'running','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','active',NULL,1,'af067ae1-eeb4-4aa9-8065-a30bf5377558','69643fbf-9c92-4f3f-bcba-3a200855b0e2','h1','h1',2,1,512,3,0,0,NULL,NULL,0,NULL,'r-d568bc0a',0,0,NULL,'req-377943ea-2e75-4c14-8084-a4140652ddbb','2027-01-05 17:11:50.528457',NULL,0,NULL,'2027-01-05 17:11:50.194129','2027-01-05 17:11:51.998237',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(2,'14fbeed8-6e31-41da-bfee-07cd02334dcf','released',NULL,'released','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','stopped',NULL,4,'63f12056-fa87-44fb-b44c-2f510f156994','69643fbf-9c92-4f3f-bcba-3a200855b0e2','h1','h1',2,1,512,1,0,0,NULL,NULL,0,NULL,'r-704bb2b9',0,0,NULL,'req-16f4f4c6-b378-4d3d-84ec-95cbfdcd9ef1','2027-01-05 17:11:51.037413',NULL,0,NULL,'2027-01-05 17:11:50.987340','2027-01-05 17:11:51.154704',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'disks_only',NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(3,'3fa7e297-0713-4717-ad0a-d6c96571ed2c','shelved',NULL,'shelved','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','shelved_offloaded',NULL,4,'dcbd48f9-5315-4303-a24f-6cb262900b14','69643fbf-9c92-4f3f-bcba-3a200855b0e2',NULL,NULL,NULL,1,512,1,0,0,NULL,NULL,0,NULL,'r-5dd4d772',0,0,NULL,'req-e1c46763-ed71-4a04-b45c-2ed55d642a80','2027-01-05 17:11:51.257848',NULL,0,NULL,'2027-01-05 17:11:51.211954','2027-01-05 17:11:51.431964',NULL,NULL,NULL,0,NULL,NULL,0,NULL,'ca6bd19d-9997-43d8-bcb9-4262c2293f02',1,NULL,'full',NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(4,'7b98b50d-2788-4d3f-9515-5381f27ba60c','uefi',NULL,'uefi','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','active',NULL,1,'d27672aa-d9ba-45ca-a6d9-326ba61a517d','0bb57425-59c5-461f-8e15-71e90e0bf505','h1','h1',2,1,512,1,0,0,NULL,NULL,0,NULL,'r-dc6a8b14',0,0,NULL,'req-be55212b-3162-4260-9845-c495aabffb45','2027-01-05 17:11:51.591177',NULL,0,NULL,'2027-01-05 17:11:51.552538','2027-01-05 17:11:51.591187',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(5,'f9d5ab89-2472-4203-932e-d63226d8c677','from-volume',NULL,'from-volume','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'9f603a82-9586-44fa-8421-716b5e42b0b6',NULL,'h1','h1',2,1,512,0,0,0,NULL,NULL,0,NULL,'r-e39ba0e6',0,0,NULL,'req-222f7d17-36dc-41d8-ac8b-e8d6a79ba899','2027-01-05 17:11:51.825613',NULL,0,NULL,'2027-01-05 17:11:51.648483','2027-01-05 17:11:51.825629',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(6,'1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','notebook',NULL,'notebook','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','active',NULL,1,'4d628fb9-983c-4663-989a-16366806f18b','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',2,1,512,1,0,0,NULL,NULL,0,NULL,'r-76244e4c',0,0,NULL,'req-3d630da2-1df8-4e66-85f5-c7ed35f784d3','2027-01-05 17:11:52.200429',NULL,0,NULL,'2027-01-05 17:11:52.131377','2027-01-05 17:11:52.246622',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'{"changed_at":"2027-01-05T17:11:52.246515","delivered":["gpu-driver","jupyter"],"is_silent":false,"login_name":null,"results":{"boot":"done","gpu-driver":"done","jupyter":"done"}}',NULL,NULL,NULL);
INSERT INTO "instances" VALUES(7,'14592b58-5a80-4dc1-b3b1-a29693251b69','42',NULL,'server-42','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','active',NULL,1,'4a1648de-6def-4b2d-8b58-64e9335dad31','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',2,1,512,1,0,0,NULL,NULL,0,NULL,'r-81aa52e9',0,0,NULL,'req-4efb57ee-fc08-4e51-a325-df5f3661f07b','2027-01-05 17:11:52.375802',NULL,0,NULL,'2027-01-05 17:11:52.324001','2027-01-05 17:11:52.375816',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(8,'3bd8529f-b8e2-49a3-b342-2232d54d88f6','web 1',NULL,'web-1','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','active',NULL,1,'5e314e7a-7714-48d8-837e-d6c80d0b36a1','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',2,1,512,1,0,0,NULL,NULL,0,NULL,'r-1dedecbd',0,0,NULL,'req-36821bd3-e2d2-4bf5-8d3d-b32dd8dee983','2027-01-05 17:11:52.493898',NULL,0,NULL,'2027-01-05 17:11:52.435220','2027-01-05 17:11:52.493915',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(9,'406c8fa1-5235-4509-aa5d-e6e8ef976844','limited',NULL,'limited','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','active',NULL,1,'095e7b91-16f5-4f42-9315-f01c92b7e3a2','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',2,1,512,1,0,0,NULL,NULL,0,NULL,'r-31247bb4',0,0,NULL,'req-1f96df65-46e0-404a-a202-87f29b9bc1d2','2027-01-05 17:11:52.612348',NULL,0,NULL,'2027-01-05 17:11:52.565210','2027-01-05 17:11:52.612355',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(10,'6f1d0185-6762-4f44-8aca-2c02770b41a8','job',NULL,'job','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','stopped',NULL,4,'44d76e4c-57d1-4dbc-983f-5f4916d2346f','e13f9a68-7d9a-5c58-9812-a692cc94f492','h2','h2',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-7c7aa9fe',0,0,NULL,'req-92fb7152-ded9-4bea-bf92-9a726fe1e754','2027-01-05 17:11:52.751693',NULL,0,NULL,'2027-01-05 17:11:52.697141','2027-01-05 17:11:59.143399',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'disks_only',NULL,NULL,NULL,NULL,NULL,5,NULL,'{"changed_at":"2027-01-05T17:11:56.036480","delivered":[],"is_silent":false,"login_name":null,"results":{"boot":"done"}}',NULL,'{"cause":null,"ended_at":"2027-01-05T17:11:59.046395","exit_code":7,"id":"997d048c-d721-467c-ad4b-2c6cd49d4f52","is_open":false,"may_be_on_drive":false,"request_id":"req-38d050f7-a82b-4234-92fd-35803b58610d","started_at":"2027-01-05T17:11:56.039058","state":"failed","submitted_at":"2027-01-05T17:11:52.899301","through_ssh":false,"turn_seconds":null}',NULL);
INSERT INTO "instances" VALUES(11,'367d6175-23e2-4688-8c3a-42c17d6d44a8','copied',NULL,'copied','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','stopped',NULL,4,'dbeaa5a2-5527-4c90-bc50-ea87cfc8539d','e13f9a68-7d9a-5c58-9812-a692cc94f492','h2','h2',1,1,512,1,0,0,NULL,NULL,1,NULL,'r-edafb177',0,0,NULL,'req-68248dfc-c71a-43f0-83af-66ffd4e46a08','2027-01-05 17:11:59.275002',NULL,0,NULL,'2027-01-05 17:11:59.206879','2027-01-05 17:12:05.642748',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'disks_only',NULL,NULL,NULL,NULL,NULL,5,NULL,'{"changed_at":"2027-01-05T17:12:02.512141","delivered":[],"is_silent":false,"login_name":null,"results":{"boot":"done"}}',NULL,'{"cause":null,"ended_at":"2027-01-05T17:12:05.519159","exit_code":0,"id":"b583345a-791c-4c3c-9743-fa8c95cd6d98","is_open":false,"may_be_on_drive":false,"request_id":"req-66802cea-68d9-4777-8fb6-43ce71102266","started_at":"2027-01-05T17:12:02.514045","state":"succeeded","submitted_at":"2027-01-05T17:11:59.416112","through_ssh":false,"turn_seconds":null}',NULL);
INSERT INTO "instances" VALUES(12,'39042359-21dc-4395-b6e5-656aec4ed40b','prepare-image-2698a885',NULL,'prepare-image-2698a885','a0000000000000000000000000000001','a0000000000000000000000000000001','deleted',NULL,0,'prepare-image-2698a885','69643fbf-9c92-4f3f-bcba-3a200855b0e2','h1','h1',2,2,2048,10,0,0,NULL,NULL,0,NULL,'r-345c3e8c',0,0,NULL,'req-58f9be30-a14b-455d-8367-485e7e50e129','2027-01-05 17:12:05.961879','2027-01-05 17:12:06.255867',12,'2027-01-05 17:12:06.255867','2027-01-05 17:12:05.869692','2027-01-05 17:12:06.255867',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,'{"changed_at":"2027-01-05T17:12:05.955340","delivered":[],"is_silent":true,"login_name":null,"results":{}}',NULL,NULL,NULL);
INSERT INTO "instances" VALUES(13,'da76249a-3c66-4908-9503-f8844c7ce6eb','warned',NULL,'warned','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','deleted',NULL,0,'ae41cd15-0cc8-41b0-8f63-e79fc0e7fced','e13f9a68-7d9a-5c58-9812-a692cc94f492','h2','h2',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-7a28fe12',0,0,NULL,'req-e5e640ff-214e-4988-8cb3-437536983bdd','2027-01-05 17:12:06.923214','2027-01-05 17:12:10.333350',13,'2027-01-05 17:12:10.333350','2027-01-05 17:12:06.852266','2027-01-05 17:12:10.333350',NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE job_folders (
	instance_uuid VARCHAR(36) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	sha256 VARCHAR(64) NOT NULL, 
	archive TEXT NOT NULL, 
	CONSTRAINT pk_job_folders PRIMARY KEY (instance_uuid)
);
CREATE TABLE job_texts (
	instance_uuid VARCHAR(36) NOT NULL, 
	command TEXT NOT NULL, 
	log TEXT, 
	CONSTRAINT pk_job_texts PRIMARY KEY (instance_uuid)
);
INSERT INTO "job_texts" VALUES('6f1d0185-6762-4f44-8aca-2c02770b41a8','["sleep","infinity"]','epoch 1
loss 0.3
');
INSERT INTO "job_texts" VALUES('367d6175-23e2-4688-8c3a-42c17d6d44a8','["sleep","infinity"]','trained
');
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
INSERT INTO "known_names" VALUES('user','a0000000000000000000000000000001','admin','a0000000000000000000000000000001',NULL,NULL);
INSERT INTO "known_names" VALUES('project','a0000000000000000000000000000001','admin',NULL,NULL,NULL);
INSERT INTO "known_names" VALUES('user','ce2deea2d91d524f9a43eb36254f23b9','ana','a809c15903c556988c1edcefe3ee0664',NULL,NULL);
INSERT INTO "known_names" VALUES('project','a809c15903c556988c1edcefe3ee0664','vision',NULL,NULL,NULL);
INSERT INTO "known_names" VALUES('user','dac5136e8b4f5b48a85b0e66d0a43b50','ali','a809c15903c556988c1edcefe3ee0664',NULL,NULL);
INSERT INTO "known_names" VALUES('user','ff1e886c145a59e89d6a90651ea72262','bo','ca3d853b8584524c8789ba6316816796',NULL,NULL);
INSERT INTO "known_names" VALUES('project','ca3d853b8584524c8789ba6316816796','=speech',NULL,NULL,NULL);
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
INSERT INTO "logins" VALUES('a0000000000000000000000000000001','cf75b1fb82dfd38118b980f91fae8d5749471c7d170586d236edd6efe7767cf8','a0000000000000000000000000000001','');
INSERT INTO "logins" VALUES('ce2deea2d91d524f9a43eb36254f23b9','cf75b1fb82dfd38118b980f91fae8d5749471c7d170586d236edd6efe7767cf8','a809c15903c556988c1edcefe3ee0664','');
INSERT INTO "logins" VALUES('dac5136e8b4f5b48a85b0e66d0a43b50','cf75b1fb82dfd38118b980f91fae8d5749471c7d170586d236edd6efe7767cf8','a809c15903c556988c1edcefe3ee0664','');
INSERT INTO "logins" VALUES('ff1e886c145a59e89d6a90651ea72262','cf75b1fb82dfd38118b980f91fae8d5749471c7d170586d236edd6efe7767cf8','ca3d853b8584524c8789ba6316816796','');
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
INSERT INTO "mailboxes" VALUES('ce2deea2d91d524f9a43eb36254f23b9','ana@example.org',1,0,NULL,NULL,NULL,0,1,'2027-01-05 17:12:06.740292');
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
INSERT INTO "notices" VALUES(1,'616888fa03a6d94be9cd9872287949fb7b2ff954c278af166ba51c6f4f1b3eb8','changed','16d9138a-9200-438e-bc5d-95e34fd21eba','running','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','changed.server','{"action":"attach_volume","at":"2027-01-05T17:11:50Z","by_admin":true,"by_id":"a0000000000000000000000000000001","by_project":"a0000000000000000000000000000001","server":"running"}','2027-01-05 17:11:50.822153',NULL,NULL,NULL,0,1,NULL,0);
INSERT INTO "notices" VALUES(2,'b4ee9dd93df1c28f9caa1975060cd44a99e9e36c69c362c16ef88dc05a254e35','changed','16d9138a-9200-438e-bc5d-95e34fd21eba','running','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','changed.server','{"action":"growDisk","at":"2027-01-05T17:11:50Z","by_admin":true,"by_id":"a0000000000000000000000000000001","by_project":"a0000000000000000000000000000001","server":"running","value":"3 GiB"}','2027-01-05 17:11:50.908492',NULL,NULL,NULL,0,1,NULL,0);
INSERT INTO "notices" VALUES(3,'09b9e7e54103b6aec82879453d00f06bfe26ad398f721c2eb586e45ecc3715ef','changed','16d9138a-9200-438e-bc5d-95e34fd21eba','running','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','changed.server','{"action":"changeCd","at":"2027-01-05T17:11:50Z","by_admin":true,"by_id":"a0000000000000000000000000000001","by_project":"a0000000000000000000000000000001","server":"running"}','2027-01-05 17:11:50.962431',NULL,NULL,NULL,0,1,NULL,0);
INSERT INTO "notices" VALUES(4,'631bfb58e3ec934b177daed5038c6be284f48bb7236ad91741f9872a18677f07','stopped','14fbeed8-6e31-41da-bfee-07cd02334dcf','released','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','stopped.admin','{"at":"2027-01-05T17:11:51Z","by_admin":true,"by_id":"a0000000000000000000000000000001","by_project":"a0000000000000000000000000000001","remedy":"start","server":"released"}','2027-01-05 17:11:51.156657',NULL,NULL,NULL,0,1,NULL,0);
INSERT INTO "notices" VALUES(5,'a0778db92fd89d1e2add48f43c60387796dcca612c28d2f1eddb92121ca03016','stopped','3fa7e297-0713-4717-ad0a-d6c96571ed2c','shelved','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','stopped.admin','{"at":"2027-01-05T17:11:51Z","by_admin":true,"by_id":"a0000000000000000000000000000001","by_project":"a0000000000000000000000000000001","remedy":"start","server":"shelved"}','2027-01-05 17:11:51.432589',NULL,NULL,NULL,0,1,NULL,0);
INSERT INTO "notices" VALUES(6,'aa709fad5094f071f917f4a5440fbbc8ebcd6068bdffcd5879f2bac5d213bc28','rules_changed','095e7b91-16f5-4f42-9315-f01c92b7e3a2','f8','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','changed.rules','{"by_admin":true,"by_id":"a0000000000000000000000000000001","by_project":"a0000000000000000000000000000001","limits":"server limited a time limit of 8h and no idle limit","other_ids":"406c8fa1-5235-4509-aa5d-e6e8ef976844"}','2027-01-05 17:11:52.674006',NULL,NULL,NULL,0,1,NULL,0);
INSERT INTO "notices" VALUES(7,'75414328514891dc7badbca6d77a046d75dcf46d8b25700122c5f76d9b1d05cd','stopped','6f1d0185-6762-4f44-8aca-2c02770b41a8','job','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','stopped.admin','{"at":"2027-01-05T17:11:52Z","by_admin":true,"by_id":"a0000000000000000000000000000001","by_project":"a0000000000000000000000000000001","remedy":"start","server":"job"}','2027-01-05 17:11:52.831287',NULL,NULL,NULL,0,1,NULL,0);
INSERT INTO "notices" VALUES(8,'43c0651fe4264a35075760588870838dbd54a86cc83b5905e498b511e65ae1be','job_ended','6f1d0185-6762-4f44-8aca-2c02770b41a8','job','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','job.failed','{"exit_code":7,"remedy":"job_log","server":"job"}','2027-01-05 17:11:59.142796',NULL,NULL,NULL,0,1,NULL,0);
INSERT INTO "notices" VALUES(9,'5a870bd23af5211fe1e45ff934e53dc472e577da48fec8ad7eed8e3724be442a','stopped','367d6175-23e2-4688-8c3a-42c17d6d44a8','copied','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','stopped.admin','{"at":"2027-01-05T17:11:59Z","by_admin":true,"by_id":"a0000000000000000000000000000001","by_project":"a0000000000000000000000000000001","remedy":"start","server":"copied"}','2027-01-05 17:11:59.362515',NULL,NULL,NULL,0,1,NULL,0);
INSERT INTO "notices" VALUES(10,'d91a9d42da9b2e8b5e2eea140a705f7943f4c34228adb91353641e17b312e917','card_errors','card_errors 0000:01:00.0 of h2 10de:1eb8 ','0000:01:00.0 of h2',NULL,NULL,'fault.card_errors','{"address":"0000:01:00.0","error":"Xid 79, it has fallen off the bus","gpu":"Tesla T4","host":"h2","ids":"10de:1eb8","people":"one person","place":"in this slot","server":"copied"}','2027-01-05 17:12:02.552897',NULL,NULL,NULL,0,1,NULL,0);
INSERT INTO "notices" VALUES(11,'b45f1ae342584778158ae553c1c1041065f4d9e6c551a1e841af5a938dd15575','gpu_error','367d6175-23e2-4688-8c3a-42c17d6d44a8','copied','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','changed.card_error','{"admins_know":true,"at":"2027-01-05T17:12:02Z","error":"Xid 79, it has fallen off the bus","server":"copied"}','2027-01-05 17:12:02.552897',NULL,NULL,NULL,0,1,NULL,0);
INSERT INTO "notices" VALUES(12,'665977480cc82caf34d247ec027254eb79a94f007bcea7ea34f58a109f283455','job_ended','367d6175-23e2-4688-8c3a-42c17d6d44a8','copied','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','job.succeeded','{"exit_code":0,"remedy":"job_log","server":"copied"}','2027-01-05 17:12:05.642109',NULL,NULL,NULL,0,1,NULL,0);
INSERT INTO "notices" VALUES(13,'b3eee605c03202e0d4a38588b4aecb08c400c5a058a4c76754b8e48ea6cec744','stopped','39042359-21dc-4395-b6e5-656aec4ed40b','prepare-image-2698a885','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped.guest','{"at":"2027-01-05T17:12:05Z","server":"prepare-image-2698a885"}','2027-01-05 17:12:05.991171',NULL,NULL,NULL,0,1,NULL,0);
INSERT INTO "notices" VALUES(14,'ff09aea073a499dc2489c586cd5355f3aa111ea640e4d1b1273d1a727ad39ad2','stop_warning','da76249a-3c66-4908-9503-f8844c7ce6eb','warned','a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','soon.time_limit','{"at":"2027-01-05T17:16:06Z","extension":"1h","remedy":"extend","server":"warned"}','2027-01-05 17:12:06.923640','2027-01-05 17:16:06.897871',NULL,NULL,0,1,NULL,0);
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
INSERT INTO "pci_devices" VALUES(1,'090e84b6-c038-4c4d-96e8-6c93ec9962a1',1,'0000:01:00.0','10de','1eb8','type-PCI','pci_0000_01_00_0','label_10de_1eb8','available','ok',NULL,NULL,NULL,NULL,'{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"0","iommu_members":"[\"0000:01:00.0\"]","mmio64_mb":"288"}',NULL,0,NULL,'2027-01-05 17:11:49.693033','2027-01-05 17:12:10.332862',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "pci_devices" VALUES(2,'4774d3b0-8aa2-4775-91fb-b54166b653e4',1,'0000:02:00.0','10de','1eb8','type-PCI','pci_0000_02_00_0','label_10de_1eb8','available','ok',NULL,NULL,NULL,NULL,'{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"1","iommu_members":"[\"0000:02:00.0\"]","mmio64_mb":"288"}',NULL,0,NULL,'2027-01-05 17:11:49.693033',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "pci_devices" VALUES(3,'bd483b4c-70b7-42fc-8611-b74471487a77',1,'0000:03:00.0','10de','1eb8','type-PCI','pci_0000_03_00_0','label_10de_1eb8','available','ok',NULL,NULL,NULL,NULL,'{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"2","iommu_members":"[\"0000:03:00.0\"]","mmio64_mb":"288"}',NULL,0,NULL,'2027-01-05 17:11:49.693033',NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "pci_devices" VALUES(4,'64731eda-4d1d-4c24-9b4d-e0541903a831',2,'0000:01:00.0','10de','1eb8','type-PCI','pci_0000_01_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'16d9138a-9200-438e-bc5d-95e34fd21eba','49d76a8d-7b98-40c0-800e-3d22a475dd8a','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"0","iommu_members":"[\"0000:01:00.0\"]","mmio64_mb":"288"}',NULL,0,NULL,'2027-01-05 17:11:49.701812','2027-01-05 17:11:50.527641',NULL,NULL,'faba085e-30e1-433a-b70b-72c1baa2b962',NULL,NULL,NULL);
INSERT INTO "pci_devices" VALUES(5,'0d4b30c3-51fb-4049-9b3a-7abf298bf5af',2,'0000:02:00.0','10de','1eb8','type-PCI','pci_0000_02_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','5c69a269-93e3-4132-a6c2-227878a5895e','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"1","iommu_members":"[\"0000:02:00.0\"]","mmio64_mb":"288"}',NULL,0,NULL,'2027-01-05 17:11:49.701812','2027-01-05 17:11:52.199831',NULL,NULL,'3b070435-42cc-41a5-bfcc-d2427fa19a4d',NULL,NULL,NULL);
INSERT INTO "pci_devices" VALUES(6,'97214e8c-56dd-4fde-9607-327f8c9dbe3b',2,'0000:03:00.0','10de','1eb8','type-PCI','pci_0000_03_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'406c8fa1-5235-4509-aa5d-e6e8ef976844','ac15cc97-64a9-4e92-897c-c34056a0cef0','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"2","iommu_members":"[\"0000:03:00.0\"]","mmio64_mb":"288"}',NULL,0,NULL,'2027-01-05 17:11:49.701812','2027-01-05 17:11:52.611851',NULL,NULL,'e9adbdb3-6b4c-4626-b24a-ac5dad988499',NULL,NULL,NULL);
CREATE TABLE placement_consumers (
	instance_uuid VARCHAR(36) NOT NULL, 
	created_at DATETIME, 
	CONSTRAINT pk_placement_consumers PRIMARY KEY (instance_uuid)
);
INSERT INTO "placement_consumers" VALUES('16d9138a-9200-438e-bc5d-95e34fd21eba','2027-01-05 17:11:50.199956');
INSERT INTO "placement_consumers" VALUES('14fbeed8-6e31-41da-bfee-07cd02334dcf','2027-01-05 17:11:50.989048');
INSERT INTO "placement_consumers" VALUES('3fa7e297-0713-4717-ad0a-d6c96571ed2c','2027-01-05 17:11:51.213181');
INSERT INTO "placement_consumers" VALUES('7b98b50d-2788-4d3f-9515-5381f27ba60c','2027-01-05 17:11:51.553307');
INSERT INTO "placement_consumers" VALUES('f9d5ab89-2472-4203-932e-d63226d8c677','2027-01-05 17:11:51.650256');
INSERT INTO "placement_consumers" VALUES('1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','2027-01-05 17:11:52.133387');
INSERT INTO "placement_consumers" VALUES('14592b58-5a80-4dc1-b3b1-a29693251b69','2027-01-05 17:11:52.325470');
INSERT INTO "placement_consumers" VALUES('3bd8529f-b8e2-49a3-b342-2232d54d88f6','2027-01-05 17:11:52.439417');
INSERT INTO "placement_consumers" VALUES('406c8fa1-5235-4509-aa5d-e6e8ef976844','2027-01-05 17:11:52.566163');
INSERT INTO "placement_consumers" VALUES('6f1d0185-6762-4f44-8aca-2c02770b41a8','2027-01-05 17:11:52.698041');
INSERT INTO "placement_consumers" VALUES('f691c5ae-6f41-420f-aef1-9a6149d70e35','2027-01-05 17:11:52.921166');
INSERT INTO "placement_consumers" VALUES('d32a9f9e-9f71-4d45-89d2-3f2e926474f5','2027-01-05 17:11:52.921218');
INSERT INTO "placement_consumers" VALUES('367d6175-23e2-4688-8c3a-42c17d6d44a8','2027-01-05 17:11:59.207788');
INSERT INTO "placement_consumers" VALUES('6abef9df-ed42-4a02-89dc-020c7b8015c0','2027-01-05 17:11:59.438312');
INSERT INTO "placement_consumers" VALUES('49e0285c-4f7e-4cd2-9ba6-5de8e3b6ac2b','2027-01-05 17:11:59.438342');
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
INSERT INTO "placement_providers" VALUES('e5824603-a87b-4aef-8a58-f88af975f6b6',1,'root','h2',13,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":0,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":262144,"min_unit":1,"reserved":512,"step_size":1,"total":262144},"VCPU":{"allocation_ratio":4.0,"max_unit":64,"min_unit":1,"reserved":0,"step_size":1,"total":64}}','["COMPUTE_ACCELERATORS","COMPUTE_ADDRESS_SPACE_EMULATED","COMPUTE_ADDRESS_SPACE_PASSTHROUGH","COMPUTE_NET_VIF_MODEL_IGB","COMPUTE_NODE","COMPUTE_SECURITY_TPM_1_2","COMPUTE_SECURITY_TPM_2_0","COMPUTE_SECURITY_UEFI_SECURE_BOOT","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","COMPUTE_VIOMMU_MODEL_AUTO","COMPUTE_VIOMMU_MODEL_INTEL","COMPUTE_VIOMMU_MODEL_VIRTIO","HW_ARCH_X86_64","HW_CPU_X86_AVX2","HW_CPU_X86_AVX512F","HW_CPU_X86_INTEL_VMX","HW_CPU_X86_VMX","OWNER_NOVA"]','2027-01-05 17:11:49.738517','2027-01-05 17:12:18.585858',NULL);
INSERT INTO "placement_providers" VALUES('45be123b-d696-4395-9678-d2633ed80087',2,'root','h1',17,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":2,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":262144,"min_unit":1,"reserved":512,"step_size":1,"total":262144},"VCPU":{"allocation_ratio":4.0,"max_unit":64,"min_unit":1,"reserved":0,"step_size":1,"total":64}}','["COMPUTE_ACCELERATORS","COMPUTE_ADDRESS_SPACE_EMULATED","COMPUTE_ADDRESS_SPACE_PASSTHROUGH","COMPUTE_NET_VIF_MODEL_IGB","COMPUTE_NODE","COMPUTE_SECURITY_TPM_1_2","COMPUTE_SECURITY_TPM_2_0","COMPUTE_SECURITY_UEFI_SECURE_BOOT","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","COMPUTE_VIOMMU_MODEL_AUTO","COMPUTE_VIOMMU_MODEL_INTEL","COMPUTE_VIOMMU_MODEL_VIRTIO","HW_ARCH_X86_64","HW_CPU_X86_AVX2","HW_CPU_X86_AVX512F","HW_CPU_X86_INTEL_VMX","HW_CPU_X86_VMX","OWNER_NOVA"]','2027-01-05 17:11:49.742256','2027-01-05 17:12:18.537946',NULL);
CREATE TABLE port_security_groups (
	port_id VARCHAR(36) NOT NULL, 
	group_id VARCHAR(36) NOT NULL, 
	CONSTRAINT pk_port_security_groups PRIMARY KEY (port_id, group_id)
);
INSERT INTO "port_security_groups" VALUES('4bccee6c-4e61-4b37-aab6-5b8f9e08c5e5','a942aa57-609b-4181-a693-8696e62086fb');
INSERT INTO "port_security_groups" VALUES('f1817da7-74da-4dab-95d4-945695d360c8','30da34ed-b37d-54d8-a499-659b1455c505');
INSERT INTO "port_security_groups" VALUES('bfe31de2-ea32-4269-804f-97b69dc9bfa0','30da34ed-b37d-54d8-a499-659b1455c505');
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
INSERT INTO "ports" VALUES('4bccee6c-4e61-4b37-aab6-5b8f9e08c5e5','','8642f519-ddbc-55ae-a6d6-0a17fe43d570','a809c15903c556988c1edcefe3ee0664','fa:16:3e:bc:5c:c2','',1,'16d9138a-9200-438e-bc5d-95e34fd21eba','compute:nova','["10.0.49.132"]','normal','{}','h1','bridge','{"connectivity":"l2","port_filter":true}',NULL,NULL,'2027-01-05 17:11:50.502907',NULL,1,'10.0.49.132');
INSERT INTO "ports" VALUES('f1817da7-74da-4dab-95d4-945695d360c8','','8642f519-ddbc-55ae-a6d6-0a17fe43d570','a809c15903c556988c1edcefe3ee0664','fa:16:3e:ba:8d:4e','',1,'14592b58-5a80-4dc1-b3b1-a29693251b69','compute:nova','["10.0.26.245"]','normal','{}','h1','bridge','{"connectivity":"l2","port_filter":true}',NULL,NULL,'2027-01-05 17:11:52.359167',NULL,1,'10.0.26.245');
INSERT INTO "ports" VALUES('bfe31de2-ea32-4269-804f-97b69dc9bfa0','','8642f519-ddbc-55ae-a6d6-0a17fe43d570','a809c15903c556988c1edcefe3ee0664','fa:16:3e:9b:ea:f7','',1,'3bd8529f-b8e2-49a3-b342-2232d54d88f6','compute:nova','["10.0.56.89"]','normal','{}','h1','bridge','{"connectivity":"l2","port_filter":true}',NULL,NULL,'2027-01-05 17:11:52.477499',NULL,1,'10.0.56.89');
CREATE TABLE provider_reports (
	compute_node_id INTEGER NOT NULL, 
	digest VARCHAR(64), 
	waiting BOOLEAN NOT NULL, 
	error TEXT, 
	updated_at DATETIME, 
	CONSTRAINT pk_provider_reports PRIMARY KEY (compute_node_id)
);
INSERT INTO "provider_reports" VALUES(1,'47ccdfa6fa004a8bd6c37d90515ca6973face049aa66760733c53d900a0dd49e',0,NULL,'2027-01-05 17:12:18.586298');
INSERT INTO "provider_reports" VALUES(2,'39eded1874428becdfa499d93780a64544c31e2d9ee0c7496df65e965d2cb34d',0,NULL,'2027-01-05 17:12:18.538441');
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
INSERT INTO "queue_entries" VALUES('6f1d0185-6762-4f44-8aca-2c02770b41a8',19,'a809c15903c556988c1edcefe3ee0664','660012a5ec34c607f11fa1d6c4f0e30bd04ab9950773323eff5cb66d820be989','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"44d76e4c-57d1-4dbc-983f-5f4916d2346f","id":10,"is_public":true,"memory_mb":512,"name":"5865235554734ac08bd8ee8786a257ec","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h2","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"6f1d0185-6762-4f44-8aca-2c02770b41a8","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"8781835a-2347-45d5-887d-346f7df5f44f","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}}}',NULL,NULL,1,'2027-01-05 17:11:52.968179','d32a9f9e-9f71-4d45-89d2-3f2e926474f5',NULL);
INSERT INTO "queue_entries" VALUES('367d6175-23e2-4688-8c3a-42c17d6d44a8',23,'a809c15903c556988c1edcefe3ee0664','b43e575ee594e16f083d4f2db67ae682af84c634b13da7c6d5834755c1ebfa1a','{"excluded":[],"spec":{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:report_load":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"dbeaa5a2-5527-4c90-bc50-ea87cfc8539d","id":11,"is_public":true,"memory_mb":512,"name":"ac02d2e6dc2a42f6a01535fa23b7e72f","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"home":"h2","image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"367d6175-23e2-4688-8c3a-42c17d6d44a8","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"dbfefeb0-2dbb-43f0-8eb0-39c9f9a6594d","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}}}',NULL,NULL,1,'2027-01-05 17:11:59.466909','49e0285c-4f7e-4cd2-9ba6-5de8e3b6ac2b',NULL);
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
INSERT INTO "quota_reservations" VALUES('367d6175-23e2-4688-8c3a-42c17d6d44a8','req-66802cea-68d9-4777-8fb6-43ce71102266','a809c15903c556988c1edcefe3ee0664','{"CUSTOM_PCI_10DE_1EB8":1,"cores":1,"instances":1,"ram":512}');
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
INSERT INTO "request_specs" VALUES(1,'16d9138a-9200-438e-bc5d-95e34fd21eba','{"availability_zone":null,"cds":{"images":["7e4ec022-594d-40af-aefc-f5708a43b47f"],"installer":false},"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:1"},"flavorid":"af067ae1-eeb4-4aa9-8065-a30bf5377558","grown_gb":2,"id":1,"is_public":true,"memory_mb":512,"name":"d10ccfba2b694d5ba244b6a8cf53ced2","root_gb":3,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"69643fbf-9c92-4f3f-bcba-3a200855b0e2","properties":{"hw_firmware_type":"uefi"}},"instance_uuid":"16d9138a-9200-438e-bc5d-95e34fd21eba","networks":["jetbridge-routed"],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"49d76a8d-7b98-40c0-800e-3d22a475dd8a","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:50.194129','2027-01-05 17:11:50.959679');
INSERT INTO "request_specs" VALUES(2,'14fbeed8-6e31-41da-bfee-07cd02334dcf','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"63f12056-fa87-44fb-b44c-2f510f156994","id":2,"is_public":true,"memory_mb":0,"name":"862df5bf077240ab8556495413c08682","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":null,"image":{"id":"69643fbf-9c92-4f3f-bcba-3a200855b0e2","properties":{"hw_firmware_type":"uefi"}},"instance_uuid":"14fbeed8-6e31-41da-bfee-07cd02334dcf","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"63f12056-fa87-44fb-b44c-2f510f156994","id":2,"is_public":true,"memory_mb":512,"name":"862df5bf077240ab8556495413c08682","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"7d01ab88-b89f-48ed-97e7-a646c1529dca","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:50.987340','2027-01-05 17:11:51.126474');
INSERT INTO "request_specs" VALUES(3,'3fa7e297-0713-4717-ad0a-d6c96571ed2c','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:1"},"flavorid":"dcbd48f9-5315-4303-a24f-6cb262900b14","id":3,"is_public":true,"memory_mb":512,"name":"f524fbe12ffa451fa2ee392aefc06190","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"69643fbf-9c92-4f3f-bcba-3a200855b0e2","properties":{"hw_firmware_type":"uefi"}},"instance_uuid":"3fa7e297-0713-4717-ad0a-d6c96571ed2c","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"9d73215c-eb8e-42ba-9fb9-3f964803db3a","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:51.211954','2027-01-05 17:11:51.258506');
INSERT INTO "request_specs" VALUES(4,'7b98b50d-2788-4d3f-9515-5381f27ba60c','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"hw:tpm_version":"2.0"},"flavorid":"d27672aa-d9ba-45ca-a6d9-326ba61a517d","id":4,"is_public":true,"memory_mb":512,"name":"f4bb261f30a64326881861bd5752738c","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"0bb57425-59c5-461f-8e15-71e90e0bf505","properties":{"hw_firmware_type":"uefi"}},"instance_uuid":"7b98b50d-2788-4d3f-9515-5381f27ba60c","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[{"aggregates":[],"forbidden_aggregates":[],"forbidden_traits":[],"provider_uuids":[],"requester_id":null,"required_traits":["COMPUTE_SECURITY_TPM_2_0"],"resources":{},"use_same_provider":false}],"scheduler_hints":{}}','2027-01-05 17:11:51.552538','2027-01-05 17:11:51.575422');
INSERT INTO "request_specs" VALUES(5,'f9d5ab89-2472-4203-932e-d63226d8c677','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"9f603a82-9586-44fa-8421-716b5e42b0b6","id":5,"is_public":true,"memory_mb":512,"name":"cc86a1ac1e9d472c84a16b0610c53bd7","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1,"volume_backed":true},"force_hosts":null,"image":{"id":null,"properties":{}},"instance_uuid":"f9d5ab89-2472-4203-932e-d63226d8c677","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:51.648483',NULL);
INSERT INTO "request_specs" VALUES(6,'1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"4d628fb9-983c-4663-989a-16366806f18b","id":6,"is_public":true,"memory_mb":512,"name":"e913cea2bd154ff5ab928ee8b6cce453","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"5c69a269-93e3-4132-a6c2-227878a5895e","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:52.131377',NULL);
INSERT INTO "request_specs" VALUES(7,'14592b58-5a80-4dc1-b3b1-a29693251b69','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"4a1648de-6def-4b2d-8b58-64e9335dad31","id":7,"is_public":true,"memory_mb":512,"name":"8486ee94631d4452a37f994462503992","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"14592b58-5a80-4dc1-b3b1-a29693251b69","networks":["jetbridge-routed"],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:52.324001',NULL);
INSERT INTO "request_specs" VALUES(8,'3bd8529f-b8e2-49a3-b342-2232d54d88f6','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"5e314e7a-7714-48d8-837e-d6c80d0b36a1","id":8,"is_public":true,"memory_mb":512,"name":"18fa9a9f0f524ab7aaf02aba6e297ebb","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"3bd8529f-b8e2-49a3-b342-2232d54d88f6","networks":["jetbridge-routed"],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:52.435220',NULL);
INSERT INTO "request_specs" VALUES(9,'406c8fa1-5235-4509-aa5d-e6e8ef976844','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"095e7b91-16f5-4f42-9315-f01c92b7e3a2","id":9,"is_public":true,"memory_mb":512,"name":"f8","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"406c8fa1-5235-4509-aa5d-e6e8ef976844","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"ac15cc97-64a9-4e92-897c-c34056a0cef0","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:52.565210',NULL);
INSERT INTO "request_specs" VALUES(10,'6f1d0185-6762-4f44-8aca-2c02770b41a8','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"44d76e4c-57d1-4dbc-983f-5f4916d2346f","id":10,"is_public":true,"memory_mb":0,"name":"5865235554734ac08bd8ee8786a257ec","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"6f1d0185-6762-4f44-8aca-2c02770b41a8","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"44d76e4c-57d1-4dbc-983f-5f4916d2346f","id":10,"is_public":true,"memory_mb":512,"name":"5865235554734ac08bd8ee8786a257ec","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"8781835a-2347-45d5-887d-346f7df5f44f","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:52.697141','2027-01-05 17:11:59.108121');
INSERT INTO "request_specs" VALUES(11,'367d6175-23e2-4688-8c3a-42c17d6d44a8','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:report_load":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"dbeaa5a2-5527-4c90-bc50-ea87cfc8539d","id":11,"is_public":true,"memory_mb":0,"name":"ac02d2e6dc2a42f6a01535fa23b7e72f","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"367d6175-23e2-4688-8c3a-42c17d6d44a8","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:report_load":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"dbeaa5a2-5527-4c90-bc50-ea87cfc8539d","id":11,"is_public":true,"memory_mb":512,"name":"ac02d2e6dc2a42f6a01535fa23b7e72f","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"dbfefeb0-2dbb-43f0-8eb0-39c9f9a6594d","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:11:59.206879','2027-01-05 17:12:05.586065');
INSERT INTO "request_specs" VALUES(12,'39042359-21dc-4395-b6e5-656aec4ed40b','{"availability_zone":null,"flavor":{"description":"Prepares the image prepared. Jetbridge deletes it afterwards.","disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"prepare-image-2698a885","id":12,"is_public":false,"memory_mb":2048,"name":"prepare-image-2698a885","root_gb":10,"rxtx_factor":1.0,"swap_mb":0,"vcpus":2},"force_hosts":null,"image":{"id":"69643fbf-9c92-4f3f-bcba-3a200855b0e2","properties":{}},"instance_uuid":"39042359-21dc-4395-b6e5-656aec4ed40b","networks":["jetbridge-routed"],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:12:05.869692',NULL);
INSERT INTO "request_specs" VALUES(13,'da76249a-3c66-4908-9503-f8844c7ce6eb','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","jetbridge:time_limit":"4m","jetbridge:time_limit_max":"1d","pci_passthrough:alias":"GPU:1"},"flavorid":"ae41cd15-0cc8-41b0-8f63-e79fc0e7fced","id":12,"is_public":true,"memory_mb":512,"name":"f11","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"da76249a-3c66-4908-9503-f8844c7ce6eb","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"1c9f681b-fbcf-4081-b943-ade8c792118d","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a809c15903c556988c1edcefe3ee0664","requested_resources":[],"scheduler_hints":{}}','2027-01-05 17:12:06.852266',NULL);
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
INSERT INTO "routed_changes" VALUES(1,'hosts','');
INSERT INTO "routed_changes" VALUES(2,'hosts','');
INSERT INTO "routed_changes" VALUES(3,'hosts','');
INSERT INTO "routed_changes" VALUES(4,'hosts','');
INSERT INTO "routed_changes" VALUES(5,'hosts','');
INSERT INTO "routed_changes" VALUES(6,'hosts','');
INSERT INTO "routed_changes" VALUES(7,'group','30da34ed-b37d-54d8-a499-659b1455c505');
INSERT INTO "routed_changes" VALUES(8,'group','a942aa57-609b-4181-a693-8696e62086fb');
INSERT INTO "routed_changes" VALUES(9,'group','a942aa57-609b-4181-a693-8696e62086fb');
INSERT INTO "routed_changes" VALUES(10,'port','4bccee6c-4e61-4b37-aab6-5b8f9e08c5e5');
INSERT INTO "routed_changes" VALUES(11,'port','4bccee6c-4e61-4b37-aab6-5b8f9e08c5e5');
INSERT INTO "routed_changes" VALUES(12,'port','f1817da7-74da-4dab-95d4-945695d360c8');
INSERT INTO "routed_changes" VALUES(13,'port','f1817da7-74da-4dab-95d4-945695d360c8');
INSERT INTO "routed_changes" VALUES(14,'port','bfe31de2-ea32-4269-804f-97b69dc9bfa0');
INSERT INTO "routed_changes" VALUES(15,'port','bfe31de2-ea32-4269-804f-97b69dc9bfa0');
INSERT INTO "routed_changes" VALUES(16,'hosts','');
INSERT INTO "routed_changes" VALUES(17,'group','97f5e752-5b37-5bc0-a567-4585c67dad06');
INSERT INTO "routed_changes" VALUES(18,'port','111f9407-d0a9-4bce-8efa-f14865f68a30');
INSERT INTO "routed_changes" VALUES(19,'port','111f9407-d0a9-4bce-8efa-f14865f68a30');
INSERT INTO "routed_changes" VALUES(20,'port','111f9407-d0a9-4bce-8efa-f14865f68a30');
CREATE TABLE routed_network (
	id VARCHAR(36) NOT NULL, 
	cidr VARCHAR(64) NOT NULL, 
	mtu INTEGER NOT NULL, 
	revision BIGINT NOT NULL, 
	CONSTRAINT pk_routed_network PRIMARY KEY (id)
);
INSERT INTO "routed_network" VALUES('8642f519-ddbc-55ae-a6d6-0a17fe43d570','10.0.0.0/16',1500,20);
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
INSERT INTO "security_group_rules" VALUES('7db8c5f1-4953-5e0c-a206-f066f520e9fc','30da34ed-b37d-54d8-a499-659b1455c505','a809c15903c556988c1edcefe3ee0664','egress','IPv4',NULL,NULL,NULL,NULL,NULL,'','2027-01-05 17:11:50.159449');
INSERT INTO "security_group_rules" VALUES('943d9c5b-d8eb-5b77-a57c-bb2473a1450b','30da34ed-b37d-54d8-a499-659b1455c505','a809c15903c556988c1edcefe3ee0664','egress','IPv6',NULL,NULL,NULL,NULL,NULL,'','2027-01-05 17:11:50.159449');
INSERT INTO "security_group_rules" VALUES('d132a06b-2d8a-559b-9f47-cbc0623cb6d8','30da34ed-b37d-54d8-a499-659b1455c505','a809c15903c556988c1edcefe3ee0664','ingress','IPv4',NULL,NULL,NULL,NULL,'30da34ed-b37d-54d8-a499-659b1455c505','','2027-01-05 17:11:50.159449');
INSERT INTO "security_group_rules" VALUES('50872714-e3c6-58d2-af2b-b8f1f95d1059','30da34ed-b37d-54d8-a499-659b1455c505','a809c15903c556988c1edcefe3ee0664','ingress','IPv6',NULL,NULL,NULL,NULL,'30da34ed-b37d-54d8-a499-659b1455c505','','2027-01-05 17:11:50.159449');
INSERT INTO "security_group_rules" VALUES('e9385648-cdc2-555a-86d0-b355b5e6fc16','a942aa57-609b-4181-a693-8696e62086fb','a809c15903c556988c1edcefe3ee0664','egress','IPv4',NULL,NULL,NULL,NULL,NULL,'','2027-01-05 17:11:50.165198');
INSERT INTO "security_group_rules" VALUES('fd2f2ead-4f8c-5358-a76e-d553939af9fb','a942aa57-609b-4181-a693-8696e62086fb','a809c15903c556988c1edcefe3ee0664','egress','IPv6',NULL,NULL,NULL,NULL,NULL,'','2027-01-05 17:11:50.165198');
INSERT INTO "security_group_rules" VALUES('50a39370-58d9-445d-aa95-bbfe9bdbc9d9','a942aa57-609b-4181-a693-8696e62086fb','a809c15903c556988c1edcefe3ee0664','ingress','IPv4','tcp',443,443,NULL,NULL,'','2027-01-05 17:11:50.173270');
INSERT INTO "security_group_rules" VALUES('dc5e89c6-50a1-5ed3-9c09-a525693c9faf','97f5e752-5b37-5bc0-a567-4585c67dad06','a0000000000000000000000000000001','egress','IPv4',NULL,NULL,NULL,NULL,NULL,'','2027-01-05 17:12:05.871413');
INSERT INTO "security_group_rules" VALUES('c83474d4-0ccc-559c-9337-13280122feac','97f5e752-5b37-5bc0-a567-4585c67dad06','a0000000000000000000000000000001','egress','IPv6',NULL,NULL,NULL,NULL,NULL,'','2027-01-05 17:12:05.871413');
INSERT INTO "security_group_rules" VALUES('63902263-e2dc-55c9-b96d-ea6c64949b9d','97f5e752-5b37-5bc0-a567-4585c67dad06','a0000000000000000000000000000001','ingress','IPv4',NULL,NULL,NULL,NULL,'97f5e752-5b37-5bc0-a567-4585c67dad06','','2027-01-05 17:12:05.871413');
INSERT INTO "security_group_rules" VALUES('2849c9ab-3886-59be-af1d-932da6114064','97f5e752-5b37-5bc0-a567-4585c67dad06','a0000000000000000000000000000001','ingress','IPv6',NULL,NULL,NULL,NULL,'97f5e752-5b37-5bc0-a567-4585c67dad06','','2027-01-05 17:12:05.871413');
CREATE TABLE security_groups (
	id VARCHAR(36) NOT NULL, 
	project_id VARCHAR(255) NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	description VARCHAR(255) NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_security_groups PRIMARY KEY (id)
);
INSERT INTO "security_groups" VALUES('30da34ed-b37d-54d8-a499-659b1455c505','a809c15903c556988c1edcefe3ee0664','default','Default security group','2027-01-05 17:11:50.158854','2027-01-05 17:11:50.158854');
INSERT INTO "security_groups" VALUES('a942aa57-609b-4181-a693-8696e62086fb','a809c15903c556988c1edcefe3ee0664','web','','2027-01-05 17:11:50.164924','2027-01-05 17:11:50.164924');
INSERT INTO "security_groups" VALUES('97f5e752-5b37-5bc0-a567-4585c67dad06','a0000000000000000000000000000001','default','Default security group','2027-01-05 17:12:05.870822','2027-01-05 17:12:05.870822');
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
INSERT INTO "services" VALUES(1,'2ce6545a-d5b2-4fb7-b8d5-dbe8661a3b03','vm','nova-conductor','conductor',0,NULL,0,NULL,NULL,0,'2027-01-05 17:11:49.451710',NULL,'0.2.20270105.2929+g92229aa6','2027-01-05 17:12:12.226412');
INSERT INTO "services" VALUES(2,'9a8b5d28-71d6-4c8f-8c74-af079aec2015','vm','nova-scheduler','scheduler',0,NULL,0,NULL,NULL,0,'2027-01-05 17:11:49.453237',NULL,'0.2.20270105.2929+g92229aa6','2027-01-05 17:12:12.226412');
INSERT INTO "services" VALUES(3,'ea73279b-59e2-40bf-baad-5edd0fae825d','h1','nova-compute','compute',0,NULL,0,NULL,NULL,0,'2027-01-05 17:11:49.670165',NULL,'0.2.20270105.2929+g92229aa6','2027-01-05 17:12:12.226412');
INSERT INTO "services" VALUES(4,'eea8f709-90f0-4d4b-9a14-35bf163fdbb9','h2','nova-compute','compute',0,NULL,0,NULL,NULL,0,'2027-01-05 17:11:49.670165',NULL,'0.2.20270105.2929+g92229aa6','2027-01-05 17:12:12.226412');
CREATE TABLE shelved_firmware (
	image_id VARCHAR(36) NOT NULL, 
	name VARCHAR(64) NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	content TEXT NOT NULL, 
	CONSTRAINT pk_shelved_firmware PRIMARY KEY (image_id, name)
);
INSERT INTO "shelved_firmware" VALUES('ca6bd19d-9997-43d8-bcb9-4262c2293f02','nvram.fd','3fa7e297-0713-4717-ad0a-d6c96571ed2c','eJwzsUxKSjJITTZMSzU2STa3tEhNTjVMNUg2NEtJNDJPSwIAn08JrQ==');
INSERT INTO "shelved_firmware" VALUES('ca6bd19d-9997-43d8-bcb9-4262c2293f02','layout.xml','3fa7e297-0713-4717-ad0a-d6c96571ed2c','eJztk89uwyAMxl8F+V7R/at2AF5louA2aCFOMYmStx8k0VZVm7rbLuNk7M8/fz5YeYo2dEYRG5XnHoVNrtEwvR7eDs8gonVN6FDD5ekFTDNGJavKKFkbPI7BYQ0Cv4ta0HAKLYJYKxpqAQrZpjPmmtUwegviOHCJQsqBQBplvU/IvCF6FwphMaZhP+3L2zrK5wEEt5TXAojT0LkCWYUVJetIoxriXMaJSL4QeTjyzBkjXI+ItrNn9Bpm5GKSaUgOv8z85ODxnoNb0C+2usvc9jHKUZcTtS2ma27oPE5FDcvC7ZLFXSLKtfv7nlvlrqf0L/9Dufy8J7md5Qe1OzvX');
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
INSERT INTO "time_limits" VALUES('da76249a-3c66-4908-9503-f8844c7ce6eb','2027-01-05 17:12:06.897871',0,NULL);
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
INSERT INTO "verdicts" VALUES(1,'16d9138a-9200-438e-bc5d-95e34fd21eba','req-377943ea-2e75-4c14-8084-a4140652ddbb',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0; the next best host is as good','{"after":null,"before":null,"hint":null,"request":null,"weigher":"tie"}',1,'["h1"]','2027-01-05 17:11:50.241632');
INSERT INTO "verdicts" VALUES(2,'16d9138a-9200-438e-bc5d-95e34fd21eba','req-377943ea-2e75-4c14-8084-a4140652ddbb',1,NULL,NULL,NULL,'{}',1,'["h2"]','2027-01-05 17:11:50.241632');
INSERT INTO "verdicts" VALUES(3,'14fbeed8-6e31-41da-bfee-07cd02334dcf','req-16f4f4c6-b378-4d3d-84ec-95cbfdcd9ef1',1,NULL,'chosen','chosen: GPU gets 0000:02:00.0; the next best host has all its devices free, and is kept for a larger request','{"after":null,"before":null,"hint":null,"request":null,"weigher":"whole_host"}',1,'["h1"]','2027-01-05 17:11:51.018016');
INSERT INTO "verdicts" VALUES(4,'14fbeed8-6e31-41da-bfee-07cd02334dcf','req-16f4f4c6-b378-4d3d-84ec-95cbfdcd9ef1',1,NULL,NULL,NULL,'{}',1,'["h2"]','2027-01-05 17:11:51.018016');
INSERT INTO "verdicts" VALUES(5,'3fa7e297-0713-4717-ad0a-d6c96571ed2c','req-e1c46763-ed71-4a04-b45c-2ed55d642a80',1,NULL,'chosen','chosen: GPU gets 0000:02:00.0; the next best host has all its devices free, and is kept for a larger request','{"after":null,"before":null,"hint":null,"request":null,"weigher":"whole_host"}',1,'["h1"]','2027-01-05 17:11:51.239477');
INSERT INTO "verdicts" VALUES(6,'3fa7e297-0713-4717-ad0a-d6c96571ed2c','req-e1c46763-ed71-4a04-b45c-2ed55d642a80',1,NULL,NULL,NULL,'{}',1,'["h2"]','2027-01-05 17:11:51.239477');
INSERT INTO "verdicts" VALUES(7,'7b98b50d-2788-4d3f-9515-5381f27ba60c','req-be55212b-3162-4260-9845-c495aabffb45',1,NULL,'chosen','chosen; the next best host has more free devices','{"after":null,"before":null,"hint":null,"request":null,"weigher":"device_avoidance"}',1,'["h1"]','2027-01-05 17:11:51.575071');
INSERT INTO "verdicts" VALUES(8,'7b98b50d-2788-4d3f-9515-5381f27ba60c','req-be55212b-3162-4260-9845-c495aabffb45',1,NULL,'placement.unasked','not checked in Placement, because a better host was chosen first','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:11:51.575071');
INSERT INTO "verdicts" VALUES(9,'f9d5ab89-2472-4203-932e-d63226d8c677','req-222f7d17-36dc-41d8-ac8b-e8d6a79ba899',1,NULL,'chosen','chosen; the next best host has more free devices','{"after":null,"before":null,"hint":null,"request":null,"weigher":"device_avoidance"}',1,'["h1"]','2027-01-05 17:11:51.675364');
INSERT INTO "verdicts" VALUES(10,'f9d5ab89-2472-4203-932e-d63226d8c677','req-222f7d17-36dc-41d8-ac8b-e8d6a79ba899',1,NULL,NULL,NULL,'{}',1,'["h2"]','2027-01-05 17:11:51.675364');
INSERT INTO "verdicts" VALUES(11,'1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','req-3d630da2-1df8-4e66-85f5-c7ed35f784d3',1,NULL,'chosen','chosen: GPU gets 0000:02:00.0; the next best host has all its devices free, and is kept for a larger request','{"after":null,"before":null,"hint":null,"request":null,"weigher":"whole_host"}',1,'["h1"]','2027-01-05 17:11:52.173161');
INSERT INTO "verdicts" VALUES(12,'1d61e7a3-1caf-4c85-a1a9-d8ae68132f3e','req-3d630da2-1df8-4e66-85f5-c7ed35f784d3',1,NULL,NULL,NULL,'{}',1,'["h2"]','2027-01-05 17:11:52.173161');
INSERT INTO "verdicts" VALUES(13,'14592b58-5a80-4dc1-b3b1-a29693251b69','req-4efb57ee-fc08-4e51-a325-df5f3661f07b',1,NULL,'chosen','chosen; the next best host has more free devices','{"after":null,"before":null,"hint":null,"request":null,"weigher":"device_avoidance"}',1,'["h1"]','2027-01-05 17:11:52.349410');
INSERT INTO "verdicts" VALUES(14,'14592b58-5a80-4dc1-b3b1-a29693251b69','req-4efb57ee-fc08-4e51-a325-df5f3661f07b',1,NULL,NULL,NULL,'{}',1,'["h2"]','2027-01-05 17:11:52.349410');
INSERT INTO "verdicts" VALUES(15,'3bd8529f-b8e2-49a3-b342-2232d54d88f6','req-36821bd3-e2d2-4bf5-8d3d-b32dd8dee983',1,NULL,'chosen','chosen; the next best host has more free devices','{"after":null,"before":null,"hint":null,"request":null,"weigher":"device_avoidance"}',1,'["h1"]','2027-01-05 17:11:52.466997');
INSERT INTO "verdicts" VALUES(16,'3bd8529f-b8e2-49a3-b342-2232d54d88f6','req-36821bd3-e2d2-4bf5-8d3d-b32dd8dee983',1,NULL,NULL,NULL,'{}',1,'["h2"]','2027-01-05 17:11:52.466997');
INSERT INTO "verdicts" VALUES(17,'406c8fa1-5235-4509-aa5d-e6e8ef976844','req-1f96df65-46e0-404a-a202-87f29b9bc1d2',1,NULL,'chosen','chosen: GPU gets 0000:03:00.0; the next best host has all its devices free, and is kept for a larger request','{"after":null,"before":null,"hint":null,"request":null,"weigher":"whole_host"}',1,'["h1"]','2027-01-05 17:11:52.591020');
INSERT INTO "verdicts" VALUES(18,'406c8fa1-5235-4509-aa5d-e6e8ef976844','req-1f96df65-46e0-404a-a202-87f29b9bc1d2',1,NULL,NULL,NULL,'{}',1,'["h2"]','2027-01-05 17:11:52.591020');
INSERT INTO "verdicts" VALUES(19,'6f1d0185-6762-4f44-8aca-2c02770b41a8','req-92fb7152-ded9-4bea-bf92-9a726fe1e754',1,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',1,'["h1"]','2027-01-05 17:11:52.732470');
INSERT INTO "verdicts" VALUES(20,'6f1d0185-6762-4f44-8aca-2c02770b41a8','req-92fb7152-ded9-4bea-bf92-9a726fe1e754',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:11:52.732470');
INSERT INTO "verdicts" VALUES(21,'6f1d0185-6762-4f44-8aca-2c02770b41a8','req-38d050f7-a82b-4234-92fd-35803b58610d',2,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',1,'["h1"]','2027-01-05 17:11:52.970044');
INSERT INTO "verdicts" VALUES(22,'6f1d0185-6762-4f44-8aca-2c02770b41a8','req-38d050f7-a82b-4234-92fd-35803b58610d',2,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:11:52.970044');
INSERT INTO "verdicts" VALUES(23,'367d6175-23e2-4688-8c3a-42c17d6d44a8','req-68248dfc-c71a-43f0-83af-66ffd4e46a08',1,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',1,'["h1"]','2027-01-05 17:11:59.238421');
INSERT INTO "verdicts" VALUES(24,'367d6175-23e2-4688-8c3a-42c17d6d44a8','req-68248dfc-c71a-43f0-83af-66ffd4e46a08',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:11:59.238421');
INSERT INTO "verdicts" VALUES(25,'367d6175-23e2-4688-8c3a-42c17d6d44a8','req-66802cea-68d9-4777-8fb6-43ce71102266',2,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',1,'["h1"]','2027-01-05 17:11:59.468791');
INSERT INTO "verdicts" VALUES(26,'367d6175-23e2-4688-8c3a-42c17d6d44a8','req-66802cea-68d9-4777-8fb6-43ce71102266',2,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:11:59.468791');
INSERT INTO "verdicts" VALUES(27,'39042359-21dc-4395-b6e5-656aec4ed40b','req-58f9be30-a14b-455d-8367-485e7e50e129',1,NULL,'chosen','chosen; the next best host has more free devices','{"after":null,"before":null,"hint":null,"request":null,"weigher":"device_avoidance"}',1,'["h1"]','2027-01-05 17:12:05.919588');
INSERT INTO "verdicts" VALUES(28,'39042359-21dc-4395-b6e5-656aec4ed40b','req-58f9be30-a14b-455d-8367-485e7e50e129',1,NULL,NULL,NULL,'{}',1,'["h2"]','2027-01-05 17:12:05.919588');
INSERT INTO "verdicts" VALUES(29,'da76249a-3c66-4908-9503-f8844c7ce6eb','req-e5e640ff-214e-4988-8cb3-437536983bdd',1,'PciPassthroughFilter','pci.count','the host has no free device for GPU','{"after":0,"before":0,"hint":null,"request":"GPU","weigher":null}',1,'["h1"]','2027-01-05 17:12:06.890107');
INSERT INTO "verdicts" VALUES(30,'da76249a-3c66-4908-9503-f8844c7ce6eb','req-e5e640ff-214e-4988-8cb3-437536983bdd',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2027-01-05 17:12:06.890107');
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
INSERT INTO "virtual_interfaces" VALUES(1,'16d9138a-9200-438e-bc5d-95e34fd21eba','fa:16:3e:bc:5c:c2','jetbridge-routed','8642f519-ddbc-55ae-a6d6-0a17fe43d570','4bccee6c-4e61-4b37-aab6-5b8f9e08c5e5',NULL,'normal',NULL,1,'["10.0.49.132"]','h1',NULL,'2027-01-05 17:11:50.194129','2027-01-05 17:11:50.507197','faba085e-30e1-433a-b70b-72c1baa2b962',1,'["a942aa57-609b-4181-a693-8696e62086fb"]',NULL);
INSERT INTO "virtual_interfaces" VALUES(2,'14592b58-5a80-4dc1-b3b1-a29693251b69','fa:16:3e:ba:8d:4e','jetbridge-routed','8642f519-ddbc-55ae-a6d6-0a17fe43d570','f1817da7-74da-4dab-95d4-945695d360c8',NULL,'normal',NULL,1,'["10.0.26.245"]','h1',NULL,'2027-01-05 17:11:52.324001','2027-01-05 17:11:52.360637','52bb6d12-ea06-4daa-a047-1c226a1b9dea',1,'["30da34ed-b37d-54d8-a499-659b1455c505"]',NULL);
INSERT INTO "virtual_interfaces" VALUES(3,'3bd8529f-b8e2-49a3-b342-2232d54d88f6','fa:16:3e:9b:ea:f7','jetbridge-routed','8642f519-ddbc-55ae-a6d6-0a17fe43d570','bfe31de2-ea32-4269-804f-97b69dc9bfa0',NULL,'normal',NULL,1,'["10.0.56.89"]','h1',NULL,'2027-01-05 17:11:52.435220','2027-01-05 17:11:52.478580','08298cfb-3454-47b6-a29d-c0162592029f',1,'["30da34ed-b37d-54d8-a499-659b1455c505"]',NULL);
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
INSERT INTO "volume_attachments" VALUES('0b2eca57-9479-41b4-9573-4f84cd54499a','4663cd47-fb53-4a58-8117-3bc4295158c2','16d9138a-9200-438e-bc5d-95e34fd21eba','attached','h1','/dev/sda','2027-01-05 17:11:50.814979');
INSERT INTO "volume_attachments" VALUES('dfd8ae0e-a47a-4feb-8c26-d5bb8b55a8d9','ca44f381-6604-4beb-84c6-80afd1e5fe8b','f9d5ab89-2472-4203-932e-d63226d8c677','attached','h1','/dev/vda','2027-01-05 17:11:51.809680');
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
INSERT INTO "volumes" VALUES('4663cd47-fb53-4a58-8117-3bc4295158c2',NULL,'a809c15903c556988c1edcefe3ee0664','ce2deea2d91d524f9a43eb36254f23b9','weights',NULL,1,0,'available','h1','42113cad-64c9-438b-834b-bd81e1e30173',0,'{}','{}',NULL,NULL,0,NULL,'2027-01-05 17:11:50.731053','2027-01-05 17:11:50.770992',0);
INSERT INTO "volumes" VALUES('ca44f381-6604-4beb-84c6-80afd1e5fe8b',NULL,'a0000000000000000000000000000001','a0000000000000000000000000000001',NULL,NULL,1,0,'available','h1','42113cad-64c9-438b-834b-bd81e1e30173',1,'{}','{"checksum":"6b724e9dd666d2a71daa120b8f7042bc","container_format":"bare","disk_format":"raw","image_id":"69643fbf-9c92-4f3f-bcba-3a200855b0e2","image_name":"cloud","min_disk":"0","min_ram":"0","size":"524288"}','69643fbf-9c92-4f3f-bcba-3a200855b0e2',NULL,0,NULL,'2027-01-05 17:11:51.685489','2027-01-05 17:11:51.826456',0);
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
INSERT INTO "wireguard_peers" VALUES('h1','MxEu4U7kacPrUv6QMi7IHdQEoAk9Vlptcc53y8gSTjs=','172.26.53.220',8773,2);
INSERT INTO "wireguard_peers" VALUES('h2','+Zj+Bq+gz75z4ESdwrFpgwnhtXFJYPAnsoWDErFSwnU=','172.24.211.128',8773,2);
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
CREATE INDEX ix_instances_project ON instances (project_id, deleted);
CREATE INDEX ix_instances_node ON instances (compute_node_id, deleted);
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
CREATE INDEX ix_volumes_project_id ON volumes (project_id);
CREATE INDEX ix_volumes_host ON volumes (host);
CREATE INDEX ix_volumes_source_id ON volumes (source_id);
CREATE INDEX ix_volumes_snapshot_of ON volumes (snapshot_of);
CREATE INDEX ix_volume_attachments_volume_id ON volume_attachments (volume_id);
CREATE INDEX ix_volume_attachments_instance_uuid ON volume_attachments (instance_uuid);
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
CREATE INDEX ix_security_group_rules_remote_group_id ON security_group_rules (remote_group_id);
CREATE INDEX ix_security_group_rules_project_id ON security_group_rules (project_id);
CREATE INDEX ix_security_group_rules_group_id ON security_group_rules (group_id);
CREATE INDEX ix_port_security_groups_group_id ON port_security_groups (group_id);
CREATE UNIQUE INDEX ix_floating_ips_port_id ON floating_ips (port_id);
CREATE INDEX ix_floating_ips_project_id ON floating_ips (project_id);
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
INSERT INTO "sqlite_sequence" VALUES('notices',14);
COMMIT;
