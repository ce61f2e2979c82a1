"""Flavor extra specs and image properties: which exist, and what a flavor and an image ask for together. Pure."""
