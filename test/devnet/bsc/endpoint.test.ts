import { expect } from "chai";
import { Wallet, ZeroHash, hexlify, id, parseEther, parseUnits, toQuantity, type TransactionLike } from "ethers";
import { EMPTY_BLOB, withSidecar } from "../../../runtime/sender/sidecar";
import { versionedHash } from "../../../protocol/layer2/batches/versionedHash";
import { BSC_TESTNET_RULES, BscEndpoint } from "../../../devnet/bsc/endpoint";
import { startAnvil, type LocalNode } from "../../../devnet/nodes/nodes";
import { until } from "../../support/scenes/operators";

const { leastPrice, maxGas } = BSC_TESTNET_RULES;
const PATIENCE_MS = 60_000;
const wallet = new Wallet(id("a sender"));
const payee = new Wallet(id("a payee of the pool")).address;
const fee = parseUnits("3", "gwei");

interface Answer {
  readonly result?: unknown;
  readonly error?: { readonly code: number; readonly message: string };
}

/** Expected answers were recorded from a BSC node; only addresses, amounts and nonces are replaced. */
describe("the local BSC endpoint", () => {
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
  const ask = (method: string, ...params: unknown[]): Promise<Answer> =>
    post<Answer>({ jsonrpc: "2.0", id: 1, method, params });
  const refusal = (message: string, code = -32_000): object => ({ jsonrpc: "2.0", id: 1, error: { code, message } });
  const mine = (count = 1): Promise<unknown> => node.rpc("anvil_mine", [toQuantity(count)]);
  const sign = (change: TransactionLike = {}): Promise<string> => {
    const usual = { to: payee, value: 1n, gasLimit: 21_000n, nonce: 0, chainId: 97n, gasPrice: leastPrice };
    return wallet.signTransaction({ ...usual, ...change });
  };
  const send = async (change: TransactionLike = {}): Promise<Answer> =>
    ask("eth_sendRawTransaction", await sign(change));
  const balance = (): Promise<string> => node.rpc<string>("eth_getBalance", [payee, "latest"]);

  it("takes what offers the least price, as one price or as a tip, and what comes too early", async () => {
    expect(await send()).to.have.property("result");
    const tip = { gasPrice: null, type: 2, maxFeePerGas: fee, maxPriorityFeePerGas: leastPrice };
    expect(await send({ nonce: 2, ...tip })).to.have.property("result");
    await mine();
    expect(await balance()).to.equal("0x1");
    await send({ nonce: 1 });
    await mine();
    expect(await balance()).to.equal("0x3");
  });

  it("refuses a price and a tip below the least", async () => {
    const low = refusal("transaction gas price below minimum: gas tip cap 50000000, minimum needed 100000000");
    expect(await send({ gasPrice: 50_000_000n })).to.deep.equal(low);
    const tip = { gasPrice: null, type: 2, maxFeePerGas: fee, maxPriorityFeePerGas: 50_000_000n };
    expect(await send(tip)).to.deep.equal(low);
    expect(endpoint.refused).to.have.lengthOf(2);
  });

  it("replaces a transaction by one that offers a tenth more, and by no other", async () => {
    await send();
    expect(await send()).to.deep.equal(refusal("already known"));
    const underpriced = refusal("replacement transaction underpriced");
    expect(await send({ value: 2n, gasPrice: (109n * leastPrice) / 100n })).to.deep.equal(underpriced);
    expect(await send({ value: 2n, gasPrice: (110n * leastPrice) / 100n })).to.have.property("result");
    await mine();
    expect(await balance()).to.equal("0x2");
  });

  it("refuses a used nonce, too much gas, too many bytes, too little money and other chains", async () => {
    await send();
    await mine();
    const costly = { nonce: 1, value: parseEther("2") };
    const funds = BigInt(await node.rpc<string>("eth_getBalance", [wallet.address, "latest"]));
    const cost = parseEther("2") + 21_000n * leastPrice;
    const large = await sign({ nonce: 1, data: `0x${"00".repeat(132_000)}`, gasLimit: 3_000_000n });
    const size = large.length / 2 - 1;
    expect([
      await send({ value: 2n }),
      await send({ nonce: 1, gasLimit: maxGas + 1n }),
      await ask("eth_sendRawTransaction", large),
      await send(costly),
      await send({ nonce: 1, chainId: 56n }),
      await send({ nonce: 1, chainId: 0n }),
    ]).to.deep.equal([
      refusal("nonce too low: next nonce 1, tx nonce 0"),
      refusal("transaction gas limit too high (cap: 16777216, tx: 16777217)"),
      refusal(`oversized data: transaction size ${size}, limit 131072`),
      refusal(
        `insufficient funds for gas * price + value: balance ${funds}, tx cost ${cost}, overshot ${cost - funds}`,
      ),
      refusal("invalid chain id for signer: have 56 want 97"),
      refusal("only replay-protected (EIP-155) transactions allowed over RPC"),
    ]);
  });

  it("puts transactions with blobs into every fifth block only, and has them wait in its pool until then", async () => {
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
    expect(await ask("eth_sendRawTransaction", raised)).to.deep.equal(refusal("replacement transaction underpriced"));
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
    await until(inNode, () => "the node was not given the transactions", PATIENCE_MS);
    await mine();
    expect(await blocks()).to.deep.equal([10, 10]);
    const sidecar = (await ask("eth_getBlobSidecarByTxHash", first.result, true)).result as { blobSidecar: object };
    expect(sidecar.blobSidecar)
      .to.have.property("blobs")
      .that.deep.equals([hexlify(EMPTY_BLOB.blob)]);
    expect(await ask("eth_getBlobSidecarByTxHash", ZeroHash, true)).to.have.property("result", null);
    expect(await ask("eth_getTransactionCount", wallet.address, "pending")).to.have.property("result", "0x2");
  });

  it("asks for the least price, and has no base fee", async () => {
    const price = toQuantity(leastPrice);
    expect(await ask("eth_gasPrice")).to.have.property("result", price);
    expect(await ask("eth_maxPriorityFeePerGas")).to.have.property("result", price);
    expect((await ask("eth_getBlockByNumber", "latest", false)).result).to.have.property("baseFeePerGas", "0x0");
  });

  it("forgets states after 128 blocks, and has no logs of blocks to come", async () => {
    await mine(130);
    expect(await ask("parlia_getFinalizedNumber")).to.have.property("result", 128);
    const { result } = await ask("eth_getBlockByNumber", "0x1", false);
    const { stateRoot, hash } = result as { readonly stateRoot: string; readonly hash: string };
    const old = refusal(`historical state ${stateRoot.slice(2)} is not available`);
    expect([
      await ask("eth_getBalance", payee, "0x1"),
      await ask("eth_call", { to: payee }, { blockHash: hash }),
      await ask("eth_getProof", payee, [], "0x1"),
    ]).to.deep.equal([old, old, old]);
    expect(await ask("eth_getBalance", payee, "0x2")).to.have.property("result", "0x0");
    const logs = (fromBlock: number, toBlock: number): Promise<Answer> =>
      ask("eth_getLogs", { fromBlock: toQuantity(fromBlock), toBlock: toQuantity(toBlock) });
    expect(await logs(1, 130)).to.have.property("result");
    expect(await logs(1, 131)).to.deep.equal(refusal("invalid block range params"));
    expect(await logs(2, 1)).to.deep.equal(refusal("invalid block range params"));
  });

  it("knows no methods of development nodes, and signs for nobody", async () => {
    const unknown = (method: string): object =>
      refusal(`the method ${method} does not exist/is not available`, -32_601);
    expect(await ask("eth_unknown")).to.deep.equal(unknown("eth_unknown"));
    expect(await ask("anvil_mine", "0x1")).to.deep.equal(unknown("anvil_mine"));
    const [from] = await node.rpc<readonly string[]>("eth_accounts");
    expect(await ask("eth_sendTransaction", { from, to: payee })).to.deep.equal(refusal("unknown account"));
  });

  it("obeys, signs and serves no logs where it is told to", async () => {
    const other = await BscEndpoint.before(node.url, { ...BSC_TESTNET_RULES, obeys: true, servesLogs: false });
    try {
      const asked = async (method: string, params: readonly unknown[]): Promise<Answer> => {
        const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
        return (await (await fetch(other.url, { method: "POST", body })).json()) as Answer;
      };
      const [from] = await node.rpc<readonly string[]>("eth_accounts");
      expect(await asked("eth_sendTransaction", [{ from, to: payee, value: "0x7" }])).to.have.property("result");
      await asked("evm_mine", []);
      expect(await balance()).to.equal("0x7");
      expect(await asked("eth_getLogs", [{}])).to.deep.equal(refusal("limit exceeded"));
    } finally {
      await other.stop();
    }
  });

  it("answers several calls in one request", async () => {
    await mine(3);
    const calls = ["eth_chainId", "eth_unknown", "eth_blockNumber"];
    const answers = await post<readonly Answer[]>(
      calls.map((method, at) => ({ jsonrpc: "2.0", id: at, method, params: [] })),
    );
    expect(answers.map(({ result, error }) => result ?? error?.code)).to.deep.equal(["0x61", -32_601, "0x3"]);
  });
});
