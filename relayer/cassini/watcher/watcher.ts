import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { LaneState } from "../../../protocol/crosschain/laneStorage";
import { RelayerError } from "../../../runtime/errors";
import type { ChainLog, ChainReader, FinalWait, LogPage } from "../../../runtime/ports";
import type { BlockRecord } from "../../store/repositories/blockRepository";
import type { Store } from "../../store/store";
import type { Emit } from "../cassiniEvents";
import { concerns } from "../gatewayLogs";
import { advance, disagreementOf, initialCursor, normalized, type Disagreement, type LaneCursor } from "../headers";
import type { SharedLogs } from "./sharedLogs";
import { sourceOf, targetOf, requireLaneTo } from "../lane";

/** The number of blocks between writes of the cursor to the database while the lane is idle. */
const IDLE_BLOCKS = 1_000n;
/**
 * The number of consecutive failures after which log requests that are pinned to one RPC endpoint move to the next
 * endpoint.
 */
const FAILURES_OF_ONE = 8;

/** Error codes for a block that is too old to be proven. */
const NO_PROOF: ReadonlySet<string> = new Set(["PROOF_UNAVAILABLE", "PROOF_INVALID", "FINALITY_UNPROVEN"]);

/**
 * The cap on the exponent when dropping 4^n stored pages of logs after repeated mismatches. 4 to this power exceeds the
 * number of pages of any lane.
 */
const MAX_DOUBTS = 15;

/**
 * Thrown when another of this operator's processes has advanced the lane first. The watcher then reloads its position
 * from the database.
 */
class Superseded extends Error {}

/** Lane state in a header, without the block number. */
type Content = Pick<LaneState, "acc" | "resAcc" | "epoch">;

const areAlike = (a: Content, b: Content): boolean => a.acc === b.acc && a.resAcc === b.resAcc && a.epoch === b.epoch;

const same = (a: LaneState, b: LaneState): boolean => areAlike(a, b) && a.headerInterval === b.headerInterval;

/** Reading position of a lane. */
interface Position {
  /** Everything up to here is proven and recorded. */
  readonly cursor: LaneCursor;
  /** The lane state after applying the stored logs that are not yet proven. It equals `cursor` if there are none. */
  readonly ahead: LaneCursor;
}

/**
 * Follows one lane on its source chain. The watcher verifies the lane's state with a storage proof, and accepts logs
 * only if replaying them produces that state.
 *
 * If the logs span several pages, each page is stored until all of them can be verified. An interruption therefore
 * loses at most one page.
 */
export class Watcher {
  private position: Position | undefined;
  private stored = 0n;
  /**
   * The number of consecutive mismatches between the logs and the proven state. With each mismatch, more of the stored
   * logs are fetched again.
   */
  private doubts = 0;
  /**
   * The `attempt` value for log requests. After a mismatch, logs are requested from a single RPC endpoint, and each
   * further mismatch moves on to the next endpoint.
   */
  private turn = 0;
  private failures = 0;

  constructor(
    private readonly lane: LaneEnds,
    private readonly deps: {
      readonly reader: Pick<ChainReader, "finalized" | "block" | "laneState">;
      readonly logs: Pick<SharedLogs, "page">;
      readonly store: Store;
      readonly emit: Emit;
      /** Last block before the gateway's deployment, or any earlier one. */
      readonly startBlock: bigint;
      /** The number of attempts to fetch logs that match the proven state before the step fails. */
      readonly logAttempts: number;
    },
  ) {}

  /** The last block that has been processed, and the interval of the blocks that can have a lane header. */
  get progress(): Pick<FinalWait, "after" | "interval"> {
    const { block = -1n, state } = this.position?.cursor ?? {};
    return { after: block, interval: state === undefined || state.headerInterval === 0n ? 1n : state.headerInterval };
  }

  /** Processes newly finalized blocks; true if the lane changed. */
  async step(signal: AbortSignal): Promise<boolean> {
    const { reader } = this.deps;
    try {
      this.position ??= await this.load();
      const { cursor, ahead } = this.position;
      const finalized = await reader.finalized(signal);
      const { headerInterval } = cursor.state;
      const number = headerInterval === 0n ? finalized.number : finalized.number - (finalized.number % headerInterval);
      if (number <= cursor.block || number < ahead.block) return false;

      const block = number === finalized.number ? finalized : await reader.block(number, signal);
      const { sourceGateway, targetChainId } = this.lane;
      const found = await reader.laneState(sourceGateway, targetChainId, block, signal);
      requireLaneTo(targetOf(this.lane), sourceOf(this.lane), found);
      const proven = normalized(this.lane, found);
      if (same(proven, cursor.state)) {
        await this.skipTo(number);
        return false;
      }
      await this.follow(number, proven, signal);
      return true;
    } catch (error) {
      if (!(error instanceof Superseded)) throw error;
      this.position = undefined;
      return true;
    }
  }

