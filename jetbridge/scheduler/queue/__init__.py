"""Connects the scheduler to the queue policy in ``jetbridge.queueing``, whose docstring defines the terms."""
