"""Hosts: joining, drains and the link."""
