"""A cloud whose simulated hosts have joined over real TLS connections. Their agents run on a thread of this process."""

from __future__ import annotations

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

from jetbridge.config.fleet import load_fleet
from jetbridge.config.overrides import apply_overrides
from jetbridge.config.settings import Settings
from jetbridge.hostlink import credentials
from jetbridge.hostlink.host import host_agent
from jetbridge.virt.simulated import open_fleet_host
from tests.servers.ports import free_port
from tests.system.cloud import Cloud
from tests.system.moves import post


class JoinedCloud(Cloud):
    def __init__(self, folder, settings=None):
        super().__init__(folder, replace(settings or Settings(), hosts_listen="127.0.0.1", hosts_port=free_port()))
        self.credentials, self.agents, self._running = {}, {}, {}

    def own_fleet(self):
        return replace(load_fleet(self.fleet_file), hosts=())

    def start(self, *arguments, **options):
        super().start(*arguments, **options)
        self._loop, self._threads = asyncio.new_event_loop(), ThreadPoolExecutor(64)
        threading.Thread(target=self._loop.run_forever, daemon=True).start()
        for host in load_fleet(self.fleet_file).hosts:
            self.start_host(host.name)
        self.connected(*self.agents)

    def stop(self):
        for name in list(self._running):
            self.stop_host(name)
        super().stop()

    def token(self, name):
        return credentials.JoinToken.decode(post(self, f"/jetbridge/v1/hosts/{name}/token", {})["token"])

    def join(self, token):
        credential = credentials.new_credential(token)
        credentials.redeem(token, credential)
        self.credentials[token.host] = credential

    def start_host(self, name, change=lambda agent: None):
        if name not in self.credentials:
            self.join(self.token(name))
        (host,) = (each for each in load_fleet(self.fleet_file).hosts if each.name == name)
        connection, files = open_fleet_host(host, self.state / "sim")
        settings = apply_overrides(Settings(), host.config, name)
        agent = host_agent(self.credentials[name], settings, connection, files, host.disk_gb, self._threads)
        change(agent)
        self.agents[name], self._running[name] = agent, asyncio.run_coroutine_threadsafe(agent.run(), self._loop)

    def stop_host(self, name):
        self._running.pop(name).cancel()
        self.until(lambda: name not in self.service.joined.sessions, f"the session of {name} has ended")

    def connected(self, *names):
        def states():
            return [self.agents[name].state for name in names]

        self.until(lambda: all(each.startswith("connected") for each in states()), "the hosts are connected", states)
        self.reported()
