"""Check the database and RabbitMQ options, without connecting."""

from __future__ import annotations

from jetbridge.config.process_options import SECTION
from jetbridge.diagnose.machine import Machine
from jetbridge.findings import WARNING
from jetbridge.reasons import some

_TLS_OPTIONS = ("ssl_ca_file", "ssl_cert_file", "ssl_key_file", "ssl_version")


def check_connections(machine: Machine) -> None:
    settings = machine.settings
    if settings.database_connection:
        from jetbridge.db.url import parse  # slow to import, and a nova.conf never needs it

        with machine.checking("config.value", machine.locate("database", "connection")):
            parse(settings.database_connection)
    if settings.transport_url:
        location = machine.locate("DEFAULT", "transport_url")
        with machine.checking("config.value", location):
            _check_nodes(machine, settings.transport_url, location)
    for name in () if settings.oslo_messaging_rabbit_ssl else _TLS_OPTIONS:
        if getattr(settings, f"{SECTION}_{name}"):
            cause = f"[{SECTION}]{name} has no effect: ssl is off, so messages and the password are sent unencrypted"
            fix = f"set [{SECTION}]ssl = true, and put the TLS port into transport_url"
            machine.report("rabbit.no-tls", WARNING, machine.locate(SECTION, name), cause, fix)


def _check_nodes(machine: Machine, url: str, location: str) -> None:
    from jetbridge.rpc.broker import parse_transport_url

    nodes = parse_transport_url(url)
    guests = [node["hostname"] for node in nodes if node["userid"] == "guest"]
    if 0 < len(guests) < len(nodes):
        cause = f"transport_url logs in to {some(guests)} as guest, so a failover to there can be refused"
        machine.report("rabbit.login", WARNING, location, cause, "write USER:PASSWORD@ before every node")
    if len(nodes) == 2 and machine.settings.rabbit_quorum_queue:
        cause = "transport_url lists two nodes. In a cluster of two, quorum queues stop if either node stops"
        machine.report("rabbit.quorum", WARNING, location, cause, "run three nodes, and list them all")
