import { extend, messageSeed, resultLeaf, resultSeed, type LaneEnds } from "../../protocol/crosschain/hashChain";
import type { Header } from "../../protocol/crosschain/header";
import type { LaneState } from "../../protocol/crosschain/laneStorage";
import { encodeMessage } from "../../protocol/crosschain/message";
import { keccak256 } from "ethers";
import type { ChainLog } from "../../runtime/ports";
import type { BlockRecord, StoredMessage, StoredResult } from "../store/repositories/blockRepository";
import { laneEvent, type LaneEvent } from "./gatewayLogs";
import { opposite } from "./lane";

/**
 * A position on a lane's source chain. It holds the lane's state at the end of `block` and the number of
 * acknowledgments recorded up to that point.
 */
export interface LaneCursor {
  readonly block: bigint;
  readonly state: LaneState;
  readonly resultCount: bigint;
}

/** A mismatch between a lane's logs and its state as verified by a storage proof. */
export interface Disagreement {
  readonly reason:
    | "log_out_of_range"
    | "log_malformed"
    | "message_missing"
    | "result_missing"
    | "to_seq"
    | "acc"
    | "ack_seq"
    | "res_acc"
    | "epoch"
    | "headerInterval"
    | "block";
  readonly context: Readonly<Record<string, unknown>>;
}

export type Advance =
  | {
      readonly ok: true;
      /**
       * The records to store. They extend to `cursor`, which is the last block whose number is a multiple of the header
       * interval.
       */
      readonly records: readonly BlockRecord[];
      readonly cursor: LaneCursor;
      /** State of the lane at the end of the last block. */
      readonly end: LaneCursor;
    }
  | { readonly ok: false; readonly disagreement: Disagreement };

/** State of a lane before its first message, as it is right after `addLane`. */
export function initialCursor(lane: LaneEnds, block: bigint): LaneCursor {
  const state: LaneState = {
    toSeq: 0n,
    acc: messageSeed(lane),
    ackSeq: 0n,
    resAcc: resultSeed(opposite(lane)),
    headerInterval: 0n,
    epoch: 0n,
  };
  return { block, state, resultCount: 0n };
}

/**
 * Normalizes a lane state that was read from the gateway's storage. Before `addLane` is called, the lane's storage is
 * all zeros, so its hash chain heads are replaced with their initial seeds.
 */
export function normalized(lane: LaneEnds, state: LaneState): LaneState {
  if (state.headerInterval !== 0n) return state;
  return { ...initialCursor(lane, 0n).state, epoch: state.epoch };
}

class Disagreed extends Error {
  constructor(readonly disagreement: Disagreement) {
    super(disagreement.reason);
  }
}

function disagree(reason: Disagreement["reason"], context: Disagreement["context"]): never {
  throw new Disagreed({ reason, context });
}

/**
 * A range of blocks, `from` to `to` inclusive, that all end with the same lane state. Any changes in the range happened
 * in block `from`.
 */
interface Stretch {
  readonly from: bigint;
  readonly to: bigint;
  readonly state: LaneState;
  readonly resultCount: bigint;
  readonly messages: readonly StoredMessage[];
  readonly results: readonly StoredResult[];
}

/** Applies one block's events; returns the new state and the rows to store. */
function replay(before: LaneCursor, block: bigint, events: readonly LaneEvent[]): Omit<Stretch, "to"> {
  let { state, resultCount } = before;
  const messages: StoredMessage[] = [];
  const results: StoredResult[] = [];
  for (const event of events) {
    const { transactionHash } = event;
    switch (event.kind) {
      case "message": {
        const { seq } = event.message;
        if (seq !== state.toSeq + 1n) disagree("message_missing", { expected: state.toSeq + 1n, found: seq, block });
        const packed = encodeMessage(event.message);
        const leaf = keccak256(Buffer.from(packed.slice(2), "hex"));
        state = { ...state, toSeq: seq, acc: extend(state.acc, leaf) };
        messages.push({ seq, packed, leaf, acc: state.acc, block, transactionHash });
        break;
      }
      case "result": {
        const { record } = event;
        if (record.first !== state.ackSeq + 1n || record.last < record.first) {
          disagree("result_missing", { expected: state.ackSeq + 1n, found: record.first, block });
        }
        resultCount += 1n;
        state = { ...state, ackSeq: record.last, resAcc: extend(state.resAcc, resultLeaf(record)) };
        results.push({ ...record, index: resultCount, acc: state.resAcc, block, transactionHash });
        break;
      }
      case "epoch":
        state = { ...state, epoch: event.epoch };
        break;
      case "headerInterval":
        state = { ...state, headerInterval: event.headerInterval };
    }
  }
  return { from: block, state, resultCount, messages, results };
}

