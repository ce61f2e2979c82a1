"""Expected access to networks and ports. ``table.py`` explains the rows."""

from jetbridge.api.network.routes import COLLECTIONS
from tests.system.access.table import (
    ADMIN,
    ANY_MEMBER,
    ANY_USER,
    NETWORK,
    OK,
    READ,
    SELF,
    WRITE,
    Row,
    gets,
    provides,
)

NEW = {"network": {"name": "<unique>"}}


@provides
def network(world):
    return world.ok("admin", f"POST {NETWORK}/networks", NEW)["network"]["id"]


@provides
def port(world):
    return world.ok("owner", f"POST {NETWORK}/ports", {"port": {"network_id": "default", "name": "<unique>"}})["port"][
        "id"
    ]


ROWS = [
    Row(f"GET {NETWORK}/networks/<network>", (401, 404, 404, 404, OK)),
    *gets(
        READ,
        NETWORK,
        "/ports/<port>",
        "/quotas/<project>",
        "/quotas/<project>/details",
        "/quotas/<project>/details.json",
    ),
    Row(f"PUT {NETWORK}/quotas/<project>", ADMIN, {"quota": {"router": 0}}),
    Row(f"DELETE {NETWORK}/quotas/<project>", ADMIN),
    *gets(ANY_USER, NETWORK, "/networks", "/ports?id=<port>", "/quotas/<project>/default"),
    Row(f"POST {NETWORK}/networks", ADMIN, NEW),
    Row(f"PUT {NETWORK}/networks/<network>", ADMIN, {"network": {"description": "new"}}),
    Row(f"DELETE {NETWORK}/networks/<network>", ADMIN),
    Row(f"POST {NETWORK}/ports", ANY_MEMBER, {"port": {"network_id": "default"}}),
    Row(f"POST {NETWORK}/ports", SELF, {"port": {"network_id": "default", "project_id": "<project>"}}),
    Row(f"POST {NETWORK}/ports", (401, 403, 404, 404, OK), {"port": {"network_id": "<network>"}}),
    Row(f"PUT {NETWORK}/ports/<port>", WRITE, {"port": {"description": "new"}}),
    Row(f"PUT {NETWORK}/ports/<port>", ADMIN, {"port": {"binding:profile": {"trusted": True}}}),
    Row(f"DELETE {NETWORK}/ports/<port>", WRITE),
    *(Row(f"GET {NETWORK}/{name}", ANY_USER) for name in COLLECTIONS),
    *(Row(f"GET {NETWORK}/{name}/none", ANY_USER, ok=404) for name in COLLECTIONS),
    *(Row(f"POST {NETWORK}/{name}", ANY_USER, ok=400) for name in COLLECTIONS),
]
