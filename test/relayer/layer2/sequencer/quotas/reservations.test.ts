import { expect } from "chai";
import { WORK_RATES } from "../../../../../protocol/layer2/batches/batchRateLimiter";
import { HEAVIEST_MOVE_WORK } from "../../../../../protocol/layer2/work";
import { WAITING, type SessionLeaf } from "../../../../../protocol/layer2/ledger/leaves";
import { chargeOf } from "../../../../../relayer/layer2/sequencer/quotas/costs";
import type { Quota } from "../../../../../relayer/layer2/sequencer/quotas/quotas";
import { Reservations, type Applicant } from "../../../../../relayer/layer2/sequencer/quotas/reservations";
import { clientIp } from "../../../../../runtime/http/clientIp";
import { gameLeaf, runningSession } from "../../../../support/layer2/sequencerScene";

/** The time that remains for the call to the rules if the heaviest move is to cost 37.5 ms. */
const CALL_MICROS = 37_500 - chargeOf(WORK_RATES, "SessionMove", HEAVIEST_MOVE_WORK);
/** A game's leaf is its gas. Two moves of 37.5 ms in each half minute are 0.25 % of the clock. */
const TABLE = runningSession(Math.floor(CALL_MICROS * Number(WORK_RATES.gasPerMicro)));

describe("Sequencer Reservations: capacity reserved for tables' moves", () => {
  let reservations: Reservations;
  let tables: number;

  beforeEach(() => {
    reservations = new Reservations(gameLeaf, WORK_RATES);
    tables = 0;
  });

  /** Opens tables until one is refused, each from a new address unless `applicant` names one; returns their number. */
  function fill(applicant: Partial<Applicant> = {}): number {
    for (let count = 0; ; count++) {
      const offer = reservations.offer(TABLE, { source: `${tables}`, isSponsored: false, stakes: [], ...applicant });
      if (offer === undefined) return count;
      reservations.book(++tables, offer);
    }
  }

  it("lets tables reserve 3.1% of capacity per anonymous IP address and 25% in total, or up to 40% if sponsored and 50% for stakers", () => {
    expect([fill({ source: "one" }), fill(), fill({ isSponsored: true })]).to.deep.equal([12, 88, 60]);
    expect([fill({ stakes: [["1 %", 5_000]] }), fill({ stakes: [["99 %", 495_000]] })]).to.deep.equal([2, 38]);
  });

  it("lets a client with a client token reserve three tables, even after anonymous users at its IP address have used up their allowance", () => {
    const source = "school";
    expect([fill({ source }), fill({ source, client: "client:a" })]).to.deep.equal([12, 3]);
    reservations.update([{ index: tables, after: undefined }]);
    expect(fill({ source, client: "client:a" })).to.equal(1);
    expect(fill({ source: "home", client: "client:b" })).to.equal(15);
  });

  it("lets 40 clients at one IP address reserve a table each, and then rejects more from that address", () => {
    const booked = Array.from({ length: 50 }, (_, i) => {
      const offer = reservations.offer(TABLE, {
        source: "school",
        client: `client:${i}`,
        isSponsored: true,
        stakes: [],
      });
      if (offer === undefined) return false;
      reservations.book(i, offer);
      return true;
    });
    expect([booked.indexOf(false), fill({ source: "school", isSponsored: true })]).to.deep.equal([40, 0]);
  });

  it("limits a whole IPv6 /48 to a quarter of the capacity that is open to users without a stake", () => {
    const booked = [1, 2, 3, 4].map((network) => fill({ source: clientIp(`2001:db8:1:${network}00::1`) }));
    expect(booked).to.deep.equal([12, 12, 1, 0]);
  });

  it("reserves as much for a table with very long turns as for one with four-minute turns, in case all moves arrive at once", () => {
    const applicant = { source: "one", isSponsored: false, stakes: [] };
    const loads = [60, 240, 77_760].map(
      (moveSeconds) => reservations.offer({ ...TABLE, moveSeconds }, applicant)?.load,
    );
    expect(loads).to.deep.equal([2_500, 625, 625]);
  });

  it("releases a reservation when its table ends, and not before", () => {
    fill({ source: "one" });
    const finished = { ...TABLE, kind: "FinishedSession" } as const;
    reservations.update([undefined, finished, TABLE].map((after, i) => ({ index: i + 1, after })));
    expect([1, 2, 3].map((table) => reservations.has(table))).to.deep.equal([false, false, true]);
    expect(fill({ source: "one" })).to.equal(2);
  });

  it("does not grant more capacity if the same stake's quota is delegated a second time", () => {
    fill();
    const whole: Quota = ["stake", 5_000];
    expect(["one loan", "the next"].map((loan) => fill({ stakes: [[loan, 5_000, whole]] }))).to.deep.equal([2, 0]);
  });

  it("restores reservations after a restart for running tables first, then for tables due to start within a day, up to 40% of capacity", () => {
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
