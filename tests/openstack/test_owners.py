"""Owners' names and a project's members, according to the released Keystone."""

from jetbridge.identity.authenticator import Authenticator
from tests.openstack.users import settings_for, unique


def test_a_member_through_a_group_is_listed_and_named(openstack):
    keystone = openstack.api("admin", "keystone")
    project, user, group = (
        openstack.create("admin", "keystone", noun, name=unique(noun), domain_id="default")
        for noun in ("project", "user", "group")
    )
    (role,) = keystone.get("/roles?name=member").json()["roles"]
    keystone.put(f"/projects/{project['id']}/groups/{group['id']}/roles/{role['id']}")
    keystone.put(f"/groups/{group['id']}/users/{user['id']}")
    authenticator = Authenticator.from_settings(settings_for(openstack))
    (member,) = authenticator.keystone.members(project["id"])
    assert (member.user_id, member.user_name, member.roles) == (user["id"], user["name"], {"member", "reader"})
    assert [authenticator.user_name(each) for each in (user["id"], "unknown")] == [user["name"], None]
