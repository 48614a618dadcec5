import { expect } from "chai";
import { LIVE_RATES } from "../../../../../deploy/parameters/layer2";
import { WAITING, type SessionLeaf } from "../../../../../protocol/layer2/ledger/leaves";
import type { Quota } from "../../../../../relayer/layer2/sequencer/quotas/quotas";
import { Reservations, type Applicant } from "../../../../../relayer/layer2/sequencer/quotas/reservations";
import { gameLeaf, runningSession } from "../../../../support/layer2/sequencerScene";

/** A game's leaf is its gas. Two moves of 37.5 ms in each half minute are 0.25 % of the clock. */
const TABLE = runningSession(727_140);

describe("reservations", () => {
  let reservations: Reservations;
  let tables: number;

  beforeEach(() => {
    [reservations, tables] = [new Reservations(gameLeaf, LIVE_RATES), 0];
  });

  /** Opens tables until one is refused, each from a new address unless `applicant` names one; returns their number. */
  function fill(applicant: Partial<Applicant> = {}): number {
    for (let count = 0; ; count++) {
      const offer = reservations.offer(TABLE, { source: `${tables}`, isSponsored: false, stakes: [], ...applicant });
      if (offer === undefined) return count;
      reservations.book(++tables, offer);
    }
  }

  it("end at 2.5 % of the clock for an address, 25 % for anyone, 40 % for sponsored games, and half for stakers", () => {
    expect([fill({ source: "one" }), fill(), fill({ isSponsored: true })]).to.deep.equal([10, 90, 60]);
    expect([fill({ stakes: [["1 %", 5_000]] }), fill({ stakes: [["99 %", 495_000]] })]).to.deep.equal([2, 38]);
  });

  it("count a slow table as one with turns of four minutes, so that its moves cannot all come at once", () => {
    const applicant = { source: "one", isSponsored: false, stakes: [] };
    const loads = [60, 240, 77_760].map(
      (moveSeconds) => reservations.offer({ ...TABLE, moveSeconds }, applicant)?.load,
    );
    expect(loads).to.deep.equal([2_500, 625, 625]);
  });

  it("are released when a table ends, and not before", () => {
    fill({ source: "one" });
    const finished = { ...TABLE, kind: "FinishedSession" } as const;
    reservations.update([undefined, finished, TABLE].map((after, i) => ({ index: i + 1, after })));
    expect([1, 2, 3].map((table) => reservations.has(table))).to.deep.equal([false, false, true]);
    expect(fill({ source: "one" })).to.equal(2);
  });

  it("do not grow by lending a stake again", () => {
    fill();
    const whole: Quota = ["stake", 5_000];
    expect(["one loan", "the next"].map((loan) => fill({ stakes: [[loan, 5_000, whole]] }))).to.deep.equal([2, 0]);
  });

  it("are restored for running tables first, then for those that wait for a day at most, and leave the stakers their part", () => {
    const waiting: SessionLeaf = { ...TABLE, phase: WAITING, startBy: 86_400n };
    const restored = (running: number): readonly boolean[] => {
      const sessions = [waiting, { ...waiting, startBy: 100_000n }, ...Array<SessionLeaf>(running).fill(TABLE)];
      reservations.restore(new Map(sessions.entries()), 0n);
      return [0, 1, running + 1].map((table) => reservations.has(table));
    };
    expect([159, 160, 161].map(restored)).to.deep.equal([
      [true, false, true],
      [false, false, true],
      [false, false, false],
    ]);
  });
});
