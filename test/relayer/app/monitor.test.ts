import { expect } from "chai";
import type { ChainAccess } from "../../../relayer/app/chainAccess";
import { RelayerError } from "../../../runtime/errors";
import { Metrics } from "../../../runtime/metrics/metrics";
import { monitor, readinessChecks } from "../../../relayer/app/monitor";
import type { ChainReader } from "../../../runtime/ports";
import { Readiness } from "../../../runtime/metrics/readiness";
import { Store } from "../../../relayer/store/store";
import { twoChains } from "./twoChains";

const SENDER = `0x${"5e".repeat(20)}`;
const START_MS = 1_700_000_000_000;

/** Both ends of one lane, as a poll shows them. */
type Poll = { readonly sent: bigint; readonly executed: bigint };

describe("Relayer monitor: metrics and readiness", () => {
  let store: Store;
  beforeEach(async () => {
    store = await Store.open({ sqlite: ":memory:" });
  });
  afterEach(() => store.close());

  const config = twoChains(() => ({ finalWithinSeconds: 60 }));

  /** Runs the monitor for as many polls as `polls` has, and returns what it logs. */
  async function watch(
    polls: readonly Poll[],
    failing: { finality?: boolean; store?: boolean; finalSecondsAgo?: number } = {},
  ) {
    const metrics = new Metrics();
    let at = 0;
    const stop = new AbortController();
    const clock = {
      now: () => START_MS + at * 2_000,
      monotonic: () => at * 2_000,
      sleep: async () => {
        at += 1;
        if (at >= polls.length) stop.abort();
      },
    };
    const checked = failing.store === true ? () => Promise.reject(new Error("no disk")) : () => store.check();
    const readiness = new Readiness(readinessChecks(config), clock, { store: checked });
    const lane = (remote: bigint): Promise<unknown> => {
      const { sent, executed } = polls[at] as Poll;
      const isSource = remote === 31_338n;
      return Promise.resolve({ outSeq: isSource ? sent : 0n, inSeq: isSource ? 0n : executed, ackSeq: 1n });
    };
    const access = {
      lane,
      announcedUrls: () => Promise.resolve([]),
    } as unknown as ChainAccess;
    const reader = {
      finalized: () =>
        failing.finality === true
          ? Promise.reject(new RelayerError("ENDPOINT_UNAVAILABLE", "silent"))
          : Promise.resolve({ number: 99n, timestamp: BigInt(START_MS / 1_000 - (failing.finalSecondsAgo ?? 0)) }),
    } as unknown as ChainReader;
    const both = <T>(value: T): ReadonlyMap<bigint, T> => new Map(config.chains.map(({ chainId }) => [chainId, value]));
    await monitor(
      {
        config,
        metrics,
        readiness,
        clock,
        sender: SENDER,
        onPeers: () => undefined,
        readers: both(reader),
        access: both(access),
        store: { check: checked, transactions: store.transactions },
      },
      stop.signal,
    );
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
});
