import { expect } from "chai";
import { WORK_RATES } from "../../../../protocol/layer2/batches/batchRateLimiter";
import { judgeMachine, type Machine } from "../../../../relayer/layer2/speed/judgeMachine";
import { measureMachine } from "../../../../relayer/layer2/speed/measureMachine";

const MAINNET = 56n;
const TESTNET = 97n;
const FAST: Machine = { share: 0.3, cores: 2, hasNativeRecovery: true };
const UNSAFE: readonly Machine[] = [
  { ...FAST, share: 0.81 },
  { ...FAST, share: 3 },
  { ...FAST, cores: 1 },
  { ...FAST, hasNativeRecovery: false },
];

describe("judgeMachine: whether a machine can keep up with the rollup", () => {
  it("passes a machine that needs up to 50% of its time to re-execute batches, and warns up to 80%", () => {
    for (const chainId of [MAINNET, TESTNET]) {
      const kinds = [0.01, 0.5, 0.51, 0.8].map((share) => judgeMachine({ ...FAST, share }, chainId).kind);
      expect(kinds).to.deep.equal(["passed", "passed", "warning", "warning"]);
    }
  });

  it("fails on mainnet if the machine needs over 80% of its time, has one core, or lacks native signature recovery", () => {
    for (const machine of UNSAFE) expect(judgeMachine(machine, MAINNET).kind).to.equal("failure");
  });

  it("only warns on testnet about machines that would fail on mainnet", () => {
    for (const machine of UNSAFE) expect(judgeMachine(machine, TESTNET).kind).to.equal("warning");
  });

  it("includes the share of the machine's time and the time to catch up in its warning", () => {
    expect(judgeMachine({ ...FAST, share: 0.68 }, MAINNET).detail).to.match(/68%.* 2\.1 hours/);
  });
});

describe("measureMachine", () => {
  it("returns a positive, finite share of the machine's time from a single run of each benchmark", async () => {
    const { share } = await measureMachine(WORK_RATES, 0);
    expect(share).to.be.greaterThan(0).and.lessThan(Infinity);
  });
});
