"""Helpers for tests of visits, which run a stopped server's guest so that its files can be fetched."""

from tests.system.support.jobs import Jobs


def visits_path(server, lease=None):
    return f"/jetbridge/v1/servers/{server}/visits" + (f"/{lease}" if lease else "")


class Visits(Jobs):
    def reachable(self, flavor, user="ana"):
        """Return a new server that is released, and has a port for a tunnel."""
        return self.stopped(flavor, user, networks="auto")

    def renew(self, server, lease, user="ana"):
        return self.ok("PUT", visits_path(server, lease), user=user)["visit"]

    def await_state(self, server, lease, state, user="ana"):
        def reached():
            visit = self.renew(server, lease, user)
            assert state == "ended" or visit["ended_by"] is None, visit
            return visit if visit["state"] == state else None

        return self.cloud.until(reached, f"the visit is {state}", lambda: self.renew(server, lease, user))

    def begin(self, server, user="ana"):
        return self.ok("POST", visits_path(server), user=user)["visit"]["id"]

    def visit(self, server, user="ana"):
        """Return the lease once the guest runs."""
        lease = self.begin(server, user)
        self.await_state(server, lease, "running", user)
        assert self.domain(server)["state"] == "running"
        return lease

    def leave(self, server, lease, user="ana"):
        self.ok("DELETE", visits_path(server, lease), user=user)
        return self.await_state(server, lease, "ended", user)

    def await_end(self, server):
        self.cloud.until(lambda: not self.view(server)["is_visited"], "the visit has ended", lambda: self.view(server))

    def condition(self, server):
        """Return all that a visit must leave as it was."""
        view = self.view(server)
        shown = {
            key: view[key] for key in ("state", "vm_state", "task_state", "power_state", "footprint", "host", "job")
        }
        place = self.cloud.sql(
            "SELECT operation_id, since, expires_at, protected_at FROM queue_entries q JOIN builds b"
            " ON b.id = operation_id WHERE q.instance_uuid = :uuid AND b.state = 'waiting'",
            uuid=server,
        )
        return shown, place, self.domain(server)["state"], self.cloud.owned_addresses(server)
