import { expect } from "chai";
import { Wallet, ZeroHash, hexlify, id, parseEther, parseUnits, toQuantity, type TransactionLike } from "ethers";
import { EMPTY_BLOB, withSidecar } from "../../../../../runtime/txManager/sidecar";
import { versionedHash } from "../../../../../protocol/layer2/batches/versionedHash";
import { BSC_TESTNET_RULES, BscEndpoint } from "../../../../../devnet/bsc/endpoint";
import { startAnvil, type LocalNode } from "../../../../../devnet/nodes/nodes";
import { until } from "../../../../support/until";

const { minPrice } = BSC_TESTNET_RULES;
const TIMEOUT_MS = 60_000;
const wallet = new Wallet(id("a sender"));
const payee = new Wallet(id("a payee of the pool")).address;
const fee = parseUnits("3", "gwei");

interface RpcResponse {
  readonly result?: unknown;
  readonly error?: { readonly code: number; readonly message: string };
}

/** Expected answers were recorded from a BSC node; only addresses, amounts and nonces are replaced. */
describe("BscEndpoint on anvil: blob transactions", () => {
  let node: LocalNode;
  let endpoint: BscEndpoint;
  beforeEach(async () => {
    node = await startAnvil({ chainId: 97, hardfork: "osaka", args: ["--no-mining", "--base-fee", "0"] });
    endpoint = await BscEndpoint.before(node.url);
    await node.rpc("anvil_setBalance", [wallet.address, toQuantity(parseEther("1"))]);
  });
  afterEach(async () => {
    await endpoint.stop();
    await node.stop();
  });

  async function post<Body>(body: unknown): Promise<Body> {
    const response = await fetch(endpoint.url, { method: "POST", body: JSON.stringify(body) });
    return (await response.json()) as Body;
  }
  const ask = (method: string, ...params: unknown[]): Promise<RpcResponse> =>
    post<RpcResponse>({ jsonrpc: "2.0", id: 1, method, params });
  const rejection = (message: string, code = -32_000): object => ({ jsonrpc: "2.0", id: 1, error: { code, message } });
  const mine = (count = 1): Promise<unknown> => node.rpc("anvil_mine", [toQuantity(count)]);
  const sign = (change: TransactionLike = {}): Promise<string> => {
    const usual = { to: payee, value: 1n, gasLimit: 21_000n, nonce: 0, chainId: 97n, gasPrice: minPrice };
    return wallet.signTransaction({ ...usual, ...change });
  };

  it("holds blob transactions in its pool and includes them only in every fifth block", async () => {
    const blobs = { to: payee, value: 1n, type: 3, gasPrice: null, maxFeePerGas: fee, maxPriorityFeePerGas: fee };
    const withBlob = async (change: TransactionLike): Promise<string> => {
      const blobVersionedHashes = [versionedHash(EMPTY_BLOB.commitment)];
      const raw = await sign({ ...blobs, maxFeePerBlobGas: 1_000n, blobVersionedHashes, ...change });
      return withSidecar(raw, [EMPTY_BLOB]);
    };
    await mine(5);
    const first = await ask("eth_sendRawTransaction", await withBlob({}));
    const second = await ask("eth_sendRawTransaction", await withBlob({ nonce: 1 }));
    const raised = await withBlob({ maxFeePerGas: 2n * fee - 1n, maxPriorityFeePerGas: 2n * fee - 1n });
    expect(await ask("eth_sendRawTransaction", raised)).to.deep.equal(rejection("replacement transaction underpriced"));
    expect(await ask("eth_getTransactionCount", wallet.address, "pending")).to.have.property("result", "0x2");
    expect((await ask("eth_getTransactionByHash", first.result)).result).to.include({ blockHash: null, nonce: "0x0" });
    const blocks = async (): Promise<readonly unknown[]> =>
      Promise.all(
        [first, second].map(async ({ result }) => {
          const receipt = (await ask("eth_getTransactionReceipt", result)).result as { blockNumber: string } | null;
          return receipt && Number(receipt.blockNumber);
        }),
      );
    await mine(3);
    expect(await blocks()).to.deep.equal([null, null]);
    await mine();
    const inNode = async (): Promise<boolean> =>
      (await node.rpc<string>("eth_getTransactionCount", [wallet.address, "pending"])) === "0x2";
    await until("the node has the transactions", inNode, { timeout: TIMEOUT_MS });
    await mine();
    expect(await blocks()).to.deep.equal([10, 10]);
    const sidecar = (await ask("eth_getBlobSidecarByTxHash", first.result, true)).result as { blobSidecar: object };
    expect(sidecar.blobSidecar)
      .to.have.property("blobs")
      .that.deep.equals([hexlify(EMPTY_BLOB.blob)]);
    expect(await ask("eth_getBlobSidecarByTxHash", ZeroHash, true)).to.have.property("result", null);
    expect(await ask("eth_getTransactionCount", wallet.address, "pending")).to.have.property("result", "0x2");
  });
});
