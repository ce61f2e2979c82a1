"""jetbridge doctor and jetbridge scan --record: examine or record one host."""

from __future__ import annotations

import os
import shlex
import socket
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path, PosixPath
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.shared import completion
from jetbridge.cli.shared.extras import require_service
from jetbridge.cli.shared.failures import CliError
from jetbridge.cli.shared.findings import exit_on_error, report
from jetbridge.cli.shared.options import ConfigFile, Json
from jetbridge.cli.shared.output import cell, note, print_json, print_table, warn
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.client.locations import state_dir_or_default
from jetbridge.findings import ERROR, Finding
from jetbridge.model.networks.network_problems import ProbeStep

if TYPE_CHECKING:
    from jetbridge.diagnose.machine import Machine
    from jetbridge.diagnose.probe import Probe
    from jetbridge.views.diagnosis import DoctorReport

DEFAULT_FILES = (Path("/etc/jetbridge/jetbridge.conf"), Path("/etc/nova/nova.conf"))


@with_service
def doctor(
    service: Service,
    host: Annotated[
        str | None,
        typer.Option(
            "--host",
            help="Ask this host's agent, which uses its own configuration.",
            autocompletion=completion.hosts,
            show_default="this machine",
        ),
    ] = None,
    config_file: ConfigFile = None,
    as_json: Json = False,
    probe_network: Annotated[
        bool, typer.Option("--probe", help="Also send packets as a guest would, to the gateway and the other hosts.")
    ] = False,
) -> None:
    """Check whether a host can deliver its devices to guests.

    Checks the IOMMU, VFIO, groups, drivers, processes that hold a card, VFs,
    vGPU types, firmware, versions, permissions, free space and flavors. Needs no service, changes
    nothing, and exits with 1 if it finds an error. It reads
    /etc/jetbridge/jetbridge.conf or /etc/nova/nova.conf by default, and checks
    every GPU if no device is configured. It measures the state folder:
    --state-dir, or else the installed service's. On a joined host it also
    checks the link, and lists credentials that are no longer needed.

    It judges the routed network from routes and firewall rules. --probe also
    tries it from a scratch port, and names the step that fails.

    [bold]Examples[/bold]

      sudo jetbridge doctor

      jetbridge doctor --host gpu001 --json

      sudo jetbridge doctor --probe
    """
    if host is None:
        require_service("`jetbridge doctor` without --host")
        from jetbridge.diagnose.doctor import examine
        from jetbridge.diagnose.networks import own_refusal_findings
        from jetbridge.diagnose.platform import unchecked
        from jetbridge.diagnose.services import certificate_findings, helper_findings
        from jetbridge.install.flavor_check import flavor_findings
        from jetbridge.install.machine import helper_problem
        from jetbridge.virt.folders import GuestFolders
        from jetbridge.virt.routed.store import FOLDER as NETWORK_FOLDER

        folder = _state_folder(service.state_dir)
        files = _files(config_file)
        machine, probe = _this_machine(files, folder)
        if machine.settings.hosts_controller_only:
            for finding in certificate_findings(machine.settings):
                warn(f"{finding.cause}: {finding.fix}")
            raise CliError("this machine runs no guests ([hosts]controller_only). Check a host with --host NAME")
        link_check = _check_joined(machine, files, folder)
        machine.findings += helper_findings(machine.name, helper_problem(folder))
        machine.findings += flavor_findings(folder, machine.settings)
        if os.geteuid() and NETWORK_FOLDER.is_dir():
            unchecked(machine, "the guests' network", "run `sudo jetbridge doctor`, or add --host NAME")
        elif NETWORK_FOLDER.is_dir():
            machine.findings += own_refusal_findings(machine.name)
        guests = GuestFolders(PosixPath(folder, "instances"), machine.name)
        result: DoctorReport = examine(machine, probe, guests if service.state_dir or folder.is_dir() else None)
        result["checks"] = {**result["checks"], **link_check}
        steps = _probe_network_here() if probe_network else []
    else:
        client = service.connect()
        result = client.hosts.doctor(host)
        steps = [ProbeStep(**each) for each in client.hosts.probe_network(host)] if probe_network else []
    if steps:
        from jetbridge.diagnose.network_probe import probe_findings

        result["checks"] |= {f"Probe {step.name}": step.result for step in steps}
        known = [each["code"] for each in result["findings"]]
        result["findings"] += [each.to_message() for each in probe_findings(result["host"], steps, known)]
    findings = [Finding.from_message(each) for each in result["findings"]]
    if as_json:
        print_json(result)
        exit_on_error(findings)
        return
    for name, outcome in result["checks"].items():
        print(f"{name + ':':15} {cell(outcome)}")
    rows = [
        (each["address"], each["ids"], each["driver"], each["iommu_group"], each["deliverable"])
        for each in result["devices"]
    ]
    print_table(
        ("ADDRESS", "IDS", "DRIVER", "IOMMU_GROUP", "DELIVERABLE"), rows, empty="no device is selected for passthrough"
    )
    report(findings, as_json=False)


