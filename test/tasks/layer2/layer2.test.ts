import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import { ethers } from "hardhat";
import { impersonateAccount, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { Wallet, ZeroAddress, hexlify, parseEther, type Signer } from "ethers";
import type { Rollup, RollupVault } from "../../../typechain-types";
import { LIVE_CALL_GAS, LIVE_TABLE } from "../../../protocol/game/live";
import { LOAN_TYPES, type Loan } from "../../../protocol/layer2/loan";
import type { SdkError } from "../../../sdk/errors";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { l2Domain } from "../../../sdk/layer2/l2Domain";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import { SequencerApi, type LeafEvidence, type L2Holder, type Receipt } from "../../../sdk/layer2/sequencerApi";
import { Lock } from "../../../sdk/live/lock";
import type { RegisteredGame } from "../../../tasks/game/register";
import type { Deposit } from "../../../tasks/layer2/deposit";
import type { DepositCap } from "../../../tasks/layer2/depositCap";
import type { L2Table } from "../../../tasks/layer2/play";
import type { Withdrawn } from "../../../tasks/layer2/withdraw";
import type { RollupStatus } from "../../../tasks/layer2/contract/showRollup";
import { startLayer2, type RunningLayer2 } from "../../support/scenes/layer2";
import { coreParameters, parts } from "../../support/scenes/deployment";
import { deployed, errorMessageOf, run, running, type TasksFixture, recordingSay } from "../support";
import { temporaryFolder } from "../../support/temporaryFolder";
import { questEvidence } from "../../../sdk/layer2/questEvidence";
import { RollupClient } from "../../../sdk/layer2/rollupClient";
import { sessionContext } from "../../../sdk/layer2/terms";
import { until } from "../../support/until";
import { GUEST_MARK } from "../../../protocol/layer2/guest";
import { SCOPE } from "../../../protocol/layer2/transactions/transactions";
import { TaskError } from "../../../tasks/taskError";
import { errorOf } from "../../support/expectError";
import { namedWallet } from "../../support/namedWallet";

/** Accounts of the local network. */
const ALICE = "10";
const BOB = "11";
const CAROL = "12";
const DAVE = "13";
const ERIN = "14";
const STAKER = "15";
const PAYER = "16";
const TIC_TAC_TOE = "1";

type Args = Readonly<Record<string, unknown>>;

describe("layer2:* tasks", () => {
  let fixture: TasksFixture;
  /** A second deployment on the same chain, whose layer 2 has no sequencer. */
  let idle: TasksFixture;
  let layer2: RunningLayer2;
  let api: SequencerApi;
  let rollup: Rollup;
  let vault: RollupVault;
  let client: RollupClient;
  let accounts: readonly Signer[];

  before(async () => {
    fixture = await running();
    idle = await deployed(await coreParameters());
    layer2 = await startLayer2(fixture.deployment);
    api = new SequencerApi(layer2.url, fetch);
    const { rollup: contracts } = fixture.deployment;
    if (contracts === undefined) throw new Error("not the home chain");
    rollup = await ethers.getContractAt("Rollup", await contracts.rollup.getAddress());
    vault = await ethers.getContractAt("RollupVault", await contracts.vault.getAddress());
    client = new RollupClient({ rollup: await rollup.getAddress(), vault: await vault.getAddress() }, ethers.provider);
    accounts = await ethers.getSigners();
  });
  after(() => layer2?.stop());

  const address = (account: string): Promise<string> => (accounts[Number(account)] as Signer).getAddress();
  const ask = <Result>(name: string, from: string, args: Args = {}): Promise<Result> =>
    run<Result>(fixture.file, name, { from, sequencer: layer2.url, ...args });
  const rejected = (name: string, from: string, args: Args = {}): Promise<string> =>
    errorMessageOf(ask(name, from, args));
  const holderOf = async (account: string): Promise<L2Holder> =>
    (await api.accountsOf((await address(account)).toLowerCase()))[0]!;
  const finalize = async (leaf: number): Promise<void> => {
    await until("the withdrawal is posted", () => api.proof(leaf, "posted"));
    await layer2.passTime(await rollup.CHALLENGE_SECONDS());
    await until("the withdrawal is final", () => api.proof(leaf, "final"));
  };
  const balanceOf = async (account: string, asset = 0): Promise<bigint> => {
    const accounts = await api.accountsOf((await address(account)).toLowerCase());
    return accounts
      .flatMap(({ balances }) => balances.filter((balance) => balance.asset === asset))
      .reduce((sum, { amount }) => sum + amount, 0n);
  };

  describe("layer2:deposit", () => {
    it("deposits for the sender, waits for the L2 credit, and adds a second deposit to the same balance", async () => {
      const held = await ethers.provider.getBalance(vault);
      const first = await ask<Deposit>("layer2:deposit", ALICE, { amount: "2" });
      expect(await balanceOf(ALICE)).to.equal(parseEther("2"));
      const second = await ask<Deposit>("layer2:deposit", ALICE, { amount: "0.5" });
      expect(second).to.deep.equal({ entry: first.entry + 1n, balance: first.balance });
      expect(await balanceOf(ALICE)).to.equal(parseEther("2.5"));
      expect((await ethers.provider.getBalance(vault)) - held).to.equal(parseEther("2.5"));
    });

    it("deposits for another account with --to, and returns without waiting if --wait is 0", async () => {
      const made = await ask<Deposit>("layer2:deposit", ALICE, { amount: "1", to: await address(BOB), wait: "0" });
      expect(made.balance).to.equal(undefined);
      // A second deposit would open another account if the first one had not arrived yet.
      await until("the deposit arrives", () => balanceOf(BOB));
      await ask("layer2:deposit", BOB, { amount: "1" });
      expect(await balanceOf(BOB)).to.equal(parseEther("2"));
    });

    it("refuses a token or a guest as the receiver of any layer 2 payment, by address or by leaf index", async () => {
      const wallet = namedWallet("guest of the layer 2 tasks");
      const guest = wallet.address;
      await ask("layer2:deposit", PAYER, { amount: "1" });
      const { balance } = await ask<Deposit>("layer2:deposit", PAYER, { amount: "0.000001", to: guest });
      const venue = { chainId: (await ethers.provider.getNetwork()).chainId, rollup: await rollup.getAddress() };
      const signer = await walletSigner(wallet, venue);
      const mark = { key: guest, asset: GUEST_MARK, expiry: 2n ** 39n, scope: SCOPE.Games, gameId: 0n, budget: 0n };
      const [account] = await L2Account.of(api, signer);
      await account?.grantKey(mark);
      const cos = fixture.deployment.deploymentFile.contracts.COSToken?.address;
      for (const name of ["layer2:deposit", "layer2:transfer", "layer2:withdraw", "layer2:change-owner"]) {
        for (const to of name === "layer2:transfer" ? [cos, guest, `${balance}`] : [cos, guest]) {
          const { cause } = await errorOf(ask(name, PAYER, { amount: "0.1", to }), TaskError);
          expect(cause, `${name} ${to}`).to.include({ code: "NOT_A_RECEIVER" });
        }
      }
    });

    it("deposits COS into the same L2 account, and approves only the deposited amount", async () => {
      const { token } = fixture.deployment;
      if (token === undefined) throw new Error("not the home chain");
      const rich = await token.ecosystemVault.getAddress();
      await impersonateAccount(rich);
      await setBalance(rich, parseEther("1"));
      await token.cos.connect(await ethers.getSigner(rich)).transfer(await address(ALICE), parseEther("5"));
      await ask("layer2:deposit", ALICE, { amount: "5", asset: "COS" });
      expect(await balanceOf(ALICE, 1)).to.equal(parseEther("5"));
      const owned = await ask<readonly L2Holder[]>("layer2:accounts", ALICE);
      expect(owned.map(({ balances }) => balances.map(({ asset }) => asset))).to.deep.equal([[0, 1]]);
      expect(await token.cos.allowance(await address(ALICE), vault)).to.equal(0n);
      expect(await token.cos.balanceOf(vault)).to.equal(parseEther("5"));
    });

    it("rejects invalid amounts, assets and accounts before it sends a transaction", async () => {
      const nonce = await (accounts[Number(ALICE)] as Signer).getNonce();
      expect(await rejected("layer2:deposit", ALICE, { amount: "0" })).to.contain("--amount 0");
      expect(await rejected("layer2:deposit", ALICE, { amount: "a lot" })).to.contain("--amount a lot");
      expect(await rejected("layer2:deposit", ALICE, { amount: "1", asset: "NONE" })).to.contain("NONE");
      expect(await rejected("layer2:deposit", ALICE, { amount: "1", to: "bob" })).to.contain("--to bob");
      expect(await rejected("layer2:deposit", ALICE, { amount: "1", wait: "long" })).to.contain("--wait");
      expect(await rejected("layer2:deposit", ALICE, { amount: "500000" })).to.contain(
        "insufficient funds for the gas and the value",
      );
      expect(await rejected("layer2:deposit", "99", { amount: "1" })).to.contain("--from 99");
      expect(await (accounts[Number(ALICE)] as Signer).getNonce()).to.equal(nonce);
    });

    it("rejects a sequencer URL that is missing, malformed or unavailable, or that serves another rollup", async () => {
      const none = await errorMessageOf(run(fixture.file, "layer2:deposit", { from: ALICE, amount: "1" }));
      expect(none).to.contain("SEQUENCER_URL");
      const unavailable = await rejected("layer2:deposit", ALICE, { amount: "1", sequencer: "http://127.0.0.1:1" });
      expect(unavailable).to.contain("http://127.0.0.1:1");
      expect(await rejected("layer2:deposit", ALICE, { amount: "1", sequencer: "here" })).to.contain(
        "--sequencer here",
      );
      const foreign = errorMessageOf(
        run(idle.file, "layer2:deposit", { from: ALICE, sequencer: layer2.url, amount: "1" }),
      );
      expect(await foreign).to.contain("serves the rollup");
    });
  });

  describe("layer2:transfer", () => {
    it("transfers to an existing L2 account, to an address without one, and to a balance given by its index", async () => {
      const before = await balanceOf(BOB);
      await ask<Receipt>("layer2:transfer", ALICE, { amount: "0.25", to: await address(BOB) });
      expect(await balanceOf(BOB)).to.equal(before + parseEther("0.25"));
      await ask("layer2:transfer", ALICE, { amount: "0.125", to: await address(CAROL) });
      expect(await balanceOf(CAROL)).to.equal(parseEther("0.125"));
      const [balance] = (await holderOf(CAROL)).balances;
      const receipt = await ask<Receipt>("layer2:transfer", BOB, { amount: "0.125", to: `${balance?.index}` });
      expect(await balanceOf(CAROL)).to.equal(parseEther("0.25"));
      expect((await api.receipt(receipt.hash))?.error).to.equal(undefined);
    });

    it("rejects an excessive or too precise amount, an invalid recipient and a sender without a balance", async () => {
      const to = await address(BOB);
      expect(await rejected("layer2:transfer", ALICE, { amount: "1000", to })).to.contain("2.125");
      expect(await rejected("layer2:transfer", ALICE, { amount: "0.123456789012345678", to })).to.contain(
        "too many digits",
      );
      expect(await rejected("layer2:transfer", ALICE, { amount: "1", to: "bob" })).to.contain("--to bob");
      expect(await rejected("layer2:transfer", ALICE, { amount: "1", to: "0x12" })).to.contain("--to 0x12");
      expect(await rejected("layer2:transfer", DAVE, { amount: "1", to })).to.contain("layer2:deposit");
      expect(await rejected("layer2:transfer", BOB, { amount: "1", to, asset: "COS" })).to.contain("layer2:deposit");
      expect(await rejected("layer2:transfer", ALICE, { amount: "1", to, account: "99" })).to.contain("--account 99");
    });
  });

  describe("layer2:list-game and layer2:play", () => {
    before(async () => {
      await ask("layer2:list-game", ALICE, { game: TIC_TAC_TOE });
      await until("the game is listed", async () => (await api.games())[0]);
    });

    const play = (from: string, session: number, args: Args): Promise<L2Table> =>
      ask<L2Table>("layer2:play", from, { session: `${session}`, ...args });

    it("plays a game with a wager to the end, and pays the pot minus the rake to the winner", async () => {
      const alice = await balanceOf(ALICE);
      const bob = await balanceOf(BOB);
      const opened = await ask<L2Table>("layer2:play", ALICE, { game: TIC_TAC_TOE, stake: "0.5" });
      expect([opened.phase, opened.seat, opened.accounts.length]).to.deep.equal(["waiting", 0, 1]);
      const { session } = opened;
      expect(await errorMessageOf(play(BOB, session, { stake: "0.25" }))).to.contain("0.5 BNB each");
      const joined = await play(BOB, session, { stake: "0.5" });
      expect([joined.phase, joined.seat, joined.turn]).to.deep.equal(["playing", 1, 0]);
      expect(await errorMessageOf(play(BOB, session, { move: "5" }))).to.contain("turn");
      expect(await errorMessageOf(play(ALICE, session, { move: "ten" }))).to.contain("--move ten");
      for (const [from, move] of [
        [ALICE, "1"],
        [BOB, "4"],
        [ALICE, "2"],
        [BOB, "5"],
      ] as const) {
        await play(from, session, { move });
      }
      expect(await errorMessageOf(play(BOB, session, { expire: true }))).to.contain("deadline");
      const over = await play(ALICE, session, { move: "3" });
      expect([over.phase, over.isOver]).to.deep.equal(["over", true]);
      const pot = parseEther("1");
      const paid = (await balanceOf(ALICE)) - alice + ((await balanceOf(BOB)) - bob);
      expect((await balanceOf(BOB)) - bob).to.equal(-parseEther("0.5"));
      // All but the game's share of the pot.
      expect(-paid).to.equal((await feesOf(TIC_TAC_TOE)) % pot);
      expect(await errorMessageOf(play(ALICE, session, { show: true }))).to.contain(`--session ${session}`);
    });

    it("refunds the wager of a player who leaves before the game starts", async () => {
      const { session } = await ask<L2Table>("layer2:play", ALICE, { game: TIC_TAC_TOE, stake: "0.5" });
      const before = await balanceOf(ALICE);
      const left = await play(ALICE, session, { leave: true });
      expect([left.phase, left.isOver]).to.deep.equal(["over", true]);
      expect(await api.session(session)).to.equal(undefined);
      expect((await balanceOf(ALICE)) - before).to.equal(parseEther("0.5"));
    });

    it("opens an invitation-only table with 60-second moves only with --fast, which the joining player must pass too", async () => {
      const terms = { game: TIC_TAC_TOE, moveTime: "60", guests: await address(BOB), allowItems: true, startIn: "500" };
      expect(await rejected("layer2:play", ALICE, terms)).to.contain("--fast");
      expect(await rejected("layer2:play", ALICE, { ...terms, fast: true, stake: "0.5" })).to.contain("0.01 BNB");
      const { session } = await ask<L2Table>("layer2:play", ALICE, { ...terms, fast: true });
      const table = (await api.session(session))!;
      expect(table).to.deep.include({ moveSeconds: 60, guests: opened(terms.guests), items: [0n] });
      expect(table.startBy - (await client.time())).to.be.within(400n, 600n);
      expect(await errorMessageOf(play(CAROL, session, { fast: true }))).to.contain("its seats are reserved");
      expect(await errorMessageOf(play(BOB, session, {}))).to.contain("--fast");
    });

    it("signs a move with --sign, which another account can then force through the L1 queue", async () => {
      const { session } = await ask<L2Table>("layer2:play", ALICE, { game: TIC_TAC_TOE });
      await play(BOB, session, {});
      const { signed, turn } = await play(ALICE, session, { move: "5", sign: true });
      expect(turn).to.equal(0);
      expect(await errorMessageOf(run(fixture.file, "layer2:force", { signed: `${signed}00` }))).to.contain("--signed");
      await run(fixture.file, "layer2:force", { from: DAVE, signed });
      await until("it is Bob's turn", async () => (await play(BOB, session, { show: true })).turn === 1);
    });

    it("shows a session to any account with --show, without joining it", async () => {
      const { session } = await ask<L2Table>("layer2:play", ALICE, { game: TIC_TAC_TOE });
      const seen = await play(BOB, session, { show: true });
      expect([seen.phase, seen.seat, seen.accounts]).to.deep.equal([
        "waiting",
        undefined,
        opened(await address(ALICE)),
      ]);
    });

    const opened = (...owners: readonly string[]): readonly string[] => owners.map((owner) => owner.toLowerCase());
    const feesOf = async (game: string): Promise<bigint> => {
      const leaf = (await api.games()).find(({ gameId }) => gameId === BigInt(game));
      return leaf?.fees ?? 0n;
    };

    it("rejects unlisted games, unknown sessions and invalid table settings with readable errors", async () => {
      expect(await rejected("layer2:play", ALICE))
        .to.contain("--game")
        .and.contain("--session");
      expect(await rejected("layer2:play", ALICE, { game: "1", session: "1" })).to.contain("--game");
      expect(await rejected("layer2:play", ALICE, { game: "2" })).to.contain("layer2:list-game");
      expect(await rejected("layer2:play", ALICE, { game: "1", asset: "COS" })).to.contain("layer2:list-game");
      expect(await rejected("layer2:play", ALICE, { session: "4000000" })).to.contain("--session 4000000");
      expect(await rejected("layer2:play", ALICE, { session: "0" })).to.contain("--session 0");
      expect(await rejected("layer2:play", ALICE, { game: "1", stake: "0.123456789012345678" })).to.contain("--stake");
      expect(await rejected("layer2:play", ALICE, { game: "1", setup: "stone" })).to.contain("--setup stone");
      expect(await rejected("layer2:play", ALICE, { game: "1", moveTime: "59" })).to.contain("--move-time 59");
      expect(await rejected("layer2:play", ALICE, { game: "1", life: "7200" })).to.contain("--life 7200");
      expect(await rejected("layer2:play", ALICE, { game: "1", players: "9" })).to.contain("--players 9");
      expect(await rejected("layer2:play", DAVE, { game: "1" })).to.contain("layer2:deposit");
      expect(await rejected("layer2:list-game", ALICE, { game: "0" })).to.contain("--game 0");
      expect(await rejected("layer2:list-game", ALICE, { game: "77" })).to.contain("77");
    });
  });

  describe("session keys, account ownership and quota delegation", () => {
    it("grants a session key, enforces its wager budget, assigns it to a player's seat, and revokes it", async () => {
      const key = await address(DAVE);
      const account = `${(await holderOf(ALICE)).index}`;
      const keyOf = async () => (await ask<readonly L2Holder[]>("layer2:accounts", ALICE))[0]?.keys[0];
      expect(await rejected("layer2:grant-key", ALICE, { key, scope: "all" })).to.contain("--scope all");
      expect(await rejected("layer2:grant-key", ALICE, { key, scope: "items", game: "1" })).to.contain("--scope items");
      expect(await rejected("layer2:grant-key", ALICE, { key, slot: "5" })).to.contain("--slot 5");
      expect(await rejected("layer2:grant-key", ALICE, { key, game: "999" })).to.contain("--game 999");
      await ask("layer2:grant-key", ALICE, { key, budget: "0.003", game: TIC_TAC_TOE, slot: "1" });
      await ask("layer2:play", DAVE, { account, game: TIC_TAC_TOE, stake: "0.002" });
      expect(await rejected("layer2:play", DAVE, { account, game: TIC_TAC_TOE, stake: "0.002" })).to.contain("BUDGET");
      expect(await keyOf()).to.include({ address: key.toLowerCase(), gameId: 1n, budget: parseEther("0.001") });

      const { session } = await ask<L2Table>("layer2:play", ALICE, { game: TIC_TAC_TOE, stake: "0.001" });
      await ask("layer2:play", ALICE, { session: `${session}`, giveSeat: key });
      expect((await api.session(session))?.players[0]).to.include({ key: key.toLowerCase(), slot: 1 });
      await ask("layer2:revoke-key", ALICE, { key });
      expect(await keyOf()).to.include({ address: ZeroAddress });
      expect(await rejected("layer2:revoke-key", ALICE, { key })).to.contain("no such key");
    });

    it("lists all 40 L2 accounts that another user's deposits created for an address, and changes the owner of the --account one", async () => {
      const owner = await address(ERIN);
      const newOwner = Wallet.createRandom().address;
      for (let count = 1n; count <= 40n; count++) await client.deposit(accounts[Number(BOB)]!, 0, count, owner);
      const all = await until("all 40 accounts are listed", async () => {
        const found = await ask<readonly L2Holder[]>("layer2:accounts", ERIN);
        return found.length === 40 ? found : undefined;
      });
      const { index } = all.at(-2)!;
      expect(await rejected("layer2:change-owner", ERIN, { to: newOwner })).to.contain("--account");
      await ask("layer2:change-owner", ERIN, { to: newOwner, account: `${index}` });
      expect(await api.account(index)).to.include({ owner: newOwner.toLowerCase() });
    });

    it("delegates a staker's free transaction quota to a game or an address, and lists the delegations given and received", async () => {
      const { token, cosStaking } = fixture.deployment;
      const rich = await ethers.getSigner(await token!.ecosystemVault.getAddress());
      const staker = accounts[Number(STAKER)]!;
      await impersonateAccount(rich.address);
      await setBalance(rich.address, parseEther("1"));
      const stake = parseEther("100000");
      await token!.cos.connect(rich).transfer(staker, stake);
      await token!.cos.connect(staker).approve(cosStaking!, stake);
      await cosStaking!.connect(staker).pledge(0, stake, 0);
      expect(await rejected("layer2:lend", STAKER, { percent: "10" })).to.contain("--to or --game");
      expect(await rejected("layer2:lend", STAKER, { percent: "10", game: "999" })).to.contain("--game 999");
      const loan = await ask<Loan>("layer2:lend", STAKER, { percent: "2.5", game: TIC_TAC_TOE });
      expect(loan).to.include({ borrower: ZeroAddress, gameId: 1n, shareBps: 250 });

      const unknown = { ...loan, gameId: 999n };
      const domain = l2Domain({ chainId: 31_337n, rollup: await rollup.getAddress() });
      const signature = await staker.signTypedData(domain, LOAN_TYPES, unknown);
      const rejection = await api.lend(unknown, signature).catch(({ context }: SdkError) => context.error);
      expect(rejection).to.equal("LOAN_REJECTED");

      const borrower = (await address(BOB)).toLowerCase();
      const lender = (await address(STAKER)).toLowerCase();
      const { until: expiry } = await ask<Loan>("layer2:lend", STAKER, { percent: "10", to: borrower });
      const toBob = { lender, borrower, gameId: 0n, shareBps: 1_000, until: expiry };
      const given = [{ ...loan, lender }, toBob];
      expect(await ask("layer2:delegations", STAKER)).to.deep.equal({ given, received: [] });
      const ofBob = await ask("layer2:delegations", STAKER, { owner: borrower });
      expect(ofBob).to.deep.equal({ given: [], received: [toBob] });
    });
  });

  describe("layer2:offer and layer2:buy", () => {
    const royaltyReceiver = Wallet.createRandom().address;
    let item: string;

    before(async () => {
      const { assets, registry } = fixture.deployment.games!;
      const developer = await ethers.getSigner((await registry.gameOf(TIC_TAC_TOE)).developer);
      const own = assets.connect(developer);
      const params = { kind: 1, unique: false, bound: false, cap: 9n, royaltyReceiver, royaltyBps: 1_000, uri: "" };
      const id = await own.defineItem.staticCall(TIC_TAC_TOE, params);
      await own.defineItem(TIC_TAC_TOE, params);
      await own.mint(developer, id, 4n);
      await own.setApprovalForAll(vault, true);
      const { index, owner } = await holderOf(CAROL);
      await client.depositItems(developer, id, 4n, owner, index);
      await until("the item arrives on layer 2", async () => (await api.itemsOf(index)).leaves[0]);
      item = `${id}`;
    });

    it("sells items only at or below the buyer's max price, charges royalties, and sells no more than was offered", async () => {
      const before = await balanceOf(CAROL);
      expect(await rejected("layer2:offer", CAROL, { item, price: "0.125", amount: "5" })).to.contain("--item");
      await ask("layer2:offer", CAROL, { item, price: "0.125", amount: "3" });
      expect(await rejected("layer2:buy", ALICE, { item, price: "0.1" })).to.contain("nobody offers");
      await ask("layer2:buy", ALICE, { item, price: "0.2" });
      await ask("layer2:buy", BOB, { item, price: "0.2", amount: "2" });
      const { royalties, fees } = (await api.marketsOf(BigInt(item)))[0]!;
      expect(royalties).to.equal(parseEther("0.0375"));
      expect((await balanceOf(CAROL)) - before).to.equal(parseEther("0.375") - royalties - fees);
      expect(await rejected("layer2:buy", ALICE, { item, price: "0.2" })).to.contain("nobody offers");
      const { session } = await ask<L2Table>("layer2:play", ALICE, { game: TIC_TAC_TOE, item });
      expect((await api.session(session))?.items).to.deep.equal([BigInt(item)]);
    });

    it("cancels a key's offers however it is revoked, so that they do not return when it is granted again", async () => {
      const key = await address(DAVE);
      const { index } = await holderOf(CAROL);
      const account = `${index}`;
      const offerOf = async () => (await api.offersOf(BigInt(item))).leaves.find((leaf) => leaf.kind === "Item")?.offer;
      const grant = (changes: Args = {}) =>
        ask("layer2:grant-key", CAROL, { key, scope: "items", slot: "1", ...changes });
      const offerAsKey = async (): Promise<void> => {
        await grant();
        await ask("layer2:offer", DAVE, { account, item, price: "0.125" });
        expect(await offerOf()).to.include({ signer: key.toLowerCase() });
      };
      const overwrite = async () => grant({ key: await address(ERIN) });
      const ways: readonly (() => Promise<unknown>)[] = [
        () => ask("layer2:revoke-key", CAROL, { key }),
        () => ask("layer2:revoke-key", DAVE, { account, key }),
        () => overwrite().then(() => ask("layer2:revoke-key", CAROL, { key })),
        () => overwrite().then(() => grant()),
        async () => {
          await grant({ scope: "games" });
          expect(await rejected("layer2:revoke-key", DAVE, { account, key })).to.contain("owner");
          await ask("layer2:revoke-key", CAROL, { key });
        },
      ];
      for (const revoke of ways) {
        await offerAsKey();
        await revoke();
        expect(await offerOf()).to.equal(undefined);
      }

      await offerAsKey();
      await grant({ budget: "1" });
      expect(await offerOf()).to.include({ signer: key.toLowerCase() });
      await ask("layer2:offer", CAROL, { item, price: "0.125" });
      await ask("layer2:revoke-key", CAROL, { key });
      expect(await offerOf()).to.include({ signer: (await address(CAROL)).toLowerCase() });
    });

    it("renews an item's market listing, and sells a private offer only to its designated buyer", async () => {
      const [market] = await api.marketsOf(BigInt(item));
      expect(await ask("layer2:list-item", DAVE, { item })).to.deep.equal(market);
      await ask("layer2:offer", CAROL, { item, price: "0.125", buyer: await address(BOB) });
      expect(await rejected("layer2:buy", ALICE, { item, price: "0.2" })).to.contain("nobody offers");
      await ask("layer2:buy", BOB, { item, price: "0.2" });
    });

    it("withdraws a market's royalties from L2, and pays them on L1 once the batch is final", async () => {
      const exit = await ask<number>("layer2:collect", DAVE, { item });
      expect(await rejected("layer2:collect", DAVE, { item })).to.contain("nothing to collect");
      expect(await rejected("layer2:collect", DAVE, { claim: `${exit}` })).to.contain("not final");
      await finalize(exit);
      await ask("layer2:collect", DAVE, { claim: `${exit}` });
      expect(await ethers.provider.getBalance(royaltyReceiver)).to.equal(parseEther("0.05"));
    });
  });

  describe("layer2:withdraw, layer2:exit-proof and layer2:status", () => {
    it("rejects a withdrawal's claim until its batch is final, and then pays it exactly once", async () => {
      const { exits } = await ask<Withdrawn>("layer2:withdraw", ALICE, { amount: "0.5" });
      const [exit] = exits;
      expect(await api.leaf(exit as number)).to.include({ kind: "Exit", amount: parseEther("0.5") });
      const early = await rejected("layer2:withdraw", ALICE, { claim: `${exit}` });
      expect(early).to.contain("final").and.contain(`withdrawal ${exit}`);
      expect(await rejected("layer2:exit-proof", ALICE, { leaf: `${exit}` })).to.contain("final");
      expect(await ask<Withdrawn>("layer2:withdraw", ALICE, { claim: "all" })).to.deep.equal({ exits: [] });

      await finalize(exit as number);
      const out = join(temporaryFolder("exit-"), "exit.json");
      const proof = await ask<LeafEvidence>("layer2:exit-proof", DAVE, { leaf: `${exit}`, out });
      expect(proof.hash).to.equal(await rollup.batchHashOf(proof.batch.number));
      expect(JSON.parse(await readFile(out, "utf8"))).to.deep.include({ index: exit, hash: proof.hash });

      const vaultHad = await ethers.provider.getBalance(vault);
      const claimed = await recordingSay(() =>
        ask<Withdrawn>("layer2:withdraw", ALICE, { claim: "all", quiet: false }),
      );
      expect(claimed.exits).to.deep.equal(exits);
      expect(claimed.lines.at(-1)).to.contain("total of 0.5 BNB");
      expect(vaultHad - (await ethers.provider.getBalance(vault))).to.equal(parseEther("0.5"));
      expect(await rejected("layer2:withdraw", ALICE, { claim: `${exit}` })).to.contain("has already been paid");
      expect(await ask<Withdrawn>("layer2:withdraw", ALICE, { claim: "all" })).to.deep.equal({ exits: [] });
    });

    it("lets another account fill a fast withdrawal for its fee, and repays that account once the batch is final", async () => {
      const to = Wallet.createRandom().address;
      expect(await rejected("layer2:withdraw", ALICE, { amount: "0.1", fee: "0.1" })).to.contain("--fee 0.1");
      const [exit = 0] = (await ask<Withdrawn>("layer2:withdraw", ALICE, { amount: "0.1", fee: "0.01", to })).exits;
      await until("the withdrawal is posted", () => api.proof(exit, "posted"));
      await ask("layer2:fill-exit", DAVE, { exit: `${exit}` });
      expect(await ethers.provider.getBalance(to)).to.equal(parseEther("0.09"));
      await finalize(exit);
      const before = await ethers.provider.getBalance(await address(DAVE));
      await ask("layer2:withdraw", BOB, { claim: `${exit}` });
      expect((await ethers.provider.getBalance(await address(DAVE))) - before).to.equal(parseEther("0.1"));
    });

    it("plays a whole game through the L1 queue with the SDK, and produces a proof of that game that the quests contract accepts", async () => {
      const { session } = await ask<L2Table>("layer2:play", ALICE, { game: TIC_TAC_TOE });
      const shown = (await api.session(session))!;
      const alice = accounts[Number(ALICE)]!;
      const join = {
        kind: "SessionJoin",
        session,
        balance: shown.players[0]!.balance,
        item: 0,
        validUntil: shown.startBy,
      } as const;
      expect(await client.force(alice, join).catch((error: unknown) => error)).to.include({ code: "CONTEXT_MISSING" });
      const moves = [0, 3, 1, 4, 2].map(
        (cell, i) => ({ kind: "SessionMove", session, player: i % 2, move: Uint8Array.of(cell) }) as const,
      );
      for (const each of [join, ...moves]) await client.force(alice, each, undefined, sessionContext(shown));
      await client.force(alice, { kind: "SessionSettle", session });
      const evidence = await until("the quest's evidence is available", () => questEvidence(api, shown, 0));
      await layer2.passTime(await rollup.CHALLENGE_SECONDS());
      expect(await fixture.deployment.games!.quests.recordLayer2Session.staticCall(evidence)).to.equal(shown.opening);
    });

    it("rejects invalid withdrawal amounts, claims and proof options with readable errors", async () => {
      expect(await rejected("layer2:withdraw", ALICE))
        .to.contain("--amount")
        .and.contain("--claim");
      expect(await rejected("layer2:withdraw", ALICE, { amount: "1", claim: "all" })).to.contain("--amount");
      expect(await rejected("layer2:withdraw", ALICE, { amount: "0" })).to.contain("--amount 0");
      expect(await rejected("layer2:withdraw", ALICE, { amount: "1000" })).to.contain("BNB");
      expect(await rejected("layer2:withdraw", DAVE, { amount: "1" })).to.contain("layer2:deposit");
      expect(await rejected("layer2:withdraw", ALICE, { claim: "0" })).to.contain("--claim 0");
      expect(await rejected("layer2:withdraw", ALICE, { claim: "1" })).to.contain("is not a withdrawal");
      expect(await rejected("layer2:exit-proof", ALICE, { leaf: "4000000" })).to.contain("4000000");
      expect(await rejected("layer2:exit-proof", ALICE, { leaf: "no" })).to.contain("--leaf no");
      expect(await rejected("layer2:exit-proof", ALICE, { leaf: "1", at: "once" })).to.contain("--at once");
    });

    it("shows the rollup's status with and without a sequencer URL", async () => {
      const status = await ask<RollupStatus>("layer2:status", ALICE);
      const { number, postedAt } = await rollup.head();
      expect(status).to.deep.include({
        number,
        postedAt,
        waiting: 0n,
        backlog: 0n,
        price: await rollup.depositPrice(),
        frozen: false,
      });
      expect(await run(idle.file, "layer2:status", {})).to.include({ number: 0n, opensAt: undefined });
      const alone = await run<RollupStatus>(fixture.file, "layer2:status", { poster: ZeroAddress });
      expect(alone.number).to.be.at.least(number);
      expect(await run(fixture.file, "layer2:status", { from: `0x${"11".repeat(20)}` })).to.include({ frozen: false });
      expect(await rejected("layer2:status", ALICE, { poster: "me" })).to.contain("--poster me");
      expect(await rejected("layer2:status", ALICE, { sequencer: "here" })).to.contain("--sequencer here");
    });
  });

  describe("layer2:deposit-cap and stopped deposits", () => {
    /** Runs a task of the multisig twice, to schedule its call and to execute it after the delay. */
    async function afterDelay(name: string, args: Args): Promise<void> {
      const from = fixture.deployment.parameters.multisig;
      await run(fixture.file, name, { from, ...args });
      await time.increase(fixture.deployment.parameters.delays.timelock);
      expect(await run(fixture.file, name, { from, ...args })).to.include({ outcome: "executed" });
    }
    const caps = (args: Args = {}) => run<readonly DepositCap[]>(fixture.file, "layer2:deposit-cap", args);

    it("shows the cap of every asset, and rejects a cap that has no asset or exceeds 128 bits", async () => {
      const { bnbDepositCap, cosDepositCap } = fixture.deployment.parameters.rollup!;
      expect((await caps()).map(({ cap }) => cap)).to.deep.equal([bnbDepositCap, cosDepositCap]);
      expect(await errorMessageOf(caps({ cap: "1" }))).to.contain("--asset");
      expect(await errorMessageOf(caps({ asset: "BNB", cap: `${10n ** 21n}` }))).to.contain("--cap");
    });

    it("sets a cap, and rejects a deposit above it before sending the token approval", async () => {
      await afterDelay("layer2:deposit-cap", { asset: "COS", cap: "7" });
      const cap = parseEther("7");
      const held = await vault.heldOf(1);
      const room = cap - held;
      expect(await caps({ asset: "COS" })).to.deep.equal([{ asset: 1, cap, held, room }]);
      expect(await client.checkDeposit({ asset: 1, amount: room })).to.deep.equal({ error: undefined, room });

      const alice = accounts[Number(ALICE)]!;
      const nonce = await alice.getNonce();
      expect(await rejected("layer2:deposit", ALICE, { asset: "COS", amount: "8" })).to.contain("DepositCapExceeded");
      const failure = await client.deposit(alice, 1, room + 1n, await address(ALICE)).catch((error) => error);
      expect(failure).to.include({ code: "DEPOSIT_WOULD_FAIL" });
      expect(failure.context).to.include({ error: "DepositCapExceeded", room });
      expect(await alice.getNonce()).to.equal(nonce);
    });

    it("rejects deposits after stopDeposits, and accepts them again after resumeDeposits", async () => {
      await run(fixture.file, "role:call", { from: fixture.deployment.parameters.guardian, function: "stopDeposits" });
      expect((await caps()).map(({ room }) => room)).to.deep.equal([0n, 0n]);
      expect(await rejected("layer2:deposit", ALICE, { amount: "1" })).to.contain("DepositsAreStopped");
      for (const name of ["depositItems", "depositAllowance"] as const) {
        const failure = await client[name](accounts[0]!, 1n, 1n, await address(ALICE)).catch((error) => error);
        expect(failure).to.include({ code: "DEPOSIT_WOULD_FAIL" });
      }
      await afterDelay("role:call", { function: "resumeDeposits" });
      const held = await vault.heldOf(0);
      await ask("layer2:deposit", ALICE, { amount: "1", wait: "0" });
      expect(await vault.heldOf(0)).to.equal(held + parseEther("1"));
    });
  });

  describe("game:retire and layer2:close-game", () => {
    it("closes a retired game on L2 with layer2:close-game, or directly in game:retire if a sequencer URL is given", async () => {
      const { developer } = await fixture.deployment.games!.registry.gameOf(TIC_TAC_TOE);
      await ask("layer2:list-game", ALICE, { game: "2" });
      expect(await run(fixture.file, "game:retire", { from: developer, game: "2" })).to.deep.equal([]);
      await until("the second game is listed", async () => (await api.games())[1]);
      expect(await ask("layer2:close-game", DAVE, { game: "2" })).to.have.length(1);
      expect(await ask("game:retire", developer, { game: TIC_TAC_TOE })).to.have.length(1);
      await until("all games are retired", async () => (await api.games()).every(({ retired }) => retired === 1));
      expect(await rejected("layer2:play", ALICE, { game: TIC_TAC_TOE })).to.contain("retired");
      expect(await rejected("layer2:close-game", DAVE, { game: "2" })).to.contain("--game 2");
    });

    it("reopens a game on L2 after the multisig reinstates a game that the guardian retired", async () => {
      const { guardian, multisig } = await parts();
      const { games, accessManager } = fixture.deployment;
      const game = { game: "3" };
      const registry = games!.registry;
      const shows = (retired: number) =>
        until(`the game's retired flag is ${retired}`, async () =>
          (await api.games()).find((each) => each.gameId === 3n && each.retired === retired),
        );
      await ask("layer2:list-game", ALICE, game);
      await shows(0);
      await registry.connect(guardian).retireUnsafe(3);
      await ask("layer2:close-game", DAVE, game);
      await shows(1);
      expect(await rejected("layer2:reopen-game", DAVE, game)).to.contain("retired");
      const { to, data } = await registry.reinstate.populateTransaction(3);
      await accessManager.connect(multisig).schedule(to, data, 0);
      await time.increase(fixture.deployment.parameters.delays.timelock);
      await multisig.sendTransaction({ to, data });
      expect(await ask("layer2:reopen-game", DAVE, game)).to.have.length(1);
      await shows(0);
      expect(await rejected("layer2:reopen-game", DAVE, game)).to.contain("nothing to reopen");
    });
  });

  describe("layer2:play and game:play with a table's setup", () => {
    const register = async (contract: string, callGas: number): Promise<string> => {
      const args = { contract, callGas: `${callGas}`, from: ALICE, noCompile: true };
      const { gameId } = await run<RegisteredGame>(fixture.file, "game:register", args);
      await ask("layer2:list-game", ALICE, { game: `${gameId}` });
      await until("the game is listed", async () => (await api.games()).some((each) => each.gameId === gameId));
      return `${gameId}`;
    };

    before(async () => {
      for (const from of [ALICE, BOB]) await ask("layer2:deposit", from, { amount: "1" });
    });

    it("joins a session that has a setup only if the player passes the same --setup", async () => {
      const game = await register("RockPaperScissors", 30_000);
      const { session } = await ask<L2Table>("layer2:play", ALICE, { game, setup: "0x01" });
      expect(await rejected("layer2:play", BOB, { session: `${session}` })).to.contain("0x01");
      const joined = await ask<L2Table>("layer2:play", BOB, { session: `${session}`, setup: "0x01" });
      expect(joined.phase).to.equal("playing");
    });

    it("pays no wager at a real-time table, even if the player passes the opener's lock as --setup [LIVE-8]", async () => {
      expect(await errorMessageOf(register("LiveGameMock", LIVE_CALL_GAS - 1))).to.contain(`${LIVE_CALL_GAS}`);
      const game = await register("LiveGameMock", LIVE_CALL_GAS);
      const { setup } = new Lock(2);
      const { index, balances } = await holderOf(ALICE);
      const venue = { chainId: 31_337n, rollup: await rollup.getAddress() };
      const attacker = new L2Account(api, index, await walletSigner(accounts[Number(ALICE)] as Signer, venue));
      const { session } = await attacker.openSession(balances.find(({ asset }) => asset === 0)!.index, {
        ...LIVE_TABLE,
        game: (await api.games()).find(({ gameId }) => `${gameId}` === game)!,
        stake: parseEther("0.01"),
        players: 2,
        setup,
        startBy: (await client.time()) + 600n,
      });

      const before = await balanceOf(BOB);
      const terms = { stake: "0.01", setup: hexlify(setup) };
      const table = { ...terms, session: `${session.index}`, fast: true };
      expect(await rejected("layer2:play", BOB, table)).to.contain("real-time");
      expect(await rejected("layer2:play", BOB, { ...terms, game })).to.contain("real-time");
      const onLayer1 = run(fixture.file, "game:play", { ...terms, from: BOB, game });
      expect(await errorMessageOf(onLayer1)).to.contain("real-time");
      expect(await balanceOf(BOB)).to.equal(before);
    });
  });
});
