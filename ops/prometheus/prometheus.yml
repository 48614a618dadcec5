global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["alertmanager:9093"]

scrape_configs:
  - job_name: relayer
    static_configs:
      - targets: ["relayer:7400"]
  # The optional relayer processes in compose.yaml. They are discovered through DNS, so one that is not running causes
  # no alert.
  - job_name: relayer-more
    dns_sd_configs:
      - names: [relayer-second, relayer-api]
        type: A
        port: 7400
        refresh_interval: 15s
