import { expect } from "chai";
import { createLog } from "../../../runtime/log/log";
import { SignerMetrics } from "../../../runtime/metrics/signerMetrics";
import type { RemoteKey } from "../../../runtime/signers/remoteKey";
import { SignerMonitor } from "../../../runtime/signers/signerMonitor";
import { HandClock } from "../../relayer/cassini/support/fakeHome";
import { codeOf } from "../../support/failures";
import { startRemoteSigner, type RemoteSigner } from "../../support/scenes/signerStub";
import { HEADER, TARGET, WALLET } from "./signerSamples";

const { signal } = new AbortController();

describe("SignerMonitor", () => {
  let signer: RemoteSigner;
  let key: RemoteKey;
  let monitor: SignerMonitor;
  let metrics: SignerMetrics;
  let clock: HandClock;
  let lines: string[];

  beforeEach(async () => {
    signer = await startRemoteSigner(WALLET);
    metrics = new SignerMetrics();
    clock = new HandClock();
    lines = [];
    const log = createLog({ operator: "test", level: "info" }, { write: (line) => void lines.push(line) });
    monitor = new SignerMonitor({ log, metrics, clock });
    key = (await monitor.open("signer", signer.source, { prompt: undefined, warn: () => undefined })) as RemoteKey;
  });
  afterEach(() => signer.stop());

  /** Returns the value of the metric, after checking that the readiness check agrees with it. */
  async function up(): Promise<number | undefined> {
    const value = (await metrics.up.get()).values.find(({ labels }) => labels.key === "signer")?.value;
    expect(
      await monitor.check().then(
        () => 1,
        () => 0,
      ),
    ).to.equal(value);
    return value;
  }
  const sign = async () => codeOf(Promise.resolve(key.signHeader(HEADER, TARGET)));

  it("detects the start and end of an idle remote signer's outage, and logs each once", async () => {
    for (const isDown of [false, true, true, false]) {
      signer.isDown = isDown;
      await monitor.probe(signal);
      expect(await up()).to.equal(isDown ? 0 : 1);
    }
    expect(lines.map((line) => (JSON.parse(line) as { level: string }).level)).to.deep.equal(["error", "info"]);
  });

  it("reports a reachable signer as down after a failed signing request, until it signs again or two minutes pass", async () => {
    for (const recover of [
      sign,
      async () => {
        clock.time += 120_000;
      },
    ]) {
      signer.isDown = true;
      expect(await sign()).to.equal("SIGNER_UNAVAILABLE");
      signer.isDown = false;
      await monitor.probe(signal);
      expect(await up()).to.equal(0);
      await recover();
      await monitor.probe(signal);
      expect(await up()).to.equal(1);
    }
  });

  it("records latency for signing requests but not for health probes", async () => {
    const signing = sign();
    clock.time += 2_000;
    await signing;
    await monitor.probe(signal);
    const totals = (await metrics.latency.get()).values.filter(({ metricName }) => !metricName?.endsWith("bucket"));
    expect(totals.map(({ value }) => value)).to.deep.equal([2, 1]);
  });
});
