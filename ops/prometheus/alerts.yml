# Each alert has a section of its name in docs/OPERATING.md; alerts.test.yml shows when each fires (promtool test rules).
# Rules on single events also match new series: a counter with labels begins with its first event.
groups:
  - name: process
    rules:
      - alert: RelayerDown
        expr: >-
          up{job=~"relayer.*"} == 0 or absent(up{job="relayer"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "A relayer does not answer"
          runbook: docs/OPERATING.md#relayerdown
      - alert: RelayerNotReady
        expr: >-
          relayer_ready == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A relayer is not ready: /ready has the reasons"
          runbook: docs/OPERATING.md#relayernotready
      - alert: RelayerRestarts
        expr: >-
          changes(process_start_time_seconds{job=~"relayer.*"}[30m]) > 2
        labels:
          severity: warning
        annotations:
          summary: "A relayer was started three times in half an hour"
          runbook: docs/OPERATING.md#relayerrestarts
      - alert: StoreDown
        expr: >-
          relayer_store_up == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The database cannot be written: nothing is signed"
          runbook: docs/OPERATING.md#storedown
      - alert: StoreSlow
        expr: >-
          relayer_store_check_seconds > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The database takes more than a second for a small write"
          runbook: docs/OPERATING.md#storeslow
      - alert: LogDropped
        expr: >-
          increase(relayer_log_lines_dropped_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "A relayer dropped log lines because their reader is too slow"
          runbook: docs/OPERATING.md#logdropped
      - alert: EventLoopBlocked
        expr: >-
          nodejs_eventloop_lag_p99_seconds{job=~"relayer.*"} > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A process is overloaded"
          runbook: docs/OPERATING.md#eventloopblocked
      - alert: MemoryHigh
        expr: >-
          process_resident_memory_bytes{job=~"relayer.*"} > 4e9
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "A process uses more than 4 GB"
          runbook: docs/OPERATING.md#memoryhigh
  - name: chains
    rules:
      - alert: FinalityStalled
        expr: >-
          time() - relayer_finalized_timestamp_seconds > on (instance, service, chain) relayer_finalized_age_limit_seconds
          or (relayer_finalized_age_limit_seconds unless relayer_finalized_timestamp_seconds)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Chain {{ $labels.chain }} does not finalize"
          runbook: docs/OPERATING.md#finalitystalled
      - alert: EndpointFails
        expr: >-
          increase(relayer_endpoint_errors_total{code!="endpoint_disagreed"}[15m]) > 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Endpoints of chain {{ $labels.chain }} fail"
          runbook: docs/OPERATING.md#endpointfails
      - alert: EndpointDisagrees
        expr: >-
          increase(relayer_endpoint_errors_total{code="endpoint_disagreed"}[15m]) > 0
          or (relayer_endpoint_errors_total{code="endpoint_disagreed"} > 0 unless relayer_endpoint_errors_total{code="endpoint_disagreed"} offset 15m)
        labels:
          severity: critical
        annotations:
          summary: "An endpoint of chain {{ $labels.chain }} returns another block hash than the others"
          runbook: docs/OPERATING.md#endpointdisagrees
      - alert: SenderBalanceLow
        expr: >-
          min by (instance, service, chain) (relayer_sender_balance_wei) < on (instance, service, chain) relayer_sender_balance_min_wei
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The sender's balance on chain {{ $labels.chain }} is low"
          runbook: docs/OPERATING.md#senderbalancelow
      - alert: NoActiveSender
        expr: >-
          sum by (chain, account) (relayer_sending) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "No process of this operator sends on chain {{ $labels.chain }}"
          runbook: docs/OPERATING.md#noactivesender
      - alert: TransactionStuck
        expr: >-
          relayer_oldest_open_transaction_timestamp_seconds > 0 and time() - relayer_oldest_open_transaction_timestamp_seconds > 900
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "A transaction on chain {{ $labels.chain }} has been open for 15 minutes"
          runbook: docs/OPERATING.md#transactionstuck
      - alert: FeesRise
        expr: >-
          increase(relayer_fee_bumps_total[15m]) > 20
        labels:
          severity: warning
        annotations:
          summary: "Transactions on chain {{ $labels.chain }} are replaced repeatedly"
          runbook: docs/OPERATING.md#feesrise
  - name: lanes
    rules:
      - alert: LaneStalled
        expr: >-
          min_over_time(relayer_lane_backlog[15m]) > 0
          and on (instance, lane) changes(relayer_lane_sequence{state="executed"}[15m]) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Messages of lane {{ $labels.lane }} wait, and none is executed"
          runbook: docs/OPERATING.md#lanestalled
      - alert: LaneSlow
        expr: >-
          histogram_quantile(0.95, sum by (instance, lane, le) (rate(relayer_lane_latency_seconds_bucket[15m]))) > 120
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Messages of lane {{ $labels.lane }} take more than two minutes"
          runbook: docs/OPERATING.md#laneslow
      - alert: AttestorNotSigning
        expr: >-
          increase(relayer_lane_sequence{state="sent"}[30m]) > 0
          and on (instance) relayer_role{role="attestor"} == 1
          unless on (instance, lane) (increase(relayer_headers_signed_total[30m]) > 0
          or (relayer_headers_signed_total > 0 unless relayer_headers_signed_total offset 30m))
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "Lane {{ $labels.lane }} has new messages and this operator signs nothing"
          runbook: docs/OPERATING.md#attestornotsigning
      - alert: PeerUnavailable
        expr: >-
          sum by (instance, peer) (increase(relayer_attestations_collected_total[1h])) == 0
          and on (instance) (sum by (instance) (increase(relayer_headers_signed_total[1h])) > 5)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.peer }} has given no signature for an hour"
          runbook: docs/OPERATING.md#peerunavailable
      - alert: DeliveriesFail
        expr: >-
          sum by (instance, lane) (increase(relayer_deliveries_total{outcome="failed"}[30m])) > 5
          unless on (instance, lane) sum by (instance, lane) (increase(relayer_deliveries_total{outcome="delivered"}[30m])) > on (instance, lane) sum by (instance, lane) (increase(relayer_deliveries_total{outcome="failed"}[30m]))
        labels:
          severity: warning
        annotations:
          summary: "More deliveries of lane {{ $labels.lane }} fail than succeed"
          runbook: docs/OPERATING.md#deliveriesfail
      - alert: LogsIncomplete
        expr: >-
          increase(relayer_rejections_total{part="watcher",code="LOGS_INCOMPLETE"}[30m]) > 10
        labels:
          severity: warning
        annotations:
          summary: "Endpoints omit logs"
          runbook: docs/OPERATING.md#logsincomplete
  - name: signing
    rules:
      - alert: SigningConflict
        expr: >-
          increase(relayer_rejections_total{code="SIGNING_CONFLICT"}[1h]) > 0
          or (relayer_rejections_total{code="SIGNING_CONFLICT"} > 0 unless relayer_rejections_total{code="SIGNING_CONFLICT"} offset 1h)
        labels:
          severity: critical
        annotations:
          summary: "This operator's key was asked to sign a second content, and refused"
          runbook: docs/OPERATING.md#signingconflict
      - alert: EquivocationSeen
        expr: >-
          increase(relayer_equivocations_total[1h]) > 0
          or (relayer_equivocations_total > 0 unless relayer_equivocations_total offset 1h)
        labels:
          severity: critical
        annotations:
          summary: "A signer of lane {{ $labels.lane }} equivocated"
          runbook: docs/OPERATING.md#equivocationseen
      - alert: EpochEndsSoon
        expr: >-
          relayer_epoch_valid_until_timestamp_seconds - time() < 86400
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "The signer set of chain {{ $labels.chain }} ends within a day"
          runbook: docs/OPERATING.md#epochendssoon
      - alert: EpochStuck
        expr: >-
          increase(relayer_rejections_total{part=~"epoch publisher|rotation deliverer",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}[30m]) > 0
          or (relayer_rejections_total{part=~"epoch publisher|rotation deliverer",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} > 0 unless relayer_rejections_total{part=~"epoch publisher|rotation deliverer",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} offset 30m)
        labels:
          severity: critical
        annotations:
          summary: "An epoch cannot be published, or not be relayed to a gateway"
          runbook: docs/OPERATING.md#epochstuck
      - alert: LivenessCallsRejected
        expr: >-
          increase(relayer_rejections_total{part="liveness",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}[1h]) > 3
        labels:
          severity: warning
        annotations:
          summary: "Attendance cannot be recorded"
          runbook: docs/OPERATING.md#livenesscallsrejected
  - name: layer2
    rules:
      - alert: InvalidBatch
        expr: >-
          increase(relayer_rollup_invalid_batches_total[1h]) > 0
          or (relayer_rollup_invalid_batches_total > 0 unless relayer_rollup_invalid_batches_total offset 1h)
        labels:
          severity: critical
        annotations:
          summary: "A batch of layer 2 is false"
          runbook: docs/OPERATING.md#invalidbatch
      - alert: InvalidBatchFinal
        expr: >-
          relayer_rollup_invalid_final_total > 0
        labels:
          severity: critical
        annotations:
          summary: "A false batch of layer 2 is final"
          runbook: docs/OPERATING.md#invalidbatchfinal
      - alert: ProofRejected
        expr: >-
          increase(relayer_rejections_total{part="challenger",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}[30m]) > 0
          or (relayer_rejections_total{part="challenger",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} > 0 unless relayer_rejections_total{part="challenger",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} offset 30m)
        labels:
          severity: critical
        annotations:
          summary: "The contract rejects a fraud proof"
          runbook: docs/OPERATING.md#proofrejected
      - alert: RollupFrozen
        expr: >-
          relayer_rollup_frozen > 0
        labels:
          severity: critical
        annotations:
          summary: "Layer 2 has ended"
          runbook: docs/OPERATING.md#rollupfrozen
      - alert: RollupNotFollowed
        expr: >-
          time() - relayer_last_progress_timestamp_seconds{part="rollup"} > 600
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "Layer 2 is no longer re-executed"
          runbook: docs/OPERATING.md#rollupnotfollowed
      - alert: Layer2ThreadEnded
        expr: >-
          increase(relayer_rejections_total{part="layer 2 thread"}[30m]) > 0
          or (relayer_rejections_total{part="layer 2 thread"} > 0 unless relayer_rejections_total{part="layer 2 thread"} offset 30m)
        labels:
          severity: warning
        annotations:
          summary: "The thread that executes layer 2 ended, and was replaced"
          runbook: docs/OPERATING.md#layer2threadended
      - alert: QueueWaits
        expr: >-
          min_over_time(relayer_rollup_queue_waiting[30m]) > 0
          and on (instance, chain) changes(relayer_rollup_batch{state="latest"}[30m]) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Entries wait in the queue of layer 2, and no batch comes"
          runbook: docs/OPERATING.md#queuewaits
      - alert: BatchesNotCertified
        expr: >-
          (relayer_rollup_batch{state="applied"} - on (instance, service, chain) relayer_rollup_batch{state="certified"}) > 100
          or (relayer_rollup_batch{state="applied"} > 100 and on (instance) relayer_role{role="certifier"} == 1
          unless on (instance, chain) relayer_rollup_batch{state="certified"})
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "Batches are re-executed but not certified"
          runbook: docs/OPERATING.md#batchesnotcertified
      - alert: BatchesNotPosted
        expr: >-
          (relayer_l2_batch{stage="sealed"} - on (instance) relayer_l2_batch{stage="posted"}) > 0
          and on (instance) changes(relayer_l2_batch{stage="posted"}[15m]) == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The sequencer's batches do not reach layer 1"
          runbook: docs/OPERATING.md#batchesnotposted
      - alert: SequencerBusy
        expr: >-
          sum by (instance) (increase(relayer_l2_rejections_total{code="BUSY"}[10m])) > 100
        labels:
          severity: warning
        annotations:
          summary: "The sequencer rejects transactions as busy"
          runbook: docs/OPERATING.md#sequencerbusy
      - alert: SequencerFails
        expr: >-
          increase(relayer_rejections_total{part="sequencer",code!~"ENDPOINT_.*|PROOF_.*|DATA_UNAVAILABLE"}[30m]) > 5
        labels:
          severity: critical
        annotations:
          summary: "The sequencer fails: {{ $labels.code }}"
          runbook: docs/OPERATING.md#sequencerfails
      - alert: ChallengeMissed
        expr: >-
          increase(relayer_challenges_missed_total[1h]) > 0
          or (relayer_challenges_missed_total > 0 unless relayer_challenges_missed_total offset 1h)
        labels:
          severity: critical
        annotations:
          summary: "A challenge with an old state was not answered in time"
          runbook: docs/OPERATING.md#challengemissed
  - name: site
    rules:
      - alert: ServiceNotReady
        expr: >-
          site_service_ready == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "A service of the site does not work: {{ $labels.service }}"
          runbook: docs/OPERATING.md#servicenotready
      - alert: ServiceRestarts
        expr: >-
          increase(site_service_restarts_total[30m]) > 2
        labels:
          severity: warning
        annotations:
          summary: "A service of the site ends again and again: {{ $labels.service }}"
          runbook: docs/OPERATING.md#servicerestarts
      - alert: SponsorBudgetLow
        expr: >-
          relayer_sponsor_budget_left_ratio < 0.1
        labels:
          severity: warning
        annotations:
          summary: "The sponsor has spent nine tenths of today's budget for {{ $labels.purpose }}"
          runbook: docs/OPERATING.md#sponsorbudgetlow
      - alert: ExitsNotFilled
        expr: >-
          relayer_sponsor_exits{state="offered"} > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Withdrawals wait that the sponsor cannot advance"
          runbook: docs/OPERATING.md#exitsnotfilled
