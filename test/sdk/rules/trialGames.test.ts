import { expect } from "chai";
import type { GasMeter, Rules } from "../../../sdk/rules/rules";
import { playTrials } from "../../../sdk/rules/trialGames";

type Late = (end: number, player: bigint, move: Uint8Array) => boolean;

const LENGTH = 100;
/** The state after a missed deadline; the others count the moves. */
const EXPIRED = 0xff;

/** Rules for two that end after 100 moves or a missed deadline, and then accept the moves that `isAccepted` names. */
function rulesThat(isAccepted: Late, changes: Partial<Rules> = {}): Rules {
  const isOver = ([count = 0]: Uint8Array): boolean => count >= LENGTH;
  return {
    async start(_setup, players, meter?: GasMeter) {
      if (meter !== undefined) meter.used += 7n;
      return players === 2n ? Uint8Array.of(0) : undefined;
    },
    startWithItems: async () => undefined,
    isLive: async () => false,
    async play(state, player, move) {
      const [count = 0] = state;
      if (!isOver(state)) return Uint8Array.of(count + 1);
      return isAccepted(count, player, move) ? state : undefined;
    },
    turn: async () => 0n,
    expire: async () => Uint8Array.of(EXPIRED),
    outcome: async (state) => ({ over: isOver(state), shareBps: [10_000n, 0n] }),
    ...changes,
  };
}

describe("playTrials: playing trial games to check that game rules reject moves after the end", () => {
  const cases: Readonly<Record<string, readonly [Late, string]>> = {
    "the last of 100 moves": [(end) => end === LENGTH, "0x00 of player 0 in the state 0x64"],
    "a missed deadline": [(end) => end === EXPIRED, "0x00 of player 0 in the state 0xff"],
    "the game ends, from a player who is out of turn": [(_, player) => player === 1n, "of player 1"],
    "the game ends, if the move is a 32-byte commitment": [(_, __, move) => move.length === 32, `0x${"01".repeat(32)}`],
  };
  for (const [title, [isAccepted, named]] of Object.entries(cases)) {
    it(`reports rules that still accept a move after ${title}`, async () => {
      expect((await playTrials(rulesThat(isAccepted))).fault).to.contain(named);
    });
  }

  it("reports no fault for correct rules, and lists the ways of ending a game that it could not test", async () => {
    const untried = async (changes: Partial<Rules>): Promise<readonly string[]> => {
      const { fault, summary } = await playTrials(rulesThat(() => false, changes));
      expect(fault).to.equal(undefined);
      return summary.split("\n").filter((line) => line.includes("add your own test"));
    };
    expect(await untried({})).to.deep.equal([]);
    expect(await untried({ expire: async () => undefined })).to.have.length(1);
    expect(await untried({ expire: async (state) => state, play: async (state) => state })).to.have.length(2);
    expect(await untried({ start: async () => undefined })).to.have.length(1);
  });
});
