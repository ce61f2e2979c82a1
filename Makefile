# Two commands: `make demo` and `make test`. Each does all of its own set-up.
VENV := .venv
BIN := $(VENV)/bin
# The lab, guest, stock and OpenStack suites download what they build, and isolate their own machines.
PYTEST := scripts/offline $(BIN)/pytest
# One lock file serves every supported Python. The package needs one version of each library for all of them.
LOCK := $(BIN)/uv pip compile --quiet --universal --fork-strategy fewest --python-version 3.11 --generate-hashes --no-header $(if $(filter-out 0,$(UPGRADE)),--upgrade)

# The tests start hundreds of processes. Without cached bytecode, each would compile the project again.
export PYTHONDONTWRITEBYTECODE :=

.PHONY: demo test test-all test-slow setup-servers test-cyborg test-services test-placement test-kill test-load test-long check mutants lab lab-short clean setup setup-test setup-lab lock bench bench-devices test-peer setup-peer lock-peer

demo: setup
	@$(BIN)/jetbridge demo

test: setup-test check docs
	$(PYTEST) -n 3 --dist worksteal

test-all: test test-slow

.PHONY: test-changed
# The linters, and for TEST_SECONDS the tests that are nearest to what differs from the commit BASE.
test-changed: setup-servers check
	@scripts/offline $(BIN)/python -m scripts.nearest_tests --base $(or $(BASE),main) --seconds $(or $(TEST_SECONDS),150)

.PHONY: deb
# The package, in dist/. It is the same for every release that DEBIAN or UBUNTU names.
deb: setup
	@$(BIN)/python -m scripts.deb $(DEBIAN) $(UBUNTU)

.PHONY: test-package
# The demo on Python 3.11 to 3.14, and the unit tests on 3.12 and 3.14, from the unpacked package.
test-package: setup-test
	scripts/test-package

.PHONY: test-fresh setup-fresh test-release
# `make demo` and `make test` in a newly bootstrapped Debian root. DEBIAN is 12 or 13. Needs root.
test-fresh: setup-fresh
	lab/fresh-root $(or $(DEBIAN),13)

# Every suite, in up to half a day. RESUME=1 skips the tests that have passed, and SUITES="test-kill lab" runs only those.
test-release: setup
	$(BIN)/python -m scripts.suites release $(if $(filter-out 0,$(RESUME)),--resume) $(SUITES)

# The tests that `make test` leaves out: PostgreSQL, MariaDB, RabbitMQ and the slow system tests.
test-slow: setup-servers
	$(PYTEST) -n 3 --dist worksteal --slow

# The files of tests/system whose slow tests run in CI.
SLOW_IN_CI := forecast upgrade released_client simultaneous_requests lost_replies released_agent backups restore pages machine_pages randomised journey separate joined_hosts \
	openstacksdk promises preemption queue_models reservations routed_hosts fleet_size recent_releases \
	idle_gpus waiting ending_jobs advice_during_jobs term \
	job_submissions job_folders namesakes timeline card_errors gpu_layout \
	other_cards_for_members release firmware_backups channels clock_steps outages \
	vgpu exports joined_scale volumes_survive flavor_rules server_arguments job_commands \
	notice_rule sentences server_volumes streamed_restores cds queue power rescue ended_access \
	undelete network_upgrade small_size passed_drives gpu_hours upgraded_operations restored_protections network_of_new_site
.PHONY: test-slow-short
test-slow-short: setup-servers
	$(PYTEST) -n 3 --dist worksteal --slow $(SLOW_IN_CI:%=tests/system/test_%.py) tests/unit tests/contract

# The system tests of tests/system/deployments.py once more, with every service in a process of its own.
test-services: setup-servers
	JETBRIDGE_TEST_DEPLOYMENT=separate $(PYTEST) --all -n 2 --dist loadfile tests/system

.PHONY: test-joined
# The system tests of tests/system/deployments.py once more, with every host joined over the link.
test-joined: setup-servers
	JETBRIDGE_TEST_DEPLOYMENT=joined $(PYTEST) --all -n 3 --dist worksteal tests/system

# The Placement tests against an external Placement on PostgreSQL, and their races on MariaDB too.
test-placement: setup-servers
	JETBRIDGE_TEST_PLACEMENT=postgresql $(PYTEST) --all tests/system/test_placement_*.py
	JETBRIDGE_TEST_PLACEMENT=mariadb $(PYTEST) --all tests/system/test_placement_races.py

# SIGKILL at every moment of every step: docs/development/tests.md.
test-kill: setup-servers
	$(PYTEST) --all -n 3 --dist worksteal -m release tests/kill

.PHONY: test-kill-short
test-kill-short: setup-servers
	$(PYTEST) --all -m ci tests/kill

VGPU_CHURN := test_repeated_boots_and_deletes_leak_no_mdev_and_touch_no_foreign_one
# 200 servers at once on 100 devices, on every database, in one process and in many; races and restarts on database
# servers; and every test that is marked `long_only`.
test-load: setup-servers
	$(PYTEST) --all tests/long/test_load.py
	$(PYTEST) --long -m "not long_only" tests/system/test_boot_races.py tests/system/test_placement_races.py tests/system/test_database_restart.py "tests/system/test_vgpu.py::$(VGPU_CHURN)"
	$(PYTEST) --long -m long_only

