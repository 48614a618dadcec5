import { expect } from "chai";
import { ZeroHash, getBytes } from "ethers";
import { liarsDice, ownDice, type LiarsDiceView } from "../../../sdk/games/liarsDice";
import { rockPaperScissors } from "../../../sdk/games/rockPaperScissors";
import { simpleLiarsDice, simpleRockPaperScissors, simpleTicTacToe } from "../../../sdk/games/simplePlayers";
import type { TicTacToeView } from "../../../sdk/games/ticTacToe";
import { codeOf } from "../../support/failures";
import { memorySecrets } from "../../support/games/boardGames";

const RANDOMS = [0, 0.2, 0.4, 0.6, 0.8, 0.999_999];
const secrets = memorySecrets();

describe("simpleTicTacToe", () => {
  function boardOf(marks: string): TicTacToeView {
    const cells = Array.from(marks, (mark) => ({ X: 0, O: 1 })[mark]);
    return { cells, line: undefined, late: undefined };
  }

  for (const { title, marks, player, cells } of [
    {
      title: "completes its own line rather than blocking the opponent's line",
      marks: "XX.OO....",
      player: 0,
      cells: [2],
    },
    { title: "blocks the opponent's line", marks: "XX..O....", player: 1, cells: [2] },
    {
      title: "blocks the first line if the opponent threatens to complete two",
      marks: "X.O.O.X.X",
      player: 1,
      cells: [3],
    },
    {
      title: "prefers the center and the corners if no line can be completed or blocked",
      marks: "X........",
      player: 1,
      cells: [2, 4, 6, 8],
    },
    { title: "plays the last free cell", marks: "X.OOXXXOO", player: 0, cells: [1] },
  ]) {
    it(title, async () => {
      const chosen = new Set<number>();
      for (const random of RANDOMS) {
        chosen.add(await simpleTicTacToe(boardOf(marks), player, { secrets, random: () => random }));
      }
      expect([...chosen]).to.deep.equal(cells);
    });
  }

  it("throws NOT_YOUR_TURN if it is called out of turn", async () => {
    expect(await codeOf(simpleTicTacToe(boardOf("X........"), 0, { secrets, random: () => 0 }))).to.equal(
      "NOT_YOUR_TURN",
    );
  });
});

describe("simpleRockPaperScissors", () => {
  const view = rockPaperScissors.read(getBytes(`0x03${"00".repeat(70)}`));

  it("chooses rock, paper and scissors equally often", async () => {
    const chosen = RANDOMS.map((random) => simpleRockPaperScissors(view, 0, { secrets, random: () => random }));
    expect(await Promise.all(chosen)).to.deep.equal(["rock", "rock", "paper", "paper", "scissors", "scissors"]);
  });

  it("throws NOT_YOUR_TURN for a player who has no move to make", async () => {
    expect(await codeOf(simpleRockPaperScissors(view, 2, { secrets, random: () => 0 }))).to.equal("NOT_YOUR_TURN");
  });
});

describe("simpleLiarsDice", () => {
  const known = { ...secrets, find: async () => `0x${"5e".repeat(32)}` };
  /** One die each, and player 0 bids. */
  const first: LiarsDiceView = {
    phase: "bid",
    round: 0,
    dice: [1, 1],
    turn: 0,
    bid: undefined,
    showdown: undefined,
    found: 0,
    moved: [],
    hashes: [`0x${"11".repeat(32)}`, `0x${"22".repeat(32)}`],
  };

  it("opens the bidding with the face of its own die", async () => {
    const [face] = (await ownDice(first, 0, known)) ?? [];
    for (const random of RANDOMS) {
      const choice = await simpleLiarsDice(first, 0, { secrets: known, random: () => random });
      expect(choice).to.deep.equal({ quantity: 1, face });
    }
  });

  it("challenges a bid if neither that bid nor a higher one is likely to be true", async () => {
    const [face = 0] = (await ownDice(first, 0, known)) ?? [];
    const bids = [
      { quantity: 1, face: 6 },
      { quantity: 2, face: face === 1 ? 2 : 1 },
    ];
    for (const bid of bids) {
      const view = { ...first, bid: { ...bid, bidder: 1 } };
      expect(await simpleLiarsDice(view, 0, { secrets: known, random: () => 0 })).to.equal("doubt");
    }
  });

  it("still makes a legal bid if this device lacks the secret for its dice", async () => {
    const choice = await simpleLiarsDice(first, 0, { secrets, random: () => 0.5 });
    expect(liarsDice.choices(first, 0)).to.deep.include(choice);
  });

  it("throws NOT_YOUR_TURN if it is called out of turn or during the commit phase", async () => {
    const raised = { ...first, bid: { quantity: 2, face: 6, bidder: 1 } };
    expect(await codeOf(simpleLiarsDice(raised, 1, { secrets, random: () => 0 }))).to.equal("NOT_YOUR_TURN");
    const committing: LiarsDiceView = { ...first, phase: "commit", hashes: [ZeroHash, ZeroHash] };
    expect(await codeOf(simpleLiarsDice(committing, 0, { secrets, random: () => 0 }))).to.equal("NOT_YOUR_TURN");
  });
});
