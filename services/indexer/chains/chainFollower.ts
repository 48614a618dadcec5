import { isDeepStrictEqual } from "node:util";
import { GATEWAY } from "../../../protocol/abi/gateway";
import type { WholeMessage } from "../../../protocol/api/indexerApi";
import { RelayerError } from "../../../runtime/errors";
import type { Clock } from "../../../runtime/ports";
import { Mutex } from "../../../sdk/mutex";
import type { ChainSource } from "../chainSource";
import { Changes } from "../changes";
import { decodeLog } from "./decodeLog";
import type { Cursor, Sources } from "../entities";
import type { IndexerStore } from "../indexerStore";
import { attachTransfers, messageOf } from "../handlers/laneHandlers";
import { backfillsOf, configuredSources, firstBlockOf, gatewaysOf, requireSameAddresses } from "../sources";
import { RangeReader, type Range, type RangeResult } from "./rangeReader";

const MAX_SEEN = 100;
const MESSAGE_SENT = GATEWAY.getEvent("MessageSent").topicHash;

/** The state of the database on which a step builds. */
interface Progress extends Pick<Range, "gateways"> {
  readonly cursor: Cursor | undefined;
  readonly sources: Sources;
}

/** Indexes the finalized blocks of one chain into the database. */
export class ChainFollower {
  /**
   * Cross-chain messages in blocks that are not final yet, newest first. They come from a single RPC endpoint, are not
   * verified and are never stored.
   */
  seen: readonly WholeMessage[] = [];
  private isCurrent = false;
  private readonly ranges: RangeReader;
  /** Makes the two kinds of steps take turns, so that a backfill can reach the cursor before that moves on. */
  private readonly turns = new Mutex();

  constructor(
    private readonly chain: ChainSource,
    private readonly deps: { readonly store: IndexerStore; readonly clock: Pick<Clock, "now"> },
  ) {
    this.ranges = new RangeReader(chain, deps.store);
  }

  /** Indexes the next range of blocks atomically. Returns true if more finalized blocks are waiting. */
  step(signal: AbortSignal): Promise<boolean> {
    return this.turns.runExclusive(async () => {
      const { config, reader } = this.chain;
      const final = await reader.finalized(signal);
      const progress = await this.progressIn(this.deps.store);
      const { cursor, sources } = progress;
      const from = cursor === undefined ? firstBlockOf(config) : cursor.block + 1;
      const configured = configuredSources(config).map(({ address }) => address);
      const selected = new Set(configured.filter((address) => sources.behind[address] === undefined));
      const range = { from: BigInt(from), to: final.number, final, selected };
      const read = from > final.number ? undefined : await this.read(range, progress, signal);
      const reached = read ?? cursor;
      if (reached === undefined) return false;
      const changes = read?.changes ?? new Changes();
      changes.set("cursor", config.chainId, { block: reached.block, time: reached.time, at: this.now() });
      if (read !== undefined) changes.update("sources", config.chainId, (now) => now && skipping(now, selected, from));
      await this.deps.store.write(async (store) => {
        // Another process may have stored these blocks, added a contract or finished a backfill meanwhile.
        if (isDeepStrictEqual(basisOf(await this.progressIn(store)), basisOf(progress))) await changes.write(store);
      });
      this.isCurrent = reached.block >= final.number;
      return !this.isCurrent;
    });
  }

