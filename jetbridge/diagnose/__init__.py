"""Read-only checks of configuration files and hosts: `jetbridge lint` and `jetbridge doctor`."""
