"""Expected access to the Accelerator API. ``table.py`` explains the rows."""

from tests.system.access.table import (
    ADMIN,
    ANY_MEMBER,
    ANY_USER,
    READ,
    WRITE,
    Row,
    gets,
    provides,
)

A = "/accelerator/v2"
ARQS = f"{A}/accelerator_requests"
NEW = [{"name": "profile-<number>", "groups": [{"resources:PGPU": "1"}]}]
SERVICES_ONLY = (401, 403, 403, 403, 403)
UNBIND = {"<arq>": [{"op": "remove", "path": "/hostname"}]}


@provides
def profile(world):
    return world.ok("admin", f"POST {A}/device_profiles", NEW)["name"]


@provides
def arq(world):
    return world.ok("owner", f"POST {ARQS}", {"device_profile_name": "<profile>"})["arqs"][0]["uuid"]


@provides
def accelerator(world):
    return world.ok("admin", f"GET {A}/devices")["devices"][0]["uuid"]


ROWS = [
    *gets(ANY_USER, A, "/device_profiles", "/device_profiles/<profile>", "/accelerator_requests"),
    *gets(ADMIN, A, "/devices", "/devices/<accelerator>", "/deployables", "/deployables/<accelerator>"),
    Row(f"POST {A}/devices/<accelerator>/enable", ADMIN),
    Row(f"POST {A}/device_profiles", ADMIN, NEW),
    Row(f"DELETE {A}/device_profiles/<profile>", ADMIN),
    Row(f"DELETE {A}/device_profiles?value=<profile>", ADMIN),
    Row(f"GET {ARQS}/<arq>", READ),
    Row(f"POST {ARQS}", ANY_MEMBER, {"device_profile_name": "<profile>"}),
    Row(f"PATCH {ARQS}", SERVICES_ONLY, UNBIND),
    Row(f"PATCH {ARQS}/<arq>", SERVICES_ONLY, UNBIND),
    Row(f"DELETE {ARQS}?instance=<server>", SERVICES_ONLY),
    Row(f"DELETE {ARQS}?arqs=<arq>", WRITE),
    Row(f"DELETE {ARQS}/<arq>", WRITE),
]
