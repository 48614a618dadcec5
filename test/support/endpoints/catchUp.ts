import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { Clock } from "../../../runtime/ports";
import { repeat } from "../../../runtime/async/loop";
import type { CassiniEvent } from "../../../relayer/cassini/cassiniEvents";
import { SharedLogs } from "../../../relayer/cassini/watcher/sharedLogs";
import { Watcher } from "../../../relayer/cassini/watcher/watcher";
import { EndpointPool } from "../../../runtime/chain/endpoints/endpointPool";
import { LogReader } from "../../../runtime/chain/logs/logReader";
import type { Store } from "../../../relayer/store/store";
import { LogEndpoint } from "./logEndpoint";
import { LongLane, type LongLaneShape } from "./longLane";

export const LANE: LaneEnds = {
  sourceChainId: 56n,
  sourceGateway: "0x00000000000000000000000000000000000000A1",
  targetChainId: 31338n,
  targetGateway: "0x00000000000000000000000000000000000000b2",
};

/** A clock that advances by answers and by waiting, not by the speed of this machine. */
class CountedClock implements Clock {
  private milliseconds = 0;

  now(): number {
    return this.milliseconds;
  }

  monotonic(): number {
    return this.milliseconds;
  }

  pass(milliseconds: number): void {
    this.milliseconds += milliseconds;
  }

  async sleep(milliseconds: number, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    this.pass(milliseconds);
  }
}

export interface CatchUpOptions {
  readonly shape: LongLaneShape;
  /** Blocks per request. */
  readonly range: number;
  /** Milliseconds from a request to its answer. */
  readonly queryTimeoutMs: number;
  /** All endpoints answer HTTP 429 for so long, once in `everyMs`. */
  readonly rejection?: { readonly milliseconds: number; readonly everyMs: number };
}

export interface CaughtUp {
  /** Requests for logs, including rejected ones. */
  readonly questions: number;
  readonly rejected: number;
  /** Seconds by the counted clock. */
  readonly seconds: number;
  readonly messages: bigint;
}

/** Lets a watcher with an empty store read a chain of any length, and counts its requests. */
export async function catchUp(store: Store, options: CatchUpOptions): Promise<CaughtUp> {
  const { shape, range, queryTimeoutMs, rejection } = options;
  const lane = new LongLane(LANE, shape);
  const clock = new CountedClock();
  let rejected = 0;
  const endpoint = await LogEndpoint.start({
    chainId: LANE.sourceChainId,
    logs: (from, to) => lane.logs(from, to),
    rejection: () => {
      clock.pass(queryTimeoutMs);
      if (rejection === undefined || clock.now() % rejection.everyMs >= rejection.milliseconds) return undefined;
      rejected += 1;
      return { status: 429 };
    },
  });
  const pool = new EndpointPool({ chainId: LANE.sourceChainId, endpoints: [endpoint.url], timeoutMs: 60_000 });
  const noHeaders = (): Promise<never> => Promise.reject(new Error("nothing is read block by block"));
  const reader = new LogReader(pool, range, noHeaders);
  const logs = new SharedLogs(LANE.sourceGateway, { logs: (query, signal) => reader.page(query, signal) });
  const emit = (event: CassiniEvent): void => {
    if (event.kind === "logs_rejected") throw new Error(`true logs were refused: ${event.disagreement.reason}`);
  };
  const watcher = new Watcher(LANE, { reader: lane, logs, store, emit, startBlock: 1n, logAttempts: 4 });
  const done = new AbortController();
  const step = async (signal: AbortSignal): Promise<void> => {
    if (await watcher.step(signal)) done.abort();
  };
  try {
    await repeat(step, { clock, maxBackoffMs: 5_000, onError: () => undefined }, done.signal);
  } finally {
    await endpoint.stop();
  }
  const last = await store.blocks.lastMessage(LANE);
  return { questions: endpoint.questions.length, rejected, seconds: clock.now() / 1_000, messages: last?.seq ?? 0n };
}
