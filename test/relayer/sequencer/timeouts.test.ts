import { expect } from "chai";
import { RUNNING, type SessionLeaf } from "../../../protocol/ledger/leaves";
import { refused, type RefusalCode } from "../../../relayer/sequencer/refusals";
import { Timeouts } from "../../../relayer/sequencer/timeouts";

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
