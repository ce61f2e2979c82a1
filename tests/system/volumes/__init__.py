"""Volumes and shares."""
