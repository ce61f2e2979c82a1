"""Data types shared between services. Pure."""
