import { hexlify } from "ethers";
import { LRUCache } from "lru-cache";
import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { hexToBytes } from "../../../protocol/hex";
import { decodeL1QueueEntry } from "../../../protocol/layer2/transactions/l1QueueEntries";
import { SdkError } from "../../../sdk/errors";
import type { RulesEvm } from "../../../sdk/rules/engine/rulesEvm";
import { EvmRules, createRulesEvm } from "../../../sdk/rules/evmRules";
import { requirePure, type CodeSource } from "../../../sdk/rules/ruleBook";
import type { Rules } from "../../../sdk/rules/rules";
import type { Layer2Store } from "../layer2Store";
import type { RulesSource } from "../../../sdk/rules/rulesExecutor";
import { TimeSlices } from "../../../runtime/async/timeSlices";
import type { Ledger } from "../../../protocol/layer2/ledger/ledger";

/** Codes in memory: at most 50 MB. */
const CACHED = 2_048;
/** Concurrent requests for the codes of one batch. */
const CONCURRENT = 16;
const LEAVES_IN_TURN = 1_024;

/**
 * The code of listed games. It is fetched when a batch lists the game, and kept in the store: layer 1's clock charges a
 * call for its gas, which does not pay for a request.
 */
export class StoredRules implements RulesSource {
  private readonly codes = new LRUCache<string, Uint8Array>({ max: CACHED });
  private evm: Promise<RulesEvm> | undefined;

  constructor(
    private readonly rollup: RollupTarget,
    private readonly store: Pick<Layer2Store, "rollup">,
    private readonly chain: CodeSource,
  ) {}

  /** Stores the code of the games that these entries of the queue list. */
  async keepListed(entries: readonly Uint8Array[]): Promise<void> {
    const listed = entries
      .map(decodeL1QueueEntry)
      .flatMap((entry) => (entry?.kind === "ListGame" ? [hexlify(entry.rules)] : []));
    await this.keep(listed);
  }

  /** Stores the code of all games in a ledger, whose listings this store may never have seen. */
  async keepAll(ledger: Ledger, signal: AbortSignal): Promise<void> {
    const slices = new TimeSlices();
    const listed: string[] = [];
    for (let index = 1; index < ledger.nextLeaf; index++) {
      const leaf = ledger.committedLeaf(index);
      if (leaf?.kind === "Game") listed.push(hexlify(leaf.rules));
      if (listed.length === CONCURRENT) await this.keep(listed.splice(0));
      if (index % LEAVES_IN_TURN !== 0) continue;
      signal.throwIfAborted();
      await slices.next();
    }
    await this.keep(listed);
  }

  private async keep(listed: readonly string[]): Promise<void> {
    const addresses = [...new Set(listed)];
    while (addresses.length > 0) {
      await Promise.all(addresses.splice(0, CONCURRENT).map((address) => this.codeAt(address).catch(leaveToCall)));
    }
  }

  /** @param address Lowercase. */
  async rulesAt(address: string, callGas: number): Promise<Rules> {
    const code = await this.codeAt(address);
    this.evm ??= createRulesEvm();
    return new EvmRules(await this.evm, code, callGas);
  }

  private async codeAt(address: string): Promise<Uint8Array> {
    const { codes, store, rollup } = this;
    const code = codes.get(address) ?? (await store.rollup.code(rollup, address)) ?? (await this.fetch(address));
    codes.set(address, code);
    return code;
  }

  private async fetch(address: string): Promise<Uint8Array> {
    const code = hexToBytes(await this.chain.getCode(address));
    requirePure(code, { address });
    await this.store.rollup.keepCode(this.rollup, address, code);
    return code;
  }
}

/** Missing or impure code matters only to a transaction that calls it. */
function leaveToCall(error: unknown): void {
  if (!(error instanceof SdkError)) throw error;
}
