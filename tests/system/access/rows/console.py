from tests.system.access.table import ADMIN, ANY_USER, HOST, PUBLIC, READ, J, Row, gets

ROWS = [
    *gets(ADMIN, f"{J}/console", "/flavor-devices", "/fleet", "/journeys", "/journeys/<server>"),
    *gets(ADMIN, f"{J}/console/hosts/{HOST}", "", "/devices/0000:10:00.0/history"),
    *gets(ANY_USER, f"{J}/console", "/session", "/holdings", "/loads", "/owners", "/images", "/networks"),
    Row(f"GET {J}/console/deletable-images?images=<image>", ANY_USER),
    *gets(ANY_USER, f"{J}/console/client", "", "/wheel"),
    *gets(ANY_USER, f"{J}/console", "/timeline", "/usage", "/reservable"),
    Row(f"POST {J}/console/user-data-check", ANY_USER, {"user_data": "IyE="}),
    *gets(PUBLIC, f"{J}/client", "/installer", "/wheel"),
    *gets(READ, f"{J}/console", "/servers/<server>/revision"),
    Row("GET /metrics", ADMIN),
]
