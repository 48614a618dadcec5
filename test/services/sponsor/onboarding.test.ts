import { expect } from "chai";
import { hexlify, randomBytes } from "ethers";
import type { HttpError } from "../../../runtime/http/httpError";
import type { Key } from "../../../runtime/signers/openKey";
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
import { newGuest } from "../../support/scenes/playScene";
import { startRemoteSigner } from "../../support/scenes/signerStub";
import { randomWallet } from "../../support/randomWallet";

const FUNDS = 10n ** 18n;
const DAY_MS = 86_400_000;
const funded = (use: (scene: Scene) => Promise<void>) => withScene(() => undefined, FUNDS, use);

/** The results of the view functions that the sponsor calls before a deposit. */
const OPEN_VAULT = { areDepositsStopped: false, depositCapOf: 100n * FUNDS, heldOf: 0n, depositPrice: 1n };
type VaultState = typeof OPEN_VAULT;
const viewOf = (vault: VaultState) => async (_abi: unknown, _to: string, name: keyof VaultState) => vault[name];

describe("Sponsor: new player accounts and welcome gifts", () => {
  const config = { ...sponsorSettings.parse({}), games: [], stake: 1_000n };
  let now = 0;

  /** Returns the onboarding duties of two processes with one database and one purse. */
  async function twoProcesses({ api }: Pick<Scene, "api">, chainId: bigint, changes = {}, key: Key = walletOf(0)) {
    const clock = { now: () => now, monotonic: () => now };
    const db = await openTables(openSqlite(":memory:"));
    const budget = new Budget(db, { ...config, ...changes }, clock);
    const deps = { config: { ...config, ...changes }, db, budget, clock, sequencer: api } as unknown as SponsorDeps;
    const signer = await walletSigner(key, VENUE);
    return [new Onboarding(deps, signer, chainId), new Onboarding(deps, signer, chainId), budget] as const;
  }
  const amountsOf = async ({ api }: Scene, owner: string) =>
    (await api.accountsOf(owner.toLowerCase())).flatMap(({ balances }) => balances.map(({ amount }) => amount));
  const outcomeOf = (asked: Promise<unknown>) => asked.catch(({ code }: HttpError) => code);
  let count = 0;
  /** Returns a client with a new token. */
  const client = (address = "a") => ({ id: `client:${count++}`, address });
  const newPlayer = (): string => hexlify(randomBytes(20));

  it("creates one L2 account for a player, and rejects a gift request with NO_GIFT on BSC mainnet [SPONSOR-3]", () =>
    funded(async (scene) => {
      const [onboarding] = await twoProcesses(scene, 56n);
      const { address } = randomWallet();
      const own = client();
      for (const each of [own, own, client()]) await onboarding.open(address, each);
      expect([await outcomeOf(onboarding.fund(address, own)), await amountsOf(scene, address)]).to.deep.equal([
        "NO_GIFT",
        [1n],
      ]);
    }));

  it("allows one account and one gift per proof-of-work client token, even across two sponsor processes [SPONSOR-3]", () =>
    funded(async (scene) => {
      const [one, other] = await twoProcesses(scene, 97n);
      const own = client();
      const ada = newPlayer();
      const bob = newPlayer();
      await one.open(ada, own);
      expect([await outcomeOf(other.open(bob, own)), await outcomeOf(other.fund(bob, own))]).to.deep.equal([
        "TOKEN_USED",
        "TOKEN_USED",
      ]);
      await other.fund(ada, own);
      await other.open(bob, client());
      expect(await outcomeOf(one.fund(bob, own))).to.equal("TOKEN_USED");
      expect([await amountsOf(scene, ada), await amountsOf(scene, bob)]).to.deep.equal([[config.gift + 1n], [1n]]);
    }));

  it("rejects a used proof-of-work token with TOKEN_USED before it queues the request or signs anything", () =>
    funded(async (scene) => {
      const remote = await startRemoteSigner(walletOf(0));
      const [onboarding] = await twoProcesses(scene, 97n, {}, remote.key);
      const used = ["a", "b", "c"].map(client);
      for (const each of used) await onboarding.open(newPlayer(), each);
      const before = remote.requests;
      const flood = used.flatMap((each) =>
        Array.from({ length: 34 }, (_, i) => outcomeOf(onboarding[i % 2 ? "open" : "fund"](newPlayer(), each))),
      );
      const honest = outcomeOf(onboarding.open(newPlayer(), client("d")));
      const codes = await Promise.all([...flood, honest]).finally(remote.stop);
      expect([[...new Set(codes)], remote.requests - before]).to.deep.equal([["TOKEN_USED", undefined], 1]);
    }));

  it("lets one IP address fill only its configured percentage of the queue of sign-up requests", () =>
    funded(async (scene) => {
      // This player has an account, so the requests take places in the queue without using the budget.
      const player = walletOf(0).address.toLowerCase();
      for (const [ipPercent, share] of [
        [20, 40],
        [100, 100],
      ]) {
        const [onboarding] = await twoProcesses(scene, 97n, { ipPercent });
        const asked = Array.from({ length: 100 }, () => outcomeOf(onboarding.open(player, client())));
        expect((await Promise.all(asked)).filter((code) => code === undefined).length).to.equal(share);
        await onboarding.open(player, client());
      }
    }));

  it("rejects requests with BUSY while the remote signer is down, without using up their client tokens", () =>
    funded(async (scene) => {
      const remote = await startRemoteSigner(walletOf(0));
      const [onboarding] = await twoProcesses(scene, 97n, {}, remote.key);
      const own = client();
      const ada = newPlayer();
      remote.isDown = true;
      const queued = [own, client(), client()].map((each) => outcomeOf(onboarding.open(ada, each)));
      expect([await Promise.all(queued), remote.requests]).to.deep.equal([["BUSY", "BUSY", "BUSY"], 1]);
      remote.isDown = false;
      now = now + 3_000;
      await onboarding.open(ada, own).finally(remote.stop);
      expect(await amountsOf(scene, ada)).to.deep.equal([1n]);
    }));

  it("rejects a second gift for the same player with NO_GIFT, even if the balance is below the standard wager [SPONSOR-3]", () =>
    funded(async (scene) => {
      const [one, other] = await twoProcesses(scene, 97n, { stake: 2n * config.gift });
      const ada = newPlayer();
      await one.fund(ada, client());
      expect(await outcomeOf(other.fund(ada, client("b")))).to.equal("NO_GIFT");
    }));

  it("rejects a gift for a guest with NO_GIFT [GUEST-1]", () =>
    funded(async (scene) => {
      const [onboarding] = await twoProcesses(scene, 97n);
      const { address } = await newGuest(scene);
      expect(await outcomeOf(onboarding.fund(address, client()))).to.equal("NO_GIFT");
      expect(await amountsOf(scene, address)).to.deep.equal([1n]);
    }));

  it("gives accounts and gifts to 30 players behind one IP address with the default limits", () =>
    funded(async (scene) => {
      const [onboarding] = await twoProcesses(scene, 97n);
      const gifts = Array.from({ length: 30 }, async () => {
        const pupil = newPlayer();
        const own = client("school");
        return onboarding.open(pupil, own).then(() => onboarding.fund(pupil, own));
      });
      expect(await Promise.all(gifts)).to.deep.equal(Array(30).fill(config.gift));
    }));

  it("batches 30 simultaneous sign-ups into at most three submissions to the sequencer", () =>
    funded(async (scene) => {
      const sizes: number[] = [];
      const submit: SequencerApi["submit"] = (signed) => {
        sizes.push(signed.length);
        return scene.api.submit(signed);
      };
      const [onboarding] = await twoProcesses({ api: Object.assign(Object.create(scene.api), { submit }) }, 56n);
      const players = Array.from({ length: 30 }, newPlayer);
      await Promise.all([...players, ...players.slice(0, 5)].map((player) => onboarding.open(player, client())));
      for (const player of players) expect(await amountsOf(scene, player)).to.deep.equal([1n]);
      expect(sizes.length).to.be.at.most(3);
    }));

  it("creates exactly one account per player when two processes submit sign-ups at the same time", () =>
    funded(async (scene) => {
      const [one, other] = await twoProcesses(scene, 56n);
      const players = Array.from({ length: 9 }, newPlayer);
      await Promise.all(players.map((player, at) => (at < 3 ? one : other).open(player, client())));
      for (const player of players) expect(await amountsOf(scene, player)).to.deep.equal([1n]);
    }));

  it("still creates accounts after the gift budget is spent, up to the daily and per-IP account limits [SPONSOR-4]", () =>
    funded(async (scene) => {
      const [onboarding] = await twoProcesses(scene, 97n, { dailyGifts: 0n, dailyAccounts: 2, accountsPerIp: 1 });
      const codes = [await outcomeOf(onboarding.fund(newPlayer(), client()))];
      for (const address of "aabc") codes.push(await outcomeOf(onboarding.open(newPlayer(), client(address))));
      expect(codes).to.deep.equal(["BUDGET_SPENT", undefined, "IP_RATE_LIMITED", undefined, "BUDGET_SPENT"]);
    }));

  it("rejects a gift with SPONSOR_BALANCE_LOW if it would leave no L2 funds for creating accounts [SPONSOR-4]", () =>
    funded(async (scene) => {
      const [onboarding] = await twoProcesses(scene, 97n, { gift: FUNDS, dailyGifts: 5n * FUNDS });
      expect(await outcomeOf(onboarding.fund(newPlayer(), client()))).to.equal("SPONSOR_BALANCE_LOW");
    }));

  it("lets a player request a gift again if the first transfer never reached the sequencer", () =>
    funded(async ({ api }) => {
      const flaky = Object.assign(Object.create(api), {
        submit: () => Promise.reject(new SdkError("SEQUENCER_UNAVAILABLE")),
      });
      const [onboarding] = await twoProcesses({ api: flaky }, 97n);
      const ada = newPlayer();
      expect(await outcomeOf(onboarding.fund(ada, client()))).to.equal("BUSY");
      delete flaky.submit;
      expect(await onboarding.fund(ada, client())).to.equal(config.gift);
    }));

  for (const [request, amount] of [
    ["open", 1n],
    ["fund", config.gift],
  ] as const) {
    it(`sends only one transfer if a player repeats a request to ${request} an account while the first transfer is still in the sequencer's mempool [SPONSOR-3]`, () =>
      funded(async (scene) => {
        const { api } = scene;
        const waiting: Uint8Array[] = [];
        const overloaded: Pick<SequencerApi, "nonce" | "submit"> = {
          // The sequencer's next nonce counts the transactions in its mempool.
          nonce: async (account) => (await api.nonce(account)) + BigInt(waiting.length),
          async submit(signed) {
            if (waiting.length === 0) {
              waiting.push(...signed);
              throw new SdkError("SEQUENCER_UNAVAILABLE");
            }
            await api.submit(waiting.splice(0));
            return api.submit(signed);
          },
        };
        const [onboarding] = await twoProcesses({ api: Object.assign(Object.create(api), overloaded) }, 97n);
        const ada = newPlayer();
        expect(await outcomeOf(onboarding[request](ada, client()))).to.equal("BUSY");
        await outcomeOf(onboarding[request](ada, client()));
        expect(await amountsOf(scene, ada)).to.deep.equal([amount]);
      }));
  }

  it("sends each player exactly one gift when two processes receive requests at the same time [SPONSOR-3]", () =>
    funded(async (scene) => {
      const [one, other] = await twoProcesses(scene, 97n);
      const [ada, bob, eve] = [1, 2, 3].map(() => randomWallet().address) as [string, string, string];
      await Promise.all([one, other].map((each) => outcomeOf(each.fund(ada, client("a")))));
      await Promise.all([one.fund(bob, client("b")), other.fund(eve, client("e"))]);
      for (const guest of [ada, bob, eve]) expect(await amountsOf(scene, guest)).to.deep.equal([config.gift]);
    }));

  it("charges the budget for a gift if the sequencer's response is lost, but not if the transfer is rejected", () =>
    funded(async ({ api }) => {
      const submits: SequencerApi["submit"][] = [
        (signed) => api.submit(signed).then(() => Promise.reject(new SdkError("SEQUENCER_UNAVAILABLE"))),
        ([signed]) => api.submit([signed!.fill(0, -8)]),
        () => api.submit([]),
      ];
      const charged: bigint[] = [];
      for (const submit of submits) {
        const [onboarding, , budget] = await twoProcesses({ api: Object.assign(Object.create(api), { submit }) }, 97n);
        expect(await outcomeOf(onboarding.fund(randomWallet().address, client("a")))).to.equal("BUSY");
        charged.push(budget.limit("gifts", "a") - (await budget.left("gifts", "a")));
      }
      expect(charged).to.deep.equal([config.gift, 0n, 0n]);
    }));

  it("resubmits the deposit that funds its L2 balance under the same idempotency key if a reorg drops it", async () => {
    const keys: string[] = [];
    const send = async (key: string) => ({ known: keys.push(key) > 1, outcome: { succeeded: true } });
    const deps = {
      config,
      budget: { day: 3n },
      clock: { monotonic: () => now },
      log: { info() {} },
      runner: { between: async () => true },
      sequencer: { accountsOf: async () => [] },
      account: { address: walletOf(0).address, send, spare: async () => FUNDS, view: viewOf(OPEN_VAULT) },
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

  it("refills an empty L2 balance before the first batch is final, but hurries only for a minute", async () => {
    const head = { number: 0n, frozen: false };
    const keys: string[] = [];
    const send = async (key: string) => ({ known: keys.push(key) > 1, outcome: { succeeded: true } });
    const view = viewOf(Object.assign({ head }, OPEN_VAULT));
    const deps: unknown = {
      config,
      budget: { day: 3n },
      clock: { monotonic: () => now },
      log: { info() {} },
      runner: { between: async () => false },
      sequencer: { accountsOf: async () => [] },
      account: { address: walletOf(0).address, send, spare: async () => FUNDS, view },
    };
    const onboarding = new Onboarding(deps as SponsorDeps, await walletSigner(walletOf(0), VENUE), 97n);
    const { signal } = new AbortController();
    await onboarding.watch();
    await onboarding.step(signal);
    expect(keys).to.deep.equal([]);

    head.number = 1n;
    await onboarding.step(signal);
    expect(keys).to.deep.equal(["purse 3"]);
    expect(onboarding.isSettingUp).to.equal(true);
    now += 60_000;
    expect(onboarding.isSettingUp).to.equal(false);
  });

  for (const [error, change] of [
    ["DepositsAreStopped", { areDepositsStopped: true }],
    ["DepositCapExceeded", { heldOf: OPEN_VAULT.depositCapOf }],
  ] as const) {
    it(`waits to refill its L2 balance until the vault no longer rejects deposits with ${error}`, async () => {
      const vault = { ...OPEN_VAULT, ...change };
      const keys: string[] = [];
      const warnings: unknown[] = [];
      const send = async (key: string) => ({ known: keys.push(key) > 1, outcome: { succeeded: true } });
      const deps: unknown = {
        config,
        budget: { day: 3n },
        clock: { monotonic: () => now },
        log: { info() {}, warn: ({ reason }: { reason: string }) => warnings.push(reason) },
        runner: { between: async () => true },
        sequencer: { accountsOf: async () => [] },
        account: { address: walletOf(0).address, send, spare: async () => FUNDS, view: viewOf(vault) },
      };
      const onboarding = new Onboarding(deps as SponsorDeps, await walletSigner(walletOf(0), VENUE), 97n);
      const stepAt = (ms: number) => {
        now = ms;
        return onboarding.step(new AbortController().signal);
      };
      await onboarding.watch();
      for (const ms of [0, 1_000, 30_000]) await stepAt(ms);
      expect(warnings).to.deep.equal([error]);
      expect(() => onboarding.check()).to.throw(error);

      Object.assign(vault, OPEN_VAULT);
      await stepAt(31_000);
      expect(keys).to.deep.equal([]);
      await stepAt(60_000);
      expect(keys).to.deep.equal(["purse 3"]);
    });
  }

  it("reports its own low L1 balance instead of DepositsAreStopped once it could not afford a deposit to L2 anyway", async () => {
    const vault = { ...OPEN_VAULT, areDepositsStopped: true };
    let spare = FUNDS;
    const deps: unknown = {
      config,
      budget: { day: 3n },
      clock: { monotonic: () => now },
      log: { info() {}, warn() {} },
      runner: { between: async () => true },
      sequencer: { accountsOf: async () => [] },
      account: { address: walletOf(0).address, reserve: 0n, spare: async () => spare, view: viewOf(vault) },
    };
    const onboarding = new Onboarding(deps as SponsorDeps, await walletSigner(walletOf(0), VENUE), 97n);
    const { signal } = new AbortController();
    await onboarding.watch();
    await onboarding.step(signal);
    expect(() => onboarding.check()).to.throw("DepositsAreStopped");

    spare = 0n;
    await onboarding.step(signal);
    expect(() => onboarding.check()).to.throw(`if ${walletOf(0).address} has more than`);
  });

  it("keeps a separate daily budget for each purpose, and resets it on the next day", async () => {
    const db = await openTables(openSqlite(":memory:"));
    const budget = new Budget(db, config, { now: () => now });
    await budget.spend("gifts", "a", budget.limit("gifts", "a"));
    const covered = () =>
      Promise.all((["gifts", "names"] as const).map(async (purpose) => (await budget.left(purpose, "a")) > 0n));
    expect(await covered()).to.deep.equal([false, true]);
    now += DAY_MS;
    expect(await covered()).to.deep.equal([true, true]);
    await budget.spend("gifts", "b", 1n);
    expect(await db.selectFrom("sponsor_spending").select("client").execute()).to.have.lengthOf(2);
  });
});
