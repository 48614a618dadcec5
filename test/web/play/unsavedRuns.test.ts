import { expect } from "chai";
import { ServerError } from "../../../sdk/site/server";
import type { TextStore } from "../../../web/src/chain/journal";
import { UnsavedRuns } from "../../../web/src/features/play/daily/unsavedRuns";
import { codeOf } from "../../support/failures";

const runOf = (score: number, day = 1, gameId = 1) => ({ gameId, day, seed: `seed ${day}`, log: `${score}`, score });

describe("Web app: UnsavedRuns (daily challenge scores not yet submitted)", () => {
  const items = new Map<string, string>();
  const storage: TextStore = { getItem: (key) => items.get(key) ?? null, setItem: (key, text) => items.set(key, text) };
  const visit = (player?: string) => new UnsavedRuns(storage, player);
  const best = (player?: string, day = 1, gameId = 1) => visit(player).best(runOf(0, day, gameId))?.score;

  beforeEach(() => items.clear());

  it("keeps the best score of each game across page loads", () => {
    expect([5, 9, 7].map((score) => visit().keep(runOf(score)).score)).to.deep.equal([5, 9, 9]);
    visit().keep(runOf(0, 1, 2));
    expect([best(), best(undefined, 1, 2)]).to.deep.equal([9, 0]);
  });

  it("keeps the best accepted run for its player to watch", async () => {
    for (const score of [5, 9, 7]) await visit("ada").submit(runOf(score), async () => "accepted");
    expect(["ada", "bob"].map((player) => visit(player).saved(runOf(0))?.score)).to.deep.equal([9, undefined]);
  });

  it("passes an anonymous visitor's run to the account that signs in, but never from one account to another", () => {
    visit().keep(runOf(5));
    expect(best("ada")).to.equal(5);
    visit("ada").keep(runOf(9));
    visit("eve").keep(runOf(1));
    expect([best(), best("ada"), best("eve")]).to.deep.equal([undefined, 9, 1]);
  });

  it("deletes a stored run when a later day's run is stored, but not when an earlier day's is", () => {
    for (const day of [2, 3, 1]) visit("ada").keep(runOf(5, day));
    expect([best("ada", 2), best("ada", 3)]).to.deep.equal([undefined, 5]);
  });

  it("keeps a run after a temporary submission failure, and deletes it after WRONG_DAY", async () => {
    const run = visit().keep(runOf(5));
    await visit().submit(run, async () => undefined);
    for (const code of ["BUSY", "SERVER_UNAVAILABLE", "FORGED", "WRONG_DAY"]) {
      expect(await codeOf(visit().submit(run, () => Promise.reject(new ServerError(code))))).to.equal(code);
      expect(best(), code).to.equal(code === "WRONG_DAY" ? undefined : 5);
    }
  });

  it("deletes a run once the server accepts it, but keeps a better run that finished during the submission", async () => {
    await visit().submit(visit().keep(runOf(5)), async () => visit().keep(runOf(9)));
    expect(best()).to.equal(9);
    await visit().submit(runOf(9), async () => "accepted");
    expect(best()).to.equal(undefined);
  });
});
