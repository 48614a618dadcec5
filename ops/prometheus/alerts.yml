# The alerts of relayers and sites. Each description says how to respond, and names documents by their paths in the
# installation. For the first steps and the recovery procedures, see docs/guides/operate/runbook.md.
# `npm run snapshot -- alerts` generates this file from the declarations of the relayer and the services.

groups:
  - name: relayer
    rules:
      - alert: Watchdog
        expr: >-
          vector(1)
        labels:
          severity: none
        annotations:
          summary: >-
            This alert always fires, to show that alerts are being delivered
          description: >-
            Meaning. This alert always fires. It is a dead man's switch: Alertmanager sends it to a heartbeat monitor on
            another machine, which notifies you when it stops arriving.

            Impact. While it does not arrive, you probably receive no other alert either.

            Diagnosis. Check that the machine is up and online, and that Prometheus and Alertmanager are running.
            Alertmanager's log shows failed notifications.

            Fix. Restart the program that stopped, or correct the `heartbeat` receiver. Never silence this alert. See
            Send notifications (docs/guides/operate/monitoring.md#send-notifications).
          runbook: ops/prometheus/alerts.yml#watchdog
      - alert: RelayerDown
        expr: >-
          up{job=~"relayer.*"} == 0 or absent(up{job="relayer"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: >-
            Prometheus cannot reach a relayer or site
          description: >-
            Meaning. Prometheus has been unable to scrape the relayer or site for two minutes.

            Impact. A stopped validator signs nothing. Messages keep flowing while the others form a quorum, but you are
            jailed after missing more than 30 of the last 100 liveness checks. If a site is down, its players cannot
            play.

            Diagnosis. Check whether the process is running, and read the end of its log. If it is running, check the
            scrape configuration (docs/guides/operate/monitoring.md#troubleshooting).

            Fix. Start the process. If it exits again, look up its error code below.

            - `CONFIG_INVALID`: correct the setting that the message identifies.

            - `FILE_UNUSABLE`: the disk is full, or the process lacks permission for a file. The message says which.

            - `STORE_LOCKED` or `LOG_LOCKED`: another process is using the SQLite database or the sequencer's directory.
            Stop one of the two processes.

            - `DATA_TOO_NEW`, `STORE_INCOMPATIBLE` or `CONTRACTS_INCOMPATIBLE`: the data or the contracts belong to
            another release or deployment (docs/concepts/releases.md#programs-check-before-they-change-anything), which
            the message names.

            - `STATE_DAMAGED`: check the disk, and delete `rollup.directory` while the process is stopped.
          runbook: ops/prometheus/alerts.yml#relayerdown
      - alert: RelayerNotReady
        expr: >-
          relayer_ready == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            A relayer is not ready. See /ready for the reasons
          description: >-
            Meaning. The process is running, but its readiness check has failed for five minutes.

            Impact. At least one of its tasks is not working. Treat this as critical if StoreDown or FinalityStalled
            also fires.

            Diagnosis. Run `curl localhost:7400/ready`, or use port 7481 for a site. The response lists the reasons.

            Fix. Resolve the listed reasons. A sequencer that is recovering from its log needs no action, but can take
            several minutes.
          runbook: ops/prometheus/alerts.yml#relayernotready
      - alert: RelayerRestarts
        expr: >-
          changes(process_start_time_seconds{job=~"relayer.*"}[30m]) > 2
        labels:
          severity: warning
        annotations:
          summary: >-
            A relayer restarted at least three times in 30 minutes
          description: >-
            Meaning. The process has restarted at least three times in 30 minutes.

            Impact. It misses signatures and deliveries during each restart.

            Diagnosis. Read the last log lines before each exit. Also check the system log for out-of-memory kills, and
            the free disk space.

            Fix. Add memory or disk space if either ran out. For error codes, see RelayerDown and SequencerFails.
          runbook: ops/prometheus/alerts.yml#relayerrestarts
      - alert: StateUnknown
        expr: >-
          relayer_problem{problem="StateUnknown"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            The state of the {{ $labels.check }} cannot be read, so its alerts cannot fire
          description: >-
            Meaning. For 15 minutes, the process has been unable to read a state that it watches, such as the
            validator's status or a balance. The `check` label says which.

            Impact. New problems with that state go unnoticed. Alerts that were already firing continue until it can be
            read again.

            Diagnosis. `status` shows the error. The usual cause is that none of a chain's RPC endpoints responds. The
            check of scheduled calls also fails while blocks remain to be searched, as after the first start or an
            outage.

            Fix. Run `doctor`, and fix what it reports. If the blocks to be searched include recent ones, a role member
            may be flooding the logs to hide a call. Run `role:pending`, and notify the security council of any call
            that was not announced.
          runbook: ops/prometheus/alerts.yml#stateunknown
      - alert: DiskSpaceLow
        expr: >-
          relayer_problem{problem="DiskSpaceLow"} == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: >-
            The disk that holds {{ $labels.directory }} is almost full
          description: >-
            Meaning. A disk that holds a data directory has less than 1 GB free, or 3 GB on a site. A sequencer's disk
            also needs room for three times its `checkpointBytes`.

            Impact. A site refuses uploads and chat, and deletes layer 2's oldest history. When the disk is full, a
            relayer stops signing and a sequencer stops confirming transactions.

            Diagnosis. The `directory` label names one of the data directories on that disk. Use `du` to find what is
            growing, including logs and old container images.

            Fix. Free up space or enlarge the disk. Do not delete a relayer's database or a sequencer's log.
          runbook: ops/prometheus/alerts.yml#diskspacelow
      - alert: DiskFillingUp
        expr: >-
          predict_linear(relayer_disk_free_bytes[6h], 3 * 86400) < 0 and relayer_disk_free_bytes < 0.4 *
          relayer_disk_size_bytes
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: >-
            The disk that holds {{ $labels.directory }} will be full within three days
          description: >-
            Meaning. A disk that holds a data directory is more than 60% full, and will be full within three days if the
            trend of the last six hours continues.

            Impact. There is none yet. See DiskSpaceLow for what happens next.

            Diagnosis. The dashboard shows the free space over time. `status` shows only the current value. A node that
            is catching up writes much faster than usual, but only until it has caught up.

            Fix. Remove the cause of the growth, or enlarge the disk.
          runbook: ops/prometheus/alerts.yml#diskfillingup
      - alert: StoreDown
        expr: >-
          relayer_store_up == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            A relayer cannot write to its database, so it cannot sign
          description: >-
            Meaning. The relayer has been unable to write to its database for a minute.

            Impact. It signs and sends nothing. Data that was already committed is not lost.

            Diagnosis. For PostgreSQL, check that the server is running, has disk space and has free connections. After
            a switchover, check that the URL's host name leads to the new primary. If the log says `Cannot connect
            securely`, follow its advice and see Encrypt the connection
            (docs/guides/operate/postgresql.md#encrypt-the-connection). For SQLite, check whether the disk is full or
            read-only.

            Fix. Repair the database or the disk. The relayer resumes without a restart. If the database is corrupt,
            restore a backup (docs/guides/operate/backup.md#restore-a-backup).
          runbook: ops/prometheus/alerts.yml#storedown
      - alert: StoreSlow
        expr: >-
          relayer_store_check_seconds > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            A small database write takes more than one second
          description: >-
            Meaning. A small database write has taken more than a second for five minutes.

            Impact. Signing is slow, because every signature is written to the database before it is shared.

            Diagnosis. Check the disk's latency, and look for other programs that write heavily to it.

            Fix. Move those programs, or move the database to a faster disk.
          runbook: ops/prometheus/alerts.yml#storeslow
      - alert: RemoteSignerDown
        expr: >-
          relayer_remote_signer_up == 0
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: >-
            The remote signer of the key {{ $labels.key }} is unreachable or does not sign
          description: >-
            Meaning. For three minutes, the remote signer (docs/guides/operate/remote-signers.md) of a key has been
            unreachable, has timed out, has rejected requests or has returned wrong signatures. The `key` label names
            the key's setting.

            Impact. Work that needs the key waits. Without its signing key, a validator misses liveness checks and can
            be jailed. Without its sender key, a process sends no transactions, including batches, fraud proofs and
            challenge responses.

            Diagnosis. Run `doctor`, which asks the signer for a test signature. The log line `remote signer failed` has
            the signer's own error message.

            Fix. Start the signer, or correct its settings (docs/guides/operate/remote-signers.md#troubleshooting). The
            process continues by itself. Never start a second relayer with a copy of the signing key and a separate
            database.
          runbook: ops/prometheus/alerts.yml#remotesignerdown
      - alert: RemoteSignerSlow
        expr: >-
          rate(relayer_remote_signer_seconds_sum[10m]) / rate(relayer_remote_signer_seconds_count[10m]) > 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            The remote signer of the key {{ $labels.key }} takes more than one second per signature
          description: >-
            Meaning. A remote signer has needed more than a second per signature on average for 15 minutes.

            Impact. Messages and certificates are delayed. On a busy lane, the relayer can fall behind and miss liveness
            checks.

            Diagnosis. Check the signer's CPU load, and the latency between it and the relayer.

            Fix. Move the signer closer to the relayer, or give it more CPU. With Clef, use a light keystore
            (docs/guides/operate/remote-signers.md#signing-is-slow).
          runbook: ops/prometheus/alerts.yml#remotesignerslow
      - alert: LogDropped
        expr: >-
          increase(relayer_log_lines_dropped_total[15m]) > 0
        labels:
          severity: warning
        annotations:
          summary: >-
            A relayer dropped log lines because its output is read too slowly
          description: >-
            Meaning. The relayer discarded log lines because more than 4 MB of output was waiting to be read.

            Impact. The relayer keeps working, but the discarded lines are lost.

            Diagnosis. Check the program that reads the log, such as journald, Docker or a log shipper, and its disk.

            Fix. Restart or speed up that program. If `logLevel` is `debug` or `trace`, set it back to `info`.
          runbook: ops/prometheus/alerts.yml#logdropped
      - alert: EventLoopBlocked
        expr: >-
          nodejs_eventloop_lag_p99_seconds{job=~"relayer.*"} > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            The event loop of a process is delayed by more than one second
          description: >-
            Meaning. The event loop delay, which is 0.25 s when idle, has had a 99th percentile above 1 s for ten
            minutes.

            Impact. The process responds slowly, and its requests may time out.

            Diagnosis. Check whether this process or another program is using up the machine's CPU.

            Fix. Move other programs off the machine. For a sequencer, lower its `quotas`, which limit the time spent on
            transactions and game rules, or give it its own machine.
          runbook: ops/prometheus/alerts.yml#eventloopblocked
      - alert: MemoryHigh
        expr: >-
          process_resident_memory_bytes{job=~"relayer.*"} > 4e9
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            A process uses more than 4 GB of memory
          description: >-
            Meaning. The process has used more than 4 GB of memory for 15 minutes.

            Impact. The operating system may kill it.

            Diagnosis. A sequencer keeps the whole rollup state in memory, so it can legitimately need this much. A
            validator keeps that state on disk and caches at most `rollup.cacheMegabytes` of it, regardless of traffic.
            It also keeps an index of the rest, which grows with the state.

            Fix. For a sequencer, add memory and raise the rule's threshold. For a validator, check the cache size. If
            that does not explain the usage, save the log, restart the process and report a bug.
          runbook: ops/prometheus/alerts.yml#memoryhigh
      - alert: FinalityStalled
        expr: >-
          time() - relayer_finalized_timestamp_seconds > on (instance, service, chain)
          relayer_finalized_age_limit_seconds or (relayer_finalized_age_limit_seconds unless
          relayer_finalized_timestamp_seconds)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: >-
            No recent finalized block was seen on chain {{ $labels.chain }}
          description: >-
            Meaning. The latest finalized block that the relayer can verify is older than `finalWithinSeconds`, or it
            has not verified any. The default is one minute on BSC and one hour on other chains.

            Impact. The relayer signs nothing new from that chain.

            Diagnosis. Check a block explorer to see whether the chain is finalizing blocks. Then run `doctor`, which
            detects lagging RPC endpoints, an expired trusted block and a wrong system clock. On BSC one working
            endpoint is enough, but other chains need a quorum of endpoints.

            Fix. If the chain itself has stalled, wait. Otherwise, replace the failing endpoints or correct the clock.
            If the log or `/ready` shows `TRUST_EXPIRED`, set a new trusted block
            (docs/guides/operate/run-validator.md#verify-the-trusted-block). If the chain has just activated a hard
            fork, see If you missed the fork (docs/guides/operate/hard-forks.md#if-you-missed-the-fork).
          runbook: ops/prometheus/alerts.yml#finalitystalled
      - alert: LightClientStopped
        expr: >-
          sum by (instance, service) (increase(relayer_rejections_total{code="TRUST_EXPIRED"}[2m])) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: >-
            The light client has no BSC validator set that it can trust
          description: >-
            Meaning. The light client has no BSC validator set that it can trust. Its last verified set is more than
            five days old, or the set changed too much during a pause in voting
            (docs/guides/operate/hard-forks.md#when-voting-pauses-on-bsc).

            Impact. The relayer or site processes no new blocks from BSC.

            Diagnosis. The log has the error `TRUST_EXPIRED` with the cause. Check the system clock, and check in a
            block explorer whether voting really paused. If it did not, your RPC endpoints are serving false headers.

            Fix. Correct the clock or replace the endpoints. Otherwise, set a new trusted block
            (docs/guides/operate/run-validator.md#verify-the-trusted-block).
          runbook: ops/prometheus/alerts.yml#lightclientstopped
      - alert: UnknownForkAhead
        expr: >-
          relayer_unknown_fork_timestamp_seconds > 0
        labels:
          severity: warning
        annotations:
          summary: >-
            Chain {{ $labels.chain }} has a hard fork that this version does not know
          description: >-
            Meaning. An RPC endpoint reports an upcoming or active hard fork that is neither built into this version nor
            configured.

            Impact. A sequencer posts no gas limits (docs/specification/sequencer.md#choosing-gas-limits), so the rollup
            seats fewer players. If the fork changes the block header or BSC's voting rules, the relayer or site stops
            when it activates.

            Diagnosis. `doctor` prints the activation time. Compare it with the chain's announcements, because a single
            endpoint can cause this alert.

            Fix. Upgrade, or add the fork to the configuration. See Prepare for a hard fork
            (docs/guides/operate/hard-forks.md).
          runbook: ops/prometheus/alerts.yml#unknownforkahead
      - alert: QuorumFallbackActive
        expr: >-
          relayer_quorum_fallback > 0
        labels:
          severity: warning
        annotations:
          summary: >-
            RPC providers are trusted instead of validator votes on chain {{ $labels.chain }}
          description: >-
            Meaning. `quorumFallback` is set, so the process trusts a quorum of RPC providers instead of BSC's validator
            votes.

            Impact. Providers that collude can make a validator sign false data, which gets it slashed.

            Diagnosis. `status` shows the chain. For a relayer, it also lists the trusted providers.

            Fix. End the fallback (docs/guides/operate/hard-forks.md#fall-back-to-an-rpc-quorum) as soon as a release
            can verify the votes again.
          runbook: ops/prometheus/alerts.yml#quorumfallbackactive
      - alert: EndpointFails
        expr: >-
          increase(relayer_endpoint_errors_total{code!="endpoint_disagreed"}[15m]) > 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            RPC requests to chain {{ $labels.chain }} are failing
          description: >-
            Meaning. More than 60 requests to a chain's RPC endpoints failed in 15 minutes.

            Impact. There is none while enough other endpoints work. The relayer pauses a failing endpoint and retries
            it later.

            Diagnosis. The log line `endpoint unavailable` contains the provider's error, and `doctor` identifies the
            provider. A common cause is the rate limit of your RPC plan.

            Fix. If the alert persists, upgrade the plan or replace the provider.
          runbook: ops/prometheus/alerts.yml#endpointfails
      - alert: EndpointDisagrees
        expr: >-
          increase(relayer_endpoint_errors_total{code="endpoint_disagreed"}[15m]) > 0 or
          (relayer_endpoint_errors_total{code="endpoint_disagreed"} > 0 unless
          relayer_endpoint_errors_total{code="endpoint_disagreed"} offset 15m)
        labels:
          severity: critical
        annotations:
          summary: >-
            RPC endpoints of chain {{ $labels.chain }} returned different hashes for the same block
          description: >-
            Meaning. An RPC endpoint returned a different hash for a finalized block than the other endpoints did.

            Impact. Either that endpoint is wrong, or the chain has finalized two conflicting blocks. The relayer signs
            only blocks that are backed by BSC's validator votes or, on other chains, by a quorum of your endpoints.

            Diagnosis. The log line `endpoint disagrees with the others` contains both hashes. Compare them with
            independent block explorers.

            Fix. If the endpoint is wrong, replace it. If the chain's finality has failed, stop the relayer, and
            coordinate with the other validators before you start it again.
          runbook: ops/prometheus/alerts.yml#endpointdisagrees
      - alert: SenderBalanceLow
        expr: >-
          relayer_problem{problem="SenderBalanceLow"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: >-
            The sender account's balance on chain {{ $labels.chain }} is low
          description: >-
            Meaning. The sender account cannot pay for 5 million gas at the chain's `maxGasPriceGwei`.

            Impact. When the balance runs out, other validators take over your deliveries. Fraud proofs, state channel
            responses and a sequencer's batches may have no such fallback.

            Diagnosis. `status` shows each sender's address, balance and time left. On a site, the alert's `service`
            label identifies the key.

            Fix. Send the chain's native token to that address.
          runbook: ops/prometheus/alerts.yml#senderbalancelow
      - alert: SenderBalanceRunningOut
        expr: >-
          relayer_sender_balance_left_seconds and on (instance, service, chain)
          relayer_problem{problem="SenderBalanceRunningOut"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            The sender account's balance on chain {{ $labels.chain }} runs out in {{ $value | humanizeDuration }}
          description: >-
            Meaning. The sender's balance will be empty within three days, at its rate of spending over the last 24
            hours.

            Impact. There is none yet. SenderBalanceLow follows, possibly at night.

            Diagnosis. `status` shows the address and the time left. On a site, the `service` label identifies the key.
            Every decrease of the balance counts as spending, including a sponsor's fast withdrawals and your own
            transfers.

            Fix. Send the chain's native token to that address. If the spending is unexpected, check a relayer's `costs`
            (docs/guides/operate/costs.md) or a block explorer first.
          runbook: ops/prometheus/alerts.yml#senderbalancerunningout
      - alert: NoActiveSender
        expr: >-
          sum by (chain, account) (relayer_sending) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: >-
            No relayer process is active as the sender on chain {{ $labels.chain }}
          description: >-
            Meaning. Processes that share a sender account use a lease in the database to decide which of them sends.
            None has held the lease for two minutes.

            Impact. No transactions are sent from that account on this chain.

            Diagnosis. A lease normally passes to another process within seconds. Check that the processes can reach the
            database. Also search the log for `other_roles`, which means that processes with different roles share the
            account.

            Fix. Restore the database connection. Give processes that share a sender the same roles, or give each its
            own sender.
          runbook: ops/prometheus/alerts.yml#noactivesender
      - alert: SenderDutyFailing
        expr: >-
          rate(relayer_sender_duty_failing_seconds_total[5m]) > 1 / 3
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            A sender on chain {{ $labels.chain }} keeps failing at the duty {{ $labels.duty }}
          description: >-
            Meaning. For five minutes, a process has failed at one of the duties of a sender
            (docs/specification/relayer.md#handing-over-a-senders-lease) for more than a third of the time.

            Impact. If `relayer_sending` is 1 in this process, its transactions are delayed, and no standby is ready to
            take over. Otherwise, another process sends, and this one may be unable to replace it.

            Diagnosis. The log line `sender duty is failing` gives the reason. The label `duty` tells you where to look:

            - `read`: check whether the RPC endpoints respond and are in sync, with `relayer doctor`.

            - `sign`: check the connection to the remote signer, and its rules.

            - `broadcast`: check whether the RPC providers accept transactions, and the database.

            - `mine`: check whether a block explorer knows the pending transaction.

            - `work`: check the errors of the loop that the reason names.

            - `follow`: check the follower's errors and CPU time. This is normal during the first sync.

            - `sequencer`: check the connection from the sponsor's machine to the sequencer.

            Fix. Repair or replace what is failing, and restart the process if a loop hangs. A repaired process becomes
            a ready standby by itself.
          runbook: ops/prometheus/alerts.yml#senderdutyfailing
      - alert: SenderHandedOver
        expr: >-
          increase(relayer_sender_handovers_total[30m]) > 0
        labels:
          severity: warning
        annotations:
          summary: >-
            A sender on chain {{ $labels.chain }} failed at a duty and handed over to a standby
          description: >-
            Meaning. In the last 30 minutes, this process failed at a duty for 15 seconds and gave its lease to a
            standby.

            Impact. The standby now sends. The fault may remain unnoticed from here on, because a process without the
            lease sends nothing.

            Diagnosis. The log line `sender lease handed over to a standby` names the duties. Follow SenderDutyFailing
            for each of them. If the processes take turns, the cause is one that they share, such as an RPC provider or
            a congested chain.

            Fix. Repair the process that handed over. You need not move the lease back.
          runbook: ops/prometheus/alerts.yml#senderhandedover
      - alert: TransactionStuck
        expr: >-
          relayer_oldest_open_transaction_timestamp_seconds > 0 and time() -
          relayer_oldest_open_transaction_timestamp_seconds > 900
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: >-
            A transaction on chain {{ $labels.chain }} has been pending for more than 15 minutes
          description: >-
            Meaning. A transaction has been pending for more than 15 minutes.

            Impact. All later transactions from the same account wait behind it.

            Diagnosis. `status` shows the transaction. Look for an error in the log, and read its `kind` field.

            Fix. Follow the entry below for that `kind`. If there is no such error, check the sender's balance, and try
            another RPC endpoint in case yours accepts transactions without forwarding them.

            - `underpriced`: the transaction pools ask for more than `maxGasPriceGwei`. Raise that setting and restart.

            - `stuck`: the transaction is not mined at the highest allowed price, and `reason` says why. If it names a
            setting, raise that setting and restart. Otherwise the pools reject the transaction or do not forward it, so
            try another RPC endpoint.

            - `displaced`: another program sent a transaction from the same account. Give that program its own account.

            - `gap_stays`: an earlier nonce is missing and cannot be filled. Check whether the RPC endpoints are
            lagging, and whether the database was previously used with another chain.
          runbook: ops/prometheus/alerts.yml#transactionstuck
      - alert: FeesRise
        expr: >-
          increase(relayer_fee_bumps_total[15m]) > 20
        labels:
          severity: warning
        annotations:
          summary: >-
            Transactions on chain {{ $labels.chain }} are repeatedly replaced with higher fees
          description: >-
            Meaning. The relayer raised the gas price of pending transactions more than 20 times in 15 minutes.

            Impact. Transactions are slower and more expensive than usual.

            Diagnosis. Check a block explorer for congestion. If there is none, an RPC endpoint may not be forwarding
            your transactions.

            Fix. Wait for the congestion to pass, or replace the endpoint.
          runbook: ops/prometheus/alerts.yml#feesrise
      - alert: LaneStalled
        expr: >-
          min_over_time(relayer_lane_backlog[15m]) > 0 and on (instance, lane)
          changes(relayer_lane_sequence{state="executed"}[15m]) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            Lane {{ $labels.lane }} has pending messages, but none was executed in 15 minutes
          description: >-
            Meaning. A lane has had undelivered messages for 15 minutes, and no validator has delivered any of them.

            Impact. All messages on the lane are delayed, including bridge transfers. None are lost.

            Diagnosis. Run `npm run relayer -- inspect <message ID>` for a waiting message. It also takes a transaction
            hash, or the source chain, the target chain and the sequence number. It ends with the cause
            (docs/guides/messaging/diagnose.md#causes).

            Fix. Run the command that `inspect` prints. If the block is not final, see FinalityStalled. If the message
            is signed, search the log for `delivery failed` or `lane stuck`, which give the reason.
          runbook: ops/prometheus/alerts.yml#lanestalled
      - alert: LaneSlow
        expr: >-
          histogram_quantile(0.95, sum by (instance, lane, le) (rate(relayer_lane_latency_seconds_bucket[15m]))) > 120
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            Messages on lane {{ $labels.lane }} take more than two minutes to arrive
          description: >-
            Meaning. The slowest 5% of a lane's messages take more than two minutes to arrive.

            Impact. Users wait longer for their transfers.

            Diagnosis. Use the dashboard to check the source chain's finality, the availability of other validators'
            signatures, and gas prices on the target chain.

            Fix. Address the slow stage as described under FinalityStalled, PeerUnavailable or FeesRise. If the source
            chain always takes this long to finalize, raise the rule's threshold.
          runbook: ops/prometheus/alerts.yml#laneslow
      - alert: AttestorNotSigning
        expr: >-
          increase(relayer_lane_sequence{state="sent"}[30m]) > 0 and on (instance) relayer_role{role="attestor"} == 1
          unless on (instance, lane) (increase(relayer_headers_signed_total[30m]) > 0 or (relayer_headers_signed_total >
          0 unless relayer_headers_signed_total offset 30m))
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: >-
            Lane {{ $labels.lane }} has new messages, but this relayer is not signing them
          description: >-
            Meaning. A lane has had new messages in the last 30 minutes, but your relayer has signed none of its
            headers.

            Impact. The quorum has less margin, and you may miss liveness checks and be jailed.

            Diagnosis. Read the log, and run the `validator:status` task to check that your validator is active.

            Fix. Follow the entry below that matches what you find.

            - The log shows `recovering own signatures from peers`. After a start, the relayer waits for enough peers
            (docs/guides/operate/backup.md#why-restoring-does-not-cause-double-signing) before it signs. Check that it
            can reach them.

            - The log shows `logs do not match the proven state`. See LogsIncomplete.

            - Your validator is jailed. See ValidatorRemoved.

            - Your validator is on standby. It does not sign until it enters the active set.

            - Your signing key was replaced. Set `nextSigner` to the key that is in the current epoch, and restart.

            - The log shows `remote signer failed`. See RemoteSignerDown.
          runbook: ops/prometheus/alerts.yml#attestornotsigning
      - alert: PeerUnavailable
        expr: >-
          sum by (instance, peer) (increase(relayer_attestations_collected_total[1h])) == 0 and on (instance) (sum by
          (instance) (increase(relayer_headers_signed_total[1h])) > 5)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            Peer {{ $labels.peer }} has provided no signatures for an hour
          description: >-
            Meaning. A validator that used to provide signatures has provided none for an hour, although your relayer
            kept signing.

            Impact. The quorum has less margin. Lanes stop if more than a third of the validators are unavailable.

            Diagnosis. Check whether the alert fires for one peer or for all of them. Peers that have never responded do
            not trigger it, so compare with the output of `validator:status`.

            Fix. If it is one peer, contact its operator. If it is all of them, check your own network and the `peers`
            setting.
          runbook: ops/prometheus/alerts.yml#peerunavailable
      - alert: DeliveriesFail
        expr: >-
          sum by (instance, lane) (increase(relayer_deliveries_total{outcome="failed"}[30m])) > 5 unless on (instance,
          lane) sum by (instance, lane) (increase(relayer_deliveries_total{outcome="delivered"}[30m])) > on (instance,
          lane) sum by (instance, lane) (increase(relayer_deliveries_total{outcome="failed"}[30m]))
        labels:
          severity: warning
        annotations:
          summary: >-
            At least half of the deliveries on lane {{ $labels.lane }} are failing
          description: >-
            Meaning. More than five of your deliveries on a lane failed in 30 minutes, and at least as many failed as
            succeeded.

            Impact. Deliveries that revert on chain cost you gas and earn no fees.

            Diagnosis. The log line `delivery failed` gives the reason. An occasional revert is normal when another
            validator's delivery is mined first.

            Fix. Resolve the logged reason. If other validators are regularly faster, check your RPC endpoints for lag,
            and your `maxGasPriceGwei`.
          runbook: ops/prometheus/alerts.yml#deliveriesfail
      - alert: LogsIncomplete
        expr: >-
          increase(relayer_rejections_total{part="watcher",code="LOGS_INCOMPLETE"}[30m]) > 10
        labels:
          severity: warning
        annotations:
          summary: >-
            RPC endpoints are returning incomplete event logs
          description: >-
            Meaning. More than ten times in 30 minutes, the event logs from your RPC endpoints did not match the
            gateway's proven state. Usually some logs were missing.

            Impact. The relayer does not sign these messages until it has the complete logs, so its signatures are
            delayed.

            Diagnosis. Search the log for `logs do not match the proven state`. Endpoints that reject log requests
            outright do not cause this alert. Those produce `Could not fetch the logs of blocks`, with each endpoint's
            reason.

            Fix. Switch to RPC endpoints that retain all logs. The relayer then continues where it stopped.
          runbook: ops/prometheus/alerts.yml#logsincomplete
      - alert: SigningConflict
        expr: >-
          increase(relayer_rejections_total{code="SIGNING_CONFLICT"}[1h]) > 0 or
          (relayer_rejections_total{code="SIGNING_CONFLICT"} > 0 unless
          relayer_rejections_total{code="SIGNING_CONFLICT"} offset 1h)
        labels:
          severity: critical
        annotations:
          summary: >-
            A relayer refused to sign a statement that conflicts with one it signed earlier
          description: >-
            Meaning. The relayer was about to sign a statement that contradicts one it signed earlier for the same
            block, message number, epoch or batch. Its database blocked the second signature. It also blocks any
            statement for a position whose record has been pruned (docs/guides/operate/maintenance.md#data-retention).

            Impact. That attempt cannot get you slashed. However, the database is now all that prevents a slashable
            signature, so do not delete or restore the database, and do not restart the relayer.

            Diagnosis. Stop the relayer and copy its database. The log shows both statements, so compare them with the
            chain. Possible causes are a finality failure, RPC providers that returned the same false data, and another
            process that uses your signing key.

            Fix. Remove the cause before you start again. After a finality failure, coordinate with the other
            validators. If someone else has your key, replace it
            (docs/guides/operate/maintenance.md#if-the-signing-key-is-lost-or-stolen).

            If the log entry has a `signedGateway` field, the cause is your configuration. It refers to a different
            gateway on the source chain than the one that this key has signed for. Set `chains[].deployment` back to the
            original deployment file. A gateway can be replaced only together with the gateways at the other end of all
            its lanes. The related error `LANE_MISMATCH` reports such a mismatch before anything is signed.
          runbook: ops/prometheus/alerts.yml#signingconflict
      - alert: ValidatorMisbehaved
        expr: >-
          relayer_evidence_open{own="false"} == 1 or time() - relayer_evidence_found_timestamp_seconds{own="false"} <
          3600
        labels:
          severity: critical
        annotations:
          summary: >-
            Validator {{ $labels.validator }} committed a slashable offense: {{ $labels.offense }}
          description: >-
            Meaning. Your relayer has verified that another validator signed a false statement, or two conflicting ones.
            The alert lasts for at least an hour, and until that validator has been slashed or can no longer be slashed.

            Impact. Someone may be trying to forge messages, install a signer set or certify an invalid batch. The
            offender's key counts toward the quorum until it is slashed and a new signer set is published.

            Diagnosis. Run `status` to see the validator, the offense
            (docs/specification/relayer/misbehavior.md#detecting-misbehavior) and the state of the evidence. The log
            line `validator misbehaved` contains the signatures.

            Fix. Notify the guardian, who may need to pause the lanes. By default, a validator's relayer submits the
            proof when its turn comes. If `status` still shows the evidence as `open` after half an hour, submit it
            yourself (docs/guides/operate/report-validator.md#evidence-that-your-relayer-has-stored).
          runbook: ops/prometheus/alerts.yml#validatormisbehaved
      - alert: OwnKeyCompromised
        expr: >-
          relayer_evidence_open{own="true"} == 1 or time() - relayer_evidence_found_timestamp_seconds{own="true"} < 3600
        labels:
          severity: critical
        annotations:
          summary: >-
            This validator's own signing key committed a slashable offense: {{ $labels.offense }}
          description: >-
            Meaning. A current or retired signing key of your own validator signed a false statement, or two conflicting
            ones. The key was stolen, is running with two databases, or is used in another deployment.

            Impact. Anyone who has the signatures can get you slashed until you have withdrawn your collateral. Your own
            relayer never submits them, but other relayers may.

            Diagnosis. Run `npm run relayer -- evidence --own` to see the key and what it signed. Check whether a second
            relayer is running with that key.

            Fix. Stop every relayer that has the key, and keep a copy of each database. Then replace the key
            (docs/guides/operate/maintenance.md#if-the-signing-key-is-lost-or-stolen) and notify the guardian. Replacing
            the key stops further damage, but does not undo the offense, so the alert continues until the evidence is
            closed.
          runbook: ops/prometheus/alerts.yml#ownkeycompromised
      - alert: ValidatorRemoved
        expr: >-
          relayer_validator_return_deadline_timestamp_seconds and on (instance, service, chain)
          relayer_problem{problem="ValidatorRemoved"} == 1
        labels:
          severity: critical
        annotations:
          summary: >-
            This validator was jailed or has left. Run validator:unjail before {{ $value | humanizeTimestamp }}
          description: >-
            Meaning. The registry lists your validator as inactive. A validator becomes inactive when it is jailed for
            downtime, or leaves with `validator:revoke`.

            Impact. Your key is left out of the next validator set, so you stop earning rewards and the quorum gets
            smaller. An inactive validator has seven days to return. After that, its account can never validate again.

            Diagnosis. The alert contains your deadline. `status` also shows why you are inactive, and the command with
            which to return.

            Fix. Follow the entry below that matches what you find.

            - You missed liveness checks. Fix the cause of the downtime, and run `validator:unjail` with the owner key.
            If a standby validator has taken the last place, you go on standby (ValidatorNotActive).

            - You left on purpose. Silence the alert, and stop the relayer once a set without your key has been
            published.
          runbook: ops/prometheus/alerts.yml#validatorremoved
      - alert: ValidatorClosed
        expr: >-
          relayer_problem{problem="ValidatorClosed"} == 1
        labels:
          severity: critical
        annotations:
          summary: >-
            This validator was slashed or closed
          description: >-
            Meaning. Your validator was slashed for a provable offense, or was closed after seven days of inactivity.
            Both are permanent.

            Impact. A slashed validator has lost its collateral and 20% of the COS delegated to it. A closed validator
            keeps its collateral, but its account can never register again.

            Diagnosis. `status` shows which of the two happened.

            Fix. Stop the relayer. If you were slashed, keep its database and log, and find out whether your signing key
            was stolen or used with two databases. To validate again, register a new account with new keys.
          runbook: ops/prometheus/alerts.yml#validatorclosed
      - alert: ValidatorNotActive
        expr: >-
          relayer_problem{problem="ValidatorNotActive"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            This validator is not in the active set, so it earns no validator rewards
          description: >-
            Meaning. Your signing key is not registered, or your validator is a candidate or on standby.

            Impact. You earn no validator rewards.

            Diagnosis. `status` shows which of these applies.

            Fix. Follow the entry below that matches.

            - The key is not registered. Register (docs/guides/operate/run-validator.md#register-and-start-the-relayer),
            or configure the key that you registered.

            - You are a candidate. Ask the validators to vote for you
            (docs/guides/operate/run-validator.md#get-admitted).

            - You are on standby. The active set is full. Use `validator:delegate` until you have more delegated COS
            than its weakest member, which `validator:status` shows. Relayers then move you into the set.
          runbook: ops/prometheus/alerts.yml#validatornotactive
      - alert: SignerReplaced
        expr: >-
          relayer_problem{problem="SignerReplaced"} == 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: >-
            This relayer does not hold its validator's registered signing key
          description: >-
            Meaning. The registry lists a signing key for your validator that this relayer does not hold.

            Impact. From the next epoch on, your signatures do not count, so you miss liveness checks and are eventually
            jailed.

            Diagnosis. `status` shows the registered key. Only your owner key can change it.

            Fix. If you rotated the key, finish the rotation
            (docs/guides/operate/maintenance.md#replace-the-signing-key). Otherwise, your owner key has been stolen, and
            the thief can get you slashed. Run `validator:revoke` if you still have the key, and warn your delegators.
            The thief can undo that, so also notify the guardian, who can pause the lanes.
          runbook: ops/prometheus/alerts.yml#signerreplaced
      - alert: SignerNotInSet
        expr: >-
          relayer_problem{problem="SignerNotInSet"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            This relayer's key is not in the signer set on chain {{ $labels.chain }}
          description: >-
            Meaning. The current signer set on a chain's gateway does not contain your key.

            Impact. Your signatures do not count on that chain.

            Diagnosis. Check whether another alert about your validator is firing. If none is, you have recently joined,
            returned or changed your key, and the set has not been replaced since. `status` shows when the next epoch
            can be published.

            Fix. Resolve the other alert, or wait for the next epoch. If only a remote chain stays behind, see
            EpochStuck.
          runbook: ops/prometheus/alerts.yml#signernotinset
      - alert: LivenessChecksMissed
        expr: >-
          relayer_problem{problem="LivenessChecksMissed"} == 1
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: >-
            This validator is missing liveness checks, and may be jailed
          description: >-
            Meaning. Your signature is missing from at least three liveness checks in reward periods that are still
            open, or from more than 15 recent checks in total. A live network has one check an hour, and a period lasts
            a day.

            Impact. You lose a period's rewards if you miss more than 30% of its checks. You are jailed if you miss more
            than 30 of the last 100.

            Diagnosis. `status` shows both counts. Check for AttestorNotSigning, and run `doctor` to check that your
            public URL is reachable and that your sender has funds.

            Fix. Get the relayer signing again. It adds the signatures that it has to the checks of open periods by
            itself. A miss in a closed period counts for 100 checks, so the alert can continue for four days after the
            cause is gone. You can silence it once the counts have stopped rising.
          runbook: ops/prometheus/alerts.yml#livenesschecksmissed
      - alert: QuorumWithoutReserve
        expr: >-
          relayer_problem{problem="QuorumWithoutReserve"} == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            The quorum is lost, or cannot tolerate another signer going offline
          description: >-
            Meaning. So few signers are ready that the quorum is lost, or would be with one more failure.
            `relayer_quorum_reserve` is negative if it is lost.

            Impact. Without a quorum, no messages are delivered and no batches are approved, so nobody earns delivery
            fees.

            Diagnosis. `status` says which, and names the missing signers. If all are missing, check your outbound
            connections.

            Fix. Contact their operators, and postpone your own maintenance. If this is frequent, the network needs more
            validators.
          runbook: ops/prometheus/alerts.yml#quorumwithoutreserve
      - alert: EpochEndsSoon
        expr: >-
          relayer_problem{problem="EpochEndsSoon"} == 1
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: >-
            The signer set on chain {{ $labels.chain }} expires in less than a day
          description: >-
            Meaning. The validator set (epoch) on a chain's gateway expires in less than a day. Relayers normally renew
            it several days earlier.

            Impact. Once the set expires, the gateway accepts no deliveries. On a remote chain, recovery then needs the
            multisig and takes at least two days.

            Diagnosis. Check whether EpochStuck is firing. Check that at least one validator has `send: true`, a funded
            sender and working RPC endpoints for that chain.

            Fix. Fix the cause, or renew the set by hand with the `qcp:rotate` task. On a remote chain, pass the
            validators' public URLs as `--peer-urls`. If the set has already expired there, restore it
            (docs/guides/operate/runbook.md#restore-an-expired-validator-set). On the home chain, `qcp:rotate` also
            replaces an expired set.
          runbook: ops/prometheus/alerts.yml#epochendssoon
      - alert: EpochStuck
        expr: >-
          increase(relayer_rejections_total{part=~"epoch publisher|rotation
          deliverer",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}[30m]) > 0 or
          (relayer_rejections_total{part=~"epoch publisher|rotation
          deliverer",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} > 0 unless
          relayer_rejections_total{part=~"epoch publisher|rotation
          deliverer",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} offset 30m)
        labels:
          severity: critical
        annotations:
          summary: >-
            A new signer set cannot be published or relayed to a gateway
          description: >-
            Meaning. The relayer cannot publish the next validator set on the home chain, or cannot install it on a
            remote chain's gateway.

            Impact. The current set stays in use until it expires, and messages then stop.

            Diagnosis. Read the alert's `code` label, or search the log for `epoch publication rejected` and `gateway
            cannot rotate to the next epoch`.

            Fix. Follow the entry below for the code.

            - `NO_QUORUM`: too few members of the gateway's current set have signed the rotation. Contact their
            operators.

            - `ROTATION_EXPIRED`: the signed rotation expired before it was delivered. The relayer uses a newer epoch if
            a quorum signs one in time. Otherwise, the gateway's set must be restored.

            - `SET_EXPIRED`: the gateway's set has expired. Restore it
            (docs/guides/operate/runbook.md#restore-an-expired-validator-set).

            - Any other code is an error from the validator registry. For example, `TooFewOperators` means that a jailed
            validator must return, or a new one must join, before a set can be published. If too few are left to admit
            one, recover the validator set (docs/guides/operate/recover-validators.md).
          runbook: ops/prometheus/alerts.yml#epochstuck
      - alert: CallScheduled
        expr: >-
          relayer_scheduled_call{problem="CallScheduled"} == 1
        labels:
          severity: warning
        annotations:
          summary: >-
            An administrative call is scheduled on chain {{ $labels.chain }}
          description: >-
            Meaning. A role member has scheduled a call in a chain's `AccessManager`. There is one alert for each call,
            and it ends when the call is executed or cancelled, or expires.

            Impact. Most calls are routine, but a stolen key schedules its calls in the same way. The shortest delay is
            one day.

            Diagnosis. `status` lists the caller and the target of each call. `role:pending` also shows its arguments,
            and when it can be executed. Compare them with what the multisig or the governor has announced.

            Fix. If the call was announced, silence the alert for its `operation` label only. Otherwise, notify the
            guardian and the security council, who can cancel it
            (docs/guides/deploy/safe-changes.md#cancel-a-scheduled-call).
          runbook: ops/prometheus/alerts.yml#callscheduled
      - alert: RecoveryAdmissionScheduled
        expr: >-
          relayer_scheduled_call{problem="RecoveryAdmissionScheduled"} == 1
        labels:
          severity: critical
        annotations:
          summary: >-
            A scheduled call lets ADMIN admit a validator without the normal vote
          description: >-
            Meaning. `ADMIN` has scheduled `admitByRecovery`, which admits a validator with the votes of more than a
            third of the operators. The alert also fires for a call that could allow such an admission without notice.
            That is a call that moves this function to another role, replaces the validator registry's `AccessManager`,
            or grants `ADMIN`.

            Impact. Each newcomer can vote for the next. `ADMIN` and more than a third of the validators can therefore
            get a quorum after one delay, and then forge messages and batch certificates.

            Diagnosis. Run `role:pending` to see the call, and `validator:status` to see the validators. An admission is
            justified only if the validators cannot reach the normal threshold, and if you know who the candidate is.

            Fix. If this is an announced recovery (docs/guides/operate/recover-validators.md), silence the alert for its
            `operation` label only. Otherwise, do not vote for the candidate, and ask the security council
            (docs/guides/deploy/security-council.md#stop-a-stolen-multisig) to cancel the call. The guardian cannot
            cancel the calls of `ADMIN`.
          runbook: ops/prometheus/alerts.yml#recoveryadmissionscheduled
      - alert: UnpublishedSetScheduled
        expr: >-
          relayer_scheduled_call{problem="UnpublishedSetScheduled"} == 1
        labels:
          severity: critical
        annotations:
          summary: >-
            Chain {{ $labels.chain }} is about to restore an unpublished signer set. Cancel it with: {{ $labels.cancel }}
          description: >-
            Meaning. A `restoreEpoch` is scheduled on a remote chain, and the home chain has not published its epoch
            with exactly its keys. The alert also fires if the call is nested or oddly encoded, or if the home chain
            cannot be read.

            Impact. Two days after the call was scheduled, more than a third of the validators may be able to forge
            messages on that chain, and through them drain lockboxes. An epoch number that is too high disables the
            gateway until the home chain reaches it, and cannot be corrected.

            Diagnosis. `status` names the epoch or key. A different set is justified only in an announced restoration
            (docs/guides/operate/runbook.md#restore-an-expired-validator-set) for which the published one shares too few
            keys.

            Fix. Have that chain's guardian or security council run the command in the alert, which `status` and the log
            also show. They need the chain's variables (docs/guides/deploy/add-chain.md), and a Safe adds `--from` and
            `--safe` (docs/guides/deploy/safe-changes.md#cancel-a-scheduled-call). If the call is not cancelled, ask the
            home chain's guardian to pause the lane.
          runbook: ops/prometheus/alerts.yml#unpublishedsetscheduled
      - alert: LivenessCallsRejected
        expr: >-
          increase(relayer_rejections_total{part="liveness",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}[1h])
          > 3
        labels:
          severity: warning
        annotations:
          summary: >-
            The Liveness contract is rejecting this relayer's transactions
          description: >-
            Meaning. More than three times in an hour, the `Liveness` contract rejected a liveness check or the closing
            of a reward period.

            Impact. Validator rewards are distributed later than usual, but are not lost.

            Diagnosis. The alert's `code` label is the contract's error. The log line is `liveness transaction
            rejected`.

            Fix. `EpochNotAccountable` means that the signer set contains a slashed key. Checks resume with the next
            epoch, so see EpochStuck if none is published. Look up any other error in the reference
            (docs/reference/README.md#errors). If it persists, check with other validators whether they see it too, and
            report a bug.
          runbook: ops/prometheus/alerts.yml#livenesscallsrejected
      - alert: InvalidBatch
        expr: >-
          increase(relayer_rollup_invalid_batches_total[1h]) > 0 or (relayer_rollup_invalid_batches_total > 0 unless
          relayer_rollup_invalid_batches_total offset 1h)
        labels:
          severity: critical
        annotations:
          summary: >-
            An invalid rollup batch was posted
          description: >-
            Meaning. Your relayer re-executed a rollup batch and got a different result from the one that the sequencer
            posted.

            Impact. If nobody proves the batch invalid within the challenge period, which is seven days by default, it
            becomes final and funds can be stolen. Do not rely on withdrawals from this batch or later ones.

            Diagnosis. A relayer with the challenger role submits a fraud proof automatically within minutes. Check that
            `relayer_rollup_frauds_proven_total` increases, or that the `layer2:status` task shows that another
            challenger rolled the batch back.

            Fix. Make sure that your sender can pay for a proof, which can need a large part of BSC's limit of about
            16.8 million gas per transaction. If no challenger is running, run `npx hardhat layer2:challenge --network
            bsc`. Afterward, report any validators who approved the batch
            (docs/guides/operate/report-validator.md#an-approval-of-an-invalid-batch).
          runbook: ops/prometheus/alerts.yml#invalidbatch
      - alert: InvalidBatchFinal
        expr: >-
          relayer_rollup_invalid_final_total > 0
        labels:
          severity: critical
        annotations:
          summary: >-
            An invalid rollup batch has become final
          description: >-
            Meaning. A batch that your relayer found invalid has passed its challenge period without a fraud proof.

            Impact. The contract no longer accepts a proof against it, so all funds on the rollup are at risk.

            Diagnosis. Confirm the finding with other validators. Keep your log, database and `rollup.directory` as
            evidence.

            Fix. The batch cannot be reverted. Notify the multisig, and ask the guardian to stop deposits
            (docs/guides/operate/runbook.md#stop-and-resume-deposits) immediately. Stop approving batches by setting
            `roles.certifier: false`.
          runbook: ops/prometheus/alerts.yml#invalidbatchfinal
      - alert: ProofRejected
        expr: >-
          increase(relayer_rejections_total{part="challenger",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}[30m])
          > 0 or
          (relayer_rejections_total{part="challenger",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}
          > 0 unless
          relayer_rejections_total{part="challenger",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}
          offset 30m)
        labels:
          severity: critical
        annotations:
          summary: >-
            The rollup contract rejected a fraud proof
          description: >-
            Meaning. The rollup contract rejected your fraud proof, and the reason was not that another challenger was
            faster.

            Impact. An invalid batch may remain unchallenged. It is also possible that your relayer's copy of the state
            is wrong.

            Diagnosis. The alert's `code` label is the contract's error. Keep the log and the database. On a second
            machine, run `npx hardhat layer2:challenge --network bsc --dry-run` to check the batch independently.

            Fix. If the second machine also finds the batch invalid, run the task without `--dry-run` and alert the
            other validators. In either case, report the rejection as described in the security policy (SECURITY.md). If
            no challenger can prove the batch invalid, ask the guardian to stop deposits
            (docs/guides/operate/runbook.md#stop-and-resume-deposits).
          runbook: ops/prometheus/alerts.yml#proofrejected
      - alert: RollupFrozen
        expr: >-
          relayer_problem{problem="RollupFrozen"} == 1
        labels:
          severity: critical
        annotations:
          summary: >-
            The rollup is permanently frozen
          description: >-
            Meaning. The rollup has been frozen permanently. Anyone can freeze it after no batch was posted, or the L1
            queue was not served, for a day plus a full challenge period.

            Impact. No more batches can be posted, and batches that were not final are rolled back. Users can still
            withdraw their balances from the last final state.

            Diagnosis. Confirm it with the `layer2:status` task.

            Fix. A frozen rollup cannot be restarted. Stop the sequencer and the validators' rollup roles. Tell users to
            withdraw through the escape hatch (docs/concepts/withdrawals.md), for example with `npx hardhat
            layer2:escape --network bsc`.
          runbook: ops/prometheus/alerts.yml#rollupfrozen
      - alert: RollupOverdue
        expr: >-
          relayer_problem{problem="RollupOverdue"} == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: >-
            The rollup is overdue, and can be frozen unless a batch is posted
          description: >-
            Meaning. No batch has been posted for a day, or the L1 queue has not been served for that long.

            Impact. Any account that pays the bond can now post batches, which rolls back the sequencer's unposted
            transactions. After a further challenge period, anyone can freeze the rollup (RollupFrozen) permanently.

            Diagnosis. `status` shows the time from which it can be frozen.

            Fix. If you run the sequencer, see BatchesNotPosted. Otherwise, contact its operator, and see The sequencer
            is offline for a long time (docs/guides/operate/runbook.md#the-sequencer-is-offline-for-a-long-time).
          runbook: ops/prometheus/alerts.yml#rollupoverdue
      - alert: RollupNotFollowed
        expr: >-
          time() - relayer_last_progress_timestamp_seconds{part="rollup"} > 600
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: >-
            A relayer has stopped re-executing rollup batches
          description: >-
            Meaning. The relayer has made no progress in following the rollup for ten minutes.

            Impact. It cannot approve batches or detect invalid ones.

            Diagnosis. Read the log lines with `"part":"node"`, and run `doctor`. The usual cause is an RPC endpoint
            that does not serve old block bodies or blobs. If the rollup is busy, the machine may also be too slow
            (docs/guides/operate/sizing.md#size-the-machine), especially if the log says `native secp256k1 library is
            missing`.

            Fix. Add an RPC endpoint that serves the missing data, and restart. If `doctor` reports that the machine is
            too slow, follow its suggestion.
          runbook: ops/prometheus/alerts.yml#rollupnotfollowed
      - alert: Layer2ThreadEnded
        expr: >-
          increase(relayer_rejections_total{part="layer 2 thread"}[30m]) > 0 or (relayer_rejections_total{part="layer 2
          thread"} > 0 unless relayer_rejections_total{part="layer 2 thread"} offset 30m)
        labels:
          severity: warning
        annotations:
          summary: >-
            The layer 2 worker thread exited and was restarted
          description: >-
            Meaning. The worker thread that executes the rollup crashed. The relayer started a new one, which continues
            from the state on disk.

            Impact. Nothing is sequenced or challenged while the thread is down. Treat this as critical if it happens
            repeatedly.

            Diagnosis. The log line `layer 2 thread ended, replacing it` contains the error.

            Fix. If the thread ran out of memory, raise Node's `--max-old-space-size`, or lower the sequencer's
            `receipts` and `mempool` settings. Report any other cause as a bug.
          runbook: ops/prometheus/alerts.yml#layer2threadended
      - alert: QueueWaits
        expr: >-
          min_over_time(relayer_rollup_queue_waiting[30m]) > 0 and on (instance, chain)
          changes(relayer_rollup_batch{state="latest"}[30m]) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            The L1 queue has pending entries, but no batch was posted in 30 minutes
          description: >-
            Meaning. Deposits or forced transactions have been waiting in the L1 queue for 30 minutes, and no batch was
            posted in that time.

            Impact. Deposits do not arrive. After a day, any account that has paid the sequencer bond can post batches.
            After a further challenge period, anyone can freeze the rollup (RollupFrozen).

            Diagnosis. Run the `layer2:status` task. If you operate the sequencer, treat this as critical and run `npm
            run site -- status`.

            Fix. Restart the sequencer, or contact its operator. If it will not return, start another one before the
            rollup can be frozen.
          runbook: ops/prometheus/alerts.yml#queuewaits
      - alert: BatchesNotCertified
        expr: >-
          (relayer_rollup_batch{state="applied"} - on (instance, service, chain)
          relayer_rollup_batch{state="certified"}) > 100 or (relayer_rollup_batch{state="applied"} > 100 and on
          (instance) relayer_role{role="certifier"} == 1 unless on (instance, chain)
          relayer_rollup_batch{state="certified"})
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: >-
            More than 100 re-executed batches have not been certified
          description: >-
            Meaning. More than 100 batches that your relayer has re-executed have not been approved (certified) by a
            quorum of validators.

            Impact. The rollup continues, and finality and withdrawals do not depend on approvals. In games with a wager
            above the site's `certifiedAbove` setting, moves that reveal a secret are delayed until shortly before their
            deadline.

            Diagnosis. Check that two thirds of the validators run the certifier role, and that at least one of them has
            `send: true` and a funded sender.

            Fix. Bring the missing certifiers back online, or fund the sender.
          runbook: ops/prometheus/alerts.yml#batchesnotcertified
      - alert: ChallengeMissed
        expr: >-
          increase(relayer_challenges_missed_total[1h]) > 0 or (relayer_challenges_missed_total > 0 unless
          relayer_challenges_missed_total offset 1h)
        labels:
          severity: critical
        annotations:
          summary: >-
            The watchtower did not respond in time to a dispute with an outdated channel state
          description: >-
            Meaning. Someone submitted an outdated state in a state channel dispute, and your watchtower did not respond
            with the newer state before the deadline.

            Impact. The outdated state stands, so the player who relied on your watchtower may lose funds.

            Diagnosis. The log line `challenge missed` identifies the channel. Check the sender's balance,
            `maxGasPriceGwei` and the RPC endpoints. The watchtower also responds at most three times for each channel.

            Fix. The result cannot be reversed. Fix the cause to protect other channels, and inform the player.
          runbook: ops/prometheus/alerts.yml#challengemissed
  - name: supervisor
    rules:
      - alert: ServiceNotReady
        expr: >-
          site_service_ready == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: >-
            The site's {{ $labels.service }} service is not ready
          description: >-
            Meaning. One of a site's services has failed its readiness check for five minutes.

            Impact. That service's features are unavailable. For example, without the sponsor, new players get no
            account and withdrawals take the full challenge period.

            Diagnosis. Run `npm run site -- status`. It shows the reason, and the last output of a service that has
            exited.

            Fix. Resolve the reported reason. If the sponsor's balance is too low, send BNB to the address shown. An
            indexer can take hours to catch up or backfill, and needs no action. If it reports `STORE_INCOMPATIBLE`,
            rebuild it (docs/guides/operate/host-site.md#rebuild-the-indexer).
          runbook: ops/prometheus/alerts.yml#servicenotready
      - alert: ServiceRestarts
        expr: >-
          increase(site_service_restarts_total[30m]) > 2
        labels:
          severity: warning
        annotations:
          summary: >-
            The site's {{ $labels.service }} service keeps restarting
          description: >-
            Meaning. One of a site's services has exited at least three times in 30 minutes.

            Impact. The supervisor restarts it after 1 to 30 seconds each time, and its features are unavailable in
            between.

            Diagnosis. The log line `service ended` gives the reason.

            Fix. Resolve that reason. RelayerDown and SequencerFails explain the error codes.
          runbook: ops/prometheus/alerts.yml#servicerestarts
  - name: proxy
    rules:
      - alert: ProxyDown
        expr: >-
          up{job="proxy"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            Prometheus cannot reach the site's reverse proxy
          description: >-
            Meaning. Prometheus has not received the metrics of the site's reverse proxy for a minute.

            Impact. If the proxy is not running, nobody can reach the site.

            Diagnosis. Read the proxy's log, for example with `journalctl -u cos-gamenet-proxy`.

            Fix. Resolve the reported error (docs/guides/operate/reverse-proxy.md#troubleshooting), and start the proxy.
            If you have changed its metrics port, change the target of the `proxy` job in Prometheus too.
          runbook: ops/prometheus/alerts.yml#proxydown
      - alert: MachineDown
        expr: >-
          haproxy_server_status{proxy="first_web_sockets", state="DOWN"} == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: >-
            The web server of one of the site's machines ({{ $labels.server }}) is down
          description: >-
            Meaning. On a site with several machines (docs/guides/operate/several-machines.md), one machine's web server
            has failed the reverse proxy's health check for two minutes. The `server` label counts the web machines in
            `site.yaml`, so `web2` is the second.

            Impact. The other machines serve its visitors, and have less capacity left for another failure.

            Diagnosis. Run `npm run site -- status` on a working machine, which lists the machines that do not respond.
            If the failed machine is up, run the same command there, and check the private network.

            Fix. Start the machine again, or replace it with one that has the same address and files. It needs no repair
            of its data.
          runbook: ops/prometheus/alerts.yml#machinedown
      - alert: CertificateExpiring
        expr: >-
          proxy_certificate_expiry_timestamp_seconds - time() < 10 * 86400
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: >-
            The TLS certificate of {{ $labels.domain }} is missing or expires within ten days
          description: >-
            Meaning. The reverse proxy has no TLS certificate for the domain in the `domain` label, or serves one that
            expires within ten days. Renewal starts well before that, so it has failed repeatedly.

            Impact. Once the main domain's certificate expires, browsers refuse to open the site. If it is the files
            domain's, third-party boards and uploaded files do not load. Neither domain affects the other's certificate.

            Diagnosis. Run `npm run site -- doctor`, which also checks the version of lego. Search the proxy's log for
            `certificate not renewed`, which includes lego's output, and for `certificate not installed`.

            Fix. Correct the DNS records or open port 80
            (docs/guides/operate/reverse-proxy.md#the-certificate-is-not-issued). If you supply your own certificate,
            replace the file in `proxy.certificate` or `proxy.filesCertificate`. The proxy needs no restart in either
            case. If the files domain is lost, set `filesOrigin` to a new one, and restart the proxy and the site.
          runbook: ops/prometheus/alerts.yml#certificateexpiring
  - name: sequencer
    rules:
      - alert: SequencerCannotPost
        expr: >-
          relayer_problem{problem="SequencerCannotPost"} == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: >-
            The sequencer has lost its bond or its admission, or is leaving
          description: >-
            Meaning. The sequencer's account is not admitted, has code, has not paid the full bond, or has announced
            that it is leaving. A bond disappears when one of the sequencer's batches is proven invalid.

            Impact. The rollup contract rejects the sequencer's batches, so confirmed transactions are not posted.

            Diagnosis. `status` shows which of these applies.

            Fix. Follow the entry below that matches.

            - The bond was slashed. Find the cause of the invalid batch first, because the next bond would be slashed
            too. Then run `layer2:bond` with the sequencer's key.

            - The account has code. The rollup accepts no batches from a contract, or from an account with an EIP-7702
            delegation. Remove the delegation, or admit and bond a new key.

            - The account is not admitted. Ask the holder of the `ROLLUP_ADMIN` role to call `setSequencer`.

            - The account is leaving. It can post again only after it has withdrawn the bond and paid it again. If you
            did not announce this, the key has been stolen.
          runbook: ops/prometheus/alerts.yml#sequencercannotpost
      - alert: BatchesNotPosted
        expr: >-
          ((relayer_l2_batch{stage="sealed"} unless on (instance, service) relayer_l2_leader == 0) - on (instance)
          relayer_l2_batch{stage="posted"}) > 0 and on (instance) changes(relayer_l2_batch{stage="posted"}[15m]) == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: >-
            The sequencer's batches are not being posted to layer 1
          description: >-
            Meaning. The sequencer has completed batches, but has not posted any to BSC for 15 minutes.

            Impact. Transactions that were confirmed to players exist only on the sequencer's disk. Once `maxUnposted`
            batches are waiting, the sequencer rejects new transactions.

            Diagnosis. Search the log for `batch rejected by layer 1`. Run `doctor` to check the sequencer's balance,
            bond and admission. If you post blobs, check the blob fee too.

            Fix. Fund the account, pay the bond, or raise `maxGasPriceGwei` or `maxBlobGasPriceGwei`. If you post blobs,
            send nothing else from the sequencer's account, because nodes do not accept blob and ordinary transactions
            from one account at the same time.
          runbook: ops/prometheus/alerts.yml#batchesnotposted
      - alert: TimeoutsSuspended
        expr: >-
          sum by (instance) (increase(relayer_l2_timeouts_suspended_seconds_total[1m])) > 20
        labels:
          severity: critical
        annotations:
          summary: >-
            The sequencer has suspended timeouts because moves may not reach it
          description: >-
            Meaning. For more than 20 seconds of the last minute, the sequencer timed out no games because players'
            moves might not have reached it.

            Impact. Players probably cannot play. Nobody loses on time, but abandoned games do not end and tables that
            never started are not refunded automatically, so their wagers stay locked.

            Diagnosis. Run `npm run site -- status`, or request `/timeouts` from the sequencer's own port. Both show the
            cause and the probe's error. The `cause` label of `relayer_l2_timeouts_suspended_seconds_total` shows
            earlier outages.

            Fix. Timeouts resume by themselves once the cause is gone. A leader with a ready standby hands over
            (docs/guides/operate/failover.md#how-failover-works) after 15 seconds, in case the cause is on its own
            machine. A game in which a player moved late can stay open for hours afterwards, because the opponent gets
            extra time (docs/specification/sequencer.md#extra-time-after-a-late-move).

            - `unreachable`: check the reverse proxy, its certificate and the DNS record of `origin`, and look for a
            flood of requests. If players can connect but the sequencer cannot, allow this machine to reach its own
            public address, or map the name to the proxy in `/etc/hosts`. For a private certificate authority, set
            `NODE_EXTRA_CA_CERTS`. If `doctor` reports that `origin` is not set, add it to `site.yaml` and restart the
            site.

            - `layer1`: the RPC endpoints are failing, and players get `L1_UNAVAILABLE`. Run `doctor`, and add another
            provider.

            - `stalled`: check the disk of the sequencer's directory, and the machine's CPU load.

            - `full`: see BatchesNotPosted.

            - `recovering`: wait until the sequencer has replayed its log.
          runbook: ops/prometheus/alerts.yml#timeoutssuspended
      - alert: SequencerOnReserve
        expr: >-
          max_over_time(relayer_l2_on_reserve[5m]) == 1
        labels:
          severity: critical
        annotations:
          summary: >-
            The sequencer is low on gas, and accepts only withdrawals and games in progress
          description: >-
            Meaning. The sequencer's balance is down to its gas reserve
            (docs/specification/sequencer.md#the-gas-reserve).

            Impact. Withdrawals, games in progress and the L1 queue continue, and use up the reserve within hours.
            Transfers, new games and new accounts are rejected with `RATE_LIMITED`.

            Diagnosis. The log line `sequencer is down to its gas reserve` has the balance and the amount that is
            needed. `status` shows the account's address.

            Fix. Send BNB to that address. The sequencer notices it within seconds. To spend less on free traffic, lower
            `sequencer.quotas.dailyGas`.
          runbook: ops/prometheus/alerts.yml#sequenceronreserve
      - alert: SequencerBusy
        expr: >-
          sum by (instance) (increase(relayer_l2_rejections_total{code="BUSY"}[10m])) > 100
        labels:
          severity: warning
        annotations:
          summary: >-
            The sequencer is rejecting transactions because it is busy
          description: >-
            Meaning. The sequencer rejected more than 100 transactions with the code `BUSY` in ten minutes.

            Impact. Players' moves and transfers are delayed or fail.

            Diagnosis. Check `/ready` to see whether the sequencer is still recovering after a restart. Then check
            `relayer_l2_batch` for unposted batches, and `relayer_l2_waiting` for a full mempool.

            Fix. Wait for a recovery to finish. For unposted batches, see BatchesNotPosted. If the mempool is full,
            raise the `mempool` limits or use a faster machine.
          runbook: ops/prometheus/alerts.yml#sequencerbusy
      - alert: SequencerFails
        expr: >-
          increase(relayer_rejections_total{part="sequencer",code!~"ENDPOINT_.*|PROOF_.*|DATA_UNAVAILABLE"}[30m]) > 5
        labels:
          severity: critical
        annotations:
          summary: >-
            The sequencer is repeatedly failing with {{ $labels.code }}
          description: >-
            Meaning. The sequencer reported the same error more than five times in 30 minutes.

            Impact. It may have stopped confirming transactions or posting batches.

            Diagnosis. Read the alert's `code` label and the matching error in the log.

            Fix. Follow the entry below for the code.

            - `LOG_LOCKED`: another process is using the sequencer's directory. Stop one of the two.

            - `LOG_FAILED`: the disk rejects writes, so no more transactions are confirmed. Repair the disk or free up
            space.

            - `LOG_CORRUPT`: the sequencer's data is damaged. Restore a backup
            (docs/guides/operate/backup.md#restore-a-backup), or see The sequencer has lost its disk
            (docs/guides/operate/runbook.md#the-sequencer-has-lost-its-disk).

            - `FOREIGN_BATCH`: another process has posted a batch with this key, or the directory is an outdated copy.
            Stop the other process, and start once with `takeOver: true` in the sequencer's settings.

            - `TAKEOVER_REQUIRED`: the log is empty, copied or restored, so another sequencer may be running with this
            key. Check that `directory` or `postgres` is right. If it is, stop the other sequencer and start once with
            `takeOver: true`.

            - `LOG_DIVERGED`: the chain has a different result for one of this sequencer's batches, or has gone back to
            a state older than the sequencer's log. Keep the directory, and compare the chain with the log's error
            before you restart.

            - `POSTING_REJECTED`: the rollup is frozen, a batch was proven invalid, or the account is not admitted or
            has no bond. The message says which.

            - `BLOBS_NOT_TAKEN`: the chain does not support blobs. Set `mode: calldata`.

            - `BLOB_FEE_TOO_HIGH`: wait for the blob fee to fall, or raise `maxBlobGasPriceGwei`.
          runbook: ops/prometheus/alerts.yml#sequencerfails
      - alert: SequencerDutyFailing
        expr: >-
          sum by (instance, duty) (increase(relayer_l2_duty_failing_seconds_total[3m])) > 60
        labels:
          severity: critical
        annotations:
          summary: >-
            The sequencer keeps failing at its duty {{ $labels.duty }}
          description: >-
            Meaning. For more than a minute of the last three, the leading sequencer has failed at the duty
            (docs/specification/sequencer.md#duties-and-handovers) in the alert's `duty` label. It would have handed
            over after 15 seconds, so there is no ready standby, or the backoff after an earlier handover is still
            running.

            Impact. With `sign` and `post`, batches do not reach BSC, and games stop once too many are waiting. With
            `follow`, players cannot get current proofs for withdrawals. With any other duty, they probably cannot play.

            Diagnosis. Request `/timeouts` from the sequencer's own port, which lists the `failing` duties. Request
            `/ready` from each standby to see why it is not ready.

            Fix. Repair the cause. If a standby is ready and you know that its machine works, restart the leader, which
            hands over without waiting for the backoff.

            - `reach`, `read`, `execute`: see TimeoutsSuspended.

            - `lease`, `log`: check the connection to the database, or the disk of a log in files.

            - `sign`: check the remote signer, and this machine's connection to it.

            - `post`: see BatchesNotPosted. Add another RPC provider if yours rejects or drops transactions.

            - `recover`, `follow`: the log has the error. Usually an RPC endpoint does not serve a block, or the disk is
            full.
          runbook: ops/prometheus/alerts.yml#sequencerdutyfailing
      - alert: SequencerHandedOver
        expr: >-
          sum by (instance, duty) (increase(relayer_l2_handovers_total[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: >-
            A sequencer handed over to a standby while its duty {{ $labels.duty }} was failing
          description: >-
            Meaning. In the last 15 minutes, a leader gave its lease to a standby while the duty in the alert's `duty`
            label was failing.

            Impact. Players may have seen a pause. The former leader's machine probably still has the fault, even if it
            now reports that it is ready, because a standby cannot test every duty.

            Diagnosis. Search the former leader's log for `sequencer handed over to a standby`, and read the errors
            before it. If the processes take turns, the cause is one that they share, such as the reverse proxy or a
            flood of requests.

            Fix. Repair the cause as described for SequencerDutyFailing.
          runbook: ops/prometheus/alerts.yml#sequencerhandedover
      - alert: SequencerHasNoLeader
        expr: >-
          relayer_problem{problem="SequencerHasNoLeader"} == 1
        for: 90s
        labels:
          severity: critical
        annotations:
          summary: >-
            No sequencer process is serving players
          description: >-
            Meaning. The sequencer runs on PostgreSQL, and two checks a minute apart found that no process holds its
            lease. A takeover (docs/guides/operate/failover.md#how-failover-works) normally takes a few seconds.

            Impact. Players cannot move, pay or read their balances. Acknowledged transactions are safe, and nobody
            loses a game on time.

            Diagnosis. Run `status` on each machine, and search the logs for `sequencer stepped down` and
            `STORE_UNAVAILABLE`.

            Fix. A process takes over by itself once the cause is gone.

            - The database is unreachable. Restore it or promote its synchronous replica. Do not promote an asynchronous
            one while the primary can still be recovered, because it may lack acknowledged transactions.

            - Commits hang. A primary confirms nothing while it has no synchronous replica. `doctor` reports this. Start
            the replica.

            - Every process is `recovering`. Wait until one has replayed the log. If they cannot read BSC, see
            EndpointFails.
          runbook: ops/prometheus/alerts.yml#sequencerhasnoleader
      - alert: SequencerHasNoStandby
        expr: >-
          relayer_problem{problem="SequencerHasNoStandby"} == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            No standby is ready to take over from the sequencer
          description: >-
            Meaning. The sequencer runs on PostgreSQL, but for ten minutes no second process has been ready to take
            over.

            Impact. If the leader fails or is upgraded, games pause until a process has started and replayed the log.

            Diagnosis. Check that the standby is running. Its `/ready` route says what it is waiting for.

            Fix. Start a standby (docs/guides/operate/failover.md#add-a-standby), or repair its connection to the
            database, to BSC or to its remote signer. If it exited with `DATA_TOO_NEW`, upgrade it. If it exited with
            `LOG_DIVERGED`, it computes another state than the leader does. Keep the leader running, and report the bug
            (SECURITY.md) with both versions.
          runbook: ops/prometheus/alerts.yml#sequencerhasnostandby
      - alert: SequencerStandbyLags
        expr: >-
          relayer_l2_standby_lag_seconds > 30
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            A standby is not keeping up with the sequencer's log
          description: >-
            Meaning. For five minutes, a standby has been more than 30 seconds behind the end of the sequencer's log.

            Impact. It cannot take over until it has caught up.

            Diagnosis. After a start, a standby replays the log from a checkpoint, which can take several minutes.
            Otherwise, check its machine's CPU load, and search its log for `STORE_UNAVAILABLE`.

            Fix. Give the standby a machine that is as fast as the leader's, because it executes the same transactions.
            To shorten starts, lower `checkpointBytes`.
          runbook: ops/prometheus/alerts.yml#sequencerstandbylags
      - alert: SequencerLostFrames
        expr: >-
          relayer_l2_log_frames_lost_total > 0
        labels:
          severity: critical
        annotations:
          summary: >-
            The database has lost transactions that the sequencer acknowledged
          description: >-
            Meaning. A part of the sequencer's log that the database had confirmed is gone. This happens when an
            asynchronous replica is promoted, or when an older copy is restored while a sequencer is running.

            Impact. Transactions that were acknowledged but not yet posted are lost, so some players' moves and payments
            are undone. Posted batches and the funds on BSC are not affected.

            Diagnosis. Search the log for `acknowledged frames are missing from the log`, and find out what happened to
            the database at that time. Run `doctor`, which warns if there is no synchronous replica.

            Fix. The alert ends when the process that reported it restarts.

            1. Stop all of the sequencer's processes.

            2. Start one of them. If it exits with `FOREIGN_BATCH`, the lost part included a posted batch, so start it
            once with `takeOver: true` in the sequencer's settings.

            3. Start the others, and tell your players that the transactions of that moment may have been undone.

            4. Make the replication synchronous (docs/guides/operate/postgresql.md#prepare-the-database).
          runbook: ops/prometheus/alerts.yml#sequencerlostframes
  - name: sponsor
    rules:
      - alert: SponsorBudgetLow
        expr: >-
          relayer_sponsor_budget_left_ratio < 0.1
        labels:
          severity: warning
        annotations:
          summary: >-
            The sponsor has spent more than 90% of today's budget for {{ $labels.purpose }}
          description: >-
            Meaning. The sponsor has spent more than 90% of one of its daily budgets. The budgets reset at midnight UTC.

            Impact. When the budget is used up, the sponsor stops paying for that purpose until the reset.

            Diagnosis. The alert's `purpose` label is `accounts`, `gifts`, `exits`, `reverts`, `forces`, `quests` or
            `names`. Treat `forces` as critical. It pays to force players' transactions through BSC, which is needed
            only when the sequencer fails to post them.

            Fix. For `forces`, check the sequencer. If demand has grown, raise `sponsor.dailyAccounts`,
            `sponsor.dailyGifts` or `sponsor.dailyGas`. If a few IP addresses use most of the budget, lower
            `sponsor.accountsPerIp` or `sponsor.ipPercent`, or raise `web.tokenDifficulty`.
          runbook: ops/prometheus/alerts.yml#sponsorbudgetlow
      - alert: ExitsNotFilled
        expr: >-
          relayer_sponsor_exits{state="offered"} > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            Fast withdrawals have been waiting for the sponsor for 15 minutes
          description: >-
            Meaning. Fast withdrawals have been waiting for the sponsor to pay them for 15 minutes.

            Impact. The players are still paid in full, but only after the challenge period.

            Diagnosis. Compare the withdrawals with the sponsor's balance and with `sponsor.maxFastWithdrawal`. Also
            check whether gas costs more than the withdrawal fee and the daily gas budget can cover. Fills also stop
            until midnight UTC once reverted fills have exceeded their budget
            (docs/specification/services/sponsor.md#budgets), so look for `fast withdrawal reverted` warnings.

            Fix. Send BNB to the sponsor, or raise `sponsor.maxFastWithdrawal`. If gas is the problem, raise
            `sponsor.exitFee`. If the budget is spent, raise `sponsor.dailyGas`.
          runbook: ops/prometheus/alerts.yml#exitsnotfilled
  - name: push
    rules:
      - alert: PushFails
        expr: >-
          sum by (instance, host) (increase(push_notifications_total{result="failed"}[6h])) >= 5 and sum by (instance,
          host) (increase(push_notifications_total{result="failed"}[1h])) > sum by (instance, host)
          (increase(push_notifications_total[1h])) / 2
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            Most push notifications to {{ $labels.host }} fail
          description: >-
            Meaning. More than half of the last hour's notifications to one browser vendor have failed, and there were
            at least five such failures in the last six hours. If `host` is `unlisted`, browsers use a push service that
            `push.hosts` does not allow.

            Impact. Players with that browser are not notified of their turns and invitations. Games continue.

            Diagnosis. Look for these lines in the log of the `push` service:

            - `a push service rejected a notification` has the vendor's `status` and `reason`.

            - `failed to send a notification` means that the vendor could not be reached.

            - `push endpoint not allowed` names the unlisted `host`.

            Fix. If the vendor rejects the site's token, check the system clock, and that `origin` is the site's HTTPS
            address. If it cannot be reached, allow outbound HTTPS. Add an unlisted host to `push.hosts` and restart,
            but only after you have confirmed that it belongs to a browser vendor, because any player can submit any
            host. Your list replaces the default one, so first copy that from `config.example.yaml`
            (services/config.example.yaml).
          runbook: ops/prometheus/alerts.yml#pushfails
  - name: bots
    rules:
      - alert: BotsDutyFailing
        expr: >-
          rate(bots_duty_failing_seconds_total[5m]) > 1 / 3
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            The bots keep failing at the duty {{ $labels.duty }}
          description: >-
            Meaning. For five minutes, the bots service has failed at one of its duties
            (docs/specification/services/bots.md#restarts-and-several-machines) for more than a third of the time.

            Impact. Bots move late, or lose on time. Their tables have no wagers. On a site with several machines,
            another machine takes the games over if it can play them.

            Diagnosis. For the duty `start`, search the log for `bot game failed`. For `read`, check the connection from
            this machine to the sequencer. For `move`, check that connection and the database.

            Fix. Restore the connection. If nothing else is failing, restart the site on this machine.
          runbook: ops/prometheus/alerts.yml#botsdutyfailing
  - name: live
    rules:
      - alert: RefereeLags
        expr: >-
          sum by (instance) (rate(live_tick_lateness_seconds_bucket{le="0.01"}[5m])) < 0.95 * sum by (instance)
          (rate(live_tick_lateness_seconds_count[5m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            More than 5% of the ticks of real-time matches are over 10 ms late
          description: >-
            Meaning. For five minutes, the referee (docs/specification/services/live.md#ticks-and-overload) has sealed
            more than 5% of its ticks over 10 ms late.

            Impact. Real-time matches stutter. If it gets worse, they slow down, new matches are refused, and a match
            that would outlast its table is refunded.

            Diagnosis. On the dashboard, compare the CPU usage of the `live` service with its number of rooms. If it is
            close to one core, the referee has too many matches, or a listed game's rules are expensive. If it is low,
            other processes or the host's other virtual machines are taking the CPU.

            Fix. Lower `live.maxRooms`, or remove the expensive game from `files.listed`, and restart the site. If other
            processes are the cause, move them away or add cores.
          runbook: ops/prometheus/alerts.yml#refereelags
