"""Volumes, dataset shares, exports and imports."""

import httpx
from playwright.sync_api import expect

from tests.console.conftest import cloud_with_users
from tests.console.steps import (
    accept_licence,
    act,
    boot_as,
    button,
    check_layout,
    confirm,
    link,
    more_options,
    open_journey,
    row,
    sign_in,
    submit,
    visit,
)
from tests.system.support.cloud import fleet, host
from tests.system.support.drives import add_iso


def test_a_volume_is_created_attached_extended_copied_detached_and_deleted(page, cloud):
    server = boot_as(cloud, "admin", "trainer")
    sign_in(page, cloud, "admin", "volumes")
    confirm(page, "Create", "Create volume", **{"Volume name": "results", "Size (GiB)": "1"})
    confirm(page, "Attach", "Attach: results")
    expect(row(page, "results")).to_contain_text("trainer")
    expect(button(page, "Delete: results")).to_have_count(0)
    confirm(page, "Extend", "Extend: results")
    expect(row(page, "results")).to_contain_text("2 GiB")
    confirm(page, "Detach", "Detach: results")
    confirm(page, "Snapshot", "Snapshot: results")
    confirm(page, "Create", "Copy to volume: results-snapshot", **{"Volume name": "copy"})
    expect(button(page, "Delete: copy")).to_be_visible()

    visit(page, cloud, f"servers/{server}")
    button(page, "Attach volume").click()
    page.get_by_role("combobox").select_option("copy (2 GiB)")
    submit(page, "Attach")
    expect(row(page, "copy")).to_contain_text("In use")
    check_layout(page, "server-volumes")
    link(page, "Volumes").click()
    check_layout(page, "volumes-in-use")
    confirm(page, "Detach", "Detach: copy")
    for name in ("copy", "results-snapshot", "results"):
        confirm(page, "Delete", f"Delete: {name}")
        expect(link(page, name).or_(page.get_by_text(name, exact=True))).to_have_count(0)
    expect(page.locator(".empty")).to_contain_text("No volumes yet")
    expect(open_journey(page, cloud, "Attach volume trainer")).to_contain_text("Attach the volume on the host")
    expect(open_journey(page, cloud, "Detach volume trainer")).to_contain_text("Detach the volume on the host")


def test_a_server_boots_from_a_volume_with_a_share_and_its_volumes_outlive_it(page, tmp_path):
    share = {"path": "/data/imagenet", "projects": "vision", "description": "ILSVRC 2012"}
    content = fleet(host("h1", []), share_imagenet=share)
    with cloud_with_users(tmp_path, content) as cloud:
        cloud.flavor("small", {})
        sign_in(page, cloud, "member", "volumes")
        confirm(page, "Create", "Create volume", **{"Volume name": "scratch", "Size (GiB)": "1"})
        button(page, "Create volume").click()
        page.get_by_label("Content").select_option(index=1)
        submit(page, "Create", {"Volume name": "system", "Size (GiB)": "1"})
        expect(page.locator(".badge")).to_have_text(["Available"] * 2)

        visit(page, cloud, "launch")
        page.get_by_label("Name", exact=True).fill("trainer")
        more_options(page)
        page.get_by_role("combobox", name="Image").select_option("Volume system (1 GiB)")
        page.get_by_role("checkbox", name="scratch").check()
        page.get_by_role("checkbox", name="imagenet").check()
        page.get_by_label("New volume").fill("3")
        check_layout(page, "launch-with-data")
        accept_licence(page)
        button(page, "Launch").click()
        expect(page.locator(".heading .badge")).to_have_text("Running")
        expect(page.locator(".facts")).to_contain_text("Boots from a volume")
        expect(row(page, "imagenet")).to_contain_text("Read-only")
        expect(row(page, "In use")).to_have_count(3)
        expect(page.locator(".menu")).not_to_contain_text("Rebuild")
        check_layout(page, "server-with-data")
        act(page, "Delete")
        link(page, "Volumes").click()
        expect(row(page, "GiB").locator(".badge")).to_have_text(["Available"] * 3)
        page.goto("about:blank")


