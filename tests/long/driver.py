"""Applies a simulated team's operations to a running cloud, and checks the invariants and properties after each one."""

from __future__ import annotations

import re
import time
from collections import Counter
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path

import httpx

from tests.long import operations as op
from tests.long.admin import Admin
from tests.long.cloud import TeamCloud
from tests.long.facts import RESERVATIONS, Facts
from tests.long.fleet import ADMIN, HOSTS, MEMBERS
from tests.long.idleness import laze
from tests.long.members import Members
from tests.long.networks import NetworkUser
from tests.long.properties import Properties
from tests.long.report import write_report
from tests.long.reservations import Reservations
from tests.long.volumes import VolumeUser
from tests.system.child import KillPoint
from tests.system.invariants import ACTIVE_DOMAIN_STATES, Journals, check_always, check_at_rest
from tests.system.markers import Markers
from tests.system.moves import check_audit, delete_all
from tests.system.volumes import check_attachments, check_exclusive, check_no_copies

REST_SECONDS = 20.0
MARK_EVERY = 10
"""How many operations pass between two markers on each disk."""
KILLED = (httpx.TransportError, EOFError, ConnectionError)
"""What a request raises when the service has reached its kill point."""
NEVER = KillPoint("no step", "no moment")
EXPECTED_ERRORS = re.compile(
    "injected failure|No space left|the disk of host h. is full|the cleaner ended with exit code|Discovery on host"
)
ERRORS_AFTER_RESTORE = re.compile("It is not offered|it is withheld until|runs without it|is assigned to domain")
ERRORS_OF_DEAD_HOST = re.compile("UnknownDestination while serving")
NO_ROOM = re.compile("No valid host|none became available|it is adopted, but did not start")


