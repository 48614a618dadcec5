import { expect } from "chai";
import { ServerError } from "../../../sdk/site/server";
import type { TextStore } from "../../../web/src/chain/journal";
import { UnsavedRuns } from "../../../web/src/features/play/daily/unsavedRuns";
import { codeOf } from "../../support/failures";

const runOf = (score: number, day = 1, gameId = 1) => ({ gameId, day, seed: `seed ${day}`, log: `${score}`, score });

describe("Unsaved runs", () => {
  const items = new Map<string, string>();
  const storage: TextStore = { getItem: (key) => items.get(key) ?? null, setItem: (key, text) => items.set(key, text) };
  const visit = (player?: string) => new UnsavedRuns(storage, player);
  const best = (player?: string, day = 1, gameId = 1) => visit(player).best(runOf(0, day, gameId))?.score;

  beforeEach(() => items.clear());

  it("keep the best score of each game for the next visit", () => {
    expect([5, 9, 7].map((score) => visit().keep(runOf(score)).score)).to.deep.equal([5, 9, 9]);
    visit().keep(runOf(0, 1, 2));
    expect([best(), best(undefined, 1, 2)]).to.deep.equal([9, 0]);
  });

  it("pass from a visitor to an account, but not between accounts", () => {
    visit().keep(runOf(5));
    expect(best("ada")).to.equal(5);
    visit("ada").keep(runOf(9));
    visit("eve").keep(runOf(1));
    expect([best(), best("ada"), best("eve")]).to.deep.equal([undefined, 9, 1]);
  });

  it("are deleted by a run of a later day, but not of an earlier one", () => {
    for (const day of [2, 3, 1]) visit("ada").keep(runOf(5, day));
    expect([best("ada", 2), best("ada", 3)]).to.deep.equal([undefined, 5]);
  });

  it("stay after a temporary failure, but not after the day has ended", async () => {
    const run = visit().keep(runOf(5));
    await visit().submit(run, async () => undefined);
    for (const code of ["BUSY", "SERVER_UNAVAILABLE", "FORGED", "WRONG_DAY"]) {
      expect(await codeOf(visit().submit(run, () => Promise.reject(new ServerError(code))))).to.equal(code);
      expect(best(), code).to.equal(code === "WRONG_DAY" ? undefined : 5);
    }
  });

  it("are deleted once accepted, except for a better run that has finished meanwhile", async () => {
    await visit().submit(visit().keep(runOf(5)), async () => visit().keep(runOf(9)));
    expect(best()).to.equal(9);
    await visit().submit(runOf(9), async () => "accepted");
    expect(best()).to.equal(undefined);
  });
});
