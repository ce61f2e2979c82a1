"""Faults, refusals, notices and reports."""
