import { expect } from "chai";
import { TrialWatch } from "../../../devnet/trial/watchTrial";
import { rejection } from "../../support/expectError";

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const MAX_GAS_PRICE = 200_000_000n;

describe("TrialWatch", () => {
  let lines: string[];
  let gasPrice: bigint | undefined;
  let isRunning: boolean;
  let watch: TrialWatch;
  beforeEach(() => {
    lines = [];
    gasPrice = MAX_GAS_PRICE;
    isRunning = true;
    const options = {
      programs: [{ name: "validator-1", directory: "folder", isRunning: () => isRunning }],
      readGasPrice: async () => gasPrice ?? Promise.reject(new Error("no response")),
      maxGasPrice: MAX_GAS_PRICE,
      say: (line: string) => void lines.push(line),
    };
    watch = new TrialWatch(options, 0);
  });

  it("continues after four days of sleep, and asks for a restart after more", async () => {
    await watch.check(4 * DAY_MS);
    expect((await rejection(watch.check(8 * DAY_MS + 1))).message).to.contain("Run the command again");
  });

  it("throws with the program's log if one has exited", async () => {
    isRunning = false;
    expect((await rejection(watch.check(1))).message).to.match(/validator-1 has stopped.*relayer\.log/);
  });

  it("prints one line when the gas price exceeds the maximum and one when it falls, and ignores a failed request", async () => {
    const prices = [MAX_GAS_PRICE, MAX_GAS_PRICE + 1n, undefined, MAX_GAS_PRICE + 2n, MAX_GAS_PRICE, MAX_GAS_PRICE];
    const counts = [];
    for (const [index, price] of prices.entries()) {
      gasPrice = price;
      await watch.check((index + 1) * MINUTE_MS);
      counts.push(lines.length);
    }
    expect(counts).to.deep.equal([0, 1, 1, 1, 2, 2]);
    expect(lines[0]).to.contain("--max-gas-price");
  });
});
