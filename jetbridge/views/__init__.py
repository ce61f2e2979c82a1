"""The JSON that /jetbridge/v1 returns. The API builds these types, and the client returns them. Pure."""
