"""Two running clouds and a browser. Every test fails on a script error, a CSP violation or an outside request."""

import json
import subprocess
import sys
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import bcrypt
import httpx
import pytest
from playwright.sync_api import expect

from jetbridge.config.settings import Settings
from tests.console.browser import chromium
from tests.declared_results import fail_on_undeclared_results, undeclared_results  # noqa: F401
from tests.system.support.cloud import fleet, gpu, host, running

TIMEOUT_MS = 60_000
PASSWORD = "correct horse"
USERS = {"admin": "admin:admin", "member": "vision:member", "reader": "vision:reader", "outsider": "speech:member"}
expect.set_options(timeout=TIMEOUT_MS / 2)


@dataclass
class Demo:
    url: str
    state: Path
    servers: dict
    member_console: str


@pytest.fixture(scope="session")
def demo():
    """`jetbridge demo --serve`. Tests only read it."""
    command = [sys.executable, "-m", "jetbridge.cli.main", "demo", "--serve", "--json"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        try:
            text = ""
            for line in process.stdout:
                text += line
                if line.rstrip().endswith("}"):
                    break
            printed = json.loads(text)
            servers = httpx.get(f"{printed['url']}/jetbridge/v1/servers", timeout=60).json()["servers"]
            by_name = {each["name"]: each for each in servers}
            yield Demo(printed["url"], Path(printed["state_dir"]), by_name, printed["member_console"])
        finally:
            process.terminate()
    assert process.returncode == 0
    assert not Path(printed["state_dir"]).exists()


@contextmanager
def cloud_with_users(folder, content, users=USERS, **options):
    """Run a cloud with these users. Its client acts as the admin."""
    hashed = bcrypt.hashpw(PASSWORD.encode(), bcrypt.gensalt(4)).decode()
    (folder / "users").write_text("".join(f"{user}:{hashed}:{rest}\n" for user, rest in users.items()))
    settings = Settings(auth_strategy="http_basic", http_basic_auth_user_file=folder / "users", **options)
    with running(folder, content, settings) as cloud:
        cloud.client.auth = ("admin", PASSWORD)
        cloud.wait_hosts_reported()
        yield cloud


@pytest.fixture(scope="session")
def cloud_with_passwords(tmp_path_factory):
    hosts = host("secret-[1-2]", [gpu(0x3B), gpu(0x5E)], simulate={"delay": {"start_domain": 1}})
    with cloud_with_users(tmp_path_factory.mktemp("secured"), fleet(hosts)) as cloud:
        for count in (1, 2, 3):
            cloud.flavor(f"t4.x{count}", {"pci_passthrough:alias": f"GPU:{count}"}, id=f"t4.x{count}")
        yield cloud


@pytest.fixture
def cloud(cloud_with_passwords):
    """A cloud with passwords, two hosts and no servers."""
    yield cloud_with_passwords
    cloud_with_passwords.client.auth = ("admin", PASSWORD)
    for server in cloud_with_passwords.client.get("/servers", params={"all_tenants": 1}).json()["servers"]:
        cloud_with_passwords.client.delete(f"/servers/{server['id']}")
        cloud_with_passwords.wait_gone(server["id"])
    cloud_with_passwords.erase_deleted()
    cloud_with_passwords.execute_sql("DELETE FROM notices")  # of these deletes


@pytest.fixture(scope="session")
def browser():
    with chromium() as started:
        yield started


@pytest.fixture
def page(browser):
    page = browser.new_page(viewport={"width": 1440, "height": 1000}, reduced_motion="reduce")
    page.set_default_timeout(TIMEOUT_MS)
    problems, requested = [], []
    page.on("pageerror", lambda error: problems.append(error.stack))
    page.on("console", lambda line: "Content Security Policy" in line.text and problems.append(line.text))
    page.on("request", lambda request: requested.append(request.url))
    yield page
    page.close()
    assert problems == []
    assert [url for url in requested if not url.removeprefix("blob:").startswith("http://127.0.0.1:")] == []
