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

describe("judgeMachine", () => {
  it("passes up to a share of 50%, and warns up to 80%", () => {
    for (const chainId of [MAINNET, TESTNET]) {
      const kinds = [0.01, 0.5, 0.51, 0.8].map((share) => judgeMachine({ ...FAST, share }, chainId).kind);
      expect(kinds).to.deep.equal(["passed", "passed", "warning", "warning"]);
    }
  });

  it("fails on the mainnet above 80%, with one core, or without native signature recovery", () => {
    for (const machine of UNSAFE) expect(judgeMachine(machine, MAINNET).kind).to.equal("failure");
  });

  it("only warns about the same machines on another chain", () => {
    for (const machine of UNSAFE) expect(judgeMachine(machine, TESTNET).kind).to.equal("warning");
  });

  it("reports the share and the time to catch up if it warns", () => {
    expect(judgeMachine({ ...FAST, share: 0.68 }, MAINNET).detail).to.match(/68%.* 2\.1 hours/);
  });
});

describe("measureMachine", () => {
  it("applies every transfer and returns a finite share if it samples each load once", async () => {
    const { share } = await measureMachine(WORK_RATES, 0);
    expect(share).to.be.greaterThan(0).and.lessThan(Infinity);
  });
});
