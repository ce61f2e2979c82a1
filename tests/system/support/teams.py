"""A cloud with an admin and members of two projects."""

import bcrypt

from jetbridge.config.settings import Settings
from jetbridge.model.user import stable_id

PROJECTS = {"admin": "admin", "ana": "vision", "ali": "vision", "bo": "=speech"}
ADMIN = ("admin", "secret")
VISION = stable_id("project", "vision")


def with_users(folder):
    """Write a password file for the users in ``PROJECTS``, and return settings that use it."""
    secret = bcrypt.hashpw(b"secret", bcrypt.gensalt(4)).decode()
    path = folder / "users"
    lines = [
        f"{user}:{secret}:{project}:{'admin' if user == 'admin' else 'member'}" for user, project in PROJECTS.items()
    ]
    path.write_text("\n".join(lines))
    return Settings(auth_strategy="http_basic", http_basic_auth_user_file=path)


class Teams:
    """Sends requests as the admin, or as the named user."""

    def __init__(self, cloud):
        self.cloud = cloud
        cloud.client.auth = ADMIN
        cloud.wait_hosts_reported()
        self.image = cloud.image()

    def send(self, method, path, body=None, user="admin", **more):
        url = self.cloud.url + path if path.startswith(("/jetbridge", "/network", "/image", "/accelerator")) else path
        return self.cloud.client.request(method, url, json=body, auth=(user, "secret"), **more)

    def ok(self, *arguments, **more):
        response = self.send(*arguments, **more)
        assert response.status_code < 300, response.text
        return response.json() if response.content else None

    def create(self, flavor, user="ana", hints=None, url="/servers", **more):
        server = {"name": "s", "flavorRef": flavor, "imageRef": self.image, "networks": "none", **more}
        return self.send("POST", url, {"server": server, "os:scheduler_hints": hints}, user)

    def boot(self, *arguments, **more):
        response = self.create(*arguments, **more)
        assert response.status_code == 202, response.text
        return self.cloud.wait(response.json()["server"]["id"], "ACTIVE", "ERROR")

    def fault(self, uuid, user="ana"):
        """Return a server's fault, with the advice that this user gets."""
        return self.ok("GET", f"/servers/{uuid}", user=user)["server"]["fault"]["message"]

    def servers(self):
        listed = self.ok("GET", "/servers?all_tenants=1")["servers"]
        return [self.cloud.wait(server["id"], "ACTIVE", "ERROR") for server in listed]

    def delete(self, server):
        self.cloud.delete(server["id"])
        self.cloud.wait_gone(server["id"])

    def delete_all(self):
        for server in self.ok("GET", "/servers?all_tenants=1")["servers"]:
            self.delete(server)
        self.cloud.execute_sql("DELETE FROM notices WHERE kind = 'deleted'")  # or the next test's lists show them

    def limit(self, project="vision", **limits):
        self.ok("PUT", f"/jetbridge/v1/quotas/{project}", {"limits": limits})

    def used(self):
        return {row["resource"]: row["used"] for row in self.ok("GET", "/jetbridge/v1/quotas", user="ana")["quotas"]}

    def capacity(self, flavor, user="ana"):
        return next(
            one for one in self.ok("GET", "/jetbridge/v1/capacity", user=user)["flavors"] if one["id"] == flavor
        )


def host_of(server):
    return server["OS-EXT-SRV-ATTR:host"]


def log_in(cloud, name, password):
    identity = {"methods": ["password"], "password": {"user": {"name": name, "password": password}}}
    response = cloud.client.post(f"{cloud.url}/identity/v3/auth/tokens", json={"auth": {"identity": identity}})
    return {"X-Auth-Token": response.headers["X-Subject-Token"]}
