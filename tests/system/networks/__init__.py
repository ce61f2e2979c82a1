"""Networks, ports and security groups."""
