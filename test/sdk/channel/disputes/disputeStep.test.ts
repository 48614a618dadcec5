import { expect } from "chai";
import { CHANNEL_PHASE, initialState, type ChannelState } from "../../../../protocol/game/channel";
import { disputeStep, type DisputeView } from "../../../../sdk/channel/disputes/dispute";
import type { Rules } from "../../../../sdk/rules/rules";
import { CountdownRules } from "../../../support/games/countdown";
import { VENUE, channelOf } from "../../../support/games/channelPlayers";

const DEADLINE = 1_000n;
const WINDOW = 300n;
const END = 5_000n;
const IDLE = initialState(channelOf(2), VENUE);
/** States in which participant 1 has the turn, anyone has it, and the round is over. */
const TURN_OF_ONE: ChannelState = { ...IDLE, version: 5n, stake: 1n, gameState: "0x03010200" };
const ANYONES: ChannelState = { ...TURN_OF_ONE, gameState: "0x03ff0200" };
const OVER: ChannelState = { ...TURN_OF_ONE, gameState: "0x00010201" };

interface Moment {
  readonly phase?: keyof typeof CHANNEL_PHASE;
  readonly time: bigint;
  readonly state?: ChannelState;
  /** Version of the newest state signed by all; the disputed one has 5. */
  readonly agreed?: bigint;
  readonly me?: number;
}

function viewOf({ phase = "disputed", time, state = TURN_OF_ONE, agreed = 5n, me = 1 }: Moment): DisputeView {
  return {
    status: { phase, version: 5n, deadline: DEADLINE, end: END, stateHash: "0x" },
    time,
    state,
    agreed: { state: { ...TURN_OF_ONE, version: agreed }, signatures: [] },
    me,
    challengeSeconds: WINDOW,
  };
}

async function stepAt(moment: Moment, rules: Rules = new CountdownRules()): Promise<unknown> {
  const step = await disputeStep(rules, viewOf(moment));
  if ("until" in step) return [step.kind, step.until];
  if ("deadline" in step) return [step.kind, step.deadline];
  return step.kind;
}

describe("disputeStep: choosing a player's next on-chain action in a state channel dispute", () => {
  it("returns no action for a channel that is not in dispute", async () => {
    for (const phase of ["none", "funding", "open", "cancelled"] as const) {
      expect(await stepAt({ phase, time: 1n, agreed: 9n }), phase).to.equal("none");
    }
    expect(await stepAt({ phase: "closed", time: 1n, agreed: 9n })).to.equal("closed");
  });

  it('returns "respond" for a challenge with an outdated state until the last second of the challenge period, but not later', async () => {
    expect(await stepAt({ time: DEADLINE, agreed: 6n })).to.deep.equal(["respond", DEADLINE]);
    expect(await stepAt({ time: DEADLINE + 1n, agreed: 6n })).to.deep.equal(["move", DEADLINE + WINDOW]);
    expect(await stepAt({ phase: "playing", time: DEADLINE, agreed: 6n })).to.deep.equal(["move", DEADLINE]);
  });

  it("waits during the challenge period if it has no newer signed state", async () => {
    expect(await stepAt({ time: DEADLINE })).to.deep.equal(["wait", DEADLINE + 1n]);
    expect(await stepAt({ time: DEADLINE, agreed: 4n })).to.deep.equal(["wait", DEADLINE + 1n]);
    expect(await stepAt({ time: 1n, state: OVER })).to.deep.equal(["wait", DEADLINE + 1n]);
  });

  it('returns "move" until the move deadline if it is this player\'s turn or anyone may move', async () => {
    const last = DEADLINE + WINDOW;
    expect(await stepAt({ time: last })).to.deep.equal(["move", last]);
    expect(await stepAt({ time: last, me: 0 })).to.deep.equal(["wait", last + 1n]);
    expect(await stepAt({ time: last, me: 0, state: ANYONES })).to.deep.equal(["move", last]);
    expect(await stepAt({ phase: "playing", time: DEADLINE, me: 0 })).to.deep.equal(["wait", DEADLINE + 1n]);
  });

  it('returns "expire" for either player one second after a missed move deadline', async () => {
    for (const me of [0, 1]) {
      expect(await stepAt({ time: DEADLINE + WINDOW + 1n, me })).to.equal("expire");
      expect(await stepAt({ phase: "playing", time: DEADLINE + 1n, me })).to.equal("expire");
    }
  });

  it('returns "conclude" if the round is over, no round is running or the channel\'s lifetime has ended', async () => {
    expect(await stepAt({ time: DEADLINE + 1n, state: OVER })).to.equal("conclude");
    expect(await stepAt({ time: DEADLINE + 1n, state: IDLE })).to.equal("conclude");
    expect(await stepAt({ phase: "playing", time: END + 1n })).to.equal("conclude");
    expect(await stepAt({ phase: "playing", time: END })).to.equal("expire");
  });

  it('returns "conclude" for a signed state for which the game rules give no valid outcome, as the contract does', async () => {
    const broken = Object.assign(new CountdownRules(), { outcome: async () => undefined });
    expect(await stepAt({ time: DEADLINE + 1n }, broken)).to.equal("conclude");
    // After a move on chain the contract pays such a state at once, so here the rules have failed in this process alone.
    expect(await stepAt({ phase: "playing", time: DEADLINE }, broken)).to.deep.equal(["move", DEADLINE]);
  });
});