  private async load(): Promise<Position> {
    const { store, startBlock } = this.deps;
    const position = await store.lanes.position(this.lane);
    const initial = initialCursor(this.lane, startBlock - 1n);
    if (position === undefined) return this.withStored(initial);
    const message = await store.blocks.lastMessage(this.lane);
    const result = await store.blocks.lastResult(this.lane);
    this.stored = position.block;
    return this.withStored({
      block: position.block,
      state: {
        toSeq: message?.seq ?? 0n,
        acc: message?.acc ?? initial.state.acc,
        ackSeq: result?.last ?? 0n,
        resAcc: result?.acc ?? initial.state.resAcc,
        epoch: position.epoch,
        headerInterval: position.headerInterval,
      },
      resultCount: result?.index ?? 0n,
    });
  }

  /** Restores the position from the cursor and the stored logs after it. */
  private async withStored(cursor: LaneCursor): Promise<Position> {
    let ahead = cursor;
    for (;;) {
      const page = await this.deps.store.unprovenLogs.next(this.lane, ahead.block);
      if (page === undefined) return { cursor, ahead };
      const read = advance(this.lane, ahead, page.to, page.logs);
      if (read.ok) {
        ahead = read.end;
        continue;
      }
      // Stored pages are consecutive, so this can only fail if another relayer version decoded the page differently.
      await this.deps.store.unprovenLogs.dropNewest(this.lane, 1);
    }
  }

  private async skipTo(block: bigint): Promise<void> {
    const { cursor, ahead } = this.position as Position;
    const { store } = this.deps;
    if (ahead !== cursor) await store.unprovenLogs.settle(this.lane, ahead.block);
    const moved = { ...cursor, block };
    this.position = { cursor: moved, ahead: moved };
    if (block - this.stored < IDLE_BLOCKS) return;
    const { epoch, headerInterval } = cursor.state;
    const record = { cursor: block, epoch, headerInterval, messages: [], results: [], header: undefined };
    await store.blocks.record(this.lane, record);
    this.stored = block;
  }

  /** Reads the logs up to `block` and records them once they match the proven state. */
  private async follow(block: bigint, proven: LaneState, signal: AbortSignal): Promise<void> {
    const { logAttempts, emit } = this.deps;
    let disagreement: Disagreement | undefined;
    for (let attempt = 0; attempt < logAttempts; attempt++) {
      disagreement = await this.read(block, proven, signal);
      if (disagreement === undefined) {
        this.doubts = 0;
        this.turn = 0;
        return;
      }
      const from = (this.position as Position).cursor.block + 1n;
      emit({ kind: "logs_rejected", lane: this.lane, from, to: block, attempt: this.turn, disagreement });
      await this.doubt();
    }
    const { cursor } = this.position as Position;
    throw new RelayerError("LOGS_INCOMPLETE", "the logs do not match the proven state", {
      retriable: true,
      context: { ...this.lane, from: cursor.block + 1n, to: block, attempts: this.doubts, disagreement },
    });
  }

  private async read(block: bigint, proven: LaneState, signal: AbortSignal): Promise<Disagreement | undefined> {
    const { store, emit } = this.deps;
    for (;;) {
      const { cursor, ahead } = this.position as Position;
      if (ahead.block === block) break;
      const from = ahead.block + 1n;
      const page = await this.page(from, block, signal);
      const read = advance(this.lane, ahead, page.to, page.logs);
      if (!read.ok) return read.disagreement;
      if (page.to === block) {
        const disagreement = disagreementOf(read.end.state, proven);
        if (disagreement !== undefined) return disagreement;
        // A single page covers everything: record it without storing the logs.
        if (ahead === cursor) {
          const misplaced = await this.misplaced(read.records, block, signal);
          if (misplaced !== undefined) return misplaced;
          await this.record(read.records, read.cursor);
          return undefined;
        }
      }
      if (!(await store.unprovenLogs.keep(this.lane, from, page))) throw new Superseded();
      this.position = { cursor, ahead: read.end };
      emit({ kind: "read_ahead", lane: this.lane, block: page.to, to: block });
    }
    const disagreement = disagreementOf((this.position as Position).ahead.state, proven);
    if (disagreement === undefined) await this.settle(block);
    return disagreement;
  }