def test_a_server_is_exported_and_imported_and_a_truncated_file_is_refused(page, cloud, tmp_path):
    sign_in(page, cloud, "member", f"servers/{boot_as(cloud, 'member', 'original')}")
    button(page, "More actions").click()
    button(page, "Export").click()
    with page.expect_download() as download:
        submit(page, "Export")
    saved = tmp_path / download.value.suggested_filename
    download.value.save_as(saved)
    assert saved.name == "original.tar"
    check_layout(page, "exported")
    button(page, "Close").click()
    (tmp_path / "cut.tar").write_bytes(saved.read_bytes()[: saved.stat().st_size // 2])

    visit(page, cloud, "servers")
    button(page, "Import server").click()
    page.get_by_label("File").set_input_files(tmp_path / "cut.tar")
    submit(page, "Import", {"Server name": "restored"})
    expect(page.get_by_role("dialog")).to_contain_text("truncated")
    check_layout(page, "import")
    page.get_by_label("File").set_input_files(saved)
    submit(page, "Import")
    expect(page.locator("h1")).to_have_text("restored")
    expect(page.locator(".heading .badge")).to_have_text("Running")
    link(page, "Servers").first.click()
    expect(page.locator("td[data-label=Name]")).to_have_text(["restored", "original"])


def test_the_pages_show_what_has_no_recent_backup(page, cloud):
    server, backups = boot_as(cloud, "member", "unsaved"), f"{cloud.url}/jetbridge/v1/backups"
    cloud.client.put(backups, json={"enabled": True}).raise_for_status()
    cloud.client.post(f"{backups}/results", json={"id": server, "kind": "server"}).raise_for_status()
    cloud.execute_sql("UPDATE backups SET saved_at = '2020-01-01 00:00:00' WHERE id = :id", id=server)
    try:
        sign_in(page, cloud, "member", "servers")
        expect(page.get_by_text("No recent backup")).to_be_visible()
        check_layout(page, "no recent backup")
        visit(page, cloud, f"servers/{server}")
        expect(page.locator("dt:has-text('Last backup') + dd")).to_contain_text("2020")
    finally:
        cloud.client.put(backups, json={"enabled": False})


def test_the_download_form_needs_a_token_and_reaches_only_exports(cloud):
    export = f"/jetbridge/v1/servers/{boot_as(cloud, 'member', 'private')}/exports/1/file"

    def status(path, token="", **headers):
        return httpx.post(f"{cloud.url}/ui/download", data={"path": path, "token": token}, headers=headers).status_code

    assert (status(export), status(export, "unknown")) == (401, 401)
    assert (status("/jetbridge/v1/users"), status(export, "a\nb"), status(export, "x" * 10_000)) == (400, 400, 400)
    assert status(export, Origin="http://localhost:1") == 403


def test_a_member_changes_the_cds_the_shares_and_the_disk_of_a_server(page, tmp_path):
    content = fleet(host("h1", []), share_imagenet={"path": "/data/imagenet", "projects": "vision"})
    with cloud_with_users(tmp_path, content) as cloud:
        cloud.flavor("small", {})
        add_iso(cloud, name="drivers", visibility="public")
        cloud.client.put(f"{cloud.url}/jetbridge/v1/default-quotas", json={"limits": {"root_disk_growth": 5}})
        sign_in(page, cloud, "member", "launch")
        page.get_by_label("Name", exact=True).fill("desktop")
        more_options(page)
        page.get_by_role("combobox", name="Image").select_option("tiny")
        page.get_by_label("Further CD").select_option("drivers")
        button(page, "Launch").click()
        expect(page.locator(".heading .badge")).to_have_text("Running")
        confirm(page, "Eject", "Eject: drivers")
        expect(row(page, "Drive 1")).to_contain_text("Empty")
        confirm(page, "Insert", "Insert CD")
        expect(row(page, "Drive 1")).to_contain_text("drivers")
        confirm(page, "Add", "Add share")
        expect(row(page, "imagenet")).to_contain_text("/shares/imagenet")
        check_layout(page, "server-with-cd")
        confirm(page, "Remove", "Remove: imagenet")
        expect(row(page, "imagenet")).to_have_count(0)
        button(page, "More actions").click()
        button(page, "Grow disk").click()
        page.get_by_label("New size in GiB").fill("4")
        submit(page, "Grow disk")
        expect(page.locator("dialog")).to_have_text([])
        assert cloud.sql("SELECT root_gb FROM instances") == [(4,)]
