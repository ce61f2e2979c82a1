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
INSERT INTO "alembic_version" VALUES('0040');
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
INSERT INTO "block_devices" VALUES(1,'a61d4287-6b09-45c3-8dbc-7c2b228e221c','cd7e2740-4a48-4e03-be9d-714e340eb2c8','9f18a9a7-5d3a-46fb-9ade-4233abb7347f','/dev/sda',0,'attached',0,NULL,NULL,2,'[{"connection":{"auth_username":null,"discard":true,"kind":"local","monitors":[],"name":null,"read_only":false,"secret_uuid":null,"volume_id":"9f18a9a7-5d3a-46fb-9ade-4233abb7347f"},"id":"5449c560-c69b-493b-a5e1-c301b2202d9e","node":2}]',0);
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
INSERT INTO "builds" VALUES(1,'cd7e2740-4a48-4e03-be9d-714e340eb2c8','build','h1','start','done','vm:31335:18f504ef612b643e','2026-12-27 05:24:17.651978',0,'[]','[]',NULL,'2026-12-27 05:24:16.125451','2026-12-27 05:24:17.651978','{"action":"create","allocations":{},"attempts":1,"binds_arqs":false,"cancelled":false,"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-8ad4782d-eaff-4e30-bbb8-da0c70b9f2cd","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"selection":{"compute_node_id":2,"generation":3,"host":"h1","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h1","upload_started":false,"uuid":"ed51dd09-6bcf-4cd9-a030-0dc100299584","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(2,'cd7e2740-4a48-4e03-be9d-714e340eb2c8','attach-volume',NULL,'settle-volumes','done','vm:31335:18f504ed58abf092','2026-12-27 05:24:19.923518',0,'[]','[]',NULL,'2026-12-27 05:24:19.038302','2026-12-27 05:24:19.923518','{"action":"attach_volume","allocations":{},"attempts":0,"binds_arqs":false,"cancelled":false,"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-388baa33-48d7-45c7-9a2b-da7c2d28c662","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload_started":false,"uuid":"ebf37652-8086-46b8-ba26-487ea206503d","volume":"a61d4287-6b09-45c3-8dbc-7c2b228e221c","volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(3,'583b5d03-1228-43a4-a1a3-0fb7ae1da9b1','volume-create','h1','create-volume-file','done','vm:31335:18f504ef612b643e','2026-12-27 05:24:20.632395',0,'[]','[]',NULL,'2026-12-27 05:24:20.211187','2026-12-27 05:24:20.632395','{"action":"volume-create","allocations":{},"attempts":0,"binds_arqs":false,"cancelled":false,"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-108cd419-9684-405c-96d8-037f492fc5eb","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":0,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"selection":{},"shared":{},"source":null,"source_host":"h1","spec":{},"start_guest":false,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload_started":false,"uuid":"e312b58b-ac7f-4758-b3ab-c1eef7e94b66","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(4,'edc5993f-dcef-44b4-b07b-7b55c52c6c4a','build','h2','start','done','vm:31335:18f504ef6f8a716d','2026-12-27 05:24:21.864754',0,'[]','[]',NULL,'2026-12-27 05:24:20.889687','2026-12-27 05:24:21.864754','{"action":"create","allocations":{},"attempts":1,"binds_arqs":false,"cancelled":false,"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-0ac57f85-8584-41cf-a2a5-f36a171e111c","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"may_run":true,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":2,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"selection":{"compute_node_id":1,"generation":3,"host":"h2","providers":{}},"shared":{},"source":null,"source_host":null,"spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":"h2","upload_started":false,"uuid":"e8a01d84-68c5-4736-8b51-e7943cb8f215","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(5,'edc5993f-dcef-44b4-b07b-7b55c52c6c4a','stop-and-release',NULL,'update-allocation','done','vm:31335:18f504ed58abf092','2026-12-27 05:24:24.181506',0,'[]','[]',NULL,'2026-12-27 05:24:22.276699','2026-12-27 05:24:24.181506','{"action":"stop","allocations":{},"attempts":0,"binds_arqs":false,"cancelled":false,"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-5a4826a9-ef7a-43a3-9d58-5ff6fd0dfde8","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":2,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"selection":{},"shared":{},"source":null,"source_host":"h2","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload_started":false,"uuid":"916f74dd-1217-4a9a-9d6d-79e3c9343787","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
INSERT INTO "builds" VALUES(6,'cd7e2740-4a48-4e03-be9d-714e340eb2c8','export',NULL,'finish','done','vm:31335:18f504ed58abf092','2026-12-27 05:24:26.344055',0,'[]','[]',NULL,'2026-12-27 05:24:25.646320','2026-12-27 05:24:26.344055','{"action":"export","allocations":{},"attempts":0,"binds_arqs":false,"cancelled":false,"changes":{},"context":{"project":"a0000000000000000000000000000001","request_id":"req-021c3321-237c-4751-ae0d-2aed9f878dcd","roles":["admin","member","reader","service"],"user":"a0000000000000000000000000000001"},"disk_folder":null,"disk_host":null,"disk_left_behind":false,"disk_owner":null,"error":null,"error_code":null,"export":{"attached":{"9f18a9a7-5d3a-46fb-9ade-4233abb7347f":{"name":null,"size_gb":1}},"left_out":["the guest''s memory, and data that it has not yet written to disk","passed-through devices, and any data on them"],"size":5632,"volumes":true},"failed_hosts":[],"failure":null,"fault_code":500,"followers":[],"grace_seconds":null,"has_token":false,"image_id":null,"imported":null,"keep_image":false,"may_run":false,"moves":[],"needs_shared_storage":false,"nic":{},"old_flavor_id":1,"parent":null,"preempted":false,"preserve_ephemeral":false,"project_id":"a0000000000000000000000000000001","released_host":null,"selection":{},"shared":{},"source":"79eb3df6-8282-458b-b95a-ccf4e90042f9","source_host":"h1","spec":{},"start_guest":true,"suspects":[],"swapped":false,"target":null,"target_host":null,"upload_started":false,"uuid":"feded6e6-425a-4fd5-8d0a-31b407810cc2","volume":null,"volume_gb":0,"waited":false,"without_gpus":false}');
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
	created_at DATETIME, 
	CONSTRAINT pk_claims PRIMARY KEY (id), 
	CONSTRAINT uq_claims_uuid UNIQUE (uuid)
);
INSERT INTO "claims" VALUES(1,'79eb3df6-8282-458b-b95a-ccf4e90042f9','cd7e2740-4a48-4e03-be9d-714e340eb2c8','current','h1',2,1,512,1,NULL,NULL,NULL,0,'2026-12-27 05:24:16.854666');
INSERT INTO "claims" VALUES(2,'b2a6cb2c-46dd-49c6-91be-ee68bc5f24fb','edc5993f-dcef-44b4-b07b-7b55c52c6c4a','current','h2',1,0,0,1,NULL,NULL,NULL,0,'2026-12-27 05:24:21.236632');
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
	updated_at DATETIME, reported BOOLEAN DEFAULT 0 NOT NULL, shares TEXT, 
	CONSTRAINT pk_compute_nodes PRIMARY KEY (id), 
	CONSTRAINT uq_compute_nodes_host_hypervisor_hostname_deleted UNIQUE (host, hypervisor_hostname, deleted), 
	CONSTRAINT uq_compute_nodes_uuid UNIQUE (uuid)
);
INSERT INTO "compute_nodes" VALUES(1,'6b4c2285-1763-4de8-9cd3-c3f53576ec88','h2','h2','QEMU',8002002,6,64,262144,1000,4.0,1.0,1.0,512,0,NULL,'{"address_bits": 46, "arch": "x86_64", "features": ["vmx", "avx2", "avx512f"], "max_vcpus": 1024, "model": "Icelake-Server", "topology": {"cores": 64, "dies": 1, "sockets": 1, "threads": 1}, "traits": ["COMPUTE_ADDRESS_SPACE_EMULATED", "COMPUTE_ADDRESS_SPACE_PASSTHROUGH", "COMPUTE_NET_VIF_MODEL_IGB", "COMPUTE_SECURITY_TPM_1_2", "COMPUTE_SECURITY_TPM_2_0", "COMPUTE_SECURITY_UEFI_SECURE_BOOT", "COMPUTE_VIOMMU_MODEL_AUTO", "COMPUTE_VIOMMU_MODEL_INTEL", "COMPUTE_VIOMMU_MODEL_VIRTIO", "HW_ARCH_X86_64", "HW_CPU_X86_AVX2", "HW_CPU_X86_AVX512F", "HW_CPU_X86_INTEL_VMX", "HW_CPU_X86_VMX"], "vendor": "Intel"}',NULL,'127.0.0.1',0,'2026-12-27 05:24:13.218068',NULL,1,NULL);
INSERT INTO "compute_nodes" VALUES(2,'6bba5277-af40-4705-b232-beea9ca78149','h1','h1','QEMU',8002002,7,64,262144,1000,4.0,1.0,1.0,512,2,NULL,'{"address_bits": 46, "arch": "x86_64", "features": ["vmx", "avx2", "avx512f"], "max_vcpus": 1024, "model": "Icelake-Server", "topology": {"cores": 64, "dies": 1, "sockets": 1, "threads": 1}, "traits": ["COMPUTE_ADDRESS_SPACE_EMULATED", "COMPUTE_ADDRESS_SPACE_PASSTHROUGH", "COMPUTE_NET_VIF_MODEL_IGB", "COMPUTE_SECURITY_TPM_1_2", "COMPUTE_SECURITY_TPM_2_0", "COMPUTE_SECURITY_UEFI_SECURE_BOOT", "COMPUTE_VIOMMU_MODEL_AUTO", "COMPUTE_VIOMMU_MODEL_INTEL", "COMPUTE_VIOMMU_MODEL_VIRTIO", "HW_ARCH_X86_64", "HW_CPU_X86_AVX2", "HW_CPU_X86_AVX512F", "HW_CPU_X86_INTEL_VMX", "HW_CPU_X86_VMX"], "vendor": "Intel"}',NULL,'127.0.0.1',0,'2026-12-27 05:24:13.295021',NULL,1,NULL);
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
INSERT INTO "device_health" VALUES(2,'0000:01:00.0','10de:1eb8',NULL,0,NULL,NULL);
INSERT INTO "device_health" VALUES(2,'0000:02:00.0','10de:1eb8',NULL,0,NULL,NULL);
INSERT INTO "device_health" VALUES(1,'0000:01:00.0','10de:1eb8',NULL,0,NULL,NULL);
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
INSERT INTO "device_holdings" VALUES(1,'cd7e2740-4a48-4e03-be9d-714e340eb2c8','s','a0000000000000000000000000000001','a0000000000000000000000000000001','h1','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-27 05:24:16.869087',NULL);
INSERT INTO "device_holdings" VALUES(2,'edc5993f-dcef-44b4-b07b-7b55c52c6c4a','s','a0000000000000000000000000000001','a0000000000000000000000000000001','h2','pci','0000:01:00.0','0000:01:00.0','Tesla T4','CUSTOM_PCI_10DE_1EB8','2026-12-27 05:24:21.236878','2026-12-27 05:24:23.924922');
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
INSERT INTO "flavors" VALUES(1,'5f01a57b-a092-47fa-9f71-d520e03eed1a','a9604fc2287642bc814b9729bc20243d',1,512,1,0,0,1.0,1,0,NULL,'2026-12-27 05:24:15.155703','2026-12-27 05:24:15.284894');
INSERT INTO "flavors" VALUES(2,'823836e0-424d-4c45-a2cf-c291416435ee','48194461fb024469b37489241e7442d5',1,512,1,0,0,1.0,1,0,NULL,'2026-12-27 05:24:20.721560','2026-12-27 05:24:20.787826');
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
	problem TEXT, 
	CONSTRAINT pk_host_credentials PRIMARY KEY (host)
);
INSERT INTO "host_credentials" VALUES('h1',NULL,NULL,'67f68587c03ecb059e21821b1dd755783aae29f37ef7b4388818d3f5b1749a37','2026-12-27 05:24:12.150400','0.2.20261226.1425+g6439fcdf',NULL);
INSERT INTO "host_credentials" VALUES('h2',NULL,NULL,'8a4054fa625c356b1a3c56f245dcc91434209ecc1638d16e30f8da3a00343d19','2026-12-27 05:24:12.506862','0.2.20261226.1425+g6439fcdf',NULL);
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
INSERT INTO "host_space" VALUES(2,'@STATE@/sim/h1/guests',270553174016,75899502592,5368709120);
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
	updated_at DATETIME, 
	CONSTRAINT pk_images PRIMARY KEY (id)
);
INSERT INTO "images" VALUES('e13f9a68-7d9a-5c58-9812-a692cc94f492','tiny','a0000000000000000000000000000001','active','public','bare','raw',1048576,1048576,'74d86e14ecba0cd71ae43fdfe5197398','sha512','cc12382bd3f8b8c56fe98b9d14ad64330870fe24999b5ad047fe651c50b2b7f9284775683f4dde3ef15edb383610b2ff995b06a9bf5537292f6a18bd38d166ba',0,0,0,'{"description":"Boots, writes one line on the serial console, halts"}','[]','2026-12-27 05:24:08.833743','2026-12-27 05:24:09.481284');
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
INSERT INTO "instance_actions" VALUES(1,'cd7e2740-4a48-4e03-be9d-714e340eb2c8','create','req-8ad4782d-eaff-4e30-bbb8-da0c70b9f2cd','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-27 05:24:16.123753','2026-12-27 05:24:17.651258',NULL,'2026-12-27 05:24:16.123753','2026-12-27 05:24:17.651258');
INSERT INTO "instance_actions" VALUES(2,'cd7e2740-4a48-4e03-be9d-714e340eb2c8','attach_volume','req-388baa33-48d7-45c7-9a2b-da7c2d28c662','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-27 05:24:19.025733','2026-12-27 05:24:19.923387',NULL,'2026-12-27 05:24:19.025733','2026-12-27 05:24:19.923387');
INSERT INTO "instance_actions" VALUES(3,'edc5993f-dcef-44b4-b07b-7b55c52c6c4a','create','req-0ac57f85-8584-41cf-a2a5-f36a171e111c','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-27 05:24:20.889399','2026-12-27 05:24:21.864609',NULL,'2026-12-27 05:24:20.889399','2026-12-27 05:24:21.864609');
INSERT INTO "instance_actions" VALUES(4,'edc5993f-dcef-44b4-b07b-7b55c52c6c4a','stop','req-5a4826a9-ef7a-43a3-9d58-5ff6fd0dfde8','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-27 05:24:22.270735','2026-12-27 05:24:24.181365',NULL,'2026-12-27 05:24:22.270735','2026-12-27 05:24:24.181365');
INSERT INTO "instance_actions" VALUES(5,'cd7e2740-4a48-4e03-be9d-714e340eb2c8','export','req-021c3321-237c-4751-ae0d-2aed9f878dcd','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-27 05:24:25.644084','2026-12-27 05:24:26.343884',NULL,'2026-12-27 05:24:25.644084','2026-12-27 05:24:26.343884');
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
INSERT INTO "instance_actions_events" VALUES(1,1,'conductor_schedule_and_build_instances','2026-12-27 05:24:16.124390','2026-12-27 05:24:16.759395','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(2,1,'compute__do_build_and_run_instance','2026-12-27 05:24:16.760980','2026-12-27 05:24:17.651134','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(3,2,'compute_attach_volume','2026-12-27 05:24:19.025908','2026-12-27 05:24:19.923258','Success',NULL,'h1');
INSERT INTO "instance_actions_events" VALUES(4,3,'conductor_schedule_and_build_instances','2026-12-27 05:24:20.889510','2026-12-27 05:24:21.187602','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(5,3,'compute__do_build_and_run_instance','2026-12-27 05:24:21.187757','2026-12-27 05:24:21.864443','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(6,4,'compute_stop_instance','2026-12-27 05:24:22.276344','2026-12-27 05:24:24.181257','Success',NULL,'h2');
INSERT INTO "instance_actions_events" VALUES(7,5,'compute_export','2026-12-27 05:24:25.644307','2026-12-27 05:24:26.343722','Success',NULL,NULL);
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
INSERT INTO "instance_extra" VALUES(1,'cd7e2740-4a48-4e03-be9d-714e340eb2c8','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"c3568e29-120a-478a-a4ec-b03b1659d53f","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:1"},"flavorid":"5f01a57b-a092-47fa-9f71-d520e03eed1a","id":1,"is_public":true,"memory_mb":512,"name":"a9604fc2287642bc814b9729bc20243d","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(2,'edc5993f-dcef-44b4-b07b-7b55c52c6c4a','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"823836e0-424d-4c45-a2cf-c291416435ee","id":2,"is_public":true,"memory_mb":512,"name":"48194461fb024469b37489241e7442d5","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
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
	updated_at DATETIME, instance_name VARCHAR(255), locked_by VARCHAR(16), folder VARCHAR(255), progress INTEGER, access_ip_v4 VARCHAR(64), access_ip_v6 VARCHAR(64), auto_disk_config BOOLEAN, admin_password TEXT, shelved_image VARCHAR(36), stale_definition BOOLEAN, paused_on_full_disk BOOLEAN, footprint VARCHAR(16), preempted_at DATETIME, 
	CONSTRAINT pk_instances PRIMARY KEY (id), 
	CONSTRAINT uq_instances_uuid UNIQUE (uuid)
);
INSERT INTO "instances" VALUES(1,'cd7e2740-4a48-4e03-be9d-714e340eb2c8','running',NULL,'s','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'5f01a57b-a092-47fa-9f71-d520e03eed1a','e13f9a68-7d9a-5c58-9812-a692cc94f492','h1','h1',2,1,512,1,0,0,NULL,NULL,0,NULL,'r-d390b2d5',0,0,NULL,'req-8ad4782d-eaff-4e30-bbb8-da0c70b9f2cd','2026-12-27 05:24:17.638325',NULL,0,NULL,'2026-12-27 05:24:16.075440','2026-12-27 05:24:26.343231',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "instances" VALUES(2,'edc5993f-dcef-44b4-b07b-7b55c52c6c4a','released',NULL,'s','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped',NULL,4,'823836e0-424d-4c45-a2cf-c291416435ee','e13f9a68-7d9a-5c58-9812-a692cc94f492','h2','h2',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-010efbd6',0,0,NULL,'req-0ac57f85-8584-41cf-a2a5-f36a171e111c','2026-12-27 05:24:21.864183',NULL,0,NULL,'2026-12-27 05:24:20.873034','2026-12-27 05:24:24.179288',NULL,NULL,NULL,0,NULL,NULL,0,NULL,NULL,1,NULL,'disks_only',NULL);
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
INSERT INTO "link_certificates" VALUES(1,'-----BEGIN CERTIFICATE-----
MIIBmDCCAT2gAwIBAgIUMOj+ws+I074Lj1AToUKA3RxQoUQwCgYIKoZIzj0EAwIw
JzElMCMGA1UEAwwcSmV0YnJpZGdlIGF1dGhvcml0eSA3NTY1YmM4MTAgFw0yNjEy
MjYwNTI0MTFaGA8yMDU2MTIxOTA1MjQxMVowJzElMCMGA1UEAwwcSmV0YnJpZGdl
IGF1dGhvcml0eSA3NTY1YmM4MTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABINX
+JN/h05fQtGpfVgssnQ7Vq50jfBm4NufLG0BkuPvdW3ztFmyfRHAnnITIuolFaiF
v8cFromLEV4GNj7C1hOjRTBDMB0GA1UdDgQWBBT1/VWfy1sRxW/Pc5YCK2UW5vp2
+DASBgNVHRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwIBhjAKBggqhkjOPQQD
AgNJADBGAiEA8a9CVNv85/9zjk7g2Nxrc3EB3uy1QebJVm+2bSkxxnwCIQClUZ0o
gjv8ohz1Sz5oxxGvxlPpa4Jhfx02mPDEkgvqrw==
-----END CERTIFICATE-----
','-----BEGIN PRIVATE KEY-----
MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQg4kuG2X7+Za763Gpg
J3cBzBdOQQOtEl1rdI8NPymNJPihRANCAASDV/iTf4dOX0LRqX1YLLJ0O1audI3w
ZuDbnyxtAZLj73Vt87RZsn0RwJ5yEyLqJRWohb/HBa6JixFeBjY+wtYT
-----END PRIVATE KEY-----
');
CREATE TABLE locks (
	name VARCHAR(300) NOT NULL, 
	CONSTRAINT pk_locks PRIMARY KEY (name)
);
CREATE TABLE lost_disks (
	compute_node_id INTEGER NOT NULL, 
	folder VARCHAR(255) NOT NULL, 
	facts TEXT NOT NULL, 
	CONSTRAINT pk_lost_disks PRIMARY KEY (compute_node_id, folder)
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
	updated_at DATETIME, 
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
INSERT INTO "pci_devices" VALUES(1,'3280adfc-4063-48b0-9477-ae08ce527bd5',2,'0000:01:00.0','10de','1eb8','type-PCI','pci_0000_01_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'cd7e2740-4a48-4e03-be9d-714e340eb2c8','c3568e29-120a-478a-a4ec-b03b1659d53f','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"0","iommu_members":"[\"0000:01:00.0\"]"}',NULL,0,NULL,'2026-12-27 05:24:13.415968','2026-12-27 05:24:17.636011',NULL,NULL,'79eb3df6-8282-458b-b95a-ccf4e90042f9',NULL,NULL);
INSERT INTO "pci_devices" VALUES(2,'202bd406-1f57-4cc7-af17-f50c104c81fc',2,'0000:02:00.0','10de','1eb8','type-PCI','pci_0000_02_00_0','label_10de_1eb8','available','ok',NULL,NULL,NULL,NULL,'{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"1","iommu_members":"[\"0000:02:00.0\"]"}',NULL,0,NULL,'2026-12-27 05:24:13.415968',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO "pci_devices" VALUES(3,'cda55567-caea-4353-b607-c766e4503680',1,'0000:01:00.0','10de','1eb8','type-PCI','pci_0000_01_00_0','label_10de_1eb8','available','ok',NULL,NULL,NULL,NULL,'{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"0","iommu_members":"[\"0000:01:00.0\"]"}',NULL,0,NULL,'2026-12-27 05:24:13.483777','2026-12-27 05:24:23.924922',NULL,NULL,NULL,NULL,NULL);
CREATE TABLE placement_consumers (
	instance_uuid VARCHAR(36) NOT NULL, 
	created_at DATETIME, 
	CONSTRAINT pk_placement_consumers PRIMARY KEY (instance_uuid)
);
INSERT INTO "placement_consumers" VALUES('cd7e2740-4a48-4e03-be9d-714e340eb2c8','2026-12-27 05:24:16.122524');
INSERT INTO "placement_consumers" VALUES('edc5993f-dcef-44b4-b07b-7b55c52c6c4a','2026-12-27 05:24:20.889210');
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
INSERT INTO "placement_providers" VALUES('6b4c2285-1763-4de8-9cd3-c3f53576ec88',1,'root','h2',2,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":0,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":262144,"min_unit":1,"reserved":512,"step_size":1,"total":262144},"VCPU":{"allocation_ratio":4.0,"max_unit":64,"min_unit":1,"reserved":0,"step_size":1,"total":64}}','["COMPUTE_ACCELERATORS","COMPUTE_ADDRESS_SPACE_EMULATED","COMPUTE_ADDRESS_SPACE_PASSTHROUGH","COMPUTE_NET_VIF_MODEL_IGB","COMPUTE_NODE","COMPUTE_SECURITY_TPM_1_2","COMPUTE_SECURITY_TPM_2_0","COMPUTE_SECURITY_UEFI_SECURE_BOOT","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","COMPUTE_VIOMMU_MODEL_AUTO","COMPUTE_VIOMMU_MODEL_INTEL","COMPUTE_VIOMMU_MODEL_VIRTIO","HW_ARCH_X86_64","HW_CPU_X86_AVX2","HW_CPU_X86_AVX512F","HW_CPU_X86_INTEL_VMX","HW_CPU_X86_VMX","OWNER_NOVA"]','2026-12-27 05:24:13.827143','2026-12-27 05:24:14.153190',NULL);
INSERT INTO "placement_providers" VALUES('6bba5277-af40-4705-b232-beea9ca78149',2,'root','h1',5,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":2,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":262144,"min_unit":1,"reserved":512,"step_size":1,"total":262144},"VCPU":{"allocation_ratio":4.0,"max_unit":64,"min_unit":1,"reserved":0,"step_size":1,"total":64}}','["COMPUTE_ACCELERATORS","COMPUTE_ADDRESS_SPACE_EMULATED","COMPUTE_ADDRESS_SPACE_PASSTHROUGH","COMPUTE_NET_VIF_MODEL_IGB","COMPUTE_NODE","COMPUTE_SECURITY_TPM_1_2","COMPUTE_SECURITY_TPM_2_0","COMPUTE_SECURITY_UEFI_SECURE_BOOT","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","COMPUTE_VIOMMU_MODEL_AUTO","COMPUTE_VIOMMU_MODEL_INTEL","COMPUTE_VIOMMU_MODEL_VIRTIO","HW_ARCH_X86_64","HW_CPU_X86_AVX2","HW_CPU_X86_AVX512F","HW_CPU_X86_INTEL_VMX","HW_CPU_X86_VMX","OWNER_NOVA"]','2026-12-27 05:24:13.861431','2026-12-27 05:24:21.471178',NULL);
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
	updated_at DATETIME, port_security BOOLEAN, 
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
INSERT INTO "provider_reports" VALUES(1,'47ccdfa6fa004a8bd6c37d90515ca6973face049aa66760733c53d900a0dd49e',0,NULL,'2026-12-27 05:24:14.153956');
INSERT INTO "provider_reports" VALUES(2,'39eded1874428becdfa499d93780a64544c31e2d9ee0c7496df65e965d2cb34d',0,NULL,'2026-12-27 05:24:21.471930');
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
INSERT INTO "request_specs" VALUES(1,'cd7e2740-4a48-4e03-be9d-714e340eb2c8','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:1"},"flavorid":"5f01a57b-a092-47fa-9f71-d520e03eed1a","id":1,"is_public":true,"memory_mb":512,"name":"a9604fc2287642bc814b9729bc20243d","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["h1"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"cd7e2740-4a48-4e03-be9d-714e340eb2c8","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"c3568e29-120a-478a-a4ec-b03b1659d53f","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-27 05:24:16.075440',NULL);
INSERT INTO "request_specs" VALUES(2,'edc5993f-dcef-44b4-b07b-7b55c52c6c4a','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"823836e0-424d-4c45-a2cf-c291416435ee","id":2,"is_public":true,"memory_mb":0,"name":"48194461fb024469b37489241e7442d5","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":0},"force_hosts":["h2"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"edc5993f-dcef-44b4-b07b-7b55c52c6c4a","networks":[],"numa_topology":null,"omitted":{"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"jetbridge:release_on_stop":"true","pci_passthrough:alias":"GPU:1"},"flavorid":"823836e0-424d-4c45-a2cf-c291416435ee","id":2,"is_public":true,"memory_mb":512,"name":"48194461fb024469b37489241e7442d5","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"footprint":"disks_only","numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"984c884f-c4e6-4014-8c86-e2b02b9e9e34","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"requested_resources":[]},"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-27 05:24:20.873034','2026-12-27 05:24:23.957219');
CREATE TABLE reservation_servers (
	instance_uuid VARCHAR(36) NOT NULL, 
	reservation_uuid VARCHAR(36) NOT NULL, 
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
	updated_at DATETIME NOT NULL, 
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
INSERT INTO "services" VALUES(1,'3048b787-3a20-4aac-a814-d1445f3c770c','vm','nova-conductor','conductor',0,NULL,0,NULL,NULL,0,'2026-12-27 05:24:09.698661',NULL,'0.2.20261226.1425+g6439fcdf');
INSERT INTO "services" VALUES(2,'c3183dd1-275d-4378-a52d-9704e1eb2838','vm','nova-scheduler','scheduler',0,NULL,0,NULL,NULL,0,'2026-12-27 05:24:09.709916',NULL,'0.2.20261226.1425+g6439fcdf');
INSERT INTO "services" VALUES(3,'65e3edff-74bd-4baf-934f-778663eadb28','h1','nova-compute','compute',0,NULL,0,'2026-12-27 05:24:19.915192',NULL,0,'2026-12-27 05:24:12.434830',NULL,'0.2.20261226.1425+g6439fcdf');
INSERT INTO "services" VALUES(4,'414587d6-bf1b-4056-8ded-a8dce65b3133','h2','nova-compute','compute',0,NULL,0,'2026-12-27 05:24:19.915192',NULL,0,'2026-12-27 05:24:12.635824',NULL,'0.2.20261226.1425+g6439fcdf');
CREATE TABLE shelved_firmware (
	image_id VARCHAR(36) NOT NULL, 
	name VARCHAR(64) NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	content TEXT NOT NULL, 
	CONSTRAINT pk_shelved_firmware PRIMARY KEY (image_id, name)
);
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
INSERT INTO "verdicts" VALUES(1,'cd7e2740-4a48-4e03-be9d-714e340eb2c8','req-8ad4782d-eaff-4e30-bbb8-da0c70b9f2cd',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h1"]','2026-12-27 05:24:16.730625');
INSERT INTO "verdicts" VALUES(2,'edc5993f-dcef-44b4-b07b-7b55c52c6c4a','req-0ac57f85-8584-41cf-a2a5-f36a171e111c',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null,"weigher":null}',1,'["h2"]','2026-12-27 05:24:21.174057');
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
INSERT INTO "volume_attachments" VALUES('5449c560-c69b-493b-a5e1-c301b2202d9e','9f18a9a7-5d3a-46fb-9ade-4233abb7347f','cd7e2740-4a48-4e03-be9d-714e340eb2c8','attached','h1','/dev/sda','2026-12-27 05:24:19.835885');
CREATE TABLE volume_folders (
	host VARCHAR(255) NOT NULL, 
	separate_gb INTEGER, 
	problem TEXT, 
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
INSERT INTO "volumes" VALUES('9f18a9a7-5d3a-46fb-9ade-4233abb7347f',NULL,'a0000000000000000000000000000001','a0000000000000000000000000000001',NULL,NULL,1,0,'available','h1','6d9b0efe-c359-4602-8342-e2fb363f7ece',0,'{"team":"vision"}','{}',NULL,NULL,0,NULL,'2026-12-27 05:24:18.791846','2026-12-27 05:24:20.087885');
INSERT INTO "volumes" VALUES('583b5d03-1228-43a4-a1a3-0fb7ae1da9b1','9f18a9a7-5d3a-46fb-9ade-4233abb7347f','a0000000000000000000000000000001','a0000000000000000000000000000001',NULL,NULL,1,0,'available','h1','6d9b0efe-c359-4602-8342-e2fb363f7ece',0,'{}','{}',NULL,'9f18a9a7-5d3a-46fb-9ade-4233abb7347f',0,NULL,'2026-12-27 05:24:20.209424','2026-12-27 05:24:20.631238');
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
CREATE INDEX ix_instances_node ON instances (compute_node_id, deleted);
CREATE INDEX ix_instances_project ON instances (project_id, deleted);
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
CREATE INDEX ix_volumes_snapshot_of ON volumes (snapshot_of);
CREATE INDEX ix_volumes_project_id ON volumes (project_id);
CREATE INDEX ix_volumes_source_id ON volumes (source_id);
CREATE INDEX ix_volumes_host ON volumes (host);
CREATE INDEX ix_volume_attachments_instance_uuid ON volume_attachments (instance_uuid);
CREATE INDEX ix_volume_attachments_volume_id ON volume_attachments (volume_id);
CREATE INDEX ix_block_devices_instance_uuid ON block_devices (instance_uuid);
CREATE INDEX ix_host_credentials_credential ON host_credentials (credential);
DELETE FROM "sqlite_sequence";
COMMIT;
