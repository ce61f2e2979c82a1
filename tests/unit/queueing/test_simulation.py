"""The benchmark's simulation, on a small generated workload. It fails by itself if a host is overbooked."""

from benchmarks.queue_policy import draw_jobs, first_come_first_served, generated_durations, jetbridge, simulate
from benchmarks.workload import generate


def test_backfill_allocates_more_than_first_come_first_served_and_large_requests_wait_less():
    workload = generate().thinned(300)
    jobs = draw_jobs(workload, generated_durations(), days=1.5, seed=1)
    ours, baseline = (simulate(workload, jobs, policy) for policy in (jetbridge, first_come_first_served))
    assert ours["allocated_pct"] > baseline["allocated_pct"]
    assert ours["wait_hours_by_gpus"][8]["mean"] <= baseline["wait_hours_by_gpus"][8]["mean"]
