from tests.system.access.table import ADMIN, J, Row

ROWS = [
    Row(f"GET {J}/disks", ADMIN),
    Row(f"POST {J}/adoption-plan", ADMIN),
    Row(f"POST {J}/servers/00000000-0000-4000-8000-00000000ffff/adopt-flavor", ADMIN, ok=404),
    Row(f"POST {J}/servers/00000000-0000-4000-8000-00000000ffff/adopt-shelve", ADMIN, ok=404),
    Row(f"POST {J}/disks/instance-0000ffff/recover", ADMIN, ok=404),
    Row(f"DELETE {J}/disks/instance-0000ffff", ADMIN, ok=404),
]
