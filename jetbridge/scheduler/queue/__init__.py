"""Applies the policy of ``jetbridge.queueing``: reads its state, serves the queue, and guards what it has promised."""
