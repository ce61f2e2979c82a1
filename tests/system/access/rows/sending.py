"""Expected access to channels and e-mail addresses. ``table.py`` explains the rows.

No channel exists, so that nothing is sent.
"""

from tests.system.access.table import ADMIN, ANY_USER, J, Row

ROWS = [
    Row(f"GET {J}/channels", ADMIN),
    Row(f"PUT {J}/channels/<unique>", ADMIN, {}, ok=400),
    Row(f"POST {J}/channels/<unique>/test", ADMIN, ok=404),
    Row(f"DELETE {J}/channels/<unique>", ADMIN, ok=404),
    Row(f"GET {J}/email", ANY_USER),
    Row(f"PUT {J}/email", ANY_USER, {"address": "ana@example.org"}, ok=409),
    Row(f"POST {J}/email/confirm", ANY_USER, {"code": "1"}, ok=409),
    Row(f"PATCH {J}/email", ANY_USER, {"enabled": False}),
    Row(f"DELETE {J}/email", ANY_USER),
]
