from tests.system.access.table import ADMIN, J, Row

ROWS = [
    Row(f"POST {J}/hosts/new/token", ADMIN, {"expires_in": "1000d"}, ok=400),  # a token would open a port
    Row(f"DELETE {J}/hosts/new/credential", ADMIN, ok=404),
]
