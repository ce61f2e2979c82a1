"""A private Ceph on loopback, from Debian's packages: one monitor, manager and in-memory OSD, with cephx."""

import subprocess
import uuid
from contextlib import ExitStack, contextmanager

from tests.openstack.services import wait_for, write_ini
from tests.servers.ports import free_port

POOL, USER = "volumes", "cinder"


class Ceph:
    def __init__(self, folder):
        self.folder, self.conf = folder, folder / "ceph.conf"

    def run(self, command, *arguments):
        program, *words = command.split()
        done = subprocess.run([program, "-c", self.conf, *words, *arguments], capture_output=True, text=True)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    @property
    def key(self):
        """The secret of the user that Cinder and the hosts share."""
        return self.run(f"ceph auth get-key client.{USER}")

    def images(self):
        return self.run(f"rbd ls {POOL}").split()


@contextmanager
def running_ceph(folder):
    for name in ("mon.a", "osd.0"):
        (folder / name).mkdir(parents=True)
    ceph, keyring = Ceph(folder), folder / "keyring"
    options = {
        "fsid": uuid.uuid4(),
        "mon_host": f"[v2:127.0.0.1:{free_port()},v1:127.0.0.1:{free_port()}]",
        "keyring": keyring,
        "admin_socket": "",
        "log_file": folder / "$name.log",
        **dict.fromkeys(("run_dir", "crash_dir"), folder),
        **dict.fromkeys(("mon_data", "mgr_data", "osd_data"), folder / "$name"),
        "mon_cluster_log_file": folder / "cluster.log",
        "mon_data_avail_crit": 0,
        "mgr_initial_modules": "",
        "osd_objectstore": "memstore",
        "memstore_device_bytes": 32 << 30,  # it takes only what is written
        "osd_pool_default_size": 1,
        "osd_crush_chooseleaf_type": 0,
    }
    loopback = dict.fromkeys(("public_addr", "cluster_addr"), "127.0.0.1")
    write_ini(ceph.conf, {"global": options, "osd": loopback, "mgr": loopback})
    keyring.touch(0o600)
    for name, capabilities in {
        "mon.": {"mon": "allow *"},
        "client.admin": dict.fromkeys(("mon", "osd", "mgr"), "allow *"),
        "mgr.a": {"mon": "allow profile mgr", "osd": "allow *"},
        "osd.0": {"mon": "allow profile osd", "osd": "allow *", "mgr": "allow profile osd"},
        f"client.{USER}": {"mon": "profile rbd", "osd": f"profile rbd pool={POOL}", "mgr": f"profile rbd pool={POOL}"},
    }.items():
        granted = [word for pair in capabilities.items() for word in ("--cap", *pair)]
        ceph.run(f"ceph-authtool {keyring} --gen-key -n {name}", *granted)
    ceph.run(f"ceph-mon --mkfs -i a --keyring {keyring}")
    with ExitStack() as stack:

        def start(kind, name):
            with (folder / f"{kind}.out").open("w") as log:
                command = [f"ceph-{kind}", "-c", ceph.conf, "-f", "-i", name]
                daemon = subprocess.Popen(command, stdout=log, stderr=log)
            stack.callback(daemon.wait)
            stack.callback(daemon.kill)

        start("mon", "a")
        ceph.run(f"ceph osd create {(osd := uuid.uuid4())}")
        ceph.run(f"ceph-osd --mkfs -i 0 --osd-uuid {osd}")
        start("osd", "0")
        start("mgr", "a")
        ceph.run(f"ceph osd pool create {POOL} 8")
        wait_for(lambda: "1 up" in ceph.run("ceph osd stat"), folder / "osd.out")
        ceph.run(f"rbd pool init {POOL}")
        yield ceph
