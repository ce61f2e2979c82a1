"""Follows the page: runs its commands, and writes the files that it shows.

The host gpu1 is simulated and has no systemd, so its four commands start and stop the tests' own processes.
"""

import configparser
import os
import re
import signal
import subprocess
import sys
from pathlib import Path

import yaml

from tests.openstack.services import PASSWORD, wait_for, write_ini
from tests.servers.ports import free_port
from tests.system.support.cloud import T4, gpu, host
from tests.system.support.forked_commands import folder_with_commands
from tests.system.support.transcript import Shell, check_command, commands_of

PAGE = Path(__file__).parents[2] / "docs/how-to/from-nova.md"
GUIDE = PAGE.with_name("openstack.md")


def nova_section(jetbridge):
    """Return the page's options for the new Neutron and Cinder. ``jetbridge`` is the service's address."""
    conf = configparser.ConfigParser(interpolation=None)
    block = re.search(r"```ini\n(\[nova\].*?)```", PAGE.read_text(), re.DOTALL)[1]
    conf.read_string(block.replace("https://gpu.example.org:8774", jetbridge))
    return dict(conf["nova"])


class Reader:
    def __init__(self, stack, folder, nova, region, cinder):
        self._stack, self._folder, self._nova, self._region = stack, folder, nova, region
        self._agent = None
        self.examples = {
            "https://controller:5000/v3": region.url("keystone"),
            "https://controller:9292": region.url("glance"),
            "https://gpu.example.org:8774/compute/v2.1": region.url("nova"),
            "https://gpu.example.org:9696": region.url("neutron"),
            "https://gpu.example.org:8778": region.url("placement"),
            "https://gpu.example.org:8776/v3": cinder.url,
            "mysql://reader:PASSWORD@controller/nova_api": nova.database("nova_api", "reader:PASSWORD"),
            "--password-prompt": f"--password {PASSWORD}",
            "SECRET": PASSWORD,
            "nova.conf": str(nova.conf),
        }
        self.shells = {"admin": self._shell("admin"), "owner": self._shell("alice")}
        steps = ((who, each) for who in (*self.shells, "gpu1") for each in commands_of(PAGE, f"console {who}"))
        self.steps = sorted(steps, key=lambda step: step[1].line)

    def real(self, text):
        for example, value in self.examples.items():
            text = text.replace(example, value)
        return text

    def run(self, who, text):
        output = self._on_host(text) if who == "gpu1" else self.shells[who].run(self.real(text))
        if token := re.search(r"jbhost1\S+", output):
            self.examples["TOKEN"] = token[0]
        return output

    def follow(self, until=None):
        """Run the next commands, up to the line that holds ``until``."""
        lines = PAGE.read_text().splitlines()
        end = next(number for number, line in enumerate(lines) if until in line) if until else len(lines)
        while self.steps and self.steps[0][1].line <= end:
            who, command = self.steps[0]
            check_command(command, lambda text, who=who: self.run(who, text), seconds=300)
            del self.steps[0]

    def start_jetbridge(self):
        conf = configparser.ConfigParser(interpolation=None, default_section="none")
        for page in (PAGE, GUIDE):
            conf.read_string(self._block(page, "ini"))
        for section in ("glance", "neutron", "placement", "cinder"):
            conf[section].update(conf["keystone_authtoken"])
        conf["DEFAULT"]["vif_plugging_timeout"] = "0"  # no agent of Neutron runs
        conf["hosts"].update(listen="127.0.0.1", port=str(free_port()))
        write_ini(self._folder / "jetbridge.conf", {name: conf[name] for name in conf.sections()})
        return self._start(f"up --config-file jetbridge.conf --state-dir up --port {self._region.ports['nova']}")

    def _block(self, page, kind):
        return self.real(re.search(rf"```{kind}\n(.*?)```", page.read_text(), re.DOTALL)[1])

    def _shell(self, user):
        entry = {"auth": self._region.credentials(user)}  # without a region, as in many clouds that have only one
        clouds = self._folder / f"{user}.yaml"
        overrides = yaml.safe_load(self._block(PAGE, "yaml"))
        clouds.write_text(yaml.safe_dump({"clouds": {"nova": entry, "gpu": entry | overrides}}))
        path = f"{folder_with_commands()}:{os.environ['PATH']}"
        shell = Shell(self._folder, {"HOME": str(self._folder), "PATH": path, "OS_CLIENT_CONFIG_FILE": str(clouds)})
        self._stack.callback(shell.close)
        return shell

    def _start(self, words):
        log = self._folder / f"{words.split()[0]}.out"
        with log.open("w") as file:
            command = [sys.executable, "-m", "jetbridge.cli.main", *words.split()]
            environment = os.environ | {"HOME": str(self._folder)}
            process = subprocess.Popen(command, cwd=self._folder, env=environment, stdout=file, stderr=file)
        self._stack.callback(process.wait)
        self._stack.callback(process.terminate)
        wait_for(lambda: "ready " in log.read_text() or process.poll() is not None, log)
        assert process.poll() is None, log.read_text()
        return process

    def _on_host(self, text):
        match text.split():
            case ["systemctl", verb, "--now", "nova-compute"]:
                self._nova.process.send_signal(signal.SIGUSR2 if verb == "enable" else signal.SIGUSR1)
                wait_for(lambda: (self._nova.folder / "gpu1.running").exists() == (verb == "enable"), self._nova.log)
            case ["jetbridge", "join", *_]:
                output = self.run("admin", text.replace("--yes", "--credential-only --state-dir gpu1"))
                machine = host("gpu1", [gpu(1), gpu(2)], networks=["br-int"], config={"pci": {"device_spec": [T4]}})
                (self._folder / "gpu1.yaml").write_text(yaml.safe_dump({"hosts": [machine]}))
                self._agent = self._start("compute --fleet gpu1.yaml --state-dir gpu1")
                return output
            case ["jetbridge", "uninstall", *_]:
                self._agent.terminate()
                self._agent.wait()
            case _:
                raise AssertionError(f"The simulated host cannot run: {text}")
        return ""
