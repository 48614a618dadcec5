import { setTimeout as delay } from "node:timers/promises";
import { GATEWAY } from "../../protocol/abi/gateway";
import { decodeDelivery } from "../../protocol/crosschain/delivery";
import type { LocalChain, LocalNetwork } from "../network";
import type { BridgeTransfer } from "./traffic";

/** Message statuses, as returned by `IOutbox.statusOf`. */
const SUCCEEDED = 2n;
const FAILED_FINAL = 4n;

/** A delivery on the target chain. */
export interface ObservedDelivery {
  readonly target: LocalChain;
  readonly sourceChainId: bigint;
  readonly first: bigint;
  readonly last: bigint;
  readonly failures: bigint;
  readonly gasUsed: bigint;
  /** The number of signatures in the delivery. `members` is the size of the epoch's signer set. */
  readonly signatures: number;
  readonly members: number;
}

/**
 * Tracks the deliveries on both gateways and the status of bridge transfers. Everything that it reports is read from
 * the chains.
 */
export class Observer {
  readonly deliveries: ObservedDelivery[] = [];
  private readonly nextBlock = new Map<LocalChain, number>();

  constructor(
    private readonly network: LocalNetwork,
    private readonly transfers: readonly BridgeTransfer[],
  ) {}

  /** Reads new events on both chains, and updates the status of the bridge transfers. */
  async poll(): Promise<void> {
    await Promise.all([this.network.home, this.network.remote].map((chain) => this.readDeliveries(chain)));
    await Promise.all(
      this.transfers
        .filter(({ status }) => status === "sent" || status === "executed")
        .map(async (transfer) => {
          const status = await transfer.from.deployment.gateway.statusOf(transfer.sendId);
          if (status === SUCCEEDED) transfer.status = "acknowledged";
          if (status === FAILED_FINAL) transfer.status = "failed";
        }),
    );
  }

  /** Polls until `done` returns true; throws after `timeoutMs`. */
  async until(done: () => boolean, what: string, timeoutMs: number, signal: AbortSignal): Promise<void> {
    const deadline = performance.now() + timeoutMs;
    for (;;) {
      await this.poll();
      if (done()) return;
      if (performance.now() > deadline) throw new Error(`timed out after ${timeoutMs / 1000} s waiting for: ${what}`);
      await delay(100, undefined, { signal });
    }
  }

  private async readDeliveries(chain: LocalChain): Promise<void> {
    const { gateway, deploymentFile } = chain.deployment;
    const from = this.nextBlock.get(chain) ?? deploymentFile.contracts.Gateway?.block ?? 0;
    const to = await chain.provider.getBlockNumber();
    if (to < from) return;
    const logs = await gateway.queryFilter(gateway.filters.BatchDelivered(), from, to);
    this.nextBlock.set(chain, to + 1);
    for (const { args, transactionHash } of logs) {
      const [transaction, receipt] = await Promise.all([
        chain.provider.getTransaction(transactionHash),
        chain.provider.getTransactionReceipt(transactionHash),
      ]);
      if (transaction === null || receipt === null) {
        throw new Error(`the node no longer has the delivery transaction ${transactionHash} or its receipt`);
      }
      const [packed] = GATEWAY.decodeFunctionData("deliver", transaction.data);
      const { header, signatures } = decodeDelivery(packed);
      this.deliveries.push({
        target: chain,
        sourceChainId: args.sourceChainId,
        first: args.first,
        last: args.last,
        failures: args.failures,
        gasUsed: receipt.gasUsed,
        signatures: (signatures.length - 2) / 128,
        members: (await gateway.signersOf(header.epoch)).length,
      });
      this.mark(chain, args);
    }
  }

  private mark(
    target: LocalChain,
    batch: { readonly sourceChainId: bigint; readonly first: bigint; readonly last: bigint; readonly failures: bigint },
  ): void {
    for (const transfer of this.transfers) {
      if (transfer.to !== target || transfer.seq < batch.first || transfer.seq > batch.last) continue;
      transfer.latencyMs = Math.round(performance.now() - transfer.sentAt);
      const failed = (batch.failures >> (transfer.seq - batch.first)) & 1n;
      if (transfer.status === "sent" && failed === 0n) transfer.status = "executed";
    }
  }
}

/** The last line of `npm start -- --once`. */
export interface Summary {
  readonly sent: number;
  readonly executed: number;
  readonly failed: number;
  readonly reclaimed: number;
  readonly quorum: string;
  readonly latencyMs: { readonly p50: number; readonly p95: number };
  readonly gasPerMessage: number;
}

/** Returns the n-th percentile by the nearest rank. */
export function percentile(values: readonly number[], n: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil((n / 100) * sorted.length) - 1)] ?? 0;
}

export function summarize(transfers: readonly BridgeTransfer[], deliveries: readonly ObservedDelivery[]): Summary {
  const messages = deliveries.reduce((sum, { first, last }) => sum + Number(last - first + 1n), 0);
  const gas = deliveries.reduce((sum, { gasUsed }) => sum + Number(gasUsed), 0);
  const latencies = transfers.flatMap(({ latencyMs }) => (latencyMs === undefined ? [] : [latencyMs]));
  const smallest = deliveries.reduce<ObservedDelivery | undefined>(
    (best, one) => (best === undefined || one.signatures < best.signatures ? one : best),
    undefined,
  );
  const count = (...states: readonly BridgeTransfer["status"][]): number =>
    transfers.filter(({ status }) => states.includes(status)).length;
  return {
    sent: transfers.length,
    executed: count("executed", "acknowledged"),
    failed: count("failed", "reclaimed"),
    reclaimed: count("reclaimed"),
    quorum: `${smallest?.signatures ?? 0}/${smallest?.members ?? 0}`,
    latencyMs: { p50: percentile(latencies, 50), p95: percentile(latencies, 95) },
    gasPerMessage: messages === 0 ? 0 : Math.round(gas / messages),
  };
}
