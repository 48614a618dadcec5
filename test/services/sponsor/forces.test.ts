import { setImmediate } from "node:timers/promises";
import { expect } from "chai";
import { hexlify } from "ethers";
import { encodeSigned } from "../../../protocol/layer2/transactions/transactions";
import type { HttpError } from "../../../runtime/http/httpError";
import { openSqlite } from "../../../runtime/sql/sqlite";
import { Budget } from "../../../services/sponsor/budget";
import { Forces } from "../../../services/sponsor/forces";
import { sponsorSettings } from "../../../services/sponsor/sponsorConfig";
import type { SponsorDeps } from "../../../services/sponsor/sponsorDeps";
import { GWEI, openTables } from "../../../services/sponsor/sponsorTables";

describe("Sponsor: forced transactions (sent through the L1 queue to bypass the sequencer)", () => {
  it("resubmits a forced transaction under the same idempotency key in case a reorg dropped it, and charges for it once", async () => {
    const db = await openTables(openSqlite(":memory:"));
    const keys = [] as string[];
    const row = { subject: "balance 2", signed: "0x01", client: "a", day: 0n, gwei: 0n, due_at: 0n, queued: 0n };
    await db.insertInto("sponsor_forces").values(row).execute();
    let now = 0;
    let spent = 0n;
    const send = async (key: string) => {
      keys.push(key);
      return { outcome: { succeeded: true } };
    };
    const forces = new Forces({
      db,
      clock: { now: () => now },
      config: { stake: GWEI },
      runner: { between: async () => ({ value: 1n, client: "a" }) },
      log: { warn() {} },
      account: { send, view: async () => 5n, costOf: async () => 2n },
      budget: {
        spent: async () => 0n,
        covers: async () => spent === 0n,
        spend: async (...[, , wei]: [0, 0, bigint]) => {
          spent += wei;
        },
      },
    } as unknown as SponsorDeps);
    for (now of [0, 59_999, 60_000]) await forces.step(new AbortController().signal);
    expect([keys, spent]).to.deep.equal([[keys[0], keys[0]], 7n]);
  });

  it("retries the sequencer after a rate limit or failure, and still schedules the transaction for the L1 queue", async () => {
    const limited = { error: "RATE_LIMITED" };
    const transaction = { kind: "SessionMove", session: 1, player: 0, move: new Uint8Array() } as const;
    const signed = hexlify(encodeSigned({ transaction, signature: new Uint8Array(64) }));
    /** Returns the simulated times of the submissions. A missing answer is a failed request. */
    const submissions = async (...answers: (object | undefined)[]): Promise<number[]> => {
      const db = await openTables(openSqlite(":memory:"));
      const times = [] as number[];
      let now = 0;
      const clock = {
        now: () => now,
        monotonic: () => now,
        sleep: async (ms: number) => {
          now += ms;
        },
      };
      const config = { ...sponsorSettings.parse({}), stake: GWEI };
      const submit = async () => {
        const answer = answers[times.push(now) - 1];
        if (answer === undefined) throw new Error("The sequencer is unavailable.");
        return [answer];
      };
      await new Forces({
        db,
        clock,
        config,
        budget: new Budget(db, config, clock),
        sequencer: { submit },
        runner: { between: async () => ({ result: { value: GWEI, client: "a" } }) },
        account: { view: async () => 0n, costOf: async () => GWEI, spare: async () => GWEI },
      } as unknown as SponsorDeps).request(signed, new AbortController().signal);
      await setImmediate();
      expect(await db.selectFrom("sponsor_forces").select("due_at").execute()).to.deep.equal([{ due_at: 60_000n }]);
      return times;
    };
    expect(await submissions(limited, undefined, { status: "executed" })).to.deep.equal([0, 15_000, 30_000]);
    expect(await submissions(limited, limited, limited, limited)).to.deep.equal([0, 15_000, 30_000, 45_000]);
    expect(await submissions({ error: "NONCE_USED" })).to.deep.equal([0]);
  });
});

describe("Sponsor: gas budget for forcing players' moves through the L1 queue", () => {
  const WAGER = 3n * GWEI;

  /** The budget pays for twenty moves, each of which costs a third of the site's wager. */
  async function scene() {
    const db = await openTables(openSqlite(":memory:"));
    const clock = { now: () => 0, monotonic: () => 0 };
    const config = { ...sponsorSettings.parse({}), dailyGas: 20n * GWEI, stake: WAGER };
    const seen = { value: 0n, client: "", reads: 0, moves: 0 };
    const forces = new Forces({
      db,
      clock,
      config,
      budget: new Budget(db, config, clock),
      sequencer: { submit: async () => [] },
      runner: { between: async () => ({ result: { value: seen.value, client: seen.client } }) },
      account: {
        view: async () => {
          seen.reads++;
          return 0n;
        },
        costOf: async () => GWEI,
        spare: async () => GWEI,
      },
    } as unknown as SponsorDeps);
    /** Requests 30 moves at tables with the given wager, and returns how many were accepted. */
    const accepted = async (value: bigint, seat?: string): Promise<number> => {
      let count = 0;
      for (let move = 0; move < 30; move++) {
        const transaction = { kind: "SessionMove", session: ++seen.moves, player: 0, move: new Uint8Array() } as const;
        Object.assign(seen, { value, client: seat ?? `seat ${seen.moves}` });
        await forces
          .request(hexlify(encodeSigned({ transaction, signature: new Uint8Array(64) })), new AbortController().signal)
          .then(
            () => count++,
            ({ code }: HttpError) => expect(code).to.equal("BUDGET_SPENT"),
          );
      }
      return count;
    };
    return { seen, accepted };
  }

  it("spends at most half of the budget on games below the site's standard wager, and keeps the rest for games with that wager [SPONSOR-7]", async () => {
    const { accepted } = await scene();
    expect([await accepted(0n), await accepted(1n), await accepted(WAGER - 1n), await accepted(WAGER)]).to.deep.equal([
      5, 0, 5, 10,
    ]);
  });

  it("treats a player's game as having no wager once forcing that player's moves has cost more gas than the wager is worth [SPONSOR-7]", async () => {
    const { accepted } = await scene();
    expect([await accepted(WAGER, "one seat"), await accepted(WAGER)]).to.deep.equal([5, 15]);
  });

  it("reads the L1 queue price only once for many requests [SPONSOR-8]", async () => {
    const { seen, accepted } = await scene();
    await accepted(WAGER);
    expect(seen.reads).to.equal(1);
  });
});
