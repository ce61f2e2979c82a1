"""The policy of the queue, reservations and preemption, as pure functions of a ``State``."""
