import { randomUUID } from "node:crypto";
import type { ChainConfig, RelayerConfig } from "../config/config";
import type { EndpointScreen } from "../../runtime/chain/endpoints/endpointPool";
import type { Log } from "../../runtime/log/log";
import type { Metrics } from "../../runtime/metrics/metrics";
import type { ChainReader } from "../../runtime/ports";
import { RemoteKey } from "../../runtime/signers/remoteKey";
import { systemClock } from "../../runtime/systemClock";
import type { TransactionSigner } from "../../runtime/txManager/envelope";
import { LeasedTxManager } from "../../runtime/txManager/leasedTxManager";
import { SimpleTxManager } from "../../runtime/txManager/simpleTxManager";
import type { DutyStatus, SenderDuty } from "../../runtime/txManager/senderDuties";
import type { LeaseClaimant } from "../../runtime/txManager/senderLease";
import type { TransactionStore } from "../../runtime/txManager/transactionStore";
import type { Store } from "../store/store";

interface TxManagerDeps {
  readonly wallet: TransactionSigner;
  readonly readers: ReadonlyMap<bigint, ChainReader>;
  readonly screens: ReadonlyMap<bigint, EndpointScreen | undefined>;
  readonly store: Store;
  readonly log: Log;
  readonly metrics: Metrics;
}

/** Creates one transaction manager per chain, keyed by chain ID. */
export function txManagersOf(config: RelayerConfig, deps: TxManagerDeps): ReadonlyMap<bigint, LeasedTxManager> {
  const claimant = { holder: randomUUID(), roles: rolesOf(config) };
  const isAlone = "sqlite" in config.store;
  return new Map(config.chains.map((chain) => [chain.chainId, senderOf(chain, { ...deps, claimant, isAlone })]));
}

/**
 * Returns the names of this process's roles that send transactions. Processes that share a sender account compare these
 * lists to detect a mismatch in their roles.
 */
function rolesOf({ roles }: RelayerConfig): string {
  const sending = ["deliverer", "watchtower", "certifier", "challenger", "sequencer"] as const;
  return sending.filter((role) => roles[role]).join(" ");
}

/**
 * Creates the transaction manager for one chain. All roles in this process share it. The operator's other processes use
 * the same sender account, so a lease in the database decides which process may send.
 */
function senderOf(
  chain: ChainConfig,
  deps: TxManagerDeps & { readonly claimant: LeaseClaimant; readonly isAlone: boolean },
): LeasedTxManager {
  const { wallet, readers, store, log, metrics, claimant, isAlone } = deps;
  const labels = { chain: `${chain.chainId}`, account: wallet.address };
  metrics.sending.set(labels, 0);
  metrics.senderHandOvers.inc(labels, 0);
  const makeTxManager = (transactions: TransactionStore): SimpleTxManager =>
    new SimpleTxManager({
      chainId: chain.chainId,
      endpoints: chain.endpoints,
      timeoutMs: chain.requestTimeoutMs,
      screen: deps.screens.get(chain.chainId),
      signer: wallet,
      store: transactions,
      clock: systemClock,
      fees: {
        minGasPrice: chain.minGasPrice,
        maxGasPrice: chain.maxGasPrice,
        maxBlobGasPrice: chain.maxBlobGasPrice,
      },
      pollMs: chain.pollMs,
      observe: (event) => {
        if (event.kind === "bumped") metrics.feeBumps.inc({ chain: `${chain.chainId}` });
        const fields = { chain: chain.name, ...event };
        if ("alert" in event) return log.error(fields, "transaction needs the operator");
        return log.debug(fields, "sender event");
      },
    });
  const txManager = new LeasedTxManager({
    account: { chainId: chain.chainId, sender: wallet.address },
    claimant,
    leases: store.leases,
    isAlone,
    clock: systemClock,
    makeTxManager,
    market: makeTxManager(store.transactions),
    observe: (event) => {
      const fields = { chain: chain.name, ...event };
      if (event.kind === "sending") metrics.sending.set(labels, 1);
      if (event.kind === "replaced") metrics.sending.set(labels, 0);
      if ("alert" in event) {
        return log.error(
          fields,
          "sender lease held by a process with different roles, configure a separate sender key",
        );
      }
      if (event.kind === "handed_over") {
        metrics.senderHandOvers.inc(labels);
        return log.warn(fields, "sender lease handed over to a standby");
      }
      if ("reason" in event) return log.warn(fields, "sender lease not acquired or renewed");
      return log.info(fields, "sender lease changed");
    },
    observeDuties: dutyObserver(chain, deps),
  });
  const reader = readers.get(chain.chainId) as ChainReader;
  txManager.duties.probeChain(async (signal) => (await reader.finalized(signal)).number);
  // Without a standby, the slower probe of `SignerMonitor` is enough.
  if (wallet instanceof RemoteKey && !isAlone) txManager.duties.probe("sign", (signal) => wallet.requireListed(signal));
  return txManager;
}

/** Returns a function that exports the state of an account's duties, and logs when one becomes overdue or recovers. */
function dutyObserver(chain: ChainConfig, { wallet, log, metrics }: TxManagerDeps) {
  const overdue = new Set<SenderDuty>();
  return (duties: readonly DutyStatus[]): void => {
    for (const { duty, isOverdue, reason, failedMs } of duties) {
      metrics.senderDutyFailing.inc({ chain: `${chain.chainId}`, account: wallet.address, duty }, failedMs / 1_000);
      if (isOverdue && !overdue.has(duty)) log.warn({ chain: chain.name, duty, reason }, "sender duty is failing");
      if (isOverdue) overdue.add(duty);
      else if (overdue.delete(duty)) log.info({ chain: chain.name, duty }, "sender duty no longer failing");
    }
  };
}
