/* eslint-disable project/hints -- These texts go into alerts.yml and the reference, and no program prints them. */
import type { Alert } from "../../runtime/declared/alerts";

/** The alerts of a process that follows the rollup. */
export const ROLLUP_ALERTS: readonly Alert[] = [
  {
    name: "InvalidBatch",
    severity: "critical",
    expression:
      "increase(relayer_rollup_invalid_batches_total[1h]) > 0 " +
      "or (relayer_rollup_invalid_batches_total > 0 unless relayer_rollup_invalid_batches_total offset 1h)",
    summary: "An invalid rollup batch was posted",
    meaning:
      "Your relayer re-executed a rollup batch and got a different result from the one that the sequencer posted.",
    impact:
      "If nobody proves the batch invalid within the challenge period, which is seven days by default, it becomes " +
      "final and funds can be stolen. Do not rely on withdrawals from this batch or later ones.",
    diagnosis:
      "A relayer with the challenger role submits a fraud proof automatically within minutes. Check that " +
      "`relayer_rollup_frauds_proven_total` increases, or that the `layer2:status` task shows that another " +
      "challenger rolled the batch back.",
    fix:
      "Make sure that your sender can pay for a proof, which can need a large part of BSC's limit of about 16.8 " +
      "million gas per transaction. If no challenger is running, run `npx hardhat layer2:challenge --network bsc`. " +
      "Afterward, [report any validators who approved the " +
      "batch](docs/guides/operate/report-validator.md#an-approval-of-an-invalid-batch).",
  },
  {
    name: "InvalidBatchFinal",
    severity: "critical",
    expression: "relayer_rollup_invalid_final_total > 0",
    summary: "An invalid rollup batch has become final",
    meaning: "A batch that your relayer found invalid has passed its challenge period without a fraud proof.",
    impact: "The contract no longer accepts a proof against it, so all funds on the rollup are at risk.",
    diagnosis: "Confirm the finding with other validators. Keep your log, database and `rollup.directory` as evidence.",
    fix:
      "The batch cannot be reverted. Notify the multisig, and ask the guardian to [stop " +
      "deposits](docs/guides/operate/runbook.md#stop-and-resume-deposits) immediately. Stop approving batches by " +
      "setting `roles.certifier: false`.",
  },
  {
    name: "ProofRejected",
    severity: "critical",
    expression:
      'increase(relayer_rejections_total{part="challenger",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}[30m]) ' +
      "> 0 or " +
      '(relayer_rejections_total{part="challenger",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} ' +
      "> 0 unless " +
      'relayer_rejections_total{part="challenger",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} ' +
      "offset 30m)",
    summary: "The rollup contract rejected a fraud proof",
    meaning:
      "The rollup contract rejected your fraud proof, and the reason was not that another challenger was faster.",
    impact:
      "An invalid batch may remain unchallenged. It is also possible that your relayer's copy of the state is wrong.",
    diagnosis:
      "The alert's `code` label is the contract's error. Keep the log and the database. On a second machine, run " +
      "`npx hardhat layer2:challenge --network bsc --dry-run` to check the batch independently.",
    fix:
      "If the second machine also finds the batch invalid, run the task without `--dry-run` and alert the other " +
      "validators. In either case, report the rejection as described in the [security policy](SECURITY.md). If no " +
      "challenger can prove the batch invalid, ask the guardian to [stop " +
      "deposits](docs/guides/operate/runbook.md#stop-and-resume-deposits).",
  },
  {
    name: "RollupFrozen",
    severity: "critical",
    expression: 'relayer_problem{problem="RollupFrozen"} == 1',
    summary: "The rollup is permanently frozen",
    meaning:
      "The rollup has been frozen permanently. Anyone can freeze it after no batch was posted, or the L1 queue was " +
      "not served, for a day plus a full challenge period.",
    impact:
      "No more batches can be posted, and batches that were not final are rolled back. Users can still withdraw " +
      "their balances from the last final state.",
    diagnosis: "Confirm it with the `layer2:status` task.",
    fix:
      "A frozen rollup cannot be restarted. Stop the sequencer and the validators' rollup roles. Tell users to " +
      "withdraw through the [escape hatch](docs/concepts/withdrawals.md), for example with `npx hardhat " +
      "layer2:escape --network bsc`.",
  },
  {
    name: "RollupOverdue",
    severity: "critical",
    expression: 'relayer_problem{problem="RollupOverdue"} == 1',
    for: "2m",
    summary: "The rollup is overdue, and can be frozen unless a batch is posted",
    meaning: "No batch has been posted for a day, or the L1 queue has not been served for that long.",
    impact:
      "Any account that pays the bond can now post batches, which rolls back the sequencer's unposted transactions. " +
      "After a further challenge period, anyone can [freeze the rollup](#rollupfrozen) permanently.",
    diagnosis: "`status` shows the time from which it can be frozen.",
    fix:
      "If you run the sequencer, see [BatchesNotPosted](#batchesnotposted). Otherwise, contact its operator, and see " +
      "[The sequencer is offline for a long " +
      "time](docs/guides/operate/runbook.md#the-sequencer-is-offline-for-a-long-time).",
  },
  {
    name: "RollupNotFollowed",
    severity: "critical",
    expression: 'time() - relayer_last_progress_timestamp_seconds{part="rollup"} > 600',
    for: "5m",
    summary: "A relayer has stopped re-executing rollup batches",
    meaning: "The relayer has made no progress in following the rollup for ten minutes.",
    impact: "It cannot approve batches or detect invalid ones.",
    diagnosis:
      'Read the log lines with `"part":"node"`, and run `doctor`. The usual cause is an RPC endpoint that does not ' +
      "serve old block bodies or blobs. If the rollup is busy, the machine may also be [too " +
      "slow](docs/guides/operate/sizing.md#size-the-machine), especially if the log says `native secp256k1 " +
      "library is missing`.",
    fix:
      "Add an RPC endpoint that serves the missing data, and restart. If `doctor` reports that the machine is too " +
      "slow, follow its suggestion.",
  },
  {
    name: "Layer2ThreadEnded",
    severity: "warning",
    expression:
      'increase(relayer_rejections_total{part="layer 2 thread"}[30m]) > 0 ' +
      'or (relayer_rejections_total{part="layer 2 thread"} > 0 unless relayer_rejections_total{part="layer 2 ' +
      'thread"} offset 30m)',
    summary: "The layer 2 worker thread exited and was restarted",
    meaning:
      "The worker thread that executes the rollup crashed. The relayer started a new one, which continues from the " +
      "state on disk.",
    impact:
      "Nothing is sequenced or challenged while the thread is down. Treat this as critical if it happens repeatedly.",
    diagnosis: "The log line `layer 2 thread ended, replacing it` contains the error.",
    fix:
      "If the thread ran out of memory, raise Node's `--max-old-space-size`, or lower the sequencer's `receipts` and " +
      "`mempool` settings. Report any other cause as a bug.",
  },
  {
    name: "QueueWaits",
    severity: "warning",
    expression:
      "min_over_time(relayer_rollup_queue_waiting[30m]) > 0 " +
      'and on (instance, chain) changes(relayer_rollup_batch{state="latest"}[30m]) == 0',
    for: "5m",
    summary: "The L1 queue has pending entries, but no batch was posted in 30 minutes",
    meaning:
      "Deposits or forced transactions have been waiting in the L1 queue for 30 minutes, and no batch was posted in " +
      "that time.",
    impact:
      "Deposits do not arrive. After a day, any account that has paid the sequencer bond can post batches. After a " +
      "further challenge period, anyone can [freeze the rollup](#rollupfrozen).",
    diagnosis:
      "Run the `layer2:status` task. If you operate the sequencer, treat this as critical and run `npm run site -- " +
      "status`.",
    fix:
      "Restart the sequencer, or contact its operator. If it will not return, start another one before the rollup " +
      "can be frozen.",
  },
  {
    name: "BatchesNotCertified",
    severity: "warning",
    expression:
      '(relayer_rollup_batch{state="applied"} - on (instance, service, chain) ' +
      'relayer_rollup_batch{state="certified"}) > 100 ' +
      'or (relayer_rollup_batch{state="applied"} > 100 and on (instance) relayer_role{role="certifier"} == 1 ' +
      'unless on (instance, chain) relayer_rollup_batch{state="certified"})',
    for: "30m",
    summary: "More than 100 re-executed batches have not been certified",
    meaning:
      "More than 100 batches that your relayer has re-executed have not been approved (certified) by a quorum of " +
      "validators.",
    impact:
      "The rollup continues, and finality and withdrawals do not depend on approvals. In games with a wager above " +
      "the site's `certifiedAbove` setting, moves that reveal a secret are delayed until shortly before their " +
      "deadline.",
    diagnosis:
      "Check that two thirds of the validators run the certifier role, and that at least one of them has `send: " +
      "true` and a funded sender.",
    fix: "Bring the missing certifiers back online, or fund the sender.",
  },
];
