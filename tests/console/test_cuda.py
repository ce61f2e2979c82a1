"""A server's page shows what its guest's CUDA check has found."""

from playwright.sync_api import expect

from jetbridge.model.guests.recipes import RECIPES_KEY
from tests.console.steps import boot_as, check_layout, sign_in
from tests.system.support import recipes
from tests.system.support.moves import Guest


def test_the_page_shows_the_cuda_version_its_pytorch_and_why_the_driver_is_old(page, cloud):
    flavor = cloud.flavor("small", {})
    guest = Guest(cloud, boot_as(cloud, "member", "train", flavor, metadata={RECIPES_KEY: "gpu-driver"}))
    recipes.reports(guest, "boot=done compute=cuda-12.4-sm80 driver=vendor-unreachable gpu-driver=done")
    sign_in(page, cloud, "member", f"servers/{guest.id}")
    software = page.locator(".card", has_text="Choose software")
    expect(software).to_contain_text("The GPUs compute, with CUDA 12.4.")
    expect(software.locator("code")).to_contain_text("install torch --index-url")
    expect(page.locator(".notice", has_text="could not reach NVIDIA's repository")).to_contain_text("new-driver")
    check_layout(page, "member-cuda")
    cloud.client.delete(f"/flavors/{flavor}").raise_for_status()  # it would be the default of later tests' forms
