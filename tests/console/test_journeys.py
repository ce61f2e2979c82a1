"""Replaying request traces (journeys) in the web console, and running the verification command of each step."""

import os
import re
import subprocess

import pytest
from playwright.sync_api import expect

from tests.console.steps import button, link, visit
from tests.system.support.forked_commands import folder_with_commands

# By server name: how it gets its device, text expected in the trace's steps, and text expected from their commands.
JOURNEYS = {
    "inference": (
        "Alias passthrough",
        ["pci_passthrough:alias=T4:1", "product_id=1eb8", "T4 gets", "Tesla T4 0000:", 'type="pci"', "Bind the port"],
        ["pci_passthrough:alias='T4:1'", "allocated", "<hostdev", "ACTIVE"],
    ),
    "training": ("PCI in Placement", ["2 × CUSTOM_PCI_10DE_2330"], ["'CUSTOM_PCI_10DE_2330': 1", "allocated"]),
    "desktop": ("vGPU", ["resources:VGPU=1", "Create the vGPU", 'type="mdev"'], ["'VGPU': 1", "nvidia-566"]),
    "transcode": ("Cyborg", ["accel:device_profile=v100", "Conductor → Accelerator"], ["Bound", "'PGPU': 1"]),
    "too-large": ("PCI in Placement", ["No valid host"], ["6 wanted"]),
    "bad-host": ("PCI in Placement", ["This step failed", "undid an earlier change"], ["Cannot allocate memory"]),
}


def run_in_shell(demo, command):
    environment = {
        "PATH": f"{folder_with_commands()}:{os.environ['PATH']}",
        "OS_CLIENT_CONFIG_FILE": str(demo.state / "clouds.yaml"),
        "OS_CLOUD": "jetbridge",
    }
    done = subprocess.run(["bash", "-o", "pipefail", "-c", command], env=environment, capture_output=True, text=True)
    assert done.returncode == 0, (command, done.stdout, done.stderr)
    return done.stdout


@pytest.mark.parametrize("name", JOURNEYS)
def test_each_step_shows_its_data_and_a_command_that_confirms_it(page, demo, name):
    model, shown, printed = JOURNEYS[name]
    server = demo.servers[name]
    visit(page, demo, f"journeys/{server['id']}?step=1")
    expect(page.locator(".heading .tag")).to_have_text(model)
    texts, outputs = [], {}
    for _ in range(page.locator(".timeline li").count()):
        expect(page.locator(".edge-label")).to_have_text(re.compile(r"^(CAST|CALL|REST|LIBRARY) · ([\d.]+ m?s|failed)"))
        texts.append(page.locator(".hop").inner_text())
        checks = page.locator(".check").all()
        assert checks
        for check in checks:
            command = check.locator("pre").inner_text()
            if command not in outputs:
                outputs[command] = run_in_shell(demo, command)
            for expected in check.locator("code").all_inner_texts():
                assert expected in outputs[command], command
        page.keyboard.press("ArrowRight")
    assigned = [each["address"] for each in server["devices"]] + [each["uuid"] for each in server["vgpus"]]
    for text in (*shown, *assigned):
        assert text in "\n".join(texts)
    for text in (*printed, *assigned):
        assert text in "\n".join(outputs.values())


def test_next_and_back_step_and_the_address_keeps_the_step(page, demo):
    visit(page, demo, "journeys")
    link(page, "Create inference").click()
    button(page, "Next").click()
    button(page, "Back").click()
    expect(button(page, "Back")).to_be_disabled()
    button(page, "Next").click(click_count=3)
    expect(page.get_by_role("status").filter(has_text="Step 4 of")).to_be_visible()
    button(page, "Back").click()
    page.reload()
    expect(page.locator(".hop h2")).to_have_text("Choose a host")
    button(page, "Placement").press("Enter")
    expect(page.locator(".job")).to_contain_text("records each server's allocation")


def test_a_failed_request_stops_at_its_cause_and_lists_what_was_undone(page, demo):
    visit(page, demo, f"journeys/{demo.servers['bad-host']['id']}")
    expect(page.locator(".hop h2")).to_have_text("Start the guest")
    for text in ("Cannot allocate memory", "Delete the guest's disk", "Delete the allocation", "Free L40S 0000:"):
        expect(page.locator(".notice").first).to_contain_text(text)
    button(page, "Back").dblclick()
    expect(page.locator(".hop h2")).not_to_have_text("Start the guest")
    button(page, "Play").click()
    expect(button(page, "Play")).to_be_visible()
    expect(page.locator(".hop h2")).to_have_text("Start the guest")


def test_the_map_is_animated_unless_reduced_motion_is_requested(page, demo):
    visit(page, demo, f"journeys/{demo.servers['inference']['id']}")
    expect(page.locator(".packet")).to_have_css("animation-name", "none")
    page.emulate_media(reduced_motion="no-preference")
    expect(page.locator(".packet")).to_have_css("animation-name", "travel")
