# An example configuration for Alertmanager. Copy it to alertmanager.yml beside the Compose files, and replace the three
# URLs. Your copy contains secrets, so never commit it. See docs/guides/operate/monitoring.md#send-notifications.
route:
  receiver: working-hours
  # One notification covers all services of a site, and all chains, that have the same alert.
  group_by: [alertname, instance]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 12h
  routes:
    - matchers: ['alertname = "Watchdog"']
      receiver: heartbeat
      group_wait: 0s
      group_interval: 1m
      repeat_interval: 1m
    - matchers: ['severity = "critical"']
      receiver: on-call
      repeat_interval: 1h

# A receiver can also send to email, Telegram, Slack, PagerDuty and others, instead of a webhook or as well:
# https://prometheus.io/docs/alerting/latest/configuration/#receiver-integration-settings
receivers:
  # Must wake somebody up.
  - name: on-call
    webhook_configs:
      - url: https://alerts.example/on-call

  - name: working-hours
    webhook_configs:
      - url: https://alerts.example/working-hours

  # A heartbeat monitor on another machine, which notifies you when these requests have stopped for ten minutes.
  - name: heartbeat
    webhook_configs:
      - url: https://alerts.example/heartbeat
        # A message that says that the alert has ended would count as one more heartbeat.
        send_resolved: false
