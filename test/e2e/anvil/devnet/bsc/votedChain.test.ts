import { expect } from "chai";
import { toQuantity } from "ethers";
import { BscEndpoint } from "../../../../../devnet/bsc/endpoint";
import { commandValidators } from "../../../../../devnet/bsc/roster";
import { nodeRpc, startAnvil, type LocalNode } from "../../../../../devnet/nodes/nodes";
import type { RpcHeader } from "../../../../../protocol/proofs/blockHeader";
import { RULES, expectProvenHeaders } from "../../../../devnet/bsc/votedHeaders";

describe("BscEndpoint on anvil: emulated block headers", () => {
  let node: LocalNode;
  let endpoint: BscEndpoint;
  beforeEach(async () => {
    node = await startAnvil({ chainId: 97, args: ["--accounts", "2", "--base-fee", "0"] });
    endpoint = await BscEndpoint.before(node.url, RULES);
  });
  afterEach(async () => {
    await endpoint.stop();
    await node.stop();
  });

  const header = (at: number | string): Promise<RpcHeader> =>
    nodeRpc(endpoint.url, "eth_getBlockByNumber", [typeof at === "string" ? at : toQuantity(at), false]);

  it("serves headers with valid finality votes, even after anvil reorganizes blocks", async () => {
    await node.rpc("anvil_mine", [25]);
    await commandValidators(node, { first: 1, count: 3 });
    await node.rpc("anvil_mine", [5]);
    const replaced = await header(29);
    // Without this change anvil would mine identical blocks again.
    await commandValidators(node, { count: 4 });
    await node.rpc("anvil_reorg", [3, []]);
    await node.rpc("anvil_mine", [25]);
    expect((await header(29)).hash).not.to.equal(replaced.hash);
    await expectProvenHeaders(header, 0, 55);
    expect(Number((await header("finalized")).number)).to.equal(54);
  });

  it("uses the emulated block hash in the parameter and result of eth_getBlockReceipts", async () => {
    const [from] = await node.rpc<string[]>("eth_accounts");
    await node.rpc("eth_sendTransactionSync", [{ from, to: from }]);
    const { hash } = await header(1);
    const receipts = await nodeRpc<{ readonly blockHash: string }[]>(endpoint.url, "eth_getBlockReceipts", [hash]);
    expect(receipts.map(({ blockHash }) => blockHash)).to.deep.equal([hash]);
  });
});
