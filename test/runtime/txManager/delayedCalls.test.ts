import { expect } from "chai";
import { Wallet, id } from "ethers";
import { SimpleTxManager, type TxManagerOptions } from "../../../runtime/txManager/simpleTxManager";
import type { TransactionStore } from "../../../runtime/txManager/transactionStore";
import { FaultyEndpoint, JsonRpcFailure } from "../../support/endpoints/faultyEndpoint";
import { withTransactionQueue } from "../../support/endpoints/hardhatNode";
import { startInProcessNode, type InProcessNode } from "../../support/endpoints/inProcessNode";
import { codeOf } from "../../support/expectError";
import { startRemoteSigner } from "../../support/scenes/signerStub";
import { until } from "../../support/until";
import { QUICK, emptyStore, executedOn } from "./txManagerRig";

const CHAIN_ID = 31_502;
const GATEWAY = "0x000000000000000000000000000000000000c0de";
const OTHER = "0x000000000000000000000000000000000000beef";
const REVERTS = "0x5f5ffd";
/** Succeeds on the first call, which sets slot 0, and reverts on every later one. */
const SUCCEEDS_ONCE = "0x5f54600a5760015f55005b5f5ffd";
const FUNDS = "0x8ac7230489e80000";
const SEND = "eth_sendRawTransaction";
const DELIVERY = { key: "delivery", to: GATEWAY, data: "0x01", gasLimit: 100_000n };
const NEXT = { key: "next", to: OTHER, data: "0x02", gasLimit: 100_000n };

