/* eslint-disable project/hints -- These texts go into alerts.yml and the reference, and no program prints them. */
import type { Alert } from "../../runtime/declared/alerts";

/** The alerts on reading chains and sending transactions. They also watch a site's processes. */
export const CHAIN_ALERTS: readonly Alert[] = [
  {
    name: "FinalityStalled",
    severity: "critical",
    expression:
      "time() - relayer_finalized_timestamp_seconds > on (instance, service, chain) " +
      "relayer_finalized_age_limit_seconds " +
      "or (relayer_finalized_age_limit_seconds unless relayer_finalized_timestamp_seconds)",
    for: "2m",
    summary: "No recent finalized block was seen on chain {{ $labels.chain }}",
    meaning:
      "The latest finalized block that the relayer can verify is older than `finalWithinSeconds`, or it has not " +
      "verified any. The default is one minute on BSC and one hour on other chains.",
    impact: "The relayer signs nothing new from that chain.",
    diagnosis:
      "Check a block explorer to see whether the chain is finalizing blocks. Then run `doctor`, which detects " +
      "lagging RPC endpoints, an expired trusted block and a wrong system clock. On BSC one working endpoint is " +
      "enough, but other chains need a quorum of endpoints.",
    fix:
      "If the chain itself has stalled, wait. Otherwise, replace the failing endpoints or correct the clock. If the " +
      "log or `/ready` shows `TRUST_EXPIRED`, [set a new trusted " +
      "block](docs/guides/operate/run-validator.md#verify-the-trusted-block). If the chain has just activated a hard " +
      "fork, see [If you missed the fork](docs/guides/operate/hard-forks.md#if-you-missed-the-fork).",
  },
  {
    name: "LightClientStopped",
    severity: "critical",
    expression: 'sum by (instance, service) (increase(relayer_rejections_total{code="TRUST_EXPIRED"}[2m])) > 0',
    for: "5m",
    summary: "The light client has no BSC validator set that it can trust",
    meaning:
      "The light client has no BSC validator set that it can trust. Its last verified set is more than five days " +
      "old, or the set changed too much during a [pause in " +
      "voting](docs/guides/operate/hard-forks.md#when-voting-pauses-on-bsc).",
    impact: "The relayer or site processes no new blocks from BSC.",
    diagnosis:
      "The log has the error `TRUST_EXPIRED` with the cause. Check the system clock, and check in a block explorer " +
      "whether voting really paused. If it did not, your RPC endpoints are serving false headers.",
    fix:
      "Correct the clock or replace the endpoints. Otherwise, [set a new trusted " +
      "block](docs/guides/operate/run-validator.md#verify-the-trusted-block).",
  },
  {
    name: "UnknownForkAhead",
    severity: "warning",
    expression: "relayer_unknown_fork_timestamp_seconds > 0",
    summary: "Chain {{ $labels.chain }} has a hard fork that this version does not know",
    meaning:
      "An RPC endpoint reports an upcoming or active hard fork that is neither built into this version nor configured.",
    impact:
      "A sequencer [posts no gas limits](docs/specification/sequencer.md#choosing-gas-limits), so the rollup seats " +
      "fewer players. If the fork changes the block header or BSC's voting rules, the relayer or site stops when it " +
      "activates.",
    diagnosis:
      "`doctor` prints the activation time. Compare it with the chain's announcements, because a single endpoint can " +
      "cause this alert.",
    fix:
      "Upgrade, or add the fork to the configuration. See [Prepare for a hard " +
      "fork](docs/guides/operate/hard-forks.md).",
  },
  {
    name: "QuorumFallbackActive",
    severity: "warning",
    expression: "relayer_quorum_fallback > 0",
    summary: "RPC providers are trusted instead of validator votes on chain {{ $labels.chain }}",
    meaning:
      "`quorumFallback` is set, so the process trusts a quorum of RPC providers instead of BSC's validator votes.",
    impact: "Providers that collude can make a validator sign false data, which gets it slashed.",
    diagnosis: "`status` shows the chain. For a relayer, it also lists the trusted providers.",
    fix:
      "[End the fallback](docs/guides/operate/hard-forks.md#fall-back-to-an-rpc-quorum) as soon as a release can " +
      "verify the votes again.",
  },
  {
    name: "EndpointFails",
    severity: "warning",
    expression: 'increase(relayer_endpoint_errors_total{code!="endpoint_disagreed"}[15m]) > 60',
    for: "5m",
    summary: "RPC requests to chain {{ $labels.chain }} are failing",
    meaning: "More than 60 requests to a chain's RPC endpoints failed in 15 minutes.",
    impact:
      "There is none while enough other endpoints work. The relayer pauses a failing endpoint and retries it later.",
    diagnosis:
      "The log line `endpoint unavailable` contains the provider's error, and `doctor` identifies the provider. A " +
      "common cause is the rate limit of your RPC plan.",
    fix: "If the alert persists, upgrade the plan or replace the provider.",
  },
  {
    name: "EndpointDisagrees",
    severity: "critical",
    expression:
      'increase(relayer_endpoint_errors_total{code="endpoint_disagreed"}[15m]) > 0 ' +
      'or (relayer_endpoint_errors_total{code="endpoint_disagreed"} > 0 unless ' +
      'relayer_endpoint_errors_total{code="endpoint_disagreed"} offset 15m)',
    summary: "RPC endpoints of chain {{ $labels.chain }} returned different hashes for the same block",
    meaning: "An RPC endpoint returned a different hash for a finalized block than the other endpoints did.",
    impact:
      "Either that endpoint is wrong, or the chain has finalized two conflicting blocks. The relayer signs only " +
      "blocks that are backed by BSC's validator votes or, on other chains, by a quorum of your endpoints.",
    diagnosis:
      "The log line `endpoint disagrees with the others` contains both hashes. Compare them with independent block " +
      "explorers.",
    fix:
      "If the endpoint is wrong, replace it. If the chain's finality has failed, stop the relayer, and coordinate " +
      "with the other validators before you start it again.",
  },
  {
    name: "SenderBalanceLow",
    severity: "critical",
    expression: 'relayer_problem{problem="SenderBalanceLow"} == 1',
    for: "5m",
    summary: "The sender account's balance on chain {{ $labels.chain }} is low",
    meaning: "The sender account cannot pay for 5 million gas at the chain's `maxGasPriceGwei`.",
    impact:
      "When the balance runs out, other validators take over your deliveries. Fraud proofs, state channel responses " +
      "and a sequencer's batches may have no such fallback.",
    diagnosis:
      "`status` shows each sender's address, balance and time left. On a site, the alert's `service` label " +
      "identifies the key.",
    fix: "Send the chain's native token to that address.",
  },
  {
    name: "SenderBalanceRunningOut",
    severity: "warning",
    expression:
      "relayer_sender_balance_left_seconds " +
      'and on (instance, service, chain) relayer_problem{problem="SenderBalanceRunningOut"} == 1',
    for: "15m",
    summary: "The sender account's balance on chain {{ $labels.chain }} runs out in {{ $value | humanizeDuration }}",
    meaning: "The sender's balance will be empty within three days, at its rate of spending over the last 24 hours.",
    impact: "There is none yet. [SenderBalanceLow](#senderbalancelow) follows, possibly at night.",
    diagnosis:
      "`status` shows the address and the time left. On a site, the `service` label identifies the key. Every " +
      "decrease of the balance counts as spending, including a sponsor's fast withdrawals and your own transfers.",
    fix:
      "Send the chain's native token to that address. If the spending is unexpected, check a relayer's " +
      "[`costs`](docs/guides/operate/costs.md) or a block explorer first.",
  },
  {
    name: "NoActiveSender",
    severity: "critical",
    expression: "sum by (chain, account) (relayer_sending) == 0",
    for: "2m",
    summary: "No relayer process is active as the sender on chain {{ $labels.chain }}",
    meaning:
      "Processes that share a sender account use a lease in the database to decide which of them sends. None has " +
      "held the lease for two minutes.",
    impact: "No transactions are sent from that account on this chain.",
    diagnosis:
      "A lease normally passes to another process within seconds. Check that the processes can reach the database. " +
      "Also search the log for `other_roles`, which means that processes with different roles share the account.",
    fix:
      "Restore the database connection. Give processes that share a sender the same roles, or give each its own " +
      "sender.",
  },
  {
    name: "SenderDutyFailing",
    severity: "warning",
    expression: "rate(relayer_sender_duty_failing_seconds_total[5m]) > 1 / 3",
    for: "5m",
    summary: "A sender on chain {{ $labels.chain }} keeps failing at the duty {{ $labels.duty }}",
    meaning:
      "For five minutes, a process has failed at one of the [duties of a " +
      "sender](docs/specification/relayer.md#handing-over-a-senders-lease) for more than a third of the time.",
    impact:
      "If `relayer_sending` is 1 in this process, its transactions are delayed, and no standby is ready to take " +
      "over. Otherwise, another process sends, and this one may be unable to replace it.",
    diagnosis: [
      "The log line `sender duty is failing` gives the reason. The label `duty` tells you where to look:",
      "- `read`: check whether the RPC endpoints respond and are in sync, with `relayer doctor`.",
      "- `sign`: check the connection to the remote signer, and its rules.",
      "- `broadcast`: check whether the RPC providers accept transactions, and the database.",
      "- `mine`: check whether a block explorer knows the pending transaction.",
      "- `work`: check the errors of the loop that the reason names.",
      "- `follow`: check the follower's errors and CPU time. This is normal during the first sync.",
      "- `sequencer`: check the connection from the sponsor's machine to the sequencer.",
    ],
    fix:
      "Repair or replace what is failing, and restart the process if a loop hangs. A repaired process becomes a " +
      "ready standby by itself.",
  },
  {
    name: "SenderHandedOver",
    severity: "warning",
    expression: "increase(relayer_sender_handovers_total[30m]) > 0",
    summary: "A sender on chain {{ $labels.chain }} failed at a duty and handed over to a standby",
    meaning: "In the last 30 minutes, this process failed at a duty for 15 seconds and gave its lease to a standby.",
    impact:
      "The standby now sends. The fault may remain unnoticed from here on, because a process without the lease sends " +
      "nothing.",
    diagnosis:
      "The log line `sender lease handed over to a standby` names the duties. Follow " +
      "[SenderDutyFailing](#senderdutyfailing) for each of them. If the processes take turns, the cause is one that " +
      "they share, such as an RPC provider or a congested chain.",
    fix: "Repair the process that handed over. You need not move the lease back.",
  },
  {
    name: "TransactionStuck",
    severity: "critical",
    expression:
      "relayer_oldest_open_transaction_timestamp_seconds > 0 and time() - " +
      "relayer_oldest_open_transaction_timestamp_seconds > 900",
    for: "2m",
    summary: "A transaction on chain {{ $labels.chain }} has been pending for more than 15 minutes",
    meaning: "A transaction has been pending for more than 15 minutes.",
    impact: "All later transactions from the same account wait behind it.",
    diagnosis: "`status` shows the transaction. Look for an error in the log, and read its `kind` field.",
    fix: [
      "Follow the entry below for that `kind`. If there is no such error, check the sender's balance, and try " +
        "another RPC endpoint in case yours accepts transactions without forwarding them.",
      "- `underpriced`: the transaction pools ask for more than `maxGasPriceGwei`. Raise that setting and restart.",
      "- `stuck`: the transaction is not mined at the highest allowed price, and `reason` says why. If it names a " +
        "setting, raise that setting and restart. Otherwise the pools reject the transaction or do not forward it, " +
        "so try another RPC endpoint.",
      "- `displaced`: another program sent a transaction from the same account. Give that program its own account.",
      "- `gap_stays`: an earlier nonce is missing and cannot be filled. Check whether the RPC endpoints are " +
        "lagging, and whether the database was previously used with another chain.",
    ],
  },
  {
    name: "FeesRise",
    severity: "warning",
    expression: "increase(relayer_fee_bumps_total[15m]) > 20",
    summary: "Transactions on chain {{ $labels.chain }} are repeatedly replaced with higher fees",
    meaning: "The relayer raised the gas price of pending transactions more than 20 times in 15 minutes.",
    impact: "Transactions are slower and more expensive than usual.",
    diagnosis:
      "Check a block explorer for congestion. If there is none, an RPC endpoint may not be forwarding your " +
      "transactions.",
    fix: "Wait for the congestion to pass, or replace the endpoint.",
  },
];
