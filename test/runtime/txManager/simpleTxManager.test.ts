import { expect } from "chai";
import { getAddress, id, keccak256, toQuantity, Transaction, Wallet } from "ethers";
import { setTimeout as delay } from "node:timers/promises";
import { RelayerError } from "../../../runtime/errors";
import { RemoteKey } from "../../../runtime/signers/remoteKey";
import { SimpleTxManager, type TxManagerOptions } from "../../../runtime/txManager/simpleTxManager";
import type { TxManagerEvent } from "../../../runtime/txManager/txManagerEvents";
import type { TransactionStore } from "../../../runtime/txManager/transactionStore";
import { FaultyEndpoint, JsonRpcFailure, type Script } from "../../support/endpoints/faultyEndpoint";
import { codeOf } from "../../support/expectError";
import { QUICK, emptyStore, executedOn } from "./txManagerRig";
import { withTransactionQueue } from "../../support/endpoints/hardhatNode";
import { startRemoteSigner, type RemoteSigner } from "../../support/scenes/signerStub";
import { Store } from "../../../relayer/store/store";
import { pruneAfterWindow } from "../../support/store/pruning";
import { until } from "../../support/until";
import { startInProcessNode, type InProcessNode } from "../../support/endpoints/inProcessNode";

const CHAIN_ID = 31_501;
const TARGET = "0x000000000000000000000000000000000000c0de";
const REVERTING = "0x000000000000000000000000000000000000dead";
const GWEI = 10n ** 9n;
/** Time limit of a wait; generous, for a busy machine. */
const GIVE_UP_MS = 240_000;

