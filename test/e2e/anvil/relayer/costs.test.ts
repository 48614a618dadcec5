import { expect } from "chai";
import { parseEther, toQuantity } from "ethers";
import { stringify } from "yaml";
import { startAnvil, type LocalNode } from "../../../../devnet/nodes/nodes";
import { readCosts, type ChainCosts } from "../../../../relayer/app/costs/costReport";
import { parseConfig } from "../../../../relayer/app/loadConfig";
import { Store } from "../../../../relayer/store/store";
import { SimpleTxManager, type TxManagerOptions } from "../../../../runtime/txManager/simpleTxManager";
import { QUICK } from "../../../runtime/txManager/txManagerRig";
import { writeDeploymentFile } from "../../../support/deploymentFile";
import { powersSidecar } from "../../../support/layer2/kzgVectors";
import { namedWallet } from "../../../support/namedWallet";
import { LONG_WAIT, until } from "../../../support/until";

const CHAIN_ID = 31_337;
const TARGET = "0x000000000000000000000000000000000000c0de";
const GWEI = 10n ** 9n;
const FUNDS = parseEther("10");
/** anvil loads its trusted setup for the first blob, which is slow on a busy machine. */
const GIVE_UP_MS = 60_000;

describe("relayer costs command: transactions of the real transaction manager", function () {
  this.timeout(180_000);
  const { signal } = new AbortController();
  const wallet = namedWallet("the relayer's sender");
  const account = { chainId: BigInt(CHAIN_ID), sender: wallet.address };
  let node: LocalNode;
  let store: Store;

  before(async () => {
    node = await startAnvil({ chainId: CHAIN_ID });
    store = await Store.open({ sqlite: ":memory:" });
    await node.rpc("anvil_setBalance", [wallet.address, toQuantity(FUNDS)]);
  });
  after(async () => {
    await store.close();
    await node.stop();
  });

  const txManager = (options: Partial<TxManagerOptions> = {}): SimpleTxManager =>
    new SimpleTxManager({
      chainId: account.chainId,
      endpoints: [node.url],
      signer: wallet,
      store: store.transactions,
      fees: { maxGasPrice: 100n * GWEI, maxBlobGasPrice: GWEI },
      ...QUICK,
      stuckMs: GIVE_UP_MS,
      displacedMs: GIVE_UP_MS,
      timeoutMs: GIVE_UP_MS,
      ...options,
    });

  it("equals the fall of the balance after a blob transaction, a payment and a cancelled payment", async () => {
    const call = { to: TARGET, data: "0x", gasLimit: 100_000n };
    await txManager().submit({ ...call, key: "blobs", blobs: [powersSidecar()] }, signal);
    await txManager().submit({ ...call, key: "paid", value: 7n }, signal);

    await node.rpc("evm_setAutomine", [false]);
    const impatient = txManager({ maxBumps: 1, stuckMs: QUICK.stuckMs });
    const cancelled = impatient.submit({ ...call, key: "stuck", value: GWEI }, signal).catch((error: unknown) => error);
    const hasNoop = async (): Promise<boolean> => {
      const last = (await store.transactions.find({ ...account, key: "stuck" }))?.attempts.at(-1);
      return last?.kind === "noop" && (await node.rpc("eth_getTransactionByHash", [last.hash])) !== null;
    };
    await until("the node's pool has the no-op", hasNoop, LONG_WAIT);
    await node.rpc("evm_mine");
    expect(await cancelled).to.have.property("code", "TRANSACTION_ABANDONED");

    const chains = [
      { name: "home", deployment: writeDeploymentFile(CHAIN_ID), rpcUrls: [node.url], finality: "latest" },
    ];
    const config = parseConfig(stringify({ operator: "one", chains }), "/");
    const report = await readCosts(config, store, { signer: undefined, sender: wallet.address }, 0n, signal);
    const { total } = report.chains[0] as ChainCosts;
    expect(total.spent).to.equal(FUNDS - BigInt(await node.rpc<string>("eth_getBalance", [wallet.address, "latest"])));
    expect(total.spending[0]).to.deep.include({ transactions: 3, noops: 1, value: 7n });
    expect(total.spending[0]?.blobGas).to.be.greaterThan(0n);
  });
});
