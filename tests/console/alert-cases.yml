rule_files: [../../packaging/prometheus/alerts.yml]
tests:
  - name: a healthy hour, then every fault at once
    interval: 1m
    input_series:
      - {series: 'jetbridge_hosts{state="down"}', values: 0x60 1x130}
      - {series: 'jetbridge_devices{model="Tesla T4",state="free"}', values: 2x60 0x130}
      - {series: 'jetbridge_devices{model="Tesla T4",state="used"}', values: 2x191}
      - {series: 'jetbridge_devices{model="Tesla T4",state="cleaning"}', values: 0x60 1x130}
      - {series: 'jetbridge_problems{code="host_down",severity="error"}', values: 0x60 1x130}
      - {series: 'jetbridge_problems{code="disk_low",severity="error"}', values: 0x60 1x130}
      - {series: 'jetbridge_problems{code="drain_failed",severity="warning"}', values: 0x60 1x130}
      - {series: 'jetbridge_problems{code="records_differ",severity="warning"}', values: 0x30 1x20 0x140}
      - {series: 'jetbridge_problems{code="host_disabled",severity="info"}', values: 1x191}
      - {series: 'jetbridge_boots_total{outcome="failed"}', values: 0x60 0+1x130}
      - {series: 'jetbridge_stage_seconds_bucket{service="scheduler",le="10"}', values: 0+1x60 60x130}
      - {series: 'jetbridge_stage_seconds_bucket{service="scheduler",le="30"}', values: 0+1x191}
      - {series: 'jetbridge_stage_seconds_bucket{service="scheduler",le="+Inf"}', values: 0+1x191}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 55m, exp_samples: []}
      - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 190m, exp_samples: [{labels: "{}", value: 7}]}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 220m
        exp_samples: [{labels: '{alertname="JetbridgeUnreachable"}', value: 1}]
