"""Expected access to hosts, services and devices. ``table.py`` explains the rows."""

from tests.system.access.table import (
    ADMIN,
    ANY_USER,
    HOST,
    READ,
    C,
    J,
    Row,
    gets,
    provides,
)
from tests.system.support.cloud import DEPLOYMENT, JOINED

SERVICE = {"host": f"{HOST}-2", "binary": "nova-compute"}


@provides
def service(world):
    return world.ok("admin", f"GET {C}/os-services?host={HOST}-2")["services"][0]["id"]


ROWS = [
    *gets(ADMIN, f"{C}/os-hypervisors", "", "/detail", "/statistics", "/1", "/1/uptime", version="2.1"),
    *gets(ADMIN, f"{C}/os-hypervisors/{HOST}", "/search", "/servers", version="2.1"),
    *gets(ANY_USER, C, "/os-migrations"),
    *gets(ADMIN, C, "/os-services", "/os-availability-zone/detail"),
    Row(f"GET {C}/os-availability-zone", ANY_USER),
    Row(f"PUT {C}/os-services/disable", ADMIN, SERVICE, "2.11"),
    Row(f"PUT {C}/os-services/disable-log-reason", ADMIN, {**SERVICE, "disabled_reason": "fan"}, "2.11"),
    Row(f"PUT {C}/os-services/enable", ADMIN, SERVICE, "2.11"),
    Row(f"PUT {C}/os-services/force-down", ADMIN, {**SERVICE, "forced_down": False}, "2.11"),
    Row(f"PUT {C}/os-services/<service>", ADMIN, {"status": "enabled"}),
    Row(f"DELETE {C}/os-services/<service>", ADMIN, ok=409),
    *gets(
        ADMIN,
        J,
        "/status",
        "/hosts",
        "/devices",
        "/pools",
        f"/scan?host={HOST}",
        f"/hosts/{HOST}/drain-plan",
        f"/hosts/{HOST}/drain",
        "/audit",
        "/vgpus",
        "/vgpus/types",
    ),
    *gets(ANY_USER, J, "/capacity", "/dry-run?flavor=small"),
    *gets(READ, J, "/dry-run?flavor=<flavor>", "/dry-run?flavor=small&image=<image>"),
    Row(f"POST {J}/hosts/{HOST}/devices/0000:10:00.0/clean", ADMIN),
    Row(f"POST {J}/hosts/nowhere/drain", ADMIN, {}, ok=404),
    Row(f"DELETE {J}/hosts/{HOST}/drain", ADMIN),
    Row(f"POST {J}/fleet/reload", ADMIN, **({"ok": 400} if DEPLOYMENT == JOINED else {})),
    Row("GET /placement/resource_providers", ADMIN),
    Row("POST /placement/resource_providers", ADMIN, {"name": "<unique>"}),
    Row("PUT /placement/traits/CUSTOM_A", ADMIN, headers={"OpenStack-API-Version": "placement 1.6"}),
    Row("DELETE /placement/resource_providers/none", ADMIN, ok=404),
]
