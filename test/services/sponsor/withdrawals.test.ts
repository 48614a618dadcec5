import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { RpcBudget, TOTAL_CALLS_PER_SECOND, type Caller } from "../../../runtime/chain/endpoints/visitorRpc";
import type { HttpError } from "../../../runtime/http/httpError";
import { openSqlite } from "../../../runtime/sql/sqlite";
import { Budget } from "../../../services/sponsor/budget";
import { Withdrawals } from "../../../services/sponsor/withdrawals";
import { sponsorSettings } from "../../../services/sponsor/sponsorConfig";
import type { SponsorDeps } from "../../../services/sponsor/sponsorDeps";
import { GWEI, openTables } from "../../../services/sponsor/sponsorTables";

const OPEN_SECONDS = 86_400n;
const POSTED_AT = 1_000_000n;

describe("Sponsor: fast withdrawals", () => {
  /** Largest advance if the first waiting entry was this old when the latest batch was posted. */
  function maxWith(age: bigint, { frozen = false, isCurrent = true } = {}): Promise<bigint> {
    const head = { number: 9n, postedAt: POSTED_AT, queue: 128n, queueLength: 200n, frozen };
    const readers = {
      domain: async () => ({ openSeconds: OPEN_SECONDS }),
      view: { entry: async () => ({ queuedAt: POSTED_AT - age }), delay: async () => 0n },
    };
    const between = async (read: (node: object) => unknown) => read({ isCurrent, at: { head, headHash: "0x09" } });
    const deps = {
      runner: { readers, between },
      account: { spare: async () => 7n },
      budget: { left: async () => 0n },
      config: { maxFastWithdrawal: 9n },
    };
    return new Withdrawals(deps as unknown as SponsorDeps).max(new AbortController().signal);
  }

  it("offers no fast withdrawal if an overdue L1 queue entry could freeze the rollup before the latest batch is final [SPONSOR-1]", async () => {
    // The next entry can count as up to 60 seconds older than this one.
    const ages = [OPEN_SECONDS - 61n, OPEN_SECONDS - 60n, OPEN_SECONDS];
    expect(await Promise.all(ages.map((age) => maxWith(age)))).to.deep.equal([7n, 0n, 0n]);
  });

  it("offers no fast withdrawal if the rollup is frozen, or if the sponsor has not verified the latest batch", async () => {
    expect([await maxWith(0n, { frozen: true }), await maxWith(0n, { isCurrent: false })]).to.deep.equal([0n, 0n]);
  });
});

describe("Sponsor: requests to claim a withdrawal", () => {
  const WAGER = 1_000n;

  /** The budget pays for eight claims. Withdrawals at leaves below 1,000 are tiny, and the others are large. */
  async function scene(isClaimed: boolean) {
    const db = await openTables(openSqlite(":memory:"));
    const clock = { now: () => 0, monotonic: () => 0 };
    const config = { ...sponsorSettings.parse({}), dailyGas: 8n * GWEI, stake: WAGER };
    const committedLeaf = (index: number) => ({
      kind: "Exit",
      owner: new Uint8Array(20),
      receiver: new Uint8Array(20),
      asset: 0,
      account: 1,
      nonce: 0n,
      amount: index < 1_000 ? 1n : WAGER,
      fee: 0n,
      fillDeadline: BigInt(index),
    });
    const node = { at: {}, replica: { ledger: { committedLeaf }, final: { batch: { state: { nextLeaf: 0 } } } } };
    const seen = { reads: 0 };
    const rpc = new RpcBudget("sponsor", TOTAL_CALLS_PER_SECOND, clock);
    const forVisitor = (caller: Caller) => ({
      view: async () => {
        rpc.spend(caller);
        seen.reads++;
        return [ZeroAddress, isClaimed];
      },
    });
    const withdrawals = new Withdrawals({
      db,
      clock,
      config,
      budget: new Budget(db, config, clock),
      account: { costOf: async () => GWEI, forVisitor },
      runner: { between: async (read: (node: object) => unknown) => read(node) },
    } as unknown as SponsorDeps);
    const claim = (leaf: number) =>
      withdrawals.request(leaf, new AbortController().signal).then(
        () => "OK",
        (error: HttpError) => error.code ?? error,
      );
    return { seen, claim };
  }

  it("spends at most a quarter of the gas budget on tiny withdrawals, and still accepts large ones afterwards [SPONSOR-7]", async () => {
    const { claim } = await scene(false);
    const codes = [] as string[];
    for (const leaf of [1, 2, 3, 1_000]) codes.push(await claim(leaf));
    expect(codes).to.deep.equal(["OK", "OK", "BUDGET_SPENT", "OK"]);
  });

  it("reads an already claimed withdrawal once for concurrent requests, and serves a large one while tiny ones are rate-limited [SPONSOR-8]", async () => {
    const { seen, claim } = await scene(true);
    await Promise.all([1, 1, 1].map(claim));
    expect(seen.reads).to.equal(1);
    for (let leaf = 1; leaf < 300; leaf++) await claim(leaf);
    expect([await claim(300), await claim(1_000)]).to.deep.equal(["RATE_LIMITED", "OK"]);
  });
});
