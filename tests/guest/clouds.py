"""Test clouds with one host on real libvirt."""

import httpx

from jetbridge.config.settings import Settings
from jetbridge.service.allinone import AllInOne
from jetbridge.steps.observer import Moment
from tests.system.support.child import KillableCloud
from tests.system.support.cloud import Cloud
from tests.system.support.moves import Guest


class RealCloud(Cloud):
    """The all-in-one service on a private host. A step named ``fail_at`` fails after it has made its change."""

    def __init__(self, host):
        super().__init__(host.folder, Settings(connection_uri=host.uri, virt_type="qemu"))
        self.steps, self.fail_at = [], None

    def observe(self, step, moment):
        if moment is Moment.CHANGED:
            self.steps.append(step)
            if step == self.fail_at:
                raise OSError("injected failure")

    def start(self):
        self.service = AllInOne(self.settings, None, self.state, port=0, observe=self.observe)
        self.url = self.service.start()
        headers = {"OpenStack-API-Version": "compute 2.96"}
        self.client = httpx.Client(base_url=f"{self.url}/compute/v2.1", headers=headers, timeout=self.deadline)
        self.wait_hosts_reported()

    def create(self):
        flavor = self.client.get("/flavors").json()["flavors"][0]["id"]
        return self.wait(self.boot(flavor, config_drive=True), "ACTIVE", "ERROR")

    def remove(self, server):
        self.delete(server["id"])
        self.wait_gone(server["id"])
        self.erase_deleted()
        self.update_resources(self.service.host_name)

    def audit(self):
        findings = self.client.get(f"{self.url}/jetbridge/v1/audit").json()["findings"]
        return {each["subject"]: each for each in findings}


class KillableRealCloud(KillableCloud):
    def __init__(self, host):
        super().__init__(host.folder)
        self.host, self.deadline = host, 300
        self.state.mkdir(exist_ok=True)

    def own_fleet(self):
        return None

    def start(self):
        self.settings = Settings(connection_uri=self.host.uri, virt_type="qemu")
        super().start()
        self.wait_hosts_reported()

    def booted(self, image):
        """Boot a server, and wait for the line that the built-in image prints."""
        guest = Guest(self, self.boot(self.flavor(image, {}, ram=64), imageRef=image))
        assert guest.wait_stable() == "ACTIVE"
        self.until(guest.disk.with_name("console.log").read_bytes, "the guest boots")
        return guest


def has_libvirt_job(guest):
    return "None" not in guest.cloud.host.run(f"virsh domjobinfo {guest.id}")