describe("SimpleTxManager", () => {
  let node: InProcessNode;
  let endpoint: FaultyEndpoint;
  /** Two more endpoints of the same node. */
  let others: readonly FaultyEndpoint[];
  let wallet: Wallet;
  let store: TransactionStore;
  let events: TxManagerEvent[];
  let signal: AbortSignal;
  let accounts = 0;

  before(async () => {
    node = await withTransactionQueue(await startInProcessNode({ chainId: CHAIN_ID }));
    endpoint = await FaultyEndpoint.before(node.client);
    others = [await FaultyEndpoint.before(node.client), await FaultyEndpoint.before(node.client)];
    await node.rpc("hardhat_setCode", [REVERTING, "0x5f5ffd"]);
  });

  after(async () => {
    for (const each of [endpoint, ...others]) await each.stop();
    await node.stop();
  });

  beforeEach(async () => {
    wallet = new Wallet(id(`txManager ${accounts++}`));
    await node.rpc("hardhat_setBalance", [wallet.address, "0x8ac7230489e80000"]);
    await node.rpc("evm_setAutomine", [true]);
    for (const each of [endpoint, ...others]) each.set();
    store = await emptyStore();
    events = [];
    signal = AbortSignal.timeout(GIVE_UP_MS);
  });

  function txManager(options: Partial<TxManagerOptions> = {}): SimpleTxManager {
    return new SimpleTxManager({
      chainId: BigInt(CHAIN_ID),
      endpoints: [endpoint.url],
      signer: wallet,
      store,
      fees: { maxGasPrice: 100n * GWEI },
      ...QUICK,
      timeoutMs: GIVE_UP_MS,
      observe: (event) => events.push(event),
      ...options,
    });
  }

  const all = (): readonly string[] => [endpoint, ...others].map(({ url }) => url);
  const idOf = (key: string) => ({ chainId: BigInt(CHAIN_ID), sender: wallet.address, key });
  const kinds = (): readonly string[] => events.map(({ kind }) => kind);

  const request = (key: string, to = TARGET) => ({ key, to, data: id(key), gasLimit: 100_000n });

  const executed = () => executedOn(node, wallet);

  it("sends a transaction and returns the hash and status with which it was mined", async () => {
    const outcome = await txManager().submit(request("a"), signal);
    expect(outcome.succeeded).to.equal(true);
    const [mined, ...others] = await executed();
    expect(mined).to.include({ hash: outcome.hash, to: TARGET, input: id("a") });
    expect(others).to.be.empty;
  });

  it("reads the nonce once before a transaction is mined and once after, and no tip if there is no base fee", async () => {
    const methods = ["eth_getTransactionCount", "eth_maxPriorityFeePerGas", "eth_getTransactionReceipt"];
    endpoint.set({ kind: "says", method: "eth_getBlockByNumber", result: { baseFeePerGas: "0x0" } });
    endpoint.calls.clear();
    await txManager().submit(request("a"), signal);
    expect(methods.map((method) => endpoint.count(method))).to.deep.equal([2, 0, 1]);
  });

  it("sends only one transaction per idempotency key, even if it is submitted concurrently or after a restart [CHAIN-5]", async () => {
    const first = txManager();
    const outcomes = await Promise.all([1, 2, 3].map(() => first.submit(request("a"), signal)));
    outcomes.push(await first.submit(request("a"), signal), await txManager().submit(request("a"), signal));
    expect(new Set(outcomes.map(({ hash }) => hash)).size).to.equal(1);
    expect(await executed()).to.have.length(1);
  });

  describe("with a remote signer", () => {
    let signer: RemoteSigner;
    beforeEach(async () => {
      signer = await startRemoteSigner(wallet);
    });
    afterEach(() => signer.stop());

    const attemptsOf = async (key: string) => (await store.find(idOf(key)))?.attempts ?? [];

    it("keeps the reserved nonce during a signer outage, and sends once the signer recovers [CHAIN-5]", async () => {
      signer.isDown = true;
      const outcome = txManager({ signer: signer.key }).submit(request("a"), signal);
      // This is longer than it takes to give up a transaction that the pools reject.
      await until("the signer has been asked four times", () => signer.requests > 3);
      expect(await store.find(idOf("a"))).to.include({ status: "reserved", nonce: 0n });
      signer.isDown = false;
      expect((await outcome).succeeded).to.equal(true);
      expect([await attemptsOf("a"), await executed()].map(({ length }) => length)).to.deep.equal([1, 1]);
    });

    it("discards a signature that arrives after the timeout, and signs the same call again after a restart [CHAIN-5]", async () => {
      const release = signer.hold();
      const stop = new AbortController();
      const impatient = txManager({ signer: new RemoteKey({ ...signer.source, timeoutMs: 100 }) });
      const first = impatient.submit(request("a"), stop.signal).catch(() => undefined);
      await until("the signer's failure is reported", () => signer.requests > 0 && kinds().includes("rejected"));
      stop.abort();
      await first;
      release();
      const next = txManager({ signer: signer.key });
      await next.recover(signal);
      await next.submit(request("b"), signal);
      expect((await executed()).map(({ input }) => input)).to.deep.equal([id("a"), id("b")]);
    });

    it("reports a mined transaction while its fee bump and another call are still waiting for the signer [CHAIN-5]", async () => {
      await node.rpc("evm_setAutomine", [false]);
      // The key answers the first request, and holds all later ones.
      let release = (): void => undefined;
      const observe = ({ kind }: TxManagerEvent): void => {
        if (kind === "sent" && signer.requests === 1) release = signer.hold();
      };
      const one = txManager({ signer: signer.key, observe });
      const first = one.submit(request("a"), signal);
      await until("the signer has been asked twice", () => signer.requests === 2);
      const second = one.submit(request("b"), signal);
      await until("the signer has been asked three times", () => signer.requests === 3);
      await node.rpc("evm_mine", []);
      await node.rpc("evm_setAutomine", [true]);
      expect((await first).succeeded).to.equal(true);
      expect([signer.requests, await attemptsOf("b")]).to.deep.equal([3, []]);
      release();
      await second;
      expect(await attemptsOf("a")).to.have.length(1);
      expect((await executed()).map(({ input }) => input)).to.deep.equal([id("a"), id("b")]);
    });

    it("does not abandon a call if its fee bumps could not be signed during a signer outage", async () => {
      await node.rpc("evm_setAutomine", [false]);
      const observe = ({ kind }: TxManagerEvent): void => {
        signer.isDown ||= kind === "sent";
      };
      const outcome = txManager({ signer: signer.key, maxBumps: 1, observe }).submit(request("a"), signal);
      outcome.catch(() => undefined);
      await until("the signer has been asked four times", () => signer.requests > 3);
      signer.isDown = false;
      await until("a replacement is stored", async () => (await attemptsOf("a")).length > 1);
      expect((await attemptsOf("a"))[1]).to.include({ kind: "call" });
      await node.rpc("evm_mine", []);
      await node.rpc("evm_setAutomine", [true]);
      await outcome.catch(() => undefined);
    });
  });

  it("does not repeat a payment with the same idempotency key after its signed transactions were pruned from the store [CHAIN-5]", async () => {
    const pruned = await Store.open({ sqlite: ":memory:" });
    store = pruned.transactions;
    const pay = (key: string) => txManager().submit({ ...request(key), value: 1n }, signal);
    const first = await pay("a");
    const { blockNumber: number } = await pay("b");
    await pruneAfterWindow((timestamp) => pruned.retention.pruneTransactions(BigInt(CHAIN_ID), { number, timestamp }));
    expect((await store.find(idOf("a")))?.attempts).to.be.empty;
    expect(await pay("a")).to.deep.equal(first);
    expect(await executed()).to.have.length(2);
    await pruned.close();
  });

  it("returns succeeded: false for a transaction that reverted on chain", async () => {
    const outcome = await txManager().submit(request("a", REVERTING), signal);
    expect(outcome.succeeded).to.equal(false);
  });

  it("gives 50 parallel submissions 50 consecutive nonces without waiting for receipts", async () => {
    const keys = Array.from({ length: 50 }, (_, index) => `parallel ${index}`);
    await node.rpc("evm_setAutomine", [false]);
    // On a busy machine they may wait long for the block: none of them is stuck.
    const one = txManager({ stuckMs: GIVE_UP_MS });
    const outcomes = Promise.all(keys.map((key) => one.submit(request(key), signal)));
    await until(
      "all 50 transactions are pending",
      async () => Number(await node.rpc<string>("eth_getTransactionCount", [wallet.address, "pending"])) === 50,
    );
    await node.rpc("evm_mine");
    expect(new Set((await outcomes).map(({ hash }) => hash)).size).to.equal(50);
    const nonces = (await executed()).map(({ nonce }) => Number(nonce));
    expect(nonces).to.deep.equal(keys.map((_, index) => index));
  });

  it("replaces a stuck transaction with one that pays at least 12.5% more", async () => {
    await node.rpc("evm_setAutomine", [false]);
    const outcome = txManager({ maxBumps: 100 }).submit(request("a"), signal);
    await until("the fee is bumped", () => events.some(({ kind }) => kind === "bumped"));
    await node.rpc("evm_mine");
    const row = await store.find(idOf("a"));
    const [first, second] = row?.attempts ?? [];
    expect((second?.maxFeePerGas ?? 0n) * 1_000n >= (first?.maxFeePerGas ?? 0n) * 1_125n).to.equal(true);
    expect((await outcome).succeeded).to.equal(true);
    expect(await executed()).to.have.length(1);
  });

  it("cancels a stuck call with a no-op after the last fee bump, throws TRANSACTION_ABANDONED, and allows a resubmission", async () => {
    await node.rpc("evm_setAutomine", [false]);
    const one = txManager({ maxBumps: 1 });
    const given = one.submit(request("a"), signal).catch((error: unknown) => error);
    // The event comes before the transaction is sent: until the node has it, the replaced one would be mined.
    await until("the node has the no-op replacement", async () => {
      const noop = events.find(({ kind }) => kind === "given_up");
      return noop !== undefined && "hash" in noop && (await node.rpc("eth_getTransactionByHash", [noop.hash])) !== null;
    });
    await node.rpc("evm_mine");
    const error = await given;
    expect(error).to.be.instanceOf(RelayerError).with.property("code", "TRANSACTION_ABANDONED");
    expect(error).to.have.property("retriable", true);
    const [noop] = await executed();
    expect(noop).to.include({ to: wallet.address.toLowerCase(), input: "0x" });

    await node.rpc("evm_setAutomine", [true]);
    expect((await one.submit(request("a"), signal)).succeeded).to.equal(true);
    expect((await executed()).map(({ to }) => to)).to.deep.equal([wallet.address.toLowerCase(), TARGET]);
  });

  describe("on a chain where a plain payment needs more than 21,000 gas", () => {
    /** Makes the pools reject a gas limit below `needed`, and lose every call until they have accepted a no-op. */
    function requireGas(needed: bigint, estimate: () => bigint | Error = () => needed): void {
      let isLosing = true;
      const script: Script = async (method, [raw], truth) => {
        if (method === "eth_estimateGas") {
          const gas = estimate();
          if (gas instanceof Error) throw gas;
          return toQuantity(gas);
        }
        if (method !== "eth_sendRawTransaction") return truth();
        const { gasLimit, data, hash } = Transaction.from(`${raw}`);
        if (gasLimit < needed) throw new JsonRpcFailure(-32_000, "intrinsic gas too low");
        isLosing &&= data !== "0x";
        return isLosing ? hash : truth();
      };
      endpoint.set({ kind: "scripted", script });
    }
    const stuckReasons = () => events.flatMap((event) => (event.kind === "stuck" ? event.reason : []));

    for (const [condition, estimate] of [
      ["with the estimated gas", 30_000n],
      ["with the call's gas limit if the estimate fails", new JsonRpcFailure(-32_601, "method not available")],
    ] as const) {
      it(`cancels a stuck call ${condition}, and sends the next one`, async () => {
        requireGas(30_000n, () => estimate);
        const one = txManager({ maxBumps: 1 });
        expect(await codeOf(one.submit(request("a"), signal))).to.equal("TRANSACTION_ABANDONED");
        expect((await one.submit(request("b"), signal)).succeeded).to.equal(true);
        expect(stuckReasons()).to.deep.equal([]);
      });
    }

    for (const lie of [1n, 10n ** 12n]) {
      it(`cancels a stuck call although one of two endpoints estimates ${lie} gas`, async () => {
        requireGas(30_000n);
        others[0]?.set(
          { kind: "says", method: "eth_estimateGas", result: toQuantity(lie) },
          { kind: "swallowTransactions" },
        );
        const one = txManager({ maxBumps: 0, endpoints: all().slice(0, 2) });
        expect(await codeOf(one.submit(request("a"), signal))).to.equal("TRANSACTION_ABANDONED");
      });
    }

    it("fills nonce gaps, even with a no-op that was stored with too little gas", async () => {
      requireGas(90_000n);
      const account = { chainId: BigInt(CHAIN_ID), sender: wallet.address, createdAt: 0 };
      await store.reserveAt({ ...account, key: "gap:0", to: wallet.address, data: "0x", gasLimit: 21_000n }, 0n);
      await store.reserve({ ...account, ...request("later") }, 2n);
      await txManager().recover(signal);
      expect((await executed()).map(({ input }) => input)).to.deep.equal(["0x", "0x", id("later")]);
    });

    it("reports the pools' reason while the estimate is too low, and recovers once it is right", async () => {
      requireGas(60_000n, () => (stuckReasons().length === 0 ? 21_000n : 60_000n));
      const outcome = txManager({ maxBumps: 0 }).submit(request("a"), signal);
      expect(await codeOf(outcome)).to.equal("TRANSACTION_ABANDONED");
      expect(stuckReasons().join()).to.contain("intrinsic gas too low").and.not.contain("maxGasPriceGwei");
    });
  });

  for (const [marketGwei, isBlamed] of [
    [1n, false],
    [50n, true],
  ] as const) {
    it(`${isBlamed ? "names" : "does not name"} a maxGasPriceGwei of 5 if a transaction is stuck while gas costs ${marketGwei} gwei`, async () => {
      await node.rpc("evm_setAutomine", [false]);
      const result = toQuantity(marketGwei * GWEI);
      endpoint.set(
        { kind: "says", method: "eth_gasPrice", result },
        { kind: "says", method: "eth_maxPriorityFeePerGas", result },
      );
      const outcome = txManager({ fees: { maxGasPrice: 5n * GWEI }, maxBumps: 0 }).submit(request("a"), signal);
      const stuck = () => events.flatMap((event) => (event.kind === "stuck" ? event.reason : []));
      await until("the transaction is reported as stuck", () => stuck().length > 0);
      expect(stuck().join().includes("maxGasPriceGwei")).to.equal(isBlamed);
      await node.rpc("evm_mine");
      await outcome.catch(() => undefined);
    });
  }

  it("never pays more than the configured maximum [CHAIN-7]", async () => {
    await node.rpc("evm_setAutomine", [false]);
    const maxGasPrice = 5n * GWEI;
    const result = txManager({ fees: { maxGasPrice }, maxBumps: 50 }).submit(request("a"), signal);
    await until("the transaction is reported as stuck", () => events.some(({ kind }) => kind === "stuck"));
    const row = await store.find(idOf("a"));
    expect(row?.attempts.every(({ maxFeePerGas }) => maxFeePerGas <= maxGasPrice)).to.equal(true);
    await node.rpc("evm_mine");
    await result.catch(() => undefined);
  });

  it("rebroadcasts a transaction that the node dropped", async () => {
    const before = endpoint.count("eth_sendRawTransaction");
    endpoint.set({ kind: "swallowTransactions" });
    const outcome = txManager().submit(request("a"), signal);
    await until("the transaction is broadcast", () => endpoint.count("eth_sendRawTransaction") > before);
    endpoint.set();
    expect((await outcome).succeeded).to.equal(true);
    expect(await executed()).to.have.length(1);
  });

  it("resends with a new nonce and raises an alert if an outside transaction from the same account used its nonce", async () => {
    endpoint.set({ kind: "swallowTransactions" });
    const outcome = txManager().submit(request("a"), signal);
    await until("the transaction is sent", () => events.some(({ kind }) => kind === "sent"));
    const foreign = await wallet.signTransaction({
      chainId: CHAIN_ID,
      nonce: 0,
      to: wallet.address,
      gasLimit: 21_000,
      gasPrice: 10n * GWEI,
    });
    await node.rpc("eth_sendRawTransaction", [foreign]);
    endpoint.set();
    expect((await outcome).succeeded).to.equal(true);
    expect(events.find(({ kind }) => kind === "displaced")).to.include({ alert: true, nonce: 0n });
    expect((await executed()).map(({ to }) => to)).to.deep.equal([wallet.address.toLowerCase(), TARGET]);
  });

  it("fills a nonce gap below its first stored transaction with no-op transactions", async () => {
    await store.reserve({ chainId: BigInt(CHAIN_ID), sender: wallet.address, ...request("later"), createdAt: 0 }, 2n);
    await txManager().recover(signal);
    expect((await executed()).map(({ to }) => to)).to.deep.equal([
      wallet.address.toLowerCase(),
      wallet.address.toLowerCase(),
      TARGET,
    ]);
  });

  it("abandons a gap-filling no-op without an alert if another transaction uses that nonce", async () => {
    await store.reserve({ chainId: BigInt(CHAIN_ID), sender: wallet.address, ...request("later"), createdAt: 0 }, 1n);
    endpoint.set({ kind: "swallowTransactions" });
    const later = txManager().submit(request("later"), signal);
    await until("a transaction with nonce 0 is sent", () =>
      events.some((event) => event.kind === "sent" && event.nonce === 0n),
    );
    const before = { chainId: CHAIN_ID, nonce: 0, to: TARGET, gasLimit: 21_000, gasPrice: 10n * GWEI };
    await node.rpc("eth_sendRawTransaction", [await wallet.signTransaction(before)]);
    const filler = async (): Promise<string | undefined> =>
      (await store.find({ chainId: BigInt(CHAIN_ID), sender: wallet.address, key: "gap:0" }))?.status;
    await until("the gap's filler is abandoned", async () => (await filler()) === "abandoned");
    endpoint.set();
    expect((await later).succeeded).to.equal(true);
    expect((await executed()).map(({ to }) => to)).to.deep.equal([TARGET, TARGET]);
    expect(events.map(({ kind }) => kind)).not.to.include("displaced");
  });

  it("recovers from a crash that left a gap-filling no-op whose nonce another transaction has used", async () => {
    const account = { chainId: BigInt(CHAIN_ID), sender: wallet.address };
    await store.reserveAt({ ...account, ...request("gap:0", wallet.address), createdAt: 0 }, 0n);
    const before = { chainId: CHAIN_ID, nonce: 0, to: TARGET, gasLimit: 21_000, gasPrice: 10n * GWEI };
    await node.rpc("eth_sendRawTransaction", [await wallet.signTransaction(before)]);
    const restarted = txManager();
    await restarted.recover(signal);
    expect((await restarted.submit(request("a"), signal)).succeeded).to.equal(true);
    expect((await executed()).map(({ to }) => to)).to.deep.equal([TARGET, TARGET]);
  });

  it("resends a call with the next nonce, without an alert, if one of the manager's own no-op transactions used the call's nonce", async () => {
    const account = { chainId: BigInt(CHAIN_ID), sender: wallet.address };
    const gap = { ...account, ...request("gap:0", wallet.address), createdAt: 0 };
    await store.reserveAt(gap, 0n);
    const gasPrice = 10n * GWEI;
    const raw = await wallet.signTransaction({ chainId: CHAIN_ID, nonce: 0, to: TARGET, gasLimit: 21_000, gasPrice });
    const fees = { maxFeePerGas: gasPrice, maxPriorityFeePerGas: gasPrice };
    await store.addAttempt(gap, { hash: keccak256(raw), raw, nonce: 0n, kind: "noop", ...fees, createdAt: 0 });
    await node.rpc("eth_sendRawTransaction", [raw]);
    await store.settleAbandoned(gap);
    await store.reserve({ ...account, ...request("a"), createdAt: 0 }, 0n);

    await txManager().recover(signal);
    expect((await executed()).map(({ nonce }) => Number(nonce))).to.deep.equal([0, 1]);
    expect(kinds()).not.to.include("displaced");
  });

  it("rebroadcasts a transaction that a reorg dropped, even if the first RPC endpoint discards it", async () => {
    const snapshot = await node.rpc("evm_snapshot");
    const one = txManager({ endpoints: all() });
    await one.submit(request("a"), signal);
    await node.rpc("evm_revert", [snapshot]);
    endpoint.set({ kind: "swallowTransactions" });
    await one.submit(request("b"), signal);
    expect((await executed()).map(({ input }) => input)).to.deep.equal([id("a"), id("b")]);
  });

  it("sends a stored but unsent call before a newly submitted call, which has the higher nonce", async () => {
    await store.reserve({ chainId: BigInt(CHAIN_ID), sender: wallet.address, ...request("left"), createdAt: 0 }, 0n);
    expect((await txManager().submit(request("later"), signal)).succeeded).to.equal(true);
    expect((await executed()).map(({ input }) => input)).to.deep.equal([id("left"), id("later")]);
  });

  it("sends a call with its reserved nonce once the store recovers from write failures", async () => {
    const away = Object.assign(Object.create(store) as TransactionStore, { addAttempt: store.addAttempt });
    let failures = 3;
    away.addAttempt = async (...given) => {
      if (failures-- > 0) throw new Error("the store is away");
      return store.addAttempt(...given);
    };
    expect((await txManager({ store: away }).submit(request("a"), signal)).succeeded).to.equal(true);
    expect((await executed()).map(({ input }) => input)).to.deep.equal([id("a")]);
  });

  it("throws INSUFFICIENT_BALANCE if the account cannot pay for gas, and sends once it is funded", async () => {
    await node.rpc("hardhat_setBalance", [wallet.address, "0x1"]);
    const one = txManager();
    const error = await one.submit(request("a"), signal).catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(RelayerError);
    expect(error).to.include({ code: "INSUFFICIENT_BALANCE", alert: true });
    await node.rpc("hardhat_setBalance", [wallet.address, "0x8ac7230489e80000"]);
    expect((await one.submit(request("a"), signal)).succeeded).to.equal(true);
  });

  it("sends each call once if an RPC endpoint responds with 500 or drops the connection after the broadcast", async () => {
    endpoint.set({ kind: "status", status: 500 });
    const one = txManager({ endpoints: [endpoint.url, node.url] });
    expect((await one.submit(request("a"), signal)).succeeded).to.equal(true);
    endpoint.set({ kind: "dropAfterBroadcast" });
    expect((await txManager().submit(request("b"), signal)).succeeded).to.equal(true);
    expect(await executed()).to.have.length(2);
  });

  it("ignores a wrong nonce that one of three RPC endpoints keeps reporting [CHAIN-9]", async () => {
    for (const result of ["0x1388", "0x0"]) {
      endpoint.set({ kind: "says", method: "eth_getTransactionCount", result });
      // A survey waits for both honest endpoints, however slow the node is.
      const one = txManager({ endpoints: all(), hedgeMs: GIVE_UP_MS });
      for (const key of ["a", "b"]) await one.submit(request(`${key} ${result}`), signal);
    }
    expect((await executed()).map(({ nonce }) => Number(nonce))).to.deep.equal([0, 1, 2, 3]);
    expect(kinds()).not.to.include("displaced");
  });

  it("reassigns stored nonces that are far too high, and keeps sending new calls meanwhile", async () => {
    for (const key of ["a", "b"]) await store.reserve({ ...idOf(key), ...request(key), createdAt: 0 }, 5_000n);
    const restarted = txManager();
    const recovered = restarted.recover(signal);
    expect((await restarted.submit(request("c"), signal)).succeeded).to.equal(true);
    await recovered;
    expect((await executed()).map(({ input }) => input)).to.have.members(["a", "b", "c"].map(id));
    expect((await executed()).map(({ nonce }) => Number(nonce))).to.deep.equal([0, 1, 2]);
    expect(events.filter(({ kind }) => kind === "moved")).to.have.length(2);
  });

  it("raises an alert if its store records a transaction as mined although the chain shows that nonce as unused", async () => {
    await store.reserve({ ...idOf("mined"), ...request("mined"), createdAt: 0 }, 0n);
    await store.settleMined(idOf("mined"), { hash: id("mined"), succeeded: true, blockNumber: 1n, gasUsed: 1n });
    await store.reserve({ ...idOf("far"), ...request("far"), createdAt: 0 }, 5_000n);
    const stop = new AbortController();
    const recovered = txManager().recover(stop.signal);
    await until("the remaining gap is reported", () => kinds().includes("gap_stays"));
    expect(events.find(({ kind }) => kind === "gap_stays")).to.include({ alert: true, nonce: 0n });
    expect(kinds()).not.to.include("moved");
    stop.abort(new Error("seen"));
    expect(await recovered.catch((error: unknown) => error)).to.equal(stop.signal.reason);
  });

  it("immediately raises the tip to exactly the minimum that the node requires", async () => {
    endpoint.set({ kind: "minTip", tip: 30n * GWEI });
    await txManager({ stuckMs: GIVE_UP_MS }).submit(request("a"), signal);
    const tips = (await store.find(idOf("a")))?.attempts.map(({ maxPriorityFeePerGas }) => maxPriorityFeePerGas);
    expect(tips?.length).to.equal(2);
    expect(tips?.[1]).to.equal(30n * GWEI);
    expect(await executed()).to.have.length(1);
  });

  it("alerts once with the required and offered prices, and keeps waiting, if the node's minimum tip exceeds the cap", async () => {
    endpoint.set({ kind: "minTip", tip: 500n * GWEI });
    const waiting = txManager().submit(request("a"), signal);
    await until("the transaction is reported as underpriced", () => kinds().includes("underpriced"));
    const alert = events.find((event) => event.kind === "underpriced");
    const offered = (await store.find(idOf("a")))?.attempts.at(-1)?.maxFeePerGas;
    expect(alert).to.include({ alert: true, asked: 500n * GWEI, offered });
    await until(
      "the transaction has been rejected seven times",
      () => events.filter(({ kind }) => kind === "rejected").length > 6,
    );
    endpoint.set();
    expect((await waiting).succeeded).to.equal(true);
    expect((await executed()).map(({ input }) => input)).to.deep.equal([id("a")]);
    expect(events.filter(({ kind }) => kind === "underpriced")).to.have.length(1);
  });

  it("ignores an extreme gas price from one of three RPC endpoints, even if it responds first [CHAIN-9]", async () => {
    const fair = await txManager().prices(signal);
    for (const result of ["0x0", "0xde0b6b3a7640000"]) {
      const methods = ["eth_gasPrice", "eth_maxPriorityFeePerGas"];
      endpoint.set(...methods.map((method) => ({ kind: "says", method, result }) as const));
      expect((await txManager({ endpoints: all(), hedgeMs: GIVE_UP_MS }).prices(signal)).gas).to.equal(fair.gas);
    }
    // Neither does an endpoint that answers long before all others.
    for (const other of others) other.set({ kind: "slow", milliseconds: 600 });
    expect((await txManager({ endpoints: all(), hedgeMs: 1_000 }).prices(signal)).gas).to.equal(fair.gas);
  });

  const busy: readonly (readonly [code: number, message: string, status?: number])[] = [
    [-32_000, "txpool is full"],
    [-32_005, "daily request count exceeded"],
    [-32_603, "Monthly units are used up", 429],
  ];
  for (const [code, message, status] of busy) {
    it(`keeps retrying the same transaction while nodes respond with "${message}"`, async () => {
      const rejection = { kind: "error", method: "eth_sendRawTransaction", code, message } as const;
      endpoint.set(status === undefined ? rejection : { ...rejection, status });
      const outcome = txManager().submit(request("a"), signal);
      // For several times as long as a finally rejected transaction is kept.
      await until(
        "the transaction has been rejected nine times",
        () => events.filter(({ kind }) => kind === "rejected").length > 8,
      );
      endpoint.set();
      expect((await outcome).succeeded).to.equal(true);
      expect((await store.find(idOf("a")))?.attempts).to.have.length(1);
      expect(await executed()).to.have.length(1);
    });
  }

  it("abandons a transaction that nodes keep rejecting with a temporary error if it blocks a later transaction that they accept", async () => {
    const to = getAddress(TARGET);
    endpoint.set({ kind: "error", method: "eth_sendRawTransaction", to, code: -32_005, message: "limit exceeded" });
    const one = txManager();
    const rejected = one.submit(request("a"), signal).catch((thrown: unknown) => thrown);
    await until("the transaction is rejected", () => kinds().includes("rejected"));
    const other = "0x00000000000000000000000000000000000000aa";
    expect((await one.submit({ ...request("urgent"), to: other }, signal)).succeeded).to.equal(true);
    expect(await rejected)
      .to.be.instanceOf(RelayerError)
      .with.property("code", "TRANSACTION_ABANDONED");
    // Behind a missing nonce no price helps.
    expect((await store.find(idOf("urgent")))?.attempts).to.have.length(1);
  });

  it("abandons a transaction that nodes reject permanently, and reuses its nonce without paying for a no-op", async () => {
    const message = "transaction gas limit too high (cap: 16777216, tx: 16777217)";
    endpoint.set({ kind: "error", method: "eth_sendRawTransaction", code: -32_000, message });
    const one = txManager();
    const error = await one.submit(request("a"), signal).catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(RelayerError).with.property("code", "TRANSACTION_ABANDONED");
    endpoint.set();
    expect((await one.submit(request("b"), signal)).succeeded).to.equal(true);
    expect((await one.submit(request("a"), signal)).succeeded).to.equal(true);
    expect((await executed()).map(({ input }) => input)).to.deep.equal([id("b"), id("a")]);
  });

  it("waits for delayed receipts without sending a call twice [CHAIN-9]", async () => {
    const late = ["eth_getTransactionReceipt", "eth_getTransactionByHash"];
    for (const missing of [late.slice(0, 1), late]) {
      endpoint.set(...missing.map((method) => ({ kind: "says", method, result: null }) as const));
      const outcome = txManager().submit(request(`${missing.length} missing`), signal);
      const before = endpoint.count("eth_getTransactionReceipt");
      await until(
        "the receipt has been requested 50 more times",
        () => endpoint.count("eth_getTransactionReceipt") > before + 50,
      );
      endpoint.set();
      expect((await outcome).succeeded).to.equal(true);
    }
    expect(await executed()).to.have.length(2);
    expect(kinds()).not.to.include("displaced");
  });

  it("does not treat a transaction as replaced because an RPC endpoint briefly reported a wrong nonce earlier", async () => {
    await node.rpc("evm_setAutomine", [false]);
    // Only the test moves this clock, so no timeout of the sender expires between the steps.
    let elapsed = 0;
    const clock = { ...QUICK.clock, monotonic: () => elapsed };
    const fees = { maxGasPrice: 1_000n * GWEI };
    const outcome = txManager({ clock, fees, stuckMs: GIVE_UP_MS }).submit(request("a"), signal);
    const requests = (method: string, count: number) => {
      const before = endpoint.count(method);
      return until(
        `${method} is called ${count} more times or the transaction is displaced`,
        () => endpoint.count(method) >= before + count || kinds().includes("displaced"),
      );
    };
    await until(
      "the transaction is pending",
      async () => Number(await node.rpc("eth_getTransactionCount", [wallet.address, "pending"])) === 1,
    );
    endpoint.set({ kind: "wrongNonce", ahead: 7 });
    await requests("eth_getTransactionReceipt", 2);
    endpoint.set();
    await requests("eth_getTransactionCount", 4);
    elapsed = GIVE_UP_MS / 2;
    // It is not yet known which transaction used it: receipts are late, and not every endpoint has the block.
    endpoint.set({ kind: "lateReceipts", blocks: 100 }, { kind: "says", method: "eth_blockNumber", result: "0x0" });
    await node.rpc("evm_mine");
    await requests("eth_getTransactionReceipt", 2);
    // The sender now searches the blocks for the transaction that used the nonce. It finds none, and keeps waiting.
    elapsed += QUICK.displacedMs;
    await requests("eth_getTransactionByHash", 1);
    await requests("eth_getTransactionReceipt", 2);
    expect(kinds()).not.to.include("displaced");
    endpoint.set();
    expect((await outcome).succeeded).to.equal(true);
    expect(kinds()).not.to.include("displaced");
    expect(await executed()).to.have.length(1);
  });

  it("still bumps fees after the system clock is set back", async () => {
    let setBack = 0;
    endpoint.set({ kind: "swallowTransactions" });
    const clock = { ...QUICK.clock, now: () => Date.now() - setBack };
    const fees = { maxGasPrice: 1_000n * GWEI };
    const outcome = txManager({ clock, fees }).submit(request("a"), signal);
    await until("the transaction is sent", () => kinds().includes("sent"));
    setBack = 3_600_000;
    await until("the fee is bumped", () => kinds().includes("bumped"));
    endpoint.set();
    expect((await outcome).succeeded).to.equal(true);
  });

  it("rejects a pending submit with the abort reason when its signal aborts", async () => {
    await node.rpc("evm_setAutomine", [false]);
    const controller = new AbortController();
    const waiting = txManager().submit(request("a"), controller.signal);
    controller.abort(new Error("shutting down"));
    expect(await waiting.catch((error: unknown) => error)).to.equal(controller.signal.reason);
  });

  it("sends a call exactly once after a crash before or after any store operation [CHAIN-5]", async () => {
    for (let step = 0; step < 40; step++) {
      store = await emptyStore();
      wallet = new Wallet(id(`crash ${step}`));
      await node.rpc("hardhat_setBalance", [wallet.address, "0x8ac7230489e80000"]);
      const { crashing, crashed } = crashAt(store, step);
      const dying = new AbortController();
      const first = txManager({ store: crashing }).submit(request(`crash ${step}`), dying.signal);
      await Promise.race([first.catch(() => undefined), crashed]);
      dying.abort(new Error("crashed"));
      await first.catch(() => undefined);

      const second = txManager();
      await second.recover(signal);
      await second.submit(request(`crash ${step}`), signal);
      expect(await executed(), `step ${step}`).to.have.length(1);
      if (!(await Promise.race([crashed.then(() => true), delay(0, false)]))) return;
    }
    expect.fail("the sender takes more steps than expected");
  });

  it("sends 20 parallel calls to a node that does not queue transactions with future nonces", async () => {
    const hardhat = await startInProcessNode({ chainId: CHAIN_ID });
    try {
      await hardhat.rpc("hardhat_setBalance", [wallet.address, "0x8ac7230489e80000"]);
      const one = txManager({ endpoints: [hardhat.url] });
      const keys = Array.from({ length: 20 }, (_, index) => `hardhat ${index}`);
      const outcomes = await Promise.all(keys.map((key) => one.submit(request(key), signal)));
      expect(new Set(outcomes.map(({ hash }) => hash)).size).to.equal(keys.length);
      expect(Number(await hardhat.rpc("eth_getTransactionCount", [wallet.address, "latest"]))).to.equal(keys.length);
    } finally {
      await hardhat.stop();
    }
  });
});

