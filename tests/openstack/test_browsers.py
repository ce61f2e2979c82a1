"""Horizon and Jetbridge's own console in Chromium, logged in through Keystone."""

import subprocess

import httpx
import pytest
from playwright.sync_api import expect

from jetbridge.config.fleet import load_fleet
from jetbridge.service.allinone import AllInOne
from tests.console.browser import chromium
from tests.openstack.services import PASSWORD, VENV, listens, wait_for
from tests.openstack.users import GPU, gpu_fleet, network, settings_for, token, unique, upload
from tests.servers.ports import free_port
from tests.system.support.cloud import Cloud

SETTINGS = """
from openstack_dashboard.settings import *
DEBUG = COMPRESS_OFFLINE = False
ALLOWED_HOSTS = ["127.0.0.1"]
OPENSTACK_KEYSTONE_URL = "{keystone}"
STATIC_ROOT = COMPRESS_ROOT = "{static}"
CACHES = dict(default=dict(BACKEND="django.core.cache.backends.locmem.LocMemCache", OPTIONS=dict(MAX_ENTRIES=100000)))
"""


@pytest.fixture(scope="module")
def cloud(openstack, tmp_path_factory):
    cloud = Cloud(tmp_path_factory.mktemp("cloud"), settings_for(openstack))
    cloud.write_fleet(gpu_fleet(openstack, unique("gpu")))
    cloud.service = AllInOne(cloud.settings, load_fleet(cloud.fleet_file), cloud.state, port=openstack.ports["nova"])
    cloud.url = cloud.service.start()
    cloud.client = httpx.Client(base_url=openstack.url("nova"), headers=token(openstack, "admin"), timeout=120)
    cloud.flavor("one-gpu", GPU)
    yield cloud
    cloud.stop()


@pytest.fixture
def horizon(openstack, tmp_path):
    port, log = free_port(), tmp_path / "horizon.log"
    (tmp_path / "site_settings.py").write_text(
        SETTINGS.format(keystone=openstack.url("keystone"), static=openstack.folder / "static")
    )
    environment = {"DJANGO_SETTINGS_MODULE": "site_settings", "PYTHONPATH": str(tmp_path)}
    django = VENV / "bin/django-admin"
    with log.open("w") as output:
        options = {"env": environment, "stdout": output, "stderr": output}
        subprocess.run([django, "collectstatic", "--noinput", "--link"], check=True, **options)
        with subprocess.Popen(
            [django, "runserver", "--noreload", "--insecure", f"127.0.0.1:{port}"], **options
        ) as server:
            try:
                wait_for(lambda: listens(port), log)
                yield f"http://127.0.0.1:{port}"
            finally:
                server.kill()


@pytest.fixture
def page(tmp_path):
    with chromium() as browser:
        page = browser.new_page(viewport={"width": 1400, "height": 1100})
        page.set_default_timeout(120_000)
        page.set_default_navigation_timeout(400_000)  # Horizon compiles its style sheets on the first request
        yield page
        page.screenshot(path=tmp_path / "last.png")


def test_the_console_logs_in_through_keystone(cloud, page):
    page.goto(f"{cloud.url}/ui/")
    for label, text in (("User", "alice"), ("Project", "research"), ("Password", PASSWORD)):
        page.get_by_label(label).first.fill(text)
    page.keyboard.press("Enter")
    page.get_by_text("alice").first.wait_for()
    expect(page.locator("input[type=password]")).to_have_count(0)


def test_horizon_launches_and_deletes_a_gpu_server(openstack, cloud, horizon, page):
    name = unique("train")
    upload(openstack, "bob", name=name)
    for each in (name, unique("other")):  # Horizon would select an only network by itself
        network(openstack, "bob", name=each)
    page.goto(f"{horizon}/auth/login/?next=/project/instances/")
    page.fill("#id_username", "bob")
    page.fill("#id_password", PASSWORD)
    with page.expect_navigation():
        page.click("#loginBtn", no_wait_after=True)
    page.click("#instances__action_launch-ng")
    wizard = page.locator(".ng-wizard")
    wizard.locator("#name").fill(name)
    for step, choice in (("Source", name), ("Flavor", "one-gpu"), ("Networks", name)):
        wizard.locator(".nav-item a", has_text=step).click()
        wizard.locator("tr:visible", has_text=choice).locator("button:visible").last.click()
    wizard.locator("button.finish").click()
    row = page.locator("#instances tr", has_text=name)
    expect(row).to_contain_text("Active", timeout=120_000)
    assert cloud.statuses().count("allocated") == 1

    row.locator(".themable-checkbox label").click()
    page.click("#instances__action_delete")
    page.click(".modal-footer .btn-danger")
    cloud.until(lambda: set(cloud.statuses()) == {"available"}, "the GPU is free")
    expect(row).to_have_count(0, timeout=120_000)
