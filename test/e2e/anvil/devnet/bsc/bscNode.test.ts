import { expect } from "chai";
import { startBscNode, type BscNode } from "../../../../../devnet/bsc/bscNode";

describe("startBscNode: local chain with the rules of BSC's testnet", () => {
  let chain: BscNode;
  before(async () => {
    chain = await startBscNode({ blockTime: 60 });
  });
  after(() => chain.stop());

  it("reports the finalized block as two blocks behind the latest block", async () => {
    const { node } = chain;
    await node.rpc("anvil_mine", ["0x64"]);
    const numberOf = async (tag: string): Promise<number> =>
      Number((await node.rpc<{ readonly number: string }>("eth_getBlockByNumber", [tag, false])).number);
    expect((await numberOf("latest")) - (await numberOf("finalized"))).to.equal(2);
  });
});
