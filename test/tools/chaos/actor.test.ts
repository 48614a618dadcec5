import { expect } from "chai";
import { JsonRpcProvider, Wallet, WeiPerEther, toQuantity } from "ethers";
import { Actor } from "../../../tools/chaos/actors/actor";
import { startInProcessNode } from "../../support/endpoints/inProcessNode";
import { errorOf } from "../../support/expectError";
import { until } from "../../support/until";

const CHAIN_ID = 31_338;

describe("Chaos test: Actor", () => {
  it("replaces an earlier transaction that was never mined", async () => {
    const node = await startInProcessNode({ chainId: CHAIN_ID });
    const provider = new JsonRpcProvider(node.url, CHAIN_ID, { staticNetwork: true, cacheTimeout: -1 });
    const wallet = new Wallet(Wallet.createRandom().privateKey);
    const actor = new Actor(wallet, provider, CHAIN_ID);
    const { signal } = new AbortController();
    const call = { to: wallet.address, data: "0x02" };
    const pending = () => node.rpc("eth_pendingTransactions") as Promise<readonly { readonly input: string }[]>;
    try {
      await node.rpc("hardhat_setBalance", [wallet.address, toQuantity(100n * WeiPerEther)]);
      await node.rpc("evm_setAutomine", [false]);
      await errorOf(actor.send({ ...call, data: "0x01" }, AbortSignal.abort()), Error);
      expect(await errorOf(actor.send(call, signal), Error)).to.have.property("code", "REPLACEMENT_UNDERPRICED");
      const sent = actor.send(call, signal);
      await until("the replacement is pending", async () => (await pending())[0]?.input === call.data);
      await node.rpc("evm_mine");
      expect((await sent).status).to.equal(1);
    } finally {
      provider.destroy();
      await node.stop();
    }
  });
});
