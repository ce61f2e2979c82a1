"""Expected access to the Identity API and key pairs. ``table.py`` explains the rows."""

from jetbridge.model.user import stable_id
from tests.system.access.table import (
    ADMIN,
    ANY_USER,
    OK,
    PUBLIC,
    READ,
    READ_403,
    SELF,
    C,
    Row,
    gets,
    provides,
)

V3 = "/identity/v3"
LOGIN = {"auth": {"identity": {"methods": ["password"], "password": {"user": {"name": "owner", "password": "pw"}}}}}
CREDENTIALS = f"{V3}/users/<user>/application_credentials"
NEW_CREDENTIAL = {"application_credential": {"name": "<unique>"}}
KEYS = f"{C}/os-keypairs"
NEW_KEY = {"keypair": {"name": "<unique>", "user_id": "<user>"}}


@provides
def project(world):
    return stable_id("project", "research")


@provides
def user(world):
    return stable_id("user", "owner")


@provides
def token(world):
    return world.send("anonymous", f"POST {V3}/auth/tokens", LOGIN).headers["X-Subject-Token"]


@provides
def keypair(world):
    return world.ok("owner", f"POST {KEYS}", NEW_KEY, version="2.10")["keypair"]["name"]


@provides
def application_credential(world):
    return world.ok("owner", f"POST {CREDENTIALS}", NEW_CREDENTIAL)["application_credential"]["id"]


ROWS = [
    Row(f"POST {CREDENTIALS}", (401, 403, 403, OK, 403), NEW_CREDENTIAL),
    *gets(SELF, CREDENTIALS, "", "/<application_credential>"),
    Row(f"DELETE {CREDENTIALS}/<application_credential>", SELF),
    Row(f"POST {V3}/auth/tokens", PUBLIC, LOGIN),
    *(
        Row(f"{how} {V3}/auth/tokens", SELF, headers={"X-Subject-Token": "<token>"})
        for how in ("GET", "HEAD", "DELETE")
    ),
    *gets(ANY_USER, V3, "/auth/catalog", "/auth/projects", "/services", "/endpoints", "/regions"),
    *gets(ANY_USER, V3, "/projects", "/users", "/domains", "/domains/default", "/roles"),
    Row(f"GET {V3}/projects/<project>", READ),
    *gets((401, 404, 404, OK, OK), V3, "/users/<user>", "/users/<user>/projects"),
    *gets(SELF, KEYS, "?user_id=<user>", "/<keypair>?user_id=<user>"),
    Row(f"GET {KEYS}", ANY_USER),
    Row(f"POST {KEYS}", SELF, NEW_KEY, "2.10"),
    Row(f"DELETE {KEYS}/<keypair>?user_id=<user>", SELF),
    Row(f"GET {C}/os-simple-tenant-usage", ADMIN),
    Row(f"GET {C}/os-simple-tenant-usage/<project>", READ_403),
]
