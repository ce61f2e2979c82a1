"""jetbridge scan: every PCI function of a host, and the lines to paste for those that can be passed through."""

from __future__ import annotations

import json
import os
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from jetbridge.cli.machine.doctor import record_this_machine, save_record
from jetbridge.cli.shared import completion
from jetbridge.cli.shared.extras import require_service
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.cli.shared.output import note, warn
from jetbridge.cli.shared.service import Service, with_service
from jetbridge.client.locations import SYSTEM
from jetbridge.errors import JetbridgeError

if TYPE_CHECKING:
    from jetbridge.client.api import Client
    from jetbridge.views.scan import ScannedFunctionView


@with_service
def scan(
    service: Service,
    host: Annotated[
        str | None,
        typer.Option(
            "--host", help="A host of the service.", autocompletion=completion.hosts, show_default="this machine"
        ),
    ] = None,
    as_json: Json = False,
    nvlink: Annotated[
        bool, typer.Option("--nvlink", help="Print the options and steps that give servers NVLink instead.")
    ] = False,
    record: Annotated[
        Path | None,
        typer.Option(
            "--record", metavar="DIR", help="Save the host and its device options as an anonymised fleet file."
        ),
    ] = None,
    config_file: Annotated[
        list[Path] | None, typer.Option("--config-file", help="With --record: the configuration of this machine.")
    ] = None,
) -> None:
    """List a host's PCI functions and propose passthrough configuration.

    Shows each function's driver, IOMMU group and NUMA node, and any problem that
    prevents passthrough. Prints [bold]device_spec[/bold], [bold]alias[/bold] and flavor lines for the
    suitable devices. Changes nothing. Without --host it reads this machine's
    sysfs, and needs neither the service nor libvirt.

    [bold]Examples[/bold]

      jetbridge scan

      jetbridge scan --nvlink --host gpu001

      jetbridge scan --record gpu001 --config-file /etc/nova/nova.conf

      jetbridge scan --host gpu001 --json | jq -r '.[].suggestion | select(. and .caution == null).device_spec'
    """
    from jetbridge.cli.shared.output import print_json, print_table

    if host is None:
        require_service("`jetbridge scan` without --host")
    if config_file and (record is None or host):
        raise CliError("--config-file needs --record, and cannot be combined with --host", USAGE)
    if record and nvlink:
        raise CliError("use either --record or --nvlink", USAGE)
    if record is not None:
        texts = record_this_machine(config_file) if host is None else service.connect().hosts.record(host)
        save_record(record, texts, as_json=as_json)
        return
    if nvlink:
        if host is None:
            _print_nvlink(as_json=as_json)
        else:
            _print_nvlink_of_host(service.connect(), host, as_json=as_json)
        return
    functions = this_machine() if host is None else service.connect().hosts.scan(host)
    if as_json:
        print_json(functions)
        return
    columns = ("ADDRESS", "IDS", "TYPE", "NUMA", "IOMMU", "DRIVER", "CLASS", "NAME")
    rows = [
        (
            each["address"],
            f"{each['vendor_id']}:{each['product_id']}",
            each["dev_type"],
            each["numa_node"],
            each["iommu_group"],
            each["driver"],
            each["class_name"],
            each["name"],
        )
        for each in functions
    ]
    print_table(
        columns, rows, empty=f"{host or 'this machine'} has no PCI functions", optional=("TYPE", "NUMA", "CLASS")
    )
    _print_notes(functions)


def this_machine() -> list[ScannedFunctionView]:
    """Scan this machine's sysfs. Raises ``CliError`` if it has no PCI devices."""
    from jetbridge.virt.libvirt.files import LocalHostFiles
    from jetbridge.virt.scan import scan as scan_documents
    from jetbridge.virt.sysfs_documents import DEVICES, pci_documents

    files = LocalHostFiles()
    documents = pci_documents(files)
    if not documents:
        raise CliError(f"{DEVICES} lists no PCI function on this machine (a container, or not Linux?)")
    if os.geteuid():
        note("run `sudo jetbridge scan` to see the devices that other users' processes hold")
    return [function.to_json() for function in scan_documents(documents, files)]


