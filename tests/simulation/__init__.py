"""Runs the unchanged all-in-one service so that a seed fixes the order of its threads, its clock and its crashes.

Threads switch when they wait, and around each transaction, hypervisor call and HTTP request. The seed decides who goes
on, and all random numbers and UUIDs. A kill stops the service's threads where they are, and closes only its files and
connections.

``install`` replaces parts of the standard library for good, so a simulation needs an interpreter of its own, with a
fixed PYTHONHASHSEED. Call it before importing Jetbridge, whose modules bind some of these functions as they load.
"""

from tests.simulation import machine, sockets, threads


def install(seed: int) -> None:
    threads.install(seed)
    machine.install(seed)
    sockets.install()
