import { mock } from "node:test";
import { expect } from "chai";
import type { BoardError } from "../../../protocol/game/tableProtocol";
import { bytesToHex } from "../../../protocol/hex";
import type { Move } from "../../../sdk/board/host";
import { Lock } from "../../../sdk/live/lock";
import { postVerdict } from "../../../sdk/live/postVerdict";
import type { TableView } from "../../../sdk/site/table/tableView";

const FIRST_WINS = new Lock(2).verdict([10_000n, 0n]);

/** Starts to post the verdict at a table that records its moves. */
function post(view: Partial<TableView>, error?: BoardError) {
  const moves: string[] = [];
  const left = new AbortController();
  const table = {
    view: { phase: "playing", isSending: false, ...view } as TableView,
    async play({ move }: Move) {
      moves.push(move);
      return error;
    },
  };
  const change = (changes: Partial<TableView>): void => {
    table.view = { ...table.view, ...changes };
  };
  return { moves, left, change, done: postVerdict(table, FIRST_WINS, left.signal) };
}

describe("postVerdict", () => {
  beforeEach(() => mock.timers.enable({ apis: ["setTimeout"] }));
  afterEach(() => mock.timers.reset());

  it("posts the verdict of a seat with a share at once, and returns the table's rejection", async () => {
    const { moves, done } = post({ seat: 0 }, "ILLEGAL");
    expect(await done).to.equal("ILLEGAL");
    expect(moves).to.deep.equal([bytesToHex(FIRST_WINS)]);
  });

  it("posts the verdict of a seat without a share after two seconds", async () => {
    const { moves, done } = post({ seat: 1 });
    expect(moves).to.deep.equal([]);
    mock.timers.tick(2_000);
    await done;
    expect(moves).to.have.length(1);
  });

  it("posts nothing if another player posts the verdict during that wait", async () => {
    const { moves, change, done } = post({ seat: 1 });
    change({ phase: "over" });
    mock.timers.tick(2_000);
    expect(await done).to.equal(undefined);
    expect(moves).to.deep.equal([]);
  });

  it("waits for a table that has not loaded yet", async () => {
    const { moves, change, done } = post({ phase: "waiting" });
    expect(moves).to.deep.equal([]);
    change({ phase: "playing", seat: 0 });
    mock.timers.tick(1_000);
    await done;
    expect(moves).to.have.length(1);
  });

  it("posts nothing if the table is already sending a stored verdict, or if the caller aborts", async () => {
    const stored = post({ seat: 0, isSending: true });
    const aborted = post({ phase: "waiting" });
    aborted.left.abort();
    await Promise.all([stored.done, aborted.done]);
    expect([...stored.moves, ...aborted.moves]).to.deep.equal([]);
  });
});
