import { expect } from "chai";
import { Wallet } from "ethers";
import type { HttpError } from "../../../runtime/http/httpError";
import { openSqlite } from "../../../runtime/sql/sqlite";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import type { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import { SdkError } from "../../../sdk/errors";
import { Budget } from "../../../services/sponsor/budget";
import { Onboarding } from "../../../services/sponsor/onboarding";
import { sponsorSettings } from "../../../services/sponsor/sponsorConfig";
import type { SponsorDeps } from "../../../services/sponsor/sponsorDeps";
import { openTables } from "../../../services/sponsor/sponsorTables";
import { VENUE, walletOf, withScene, type Scene } from "../../support/scenes/layer2Scene";

const FUNDS = 10n ** 18n;
const DAY_MS = 86_400_000;
const funded = (use: (scene: Scene) => Promise<void>) => withScene(() => undefined, FUNDS, use);

describe("The sponsor's guests", () => {
  const config = { ...sponsorSettings.parse({}), games: [], stake: 1_000n };
  let now = 0;

  /** Returns the guests' duties of two processes with one database and one purse. */
  async function twoProcesses({ api }: Pick<Scene, "api">, chainId: bigint) {
    const clock = { now: () => now, monotonic: () => now };
    const budget = new Budget(await openTables(openSqlite(":memory:")), config, clock);
    const deps = { config, budget, clock, sequencer: api } as unknown as SponsorDeps;
    const signer = await walletSigner(walletOf(0), VENUE);
    return [new Onboarding(deps, signer, chainId), new Onboarding(deps, signer, chainId), budget] as const;
  }
  const amountsOf = async ({ api }: Scene, owner: string) =>
    (await api.accountsOf(owner.toLowerCase())).flatMap(({ balances }) => balances.map(({ amount }) => amount));
  const outcomeOf = (asked: Promise<bigint>) => asked.catch(({ code }: HttpError) => code);

  it("get an account and no gift on BSC [SPONSOR-3]", () =>
    funded(async (scene) => {
      const [[onboarding], { address }] = [await twoProcesses(scene, 56n), Wallet.createRandom()];
      const responses = [await onboarding.welcome(address, "a"), await outcomeOf(onboarding.welcome(address, "a"))];
      expect([responses, await amountsOf(scene, address)]).to.deep.equal([[1n, "ALREADY_FUNDED"], [1n]]);
    }));

  it("get one gift each from two processes that are asked at once [SPONSOR-3]", () =>
    funded(async (scene) => {
      const [one, other] = await twoProcesses(scene, 97n);
      const [ada, bob, eve] = [1, 2, 3].map(() => Wallet.createRandom().address) as [string, string, string];
      await Promise.all([one, other].map((each) => outcomeOf(each.welcome(ada, "a"))));
      await Promise.all([one.welcome(bob, "b"), other.welcome(eve, "e")]);
      for (const guest of [ada, bob, eve]) expect(await amountsOf(scene, guest)).to.deep.equal([config.gift]);
    }));

  it("are charged for a gift whose answer is lost, and not for one that is refused", () =>
    funded(async ({ api }) => {
      const submits: SequencerApi["submit"][] = [
        (signed) => api.submit(signed).then(() => Promise.reject(new SdkError("SEQUENCER_UNAVAILABLE"))),
        ([signed]) => api.submit([signed!.fill(0, -8)]),
        () => api.submit([]),
      ];
      const charged: bigint[] = [];
      for (const submit of submits) {
        const [onboarding, , budget] = await twoProcesses({ api: Object.assign(Object.create(api), { submit }) }, 97n);
        expect(await outcomeOf(onboarding.welcome(Wallet.createRandom().address, "a"))).to.equal("BUSY");
        charged.push(budget.limit("gifts", "a") - (await budget.left("gifts", "a")));
      }
      expect(charged).to.deep.equal([config.gift, 0n, 0n]);
    }));

  it("get a purse whose deposit a reorg has dropped: its key goes to the sender once more", async () => {
    const keys: string[] = [];
    const send = async (key: string) => ({ known: keys.push(key) > 1, outcome: { succeeded: true } });
    const deps = {
      ...{ config, budget: { day: 3n }, clock: { monotonic: () => now }, log: { info() {} } },
      ...{ runner: { between: async () => true }, sequencer: { accountsOf: async () => [] } },
      account: { address: walletOf(0).address, send, spare: async () => FUNDS, view: async () => 1n },
    };
    const onboarding = new Onboarding(deps as unknown as SponsorDeps, await walletSigner(walletOf(0), VENUE), 97n);
    await onboarding.watch();
    const sent: number[] = [];
    for (now of [0, 1_000, 30_000, 90_000]) {
      await onboarding.step(new AbortController().signal);
      sent.push(keys.length);
    }
    expect([sent, keys]).to.deep.equal([
      [1, 1, 2, 2],
      ["purse 3", "purse 3"],
    ]);
  });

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
