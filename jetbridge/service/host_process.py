"""``jetbridge compute`` on a joined host. It imports no database, broker or service client."""

from __future__ import annotations

import asyncio
import fnmatch
import logging
import os
import threading
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from jetbridge.errors import InvalidConfiguration
from jetbridge.hostlink.credentials import Credential, digest
from jetbridge.service.host_name_file import stored_host_name
from jetbridge.service.logs import log_to_file, stop_logging
from jetbridge.service.statedir import StateDir, owner_only, writing

if TYPE_CHECKING:
    from jetbridge.config.settings import Settings
    from jetbridge.hostlink.agent import HostAgent

MAX_CALLS = 256
"""How many calls run at a time. The control plane sends fewer to one host."""
STOP_SECONDS = 30.0
NOT_RUNNING = "the agent is not running"


def credential_path(state: Path, host: str) -> Path:
    return state / f"credential-{host}.json"


def link_state_path(state: Path, host: str) -> Path:
    """One line that says whether the host is connected, or why not."""
    return state / f"link-{host}.txt"


def duplicate_mark_path(state: Path, credential: Credential) -> Path:
    """Exists if this machine was refused as a host's copy. A new token gives another credential, and so ends that."""
    return link_state_path(state, f"{credential.host}@{digest(credential.secret)[:16]}")


def stored_credentials(state: Path) -> list[Path]:
    """Return the credential files, the newest last."""
    return sorted(state.glob(credential_path(state, "*").name), key=lambda path: path.stat().st_mtime)


def own_credential(state: Path) -> Path | None:
    """Return this machine's credential file, if it has joined. A shared state folder also has those of other hosts."""
    name = stored_host_name(state)
    own = [path for path in stored_credentials(state) if name is None or path == credential_path(state, name)]
    return own[-1] if own else None


def link_state(state: Path, host: str) -> str:
    with suppress(FileNotFoundError):
        return link_state_path(state, host).read_text() or NOT_RUNNING
    return NOT_RUNNING


def read_credential(path: Path) -> Credential:
    try:
        return Credential.model_validate_json(path.read_bytes())
    except (OSError, ValueError) as error:
        cause = error.strerror if isinstance(error, OSError) else "it is damaged"  # the error's text has the secret
        raise InvalidConfiguration(reason=f"cannot read {path}: {cause}. Join again with a new token") from None


def write_credential(path: Path, credential: Credential) -> None:
    """Write it atomically, readable only by the owner of the state folder."""
    folder, new = path.parent.stat(), path.with_name(f".{path.name}")
    new.unlink(missing_ok=True)
    with open(new, "x", opener=owner_only) as file:
        file.write(credential.model_dump_json())
        file.flush()
        if os.geteuid() == 0:
            os.fchown(file.fileno(), folder.st_uid, folder.st_gid)
        os.fsync(file.fileno())
    new.replace(path)


class HostProcess:
    """Serves this machine, or the hosts of a simulated ``fleet`` that have joined and match one of ``patterns``."""

    def __init__(
        self, settings: Settings, state: Path, fleet: Path | None = None, patterns: Sequence[str] = ()
    ) -> None:
        self._settings, self._state, self._fleet, self._patterns = settings, StateDir(state), fleet, patterns
        self._undo = ExitStack()
        self._threads = ThreadPoolExecutor(MAX_CALLS, thread_name_prefix="call")

    def start(self) -> str:
        """Start connecting, and return the hosts' names."""
        number = self._state.lock_role("compute", 64)
        self._undo.callback(self._state.release)
        log, level = self._state.log_of("compute", number), logging.DEBUG if self._settings.debug else logging.INFO
        with writing(log):
            self._undo.callback(stop_logging, log_to_file(log, level, self._settings))
        paths = stored_credentials(self._state.path) if self._fleet else [own_credential(self._state.path)]
        credentials = [read_credential(path) for path in paths if path]
        agents = dict(
            self._simulated_agents(self._fleet, credentials) if self._fleet else self._local_agents(credentials[0])
        )
        for name, agent in agents.items():
            self._write_link_state(name, agent.state)
            self._undo.callback(self._write_link_state, name, NOT_RUNNING)
        if not agents:
            raise InvalidConfiguration(reason=f"no such host of {self._fleet} has joined. Use `jetbridge join`")
        loop, stopping = asyncio.new_event_loop(), asyncio.Event()
        thread = threading.Thread(target=loop.run_until_complete, args=(_run(agents.values(), stopping),), daemon=True)
        thread.start()
        self._undo.callback(thread.join, STOP_SECONDS)
        self._undo.callback(loop.call_soon_threadsafe, stopping.set)
        return ", ".join(agents) if len(agents) < 10 else f"{len(agents)} hosts"

    def stop(self) -> None:
        self._undo.close()

    def _local_agents(self, credential: Credential) -> Iterator[tuple[str, HostAgent]]:
        from jetbridge.hostlink.host import host_agent
        from jetbridge.service.local_host import open_local_host

        name, settings = credential.host, self._settings
        if self._patterns:
            raise InvalidConfiguration(reason="--host picks hosts of a fleet file: give --fleet FILE, or leave it out")
        if settings.host not in (None, name):
            raise InvalidConfiguration(
                reason=f"[DEFAULT]host={settings.host}, but it joined as {name}. Remove the line"
            )
        self._state.lock_host(name)
        host = open_local_host(name, settings, self._state.path)
        self._undo.callback(host.connection.close)
        agent = host_agent(
            credential,
            settings,
            host.connection,
            host.files,
            host.disk_gb,
            self._threads,
            helper=host.helper,
            switch=host.switch,
            on_change=partial(self._write_link_state, name),
            duplicate_mark=duplicate_mark_path(self._state.path, credential),
        )
        yield name, agent

    def _simulated_agents(self, fleet: Path, credentials: Sequence[Credential]) -> Iterator[tuple[str, HostAgent]]:
        from jetbridge.config.fleet import load_fleet
        from jetbridge.config.overrides import apply_overrides
        from jetbridge.hostlink.host import host_agent
        from jetbridge.virt.simulated import open_fleet_host
        from jetbridge.virt.simulated.volumes import SimulatedVolumes

        joined = {each.host: each for each in credentials}
        for host in load_fleet(fleet).hosts:
            if host.name in joined and any(fnmatch.fnmatchcase(host.name, each) for each in self._patterns or ["*"]):
                self._state.lock_host(host.name)
                settings = apply_overrides(self._settings, host.config, f"{fleet}, host {host.name}")
                connection, files = open_fleet_host(host, self._state.path / "sim")
                connection.volumes = SimulatedVolumes(connection.disks, settings.volume_dir)
                record = partial(self._write_link_state, host.name)
                yield (
                    host.name,
                    host_agent(
                        joined[host.name],
                        settings,
                        connection,
                        files,
                        host.disk_gb,
                        self._threads,
                        on_change=record,
                        duplicate_mark=duplicate_mark_path(self._state.path, joined[host.name]),
                    ),
                )

    def _write_link_state(self, host: str, state: str) -> None:
        with suppress(OSError):  # the log has it too
            link_state_path(self._state.path, host).write_text(state)


async def _run(agents: Iterable[HostAgent], stopping: asyncio.Event) -> None:
    tasks = [asyncio.create_task(agent.run()) for agent in agents]
    await stopping.wait()
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)