  /**
   * Checks that the newest lane header has the correct source block, which is the block at which the lane reached the
   * header's state. The hash chains do not cover block numbers, so an RPC endpoint could report a wrong one, and no
   * other validator would sign that header. Older headers do not need this check, because the newest one covers them.
   * An older header with a wrong block is useless but harmless, since its sequence numbers and heads are still correct.
   *
   * Returns undefined if the block is correct, or if no RPC node can prove the surrounding states any more.
   */
  private async misplaced(
    records: readonly BlockRecord[],
    block: bigint,
    signal: AbortSignal,
  ): Promise<Disagreement | undefined> {
    const { cursor } = this.position as Position;
    const newest = records.findLast(({ header }) => header !== undefined);
    // A lane has no header before its first message.
    if (newest?.header === undefined) return undefined;
    const { header, cursor: at, headerInterval = cursor.state.headerInterval } = newest;
    const before = at - headerInterval;
    const [there, earlier] = await Promise.all([
      at < block ? this.stateAt(at, signal) : undefined,
      before > cursor.block ? this.stateAt(before, signal) : undefined,
    ]);
    const isLate = earlier !== undefined && areAlike(earlier, header) && before % earlier.headerInterval === 0n;
    if (!isLate && (there === undefined || areAlike(there, header))) return undefined;
    return { reason: "block", context: { block: at, isLate } };
  }

  /** State of the lane at the end of a final block; undefined if no node can prove it any more. */
  private async stateAt(number: bigint, signal: AbortSignal): Promise<LaneState | undefined> {
    const { reader } = this.deps;
    const { sourceGateway, targetChainId } = this.lane;
    try {
      const block = await reader.block(number, signal);
      return normalized(this.lane, await reader.laneState(sourceGateway, targetChainId, block, signal));
    } catch (error) {
      if (error instanceof RelayerError && NO_PROOF.has(error.code)) return undefined;
      throw error;
    }
  }

  /** Logs of this lane in the next blocks. */
  private async page(from: bigint, to: bigint, signal: AbortSignal): Promise<LogPage> {
    try {
      const page = await this.deps.logs.page({ from, to, attempt: this.turn }, signal);
      this.failures = 0;
      return { logs: page.logs.filter((log) => concerns(this.lane, log)), to: page.to };
    } catch (error) {
      this.failures += 1;
      if (this.turn > 0 && this.failures % FAILURES_OF_ONE === 0) this.turn += 1;
      throw error;
    }
  }

  /**
   * Handles a mismatch by switching to the next RPC endpoint and dropping the newest stored logs, which may be wrong.
   * It drops nothing on the first mismatch, one page on the second, and four times as many pages on each further one.
   */
  private async doubt(): Promise<void> {
    const pages = this.doubts === 0 ? 0 : 4 ** Math.min(this.doubts - 1, MAX_DOUBTS);
    this.doubts += 1;
    this.turn += 1;
    if (pages === 0) return;
    await this.deps.store.unprovenLogs.dropNewest(this.lane, pages);
    this.position = await this.withStored((this.position as Position).cursor);
  }

  /** Records the stored logs, which are proven up to `block`, page by page. */
  private async settle(block: bigint): Promise<void> {
    const { unprovenLogs } = this.deps.store;
    let read = (this.position as Position).cursor.block;
    let rest: readonly ChainLog[] = [];
    while (read < block) {
      const { cursor } = this.position as Position;
      const page = await unprovenLogs.next(this.lane, read);
      if (page === undefined) throw new Superseded();
      const logs = [...rest, ...page.logs];
      const found = advance(this.lane, cursor, page.to, logs);
      if (!found.ok) throw new Superseded();
      if (found.records.length > 0) await this.record(found.records, found.cursor);
      read = page.to;
      // Logs after the last multiple of the header interval belong to a lane header that the next page completes.
      rest = logs.filter(({ blockNumber }) => blockNumber > found.cursor.block);
    }
  }

  private async record(records: readonly BlockRecord[], cursor: LaneCursor): Promise<void> {
    const { store, emit } = this.deps;
    const { ahead } = this.position as Position;
    await store.transaction(async ({ blocks }) => {
      for (const record of records) if (!(await blocks.record(this.lane, record))) throw new Superseded();
    });
    this.position = { cursor, ahead: ahead.block > cursor.block ? ahead : cursor };
    this.stored = records.at(-1)?.cursor ?? this.stored;
    emit({
      kind: "watched",
      lane: this.lane,
      block: cursor.block,
      toSeq: cursor.state.toSeq,
      ackSeq: cursor.state.ackSeq,
      messages: records.reduce((sum, record) => sum + record.messages.length, 0),
      results: records.reduce((sum, record) => sum + record.results.length, 0),
      headers: records.filter((record) => record.header !== undefined).length,
    });
  }
}
