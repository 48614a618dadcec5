# Prometheus beside a site. prometheus.yml has the lines for an Alertmanager.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  # Sequencer and sponsor have a relayer's metrics, so its rules apply to them.
  - job_name: relayer
    static_configs:
      - targets: ["127.0.0.1:7481"]
