"""launch --share and --disk, as a member types them. Only the second host has the shares."""

import pytest

from jetbridge.virt.guest import parse_domain
from tests.system.support.cloud import fleet, gpu, host, running
from tests.system.support.laptops import Site
from tests.system.support.teams import with_users

SHARES = {
    "share_set": {"path": "/data/set", "projects": "*"},
    "share_models": {"path": "/data/models", "projects": "vision", "writable": True},
}


@pytest.fixture(scope="module")
def shared_site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("storage")
    with running(folder, fleet(host("h1", [gpu(1)]), host("h2", [gpu(2)], config=SHARES)), with_users(folder)) as cloud:
        yield Site(cloud)


@pytest.fixture
def site(shared_site, capsys, monkeypatch, tmp_path):
    monkeypatch.setenv("HOME", str(tmp_path))
    shared_site.capsys, shared_site.monkeypatch = capsys, monkeypatch
    yield shared_site
    shared_site.delete_all()
    shared_site.ok("PATCH", "/jetbridge/v1/choices", {"grow_disk": None})


def mounted(site, server):
    return sorted(
        each.tag for each in parse_domain(site.ok("GET", f"/jetbridge/v1/servers/{server}/xml")["xml"]).filesystems
    )


def disk_gb(site, server):
    return site.ok("GET", f"/jetbridge/v1/servers/{server}/root-disk")["root_disk"]["size_gb"]


def test_a_server_has_its_shares_from_the_first_boot_and_waits_for_their_host(site):
    first = site.launch("first", "--share", "set", "--share", "models")
    assert mounted(site, first) == ["models", "set"]

    # The GPU of h1 is free, but of no use.
    assert "Join the queue?" in "".join(site.type("launch", "second", "--share", "set", "--no-wait", answers="y\ny\n"))
    site.remove(first)
    second = site.view("second")["id"]
    site.cloud.until(lambda: site.view(second)["vm_state"] == "active", "its turn has come")
    assert mounted(site, second) == ["set"]


def test_another_projects_share_is_unknown(site):
    assert "no such share. Choose from: set" in site.type("launch", "s", "--share", "models", user="bo", code=2).err
    assert site.send("GET", "/jetbridge/v1/dry-run?flavor=gpu.GPU&share=models", user="bo").status_code == 400
    assert site.names() == []


def test_a_larger_disk_needs_the_admins_consent_and_counts_in_its_quota(site):
    assert "jetbridge allow grow-disk" in site.type("launch", "s", "--disk", "+20", code=1).err
    site.type("allow", "grow-disk", "30", user="admin")
    usual = site.ok("GET", f"/flavors/{site.flavors['gpu.GPU']}")["flavor"]["disk"]
    output = site.type("launch", "s", "--disk", "+20", "--until-running")
    assert f"{usual + 20} GiB of disk" in "".join(output)
    assert disk_gb(site, site.view("s")["id"]) == usual + 20

    assert "root_disk_growth" in site.type("launch", "t", "--disk", usual + 11, code=1).err
    assert f"give from {usual} GiB" in site.type("launch", "t", "--disk", usual - 1, code=2).err
    assert "invalid --disk 'big'" in site.type("launch", "t", "--disk", "big", code=2).err
    site.type("allow", "grow-disk", "unlimited", user="admin")
    assert "disk" in site.type("launch", "t", "--disk", "900T", code=1).err  # it would wait for ever
    assert site.names() == ["s"]
