# Unit tests for alerts.yml. Run them with: promtool test rules ops/prometheus/alerts.test.yml
# A firing alert is read from the ALERTS series, because exp_alerts would have to repeat its whole description.
rule_files:
  - alerts.yml
evaluation_interval: 1m
tests:
  - name: Watchdog always fires
    interval: 1m
    input_series: []
    promql_expr_test:
      - eval_time: 1m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="Watchdog", alertstate="firing"})
        exp_samples:
          - labels: '{severity="none"}'
            value: 1
  - name: RelayerDown fires
    interval: 1m
    input_series:
      - series: up{job="relayer",instance="relayer:7400"}
        values: 1x10 0x240
    promql_expr_test:
      - eval_time: 15m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="RelayerDown", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400"}'
            value: 1
  - name: RelayerDown fires
    interval: 1m
    input_series: []
    promql_expr_test:
      - eval_time: 5m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="RelayerDown", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer"}'
            value: 1
  - name: RelayerNotReady fires
    interval: 1m
    input_series:
      - series: relayer_ready{job="relayer",instance="relayer:7400"}
        values: 0+0x240
    promql_expr_test:
      - eval_time: 6m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="RelayerNotReady", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400"}'
            value: 1
  - name: RelayerRestarts fires
    interval: 1m
    input_series:
      - series: process_start_time_seconds{job="relayer",instance="relayer:7400"}
        values: 100x5 200x5 300x5 400x60
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="RelayerRestarts", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400"}'
            value: 1
  - name: StateUnknown fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="StateUnknown",check="validator",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: StateUnknown
        exp_alerts: []
      - eval_time: 40m
        alertname: StateUnknown
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="StateUnknown", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", problem="StateUnknown", check="validator", chain="56"}'
            value: 1
  - name: DiskSpaceLow fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="DiskSpaceLow",check="disk",directory="/data"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: DiskSpaceLow
        exp_alerts: []
      - eval_time: 40m
        alertname: DiskSpaceLow
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="DiskSpaceLow", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", problem="DiskSpaceLow", check="disk", directory="/data"}'
            value: 1
  - name: DiskFillingUp fires if 10 GB shrink by 7 GB a day
    interval: 1m
    input_series:
      - series: relayer_disk_free_bytes{directory="/data"}
        values: 10000000000-5000000x240
      - series: relayer_disk_size_bytes{directory="/data"}
        values: 40000000000x240
    alert_rule_test:
      - eval_time: 30m
        alertname: DiskFillingUp
        exp_alerts: []
    promql_expr_test:
      - eval_time: 3h
        expr: sum without (alertname, alertstate) (ALERTS{alertname="DiskFillingUp", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", directory="/data"}'
            value: 1
  - name: DiskFillingUp is silent if 10 GB shrink by 1.4 GB a day
    interval: 1m
    input_series:
      - series: relayer_disk_free_bytes{directory="/data"}
        values: 10000000000-1000000x240
      - series: relayer_disk_size_bytes{directory="/data"}
        values: 40000000000x240
    alert_rule_test:
      - eval_time: 3h
        alertname: DiskFillingUp
        exp_alerts: []
  - name: DiskFillingUp is silent while a new node fills a mostly empty disk
    interval: 1m
    input_series:
      - series: relayer_disk_free_bytes{directory="/data"}
        values: 39000000000-50000000x240
      - series: relayer_disk_size_bytes{directory="/data"}
        values: 40000000000x240
    alert_rule_test:
      - eval_time: 3h
        alertname: DiskFillingUp
        exp_alerts: []
  - name: StoreDown fires
    interval: 1m
    input_series:
      - series: relayer_store_up{job="relayer",instance="relayer:7400"}
        values: 1x3 0x60
    promql_expr_test:
      - eval_time: 6m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="StoreDown", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400"}'
            value: 1
  - name: RemoteSignerDown fires for an outage, and not for one failed request
    interval: 1m
    input_series:
      - series: relayer_remote_signer_up{instance="relayer",key="signer"}
        values: 1 0 0 1x7 0x20
    alert_rule_test:
      - eval_time: 2m
        alertname: RemoteSignerDown
        exp_alerts: []
    promql_expr_test:
      - eval_time: 15m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="RemoteSignerDown", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", instance="relayer", key="signer"}'
            value: 1
  - name: RemoteSignerSlow fires for the slow key only
    interval: 1m
    input_series:
      - series: relayer_remote_signer_seconds_sum{instance="relayer",key="signer"}
        values: 0+20x60
      - series: relayer_remote_signer_seconds_count{instance="relayer",key="signer"}
        values: 0+10x60
      - series: relayer_remote_signer_seconds_sum{instance="relayer",key="sender"}
        values: 0+1x60
      - series: relayer_remote_signer_seconds_count{instance="relayer",key="sender"}
        values: 0+10x60
    alert_rule_test:
      - eval_time: 10m
        alertname: RemoteSignerSlow
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="RemoteSignerSlow", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="relayer", key="signer"}'
            value: 1
  - name: StoreSlow fires
    interval: 1m
    input_series:
      - series: relayer_store_check_seconds{job="relayer",instance="relayer:7400"}
        values: 2+0x240
    promql_expr_test:
      - eval_time: 6m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="StoreSlow", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400"}'
            value: 1
  - name: LogDropped fires
    interval: 1m
    input_series:
      - series: relayer_log_lines_dropped_total{job="relayer",instance="relayer:7400"}
        values: 0+0x10 0+7x10
    promql_expr_test:
      - eval_time: 15m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="LogDropped", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400"}'
            value: 1
  - name: EventLoopBlocked fires
    interval: 1m
    input_series:
      - series: nodejs_eventloop_lag_p99_seconds{job="relayer",instance="relayer:7400"}
        values: 3+0x240
    promql_expr_test:
      - eval_time: 12m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="EventLoopBlocked", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400"}'
            value: 1
  - name: MemoryHigh fires
    interval: 1m
    input_series:
      - series: process_resident_memory_bytes{job="relayer",instance="relayer:7400"}
        values: 5000000000+0x240
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="MemoryHigh", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400"}'
            value: 1
  - name: FinalityStalled fires
    interval: 1m
    input_series:
      - series: relayer_finalized_timestamp_seconds{job="relayer",instance="relayer:7400",chain="56"}
        values: 0+60x10 600x60
      - series: relayer_finalized_age_limit_seconds{job="relayer",instance="relayer:7400",chain="56"}
        values: 60x70
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="FinalityStalled", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", instance="relayer:7400", chain="56"}'
            value: 1
  - name: LightClientStopped fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="watcher",code="TRUST_EXPIRED"}
        values: 0x10 6+6x30
    alert_rule_test:
      - eval_time: 5m
        alertname: LightClientStopped
        exp_alerts: []
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="LightClientStopped", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", instance="relayer:7400"}'
            value: 1
  - name: UnknownForkAhead fires
    interval: 1m
    input_series:
      - series: relayer_unknown_fork_timestamp_seconds{job="relayer",instance="relayer:7400",chain="56"}
        values: 0x10 1900000000x30
    alert_rule_test:
      - eval_time: 5m
        alertname: UnknownForkAhead
        exp_alerts: []
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="UnknownForkAhead", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400", chain="56"}'
            value: 1
  - name: QuorumFallbackActive fires
    interval: 1m
    input_series:
      - series: relayer_quorum_fallback{job="relayer",instance="relayer:7400",chain="56"}
        values: 0x10 1x30
    alert_rule_test:
      - eval_time: 5m
        alertname: QuorumFallbackActive
        exp_alerts: []
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="QuorumFallbackActive", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400", chain="56"}'
            value: 1
  - name: EndpointFails fires
    interval: 1m
    input_series:
      - series: relayer_endpoint_errors_total{job="relayer",instance="relayer:7400",chain="56",code="endpoint_failed"}
        values: 0+10x60
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="EndpointFails", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400", chain="56", code="endpoint_failed"}'
            value: 1
  - name: EndpointDisagrees fires
    interval: 1m
    input_series:
      - series: relayer_endpoint_errors_total{job="relayer",instance="relayer:7400",chain="56",code="endpoint_disagreed"}
        values: _x10 1x60
    promql_expr_test:
      - eval_time: 12m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="EndpointDisagrees", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", chain="56", code="endpoint_disagreed"}'
            value: 1
  - name: EndpointDisagrees fires
    interval: 1m
    input_series:
      - series: relayer_endpoint_errors_total{job="relayer",instance="relayer:7400",chain="56",code="endpoint_disagreed"}
        values: 3x30 4x60
    promql_expr_test:
      - eval_time: 32m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="EndpointDisagrees", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", chain="56", code="endpoint_disagreed"}'
            value: 1
  - name: SenderBalanceLow fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="SenderBalanceLow",check="balance",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: SenderBalanceLow
        exp_alerts: []
      - eval_time: 40m
        alertname: SenderBalanceLow
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SenderBalanceLow", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", problem="SenderBalanceLow", check="balance", chain="56"}'
            value: 1
  - name: SenderBalanceRunningOut gives the time left for the one sender of a site that has the problem
    interval: 1m
    input_series:
      - series: relayer_sender_balance_left_seconds{service="keeper",chain="56"}
        values: 93600x60
      - series: relayer_sender_balance_left_seconds{service="sponsor",chain="56"}
        values: 900000x60
      - series: relayer_problem{problem="SenderBalanceRunningOut",service="keeper",chain="56"}
        values: _x5 1x30
    alert_rule_test:
      - eval_time: 3m
        alertname: SenderBalanceRunningOut
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SenderBalanceRunningOut", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", service="keeper", chain="56"}'
            value: 1
      - eval_time: 30m
        expr: >-
          relayer_sender_balance_left_seconds
          and on (instance, service, chain) relayer_problem{problem="SenderBalanceRunningOut"} == 1
        exp_samples:
          - labels: 'relayer_sender_balance_left_seconds{service="keeper", chain="56"}'
            value: 93600
  - name: NoActiveSender fires
    interval: 1m
    input_series:
      - series: relayer_sending{job="relayer",instance="relayer:7400",chain="56",account="0xa"}
        values: "0x60"
    promql_expr_test:
      - eval_time: 5m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="NoActiveSender", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", chain="56", account="0xa"}'
            value: 1
  - name: SenderDutyFailing fires for a lasting failure, but not for occasional ones
    interval: 1m
    input_series:
      - series: relayer_sender_duty_failing_seconds_total{instance="relayer",chain="56",account="0xa",duty="mine"}
        values: 0+5x20 160+60x20
    alert_rule_test:
      - eval_time: 20m
        alertname: SenderDutyFailing
        exp_alerts: []
    promql_expr_test:
      - eval_time: 35m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SenderDutyFailing", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="relayer", chain="56", account="0xa", duty="mine"}'
            value: 1
  - name: SenderHandedOver fires after a handover
    interval: 1m
    input_series:
      - series: relayer_sender_handovers_total{instance="relayer",chain="56",account="0xa"}
        values: 0x20 1x20
    alert_rule_test:
      - eval_time: 20m
        alertname: SenderHandedOver
        exp_alerts: []
    promql_expr_test:
      - eval_time: 25m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SenderHandedOver", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="relayer", chain="56", account="0xa"}'
            value: 1
  - name: BotsDutyFailing fires for a lasting failure, but not for occasional ones
    interval: 1m
    input_series:
      - series: bots_duty_failing_seconds_total{instance="site",duty="move"}
        values: 0+5x20 160+60x20
    alert_rule_test:
      - eval_time: 20m
        alertname: BotsDutyFailing
        exp_alerts: []
    promql_expr_test:
      - eval_time: 35m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="BotsDutyFailing", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="site", duty="move"}'
            value: 1
  - name: RefereeLags fires for many late ticks, but not for a few or without matches
    interval: 1m
    input_series:
      - series: live_tick_lateness_seconds_count{instance="site"}
        values: 0x19 0+1000x19 20000+1000x20
      - series: live_tick_lateness_seconds_bucket{instance="site",le="0.01"}
        values: 0x19 0+990x19 19800+800x20
    alert_rule_test:
      - eval_time: 19m
        alertname: RefereeLags
        exp_alerts: []
      - eval_time: 39m
        alertname: RefereeLags
        exp_alerts: []
    promql_expr_test:
      - eval_time: 55m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="RefereeLags", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="site"}'
            value: 1
  - name: TransactionStuck fires
    interval: 1m
    input_series:
      - series: relayer_oldest_open_transaction_timestamp_seconds{job="relayer",instance="relayer:7400",chain="56"}
        values: 0x5 240x60
    promql_expr_test:
      - eval_time: 25m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="TransactionStuck", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", chain="56"}'
            value: 1
  - name: FeesRise fires
    interval: 1m
    input_series:
      - series: relayer_fee_bumps_total{job="relayer",instance="relayer:7400",chain="56"}
        values: 0+3x60
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="FeesRise", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400", chain="56"}'
            value: 1
  - name: LaneStalled fires
    interval: 1m
    input_series:
      - series: relayer_lane_backlog{job="relayer",instance="relayer:7400",lane="56>9700"}
        values: 0x5 4x60
      - series: relayer_lane_sequence{job="relayer",instance="relayer:7400",lane="56>9700",state="executed"}
        values: 7x120
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="LaneStalled", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", lane="56>9700"}'
            value: 1
  - name: LaneSlow fires
    interval: 1m
    input_series:
      - series: relayer_lane_latency_seconds_bucket{job="relayer",instance="relayer:7400",lane="56>9700",le="120"}
        values: "0x60"
      - series: relayer_lane_latency_seconds_bucket{job="relayer",instance="relayer:7400",lane="56>9700",le="300"}
        values: 0+1x60
      - series: relayer_lane_latency_seconds_bucket{job="relayer",instance="relayer:7400",lane="56>9700",le="+Inf"}
        values: 0+1x60
    promql_expr_test:
      - eval_time: 40m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="LaneSlow", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="relayer:7400", lane="56>9700"}'
            value: 1
  - name: AttestorNotSigning fires
    interval: 1m
    input_series:
      - series: relayer_lane_sequence{job="relayer",instance="relayer:7400",lane="56>9700",state="sent"}
        values: 5+1x90
      - series: relayer_role{job="relayer",instance="relayer:7400",role="attestor"}
        values: 1x90
      - series: relayer_headers_signed_total{job="relayer",instance="relayer:7400",lane="56>9700"}
        values: 9x90
    promql_expr_test:
      - eval_time: 60m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="AttestorNotSigning", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", lane="56>9700", state="sent"}'
            value: 1
  - name: AttestorNotSigning fires
    interval: 1m
    input_series:
      - series: relayer_lane_sequence{job="relayer",instance="relayer:7400",lane="56>9700",state="sent"}
        values: 5+1x90
      - series: relayer_role{job="relayer",instance="relayer:7400",role="attestor"}
        values: 1x90
    promql_expr_test:
      - eval_time: 60m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="AttestorNotSigning", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", lane="56>9700", state="sent"}'
            value: 1
  - name: PeerUnavailable fires
    interval: 1m
    input_series:
      - series: relayer_attestations_collected_total{job="relayer",instance="relayer:7400",lane="56>9700",peer="a.example"}
        values: 30x150
      - series: relayer_attestations_collected_total{job="relayer",instance="relayer:7400",lane="56>9700",peer="b.example"}
        values: 0+1x150
      - series: relayer_headers_signed_total{job="relayer",instance="relayer:7400",lane="56>9700"}
        values: 0+1x150
    promql_expr_test:
      - eval_time: 80m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="PeerUnavailable", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="relayer:7400", peer="a.example"}'
            value: 1
  - name: DeliveriesFail fires
    interval: 1m
    input_series:
      - series: relayer_deliveries_total{job="relayer",instance="relayer:7400",lane="56>9700",outcome="failed"}
        values: 0+1x60
    promql_expr_test:
      - eval_time: 31m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="DeliveriesFail", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="relayer:7400", lane="56>9700"}'
            value: 1
  - name: LogsIncomplete fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="watcher",code="LOGS_INCOMPLETE"}
        values: 0+1x60
    promql_expr_test:
      - eval_time: 31m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="LogsIncomplete", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400", part="watcher", code="LOGS_INCOMPLETE"}'
            value: 1
  - name: SigningConflict fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="attestor",code="SIGNING_CONFLICT"}
        values: _x10 1x90
    promql_expr_test:
      - eval_time: 12m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SigningConflict", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", part="attestor", code="SIGNING_CONFLICT"}'
            value: 1
  - name: ValidatorMisbehaved fires while the evidence is open
    interval: 1m
    input_series:
      - series: relayer_evidence_open{job="relayer",instance="relayer:7400",validator="0xA1",offense="false_rotation",own="false"}
        values: _x10 1x170
      - series: relayer_evidence_found_timestamp_seconds{job="relayer",instance="relayer:7400",validator="0xA1",offense="false_rotation",own="false"}
        values: _x10 600x170
    alert_rule_test:
      - eval_time: 2h
        alertname: OwnKeyCompromised
        exp_alerts: []
    promql_expr_test:
      - eval_time: 2h
        expr: sum without (alertname, alertstate) (ALERTS{alertname="ValidatorMisbehaved", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", validator="0xA1", offense="false_rotation", own="false"}'
            value: 1
  - name: ValidatorMisbehaved fires for an hour if the validator was slashed at once
    interval: 1m
    input_series:
      - series: relayer_evidence_open{job="relayer",instance="relayer:7400",validator="0xA1",offense="false_rotation",own="false"}
        values: _x10 0x170
      - series: relayer_evidence_found_timestamp_seconds{job="relayer",instance="relayer:7400",validator="0xA1",offense="false_rotation",own="false"}
        values: _x10 600x170
    alert_rule_test:
      - eval_time: 2h
        alertname: ValidatorMisbehaved
        exp_alerts: []
    promql_expr_test:
      - eval_time: 12m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="ValidatorMisbehaved", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", validator="0xA1", offense="false_rotation", own="false"}'
            value: 1
  - name: OwnKeyCompromised fires
    interval: 1m
    input_series:
      - series: relayer_evidence_open{job="relayer",instance="relayer:7400",validator="0xA1",offense="false_rotation",own="true"}
        values: _x10 1x170
      - series: relayer_evidence_found_timestamp_seconds{job="relayer",instance="relayer:7400",validator="0xA1",offense="false_rotation",own="true"}
        values: _x10 600x170
    alert_rule_test:
      - eval_time: 2h
        alertname: ValidatorMisbehaved
        exp_alerts: []
    promql_expr_test:
      - eval_time: 2h
        expr: sum without (alertname, alertstate) (ALERTS{alertname="OwnKeyCompromised", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", validator="0xA1", offense="false_rotation", own="true"}'
            value: 1
  - name: ValidatorRemoved fires with the deadline
    interval: 1m
    input_series:
      - series: relayer_validator_return_deadline_timestamp_seconds{chain="56"}
        values: 0x4 1800000000x30
      - series: relayer_problem{problem="ValidatorRemoved",chain="56"}
        values: _x5 1x30
    alert_rule_test:
      - eval_time: 3m
        alertname: ValidatorRemoved
        exp_alerts: []
    promql_expr_test:
      - eval_time: 6m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="ValidatorRemoved", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", chain="56"}'
            value: 1
      - eval_time: 6m
        expr: >-
          relayer_validator_return_deadline_timestamp_seconds
          and on (instance, service, chain) relayer_problem{problem="ValidatorRemoved"} == 1
        exp_samples:
          - labels: 'relayer_validator_return_deadline_timestamp_seconds{chain="56"}'
            value: 1800000000
  - name: ValidatorClosed fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="ValidatorClosed",check="validator",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: ValidatorClosed
        exp_alerts: []
      - eval_time: 40m
        alertname: ValidatorClosed
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="ValidatorClosed", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", problem="ValidatorClosed", check="validator", chain="56"}'
            value: 1
  - name: ValidatorNotActive fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="ValidatorNotActive",check="validator",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: ValidatorNotActive
        exp_alerts: []
      - eval_time: 40m
        alertname: ValidatorNotActive
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="ValidatorNotActive", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", problem="ValidatorNotActive", check="validator", chain="56"}'
            value: 1
  - name: SignerReplaced fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="SignerReplaced",check="validator",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: SignerReplaced
        exp_alerts: []
      - eval_time: 40m
        alertname: SignerReplaced
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SignerReplaced", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", problem="SignerReplaced", check="validator", chain="56"}'
            value: 1
  - name: SignerNotInSet fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="SignerNotInSet",check="signer set",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: SignerNotInSet
        exp_alerts: []
      - eval_time: 40m
        alertname: SignerNotInSet
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SignerNotInSet", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", problem="SignerNotInSet", check="signer set", chain="56"}'
            value: 1
  - name: CallScheduled fires for each call while it is pending
    interval: 1m
    input_series:
      - series: relayer_scheduled_call{problem="CallScheduled",operation="0xa1",chain="56"}
        values: _x5 1x30 stale
      - series: relayer_scheduled_call{problem="CallScheduled",operation="0xb2",chain="56"}
        values: _x20 1x15 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: CallScheduled
        exp_alerts: []
      - eval_time: 40m
        alertname: CallScheduled
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="CallScheduled", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", problem="CallScheduled", operation="0xa1", chain="56"}'
            value: 1
          - labels: '{severity="warning", problem="CallScheduled", operation="0xb2", chain="56"}'
            value: 1
  - name: RecoveryAdmissionScheduled fires for each call while it is pending
    interval: 1m
    input_series:
      - series: relayer_scheduled_call{problem="RecoveryAdmissionScheduled",operation="0xa1",chain="56"}
        values: _x5 1x30 stale
      - series: relayer_scheduled_call{problem="RecoveryAdmissionScheduled",operation="0xb2",chain="56"}
        values: _x20 1x15 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: RecoveryAdmissionScheduled
        exp_alerts: []
      - eval_time: 40m
        alertname: RecoveryAdmissionScheduled
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="RecoveryAdmissionScheduled", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", problem="RecoveryAdmissionScheduled", operation="0xa1", chain="56"}'
            value: 1
          - labels: '{severity="critical", problem="RecoveryAdmissionScheduled", operation="0xb2", chain="56"}'
            value: 1
  - name: UnpublishedSetScheduled fires with the command that cancels the call
    interval: 1m
    input_series:
      - series: relayer_scheduled_call{problem="UnpublishedSetScheduled",operation="0xa1",chain="204",cancel="command"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: UnpublishedSetScheduled
        exp_alerts: []
    promql_expr_test:
      - eval_time: 6m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="UnpublishedSetScheduled", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", problem="UnpublishedSetScheduled", operation="0xa1", chain="204", cancel="command"}'
            value: 1
  - name: LivenessChecksMissed fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="LivenessChecksMissed",check="liveness checks",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: LivenessChecksMissed
        exp_alerts: []
      - eval_time: 40m
        alertname: LivenessChecksMissed
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="LivenessChecksMissed", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", problem="LivenessChecksMissed", check="liveness checks", chain="56"}'
            value: 1
  - name: QuorumWithoutReserve fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="QuorumWithoutReserve",check="quorum",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: QuorumWithoutReserve
        exp_alerts: []
      - eval_time: 40m
        alertname: QuorumWithoutReserve
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="QuorumWithoutReserve", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", problem="QuorumWithoutReserve", check="quorum", chain="56"}'
            value: 1
  - name: EpochEndsSoon fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="EpochEndsSoon",check="signer set",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: EpochEndsSoon
        exp_alerts: []
      - eval_time: 40m
        alertname: EpochEndsSoon
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="EpochEndsSoon", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", problem="EpochEndsSoon", check="signer set", chain="56"}'
            value: 1
  - name: EpochStuck fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="rotation deliverer",code="SET_EXPIRED"}
        values: _x10 1x90
    promql_expr_test:
      - eval_time: 12m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="EpochStuck", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", part="rotation deliverer", code="SET_EXPIRED"}'
            value: 1
  - name: LivenessCallsRejected fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="liveness",code="NotSignedByMember"}
        values: 0+1x90
    promql_expr_test:
      - eval_time: 31m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="LivenessCallsRejected", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400", part="liveness", code="NotSignedByMember"}'
            value: 1
  - name: InvalidBatch fires
    interval: 1m
    input_series:
      - series: relayer_rollup_invalid_batches_total{job="relayer",instance="relayer:7400",chain="56"}
        values: _x10 1x90
    promql_expr_test:
      - eval_time: 12m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="InvalidBatch", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", chain="56"}'
            value: 1
  - name: InvalidBatchFinal fires
    interval: 1m
    input_series:
      - series: relayer_rollup_invalid_final_total{job="relayer",instance="relayer:7400",chain="56"}
        values: 1x90
    promql_expr_test:
      - eval_time: 12m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="InvalidBatchFinal", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", chain="56"}'
            value: 1
  - name: ProofRejected fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="challenger",code="NotCanonical"}
        values: _x10 1x90
    promql_expr_test:
      - eval_time: 12m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="ProofRejected", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", part="challenger", code="NotCanonical"}'
            value: 1
  - name: RollupFrozen fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="RollupFrozen",check="rollup",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: RollupFrozen
        exp_alerts: []
      - eval_time: 40m
        alertname: RollupFrozen
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="RollupFrozen", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", problem="RollupFrozen", check="rollup", chain="56"}'
            value: 1
  - name: RollupOverdue fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="RollupOverdue",check="rollup",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: RollupOverdue
        exp_alerts: []
      - eval_time: 40m
        alertname: RollupOverdue
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="RollupOverdue", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", problem="RollupOverdue", check="rollup", chain="56"}'
            value: 1
  - name: RollupNotFollowed fires
    interval: 1m
    input_series:
      - series: relayer_last_progress_timestamp_seconds{job="relayer",instance="relayer:7400",part="rollup",scope="56"}
        values: 60x90
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="RollupNotFollowed", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", part="rollup", scope="56"}'
            value: 1
  - name: QueueWaits fires
    interval: 1m
    input_series:
      - series: relayer_rollup_queue_waiting{job="relayer",instance="relayer:7400",chain="56"}
        values: 2x120
      - series: relayer_rollup_batch{job="relayer",instance="relayer:7400",chain="56",state="latest"}
        values: 8x120
    promql_expr_test:
      - eval_time: 50m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="QueueWaits", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400", chain="56"}'
            value: 1
  - name: BatchesNotCertified fires
    interval: 1m
    input_series:
      - series: relayer_rollup_batch{job="relayer",instance="relayer:7400",chain="56",state="applied"}
        values: 0+10x120
      - series: relayer_rollup_batch{job="relayer",instance="relayer:7400",chain="56",state="certified"}
        values: 5x120
    promql_expr_test:
      - eval_time: 60m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="BatchesNotCertified", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="relayer:7400", chain="56"}'
            value: 1
  - name: SequencerCannotPost fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="SequencerCannotPost",check="sequencer bond",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: SequencerCannotPost
        exp_alerts: []
      - eval_time: 40m
        alertname: SequencerCannotPost
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SequencerCannotPost", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", problem="SequencerCannotPost", check="sequencer bond", chain="56"}'
            value: 1
  - name: BatchesNotPosted fires
    interval: 1m
    input_series:
      - series: relayer_l2_batch{job="relayer",instance="relayer:7400",stage="sealed"}
        values: 0+1x60
      - series: relayer_l2_batch{job="relayer",instance="relayer:7400",stage="posted"}
        values: 4x60
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="BatchesNotPosted", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", instance="relayer:7400"}'
            value: 1
  - name: TimeoutsSuspended fires within a minute, and not for a short outage
    interval: 15s
    input_series:
      - series: relayer_l2_timeouts_suspended_seconds_total{job="relayer",instance="relayer:7400",cause="unreachable"}
        values: 0x8 5x12 20+15x20
    alert_rule_test:
      - eval_time: 3m
        alertname: TimeoutsSuspended
        exp_alerts: []
    promql_expr_test:
      - eval_time: 6m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="TimeoutsSuspended", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", instance="relayer:7400"}'
            value: 1
  - name: SequencerOnReserve fires at once, and outlasts a brief recovery
    interval: 1m
    input_series:
      - series: relayer_l2_on_reserve{job="relayer",instance="relayer:7400"}
        values: 0x9 1 0x20
    alert_rule_test:
      - eval_time: 5m
        alertname: SequencerOnReserve
        exp_alerts: []
      - eval_time: 20m
        alertname: SequencerOnReserve
        exp_alerts: []
    promql_expr_test:
      - eval_time: 12m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SequencerOnReserve", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400"}'
            value: 1
  - name: SequencerBusy fires
    interval: 1m
    input_series:
      - series: relayer_l2_rejections_total{job="relayer",instance="relayer:7400",code="BUSY"}
        values: 0+20x60
    promql_expr_test:
      - eval_time: 15m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SequencerBusy", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="relayer:7400"}'
            value: 1
  - name: Layer2ThreadEnded fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="layer 2 thread",code="THREAD_ENDED"}
        values: _x10 1x90
    alert_rule_test:
      - eval_time: 1h
        alertname: Layer2ThreadEnded
        exp_alerts: []
    promql_expr_test:
      - eval_time: 12m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="Layer2ThreadEnded", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="relayer:7400", part="layer 2 thread", code="THREAD_ENDED"}'
            value: 1
  - name: SequencerDutyFailing fires, and not for a failure that a handover ends
    interval: 15s
    input_series:
      - series: relayer_l2_duty_failing_seconds_total{instance="a",duty="post"}
        values: 0x8 18x15 18+15x20
    alert_rule_test:
      - eval_time: 4m
        alertname: SequencerDutyFailing
        exp_alerts: []
    promql_expr_test:
      - eval_time: 9m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SequencerDutyFailing", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", instance="a", duty="post"}'
            value: 1
  - name: SequencerHandedOver fires, and ends by itself
    interval: 1m
    input_series:
      - series: relayer_l2_handovers_total{instance="a",duty="reach"}
        values: 0x4 1x30
    alert_rule_test:
      - eval_time: 30m
        alertname: SequencerHandedOver
        exp_alerts: []
    promql_expr_test:
      - eval_time: 6m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SequencerHandedOver", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="a", duty="reach"}'
            value: 1
  - name: SequencerHasNoLeader fires, and not for a takeover
    interval: 1m
    input_series:
      - series: relayer_problem{problem="SequencerHasNoLeader",check="failover",chain="56"}
        values: _ 1 stale _x6 1x25
    alert_rule_test:
      - eval_time: 1m
        alertname: SequencerHasNoLeader
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SequencerHasNoLeader", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", problem="SequencerHasNoLeader", check="failover", chain="56"}'
            value: 1
  - name: SequencerHasNoStandby fires, and not for a restart
    interval: 1m
    input_series:
      - series: relayer_problem{problem="SequencerHasNoStandby",check="failover",chain="56"}
        values: 1x4 stale _x6 1x25
    alert_rule_test:
      - eval_time: 4m
        alertname: SequencerHasNoStandby
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SequencerHasNoStandby", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", problem="SequencerHasNoStandby", check="failover", chain="56"}'
            value: 1
  - name: SequencerStandbyLags fires, and not while a standby starts
    interval: 1m
    input_series:
      - series: relayer_l2_standby_lag_seconds{instance="b"}
        values: 0+60x4 0x10 0+20x20
    alert_rule_test:
      - eval_time: 4m
        alertname: SequencerStandbyLags
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SequencerStandbyLags", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="b"}'
            value: 1
  - name: SequencerLostFrames fires at once, and until the process restarts
    interval: 1m
    input_series:
      - series: relayer_l2_log_frames_lost_total{instance="a"}
        values: 0x9 1x120 0x10
    alert_rule_test:
      - eval_time: 9m
        alertname: SequencerLostFrames
        exp_alerts: []
      - eval_time: 135m
        alertname: SequencerLostFrames
        exp_alerts: []
    promql_expr_test:
      - eval_time: 10m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SequencerLostFrames", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", instance="a"}'
            value: 1
      - eval_time: 2h
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SequencerLostFrames", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", instance="a"}'
            value: 1
  - name: BatchesNotPosted does not fire for a deposed leader
    interval: 1m
    input_series:
      - series: relayer_l2_batch{instance="a",stage="sealed"}
        values: 6x60
      - series: relayer_l2_batch{instance="a",stage="posted"}
        values: 4x60
      - series: relayer_l2_leader{instance="a"}
        values: 0x60
    alert_rule_test:
      - eval_time: 30m
        alertname: BatchesNotPosted
        exp_alerts: []
  - name: SequencerFails fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="sequencer",code="LOG_FAILED"}
        values: 0+1x60
    promql_expr_test:
      - eval_time: 31m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SequencerFails", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", part="sequencer", code="LOG_FAILED"}'
            value: 1
  - name: ChallengeMissed fires
    interval: 1m
    input_series:
      - series: relayer_challenges_missed_total{job="relayer",instance="relayer:7400",chain="56"}
        values: _x10 1x90
    promql_expr_test:
      - eval_time: 12m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="ChallengeMissed", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="relayer:7400", chain="56"}'
            value: 1
  - name: nothing fires where all is well
    interval: 1m
    input_series:
      - series: up{job="relayer",instance="relayer:7400"}
        values: 1x240
      - series: relayer_ready{job="relayer",instance="relayer:7400"}
        values: 1x240
      - series: process_start_time_seconds{job="relayer",instance="relayer:7400"}
        values: 100x240
      - series: relayer_store_up{job="relayer",instance="relayer:7400"}
        values: 1x240
      - series: relayer_store_check_seconds{job="relayer",instance="relayer:7400"}
        values: 0.01x240
      - series: relayer_log_lines_dropped_total{job="relayer",instance="relayer:7400"}
        values: 0+0x240
      - series: nodejs_eventloop_lag_p99_seconds{job="relayer",instance="relayer:7400"}
        values: 0.02x240
      - series: process_resident_memory_bytes{job="relayer",instance="relayer:7400"}
        values: 400000000x240
      - series: relayer_finalized_height{job="relayer",instance="relayer:7400",chain="56"}
        values: 100+130x240
      - series: relayer_finalized_timestamp_seconds{job="relayer",instance="relayer:7400",chain="56"}
        values: 0+60x240
      - series: relayer_finalized_age_limit_seconds{job="relayer",instance="relayer:7400",chain="56"}
        values: 60x240
      - series: relayer_endpoint_errors_total{job="relayer",instance="relayer:7400",chain="56",code="endpoint_failed"}
        values: 0+1x240
      - series: relayer_sender_balance_wei{job="relayer",instance="relayer:7400",chain="56",account="0xa"}
        values: 3e17x240
      - series: relayer_sender_balance_min_wei{job="relayer",instance="relayer:7400",chain="56"}
        values: 2e16x240
      - series: relayer_oldest_open_transaction_timestamp_seconds{job="relayer",instance="relayer:7400",chain="56"}
        values: "0x240"
      - series: relayer_fee_bumps_total{job="relayer",instance="relayer:7400",chain="56"}
        values: 0+0.1x240
      - series: relayer_lane_backlog{job="relayer",instance="relayer:7400",lane="56>9700"}
        values: 0 3x3 0x3 2x230
      - series: relayer_lane_sequence{job="relayer",instance="relayer:7400",lane="56>9700",state="executed"}
        values: 10+5x240
      - series: relayer_lane_sequence{job="relayer",instance="relayer:7400",lane="56>9700",state="sent"}
        values: 12+5x240
      - series: relayer_role{job="relayer",instance="relayer:7400",role="attestor"}
        values: 1x240
      - series: relayer_headers_signed_total{job="relayer",instance="relayer:7400",lane="56>9700"}
        values: 0+2x240
      - series: relayer_attestations_collected_total{job="relayer",instance="relayer:7400",lane="56>9700",peer="a.example"}
        values: 0+2x240
      - series: relayer_lane_latency_seconds_bucket{job="relayer",instance="relayer:7400",lane="56>9700",le="8"}
        values: 0+5x240
      - series: relayer_lane_latency_seconds_bucket{job="relayer",instance="relayer:7400",lane="56>9700",le="+Inf"}
        values: 0+5x240
      - series: relayer_deliveries_total{job="relayer",instance="relayer:7400",lane="56>9700",outcome="delivered"}
        values: 0+1x240
      - series: relayer_epoch_valid_until_timestamp_seconds{job="relayer",instance="relayer:7400",chain="56"}
        values: 900000x240
      - series: relayer_validator_status{job="relayer",instance="relayer:7400",chain="56"}
        values: 2x100 3x139
      - series: relayer_rollup_frozen{job="relayer",instance="relayer:7400",chain="56"}
        values: "0x240"
      - series: relayer_last_progress_timestamp_seconds{job="relayer",instance="relayer:7400",part="rollup",scope="56"}
        values: 0+60x240
      - series: relayer_rollup_queue_waiting{job="relayer",instance="relayer:7400",chain="56"}
        values: 0 2 0 2 0 2x235
      - series: relayer_rollup_batch{job="relayer",instance="relayer:7400",chain="56",state="latest"}
        values: 0+4x240
      - series: relayer_rollup_batch{job="relayer",instance="relayer:7400",chain="56",state="applied"}
        values: 0+4x240
      - series: relayer_rollup_batch{job="relayer",instance="relayer:7400",chain="56",state="certified"}
        values: 0+4x240
      - series: relayer_l2_batch{job="relayer",instance="relayer:7400",stage="sealed"}
        values: 2+4x240
      - series: relayer_l2_batch{job="relayer",instance="relayer:7400",stage="posted"}
        values: 0+4x240
      - series: relayer_l2_rejections_total{job="relayer",instance="relayer:7400",code="BUSY"}
        values: 0+1x240
    alert_rule_test:
      - eval_time: 30m
        alertname: RelayerDown
        exp_alerts: []
      - eval_time: 3h
        alertname: RelayerDown
        exp_alerts: []
      - eval_time: 30m
        alertname: RelayerNotReady
        exp_alerts: []
      - eval_time: 3h
        alertname: RelayerNotReady
        exp_alerts: []
      - eval_time: 30m
        alertname: RelayerRestarts
        exp_alerts: []
      - eval_time: 3h
        alertname: RelayerRestarts
        exp_alerts: []
      - eval_time: 30m
        alertname: StoreDown
        exp_alerts: []
      - eval_time: 3h
        alertname: StoreDown
        exp_alerts: []
      - eval_time: 30m
        alertname: StoreSlow
        exp_alerts: []
      - eval_time: 3h
        alertname: StoreSlow
        exp_alerts: []
      - eval_time: 30m
        alertname: LogDropped
        exp_alerts: []
      - eval_time: 3h
        alertname: LogDropped
        exp_alerts: []
      - eval_time: 30m
        alertname: EventLoopBlocked
        exp_alerts: []
      - eval_time: 3h
        alertname: EventLoopBlocked
        exp_alerts: []
      - eval_time: 30m
        alertname: MemoryHigh
        exp_alerts: []
      - eval_time: 3h
        alertname: MemoryHigh
        exp_alerts: []
      - eval_time: 30m
        alertname: FinalityStalled
        exp_alerts: []
      - eval_time: 3h
        alertname: FinalityStalled
        exp_alerts: []
      - eval_time: 30m
        alertname: EndpointFails
        exp_alerts: []
      - eval_time: 3h
        alertname: EndpointFails
        exp_alerts: []
      - eval_time: 30m
        alertname: EndpointDisagrees
        exp_alerts: []
      - eval_time: 3h
        alertname: EndpointDisagrees
        exp_alerts: []
      - eval_time: 30m
        alertname: SenderBalanceLow
        exp_alerts: []
      - eval_time: 3h
        alertname: SenderBalanceLow
        exp_alerts: []
      - eval_time: 30m
        alertname: NoActiveSender
        exp_alerts: []
      - eval_time: 3h
        alertname: NoActiveSender
        exp_alerts: []
      - eval_time: 30m
        alertname: TransactionStuck
        exp_alerts: []
      - eval_time: 3h
        alertname: TransactionStuck
        exp_alerts: []
      - eval_time: 30m
        alertname: FeesRise
        exp_alerts: []
      - eval_time: 3h
        alertname: FeesRise
        exp_alerts: []
      - eval_time: 30m
        alertname: LaneStalled
        exp_alerts: []
      - eval_time: 3h
        alertname: LaneStalled
        exp_alerts: []
      - eval_time: 30m
        alertname: LaneSlow
        exp_alerts: []
      - eval_time: 3h
        alertname: LaneSlow
        exp_alerts: []
      - eval_time: 30m
        alertname: AttestorNotSigning
        exp_alerts: []
      - eval_time: 3h
        alertname: AttestorNotSigning
        exp_alerts: []
      - eval_time: 30m
        alertname: PeerUnavailable
        exp_alerts: []
      - eval_time: 3h
        alertname: PeerUnavailable
        exp_alerts: []
      - eval_time: 30m
        alertname: DeliveriesFail
        exp_alerts: []
      - eval_time: 3h
        alertname: DeliveriesFail
        exp_alerts: []
      - eval_time: 30m
        alertname: LogsIncomplete
        exp_alerts: []
      - eval_time: 3h
        alertname: LogsIncomplete
        exp_alerts: []
      - eval_time: 30m
        alertname: SigningConflict
        exp_alerts: []
      - eval_time: 3h
        alertname: SigningConflict
        exp_alerts: []
      - eval_time: 30m
        alertname: ValidatorMisbehaved
        exp_alerts: []
      - eval_time: 3h
        alertname: ValidatorMisbehaved
        exp_alerts: []
      - eval_time: 30m
        alertname: OwnKeyCompromised
        exp_alerts: []
      - eval_time: 3h
        alertname: OwnKeyCompromised
        exp_alerts: []
      - eval_time: 30m
        alertname: ValidatorRemoved
        exp_alerts: []
      - eval_time: 3h
        alertname: ValidatorRemoved
        exp_alerts: []
      - eval_time: 30m
        alertname: EpochEndsSoon
        exp_alerts: []
      - eval_time: 3h
        alertname: EpochEndsSoon
        exp_alerts: []
      - eval_time: 30m
        alertname: EpochStuck
        exp_alerts: []
      - eval_time: 3h
        alertname: EpochStuck
        exp_alerts: []
      - eval_time: 30m
        alertname: LivenessCallsRejected
        exp_alerts: []
      - eval_time: 3h
        alertname: LivenessCallsRejected
        exp_alerts: []
      - eval_time: 30m
        alertname: InvalidBatch
        exp_alerts: []
      - eval_time: 3h
        alertname: InvalidBatch
        exp_alerts: []
      - eval_time: 30m
        alertname: InvalidBatchFinal
        exp_alerts: []
      - eval_time: 3h
        alertname: InvalidBatchFinal
        exp_alerts: []
      - eval_time: 30m
        alertname: ProofRejected
        exp_alerts: []
      - eval_time: 3h
        alertname: ProofRejected
        exp_alerts: []
      - eval_time: 30m
        alertname: RollupFrozen
        exp_alerts: []
      - eval_time: 3h
        alertname: RollupFrozen
        exp_alerts: []
      - eval_time: 30m
        alertname: RollupNotFollowed
        exp_alerts: []
      - eval_time: 3h
        alertname: RollupNotFollowed
        exp_alerts: []
      - eval_time: 30m
        alertname: QueueWaits
        exp_alerts: []
      - eval_time: 3h
        alertname: QueueWaits
        exp_alerts: []
      - eval_time: 30m
        alertname: BatchesNotCertified
        exp_alerts: []
      - eval_time: 3h
        alertname: BatchesNotCertified
        exp_alerts: []
      - eval_time: 30m
        alertname: BatchesNotPosted
        exp_alerts: []
      - eval_time: 3h
        alertname: BatchesNotPosted
        exp_alerts: []
      - eval_time: 30m
        alertname: SequencerBusy
        exp_alerts: []
      - eval_time: 3h
        alertname: SequencerBusy
        exp_alerts: []
      - eval_time: 30m
        alertname: SequencerFails
        exp_alerts: []
      - eval_time: 3h
        alertname: SequencerFails
        exp_alerts: []
      - eval_time: 30m
        alertname: ChallengeMissed
        exp_alerts: []
      - eval_time: 3h
        alertname: ChallengeMissed
        exp_alerts: []
  - name: endpoints that fail are not the contract that refuses
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="epoch publisher",code="ENDPOINT_UNAVAILABLE"}
        values: _x10 1+1x90
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="rotation deliverer",code="ENDPOINT_UNAVAILABLE"}
        values: _x10 1+1x90
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="challenger",code="ENDPOINT_UNAVAILABLE"}
        values: _x10 1+1x90
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="liveness",code="ENDPOINT_UNAVAILABLE"}
        values: _x10 1+1x90
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="sequencer",code="ENDPOINT_UNAVAILABLE"}
        values: _x10 1+1x90
    alert_rule_test:
      - eval_time: 31m
        alertname: EpochStuck
        exp_alerts: []
      - eval_time: 31m
        alertname: ProofRejected
        exp_alerts: []
      - eval_time: 31m
        alertname: LivenessCallsRejected
        exp_alerts: []
      - eval_time: 31m
        alertname: SequencerFails
        exp_alerts: []
  - name: a few deliveries that another operator was faster at are no failure
    interval: 1m
    input_series:
      - series: relayer_deliveries_total{job="relayer",instance="relayer:7400",lane="56>9700",outcome="failed"}
        values: 0+1x60
      - series: relayer_deliveries_total{job="relayer",instance="relayer:7400",lane="56>9700",outcome="delivered"}
        values: 0+6x60
    alert_rule_test:
      - eval_time: 31m
        alertname: DeliveriesFail
        exp_alerts: []
  - name: one of two processes sends
    interval: 1m
    input_series:
      - series: relayer_sending{job="relayer",instance="relayer:7400",chain="56",account="0xa"}
        values: "0x60"
      - series: relayer_sending{job="relayer-more",instance="relayer-second:7400",chain="56",account="0xa"}
        values: 1x60
    alert_rule_test:
      - eval_time: 30m
        alertname: NoActiveSender
        exp_alerts: []
  - name: a process without the role attestor may be silent
    interval: 1m
    input_series:
      - series: relayer_lane_sequence{job="relayer",instance="relayer:7400",lane="56>9700",state="sent"}
        values: 5+1x90
      - series: relayer_role{job="relayer",instance="relayer:7400",role="attestor"}
        values: "0x90"
    alert_rule_test:
      - eval_time: 60m
        alertname: AttestorNotSigning
        exp_alerts: []
  - name: ServiceNotReady fires
    interval: 1m
    input_series:
      - series: site_service_ready{job="relayer",instance="site",service="indexer"}
        values: 0+0x240
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="ServiceNotReady", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="relayer", instance="site", service="indexer"}'
            value: 1
  - name: ServiceNotReady is silent
    interval: 1m
    input_series:
      - series: site_service_ready{job="relayer",instance="site",service="indexer"}
        values: 1+0x240
    alert_rule_test:
      - eval_time: 20m
        alertname: ServiceNotReady
        exp_alerts: []
  - name: ProxyDown fires
    interval: 1m
    input_series:
      - series: up{job="proxy",instance="site"}
        values: 0+0x240
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="ProxyDown", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="proxy", instance="site"}'
            value: 1
  - name: ProxyDown is silent
    interval: 1m
    input_series:
      - series: up{job="proxy",instance="site"}
        values: 1+0x240
    alert_rule_test:
      - eval_time: 20m
        alertname: ProxyDown
        exp_alerts: []
  - name: MachineDown fires
    interval: 1m
    input_series:
      - series: haproxy_server_status{job="proxy",instance="site",proxy="first_web_sockets",server="web2",state="DOWN"}
        values: 1+0x240
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="MachineDown", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="proxy", instance="site", proxy="first_web_sockets", server="web2", state="DOWN"}'
            value: 1
  - name: MachineDown is silent
    interval: 1m
    input_series:
      - series: haproxy_server_status{job="proxy",instance="site",proxy="first_web_sockets",server="web2",state="DOWN"}
        values: 0+0x240
      # The proxy counts a standby sequencer as down.
      - series: haproxy_server_status{job="proxy",instance="site",proxy="leader",server="sequencer2",state="DOWN"}
        values: 1+0x240
    alert_rule_test:
      - eval_time: 20m
        alertname: MachineDown
        exp_alerts: []
  - name: CertificateExpiring fires
    interval: 1m
    input_series:
      - series: proxy_certificate_expiry_timestamp_seconds{job="proxy",instance="site",domain="files.example"}
        values: 777600+0x240
      - series: proxy_certificate_expiry_timestamp_seconds{job="proxy",instance="site",domain="play.example"}
        values: 2592000+0x240
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="CertificateExpiring", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", job="proxy", instance="site", domain="files.example"}'
            value: 1
  - name: CertificateExpiring is silent
    interval: 1m
    input_series:
      - series: proxy_certificate_expiry_timestamp_seconds{job="proxy",instance="site",domain="play.example"}
        values: 2592000+0x240
    alert_rule_test:
      - eval_time: 20m
        alertname: CertificateExpiring
        exp_alerts: []
  - name: ServiceRestarts fires
    interval: 1m
    input_series:
      - series: site_service_restarts_total{job="relayer",instance="site",service="indexer"}
        values: 0+1x240
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="ServiceRestarts", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="site", service="indexer"}'
            value: 1
  - name: ServiceRestarts is silent
    interval: 1m
    input_series:
      - series: site_service_restarts_total{job="relayer",instance="site",service="indexer"}
        values: 1+0x240
    alert_rule_test:
      - eval_time: 20m
        alertname: ServiceRestarts
        exp_alerts: []
  - name: SponsorBudgetLow fires
    interval: 1m
    input_series:
      - series: relayer_sponsor_budget_left_ratio{job="relayer",instance="site",purpose="gifts"}
        values: 0+0x240
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="SponsorBudgetLow", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="site", purpose="gifts"}'
            value: 1
  - name: SponsorBudgetLow is silent
    interval: 1m
    input_series:
      - series: relayer_sponsor_budget_left_ratio{job="relayer",instance="site",purpose="gifts"}
        values: 1+0x240
    alert_rule_test:
      - eval_time: 20m
        alertname: SponsorBudgetLow
        exp_alerts: []
  - name: ExitsNotFilled fires
    interval: 1m
    input_series:
      - series: relayer_sponsor_exits{job="relayer",instance="site",state="offered"}
        values: 2+0x240
    promql_expr_test:
      - eval_time: 20m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="ExitsNotFilled", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", job="relayer", instance="site", state="offered"}'
            value: 1
  - name: ExitsNotFilled is silent
    interval: 1m
    input_series:
      - series: relayer_sponsor_exits{job="relayer",instance="site",state="offered"}
        values: 0+0x240
    alert_rule_test:
      - eval_time: 20m
        alertname: ExitsNotFilled
        exp_alerts: []
  - name: FinalityStalled fires for a service that has seen no final block since its start
    interval: 1m
    input_series:
      - series: relayer_finalized_timestamp_seconds{instance="site",chain="56",service="sequencer"}
        values: 0+60x60
      - series: relayer_finalized_age_limit_seconds{instance="site",chain="56",service="sponsor"}
        values: 60x60
      - series: relayer_finalized_age_limit_seconds{instance="site",chain="56",service="sequencer"}
        values: 60x60
    promql_expr_test:
      - eval_time: 10m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="FinalityStalled", alertstate="firing"})
        exp_samples:
          - labels: '{severity="critical", instance="site", chain="56", service="sponsor"}'
            value: 1
  - name: PushFails fires only for a push service that fails most notifications
    interval: 1m
    input_series:
      - series: push_notifications_total{instance="site",host="*.push.apple.com",result="failed"}
        values: 0+1x60
      - series: push_notifications_total{instance="site",host="fcm.googleapis.com",result="failed"}
        values: 0+1x60
      - series: push_notifications_total{instance="site",host="fcm.googleapis.com",result="sent"}
        values: 0+9x60
    alert_rule_test:
      - eval_time: 10m
        alertname: PushFails
        exp_alerts: []
    promql_expr_test:
      - eval_time: 30m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="PushFails", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="site", host="*.push.apple.com"}'
            value: 1
  - name: BatchesNotCertified fires if a certifier has seen no certificate since its start
    interval: 1m
    input_series:
      - series: relayer_rollup_batch{instance="relayer",chain="56",state="applied"}
        values: 101x60
      - series: relayer_role{instance="relayer",role="certifier"}
        values: 1x60
    promql_expr_test:
      - eval_time: 40m
        expr: sum without (alertname, alertstate) (ALERTS{alertname="BatchesNotCertified", alertstate="firing"})
        exp_samples:
          - labels: '{severity="warning", instance="relayer", chain="56", state="applied"}'
            value: 1
