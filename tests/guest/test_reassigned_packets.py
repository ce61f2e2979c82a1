"""Real packets after `jetbridge user reassign`. Namespaces are the hosts and guests, and enforce a simulated cloud's rows."""

import socket
from contextlib import ExitStack
from dataclasses import replace
from functools import partial

from jetbridge.db import routed
from jetbridge.model.networks.guest_names import SEARCH_DOMAIN
from lab.routed_hosts import NETWORK, Guest
from tests.guest.named_guests import named_site, own_files, resolved
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.people import People
from tests.system.support.routed import enforced, state, sync
from tests.system.support.teams import with_users

REFUSED_AFTER_SECONDS = 2


class Wires:
    def __init__(self, stack, cloud):
        self._stack, self._cloud, self._site = stack, cloud, stack.enter_context(named_site()).site

    def enforce(self):
        self._site.enforce(replace(state(self._cloud), host_addresses=self._site.addresses))

    def plug(self, server):
        """Return a guest with the server's addresses, on its host. It listens on port 22."""
        port = enforced(self._cloud, server)
        guest = self._site.keep(Guest(port.address, port.mac))
        guest.plug(next(each for each in self._site.hosts if each.name == port.host))
        resolver = f"search {SEARCH_DOMAIN}\\nnameserver {NETWORK.gateway}\\n"
        own_files(guest, {"resolv.conf": resolver, "nsswitch.conf": "hosts: dns\\n"})
        self._stack.enter_context(guest.call(socket.create_server, ("", 22)))
        return guest


def connects(guest, address, seconds):
    try:
        guest.call(socket.create_connection, (address, 22), seconds).close()
    except OSError:
        return False
    return True


def check_trust(moved, trusted, strangers):
    for guest in trusted:
        assert connects(guest, resolved(guest, "train")[0], 30)
        assert connects(moved, guest.address, 30)
    for guest in strangers:
        assert resolved(guest, "train") is None
        assert not connects(guest, moved.address, REFUSED_AFTER_SECONDS)
        assert not connects(moved, guest.address, REFUSED_AFTER_SECONDS)


def test_the_old_project_cannot_reach_a_moved_server_and_the_new_one_finds_it_by_name(tmp_path, capsys, monkeypatch):
    with ExitStack() as stack:
        hosts = fleet(host("host1", [gpu(1)]), host("host2", []))
        cloud = stack.enter_context(running(tmp_path, hosts, with_users(tmp_path)))
        site, small = People(cloud), cloud.flavor("small", {})
        site.capsys, site.monkeypatch = capsys, monkeypatch
        cloud.service.database.write(partial(routed.create, cidr=NETWORK.cidr))
        sync(cloud)
        sync(cloud)
        train, wires = site.server("train", "ana"), Wires(stack, cloud)
        old, new = [], []
        for name, other in (("host1", "host2"), ("host2", "host1")):  # a colleague and a stranger on each host
            site.set_service(other, status="disabled")
            old.append(wires.plug(site.server(f"old-{name}", "ali", small)))
            new.append(wires.plug(site.server(f"new-{name}", "bo", small)))
            site.set_service(other, status="enabled")
        moved = wires.plug(train)
        wires.enforce()
        check_trust(moved, old, new)

        site.user("set", "ana", "--project", "=speech")
        site.user("reassign", "ana", "--yes")
        site.type("start", "train")
        wires.enforce()
        check_trust(moved, new, old)
