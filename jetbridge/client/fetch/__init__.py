"""Copies files from a guest to this computer. Everything that the guest sends is untrusted."""
