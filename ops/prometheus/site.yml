# Prometheus configuration for a site. See prometheus.yml for how to add an Alertmanager.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  # The sequencer and the sponsor export the same metrics as a relayer. This job name applies the same alerts to them.
  - job_name: relayer
    static_configs:
      - targets: ["127.0.0.1:7481"]
