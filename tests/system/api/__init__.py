"""The APIs and their clients."""