class Driver:
    """Runs one cloud. ``counts`` tallies the operations, the accepted actions and the checks."""

    def __init__(self, folder: Path, in_placement: bool, *, races: bool) -> None:
        self.cloud = cloud = TeamCloud(folder)
        self.counts: Counter[str] = Counter()
        self._journals, self._markers = Journals(cloud, cleaner=True), Markers(cloud)
        self._admin = Admin(cloud, self.counts, in_placement)
        self._properties = Properties(cloud, self._admin, self.counts)
        self._volumes = VolumeUser(cloud, self.counts)
        self._network = NetworkUser(cloud, self.counts)
        self._members = Members(cloud, self._admin, self._properties, self._markers, self._volumes, self.counts)
        self._members.races = races
        self._reservations = Reservations(cloud, self._admin, self._members, self._properties, self.counts)
        self._hurry = self._unmarked = self._lines_checked = 0
        self._had_dead_host = False
        self._moves: set[tuple] = set()

    def start(self) -> None:
        self._admin.start_cloud()
        self._admin.set_up()
        self._network.set_up()

    def close(self) -> None:
        self._admin.speed_up_cleaners()
        if self.cloud.process is not None:
            self.cloud.kill()
        self.cloud.disconnect()

    def do(self, operation: op.Operation) -> None:
        """Apply the operation. Raise AssertionError if an invariant or a property is violated."""
        try:
            self._do(operation)
            self._check()
        except KILLED:
            self._restart_killed()  # this raises if the process is still running
            self._check()
        self._count_moves()
        self.counts["markers read"], self.counts["cleaned"] = self._markers.found, self._journals.cleaned

    def _count_moves(self) -> None:
        """A restore forgets operations, so each is counted when it is first seen to have ended."""
        query = "SELECT kind, state, created_at FROM builds WHERE kind IN ('move-and-start', 'volume-move') AND state IN ('done', 'failed')"
        ended = set(self.cloud.sql(query))
        self.counts.update(f"{kind} {state}" for kind, state, _ in ended - self._moves)
        self._moves |= ended

    def _check(self) -> None:
        self._check_safety()
        self._properties.hurried, self._hurry = self._hurry > 0, max(self._hurry - 1, 0)
        if self._properties.hurried:
            self._properties.disturb()
            return
        self._properties.check()
        self._unmarked += 1
        if self._unmarked >= MARK_EVERY and self._properties.calm and self._markers.are_in_place():
            self._unmarked = 0
            self._markers.write()
            self._volumes.renew_markers()

    def _check_safety(self) -> None:
        self._journals.check()
        check_always(self.cloud)
        self._check_single_writers()

    def _do(self, operation: op.Operation) -> None:
        match operation:
            case op.Boot():
                self._members.boot(operation)
            case op.Act():
                self._members.act(operation)
            case op.Reserve():
                self._reservations.reserve(operation)
            case op.UseReservation():
                self._reservations.use(operation)
            case op.UseVolume(die, what):
                self._volumes.do(what, die)
            case op.UseNetwork(die, what):
                self._network.do(what, die)
            case op.Image(_, "upload"):
                self._admin.upload()
            case op.Image(die, what):
                if images := self._admin.images():
                    getattr(self._admin, what)(images[die % len(images)])
            case op.Advance(minutes):
                period = timedelta(minutes=minutes) if minutes else self._reservations.next_event()
                self._pass_time((period or timedelta(hours=1)).total_seconds() + 1)
            case op.Laze(die):
                self._slow_down()
                laze(self.cloud, self._properties, self._pass_time, die)
            case op.Quota(user, gpus):
                self._admin.set_quota(user, gpus)
            case op.Change(host, hardware):
                self._properties.disturb()
                self._admin.change(host, hardware)
            case op.Trouble(host, what):
                if what == "dead":
                    self._had_dead_host = True
                    self.cloud.arm(NEVER)  # a kill would lose the host's hypervisor before its guests are off
                self._admin.cause(host, what)
            case op.Repair(host):
                self._repair([host])
            case op.Hurry(count):
                self._hurry = count
                self.cloud.hasten_passes()  # they overlap the requests
            case op.Kill(None):
                self.cloud.process.kill()
                self._restart_killed()
            case op.Kill(kill_point):
                self.cloud.arm(kill_point)
            case op.Restart():
                self._stop()
                self.cloud.start()
            case op.Rename(host) if host not in self._admin.dead:
                self._stop()
                self._admin.start_renamed(host)
                self.cloud.start()
            case op.Settle():
                self._settle()
            case op.Backup(with_images):
                self.counts["waiting at backups"] += len(Facts(self.cloud).waiting)
                self._admin.back_up(with_images)
            case op.Restore():
                self._restore()
            case op.Finish():
                self._finish()

    def _pass_time(self, seconds: float) -> None:
        """An eviction may need two passes, because it first confirms a resize."""
        self._admin.speed_up_cleaners()
        resized = self.cloud.sql("SELECT 1 FROM instances WHERE deleted = 0 AND vm_state = 'resized'")
        for each in (seconds, 3) if resized else (seconds,):
            self._properties.quiet()
            self.cloud.pass_time(seconds=each)

    def _repair(self, hosts: list[str]) -> None:
        was_faulty = any(host not in self._admin.healthy for host in hosts)
        was_down = any(not each.up for each in Facts(self.cloud).hosts.values())
        self._admin.repair(hosts)
        if was_faulty or was_down:  # a failed eviction is retried after up to 15 minutes
            self._properties.disturb()
            self._pass_time(16 * 60)

    def _slow_down(self) -> None:
        self._hurry, self._properties.hurried = 0, False

    def _settle(self) -> None:
        self._slow_down()
        self._repair(list(HOSTS))
        self._eventually(self._check_at_rest)
        self._recover_disks()
        self._eventually(self._check_at_rest)
        self._eventually(lambda: check_audit(self.cloud))
        if not (self.counts["restored"] or self.cloud.sql("SELECT 1 FROM claims WHERE role = 'outgoing'")):
            check_no_copies(self.cloud)  # a restore keeps the copies that it cannot account for
        self._markers.write()
        self._volumes.renew_markers()
        self.counts.update(each.vm_state for each in Facts(self.cloud).servers.values())
        self._check_log()

    def _check_at_rest(self) -> None:
        self.cloud.wait_quiet()
        check_at_rest(self.cloud, queue=True)
        check_attachments(self.cloud)
        self._network.check()

    def _running(self) -> list[tuple[str, str]]:
        domains = ((host, each) for host in HOSTS for each in self.cloud.domains(host).values())
        return sorted((each["uuid"], host) for host, each in domains if each["state"] in ACTIVE_DOMAIN_STATES)

    def _check_single_writers(self) -> None:
        """The hosts are read one after another, so what moves can appear twice in one reading."""
        for read, problem in (
            (self._running, "a server runs twice"),
            (self._volumes.writable, "a volume is on two hosts"),
        ):
            if len(found := read()) > len(dict(found)):
                lasting = set(found).intersection(read())
                assert len(lasting) == len(dict(lasting)), f"{problem}: {sorted(lasting)}"

    def _recover_disks(self) -> None:
        """Recover each displaced disk to its server, without devices if too few are free. Discard the other disks."""
        for attempt in range(8):
            if not (disks := self._markers.check()):
                break
            self._properties.disturb()
            self._clear_the_way()
            for disk in disks:
                self._end_resizes(disk["server"])
                self._admin.recover(disk, **({"flavor": self._flavor_without_devices(disk)} if attempt else {}))
                self.cloud.wait_quiet()
        assert self._markers.check() == []
        for disk in self._markers.unused_disks():
            self._admin.discard(disk)

    def _flavor_without_devices(self, disk: dict) -> str:
        [(disk_gb,)] = self.cloud.sql("SELECT max(root_gb) FROM instances WHERE uuid = :uuid", uuid=disk["server"])
        return "none" if disk_gb == 1 else "none-large"

    def _clear_the_way(self) -> None:
        """Lift the quotas and empty the queue. A preempted server may return to it once."""
        for user in filter(self._admin.has_quota, MEMBERS):
            self._admin.set_quota(user, -1)
        while Facts(self.cloud).waiting:
            self._admin.cancel_waiting()
            self.cloud.wait_quiet()

    def _end_resizes(self, only: str | None = None) -> None:
        """Confirm each waiting resize, or revert it if that fails."""
        for decision in ("confirmResize", "revertResize"):
            for server in self._properties.quiet().servers.values():
                if server.vm_state == "resized" and only in (None, server.uuid):
                    self.cloud.act(server.uuid, decision)
        self.cloud.wait_quiet()

    def _restore(self) -> None:
        self._disarm()
        self._settle()
        self._network.restoring()
        self._stop()
        running = self._running()
        self._admin.restore()
        self._markers.displaced()
        self._properties.disturb()
        self.cloud.start()
        self.cloud.wait_quiet()
        for host in HOSTS:
            self.cloud.update_resources(host)
        self.cloud.pass_time(seconds=3)
        self.cloud.wait_quiet()
        evicted = self.cloud.sql(
            "SELECT instance_uuid FROM instance_actions WHERE user_id IN ('time-limit', 'reservation')"
        )
        changed = {uuid for uuid, _ in set(running) ^ set(self._running())}
        assert changed <= {uuid for (uuid,) in evicted}, "the restore started or stopped a guest"
        self.counts["restored"] += 1
        self._admin.repair(HOSTS)
        for image in self._admin.images():
            self._admin.delete(image)
        self._adopt()
        self._settle()

    def _adopt(self) -> None:
        """Follow the manual. What the backup's servers, resizes, quotas and reservations prevent is adopted later."""
        self._admin.adopt()
        self.cloud.wait_quiet()
        self._members.delete_again()
        self._end_resizes()
        self._end_reservations()
        self._clear_the_way()
        failed = [each for each in self._admin.adopt() if "error" in each and not NO_ROOM.search(each["error"])]
        assert not failed, f"not adopted: {failed}"
        self.cloud.wait_quiet()
        self._recover_disks()
        self._volumes.forget_deleted()
        assert not (left := self._admin.adopt("--dry-run")), f"still to adopt: {left}"

    def _end_reservations(self) -> None:
        for each in Facts(self.cloud).reservations:
            self.cloud.send(ADMIN, "DELETE", f"{RESERVATIONS}/{each['id']}").raise_for_status()
        self.cloud.wait_quiet()

    def _finish(self) -> None:
        self._disarm()
        self._settle()
        self._end_reservations()
        self._clear_the_way()
        self._properties.check()
        self._members.stop_and_delete_all()
        delete_all(self.cloud)
        self._check_log()

    def _check_log(self) -> None:
        """Check the lines since the last call. Only a restore or a dead host excuses the errors that it causes."""
        lines = self.cloud.log().splitlines()
        new, self._lines_checked = lines[self._lines_checked :], len(lines)
        expected = [EXPECTED_ERRORS]
        expected += [ERRORS_AFTER_RESTORE] if self.counts["restored"] else []
        expected += [ERRORS_OF_DEAD_HOST] if self._had_dead_host else []
        self._had_dead_host = bool(self._admin.dead)
        errors = [line for line in new if " ERROR " in line or line.startswith("Traceback")]
        unexpected = [line for line in errors if not any(each.search(line) for each in expected)]
        assert not unexpected, "the log has errors:\n" + "\n".join(unexpected[:10])

    def _disarm(self) -> None:
        try:
            self.cloud.arm(NEVER)
        except KILLED:
            self._restart_killed()

    def _stop(self) -> None:
        self._disarm()
        self.cloud.stop()
        self._check_safety()

    def _restart_killed(self) -> None:
        """Check the invariants after a kill, restart the service, and wait until interrupted operations have ended."""
        self.cloud.wait_killed()
        self.counts["died"] += 1
        self._properties.disturb()
        self._journals.killed()
        self._check_safety()
        check_exclusive(self.cloud)
        self._admin.speed_up_cleaners()
        self.cloud.start()
        if not self._admin.faulty and all(each.up for each in Facts(self.cloud).hosts.values()):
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
                self.cloud.hasten_passes()
                time.sleep(0.5)


