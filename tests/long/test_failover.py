"""100 boots while RabbitMQ nodes or the database are lost. Every service runs with its default timeouts."""

import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing

import pytest

from jetbridge.config.settings import Settings
from tests.servers.databases import PgBouncer, Postgres
from tests.servers.rabbitmq import RabbitCluster
from tests.system.support.allocations import check_allocations
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.invariants import Journals, check_always, check_at_rest, usage_snapshot
from tests.system.support.separate import SeparateCloud

pytestmark = [pytest.mark.slow, pytest.mark.timeout(1800)]
BOOTS, HOSTS = 100, 12


@pytest.fixture
def stack():
    with ExitStack() as opened:
        yield opened


def launch(stack, folder, rabbit, **settings):
    cloud = SeparateCloud(folder, rabbit, Settings(**settings))
    cloud.write_fleet(fleet(*(host(f"h{n}", [gpu(bus + 1) for bus in range(n, BOOTS, HOSTS)]) for n in range(HOSTS))))
    cloud.make_schema()
    stack.callback(cloud.stop)
    cloud.start()
    cloud.deadline = cloud.client.timeout = 600.0
    return cloud


def boot_during(cloud, failures):
    """Boot a share of the servers during each failure, then delete them all. ``failures`` are (begin, end) pairs."""
    journals, before = Journals(cloud), usage_snapshot(cloud)
    flavor = cloud.flavor("gpu1", {"pci_passthrough:alias": "GPU:1"})
    servers = []
    with ThreadPoolExecutor(10) as pool:
        for turn, (begin, end) in enumerate(failures):
            booting = [pool.submit(cloud.boot, flavor, f"s{n}") for n in range(turn, BOOTS, len(failures))]
            booting[2].result()
            assert cloud.statuses().count("allocated") < len(servers) + len(booting), "the failure comes too late"
            begin()
            try:
                servers += pool.map(lambda each: cloud.wait(each.result(), "ACTIVE", "ERROR"), booting)
            finally:
                end()
            check_always(cloud)
        assert [server.get("fault") for server in servers if server["status"] != "ACTIVE"] == []
        ids = [server["id"] for server in servers]
        assert cloud.statuses() == ["allocated"] * BOOTS
        check_at_rest(cloud)
        journals.check()
        assert journals.given == BOOTS, "no guest was started twice"
        check_allocations(cloud, ids)
        list(pool.map(cloud.delete, ids))
        list(pool.map(cloud.wait_gone, ids))
    cloud.until(
        lambda: cloud.sql("SELECT count(*) FROM builds WHERE state IN ('running', 'queued')") == [(0,)],
        "all builds ended",
    )
    check_at_rest(cloud)
    assert usage_snapshot(cloud) == before
    check_allocations(cloud, ())


def test_each_of_three_rabbitmq_nodes_stops_in_turn(stack, tmp_path, database_server):
    cluster = stack.enter_context(closing(RabbitCluster(3)))
    cluster.start()
    url = database_server("postgresql").new_database()
    cloud = launch(stack, tmp_path, cluster, database_connection=url, rabbit_quorum_queue=True)
    assert cluster.nodes[0].waiting("quorum.conductor") == 0
    boot_during(cloud, [(node.stop, node.start) for node in cluster.nodes])


def test_postgresql_restarts_behind_pgbouncer(stack, tmp_path, database_server, rabbit):
    server = database_server("postgresql")
    pooler = stack.enter_context(PgBouncer(server, max_client_conn=500))
    cloud = launch(stack, tmp_path, rabbit, database_connection=pooler.url(server.new_database()))
    boot_during(cloud, [(server.restart, lambda: None), (lambda: server.restart(crash=True), lambda: None)])


def test_mariadb_is_read_only_for_four_seconds(stack, tmp_path, database_server, rabbit):
    server = database_server("mariadb")

    def fail_over():
        server.set_read_only(True)
        time.sleep(4)
        server.set_read_only(False)

    boot_during(launch(stack, tmp_path, rabbit, database_connection=server.new_database()), [(fail_over, lambda: None)])


class DefaultPostgres(Postgres):
    def command(self):
        return (*super().command(), "-c", "max_connections=100")


def test_twelve_agents_fit_a_default_postgresql_and_each_keeps_two_connections(stack, tmp_path, rabbit):
    server = stack.enter_context(closing(DefaultPostgres()))
    url = server.new_database()
    cloud = launch(stack, tmp_path, rabbit, database_connection=url)
    agents = [f"h{n}" for n in range(HOSTS)]
    for role in ("compute", "compute-2"):
        cloud.kill(role)
    config = tmp_path / "jetbridge.conf"
    shared = config.read_text()
    for name in agents:
        config.write_text(shared.replace(url, f"{url}&application_name={name}"))
        cloud.start_service(name, ["compute", "--host", name])
        cloud.wait_ready(name)
    boot_during(cloud, [(lambda: None, lambda: None)])

    def held():
        return dict(server.admin("SELECT application_name, count(*) FROM pg_stat_activity GROUP BY 1"))

    cloud.until(lambda: set(map(held().get, agents)) <= {1, 2}, "each agent has one or two connections", held)
