import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { expect } from "chai";
import { Wallet, type TransactionReceipt } from "ethers";
import { LocalProvider } from "../../../devnet/nodes/localProvider";
import { startHardhatNode, type LocalNode } from "../../../devnet/nodes/nodes";
import { until } from "../../support/until";

/** Longer than the test, so that the timer mines no block. */
const BLOCK_SECONDS = 3_600;
const KEY = "0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80";

describe("LocalProvider", () => {
  let node: LocalNode;
  let provider: LocalProvider;

  before(async () => {
    node = await startHardhatNode({ chainId: 31_337, blockTime: BLOCK_SECONDS });
    provider = new LocalProvider(node);
  });

  after(async () => {
    provider?.destroy();
    await node?.stop();
  });

  it("mines a block for each transaction until minesAtOnce is turned off", async () => {
    const wallet = new Wallet(KEY, provider);
    const receiptOfNext = async (): Promise<TransactionReceipt | null> => {
      const { hash } = await wallet.sendTransaction({ to: wallet.address });
      return provider.getTransactionReceipt(hash);
    };
    expect((await receiptOfNext())?.blockNumber).to.equal(1);
    expect((await receiptOfNext())?.blockNumber).to.equal(2);
    provider.minesAtOnce = false;
    expect(await receiptOfNext()).to.equal(null);
    expect(await provider.getBlockNumber()).to.equal(2);
  });

  for (const hasArrived of [true, false]) {
    it(`sends a signed transaction exactly once if the connection closes ${hasArrived ? "after" : "before"} the node receives it`, async () => {
      let isCut = false;
      const server = createServer(async (request, reply) => {
        const call = (await json(request)) as {
          readonly id: number;
          readonly method: string;
          readonly params: unknown[];
        };
        const cuts = !isCut && call.method === "eth_sendRawTransaction";
        const result = cuts && !hasArrived ? undefined : await node.rpc(call.method, call.params);
        isCut ||= cuts;
        if (cuts) request.socket.destroy();
        else reply.end(JSON.stringify({ id: call.id, result }));
      }).listen(0, "127.0.0.1");
      await once(server, "listening");
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
      const cut = new LocalProvider({ url, chainId: node.chainId });
      try {
        await node.rpc("evm_mine");
        const wallet = new Wallet(KEY, cut);
        const { hash, nonce } = await wallet.sendTransaction({ to: wallet.address });
        expect((await cut.getTransactionReceipt(hash))?.status).to.equal(1);
        expect(await wallet.getNonce()).to.equal(nonce + 1);
      } finally {
        cut.destroy();
        server.close();
      }
    });
  }

  it("retries a read after its connection closes, but does not retry eth_sendTransaction", async () => {
    const asked: string[] = [];
    const server = createServer(async (request, reply) => {
      const { id, method } = (await json(request)) as { readonly id: number; readonly method: string };
      if (asked.includes(method)) reply.end(JSON.stringify({ id, result: "0x7" }));
      else request.socket.destroy();
      asked.push(method);
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    const closing = new LocalProvider({
      url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      chainId: 1,
    });
    try {
      expect(await closing.getBlockNumber()).to.equal(7);
      await closing.send("eth_sendTransaction", ["0x"]).catch(() => undefined);
      expect(asked).to.deep.equal(["eth_blockNumber", "eth_blockNumber", "eth_sendTransaction"]);
    } finally {
      closing.destroy();
      server.close().closeAllConnections();
    }
  });

  it("lets a Hardhat node with interval mining keep including transactions between manual evm_mine calls", async () => {
    const timed = await startHardhatNode({ chainId: 31_337, blockTime: 0.5 });
    try {
      const [from] = await timed.rpc<string[]>("eth_accounts");
      for (let round = 0; round < 3; round++) {
        await timed.rpc("evm_mine");
        const hash = await timed.rpc("eth_sendTransaction", [{ from, to: from }]);
        await until(
          "a timed block includes the transaction",
          async () => (await timed.rpc("eth_getTransactionReceipt", [hash])) !== null,
        );
      }
      expect(await timed.rpc("eth_getTransactionCount", [from, "latest"])).to.equal("0x3");
    } finally {
      await timed.stop();
    }
  });
});
