import { expect } from "chai";
import { ContractFactory, JsonRpcProvider, Wallet, toQuantity } from "ethers";
import type { RpcHeader } from "../../../protocol/proofs/blockHeader";
import type { BscFinality } from "../../../protocol/bsc/finality";
import { parseExtraData } from "../../../protocol/bsc/extraData";
import { FinalityError } from "../../../protocol/bsc/finalityError";
import { verifyAccount } from "../../../runtime/chain/state/storageProof";
import { BSC_TESTNET_RULES, BscEndpoint } from "../../../devnet/bsc/endpoint";
import { NodeClient } from "../../../devnet/bsc/nodeClient";
import { commandValidators } from "../../../devnet/bsc/roster";
import { nodeRpc } from "../../../devnet/nodes/nodes";
import { deployed, mined } from "../../../sdk/chain/mined";
import { mineBlocks } from "../../support/endpoints/hardhatNode";
import { RULES, expectProvenHeaders, finalityAt } from "./votedHeaders";
import { startInProcessNode, type InProcessNode } from "../../support/endpoints/inProcessNode";
import { scaled } from "../../support/operationCount";

/** Stores the block's number in slot 0, and emits a log. */
const LOGS = "0x600a600c600039600a6000f34360005560006000a000";
const KEY = "0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80";

