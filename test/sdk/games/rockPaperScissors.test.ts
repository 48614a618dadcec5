import { expect } from "chai";
import { concat, getBytes, hexlify, solidityPackedKeccak256 } from "ethers";
import type { Secrets } from "../../../sdk/games/gameBoard";
import {
  HANDS,
  endedRound,
  ownChoice,
  rockPaperScissors,
  type RockPaperScissorsChoice,
  type RockPaperScissorsView,
} from "../../../sdk/games/rockPaperScissors";
import type { Rules } from "../../../sdk/rules/rules";
import { codeOf } from "../../support/failures";
import { memorySecrets, rulesOf } from "../../support/games/boardGames";

const NOTHING = "00".repeat(32);
const ONE = "11".repeat(32);
const TWO = "22".repeat(32);

const read = (state: string): RockPaperScissorsView => rockPaperScissors.read(getBytes(state));

/** Returns a match in which both players have committed to these choices, with their secrets. */
async function committed(
  rules: Rules,
  choices: readonly RockPaperScissorsChoice[],
): Promise<{ readonly state: Uint8Array; readonly secrets: Secrets }> {
  const secrets = memorySecrets();
  let state = await rules.start(new Uint8Array(), 2n);
  for (const [player, choice] of choices.entries()) {
    const move = await rockPaperScissors.move(rockPaperScissors.read(state!), player, choice, secrets);
    state = await rules.play(state!, BigInt(player), move);
  }
  return { state: state!, secrets };
}

describe("rockPaperScissors", () => {
  it("decodes rounds, wins, commitments and revealed choices from the game state", () => {
    expect(read(`0x05030102000300${ONE}${TWO}`)).to.deep.equal({
      rounds: 5,
      played: 3,
      wins: [1, 2],
      late: [],
      choices: ["scissors", undefined],
      commitments: [`0x${ONE}`, `0x${TWO}`],
    });
  });

  it("binds a commitment to the round and player, with a fresh salt each time", async () => {
    const view = read(`0x05030102000000${NOTHING}${NOTHING}`);
    const kept: (readonly string[])[] = [];
    const secrets = { ...memorySecrets(), keep: async (...entry: readonly string[]) => void kept.push(entry) };
    const moves = [
      await rockPaperScissors.move(view, 1, "scissors", secrets),
      await rockPaperScissors.move(view, 1, "scissors", secrets),
    ];
    expect(new Set(kept.map(([, opening]) => opening))).to.have.length(2);
    for (const [index, [commitment, opening = ""]] of kept.entries()) {
      expect(opening).to.match(/^0x03[0-9a-f]{64}$/);
      expect(commitment).to.equal(solidityPackedKeccak256(["uint8", "uint8", "bytes"], [3, 1, opening]));
      expect(hexlify(moves[index] ?? "0x")).to.equal(commitment);
    }
  });

  it("reveals a choice from the stored secret, and throws SECRET_MISSING on a device that lacks it", async () => {
    const { state, secrets } = await committed(await rulesOf("RockPaperScissors"), ["paper", "rock"]);
    const view = rockPaperScissors.read(state);
    expect((await rockPaperScissors.followUp(view, 0, secrets))?.[0]).to.equal(2);
    expect([await ownChoice(view, 0, secrets), await ownChoice(view, 1, secrets)]).to.deep.equal(["paper", "rock"]);
    expect(await rockPaperScissors.followUp(view, 2, secrets)).to.equal(undefined);
    expect(await codeOf(rockPaperScissors.followUp(view, 0, memorySecrets()))).to.equal("SECRET_MISSING");
    expect(await ownChoice(view, 0, memorySecrets())).to.equal(undefined);
  });

  for (const { title, head, result } of [
    { title: "one player ahead by more rounds than remain", head: "0x03020200000000", result: [10_000, 0] },
    { title: "a tie", head: "0x03030101000000", result: [5_000, 5_000] },
    { title: "a deadline missed by the leading player", head: "0x05020200010000", result: [0, 10_000] },
    { title: "a deadline missed by both players", head: "0x05020200030000", result: [5_000, 5_000] },
  ]) {
    it(`returns the payout shares of a game that ended with ${title}`, () => {
      const view = read(`${head}${NOTHING}${NOTHING}`);
      expect(rockPaperScissors.result(view)).to.deep.equal(result);
      expect(rockPaperScissors.waitingFor(view)).to.deep.equal([]);
    });
  }

  it("reports a finished round's winner, and both players' choices if it saw at least one of them revealed", async () => {
    const rules = await rulesOf("RockPaperScissors");
    for (const [first, choice] of HANDS.entries()) {
      for (const [second, other] of HANDS.entries()) {
        const choices = [choice, other];
        const { state, secrets } = await committed(rules, choices);
        const opener = (first + second) % 2;
        const views = [rockPaperScissors.read(state)];
        let next: Uint8Array | undefined = state;
        for (const player of [opener, 1 - opener]) {
          const move = await rockPaperScissors.followUp(views.at(-1)!, player, secrets);
          next = await rules.play(next!, BigInt(player), move!);
          views.push(rockPaperScissors.read(next!));
        }
        const [closed, half, after] = views as [RockPaperScissorsView, RockPaperScissorsView, RockPaperScissorsView];
        const winner = [undefined, 0, 1][(first + 3 - second) % 3];
        expect(endedRound(half, after)).to.deep.equal({ winner, choices });
        expect(endedRound({ ...closed, choices: [undefined, other] }, after)).to.deep.equal({ winner, choices });
        expect(endedRound(closed, after)).to.deep.equal({ winner, choices: undefined });
        expect(endedRound(closed, half)).to.equal(undefined);
      }
    }
  });

  it("reports no finished round if several rounds ended between two states", () => {
    const [before, after] = ["0x05000000000000", "0x05020200000000"].map((head) =>
      read(concat([head, `0x${NOTHING}${NOTHING}`])),
    );
    expect(endedRound(before!, after!)).to.equal(undefined);
  });
});