def _print_nvlink(*, as_json: bool) -> None:
    from jetbridge.cli.machine import nvlink_steps
    from jetbridge.cli.shared.output import print_json

    board = None
    with suppress(CliError):  # NVML may still see the GPUs
        board = nvlink_steps.find_board(this_machine())
    linked, modules = _read_nvlink(is_optional=board is not None)
    groups = [{"name": f"nvlink{number}", "gpus": gpus} for number, gpus in enumerate(linked)]
    if as_json:
        of_board = {"whole_board_options": board.whole_board_options} if board else {}
        print_json({"nvlink_group": groups, "nvlink_module_ids": modules, **of_board})
    elif board:  # a group without its switches would give no NVLink
        typer.echo("\n".join(nvlink_steps.steps(board, modules, None)))
    else:
        typer.echo("\n".join(["[pci]", *_nvlink_options(groups, modules)]))


def _nvlink_options(groups: Iterable[object], modules: Mapping[int, str]) -> list[str]:
    from jetbridge.cli.machine.nvlink_steps import module_option

    lines = [f"nvlink_group = {json.dumps(group)}" for group in groups] or ["# NVML reports no active NVLink."]
    if modules:
        lines += [
            "# If Fabric Manager runs with FABRIC_MODE=1:",
            "#fabric_manager_command = fmpm",
            f"#{module_option(modules)}",
        ]
    return lines


def _read_nvlink(*, is_optional: bool) -> tuple[list[list[str]], dict[int, str]]:
    from jetbridge.install.boot_files import BootFiles
    from jetbridge.virt.nvml import read_nvlink

    if recorded := BootFiles(SYSTEM).recorded_nvlink():
        note("this is what NVML reported before `jetbridge bind` took the GPUs from the nvidia driver")
        return recorded
    try:
        return read_nvlink(warn)
    except JetbridgeError:
        if is_optional:
            return [], {}
        raise


def _print_nvlink_of_host(client: Client, host: str, *, as_json: bool) -> None:
    from jetbridge.cli.machine import nvlink_steps
    from jetbridge.cli.shared.output import print_json

    board = nvlink_steps.find_board(client.hosts.scan(host))
    if board is None:
        raise CliError(f"{host} has no HGX board. For NVLink bridges, run the command on that host, without --host")
    effects = client.hosts.nvlink_effects(host)
    if as_json:
        print_json({"whole_board_options": board.whole_board_options, "ruled_out": effects})
    else:
        typer.echo("\n".join(nvlink_steps.steps(board, {}, effects, host)))


def _print_notes(functions: Iterable[ScannedFunctionView]) -> None:
    from jetbridge.cli.shared.output import console

    out = console()
    for warning in dict.fromkeys(warning for function in functions for warning in function["warnings"]):
        out.print(f"! {warning}", style="yellow")
    lines = suggested_config_lines(functions)
    if not lines:
        out.print("None of these devices is suitable for passthrough.")
    for line in lines:
        out.print(line, style="dim" if line.startswith("#") else None, soft_wrap=True)


def suggested_config_lines(functions: Iterable[ScannedFunctionView]) -> list[str]:
    """Return the configuration lines of all suggested devices, and the flavor property of each kind."""
    from jetbridge.formats.config_lines import VGPU_LINES

    suggested = [(function, function["suggestion"]) for function in functions if function["suggestion"]]
    if not suggested:
        return []
    flavor_by_alias: dict[str, str] = {}
    lines = [
        "",
        "# Add to the configuration of the host and the API. Omit devices that guests must not get:",
        "[pci]",
    ]
    for function, suggestion in suggested:
        if suggestion["caution"]:
            lines += [f"# {function['address']} {function['name']}, {suggestion['caution']}:"]
            specs = (suggestion["device_spec"], *suggestion["companion_specs"])
            lines += [f"#{line}" for line in (*specs, suggestion["alias"])]
        else:
            lines += [f"# {function['address']} {function['name']}", suggestion["device_spec"]]
            lines += suggestion["companion_specs"]
            flavor_by_alias.setdefault(suggestion["alias"], suggestion["flavor"])
    lines += list(flavor_by_alias)
    if any(function["for_vgpus"] for function, _ in suggested):
        lines += VGPU_LINES
    if not flavor_by_alias:
        return lines
    lines += ["", "# Into a flavor, one of:"]
    lines += [f"openstack flavor set FLAVOR --property {flavor}" for flavor in flavor_by_alias.values()]
    return lines