.PHONY: test-failover
# Three RabbitMQ nodes that stop in turn, PostgreSQL behind PgBouncer, and a read-only MariaDB.
test-failover: setup-servers
	$(PYTEST) --all tests/long/test_rabbitmq_cluster.py tests/long/test_failover.py

# Randomised tests that take hours. SEED=NUMBER repeats a run.
test-long: setup-servers
	$(PYTEST) --all tests/long $(addprefix --ignore=tests/long/test_,load.py failover.py rabbitmq_cluster.py) $(if $(SEED),--seed $(SEED)) $(if $(OPERATIONS),--operations $(OPERATIONS))
	$(PYTEST) --timeout 0 --long tests/unit/compute/test_tracker_properties.py tests/system/test_api_properties.py tests/system/test_lying_host.py $(if $(SEED),--hypothesis-seed $(SEED))

.PHONY: test-repeatable
# Ten seeds of the simulated team, each run twice, give the same traces.
test-repeatable: setup-test
	$(PYTEST) --long -m long_only -n 2 tests/long/test_random_operations.py

.PHONY: test-team
# Ten seeds of the simulated team, two at a time. The first five have default settings.
SEEDS ?= 3 7 11 15 19 1 2 4 5 6
test-team: setup-test
	printf '%s\n' $(SEEDS) | xargs -P 2 -I SEED scripts/offline $(BIN)/python -m tests.long --seed SEED --operations $(or $(OPERATIONS),1000)

check: setup-test
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/mypy jetbridge
	$(BIN)/lint-imports
	$(BIN)/python -m scripts.code_rules
	shellcheck --check-sourced $$(find jetbridge -name "*.sh" -not -path "*/parts/*")

# Compares results with Nova's released package: docs/development/tests.md.
test-peer: setup-servers setup-peer
	$(PYTEST) --all tests/peer

# Figures beside Nova's, taken in one run: docs/reference/performance.md.
BENCHMARKS := commands decisions fit_quality packing queue_policy "queue_policy --team" "queue_policy --sweep" hand_over watchers forecast filter_pass dry_run aggregates server_pages deleted_servers pools numa_fit claim boots "boots --mode placement" "boots --mode vgpu --hosts 10" "boots --mode accelerator --hosts 10" device_boots joined_hosts agent_memory job_folders placement_boot disk_transfer joined_move tunnel routed_host routed_boot prepared_boot export backups backup_io guest_disk "idle_service --servers 200" console timeline open_page
bench: setup-lab setup-console setup-servers setup-peer
	@for name in $(BENCHMARKS); do echo "== $$name"; $(BIN)/python -m benchmarks.$$name || exit 1; done

# Boots by alias, vGPU and device profile on 1,000 mixed hosts. The first run keeps its hosts in .bench.
bench-devices: setup-test
	$(BIN)/python -m benchmarks.device_boots --kept .bench

