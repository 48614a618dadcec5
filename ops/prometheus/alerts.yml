# Each alert has a section in docs/guides/operate/runbook.md, and a test in alerts.test.yml that shows when it fires.
# A counter with labels does not exist until its first event, which increase() therefore misses. Rules that must fire on
# a single event also match series that have just appeared.
# Rules that select relayer_problem have their thresholds in relayer/app/checks, which the status commands also use.
groups:
  - name: process
    rules:
      - alert: Watchdog
        expr: >-
          vector(1)
        labels:
          severity: none
        annotations:
          summary: "This alert always fires, to show that alerts are being delivered"
          runbook: docs/guides/operate/runbook.md#watchdog
      - alert: RelayerDown
        expr: >-
          up{job=~"relayer.*"} == 0 or absent(up{job="relayer"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Prometheus cannot reach a relayer or site"
          runbook: docs/guides/operate/runbook.md#relayerdown
      - alert: RelayerNotReady
        expr: >-
          relayer_ready == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A relayer is not ready. See /ready for the reasons"
          runbook: docs/guides/operate/runbook.md#relayernotready
      - alert: RelayerRestarts
        expr: >-
          changes(process_start_time_seconds{job=~"relayer.*"}[30m]) > 2
        labels:
          severity: warning
        annotations:
          summary: "A relayer restarted at least three times in 30 minutes"
          runbook: docs/guides/operate/runbook.md#relayerrestarts
      - alert: StateUnknown
        expr: >-
          relayer_problem{problem="StateUnknown"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The state of the {{ $labels.check }} cannot be read, so its alerts cannot fire"
          runbook: docs/guides/operate/runbook.md#stateunknown
      - alert: DiskSpaceLow
        expr: >-
          relayer_problem{problem="DiskSpaceLow"} == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The disk that holds {{ $labels.directory }} is almost full"
          runbook: docs/guides/operate/runbook.md#diskspacelow
      - alert: DiskFillingUp
        expr: >-
          predict_linear(relayer_disk_free_bytes[6h], 3 * 86400) < 0
          and relayer_disk_free_bytes < 0.4 * relayer_disk_size_bytes
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The disk that holds {{ $labels.directory }} will be full within three days"
          runbook: docs/guides/operate/runbook.md#diskfillingup
      - alert: StoreDown
        expr: >-
          relayer_store_up == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "A relayer cannot write to its database, so it cannot sign"
          runbook: docs/guides/operate/runbook.md#storedown
      - alert: StoreSlow
        expr: >-
          relayer_store_check_seconds > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A small database write takes more than one second"
          runbook: docs/guides/operate/runbook.md#storeslow
      - alert: RemoteSignerDown
        expr: >-
          relayer_remote_signer_up == 0
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: "The remote signer of the key {{ $labels.key }} is unreachable or does not sign"
          runbook: docs/guides/operate/runbook.md#remotesignerdown
      - alert: RemoteSignerSlow
        expr: >-
          rate(relayer_remote_signer_seconds_sum[10m]) / rate(relayer_remote_signer_seconds_count[10m]) > 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The remote signer of the key {{ $labels.key }} takes more than one second per signature"
          runbook: docs/guides/operate/runbook.md#remotesignerslow
      - alert: LogDropped
        expr: >-
          increase(relayer_log_lines_dropped_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "A relayer dropped log lines because its output is read too slowly"
          runbook: docs/guides/operate/runbook.md#logdropped
      - alert: EventLoopBlocked
        expr: >-
          nodejs_eventloop_lag_p99_seconds{job=~"relayer.*"} > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The event loop of a process is delayed by more than one second"
          runbook: docs/guides/operate/runbook.md#eventloopblocked
      - alert: MemoryHigh
        expr: >-
          process_resident_memory_bytes{job=~"relayer.*"} > 4e9
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "A process uses more than 4 GB of memory"
          runbook: docs/guides/operate/runbook.md#memoryhigh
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
          summary: "No recent finalized block was seen on chain {{ $labels.chain }}"
          runbook: docs/guides/operate/runbook.md#finalitystalled
      - alert: LightClientStopped
        expr: >-
          sum by (instance, service) (increase(relayer_rejections_total{code="TRUST_EXPIRED"}[2m])) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The light client has no BSC validator set that it can trust"
          runbook: docs/guides/operate/runbook.md#lightclientstopped
      - alert: UnknownForkAhead
        expr: >-
          relayer_unknown_fork_timestamp_seconds > 0
        labels:
          severity: warning
        annotations:
          summary: "Chain {{ $labels.chain }} has a hard fork that this version does not know"
          runbook: docs/guides/operate/runbook.md#unknownforkahead
      - alert: QuorumFallbackActive
        expr: >-
          relayer_quorum_fallback > 0
        labels:
          severity: warning
        annotations:
          summary: "RPC providers are trusted instead of validator votes on chain {{ $labels.chain }}"
          runbook: docs/guides/operate/runbook.md#quorumfallbackactive
      - alert: EndpointFails
        expr: >-
          increase(relayer_endpoint_errors_total{code!="endpoint_disagreed"}[15m]) > 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "RPC requests to chain {{ $labels.chain }} are failing"
          runbook: docs/guides/operate/runbook.md#endpointfails
      - alert: EndpointDisagrees
        expr: >-
          increase(relayer_endpoint_errors_total{code="endpoint_disagreed"}[15m]) > 0
          or (relayer_endpoint_errors_total{code="endpoint_disagreed"} > 0 unless relayer_endpoint_errors_total{code="endpoint_disagreed"} offset 15m)
        labels:
          severity: critical
        annotations:
          summary: "RPC endpoints of chain {{ $labels.chain }} returned different hashes for the same block"
          runbook: docs/guides/operate/runbook.md#endpointdisagrees
      - alert: SenderBalanceLow
        expr: >-
          relayer_problem{problem="SenderBalanceLow"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The sender account's balance on chain {{ $labels.chain }} is low"
          runbook: docs/guides/operate/runbook.md#senderbalancelow
      - alert: SenderBalanceRunningOut
        expr: >-
          relayer_sender_balance_left_seconds
          and on (instance, service, chain) relayer_problem{problem="SenderBalanceRunningOut"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The sender account's balance on chain {{ $labels.chain }} runs out in {{ $value | humanizeDuration }}"
          runbook: docs/guides/operate/runbook.md#senderbalancerunningout
      - alert: NoActiveSender
        expr: >-
          sum by (chain, account) (relayer_sending) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "No relayer process is active as the sender on chain {{ $labels.chain }}"
          runbook: docs/guides/operate/runbook.md#noactivesender
      - alert: SenderDutyFailing
        expr: >-
          rate(relayer_sender_duty_failing_seconds_total[5m]) > 1 / 3
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A sender on chain {{ $labels.chain }} keeps failing at the duty {{ $labels.duty }}"
          runbook: docs/guides/operate/runbook.md#senderdutyfailing
      - alert: SenderHandedOver
        expr: >-
          increase(relayer_sender_handovers_total[30m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "A sender on chain {{ $labels.chain }} failed at a duty and handed over to a standby"
          runbook: docs/guides/operate/runbook.md#senderhandedover
      - alert: TransactionStuck
        expr: >-
          relayer_oldest_open_transaction_timestamp_seconds > 0 and time() - relayer_oldest_open_transaction_timestamp_seconds > 900
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "A transaction on chain {{ $labels.chain }} has been pending for more than 15 minutes"
          runbook: docs/guides/operate/runbook.md#transactionstuck
      - alert: FeesRise
        expr: >-
          increase(relayer_fee_bumps_total[15m]) > 20
        labels:
          severity: warning
        annotations:
          summary: "Transactions on chain {{ $labels.chain }} are repeatedly replaced with higher fees"
          runbook: docs/guides/operate/runbook.md#feesrise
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
          summary: "Lane {{ $labels.lane }} has pending messages, but none was executed in 15 minutes"
          runbook: docs/guides/operate/runbook.md#lanestalled
      - alert: LaneSlow
        expr: >-
          histogram_quantile(0.95, sum by (instance, lane, le) (rate(relayer_lane_latency_seconds_bucket[15m]))) > 120
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Messages on lane {{ $labels.lane }} take more than two minutes to arrive"
          runbook: docs/guides/operate/runbook.md#laneslow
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
          summary: "Lane {{ $labels.lane }} has new messages, but this relayer is not signing them"
          runbook: docs/guides/operate/runbook.md#attestornotsigning
      - alert: PeerUnavailable
        expr: >-
          sum by (instance, peer) (increase(relayer_attestations_collected_total[1h])) == 0
          and on (instance) (sum by (instance) (increase(relayer_headers_signed_total[1h])) > 5)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Peer {{ $labels.peer }} has provided no signatures for an hour"
          runbook: docs/guides/operate/runbook.md#peerunavailable
      - alert: DeliveriesFail
        expr: >-
          sum by (instance, lane) (increase(relayer_deliveries_total{outcome="failed"}[30m])) > 5
          unless on (instance, lane) sum by (instance, lane) (increase(relayer_deliveries_total{outcome="delivered"}[30m])) > on (instance, lane) sum by (instance, lane) (increase(relayer_deliveries_total{outcome="failed"}[30m]))
        labels:
          severity: warning
        annotations:
          summary: "At least half of the deliveries on lane {{ $labels.lane }} are failing"
          runbook: docs/guides/operate/runbook.md#deliveriesfail
      - alert: LogsIncomplete
        expr: >-
          increase(relayer_rejections_total{part="watcher",code="LOGS_INCOMPLETE"}[30m]) > 10
        labels:
          severity: warning
        annotations:
          summary: "RPC endpoints are returning incomplete event logs"
          runbook: docs/guides/operate/runbook.md#logsincomplete
  - name: signing
    rules:
      - alert: SigningConflict
        expr: >-
          increase(relayer_rejections_total{code="SIGNING_CONFLICT"}[1h]) > 0
          or (relayer_rejections_total{code="SIGNING_CONFLICT"} > 0 unless relayer_rejections_total{code="SIGNING_CONFLICT"} offset 1h)
        labels:
          severity: critical
        annotations:
          summary: "A relayer refused to sign a statement that conflicts with one it signed earlier"
          runbook: docs/guides/operate/runbook.md#signingconflict
      - alert: ValidatorMisbehaved
        expr: >-
          relayer_evidence_open{own="false"} == 1
          or time() - relayer_evidence_found_timestamp_seconds{own="false"} < 3600
        labels:
          severity: critical
        annotations:
          summary: "Validator {{ $labels.validator }} committed a slashable offense: {{ $labels.offense }}"
          runbook: docs/guides/operate/runbook.md#validatormisbehaved
      - alert: OwnKeyCompromised
        expr: >-
          relayer_evidence_open{own="true"} == 1
          or time() - relayer_evidence_found_timestamp_seconds{own="true"} < 3600
        labels:
          severity: critical
        annotations:
          summary: "This validator's own signing key committed a slashable offense: {{ $labels.offense }}"
          runbook: docs/guides/operate/runbook.md#ownkeycompromised
      - alert: ValidatorRemoved
        expr: >-
          relayer_validator_return_deadline_timestamp_seconds
          and on (instance, service, chain) relayer_problem{problem="ValidatorRemoved"} == 1
        labels:
          severity: critical
        annotations:
          summary: "This validator was jailed or has left. Run validator:unjail before {{ $value | humanizeTimestamp }}"
          runbook: docs/guides/operate/runbook.md#validatorremoved
      - alert: ValidatorClosed
        expr: >-
          relayer_problem{problem="ValidatorClosed"} == 1
        labels:
          severity: critical
        annotations:
          summary: "This validator was slashed or closed"
          runbook: docs/guides/operate/runbook.md#validatorclosed
      - alert: ValidatorNotActive
        expr: >-
          relayer_problem{problem="ValidatorNotActive"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "This validator is not in the active set, so it earns no validator rewards"
          runbook: docs/guides/operate/runbook.md#validatornotactive
      - alert: SignerReplaced
        expr: >-
          relayer_problem{problem="SignerReplaced"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "This relayer does not hold its validator's registered signing key"
          runbook: docs/guides/operate/runbook.md#signerreplaced
      - alert: SignerNotInSet
        expr: >-
          relayer_problem{problem="SignerNotInSet"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "This relayer's key is not in the signer set on chain {{ $labels.chain }}"
          runbook: docs/guides/operate/runbook.md#signernotinset
      - alert: LivenessChecksMissed
        expr: >-
          relayer_problem{problem="LivenessChecksMissed"} == 1
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "This validator is missing liveness checks, and may be jailed"
          runbook: docs/guides/operate/runbook.md#livenesschecksmissed
      - alert: QuorumWithoutReserve
        expr: >-
          relayer_problem{problem="QuorumWithoutReserve"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The quorum is lost, or cannot tolerate another signer going offline"
          runbook: docs/guides/operate/runbook.md#quorumwithoutreserve
      - alert: EpochEndsSoon
        expr: >-
          relayer_problem{problem="EpochEndsSoon"} == 1
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "The signer set on chain {{ $labels.chain }} expires in less than a day"
          runbook: docs/guides/operate/runbook.md#epochendssoon
      - alert: EpochStuck
        expr: >-
          increase(relayer_rejections_total{part=~"epoch publisher|rotation deliverer",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}[30m]) > 0
          or (relayer_rejections_total{part=~"epoch publisher|rotation deliverer",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} > 0 unless relayer_rejections_total{part=~"epoch publisher|rotation deliverer",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} offset 30m)
        labels:
          severity: critical
        annotations:
          summary: "A new signer set cannot be published or relayed to a gateway"
          runbook: docs/guides/operate/runbook.md#epochstuck
      - alert: CallScheduled
        expr: >-
          relayer_scheduled_call{problem="CallScheduled"} == 1
        labels:
          severity: warning
        annotations:
          summary: "An administrative call is scheduled on chain {{ $labels.chain }}"
          runbook: docs/guides/operate/runbook.md#callscheduled
      - alert: RecoveryAdmissionScheduled
        expr: >-
          relayer_scheduled_call{problem="RecoveryAdmissionScheduled"} == 1
        labels:
          severity: critical
        annotations:
          summary: "A scheduled call lets ADMIN admit a validator without the normal vote"
          runbook: docs/guides/operate/runbook.md#recoveryadmissionscheduled
      - alert: UnpublishedSetScheduled
        expr: >-
          relayer_scheduled_call{problem="UnpublishedSetScheduled"} == 1
        labels:
          severity: critical
        annotations:
          summary: "Chain {{ $labels.chain }} is about to restore an unpublished signer set. Cancel it with: {{ $labels.cancel }}"
          runbook: docs/guides/operate/runbook.md#unpublishedsetscheduled
      - alert: LivenessCallsRejected
        expr: >-
          increase(relayer_rejections_total{part="liveness",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}[1h]) > 3
        labels:
          severity: warning
        annotations:
          summary: "The Liveness contract is rejecting this relayer's transactions"
          runbook: docs/guides/operate/runbook.md#livenesscallsrejected
  - name: layer2
    rules:
      - alert: InvalidBatch
        expr: >-
          increase(relayer_rollup_invalid_batches_total[1h]) > 0
          or (relayer_rollup_invalid_batches_total > 0 unless relayer_rollup_invalid_batches_total offset 1h)
        labels:
          severity: critical
        annotations:
          summary: "An invalid rollup batch was posted"
          runbook: docs/guides/operate/runbook.md#invalidbatch
      - alert: InvalidBatchFinal
        expr: >-
          relayer_rollup_invalid_final_total > 0
        labels:
          severity: critical
        annotations:
          summary: "An invalid rollup batch has become final"
          runbook: docs/guides/operate/runbook.md#invalidbatchfinal
      - alert: ProofRejected
        expr: >-
          increase(relayer_rejections_total{part="challenger",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}[30m]) > 0
          or (relayer_rejections_total{part="challenger",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} > 0 unless relayer_rejections_total{part="challenger",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} offset 30m)
        labels:
          severity: critical
        annotations:
          summary: "The rollup contract rejected a fraud proof"
          runbook: docs/guides/operate/runbook.md#proofrejected
      - alert: RollupFrozen
        expr: >-
          relayer_problem{problem="RollupFrozen"} == 1
        labels:
          severity: critical
        annotations:
          summary: "The rollup is permanently frozen"
          runbook: docs/guides/operate/runbook.md#rollupfrozen
      - alert: RollupOverdue
        expr: >-
          relayer_problem{problem="RollupOverdue"} == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The rollup is overdue, and can be frozen unless a batch is posted"
          runbook: docs/guides/operate/runbook.md#rollupoverdue
      - alert: RollupNotFollowed
        expr: >-
          time() - relayer_last_progress_timestamp_seconds{part="rollup"} > 600
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "A relayer has stopped re-executing rollup batches"
          runbook: docs/guides/operate/runbook.md#rollupnotfollowed
      - alert: Layer2ThreadEnded
        expr: >-
          increase(relayer_rejections_total{part="layer 2 thread"}[30m]) > 0
          or (relayer_rejections_total{part="layer 2 thread"} > 0 unless relayer_rejections_total{part="layer 2 thread"} offset 30m)
        labels:
          severity: warning
        annotations:
          summary: "The layer 2 worker thread exited and was restarted"
          runbook: docs/guides/operate/runbook.md#layer2threadended
      - alert: QueueWaits
        expr: >-
          min_over_time(relayer_rollup_queue_waiting[30m]) > 0
          and on (instance, chain) changes(relayer_rollup_batch{state="latest"}[30m]) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The L1 queue has pending entries, but no batch was posted in 30 minutes"
          runbook: docs/guides/operate/runbook.md#queuewaits
      - alert: BatchesNotCertified
        expr: >-
          (relayer_rollup_batch{state="applied"} - on (instance, service, chain) relayer_rollup_batch{state="certified"}) > 100
          or (relayer_rollup_batch{state="applied"} > 100 and on (instance) relayer_role{role="certifier"} == 1
          unless on (instance, chain) relayer_rollup_batch{state="certified"})
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "More than 100 re-executed batches have not been certified"
          runbook: docs/guides/operate/runbook.md#batchesnotcertified
      - alert: SequencerCannotPost
        expr: >-
          relayer_problem{problem="SequencerCannotPost"} == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The sequencer has lost its bond or its admission, or is leaving"
          runbook: docs/guides/operate/runbook.md#sequencercannotpost
      - alert: BatchesNotPosted
        expr: >-
          ((relayer_l2_batch{stage="sealed"} unless on (instance, service) relayer_l2_leader == 0)
          - on (instance) relayer_l2_batch{stage="posted"}) > 0
          and on (instance) changes(relayer_l2_batch{stage="posted"}[15m]) == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The sequencer's batches are not being posted to layer 1"
          runbook: docs/guides/operate/runbook.md#batchesnotposted
      - alert: TimeoutsSuspended
        expr: >-
          sum by (instance) (increase(relayer_l2_timeouts_suspended_seconds_total[1m])) > 20
        labels:
          severity: critical
        annotations:
          summary: "The sequencer has suspended timeouts because moves may not reach it"
          runbook: docs/guides/operate/runbook.md#timeoutssuspended
      - alert: SequencerOnReserve
        expr: >-
          max_over_time(relayer_l2_on_reserve[5m]) == 1
        labels:
          severity: critical
        annotations:
          summary: "The sequencer is low on gas, and accepts only withdrawals and games in progress"
          runbook: docs/guides/operate/runbook.md#sequenceronreserve
      - alert: SequencerBusy
        expr: >-
          sum by (instance) (increase(relayer_l2_rejections_total{code="BUSY"}[10m])) > 100
        labels:
          severity: warning
        annotations:
          summary: "The sequencer is rejecting transactions because it is busy"
          runbook: docs/guides/operate/runbook.md#sequencerbusy
      - alert: SequencerFails
        expr: >-
          increase(relayer_rejections_total{part="sequencer",code!~"ENDPOINT_.*|PROOF_.*|DATA_UNAVAILABLE"}[30m]) > 5
        labels:
          severity: critical
        annotations:
          summary: "The sequencer is repeatedly failing with {{ $labels.code }}"
          runbook: docs/guides/operate/runbook.md#sequencerfails
      - alert: SequencerDutyFailing
        expr: >-
          sum by (instance, duty) (increase(relayer_l2_duty_failing_seconds_total[3m])) > 60
        labels:
          severity: critical
        annotations:
          summary: "The sequencer keeps failing at its duty {{ $labels.duty }}"
          runbook: docs/guides/operate/runbook.md#sequencerdutyfailing
      - alert: SequencerHandedOver
        expr: >-
          sum by (instance, duty) (increase(relayer_l2_handovers_total[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "A sequencer handed over to a standby while its duty {{ $labels.duty }} was failing"
          runbook: docs/guides/operate/runbook.md#sequencerhandedover
      - alert: SequencerHasNoLeader
        expr: >-
          relayer_problem{problem="SequencerHasNoLeader"} == 1
        for: 90s
        labels:
          severity: critical
        annotations:
          summary: "No sequencer process is serving players"
          runbook: docs/guides/operate/runbook.md#sequencerhasnoleader
      - alert: SequencerHasNoStandby
        expr: >-
          relayer_problem{problem="SequencerHasNoStandby"} == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "No standby is ready to take over from the sequencer"
          runbook: docs/guides/operate/runbook.md#sequencerhasnostandby
      - alert: SequencerStandbyLags
        expr: >-
          relayer_l2_standby_lag_seconds > 30
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A standby is not keeping up with the sequencer's log"
          runbook: docs/guides/operate/runbook.md#sequencerstandbylags
      - alert: SequencerLostFrames
        expr: >-
          relayer_l2_log_frames_lost_total > 0
        labels:
          severity: critical
        annotations:
          summary: "The database has lost transactions that the sequencer acknowledged"
          runbook: docs/guides/operate/runbook.md#sequencerlostframes
      - alert: ChallengeMissed
        expr: >-
          increase(relayer_challenges_missed_total[1h]) > 0
          or (relayer_challenges_missed_total > 0 unless relayer_challenges_missed_total offset 1h)
        labels:
          severity: critical
        annotations:
          summary: "The watchtower did not respond in time to a dispute with an outdated channel state"
          runbook: docs/guides/operate/runbook.md#challengemissed
  - name: site
    rules:
      - alert: ServiceNotReady
        expr: >-
          site_service_ready == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The site's {{ $labels.service }} service is not ready"
          runbook: docs/guides/operate/runbook.md#servicenotready
      - alert: ServiceRestarts
        expr: >-
          increase(site_service_restarts_total[30m]) > 2
        labels:
          severity: warning
        annotations:
          summary: "The site's {{ $labels.service }} service keeps restarting"
          runbook: docs/guides/operate/runbook.md#servicerestarts
      - alert: ProxyDown
        expr: >-
          up{job="proxy"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Prometheus cannot reach the site's reverse proxy"
          runbook: docs/guides/operate/runbook.md#proxydown
      - alert: MachineDown
        expr: >-
          haproxy_server_status{proxy="first_web_sockets", state="DOWN"} == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The web server of one of the site's machines ({{ $labels.server }}) is down"
          runbook: docs/guides/operate/runbook.md#machinedown
      - alert: CertificateExpiring
        expr: >-
          proxy_certificate_expiry_timestamp_seconds - time() < 10 * 86400
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: "The TLS certificate of {{ $labels.domain }} is missing or expires within ten days"
          runbook: docs/guides/operate/runbook.md#certificateexpiring
      - alert: PushFails
        expr: >-
          sum by (instance, host) (increase(push_notifications_total{result="failed"}[6h])) >= 5
          and sum by (instance, host) (increase(push_notifications_total{result="failed"}[1h]))
          > sum by (instance, host) (increase(push_notifications_total[1h])) / 2
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Most push notifications to {{ $labels.host }} fail"
          runbook: docs/guides/operate/runbook.md#pushfails
      - alert: BotsDutyFailing
        expr: >-
          rate(bots_duty_failing_seconds_total[5m]) > 1 / 3
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The bots keep failing at the duty {{ $labels.duty }}"
          runbook: docs/guides/operate/runbook.md#botsdutyfailing
      - alert: RefereeLags
        expr: >-
          sum by (instance) (rate(live_tick_lateness_seconds_bucket{le="0.01"}[5m]))
          < 0.95 * sum by (instance) (rate(live_tick_lateness_seconds_count[5m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "More than 5% of the ticks of real-time matches are over 10 ms late"
          runbook: docs/guides/operate/runbook.md#refereelags
      - alert: SponsorBudgetLow
        expr: >-
          relayer_sponsor_budget_left_ratio < 0.1
        labels:
          severity: warning
        annotations:
          summary: "The sponsor has spent more than 90% of today's budget for {{ $labels.purpose }}"
          runbook: docs/guides/operate/runbook.md#sponsorbudgetlow
      - alert: ExitsNotFilled
        expr: >-
          relayer_sponsor_exits{state="offered"} > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Fast withdrawals have been waiting for the sponsor for 15 minutes"
          runbook: docs/guides/operate/runbook.md#exitsnotfilled
