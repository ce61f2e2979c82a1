"""jetbridge self-test: passes a free device to a guest, and prints a report for a bug report."""

from __future__ import annotations

import base64
import secrets
import signal
import time
from contextlib import ExitStack
from typing import Annotated, Any

import typer

from jetbridge import __version__
from jetbridge.cli import completion
from jetbridge.cli.client import Client, connect, segment
from jetbridge.cli.failures import FAILURE, CliError
from jetbridge.cli.options import Json, Password, ServiceStateDir, Url, User
from jetbridge.cli.output import cell, note, print_json

_COMPUTE, _VERSION = "/compute/v2.1", "2.74"
_POLL_SECONDS = 1.0
_DELETE_SECONDS = 300
_LOG_LINES = 20


def self_test(
    image: Annotated[str, typer.Argument(help="A Linux image with cloud-init, by name or ID.")],
    host: Annotated[
        str | None,
        typer.Option("--host", help="Test this host.", autocompletion=completion.hosts, show_default="any"),
    ] = None,
    alias: Annotated[
        str | None, typer.Option("--alias", help="Test a device of this alias.", show_default="the first free device")
    ] = None,
    ram: Annotated[int, typer.Option("--ram", metavar="MIB", min=64, max=2**24, help="The guest's memory.")] = 1024,
    timeout: Annotated[int, typer.Option(min=1, max=86400, help="Seconds to wait for the guest's answer.")] = 600,
    as_json: Json = False,
    url: Url = None,
    state_dir: ServiceStateDir = None,
    user: User = None,
    password: Password = None,
) -> None:
    """Boot an image with a free device, check that the guest sees the device, and delete the server.

    The report has no password, host name or network address, so you can paste it into a bug report.
    The server has no network, and never takes a device from another server. Exits with 1 if the test fails.

    [bold]Examples[/bold]

      jetbridge self-test debian

      jetbridge self-test debian --host gpu2 --alias tesla-t4
    """
    from jetbridge.cli.images import image_id_of
    from jetbridge.diagnose.self_test import alias_of, free_device, public_text

    client = connect(url, state_dir, user, password)
    image_id = image_id_of(client, image)
    if alias is None:
        device = free_device(client.get("/jetbridge/v1/devices", host=host)["devices"])
        if device is None:
            raise CliError(
                f"no device is free{f' on {host}' if host else ''}. `jetbridge devices` shows their servers, and"
                " `jetbridge scan` prints device_spec lines. To test a device for one-time use, name its --alias"
            )
        alias, host = alias_of(device), device["host"]
    run = _Run(client, host, timeout)
    run.test(image_id, alias, ram)
    hosts = [each["host"] for each in client.get("/jetbridge/v1/hosts")["hosts"]]
    report = {**run.report, "passed": not run.problems, "problems": [public_text(each, hosts) for each in run.problems]}
    print_json(report) if as_json else _print(report)
    if run.problems:
        raise typer.Exit(FAILURE)


