"""The HTTP APIs, with one module per resource."""
