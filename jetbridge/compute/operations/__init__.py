"""The operations that the compute agent runs on servers."""