  /**
   * Indexes the next range of blocks atomically for the contracts that are furthest behind the cursor. Once they reach
   * it, `step` takes them over. Returns true if there was such a range.
   */
  backfill(signal: AbortSignal): Promise<boolean> {
    return this.turns.runExclusive(async () => {
      const { config, reader } = this.chain;
      const progress = await this.progressIn(this.deps.store);
      const { cursor, sources } = progress;
      const waiting = backfillsOf(config, sources);
      if (cursor === undefined || waiting.length === 0) return false;
      const final = await reader.finalized(signal);
      // Another process may have stored later blocks.
      if (final.number < cursor.block) return false;
      const from = Math.min(...waiting.map(({ block }) => block));
      const selected = new Set(waiting.flatMap(({ address, block }) => (block === from ? [address] : [])));
      const to = Math.min(cursor.block, ...waiting.flatMap(({ block }) => (block > from ? [block - 1] : [])));
      const range = { from: BigInt(from), to: BigInt(to), final, selected };
      const { changes, transfers, block } = await this.read(range, progress, signal);
      await this.deps.store.write(async (store) => {
        const now = await this.progressIn(store);
        // Another process may have stored this range, or added a contract or a chain, meanwhile.
        if (!isDeepStrictEqual([now.sources, now.gateways], [sources, progress.gateways])) return;
        changes.set("sources", config.chainId, advanced(sources, selected, block + 1, now.cursor ?? cursor));
        await changes.write(store);
        await attachTransfers(store, transfers);
      });
      return true;
    });
  }

  /** Refreshes `seen`. The whole list is replaced, so messages that a reorg removed disappear from it. */
  async pollSeen(signal: AbortSignal): Promise<void> {
    const cursor = await this.deps.store.entity("cursor", this.chain.config.chainId);
    if (cursor === undefined || !this.isCurrent || (await this.chain.reader.isQuiet(signal))) {
      this.seen = [];
      return;
    }
    const filter = { address: this.chain.gateway, topics: [MESSAGE_SENT] };
    const from = BigInt(cursor.block);
    try {
      const logs = (await this.chain.latestLogs(filter, from, signal)).filter(({ blockNumber }) => blockNumber > from);
      this.seen = logs
        .slice(-MAX_SEEN)
        .reverse()
        .map((log) => {
          const sent = { block: Number(log.blockNumber), time: this.now(), transaction: log.transactionHash };
          const event = decodeLog(GATEWAY, log);
          if (event?.name !== "MessageSent") throw new RangeError("The endpoint returned a log of another event.");
          return { ...messageOf(event.args, sent), status: "seen" };
        });
    } catch {
      this.seen = [];
    }
  }

  private now(): number {
    return Math.floor(this.deps.clock.now() / 1_000);
  }

  private read(
    range: Pick<Range, "from" | "to" | "final" | "selected">,
    { sources: { position }, gateways }: Progress,
    signal: AbortSignal,
  ): Promise<RangeResult> {
    return this.ranges.read({ ...range, position, gateways, now: this.now() }, signal);
  }

  private async progressIn(store: IndexerStore): Promise<Progress> {
    const { config } = this.chain;
    const all = await store.entitiesUnder("sources");
    const sources = all.get(`${config.chainId}`);
    if (sources === undefined) {
      throw new RelayerError("STORE_INCOMPATIBLE", "The indexer's database has been rebuilt. Restart the indexer.");
    }
    requireSameAddresses(config, sources);
    return { cursor: await store.entity("cursor", config.chainId), sources, gateways: gatewaysOf(all) };
  }
}

/** Returns the parts of the progress that decide which blocks and contracts `step` reads, and what their logs mean. */
function basisOf({ cursor, sources, gateways }: Progress): unknown {
  return [cursor?.block, sources.addresses, Object.keys(sources.behind), gateways];
}

/** Marks the contracts that a step has left out. One that the configuration lacks is backfilled if it returns. */
function skipping(sources: Sources, selected: ReadonlySet<string>, from: number): Sources {
  const isSkipped = (address: string): boolean => !selected.has(address) && sources.behind[address] === undefined;
  const skipped = Object.values(sources.addresses).filter(isSkipped);
  if (skipped.length === 0) return sources;
  return {
    ...sources,
    behind: { ...sources.behind, ...Object.fromEntries(skipped.map((address) => [address, from])) },
  };
}

/** Records the next block of the backfilled contracts, or that they have reached the cursor. */
function advanced(sources: Sources, selected: ReadonlySet<string>, next: number, cursor: Cursor): Sources {
  const blocks = Object.entries(sources.behind).map(
    ([address, block]) => [address, selected.has(address) ? next : block] as const,
  );
  return { ...sources, behind: Object.fromEntries(blocks.filter(([, block]) => block <= cursor.block)) };
}