def _probe_network_here() -> list[ProbeStep]:
    from jetbridge.virt.routed.keeper import Keeper

    if os.geteuid():
        raise CliError("--probe needs root. Use sudo, or ask a host's agent with --host NAME")
    return Keeper().probe()


def record_this_machine(files: Sequence[Path] | None) -> Mapping[str, str]:
    from jetbridge.diagnose.record import record

    machine, probe = _this_machine(_files(files), _state_folder(None))
    if error := next((each for each in machine.findings if each.severity is ERROR), None):
        raise CliError(str(error))
    if not probe.hardware.documents:
        raise CliError("this machine shows no PCI function (a container, or not Linux?)")
    if probe.error:
        note(f"recorded from sysfs, so card serials and existing vGPUs are left out: {probe.error}")
    return record(probe, machine.settings)


def save_record(folder: Path, texts: Mapping[str, str], *, as_json: bool) -> None:
    """Write the files into a new or empty folder."""
    try:
        folder.mkdir(parents=True, exist_ok=True)
        if any(folder.iterdir()):
            raise CliError(f"--record {folder}: the folder is not empty. Name a new one")
        for name, text in texts.items():
            (folder / Path(name).name).write_text(text, encoding="utf-8")
    except OSError as error:
        raise CliError(f"--record {folder}: {error.strerror}") from None
    fleet = str(folder / "fleet.yaml")
    if as_json:
        print_json({"fleet": fleet, "files": sorted(texts)})
    else:
        print(f"Saved {len(texts)} files, with serials, MAC addresses and UUIDs replaced. To replay the host:")
        print(f"  jetbridge up --fleet {shlex.quote(fleet)} --state-dir {shlex.quote(f'{folder}-state')}")


def _state_folder(named: Path | None) -> Path:
    """Return --state-dir, else the installed service's state folder, else the user's default one."""
    from jetbridge.install.machine import state_of_host

    installed = state_of_host(Path("/"))
    return installed if named is None and os.path.isdir(installed) else state_dir_or_default(named)


def _files(named: Sequence[Path] | None) -> Sequence[Path]:
    """Return the --config-file paths, or else the first of ``DEFAULT_FILES`` that exists."""
    files = named or [path for path in DEFAULT_FILES if os.path.exists(path)][:1]
    if files and not named:
        note(f"using {files[0]}")
    return files


def _check_joined(machine: Machine, files: Sequence[Path], state: Path) -> dict[str, str]:
    """On a joined host, add the findings about its link and old credentials, and return the link's check."""
    from jetbridge.diagnose.joined import link_findings, old_credentials
    from jetbridge.service.host_process import link_state, own_credential

    with suppress(OSError):  # the folder may be another user's
        if own_credential(state):
            link = link_state(state, machine.name)
            machine.findings += [*link_findings(machine.name, link), *old_credentials(files, state)]
            return {"Link": link}
    return {}


def _this_machine(files: Sequence[Path], state_dir: Path) -> tuple[Machine, Probe]:
    from jetbridge.diagnose.lint import read_machine
    from jetbridge.diagnose.probe import probe_this_machine
    from jetbridge.service.host_name_file import stored_host_name

    machine = read_machine(files)
    name = machine.settings.host or socket.gethostname()
    with suppress(OSError):  # the folder may be another user's
        name = machine.settings.host or stored_host_name(state_dir) or name
    return replace(machine, name=name), probe_this_machine(name, machine.settings, state_dir)
