import { expect } from "chai";
import { ZeroHash } from "ethers";
import type { ChainAccess } from "../../../relayer/app/chainAccess";
import { RelayerError } from "../../../runtime/errors";
import { Metrics } from "../../../runtime/metrics/metrics";
import { checkStore, monitor, readinessChecks } from "../../../relayer/app/monitor";
import type { ChainReader, FactReader, ViewWait } from "../../../runtime/ports";
import { Readiness } from "../../../runtime/metrics/readiness";
import { Store } from "../../../relayer/store/store";
import { ManualClock } from "../../support/manualClock";
import { changedRows } from "../../support/store/changedRows";
import { twoChains } from "./twoChains";

const SENDER = `0x${"5e".repeat(20)}`;
const START_MS = 1_700_000_000_000;

/** Both ends of one lane, as a poll shows them. */
type Poll = { readonly sent: bigint; readonly executed: bigint };

describe("Relayer monitor: metrics and readiness", () => {
  let store: Store;
  let laneReads: number;
  beforeEach(async () => {
    laneReads = 0;
    store = await Store.open({ sqlite: ":memory:" });
  });
  afterEach(() => store.close());

  const config = twoChains(() => ({ finalWithinSeconds: 60 }));

  /** Runs the monitor while the lane goes through `polls`, two seconds apart. Returns a reader of its metrics. */
  async function watch(
    polls: readonly Poll[],
    failing: { finality?: boolean; store?: boolean; finalSecondsAgo?: number } = {},
    then?: (clock: ManualClock) => Promise<void>,
  ) {
    const metrics = new Metrics();
    const stop = new AbortController();
    const clock = new ManualClock(START_MS);
    const check = () => (failing.store === true ? Promise.reject(new Error("no disk")) : store.check());
    const conditions = { store: () => checkStore({ store: { check }, metrics, clock }) };
    const readiness = new Readiness(readinessChecks(config), clock, conditions);
    const lastChangeAt = (polls.length - 1) * 2_000;
    const lane = (remote: bigint): Promise<unknown> => {
      const { sent, executed } = polls[Math.min(clock.monotonic(), lastChangeAt) / 2_000] as Poll;
      const isSource = remote === 31_338n;
      laneReads += 1;
      return Promise.resolve({ outSeq: isSource ? sent : 0n, inSeq: isSource ? 0n : executed, ackSeq: 1n });
    };
    const access = {
      lane,
      announcedUrls: () => Promise.resolve([]),
    } as unknown as ChainAccess;
    const finalSeconds = (): number =>
      failing.finalSecondsAgo === undefined ? clock.now() / 1_000 : START_MS / 1_000 - failing.finalSecondsAgo;
    const hashes = { hash: ZeroHash, parentHash: ZeroHash, stateRoot: ZeroHash };
    const reader: Pick<ChainReader, "finalized"> & Pick<FactReader, "untilStale"> = {
      finalized: () =>
        failing.finality === true
          ? Promise.reject(new RelayerError("ENDPOINT_UNAVAILABLE", "silent"))
          : Promise.resolve({ ...hashes, number: 99n, timestamp: BigInt(finalSeconds()) }),
      untilStale: async ({ since }: ViewWait, signal: AbortSignal) => {
        if (since >= lastChangeAt) await clock.sleep(3_600_000, signal);
      },
    };
    const both = <T>(value: T): ReadonlyMap<bigint, T> => new Map(config.chains.map(({ chainId }) => [chainId, value]));
    const running = monitor(
      {
        config,
        metrics,
        readiness,
        clock,
        sender: SENDER,
        onPeers: () => undefined,
        readers: both(reader),
        access: both(access),
        store,
      },
      stop.signal,
    );
    await clock.advance(lastChangeAt);
    await then?.(clock);
    stop.abort();
    await running;
    const text = await metrics.registry.metrics();
    return (series: string): number => {
      const line = text.split("\n").find((each) => each.startsWith(`${series} `));
      expect(line, series).not.to.equal(undefined);
      return Number((line as string).slice(series.length + 1));
    };
  }

  it("exports a lane's backlog, its sent, executed and acknowledged sequence numbers, and its message latency", async () => {
    const told = await watch([
      { sent: 4n, executed: 4n },
      { sent: 6n, executed: 4n },
      { sent: 7n, executed: 4n },
      { sent: 7n, executed: 6n },
    ]);
    const lane = `lane="31337>31338"`;
    expect(told(`relayer_lane_backlog{${lane}}`)).to.equal(1);
    expect(told(`relayer_lane_sequence{${lane},state="sent"}`)).to.equal(7);
    expect(told(`relayer_lane_sequence{${lane},state="executed"}`)).to.equal(6);
    expect(told(`relayer_lane_sequence{${lane},state="acknowledged"}`)).to.equal(1);
    expect(told(`relayer_lane_latency_seconds_count{${lane}}`)).to.equal(1);
    expect(told(`relayer_lane_latency_seconds_sum{${lane}}`)).to.equal(4);
  });

  it("exports the number of pending transactions per chain and the timestamp of the oldest", async () => {
    const request = { chainId: 31_338n, sender: SENDER, to: SENDER, data: "0x", gasLimit: 21_000n };
    await store.transactions.reserve({ ...request, key: "later", createdAt: START_MS - 5_000 }, 1n);
    await store.transactions.reserve({ ...request, key: "first", createdAt: START_MS - 90_000 }, 1n);
    await store.transactions.reserve({ ...request, key: "over", createdAt: START_MS - 900_000 }, 1n);
    await store.transactions.settleAbandoned({ ...request, key: "over" });
    const told = await watch([{ sent: 0n, executed: 0n }]);
    expect(told('relayer_open_transactions{chain="31338"}')).to.equal(2);
    expect(told('relayer_oldest_open_transaction_timestamp_seconds{chain="31338"}')).to.equal(
      (START_MS - 90_000) / 1_000,
    );
    expect(told('relayer_open_transactions{chain="31337"}')).to.equal(0);
    expect(told('relayer_oldest_open_transaction_timestamp_seconds{chain="31337"}')).to.equal(0);
  });

  const still = { sent: 0n, executed: 0n };
  it("reports ready and the store as up when all checks succeed", async () => {
    const told = await watch([still, still]);
    expect([told("relayer_ready"), told("relayer_store_up")]).to.deep.equal([1, 1]);
    expect(told('relayer_finalized_height{chain="31337"}')).to.equal(99);
  });

  it("reports not ready, with the store still up, if the finalized block cannot be read", async () => {
    const told = await watch([still, still], { finality: true });
    expect([told("relayer_ready"), told("relayer_store_up")]).to.deep.equal([0, 1]);
  });

  it("reports not ready if the finalized block is older than the chain's limit, and exports its timestamp and the limit", async () => {
    const young = await watch([still, still], { finalSecondsAgo: 50 });
    expect(young("relayer_ready")).to.equal(1);
    const old = await watch([still, still], { finalSecondsAgo: 61 });
    expect(old("relayer_ready")).to.equal(0);
    expect(old('relayer_finalized_timestamp_seconds{chain="31337"}')).to.equal(START_MS / 1_000 - 61);
    expect(old('relayer_finalized_age_limit_seconds{chain="31337"}')).to.equal(60);
  });

  it("reports not ready and the store as down if the store cannot be written", async () => {
    const told = await watch([still, still], { store: true });
    expect([told("relayer_ready"), told("relayer_store_up")]).to.deep.equal([0, 0]);
  });

  it("writes twice a minute and reads no lane while nothing changes", async () => {
    await watch([still, still], {}, async (clock) => {
      const before = await changedRows(store);
      laneReads = 0;
      await clock.advance(300_000);
      expect((await changedRows(store)) - before).to.equal(10);
      expect(laneReads).to.equal(0);
    });
  });

  it("notices within 30 seconds that the store has failed, and within two that it has recovered", async () => {
    for (const [recoveredMs, expected] of [
      [0, 0],
      [2_000, 1],
    ] as const) {
      const failing = { store: false };
      const told = await watch([still, still], failing, async (clock) => {
        failing.store = true;
        await clock.advance(30_000);
        failing.store = false;
        await clock.advance(recoveredMs);
      });
      expect([told("relayer_ready"), told("relayer_store_up")]).to.deep.equal([expected, expected]);
    }
  });
});
