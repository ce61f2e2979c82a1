"""The processes: deployments, outages and upgrades."""
