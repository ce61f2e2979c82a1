"""Quotas: the limits of a project, its use of them, and the checks before it gets more."""
