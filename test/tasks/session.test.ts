import { expect } from "chai";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { openSession } from "../../tasks/session";
import { errorMessageOf } from "./support";

/** Returns a Hardhat environment whose endpoint refuses connections. */
function unreachable(name: string): HardhatRuntimeEnvironment {
  const refusal = Object.assign(new Error("connect ECONNREFUSED"), { code: "ECONNREFUSED" });
  const provider = { getNetwork: (): Promise<unknown> => Promise.reject(refusal) };
  return { network: { name, config: {} }, ethers: { provider } } as HardhatRuntimeEnvironment;
}

describe("openSession", () => {
  const saved = process.env;
  beforeEach(() => {
    process.env = { BSC_TESTNET_RPC: "http://127.0.0.1:1" };
  });
  afterEach(() => {
    process.env = saved;
  });

  const remedies = {
    trial: "set BSC_TESTNET_RPC to",
    bscTestnet: "set BSC_TESTNET_RPC to",
    bsc: "set BSC_RPC to",
    custom: "set CUSTOM_RPC to",
    localhost: "npx hardhat node",
  };
  for (const [network, remedy] of Object.entries(remedies)) {
    it(`explains what to do if the endpoint of ${network} is unreachable`, async () => {
      const message = await errorMessageOf(openSession(unreachable(network), { quiet: true }));
      expect(message).to.contain(`Cannot reach the RPC endpoint of ${network}`).and.contain(remedy);
    });
  }
});
