"""jetbridge demo: boots and deletes servers and prints each stage."""

from __future__ import annotations

import contextlib
import queue
import shutil
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from jetbridge.cli.machine.demo.fleet_options import with_options
from jetbridge.cli.machine.demo.printer import Printer
from jetbridge.cli.machine.up import parse_port
from jetbridge.cli.shared.failures import USAGE, CliError
from jetbridge.cli.shared.options import Json
from jetbridge.views.scan import ScannedFunctionView

if TYPE_CHECKING:
    from jetbridge.cli.machine.demo.accelerator import AcceleratorResults
    from jetbridge.cli.machine.demo.passthrough import DemoResults, DemoRun, Target
    from jetbridge.config.fleet import Fleet
    from jetbridge.model.events import HopEvent
    from jetbridge.pci.request import AliasTable
    from jetbridge.placement.client import PlacementClient
    from jetbridge.steps.observer import Moment


def demo(
    fleet: Annotated[
        Path | None,
        typer.Option(
            "--fleet", help="Simulate the hosts of this fleet file.", show_default="a small T4, H100 and A40 fleet"
        ),
    ] = None,
    as_json: Json = False,
    serve: Annotated[
        bool,
        typer.Option(
            "--serve",
            help="Keep a fleet with example servers running, for the web console as an admin and as a member.",
        ),
    ] = False,
    port: Annotated[
        int | None,
        typer.Option("--port", parser=parse_port, metavar="PORT", help="Port for --serve.", show_default="a free one"),
    ] = None,
) -> None:
    """Follow one request from a flavor to a guest, then boot the other device models.

    Runs on a simulated fleet, in a temporary folder and on a free port. Prints
    the request, the hosts that each filter refused, the claim, the <hostdev>,
    the messages between the services, and a refusal with its reason.

    [bold]Examples[/bold]

      jetbridge demo

      jetbridge demo --serve

      jetbridge demo --fleet my-fleet.yaml
    """
    from jetbridge.cli.machine.demo.summary import COLUMNS, summary
    from jetbridge.cli.shared.output import plain_table, print_json
    from jetbridge.config.fleet import load_fleet

    if serve and fleet:
        raise CliError(f"--serve uses its own fleet. To serve yours, run: jetbridge up --fleet {fleet}", USAGE)
    if serve:
        from jetbridge.cli.machine.demo.serve import serve as serve_examples

        serve_examples(port or 0, as_json=as_json)
        return
    if port is not None:
        raise CliError(f"--port {port} needs --serve", USAGE)
    path = fleet or Path(__file__).with_name("example-fleet.yaml")
    printer = Printer(quiet=as_json)
    results = _run_demos(load_fleet(path), printer)
    accelerated = _run_accelerator_demo(printer) if fleet is None else None
    printer.say("\nSummary: each server was booted with its device on a simulated host, and deleted.\n", "bold")
    printer.say(plain_table(COLUMNS, summary(results, accelerated)))
    printer.say(
        f"Next: `{_program()} demo --serve` for the web console, or docs/tutorials/simulated-fleet.md",
        "dim",
    )
    if as_json:
        print_json(results.to_json() | ({"accelerators": accelerated.to_json()} if accelerated else {}))


def _run_accelerator_demo(printer: Printer) -> AcceleratorResults:
    """Run the accelerator demo on its own fleet."""
    from jetbridge.cli.machine.demo.accelerator import run_accelerator_demo
    from jetbridge.config.fleet import load_fleet

    fleet = load_fleet(Path(__file__).with_name("example-accelerators.yaml"))
    with (
        tempfile.TemporaryDirectory(prefix="jetbridge-demo-") as folder,
        _service(fleet, Path(folder)) as (run, _, _),
    ):
        return run_accelerator_demo(run, printer)


def _program() -> str:
    # `make demo` runs it without activating the environment.
    return "jetbridge" if shutil.which("jetbridge") else sys.argv[0]


def _run_demos(fleet: Fleet, printer: Printer) -> DemoResults:
    with tempfile.TemporaryDirectory(prefix="jetbridge-demo-") as folder:
        fleet, results = _run_alias_demo(fleet, Path(folder), printer)
        _run_placement_demo(fleet, Path(folder), results, printer)
    _print_vgpu(results.vgpu, printer)
    return results


def _run_alias_demo(fleet: Fleet, folder: Path, printer: Printer) -> tuple[Fleet, DemoResults]:
    """Run the alias passthrough demo. Return the fleet, with any options that had to be added, and the results."""
    from jetbridge.cli.machine.demo.passthrough import find_target

    with _service(fleet, folder) as (run, aliases, _):
        pools = run.wait_for_hosts(aliases)
        target = find_target(aliases, pools)
        if target is not None:
            return fleet, _run_first_demos(run, target, printer)
        if aliases:
            raise CliError(
                f"{fleet.path}: no free device for {_describe_aliases(aliases)}. {_describe_free_devices(pools)}"
            )
        extra = _missing_pci_options(run, fleet, pools)
    # Aliases are read only at start-up, so restart the service with the added options.
    printer.say(f"{fleet.path} has no alias: the demo adds {_format_options(extra)}", "dim")
    fleet = _with_pci_options(fleet, extra)
    with _service(fleet, folder) as (run, aliases, _):
        target = find_target(aliases, run.wait_for_hosts(aliases))
        if target is None:
            raise CliError(f"{fleet.path}: no free device for {_describe_aliases(aliases)}")
        return fleet, _run_first_demos(run, target, printer)


