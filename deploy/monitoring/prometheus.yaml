# How Prometheus reads the nodes of a cluster. Dashboards and alerts need the job "streamgate", the
# name of the node in `instance`, and its region.
#
# The metrics are on the admin port (admin.addr), which must stay private: let it listen on an
# address that only Prometheus can reach.
#
# Start Prometheus with --storage.tsdb.retention.time=35d: availability is measured over 30 days,
# and the default keeps 15.
global:
  scrape_interval: 15s

rule_files: [alerts.yaml]

scrape_configs:
  - job_name: streamgate
    static_configs:
      - targets: ["10.0.1.10:9090"]
        labels: {instance: origin-1, region: eu-west}
      - targets: ["10.0.2.10:9090"]
        labels: {instance: edge-1, region: us-east}
