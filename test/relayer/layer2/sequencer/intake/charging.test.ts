import { expect } from "chai";
import { hexlify } from "ethers";
import { WORK_RATES } from "../../../../../protocol/layer2/batches/batchRateLimiter";
import { workOfChanges, workOfTransaction } from "../../../../../protocol/layer2/work";
import { encodeLeaf } from "../../../../../protocol/layer2/ledger/leaves";
import { encodeTransaction, type Transaction } from "../../../../../protocol/layer2/transactions/transactions";
import { WHOLE_CLOCK, chargeOf } from "../../../../../relayer/layer2/sequencer/quotas/costs";
import { OPTIONS, accountOf, balanceOf, player, stakesOf } from "../../../../support/layer2/sequencer";
import {
  DEFAULTS,
  GAME_ID,
  SCENE_LIMITS,
  SequencerScene,
  burning,
  counting,
  tally,
} from "../../../../support/layer2/sequencerScene";
import { Random } from "../../../../support/random";

/** Returns the gas that the rate limit charges as this many microseconds. */
const gasFor = (micros: number): number => micros * Number(WORK_RATES.gasPerMicro);
const HEAVY = gasFor(83_000);
const SPONSORED = { ...DEFAULTS.quotas, sponsored: new Set([GAME_ID]) };

