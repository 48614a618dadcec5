/* eslint-disable project/hints -- These texts go into alerts.yml and the reference, and no program prints them. */
import type { Alert } from "../../runtime/declared/alerts";

/** The alerts on the process itself, its disk, its store and its signers. They also watch a site's processes. */
export const PROCESS_ALERTS: readonly Alert[] = [
  {
    name: "Watchdog",
    severity: "none",
    expression: "vector(1)",
    summary: "This alert always fires, to show that alerts are being delivered",
    meaning:
      "This alert always fires. It is a dead man's switch: Alertmanager sends it to a heartbeat monitor on another " +
      "machine, which notifies you when it stops arriving.",
    impact: "While it does not arrive, you probably receive no other alert either.",
    diagnosis:
      "Check that the machine is up and online, and that Prometheus and Alertmanager are running. Alertmanager's log " +
      "shows failed notifications.",
    fix:
      "Restart the program that stopped, or correct the `heartbeat` receiver. Never silence this alert. See [Send " +
      "notifications](docs/guides/operate/monitoring.md#send-notifications).",
  },
  {
    name: "RelayerDown",
    severity: "critical",
    expression: 'up{job=~"relayer.*"} == 0 or absent(up{job="relayer"})',
    for: "2m",
    summary: "Prometheus cannot reach a relayer or site",
    meaning: "Prometheus has been unable to scrape the relayer or site for two minutes.",
    impact:
      "A stopped validator signs nothing. Messages keep flowing while the others form a quorum, but you are jailed " +
      "after missing more than 30 of the last 100 liveness checks. If a site is down, its players cannot play.",
    diagnosis:
      "Check whether the process is running, and read the end of its log. If it is running, check the [scrape " +
      "configuration](docs/guides/operate/monitoring.md#troubleshooting).",
    fix: [
      "Start the process. If it exits again, look up its error code below.",
      "- `CONFIG_INVALID`: correct the setting that the message identifies.",
      "- `FILE_UNUSABLE`: the disk is full, or the process lacks permission for a file. The message says which.",
      "- `STORE_LOCKED` or `LOG_LOCKED`: another process is using the SQLite database or the sequencer's " +
        "directory. Stop one of the two processes.",
      "- `DATA_TOO_NEW`, `STORE_INCOMPATIBLE` or `CONTRACTS_INCOMPATIBLE`: the data or the contracts belong to " +
        "[another release or deployment](docs/concepts/releases.md#programs-check-before-they-change-anything), " +
        "which the message names.",
      "- `STATE_DAMAGED`: check the disk, and delete `rollup.directory` while the process is stopped.",
    ],
  },
  {
    name: "RelayerNotReady",
    severity: "warning",
    expression: "relayer_ready == 0",
    for: "5m",
    summary: "A relayer is not ready. See /ready for the reasons",
    meaning: "The process is running, but its readiness check has failed for five minutes.",
    impact:
      "At least one of its tasks is not working. Treat this as critical if [StoreDown](#storedown) or " +
      "[FinalityStalled](#finalitystalled) also fires.",
    diagnosis: "Run `curl localhost:7400/ready`, or use port 7481 for a site. The response lists the reasons.",
    fix:
      "Resolve the listed reasons. A sequencer that is recovering from its log needs no action, but can take several " +
      "minutes.",
  },
  {
    name: "RelayerRestarts",
    severity: "warning",
    expression: 'changes(process_start_time_seconds{job=~"relayer.*"}[30m]) > 2',
    summary: "A relayer restarted at least three times in 30 minutes",
    meaning: "The process has restarted at least three times in 30 minutes.",
    impact: "It misses signatures and deliveries during each restart.",
    diagnosis:
      "Read the last log lines before each exit. Also check the system log for out-of-memory kills, and the free " +
      "disk space.",
    fix:
      "Add memory or disk space if either ran out. For error codes, see [RelayerDown](#relayerdown) and " +
      "[SequencerFails](#sequencerfails).",
  },
  {
    name: "StateUnknown",
    severity: "warning",
    expression: 'relayer_problem{problem="StateUnknown"} == 1',
    for: "15m",
    summary: "The state of the {{ $labels.check }} cannot be read, so its alerts cannot fire",
    meaning:
      "For 15 minutes, the process has been unable to read a state that it watches, such as the validator's status " +
      "or a balance. The `check` label says which.",
    impact:
      "New problems with that state go unnoticed. Alerts that were already firing continue until it can be read again.",
    diagnosis:
      "`status` shows the error. The usual cause is that none of a chain's RPC endpoints responds. The check of " +
      "scheduled calls also fails while blocks remain to be searched, as after the first start or an outage.",
    fix:
      "Run `doctor`, and fix what it reports. If the blocks to be searched include recent ones, a role member may be " +
      "flooding the logs to hide a call. Run `role:pending`, and notify the security council of any call that was " +
      "not announced.",
  },
  {
    name: "DiskSpaceLow",
    severity: "critical",
    expression: 'relayer_problem{problem="DiskSpaceLow"} == 1',
    for: "2m",
    summary: "The disk that holds {{ $labels.directory }} is almost full",
    meaning:
      "A disk that holds a data directory has less than 1 GB free, or 3 GB on a site. A sequencer's disk also needs " +
      "room for three times its `checkpointBytes`.",
    impact:
      "A site refuses uploads and chat, and deletes layer 2's oldest history. When the disk is full, a relayer stops " +
      "signing and a sequencer stops confirming transactions.",
    diagnosis:
      "The `directory` label names one of the data directories on that disk. Use `du` to find what is growing, " +
      "including logs and old container images.",
    fix: "Free up space or enlarge the disk. Do not delete a relayer's database or a sequencer's log.",
  },
  {
    name: "DiskFillingUp",
    severity: "warning",
    expression:
      "predict_linear(relayer_disk_free_bytes[6h], 3 * 86400) < 0 " +
      "and relayer_disk_free_bytes < 0.4 * relayer_disk_size_bytes",
    for: "1h",
    summary: "The disk that holds {{ $labels.directory }} will be full within three days",
    meaning:
      "A disk that holds a data directory is more than 60% full, and will be full within three days if the trend of " +
      "the last six hours continues.",
    impact: "There is none yet. See [DiskSpaceLow](#diskspacelow) for what happens next.",
    diagnosis:
      "The dashboard shows the free space over time. `status` shows only the current value. A node that is catching " +
      "up writes much faster than usual, but only until it has caught up.",
    fix: "Remove the cause of the growth, or enlarge the disk.",
  },
  {
    name: "StoreDown",
    severity: "critical",
    expression: "relayer_store_up == 0",
    for: "1m",
    summary: "A relayer cannot write to its database, so it cannot sign",
    meaning: "The relayer has been unable to write to its database for a minute.",
    impact: "It signs and sends nothing. Data that was already committed is not lost.",
    diagnosis:
      "For PostgreSQL, check that the server is running, has disk space and has free connections. After a " +
      "switchover, check that the URL's host name leads to the new primary. If the log says `Cannot connect " +
      "securely`, follow its advice and see [Encrypt the " +
      "connection](docs/guides/operate/postgresql.md#encrypt-the-connection). For SQLite, check whether the disk is " +
      "full or read-only.",
    fix:
      "Repair the database or the disk. The relayer resumes without a restart. If the database is corrupt, [restore " +
      "a backup](docs/guides/operate/backup.md#restore-a-backup).",
  },
  {
    name: "StoreSlow",
    severity: "warning",
    expression: "relayer_store_check_seconds > 1",
    for: "5m",
    summary: "A small database write takes more than one second",
    meaning: "A small database write has taken more than a second for five minutes.",
    impact: "Signing is slow, because every signature is written to the database before it is shared.",
    diagnosis: "Check the disk's latency, and look for other programs that write heavily to it.",
    fix: "Move those programs, or move the database to a faster disk.",
  },
  {
    name: "RemoteSignerDown",
    severity: "critical",
    expression: "relayer_remote_signer_up == 0",
    for: "3m",
    summary: "The remote signer of the key {{ $labels.key }} is unreachable or does not sign",
    meaning:
      "For three minutes, the [remote signer](docs/guides/operate/remote-signers.md) of a key has been unreachable, " +
      "has timed out, has rejected requests or has returned wrong signatures. The `key` label names the key's " +
      "setting.",
    impact:
      "Work that needs the key waits. Without its signing key, a validator misses liveness checks and can be jailed. " +
      "Without its sender key, a process sends no transactions, including batches, fraud proofs and challenge " +
      "responses.",
    diagnosis:
      "Run `doctor`, which asks the signer for a test signature. The log line `remote signer failed` has the " +
      "signer's own error message.",
    fix:
      "Start the signer, or [correct its settings](docs/guides/operate/remote-signers.md#troubleshooting). The " +
      "process continues by itself. Never start a second relayer with a copy of the signing key and a separate " +
      "database.",
  },
  {
    name: "RemoteSignerSlow",
    severity: "warning",
    expression: "rate(relayer_remote_signer_seconds_sum[10m]) / rate(relayer_remote_signer_seconds_count[10m]) > 1",
    for: "15m",
    summary: "The remote signer of the key {{ $labels.key }} takes more than one second per signature",
    meaning: "A remote signer has needed more than a second per signature on average for 15 minutes.",
    impact:
      "Messages and certificates are delayed. On a busy lane, the relayer can fall behind and miss liveness checks.",
    diagnosis: "Check the signer's CPU load, and the latency between it and the relayer.",
    fix:
      "Move the signer closer to the relayer, or give it more CPU. With Clef, [use a light " +
      "keystore](docs/guides/operate/remote-signers.md#signing-is-slow).",
  },
  {
    name: "LogDropped",
    severity: "warning",
    expression: "increase(relayer_log_lines_dropped_total[15m]) > 0",
    summary: "A relayer dropped log lines because its output is read too slowly",
    meaning: "The relayer discarded log lines because more than 4 MB of output was waiting to be read.",
    impact: "The relayer keeps working, but the discarded lines are lost.",
    diagnosis: "Check the program that reads the log, such as journald, Docker or a log shipper, and its disk.",
    fix: "Restart or speed up that program. If `logLevel` is `debug` or `trace`, set it back to `info`.",
  },
  {
    name: "EventLoopBlocked",
    severity: "warning",
    expression: 'nodejs_eventloop_lag_p99_seconds{job=~"relayer.*"} > 1',
    for: "10m",
    summary: "The event loop of a process is delayed by more than one second",
    meaning: "The event loop delay, which is 0.25 s when idle, has had a 99th percentile above 1 s for ten minutes.",
    impact: "The process responds slowly, and its requests may time out.",
    diagnosis: "Check whether this process or another program is using up the machine's CPU.",
    fix:
      "Move other programs off the machine. For a sequencer, lower its `quotas`, which limit the time spent on " +
      "transactions and game rules, or give it its own machine.",
  },
  {
    name: "MemoryHigh",
    severity: "warning",
    expression: 'process_resident_memory_bytes{job=~"relayer.*"} > 4e9',
    for: "15m",
    summary: "A process uses more than 4 GB of memory",
    meaning: "The process has used more than 4 GB of memory for 15 minutes.",
    impact: "The operating system may kill it.",
    diagnosis:
      "A sequencer keeps the whole rollup state in memory, so it can legitimately need this much. A validator keeps " +
      "that state on disk and caches at most `rollup.cacheMegabytes` of it, regardless of traffic. It also keeps an " +
      "index of the rest, which grows with the state.",
    fix:
      "For a sequencer, add memory and raise the rule's threshold. For a validator, check the cache size. If that " +
      "does not explain the usage, save the log, restart the process and report a bug.",
  },
];
