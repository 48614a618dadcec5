import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { getBytes, hexlify, parseEther } from "ethers";
import fastify from "fastify";
import { ethers } from "hardhat";
import type { Deployment } from "../../../deploy/deployment";
import { freePort } from "../../../devnet/nodes/nodes";
import { exitFee, type QuestProgress } from "../../../protocol/api/siteNetwork";
import { wordToHex } from "../../../protocol/hex";
import { nameConsent } from "../../../protocol/apps/people/nameClaims";
import { nodeOf } from "../../../protocol/names";
import { withGasMargin } from "../../../protocol/gasMargin";
import { PRICE_MARGIN } from "../../../protocol/layer2/l1QueueFee";
import { RESERVE_GAS } from "../../../runtime/txManager/fees/gasLimit";
import { Tokens, loadTokenSecret } from "../../../runtime/http/tokens";
import { createLog } from "../../../runtime/log/log";
import type { ReadinessReport } from "../../../runtime/metrics/readiness";
import { openSqlite } from "../../../runtime/sql/sqlite";
import { mined } from "../../../sdk/chain/mined";
import { exitBytes, fillOffer, type Exit } from "../../../sdk/layer2/exit";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import { RollupClient } from "../../../sdk/layer2/rollupClient";
import { SequencerApi, type L2Session } from "../../../sdk/layer2/sequencerApi";
import { PostedApi } from "../../../sdk/site/postedApi";
import { GWEI, openTables } from "../../../services/sponsor/sponsorTables";
import { startSponsor } from "../../../services/sponsor/startSponsor";
import type { SiteConfig } from "../../../services/supervisor/siteConfig";
import type { Rollup, RollupVault } from "../../../typechain-types";
import { idOf, params } from "../../support/contracts/assets";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { buyName } from "../../support/scenes/buyName";
import { startLayer2, type RunningLayer2 } from "../../support/scenes/layer2";
import { startRemoteSigner, type RemoteSigner } from "../../support/scenes/signerStub";
import { hardhatChain, siteOf } from "../../support/scenes/siteFile";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";
import { running } from "../../tasks/support";
import { randomWallet } from "../../support/randomWallet";

const POLL_MS = 150;
const GIFT = parseEther("1");
const FIXED_FEE = parseEther("0.001");
/** An address gets three gifts, and all together fifteen. */
const LIMITS = { gift: 1, dailyGifts: 15, ipPercent: 20, dailyGas: 1, exitFee: 0.001, maxFastWithdrawal: 0.5 };

