"""The conductor: coordinates operations between the scheduler and the hosts."""
