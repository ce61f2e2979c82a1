"""Builders for the queue policy's hosts, holders, requests and reservations."""

from datetime import datetime, timedelta

from jetbridge.queueing.state import Demand, Holder, Host, Need, Pool, Request, Reservation, Rules, Shape, State

NOW = datetime(2026, 1, 1)
HOUR = 3600
TURNOVER = timedelta(seconds=Rules().turnover)


def at(hours):
    """Return the time that is ``hours`` after NOW."""
    return NOW + timedelta(hours=hours)


def host(name="a", gpus=2, cpus=16, failed=0):
    return Host(name, tuple(Pool(f"g{n}", f"g{n}", 1, int(n < failed)) for n in range(gpus)), {"cpu": cpus})


def shape(count=1, pools="g0 g1", cpus=1, hosts="a b"):
    """Build a demand for ``count`` devices of ``pools``, which is the same on each of ``hosts``."""
    needs = (Need(count, frozenset(pools.split())),) if count else ()
    return Shape(dict.fromkeys(hosts.split(), Demand(needs, (("cpu", cpus),))))


ONE_GPU, TWO_GPUS = shape(1), shape(2)


def holder(name, pools, hours=None, on="a", cpus=1, **more):
    """Build a running server with one device of each pool. It ends after ``hours``, if given."""
    demand = Demand(tuple(Need(1, frozenset([each])) for each in pools.split()), (("cpu", cpus),))
    return Holder(name, on, demand, None if hours is None else at(hours), **more)


def request(name, kind=ONE_GPU, hours=None, project="p", age=0, **more):
    return Request(name, project, kind, at(-age), hours and hours * HOUR, **more)


def reservation(start, end, hosts="a", kind=ONE_GPU, name="r"):
    return Reservation(name, "owner", "f", kind, at(start), at(end), tuple(hosts.split()))


def state(holders=(), waiting=(), reservations=(), hosts=None, **usage):
    return State(NOW, hosts or [host()], holders, waiting, reservations, usage)
