"""Selects hosts with filters and weighers."""
