"""The state of a server's GPUs, and the warnings about its guest."""

from playwright.sync_api import expect

from tests.console.conftest import cloud_with_users
from tests.console.steps import boot_as, check_layout, link, server_row, sign_in
from tests.device_xml import hostdev_xml
from tests.system.support.cloud import fleet, gpu, host
from tests.system.support.loads import REPORTS, Loads, state_line
from tests.system.support.queues import gpus


def test_a_member_sees_each_gpus_state_with_the_next_step_and_a_warning(page, tmp_path):
    with cloud_with_users(tmp_path, fleet(host("secret", [gpu(1), gpu(2), gpu(3)]))) as cloud:
        cloud.flavor("three", gpus(3) | REPORTS, id="three")
        loads = Loads.__new__(Loads)  # its constructor assumes other users
        loads.cloud, server = cloud, boot_as(cloud, "member", "mine", "three")
        cloud.hypervisor("secret").detach_device(loads.guest(server)[1], hostdev_xml("0000:03:00.0", managed=True))
        loads.live(1, {server: state_line("nvidia,ok", "-,ok", "-,unmapped")}, minutes=1)
        sign_in(page, cloud, "member", "servers")
        expect(server_row(page, "mine")).to_contain_text("1 warning")
        check_layout(page, "servers-gpu-state")
        link(page, "Unusable").click()
        expect(page.locator(".notice.bad")).to_contain_text("1 of 3 GPUs is unusable")
        expect(page.locator(".notice.bad")).to_contain_text("--firmware uefi")
        expect(page.locator(".notice.warn")).to_contain_text("lacks its device 0000:03:00.0")
        card = page.locator(".card", has=page.get_by_role("heading", name="Devices"))
        expect(card.locator(".badge")).to_have_text(["Ready", "No driver", "Unusable"])
        expect(card).to_contain_text("Install NVIDIA's driver")
        check_layout(page, "gpu-state")
        loads.live(1, {server: state_line(*["nvidia,ok"] * 3)}, minutes=1)
        expect(card.locator(".badge")).to_have_text(["Ready"] * 3, timeout=30_000)
        expect(page.locator(".notice.bad")).to_have_count(0)
        page.goto("about:blank")
