import { expect } from "chai";
import type { RulesResult, RulesCall } from "../../../../../protocol/layer2/transition/rulesCall";
import { encodeTransaction, type Transaction } from "../../../../../protocol/layer2/transactions/transactions";
import { signingOf } from "../../../../../protocol/layer2/transactions/signing";
import { MICROS, MILLIS } from "../../../../../protocol/layer2/batches/batchRateLimiter";
import {
  ENTRY_WORK,
  HEAVIEST_ENTRY_WORK,
  HEAVIEST_MOVE_WORK,
  workOfTransaction,
} from "../../../../../protocol/layer2/work";
import { MAX_FORCED, workLimits } from "../../../../../relayer/layer2/sequencer/batches/batchLimits";
import { systemClock } from "../../../../../runtime/systemClock";
import { NEVER, OPEN_TABLE } from "../../../../support/layer2/ledger";
import {
  MemoryChain,
  OPTIONS,
  balanceOf,
  fund,
  newDirectory,
  now,
  player,
  signed,
  stakesOf,
  start,
  listGame,
  type Running,
} from "../../../../support/layer2/sequencer";
import { until } from "../../../../support/until";

const STAKER = 0;
const FREE = 1;
const GAME = 5;
const SESSION = 6;
const EXIT = { receiver: player(FREE).address, fee: 0n, fillDeadline: 0n };
/** A window of 30 seconds, and a call of the game takes one: 15 calls are saved up. */
const TERMS = {
  rates: { batchMicros: 100_000n, blobMicros: 10_000n, segmentMicros: 8_000n, gasPerMicro: 1n, leafMillis: 490n },
  challengeSeconds: 30n,
};

const callRules = ({ call }: RulesCall): RulesResult =>
  call === "outcome" ? { over: false, shareBps: [0n, 0n] } : { state: Uint8Array.of(1) };

/** A chain whose time passes only by `ahead`. It begins a while from now, so that this machine's never decides. */
class StoppedChain extends MemoryChain {
  polls = 0;
  private readonly began = now() + 600n;

  override get time(): bigint {
    return this.began + this.ahead;
  }

  override work(): ReturnType<MemoryChain["work"]> {
    this.polls += 1;
    return super.work();
  }
}