function byBlock(events: readonly LaneEvent[]): ReadonlyMap<bigint, readonly LaneEvent[]> {
  const groups = new Map<bigint, LaneEvent[]>();
  for (const event of events) {
    const group = groups.get(event.block);
    if (group === undefined) groups.set(event.block, [event]);
    else group.push(event);
  }
  return groups;
}

function stretchesOf(cursor: LaneCursor, to: bigint, events: readonly LaneEvent[]): readonly Stretch[] {
  const stretches: Stretch[] = [];
  let open: Omit<Stretch, "to"> = { ...cursor, from: cursor.block + 1n, messages: [], results: [] };
  for (const [block, found] of byBlock(events)) {
    if (block < open.from || block > to) disagree("log_out_of_range", { block, from: cursor.block + 1n, to });
    if (block > open.from) stretches.push({ ...open, to: block - 1n });
    open = replay({ ...open, block }, block, found);
  }
  return [...stretches, { ...open, to }];
}

/**
 * Compares the lane state computed from logs with the state verified by a storage proof, and returns the first
 * difference. Returns undefined if they match, which proves that all logs up to that point are correct and complete.
 */
export function disagreementOf(state: LaneState, proven: LaneState): Disagreement | undefined {
  for (const [key, reason] of [
    ["toSeq", "to_seq"],
    ["acc", "acc"],
    ["ackSeq", "ack_seq"],
    ["resAcc", "res_acc"],
    ["epoch", "epoch"],
    ["headerInterval", "headerInterval"],
  ] as const) {
    if (state[key] !== proven[key]) return { reason, context: { recomputed: state[key], proven: proven[key] } };
  }
  return undefined;
}

/**
 * Returns the lane header for a block whose number is a multiple of the header interval. Returns undefined if the lane
 * is empty or has not changed since the previous such block.
 */
function headerAt(lane: LaneEnds, block: bigint, state: LaneState, before: LaneState): Header | undefined {
  const { toSeq, acc, ackSeq, resAcc, epoch } = state;
  const changed = toSeq !== before.toSeq || ackSeq !== before.ackSeq || epoch !== before.epoch;
  if (!changed || (toSeq === 0n && ackSeq === 0n)) return undefined;
  return { source: lane.sourceChainId, sourceBlock: block, epoch, toSeq, acc, ackSeq, resAcc };
}

function recordsOf(
  lane: LaneEnds,
  cursor: LaneCursor,
  stretches: readonly Stretch[],
): { readonly records: readonly BlockRecord[]; readonly cursor: LaneCursor } {
  const records: BlockRecord[] = [];
  let settled = cursor;
  let messages: StoredMessage[] = [];
  let results: StoredResult[] = [];
  for (const stretch of stretches) {
    const { state, resultCount } = stretch;
    messages.push(...stretch.messages);
    results.push(...stretch.results);
    const { headerInterval } = state;
    const first =
      headerInterval === 0n ? stretch.to : ((stretch.from + headerInterval - 1n) / headerInterval) * headerInterval;
    if (first > stretch.to) continue;
    const header = headerInterval === 0n ? undefined : headerAt(lane, first, state, settled.state);
    if (header !== undefined) {
      records.push({ cursor: first, epoch: state.epoch, headerInterval, messages, results, header });
      messages = [];
      results = [];
    }
    const last = headerInterval === 0n ? stretch.to : stretch.to - (stretch.to % headerInterval);
    settled = { block: last, state, resultCount };
  }
  const moved = records.at(-1)?.cursor ?? cursor.block;
  if (settled.block > moved) {
    const { epoch, headerInterval } = settled.state;
    records.push({ cursor: settled.block, epoch, headerInterval, messages: [], results: [], header: undefined });
  }
  return { records, cursor: settled };
}

/**
 * Derives a lane's messages, acknowledgments and lane headers from the gateway's logs, for the blocks after `cursor` up
 * to `to`. Each returned record must be stored in a single database transaction.
 *
 * The result is unverified until the state at `end`, or a later state, has been matched against a storage proof.
 */
export function advance(lane: LaneEnds, cursor: LaneCursor, to: bigint, logs: readonly ChainLog[]): Advance {
  try {
    const stretches = stretchesOf(cursor, to, eventsOf(lane, logs));
    const { state, resultCount } = stretches.at(-1) as Stretch;
    return { ok: true, ...recordsOf(lane, cursor, stretches), end: { block: to, state, resultCount } };
  } catch (error) {
    if (error instanceof Disagreed) return { ok: false, disagreement: error.disagreement };
    throw error;
  }
}

function eventsOf(lane: LaneEnds, logs: readonly ChainLog[]): readonly LaneEvent[] {
  const events: LaneEvent[] = [];
  for (const log of logs) {
    try {
      const event = laneEvent(lane, log);
      if (event !== undefined) events.push(event);
    } catch (cause) {
      disagree("log_malformed", { transactionHash: log.transactionHash, logIndex: log.logIndex, cause: String(cause) });
    }
  }
  return events;
}
