"""Shutting down a thread pool, with and without a timeout."""

import threading
import time
from concurrent.futures import ThreadPoolExecutor

from jetbridge.service.ticker import shut_down_within


def test_shutdown_waits_for_work_that_ends_in_time() -> None:
    pool = ThreadPoolExecutor(1)
    works = [pool.submit(time.sleep, 0.05) for _ in range(3)]
    assert shut_down_within(pool, 60)
    assert all(work.done() for work in works)


def test_a_shutdown_timeout_leaves_running_work_and_cancels_queued_work() -> None:
    pool, go = ThreadPoolExecutor(1), threading.Event()
    running, waiting = pool.submit(go.wait), pool.submit(time.sleep, 0)
    assert not shut_down_within(pool, 0.05)
    assert waiting.cancelled()
    assert not running.done()
    go.set()
    assert running.result(60)
