import { expect } from "chai";
import { id } from "ethers";
import { join } from "node:path";
import { Deliverer } from "../../../relayer/cassini/deliverer/deliverer";
import { opposite } from "../../../relayer/cassini/lane";
import { DEFAULT_LIMITS } from "../../../relayer/cassini/deliverer/deliveryPlan";
import { SignerSets } from "../../../relayer/cassini/signerSets";
import { SharedLogs } from "../../../relayer/cassini/watcher/sharedLogs";
import { Watcher } from "../../../relayer/cassini/watcher/watcher";
import type { TxManager } from "../../../runtime/ports";
import { Store } from "../../../relayer/store/store";
import { FakeChain, THERE } from "./support/fakeChain";
import { attestationSigner, epochOf, realClock, walletOf } from "../../support/scenes/operators";
import { temporaryFolder } from "../../support/temporaryFolder";

const SENDER = walletOf("both send").address;
const TIMEOUT_MS = 60_000;

describe("Deliverer: taking over from another process of the same operator", () => {
  const { signal } = new AbortController();
  let store: Store;
  let here: FakeChain;
  let there: FakeChain;
  /** Keys submitted by either process. */
  let submitted: string[];

  beforeEach(async () => {
    store = await Store.open({ sqlite: join(temporaryFolder("take-over-"), "relayer.sqlite") });
    here = new FakeChain(THERE, epochOf(1n, ["alice"]));
    there = new FakeChain(opposite(THERE), epochOf(1n, ["alice"]));
    submitted = [];
    await watch();
  });

  afterEach(() => store.close());

  /** Adds one message, in a header that the only member has signed. */
  async function watch(): Promise<void> {
    here.send();
    here.settle();
    const emit = (): void => undefined;
    const logs = new SharedLogs(THERE.sourceGateway, here);
    await new Watcher(THERE, { reader: here, logs, store, emit, startBlock: 0n, logAttempts: 1 }).step(signal);
    const last = (await store.blocks.headers(THERE, 0n, 10_000)).at(-1);
    if (last === undefined) throw new Error("there is no header");
    await store.attestations.sign(THERE, last.header, attestationSigner("alice"));
  }

  /** `fate`: it dies after it reserved a nonce, it sends, or it sends and the target's endpoint does not show it. */
  function process(fate: "dies" | "sends" | "is not shown", resubmissionTimeoutMs = TIMEOUT_MS): Deliverer {
    const chain = there.txManager(SENDER);
    const submit: TxManager["submit"] = async (call, until) => {
      submitted.push(call.key);
      const row = { chainId: THERE.targetChainId, sender: SENDER, ...call, createdAt: 1 };
      await store.transactions.reserve(row, 0n);
      if (fate === "dies") throw new Error("killed");
      const mined = { hash: id(call.key), succeeded: true, blockNumber: 1n, gasUsed: 1n };
      const outcome = fate === "sends" ? await chain.submit(call, until) : mined;
      await store.transactions.settleMined(row, outcome);
      return outcome;
    };
    const readers = new Map([
      [THERE.sourceChainId, here],
      [THERE.targetChainId, there],
    ]);
    return new Deliverer(THERE, {
      target: there,
      txManager: { address: SENDER, recover: async (until) => until, submit },
      store,
      sets: new SignerSets(readers, realClock),
      clock: realClock,
      emit: () => undefined,
      operator: walletOf("alice").address,
      options: {
        limits: DEFAULT_LIMITS,
        payout: SENDER,
        staggerMs: 1_000,
        pollMs: 0,
        ackDelayMs: 0,
        resubmissionTimeoutMs,
      },
    });
  }

  it("completes the crashed process's pending delivery first, even if more messages have arrived since", async () => {
    const killed = await process("dies")
      .step(signal)
      .catch((error: Error) => error.message);
    expect(killed).to.equal("killed");
    await watch();
    const second = process("sends");
    await second.step(signal);
    expect(there.executed).to.deep.equal([1n]);
    await second.step(signal);
    expect(there.executed).to.deep.equal([1n, 2n]);
    expect(submitted).to.have.length(3);
    expect(submitted[1]).to.equal(submitted[0]);
    expect((await store.deliveries.ofMessage(THERE, 1n)).map(({ status }) => status)).to.deep.equal(["delivered"]);
  });

  it("does not resend a delivery that the other process recorded as mined but the target chain does not show, until a timeout passes", async () => {
    await process("is not shown").step(signal);
    await watch();
    const timeout = await process("sends").step(signal);
    expect(timeout).to.be.within(1, TIMEOUT_MS);
    expect(submitted).to.have.length(1);
    await process("sends", 0).step(signal);
    expect(there.executed).to.deep.equal([1n, 2n]);
    expect(submitted).to.have.length(2);
    expect(submitted[1]).not.to.equal(submitted[0]);
  });
});
