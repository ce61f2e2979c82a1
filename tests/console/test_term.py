"""A term with single sign-on, on an installation with TLS, by the three commands of the manual."""

import io
import json
import re
import shlex
import ssl
import subprocess
import sys
from pathlib import Path

import httpx
import pytest
from playwright.sync_api import expect

from jetbridge.cli.main import run
from jetbridge.install.layout import CONFIG, TLS
from tests.console.providers import SECRET, SIGN_ON, oidc_provider, response_for
from tests.console.steps import button, submit
from tests.system.support.clients import openstack_client
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.installation import installed

MANUAL = Path(__file__).parents[2] / "docs/how-to/single-sign-on.md"
STUDENTS = [f"student{number:02}" for number in range(25)]


@pytest.fixture
def jetbridge(tmp_path, monkeypatch, capsys):
    """Run a command on a laptop. Return its output and its messages."""
    for name in ("OS_CLOUD", "OS_CLIENT_CONFIG_FILE", "OS_CACERT"):
        monkeypatch.delenv(name, raising=False)
    for name in ("XDG_CONFIG_HOME", "XDG_STATE_HOME", "HOME"):
        monkeypatch.setenv(name, str(tmp_path))

    def command(*words, typed="", code=0):
        monkeypatch.setattr(sys, "stdin", io.StringIO(typed))
        capsys.readouterr()
        result, output = run([*map(str, words)]), capsys.readouterr()
        assert result == code, output
        return output.out if "--json" in words else output.out + output.err

    return command


def commands_of_the_manual(issuer):
    lines = re.findall(r"^    jetbridge (.*)", MANUAL.read_text(), re.MULTILINE)
    return [shlex.split(line.replace("https://login.example.org", issuer).replace("2031", "2099")) for line in lines]


def login_key_from_the_console(browser, url, provider, student):
    """Return the command and the key that the Account page shows."""
    with browser.new_context(ignore_https_errors=True) as context:
        page = context.new_page()
        page.goto(f"{url}/ui/#/account")
        page.get_by_role("button", name="Continue with").click()
        provider.log_in(page, student)
        expect(page.get_by_text("Your account expires at 2099-")).to_be_visible()
        button(page, "Create login key").click()
        submit(page, "Create", {"Computer": "laptop"})
        expect(page.locator("dialog pre")).to_have_count(2)
        return page.locator("dialog pre").all_inner_texts()


def test_three_commands_admit_a_course_until_its_end(browser, tmp_path, jetbridge):
    root, machine = tmp_path / "root", ["--root", tmp_path / "root", "--yes"]
    as_root = ["--config-file", root / CONFIG]
    with oidc_provider(tmp_path) as provider:
        register, connect, admit = commands_of_the_manual(provider.issuer)

        def connect_provider():
            provider.register(re.search(r"https://\S+/ui/", jetbridge(*register, *machine))[0])
            assert "refuses the client" in jetbridge(*connect, *machine, typed="a wrong secret\n", code=1)
            assert SECRET not in jetbridge(*connect, *machine, typed=f"{SECRET}\n") + (root / CONFIG).read_text()
            assert (root / CONFIG).with_name("sso-secret").stat().st_mode & 0o777 == 0o640
            assert "Nothing to do" in jetbridge(*connect, *machine, typed=f"{SECRET}\n")

        with (
            installed(root, fleet(host("gpu1", [gpu(0x10)])), connect_provider) as cloud,
            httpx.Client(verify=ssl.create_default_context(cafile=root / TLS / "ca.pem")) as client,
        ):
            jetbridge(*admit, *as_root)
            for student in STUDENTS:
                response = response_for(client, cloud.url, provider, provider.add(student, "cs101"))
                client.post(f"{cloud.url}{SIGN_ON}/finish", json=response).raise_for_status()
            users = json.loads(jetbridge("user", "list", "--json", *as_root))
            assert [(user["project"], user["expires_at"]) for user in users[1:]] == [
                (student, "2099-06-30T23:59:59Z") for student in STUDENTS
            ]

            command, key = login_key_from_the_console(browser, cloud.url, provider, STUDENTS[0])
            assert "logged in as student00" in jetbridge(*shlex.split(command)[1:], typed=f"{key}\n")
            with openstack_client(cloud, tmp_path / "openstack/clouds.yaml") as openstack:
                image = openstack.json("image", "list")[0]["ID"]
                openstack.ok("server", "create", "--flavor", "small", "--image", image, "--network", "default", "vm")
            cloud.until(lambda: '"vm_state": "active"' in jetbridge("servers", "--json"), "the server runs")

            proxy = re.search("ProxyCommand (.*)", jetbridge("ssh", "--config"))[1]
            echo = shlex.split(proxy.replace("%n", "vm.jetbridge").replace("%p", "7"))
            with subprocess.Popen(echo, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as tunnel:
                print("hello", file=tunnel.stdin, flush=True)
                assert tunnel.stdout.readline() == "hello\n"
                jetbridge(*admit[:-1], "now", *as_root)
                assert tunnel.stdout.read() == "", "the open tunnel ends"
            assert "The account student00 expired at" in jetbridge("list", code=1)
            assert jetbridge("user", "list", *as_root).count(" expired ") == len(STUDENTS)
            jetbridge("user", "set", "student00", "--expires", "2099-09-30", *as_root)
            assert "vm" in jetbridge("list")
