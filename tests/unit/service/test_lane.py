"""The threads of a joined host's session."""

import threading
from concurrent.futures import ThreadPoolExecutor

from jetbridge.service.joined.lane import BoundedExecutor


def test_lanes_within_one_pool_share_its_threads_and_shut_down_without_waiting_for_a_free_thread():
    release = threading.Event()
    with ThreadPoolExecutor(1) as pool:
        first, ended, last = (BoundedExecutor(1, "host", parent=pool) for _ in range(3))
        busy = first.submit(lambda: release.wait(60) and threading.get_ident())
        dropped, kept = ended.submit(threading.get_ident), last.submit(threading.get_ident)
        ended.shutdown(wait=True)
        assert (busy.done(), dropped.cancelled(), kept.done()) == (False, True, False)
        release.set()
        assert kept.result(60) == busy.result(60)