def run(folder: Path, seed: int, count: int, *, races: bool = True) -> Counter[str]:
    """Apply a seed's operations. A failure names the operation, the report on it, and how to repeat the run."""
    driver = Driver(folder, op.in_placement(seed), races=races)
    try:
        driver.start()
        for number, operation in enumerate(op.operations(seed, count, races=races)):
            driver.cloud.requests.append(f"{number}: {operation}")
            try:
                driver.do(operation)
            except Exception as error:
                test = (
                    "tests/long/test_random_operations.py" if races else "tests/system/test_randomised.py -k random_op"
                )
                replay = f"pytest --all {test} --seed {seed} --operations {count}"
                report = write_report(driver.cloud, folder / "report.txt")
                raise AssertionError(f"operation {number}, {operation}: {error}\nreplay: {replay}\n{report}") from error
        (folder / "report.txt").write_text("\n".join(driver.cloud.requests))
        return driver.counts
    finally:
        driver.close()


def summary(counts: Counter[str]) -> str:
    """Return a table of how often each action was sent and accepted, and the other counts."""
    actions = sorted(key.removeprefix("sent ") for key in counts if key.startswith("sent "))
    rows = [f"{name:24}{counts[f'sent {name}']:6}{counts[f'accepted {name}']:10}" for name in actions]
    others = [f"{key}: {value}" for key, value in sorted(counts.items()) if not key.startswith(("sent ", "accepted "))]
    return "\n".join([f"{'ACTION':24}{'SENT':>6}{'ACCEPTED':>10}", *rows, ", ".join(others)])
