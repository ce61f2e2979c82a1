"""Security groups, floating IPs, and what an admin opens on hosts."""

from playwright.sync_api import expect

from tests.console.conftest import cloud_with_users
from tests.console.steps import (
    accept_licence,
    button,
    check_layout,
    confirm,
    link,
    more_options,
    row,
    sign_in,
    submit,
    visit,
)
from tests.system.support import routed


def test_a_member_opens_a_port_to_the_lan_on_addresses_that_an_admin_offers(page, tmp_path):
    with cloud_with_users(tmp_path, routed.two_hosts()) as cloud:
        routed.adopt(cloud)
        cloud.flavor("small", {})
        sign_in(page, cloud, "admin", "network")
        offer = {"First address": "172.27.255.200", "Last address": "172.27.255.209"}
        confirm(page, "Offer", "Offer addresses", **offer)
        confirm(page, "Allow", "Allow service", **{"Description (optional)": "<b>NFS</b>"})
        expect(row(page, "172.27.255.200")).to_contain_text("10 of 10")
        confirm(page, "Allow", "Allow destination", Destination="10.8.0.0/24")
        expect(row(page, "10.8.0.0/24")).to_contain_text("Above 1023")
        button(page, "Sign out").click()
        expect(button(page, "Sign in")).to_be_visible()

        sign_in(page, cloud, "member", "network")
        expect(row(page, "TCP 2049")).to_contain_text("<b>NFS</b>")
        expect(button(page, "Offer addresses")).to_have_count(0)
        confirm(page, "Create", "Create security group", **{"Group name": "jupyter"})
        button(page, "Add rule: jupyter").click()
        dialog = page.get_by_role("dialog")
        dialog.get_by_role("spinbutton", name="Port", exact=True).fill("8888")
        submit(page, "Add rule", {"Prefix": "172.27.255.0/33"})
        expect(dialog).to_contain_text("Write a prefix")
        check_layout(page, "network-rule")
        submit(page, "Add rule", {"Prefix": "172.27.255.0/24"})
        expect(row(page, "TCP 8888")).to_contain_text("172.27.255.0/24")

        visit(page, cloud, "launch")
        page.get_by_label("Name", exact=True).fill("notebook")
        more_options(page)
        page.get_by_role("checkbox", name="jupyter", exact=True).check()
        accept_licence(page)
        button(page, "Launch").click()
        expect(page.locator(".heading .badge")).to_have_text("Running")
        (port,) = routed.state(cloud).ports.values()
        expect(row(page, "default, jupyter")).to_be_visible()
        confirm(page, "Add", f"Add floating IP: {port.address}")
        expect(row(page, "Floating IP")).to_contain_text("172.27.255.200")
        connect = page.locator(".card", has_text="Connect").first
        expect(connect).to_contain_text("To log in at 172.27.255.200, first allow incoming TCP port 22")
        link(page, "allow incoming TCP port 22").click()
        button(page, "Add rule: jupyter").click()
        submit(page, "Add rule", {"Prefix": "172.27.255.0/24"})
        expect(row(page, "TCP 22")).to_be_visible()
        page.go_back()
        expect(connect.locator("pre", has_text="172.27.255.200")).to_contain_text("ssh -i ~/.ssh/member-")
        button(page, f"Change groups: {port.address}").click()
        page.get_by_role("checkbox", name="default").uncheck()
        submit(page, "Save")
        expect(row(page, "Floating IP")).not_to_contain_text("default")
        check_layout(page, "server-network")
        (port,) = routed.state(cloud).ports.values()
        assert (len(port.groups), port.floating_ip) == (1, "172.27.255.200")

        link(page, "Network").click()
        expect(button(page, "Create security group")).to_be_visible()  # the server's page has the address too
        expect(row(page, "172.27.255.200")).to_contain_text("notebook")
        check_layout(page, "network")

        button(page, "Sign out").click()
        expect(button(page, "Sign in")).to_be_visible()
        sign_in(page, cloud, "admin", "network")
        expect(row(page, "notebook of member")).to_contain_text("172.27.255.200Project vision")
        page.get_by_label("Whose security groups").select_option(label="Project vision")
        expect(row(page, "TCP 8888")).to_be_visible()
        check_layout(page, "network-admin")
        confirm(page, "Disconnect", "Disconnect: 172.27.255.200")
        confirm(page, "Connect", "Connect: 172.27.255.200")
        expect(row(page, "notebook of member")).to_be_visible()
        button(page, "Sign out").click()
        expect(button(page, "Sign in")).to_be_visible()
        sign_in(page, cloud, "member", "network")
        confirm(page, "Disconnect", "Disconnect: 172.27.255.200")
        confirm(page, "Connect", "Connect: 172.27.255.200")
        confirm(page, "Release", "Release: 172.27.255.200")
        confirm(page, "Delete", "Delete: TCP 8888 in jupyter")
        expect(row(page, "8888")).to_have_count(0)
        assert routed.enforced(cloud, port.server).floating_ip is None
        page.goto("about:blank")
