import { expect } from "chai";
import { ZeroHash, getBytes, hexlify } from "ethers";
import type { Secrets } from "../../../sdk/games/gameBoard";
import { FACES, liarsDice, ownDice, ownSecret, type LiarsDiceView } from "../../../sdk/games/liarsDice";
import type { Rules } from "../../../sdk/rules/rules";
import { codeOf } from "../../support/failures";
import { memorySecrets, rulesOf } from "../../support/games/boardGames";

interface Table {
  readonly state: Uint8Array;
  readonly secrets: Secrets;
}

const viewOf = ({ state }: Table): LiarsDiceView => liarsDice.read(state);

async function begun(rules: Rules, players: number, dice: number): Promise<Table> {
  return { state: (await rules.start(Uint8Array.of(dice), BigInt(players)))!, secrets: memorySecrets() };
}

/** Returns the table after each player's move without a choice. */
async function followedUp(rules: Rules, table: Table, players: readonly number[]): Promise<Table> {
  let { state } = table;
  for (const player of players) {
    const move = await liarsDice.followUp(liarsDice.read(state), player, table.secrets);
    state = (await rules.play(state, BigInt(player), move!))!;
  }
  return { ...table, state };
}

async function mixed(rules: Rules, players: readonly number[], dice: number): Promise<Table> {
  const committed = await followedUp(rules, await begun(rules, players.length, dice), players);
  return followedUp(rules, committed, players);
}

async function played(rules: Rules, table: Table, player: number, move: Uint8Array): Promise<Table> {
  return { ...table, state: (await rules.play(table.state, BigInt(player), move))! };
}

describe("liarsDice", () => {
  it("decodes the phase, round, turn, bid and dice from the game state", () => {
    const hashes = [`0x${"11".repeat(32)}`, ZeroHash, `0x${"33".repeat(32)}`];
    const state = `0x030304020405000104050002${hashes.map((hash) => hash.slice(2)).join("")}01060200003100000002`;
    expect(liarsDice.read(getBytes(state))).to.deep.equal({
      phase: "show",
      round: 4,
      turn: 2,
      bid: { quantity: 4, face: 5, bidder: 0 },
      found: 1,
      moved: [2],
      dice: [5, 0, 2],
      hashes,
      showdown: { quantity: 1, face: 6, bidder: 2, loser: 0, hands: [[1, 6], [], [2]] },
    });
  });

  it("offers exactly the bids that the rules contract accepts", async () => {
    const rules = await rulesOf("LiarsDice");
    const opened = await mixed(rules, [0, 1], 2);
    const raised = await played(rules, opened, 0, Uint8Array.of(2, 3));
    for (const [player, table] of [opened, raised].entries()) {
      const taken: unknown[] = [];
      for (const quantity of [0, 1, 2, 3, 4, 5]) {
        for (const face of [0, ...FACES, 7]) {
          const next = await rules.play(table.state, BigInt(player), Uint8Array.of(quantity, face));
          if (next !== undefined) taken.push({ quantity, face });
        }
      }
      if ((await rules.play(table.state, BigInt(player), Uint8Array.of(0))) !== undefined) taken.push("doubt");
      expect(liarsDice.choices(viewOf(table), player)).to.deep.equal(taken);
      expect(liarsDice.choices(viewOf(table), 1 - player)).to.deep.equal([]);
    }
  });

  it("derives the same dice from a player's secret as the rules contract counts", async () => {
    const rules = await rulesOf("LiarsDice");
    const table = await mixed(rules, [0, 1, 2], 5);
    const counts: number[][] = [];
    for (const face of FACES) {
      const doubted = await played(rules, await played(rules, table, 0, Uint8Array.of(1, face)), 1, Uint8Array.of(0));
      const shown = await Promise.all([0, 1, 2].map((player) => followedUp(rules, doubted, [player])));
      counts.push(shown.map((each) => viewOf(each).found));
    }
    for (const player of [0, 1, 2]) {
      const dice = await ownDice(viewOf(table), player, table.secrets);
      const expected = FACES.map((face) => dice?.filter((die) => die === face).length);
      expect(expected).to.deep.equal(counts.map((each) => each[player]));
    }
  });

  it("throws SECRET_MISSING on a reveal, and shows no dice, on a device that lacks the committed secret", async () => {
    const rules = await rulesOf("LiarsDice");
    const committed = await followedUp(rules, await begun(rules, 2, 1), [0, 1]);
    const bidding = await followedUp(rules, committed, [0, 1]);
    const shown = await played(rules, await played(rules, bidding, 0, Uint8Array.of(1, 1)), 1, Uint8Array.of(0));
    const elsewhere = memorySecrets();
    for (const table of [committed, shown]) {
      expect(await codeOf(liarsDice.followUp(viewOf(table), 0, elsewhere))).to.equal("SECRET_MISSING");
    }
    const secret = await ownSecret(viewOf(shown), 0, shown.secrets);
    expect(secret).to.equal(hexlify((await liarsDice.followUp(viewOf(shown), 0, shown.secrets)) ?? "0x"));
    for (const table of [committed, await followedUp(rules, committed, [0]), bidding]) {
      expect(await ownSecret(viewOf(table), 0, table.secrets)).to.equal(secret);
      expect(await ownSecret(viewOf(table), 0, elsewhere)).to.equal(undefined);
    }
    expect(await ownDice(viewOf(bidding), 0, elsewhere)).to.equal(undefined);
    expect(await ownDice(viewOf(committed), 0, committed.secrets)).to.equal(undefined);
    expect(await ownDice(viewOf(bidding), 2, bidding.secrets)).to.equal(undefined);
  });

  it("splits the pot evenly if all players time out, with the rounding remainder going to the last player", async () => {
    const rules = await rulesOf("LiarsDice");
    const { state } = await begun(rules, 3, 1);
    expect(liarsDice.result(liarsDice.read((await rules.expire(state))!))).to.deep.equal([3_333, 3_333, 3_334]);
  });
});
