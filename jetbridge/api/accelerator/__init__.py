"""The embedded Accelerator API."""
