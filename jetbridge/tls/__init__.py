"""Certificates and TLS connections."""