describe("BscEndpoint: emulated block headers and finality votes", () => {
  let node: InProcessNode;
  let endpoint: BscEndpoint;
  let client: NodeClient;
  before(async () => {
    node = await startInProcessNode({ chainId: 97, baseFee: 0 });
  });
  after(() => node.stop());
  beforeEach(async () => {
    await node.rpc("hardhat_reset");
    await start(RULES);
  });
  afterEach(stop);

  async function start(rules: typeof RULES): Promise<void> {
    endpoint = await BscEndpoint.before(node.client, rules);
    client = new NodeClient(endpoint.url);
  }

  async function stop(): Promise<void> {
    client.close();
    await endpoint.stop();
  }

  const ask = <Result = RpcHeader>(method: string, ...params: unknown[]): Promise<Result> =>
    client.ask<Result>(method, params);
  const header = (at: number | string): Promise<RpcHeader> =>
    ask("eth_getBlockByNumber", typeof at === "string" ? at : toQuantity(at), false);
  const mine = (count: number): Promise<void> => mineBlocks(node, count);
  const numberOf = async (at: string): Promise<number> => Number((await header(at)).number);

  const judge = (until: number): Promise<BscFinality> => finalityAt(header, until);
  const expectProven = (from: number, to: number): Promise<void> => expectProvenHeaders(header, from, to);

  function codeOf(action: () => unknown): string {
    try {
      action();
      return "accepted";
    } catch (error) {
      if (error instanceof FinalityError) return error.code;
      throw error;
    }
  }

  it("adds votes that finalize each block two blocks later, even if many epochs are mined at once", async () => {
    const latest = scaled(143, 1_003);
    await mine(latest);
    await expectProven(0, 70);
    await expectProven(latest - 28, latest);
    expect(await Promise.all(["latest", "safe", "finalized"].map(numberOf))).to.deep.equal([
      latest,
      latest - 1,
      latest - 1,
    ]);
    expect(await ask("parlia_getFinalizedNumber")).to.equal(latest - 2);
  });

  it("delays some finality votes by up to three blocks, and links each vote to the last justified block as BSC does", async () => {
    await stop();
    await start(BSC_TESTNET_RULES);
    const after = async (blocks: number): Promise<string> => {
      await mine(blocks);
      const { votes } = parseExtraData(await header("latest"));
      return `${votes ? `${votes.source.number}→${votes.target.number}` : "none"}, ${await numberOf("finalized")}`;
    };
    const seen = [];
    for (const blocks of [20, 1, 1, 1, 1, 1, 16, 1, 1, 1, 17]) seen.push(await after(blocks));
    expect(seen.slice(0, 6)).to.deep.equal([
      "18→19, 18",
      "none, 18",
      "none, 18",
      "19→20, 19",
      "20→23, 23",
      "23→24, 24",
    ]);
    expect(seen.slice(6)).to.deep.equal(["none, 38", "39→40, 39", "40→42, 42", "42→43, 43", "59→60, 60"]);
  });

  it("announces a new validator set in the next epoch's first block, and switches to its votes after the same delay as BSC", async () => {
    await mine(25);
    await commandValidators(node, { first: 1, count: 3 });
    await mine(45);
    await expectProven(0, 70);
    const old = await judge(39);
    // Four validators with two blocks each: 40 + 3 · 2 is the first block that the new set votes for.
    expect(old.finalBy(await header(46)).number).to.equal(44);
    const first = await header(47);
    expect(codeOf(() => old.finalBy(first))).to.equal("SET_UNKNOWN");
  });

  it("keeps finalizing blocks with one of four validators offline, and stops while two are offline", async () => {
    await mine(5);
    await commandValidators(node, { offline: 1 });
    await mine(5);
    await expectProven(0, 10);
    await commandValidators(node, { offline: 2 });
    await mine(5);
    const finality = await judge(0);
    const offline = await header(12);
    expect(codeOf(() => finality.finalBy(offline))).to.equal("NO_VOTES");
    expect([await numberOf("finalized"), await ask("parlia_getFinalizedNumber")]).to.deep.equal([9, 9]);
    await commandValidators(node, { offline: 0 });
    await mine(1);
    expect(await numberOf("finalized")).to.equal(9);
    await mine(1);
    expect(await numberOf("finalized")).to.equal(16);
    await mine(1);
    expect(finality.finalBy(await header(18)).number).to.equal(16);
  });

  it("serves valid headers for the new blocks after evm_revert, and the same latest header from a second endpoint on that node", async () => {
    await mine(25);
    await commandValidators(node, { first: 2, count: 5, offline: 1 });
    await mine(2);
    const snapshot = await node.rpc("evm_snapshot");
    await mine(3);
    const before = await header(29);
    await node.rpc("evm_revert", [snapshot]);
    // Without this change, the node would mine identical blocks again.
    await commandValidators(node, { offline: 0 });
    await mine(37);
    expect((await header(29)).hash).to.not.equal(before.hash);
    expect(await ask("eth_getBlockByHash", before.hash, false)).to.equal(null);
    await expectProven(0, 64);
    const second = await BscEndpoint.before(node.client, RULES);
    try {
      const latest = await nodeRpc<RpcHeader>(second.url, "eth_getBlockByNumber", ["latest", false]);
      expect(latest).to.deep.equal(await header(64));
    } finally {
      await second.stop();
    }
  });

  it("gives blocks within the same second increasing millisecond timestamps", async () => {
    await mine(1);
    await node.rpc("evm_setNextBlockTimestamp", [Number((await header("latest")).timestamp) + 5]);
    await mine(1);
    await node.rpc("evm_setNextBlockTimestamp", [Number((await header("latest")).timestamp)]);
    await mine(1);
    const first = await header(2);
    const second = await header(3);
    expect([first.timestamp, Number(first.mixHash)]).to.deep.equal([second.timestamp, 0]);
    expect(Number(second.mixHash)).to.equal(450);
    expect(Number(second.milliTimestamp)).to.equal(1_000 * Number(second.timestamp) + 450);
  });

  it("uses the emulated block hashes in RPC parameters, receipts, logs and filters", async () => {
    const provider = new JsonRpcProvider(endpoint.url, 97, { staticNetwork: true, batchMaxCount: 1, cacheTimeout: -1 });
    try {
      const wallet = new Wallet(KEY, provider);
      const filter = await ask<string>("eth_newBlockFilter");
      // Hardhat's node starts a new filter with the latest block.
      await ask("eth_getFilterChanges", filter);
      const contract = await new ContractFactory([], LOGS, wallet).deploy();
      const address = await contract.getAddress();
      await deployed(contract);
      const receipt = await mined(wallet.sendTransaction({ to: address }));
      const number = toQuantity(receipt.blockNumber);
      const block = await header(number);
      const { hash } = block;
      const called = <Result>(method: string, ...params: unknown[]): Promise<Result> => ask<Result>(method, ...params);
      const inside = async (method: string, ...params: unknown[]): Promise<unknown> => {
        const found = await called<RpcHeader | readonly RpcHeader[]>(method, ...params);
        return (Array.isArray(found) ? (found as readonly RpcHeader[])[0] : (found as RpcHeader))?.blockHash;
      };
      expect([
        receipt.blockHash,
        receipt.logs[0]?.blockHash,
        (await called<RpcHeader>("eth_getBlockByHash", hash, true)).hash,
        (await called<{ transactions: RpcHeader[] }>("eth_getBlockByHash", hash, true)).transactions[0]?.blockHash,
        await inside("eth_getLogs", { blockHash: hash, address }),
        await inside("eth_getLogs", { fromBlock: number, toBlock: number }),
        await inside("eth_getTransactionByHash", receipt.hash),
        await inside("eth_getTransactionByBlockHashAndIndex", hash, "0x0"),
        (await header("pending")).parentHash,
      ]).to.deep.equal(Array.from({ length: 9 }, () => hash));
      expect(await called("eth_getFilterChanges", filter)).to.deep.equal([(await header(1)).hash, hash]);
      const stored = await called<string>("eth_getStorageAt", address, "0x0", { blockHash: hash });
      expect(Number(stored)).to.equal(receipt.blockNumber);
      const slot = `0x${"0".repeat(64)}`;
      const proof = await called("eth_getProof", address, [slot], number);
      expect(verifyAccount(String(block.stateRoot), address, [slot], proof).values).to.deep.equal([
        BigInt(receipt.blockNumber),
      ]);
    } finally {
      provider.destroy();
    }
  });
});
