"""Expected access to notices. ``table.py`` explains the rows."""

from tests.system.access.table import ANY_MEMBER, ANY_USER, J, Row, gets

ROWS = [
    *gets(ANY_USER, J, "/notices", "/notices?current=true&project=true", "/requests/some-key"),
    Row(f"POST {J}/notices/dismiss", ANY_MEMBER, {"ids": [1]}),
]
