import { expect } from "chai";
import { initialState, type ChannelState } from "../../../../protocol/game/channel";
import { advance } from "../../../../sdk/channel/steps/advance";
import { isSameStep, isSameTerms, type Step } from "../../../../sdk/channel/step";
import type { Rules } from "../../../../sdk/rules/rules";
import { CountdownRules, take } from "../../../support/games/countdown";
import { DEPOSIT, VENUE, channelOf } from "../../../support/games/channelPlayers";

const WAGER = 100n;
const IDLE: ChannelState = { ...initialState(channelOf(3), VENUE), version: 7n };
const RUNNING: ChannelState = { ...IDLE, stake: WAGER, gameState: "0x03010300" };
const OVER: ChannelState = { ...RUNNING, gameState: "0x00020302" };
const BEGIN: Step = { kind: "begin", stake: WAGER, setup: "0x09" };
const MOVE: Step = { kind: "move", player: 1, move: take(2) };
const SETTLE: Step = { kind: "settle" };
const VOID: Step = { kind: "void" };

/** Returns rules with a given outcome. */
function endingWith(outcome: Awaited<ReturnType<Rules["outcome"]>>): Rules {
  return Object.assign(new CountdownRules(), { outcome: async () => outcome });
}

async function codeOf(state: ChannelState, step: Step, rules: Rules = new CountdownRules()): Promise<string> {
  const next = await advance(rules, state, step);
  return next.ok ? "done" : next.code;
}

async function after(state: ChannelState, step: Step, rules: Rules = new CountdownRules()): Promise<ChannelState> {
  const next = await advance(rules, state, step);
  if (!next.ok) throw new Error(next.code);
  return next.state;
}

describe("advance: state channel transitions", () => {
  it("starts a round only if none is running, every balance covers the wager and the rules accept the setup", async () => {
    expect(await codeOf(RUNNING, BEGIN)).to.equal("ROUND_RUNS");
    expect(await codeOf(OVER, BEGIN)).to.equal("ROUND_RUNS");
    expect(await codeOf(IDLE, { ...BEGIN, stake: DEPOSIT + 1n })).to.equal("STAKE_TOO_HIGH");
    const underfunded = { ...IDLE, balances: [DEPOSIT, DEPOSIT * 2n, 0n] };
    expect(await codeOf(underfunded, { ...BEGIN, stake: 1n })).to.equal("STAKE_TOO_HIGH");
    expect(await codeOf(IDLE, { ...BEGIN, setup: "0x" })).to.equal("BAD_SETUP");
    expect(await after(underfunded, { ...BEGIN, stake: 0n })).to.deep.equal({
      ...underfunded,
      version: 8n,
      stake: 0n,
      gameState: "0x09000300",
    });
    expect((await after(IDLE, { ...BEGIN, stake: DEPOSIT })).stake).to.equal(DEPOSIT);
  });

  it("applies a legal move without changing the wager or balances, and rejects an illegal one", async () => {
    expect(await codeOf(IDLE, MOVE)).to.equal("NO_ROUND");
    expect(await codeOf(RUNNING, { ...MOVE, player: 0 })).to.equal("ILLEGAL_MOVE");
    expect(await codeOf(RUNNING, { ...MOVE, move: "0x" })).to.equal("ILLEGAL_MOVE");
    expect(await after(RUNNING, MOVE)).to.deep.equal({ ...RUNNING, version: 8n, gameState: "0x01020300" });
  });

  it("settles only a finished round, by the rules' payout shares, and gives the rounding remainder to the last player", async () => {
    expect(await codeOf(IDLE, SETTLE)).to.equal("NO_ROUND");
    expect(await codeOf(RUNNING, SETTLE)).to.equal("NOT_OVER");
    const paid = { ...IDLE, version: 8n };
    const won = [DEPOSIT - WAGER, DEPOSIT + 2n * WAGER, DEPOSIT - WAGER];
    expect(await after(OVER, SETTLE)).to.deep.equal({ ...paid, balances: won });
    const thirds = endingWith({ over: true, shareBps: [3_333n, 3_333n, 3_334n] });
    const shared = [DEPOSIT - WAGER + 99n, DEPOSIT - WAGER + 99n, DEPOSIT - WAGER + 102n];
    expect(await after(OVER, SETTLE, thirds)).to.deep.equal({ ...paid, balances: shared });
  });

  it("refunds all wagers, and allows no further move, if the rules return no valid outcome", async () => {
    expect(await after(RUNNING, SETTLE, endingWith(undefined))).to.deep.equal({ ...IDLE, version: 8n });
    expect(await codeOf(RUNNING, MOVE, endingWith(undefined)), "nobody plays on").to.equal("ROUND_OVER");
  });

  it('keeps the state but raises its version by two on a "void" step, which cancels a proposed state', async () => {
    for (const state of [IDLE, RUNNING]) expect(await after(state, VOID)).to.deep.equal({ ...state, version: 9n });
  });
});

describe("isSameStep and isSameTerms", () => {
  const different: readonly Step[] = [
    BEGIN,
    { ...BEGIN, stake: WAGER + 1n },
    { ...BEGIN, setup: "0x08" },
    MOVE,
    { ...MOVE, player: 2 },
    { ...MOVE, move: take(1) },
    SETTLE,
    VOID,
  ];

  it("treats two channel steps, or two sets of round terms, as equal only if all their fields match", () => {
    for (const [at, one] of different.entries()) {
      for (const [index, other] of different.entries()) expect(isSameStep(one, { ...other })).to.equal(at === index);
    }
    expect(isSameTerms({ stake: 1n, setup: "0x" }, { stake: 1n, setup: "0x" })).to.equal(true);
    expect(isSameTerms({ stake: 1n, setup: "0x" }, { stake: 2n, setup: "0x" })).to.equal(false);
    expect(isSameTerms({ stake: 1n, setup: "0x" }, { stake: 1n, setup: "0x00" })).to.equal(false);
  });
});
