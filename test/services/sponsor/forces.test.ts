import { expect } from "chai";
import { openSqlite } from "../../../runtime/sql/sqlite";
import { Forces } from "../../../services/sponsor/forces";
import type { SponsorDeps } from "../../../services/sponsor/sponsorDeps";
import { openTables } from "../../../services/sponsor/sponsorTables";

describe("The sponsor's forced transactions", () => {
  it("go to the sender again under the same key while they still apply, since a reorg may have dropped them", async () => {
    const [db, keys] = [await openTables(openSqlite(":memory:")), [] as string[]];
    const row = { subject: "balance 2", signed: "0x01", client: "a", day: 0n, gwei: 0n, due_at: 0n, queued: 0n };
    await db.insertInto("sponsor_forces").values(row).execute();
    let [now, spent] = [0, 0n];
    const send = async (key: string) => (keys.push(key), { outcome: { succeeded: true } });
    const forces = new Forces({
      ...{ db, clock: { now: () => now }, runner: { between: async () => true }, log: { warn() {} } },
      account: { send, view: async () => 5n, costOf: async () => 2n },
      budget: { covers: async () => spent === 0n, spend: async (...[, , wei]: [0, 0, bigint]) => (spent += wei) },
    } as unknown as SponsorDeps);
    for (now of [0, 59_999, 60_000]) await forces.step(new AbortController().signal);
    expect([keys, spent]).to.deep.equal([[keys[0], keys[0]], 7n]);
  });
});
