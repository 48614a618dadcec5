import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { MaxUint256, ZeroHash, concat, dataSlice, getBytes, hexlify, id, keccak256, toBeHex } from "ethers";
import { artifacts, ethers, network } from "hardhat";
import { assetId } from "../../../protocol/game/assetId";
import { withGameId } from "../../../protocol/game/ownItems";
import { SAMPLE_CALL_GAS } from "../../../protocol/game/sampleCallGas";
import { heist } from "../../../sdk/games/heist";
import { simpleHeist } from "../../../sdk/games/simplePlayers";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { GameErrors__factory, type Heist } from "../../../typechain-types";
import { withMaxCallGas } from "../../support/games/boundedRules";
import { Random } from "../../support/random";

const ERRORS = { interface: GameErrors__factory.createInterface() };
const GAME = 7n;
const GIANT = 1n;
const TWINS = 2n;

const byte = (value: number): string => toBeHex(value, 1);
const item = (number: bigint, gameId = GAME): bigint =>
  assetId({ gameId, number, kind: "equipment", unique: false, bound: false, serial: 0n });
const opening = (place: number, salt = ZeroHash): string => concat([byte(place), salt]);
const sealOf = (state: string, player: number, move: string): string =>
  keccak256(concat([byte(player), dataSlice(state, 10, 11), move]));
const put = (state: string, at: number, value: number): string =>
  concat([dataSlice(state, 0, at), byte(value), dataSlice(state, at + 1)]);
const read = (state: string) => heist.read(getBytes(state));

async function deployed(): Promise<Heist> {
  const rules = await ethers.deployContract("Heist");
  await network.provider.send("hardhat_setCode", [
    rules.target,
    withGameId(await ethers.provider.getCode(rules), GAME),
  ]);
  return withMaxCallGas(rules);
}

/** Sends a thief of each player to the present safe. */
async function round(rules: Heist, state: string, places: readonly number[], salt = ZeroHash): Promise<string> {
  for (const [at, place] of places.entries()) {
    state = await rules.play(state, at, sealOf(state, at, opening(place, salt)));
  }
  for (const [at, place] of places.entries()) state = await rules.play(state, at, opening(place, salt));
  return state;
}

