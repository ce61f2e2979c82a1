"""The bus methods with which an agent examines and records its host."""

from __future__ import annotations

from dataclasses import asdict

from jetbridge.compute.host import AgentHost
from jetbridge.compute.host_checks import helper_problem
from jetbridge.db import compute_nodes, device_health, kinds, pci_devices, servers
from jetbridge.diagnose.doctor import examine
from jetbridge.diagnose.hardware import describe_hardware, untested_functions
from jetbridge.diagnose.machine import Machine
from jetbridge.diagnose.networks import sync_findings
from jetbridge.diagnose.platform import check_space
from jetbridge.diagnose.probe import Probe, probe_through
from jetbridge.diagnose.record import record
from jetbridge.diagnose.services import helper_findings
from jetbridge.model.context import RequestContext
from jetbridge.rpc import replies
from jetbridge.rpc.bus import Handler, Payload
from jetbridge.virt.read_ahead import read_ahead


def diagnosis_handlers(host: AgentHost) -> dict[str, Handler]:
    def probe() -> Probe:
        return probe_through(host.connection, host.files, host.settings)

    def doctor(context: RequestContext, payload: Payload) -> replies.Examination:
        with host.database.read() as conn:
            records = device_health.of_node(conn, compute_nodes.of_host(conn, host.name).id)
        holds = {address: each.hold for address, each in records.items() if each.hold}
        is_real = host.is_real()
        machine, folders = Machine(host.name, host.settings, holds=holds), host.connection.folders
        machine.findings += helper_findings(host.name, helper_problem(host.files))
        machine.findings += sync_findings(host.name, host.routed_network.problem)
        if not is_real:  # the only check of the folder that applies to a simulated host
            check_space(machine, folders)
        return examine(machine, probe(), folders if is_real else None)

    def hardware(context: RequestContext, payload: Payload) -> replies.Hardware:
        uuid, guest, held = payload.get("server_uuid"), None, []
        with host.database.read() as conn:
            configured = [each.device.address for each in pci_devices.listing(conn, host=host.name)]
            if uuid:
                server = servers.get(conn, uuid)
                guest = (server.domain_name, server.uuid)
                if server.host == host.name:
                    held = kinds.of_servers(conn, [uuid])[uuid]["held_as"]
        files = read_ahead(host.files, "self-test")
        return describe_hardware(files, held or untested_functions(files, configured), guest)

    def probe_network(context: RequestContext, payload: Payload) -> replies.NetworkProbe:
        steps = host.connection.routing.probe()
        return {"steps": [{"name": step.name, "passed": step.passed, "result": step.result} for step in steps]}

    def network_refusals(context: RequestContext, payload: Payload) -> replies.NetworkRefusals:
        return {"refusals": [asdict(each) for each in host.connection.routing.refusals()]}

    return {
        "doctor": doctor,
        "network_refusals": network_refusals,
        "probe_network": probe_network,
        "describe_hardware": hardware,
        "record_host": lambda context, payload: {"files": record(probe(), host.settings)},
    }
