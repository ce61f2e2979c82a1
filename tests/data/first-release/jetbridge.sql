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
INSERT INTO "accelerator_requests" VALUES(1,'e1ad9c9b-2b51-46df-83fd-26297e080806','Bound','a0000000000000000000000000000001','gpu',0,'{"resources:PGPU":"1"}','cyborg','17ac1ab6-f027-479f-be58-d1e87bc4460b','f7b2ba51-b948-450a-92c6-6ff7627ad3c8','2026-12-25 00:39:15.990683','2026-12-25 00:39:16.101535');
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
INSERT INTO "accelerators" VALUES(1,'d29afe77-abb4-4441-8839-9d2220a6c857','56d6a54a-c6d2-4d4c-a7ba-1b4067c2d61e',5,'cyborg','cyborg_accelerator_0000:01:00.0','0000:01:00.0','10de','1eb8','GPU','PGPU','["CUSTOM_GPU_PRODUCT_ID_1EB8","OWNER_CYBORG"]',1,'17ac1ab6-f027-479f-be58-d1e87bc4460b','2026-12-25 00:39:12.841689','2026-12-25 00:39:13.497939');
CREATE TABLE alembic_version (
	version_num VARCHAR(32) NOT NULL, 
	CONSTRAINT alembic_version_pkc PRIMARY KEY (version_num)
);
INSERT INTO "alembic_version" VALUES('0012');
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
INSERT INTO "attach_handles" VALUES(1,'8b0da69a-4c3d-4078-9170-6095a3b5a4f1',1,'PCI','0000:01:00.0',0,'{"bus":"01","device":"00","domain":"0000","function":"0"}','ok','e1ad9c9b-2b51-46df-83fd-26297e080806','2026-12-25 00:39:12.841689','2026-12-25 00:39:16.100380');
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
	updated_at DATETIME, 
	CONSTRAINT pk_builds PRIMARY KEY (id)
);
INSERT INTO "builds" VALUES(1,'6e91f88d-5b24-4774-b86f-a9744aafd3b1','build','alias','start','done','vm:8264:18f45838544a2ceb','2026-12-25 00:39:15.000614',0,'[]','[]',NULL,'2026-12-25 00:39:14.707943','2026-12-25 00:39:15.000614');
INSERT INTO "builds" VALUES(2,'b76fd4ca-0a06-4b19-905f-0e9aa8dbdff7','build','pci','start','done','vm:8264:18f45838544a2ceb','2026-12-25 00:39:15.230696',0,'[]','[]',NULL,'2026-12-25 00:39:15.103262','2026-12-25 00:39:15.230696');
INSERT INTO "builds" VALUES(3,'7848f0ff-7bd1-4c82-9f15-b2c764013448','build','mdev','start','done','vm:8264:18f45838544a2ceb','2026-12-25 00:39:15.445563',0,'[]','[{"compute_node_id":4,"generation":3,"host":"vendor","providers":{}},{"compute_node_id":5,"generation":4,"host":"cyborg","providers":{}}]',NULL,'2026-12-25 00:39:15.293688','2026-12-25 00:39:15.445563');
INSERT INTO "builds" VALUES(4,'b8227610-8751-49a1-9153-05433645ffdf','build','vendor','start','done','vm:8264:18f45838544a2ceb','2026-12-25 00:39:15.657554',0,'[]','[{"compute_node_id":5,"generation":4,"host":"cyborg","providers":{}},{"compute_node_id":1,"generation":5,"host":"mdev","providers":{}}]',NULL,'2026-12-25 00:39:15.538547','2026-12-25 00:39:15.657554');
INSERT INTO "builds" VALUES(5,'f7b2ba51-b948-450a-92c6-6ff7627ad3c8','build','cyborg','start','done','vm:8264:18f45838544a2ceb','2026-12-25 00:39:16.216944',0,'[]','[{"compute_node_id":1,"generation":5,"host":"mdev","providers":{}},{"compute_node_id":2,"generation":4,"host":"alias","providers":{}}]',NULL,'2026-12-25 00:39:15.851491','2026-12-25 00:39:16.216944');
INSERT INTO "builds" VALUES(6,'8398d45e-f84e-4ca6-9d45-bdcde520cfc7','build','pci','start','done','vm:8264:18f45838544a2ceb','2026-12-25 00:39:16.480448',0,'[]','[]',NULL,'2026-12-25 00:39:16.339029','2026-12-25 00:39:16.480448');
INSERT INTO "builds" VALUES(7,'7ec39273-285b-458a-8894-715b0613024f','build','pci','start','done','vm:8264:18f45838544a2ceb','2026-12-25 00:39:16.669424',0,'[]','[]',NULL,'2026-12-25 00:39:16.571335','2026-12-25 00:39:16.669424');
INSERT INTO "builds" VALUES(8,'b81dd975-c0f1-4c14-af92-8d46d2920156','build','pci','start','done','vm:8264:18f45838544a2ceb','2026-12-25 00:39:16.949509',0,'[]','[]',NULL,'2026-12-25 00:39:16.839774','2026-12-25 00:39:16.949509');
INSERT INTO "builds" VALUES(9,'b81dd975-c0f1-4c14-af92-8d46d2920156','delete','pci','stop','done','vm:8264:18f45838544a2ceb','2026-12-25 00:39:17.017630',0,'[]','[]',NULL,'2026-12-25 00:39:16.971495','2026-12-25 00:39:17.017630');
INSERT INTO "builds" VALUES(10,'be05b580-0041-4e51-8b32-79362175b5b6','build',NULL,NULL,'failed','vm:8264:18f45838544a2ceb','2026-12-25 00:39:17.152849',0,'[]','[]','No valid host was found. 5 hosts considered: 5 refused by PciPassthroughFilter (4 hosts: the host has no free device; 1 host: 1 free device matches GPU (10de:1eb8 type-PCI), 8 wanted). 4 devices of GPU in all, 1 of them free','2026-12-25 00:39:17.094758','2026-12-25 00:39:17.152849');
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
	updated_at DATETIME, reported BOOLEAN DEFAULT 0 NOT NULL, 
	CONSTRAINT pk_compute_nodes PRIMARY KEY (id), 
	CONSTRAINT uq_compute_nodes_host_hypervisor_hostname_deleted UNIQUE (host, hypervisor_hostname, deleted), 
	CONSTRAINT uq_compute_nodes_uuid UNIQUE (uuid)
);
INSERT INTO "compute_nodes" VALUES(1,'68535fa2-24cf-423e-ad1d-3a2be41d8d1f','mdev','mdev','QEMU',8002002,5,64,262144,1000,4.0,1.0,1.0,512,0,NULL,'{"arch": "x86_64", "features": ["vmx", "avx2", "avx512f"], "model": "Icelake-Server", "topology": {"cores": 64, "dies": 1, "sockets": 1, "threads": 1}, "vendor": "Intel"}',NULL,'127.0.0.1',0,'2026-12-25 00:39:12.634156',NULL,1);
INSERT INTO "compute_nodes" VALUES(2,'f7c13fc0-3bda-41fd-bb16-ef276d0935d1','alias','alias','QEMU',8002002,4,64,262144,1000,4.0,1.0,1.0,512,0,NULL,'{"arch": "x86_64", "features": ["vmx", "avx2", "avx512f"], "model": "Icelake-Server", "topology": {"cores": 64, "dies": 1, "sockets": 1, "threads": 1}, "vendor": "Intel"}',NULL,'127.0.0.1',0,'2026-12-25 00:39:12.683123',NULL,1);
INSERT INTO "compute_nodes" VALUES(3,'14682e93-5186-407c-9546-cd2fcd780041','pci','pci','QEMU',8002002,12,8,16384,1000,4.0,1.0,1.0,512,0,'{"cells":[{"cpu_usage":0,"cpus":[0,1,2,3],"id":0,"memory_mb":8192,"memory_usage_mb":0,"pages":[{"reserved":0,"size_kb":4,"total":2097152,"used":0},{"reserved":0,"size_kb":2048,"total":0,"used":0},{"reserved":0,"size_kb":1048576,"total":0,"used":0}],"physnets":[],"pinnable":[0,1,2,3],"pinned":[],"siblings":[[0],[1],[2],[3]],"socket":0,"tunnels":false},{"cpu_usage":0,"cpus":[4,5,6,7],"id":1,"memory_mb":8192,"memory_usage_mb":0,"pages":[{"reserved":0,"size_kb":4,"total":2097152,"used":0},{"reserved":0,"size_kb":2048,"total":0,"used":0},{"reserved":0,"size_kb":1048576,"total":0,"used":0}],"physnets":[],"pinnable":[4,5,6,7],"pinned":[],"siblings":[[4],[5],[6],[7]],"socket":1,"tunnels":false}],"kind":"host"}','{"arch": "x86_64", "features": ["vmx", "avx2", "avx512f"], "model": "Icelake-Server", "topology": {"cores": 4, "dies": 1, "sockets": 2, "threads": 1}, "vendor": "Intel"}',NULL,'127.0.0.1',0,'2026-12-25 00:39:12.731016',NULL,1);
INSERT INTO "compute_nodes" VALUES(4,'d32577ef-6744-4d7d-8171-653f2389acd1','vendor','vendor','QEMU',8002002,5,64,262144,1000,4.0,1.0,1.0,512,0,NULL,'{"arch": "x86_64", "features": ["vmx", "avx2", "avx512f"], "model": "Icelake-Server", "topology": {"cores": 64, "dies": 1, "sockets": 1, "threads": 1}, "vendor": "Intel"}',NULL,'127.0.0.1',0,'2026-12-25 00:39:12.762429',NULL,1);
INSERT INTO "compute_nodes" VALUES(5,'cc1b0b0e-3ef9-4c62-a7b4-f2cb8a600fca','cyborg','cyborg','QEMU',8002002,7,64,262144,1000,4.0,1.0,1.0,512,0,NULL,'{"arch": "x86_64", "features": ["vmx", "avx2", "avx512f"], "model": "Icelake-Server", "topology": {"cores": 64, "dies": 1, "sockets": 1, "threads": 1}, "vendor": "Intel"}',NULL,'127.0.0.1',0,'2026-12-25 00:39:12.803097',NULL,1);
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
INSERT INTO "device_profiles" VALUES(1,'0a6f7eda-ea4a-482f-b174-642b9c4df9cd','gpu',NULL,'[{"resources:PGPU":"1"}]','2026-12-25 00:39:14.612106',NULL);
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
INSERT INTO "flavor_extra_specs" VALUES(3,2,'hw:cpu_policy','dedicated');
INSERT INTO "flavor_extra_specs" VALUES(4,3,'resources:VGPU','1');
INSERT INTO "flavor_extra_specs" VALUES(5,4,'resources:CUSTOM_VF','1');
INSERT INTO "flavor_extra_specs" VALUES(6,5,'accel:device_profile','gpu');
INSERT INTO "flavor_extra_specs" VALUES(7,7,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(8,8,'pci_passthrough:alias','GPU:1');
INSERT INTO "flavor_extra_specs" VALUES(9,9,'pci_passthrough:alias','GPU:8');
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
INSERT INTO "flavors" VALUES(1,'edf8713d-7292-4f53-9611-25293926fd49','alias',1,512,1,0,0,1.0,1,0,NULL,'2026-12-25 00:39:14.659984','2026-12-25 00:39:14.671481');
INSERT INTO "flavors" VALUES(2,'1823e487-d1b8-427a-af4c-e3e5a3f4ca55','placement',1,512,1,0,0,1.0,1,0,NULL,'2026-12-25 00:39:15.064018','2026-12-25 00:39:15.073170');
INSERT INTO "flavors" VALUES(3,'6c3e0566-9a66-4f1f-bbe2-2d3b5aa06be9','mdev',1,512,1,0,0,1.0,1,0,NULL,'2026-12-25 00:39:15.260561','2026-12-25 00:39:15.271528');
INSERT INTO "flavors" VALUES(4,'72e2f4b9-929c-43d2-9b0f-a676ffb98eff','vendor',1,512,1,0,0,1.0,1,0,NULL,'2026-12-25 00:39:15.481654','2026-12-25 00:39:15.503676');
INSERT INTO "flavors" VALUES(5,'ce5573b4-d517-442b-8d5d-dd54151798fc','cyborg',1,512,1,0,0,1.0,1,0,NULL,'2026-12-25 00:39:15.685026','2026-12-25 00:39:15.707508');
INSERT INTO "flavors" VALUES(6,'f88a2091-4c77-41c7-9d5b-aac55cb227ca','sriov',1,512,1,0,0,1.0,1,0,NULL,'2026-12-25 00:39:16.259041',NULL);
INSERT INTO "flavors" VALUES(7,'b4340a55-4932-40a8-a3fb-982d84f8714f','stopped',1,512,1,0,0,1.0,1,0,NULL,'2026-12-25 00:39:16.523442','2026-12-25 00:39:16.536176');
INSERT INTO "flavors" VALUES(8,'f78d5edc-f219-4e3a-a71b-1ee84bdf056f','deleted',1,512,1,0,0,1.0,1,0,NULL,'2026-12-25 00:39:16.787760','2026-12-25 00:39:16.800236');
INSERT INTO "flavors" VALUES(9,'0fdfcf99-3532-4822-bab5-60982c5bf486','failed',1,512,1,0,0,1.0,1,0,NULL,'2026-12-25 00:39:17.061170','2026-12-25 00:39:17.074122');
CREATE TABLE host_networks (
	compute_node_id INTEGER NOT NULL, 
	name VARCHAR(255) NOT NULL, 
	kind VARCHAR(16) NOT NULL, 
	CONSTRAINT pk_host_networks PRIMARY KEY (compute_node_id, name)
);
INSERT INTO "host_networks" VALUES(1,'default','network');
INSERT INTO "host_networks" VALUES(2,'default','network');
INSERT INTO "host_networks" VALUES(3,'default','network');
INSERT INTO "host_networks" VALUES(4,'default','network');
INSERT INTO "host_networks" VALUES(5,'default','network');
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
INSERT INTO "images" VALUES('e13f9a68-7d9a-5c58-9812-a692cc94f492','tiny','a0000000000000000000000000000001','active','public','bare','raw',1048576,1048576,'74d86e14ecba0cd71ae43fdfe5197398','sha512','cc12382bd3f8b8c56fe98b9d14ad64330870fe24999b5ad047fe651c50b2b7f9284775683f4dde3ef15edb383610b2ff995b06a9bf5537292f6a18bd38d166ba',0,0,0,'{"description":"Boots, writes one line on the serial console, halts"}','[]','2026-12-25 00:39:12.215943','2026-12-25 00:39:12.301893');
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
INSERT INTO "instance_actions" VALUES(1,'6e91f88d-5b24-4774-b86f-a9744aafd3b1','create','req-bbef8d12-2a48-46b0-8f6f-49539da078aa','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-25 00:39:14.687437','2026-12-25 00:39:15.000614',NULL,'2026-12-25 00:39:14.687437','2026-12-25 00:39:15.000614');
INSERT INTO "instance_actions" VALUES(2,'b76fd4ca-0a06-4b19-905f-0e9aa8dbdff7','create','req-556016df-c9e0-4476-a6d7-80cdbee3e851','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-25 00:39:15.091924','2026-12-25 00:39:15.230696',NULL,'2026-12-25 00:39:15.091924','2026-12-25 00:39:15.230696');
INSERT INTO "instance_actions" VALUES(3,'7848f0ff-7bd1-4c82-9f15-b2c764013448','create','req-39d8292e-5d34-4277-a8f8-0ce5377f6055','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-25 00:39:15.290305','2026-12-25 00:39:15.445563',NULL,'2026-12-25 00:39:15.290305','2026-12-25 00:39:15.445563');
INSERT INTO "instance_actions" VALUES(4,'b8227610-8751-49a1-9153-05433645ffdf','create','req-d79eda79-8bab-4dde-9615-9638a06456c4','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-25 00:39:15.531728','2026-12-25 00:39:15.657554',NULL,'2026-12-25 00:39:15.531728','2026-12-25 00:39:15.657554');
INSERT INTO "instance_actions" VALUES(5,'f7b2ba51-b948-450a-92c6-6ff7627ad3c8','create','req-048cd6c3-3f11-4ae8-a9db-4d349e7fd07b','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-25 00:39:15.847477','2026-12-25 00:39:16.216944',NULL,'2026-12-25 00:39:15.847477','2026-12-25 00:39:16.216944');
INSERT INTO "instance_actions" VALUES(6,'8398d45e-f84e-4ca6-9d45-bdcde520cfc7','create','req-f9574ae5-183e-43f3-bf8a-73a8a55d1fda','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-25 00:39:16.326730','2026-12-25 00:39:16.480448',NULL,'2026-12-25 00:39:16.326730','2026-12-25 00:39:16.480448');
INSERT INTO "instance_actions" VALUES(7,'7ec39273-285b-458a-8894-715b0613024f','create','req-8f9a80f3-1255-4550-85f2-1d8b11a80f57','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-25 00:39:16.563946','2026-12-25 00:39:16.669424',NULL,'2026-12-25 00:39:16.563946','2026-12-25 00:39:16.669424');
INSERT INTO "instance_actions" VALUES(8,'7ec39273-285b-458a-8894-715b0613024f','stop','req-6bcde285-a686-446c-be39-9bd92ed29c7b','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-25 00:39:16.706719','2026-12-25 00:39:16.751508',NULL,'2026-12-25 00:39:16.706719','2026-12-25 00:39:16.751508');
INSERT INTO "instance_actions" VALUES(9,'b81dd975-c0f1-4c14-af92-8d46d2920156','create','req-af45b4bd-76f2-49ba-84cf-3d0a7a3ea45f','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-25 00:39:16.832781','2026-12-25 00:39:16.949509',NULL,'2026-12-25 00:39:16.832781','2026-12-25 00:39:16.949509');
INSERT INTO "instance_actions" VALUES(10,'b81dd975-c0f1-4c14-af92-8d46d2920156','delete','req-9736255d-15cb-49e7-a43c-a5861c8f914a','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-25 00:39:16.969051','2026-12-25 00:39:17.017679',NULL,'2026-12-25 00:39:16.969051','2026-12-25 00:39:17.017679');
INSERT INTO "instance_actions" VALUES(11,'be05b580-0041-4e51-8b32-79362175b5b6','create','req-90b0d0c5-b02e-41f0-876d-a91299884726','a0000000000000000000000000000001','a0000000000000000000000000000001','2026-12-25 00:39:17.091769','2026-12-25 00:39:17.152849','Error','2026-12-25 00:39:17.091769','2026-12-25 00:39:17.152849');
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
INSERT INTO "instance_actions_events" VALUES(1,1,'conductor_schedule_and_build_instances','2026-12-25 00:39:14.707943','2026-12-25 00:39:14.842556','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(2,1,'compute__do_build_and_run_instance','2026-12-25 00:39:14.854479','2026-12-25 00:39:15.000614','Success',NULL,'alias');
INSERT INTO "instance_actions_events" VALUES(3,2,'conductor_schedule_and_build_instances','2026-12-25 00:39:15.103262','2026-12-25 00:39:15.190689','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(4,2,'compute__do_build_and_run_instance','2026-12-25 00:39:15.201331','2026-12-25 00:39:15.230696','Success',NULL,'pci');
INSERT INTO "instance_actions_events" VALUES(5,3,'conductor_schedule_and_build_instances','2026-12-25 00:39:15.293688','2026-12-25 00:39:15.383533','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(6,3,'compute__do_build_and_run_instance','2026-12-25 00:39:15.384950','2026-12-25 00:39:15.445563','Success',NULL,'mdev');
INSERT INTO "instance_actions_events" VALUES(7,4,'conductor_schedule_and_build_instances','2026-12-25 00:39:15.538547','2026-12-25 00:39:15.631327','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(8,4,'compute__do_build_and_run_instance','2026-12-25 00:39:15.632141','2026-12-25 00:39:15.657554','Success',NULL,'vendor');
INSERT INTO "instance_actions_events" VALUES(9,5,'conductor_schedule_and_build_instances','2026-12-25 00:39:15.851491','2026-12-25 00:39:16.131232','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(10,5,'compute__do_build_and_run_instance','2026-12-25 00:39:16.135910','2026-12-25 00:39:16.216944','Success',NULL,'cyborg');
INSERT INTO "instance_actions_events" VALUES(11,6,'conductor_schedule_and_build_instances','2026-12-25 00:39:16.339029','2026-12-25 00:39:16.393253','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(12,6,'compute__do_build_and_run_instance','2026-12-25 00:39:16.400215','2026-12-25 00:39:16.480448','Success',NULL,'pci');
INSERT INTO "instance_actions_events" VALUES(13,7,'conductor_schedule_and_build_instances','2026-12-25 00:39:16.571335','2026-12-25 00:39:16.633340','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(14,7,'compute__do_build_and_run_instance','2026-12-25 00:39:16.641118','2026-12-25 00:39:16.669424','Success',NULL,'pci');
INSERT INTO "instance_actions_events" VALUES(15,8,'compute_stop_instance','2026-12-25 00:39:16.732537','2026-12-25 00:39:16.751388','Success',NULL,'pci');
INSERT INTO "instance_actions_events" VALUES(16,9,'conductor_schedule_and_build_instances','2026-12-25 00:39:16.839774','2026-12-25 00:39:16.921331','Success',NULL,NULL);
INSERT INTO "instance_actions_events" VALUES(17,9,'compute__do_build_and_run_instance','2026-12-25 00:39:16.931592','2026-12-25 00:39:16.949509','Success',NULL,'pci');
INSERT INTO "instance_actions_events" VALUES(18,10,'compute_terminate_instance','2026-12-25 00:39:16.971605','2026-12-25 00:39:17.017568','Success',NULL,'pci');
INSERT INTO "instance_actions_events" VALUES(19,11,'conductor_schedule_and_build_instances','2026-12-25 00:39:17.094758','2026-12-25 00:39:17.152849','Error','No valid host was found. 5 hosts considered: 5 refused by PciPassthroughFilter (4 hosts: the host has no free device; 1 host: 1 free device matches GPU (10de:1eb8 type-PCI), 8 wanted). 4 devices of GPU in all, 1 of them free',NULL);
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
INSERT INTO "instance_extra" VALUES(1,'6e91f88d-5b24-4774-b86f-a9744aafd3b1','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"9b545fa5-8da4-4015-befe-fb10df339df5","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:1"},"flavorid":"edf8713d-7292-4f53-9611-25293926fd49","id":1,"is_public":true,"memory_mb":512,"name":"alias","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(2,'b76fd4ca-0a06-4b19-905f-0e9aa8dbdff7','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"49c3664f-5762-4a34-a9c0-8cc15e45ff9d","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}','{"cells":[{"cpus":[],"host_cell":0,"id":0,"memory_mb":512,"page_request":null,"page_size_kb":null,"pinned_cpus":[0],"pinning":{"0":0},"reserved_cpus":[]}],"cpu_policy":"dedicated","emulator_isolate":false,"emulator_share":false,"kind":"guest","physnets":[],"thread_policy":null,"tunnels":false}','{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"hw:cpu_policy":"dedicated","pci_passthrough:alias":"GPU:1"},"flavorid":"1823e487-d1b8-427a-af4c-e3e5a3f4ca55","id":2,"is_public":true,"memory_mb":512,"name":"placement","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(3,'7848f0ff-7bd1-4c82-9f15-b2c764013448','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"resources:VGPU":"1"},"flavorid":"6c3e0566-9a66-4f1f-bbe2-2d3b5aa06be9","id":3,"is_public":true,"memory_mb":512,"name":"mdev","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(4,'b8227610-8751-49a1-9153-05433645ffdf','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"resources:CUSTOM_VF":"1"},"flavorid":"72e2f4b9-929c-43d2-9b0f-a676ffb98eff","id":4,"is_public":true,"memory_mb":512,"name":"vendor","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(5,'f7b2ba51-b948-450a-92c6-6ff7627ad3c8','{"requests":[]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"accel:device_profile":"gpu"},"flavorid":"ce5573b4-d517-442b-8d5d-dd54151798fc","id":5,"is_public":true,"memory_mb":512,"name":"cyborg","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(6,'8398d45e-f84e-4ca6-9d45-bdcde520cfc7','{"requests":[{"alias_name":null,"count":1,"numa_policy":null,"request_id":"1d8cd9fd-50fe-4f06-b2d1-db450f74dc2d","requester_id":"7672121e-1eca-4aba-95e5-932709f88fca","spec":[{"physical_network":"n1","remote_managed":"False"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"f88a2091-4c77-41c7-9d5b-aac55cb227ca","id":6,"is_public":true,"memory_mb":512,"name":"sriov","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(7,'7ec39273-285b-458a-8894-715b0613024f','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"cb84cd05-296f-44c5-8b22-ef61c69953be","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:1"},"flavorid":"b4340a55-4932-40a8-a3fb-982d84f8714f","id":7,"is_public":true,"memory_mb":512,"name":"stopped","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(8,'b81dd975-c0f1-4c14-af92-8d46d2920156','{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"77be8c14-4765-49fc-a04c-7cade86c245e","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:1"},"flavorid":"f78d5edc-f219-4e3a-a71b-1ee84bdf056f","id":8,"is_public":true,"memory_mb":512,"name":"deleted","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
INSERT INTO "instance_extra" VALUES(9,'be05b580-0041-4e51-8b32-79362175b5b6','{"requests":[{"alias_name":"GPU","count":8,"numa_policy":"legacy","request_id":"63f46ea6-6b7d-4f8d-966e-872cea98fb27","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]}',NULL,'{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:8"},"flavorid":"0fdfcf99-3532-4822-bab5-60982c5bf486","id":9,"is_public":true,"memory_mb":512,"name":"failed","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1}',NULL);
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
INSERT INTO "instance_faults" VALUES(1,'be05b580-0041-4e51-8b32-79362175b5b6',500,'No valid host was found. 5 hosts considered: 5 refused by PciPassthroughFilter (4 hosts: the host has no free device; 1 host: 1 free device matches GPU (10de:1eb8 type-PCI), 8 wanted). 4 devices of GPU in all, 1 of them free',NULL,NULL,'2026-12-25 00:39:17.152849',NULL);
CREATE TABLE instance_metadata (
	id INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	"key" VARCHAR(255) NOT NULL, 
	value VARCHAR(255), 
	CONSTRAINT pk_instance_metadata PRIMARY KEY (id), 
	CONSTRAINT uq_instance_metadata_instance_uuid_key UNIQUE (instance_uuid, "key")
);
INSERT INTO "instance_metadata" VALUES(1,'6e91f88d-5b24-4774-b86f-a9744aafd3b1','team','vision');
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
	updated_at DATETIME, 
	CONSTRAINT pk_instances PRIMARY KEY (id), 
	CONSTRAINT uq_instances_uuid UNIQUE (uuid)
);
INSERT INTO "instances" VALUES(1,'6e91f88d-5b24-4774-b86f-a9744aafd3b1','alias',NULL,'alias','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'edf8713d-7292-4f53-9611-25293926fd49','e13f9a68-7d9a-5c58-9812-a692cc94f492','alias','alias',2,1,512,1,0,0,NULL,NULL,1,NULL,'r-722a5910',0,0,NULL,'req-bbef8d12-2a48-46b0-8f6f-49539da078aa','2026-12-25 00:39:15.000614',NULL,0,NULL,'2026-12-25 00:39:14.687437','2026-12-25 00:39:15.000614');
INSERT INTO "instances" VALUES(2,'b76fd4ca-0a06-4b19-905f-0e9aa8dbdff7','placement',NULL,'placement','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'1823e487-d1b8-427a-af4c-e3e5a3f4ca55','e13f9a68-7d9a-5c58-9812-a692cc94f492','pci','pci',3,1,512,1,0,0,NULL,NULL,0,NULL,'r-3b6de856',0,0,NULL,'req-556016df-c9e0-4476-a6d7-80cdbee3e851','2026-12-25 00:39:15.230696',NULL,0,NULL,'2026-12-25 00:39:15.091924','2026-12-25 00:39:15.230696');
INSERT INTO "instances" VALUES(3,'7848f0ff-7bd1-4c82-9f15-b2c764013448','mdev',NULL,'mdev','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'6c3e0566-9a66-4f1f-bbe2-2d3b5aa06be9','e13f9a68-7d9a-5c58-9812-a692cc94f492','mdev','mdev',1,1,512,1,0,0,NULL,NULL,0,NULL,'r-e943dc83',0,0,NULL,'req-39d8292e-5d34-4277-a8f8-0ce5377f6055','2026-12-25 00:39:15.445563',NULL,0,NULL,'2026-12-25 00:39:15.290305','2026-12-25 00:39:15.445563');
INSERT INTO "instances" VALUES(4,'b8227610-8751-49a1-9153-05433645ffdf','vendor',NULL,'vendor','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'72e2f4b9-929c-43d2-9b0f-a676ffb98eff','e13f9a68-7d9a-5c58-9812-a692cc94f492','vendor','vendor',4,1,512,1,0,0,NULL,NULL,0,NULL,'r-f2b746aa',0,0,NULL,'req-d79eda79-8bab-4dde-9615-9638a06456c4','2026-12-25 00:39:15.657554',NULL,0,NULL,'2026-12-25 00:39:15.531728','2026-12-25 00:39:15.657554');
INSERT INTO "instances" VALUES(5,'f7b2ba51-b948-450a-92c6-6ff7627ad3c8','cyborg',NULL,'cyborg','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'ce5573b4-d517-442b-8d5d-dd54151798fc','e13f9a68-7d9a-5c58-9812-a692cc94f492','cyborg','cyborg',5,1,512,1,0,0,NULL,NULL,0,NULL,'r-1eb2e4d8',0,0,NULL,'req-048cd6c3-3f11-4ae8-a9db-4d349e7fd07b','2026-12-25 00:39:16.216944',NULL,0,NULL,'2026-12-25 00:39:15.847477','2026-12-25 00:39:16.216944');
INSERT INTO "instances" VALUES(6,'8398d45e-f84e-4ca6-9d45-bdcde520cfc7','sriov',NULL,'sriov','a0000000000000000000000000000001','a0000000000000000000000000000001','active',NULL,1,'f88a2091-4c77-41c7-9d5b-aac55cb227ca','e13f9a68-7d9a-5c58-9812-a692cc94f492','pci','pci',3,1,512,1,0,0,NULL,NULL,0,NULL,'r-9e2b9332',0,0,NULL,'req-f9574ae5-183e-43f3-bf8a-73a8a55d1fda','2026-12-25 00:39:16.480448',NULL,0,NULL,'2026-12-25 00:39:16.326730','2026-12-25 00:39:16.480448');
INSERT INTO "instances" VALUES(7,'7ec39273-285b-458a-8894-715b0613024f','stopped',NULL,'stopped','a0000000000000000000000000000001','a0000000000000000000000000000001','stopped',NULL,4,'b4340a55-4932-40a8-a3fb-982d84f8714f','e13f9a68-7d9a-5c58-9812-a692cc94f492','pci','pci',3,1,512,1,0,0,NULL,NULL,0,NULL,'r-a1729f22',0,0,NULL,'req-8f9a80f3-1255-4550-85f2-1d8b11a80f57','2026-12-25 00:39:16.669424',NULL,0,NULL,'2026-12-25 00:39:16.563946','2026-12-25 00:39:16.759257');
INSERT INTO "instances" VALUES(8,'b81dd975-c0f1-4c14-af92-8d46d2920156','deleted',NULL,'deleted','a0000000000000000000000000000001','a0000000000000000000000000000001','deleted',NULL,0,'f78d5edc-f219-4e3a-a71b-1ee84bdf056f','e13f9a68-7d9a-5c58-9812-a692cc94f492','pci','pci',3,1,512,1,0,0,NULL,NULL,0,NULL,'r-459da32a',0,0,NULL,'req-af45b4bd-76f2-49ba-84cf-3d0a7a3ea45f','2026-12-25 00:39:16.949509','2026-12-25 00:39:17.017679',8,'2026-12-25 00:39:17.017679','2026-12-25 00:39:16.832781','2026-12-25 00:39:17.017679');
INSERT INTO "instances" VALUES(9,'be05b580-0041-4e51-8b32-79362175b5b6','failed',NULL,'failed','a0000000000000000000000000000001','a0000000000000000000000000000001','error',NULL,0,'0fdfcf99-3532-4822-bab5-60982c5bf486','e13f9a68-7d9a-5c58-9812-a692cc94f492',NULL,NULL,NULL,1,512,1,0,0,NULL,NULL,0,NULL,'r-c710c62c',0,0,NULL,'req-90b0d0c5-b02e-41f0-876d-a91299884726',NULL,NULL,0,NULL,'2026-12-25 00:39:17.091769','2026-12-25 00:39:17.152849');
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
INSERT INTO "networks" VALUES('b4e0e120-24b1-57a2-9808-60f5d76f4ed2','data','a0000000000000000000000000000001',0,'flat','n1',NULL,'','2026-12-25 00:39:14.624917',NULL);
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
	updated_at DATETIME, fabric VARCHAR(255), switch VARCHAR(12), 
	CONSTRAINT pk_pci_devices PRIMARY KEY (id), 
	CONSTRAINT uq_pci_devices_compute_node_id_address_deleted UNIQUE (compute_node_id, address, deleted)
);
INSERT INTO "pci_devices" VALUES(1,'2feb38ab-60f2-4c2f-85f2-30f9cf97af1c',2,'0000:01:00.0','10de','1eb8','type-PCI','pci_0000_01_00_0','label_10de_1eb8','allocated','ok',NULL,NULL,'6e91f88d-5b24-4774-b86f-a9744aafd3b1','9b545fa5-8da4-4015-befe-fb10df339df5','{}',NULL,NULL,0,1,NULL,NULL,NULL,'{"class":"0x030200","driver":"vfio-pci","iommu_group":"0","iommu_members":"[\"0000:01:00.0\"]"}',NULL,0,NULL,'2026-12-25 00:39:12.708208','2026-12-25 00:39:15.006164',NULL,NULL);
INSERT INTO "pci_devices" VALUES(2,'d5bda03e-c083-4b9e-8b72-5d1686e6fc4d',3,'0000:01:00.0','10de','1eb8','type-PCI','pci_0000_01_00_0','label_10de_1eb8','allocated','ok',0,NULL,'b76fd4ca-0a06-4b19-905f-0e9aa8dbdff7','49c3664f-5762-4a34-a9c0-8cc15e45ff9d','{}',NULL,NULL,0,1,NULL,NULL,'9de66762-4b74-4339-bff7-691db4eda509','{"class":"0x030200","driver":"vfio-pci","iommu_group":"0","iommu_members":"[\"0000:01:00.0\"]","rp_uuid":"9de66762-4b74-4339-bff7-691db4eda509"}',NULL,0,NULL,'2026-12-25 00:39:12.734607','2026-12-25 00:39:15.237479',NULL,NULL);
INSERT INTO "pci_devices" VALUES(3,'9d181304-a8c6-4792-a43a-40667b70437f',3,'0000:02:00.0','10de','1eb8','type-PCI','pci_0000_02_00_0','label_10de_1eb8','allocated','ok',1,NULL,'7ec39273-285b-458a-8894-715b0613024f','cb84cd05-296f-44c5-8b22-ef61c69953be','{}',NULL,NULL,0,1,NULL,NULL,'99ca6fcf-29b1-4f46-8907-56f2c56d2c9f','{"class":"0x030200","driver":"vfio-pci","iommu_group":"1","iommu_members":"[\"0000:02:00.0\"]","rp_uuid":"99ca6fcf-29b1-4f46-8907-56f2c56d2c9f"}',NULL,0,NULL,'2026-12-25 00:39:12.734607','2026-12-25 00:39:16.669997',NULL,NULL);
INSERT INTO "pci_devices" VALUES(4,'fd565ac6-726d-4c00-9452-cc8fda40758c',3,'0000:03:00.0','10de','1eb8','type-PCI','pci_0000_03_00_0','label_10de_1eb8','available','ok',1,NULL,NULL,NULL,'{}',NULL,NULL,0,1,NULL,NULL,'8e41edb5-7015-4359-8a63-61cc4b688718','{"class":"0x030200","driver":"vfio-pci","iommu_group":"2","iommu_members":"[\"0000:03:00.0\"]","rp_uuid":"8e41edb5-7015-4359-8a63-61cc4b688718"}',NULL,0,NULL,'2026-12-25 00:39:12.734607','2026-12-25 00:39:17.017412',NULL,NULL);
INSERT INTO "pci_devices" VALUES(5,'89de4f10-db92-4459-893f-08a3762fa228',3,'0000:a1:00.1','15b3','101e','type-VF','pci_0000_a1_00_1','label_15b3_101e','available','ok',NULL,'0000:a1:00.0',NULL,NULL,'{"physical_network":"n1","remote_managed":"false"}',NULL,NULL,0,1,NULL,'p0',NULL,'{"capabilities":"{\"network\": [\"rx\", \"tx\", \"sg\", \"tso\", \"gso\", \"gro\", \"rxvlan\", \"txvlan\"], \"sriov\": {\"pf_mac_address\": \"02:00:9d:58:8a:02\", \"vf_num\": 0}}","class":"0x020000","driver":"mlx5_core","iommu_group":"4","iommu_members":"[\"0000:a1:00.1\"]","parent_ifname":"p0"}',NULL,0,NULL,'2026-12-25 00:39:12.734607',NULL,NULL,NULL);
INSERT INTO "pci_devices" VALUES(6,'cbba4f8d-099d-4d2c-8b16-8face94b947c',3,'0000:a1:00.2','15b3','101e','type-VF','pci_0000_a1_00_2','label_15b3_101e','allocated','ok',NULL,'0000:a1:00.0','8398d45e-f84e-4ca6-9d45-bdcde520cfc7','1d8cd9fd-50fe-4f06-b2d1-db450f74dc2d','{"physical_network":"n1","remote_managed":"false"}',NULL,NULL,0,1,NULL,'p0',NULL,'{"capabilities":"{\"network\": [\"rx\", \"tx\", \"sg\", \"tso\", \"gso\", \"gro\", \"rxvlan\", \"txvlan\"], \"sriov\": {\"pf_mac_address\": \"02:00:9d:58:8a:02\", \"vf_num\": 1}}","class":"0x020000","driver":"mlx5_core","iommu_group":"5","iommu_members":"[\"0000:a1:00.2\"]","parent_ifname":"p0"}',NULL,0,NULL,'2026-12-25 00:39:12.734607','2026-12-25 00:39:16.480903',NULL,NULL);
CREATE TABLE placement_consumers (
	instance_uuid VARCHAR(36) NOT NULL, 
	created_at DATETIME, 
	CONSTRAINT pk_placement_consumers PRIMARY KEY (instance_uuid)
);
INSERT INTO "placement_consumers" VALUES('6e91f88d-5b24-4774-b86f-a9744aafd3b1','2026-12-25 00:39:14.707943');
INSERT INTO "placement_consumers" VALUES('b76fd4ca-0a06-4b19-905f-0e9aa8dbdff7','2026-12-25 00:39:15.103262');
INSERT INTO "placement_consumers" VALUES('7848f0ff-7bd1-4c82-9f15-b2c764013448','2026-12-25 00:39:15.293688');
INSERT INTO "placement_consumers" VALUES('b8227610-8751-49a1-9153-05433645ffdf','2026-12-25 00:39:15.538547');
INSERT INTO "placement_consumers" VALUES('f7b2ba51-b948-450a-92c6-6ff7627ad3c8','2026-12-25 00:39:15.851491');
INSERT INTO "placement_consumers" VALUES('8398d45e-f84e-4ca6-9d45-bdcde520cfc7','2026-12-25 00:39:16.339029');
INSERT INTO "placement_consumers" VALUES('7ec39273-285b-458a-8894-715b0613024f','2026-12-25 00:39:16.571335');
CREATE TABLE placement_providers (
	uuid VARCHAR(36) NOT NULL, 
	compute_node_id INTEGER NOT NULL, 
	kind VARCHAR(32) NOT NULL, 
	name VARCHAR(200) NOT NULL, 
	generation BIGINT, 
	inventories TEXT NOT NULL, 
	traits TEXT NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_placement_providers PRIMARY KEY (uuid)
);
INSERT INTO "placement_providers" VALUES('f7c13fc0-3bda-41fd-bb16-ef276d0935d1',2,'root','alias',2,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":0,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":262144,"min_unit":1,"reserved":512,"step_size":1,"total":262144},"VCPU":{"allocation_ratio":4.0,"max_unit":64,"min_unit":1,"reserved":0,"step_size":1,"total":64}}','["COMPUTE_ACCELERATORS","COMPUTE_NODE","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","OWNER_NOVA"]','2026-12-25 00:39:13.005175','2026-12-25 00:39:13.155743');
INSERT INTO "placement_providers" VALUES('d32577ef-6744-4d7d-8171-653f2389acd1',4,'root','vendor',3,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":0,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":262144,"min_unit":1,"reserved":512,"step_size":1,"total":262144},"VCPU":{"allocation_ratio":4.0,"max_unit":64,"min_unit":1,"reserved":0,"step_size":1,"total":64}}','["COMPUTE_ACCELERATORS","COMPUTE_NODE","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","OWNER_NOVA"]','2026-12-25 00:39:13.027059','2026-12-25 00:39:15.821522');
INSERT INTO "placement_providers" VALUES('364097be-bda1-4936-8ea6-569845a134aa',4,'mdev','vendor_pci_0000_01_00_0',3,'{"CUSTOM_VF":{"allocation_ratio":1.0,"max_unit":2,"min_unit":1,"reserved":0,"step_size":1,"total":2}}','["OWNER_NOVA"]','2026-12-25 00:39:13.027059','2026-12-25 00:39:15.821522');
INSERT INTO "placement_providers" VALUES('68535fa2-24cf-423e-ad1d-3a2be41d8d1f',1,'root','mdev',3,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":0,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":262144,"min_unit":1,"reserved":512,"step_size":1,"total":262144},"VCPU":{"allocation_ratio":4.0,"max_unit":64,"min_unit":1,"reserved":0,"step_size":1,"total":64}}','["COMPUTE_ACCELERATORS","COMPUTE_NODE","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","OWNER_NOVA"]','2026-12-25 00:39:13.184182','2026-12-25 00:39:15.621776');
INSERT INTO "placement_providers" VALUES('66633706-ed7e-4c58-ba81-1588da513eb5',1,'mdev','mdev_pci_0000_01_00_0',3,'{"VGPU":{"allocation_ratio":1.0,"max_unit":2,"min_unit":1,"reserved":0,"step_size":1,"total":2}}','["OWNER_NOVA"]','2026-12-25 00:39:13.184182','2026-12-25 00:39:15.621776');
INSERT INTO "placement_providers" VALUES('14682e93-5186-407c-9546-cd2fcd780041',3,'root','pci',7,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":0,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":16384,"min_unit":1,"reserved":512,"step_size":1,"total":16384},"PCPU":{"allocation_ratio":1.0,"max_unit":8,"min_unit":1,"reserved":0,"step_size":1,"total":8},"VCPU":{"allocation_ratio":4.0,"max_unit":8,"min_unit":1,"reserved":0,"step_size":1,"total":8}}','["COMPUTE_ACCELERATORS","COMPUTE_NODE","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","OWNER_NOVA"]','2026-12-25 00:39:13.284825','2026-12-25 00:39:17.642751');
INSERT INTO "placement_providers" VALUES('9de66762-4b74-4339-bff7-691db4eda509',3,'pci','pci_0000:01:00.0',5,'{"CUSTOM_PCI_10DE_1EB8":{"allocation_ratio":1.0,"max_unit":1,"min_unit":1,"reserved":0,"step_size":1,"total":1}}','["COMPUTE_MANAGED_PCI_DEVICE","OWNER_NOVA"]','2026-12-25 00:39:13.284825','2026-12-25 00:39:17.538066');
INSERT INTO "placement_providers" VALUES('99ca6fcf-29b1-4f46-8907-56f2c56d2c9f',3,'pci','pci_0000:02:00.0',5,'{"CUSTOM_PCI_10DE_1EB8":{"allocation_ratio":1.0,"max_unit":1,"min_unit":1,"reserved":0,"step_size":1,"total":1}}','["COMPUTE_MANAGED_PCI_DEVICE","OWNER_NOVA"]','2026-12-25 00:39:13.284825','2026-12-25 00:39:17.538066');
INSERT INTO "placement_providers" VALUES('8e41edb5-7015-4359-8a63-61cc4b688718',3,'pci','pci_0000:03:00.0',2,'{"CUSTOM_PCI_10DE_1EB8":{"allocation_ratio":1.0,"max_unit":1,"min_unit":1,"reserved":0,"step_size":1,"total":1}}','["COMPUTE_MANAGED_PCI_DEVICE","OWNER_NOVA"]','2026-12-25 00:39:13.284825','2026-12-25 00:39:13.554724');
INSERT INTO "placement_providers" VALUES('cc1b0b0e-3ef9-4c62-a7b4-f2cb8a600fca',5,'root','cyborg',2,'{"DISK_GB":{"allocation_ratio":1.0,"max_unit":1000,"min_unit":1,"reserved":0,"step_size":1,"total":1000},"MEMORY_MB":{"allocation_ratio":1.0,"max_unit":262144,"min_unit":1,"reserved":512,"step_size":1,"total":262144},"VCPU":{"allocation_ratio":4.0,"max_unit":64,"min_unit":1,"reserved":0,"step_size":1,"total":64}}','["COMPUTE_ACCELERATORS","COMPUTE_NODE","COMPUTE_SOCKET_PCI_NUMA_AFFINITY","OWNER_NOVA"]','2026-12-25 00:39:13.348765','2026-12-25 00:39:13.493549');
INSERT INTO "placement_providers" VALUES('17ac1ab6-f027-479f-be58-d1e87bc4460b',5,'accelerator','cyborg_accelerator_0000:01:00.0',2,'{"PGPU":{"allocation_ratio":1.0,"max_unit":1,"min_unit":1,"reserved":0,"step_size":1,"total":1}}','["CUSTOM_GPU_PRODUCT_ID_1EB8","OWNER_CYBORG"]','2026-12-25 00:39:13.348765','2026-12-25 00:39:13.493549');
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
	updated_at DATETIME, 
	CONSTRAINT pk_ports PRIMARY KEY (id), 
	CONSTRAINT uq_ports_network_id_mac_address UNIQUE (network_id, mac_address)
);
INSERT INTO "ports" VALUES('7672121e-1eca-4aba-95e5-932709f88fca','','b4e0e120-24b1-57a2-9808-60f5d76f4ed2','a0000000000000000000000000000001','fa:16:3e:bf:d9:02','',1,'8398d45e-f84e-4ca6-9d45-bdcde520cfc7','compute:nova','[]','direct','{"capabilities":["rx","tx","sg","tso","gso","gro","rxvlan","txvlan"],"pci_slot":"0000:a1:00.2","pci_vendor_info":"15b3:101e","pf_mac_address":"02:00:9d:58:8a:02","physical_network":"n1","vf_num":1}','pci','hw_veb','{"connectivity":"l2","port_filter":false}',NULL,NULL,'2026-12-25 00:39:14.649666','2026-12-25 00:39:16.438165');
INSERT INTO "ports" VALUES('f12f7e77-9eea-4aa9-b4f8-89d3ca8eb0e5','','2584e2f5-2426-5f14-b40c-4dab63ddfb62','a0000000000000000000000000000001','fa:16:3e:13:7d:38','',1,'6e91f88d-5b24-4774-b86f-a9744aafd3b1','compute:nova','[]','normal','{}','alias','bridge','{"connectivity":"l2","port_filter":false}',NULL,NULL,'2026-12-25 00:39:14.961326',NULL);
CREATE TABLE provider_reports (
	compute_node_id INTEGER NOT NULL, 
	digest VARCHAR(64), 
	waiting BOOLEAN NOT NULL, 
	error TEXT, 
	updated_at DATETIME, 
	CONSTRAINT pk_provider_reports PRIMARY KEY (compute_node_id)
);
INSERT INTO "provider_reports" VALUES(1,'5285fec61a3ca52d5dcccf88c7cf03d65df8b56e9e252bade2085fb6deeb7556',0,NULL,'2026-12-25 00:39:15.626700');
INSERT INTO "provider_reports" VALUES(2,'52212872b5152e1231a16cdaf1f81f0741110e6b9ca05bfef380f945a231a69f',0,NULL,'2026-12-25 00:39:13.156498');
INSERT INTO "provider_reports" VALUES(3,'8c845cb325c5783ebc33132b030ee47b3f9cd8072837bf0b2c3625299165185e',0,NULL,'2026-12-25 00:39:17.652782');
INSERT INTO "provider_reports" VALUES(4,'68c95a2be8f93a6607565e1d8d39662593a75d8724a00f32a8e3c7735c3fa4f6',0,NULL,'2026-12-25 00:39:15.837761');
INSERT INTO "provider_reports" VALUES(5,'0de84b1a1724b0410747ec8889bf02f161fc7c56b587319ea54a8f0eed1c119e',0,NULL,'2026-12-25 00:39:13.494691');
CREATE TABLE request_specs (
	id INTEGER NOT NULL, 
	instance_uuid VARCHAR(36) NOT NULL, 
	spec TEXT NOT NULL, 
	created_at DATETIME, 
	updated_at DATETIME, 
	CONSTRAINT pk_request_specs PRIMARY KEY (id), 
	CONSTRAINT uq_request_specs_instance_uuid UNIQUE (instance_uuid)
);
INSERT INTO "request_specs" VALUES(1,'6e91f88d-5b24-4774-b86f-a9744aafd3b1','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:1"},"flavorid":"edf8713d-7292-4f53-9611-25293926fd49","id":1,"is_public":true,"memory_mb":512,"name":"alias","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["alias"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"6e91f88d-5b24-4774-b86f-a9744aafd3b1","networks":["default"],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"9b545fa5-8da4-4015-befe-fb10df339df5","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-25 00:39:14.687437',NULL);
INSERT INTO "request_specs" VALUES(2,'b76fd4ca-0a06-4b19-905f-0e9aa8dbdff7','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"hw:cpu_policy":"dedicated","pci_passthrough:alias":"GPU:1"},"flavorid":"1823e487-d1b8-427a-af4c-e3e5a3f4ca55","id":2,"is_public":true,"memory_mb":512,"name":"placement","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":["pci"],"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"b76fd4ca-0a06-4b19-905f-0e9aa8dbdff7","networks":[],"numa_topology":{"cells":[{"cpus":[],"host_cell":null,"id":0,"memory_mb":512,"page_request":null,"page_size_kb":null,"pinned_cpus":[0],"pinning":{},"reserved_cpus":[]}],"cpu_policy":"dedicated","emulator_isolate":false,"emulator_share":false,"kind":"guest","physnets":[],"thread_policy":null,"tunnels":false},"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"49c3664f-5762-4a34-a9c0-8cc15e45ff9d","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-25 00:39:15.091924',NULL);
INSERT INTO "request_specs" VALUES(3,'7848f0ff-7bd1-4c82-9f15-b2c764013448','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"resources:VGPU":"1"},"flavorid":"6c3e0566-9a66-4f1f-bbe2-2d3b5aa06be9","id":3,"is_public":true,"memory_mb":512,"name":"mdev","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"7848f0ff-7bd1-4c82-9f15-b2c764013448","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[{"aggregates":[],"forbidden_aggregates":[],"forbidden_traits":[],"provider_uuids":["66633706-ed7e-4c58-ba81-1588da513eb5"],"requester_id":null,"required_traits":[],"resources":{"VGPU":1},"use_same_provider":false}],"scheduler_hints":{}}','2026-12-25 00:39:15.290305','2026-12-25 00:39:15.381436');
INSERT INTO "request_specs" VALUES(4,'b8227610-8751-49a1-9153-05433645ffdf','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"resources:CUSTOM_VF":"1"},"flavorid":"72e2f4b9-929c-43d2-9b0f-a676ffb98eff","id":4,"is_public":true,"memory_mb":512,"name":"vendor","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"b8227610-8751-49a1-9153-05433645ffdf","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[{"aggregates":[],"forbidden_aggregates":[],"forbidden_traits":[],"provider_uuids":["364097be-bda1-4936-8ea6-569845a134aa"],"requester_id":null,"required_traits":[],"resources":{"CUSTOM_VF":1},"use_same_provider":false}],"scheduler_hints":{}}','2026-12-25 00:39:15.531728','2026-12-25 00:39:15.630183');
INSERT INTO "request_specs" VALUES(5,'f7b2ba51-b948-450a-92c6-6ff7627ad3c8','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"accel:device_profile":"gpu"},"flavorid":"ce5573b4-d517-442b-8d5d-dd54151798fc","id":5,"is_public":true,"memory_mb":512,"name":"cyborg","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"f7b2ba51-b948-450a-92c6-6ff7627ad3c8","networks":[],"numa_topology":null,"pci_requests":{"requests":[]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[{"aggregates":[],"forbidden_aggregates":[],"forbidden_traits":[],"provider_uuids":[],"requester_id":null,"required_traits":["COMPUTE_ACCELERATORS"],"resources":{},"use_same_provider":false},{"aggregates":[],"forbidden_aggregates":[],"forbidden_traits":["OWNER_NOVA"],"provider_uuids":["17ac1ab6-f027-479f-be58-d1e87bc4460b"],"requester_id":"device_profile_0","required_traits":[],"resources":{"PGPU":1},"use_same_provider":true}],"scheduler_hints":{}}','2026-12-25 00:39:15.847477','2026-12-25 00:39:15.958385');
INSERT INTO "request_specs" VALUES(6,'8398d45e-f84e-4ca6-9d45-bdcde520cfc7','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{},"flavorid":"f88a2091-4c77-41c7-9d5b-aac55cb227ca","id":6,"is_public":true,"memory_mb":512,"name":"sriov","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"8398d45e-f84e-4ca6-9d45-bdcde520cfc7","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":null,"count":1,"numa_policy":null,"request_id":"1d8cd9fd-50fe-4f06-b2d1-db450f74dc2d","requester_id":"7672121e-1eca-4aba-95e5-932709f88fca","spec":[{"physical_network":"n1","remote_managed":"False"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-25 00:39:16.326730',NULL);
INSERT INTO "request_specs" VALUES(7,'7ec39273-285b-458a-8894-715b0613024f','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:1"},"flavorid":"b4340a55-4932-40a8-a3fb-982d84f8714f","id":7,"is_public":true,"memory_mb":512,"name":"stopped","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"7ec39273-285b-458a-8894-715b0613024f","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"cb84cd05-296f-44c5-8b22-ef61c69953be","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-25 00:39:16.563946',NULL);
INSERT INTO "request_specs" VALUES(8,'b81dd975-c0f1-4c14-af92-8d46d2920156','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:1"},"flavorid":"f78d5edc-f219-4e3a-a71b-1ee84bdf056f","id":8,"is_public":true,"memory_mb":512,"name":"deleted","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"b81dd975-c0f1-4c14-af92-8d46d2920156","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":1,"numa_policy":"legacy","request_id":"77be8c14-4765-49fc-a04c-7cade86c245e","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-25 00:39:16.832781',NULL);
INSERT INTO "request_specs" VALUES(9,'be05b580-0041-4e51-8b32-79362175b5b6','{"availability_zone":null,"flavor":{"description":null,"disabled":false,"ephemeral_gb":0,"extra_specs":{"pci_passthrough:alias":"GPU:8"},"flavorid":"0fdfcf99-3532-4822-bab5-60982c5bf486","id":9,"is_public":true,"memory_mb":512,"name":"failed","root_gb":1,"rxtx_factor":1.0,"swap_mb":0,"vcpus":1},"force_hosts":null,"image":{"id":"e13f9a68-7d9a-5c58-9812-a692cc94f492","properties":{"description":"Boots, writes one line on the serial console, halts"}},"instance_uuid":"be05b580-0041-4e51-8b32-79362175b5b6","networks":[],"numa_topology":null,"pci_requests":{"requests":[{"alias_name":"GPU","count":8,"numa_policy":"legacy","request_id":"63f46ea6-6b7d-4f8d-966e-872cea98fb27","requester_id":null,"spec":[{"dev_type":"type-PCI","product_id":"1eb8","vendor_id":"10de"}]}]},"port_device_profiles":{},"project_id":"a0000000000000000000000000000001","requested_resources":[],"scheduler_hints":{}}','2026-12-25 00:39:17.091769',NULL);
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
	updated_at DATETIME, 
	CONSTRAINT pk_server_arqs PRIMARY KEY (id), 
	CONSTRAINT uq_server_arqs_arq_uuid UNIQUE (arq_uuid)
);
INSERT INTO "server_arqs" VALUES(1,'f7b2ba51-b948-450a-92c6-6ff7627ad3c8',5,'gpu','a0000000000000000000000000000001','device_profile_0',NULL,'e1ad9c9b-2b51-46df-83fd-26297e080806','cyborg','17ac1ab6-f027-479f-be58-d1e87bc4460b','completed','PCI','{"bus":"01","device":"00","domain":"0000","function":"0"}','8b0da69a-4c3d-4078-9170-6095a3b5a4f1','0000:01:00.0 [10de:1eb8]','2026-12-25 00:39:16.035061','2026-12-25 00:39:16.186148');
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
	updated_at DATETIME, 
	CONSTRAINT pk_services PRIMARY KEY (id), 
	CONSTRAINT uq_services_host_binary_deleted UNIQUE (host, binary, deleted), 
	CONSTRAINT uq_services_uuid UNIQUE (uuid)
);
INSERT INTO "services" VALUES(1,'f97d4010-c355-4772-ad2f-405b8b58553a','vm','nova-conductor','conductor',0,NULL,0,NULL,NULL,0,'2026-12-25 00:39:12.471826',NULL);
INSERT INTO "services" VALUES(2,'fb14119e-d36d-4d37-a296-2230be333012','vm','nova-scheduler','scheduler',0,NULL,0,NULL,NULL,0,'2026-12-25 00:39:12.474225',NULL);
INSERT INTO "services" VALUES(3,'a7d48c6a-21e9-4da2-a313-47e14b3768b3','pci','nova-compute','compute',0,NULL,0,NULL,NULL,0,'2026-12-25 00:39:12.548601',NULL);
INSERT INTO "services" VALUES(4,'7dda6cdc-c12c-422b-bb42-fb3045cba8a2','mdev','nova-compute','compute',0,NULL,0,NULL,NULL,0,'2026-12-25 00:39:12.548601',NULL);
INSERT INTO "services" VALUES(5,'6266c112-d80a-46c9-a700-c6d816c180b5','vendor','nova-compute','compute',0,NULL,0,NULL,NULL,0,'2026-12-25 00:39:12.548601',NULL);
INSERT INTO "services" VALUES(6,'54602ed6-e1dc-40a7-84fc-fde78ead3fab','cyborg','nova-compute','compute',0,NULL,0,NULL,NULL,0,'2026-12-25 00:39:12.548601',NULL);
INSERT INTO "services" VALUES(7,'5dcd0769-328d-49b5-b162-2aff7b30078a','alias','nova-compute','compute',0,NULL,0,NULL,NULL,0,'2026-12-25 00:39:12.548601',NULL);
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
INSERT INTO "tags" VALUES('6e91f88d-5b24-4774-b86f-a9744aafd3b1','old');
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
INSERT INTO "verdicts" VALUES(1,'6e91f88d-5b24-4774-b86f-a9744aafd3b1','req-bbef8d12-2a48-46b0-8f6f-49539da078aa',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null}',1,'["alias"]','2026-12-25 00:39:14.836865');
INSERT INTO "verdicts" VALUES(2,'b76fd4ca-0a06-4b19-905f-0e9aa8dbdff7','req-556016df-c9e0-4476-a6d7-80cdbee3e851',1,NULL,'chosen','chosen: GPU gets 0000:01:00.0','{"after":null,"before":null,"hint":null,"request":null}',1,'["pci"]','2026-12-25 00:39:15.188668');
INSERT INTO "verdicts" VALUES(3,'7848f0ff-7bd1-4c82-9f15-b2c764013448','req-39d8292e-5d34-4277-a8f8-0ce5377f6055',1,NULL,'chosen','chosen','{"after":null,"before":null,"hint":null,"request":null}',1,'["mdev"]','2026-12-25 00:39:15.380978');
INSERT INTO "verdicts" VALUES(4,'7848f0ff-7bd1-4c82-9f15-b2c764013448','req-39d8292e-5d34-4277-a8f8-0ce5377f6055',1,NULL,NULL,NULL,'{}',4,'["alias","pci","vendor","cyborg"]','2026-12-25 00:39:15.380978');
INSERT INTO "verdicts" VALUES(5,'b8227610-8751-49a1-9153-05433645ffdf','req-d79eda79-8bab-4dde-9615-9638a06456c4',1,NULL,'chosen','chosen','{"after":null,"before":null,"hint":null,"request":null}',1,'["vendor"]','2026-12-25 00:39:15.629777');
INSERT INTO "verdicts" VALUES(6,'b8227610-8751-49a1-9153-05433645ffdf','req-d79eda79-8bab-4dde-9615-9638a06456c4',1,NULL,NULL,NULL,'{}',4,'["mdev","alias","pci","cyborg"]','2026-12-25 00:39:15.629777');
INSERT INTO "verdicts" VALUES(7,'f7b2ba51-b948-450a-92c6-6ff7627ad3c8','req-048cd6c3-3f11-4ae8-a9db-4d349e7fd07b',1,NULL,'chosen','chosen','{"after":null,"before":null,"hint":null,"request":null}',1,'["cyborg"]','2026-12-25 00:39:15.957904');
INSERT INTO "verdicts" VALUES(8,'f7b2ba51-b948-450a-92c6-6ff7627ad3c8','req-048cd6c3-3f11-4ae8-a9db-4d349e7fd07b',1,NULL,NULL,NULL,'{}',4,'["mdev","alias","pci","vendor"]','2026-12-25 00:39:15.957904');
INSERT INTO "verdicts" VALUES(9,'8398d45e-f84e-4ca6-9d45-bdcde520cfc7','req-f9574ae5-183e-43f3-bf8a-73a8a55d1fda',1,'PciPassthroughFilter','pci.count','the host has no free device','{"after":0,"before":0,"hint":null,"request":"7672121e-1eca-4aba-95e5-932709f88fca"}',4,'["mdev","alias","vendor","cyborg"]','2026-12-25 00:39:16.392515');
INSERT INTO "verdicts" VALUES(10,'8398d45e-f84e-4ca6-9d45-bdcde520cfc7','req-f9574ae5-183e-43f3-bf8a-73a8a55d1fda',1,NULL,'chosen','chosen: 7672121e-1eca-4aba-95e5-932709f88fca gets 1 of 0000:a1:00.0 (1 of 2 on card 0000:a1:00.0)','{"after":null,"before":null,"hint":null,"request":null}',1,'["pci"]','2026-12-25 00:39:16.392515');
INSERT INTO "verdicts" VALUES(11,'7ec39273-285b-458a-8894-715b0613024f','req-8f9a80f3-1255-4550-85f2-1d8b11a80f57',1,'PciPassthroughFilter','pci.count','the host has no free device','{"after":0,"before":0,"hint":null,"request":"GPU"}',4,'["mdev","alias","vendor","cyborg"]','2026-12-25 00:39:16.632548');
INSERT INTO "verdicts" VALUES(12,'7ec39273-285b-458a-8894-715b0613024f','req-8f9a80f3-1255-4550-85f2-1d8b11a80f57',1,NULL,'chosen','chosen: GPU gets 0000:02:00.0 (1 of 2 on NUMA node 1)','{"after":null,"before":null,"hint":null,"request":null}',1,'["pci"]','2026-12-25 00:39:16.632548');
INSERT INTO "verdicts" VALUES(13,'b81dd975-c0f1-4c14-af92-8d46d2920156','req-af45b4bd-76f2-49ba-84cf-3d0a7a3ea45f',1,'PciPassthroughFilter','pci.count','the host has no free device','{"after":0,"before":0,"hint":null,"request":"GPU"}',4,'["mdev","alias","vendor","cyborg"]','2026-12-25 00:39:16.920503');
INSERT INTO "verdicts" VALUES(14,'b81dd975-c0f1-4c14-af92-8d46d2920156','req-af45b4bd-76f2-49ba-84cf-3d0a7a3ea45f',1,NULL,'chosen','chosen: GPU gets 0000:03:00.0 (1 of 2 on NUMA node 1)','{"after":null,"before":null,"hint":null,"request":null}',1,'["pci"]','2026-12-25 00:39:16.920503');
INSERT INTO "verdicts" VALUES(15,'be05b580-0041-4e51-8b32-79362175b5b6','req-90b0d0c5-b02e-41f0-876d-a91299884726',1,'PciPassthroughFilter','pci.count','the host has no free device','{"after":0,"before":0,"hint":null,"request":"GPU"}',4,'["mdev","alias","vendor","cyborg"]','2026-12-25 00:39:17.140112');
INSERT INTO "verdicts" VALUES(16,'be05b580-0041-4e51-8b32-79362175b5b6','req-90b0d0c5-b02e-41f0-876d-a91299884726',1,'PciPassthroughFilter','pci.properties','1 free device matches GPU (10de:1eb8 type-PCI), 8 wanted','{"after":1,"before":2,"hint":null,"request":"GPU"}',1,'["pci"]','2026-12-25 00:39:17.140112');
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
INSERT INTO "vgpu_cards" VALUES(3,1,'pci_0000_01_00_0','0000:01:00.0','mdev',1,'[{"available":1,"name":"nvidia-222","resource_class":"VGPU","total":2,"type":"nvidia-222"}]','{"VGPU":2}','[]');
INSERT INTO "vgpu_cards" VALUES(4,4,'pci_0000_01_00_0','0000:01:00.0','vfio',2,'[{"available":1,"name":"A40-4Q","resource_class":"CUSTOM_VF","total":2,"type":"nvidia-558"}]','{"CUSTOM_VF":2}','[]');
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
	updated_at DATETIME, 
	CONSTRAINT pk_vgpus PRIMARY KEY (id), 
	CONSTRAINT uq_vgpus_uuid UNIQUE (uuid)
);
INSERT INTO "vgpus" VALUES(1,'d39fc7a7-14de-489e-a8c3-b35c34c46e46',1,'mdev','pci_0000_01_00_0','pci_0000_01_00_0','nvidia-222','VGPU','7848f0ff-7bd1-4c82-9f15-b2c764013448','ready','2026-12-25 00:39:15.404441','2026-12-25 00:39:15.422967');
INSERT INTO "vgpus" VALUES(2,'d014942b-db30-4367-a862-27de1fba70e0',4,'vfio','pci_0000_01_00_0','pci_0000_01_00_1','nvidia-558','CUSTOM_VF','b8227610-8751-49a1-9153-05433645ffdf','ready','2026-12-25 00:39:15.647856','2026-12-25 00:39:15.651210');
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
	updated_at DATETIME, 
	CONSTRAINT pk_virtual_interfaces PRIMARY KEY (id)
);
INSERT INTO "virtual_interfaces" VALUES(1,'6e91f88d-5b24-4774-b86f-a9744aafd3b1','fa:16:3e:13:7d:38','default','2584e2f5-2426-5f14-b40c-4dab63ddfb62','f12f7e77-9eea-4aa9-b4f8-89d3ca8eb0e5',NULL,'normal',NULL,1,'[]','alias',NULL,'2026-12-25 00:39:14.687437','2026-12-25 00:39:14.962123');
INSERT INTO "virtual_interfaces" VALUES(2,'8398d45e-f84e-4ca6-9d45-bdcde520cfc7','fa:16:3e:bf:d9:02','data','b4e0e120-24b1-57a2-9808-60f5d76f4ed2','7672121e-1eca-4aba-95e5-932709f88fca',NULL,'direct','1d8cd9fd-50fe-4f06-b2d1-db450f74dc2d',0,'[]','pci',NULL,'2026-12-25 00:39:16.326730','2026-12-25 00:39:16.444622');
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
CREATE INDEX ix_instances_deleted_at ON instances (deleted_at);
CREATE INDEX ix_builds_state ON builds (state, host);
CREATE INDEX ix_server_arqs_hostname ON server_arqs (hostname);
COMMIT;
