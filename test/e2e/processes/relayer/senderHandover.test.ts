import { expect } from "chai";
import { parseEther, parseUnits, toQuantity, type Wallet } from "ethers";
import { Store } from "../../../../relayer/store/store";
import { EndpointQuorum } from "../../../../runtime/chain/endpointQuorum";
import { orAborted } from "../../../../runtime/async/abort";
import type { Clock, TransactionCall } from "../../../../runtime/ports";
import { systemClock } from "../../../../runtime/systemClock";
import type { TransactionSigner } from "../../../../runtime/txManager/envelope";
import { LeasedTxManager, type LeaseEvent } from "../../../../runtime/txManager/leasedTxManager";
import { SimpleTxManager } from "../../../../runtime/txManager/simpleTxManager";
import type { TransactionStore } from "../../../../runtime/txManager/transactionStore";
import { whileSending } from "../../../../runtime/txManager/whileSending";
import { FaultyEndpoint, type Fault } from "../../../support/endpoints/faultyEndpoint";
import { startInProcessNode, type InProcessNode } from "../../../support/endpoints/inProcessNode";
import { codeOf } from "../../../support/expectError";
import { randomWallet } from "../../../support/randomWallet";
import { startRemoteSigner } from "../../../support/scenes/signerStub";
import { startPostgres, type LocalPostgres } from "../../../support/store/postgres";
import { until } from "../../../support/until";
import { QUICK, executedOn } from "../../../runtime/txManager/txManagerRig";

const CHAIN_ID = 31_338n;
/** A process sleeps for this fraction of the time that it asks for. */
const SLEEP_FRACTION = 0.01;
const MAX_GAS_PRICE = parseUnits("100", "gwei");

/** A process that shares a sender account. Its duties are timed on a clock that moves only in `pass`. */
class Instance implements Clock {
  readonly events: LeaseEvent[] = [];
  readonly txManager: LeasedTxManager;
  private readonly stopping = new AbortController();
  private readonly running: Promise<void>;
  private time = 0;
  private endTime = 0;
  private isReading = false;

  constructor(
    name: string,
    readonly endpoint: FaultyEndpoint,
    store: Store,
    signer: TransactionSigner,
  ) {
    const chain = { chainId: CHAIN_ID, endpoints: [endpoint.url], penaltyMs: 1 };
    const fees = { maxGasPrice: MAX_GAS_PRICE };
    const makeTxManager = (transactions: TransactionStore): SimpleTxManager =>
      new SimpleTxManager({ ...QUICK, ...chain, stuckMs: 600_000, signer, store: transactions, fees });
    this.txManager = new LeasedTxManager({
      account: { chainId: CHAIN_ID, sender: signer.address },
      claimant: { holder: name, roles: "deliverer" },
      leases: store.leases,
      isAlone: false,
      clock: this,
      makeTxManager,
      market: makeTxManager(store.transactions),
      observe: (event) => this.events.push(event),
      observeDuties: () => {
        // Time stands still during a read, so that a busy machine does not look like a failing endpoint.
        if (this.time < this.endTime && !this.isReading) this.time += 1_000;
      },
    });
    const reader = new EndpointQuorum({ ...chain, quorum: 1 });
    this.txManager.duties.probeChain(async (signal) => {
      this.isReading = true;
      try {
        return (await reader.finalized(signal)).number;
      } finally {
        this.isReading = false;
      }
    });
    this.running = this.txManager.run(this.stopping.signal);
  }

  now = systemClock.now;
  monotonic = (): number => this.time;
  sleep = (milliseconds: number, signal: AbortSignal) => systemClock.sleep(milliseconds * SLEEP_FRACTION, signal);

  /** The duties that caused each of its handovers. */
  get handOvers(): readonly (readonly string[])[] {
    return this.events.flatMap((event) => (event.kind === "handed_over" ? [event.duties] : []));
  }

  async pass(seconds: number): Promise<void> {
    this.endTime = this.time + 1_000 * seconds;
    await until(`${seconds} seconds have passed`, () => this.time >= this.endTime);
  }

