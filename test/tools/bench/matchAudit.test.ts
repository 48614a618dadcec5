import { expect } from "chai";
import type { RefereeMessage } from "../../../protocol/game/liveMessages";
import type { LiveRules } from "../../../sdk/live/liveRules";
import { Lock } from "../../../sdk/live/lock";
import { Predictor } from "../../../sdk/live/predictor";
import { MatchAudit } from "../../../tools/bench/live/matchAudit";
import { SimulatedMatch, mockLiveRules } from "../../support/live/simulatedMatch";

type Messages = readonly RefereeMessage[];

describe("the live benchmark's audit of a match", () => {
  let rules: LiveRules;
  /** What each seat received in a match that the first seat won. The second seat reconnected in the middle. */
  let received: readonly [Messages, Messages];

  before(async () => {
    rules = await mockLiveRules();
    const connection = { delayMs: 50, jitterMs: 20 };
    const match = new SimulatedMatch(rules, [connection, connection]);
    const [first, second] = match.seats;
    first!.input = 2;
    second!.input = 1;
    match.run(6_000);
    match.setOnline(1, false);
    match.run(1_000);
    match.setOnline(1, true);
    match.run(10_000);
    received = [first!.received, second!.received];
  });

  /** Audits the match, with the second seat's messages changed. Returns what the audit and the predictors have found. */
  function audited(change: (message: RefereeMessage) => RefereeMessage) {
    const audit = new MatchAudit();
    const predictors = [received[0], received[1].map(change)].map((messages, seat) => {
      const predictor = new Predictor(rules, seat, 2, () => undefined);
      for (const message of messages) {
        predictor.receive(message);
        audit.check(predictor, message);
      }
      return predictor;
    });
    return { byAudit: audit.hasDiverged, bySeats: predictors.some(({ hasDiverged }) => hasDiverged) };
  }

  it("finds nothing in a match with a reconnection", () => {
    expect(received.map((messages) => messages.at(-1)?.type)).to.deep.equal(["verdict", "verdict"]);
    expect(audited((message) => message)).to.deep.equal({ byAudit: false, bySeats: false });
  });

  it("reports a frame that only one seat received with another input, although no seat notices it", () => {
    const found = audited((message) =>
      message.type === "frame" && message.tick === 10 ? { ...message, inputs: [3, 1] } : message,
    );
    expect(found).to.deep.equal({ byAudit: true, bySeats: false });
  });

  it("reports a snapshot after a reconnection that differs from the other seat's simulation", () => {
    const otherWorld = (world: Uint8Array): Uint8Array => world.map((byte, at) => (at === 100 ? byte ^ 1 : byte));
    const found = audited((message) =>
      message.type === "snapshot" && message.tick > 0 ? { ...message, world: otherWorld(message.world) } : message,
    );
    expect(found).to.deep.equal({ byAudit: true, bySeats: false });
  });

  it("reports a verdict that only one seat received", () => {
    const move = new Lock(2).verdict([10_000n, 0n]);
    const found = audited((message) => (message.type === "verdict" ? { ...message, move } : message));
    expect(found).to.deep.equal({ byAudit: true, bySeats: false });
  });

  it("reports a verdict that all seats received if it contradicts their simulation", () => {
    const audit = new MatchAudit();
    const predictor = new Predictor(rules, 0, 2, () => undefined);
    const verdict = { type: "verdict", move: new Lock(2).verdict([0n, 10_000n]) } as const;
    for (const message of [...received[0].slice(0, -1), verdict]) {
      predictor.receive(message);
      audit.check(predictor, message);
    }
    expect(audit.hasDiverged).to.equal(true);
  });

  it("reports a payout only if it differs from the verdict", () => {
    const audit = new MatchAudit();
    const verdict = new Lock(2).verdict([10_000n, 0n]);
    audit.checkPayout(verdict, [10_000, 0]);
    expect(audit.hasDiverged).to.equal(false);
    audit.checkPayout(verdict, [5_000, 5_000]);
    expect(audit.hasDiverged).to.equal(true);
  });
});
