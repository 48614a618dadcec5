import { expect } from "chai";
import { Wallet } from "ethers";
import type { HttpError } from "../../../runtime/http/httpError";
import { openSqlite } from "../../../runtime/sql/sqlite";
import { walletSigner } from "../../../sdk/layer2/ledgerSigner";
import { Budget } from "../../../services/sponsor/budget";
import { Guests } from "../../../services/sponsor/guests";
import { sponsorSettings } from "../../../services/sponsor/sponsorConfig";
import type { SponsorDeps } from "../../../services/sponsor/sponsorDeps";
import { openTables } from "../../../services/sponsor/sponsorTables";
import { VENUE, walletOf, withScene, type Scene } from "../../support/scenes/layer2Scene";

const FUNDS = 10n ** 18n;
const DAY_MS = 86_400_000;

describe("The sponsor's guests", () => {
  const config = { ...sponsorSettings.parse({}), games: [], stake: 1_000n };
  let now = 0;

  /** Returns the guests' duties of two processes with one database and one purse. */
  async function twoProcesses({ api }: Scene, chainId: bigint) {
    const clock = { now: () => now, monotonic: () => now };
    const budget = new Budget(await openTables(openSqlite(":memory:")), config, clock);
    const deps = { config, budget, clock, sequencer: api } as unknown as SponsorDeps;
    const signer = await walletSigner(walletOf(0), VENUE);
    return [new Guests(deps, signer, chainId), new Guests(deps, signer, chainId)] as const;
  }
  const amountsOf = async ({ api }: Scene, owner: string) =>
    (await api.accountsOf(owner.toLowerCase())).flatMap(({ balances }) => balances.map(({ amount }) => amount));
  const outcomeOf = (asked: Promise<bigint>) => asked.catch(({ code }: HttpError) => code);

  it("get an account and no gift on BSC", () =>
    withScene(
      () => undefined,
      FUNDS,
      async (scene) => {
        const [[guests], { address }] = [await twoProcesses(scene, 56n), Wallet.createRandom()];
        const answers = [await guests.welcome(address, "a"), await outcomeOf(guests.welcome(address, "a"))];
        expect([answers, await amountsOf(scene, address)]).to.deep.equal([[1n, "ENOUGH_COINS"], [1n]]);
      },
    ));

  it("get one gift each from two processes that are asked at once", () =>
    withScene(
      () => undefined,
      FUNDS,
      async (scene) => {
        const [one, other] = await twoProcesses(scene, 97n);
        const [ada, bob, eve] = [1, 2, 3].map(() => Wallet.createRandom().address) as [string, string, string];
        await Promise.all([one, other].map((each) => outcomeOf(each.welcome(ada, "a"))));
        await Promise.all([one.welcome(bob, "b"), other.welcome(eve, "e")]);
        for (const guest of [ada, bob, eve]) expect(await amountsOf(scene, guest)).to.deep.equal([config.gift]);
      },
    ));

  it("have a new limit on the next day", async () => {
    const db = await openTables(openSqlite(":memory:"));
    const budget = new Budget(db, config, { now: () => now });
    await budget.spend("gifts", "a", budget.limit("gifts", "a"));
    const covered = () => Promise.all([budget.covers("gifts", "a", 1n), budget.covers("forces", "a", 1n)]);
    expect(await covered()).to.deep.equal([false, true]);
    now += DAY_MS;
    expect(await covered()).to.deep.equal([true, true]);
    await budget.spend("gifts", "b", 1n);
    expect(await db.selectFrom("sponsor_spending").select("client").execute()).to.have.lengthOf(2);
  });
});
