"""The JSON that /jetbridge/v1 returns. The API builds these types, and the client returns them. Pure.

Only the tests validate responses, so a client accepts a newer service. The bus does validate the views that
``rpc/replies.py`` embeds, so a new field of those must be ``NotRequired``.
"""
