"""Helpers for tests of borrowed turns."""

from tests.system.support.jobs import Jobs


class Loans(Jobs):
    def booted(self, flavor, user="ana"):
        """Return a released server that has finished a boot with its GPUs."""
        server = self.launch_job(flavor, "true", user=user)
        assert self.outcome(server) == ("succeeded", None)
        return server

    def submit_resuming(self, server, **more):
        self.submit(server, "sleep", "infinity", resume=True, **more).raise_for_status()

    def wait_borrowing(self, server):
        def borrows():
            view = self.view(server)
            return view["is_borrowing"] and view["job"]["state"] == "running" and view["task_state"] is None

        self.cloud.until(borrows, "the job runs on a borrowed turn", lambda: self.view(server))
