# Alert rules for Jetbridge's /metrics. Every API process reports for the whole cloud, so the rules take the maximum.
groups:
  - name: jetbridge
    rules:
      - alert: JetbridgeUnreachable
        expr: absent(jetbridge_hosts)
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "Prometheus receives no metrics from Jetbridge. Check the API and the scrape credentials."}
      - alert: JetbridgeHostDown
        expr: max(jetbridge_hosts{state="down"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "Compute hosts down: {{ $value }}. Run `jetbridge hosts`."}
      - alert: JetbridgeDiskLow
        expr: min by (host, use) (jetbridge_disk_free_bytes <= jetbridge_disk_reserve_bytes)
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "{{ $value | humanize1024 }}B free for {{ $labels.use }} {{ $labels.host }}. Guests pause on a full disk. Run `jetbridge status`."}
      - alert: JetbridgeCertificateExpiring
        expr: min by (file) (jetbridge_certificate_expiry_timestamp_seconds) - time() < 30 * 86400
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.file }} expires in {{ $value | humanizeDuration }}. Run `jetbridge status`."}
      - alert: JetbridgeBackupOverdue
        expr: max by (kind) (jetbridge_backups_overdue) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "No backup for 36 hours: {{ $value }} of kind {{ $labels.kind }}. Run `jetbridge status`."}
      - alert: JetbridgeBackupFailed
        expr: max(jetbridge_backups_failed{kind="control-plane"}) > 0 or max(jetbridge_backup_repository_problems{problem!="damage"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations: {summary: "The nightly backup, its check or its retention has failed. Run `jetbridge status`."}
      - alert: JetbridgeBackupDamaged
        expr: max(jetbridge_backup_repository_problems{problem="damage"}) > 0
        labels: {severity: critical}
        annotations: {summary: "The backups' repository is damaged. Run `jetbridge backups repair` on the controller."}
      - alert: JetbridgeDeviceFaulty
        expr: max by (model) (jetbridge_devices{state="faulty"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Faulty {{ $labels.model }} devices: {{ $value }}. Run `jetbridge devices`."}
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
      - alert: JetbridgeAuditFindings
        expr: max by (host) (jetbridge_audit_findings) > 0
        for: 25m
        labels: {severity: warning}
        annotations: {summary: "Records and hypervisor disagree. Run `jetbridge audit --host {{ $labels.host }}`."}
