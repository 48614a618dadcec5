import { expect } from "chai";
import { RUNNING, type SessionLeaf } from "../../../../../protocol/layer2/ledger/leaves";
import type { Transaction } from "../../../../../protocol/layer2/transactions/transactions";
import type { Clock } from "../../../../../runtime/ports";
import { systemClock } from "../../../../../runtime/systemClock";
import { refused, type RefusalCode } from "../../../../../relayer/layer2/sequencer/intake/refusals";
import { ROUND_MS, Timeouts } from "../../../../../relayer/layer2/sequencer/execution/timeouts";
import {
  MemoryChain,
  OPTIONS,
  balanceOf,
  fund,
  newDirectory,
  player,
  signed,
  start,
  until,
} from "../../../../support/layer2/sequencer";

const NOTHING = new Uint8Array();

/** Sessions from leaf 1 on with deadline 10, of games with these `callGas`. */
function overdue(...gases: readonly number[]): Timeouts {
  // A game's leaf is its gas.
  const timeouts = new Timeouts((callGas) => ({
    kind: "Game",
    gameId: 1n,
    rules: NOTHING,
    asset: 0,
    rakeBps: 0,
    callGas,
    fees: 0n,
  }));
  const sessionOf = (game: number): SessionLeaf => ({
    ...{ kind: "Session", game, stake: 0n, players: 2, joined: 2, phase: RUNNING, moveSeconds: 1, lifeSeconds: 1 },
    ...{ deadline: 10n, endsBy: 99n, opening: 1n, balances: [], state: NOTHING, items: [], moveNonces: [0n, 0n] },
  });
  timeouts.update(gases.map((gas, i) => ({ index: i + 1, after: sessionOf(gas) })));
  return timeouts;
}

/** Transactions of a round, in which time-outs are applied and settlements refused. */
async function round(
  timeouts: Timeouts,
  now: bigint,
  refusal: RefusalCode = "RULES_REFUSED",
): Promise<readonly string[]> {
  const sent: string[] = [];
  await timeouts.round(now, async (transaction) => {
    const [{ kind }, hash] = [transaction, NOTHING];
    sent.push(Object.values(transaction).join(" "));
    if (kind === "SessionSettle") return { hash, refused: refused(refusal) };
    return {
      hash,
      receipt: { hash, kind, place: { batch: 1n, segment: 0, position: 0 }, nonce: undefined, leaves: [] },
    };
  });
  return sent;
}

const ending = (session: number): readonly string[] => [`SessionTimeout ${session}`, `SessionSettle ${session}`];

describe("the sequencer's own time-outs", () => {
  it("come after the deadline, and once for each player where the rules never end", async () => {
    const timeouts = overdue(10_000);
    expect(await round(timeouts, 10n)).to.deep.equal([]);
    for (const expected of [ending(1), ending(1), []]) expect(await round(timeouts, 11n)).to.deep.equal(expected);
  });

  it("wait until the header of their batch is past the deadline, however far layer 1 is", async () => {
    const [game, session] = [5, 6];
    const chain = new MemoryChain();
    fund(chain, 2);
    chain.enqueue({ kind: "ListGame", gameId: 1n, rules: player(50).address, asset: 0, rakeBps: 0, callGas: 10_000 });
    let rounds = 0;
    const clock: Clock = {
      ...{ now: systemClock.now, monotonic: () => 0 },
      sleep: (milliseconds, signal) => {
        if (milliseconds === ROUND_MS) rounds += 1;
        return systemClock.sleep(1, signal);
      },
    };
    // Headers are read only when a batch opens, and each batch has one transaction.
    const options = { send: false, pollMs: 3_600_000, limits: { ...OPTIONS.limits, transactions: 1 }, clock };
    const { sequencer, events, stop } = await start(chain, newDirectory(), {
      ...options,
      answer: ({ call }) => (call === "outcome" ? { over: false, shareBps: [0n, 0n] } : { state: Uint8Array.of(1) }),
    });
    const seen = { committedLeaf: (index: number) => sequencer.state?.leaf(index) };
    const send = (transaction: Transaction, who: number, nonce: bigint): Promise<unknown> =>
      sequencer.intake.submit("client", [signed(transaction, who, nonce, seen)]);
    try {
      await until(() => seen.committedLeaf(game) !== undefined);
      const terms = { stake: 0n, players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: NOTHING };
      await send({ kind: "SessionOpen", item: 0, balance: balanceOf(0), game, ...terms }, 0, 0n);
      await send({ kind: "SessionJoin", item: 0, session, balance: balanceOf(1) }, 1, 0n);
      chain.ahead = 10_000n;
      const before = rounds;
      await until(() => rounds > before + 2);
      expect(events.filter(({ kind }) => kind === "transaction_refused")).to.deep.equal([]);
      expect(seen.committedLeaf(session)).to.include({ phase: RUNNING });
      const transfer = { kind: "Transfer", from: balanceOf(0), to: balanceOf(1), amount: 1n } as const;
      for (const nonce of [1n, 2n]) await send(transfer, 0, nonce);
      await until(() => seen.committedLeaf(session) === undefined);
    } finally {
      await stop();
    }
  });

  it("serve cheap games first, and one of the heaviest in a round", async () => {
    expect(await round(overdue(1_000_000, 1_000_000, 10_000), 11n)).to.deep.equal([...ending(3), ...ending(1)]);
  });

  it("repeat a settlement for which the sequencer was too busy", async () => {
    const timeouts = overdue(10_000);
    await round(timeouts, 11n, "BUSY");
    expect(await round(timeouts, 10n)).to.deep.equal(["SessionSettle 1"]);
    expect(await round(timeouts, 10n)).to.deep.equal([]);
  });
});
