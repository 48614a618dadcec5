/* eslint-disable project/hints -- These texts go into alerts.yml and the reference, and no program prints them. */
import type { Alert } from "../../runtime/declared/alerts";

/** The alerts of a sequencer, whether it runs in a site or as a role of a relayer. */
export const SEQUENCER_ALERTS: readonly Alert[] = [
  {
    name: "SequencerCannotPost",
    severity: "critical",
    expression: 'relayer_problem{problem="SequencerCannotPost"} == 1',
    for: "2m",
    summary: "The sequencer has lost its bond or its admission, or is leaving",
    meaning:
      "The sequencer's account is not admitted, has code, has not paid the full bond, or has announced that it is " +
      "leaving. A bond disappears when one of the sequencer's batches is proven invalid.",
    impact: "The rollup contract rejects the sequencer's batches, so confirmed transactions are not posted.",
    diagnosis: "`status` shows which of these applies.",
    fix: [
      "Follow the entry below that matches.",
      "- **The bond was slashed.** Find the cause of the invalid batch first, because the next bond would be " +
        "slashed too. Then run `layer2:bond` with the sequencer's key.",
      "- **The account has code.** The rollup accepts no batches from a contract, or from an account with an " +
        "EIP-7702 delegation. Remove the delegation, or admit and bond a new key.",
      "- **The account is not admitted.** Ask the holder of the `ROLLUP_ADMIN` role to call `setSequencer`.",
      "- **The account is leaving.** It can post again only after it has withdrawn the bond and paid it again. If " +
        "you did not announce this, the key has been stolen.",
    ],
  },
  {
    name: "BatchesNotPosted",
    severity: "critical",
    expression:
      '((relayer_l2_batch{stage="sealed"} unless on (instance, service) relayer_l2_leader == 0) ' +
      '- on (instance) relayer_l2_batch{stage="posted"}) > 0 ' +
      'and on (instance) changes(relayer_l2_batch{stage="posted"}[15m]) == 0',
    for: "5m",
    summary: "The sequencer's batches are not being posted to layer 1",
    meaning: "The sequencer has completed batches, but has not posted any to BSC for 15 minutes.",
    impact:
      "Transactions that were confirmed to players exist only on the sequencer's disk. Once `maxUnposted` batches " +
      "are waiting, the sequencer rejects new transactions.",
    diagnosis:
      "Search the log for `batch rejected by layer 1`. Run `doctor` to check the sequencer's balance, bond and " +
      "admission. If you post blobs, check the blob fee too.",
    fix:
      "Fund the account, pay the bond, or raise `maxGasPriceGwei` or `maxBlobGasPriceGwei`. If you post blobs, send " +
      "nothing else from the sequencer's account, because nodes do not accept blob and ordinary transactions from " +
      "one account at the same time.",
  },
  {
    name: "TimeoutsSuspended",
    severity: "critical",
    expression: "sum by (instance) (increase(relayer_l2_timeouts_suspended_seconds_total[1m])) > 20",
    summary: "The sequencer has suspended timeouts because moves may not reach it",
    meaning:
      "For more than 20 seconds of the last minute, the sequencer timed out no games because players' moves might " +
      "not have reached it.",
    impact:
      "Players probably cannot play. Nobody loses on time, but abandoned games do not end and tables that never " +
      "started are not refunded automatically, so their wagers stay locked.",
    diagnosis:
      "Run `npm run site -- status`, or request `/timeouts` from the sequencer's own port. Both show the cause and " +
      "the probe's error. The `cause` label of `relayer_l2_timeouts_suspended_seconds_total` shows earlier outages.",
    fix: [
      "Timeouts resume by themselves once the cause is gone. A leader with a ready standby [hands " +
        "over](docs/guides/operate/failover.md#how-failover-works) after 15 seconds, in case the cause is on its own " +
        "machine. A game in which a player moved late can stay open for hours afterwards, because the opponent gets " +
        "[extra time](docs/specification/sequencer.md#extra-time-after-a-late-move).",
      "- `unreachable`: check the reverse proxy, its certificate and the DNS record of `origin`, and look for a " +
        "flood of requests. If players can connect but the sequencer cannot, allow this machine to reach its own " +
        "public address, or map the name to the proxy in `/etc/hosts`. For a private certificate authority, set " +
        "`NODE_EXTRA_CA_CERTS`. If `doctor` reports that `origin` is not set, add it to `site.yaml` and restart the " +
        "site.",
      "- `layer1`: the RPC endpoints are failing, and players get `L1_UNAVAILABLE`. Run `doctor`, and add another " +
        "provider.",
      "- `stalled`: check the disk of the sequencer's directory, and the machine's CPU load.",
      "- `full`: see [BatchesNotPosted](#batchesnotposted).",
      "- `recovering`: wait until the sequencer has replayed its log.",
    ],
  },
  {
    name: "SequencerOnReserve",
    severity: "critical",
    expression: "max_over_time(relayer_l2_on_reserve[5m]) == 1",
    summary: "The sequencer is low on gas, and accepts only withdrawals and games in progress",
    meaning: "The sequencer's balance is down to its [gas reserve](docs/specification/sequencer.md#the-gas-reserve).",
    impact:
      "Withdrawals, games in progress and the L1 queue continue, and use up the reserve within hours. Transfers, new " +
      "games and new accounts are rejected with `RATE_LIMITED`.",
    diagnosis:
      "The log line `sequencer is down to its gas reserve` has the balance and the amount that is needed. `status` " +
      "shows the account's address.",
    fix:
      "Send BNB to that address. The sequencer notices it within seconds. To spend less on free traffic, lower " +
      "`sequencer.quotas.dailyGas`.",
  },
  {
    name: "SequencerBusy",
    severity: "warning",
    expression: 'sum by (instance) (increase(relayer_l2_rejections_total{code="BUSY"}[10m])) > 100',
    summary: "The sequencer is rejecting transactions because it is busy",
    meaning: "The sequencer rejected more than 100 transactions with the code `BUSY` in ten minutes.",
    impact: "Players' moves and transfers are delayed or fail.",
    diagnosis:
      "Check `/ready` to see whether the sequencer is still recovering after a restart. Then check " +
      "`relayer_l2_batch` for unposted batches, and `relayer_l2_waiting` for a full mempool.",
    fix:
      "Wait for a recovery to finish. For unposted batches, see [BatchesNotPosted](#batchesnotposted). If the " +
      "mempool is full, raise the `mempool` limits or use a faster machine.",
  },
  {
    name: "SequencerFails",
    severity: "critical",
    expression:
      'increase(relayer_rejections_total{part="sequencer",code!~"ENDPOINT_.*|PROOF_.*|DATA_UNAVAILABLE"}[30m]) > 5',
    summary: "The sequencer is repeatedly failing with {{ $labels.code }}",
    meaning: "The sequencer reported the same error more than five times in 30 minutes.",
    impact: "It may have stopped confirming transactions or posting batches.",
    diagnosis: "Read the alert's `code` label and the matching error in the log.",
    fix: [
      "Follow the entry below for the code.",
      "- `LOG_LOCKED`: another process is using the sequencer's directory. Stop one of the two.",
      "- `LOG_FAILED`: the disk rejects writes, so no more transactions are confirmed. Repair the disk or free up " +
        "space.",
      "- `LOG_CORRUPT`: the sequencer's data is damaged. [Restore a " +
        "backup](docs/guides/operate/backup.md#restore-a-backup), or see [The sequencer has lost its " +
        "disk](docs/guides/operate/runbook.md#the-sequencer-has-lost-its-disk).",
      "- `FOREIGN_BATCH`: another process has posted a batch with this key, or the directory is an outdated copy. " +
        "Stop the other process, and start once with `takeOver: true` in the sequencer's settings.",
      "- `TAKEOVER_REQUIRED`: the log is empty, copied or restored, so another sequencer may be running with this " +
        "key. Check that `directory` or `postgres` is right. If it is, stop the other sequencer and start once with " +
        "`takeOver: true`.",
      "- `LOG_DIVERGED`: the chain has a different result for one of this sequencer's batches, or has gone back to " +
        "a state older than the sequencer's log. Keep the directory, and compare the chain with the log's error " +
        "before you restart.",
      "- `POSTING_REJECTED`: the rollup is frozen, a batch was proven invalid, or the account is not admitted or " +
        "has no bond. The message says which.",
      "- `BLOBS_NOT_TAKEN`: the chain does not support blobs. Set `mode: calldata`.",
      "- `BLOB_FEE_TOO_HIGH`: wait for the blob fee to fall, or raise `maxBlobGasPriceGwei`.",
    ],
  },
  {
    name: "SequencerDutyFailing",
    severity: "critical",
    expression: "sum by (instance, duty) (increase(relayer_l2_duty_failing_seconds_total[3m])) > 60",
    summary: "The sequencer keeps failing at its duty {{ $labels.duty }}",
    meaning:
      "For more than a minute of the last three, the leading sequencer has failed at the " +
      "[duty](docs/specification/sequencer.md#duties-and-handovers) in the alert's `duty` label. It would have " +
      "handed over after 15 seconds, so there is no ready standby, or the backoff after an earlier handover is still " +
      "running.",
    impact:
      "With `sign` and `post`, batches do not reach BSC, and games stop once too many are waiting. With `follow`, " +
      "players cannot get current proofs for withdrawals. With any other duty, they probably cannot play.",
    diagnosis:
      "Request `/timeouts` from the sequencer's own port, which lists the `failing` duties. Request `/ready` from " +
      "each standby to see why it is not ready.",
    fix: [
      "Repair the cause. If a standby is ready and you know that its machine works, restart the leader, which " +
        "hands over without waiting for the backoff.",
      "- `reach`, `read`, `execute`: see [TimeoutsSuspended](#timeoutssuspended).",
      "- `lease`, `log`: check the connection to the database, or the disk of a log in files.",
      "- `sign`: check the remote signer, and this machine's connection to it.",
      "- `post`: see [BatchesNotPosted](#batchesnotposted). Add another RPC provider if yours rejects or drops " +
        "transactions.",
      "- `recover`, `follow`: the log has the error. Usually an RPC endpoint does not serve a block, or the disk " +
        "is full.",
    ],
  },
  {
    name: "SequencerHandedOver",
    severity: "warning",
    expression: "sum by (instance, duty) (increase(relayer_l2_handovers_total[15m])) > 0",
    summary: "A sequencer handed over to a standby while its duty {{ $labels.duty }} was failing",
    meaning:
      "In the last 15 minutes, a leader gave its lease to a standby while the duty in the alert's `duty` label was " +
      "failing.",
    impact:
      "Players may have seen a pause. The former leader's machine probably still has the fault, even if it now " +
      "reports that it is ready, because a standby cannot test every duty.",
    diagnosis:
      "Search the former leader's log for `sequencer handed over to a standby`, and read the errors before it. If " +
      "the processes take turns, the cause is one that they share, such as the reverse proxy or a flood of requests.",
    fix: "Repair the cause as described for [SequencerDutyFailing](#sequencerdutyfailing).",
  },
  {
    name: "SequencerHasNoLeader",
    severity: "critical",
    expression: 'relayer_problem{problem="SequencerHasNoLeader"} == 1',
    for: "90s",
    summary: "No sequencer process is serving players",
    meaning:
      "The sequencer runs on PostgreSQL, and two checks a minute apart found that no process holds its lease. A " +
      "[takeover](docs/guides/operate/failover.md#how-failover-works) normally takes a few seconds.",
    impact:
      "Players cannot move, pay or read their balances. Acknowledged transactions are safe, and nobody loses a game " +
      "on time.",
    diagnosis:
      "Run `status` on each machine, and search the logs for `sequencer stepped down` and `STORE_UNAVAILABLE`.",
    fix: [
      "A process takes over by itself once the cause is gone.",
      "- **The database is unreachable.** Restore it or promote its synchronous replica. Do not promote an " +
        "asynchronous one while the primary can still be recovered, because it may lack acknowledged transactions.",
      "- **Commits hang.** A primary confirms nothing while it has no synchronous replica. `doctor` reports this. " +
        "Start the replica.",
      "- **Every process is `recovering`.** Wait until one has replayed the log. If they cannot read BSC, see " +
        "[EndpointFails](#endpointfails).",
    ],
  },
  {
    name: "SequencerHasNoStandby",
    severity: "warning",
    expression: 'relayer_problem{problem="SequencerHasNoStandby"} == 1',
    for: "10m",
    summary: "No standby is ready to take over from the sequencer",
    meaning: "The sequencer runs on PostgreSQL, but for ten minutes no second process has been ready to take over.",
    impact: "If the leader fails or is upgraded, games pause until a process has started and replayed the log.",
    diagnosis: "Check that the standby is running. Its `/ready` route says what it is waiting for.",
    fix:
      "[Start a standby](docs/guides/operate/failover.md#add-a-standby), or repair its connection to the database, " +
      "to BSC or to its remote signer. If it exited with `DATA_TOO_NEW`, upgrade it. If it exited with " +
      "`LOG_DIVERGED`, it computes another state than the leader does. Keep the leader running, and [report the " +
      "bug](SECURITY.md) with both versions.",
  },
  {
    name: "SequencerStandbyLags",
    severity: "warning",
    expression: "relayer_l2_standby_lag_seconds > 30",
    for: "5m",
    summary: "A standby is not keeping up with the sequencer's log",
    meaning: "For five minutes, a standby has been more than 30 seconds behind the end of the sequencer's log.",
    impact: "It cannot take over until it has caught up.",
    diagnosis:
      "After a start, a standby replays the log from a checkpoint, which can take several minutes. Otherwise, check " +
      "its machine's CPU load, and search its log for `STORE_UNAVAILABLE`.",
    fix:
      "Give the standby a machine that is as fast as the leader's, because it executes the same transactions. To " +
      "shorten starts, lower `checkpointBytes`.",
  },
  {
    name: "SequencerLostFrames",
    severity: "critical",
    expression: "relayer_l2_log_frames_lost_total > 0",
    summary: "The database has lost transactions that the sequencer acknowledged",
    meaning:
      "A part of the sequencer's log that the database had confirmed is gone. This happens when an asynchronous " +
      "replica is promoted, or when an older copy is restored while a sequencer is running.",
    impact:
      "Transactions that were acknowledged but not yet posted are lost, so some players' moves and payments are " +
      "undone. Posted batches and the funds on BSC are not affected.",
    diagnosis:
      "Search the log for `acknowledged frames are missing from the log`, and find out what happened to the database " +
      "at that time. Run `doctor`, which warns if there is no synchronous replica.",
    fix: [
      "The alert ends when the process that reported it restarts.",
      "1. Stop all of the sequencer's processes.",
      "2. Start one of them. If it exits with `FOREIGN_BATCH`, the lost part included a posted batch, so start it " +
        "once with `takeOver: true` in the sequencer's settings.",
      "3. Start the others, and tell your players that the transactions of that moment may have been undone.",
      "4. [Make the replication synchronous](docs/guides/operate/postgresql.md#prepare-the-database).",
    ],
  },
];
