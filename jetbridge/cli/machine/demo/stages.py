"""The demo's first part: one request from its flavor to a ``<hostdev>``, a refusal, and the way back."""

from __future__ import annotations

from collections.abc import Sequence

from jetbridge.cli.machine.demo.passthrough import DemoResults, DemoRun
from jetbridge.cli.machine.demo.printer import Printer
from jetbridge.cli.shared.failures import CliError
from jetbridge.journey.spans import CLIENT
from jetbridge.pci.request import Alias
from jetbridge.reasons import counted, some
from jetbridge.views.pools import PoolView
from jetbridge.views.verdicts import VerdictView

_MEANINGS = {
    "available": "the scheduler counted it, and reserved nothing",
    "claimed": "the agent repeated the fit under the host's lock, and took it",
    "allocated": "libvirt has started the guest",
}


def show_stages(run: DemoRun, alias: Alias, printer: Printer) -> DemoResults:
    """Boot and delete a server with one device of ``alias``. Raises ``CliError`` if a stage has the wrong result."""
    results, before = run.results, run.client.devices.pools()
    free = sum(pool["count"] for pool in before)
    printer.model("Alias passthrough", f"{counted(free, 'free device')} on {some(results.hosts)}")
    run.make_flavor(alias)
    run.boot()
    request_id = next(each.request_id for each in results.events if each.source == CLIENT)
    messages = [each for each in results.events if each.request_id == request_id]
    run.inspect_server()
    results.free_before, results.free_during = run.count_free(before), run.count_free(run.client.devices.pools())
    _require_free(results.free_before - 1, results.free_during, "taken")

    printer.chapter("The request", "the API turns the flavor's alias into a PCI request")
    kinds = (", ".join(f"{key}={value}" for key, value in each.items()) for each in alias.properties)
    printer.row("flavor", f"pci_passthrough:alias={alias.name}:1")
    printer.row("request", f"1 device with {' or '.join(kinds)}")

    printer.chapter("The filters", "the scheduler finds the hosts that have such a device free")
    _print_verdicts(printer, results.verdicts)

    printer.chapter("The claim", f"{results.host} gives {results.device['address']} to the server")
    for status in results.statuses:
        printer.row(status, _MEANINGS.get(status, ""))
    printer.row("pool", f"{results.host} had {results.free_before} of this kind free, now {results.free_during}")

    printer.chapter("The XML", f"of {results.domain}, as read back from the hypervisor")
    printer.xml(results.hostdev)

    printer.chapter("The messages", f"between the services, until ACTIVE after {results.build_seconds:.2f} s")
    printer.events(messages)

    _show_refusal(run, alias, before, printer)

    run.delete()
    results.free_after = run.count_free(run.client.devices.pools())
    _require_free(results.free_before, results.free_after, "given back")
    printer.chapter("The delete", f"the device is back: {results.free_after} free on {results.host}")
    return results


def _show_refusal(run: DemoRun, alias: Alias, pools: Sequence[PoolView], printer: Printer) -> None:
    """Ask for all such devices of the best-equipped host, and one more."""
    count = max(run.count_free(pools, host) for host in run.results.hosts) + 1
    extra_spec = f"{alias.name}:{count}"
    status, verdicts = run.try_boot({"pci_passthrough:alias": extra_spec})
    if status == "ERROR":  # an alias for several models may find more devices
        run.results.refusal = {"alias": extra_spec, "verdicts": verdicts}
        printer.chapter("A refusal", f"a server with pci_passthrough:alias={extra_spec} ends in ERROR")
        _print_verdicts(printer, verdicts)


def _print_verdicts(printer: Printer, verdicts: Sequence[VerdictView]) -> None:
    for verdict in sorted(verdicts, key=lambda each: each["passed"]):
        hosts = some(verdict["hosts"] or ())
        if verdict["passed"]:
            printer.row("passed", ": ".join(filter(None, [hosts, verdict["text"]])), "green")
        else:
            printer.row("refused", f"{hosts}, by {verdict['filter']}: {verdict['text']}", "yellow")


def _require_free(expected: int, found: int, change: str) -> None:
    if found != expected:
        raise CliError(f"the device was not {change}: {found} of its kind are free instead of {expected}")
