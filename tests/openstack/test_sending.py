"""Who may get a notice by mail, according to the released Keystone."""

from datetime import datetime

import pytest

from jetbridge.errors import ServiceUnavailable
from jetbridge.identity.authenticator import Authenticator
from jetbridge.model.notice import Kind, Notice
from jetbridge.sending.members import Members
from tests.connections import connected
from tests.openstack.users import settings_for, unique


def test_mail_follows_a_users_roles_and_ends_with_the_user(openstack):
    keystone = openstack.api("admin", "keystone")
    project, user, group = (
        openstack.create("admin", "keystone", noun, name=unique(noun), domain_id="default")["id"]
        for noun in ("project", "user", "group")
    )
    roles = {role["name"]: role["id"] for role in keystone.get("/roles").json()["roles"]}
    own = Notice("1", Kind.STOPPED, "s", "s", "stopped.idle", {}, datetime.min, project, user)
    fault = Notice("2", Kind.HOST_DOWN, "h", "h", "fault.host_down", {}, datetime.min)
    members = Members(Authenticator.from_settings(settings_for(openstack)))

    def readable():
        return members.readable(user, [own, fault])

    assert readable() == []
    keystone.put(f"/projects/{project}/groups/{group}/roles/{roles['member']}")
    keystone.put(f"/groups/{group}/users/{user}")
    assert readable() == [own]
    keystone.delete(f"/groups/{group}/users/{user}")
    assert readable() == []
    keystone.put(f"/projects/{project}/users/{user}/roles/{roles['admin']}")
    assert readable() == [own, fault]
    keystone.patch(f"/users/{user}", json={"user": {"enabled": False}})
    assert readable() == []
    keystone.delete(f"/users/{user}")
    assert readable() == []


def test_a_notice_goes_to_the_project_once_its_owner_has_left(openstack):
    keystone = openstack.api("admin", "keystone")
    project, owner, colleague = (
        openstack.create("admin", "keystone", noun, name=unique(noun), domain_id="default")["id"]
        for noun in ("project", "user", "user")
    )
    [role] = keystone.get("/roles?name=member").json()["roles"]
    for user in (owner, colleague):
        keystone.put(f"/projects/{project}/users/{user}/roles/{role['id']}")
    notice = Notice("1", Kind.STOPPED, "s", "s", "stopped.idle", {}, datetime.min, project, owner)
    members = Members(Authenticator.from_settings(settings_for(openstack)))
    assert members.recipients([notice]) == {notice.id: {owner}}
    keystone.delete(f"/users/{owner}")
    assert colleague in members.recipients([notice])[notice.id]


def test_a_service_user_that_cannot_read_roles_is_named(openstack):
    settings = connected(settings_for(openstack), keystone_authtoken={"username": "only-service"})
    with pytest.raises(ServiceUnavailable, match="Give it the role admin"):
        Members(Authenticator.from_settings(settings)).readable(openstack.session("alice").get_user_id(), [])
