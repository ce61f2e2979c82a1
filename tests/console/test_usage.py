"""The usage page answers a grant report, with the same figures in the page, its file and the command."""

import csv
import shlex
from datetime import datetime

import pytest
from playwright.sync_api import expect

from jetbridge.cli.main import run
from tests.console.conftest import PASSWORD, cloud_with_users
from tests.console.steps import boot_as, button, check_layout, sign_in, visit
from tests.system.support.cloud import fleet, gpu, host

USERS = {"admin": "admin:admin", "ann": "vision:member", "=bo": "vision:member", "cem": "speech:member"}
HELD = {
    "ann": (datetime(2024, 1, 31, 12), datetime(2024, 2, 2)),
    "=bo": (datetime(2024, 2, 29, 22, 30), datetime(2024, 3, 1, 5)),
    "cem": (datetime(2024, 2, 20), None),
}


@pytest.fixture(scope="module")
def cloud(tmp_path_factory):
    with cloud_with_users(tmp_path_factory.mktemp("usage"), fleet(host("h1", map(gpu, (1, 2, 3)))), USERS) as cloud:
        cloud.flavor("t4.x1", {"pci_passthrough:alias": "GPU:1"}, id="t4.x1")
        for user, (start, end) in HELD.items():
            backdate = "UPDATE device_holdings SET started_at = :start, ended_at = :end WHERE instance_uuid = :server"
            cloud.execute_sql(backdate, start=str(start), end=end and str(end), server=boot_as(cloud, user, "s"))
        yield cloud


def download(page, cloud, capsys, user):
    """Return the file's name and rows, after comparing it with the page and with the command that the page names."""
    with page.expect_download() as started:
        button(page, "Download CSV").click()
    file = started.value.path().read_bytes().decode()
    _, *words = shlex.split(page.locator(".code pre").text_content())
    assert run([*words, "--url", cloud.url, "--user", user, "--password", PASSWORD]) == 0
    assert capsys.readouterr().out == file
    rows = list(csv.DictReader(file.splitlines()))
    expect(page.locator("td[data-label=GPU-hours]")).to_have_text(
        [f"{float(row['device_hours']):,.2f}" for row in rows]
    )
    return started.value.suggested_filename, [list(row.values())[:-2] for row in rows]


@pytest.mark.ci
def test_a_month_and_a_range_equal_their_file_and_command(page, cloud, capsys):
    sign_in(page, cloud, "admin", "usage?period=2024-02")
    expect(page.get_by_label("Period").locator(":checked")).to_have_text("February 2024")
    expect(page.locator(".plot > div")).to_have_count(29)
    assert download(page, cloud, capsys, "admin") == (
        "gpu-hours-2024-02-01-to-2024-02-29.csv",
        [
            ["speech", "cem", "Tesla T4", "240.0"],
            ["vision", "'=bo", "Tesla T4", "1.5"],
            ["vision", "ann", "Tesla T4", "24.0"],
        ],
    )

    page.get_by_label("Period").select_option("Choose dates")
    page.get_by_label("Project", exact=True).select_option(label="vision")
    page.get_by_label("Grouping").select_option("user")
    page.get_by_label("First day").fill("2023-06-01")
    page.get_by_label("Last day").fill("2023-05-01")
    expect(page.get_by_role("alert")).to_contain_text("is before the first day")
    page.get_by_label("Last day").fill("2024-03-01")
    expect(page.locator("td[data-label=GPU-hours]")).to_have_text(["6.50", "36.00"])
    page.reload()
    expect(page.get_by_role("heading", name="GPU-hours per month")).to_be_visible()
    expect(page.locator(".plot > div")).to_have_count(3)
    assert download(page, cloud, capsys, "admin")[1] == [["'=bo", "6.5"], ["ann", "36.0"]]
    page.get_by_text("The command for this file").click()
    check_layout(page, "usage-dates")


def test_a_members_file_of_a_period_that_goes_on_has_the_figures_on_the_page(page, cloud, capsys):
    sign_in(page, cloud, "cem", "usage")
    check_layout(page, "usage")
    ((project, user, _, hours),) = download(page, cloud, capsys, "cem")[1]
    assert (project, user) == ("speech", "cem")
    assert 29 * 24 <= float(hours) <= 30 * 24
    visit(page, cloud, "usage?period=2024-01")
    expect(page.locator("main")).to_contain_text("No GPU was held in this period")
