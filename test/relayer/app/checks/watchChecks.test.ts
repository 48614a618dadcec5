import { expect } from "chai";
import { diskChecks } from "../../../../relayer/app/checks/diskChecks";
import type { Problem, StateCheck } from "../../../../relayer/app/checks/stateCheck";
import { watchChecks } from "../../../../relayer/app/checks/watchChecks";
import { createLog } from "../../../../runtime/log/log";
import { CheckMetrics } from "../../../../runtime/metrics/checkMetrics";
import { temporaryFolder } from "../../../support/temporaryFolder";

/** Runs a check for some rounds. Returns the problems in the metrics after each round, and the log. */
async function watch(check: StateCheck, rounds: number) {
  const metrics = new CheckMetrics();
  const stop = new AbortController();
  const reported = [] as string[];
  const logged = [] as Record<string, unknown>[];
  const log = createLog({ operator: "one", level: "info" }, { write: (line) => void logged.push(JSON.parse(line)) });
  let now = 0;
  const sleep = async (ms: number): Promise<void> => {
    now += ms;
    const { values } = await metrics.problem.get();
    if (reported.push(values.map(({ labels }) => labels.problem).join()) === rounds) stop.abort();
  };
  await watchChecks([check], { metrics, log, clock: { now: () => now, monotonic: () => now, sleep } }, stop.signal);
  return { reported, logged, metrics };
}

/** Returns a check that finds one of `results` in each round. */
function scripted(results: (Problem["name"] | Error | undefined)[], record?: () => Promise<void>): StateCheck {
  return {
    name: "validator",
    subject: "bsc",
    labels: { chain: "56" },
    async read() {
      const name = results.shift();
      if (name instanceof Error) throw name;
      return { summary: "", problems: name === undefined ? [] : [{ name, message: "act" }], ...(record && { record }) };
    },
  };
}

describe("watchChecks: the relayer's periodic health checks", () => {
  it("exports a problem as a metric while it lasts, and logs its start and its end once", async () => {
    const { reported, logged } = await watch(scripted([undefined, "ValidatorRemoved", "ValidatorRemoved"]), 4);
    expect(reported).to.deep.equal(["", "ValidatorRemoved", "ValidatorRemoved", ""]);
    expect(logged.map(({ problem, chain, alert }) => [problem, chain, alert])).to.deep.equal([
      ["ValidatorRemoved", "56", true],
      ["ValidatorRemoved", "56", undefined],
    ]);
  });

  it("logs a persisting problem again every hour", async () => {
    const { logged } = await watch(scripted(Array<Problem["name"]>(121).fill("ValidatorRemoved")), 121);
    expect(logged).to.have.length(3);
  });

  it("keeps reporting a problem and adds StateUnknown if a check fails, without logging the RPC URL's API key", async () => {
    const { reported, logged } = await watch(scripted(["ValidatorRemoved", new Error("https://rpc.example/k3y")]), 3);
    expect(reported).to.deep.equal(["ValidatorRemoved", "ValidatorRemoved,StateUnknown", ""]);
    expect(JSON.stringify(logged)).to.contain("rpc.example").and.not.contain("k3y");
  });

  it("reports a problem even if its measurement cannot be saved to the store", async () => {
    const check = scripted(["SenderBalanceLow"], () => Promise.reject(new Error("disk full")));
    expect((await watch(check, 1)).reported).to.deep.equal(["SenderBalanceLow"]);
  });

  it("checks each disk once, against the largest free space that a directory on it needs, even if that directory does not exist yet", async () => {
    const folder = temporaryFolder("disk-");
    const small = { name: "store", path: folder, minFreeBytes: 0 };
    const large = { name: "sequencer", path: `${folder}/not/yet`, minFreeBytes: Number.MAX_SAFE_INTEGER };
    expect((await watch(diskChecks([small])[0]!, 1)).reported).to.deep.equal([""]);
    const checks = diskChecks([small, large, small]);
    expect(checks.map(({ labels }) => labels)).to.deep.equal([{ directory: large.path }]);
    const { reported, metrics } = await watch(checks[0]!, 1);
    expect(reported).to.deep.equal(["DiskSpaceLow"]);
    const free = (await metrics.diskFree.get()).values[0];
    const size = (await metrics.diskSize.get()).values[0];
    expect(free?.value).to.be.within(1, size?.value ?? 0);
  });
});
