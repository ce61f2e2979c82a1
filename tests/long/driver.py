"""Applies operations to a running cloud and checks the invariants after each one."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

import httpx

from jetbridge.config.settings import Settings
from jetbridge.errors import PlacementUnavailable
from tests.long.admin import Admin
from tests.long.operations import (
    DISCOVERY_FAULTS,
    FLAVORS,
    HOSTS,
    QUEUED,
    RELEASING,
    TEMPORARY_FAULTS,
    Act,
    Backup,
    Boot,
    BreakCleaner,
    Change,
    Image,
    Kill,
    Operation,
    Rename,
    Restart,
    Restore,
    Settle,
    UseVolume,
    content,
)
from tests.long.volumes import VolumeUser
from tests.system.child import KillableCloud
from tests.system.invariants import ACTIVE_DOMAIN_STATES, Journals, check_always, check_at_rest, tables_of
from tests.system.markers import Markers
from tests.system.moves import Guest, force_down
from tests.system.volumes import check_exclusive

SHORT_INTERVALS = replace(Settings(), service_down_time=10, report_interval=1, update_resources_interval=2)
REST_SECONDS = 90.0
WAITING = "SELECT id FROM builds WHERE state = 'waiting' AND step = 'wait'"


class Driver:
    """Runs one cloud. ``counts`` tallies the operations and the resulting server statuses."""

    def __init__(self, folder: Path) -> None:
        self.cloud = KillableCloud(folder, SHORT_INTERVALS)
        self.hardware = dict.fromkeys(HOSTS, "whole")
        self.counts: Counter[str] = Counter()
        self._journals = Journals(self.cloud, cleaner=True)
        self._flavors: dict[str, str] = {}
        self._admin = Admin(self.cloud, self.counts)
        self._markers = Markers(self.cloud)
        self._volumes = VolumeUser(self.cloud, self.counts)

    def start(self) -> None:
        self.cloud.write_fleet(self._fleet())
        self.cloud.start()
        for name, term in FLAVORS.items():
            keys = {"pci_passthrough:alias": term} if term else {}
            if name in RELEASING:
                keys["jetbridge:release_on_stop"] = "true"
            self._flavors[name] = self.cloud.flavor(name, keys)
        keys = {"pci_passthrough:alias": "PF:1", "jetbridge:wait": "1d", "jetbridge:release_on_stop": "true"}
        self._flavors[QUEUED] = self.cloud.flavor(QUEUED, keys)

    def close(self) -> None:
        if self.cloud.process is not None:
            self.cloud.kill()

    def do(self, operation: Operation) -> None:
        """Apply the operation. Raise AssertionError if an invariant is violated."""
        self.counts[type(operation).__name__.lower()] += 1
        try:
            self._do(operation)
        except (httpx.TransportError, PlacementUnavailable):
            self._restart_killed()  # a kill point was reached; this raises if the process is still running
        self._journals.check()
        check_always(self.cloud)
        self._check_single_guests()
        self.counts["markers read"], self.counts["cleaned"] = self._markers.found, self._journals.cleaned

    def _do(self, operation: Operation) -> None:
        match operation:
            case Boot(name, flavor, volume):
                body = {
                    "name": name,
                    "flavorRef": self._flavors[flavor],
                    "imageRef": self._admin.boot_image(),
                    "networks": "none",
                    "config_drive": True,
                }
                body |= self._volumes.mappings(volume, body["imageRef"])
                response = self.cloud.client.post("/servers", json={"server": body})
                assert response.status_code == 202, response.text
            case Act(name, what, flavor):
                self._act(name, what, flavor)
            case UseVolume(what, number, name):
                found = self.cloud.client.get("/servers", params={"name": f"^{name}$"}).json()["servers"]
                self._volumes.do(what, number, Guest(self.cloud, found[0]["id"]) if found else None)
            case Change(host, hardware):
                self.hardware[host] = hardware
                self._reload()
                if hardware == "full disk":
                    with suppress(EOFError, OSError):  # a kill point was reached; the next request notices it
                        self.cloud.fail_writes(host)
            case Kill(None):
                self.cloud.process.kill()
                self._restart_killed()
            case Kill(kill_point):
                assert kill_point is not None
                try:
                    self.cloud.arm(kill_point)
                except (EOFError, OSError):
                    self._restart_killed()  # an earlier kill point was reached
            case Restart():
                self._stop()
                self.cloud.start()
            case Settle():
                self._settle()
            case Image("upload"):
                self._admin.upload()
            case Image(what, number):
                if images := self._admin.images():
                    getattr(self._admin, what)(images[number % len(images)]["id"])
            case Backup(with_images):
                self.counts["waiting at backups"] += len(self.cloud.sql(WAITING))
                self._admin.back_up(with_images)
            case Restore() if self._admin.archive.exists():  # a kill may have prevented the backup
                self._restore()
            case Rename(host):
                self._stop()
                self._admin.start_renamed(self._fleet(), host)
                self.cloud.start()
            case BreakCleaner(host):
                self._admin.break_cleaner(host)

    def _act(self, name: str, what: str, flavor: str) -> None:
        found = self.cloud.client.get("/servers/detail", params={"name": f"^{name}$"}).json()["servers"]
        if not found:
            return  # the service was killed before it accepted the boot
        path = f"/servers/{found[0]['id']}"
        marker = self._markers.written.pop(found[0]["id"], None) if what in ("delete", "rebuild") else None
        if what == "delete":
            self._volumes.deleting(found[0]["id"])
            response = self.cloud.client.delete(path)
        else:
            arguments = {
                "reboot": {"type": "HARD"},
                "resize": {"flavorRef": self._flavors[flavor]},
                "rebuild": {"imageRef": self._admin.boot_image()} if what == "rebuild" else None,
                "createImage": {"name": name},
            }
            host = found[0]["OS-EXT-SRV-ATTR:host"] if what == "evacuate" else None
            if host:
                self._markers.displaced(found[0]["id"])
                force_down(self.cloud, host)
            response = self.cloud.client.post(f"{path}/action", json={what: arguments.get(what)})
            if host:
                force_down(self.cloud, host, False)
        if marker and not response.is_success:
            self._markers.written[found[0]["id"]] = marker
        self.counts[f"accepted {what}"] += response.is_success
        expected_refusal = any(
            text in response.text for text in ("must change flavor", "is still in use", "from a volume")
        )
        assert response.status_code in (200, 202, 204, 404, 409) or expected_refusal, response.text

    def _reload(self) -> None:
        self.cloud.write_fleet(self._fleet())
        response = self.cloud.client.post(f"{self.cloud.url}/jetbridge/v1/fleet/reload")
        assert response.status_code < 300, response.text

    def _fleet(self) -> dict:
        return content(self.hardware, self._admin.cleaner)

    def _settle(self) -> None:
        if any(hardware in TEMPORARY_FAULTS for hardware in self.hardware.values()):
            self.hardware = {
                name: "whole" if kind in TEMPORARY_FAULTS else kind for name, kind in self.hardware.items()
            }
            self._reload()
        self._eventually(self._check_at_rest)
        self._admin.repair_cleaners()
        self._recover_disks()
        self._markers.write()
        self._eventually(self._volumes.check_attachments)
        self._eventually(self._check_at_rest)  # the last release may have started to delete a volume
        self._volumes.renew_markers()
        for row in self.cloud.client.get("/servers/detail").json()["servers"]:
            self.counts[row["status"]] += 1

    def _check_at_rest(self) -> None:
        """A request may wait for ever, so cancel those that are left when everything else has ended."""
        self.cloud.until(lambda: not tables_of(self.cloud).builds, "all operations have ended")
        self._admin.cancel_waiting()
        check_at_rest(self.cloud)

    def _running(self) -> list[tuple[str, str]]:
        domains = ((host, each) for host in HOSTS for each in self.cloud.domains(host).values())
        return sorted((each["uuid"], host) for host, each in domains if each["state"] in ACTIVE_DOMAIN_STATES)

    def _check_single_guests(self) -> None:
        """The hosts are read one after another, so a guest that moves can appear twice in one reading."""
        lasting = set(self._running()).intersection(self._running())
        assert len(lasting) == len(dict(lasting)), f"a server runs twice: {sorted(lasting)}"

    def _recover_disks(self) -> None:
        """Recover each displaced disk to its server, without devices if too few are free. Discard the other disks."""
        for options in ({}, *[{"flavor": "none"}] * 7):
            for disk in self._markers.check():
                self._end_resizes(disk["server"])
                self._admin.recover(disk, **options)
                self._eventually(self._idle)
        assert self._markers.check() == []
        for disk in self._markers.unused_disks():
            self._admin.discard(disk)

    def _end_resizes(self, only: str | None = None) -> None:
        """Confirm each waiting resize, or revert it if that fails."""
        for decision in ("confirmResize", "revertResize"):
            self._eventually(self._idle)
            for (server,) in self.cloud.sql("SELECT uuid FROM instances WHERE deleted = 0 AND vm_state = 'resized'"):
                if only in (None, server):
                    self.cloud.act(server, decision)
        self._eventually(self._idle)

    def _idle(self) -> None:
        assert self.cloud.sql("SELECT action FROM instance_actions WHERE finish_time IS NULL") == []

    def _restore(self) -> None:
        self._settle()
        self._stop()
        running = self._running()
        self._admin.restore()
        self._markers.displaced()
        self.cloud.start()
        self._eventually(self._idle)
        for host in HOSTS:
            self.cloud.update_resources(host)
        assert self._running() == running, "the restore started or stopped a guest"
        self.counts["restored"] += 1
        for image in self._admin.images():
            self._admin.delete(image["id"])
        for (server,) in self.cloud.sql("SELECT uuid FROM instances WHERE deleted = 0"):
            if server not in self._markers.written:  # mostly those that were deleted after the backup
                self._volumes.deleting(server)
                self.cloud.delete(server)
        self._end_resizes()
        self._volumes.restored()
        self._recover_disks()
        self._settle()

    def _stop(self) -> None:
        try:
            self.cloud.stop()
        except (AssertionError, EOFError, OSError):
            if self.cloud.process is None:
                raise  # the service was not killed: it hung or exited with an error
            self._restart_killed()  # a kill point was reached
            self.cloud.stop()
        self._journals.check()
        check_always(self.cloud)

    def _restart_killed(self) -> None:
        """Check the invariants after a kill, restart the service, and wait until interrupted operations have ended."""
        self.cloud.wait_killed()
        self.counts["died"] += 1
        self._journals.killed()
        self._check_single_guests()
        check_exclusive(self.cloud)
        self.cloud.execute_sql("UPDATE services SET forced_down = false")
        check_always(self.cloud)
        self.cloud.start()
        if not any(hardware in DISCOVERY_FAULTS for hardware in self.hardware.values()):
            self._eventually(self._check_at_rest)

    def _eventually(self, check: Callable[[], None]) -> None:
        """Retry ``check`` until it passes, checking the invariants between attempts. On timeout, raise its error."""
        end = time.monotonic() + REST_SECONDS
        while True:
            try:
                check()
                return
            except AssertionError:
                check_always(self.cloud)
                if time.monotonic() > end:
                    raise
                self.cloud.client.get("/flavors")  # raises if the service was killed
                time.sleep(0.05)


def run(folder: Path, todo: list[Operation], replay: str) -> Counter[str]:
    """Apply all operations. A failure reports the last 16 operations, the log and the command that repeats the run."""
    driver = Driver(folder)
    try:
        driver.start()
        for number, operation in enumerate(todo):
            try:
                driver.do(operation)
            except Exception as error:
                before = "\n".join(f"  {index}: {todo[index]}" for index in range(max(0, number - 15), number + 1))
                raise AssertionError(
                    f"operation {number} of {len(todo)}: {error}\nreplay: {replay}\n{before}\n{driver.cloud.log()[-6000:]}"
                ) from error
        return driver.counts
    finally:
        driver.close()