describe("SimpleTxManager: a call whose first broadcast is delayed", () => {
  const { signal } = new AbortController();
  let node: InProcessNode;
  let endpoint: FaultyEndpoint;
  let wallet: Wallet;
  let store: TransactionStore;
  let methods: string[];
  /** Answers requests in the node's place, by method. */
  let faults: Record<string, (truth: () => Promise<unknown>) => Promise<unknown>>;
  let accounts = 0;

  before(async () => {
    node = await withTransactionQueue(await startInProcessNode({ chainId: CHAIN_ID }));
    endpoint = await FaultyEndpoint.before(node.client);
    endpoint.set({
      kind: "scripted",
      script(method, _, truth) {
        methods.push(method);
        return faults[method]?.(truth) ?? truth();
      },
    });
  });

  after(async () => {
    await endpoint.stop();
    await node.stop();
  });

  beforeEach(async () => {
    wallet = new Wallet(id(`a delayed sender ${accounts++}`));
    await node.rpc("hardhat_setBalance", [wallet.address, FUNDS]);
    await node.rpc("hardhat_setCode", [GATEWAY, "0x00"]);
    store = await emptyStore();
    methods = [];
    faults = {};
  });

  function txManager(options: Partial<TxManagerOptions> = {}): SimpleTxManager {
    const fees = { maxGasPrice: 10n ** 11n };
    const chain = { chainId: BigInt(CHAIN_ID), endpoints: [endpoint.url], timeoutMs: 240_000 };
    return new SimpleTxManager({ ...chain, signer: wallet, store, fees, ...QUICK, stuckMs: 60_000, ...options });
  }

  const rejecting = (message: string) => () => Promise.reject(new JsonRpcFailure(-32_000, message));
  const deliverByOthers = () => node.rpc("hardhat_setCode", [GATEWAY, REVERTS]);
  const untilTried = () => until("a broadcast was tried", () => methods.includes(SEND));

  /** Returns the data of the account's mined transactions. A no-op has none. */
  const executed = async () => (await executedOn(node, wallet)).map(({ input }) => input);

  /** Submits a delivery without funds, lets others deliver, and funds the account. */
  async function missDelivery(manager: SimpleTxManager): Promise<void> {
    await node.rpc("hardhat_setBalance", [wallet.address, "0x1"]);
    expect(await codeOf(manager.submit(DELIVERY, signal))).to.equal("INSUFFICIENT_BALANCE");
    await deliverByOthers();
    await node.rpc("hardhat_setBalance", [wallet.address, FUNDS]);
  }

  it("does not simulate a call that a pool accepts at once", async () => {
    await txManager({ rebroadcastMs: 60_000 }).submit(DELIVERY, signal);
    expect(methods).to.include(SEND).and.not.include("eth_call");
  });

  it("pays nothing if others delivered while the account had no funds, and reuses the nonce", async () => {
    const manager = txManager();
    await missDelivery(manager);
    expect(await codeOf(manager.submit(DELIVERY, signal))).to.equal("TRANSACTION_ABANDONED");
    await manager.submit(NEXT, signal);
    expect(await executed()).to.deep.equal([NEXT.data]);
  });

  it("does not use an obsolete call to close the nonce gap below a later call", async () => {
    const manager = txManager();
    await missDelivery(manager);
    await manager.submit(NEXT, signal);
    expect(await executed()).to.deep.equal(["0x", NEXT.data]);
  });

  it("replaces an obsolete call with a no-op after a restart, because a pool may have it", async () => {
    await missDelivery(txManager());
    await txManager().recover(signal);
    expect(await executed()).to.deep.equal(["0x"]);
  });

  it("pays nothing for an obsolete call that was stored but not signed before a restart", async () => {
    await store.reserve({ chainId: BigInt(CHAIN_ID), sender: wallet.address, ...DELIVERY, createdAt: 0 }, 0n);
    await deliverByOthers();
    const manager = txManager();
    await manager.recover(signal);
    await manager.submit(NEXT, signal);
    expect(await executed()).to.deep.equal([NEXT.data]);
  });

  for (const [delay, fault, value, expected] of [
    ["the pool was full", rejecting("txpool is full"), 0n, []],
    ["the pool timed out on a payment", rejecting("request timed out"), 1n, ["0x"]],
    ["the endpoint was unreachable", () => Promise.reject(new Error("no connection")), 0n, ["0x"]],
  ] as const) {
    it(`cancels a call that became obsolete while ${delay}, and leaves no nonce gap`, async () => {
      faults[SEND] = fault;
      const events: string[] = [];
      const manager = txManager({ observe: ({ kind }) => events.push(kind) });
      const outcome = codeOf(manager.submit({ ...DELIVERY, value }, signal));
      await untilTried();
      await deliverByOthers();
      await until("the call is obsolete", () => events.includes("obsolete"));
      faults = {};
      expect(await outcome).to.equal("TRANSACTION_ABANDONED");
      await manager.submit(NEXT, signal);
      expect(await executed()).to.deep.equal([...expected, NEXT.data]);
    });
  }

  it("pays nothing if others delivered while the remote signer was slow", async () => {
    const signer = await startRemoteSigner(wallet);
    try {
      const release = signer.hold();
      const outcome = codeOf(txManager({ signer: signer.key }).submit(DELIVERY, signal));
      await until("the signer has been asked", () => signer.requests > 0);
      const askedAt = QUICK.clock.monotonic();
      await deliverByOthers();
      await until("the signer is late", () => QUICK.clock.monotonic() > askedAt + QUICK.rebroadcastMs);
      release();
      expect(await outcome).to.equal("TRANSACTION_ABANDONED");
      expect(await executed()).to.deep.equal([]);
    } finally {
      await signer.stop();
    }
  });

  it("reports a call as mined if it reverts in the simulation only because its own broadcast got through", async () => {
    await node.rpc("hardhat_setCode", [GATEWAY, SUCCEEDS_ONCE]);
    faults[SEND] = (truth) => truth().then(rejecting("request timed out"));
    faults.eth_getTransactionReceipt = async (truth) => (methods.includes("eth_call") ? truth() : null);
    const stop = new AbortController();
    const stopped = txManager()
      .submit(DELIVERY, stop.signal)
      .catch(() => undefined);
    await until("the call is mined", async () => (await executed()).length > 0);
    stop.abort();
    await stopped;
    expect((await txManager().submit(DELIVERY, signal)).succeeded).to.equal(true);
    expect(await executed()).to.deep.equal([DELIVERY.data]);
  });

  it("still sends a delayed call if no endpoint can simulate it", async () => {
    faults = { [SEND]: rejecting("txpool is full"), eth_call: rejecting("execution aborted (timeout = 5s)") };
    const outcome = txManager().submit(DELIVERY, signal);
    await untilTried();
    delete faults[SEND];
    expect((await outcome).succeeded).to.equal(true);
  });
});
