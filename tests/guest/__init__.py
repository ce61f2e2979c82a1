"""Tests on a real libvirtd with real Linux guests: ``make test-guest``."""
