import { expect } from "chai";
import { Wallet, id, parseEther, parseUnits, toQuantity, type TransactionLike } from "ethers";
import { BSC_TESTNET_RULES, BscEndpoint } from "../../../devnet/bsc/endpoint";
import { mineBlocks } from "../../support/endpoints/hardhatNode";
import { startInProcessNode, type InProcessNode } from "../../support/endpoints/inProcessNode";

const { minPrice, maxGas } = BSC_TESTNET_RULES;
const wallet = new Wallet(id("a sender"));
const payee = new Wallet(id("a payee of the pool")).address;
const fee = parseUnits("3", "gwei");

interface RpcResponse {
  readonly result?: unknown;
  readonly error?: { readonly code: number; readonly message: string };
}

/** Expected answers were recorded from a BSC node; only addresses, amounts and nonces are replaced. */
describe("BscEndpoint: local RPC server that emulates BSC", () => {
  let node: InProcessNode;
  let endpoint: BscEndpoint;
  before(async () => {
    node = await startInProcessNode({ chainId: 97, hardfork: "osaka", baseFee: 0 });
  });
  after(() => node.stop());
  beforeEach(async () => {
    await node.rpc("hardhat_reset");
    await node.rpc("evm_setAutomine", [false]);
    endpoint = await BscEndpoint.before(node.client);
    await node.rpc("hardhat_setBalance", [wallet.address, toQuantity(parseEther("1"))]);
  });
  afterEach(() => endpoint.stop());

  async function post<Body>(body: unknown): Promise<Body> {
    const response = await fetch(endpoint.url, { method: "POST", body: JSON.stringify(body) });
    return (await response.json()) as Body;
  }
  const ask = (method: string, ...params: unknown[]): Promise<RpcResponse> =>
    post<RpcResponse>({ jsonrpc: "2.0", id: 1, method, params });
  const rejection = (message: string, code = -32_000): object => ({ jsonrpc: "2.0", id: 1, error: { code, message } });
  const mine = (count = 1): Promise<void> => mineBlocks(node, count);
  const sign = (change: TransactionLike = {}): Promise<string> => {
    const usual = { to: payee, value: 1n, gasLimit: 21_000n, nonce: 0, chainId: 97n, gasPrice: minPrice };
    return wallet.signTransaction({ ...usual, ...change });
  };
  const send = async (change: TransactionLike = {}): Promise<RpcResponse> =>
    ask("eth_sendRawTransaction", await sign(change));
  const balance = (): Promise<string> => node.rpc<string>("eth_getBalance", [payee, "latest"]);

  it("accepts the minimum gas price as a legacy price or a tip, and queues a transaction with a future nonce", async () => {
    expect(await send()).to.have.property("result");
    const tip = { gasPrice: null, type: 2, maxFeePerGas: fee, maxPriorityFeePerGas: minPrice };
    expect(await send({ nonce: 2, ...tip })).to.have.property("result");
    await mine();
    expect(await balance()).to.equal("0x1");
    await send({ nonce: 1 });
    await mine();
    expect(await balance()).to.equal("0x3");
  });

  it("has finalized a transaction when it responds, but only while it is told to", async () => {
    const finalBalance = async () => (await ask("eth_getBalance", payee, "finalized")).result;
    endpoint.finalizesAtOnce = true;
    await send();
    expect(await finalBalance()).to.equal("0x1");
    endpoint.finalizesAtOnce = false;
    await send({ nonce: 1 });
    expect(await balance()).to.equal("0x1");
  });

  it("rejects a gas price or tip below the minimum", async () => {
    const low = rejection("transaction gas price below minimum: gas tip cap 50000000, minimum needed 100000000");
    expect(await send({ gasPrice: 50_000_000n })).to.deep.equal(low);
    const tip = { gasPrice: null, type: 2, maxFeePerGas: fee, maxPriorityFeePerGas: 50_000_000n };
    expect(await send(tip)).to.deep.equal(low);
    expect(endpoint.rejected).to.have.lengthOf(2);
  });

  it("replaces a pending transaction only if the new one pays at least 10% more", async () => {
    await send();
    expect(await send()).to.deep.equal(rejection("already known"));
    const underpriced = rejection("replacement transaction underpriced");
    expect(await send({ value: 2n, gasPrice: (109n * minPrice) / 100n })).to.deep.equal(underpriced);
    expect(await send({ value: 2n, gasPrice: (110n * minPrice) / 100n })).to.have.property("result");
    await mine();
    expect(await balance()).to.equal("0x2");
  });

  it("rejects a used nonce, an excessive gas limit, oversized data, insufficient funds and a wrong chain ID", async () => {
    await send();
    await mine();
    const costly = { nonce: 1, value: parseEther("2") };
    const funds = BigInt(await node.rpc<string>("eth_getBalance", [wallet.address, "latest"]));
    const cost = parseEther("2") + 21_000n * minPrice;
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
      rejection("nonce too low: next nonce 1, tx nonce 0"),
      rejection("transaction gas limit too high (cap: 16777216, tx: 16777217)"),
      rejection(`oversized data: transaction size ${size}, limit 131072`),
      rejection(
        `insufficient funds for gas * price + value: balance ${funds}, tx cost ${cost}, overshot ${cost - funds}`,
      ),
      rejection("invalid chain id for signer: have 56 want 97"),
      rejection("only replay-protected (EIP-155) transactions allowed over RPC"),
    ]);
  });

  it("suggests the minimum gas price and reports a base fee of zero", async () => {
    const price = toQuantity(minPrice);
    expect(await ask("eth_gasPrice")).to.have.property("result", price);
    expect(await ask("eth_maxPriorityFeePerGas")).to.have.property("result", price);
    expect((await ask("eth_getBlockByNumber", "latest", false)).result).to.have.property("baseFeePerGas", "0x0");
  });

  it("rejects state queries older than 128 blocks, and log queries with a future or reversed block range", async () => {
    await mine(130);
    expect(await ask("parlia_getFinalizedNumber")).to.have.property("result", 128);
    const { result } = await ask("eth_getBlockByNumber", "0x1", false);
    const { stateRoot, hash } = result as { readonly stateRoot: string; readonly hash: string };
    const old = rejection(`historical state ${stateRoot.slice(2)} is not available`);
    expect([
      await ask("eth_getBalance", payee, "0x1"),
      await ask("eth_call", { to: payee }, { blockHash: hash }),
      await ask("eth_getProof", payee, [], "0x1"),
    ]).to.deep.equal([old, old, old]);
    expect(await ask("eth_getBalance", payee, "0x2")).to.have.property("result", "0x0");
    const logs = (fromBlock: number, toBlock: number): Promise<RpcResponse> =>
      ask("eth_getLogs", { fromBlock: toQuantity(fromBlock), toBlock: toQuantity(toBlock) });
    expect(await logs(1, 130)).to.have.property("result");
    expect(await logs(1, 131)).to.deep.equal(rejection("invalid block range params"));
    expect(await logs(2, 1)).to.deep.equal(rejection("invalid block range params"));
  });

  it("rejects development methods such as evm_mine, and eth_sendTransaction", async () => {
    const unknown = (method: string): object =>
      rejection(`the method ${method} does not exist/is not available`, -32_601);
    expect(await ask("eth_unknown")).to.deep.equal(unknown("eth_unknown"));
    for (const method of ["anvil_mine", "hardhat_mine", "evm_mine"]) {
      expect(await ask(method, "0x1")).to.deep.equal(unknown(method));
    }
    const [from] = await node.rpc<readonly string[]>("eth_accounts");
    expect(await ask("eth_sendTransaction", { from, to: payee })).to.deep.equal(rejection("unknown account"));
  });

  it("can be configured to allow development methods and eth_sendTransaction, and to reject eth_getLogs", async () => {
    const other = await BscEndpoint.before(node.client, { ...BSC_TESTNET_RULES, obeys: true, servesLogs: false });
    try {
      const asked = async (method: string, params: readonly unknown[]): Promise<RpcResponse> => {
        const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
        return (await (await fetch(other.url, { method: "POST", body })).json()) as RpcResponse;
      };
      const [from] = await node.rpc<readonly string[]>("eth_accounts");
      expect(await asked("eth_sendTransaction", [{ from, to: payee, value: "0x7" }])).to.have.property("result");
      await asked("evm_mine", []);
      expect(await balance()).to.equal("0x7");
      expect(await asked("eth_getLogs", [{}])).to.deep.equal(rejection("limit exceeded"));
    } finally {
      await other.stop();
    }
  });

  it("responds to each call in a JSON-RPC batch request", async () => {
    await mine(3);
    const calls = ["eth_chainId", "eth_unknown", "eth_blockNumber"];
    const responses = await post<readonly RpcResponse[]>(
      calls.map((method, at) => ({ jsonrpc: "2.0", id: at, method, params: [] })),
    );
    expect(responses.map(({ result, error }) => result ?? error?.code)).to.deep.equal(["0x61", -32_601, "0x3"]);
  });
});
