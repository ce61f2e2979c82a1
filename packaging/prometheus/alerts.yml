# Alert rules for Jetbridge's /metrics. Every API process reports for the whole cloud, so the rules take the maximum.
groups:
  - name: jetbridge
    rules:
      - alert: JetbridgeUnreachable
        expr: absent(jetbridge_hosts)
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "Prometheus receives no metrics from Jetbridge. Check the API and the scrape credentials."}
      - alert: JetbridgeError
        expr: max by (code) (jetbridge_problems{severity="error"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "Faults with the code {{ $labels.code }}: {{ $value }}. Run `jetbridge status`."}
      - alert: JetbridgeWarning
        expr: max by (code) (jetbridge_problems{severity="warning"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations: {summary: "Faults with the code {{ $labels.code }}: {{ $value }}. Run `jetbridge status`."}
      # The rest are trends, which only Prometheus sees.
      - alert: JetbridgeCleaningStuck
        expr: max by (model) (jetbridge_devices{state="cleaning"}) > 0
        for: 2h
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.model }} devices have awaited cleaning for two hours. Run `jetbridge devices`."}
      - alert: JetbridgeModelExhausted
        expr: max by (model) (jetbridge_devices{state="free"}) == 0 and max by (model) (jetbridge_devices{state="used"}) > 0
        for: 30m
        labels: {severity: info}
        annotations: {summary: "No {{ $labels.model }} is free. Shelve idle servers or add hosts."}
      - alert: JetbridgeBootsFailing
        expr: max(increase(jetbridge_boots_total{outcome="failed"}[15m])) >= 3
        labels: {severity: warning}
        annotations: {summary: "Boots are failing. Open the failed journeys in the console."}
      - alert: JetbridgeSchedulingSlow
        expr: max(histogram_quantile(0.95, rate(jetbridge_stage_seconds_bucket{service="scheduler"}[15m]))) > 10
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "Scheduling takes over 10 s at p95. Check Placement and the database."}