/**
 * A store whose process dies at its n-th step: each call has two steps, before and after it takes effect. Later calls
 * never return.
 */
function crashAt(
  store: TransactionStore,
  step: number,
): { readonly crashing: TransactionStore; readonly crashed: Promise<void> } {
  let steps = 0;
  const { promise: crashed, resolve: crash } = Promise.withResolvers<void>();
  const never = new Promise<never>(() => undefined);
  const pass = async (): Promise<void> => {
    if (steps++ < step) return;
    crash();
    await never;
  };
  const wrap =
    <Parameters extends readonly unknown[], Result>(method: (...parameters: Parameters) => Promise<Result>) =>
    async (...parameters: Parameters): Promise<Result> => {
      await pass();
      const result = await method.apply(store, [...parameters] as never);
      await pass();
      return result;
    };
  return {
    crashed,
    crashing: {
      reserve: wrap(store.reserve),
      reserveAt: wrap(store.reserveAt),
      reassign: wrap(store.reassign),
      addAttempt: wrap(store.addAttempt),
      keepBlobs: wrap(store.keepBlobs),
      settleMined: wrap(store.settleMined),
      settleAbandoned: wrap(store.settleAbandoned),
      reopen: wrap(store.reopen),
      find: wrap(store.find),
      findByNonce: wrap(store.findByNonce),
      open: wrap(store.open),
    },
  };
}
