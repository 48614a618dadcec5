/* eslint-disable project/hints -- These texts go into alerts.yml and the reference, and no program prints them. */
import type { Alert } from "../../runtime/declared/alerts";

/** The alerts on this validator, the validator set and scheduled administrative calls. */
export const VALIDATOR_ALERTS: readonly Alert[] = [
  {
    name: "SigningConflict",
    severity: "critical",
    expression:
      'increase(relayer_rejections_total{code="SIGNING_CONFLICT"}[1h]) > 0 ' +
      'or (relayer_rejections_total{code="SIGNING_CONFLICT"} > 0 unless ' +
      'relayer_rejections_total{code="SIGNING_CONFLICT"} offset 1h)',
    summary: "A relayer refused to sign a statement that conflicts with one it signed earlier",
    meaning:
      "The relayer was about to sign a statement that contradicts one it signed earlier for the same block, message " +
      "number, epoch or batch. Its database blocked the second signature. It also blocks any statement for a " +
      "position whose record has been [pruned](docs/guides/operate/maintenance.md#data-retention).",
    impact:
      "That attempt cannot get you slashed. However, the database is now all that prevents a slashable signature, so " +
      "**do not delete or restore the database, and do not restart the relayer**.",
    diagnosis:
      "Stop the relayer and copy its database. The log shows both statements, so compare them with the chain. " +
      "Possible causes are a finality failure, RPC providers that returned the same false data, and another process " +
      "that uses your signing key.",
    fix: [
      "Remove the cause before you start again. After a finality failure, coordinate with the other validators. If " +
        "someone else has your key, [replace " +
        "it](docs/guides/operate/maintenance.md#if-the-signing-key-is-lost-or-stolen).",
      "If the log entry has a `signedGateway` field, the cause is your configuration. It refers to a different " +
        "gateway on the source chain than the one that this key has signed for. Set `chains[].deployment` back to " +
        "the original deployment file. A gateway can be replaced only together with the gateways at the other end of " +
        "all its lanes. The related error `LANE_MISMATCH` reports such a mismatch before anything is signed.",
    ],
  },
  {
    name: "ValidatorMisbehaved",
    severity: "critical",
    expression:
      'relayer_evidence_open{own="false"} == 1 ' +
      'or time() - relayer_evidence_found_timestamp_seconds{own="false"} < 3600',
    summary: "Validator {{ $labels.validator }} committed a slashable offense: {{ $labels.offense }}",
    meaning:
      "Your relayer has verified that another validator signed a false statement, or two conflicting ones. The alert " +
      "lasts for at least an hour, and until that validator has been slashed or can no longer be slashed.",
    impact:
      "Someone may be trying to forge messages, install a signer set or certify an invalid batch. The offender's key " +
      "counts toward the quorum until it is slashed and a new signer set is published.",
    diagnosis:
      "Run `status` to see the validator, the " +
      "[offense](docs/specification/relayer/misbehavior.md#detecting-misbehavior) and the state of the evidence. " +
      "The log line `validator misbehaved` contains the signatures.",
    fix:
      "Notify the guardian, who may need to pause the lanes. By default, a validator's relayer submits the proof " +
      "when its turn comes. If `status` still shows the evidence as `open` after half an hour, [submit it " +
      "yourself](docs/guides/operate/report-validator.md#evidence-that-your-relayer-has-stored).",
  },
  {
    name: "OwnKeyCompromised",
    severity: "critical",
    expression:
      'relayer_evidence_open{own="true"} == 1 ' +
      'or time() - relayer_evidence_found_timestamp_seconds{own="true"} < 3600',
    summary: "This validator's own signing key committed a slashable offense: {{ $labels.offense }}",
    meaning:
      "A current or retired signing key of your own validator signed a false statement, or two conflicting ones. The " +
      "key was stolen, is running with two databases, or is used in another deployment.",
    impact:
      "Anyone who has the signatures can get you slashed until you have withdrawn your collateral. Your own relayer " +
      "never submits them, but other relayers may.",
    diagnosis:
      "Run `npm run relayer -- evidence --own` to see the key and what it signed. Check whether a second relayer is " +
      "running with that key.",
    fix:
      "Stop every relayer that has the key, and keep a copy of each database. Then [replace the " +
      "key](docs/guides/operate/maintenance.md#if-the-signing-key-is-lost-or-stolen) and notify the guardian. " +
      "Replacing the key stops further damage, but does not undo the offense, so the alert continues until the " +
      "evidence is closed.",
  },
  {
    name: "ValidatorRemoved",
    severity: "critical",
    expression:
      "relayer_validator_return_deadline_timestamp_seconds " +
      'and on (instance, service, chain) relayer_problem{problem="ValidatorRemoved"} == 1',
    summary: "This validator was jailed or has left. Run validator:unjail before {{ $value | humanizeTimestamp }}",
    meaning:
      "The registry lists your validator as inactive. A validator becomes inactive when it is jailed for downtime, " +
      "or leaves with `validator:revoke`.",
    impact:
      "Your key is left out of the next validator set, so you stop earning rewards and the quorum gets smaller. An " +
      "inactive validator has seven days to return. After that, its account can never validate again.",
    diagnosis:
      "The alert contains your deadline. `status` also shows why you are inactive, and the command with which to " +
      "return.",
    fix: [
      "Follow the entry below that matches what you find.",
      "- **You missed liveness checks.** Fix the cause of the downtime, and run `validator:unjail` with the owner " +
        "key. If a standby validator has taken the last place, you [go on standby](#validatornotactive).",
      "- **You left on purpose.** Silence the alert, and stop the relayer once a set without your key has been " +
        "published.",
    ],
  },
  {
    name: "ValidatorClosed",
    severity: "critical",
    expression: 'relayer_problem{problem="ValidatorClosed"} == 1',
    summary: "This validator was slashed or closed",
    meaning:
      "Your validator was slashed for a provable offense, or was closed after seven days of inactivity. Both are " +
      "permanent.",
    impact:
      "A slashed validator has lost its collateral and 20% of the COS delegated to it. A closed validator keeps its " +
      "collateral, but its account can never register again.",
    diagnosis: "`status` shows which of the two happened.",
    fix:
      "Stop the relayer. If you were slashed, keep its database and log, and find out whether your signing key was " +
      "stolen or used with two databases. To validate again, register a new account with new keys.",
  },
  {
    name: "ValidatorNotActive",
    severity: "warning",
    expression: 'relayer_problem{problem="ValidatorNotActive"} == 1',
    for: "15m",
    summary: "This validator is not in the active set, so it earns no validator rewards",
    meaning: "Your signing key is not registered, or your validator is a candidate or on standby.",
    impact: "You earn no validator rewards.",
    diagnosis: "`status` shows which of these applies.",
    fix: [
      "Follow the entry below that matches.",
      "- **The key is not registered.** " +
        "[Register](docs/guides/operate/run-validator.md#register-and-start-the-relayer), or configure the key that " +
        "you registered.",
      "- **You are a candidate.** Ask the validators to [vote for " +
        "you](docs/guides/operate/run-validator.md#get-admitted).",
      "- **You are on standby.** The active set is full. Use `validator:delegate` until you have more delegated " +
        "COS than its weakest member, which `validator:status` shows. Relayers then move you into the set.",
    ],
  },
  {
    name: "SignerReplaced",
    severity: "critical",
    expression: 'relayer_problem{problem="SignerReplaced"} == 1',
    for: "5m",
    summary: "This relayer does not hold its validator's registered signing key",
    meaning: "The registry lists a signing key for your validator that this relayer does not hold.",
    impact:
      "From the next epoch on, your signatures do not count, so you miss liveness checks and are eventually jailed.",
    diagnosis: "`status` shows the registered key. Only your owner key can change it.",
    fix:
      "If you rotated the key, [finish the rotation](docs/guides/operate/maintenance.md#replace-the-signing-key). " +
      "Otherwise, your owner key has been stolen, and the thief can get you slashed. Run `validator:revoke` if you " +
      "still have the key, and warn your delegators. The thief can undo that, so also notify the guardian, who can " +
      "pause the lanes.",
  },
  {
    name: "SignerNotInSet",
    severity: "warning",
    expression: 'relayer_problem{problem="SignerNotInSet"} == 1',
    for: "15m",
    summary: "This relayer's key is not in the signer set on chain {{ $labels.chain }}",
    meaning: "The current signer set on a chain's gateway does not contain your key.",
    impact: "Your signatures do not count on that chain.",
    diagnosis:
      "Check whether another alert about your validator is firing. If none is, you have recently joined, returned or " +
      "changed your key, and the set has not been replaced since. `status` shows when the next epoch can be " +
      "published.",
    fix:
      "Resolve the other alert, or wait for the next epoch. If only a remote chain stays behind, see " +
      "[EpochStuck](#epochstuck).",
  },
  {
    name: "LivenessChecksMissed",
    severity: "critical",
    expression: 'relayer_problem{problem="LivenessChecksMissed"} == 1',
    for: "10m",
    summary: "This validator is missing liveness checks, and may be jailed",
    meaning:
      "Your signature is missing from at least three liveness checks in reward periods that are still open, or from " +
      "more than 15 recent checks in total. A live network has one check an hour, and a period lasts a day.",
    impact:
      "You lose a period's rewards if you miss more than 30% of its checks. You are jailed if you miss more than 30 " +
      "of the last 100.",
    diagnosis:
      "`status` shows both counts. Check for [AttestorNotSigning](#attestornotsigning), and run `doctor` to check " +
      "that your public URL is reachable and that your sender has funds.",
    fix:
      "Get the relayer signing again. It adds the signatures that it has to the checks of open periods by itself. A " +
      "miss in a closed period counts for 100 checks, so the alert can continue for four days after the cause is " +
      "gone. You can silence it once the counts have stopped rising.",
  },
  {
    name: "QuorumWithoutReserve",
    severity: "warning",
    expression: 'relayer_problem{problem="QuorumWithoutReserve"} == 1',
    for: "15m",
    summary: "The quorum is lost, or cannot tolerate another signer going offline",
    meaning:
      "So few signers are ready that the quorum is lost, or would be with one more failure. `relayer_quorum_reserve` " +
      "is negative if it is lost.",
    impact: "Without a quorum, no messages are delivered and no batches are approved, so nobody earns delivery fees.",
    diagnosis:
      "`status` says which, and names the missing signers. If all are missing, check your outbound connections.",
    fix:
      "Contact their operators, and postpone your own maintenance. If this is frequent, the network needs more " +
      "validators.",
  },
  {
    name: "EpochEndsSoon",
    severity: "critical",
    expression: 'relayer_problem{problem="EpochEndsSoon"} == 1',
    for: "10m",
    summary: "The signer set on chain {{ $labels.chain }} expires in less than a day",
    meaning:
      "The validator set (epoch) on a chain's gateway expires in less than a day. Relayers normally renew it several " +
      "days earlier.",
    impact:
      "Once the set expires, the gateway accepts no deliveries. On a remote chain, recovery then needs the multisig " +
      "and takes at least two days.",
    diagnosis:
      "Check whether [EpochStuck](#epochstuck) is firing. Check that at least one validator has `send: true`, a " +
      "funded sender and working RPC endpoints for that chain.",
    fix:
      "Fix the cause, or renew the set by hand with the `qcp:rotate` task. On a remote chain, pass the validators' " +
      "public URLs as `--peer-urls`. If the set has already expired there, [restore " +
      "it](docs/guides/operate/runbook.md#restore-an-expired-validator-set). On the home chain, `qcp:rotate` also " +
      "replaces an expired set.",
  },
  {
    name: "EpochStuck",
    severity: "critical",
    expression:
      'increase(relayer_rejections_total{part=~"epoch publisher|rotation ' +
      'deliverer",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}[30m]) > 0 ' +
      'or (relayer_rejections_total{part=~"epoch publisher|rotation ' +
      'deliverer",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} > 0 unless ' +
      'relayer_rejections_total{part=~"epoch publisher|rotation ' +
      'deliverer",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"} offset 30m)',
    summary: "A new signer set cannot be published or relayed to a gateway",
    meaning:
      "The relayer cannot publish the next validator set on the home chain, or cannot install it on a remote chain's " +
      "gateway.",
    impact: "The current set stays in use until it expires, and messages then stop.",
    diagnosis:
      "Read the alert's `code` label, or search the log for `epoch publication rejected` and `gateway cannot rotate " +
      "to the next epoch`.",
    fix: [
      "Follow the entry below for the code.",
      "- `NO_QUORUM`: too few members of the gateway's current set have signed the rotation. Contact their operators.",
      "- `ROTATION_EXPIRED`: the signed rotation expired before it was delivered. The relayer uses a newer epoch " +
        "if a quorum signs one in time. Otherwise, the gateway's set must be restored.",
      "- `SET_EXPIRED`: the gateway's set has expired. [Restore " +
        "it](docs/guides/operate/runbook.md#restore-an-expired-validator-set).",
      "- Any other code is an error from the validator registry. For example, `TooFewOperators` means that a " +
        "jailed validator must return, or a new one must join, before a set can be published. If too few are left to " +
        "admit one, [recover the validator set](docs/guides/operate/recover-validators.md).",
    ],
  },
  {
    name: "CallScheduled",
    severity: "warning",
    expression: 'relayer_scheduled_call{problem="CallScheduled"} == 1',
    summary: "An administrative call is scheduled on chain {{ $labels.chain }}",
    meaning:
      "A role member has scheduled a call in a chain's `AccessManager`. There is one alert for each call, and it " +
      "ends when the call is executed or cancelled, or expires.",
    impact:
      "Most calls are routine, but a stolen key schedules its calls in the same way. The shortest delay is one day.",
    diagnosis:
      "`status` lists the caller and the target of each call. `role:pending` also shows its arguments, and when it " +
      "can be executed. Compare them with what the multisig or the governor has announced.",
    fix:
      "If the call was announced, silence the alert for its `operation` label only. Otherwise, notify the guardian " +
      "and the security council, who can [cancel it](docs/guides/deploy/safe-changes.md#cancel-a-scheduled-call).",
  },
  {
    name: "RecoveryAdmissionScheduled",
    severity: "critical",
    expression: 'relayer_scheduled_call{problem="RecoveryAdmissionScheduled"} == 1',
    summary: "A scheduled call lets ADMIN admit a validator without the normal vote",
    meaning:
      "`ADMIN` has scheduled `admitByRecovery`, which admits a validator with the votes of more than a third of the " +
      "operators. The alert also fires for a call that could allow such an admission without notice. That is a call " +
      "that moves this function to another role, replaces the validator registry's `AccessManager`, or grants " +
      "`ADMIN`.",
    impact:
      "Each newcomer can vote for the next. `ADMIN` and more than a third of the validators can therefore get a " +
      "quorum after one delay, and then forge messages and batch certificates.",
    diagnosis:
      "Run `role:pending` to see the call, and `validator:status` to see the validators. An admission is justified " +
      "only if the validators cannot reach the normal threshold, and if you know who the candidate is.",
    fix:
      "If this is an announced [recovery](docs/guides/operate/recover-validators.md), silence the alert for its " +
      "`operation` label only. Otherwise, do not vote for the candidate, and ask the [security " +
      "council](docs/guides/deploy/security-council.md#stop-a-stolen-multisig) to cancel the call. The guardian " +
      "cannot cancel the calls of `ADMIN`.",
  },
  {
    name: "UnpublishedSetScheduled",
    severity: "critical",
    expression: 'relayer_scheduled_call{problem="UnpublishedSetScheduled"} == 1',
    summary:
      "Chain {{ $labels.chain }} is about to restore an unpublished signer set. Cancel it with: {{ $labels.cancel }}",
    meaning:
      "A `restoreEpoch` is scheduled on a remote chain, and the home chain has not published its epoch with exactly " +
      "its keys. The alert also fires if the call is nested or oddly encoded, or if the home chain cannot be read.",
    impact:
      "Two days after the call was scheduled, more than a third of the validators may be able to forge messages on " +
      "that chain, and through them drain lockboxes. An epoch number that is too high disables the gateway until the " +
      "home chain reaches it, and cannot be corrected.",
    diagnosis:
      "`status` names the epoch or key. A different set is justified only in an announced " +
      "[restoration](docs/guides/operate/runbook.md#restore-an-expired-validator-set) for which the published one " +
      "shares too few keys.",
    fix:
      "Have that chain's guardian or security council run the command in the alert, which `status` and the log also " +
      "show. They need [the chain's variables](docs/guides/deploy/add-chain.md), and a Safe [adds `--from` and " +
      "`--safe`](docs/guides/deploy/safe-changes.md#cancel-a-scheduled-call). If the call is not cancelled, ask the " +
      "home chain's guardian to pause the lane.",
  },
  {
    name: "LivenessCallsRejected",
    severity: "warning",
    expression:
      'increase(relayer_rejections_total{part="liveness",code!~"ENDPOINT_.*|PROOF_.*|LOGS_INCOMPLETE|DATA_UNAVAILABLE|UNEXPECTED"}[1h]) ' +
      "> 3",
    summary: "The Liveness contract is rejecting this relayer's transactions",
    meaning:
      "More than three times in an hour, the `Liveness` contract rejected a liveness check or the closing of a " +
      "reward period.",
    impact: "Validator rewards are distributed later than usual, but are not lost.",
    diagnosis: "The alert's `code` label is the contract's error. The log line is `liveness transaction rejected`.",
    fix:
      "`EpochNotAccountable` means that the signer set contains a slashed key. Checks resume with the next epoch, so " +
      "see [EpochStuck](#epochstuck) if none is published. Look up any other error in the " +
      "[reference](docs/reference/README.md#errors). If it persists, check with other validators whether they see it " +
      "too, and report a bug.",
  },
];
