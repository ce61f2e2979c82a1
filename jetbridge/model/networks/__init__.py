"""Networks, ports, security groups and outbound access. Pure."""
