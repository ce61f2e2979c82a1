"""Hosts with one GPU each, and members who use the flavor that Jetbridge generates for them."""

from __future__ import annotations

from jetbridge.model.gpu_flavor import HostSize, gpu_flavor
from jetbridge.virt.guest import parse_domain
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.moves import Guest, delete_all
from tests.system.support.queues import Queue

SIZE = HostSize(cpus=16, memory_gb=64, disk_gb=200)
GENERATED = gpu_flavor("GPU", (SIZE, 1))
BROKEN = {"error": "injected failure"}


def machines(*names, failure=BROKEN, **failing):
    """``failing`` gives a host the hypervisor call that always fails there."""
    size = {"vcpus": SIZE.cpus, "memory_mb": SIZE.memory_gb * 1024, "disk_gb": SIZE.disk_gb}
    simulated = {name: {"fail": {call: failure}} for name, call in failing.items()}
    return fleet(*(host(name, [gpu(1)], simulate=simulated.get(name, {}), **size) for name in names))


class Team(Queue):
    def generated(self, specs=None, **size):
        size = {"vcpus": GENERATED.vcpus, "ram": GENERATED.memory_mb, "disk": 10} | size
        return self.flavor({**GENERATED.extra_specs, **(specs or {})}, **size)

    def running(self, flavor, on="h1"):
        guest = Guest(self.cloud, self.run(flavor, "admin", host=on))
        guest.write(guest.id)
        return guest

    def released(self, flavor, on="h1"):
        (guest := self.running(flavor, on)).do("os-stop")
        return guest

    def set_status(self, host, status):
        [(service,)] = self.cloud.sql("SELECT uuid FROM services WHERE host = :host AND deleted = 0", host=host)
        self.ok("PUT", f"/os-services/{service}", {"status": status})

    def reset(self, *names):
        """Return a shared cloud to healthy hosts without servers."""
        self.cloud.reload(machines(*names))
        for name in names:
            self.set_status(name, "enabled")
        delete_all(self.cloud)
        self.cloud.execute_sql("DELETE FROM host_failures")
        for each in self.ok("GET", "/flavors")["flavors"]:
            self.ok("DELETE", f"/flavors/{each['id']}")


def size_of(guest):
    """Return the vCPUs and the MiB of a guest's domain."""
    domain = parse_domain(guest.xml)
    return domain.vcpus, domain.memory_kib // 1024
