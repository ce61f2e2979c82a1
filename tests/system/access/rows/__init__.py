"""One module per area. Each has ``ROWS``, and may define objects with ``@provides``."""
