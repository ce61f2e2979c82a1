"""One shared service per Placement mode. Each test gets its own simulated host."""

import copy
import itertools

import pytest

from jetbridge.virt.guest import parse_domain
from tests.system.support.cloud import fleet, host, running
from tests.system.support.invariants import check_always, check_at_rest

PRODUCTS = {"gpu": "1eb8", "small": "2206", "large": "2204", "sound": "1aef"}
ALIASES = [
    *({"name": name, "vendor_id": "10de", "product_id": product} for name, product in PRODUCTS.items()),
    {"name": "h100", "vendor_id": "10de", "product_id": "2330", "device_type": "type-PF"},
    {"name": "slice", "vendor_id": "10de", "product_id": "26b9", "device_type": "type-VF"},
    {"name": "ib", "vendor_id": "15b3", "product_id": "101b"},
]
in_both_modes = pytest.mark.parametrize(
    "mode", ["alias", pytest.param("placement", marks=pytest.mark.slow)], indirect=True, scope="module"
)
_numbers = itertools.count()


def content(mode, *hosts):
    """Return the fleet file's content, with PCI in Placement enabled if ``mode`` is ``placement``."""
    on = mode == "placement"
    specs = [{"vendor_id": "10de"}, {"vendor_id": "15b3"}]
    pci = {"alias": ALIASES, "device_spec": specs, "report_in_placement": on}
    return fleet(*hosts, pci=pci, filter_scheduler={"pci_in_placement": on})


@pytest.fixture(scope="module")
def mode(request):
    return getattr(request, "param", "alias")


@pytest.fixture(scope="module")
def cloud(mode, tmp_path_factory):
    with running(tmp_path_factory.mktemp(mode), content(mode, host("first", []))) as started:
        yield started


@pytest.fixture
def rig(cloud, mode):
    rig = Rig(cloud, mode)
    yield rig
    for server in cloud.client.get("/servers").json()["servers"]:
        rig.delete(server["id"])
    cloud.erase_deleted()  # the next test replaces the host
    check_at_rest(cloud)
    assert set(cloud.statuses()) <= {"available"}


class Rig:
    """Controls the cloud's only host: changes its hardware, and boots and inspects its servers."""

    def __init__(self, cloud, mode):
        self.cloud, self.mode = cloud, mode
        self.name = f"host{next(_numbers)}"
        self.spec = {"name": self.name}

    def set(self, **keys):
        """Change these keys of the host in the fleet file, and run one periodic pass."""
        self.spec.update(copy.deepcopy(keys))
        self.cloud.reload(content(self.mode, self.spec))
        self.cloud.update_resources(self.name)

    def reboot(self, **keys):
        self.connection.reboot_host()
        self.set(**keys)

    @property
    def connection(self):
        return self.cloud.hypervisor(self.name)

    def _create(self, aliases, specs=None, *, networks="none", **size):
        specs = {**({"pci_passthrough:alias": aliases} if aliases else {}), **(specs or {})}
        flavor = self.cloud.flavor(f"flavor{next(_numbers)}", specs, **size)
        server = self.cloud.wait(self.cloud.boot(flavor, networks=networks), "ACTIVE", "ERROR")
        check_always(self.cloud)
        return server

    def boot(self, *request, **more):
        server = self._create(*request, **more)
        assert server["status"] == "ACTIVE", server["fault"]
        return server["id"]

    def refused(self, *request, **more):
        return str(self._create(*request, **more)["fault"])

    def act(self, server, action):
        self.cloud.act(server, action)
        return self.cloud.wait(server, "ACTIVE", "SHUTOFF", "ERROR")["status"]

    def delete(self, server):
        self.cloud.delete(server)
        self.cloud.wait_gone(server)

    def guest(self, server):
        return parse_domain(self.connection.domain_xml(self.connection.domain_by_uuid(server).name))

    def attached(self, server):
        """Return the guest's host PCI addresses without the ``0000:`` prefix. Assert that the server owns exactly these."""
        addresses = sorted(self.guest(server).vfio_devices)
        assert addresses == self.cloud.owned_addresses(server)
        return [address[5:] for address in addresses]

    def get(self, path):
        return self.cloud.client.get(f"{self.cloud.url}/jetbridge/v1/{path}").raise_for_status().json()

    def post(self, path, **body):
        return self.cloud.client.post(f"{self.cloud.url}/jetbridge/v1/{path}", json=body)

    def device(self, address, action):
        return self.post(f"hosts/{self.name}/devices/0000:{address}/{action}").raise_for_status().json()

    def health(self):
        return {each["address"][5:]: each["health"]["code"] for each in self.get("device-health")["devices"]}

    def audit(self):
        self.cloud.update_resources(self.name)
        return self.get("audit")["findings"]
