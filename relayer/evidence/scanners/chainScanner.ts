import { ZeroAddress } from "ethers";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { ROLLUP } from "../../../protocol/abi/rollup";
import type { BlockBody, BlockCall, ChainLog } from "../../../runtime/ports";
import type { LogFilter } from "../../../sdk/chain/logs/logFilter";
import type { EvidenceChain, EvidenceDeps } from "../evidenceDeps";
import type { Intake } from "../intake";
import { decodeSignedCall, type SignedContent } from "../statements";

/**
 * The maximum number of blocks that are searched after an outage, which is two and a half hours on BSC. RPC providers
 * may no longer have older logs, and waiting for them would stop the search permanently.
 */
export const MAX_BACKLOG_BLOCKS = 20_000n;
/** A signer set has at most 21 members, so calldata with more signatures was not accepted by a contract. */
const MAX_SIGNATURES = 21;
/** The search advances this often while nothing happens, so that the next one fits in one request. */
const IDLE_STEP_MS = 300_000;

/**
 * Searches the calldata of the deliveries, rotations and certifications that one chain has accepted. A forger need not
 * serve its signatures to anyone, but it cannot use them without publishing them here.
 */
export class ChainScanner {
  private readonly filter: LogFilter;
  /** The number of consecutive failures. It selects the RPC endpoint for the logs, because one may have forged them. */
  private attempt = 0;

  constructor(
    private readonly chain: EvidenceChain,
    private readonly intake: Intake,
    private readonly deps: Pick<EvidenceDeps, "lanes" | "store" | "log">,
  ) {
    const { gateway, rollup } = chain;
    // A process that watches no lanes has nothing to compare a delivery with.
    const deliveries = deps.lanes.length === 0 ? [] : (["BatchDelivered", "ResultRecorded"] as const);
    const events = [...deliveries, "EpochRotated" as const].map((name) => GATEWAY.getEvent(name));
    this.filter = {
      address: rollup === undefined ? [gateway] : [gateway, rollup],
      topics: [[...events, ROLLUP.getEvent("BatchCertified")].map(({ topicHash }) => topicHash)],
    };
  }

  /** Searches the blocks that were finalized since the last step. The very first step starts at the finalized block. */
  async step(signal: AbortSignal): Promise<void> {
    const { chainId, reader } = this.chain;
    const { store, log } = this.deps;
    const { number: to } = await reader.finalized(signal);
    let cursor = await store.evidence.cursor(chainId);
    if (cursor === undefined) return store.evidence.advance(chainId, to);
    if (to - cursor > MAX_BACKLOG_BLOCKS) {
      log.warn({ chainId, from: cursor + 1n, to: to - MAX_BACKLOG_BLOCKS }, "blocks not searched for misbehavior");
      cursor = to - MAX_BACKLOG_BLOCKS;
      await store.evidence.advance(chainId, cursor);
    }
    while (cursor < to) {
      const page = await reader.logs({ ...this.filter, from: cursor + 1n, to, attempt: this.attempt++ }, signal);
      for (const block of new Set(page.logs.map(({ blockNumber }) => blockNumber))) {
        const logs = page.logs.filter(({ blockNumber }) => blockNumber === block);
        if (!(await this.scanBlock(block, logs, signal))) {
          this.attempt = 0;
          return;
        }
        await store.evidence.advance(chainId, block);
      }
      cursor = page.to;
      this.attempt = 0;
      await store.evidence.advance(chainId, cursor);
    }
  }

  /** Waits until a final block that has not been searched may have changed the gateway or the rollup. */
  async untilChanged(signal: AbortSignal): Promise<void> {
    const { chainId, reader } = this.chain;
    const after = (await this.deps.store.evidence.cursor(chainId)) ?? -1n;
    await reader.untilFinal({ facts: ["lanes", "rollup"], after, timeoutMs: IDLE_STEP_MS }, signal);
  }

  /** Returns false if the block must be searched again, because there was no room for one of its signatures. */
  private async scanBlock(block: bigint, logs: readonly ChainLog[], signal: AbortSignal): Promise<boolean> {
    const hashes = new Set(logs.map(({ transactionHash }) => transactionHash));
    const accept = (body: BlockBody): readonly BlockCall[] | undefined => {
      const calls = body.calls.filter(({ hash }) => hashes.has(hash));
      return calls.length === hashes.size ? calls : undefined;
    };
    for (const { input } of await this.chain.reader.fromBody(block, accept, signal, this.filter)) {
      const signed = this.decode(input);
      if (signed !== undefined && (await this.intake.offer(signed, "chain", signal)) === "full") return false;
    }
    return true;
  }

  /** Returns undefined for other calls that emit the same events, such as `publishEpoch` or a call to a wallet. */
  private decode(input: string): SignedContent | undefined {
    const { chainId, gateway, rollup = ZeroAddress } = this.chain;
    try {
      const signed = decodeSignedCall(input, { chainId, gateway, rollup });
      const hasRecipient = !("certificate" in signed.content) || rollup !== ZeroAddress;
      return hasRecipient && signed.signatures.length <= MAX_SIGNATURES ? signed : undefined;
    } catch {
      return undefined;
    }
  }
}