describe("Sequencer: the Rollup contract's rate limits on execution time and state growth", () => {
  let chain: StoppedChain;
  let directory: string;
  let running: Running;

  async function run(): Promise<void> {
    running = await start(chain, directory, {
      work: chain.terms,
      clock: { ...systemClock, monotonic: () => systemClock.monotonic() + 1_000 * Number(chain.ahead) },
      limits: { ...OPTIONS.limits, ...workLimits(chain.terms), gasMargin: false, ageMs: 10, ageBehindMs: 10 },
      callRules,
      pollMs: 2,
      maxUnposted: 64,
      checkpointBytes: 1,
      // No quota binds.
      quotas: { ...OPTIONS.quotas, burstSeconds: 3_600 },
      stakes: stakesOf({ [STAKER]: 1 }),
    });
  }

  /** Submits a transaction; returns "taken" or the code of its refusal. */
  async function send(who: number, transaction: Transaction): Promise<string> {
    const { state, intake } = running.sequencer;
    const nonce = (state && signingOf(state, transaction)?.nonce) ?? 0n;
    const bytes = signed(transaction, who, nonce, { committedLeaf: (index) => state?.leaf(index) });
    const [result] = await intake.submit(`client ${who}`, [bytes]);
    return "rejected" in result! ? result.rejected.code : "taken";
  }

  const pay = (who: number) =>
    send(who, { kind: "Transfer", from: balanceOf(who), to: balanceOf(1 - who), amount: 1n });
  const withdraw = (who: number) => send(who, { kind: "Withdraw", from: balanceOf(who), amount: 1n, ...EXIT });
  const move = () => send(STAKER, { kind: "SessionMove", session: SESSION, player: 0, move: Uint8Array.of(1) });
  const force = (transaction: Transaction) =>
    chain.enqueue({ kind: "Forced", sender: player(FREE).address, body: encodeTransaction(transaction) });

  /** Lets layer 1's time pass, and waits until the sequencer has seen it. */
  async function pass(seconds: bigint): Promise<void> {
    chain.ahead += seconds;
    const { polls } = chain;
    await until("the sequencer has polled layer 1 twice", () => chain.polls > polls + 1);
  }

  /** Waits until layer 1 has everything; its time passes only while a batch waits for it, or is held open. */
  async function postAll(): Promise<void> {
    await until("every batch and queue entry is posted", async () => {
      const { unposted, state } = running.sequencer;
      if (unposted > 0 || (state?.engine.open?.header.entries.length ?? 0) >= MAX_FORCED) await pass(3n);
      const { number, state: posted } = chain.latest.batch;
      return (
        state?.engine.open === undefined &&
        state?.engine.sealed === number &&
        posted.queue === BigInt(chain.entries.length)
      );
    });
  }

  /** Starts a sequencer with a running session, and uses up both clocks. */
  async function drained(terms = TERMS): Promise<void> {
    chain = new StoppedChain();
    directory = newDirectory();
    chain.terms = terms;
    fund(chain, 2);
    listGame(chain);
    await run();
    await postAll();
    const table = { stake: 0n, players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() };
    await send(STAKER, {
      kind: "SessionOpen",
      ...OPEN_TABLE,
      startBy: chain.time + 3_600n,
      balance: balanceOf(STAKER),
      game: GAME,
      ...table,
    });
    await send(FREE, { kind: "SessionJoin", item: 0, validUntil: NEVER, session: SESSION, balance: balanceOf(FREE) });
    await postAll();
    chain.clocks = { ...chain.clocks, busyUntil: chain.time * MICROS, grownUntil: chain.time * MILLIS };
    await pass(0n);
  }

  afterEach(async () => {
    await running.stop();
    expect(running.events.filter(({ kind }) => ["posting_rejected", "rebased", "failed"].includes(kind))).to.deep.equal(
      [],
    );
  });

  it("accepts moves worth up to a minute of the execution rate limit in advance, and posts them once the limit allows [SEQ-7]", async () => {
    await drained();
    const before = chain.latest.batch;
    expect(await pay(FREE)).to.equal("BUSY");
    let moves = 0;
    while (moves < 100 && (await move()) === "taken") moves++;
    // The batches and their segments take the rest.
    expect(moves).to.be.within(53, 60);
    expect(await pay(STAKER)).to.equal("BUSY");
    await running.stop();
    await run();
    expect(await pay(STAKER)).to.equal("BUSY");
    expect(chain.latest.batch).to.equal(before);
    await postAll();
    const workPerMove = Number(chain.latest.batch.state.work - before.state.work) / moves;
    expect(workPerMove - 1_000_000).to.be.within(workOfTransaction("SessionMove"), HEAVIEST_MOVE_WORK);
    await pass(1n);
    expect(await pay(FREE)).to.equal("taken");
  });

  it("rejects only transactions that add state leaves while the growth limit is exhausted, and serves stakers first as it refills", async () => {
    await drained();
    expect([await withdraw(STAKER), await pay(STAKER)]).to.deep.equal(["BUSY", "taken"]);
    await pass(1n);
    expect([await withdraw(FREE), await pay(FREE)]).to.deep.equal(["BUSY", "taken"]);
    expect([await withdraw(STAKER), await withdraw(STAKER), await withdraw(STAKER)]).to.deep.equal([
      "taken",
      "taken",
      "BUSY",
    ]);
    await pass(61n);
    expect(await withdraw(FREE)).to.equal("taken");
    await postAll();
  });

  it("includes only the mandatory minimum of 128 L1 queue entries per batch while the rate limit is exhausted, and more once it refills", async () => {
    await drained({ rates: { ...TERMS.rates, gasPerMicro: 20n }, challengeSeconds: 604_800n });
    const sizes = async (): Promise<readonly (number | undefined)[]> => {
      const { length } = chain.batches;
      fund(chain, 1);
      chain.entries.push(...Array<Uint8Array>(149).fill(chain.entries.at(-1)!));
      await postAll();
      return chain.batches.slice(length).map(({ sealed }) => sealed?.header.entries.length);
    };
    expect(await sizes()).to.deep.equal([128, 22]);
    await pass(20n);
    expect(await sizes()).to.deep.equal([150]);
  });

  it("executes a forced withdrawal queued after 2,000 forced settlements, with both rate limits exhausted [ROLLUP-10]", async () => {
    await drained({ ...TERMS, rates: { ...TERMS.rates, gasPerMicro: 20n, leafMillis: 1_000_000n } });
    const before = chain.latest.batch.state;
    for (let i = 0; i < 2_000; i++) force({ kind: "SessionSettle", session: SESSION });
    force({ kind: "Withdraw", from: balanceOf(FREE), amount: 7n, ...EXIT });
    await postAll();
    const settlements = 2_000 * (ENTRY_WORK + workOfTransaction("SessionSettle") + 1_000_000);
    const exit = Number(chain.latest.batch.state.work - before.work) - settlements;
    expect(exit).to.be.within(ENTRY_WORK + workOfTransaction("Withdraw"), HEAVIEST_ENTRY_WORK);
    expect(running.sequencer.state?.leaf(before.nextLeaf)).to.include({ kind: "Exit", amount: 7n });

    // A checkpoint keeps the work counter.
    await running.stop();
    await run();
    expect(running.sequencer.state?.engine.ledger.work).to.equal(chain.latest.batch.state.work);
  });
});