# $(call each_release,SUITE,COMMAND) runs COMMAND against each release in tests/SUITE/releases, newest first, or against RELEASES.
each_release = for release in $(or $(RELEASES),$$(basename -s .in tests/$(1)/releases/*.in | sort -r)); do \
	echo "== OpenStack $$release"; scripts/install-release $(1) $$release && JETBRIDGE_TEST_RELEASE=$$release $(2) || exit 1; done

# The accelerator client against released Cyborgs.
test-cyborg: setup-servers
	@$(call each_release,cyborg,$(PYTEST) --all tests/cyborg)

# Real VFIO in an emulated machine: docs/development/lab.md.
lab: setup-lab
	$(BIN)/pytest tests/lab

.PHONY: test-guest test-guest-short
# Real libvirtd and Linux guests in private namespaces. Needs root.
test-guest: setup-lab setup-console
	$(BIN)/pytest --all tests/guest

test-guest-short: setup-lab
	$(BIN)/pytest --all -m ci tests/guest

.PHONY: test-training
# Real PyTorch in namespaces: between two hosts, and as a job with conda under systemd. Needs root and micromamba.
test-training: setup-lab
	@scripts/setup torch
	$(BIN)/pytest --long tests/guest/test_torchrun.py tests/guest/test_real_programs.py tests/guest/test_torch_check.py

.PHONY: test-driver
# The driver recipe with real apt and libcuda, its build of Debian's module, and `image prepare --research`. Needs root and micromamba.
test-driver: setup-lab
	$(BIN)/pytest --long $(addprefix tests/guest/test_,real_libcuda.py waiting_jobs.py driver_packages.py driver_build.py research_script.py)

lab-short: setup-lab
	$(BIN)/pytest tests/lab -m short

.PHONY: test-stock test-stock-short
# The tutorial on default Debian 12 and 13 hosts with AppArmor, in emulated machines. DEBIAN chooses one. Needs root.
test-stock: setup-lab
	$(BIN)/pytest tests/stock -m release $(if $(DEBIAN),-k debian$(DEBIAN))

test-stock-short: setup-lab
	$(BIN)/pytest tests/stock -k "TestOneBoot and debian12"

mutants: setup-test
	$(BIN)/python -m tests.mutants $(if $(SEED),--seed $(SEED))

setup: $(VENV)/.run
	@$(BIN)/versioningit --write >/dev/null
setup-test: $(VENV)/.test
setup-servers: $(VENV)/.servers
setup-lab: $(VENV)/.lab
setup-peer: $(VENV)/.peer
setup-fresh: setup
	@scripts/setup fresh

$(VENV)/.run: requirements.lock pyproject.toml .python-version scripts/setup
	@scripts/setup run
	@touch $@

$(VENV)/.test: $(VENV)/.run scripts/setup tests/system/released.lock
	@scripts/setup test
	@touch $@

$(VENV)/.servers: $(VENV)/.test scripts/setup
	@scripts/setup servers
	@touch $@

$(VENV)/.lab: $(VENV)/.test scripts/setup
	@scripts/setup lab
	@touch $@

$(VENV)/.peer: $(VENV)/.run scripts/setup tests/peer/requirements.lock
	@scripts/setup peer
	@touch $@

lock-peer: setup-test
	$(LOCK) -o tests/peer/requirements.lock tests/peer/requirements.in

# After a change of the dependencies in pyproject.toml: writes the lock file anew.
lock: setup-test
	$(LOCK) --extra dev -o requirements.lock pyproject.toml

.PHONY: check-locks
check-locks: setup
	$(BIN)/python -m scripts.check_locks

clean:
	rm -rf $(VENV) .venv-cyborg* .venv-openstack* .peer .lab .suites build *.egg-info tests/console/node_modules

.PHONY: docs reference

# Builds the manual into site/. A broken link fails the build.
docs: setup
	$(BIN)/mkdocs build --strict

# Regenerates the reference pages from the code.
reference: setup
	$(BIN)/python -m scripts.reference

.PHONY: test-console test-console-short setup-console
NODE_BIN := tests/console/node_modules/.bin

# The files of tests/console that run in CI.
CONSOLE_IN_CI := admin jobs list member metrics pages security timeline turns
test-console: CONSOLE_TESTS = tests/console
test-console-short: CONSOLE_TESTS = $(CONSOLE_IN_CI:%=tests/console/test_%.py)

# The web console's linter, type check and browser tests, and the metrics with promtool.
test-console test-console-short: setup-console
	$(NODE_BIN)/biome ci --error-on-warnings jetbridge/api/console/static
	$(NODE_BIN)/tsc -p tests/console
	$(PYTEST) $(CONSOLE_TESTS)

setup-console: $(VENV)/.console

$(VENV)/.console: $(VENV)/.run scripts/setup tests/console/package-lock.json
	@scripts/setup console
	@touch $@

.PHONY: test-clients test-clients-short setup-terraform setup-clients

# Real OpenTofu, Packer, Libcloud, fog and promtool against a service with TLS. Their real guest needs root.
test-clients: setup-terraform setup-clients setup-lab
	$(PYTEST) --all tests/clients --ignore tests/clients/test_real_guest.py
	$(BIN)/pytest --all tests/clients/test_real_guest.py

test-clients-short: setup-terraform
	$(PYTEST) --all -m ci tests/clients/test_terraform.py

setup-terraform: setup-test
	@scripts/setup terraform

setup-clients: setup-test
	@scripts/setup clients

.PHONY: test-small-client setup-windows

# The members' client alone in a new environment: on Linux, and on a Python for Windows under Wine. Needs micromamba.
test-small-client: setup-windows
	$(BIN)/python -m scripts.client_wheels
	$(PYTEST) --long tests/small_client

setup-windows: setup-test
	@scripts/setup windows

.PHONY: test-openstack setup-openstack test-tempest lock-openstack

# The released Keystone, Glance, Neutron, Placement, Cyborg and Horizon, and real guests on Open vSwitch. Needs root.
test-openstack: setup-servers setup-lab setup-openstack
	@$(call each_release,openstack,$(BIN)/pytest --all --timeout 1200 tests/openstack)

.PHONY: test-nova
# "If you run Nova" as a transcript, beside the released Nova. Needs root.
test-nova: setup-servers setup-lab setup-peer setup-openstack
	@scripts/install-release openstack 2026.2
	$(PYTEST) --all --timeout 2400 tests/beside_nova

setup-openstack: setup
	@scripts/setup openstack

# Tempest's compute API tests, without those in tests/tempest/excluded.yaml.
test-tempest: setup
	@scripts/install-release openstack 2026.2
	$(PYTEST) -s tests/tempest

lock-openstack: setup
	for input in tests/*/releases/*.in; do \
		$(LOCK) $$(sed -n 's/^# date: /--exclude-newer /p' $$input) -o $${input%.in}.lock $$input || exit 1; done
