"""The policy of the queue, reservations and preemption, as pure functions of a ``State``.

The policy is backfill scheduling: a small request may start early if that delays no earlier promise. Its terms:

- A *holder* is a server that has resources now.
- A *shape* is a kind of request. Its *demand* is what it takes of one host.
- A *promise* is a host and a start time for a waiting request.
- A *slot* is one server's place in a reservation.
- A *booking* is a promise or a slot in a host's *calendar*, which tracks the free resources over time.
- The *turnover* is the time to shut a server down and clean its devices.
- An *occupancy* is a host as the real scheduler sees it. A calendar counts devices, CPUs and memory, and asks the
  occupancy about everything else.
"""
