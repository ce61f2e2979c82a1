"""Assembles, starts and stops Jetbridge's processes."""
