import { expect } from "chai";
import type { L2Session } from "../../../../sdk/layer2/sequencerApi";
import type { PostedTable } from "../../../../sdk/site/postedApi";
import { INITIAL_STATE, isPostedRunning, reduce } from "../../../../sdk/site/table/tableState";
import type { TableEvent, TableState } from "../../../../sdk/site/table/tableState";

const sessionAt = (nonce: bigint, opening = 1n) => ({ opening, players: [{ nonce }] }) as unknown as L2Session;
const tableAt = (progress: bigint) => ({ progress, state: "0x00", moveSeconds: 7_200 }) as PostedTable;

const ROUND: TableEvent = { type: "roundStarted", isUrgent: false };
const read = (moves: bigint): TableEvent => ({ type: "sequencerRead", report: { session: sessionAt(moves) } });
const lane = (session: L2Session): TableEvent => ({ type: "laneReported", report: { session } });
const site = (moves: bigint, isLaneLive = false): TableEvent => ({
  type: "sitePushed",
  session: sessionAt(moves),
  isLaneLive,
});
const posted = (table: PostedTable | undefined, isReported = false): TableEvent => ({
  type: "postedRead",
  source: "indexer",
  table,
  isReported,
});

/** Returns the state after some events, at a table whose sequencer has reported two moves. */
const after = (...events: readonly TableEvent[]): TableState =>
  [ROUND, read(2n), ...events].reduce((state, event) => reduce(Object.freeze(state), event), INITIAL_STATE);

/** Returns the number of moves that the round after some events goes by, or `read` if it asks the sequencer. */
function nextRound(...events: readonly TableEvent[]): bigint | "read" | undefined {
  const { mustRead, report } = after(...events, ROUND);
  return mustRead ? "read" : report?.session?.players[0]?.nonce;
}

describe("reduce: what a table learns from its sources", () => {
  it("asks the sequencer in the first round, after an expiry and in an urgent round, and otherwise not", () => {
    expect(reduce(INITIAL_STATE, ROUND).mustRead).to.equal(true);
    expect(after({ type: "roundStarted", isUrgent: true }).mustRead).to.equal(true);
    expect([nextRound({ type: "reportExpired" }, site(3n)), nextRound()]).to.deep.equal(["read", 2n]);
  });

  it("asks again if the report expires during a read", () => {
    expect(nextRound({ type: "reportExpired" }, ROUND, { type: "reportExpired" }, read(3n))).to.equal("read");
  });

  it("takes a session from the site only if it has a new move", () => {
    expect([nextRound(site(3n)), nextRound(site(2n))]).to.deep.equal([3n, "read"]);
    expect(nextRound(site(4n), site(3n))).to.equal("read");
  });

  it("ignores the site's repetition of a move while the seat lane is live", () => {
    const state = after(lane(sessionAt(3n)));
    expect(reduce(state, site(3n, true))).to.equal(state);
  });

  it("takes a report from the seat lane unless it is older or about another table", () => {
    const sessions = [sessionAt(3n), sessionAt(2n), sessionAt(1n), sessionAt(3n, 9n)];
    expect(sessions.map((session) => nextRound(lane(session)))).to.deep.equal([3n, 2n, "read", "read"]);
  });

  it("takes a payout from the seat lane, but asks before it believes that the table is gone", () => {
    const report = { finalState: "0x01" };
    expect(after({ type: "laneReported", report }, ROUND)).to.include({ report, mustRead: false });
    expect(nextRound({ type: "laneReported", report: {} })).to.equal("read");
  });

  it("keeps a session that was pushed during a read, unless the response is ahead of it", () => {
    expect([nextRound(site(4n), read(3n)), nextRound(site(3n), read(4n))]).to.deep.equal([4n, 4n]);
  });

  it("keeps a posted table out of the round in which it arrives", () => {
    const state = after(posted(tableAt(3n)));
    expect([state.posted, isPostedRunning(state)]).to.deep.equal([undefined, true]);
    expect(reduce(state, ROUND).posted?.progress).to.equal(3n);
  });

  it("asks the sequencer once after a posted state that it has not reported, even if a session was pushed", () => {
    expect(nextRound(posted(tableAt(4n)), site(3n))).to.equal("read");
    expect(nextRound(posted(tableAt(4n)), { type: "postedTaken" })).to.equal("read");
    expect(nextRound(posted(tableAt(1n)), ROUND, read(2n), posted(tableAt(1n)))).to.equal(2n);
    expect(nextRound(posted(tableAt(2n), true))).to.equal(2n);
  });

  it("stops the comparison if the posted table is fast", () => {
    const state = after(posted({ ...tableAt(3n), moveSeconds: 60 }), ROUND);
    expect(state).to.include({ isFast: true, posted: undefined, mustRead: false });
  });

  it("ignores the indexer from the call of the witness until the witness fails", () => {
    const called: TableEvent = { type: "witnessCalled", table: tableAt(2n) };
    const lie = posted(tableAt(99n));
    const state = after(lie, called, { type: "postedFailed", source: "indexer" }, lie, ROUND);
    expect(state.posted?.progress).to.equal(2n);
    expect(after(called, { type: "postedFailed", source: "witness" }, lie, ROUND).posted?.progress).to.equal(99n);
  });

  it("goes by a posted result only once it is taken, and then keeps it", () => {
    const found = (result: string): TableEvent => ({ type: "resultFound", result });
    const taken: TableEvent = { type: "resultTaken" };
    expect(after(found("0x01"), ROUND).result).to.equal(undefined);
    expect(after(found("0x01"), taken, found("0x02"), taken).result).to.equal("0x01");
  });
});
