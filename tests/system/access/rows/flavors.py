"""Expected access to flavors. ``table.py`` explains the rows."""

from tests.system.access.table import (
    ADMIN,
    ANY_USER,
    READ,
    C,
    Row,
    gets,
    provides,
)

F = f"{C}/flavors/<flavor>"
NEW = {"flavor": {"name": "<unique>", "ram": 512, "vcpus": 1, "disk": 1, "os-flavor-access:is_public": False}}


@provides
def flavor(world):
    created = world.ok("admin", f"POST {C}/flavors", NEW)["flavor"]["id"]
    world.ok("admin", f"POST {C}/flavors/{created}/os-extra_specs", {"extra_specs": {"site:k": "v"}})
    world.ok("admin", f"POST {C}/flavors/{created}/action", {"addTenantAccess": {"tenant": "<project>"}})
    return created


ROWS = [
    *gets(READ, F, "", "/os-extra_specs", "/os-extra_specs/site:k"),
    *gets(ANY_USER, C, "/flavors", "/flavors/detail?is_public=none"),
    Row(f"GET {F}/os-flavor-access", ADMIN),
    Row(f"POST {C}/flavors", ADMIN, NEW),
    Row(f"PUT {F}", ADMIN, {"flavor": {"description": "new"}}),
    Row(f"DELETE {F}", ADMIN),
    Row(f"POST {F}/os-extra_specs", ADMIN, {"extra_specs": {"site:k": "w"}}),
    Row(f"PUT {F}/os-extra_specs/site:k", ADMIN, {"site:k": "w"}),
    Row(f"DELETE {F}/os-extra_specs/site:k", ADMIN),
    Row(f"POST {F}/action", ADMIN, {"addTenantAccess": {"tenant": "another"}}),
    Row(f"POST {F}/action", ADMIN, {"removeTenantAccess": {"tenant": "<project>"}}),
]
