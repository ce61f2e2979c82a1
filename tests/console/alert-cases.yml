rule_files: [../../packaging/prometheus/alerts.yml]
tests:
  - name: a healthy hour, then every fault at once
    interval: 1m
    input_series:
      - {series: 'jetbridge_hosts{state="down"}', values: 0x60 1x130}
      - {series: 'jetbridge_devices{model="Tesla T4",state="free"}', values: 2x60 0x130}
      - {series: 'jetbridge_devices{model="Tesla T4",state="used"}', values: 2x191}
      - {series: 'jetbridge_devices{model="Tesla T4",state="faulty"}', values: 0x60 1x130}
      - {series: 'jetbridge_devices{model="Tesla T4",state="cleaning"}', values: 0x60 1x130}
      - {series: 'jetbridge_disk_free_bytes{host="gpu1",use="guests"}', values: 9000x60 10x130}
      - {series: 'jetbridge_disk_reserve_bytes{host="gpu1",use="guests"}', values: 5000x191}
      - {series: 'jetbridge_certificate_expiry_timestamp_seconds{file="own.pem"}', values: 2595600x191}
      - {series: 'jetbridge_backups_overdue{kind="server"}', values: 0x60 1x130}
      - {series: 'jetbridge_backups_failed{kind="control-plane"}', values: 0x60 1x130}
      - {series: 'jetbridge_backup_repository_problems{problem="damage"}', values: 0x60 1x130}
      - {series: 'jetbridge_boots_total{outcome="failed"}', values: 0x60 0+1x130}
      - {series: 'jetbridge_audit_findings{host="gpu1"}', values: _x60 1x130}
      - {series: 'jetbridge_stage_seconds_bucket{service="scheduler",le="10"}', values: 0+1x60 60x130}
      - {series: 'jetbridge_stage_seconds_bucket{service="scheduler",le="30"}', values: 0+1x191}
      - {series: 'jetbridge_stage_seconds_bucket{service="scheduler",le="+Inf"}', values: 0+1x191}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 55m, exp_samples: []}
      - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 190m, exp_samples: [{labels: "{}", value: 12}]}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 220m
        exp_samples: [{labels: '{alertname="JetbridgeUnreachable"}', value: 1}]