def _run_placement_demo(fleet: Fleet, folder: Path, results: DemoResults, printer: Printer) -> None:
    """Restart the service with PCI in Placement and boot again. If the fleet's options forbid that, print why."""
    from jetbridge.cli.machine.demo.placement import PCI_IN_PLACEMENT_OPTIONS, boot_with_placement
    from jetbridge.errors import JetbridgeError

    printer.model("PCI in Placement", "the same flavor, but Placement books the device before the claim")
    placement_fleet = with_options(fleet, PCI_IN_PLACEMENT_OPTIONS)
    try:
        with _service(placement_fleet, folder) as (run, aliases, placement):
            run.wait_for_hosts(aliases)
            provider = boot_with_placement(run, placement, results.host, printer.row)
    except JetbridgeError as error:
        printer.say(f"   not for this fleet: {error.message}", "yellow")
        return
    results.placement = provider.to_json()


@contextlib.contextmanager
def _service(fleet: Fleet, folder: Path) -> Iterator[tuple[DemoRun, AliasTable, PlacementClient]]:
    """Run the all-in-one service on the fleet. Yield a demo driver, the aliases and a Placement client."""
    from jetbridge.cli.machine.demo.passthrough import DemoRun
    from jetbridge.client.api import Client
    from jetbridge.config.overrides import apply_overrides
    from jetbridge.config.settings import Settings
    from jetbridge.pci.alias import parse_aliases
    from jetbridge.service.allinone import AllInOne

    settings = Settings()
    effective = apply_overrides(settings, fleet.config, str(fleet.path))
    aliases = parse_aliases(effective.pci_alias, pci_in_placement=effective.pci_in_placement)
    events: queue.SimpleQueue[HopEvent] = queue.SimpleQueue()
    run: DemoRun | None = None

    def observe(step: str, moment: Moment) -> None:
        if run is not None:
            run.observe(step, moment)

    service = AllInOne(settings, fleet, folder, "127.0.0.1", 0, events=events.put, observe=observe)
    base_url = service.start()
    try:
        with contextlib.closing(Client(base_url)) as client:  # an open connection would delay the stop
            run = DemoRun(client, events)
            yield run, aliases, service.placement.by("demo")
    finally:
        service.stop()


def _run_first_demos(run: DemoRun, target: Target, printer: Printer) -> DemoResults:
    """Show the stages of an alias. Then boot a vGPU, if the fleet has one, which saves a restart of the service."""
    from jetbridge.cli.machine.demo.stages import show_stages
    from jetbridge.cli.machine.demo.vgpu import boot_and_delete, free_vgpu_type

    results = show_stages(run, target.alias, printer)
    if vgpu_type := free_vgpu_type(run):
        results.vgpu = boot_and_delete(run, vgpu_type)
    return results


def _print_vgpu(outcome: Mapping[str, Any], printer: Printer) -> None:
    if not outcome:
        return
    vgpu, ((key, amount),) = outcome["vgpu"], outcome["wish"].items()
    printer.model("vGPU", "Placement chooses a card, and the agent creates a slice of it")
    printer.row("flavor", f"{key}={amount}")
    printer.row("vGPU", f"one {vgpu['type']} on {vgpu['parent']} of {vgpu['host']}, {vgpu['state']}")
    printer.xml(outcome["hostdev"])
    printer.row("after", "the server is deleted, and its vGPU waits for the next one")


# --- fleets that lack configuration ---------------------------------------------------------------


def _missing_pci_options(run: DemoRun, fleet: Fleet, pools: Mapping[str, Sequence[Any]]) -> Any:
    """Return the options for a fleet without aliases, derived from a pool or else from a scan of its hosts."""
    from jetbridge.cli.machine.demo.passthrough import alias_of_pool, has_alias

    for host_pools in pools.values():
        for pool in filter(has_alias, host_pools):
            return {"alias": alias_of_pool(pool)}
    for host in run.results.hosts:
        functions = run.client.hosts.scan(host)
        for function in sorted(functions, key=lambda each: (bool(each["warnings"]), not _is_gpu(each))):
            if (suggestion := function["suggestion"]) is not None:
                return {
                    "device_spec": _option_value(suggestion["device_spec"]),
                    "alias": _option_value(suggestion["alias"]),
                }
    raise CliError(
        f"{fleet.path}: its hosts ({_abbreviate_hosts(run.results.hosts)}) have no device that can be passed through: add"
        " `hardware:` to a host (`jetbridge fleet templates` lists the choices)"
    )


def _is_gpu(function: ScannedFunctionView) -> bool:
    return str(function["class_code"]).startswith(("0x03", "0x12"))


def _option_value(line: str) -> Any:
    """Parse the JSON value of a configuration line."""
    import json

    return json.loads(line.partition(" = ")[2])


def _with_pci_options(fleet: Fleet, extra: Mapping[str, Any]) -> Fleet:
    return with_options(fleet, {"pci": {key: [value] for key, value in extra.items()}})


def _format_options(extra: Mapping[str, Any]) -> str:
    import json

    return " and ".join(f"{key} = {json.dumps(value)}" for key, value in extra.items())


def _describe_aliases(aliases: AliasTable) -> str:
    names = [
        f"{alias.name} ({' or '.join(', '.join(f'{k}={v}' for k, v in each.items()) for each in alias.properties)})"
        for alias in aliases.values()
    ]
    return "any of its aliases " + "; ".join(names) if len(names) > 1 else f"its alias {names[0]}"


def _describe_free_devices(pools: Mapping[str, Sequence[Any]]) -> str:
    kinds = sorted(
        {f"{pool.vendor_id}:{pool.product_id} {pool.dev_type}" for of_host in pools.values() for pool in of_host}
    )
    return f"What is free: {', '.join(kinds)}" if kinds else "Nothing is free: does [pci]device_spec name devices?"


def _abbreviate_hosts(names: Sequence[str]) -> str:
    return ", ".join(names) if len(names) <= 4 else f"{', '.join(names[:3])} and {len(names) - 3} more hosts"