describe("Heist (a game in which two players secretly send thieves to compete for safes)", () => {
  let rules: Heist;
  let fresh: string;

  beforeEach(async () => {
    rules = await loadFixture(deployed);
    fresh = await rules.start("0x", 2);
  });

  it("starts only with two players and no setup options, and plays the first round for a safe worth 4 points", async () => {
    await expect(rules.start("0x00", 2)).to.be.revertedWithCustomError(ERRORS, "IllegalSetup").withArgs("0x00");
    await expect(rules.start("0x", 3)).to.be.revertedWithCustomError(ERRORS, "PlayersOutOfRange").withArgs(3, 2, 2);
    expect(read(fresh)).to.deep.include({ loot: 4, safes: [1, 2, 3, 5, 6, 7] });
    expect(await rules.turn(fresh)).to.equal(MaxUint256);
  });

  it("changes the strengths of a player's thieves if the player brings the Giant or Twins item, and ignores all other items", async () => {
    const usual = { brought: 0n, strengths: [1, 2, 3, 4, 5, 6, 7] };
    const giant = { brought: item(GIANT), strengths: [1, 2, 3, 4, 5, 5, 8] };
    const twins = { brought: item(TWINS), strengths: [1, 1, 3, 4, 6, 6, 7] };
    for (const crews of [
      [giant, twins],
      [twins, usual],
      [usual, giant],
    ]) {
      const items = crews.map(({ brought }) => brought);
      const start = await rules.startWithItems("0x", items);
      for (let place = 0; place < 7; place++) {
        const { players } = read(await round(rules, start, [place, place]));
        expect(players.map(({ last }) => last)).to.deep.equal(crews.map(({ strengths }) => strengths[place]));
      }
    }
    expect(await rules.startWithItems("0x", [item(GIANT, GAME + 1n), item(3n)])).to.equal(fresh);
  });

  it("awards a safe's loot to the player with the stronger thief, and carries the loot over to the next safe after a tie", async () => {
    const tied = await round(rules, fresh, [2, 2]);
    const { loot, safes } = read(tied);
    expect([1, 2, 3, 5, 6, 7].filter((value) => !safes.includes(value))).to.deep.equal([loot - 4]);
    expect(read(await round(rules, tied, [0, 1])).players.map(({ score }) => score)).to.deep.equal([0, loot]);
  });

  it("changes only the player's commitment in the state when a player commits", async () => {
    const state = await round(rules, fresh, [4, 2]);
    const seal = id("seal");
    expect(await rules.play(state, 0, seal)).to.equal(concat([dataSlice(state, 0, 13), seal, ZeroHash]));
    expect(await rules.play(state, 1, seal)).to.equal(concat([dataSlice(state, 0, 13), ZeroHash, seal]));
  });

  it("picks the next safe at random from the salts that the players reveal, and can pick any unopened safe", async () => {
    const next = new Set<number>();
    for (let salt = 0; salt < 24; salt++) next.add(read(await round(rules, fresh, [1, 0], id(`${salt}`))).loot);
    expect([...next]).to.have.members([1, 2, 3, 5, 6, 7]);
  });

  it("ends once a player has more than 14 points, and splits the pot if every round is a tie", async () => {
    let won = fresh;
    let tied = fresh;
    for (let place = 0; place < 7; place++) {
      if (!(await rules.outcome(won)).over) won = await round(rules, won, [(place + 1) % 7, place]);
      tied = await round(rules, tied, [place, place]);
    }
    expect(read(won).players[0]?.thieves).not.to.deep.equal([]);
    expect(await rules.outcome(won)).to.deep.equal([true, [10_000n, 0n]]);
    expect(await rules.outcome(tied)).to.deep.equal([true, [5_000n, 5_000n]]);
    await expect(rules.play(won, 1, "0x")).to.be.revertedWithCustomError(ERRORS, "GameIsOver");
    await expect(rules.expire(tied)).to.be.revertedWithCustomError(ERRORS, "GameIsOver");
  });

  it("gives the pot to the second player once they have more than 14 points", async () => {
    let state = fresh;
    for (let place = 0; place < 6 && !(await rules.outcome(state)).over; place++) {
      state = await round(rules, state, [place, place + 1]);
    }
    expect(await rules.outcome(state)).to.deep.equal([true, [0n, 10_000n]]);
  });

  for (const leader of [0, 1]) {
    it(`ends if player ${leader} has 15 points, but continues at 14 points, so that the opponent can still draw`, async () => {
      // The last safe is worth 7. The leader has only the weakest thief left, and the opponent only the strongest.
      const places = leader === 0 ? [0, 6] : [6, 0];
      const beforeLastSafe = (lead: number): string => {
        const players = places.flatMap((place, player) => [0, 1 << place, player === leader ? lead : 21 - lead, 0, 4]);
        return concat([...[...players, 0, 7, 0].map(byte), ZeroHash, ZeroHash]);
      };
      const shares = leader === 0 ? [10_000n, 0n] : [0n, 10_000n];
      expect(await rules.outcome(beforeLastSafe(15))).to.deep.equal([true, shares]);
      expect((await rules.outcome(beforeLastSafe(14))).over).to.equal(false);
      const end = await round(rules, beforeLastSafe(14), places);
      expect(await rules.outcome(end)).to.deep.equal([true, [5_000n, 5_000n]]);
    });
  }

  it("reverts with NotYourTurn if a non-player resigns", async () => {
    for (const player of [2n, 3n, 8n, MaxUint256]) {
      await expect(rules.play(fresh, player, "0x"))
        .to.be.revertedWithCustomError(ERRORS, "NotYourTurn")
        .withArgs(player, MaxUint256);
    }
  });

  it("gives the pot to the opponent if a player times out or resigns, and splits it if both time out", async () => {
    const shares = async (state: Promise<string>) => (await rules.outcome(await state)).shareBps;
    expect(await shares(rules.expire(fresh))).to.deep.equal([5_000n, 5_000n]);
    expect(await shares(rules.expire(await rules.play(fresh, 1, id("seal"))))).to.deep.equal([0n, 10_000n]);
    expect(await shares(rules.play(fresh, 1, "0x"))).to.deep.equal([10_000n, 0n]);
  });

  it("reverts if a player commits twice, reveals a copied commitment or reuses a thief, or if a non-player moves", async () => {
    const illegal = (state: string, player: number, move: string) =>
      expect(rules.play(state, player, move))
        .to.be.revertedWithCustomError(ERRORS, "IllegalMove")
        .withArgs(move);
    for (const move of [ZeroHash, opening(1)]) await illegal(fresh, 0, move);
    const state = await round(rules, fresh, [3, 0]);
    for (const place of [3, 7]) {
      const seal = sealOf(state, 0, opening(place));
      const committed = await rules.play(state, 0, seal);
      for (const player of [0, 2]) {
        await expect(rules.play(committed, player, seal))
          .to.be.revertedWithCustomError(ERRORS, "NotYourTurn")
          .withArgs(player, 1);
      }
      for (const player of [0, 1]) await illegal(await rules.play(committed, 1, seal), player, opening(place));
    }
  });

  it("reverts with IllegalState for malformed or unreachable game states", async () => {
    const sealed = put(put(fresh, 13, 1), 45, 1);
    for (const bad of [
      dataSlice(fresh, 1),
      dataSlice(fresh, 0, 76), // a byte too few
      concat([fresh, "0x00"]), // a byte too many
      put(fresh, 0, 3), // no such crew
      put(fresh, 5, 3), // nor for the second player
      put(fresh, 10, 0x7f), // a safe too many
      put(put(fresh, 13, 1), 3, 1), // opened before the second commitment
      put(fresh, 1, 0xfe), // an eighth thief
      put(fresh, 6, 0x3f), // crews of different sizes
      put(fresh, 2, 1), // loot from nowhere
      put(fresh, 12, 4), // a third player is late
      put(fresh, 3, 1), // opened without commitments
      put(put(sealed, 3, 1), 8, 1), // both open
      put(sealed, 8, 9), // no such thief
    ]) {
      await expect(rules.turn(bad), bad).to.be.revertedWithCustomError(ERRORS, "IllegalState").withArgs(bad);
    }
  });

  it("gives a bot with a bonus item 42% to 58% of the winnings against another bot, and stays within the game's gas limit [gas]", async () => {
    const local = await rulesOfCode(withGameId((await artifacts.readArtifact("Heist")).deployedBytecode, GAME));
    const dice = new Random(36);
    const GAMES = 400;
    const random = (): number => dice.below(2 ** 32) / 2 ** 32;
    const secrets = { keep: async () => undefined, find: async () => undefined };
    let heaviest = 0n;
    const shareOf = async (items: readonly bigint[]): Promise<number> => {
      for (let state = (await local.startWithItems(new Uint8Array(), items)) as Uint8Array; ;) {
        const view = heist.read(state);
        const [share] = heist.result(view) ?? [];
        if (share !== undefined) return share / 100;
        const places = [
          await simpleHeist(view, 0, { secrets, random }),
          await simpleHeist(view, 1, { secrets, random }),
        ];
        const openings = places.map((place) => opening(place, hexlify(dice.bytes(32))));
        for (const [at, move] of [
          ...openings.map((each, player) => sealOf(hexlify(state), player, each)),
          ...openings,
        ].entries()) {
          const meter = { used: 0n };
          state = (await local.play(state, BigInt(at % 2), getBytes(move), meter)) as Uint8Array;
          if (meter.used > heaviest) heaviest = meter.used;
        }
      }
    };
    for (const items of [
      [item(GIANT), 0n],
      [item(TWINS), 0n],
      [item(GIANT), item(TWINS)],
    ]) {
      let sum = 0;
      for (let game = 0; game < GAMES; game++) sum += await shareOf(items);
      expect(sum / GAMES).to.be.within(42, 58);
    }
    expect(1.5 * Number(heaviest)).to.be.at.most(SAMPLE_CALL_GAS.Heist);
  });
});
