import { HardhatEthersProvider } from "@nomicfoundation/hardhat-ethers/internal/hardhat-ethers-provider";
import { expect } from "chai";
import { config } from "hardhat";
import { createProvider } from "hardhat/internal/core/providers/construction";
import type { HttpNetworkConfig } from "hardhat/types";
import { connectTrial } from "../../tasks/openTrial";
import { TaskError } from "../../tasks/taskError";
import { listenForRpc } from "../support/endpoints/loopback";
import { errorOf } from "../support/expectError";

describe("connectTrial", () => {
  it("names the setting and the chain if the endpoint serves another chain", async () => {
    const server = await listenForRpc(async () => "0x38");
    const before = process.env.BSC_TESTNET_RPC;
    process.env.BSC_TESTNET_RPC = server.url;
    try {
      const trial = { ...(config.networks.trial as HttpNetworkConfig), url: server.url };
      const endpoint = await createProvider({ ...config, networks: { ...config.networks, trial } }, "trial");
      const provider = new HardhatEthersProvider(endpoint, "trial");
      const hre = { network: { config: trial }, ethers: { provider } };
      const { message } = await errorOf(connectTrial(hre), TaskError);
      expect(message).to.contain("BSC_TESTNET_RPC").and.contain("serves chain 56");
    } finally {
      if (before === undefined) delete process.env.BSC_TESTNET_RPC;
      else process.env.BSC_TESTNET_RPC = before;
      await server.stop();
    }
  });
});