class _Run:
    def __init__(self, client: Client, host: str | None, timeout: int) -> None:
        self._client, self._host, self._timeout = client, host, timeout
        self._name = f"self-test-{secrets.token_hex(4)}"
        self.report: dict[str, Any] = {"version": __version__, "host": {}, "findings": [], "devices": [], "guest": None}
        self.problems: list[str] = []

    def test(self, image_id: str, alias: str, ram: int) -> None:
        """A request that the API refuses raises ``CliError``. What happens after that goes into the report."""
        with ExitStack() as created:
            # SIGTERM acts like Ctrl-C, so that the server is deleted.
            created.callback(signal.signal, signal.SIGTERM, signal.signal(signal.SIGTERM, signal.default_int_handler))
            flavor = {"id": self._name, "name": self._name, "vcpus": 1, "ram": ram, "disk": 0}
            self._post("/flavors", {"flavor": {**flavor, "os-flavor-access:is_public": False}})
            created.callback(self._client.send, "DELETE", f"{_COMPUTE}/flavors/{self._name}", {})
            # A preemptible server stops no other server, and delays no request or reservation.
            specs = {"pci_passthrough:alias": f"{alias}:1", "jetbridge:preemptible": "true"}
            self._post(f"/flavors/{self._name}/os-extra_specs", {"extra_specs": specs})
            note(f"booting the server {self._name}")
            server = self._create_server(image_id)
            created.callback(self._delete, server)
            self._check_guest(server)
        if self._host:
            self._examine_host(self._host)

    def _post(self, path: str, body: dict[str, Any]) -> Any:
        return self._client.post(f"{_COMPUTE}{path}", body, version=_VERSION)

    def _create_server(self, image_id: str) -> str:
        from jetbridge.diagnose.self_test import GUEST_SCRIPT

        script = base64.b64encode(GUEST_SCRIPT.encode()).decode()
        body = {"name": self._name, "flavorRef": self._name, "imageRef": image_id, "networks": "none"}
        body |= {"user_data": script, **({"host": self._host} if self._host else {})}
        return str(self._post("/servers", {"server": body})["server"]["id"])

    def _check_guest(self, server: str) -> None:
        from jetbridge.diagnose.self_test import ids_of, read_report

        deadline, log, seen = time.monotonic() + self._timeout, "", None
        given: list[dict[str, Any]] = []
        while seen is None:
            shown = self._client.get(f"{_COMPUTE}/servers/{server}")["server"]
            if shown["status"] not in ("BUILD", "ACTIVE"):
                fault = shown.get("fault", {}).get("message", "it has stopped")
                self.problems.append(f"the server is {shown['status']}: {fault}")
                break
            if shown["status"] == "ACTIVE":
                if not given:
                    note("waiting for the guest to list its devices")
                    given = self._client.get("/jetbridge/v1/devices", server=server)["devices"]
                    self._host = shown["OS-EXT-SRV-ATTR:host"]
                log = self._post(f"/servers/{server}/action", {"os-getConsoleOutput": {}})["output"]
                seen = read_report(log)
            if seen is None and time.monotonic() > deadline:
                self.problems.append(
                    f"the guest did not answer within {self._timeout} s. The image needs cloud-init and a serial console"
                )
                for line in log.splitlines()[-_LOG_LINES:]:
                    note(f"console: {cell(line)}")
                break
            time.sleep(0 if seen else _POLL_SECONDS)
        drivers = dict(seen.devices) if seen else {}
        for device in given:
            facts = {key: device[key] for key in ("address", "product_name", "dev_type", "numa_node", "iommu_group")}
            ids = ids_of(device)
            self.report["devices"].append(
                {**facts, "ids": ids, "seen": ids in drivers, "guest_driver": drivers.get(ids) or None}
            )
        if seen:
            self.report["guest"] = {"kernel": seen.kernel}
            self.problems += [f"the guest does not see {ids}" for ids in seen.lacks(given)]

    def _delete(self, server: str) -> None:
        note(f"deleting the server {self._name}")
        self._client.send("DELETE", f"{_COMPUTE}/servers/{server}", {})
        deadline = time.monotonic() + _DELETE_SECONDS
        while self._client.get_or_none(f"{_COMPUTE}/servers/{server}", "server"):
            if time.monotonic() > deadline:
                self.problems.append(f"the server is not deleted after {_DELETE_SECONDS} s. Run `jetbridge audit`")
                return
            time.sleep(_POLL_SECONDS)

    def _examine_host(self, host: str) -> None:
        """Run `doctor` after the test, when it also finds AppArmor's denials and a device that did not come back."""
        from jetbridge.diagnose.self_test import PUBLIC_CHECKS

        try:
            result = self._client.get(f"/jetbridge/v1/hosts/{segment(host)}/doctor")
        except CliError as error:
            self.problems.append(f"`doctor` failed: {error.message}")
            return
        self.report["host"] = {name: result["checks"][name] for name in PUBLIC_CHECKS if name in result["checks"]}
        self.report["findings"] = sorted({f"{each['code']} ({each['severity']})" for each in result["findings"]})


def _print(report: dict[str, Any]) -> None:
    rows = [("Jetbridge", report["version"]), *report["host"].items()]
    rows.append(("Findings", ", ".join(report["findings"]) or "none"))
    for each in report["devices"]:
        rows.append(("Device", f"{each['address']} {each['ids']} {each['product_name']}, {each['dev_type']}"))
        if each["seen"]:
            rows.append(("In the guest", f"present, driver {each['guest_driver'] or 'none'}"))
    if report["guest"]:
        rows.append(("Guest kernel", report["guest"]["kernel"]))
    rows += [("Problem", problem) for problem in report["problems"]]
    for name, text in [*rows, ("Result", "passed" if report["passed"] else "FAILED")]:
        typer.echo(f"{name + ':':16}{cell(text)}")
