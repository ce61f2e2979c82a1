"""`jetbridge init --sso` on a machine whose service runs as its own user, with a real provider over TLS."""

from contextlib import ExitStack

import httpx
import pytest

from tests.console.providers import CLIENT_ID, SECRET, SIGN_ON, oidc_provider, response_for
from tests.guest.installed import Machine
from tests.guest.members import ADDRESS, NETWORK
from tests.servers.certificates import Certificates
from tests.stock.server import CONFIG

URL = f"https://{ADDRESS}:8774"


@pytest.fixture
def machine(host):
    machine = Machine(host)
    machine.shell(
        f"""{NETWORK}
        jetbridge init --yes --listen {ADDRESS}
        sed -i 's/^virt_type.*/virt_type = qemu/; /^device_spec/d' {CONFIG}
        systemctl enable --now jetbridge"""
    )
    machine.shell("mkdir -p /run/systemd/system")  # without it, init does not call systemctl
    return machine


def sign_in(provider, subject):
    with httpx.Client(verify=False, trust_env=False, timeout=60) as browser:
        return browser.post(f"{URL}{SIGN_ON}/finish", json=response_for(browser, URL, provider, subject))


def test_people_sign_in_after_the_guides_commands_alone(machine):
    certificates = Certificates(machine.host.folder)
    with ExitStack() as stack:
        provider = machine.inside(lambda: stack.enter_context(oidc_provider(machine.host.folder, certificates)))
        assert f"{URL}/ui/" in machine.shell(f"jetbridge init --sso {provider.issuer}")
        provider.register(f"{URL}/ui/")
        options = f"--sso {provider.issuer} --client-id {CLIENT_ID} --sso-ca {certificates.ca_file}"
        connect = f"echo {SECRET} | jetbridge init --yes {options}"
        machine.shell(connect)
        machine.shell("jetbridge user admit groups=cs101 --expires 2099-06-30")

        member = machine.inside(lambda: sign_in(provider, provider.add("ada", "cs101")))
        assert member.is_success, member.text
        assert member.json()["user"]["name"] == "ada"
        assert machine.inside(lambda: sign_in(provider, provider.add("eve", "art"))).is_client_error

        service = machine.shell("cat /run/jetbridge.pid")
        machine.shell(connect)
        assert machine.shell("cat /run/jetbridge.pid") == service, "a repeated command restarts nothing"
    assert machine.shell("stat -c '%U %G %a' /etc/jetbridge/sso-secret").split() == ["root", "jetbridge", "640"]