  /** Lets time pass until it has handed over, and returns the duties that caused that. */
  async handsOver(): Promise<readonly string[]> {
    this.endTime = Infinity;
    const duties = await until("the holder hands over", () => this.handOvers[0]);
    this.endTime = 0;
    return duties;
  }

  async sends(): Promise<void> {
    await until("the process may send", () => this.txManager.sending);
  }

  /** Runs one step of a loop. Resolves to undefined if the lease is lost meanwhile. */
  step<Result>(step: (term: AbortSignal) => Promise<Result>): Promise<Result | undefined> {
    const result = whileSending(this.txManager, "test", step, this.stopping.signal);
    result.catch(() => undefined);
    return result;
  }

  pay(call: TransactionCall) {
    return this.step((term) => this.txManager.submit(call, term));
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    await this.running;
    await this.endpoint.stop();
  }
}

describe("LeasedTxManager: handovers between two instances on PostgreSQL", () => {
  const payment = { key: "payment", to: randomWallet().address, data: "0x", value: 5n, gasLimit: 21_000n };
  let server: LocalPostgres;
  let node: InProcessNode;
  let stores: readonly [Store, Store];
  let wallet: Wallet;
  let instances: Instance[];

  before(async () => {
    server = await startPostgres();
    const postgres = await server.createDatabase("senders");
    stores = [await Store.open({ postgres }), await Store.open({ postgres })];
    node = await startInProcessNode({ chainId: Number(CHAIN_ID) });
  });

  after(async () => {
    for (const store of stores) await store.close();
    await node.stop();
    await server.stop();
  });

  beforeEach(async () => {
    instances = [];
    wallet = randomWallet();
    await node.rpc("hardhat_setBalance", [wallet.address, toQuantity(parseEther("1"))]);
  });

  afterEach(() => Promise.all(instances.map((each) => each.stop())));

  /** Starts a holder with the given signer, and then a standby with a local key. */
  async function startPair(signer: TransactionSigner = wallet) {
    const holder = new Instance("holder", await FaultyEndpoint.before(node.url), stores[0], signer);
    instances.push(holder);
    await holder.sends();
    const standby = new Instance("standby", await FaultyEndpoint.before(node.url), stores[1], wallet);
    instances.push(standby);
    await until("both have read the chain", () =>
      instances.every(({ txManager }) => txManager.duties.status.block !== undefined),
    );
    return { holder, standby };
  }

  /** Expects that the standby takes over, and that the chain executes the payment once, however often it is submitted. */
  async function expectPaidOnce(standby: Instance): Promise<void> {
    await standby.sends();
    expect(await standby.pay(payment)).to.include({ succeeded: true });
    expect((await executedOn(node, wallet)).map(({ nonce }) => nonce)).to.deep.equal(["0x0"]);
  }

  /** Waits until an endpoint has received a transaction twice, so that its first response has been processed. */
  const untilBroadcast = ({ endpoint }: Instance) =>
    until("the payment is broadcast again", () => endpoint.count("eth_sendRawTransaction") > 1);

  const SEND = "eth_sendRawTransaction";
  const SENDING_FAULTS: readonly (readonly [string, string, Fault])[] = [
    ["swallows transactions", "mine", { kind: "swallowTransactions" }],
    ["rejects transactions", "broadcast", { kind: "error", method: SEND, code: -32_000, message: "not allowed" }],
  ];
  for (const [what, duty, fault] of SENDING_FAULTS) {
    it(`hands over if the holder's endpoint ${what}, and the payment is made once [CHAIN-6]`, async () => {
      const { holder, standby } = await startPair();
      holder.endpoint.set(fault);
      const paying = holder.pay(payment);
      await untilBroadcast(holder);
      await holder.pass(14);
      expect(holder.handOvers).to.deep.equal([]);
      expect(await holder.handsOver()).to.include(duty);
      expect(await paying).to.equal(undefined);
      await expectPaidOnce(standby);
    });
  }

  it("does not pay again after a handover if the holder's endpoint hid the receipt of a mined payment [CHAIN-5]", async () => {
    const { holder, standby } = await startPair();
    holder.endpoint.set({ kind: "lateReceipts", blocks: 1_000 });
    void holder.pay(payment);
    await until("the holder looks for the receipt", () => holder.endpoint.count("eth_getTransactionReceipt") > 0);
    await holder.handsOver();
    await expectPaidOnce(standby);
  });

  it("hands over if the holder's signer hangs, and never broadcasts the signature that arrives afterwards [CHAIN-6]", async () => {
    const signer = await startRemoteSigner(wallet);
    const release = signer.hold();
    try {
      const { holder, standby } = await startPair(signer.key);
      void holder.pay(payment);
      await until("the signer is asked", () => signer.requests > 0);
      expect(await holder.handsOver()).to.include("sign");
      release();
      await expectPaidOnce(standby);
      expect(holder.endpoint.count(SEND)).to.equal(0);
    } finally {
      release();
      await signer.stop();
    }
  });

  it("hands over if the endpoint of an idle holder is frozen at an old block", async () => {
    const { holder, standby } = await startPair();
    holder.endpoint.set({ kind: "lag", blocks: 1_000 });
    await node.rpc("hardhat_mine", ["0x3"]);
    expect(await holder.handsOver()).to.deep.equal(["read"]);
    await standby.sends();
  });

  it("hands over if a loop of the holder hangs, and does not hand back when the successor's loop hangs too", async () => {
    const { holder, standby } = await startPair();
    const hang = (term: AbortSignal) => orAborted(new Promise(() => undefined), term);
    void holder.step(hang);
    expect(await holder.handsOver()).to.deep.equal(["work"]);
    await standby.sends();
    void standby.step(hang);
    await standby.pass(20);
    expect(standby.txManager.duties.overdue).to.deep.equal(["work"]);
    expect(standby.handOvers).to.deep.equal([]);
    expect(holder.txManager.sending).to.equal(undefined);
  });

  it("keeps the lease while the standby's endpoint is dead too, and hands over once that one recovers", async () => {
    const { holder, standby } = await startPair();
    for (const { endpoint } of instances) endpoint.set({ kind: "reset" });
    await until("the standby fails", () => standby.txManager.duties.status.failing.includes("read"));
    await standby.pass(2);
    await holder.pass(20);
    expect(holder.txManager.duties.overdue).to.deep.equal(["read"]);
    expect(holder.handOvers).to.deep.equal([]);
    standby.endpoint.set();
    expect(await holder.handsOver()).to.deep.equal(["read"]);
    await expectPaidOnce(standby);
  });

  const PRICE_FAULTS: readonly (readonly [string, readonly Fault[]])[] = [
    ["the pools' minimum price", [{ kind: "minTip", tip: 2n * MAX_GAS_PRICE }]],
    [
      "the market price",
      [
        { kind: "swallowTransactions" },
        { kind: "says", method: "eth_maxPriorityFeePerGas", result: toQuantity(2n * MAX_GAS_PRICE) },
      ],
    ],
  ];
  for (const [price, faults] of PRICE_FAULTS) {
    it(`keeps the lease while ${price} is above the account's limit`, async () => {
      const { holder } = await startPair();
      holder.endpoint.set(...faults);
      void holder.pay(payment);
      await untilBroadcast(holder);
      await holder.pass(20);
      expect(holder.txManager.duties.overdue).to.deep.equal([]);
      expect(holder.handOvers).to.deep.equal([]);
    });
  }

  it("keeps the lease while a transaction waits behind one that the account cannot afford", async () => {
    const { holder } = await startPair();
    const unaffordable = holder.pay({ ...payment, key: "large", value: parseEther("2") });
    expect(await codeOf(unaffordable)).to.equal("INSUFFICIENT_BALANCE");
    void holder.pay(payment);
    await holder.pass(20);
    expect(holder.handOvers).to.deep.equal([]);
  });

  it("leaves the posting key with a leading sequencer, whatever it fails at", async () => {
    const { holder } = await startPair();
    holder.txManager.holdOnlyWhile(() => true);
    holder.endpoint.set({ kind: "reset" });
    await until("the holder fails", () => holder.txManager.duties.status.failing.includes("read"));
    await holder.pass(20);
    expect(holder.txManager.duties.overdue).to.deep.equal(["read"]);
    expect(holder.txManager.sending).not.to.equal(undefined);
  });
});