describe("Sequencer: charging transactions against quotas", () => {
  let scene: SequencerScene;

  afterEach(() => scene.stop());

  /** Posts a batch that takes two days' gas: nothing is free afterwards. */
  async function exceedDailyGas(): Promise<void> {
    scene.chain.gasUsed = 2n * BigInt(DEFAULTS.quotas.dailyGas);
    await scene.pay(0);
    await scene.posted();
  }

  it("rate-limits expensive moves from players without a stake, and executes a staker's transfer after at most one move from each", async () => {
    const attackers = 6;
    const staked = 6;
    const order: string[] = [];
    scene = await SequencerScene.open(
      attackers + 1,
      {
        stakes: stakesOf({ [staked]: 0.01 }),
        callRules: (call, meter) => {
          const balance = scene.leaf(balanceOf(staked));
          if (call.call === "play") {
            order.push(balance?.kind === "Balance" && balance.amount < 1_000_000n ? "after" : "before");
          }
          return burning(call, meter);
        },
      },
      HEAVY,
    );
    const sessions: number[] = [];
    for (let i = 0; i < attackers; i++) sessions.push(await scene.table(i, i));
    await scene.pass(10);
    const attack = sessions.map((session, i) => scene.repeat(i, scene.moving(session), 12));
    expect(await scene.pay(staked)).to.equal("taken");
    // The reserved move, and five of 84 ms until the signer owes its burst of 200 ms.
    expect(tally((await Promise.all(attack)).flat())).to.deep.equal({
      taken: 6 * attackers,
      RATE_LIMITED: 6 * attackers,
    });
    expect(order.indexOf("after")).to.be.within(0, attackers);
  });

  it("charges a transfer for its signature and for the three state leaves that it changes", async () => {
    const quotas = { ...DEFAULTS.quotas, signerPercent: 0.2 };
    scene = await SequencerScene.open(2, { quotas });
    const leaves = [accountOf(0), balanceOf(0), balanceOf(1)];
    const changes = leaves.map((index) => ({ index, before: undefined, after: encodeLeaf(scene.leaf(index)!) }));
    const micros = chargeOf(WORK_RATES, "Transfer", workOfTransaction("Transfer") + workOfChanges(changes));
    const burst = (quotas.burstSeconds * quotas.signerPercent * WHOLE_CLOCK) / 100;
    const affordable = Math.ceil(burst / micros);
    const codes: string[] = [];
    for (let i = 0; i <= affordable; i++) codes.push(await scene.pay(0));
    expect(tally(codes)).to.deep.equal({ taken: affordable, RATE_LIMITED: 1 });
  });

  it("charges a move for its posted gas limit, not for the game's max callGas", async () => {
    const callRules: typeof burning = (call, meter) => burning({ ...call, callGas: gasFor(28_000) }, meter);
    scene = await SequencerScene.open(2, { callRules }, HEAVY);
    const session = await scene.table(0, 1);
    const codes: string[] = [];
    for (let i = 0; i < 9; i++) codes.push(await scene.move(0, session));
    // The reserved move, and five of 43 ms until the signer has used its burst of 200 ms.
    expect(tally(codes)).to.deep.equal({ taken: 1 + 5, RATE_LIMITED: 3 });
  });

  it("charges the sender of a rejected move for the gas that the game's rules used", async () => {
    scene = await SequencerScene.open(2, { callRules: burning }, HEAVY);
    const session = await scene.table(0, 1);
    const codes: string[] = [];
    for (let i = 0; i < 5; i++) codes.push(await scene.send(0, scene.moving(session, new Uint8Array())));
    // Three moves of 84 ms use the signer's burst of 200 ms.
    expect(codes.indexOf("RATE_LIMITED")).to.equal(3);
  });

  it("charges the game's full callGas if gas limits are disabled, however little gas a call uses", async () => {
    scene = await SequencerScene.open(2, { limits: { ...SCENE_LIMITS, gasMargin: false } }, HEAVY);
    const session = await scene.table(0, 1);
    const codes: string[] = [];
    for (let i = 0; i < 7; i++) codes.push(await scene.move(0, session));
    expect(tally(codes)).to.deep.equal({ taken: 1 + 3, RATE_LIMITED: 3 });
  });

  it("yields to the event loop after each expensive move", async () => {
    let turn = 0;
    const turns: number[] = [];
    const callRules: typeof burning = (call, meter) => {
      if (call.call === "play") turns.push(turn);
      return burning(call, meter);
    };
    scene = await SequencerScene.open(1, { quotas: OPTIONS.quotas, callRules }, HEAVY);
    const session = await scene.table(0, 0);
    let next = setImmediate(function count() {
      turn += 1;
      next = setImmediate(count);
    });
    const codes = await scene.repeat(0, scene.moving(session), 10);
    clearImmediate(next);
    expect([tally(codes), new Set(turns).size]).to.deep.equal([{ taken: 10 }, 10]);
  });

  it("keeps an account's transactions in order even if different quotas pay for them", async () => {
    scene = await SequencerScene.open(1, { quotas: SPONSORED });
    const free: Transaction = { kind: "OpenBalance", account: accountOf(0), asset: 1 };
    const mixed = Array.from({ length: 8 }, (_, i) => scene.sign(0, i % 2 === 0 ? free : scene.opening(0), i));
    expect(tally(await scene.submitAll(mixed, "client"))).to.deep.equal({ taken: 8 });
  });

  it("accepts a burst of five transfers from an account with a tiny stake", async () => {
    scene = await SequencerScene.open(2, { stakes: stakesOf({ 0: 1e-9 }) });
    expect(tally(await scene.repeat(0, scene.paying(0), 5))).to.deep.equal({ taken: 5 });
  });

  it("serves only stakers, accounts they delegated quota to, and players of a staker's game once the daily L1 gas budget is spent", async () => {
    const free = 0;
    const staker = 1;
    const borrower = 2;
    const developer = 3;
    scene = await SequencerScene.open(3, { stakes: stakesOf({ [staker]: 0.01, [developer]: 0.01 }, developer) });
    await exceedDailyGas();
    expect([await scene.pay(free), await scene.pay(staker), await scene.pay(borrower)]).to.deep.equal([
      "RATE_LIMITED",
      "taken",
      "RATE_LIMITED",
    ]);
    const loan = {
      borrower: hexlify(player(borrower).address),
      gameId: 0n,
      shareBps: 100,
      until: scene.chain.time + 60n,
    };
    await scene.running.sequencer.shares.lend(hexlify(player(staker).address), loan);
    expect([await scene.pay(borrower), await scene.send(free, scene.opening(free))]).to.deep.equal(["taken", "taken"]);
  });

  it("does not charge unsigned transactions from anyone to a sponsored game's quota, so its players can still move [SEQ-5]", async () => {
    scene = await SequencerScene.open(2, { quotas: SPONSORED });
    const session = await scene.table(0, 1);
    await exceedDailyGas();
    const unsigned = new Array<Uint8Array>(100).fill(encodeTransaction({ kind: "SessionSettle", session }));
    expect(tally(await scene.submitAll(unsigned, "stranger"))).to.deep.equal({ RATE_LIMITED: 100 });
    expect(tally(await scene.repeat(0, scene.moving(session), 10))).to.deep.equal({ taken: 10 });
  });

  it("accepts a player's move every 30 seconds at a table with one-minute turns, even while attackers flood the sequencer [SEQ-5]", async () => {
    const victim = 0;
    const thieves = [1, 2, 3];
    // The free half is used up after a few moves, and twenty transactions fill the memory.
    const options = {
      quotas: { ...DEFAULTS.quotas, signerPercent: 20, burstSeconds: 1 },
      mempool: { transactions: 20, bytes: 1e6 },
      callRules: burning,
    };
    scene = await SequencerScene.open(4, options, HEAVY);
    const session = await scene.table(victim, 1, { moveSeconds: 60 });
    const own: number[] = [];
    for (const thief of thieves) own[thief] = await scene.table(thief, thief);
    const random = new Random(1);
    const seen = new Set<string>();
    for (let round = 0; round < 4; round++) {
      await scene.pass(30);
      const flood = (thief: number): Promise<readonly string[]> => {
        const table = own[thief] as number;
        const kinds = [
          scene.moving(table),
          scene.moving(table, new Uint8Array()),
          scene.paying(thief, 10n ** 9n),
          scene.moving(session),
        ];
        const sent = [...kinds, random.pick(kinds)].flatMap((kind) =>
          Array.from({ length: 1 + random.below(8) }, (_, i) => scene.sign(thief, kind, i)),
        );
        return scene.submitAll(sent, random.pick([`client ${thief}`, `elsewhere ${round}`]));
      };
      const before = await Promise.all(thieves.map(flood));
      const during = Promise.all(thieves.map(flood));
      expect(await scene.move(victim, session), `round ${round}`).to.equal("taken");
      for (const code of [...before, ...(await during)].flat()) seen.add(code);
    }
    expect([...seen]).to.include.members(["taken", "RATE_LIMITED", "FORGED"]);
  });

  it("still accepts the one move that a seated player is guaranteed per half turn, after a restart and an attempt that failed with BUSY", async () => {
    let isBroken = false;
    const callRules: typeof counting = (call) => {
      if (isBroken) throw new Error("the code cannot be fetched");
      return counting(call);
    };
    scene = await SequencerScene.open(2, { callRules });
    const session = await scene.table(0, 1);
    await scene.stop();
    await scene.start();
    await exceedDailyGas();
    isBroken = true;
    expect(await scene.move(0, session)).to.equal("BUSY");
    isBroken = false;
    expect([await scene.move(0, session), await scene.move(0, session)]).to.deep.equal(["taken", "RATE_LIMITED"]);
  });
});
