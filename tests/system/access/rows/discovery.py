"""Expected access to version documents and other routes by which clients discover the APIs.

``table.py`` explains the rows.
"""

from tests.system.access.table import (
    ANY_USER,
    IMAGE,
    NETWORK,
    PUBLIC,
    C,
    J,
    Row,
    gets,
)

ROWS = [
    *gets(PUBLIC, "", "/compute", C, J, "/identity", "/identity/v3", "/image", "/image/versions", "/network"),
    *gets(PUBLIC, "", "/accelerator", "/accelerator/v2", "/placement"),
    *gets(ANY_USER, "", "/openapi.json", f"{C}/extensions"),
    Row("HEAD /openapi.json", ANY_USER),
    Row(f"GET {C}/extensions/none", ANY_USER, ok=404),
    *gets(ANY_USER, IMAGE, "", "/schemas/image", "/info/import", "/info/stores"),
    *gets(ANY_USER, NETWORK, "", "/extensions", "/extensions/binding"),
]
