"""Puts a server's recipes on its config drive, and follows them from each start to the guest's results."""

from __future__ import annotations

import logging
from collections.abc import Collection, Iterable
from functools import partial

from jetbridge.compute import jobs, store
from jetbridge.compute.devices.base import FollowUp
from jetbridge.compute.devices.functions import device_reports
from jetbridge.compute.host import AgentHost, log_fields
from jetbridge.config.device_options import read_nvlink_options
from jetbridge.config.recipe_options import NO_MIRROR
from jetbridge.db import pci_devices, servers
from jetbridge.errors import JetbridgeError, NotSupported
from jetbridge.model.claim import Claim
from jetbridge.model.context import RequestContext
from jetbridge.model.cuda import Nvlink
from jetbridge.model.recipe_report import RecipeReport, after_reading
from jetbridge.model.recipes import RECIPES_KEY, accepts_licence, requested
from jetbridge.model.server import PowerState, Server, TaskState
from jetbridge.pci import gpu_models
from jetbridge.virt.children import PCI_DEVICES
from jetbridge.virt.hostfacts import SysfsFacts
from jetbridge.virt.in_guest.recipe_script import Downloads, recipe_script
from jetbridge.virt.usage import read_usage

logger = logging.getLogger(__name__)


def script(host: AgentHost, context: RequestContext, claim: Claim, admin_user: str) -> bytes:
    """Return the recipes for the claim's next start, with what only the host knows about its GPUs."""
    metadata, settings, mirror = claim.server.metadata, host.settings, host.settings.recipes_nvidia_mirror
    functions = host.functions_of(claim)
    ids = {address: SysfsFacts(host.files).pf_ids(address) or ("", "") for address in functions.values()}
    nvidia = {key: address for key, address in functions.items() if ids[address][0] == gpu_models.NVIDIA}
    has_vgpu = any(key != address or _is_vf(host, address) for key, address in nvidia.items())
    may_be_switched = not has_vgpu and any(map(gpu_models.may_have_nvswitches, ids.values()))
    return recipe_script(
        requested(metadata),
        admin_user,
        accepts_nvidia=accepts_licence(metadata),
        has_vgpu=has_vgpu,
        job=jobs.for_drive(host, context, claim.server),
        nvlink=_nvlink(host, context, claim, ids.keys()) if may_be_switched else Nvlink.UNSWITCHED,
        downloads=Downloads(
            None if mirror == NO_MIRROR else mirror, settings.recipes_nvidia_branch, settings.recipes_proxy
        ),
    )


def _is_vf(host: AgentHost, address: str) -> bool:
    return host.files.read_link(f"{PCI_DEVICES}/{address}/physfn") is not None


def _nvlink(host: AgentHost, context: RequestContext, claim: Claim, addresses: Collection[str]) -> Nvlink:
    reports = device_reports(host, context, claim.server.uuid)
    held = {address: reports[address] for address in addresses if address in reports}
    switched = {address for address, report in held.items() if gpu_models.has_nvswitches(report, reports)}
    if not switched:
        return Nvlink.UNSWITCHED
    groups, _ = read_nvlink_options(host.settings)
    if (
        any(map(gpu_models.is_nvswitch, held.values()))
        or any(switch in held for group in groups for switch in group.switches)
        or any(usage.manages_nvswitches for usage in read_usage(held.keys() - switched, host.files).values())
    ):
        return Nvlink.SWITCHES
    # Partitions are activated for [pci]device_spec's devices, and not for accelerators.
    with host.database.read() as conn:
        is_partitioned = any(device.address in switched for device in pci_devices.of_claim(conn, claim))
    return Nvlink.PARTITION if is_partitioned and host.fabric_manager is not None else Nvlink.OFF


def are_wanted(server: Server) -> bool:
    """Return whether the guest gets the script, which also starts a job."""
    return RECIPES_KEY in server.metadata or (server.job is not None and server.job.is_in_guest)


def concern(server: Server) -> bool:
    """Return whether the server gets the script, or may have an earlier one on its drive."""
    return are_wanted(server) or server.recipe_report is not None or server.job is not None


def record_start(host: AgentHost, server: Server) -> None:
    """Drop the results of the guest's previous run."""
    report = None
    if are_wanted(server):
        before = None if server.task_state is TaskState.REBUILDING else server.recipe_report
        report = RecipeReport(host.now(), requested(server.metadata), login_name=before.login_name if before else None)
        host.follow_ups.add(FollowUp.CONSOLES)
    host.database.write(partial(servers.set_recipe_report, uuid=server.uuid, report=report))


def check_awaited(host: AgentHost, placed: Iterable[Server]) -> bool:
    """Record what the booting guests have reported. Return whether any is expected to report more soon."""
    now, awaited = host.now(), False
    for server in placed:
        if server.recipe_report is not None and server.recipe_report.is_awaited(now):
            awaited |= _check(host, server)
    return awaited


def check(host: AgentHost, placed: Iterable[Server]) -> None:
    """Record what the host's guests have reported. A log can have megabytes, so it is read only if it has changed."""
    now = host.now()
    followed = {
        server.uuid: server
        for server in placed
        if (report := server.recipe_report) is not None
        and server.power_state is PowerState.RUNNING
        and (report.is_awaited(now) or report.may_change(requested(server.metadata), now))
    }
    for uuid in host.read_consoles.keys() - followed.keys():
        host.read_consoles.pop(uuid, None)
    stamps = _stamps(host, [server.folder for server in followed.values()])
    for uuid, server in followed.items():
        stamp = stamps.get(server.folder)
        if host.read_consoles.get(uuid) != (stamp, server.recipe_report):
            _check(host, server, stamp)


def _stamps(host: AgentHost, folders: list[str]) -> dict[str, str]:
    try:
        return host.connection.folders.console_log_stamps(folders) if folders else {}
    except NotSupported:  # an older agent, whose logs are read each time
        return {}


def _check(host: AgentHost, seen: Server, stamp: str | None = None) -> bool:
    if seen.task_state is not None:  # it may be starting
        return seen.task_state is not TaskState.DELETING
    if seen.power_state is not PowerState.RUNNING or seen.rescue_image is not None:
        return False
    with host.locks.try_hold(seen.uuid) as free:
        if not free:
            return True
        server = store.server(host, seen.uuid)
        if server is None or server.recipe_report is None or server.host != host.name:
            return False
        try:
            console = host.connection.console_log(server.folder)
        except JetbridgeError as error:
            fields = log_fields(None, server.uuid)
            logger.warning("Could not read the console of server %s: %s", server.uuid, error, extra=fields)
            return False  # the periodic pass tries again
        report = after_reading(server.recipe_report, console, host.now())
        if report != server.recipe_report:
            host.database.write(partial(servers.set_recipe_report, uuid=server.uuid, report=report))
        if stamp is not None:
            host.read_consoles[server.uuid] = stamp, report
        return report.is_awaited(host.now())
