import { existsSync } from "node:fs";
import { expect } from "chai";
import { Wallet } from "ethers";
import { initKey } from "../../../../relayer/app/init/initKey";
import type { RpcCall } from "../../../support/endpoints/loopback";
import { TrialUser } from "../../../support/processes/trial";

describe("A trial's commands on the wrong chain", () => {
  for (const chainId of [56, 204]) {
    it(`send no transaction on chain ${chainId}, even with funded keys and an environment that claims a testnet [DEPLOY-12]`, async () => {
      const user = await TrialUser.start(chainId);
      try {
        const own = Wallet.createRandom();
        const { address } = await initKey(user.paths.root, "trial");
        for (const account of [own.address, address]) await user.setBalance(account, "1");
        const url = user.environment.BSC_TESTNET_RPC ?? "";
        Object.assign(user.environment, {
          DEPLOYER_KEY: own.privateKey,
          ALLOW_EOA_MULTISIG: "true",
          CUSTOM_RPC: url,
          CUSTOM_CHAIN_ID: "97",
        });
        for (const command of [
          `${user.commands.deploy.split("#")[0]} --yes`,
          user.commands.echo,
          `npm run trial -- end --to ${own.address}`,
        ]) {
          expect(await user.run(command, 1), command).to.contain(`serves chain ${chainId}`);
        }
        await user.run(user.commands.run, 1);
        expect(user.sent.size).to.equal(0);
        expect(existsSync(user.paths.deployment)).to.equal(false);
      } finally {
        await user.stop();
      }
    });
  }
});

describe("A trial with limited RPC endpoints", () => {
  let user: TrialUser;
  let withoutLogs: string;
  let withTagsOnly: string;
  before(async () => {
    user = await TrialUser.start();
    withoutLogs = await user.addEndpoint(({ method }: RpcCall) => {
      if (method === "eth_getLogs") throw new Error("limit exceeded");
    });
    withTagsOnly = await user.addEndpoint(({ method, params }: RpcCall) => {
      if (method === "eth_getProof" && !/^[a-z]+$/.test(String(params[2]))) throw new Error("only tags are supported");
    });
  });
  after(() => user.stop());

  it("stops before it creates a key, and names the method and the setting, if the only endpoint lacks logs or proofs", async () => {
    for (const [url, method] of [
      [withoutLogs, "eth_getLogs"],
      [withTagsOnly, "eth_getProof"],
    ] as const) {
      user.environment.BSC_TESTNET_RPC = url;
      const output = await user.run(user.commands.deploy, 1);
      expect(output).to.contain(`${method} failed`).and.contain("BSC_TESTNET_RPC");
    }
    expect(existsSync(user.paths.keystore)).to.equal(false);
    expect(user.sent.size).to.equal(0);
  });

  it("relays a message if one endpoint serves the proofs and another the logs", async () => {
    user.environment.BSC_TESTNET_RPC = `${withoutLogs},${withTagsOnly}`;
    await user.deploy();
    await user.startTrial();
    expect(await user.run(user.commands.echo)).to.contain("Acknowledged on chain 97");
  });
});
