"""Reports a host's resource providers and allocations to Placement."""
