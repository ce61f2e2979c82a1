"""The queue, turns, reservations and quotas."""
