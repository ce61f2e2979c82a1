# Scrapes the GPU exporter of each running server that has the property exporter. See docs/how-to/monitor-guests.md.
scrape_configs:
  - job_name: guests
    openstack_sd_configs:
      - role: instance
        region: RegionOne
        identity_endpoint: https://gpu.example.org:8774/identity/v3
        application_credential_id: CREDENTIAL_ID
        application_credential_secret: CREDENTIAL_SECRET
        tls_config: {ca_file: /etc/prometheus/jetbridge-ca.pem}
    relabel_configs:
      - source_labels: [__meta_openstack_instance_status, __meta_openstack_tag_exporter]
        regex: ACTIVE;\d+
        action: keep
      - source_labels: [__meta_openstack_private_ip, __meta_openstack_tag_exporter]
        separator: ":"
        target_label: __address__
      - source_labels: [__meta_openstack_instance_name]
        target_label: instance
