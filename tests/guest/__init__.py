"""Tests on a real libvirtd with real Linux guests: ``make suite NAME=guest``."""
