# Unit tests for alerts.yml. Run them with: promtool test rules ops/prometheus/alerts.test.yml
rule_files:
  - alerts.yml
evaluation_interval: 1m
tests:
  - name: Watchdog always fires
    interval: 1m
    input_series: []
    alert_rule_test:
      - eval_time: 1m
        alertname: Watchdog
        exp_alerts:
          - exp_labels: { severity: none }
            exp_annotations:
              summary: This alert always fires, to show that alerts are being delivered
              runbook: docs/guides/operate/runbook.md#watchdog
  - name: RelayerDown fires
    interval: 1m
    input_series:
      - series: up{job="relayer",instance="relayer:7400"}
        values: 1x10 0x240
    alert_rule_test:
      - eval_time: 15m
        alertname: RelayerDown
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
            exp_annotations:
              summary: Prometheus cannot reach a relayer or site
              runbook: docs/guides/operate/runbook.md#relayerdown
  - name: RelayerDown fires
    interval: 1m
    input_series: []
    alert_rule_test:
      - eval_time: 5m
        alertname: RelayerDown
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
            exp_annotations:
              summary: Prometheus cannot reach a relayer or site
              runbook: docs/guides/operate/runbook.md#relayerdown
  - name: RelayerNotReady fires
    interval: 1m
    input_series:
      - series: relayer_ready{job="relayer",instance="relayer:7400"}
        values: 0+0x240
    alert_rule_test:
      - eval_time: 6m
        alertname: RelayerNotReady
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
            exp_annotations:
              summary: A relayer is not ready. See /ready for the reasons
              runbook: docs/guides/operate/runbook.md#relayernotready
  - name: RelayerRestarts fires
    interval: 1m
    input_series:
      - series: process_start_time_seconds{job="relayer",instance="relayer:7400"}
        values: 100x5 200x5 300x5 400x60
    alert_rule_test:
      - eval_time: 20m
        alertname: RelayerRestarts
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
            exp_annotations:
              summary: A relayer restarted at least three times in 30 minutes
              runbook: docs/guides/operate/runbook.md#relayerrestarts
  - name: StateUnknown fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="StateUnknown",check="validator",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: StateUnknown
        exp_alerts: []
      - eval_time: 30m
        alertname: StateUnknown
        exp_alerts:
          - exp_labels: { severity: warning, problem: StateUnknown, check: validator, chain: "56" }
            exp_annotations:
              summary: The state of the validator cannot be read, so its alerts cannot fire
              runbook: docs/guides/operate/runbook.md#stateunknown
      - eval_time: 40m
        alertname: StateUnknown
        exp_alerts: []
  - name: DiskSpaceLow fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="DiskSpaceLow",check="disk",directory="/data"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: DiskSpaceLow
        exp_alerts: []
      - eval_time: 30m
        alertname: DiskSpaceLow
        exp_alerts:
          - exp_labels: { severity: critical, problem: DiskSpaceLow, check: disk, directory: /data }
            exp_annotations:
              summary: The disk that holds /data is almost full
              runbook: docs/guides/operate/runbook.md#diskspacelow
      - eval_time: 40m
        alertname: DiskSpaceLow
        exp_alerts: []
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
      - eval_time: 3h
        alertname: DiskFillingUp
        exp_alerts:
          - exp_labels: { severity: warning, directory: /data }
            exp_annotations:
              summary: The disk that holds /data will be full within three days
              runbook: docs/guides/operate/runbook.md#diskfillingup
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
    alert_rule_test:
      - eval_time: 6m
        alertname: StoreDown
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
            exp_annotations:
              summary: A relayer cannot write to its database, so it cannot sign
              runbook: docs/guides/operate/runbook.md#storedown
  - name: RemoteSignerDown fires for an outage, and not for one failed request
    interval: 1m
    input_series:
      - series: relayer_remote_signer_up{instance="relayer",key="signer"}
        values: 1 0 0 1x7 0x20
    alert_rule_test:
      - eval_time: 2m
        alertname: RemoteSignerDown
        exp_alerts: []
      - eval_time: 15m
        alertname: RemoteSignerDown
        exp_alerts:
          - exp_labels: { severity: critical, instance: relayer, key: signer }
            exp_annotations:
              summary: The remote signer of the key signer is unreachable or does not sign
              runbook: docs/guides/operate/runbook.md#remotesignerdown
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
      - eval_time: 30m
        alertname: RemoteSignerSlow
        exp_alerts:
          - exp_labels: { severity: warning, instance: relayer, key: signer }
            exp_annotations:
              summary: The remote signer of the key signer takes more than one second per signature
              runbook: docs/guides/operate/runbook.md#remotesignerslow
  - name: StoreSlow fires
    interval: 1m
    input_series:
      - series: relayer_store_check_seconds{job="relayer",instance="relayer:7400"}
        values: 2+0x240
    alert_rule_test:
      - eval_time: 6m
        alertname: StoreSlow
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
            exp_annotations:
              summary: A small database write takes more than one second
              runbook: docs/guides/operate/runbook.md#storeslow
  - name: LogDropped fires
    interval: 1m
    input_series:
      - series: relayer_log_lines_dropped_total{job="relayer",instance="relayer:7400"}
        values: 0+0x10 0+7x10
    alert_rule_test:
      - eval_time: 15m
        alertname: LogDropped
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
            exp_annotations:
              summary: A relayer dropped log lines because its output is read too slowly
              runbook: docs/guides/operate/runbook.md#logdropped
  - name: EventLoopBlocked fires
    interval: 1m
    input_series:
      - series: nodejs_eventloop_lag_p99_seconds{job="relayer",instance="relayer:7400"}
        values: 3+0x240
    alert_rule_test:
      - eval_time: 12m
        alertname: EventLoopBlocked
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
            exp_annotations:
              summary: The event loop of a process is delayed by more than one second
              runbook: docs/guides/operate/runbook.md#eventloopblocked
  - name: MemoryHigh fires
    interval: 1m
    input_series:
      - series: process_resident_memory_bytes{job="relayer",instance="relayer:7400"}
        values: 5000000000+0x240
    alert_rule_test:
      - eval_time: 20m
        alertname: MemoryHigh
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
            exp_annotations:
              summary: A process uses more than 4 GB of memory
              runbook: docs/guides/operate/runbook.md#memoryhigh
  - name: FinalityStalled fires
    interval: 1m
    input_series:
      - series: relayer_finalized_timestamp_seconds{job="relayer",instance="relayer:7400",chain="56"}
        values: 0+60x10 600x60
      - series: relayer_finalized_age_limit_seconds{job="relayer",instance="relayer:7400",chain="56"}
        values: 60x70
    alert_rule_test:
      - eval_time: 20m
        alertname: FinalityStalled
        exp_alerts:
          - exp_labels:
              severity: critical
              instance: relayer:7400
              chain: "56"
            exp_annotations:
              summary: No recent finalized block was seen on chain 56
              runbook: docs/guides/operate/runbook.md#finalitystalled
  - name: LightClientStopped fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="watcher",code="TRUST_EXPIRED"}
        values: 0x10 6+6x30
    alert_rule_test:
      - eval_time: 5m
        alertname: LightClientStopped
        exp_alerts: []
      - eval_time: 20m
        alertname: LightClientStopped
        exp_alerts:
          - exp_labels:
              severity: critical
              instance: relayer:7400
            exp_annotations:
              summary: The light client has no BSC validator set that it can trust
              runbook: docs/guides/operate/runbook.md#lightclientstopped
  - name: UnknownForkAhead fires
    interval: 1m
    input_series:
      - series: relayer_unknown_fork_timestamp_seconds{job="relayer",instance="relayer:7400",chain="56"}
        values: 0x10 1900000000x30
    alert_rule_test:
      - eval_time: 5m
        alertname: UnknownForkAhead
        exp_alerts: []
      - eval_time: 20m
        alertname: UnknownForkAhead
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
              chain: "56"
            exp_annotations:
              summary: Chain 56 has a hard fork that this version does not know
              runbook: docs/guides/operate/runbook.md#unknownforkahead
  - name: QuorumFallbackActive fires
    interval: 1m
    input_series:
      - series: relayer_quorum_fallback{job="relayer",instance="relayer:7400",chain="56"}
        values: 0x10 1x30
    alert_rule_test:
      - eval_time: 5m
        alertname: QuorumFallbackActive
        exp_alerts: []
      - eval_time: 20m
        alertname: QuorumFallbackActive
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
              chain: "56"
            exp_annotations:
              summary: RPC providers are trusted instead of validator votes on chain 56
              runbook: docs/guides/operate/runbook.md#quorumfallbackactive
  - name: EndpointFails fires
    interval: 1m
    input_series:
      - series: relayer_endpoint_errors_total{job="relayer",instance="relayer:7400",chain="56",code="endpoint_failed"}
        values: 0+10x60
    alert_rule_test:
      - eval_time: 30m
        alertname: EndpointFails
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
              chain: "56"
              code: endpoint_failed
            exp_annotations:
              summary: RPC requests to chain 56 are failing
              runbook: docs/guides/operate/runbook.md#endpointfails
  - name: EndpointDisagrees fires
    interval: 1m
    input_series:
      - series: relayer_endpoint_errors_total{job="relayer",instance="relayer:7400",chain="56",code="endpoint_disagreed"}
        values: _x10 1x60
    alert_rule_test:
      - eval_time: 12m
        alertname: EndpointDisagrees
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              chain: "56"
              code: endpoint_disagreed
            exp_annotations:
              summary: RPC endpoints of chain 56 returned different hashes for the same block
              runbook: docs/guides/operate/runbook.md#endpointdisagrees
  - name: EndpointDisagrees fires
    interval: 1m
    input_series:
      - series: relayer_endpoint_errors_total{job="relayer",instance="relayer:7400",chain="56",code="endpoint_disagreed"}
        values: 3x30 4x60
    alert_rule_test:
      - eval_time: 32m
        alertname: EndpointDisagrees
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              chain: "56"
              code: endpoint_disagreed
            exp_annotations:
              summary: RPC endpoints of chain 56 returned different hashes for the same block
              runbook: docs/guides/operate/runbook.md#endpointdisagrees
  - name: SenderBalanceLow fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="SenderBalanceLow",check="balance",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: SenderBalanceLow
        exp_alerts: []
      - eval_time: 30m
        alertname: SenderBalanceLow
        exp_alerts:
          - exp_labels: { severity: critical, problem: SenderBalanceLow, check: balance, chain: "56" }
            exp_annotations:
              summary: The sender account's balance on chain 56 is low
              runbook: docs/guides/operate/runbook.md#senderbalancelow
      - eval_time: 40m
        alertname: SenderBalanceLow
        exp_alerts: []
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
      - eval_time: 30m
        alertname: SenderBalanceRunningOut
        exp_alerts:
          - exp_labels: { severity: warning, service: keeper, chain: "56" }
            exp_annotations:
              summary: The sender account's balance on chain 56 runs out in 1d 2h 0m 0s
              runbook: docs/guides/operate/runbook.md#senderbalancerunningout
  - name: NoActiveSender fires
    interval: 1m
    input_series:
      - series: relayer_sending{job="relayer",instance="relayer:7400",chain="56",account="0xa"}
        values: "0x60"
    alert_rule_test:
      - eval_time: 5m
        alertname: NoActiveSender
        exp_alerts:
          - exp_labels:
              severity: critical
              chain: "56"
              account: "0xa"
            exp_annotations:
              summary: No relayer process is active as the sender on chain 56
              runbook: docs/guides/operate/runbook.md#noactivesender
  - name: SenderDutyFailing fires for a lasting failure, but not for occasional ones
    interval: 1m
    input_series:
      - series: relayer_sender_duty_failing_seconds_total{instance="relayer",chain="56",account="0xa",duty="mine"}
        values: 0+5x20 160+60x20
    alert_rule_test:
      - eval_time: 20m
        alertname: SenderDutyFailing
        exp_alerts: []
      - eval_time: 35m
        alertname: SenderDutyFailing
        exp_alerts:
          - exp_labels: { severity: warning, instance: "relayer", chain: "56", account: "0xa", duty: "mine" }
            exp_annotations:
              summary: A sender on chain 56 keeps failing at the duty mine
              runbook: docs/guides/operate/runbook.md#senderdutyfailing
  - name: SenderHandedOver fires after a handover
    interval: 1m
    input_series:
      - series: relayer_sender_handovers_total{instance="relayer",chain="56",account="0xa"}
        values: 0x20 1x20
    alert_rule_test:
      - eval_time: 20m
        alertname: SenderHandedOver
        exp_alerts: []
      - eval_time: 25m
        alertname: SenderHandedOver
        exp_alerts:
          - exp_labels: { severity: warning, instance: "relayer", chain: "56", account: "0xa" }
            exp_annotations:
              summary: A sender on chain 56 failed at a duty and handed over to a standby
              runbook: docs/guides/operate/runbook.md#senderhandedover
  - name: BotsDutyFailing fires for a lasting failure, but not for occasional ones
    interval: 1m
    input_series:
      - series: bots_duty_failing_seconds_total{instance="site",duty="move"}
        values: 0+5x20 160+60x20
    alert_rule_test:
      - eval_time: 20m
        alertname: BotsDutyFailing
        exp_alerts: []
      - eval_time: 35m
        alertname: BotsDutyFailing
        exp_alerts:
          - exp_labels: { severity: warning, instance: "site", duty: "move" }
            exp_annotations:
              summary: The bots keep failing at the duty move
              runbook: docs/guides/operate/runbook.md#botsdutyfailing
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
      - eval_time: 55m
        alertname: RefereeLags
        exp_alerts:
          - exp_labels: { severity: warning, instance: "site" }
            exp_annotations:
              summary: More than 5% of the ticks of real-time matches are over 10 ms late
              runbook: docs/guides/operate/runbook.md#refereelags
  - name: TransactionStuck fires
    interval: 1m
    input_series:
      - series: relayer_oldest_open_transaction_timestamp_seconds{job="relayer",instance="relayer:7400",chain="56"}
        values: 0x5 240x60
    alert_rule_test:
      - eval_time: 25m
        alertname: TransactionStuck
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              chain: "56"
            exp_annotations:
              summary: A transaction on chain 56 has been pending for more than 15 minutes
              runbook: docs/guides/operate/runbook.md#transactionstuck
  - name: FeesRise fires
    interval: 1m
    input_series:
      - series: relayer_fee_bumps_total{job="relayer",instance="relayer:7400",chain="56"}
        values: 0+3x60
    alert_rule_test:
      - eval_time: 20m
        alertname: FeesRise
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
              chain: "56"
            exp_annotations:
              summary: Transactions on chain 56 are repeatedly replaced with higher fees
              runbook: docs/guides/operate/runbook.md#feesrise
  - name: LaneStalled fires
    interval: 1m
    input_series:
      - series: relayer_lane_backlog{job="relayer",instance="relayer:7400",lane="56>9700"}
        values: 0x5 4x60
      - series: relayer_lane_sequence{job="relayer",instance="relayer:7400",lane="56>9700",state="executed"}
        values: 7x120
    alert_rule_test:
      - eval_time: 30m
        alertname: LaneStalled
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              lane: 56>9700
            exp_annotations:
              summary: Lane 56>9700 has pending messages, but none was executed in 15 minutes
              runbook: docs/guides/operate/runbook.md#lanestalled
  - name: LaneSlow fires
    interval: 1m
    input_series:
      - series: relayer_lane_latency_seconds_bucket{job="relayer",instance="relayer:7400",lane="56>9700",le="120"}
        values: "0x60"
      - series: relayer_lane_latency_seconds_bucket{job="relayer",instance="relayer:7400",lane="56>9700",le="300"}
        values: 0+1x60
      - series: relayer_lane_latency_seconds_bucket{job="relayer",instance="relayer:7400",lane="56>9700",le="+Inf"}
        values: 0+1x60
    alert_rule_test:
      - eval_time: 40m
        alertname: LaneSlow
        exp_alerts:
          - exp_labels:
              severity: warning
              instance: relayer:7400
              lane: 56>9700
            exp_annotations:
              summary: Messages on lane 56>9700 take more than two minutes to arrive
              runbook: docs/guides/operate/runbook.md#laneslow
  - name: AttestorNotSigning fires
    interval: 1m
    input_series:
      - series: relayer_lane_sequence{job="relayer",instance="relayer:7400",lane="56>9700",state="sent"}
        values: 5+1x90
      - series: relayer_role{job="relayer",instance="relayer:7400",role="attestor"}
        values: 1x90
      - series: relayer_headers_signed_total{job="relayer",instance="relayer:7400",lane="56>9700"}
        values: 9x90
    alert_rule_test:
      - eval_time: 60m
        alertname: AttestorNotSigning
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              lane: 56>9700
              state: sent
            exp_annotations:
              summary: Lane 56>9700 has new messages, but this relayer is not signing them
              runbook: docs/guides/operate/runbook.md#attestornotsigning
  - name: AttestorNotSigning fires
    interval: 1m
    input_series:
      - series: relayer_lane_sequence{job="relayer",instance="relayer:7400",lane="56>9700",state="sent"}
        values: 5+1x90
      - series: relayer_role{job="relayer",instance="relayer:7400",role="attestor"}
        values: 1x90
    alert_rule_test:
      - eval_time: 60m
        alertname: AttestorNotSigning
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              lane: 56>9700
              state: sent
            exp_annotations:
              summary: Lane 56>9700 has new messages, but this relayer is not signing them
              runbook: docs/guides/operate/runbook.md#attestornotsigning
  - name: PeerUnavailable fires
    interval: 1m
    input_series:
      - series: relayer_attestations_collected_total{job="relayer",instance="relayer:7400",lane="56>9700",peer="a.example"}
        values: 30x150
      - series: relayer_attestations_collected_total{job="relayer",instance="relayer:7400",lane="56>9700",peer="b.example"}
        values: 0+1x150
      - series: relayer_headers_signed_total{job="relayer",instance="relayer:7400",lane="56>9700"}
        values: 0+1x150
    alert_rule_test:
      - eval_time: 80m
        alertname: PeerUnavailable
        exp_alerts:
          - exp_labels:
              severity: warning
              instance: relayer:7400
              peer: a.example
            exp_annotations:
              summary: Peer a.example has provided no signatures for an hour
              runbook: docs/guides/operate/runbook.md#peerunavailable
  - name: DeliveriesFail fires
    interval: 1m
    input_series:
      - series: relayer_deliveries_total{job="relayer",instance="relayer:7400",lane="56>9700",outcome="failed"}
        values: 0+1x60
    alert_rule_test:
      - eval_time: 31m
        alertname: DeliveriesFail
        exp_alerts:
          - exp_labels:
              severity: warning
              instance: relayer:7400
              lane: 56>9700
            exp_annotations:
              summary: At least half of the deliveries on lane 56>9700 are failing
              runbook: docs/guides/operate/runbook.md#deliveriesfail
  - name: LogsIncomplete fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="watcher",code="LOGS_INCOMPLETE"}
        values: 0+1x60
    alert_rule_test:
      - eval_time: 31m
        alertname: LogsIncomplete
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
              part: watcher
              code: LOGS_INCOMPLETE
            exp_annotations:
              summary: RPC endpoints are returning incomplete event logs
              runbook: docs/guides/operate/runbook.md#logsincomplete
  - name: SigningConflict fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="attestor",code="SIGNING_CONFLICT"}
        values: _x10 1x90
    alert_rule_test:
      - eval_time: 12m
        alertname: SigningConflict
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              part: attestor
              code: SIGNING_CONFLICT
            exp_annotations:
              summary: A relayer refused to sign a statement that conflicts with one it signed earlier
              runbook: docs/guides/operate/runbook.md#signingconflict
  - name: ValidatorMisbehaved fires while the evidence is open
    interval: 1m
    input_series:
      - series: relayer_evidence_open{job="relayer",instance="relayer:7400",validator="0xA1",offense="false_rotation",own="false"}
        values: _x10 1x170
      - series: relayer_evidence_found_timestamp_seconds{job="relayer",instance="relayer:7400",validator="0xA1",offense="false_rotation",own="false"}
        values: _x10 600x170
    alert_rule_test:
      - eval_time: 2h
        alertname: ValidatorMisbehaved
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              validator: "0xA1"
              offense: false_rotation
              own: "false"
            exp_annotations:
              summary: "Validator 0xA1 committed a slashable offense: false_rotation"
              runbook: docs/guides/operate/runbook.md#validatormisbehaved
      - eval_time: 2h
        alertname: OwnKeyCompromised
        exp_alerts: []
  - name: ValidatorMisbehaved fires for an hour if the validator was slashed at once
    interval: 1m
    input_series:
      - series: relayer_evidence_open{job="relayer",instance="relayer:7400",validator="0xA1",offense="false_rotation",own="false"}
        values: _x10 0x170
      - series: relayer_evidence_found_timestamp_seconds{job="relayer",instance="relayer:7400",validator="0xA1",offense="false_rotation",own="false"}
        values: _x10 600x170
    alert_rule_test:
      - eval_time: 12m
        alertname: ValidatorMisbehaved
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              validator: "0xA1"
              offense: false_rotation
              own: "false"
            exp_annotations:
              summary: "Validator 0xA1 committed a slashable offense: false_rotation"
              runbook: docs/guides/operate/runbook.md#validatormisbehaved
      - eval_time: 2h
        alertname: ValidatorMisbehaved
        exp_alerts: []
  - name: OwnKeyCompromised fires
    interval: 1m
    input_series:
      - series: relayer_evidence_open{job="relayer",instance="relayer:7400",validator="0xA1",offense="false_rotation",own="true"}
        values: _x10 1x170
      - series: relayer_evidence_found_timestamp_seconds{job="relayer",instance="relayer:7400",validator="0xA1",offense="false_rotation",own="true"}
        values: _x10 600x170
    alert_rule_test:
      - eval_time: 2h
        alertname: OwnKeyCompromised
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              validator: "0xA1"
              offense: false_rotation
              own: "true"
            exp_annotations:
              summary: "This validator's own signing key committed a slashable offense: false_rotation"
              runbook: docs/guides/operate/runbook.md#ownkeycompromised
      - eval_time: 2h
        alertname: ValidatorMisbehaved
        exp_alerts: []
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
      - eval_time: 6m
        alertname: ValidatorRemoved
        exp_alerts:
          - exp_labels: { severity: critical, chain: "56" }
            exp_annotations:
              summary: This validator was jailed or has left. Run validator:unjail before 2027-01-15 08:00:00 +0000 UTC
              runbook: docs/guides/operate/runbook.md#validatorremoved
  - name: ValidatorClosed fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="ValidatorClosed",check="validator",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: ValidatorClosed
        exp_alerts: []
      - eval_time: 30m
        alertname: ValidatorClosed
        exp_alerts:
          - exp_labels: { severity: critical, problem: ValidatorClosed, check: validator, chain: "56" }
            exp_annotations:
              summary: This validator was slashed or closed
              runbook: docs/guides/operate/runbook.md#validatorclosed
      - eval_time: 40m
        alertname: ValidatorClosed
        exp_alerts: []
  - name: ValidatorNotActive fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="ValidatorNotActive",check="validator",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: ValidatorNotActive
        exp_alerts: []
      - eval_time: 30m
        alertname: ValidatorNotActive
        exp_alerts:
          - exp_labels: { severity: warning, problem: ValidatorNotActive, check: validator, chain: "56" }
            exp_annotations:
              summary: This validator is not in the active set, so it earns no validator rewards
              runbook: docs/guides/operate/runbook.md#validatornotactive
      - eval_time: 40m
        alertname: ValidatorNotActive
        exp_alerts: []
  - name: SignerReplaced fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="SignerReplaced",check="validator",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: SignerReplaced
        exp_alerts: []
      - eval_time: 30m
        alertname: SignerReplaced
        exp_alerts:
          - exp_labels: { severity: critical, problem: SignerReplaced, check: validator, chain: "56" }
            exp_annotations:
              summary: This relayer does not hold its validator's registered signing key
              runbook: docs/guides/operate/runbook.md#signerreplaced
      - eval_time: 40m
        alertname: SignerReplaced
        exp_alerts: []
  - name: SignerNotInSet fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="SignerNotInSet",check="signer set",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: SignerNotInSet
        exp_alerts: []
      - eval_time: 30m
        alertname: SignerNotInSet
        exp_alerts:
          - exp_labels: { severity: warning, problem: SignerNotInSet, check: signer set, chain: "56" }
            exp_annotations:
              summary: This relayer's key is not in the signer set on chain 56
              runbook: docs/guides/operate/runbook.md#signernotinset
      - eval_time: 40m
        alertname: SignerNotInSet
        exp_alerts: []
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
      - eval_time: 30m
        alertname: CallScheduled
        exp_alerts:
          - exp_labels: { severity: warning, problem: CallScheduled, operation: "0xa1", chain: "56" }
            exp_annotations:
              summary: An administrative call is scheduled on chain 56
              runbook: docs/guides/operate/runbook.md#callscheduled
          - exp_labels: { severity: warning, problem: CallScheduled, operation: "0xb2", chain: "56" }
            exp_annotations:
              summary: An administrative call is scheduled on chain 56
              runbook: docs/guides/operate/runbook.md#callscheduled
      - eval_time: 40m
        alertname: CallScheduled
        exp_alerts: []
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
      - eval_time: 30m
        alertname: RecoveryAdmissionScheduled
        exp_alerts:
          - exp_labels: { severity: critical, problem: RecoveryAdmissionScheduled, operation: "0xa1", chain: "56" }
            exp_annotations:
              summary: A scheduled call lets ADMIN admit a validator without the normal vote
              runbook: docs/guides/operate/runbook.md#recoveryadmissionscheduled
          - exp_labels: { severity: critical, problem: RecoveryAdmissionScheduled, operation: "0xb2", chain: "56" }
            exp_annotations:
              summary: A scheduled call lets ADMIN admit a validator without the normal vote
              runbook: docs/guides/operate/runbook.md#recoveryadmissionscheduled
      - eval_time: 40m
        alertname: RecoveryAdmissionScheduled
        exp_alerts: []
  - name: UnpublishedSetScheduled fires with the command that cancels the call
    interval: 1m
    input_series:
      - series: relayer_scheduled_call{problem="UnpublishedSetScheduled",operation="0xa1",chain="204",cancel="command"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: UnpublishedSetScheduled
        exp_alerts: []
      - eval_time: 6m
        alertname: UnpublishedSetScheduled
        exp_alerts:
          - exp_labels:
              { severity: critical, problem: UnpublishedSetScheduled, operation: "0xa1", chain: "204", cancel: command }
            exp_annotations:
              summary: "Chain 204 is about to restore an unpublished signer set. Cancel it with: command"
              runbook: docs/guides/operate/runbook.md#unpublishedsetscheduled
  - name: LivenessChecksMissed fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="LivenessChecksMissed",check="liveness checks",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: LivenessChecksMissed
        exp_alerts: []
      - eval_time: 30m
        alertname: LivenessChecksMissed
        exp_alerts:
          - exp_labels: { severity: critical, problem: LivenessChecksMissed, check: liveness checks, chain: "56" }
            exp_annotations:
              summary: This validator is missing liveness checks, and may be jailed
              runbook: docs/guides/operate/runbook.md#livenesschecksmissed
      - eval_time: 40m
        alertname: LivenessChecksMissed
        exp_alerts: []
  - name: QuorumWithoutReserve fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="QuorumWithoutReserve",check="quorum",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: QuorumWithoutReserve
        exp_alerts: []
      - eval_time: 30m
        alertname: QuorumWithoutReserve
        exp_alerts:
          - exp_labels: { severity: warning, problem: QuorumWithoutReserve, check: quorum, chain: "56" }
            exp_annotations:
              summary: The quorum is lost, or cannot tolerate another signer going offline
              runbook: docs/guides/operate/runbook.md#quorumwithoutreserve
      - eval_time: 40m
        alertname: QuorumWithoutReserve
        exp_alerts: []
  - name: EpochEndsSoon fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="EpochEndsSoon",check="signer set",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: EpochEndsSoon
        exp_alerts: []
      - eval_time: 30m
        alertname: EpochEndsSoon
        exp_alerts:
          - exp_labels: { severity: critical, problem: EpochEndsSoon, check: signer set, chain: "56" }
            exp_annotations:
              summary: The signer set on chain 56 expires in less than a day
              runbook: docs/guides/operate/runbook.md#epochendssoon
      - eval_time: 40m
        alertname: EpochEndsSoon
        exp_alerts: []
  - name: EpochStuck fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="rotation deliverer",code="SET_EXPIRED"}
        values: _x10 1x90
    alert_rule_test:
      - eval_time: 12m
        alertname: EpochStuck
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              part: rotation deliverer
              code: SET_EXPIRED
            exp_annotations:
              summary: A new signer set cannot be published or relayed to a gateway
              runbook: docs/guides/operate/runbook.md#epochstuck
  - name: LivenessCallsRejected fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="liveness",code="NotSignedByMember"}
        values: 0+1x90
    alert_rule_test:
      - eval_time: 31m
        alertname: LivenessCallsRejected
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
              part: liveness
              code: NotSignedByMember
            exp_annotations:
              summary: The Liveness contract is rejecting this relayer's transactions
              runbook: docs/guides/operate/runbook.md#livenesscallsrejected
  - name: InvalidBatch fires
    interval: 1m
    input_series:
      - series: relayer_rollup_invalid_batches_total{job="relayer",instance="relayer:7400",chain="56"}
        values: _x10 1x90
    alert_rule_test:
      - eval_time: 12m
        alertname: InvalidBatch
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              chain: "56"
            exp_annotations:
              summary: An invalid rollup batch was posted
              runbook: docs/guides/operate/runbook.md#invalidbatch
  - name: InvalidBatchFinal fires
    interval: 1m
    input_series:
      - series: relayer_rollup_invalid_final_total{job="relayer",instance="relayer:7400",chain="56"}
        values: 1x90
    alert_rule_test:
      - eval_time: 12m
        alertname: InvalidBatchFinal
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              chain: "56"
            exp_annotations:
              summary: An invalid rollup batch has become final
              runbook: docs/guides/operate/runbook.md#invalidbatchfinal
  - name: ProofRejected fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="challenger",code="NotCanonical"}
        values: _x10 1x90
    alert_rule_test:
      - eval_time: 12m
        alertname: ProofRejected
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              part: challenger
              code: NotCanonical
            exp_annotations:
              summary: The rollup contract rejected a fraud proof
              runbook: docs/guides/operate/runbook.md#proofrejected
  - name: RollupFrozen fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="RollupFrozen",check="rollup",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: RollupFrozen
        exp_alerts: []
      - eval_time: 30m
        alertname: RollupFrozen
        exp_alerts:
          - exp_labels: { severity: critical, problem: RollupFrozen, check: rollup, chain: "56" }
            exp_annotations:
              summary: The rollup is permanently frozen
              runbook: docs/guides/operate/runbook.md#rollupfrozen
      - eval_time: 40m
        alertname: RollupFrozen
        exp_alerts: []
  - name: RollupOverdue fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="RollupOverdue",check="rollup",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: RollupOverdue
        exp_alerts: []
      - eval_time: 30m
        alertname: RollupOverdue
        exp_alerts:
          - exp_labels: { severity: critical, problem: RollupOverdue, check: rollup, chain: "56" }
            exp_annotations:
              summary: The rollup is overdue, and can be frozen unless a batch is posted
              runbook: docs/guides/operate/runbook.md#rollupoverdue
      - eval_time: 40m
        alertname: RollupOverdue
        exp_alerts: []
  - name: RollupNotFollowed fires
    interval: 1m
    input_series:
      - series: relayer_last_progress_timestamp_seconds{job="relayer",instance="relayer:7400",part="rollup",scope="56"}
        values: 60x90
    alert_rule_test:
      - eval_time: 20m
        alertname: RollupNotFollowed
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              part: rollup
              scope: "56"
            exp_annotations:
              summary: A relayer has stopped re-executing rollup batches
              runbook: docs/guides/operate/runbook.md#rollupnotfollowed
  - name: QueueWaits fires
    interval: 1m
    input_series:
      - series: relayer_rollup_queue_waiting{job="relayer",instance="relayer:7400",chain="56"}
        values: 2x120
      - series: relayer_rollup_batch{job="relayer",instance="relayer:7400",chain="56",state="latest"}
        values: 8x120
    alert_rule_test:
      - eval_time: 50m
        alertname: QueueWaits
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
              chain: "56"
            exp_annotations:
              summary: The L1 queue has pending entries, but no batch was posted in 30 minutes
              runbook: docs/guides/operate/runbook.md#queuewaits
  - name: BatchesNotCertified fires
    interval: 1m
    input_series:
      - series: relayer_rollup_batch{job="relayer",instance="relayer:7400",chain="56",state="applied"}
        values: 0+10x120
      - series: relayer_rollup_batch{job="relayer",instance="relayer:7400",chain="56",state="certified"}
        values: 5x120
    alert_rule_test:
      - eval_time: 60m
        alertname: BatchesNotCertified
        exp_alerts:
          - exp_labels:
              severity: warning
              instance: relayer:7400
              chain: "56"
            exp_annotations:
              summary: More than 100 re-executed batches have not been certified
              runbook: docs/guides/operate/runbook.md#batchesnotcertified
  - name: SequencerCannotPost fires while the problem lasts
    interval: 1m
    input_series:
      - series: relayer_problem{problem="SequencerCannotPost",check="sequencer bond",chain="56"}
        values: _x5 1x30 stale
    alert_rule_test:
      - eval_time: 3m
        alertname: SequencerCannotPost
        exp_alerts: []
      - eval_time: 30m
        alertname: SequencerCannotPost
        exp_alerts:
          - exp_labels: { severity: critical, problem: SequencerCannotPost, check: sequencer bond, chain: "56" }
            exp_annotations:
              summary: The sequencer has lost its bond or its admission, or is leaving
              runbook: docs/guides/operate/runbook.md#sequencercannotpost
      - eval_time: 40m
        alertname: SequencerCannotPost
        exp_alerts: []
  - name: BatchesNotPosted fires
    interval: 1m
    input_series:
      - series: relayer_l2_batch{job="relayer",instance="relayer:7400",stage="sealed"}
        values: 0+1x60
      - series: relayer_l2_batch{job="relayer",instance="relayer:7400",stage="posted"}
        values: 4x60
    alert_rule_test:
      - eval_time: 30m
        alertname: BatchesNotPosted
        exp_alerts:
          - exp_labels:
              severity: critical
              instance: relayer:7400
            exp_annotations:
              summary: The sequencer's batches are not being posted to layer 1
              runbook: docs/guides/operate/runbook.md#batchesnotposted
  - name: TimeoutsSuspended fires within a minute, and not for a short outage
    interval: 15s
    input_series:
      - series: relayer_l2_timeouts_suspended_seconds_total{job="relayer",instance="relayer:7400",cause="unreachable"}
        values: 0x8 5x12 20+15x20
    alert_rule_test:
      - eval_time: 3m
        alertname: TimeoutsSuspended
        exp_alerts: []
      - eval_time: 6m
        alertname: TimeoutsSuspended
        exp_alerts:
          - exp_labels:
              severity: critical
              instance: relayer:7400
            exp_annotations:
              summary: The sequencer has suspended timeouts because moves may not reach it
              runbook: docs/guides/operate/runbook.md#timeoutssuspended
  - name: SequencerOnReserve fires at once, and outlasts a brief recovery
    interval: 1m
    input_series:
      - series: relayer_l2_on_reserve{job="relayer",instance="relayer:7400"}
        values: 0x9 1 0x20
    alert_rule_test:
      - eval_time: 5m
        alertname: SequencerOnReserve
        exp_alerts: []
      - eval_time: 12m
        alertname: SequencerOnReserve
        exp_alerts:
          - exp_labels: { severity: critical, job: relayer, instance: "relayer:7400" }
            exp_annotations:
              summary: The sequencer is low on gas, and accepts only withdrawals and games in progress
              runbook: docs/guides/operate/runbook.md#sequenceronreserve
      - eval_time: 20m
        alertname: SequencerOnReserve
        exp_alerts: []
  - name: SequencerBusy fires
    interval: 1m
    input_series:
      - series: relayer_l2_rejections_total{job="relayer",instance="relayer:7400",code="BUSY"}
        values: 0+20x60
    alert_rule_test:
      - eval_time: 15m
        alertname: SequencerBusy
        exp_alerts:
          - exp_labels:
              severity: warning
              instance: relayer:7400
            exp_annotations:
              summary: The sequencer is rejecting transactions because it is busy
              runbook: docs/guides/operate/runbook.md#sequencerbusy
  - name: Layer2ThreadEnded fires
    interval: 1m
    input_series:
      - series: relayer_rejections_total{job="relayer",instance="relayer:7400",part="layer 2 thread",code="THREAD_ENDED"}
        values: _x10 1x90
    alert_rule_test:
      - eval_time: 12m
        alertname: Layer2ThreadEnded
        exp_alerts:
          - exp_labels:
              severity: warning
              job: relayer
              instance: relayer:7400
              part: layer 2 thread
              code: THREAD_ENDED
            exp_annotations:
              summary: The layer 2 worker thread exited and was restarted
              runbook: docs/guides/operate/runbook.md#layer2threadended
      - eval_time: 1h
        alertname: Layer2ThreadEnded
        exp_alerts: []
  - name: SequencerDutyFailing fires, and not for a failure that a handover ends
    interval: 15s
    input_series:
      - series: relayer_l2_duty_failing_seconds_total{instance="a",duty="post"}
        values: 0x8 18x15 18+15x20
    alert_rule_test:
      - eval_time: 4m
        alertname: SequencerDutyFailing
        exp_alerts: []
      - eval_time: 9m
        alertname: SequencerDutyFailing
        exp_alerts:
          - exp_labels: { severity: critical, instance: a, duty: post }
            exp_annotations:
              summary: The sequencer keeps failing at its duty post
              runbook: docs/guides/operate/runbook.md#sequencerdutyfailing
  - name: SequencerHandedOver fires, and ends by itself
    interval: 1m
    input_series:
      - series: relayer_l2_handovers_total{instance="a",duty="reach"}
        values: 0x4 1x30
    alert_rule_test:
      - eval_time: 6m
        alertname: SequencerHandedOver
        exp_alerts:
          - exp_labels: { severity: warning, instance: a, duty: reach }
            exp_annotations:
              summary: A sequencer handed over to a standby while its duty reach was failing
              runbook: docs/guides/operate/runbook.md#sequencerhandedover
      - eval_time: 30m
        alertname: SequencerHandedOver
        exp_alerts: []
  - name: SequencerHasNoLeader fires, and not for a takeover
    interval: 1m
    input_series:
      - series: relayer_problem{problem="SequencerHasNoLeader",check="failover",chain="56"}
        values: _ 1 stale _x6 1x25
    alert_rule_test:
      - eval_time: 1m
        alertname: SequencerHasNoLeader
        exp_alerts: []
      - eval_time: 30m
        alertname: SequencerHasNoLeader
        exp_alerts:
          - exp_labels: { severity: critical, problem: SequencerHasNoLeader, check: failover, chain: "56" }
            exp_annotations:
              summary: No sequencer process is serving players
              runbook: docs/guides/operate/runbook.md#sequencerhasnoleader
  - name: SequencerHasNoStandby fires, and not for a restart
    interval: 1m
    input_series:
      - series: relayer_problem{problem="SequencerHasNoStandby",check="failover",chain="56"}
        values: 1x4 stale _x6 1x25
    alert_rule_test:
      - eval_time: 4m
        alertname: SequencerHasNoStandby
        exp_alerts: []
      - eval_time: 30m
        alertname: SequencerHasNoStandby
        exp_alerts:
          - exp_labels: { severity: warning, problem: SequencerHasNoStandby, check: failover, chain: "56" }
            exp_annotations:
              summary: No standby is ready to take over from the sequencer
              runbook: docs/guides/operate/runbook.md#sequencerhasnostandby
  - name: SequencerStandbyLags fires, and not while a standby starts
    interval: 1m
    input_series:
      - series: relayer_l2_standby_lag_seconds{instance="b"}
        values: 0+60x4 0x10 0+20x20
    alert_rule_test:
      - eval_time: 4m
        alertname: SequencerStandbyLags
        exp_alerts: []
      - eval_time: 30m
        alertname: SequencerStandbyLags
        exp_alerts:
          - exp_labels: { severity: warning, instance: b }
            exp_annotations:
              summary: A standby is not keeping up with the sequencer's log
              runbook: docs/guides/operate/runbook.md#sequencerstandbylags
  - name: SequencerLostFrames fires at once, and until the process restarts
    interval: 1m
    input_series:
      - series: relayer_l2_log_frames_lost_total{instance="a"}
        values: 0x9 1x120 0x10
    alert_rule_test:
      - eval_time: 9m
        alertname: SequencerLostFrames
        exp_alerts: []
      - eval_time: 10m
        alertname: SequencerLostFrames
        exp_alerts:
          - exp_labels: { severity: critical, instance: a }
            exp_annotations:
              summary: The database has lost transactions that the sequencer acknowledged
              runbook: docs/guides/operate/runbook.md#sequencerlostframes
      - eval_time: 2h
        alertname: SequencerLostFrames
        exp_alerts:
          - exp_labels: { severity: critical, instance: a }
            exp_annotations:
              summary: The database has lost transactions that the sequencer acknowledged
              runbook: docs/guides/operate/runbook.md#sequencerlostframes
      - eval_time: 135m
        alertname: SequencerLostFrames
        exp_alerts: []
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
    alert_rule_test:
      - eval_time: 31m
        alertname: SequencerFails
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              part: sequencer
              code: LOG_FAILED
            exp_annotations:
              summary: The sequencer is repeatedly failing with LOG_FAILED
              runbook: docs/guides/operate/runbook.md#sequencerfails
  - name: ChallengeMissed fires
    interval: 1m
    input_series:
      - series: relayer_challenges_missed_total{job="relayer",instance="relayer:7400",chain="56"}
        values: _x10 1x90
    alert_rule_test:
      - eval_time: 12m
        alertname: ChallengeMissed
        exp_alerts:
          - exp_labels:
              severity: critical
              job: relayer
              instance: relayer:7400
              chain: "56"
            exp_annotations:
              summary: The watchtower did not respond in time to a dispute with an outdated channel state
              runbook: docs/guides/operate/runbook.md#challengemissed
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
    alert_rule_test:
      - eval_time: 20m
        alertname: ServiceNotReady
        exp_alerts:
          - exp_labels: { severity: critical, job: relayer, instance: site, service: indexer }
            exp_annotations:
              summary: The site's indexer service is not ready
              runbook: docs/guides/operate/runbook.md#servicenotready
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
    alert_rule_test:
      - eval_time: 20m
        alertname: ProxyDown
        exp_alerts:
          - exp_labels: { severity: critical, job: proxy, instance: site }
            exp_annotations:
              summary: Prometheus cannot reach the site's reverse proxy
              runbook: docs/guides/operate/runbook.md#proxydown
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
    alert_rule_test:
      - eval_time: 20m
        alertname: MachineDown
        exp_alerts:
          - exp_labels:
              { severity: critical, job: proxy, instance: site, proxy: first_web_sockets, server: web2, state: DOWN }
            exp_annotations:
              summary: The web server of one of the site's machines (web2) is down
              runbook: docs/guides/operate/runbook.md#machinedown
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
    alert_rule_test:
      - eval_time: 20m
        alertname: CertificateExpiring
        exp_alerts:
          - exp_labels: { severity: critical, job: proxy, instance: site, domain: files.example }
            exp_annotations:
              summary: The TLS certificate of files.example is missing or expires within ten days
              runbook: docs/guides/operate/runbook.md#certificateexpiring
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
    alert_rule_test:
      - eval_time: 20m
        alertname: ServiceRestarts
        exp_alerts:
          - exp_labels: { severity: warning, job: relayer, instance: site, service: indexer }
            exp_annotations:
              summary: The site's indexer service keeps restarting
              runbook: docs/guides/operate/runbook.md#servicerestarts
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
    alert_rule_test:
      - eval_time: 20m
        alertname: SponsorBudgetLow
        exp_alerts:
          - exp_labels: { severity: warning, job: relayer, instance: site, purpose: gifts }
            exp_annotations:
              summary: The sponsor has spent more than 90% of today's budget for gifts
              runbook: docs/guides/operate/runbook.md#sponsorbudgetlow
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
    alert_rule_test:
      - eval_time: 20m
        alertname: ExitsNotFilled
        exp_alerts:
          - exp_labels: { severity: warning, job: relayer, instance: site, state: offered }
            exp_annotations:
              summary: Fast withdrawals have been waiting for the sponsor for 15 minutes
              runbook: docs/guides/operate/runbook.md#exitsnotfilled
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
    alert_rule_test:
      - eval_time: 10m
        alertname: FinalityStalled
        exp_alerts:
          - exp_labels: { severity: critical, instance: site, chain: "56", service: sponsor }
            exp_annotations:
              summary: No recent finalized block was seen on chain 56
              runbook: docs/guides/operate/runbook.md#finalitystalled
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
      - eval_time: 30m
        alertname: PushFails
        exp_alerts:
          - exp_labels: { severity: warning, instance: site, host: "*.push.apple.com" }
            exp_annotations:
              summary: Most push notifications to *.push.apple.com fail
              runbook: docs/guides/operate/runbook.md#pushfails
  - name: BatchesNotCertified fires if a certifier has seen no certificate since its start
    interval: 1m
    input_series:
      - series: relayer_rollup_batch{instance="relayer",chain="56",state="applied"}
        values: 101x60
      - series: relayer_role{instance="relayer",role="certifier"}
        values: 1x60
    alert_rule_test:
      - eval_time: 40m
        alertname: BatchesNotCertified
        exp_alerts:
          - exp_labels: { severity: warning, instance: relayer, chain: "56", state: applied }
            exp_annotations:
              summary: More than 100 re-executed batches have not been certified
              runbook: docs/guides/operate/runbook.md#batchesnotcertified