describe("Sponsor service: end to end", () => {
  const key = randomWallet();
  const warnings: string[] = [];
  /** Passes the sponsor's requests on to the sequencer, unless that is down for it. */
  const relay = fastify({ forceCloseConnections: true });
  let isDown = false;
  let layer2: RunningLayer2;
  let endpoint: InProcessEndpoint;
  let site: SiteConfig;
  let api: SequencerApi;
  let client: RollupClient;
  let rollup: Rollup;
  let vault: RollupVault;
  let sponsor: { readonly url: string; stop(): Promise<void> };
  let games: NonNullable<Deployment["games"]>;
  let chains: ReturnType<typeof hardhatChain>[];
  let deployment: Deployment;
  /** Holds the sponsor's key, with which it signs both transactions and layer 2 transfers. */
  let signer: RemoteSigner;
  /** Runs after the chain has estimated a call's gas, and before the sponsor receives the estimate. */
  let onEstimate: ((call: string) => Promise<void>) | undefined;
  let clients = 0;

  async function start(changes = {}): Promise<void> {
    const log = createLog({ operator: "sponsor", level: "warn" }, { write: (line) => void warnings.push(line) });
    const { address: url, parts, closables } = await startSponsor({ ...site.sponsor, games: [1], ...changes }, log);
    const end = new AbortController();
    const working = Promise.all(parts.map((part) => part(end.signal)));
    const stop = async (): Promise<void> => {
      if (end.signal.aborted) return;
      end.abort();
      await working;
      for (const { close } of closables) await close();
    };
    sponsor = { url, stop };
  }
  const restart = (changes = {}) => sponsor.stop().then(() => start(changes));

  /** The options of a wait for the sponsor. */
  const WAIT = { minPause: POLL_MS, details: () => warnings.slice(-3).join("") };

  /** Returns the code of the sponsor's answer. */
  async function post(name: string, body: object, from = `10.1.${clients >> 8}.${clients & 255}`): Promise<string> {
    const token = new Tokens(loadTokenSecret(site.tokenSecretFile)).issue(`client:${++clients}`, 60);
    const headers = { "content-type": "application/json", "x-forwarded-for": from, authorization: `Bearer ${token}` };
    const response = await fetch(`${sponsor.url}/sponsor/${name}`, {
      method: "POST",
      headers,
      body: JSON.stringify(body),
    });
    return ((await response.json()) as { readonly error?: string }).error ?? "OK";
  }
  const readiness = async () => (await (await fetch(`${sponsor.url}/ready`)).json()) as ReadinessReport;
  const balancesOf = async (owner: string) =>
    (await api.accountsOf(owner.toLowerCase())).flatMap(({ balances }) => balances);

  async function guest() {
    const wallet = randomWallet();
    expect(await post("fund", { address: wallet.address })).to.equal("OK");
    const [balance] = await balancesOf(wallet.address);
    const signer = await walletSigner(wallet, { chainId: 31_337n, rollup: await rollup.getAddress() });
    return { signer, balance: balance!, account: new L2Account(api, balance!.account, signer) };
  }

  /** A guest that several tests share, because the day's gifts are limited. */
  let shared: ReturnType<typeof guest> | undefined;
  const sharedGuest = () => {
    shared ??= guest();
    return shared;
  };

  async function withdraw({ account, balance }: Awaited<ReturnType<typeof guest>>, coins: string, hasFee = true) {
    const amount = parseEther(coins);
    const offer = fillOffer(hasFee ? exitFee(amount, FIXED_FEE) : 0n, await client.time());
    return (await account.withdraw(balance, amount, randomWallet().address, offer)).exit;
  }
  const received = ({ receiver }: Exit): Promise<bigint> => ethers.provider.getBalance(receiver);
  const filled = (exit: Exit) =>
    until("the sponsor advances the withdrawal", async () => (await client.fillOf(exit)).payer === key.address, WAIT);
  const claimed = (exit: Exit) =>
    until("the sponsor claims the withdrawal", async () => (await client.fillOf(exit)).claimed, WAIT);

  before(async () => {
    const { deployment: deployed, file } = await running();
    deployment = deployed;
    layer2 = await startLayer2(deployment);
    endpoint = await startInProcessEndpoint(async (method, result, [call]) => {
      if (method === "eth_estimateGas") await onEstimate?.(JSON.stringify(call));
      return result;
    });
    ({ rollup, vault } = deployment.rollup!);
    games = deployment.games!;
    api = new SequencerApi(layer2.url, fetch);
    client = new RollupClient({ rollup: `${rollup.target}`, vault: `${vault.target}` }, ethers.provider);
    relay.all("/*", async ({ method, url, body }, reply) => {
      if (isDown) return reply.status(502).send();
      const sent = { method, headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
      const response = await fetch(layer2.url + url, sent);
      return reply.status(response.status).send(await response.text());
    });
    signer = await startRemoteSigner(key);
    chains = [{ ...hardhatChain(file, endpoint.url), pollMs: POLL_MS }];
    site = siteOf({
      chains,
      stake: 0.1,
      pollMs: POLL_MS,
      peers: {},
      sequencer: await relay.listen({ host: "127.0.0.1", port: 0 }),
      sponsor: { ...LIMITS, forceAfterSeconds: 1, port: await freePort(), sender: signer.source },
    });
    await start();
  });
  afterEach(() => {
    isDown = false;
  });
  after(async () => {
    await sponsor?.stop();
    await Promise.all([relay.close(), layer2?.stop(), endpoint?.stop(), signer?.stop()]);
  });

  it("reports the address to fund while its balance is low, then lists its games on L2 and deposits once despite a restart", async () => {
    await until(
      "the sponsor reports its low balance",
      async () => (await readiness()).reasons.join().includes(`balance is too low: send ${key.address}`),
      WAIT,
    );
    expect(await post("fund", { address: randomWallet().address })).to.equal("SPONSOR_BALANCE_LOW");
    await setBalance(key.address, parseEther("100"));
    await restart();
    await until("the sponsor deposits into the vault", async () => (await vault.heldOf(0)) > 0n, WAIT);
    await restart();
    await until("the sponsor is ready", async () => (await readiness()).ready, WAIT);
    expect([await vault.heldOf(0), (await api.games()).map(({ gameId }) => gameId)]).to.deep.equal([
      15n * GIFT + GWEI,
      [1n],
    ]);
  });

  it("gives a player one welcome gift, and rejects concurrent duplicates with ALREADY_FUNDED", async () => {
    const { address } = randomWallet();
    const responses = await Promise.all([1, 2, 3].map(() => post("fund", { address })));
    expect(responses.sort()).to.deep.equal(["ALREADY_FUNDED", "ALREADY_FUNDED", "OK"]);
    expect((await balancesOf(address)).map(({ amount }) => amount)).to.deep.equal([GIFT]);
  });

  it("fills a fast withdrawal once, even while the sequencer is unavailable, and is repaid after the challenge period [SPONSOR-1]", async () => {
    const ada = await sharedGuest();
    isDown = true;
    const exit = await withdraw(ada, "0.4");
    await filled(exit);
    await restart();
    const before = await ethers.provider.getBalance(key.address);
    await layer2.passTime(await rollup.CHALLENGE_SECONDS());
    await claimed(exit);
    expect(await received(exit)).to.equal(parseEther("0.3986"));
    expect((await ethers.provider.getBalance(key.address)) - before).to.be.within(exit.amount - exit.fee, exit.amount);
  });

  it("does not fill a fast withdrawal that is in its database but not in the rollup state that it verified [SPONSOR-1]", async () => {
    const ada = await guest();
    const real = await withdraw(ada, "0.1", false);
    const invented = { ...real, ...fillOffer(real.amount / 10n, await client.time()) };
    const engine = openSqlite((site.sponsor.relayer.store as { readonly sqlite: string }).sqlite);
    const row = { leaf: BigInt(real.index), bytes: exitBytes(invented), gwei: 1n, state: "offered" } as const;
    await sponsor.stop();
    await (await openTables(engine)).insertInto("sponsor_exits").values(row).execute();
    await engine.close().then(() => start());
    await filled(await withdraw(ada, "0.1"));
    expect(await received(real)).to.equal(0n);
  });

  it("refuses to start with a database that it has used for another rollup", async () => {
    await sponsor.stop();
    const { relayer } = site.sponsor;
    const redeployed = { ...relayer.rollup, address: randomWallet().address, directory: temporaryFolder("sponsor-") };
    const error = await start({ relayer: { ...relayer, rollup: redeployed } }).catch((thrown: unknown) => thrown);
    await start();
    expect(error).to.have.property("code", "STORE_INCOMPATIBLE");
  });

  it("claims finalized withdrawals that it could not pay out early, but claims one that offers no fee only on request", async () => {
    const ada = await guest();
    const unasked = await withdraw(ada, "0.1", false);
    const asked = await withdraw(ada, "0.1", false);
    const large = await withdraw(ada, "0.6");
    // The vault would still accept this fill, but its deadline is too close for the sponsor.
    const offer = { fee: parseEther("0.01"), fillDeadline: (await client.time()) + 300n };
    const { exit: late } = await ada.account.withdraw(ada.balance, parseEther("0.05"), randomWallet().address, offer);
    await filled(await withdraw(ada, "0.1"));
    expect(await (await fetch(`${sponsor.url}/sponsor/fast-withdrawals`)).json()).to.deep.equal({
      max: `${parseEther("0.5")}`,
    });
    expect([
      await post("claims", { leaf: asked.index }),
      await post("claims", { leaf: ada.balance.index }),
    ]).to.deep.equal(["OK", "UNKNOWN_EXIT"]);
    await layer2.passTime(await rollup.CHALLENGE_SECONDS());
    await Promise.all([asked, large, late].map(claimed));
    expect(await received(late)).to.equal(late.amount);
    expect(await Promise.all([unasked, asked, large].map(received))).to.deep.equal([0n, asked.amount, large.amount]);
  });

  it("skips a second fast withdrawal that it cannot afford, and fills it once it has the funds [SPONSOR-5]", async () => {
    await setBalance(key.address, RESERVE_GAS * site.chains[0].maxGasPrice + parseEther("0.5"));
    const ada = await guest();
    await sponsor.stop();
    const large = await withdraw(ada, "0.4");
    const small = await withdraw(ada, "0.3");
    await until(
      "the small withdrawal is posted",
      async () => (await api.proof(small.index, "posted")) !== undefined,
      WAIT,
    );
    await start();
    await filled(large);
    await filled(await withdraw(ada, "0.05"));
    expect(await received(small)).to.equal(0n);
    await setBalance(key.address, parseEther("100"));
    await restart();
    await filled(small);
  });

  it("tracks a player's quest progress across a restart, and claims the reward once the games are final", async () => {
    const { registry, assets, quests } = games;
    const item = idOf("item", 1n);
    const studio = await ethers.getSigner((await registry.gameOf(1)).developer);
    await assets.connect(studio).defineItem(1, params());
    await registry.connect(studio).setOperator(1, quests, true);
    const quest = { gameId: 1, until: 2n ** 32n, played: 0, claims: 9, achievements: 0, item, amount: 1 };
    for (const won of [1, 21]) await quests.connect(studio).defineQuest({ ...quest, won });
    const ada = await guest();
    const bob = await guest();
    // A game counts only if its batch is not older than the quest, and the sequencer can still open a batch with a
    // header that it read earlier. Timestamps never decrease, so all batches after the first new one are new too.
    const { since } = await quests.questOf(1);
    const opensNewBatch = async (): Promise<boolean> => {
      await ada.account.transfer(ada.balance.index, bob.balance.index, 1n, { receiver: bob.signer.address, asset: 0 });
      const { pending } = await api.info();
      return pending.time !== undefined && pending.time >= since;
    };
    await layer2.passTime(61n);
    await until("a batch is as new as the quest", opensNewBatch, WAIT);
    const [game] = await api.games();
    const terms = { players: 2, moveSeconds: 3_600, lifeSeconds: 720_000, setup: new Uint8Array(), stake: 0n };
    const startBy = (await client.time()) + 600n;
    const { session } = await ada.account.openSession(ada.balance.index, { ...terms, game: game!, startBy });
    const count = (number: number, seat: number) => post("quests", { quest: number, leaf: session.index, seat });
    expect(await count(1, 0)).to.equal("UNKNOWN_TABLE");
    await bob.account.joinSession(session, bob.balance.index, startBy);
    expect([await count(1, 0), await count(1, 1), await count(2, 0), await count(3, 0)]).to.deep.equal([
      "OK",
      "OK",
      "NOT_SPONSORED",
      "NOT_SPONSORED",
    ]);
    const progressOf = async ({ signer }: typeof ada) =>
      ((await (await fetch(`${sponsor.url}/sponsor/quests/${signer.address}`)).json()) as QuestProgress[])[0];
    expect(await progressOf(ada)).to.deep.include({ won: 0, pending: [wordToHex(session.opening)] });
    await bob.account.play(session, 1, new Uint8Array());
    await bob.account.settle(session);
    await until("Ada's win counts for the quest", async () => (await progressOf(ada))?.won === 1, WAIT);
    await restart();
    expect(await assets.balanceOf(ada.signer.address, item)).to.equal(0n);
    await layer2.passTime(await rollup.CHALLENGE_SECONDS());
    await until(
      "Ada receives the quest's item",
      async () => (await assets.balanceOf(ada.signer.address, item)) === 1n,
      WAIT,
    );
    expect(await progressOf(bob)).to.deep.equal({ quest: 1, played: 0, won: 0, achievements: "0", pending: [] });

    // The player has never had BNB on layer 1, and deposits the reward with the gas that came with it.
    await until("Ada receives gas", async () => (await ethers.provider.getBalance(ada.signer.address)) > 0n, WAIT);
    const given = await ethers.provider.getBalance(ada.signer.address);
    const player = await ethers.getImpersonatedSigner(ada.signer.address);
    const gasPrice = BigInt(await ethers.provider.send("eth_gasPrice"));
    const own = assets.connect(player);
    const limits = { gasPrice, gasLimit: withGasMargin(await own.setApprovalForAll.estimateGas(vault, true)) };
    const approval = await mined(own.setApprovalForAll(vault, true, limits));
    const value = PRICE_MARGIN * (await rollup.depositPrice());
    const deposit = [item, 1, player, ada.account.index] as const;
    const gasLimit = withGasMargin(await vault.connect(player).depositItems.estimateGas(...deposit, { value }));
    expect(approval.fee + value + gasLimit * gasPrice).to.be.below(given);
    await vault.connect(player).depositItems(...deposit, { value, gasLimit, gasPrice });
    expect(await assets.balanceOf(player, item)).to.equal(0n);
  });

  it("forces a move and a withdrawal through the L1 queue while the sequencer is unavailable, once per nonce [SPONSOR-2]", async () => {
    const ada = await guest();
    const bob = await guest();
    const [game] = await api.games();
    const terms = { players: 2, moveSeconds: 3_600, lifeSeconds: 720_000, setup: new Uint8Array(), stake: 1n };
    const startBy = (await client.time()) + 600n;
    const { session } = await ada.account.openSession(ada.balance.index, { ...terms, game: game!, startBy });
    await bob.account.joinSession(session, bob.balance.index, startBy);
    const seen = (await api.session(session)) as L2Session;
    const move = async ({ account }: typeof ada, player: number, cell: number) => ({
      signed: hexlify(await account.signMove(seen, player, Uint8Array.of(cell))),
    });
    const receiver = getBytes(randomWallet().address);
    const leaving = await bob.account.signOnly({
      kind: "Withdraw",
      from: bob.balance.index,
      amount: 5n,
      receiver,
      fee: 0n,
      fillDeadline: 0n,
    });
    const { queueLength } = await rollup.head();

    isDown = true;
    await until(
      "the sponsor agrees to force the move",
      async () => (await post("forces", await move(ada, 0, 4))) === "OK",
      WAIT,
    );
    const witness = new PostedApi({ origin: sponsor.url, fetcher: fetch }, "sponsor");
    expect((await (await witness.table(session))?.whole())?.players[1]).to.deep.equal(seen.players[1]);
    expect(await witness.table(999_999)).to.equal(undefined);
    const forged = `${hexlify(leaving).slice(0, -8)}00000000`;
    const responses = [
      await move(ada, 0, 5),
      await move(bob, 1, 0),
      { signed: forged },
      { signed: "0x00" },
      { signed: hexlify(leaving) },
    ];
    expect(await Promise.all(responses.map((body) => post("forces", body)))).to.deep.equal([
      "FORCE_ALREADY_PENDING",
      "NOT_APPLICABLE",
      "NOT_APPLICABLE",
      "BAD_REQUEST",
      "OK",
    ]);
    const engine = openSqlite((site.sponsor.relayer.store as { readonly sqlite: string }).sqlite);
    const charged = await (await openTables(engine)).selectFrom("sponsor_spending").select("client").execute();
    await engine.close();
    expect(charged).to.deep.include({ client: `seat 0 of ${session.index} at ${session.opening}` });
    await until(
      "the forced move is executed",
      async () => (await api.session(session))?.players[0]?.nonce === seen.players[0]!.nonce + 1n,
      WAIT,
    );
    await until(
      "the forced transfer is executed",
      async () => (await api.account(bob.balance.account))?.balances[0]?.amount === GIFT - 6n,
      WAIT,
    );
    expect((await rollup.head()).queueLength).to.equal(queueLength + 2n);

    // Illegal moves use up the limit of their own seat, and forged ones use up nothing.
    const current = (await api.session(session)) as L2Session;
    const illegal = hexlify(await bob.account.signMove(current, 1, Uint8Array.of(4)));
    for (let count = 0; count < 30; count++) {
      expect(await post("forces", { signed: `${illegal.slice(0, -8)}00000000` })).to.equal("NOT_APPLICABLE");
    }
    expect(await post("forces", { signed: illegal })).to.equal("NOT_APPLICABLE");
    await until(
      "the illegal move is rate-limited",
      async () => (await post("forces", { signed: illegal })) === "RATE_LIMITED",
      WAIT,
    );

    // The row of the first withdrawal is still there.
    const next = {
      kind: "Withdraw",
      from: bob.balance.index,
      amount: 7n,
      receiver,
      fee: 0n,
      fillDeadline: 0n,
    } as const;
    const signed = hexlify(await new L2Account(api, bob.balance.account, bob.signer).signOnly(next));
    await until(
      "the sponsor agrees to force the next transaction",
      async () => (await post("forces", { signed })) === "OK",
      WAIT,
    );
    await until(
      "the next forced transaction is executed",
      async () => (await api.account(bob.balance.account))?.balances[0]?.amount === GIFT - 13n,
      WAIT,
    );
  });

  it("offers a transaction to the sequencer before forcing it through L1, and releases the reserved gas budget if it is executed", async () => {
    const engine = openSqlite((site.sponsor.relayer.store as { readonly sqlite: string }).sqlite);
    const db = await openTables(engine);
    // The test says when the transaction is due.
    await restart({ forceAfterSeconds: 3_600 });
    const spending = db.selectFrom("sponsor_spending").select("gwei");
    const spent = async () =>
      (await spending.where("client", "=", `balance ${balance.index}`).executeTakeFirst())?.gwei;
    const { account, balance } = await guest();
    const receiver = getBytes(randomWallet().address);
    const signed = await account.signOnly({
      kind: "Withdraw",
      from: balance.index,
      amount: 5n,
      receiver,
      fee: 0n,
      fillDeadline: 0n,
    });
    await until(
      "the sponsor agrees to force the transaction",
      async () => (await post("forces", { signed: hexlify(signed) })) === "OK",
      WAIT,
    );
    expect(await spent()).to.be.above(0n);
    expect(
      await until("the forced transaction has a receipt", () => api.receipt(ethers.keccak256(signed)), WAIT),
    ).to.include({ nonce: 0n });
    await until(
      "the sponsor refuses to force the transaction again",
      async () => (await post("forces", { signed: hexlify(signed) })) === "NOT_APPLICABLE",
      WAIT,
    );
    await db.updateTable("sponsor_forces").set({ due_at: 0n }).execute();
    await until("the charge is refunded", async () => (await spent()) === 0n, WAIT).finally(() => engine.close());
  });

  it("registers one subdomain name per consenting player, only if it owns the parent domain and has budget left [SPONSOR-6]", async () => {
    const names = deployment.names!;
    const ada = randomWallet();
    const bob = randomWallet();
    const nameRequest = async (label: string, player: typeof ada, signer = player) => {
      const deadline = (await time.latest()) + 3_600;
      const { domain, types, message } = nameConsent(31_337, `${names.target}`, nodeOf(`${label}.dice.cos`), deadline);
      return { label, address: player.address, deadline, consent: await signer.signTypedData(domain, types, message) };
    };
    const offer = async (): Promise<unknown> => (await fetch(`${sponsor.url}/sponsor/names`)).json();
    await restart({ domain: "dice" });
    expect([await offer(), await post("names", await nameRequest("ada", ada))]).to.deep.equal([{}, "NO_DOMAIN"]);
    await buyName(deployment, "dice", key.address);
    // A restart discards the cached owner of the domain.
    await restart({ domain: "dice" });
    expect(await offer()).to.deep.equal({ domain: "dice" });
    expect([
      await post("names", await nameRequest("ada", ada)),
      await post("names", await nameRequest("eve", ada)),
    ]).to.deep.equal(["OK", "HAS_NAME"]);
    await until("Ada has her name", async () => (await names.primaryOf(ada.address)) === "ada.dice.cos", WAIT);
    const rejected = [
      await nameRequest("eve", ada),
      await nameRequest("ada", bob),
      await nameRequest("supp0rt", bob),
      await nameRequest("bob", bob, ada),
      { ...(await nameRequest("bob", bob)), consent: "0x" },
    ];
    const codes = await Promise.all(rejected.map((each) => post("names", each)));
    expect(codes).to.deep.equal(["HAS_NAME", "NAME_TAKEN", "NAME_TAKEN", "BAD_CONSENT", "BAD_REQUEST"]);
    await restart({ domain: "dice", dailyGas: 1n });
    expect(await post("names", await nameRequest("bob", bob))).to.equal("BUDGET_SPENT");
    await restart();
  });

  it("enforces the per-IP and total limits on welcome gifts, even after a restart [SPONSOR-4]", async () => {
    const ask = (from: string) => post("fund", { address: randomWallet().address }, from);
    for (const subnet of [1, 2, 3]) expect(await ask(`2001:db8:0:${subnet}::1`)).to.equal("OK");
    await restart();
    expect([
      await ask("2001:db8:0:4::1"),
      await ask("10.2.0.2"),
      await ask("10.2.0.3"),
      await ask("10.2.0.4"),
    ]).to.deep.equal(["IP_RATE_LIMITED", "OK", "OK", "BUDGET_SPENT"]);
    expect(await post("accounts", { address: randomWallet().address }, "2001:db8:0:4::1")).to.equal("OK");
  });

  it("stops offering fast withdrawals once the gas lost on reverted payouts exceeds a separate daily budget [SPONSOR-4]", async () => {
    const ada = await sharedGuest();
    await sponsor.stop();
    const engine = openSqlite((site.sponsor.relayer.store as { readonly sqlite: string }).sqlite);
    const db = await openTables(engine);
    const exit = await withdraw(ada, "0.05");
    onEstimate = async (call) => {
      if (!call.includes(exitBytes(exit).slice(2))) return;
      onEstimate = undefined;
      await vault.fillExit(exitBytes(exit), { value: exit.amount - exit.fee });
    };
    await start();
    const spending = db.selectFrom("sponsor_spending").select("gwei").where("purpose", "=", "reverts");
    const { gwei } = await until("the revert's cost is recorded", () => spending.executeTakeFirst(), WAIT).finally(() =>
      engine.close(),
    );
    expect(warnings.join()).to.include("fast withdrawal reverted");
    await restart({ dailyGas: (gwei - 1n) * GWEI });
    expect(await (await fetch(`${sponsor.url}/sponsor/fast-withdrawals`)).json()).to.deep.equal({ max: "0" });
    // Earlier claims have exceeded a budget of this size, which must not stop a fill that pays for itself.
    await restart({ dailyGas: gwei * GWEI });
    await filled(await withdraw(ada, "0.1"));
    await restart();
  });

  it("claims a fast withdrawal that it filled with its previous key, but not one that another account filled", async () => {
    const ada = await sharedGuest();
    const next = randomWallet();
    await sponsor.stop();
    const foreign = await withdraw(ada, "0.05");
    const own = await withdraw(ada, "0.05");
    await vault.fillExit(exitBytes(foreign), { value: foreign.amount - foreign.fee });
    await start();
    await filled(own);
    await setBalance(next.address, parseEther("1"));
    const nextSigner = await startRemoteSigner(next);
    try {
      const { sender } = siteOf({ chains, sequencer: layer2.url, sponsor: { sender: nextSigner.source } }).sponsor
        .relayer;
      await restart({ relayer: { ...site.sponsor.relayer, sender } });
      await layer2.passTime(await rollup.CHALLENGE_SECONDS());
      await claimed(own);
      expect(await ethers.provider.getTransactionCount(next.address)).to.be.above(0);
      expect((await client.fillOf(foreign)).claimed).to.equal(false);
    } finally {
      await restart();
      await nextSigner.stop();
    }
  });
});
