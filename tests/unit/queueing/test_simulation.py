"""The benchmark's simulation, on a small generated workload. It fails by itself if a host is overbooked."""

from benchmarks import returning_servers, sweep, team
from benchmarks.queue_policy import draw_jobs, first_come_first_served, generated_durations, jetbridge, simulate
from benchmarks.workload import generate


def test_backfill_allocates_more_than_first_come_first_served_and_large_requests_wait_less():
    workload = generate().thinned(300)
    jobs = draw_jobs(workload, generated_durations(), days=1.5, seed=1)
    ours, baseline = (simulate(workload, jobs, policy) for policy in (jetbridge, first_come_first_served))
    assert ours["allocated_pct"] > baseline["allocated_pct"]
    assert ours["wait_hours_by_gpus"][8]["mean"] <= baseline["wait_hours_by_gpus"][8]["mean"]


def test_returning_servers_use_more_gpus_in_a_pool_than_on_their_own_hosts():
    workload, durations = generate().thinned(300), generated_durations()
    pool, staying = (
        returning_servers.simulate(workload, durations, 1, 1, rule, rate=110e6) for rule in ("pool", "stay_on_host")
    )
    assert pool["running_while_requests_wait_pct"] > staying["running_while_requests_wait_pct"]
    assert (pool["moved_gib"] > 0, staying["moved_gib"]) == (True, 0)


def test_colleagues_wait_less_than_one_turn_beside_a_sweep():
    before, after = (sweep.wait_hours(sweep.draw_jobs(7, 1), knows_people=each) for each in (False, True))
    for user in "amy", "bob":
        assert after[user]["max"] < 8 < before[user]["mean"]


def test_a_team_uses_more_gpu_time_when_its_members_state_durations_or_resume():
    names = "neither", "all state", "all resume"
    neither, stating, resuming = (team.simulate(team.COMPARED[name], [1], days=7) for name in names)
    assert neither["used_pct"] < stating["used_pct"] <= 100
    assert neither["used_pct"] < resuming["used_pct"] <= 100
    assert resuming["interruptions_per_job"]["max"] > 0
