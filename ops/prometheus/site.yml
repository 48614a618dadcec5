# Prometheus configuration for a site.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]

scrape_configs:
  # The sequencer and the sponsor export the same metrics as a relayer. This job name applies the same alerts to them.
  - job_name: relayer
    static_configs:
      - targets: ["127.0.0.1:7481"]
  # The reverse proxy serves the expiry of its certificates, and the metrics of HAProxy's built-in exporter.
  - job_name: proxy
    static_configs:
      - targets: ["127.0.0.1:7489"]
