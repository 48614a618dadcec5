import { expect } from "chai";
import type { Gauge } from "prom-client";
import { rollupObserver } from "../../../relayer/layer2/follower/observeFollower";
import { sequencerObserver } from "../../../relayer/layer2/sequencer/observeSequencer";
import { createLog } from "../../../runtime/log/log";
import { Metrics } from "../../../runtime/metrics/metrics";
import { MemoryChain, newDirectory, start } from "../../support/layer2/sequencer";
import { until } from "../../support/until";

const log = createLog({ operator: "test", level: "silent" }, process.stdout);
const clock = { now: () => 7_000 };

const valuesOf = async (gauge: Gauge<string>, label: string): Promise<object> =>
  Object.fromEntries((await gauge.get()).values.map(({ labels, value }) => [labels[label], value]));

describe("Relayer: metrics for the rollup alerts", () => {
  it("initializes the last-progress timestamp at startup, so that the stall alert fires even if no batch is ever processed", async () => {
    const metrics = new Metrics();
    rollupObserver({ log, metrics, clock, chainId: 1n });
    expect(await valuesOf(metrics.lastProgress, "part")).to.deep.equal({ rollup: 7 });
  });

  it("updates the certified batch number when this relayer submits the certificate itself", async () => {
    const metrics = new Metrics();
    const emit = rollupObserver({ log, metrics, clock, chainId: 1n });
    emit({ kind: "certified", number: 3n, batchHash: "0x", transactionHash: "0x" });
    expect(await valuesOf(metrics.rollupBatch, "state")).to.deep.equal({ certified: 3 });
  });

  it("reports a sequencer's sealed but unposted batches after a restart", async () => {
    const chain = new MemoryChain();
    const directory = newDirectory();
    const metrics = new Metrics();
    const observe = sequencerObserver({ log, metrics, clock });
    const first = await start(chain, directory, { send: false });
    await until("the first batch is sealed", () => first.sequencer.progress.sealed > 0n);
    await first.stop();
    const { events, stop } = await start(chain, directory, { send: false });
    await stop();
    events.forEach(observe);
    expect(await valuesOf(metrics.l2Batch, "stage")).to.deep.equal({ sealed: 1, posted: 0 });
  });
});
