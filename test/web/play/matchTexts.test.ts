import { expect } from "chai";
import { Lock } from "../../../sdk/live/lock";
import { noticeOf, statusOf, warningOf, type Unsettled } from "../../../web/src/features/play/match/matchTexts";
import type { MatchState } from "../../../web/src/features/play/match/onlineMatch";

const TIME = "12:34";
const FIRST_WINS = [10_000, 0];
const verdict = { type: "verdict", move: new Lock(2).verdict([10_000n, 0n]) } as const;

const stateOf = (changes: Partial<MatchState>): MatchState => ({ link: "connected", stage: "running", ...changes });

function unsettledOf(match: Partial<MatchState> | undefined, changes: Partial<Unsettled> = {}): Unsettled {
  return { match: match && stateOf(match), isSeated: true, hasWager: true, time: TIME, isSending: false, ...changes };
}

describe("Web app: the notices of a real-time match", () => {
  it("does not cover the board while the match runs or its verdict is being posted", () => {
    for (const match of [{}, { stage: "loading", link: "connecting" }, { link: "closed", result: verdict }] as const) {
      expect(noticeOf(unsettledOf(match))).to.equal(undefined);
      expect(statusOf(unsettledOf(match), false)).to.be.a("string");
    }
  });

  it("gives each cause of a refund its own text, with the time of the refund", () => {
    const reasons = ["NOT_STARTED", "RULES_FAILED", "OUT_OF_TIME"] as const;
    for (const hasWager of [true, false]) {
      const notices = [
        ...reasons.map((reason) =>
          unsettledOf({ link: "closed", result: { type: "cancelled", reason } }, { hasWager }),
        ),
        unsettledOf({ link: "lost" }, { hasWager }),
        unsettledOf({ link: "closed", result: verdict }, { hasWager, postError: "ILLEGAL" }),
      ].map(noticeOf);
      expect(new Set(notices.map((notice) => notice?.text)).size).to.equal(notices.length);
      for (const notice of notices) {
        expect(notice?.text).to.contain(TIME);
        expect(notice?.action).to.equal("leave");
      }
    }
  });

  it("announces no refund if the referee has lost the match but a stored verdict is being sent", () => {
    expect(noticeOf(unsettledOf({ link: "lost" }, { isSending: true }))).to.equal(undefined);
  });

  it("offers to take the seat back from another page, and to reload if the verdict could not be stored", () => {
    expect(noticeOf(unsettledOf({ link: "replaced" }))?.action).to.equal("reconnect");
    expect(noticeOf(unsettledOf({ result: verdict }, { postError: "NOT_STORED" }))?.action).to.equal("reload");
  });

  it("covers the board without offering an action while the page reconnects", () => {
    expect(noticeOf(unsettledOf({ link: "connecting" }))).to.have.all.keys("title", "text");
  });

  it("tells a spectator from a player on another device if the page has no token", () => {
    const [player, spectator] = [true, false].map((isSeated) => noticeOf(unsettledOf(undefined, { isSeated })));
    expect(player?.title).to.be.a("string").and.not.equal(spectator?.title);
    expect(spectator?.action).to.equal("leave");
  });

  it("reports an unavailable sequencer only once there is a verdict to post", () => {
    const running = unsettledOf({});
    const decided = unsettledOf({ link: "closed", result: verdict });
    expect(statusOf(running, true)).to.equal(statusOf(running, false));
    expect(statusOf(decided, true)).not.to.equal(statusOf(decided, false));
  });
});

describe("Web app: the warning on a real-time match's result", () => {
  it("is absent if the table settles the verdict that the simulation confirmed", () => {
    expect(warningOf(stateOf({ result: verdict, hasDiverged: false }), FIRST_WINS)).to.equal(undefined);
  });

  it("is absent on a page that never simulated the match", () => {
    expect(warningOf(undefined, FIRST_WINS)).to.equal(undefined);
    expect(warningOf(stateOf({ stage: "loading", link: "lost" }), FIRST_WINS)).to.equal(undefined);
  });

  it("appears if the referee contradicted the simulation", () => {
    expect(warningOf(stateOf({ result: verdict, hasDiverged: true }), FIRST_WINS)).to.be.a("string");
  });

  it("appears if the table settles another verdict than this page received", () => {
    expect(warningOf(stateOf({ result: verdict, hasDiverged: false }), [0, 10_000])).to.be.a("string");
  });

  it("appears if the table settles a match that is still running here, or that the referee cancelled", () => {
    expect(warningOf(stateOf({}), FIRST_WINS)).to.be.a("string");
    expect(warningOf(stateOf({ result: { type: "cancelled", reason: "OUT_OF_TIME" } }), FIRST_WINS)).to.be.a("string");
  });
});
