import { setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, parseEther, type HDNodeWallet, type Signer } from "ethers";
import { ethers } from "hardhat";
import type { Deployment } from "../../../deploy/deployment";
import { SdkError } from "../../../sdk/errors";
import type { Exit } from "../../../sdk/layer2/exit";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import { SCOPE } from "../../../protocol/layer2/transactions/transactions";
import { Layer2 } from "../../../sdk/layer2/layer2";
import { ASSET } from "../../../sdk/layer2/rollupClient";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import type { Fetch } from "../../../sdk/transport/fetch";
import { startLayer2, type RunningLayer2 } from "../../support/scenes/layer2";
import { until } from "../../support/until";
import { running } from "../../tasks/support";

/** Returns the signal for one wait. Its time runs from this call, and not from the start of the test run. */
const deadline = (): AbortSignal => AbortSignal.timeout(60_000);
/** The options of a wait that sends requests to the sequencer. */
const PATIENT = { minPause: 100 };

describe("Layer2 client: with real contracts and a sequencer", () => {
  let deployment: Deployment;
  let local: RunningLayer2;
  let layer2: Layer2;
  let rollup: string;
  let alice: HDNodeWallet;
  let payer: Signer;
  let account: L2Account;

  before(async () => {
    ({ deployment } = await running());
    local = await startLayer2(deployment);
    rollup = (await deployment.rollup?.rollup.getAddress()) ?? "";
    layer2 = await Layer2.connect(rollup, local.url, ethers.provider, fetch);
    payer = (await ethers.getSigners())[1] as Signer;
    alice = await funded();
  });
  after(() => local?.stop());

  it("throws ROLLUP_MISMATCH if the sequencer serves another rollup", async () => {
    const other: Fetch = async (url, init) => {
      const response = await fetch(url, init);
      const text = (await response.text()).replace(rollup.toLowerCase(), alice.address.toLowerCase());
      return { ok: response.ok, status: response.status, text: async () => text };
    };
    const error = await Layer2.connect(rollup, local.url, ethers.provider, other).catch((cause: unknown) => cause);
    expect(error).to.be.instanceOf(SdkError).and.to.have.property("code", "ROLLUP_MISMATCH");
  });

  it("creates an L2 account with the first deposit", async () => {
    expect(await layer2.account(alice)).to.equal(undefined);
    account = await layer2.deposit(alice, ASSET.BNB, parseEther("2"), deadline());
    expect(await account.balance(ASSET.BNB)).to.include({ amount: parseEther("2") });
    expect((await layer2.account(alice))?.index).to.equal(account.index);
  });

  it("credits later deposits to the existing account", async () => {
    const again = await layer2.deposit(alice, ASSET.BNB, parseEther("0.5"), deadline());
    expect(again.index).to.equal(account.index);
    const accounts = await layer2.sequencer.accountsOf(alice.address.toLowerCase());
    expect(accounts.map(({ balances }) => balances.length)).to.deep.equal([1]);
    expect(await account.balance(ASSET.BNB)).to.include({ amount: parseEther("2.5") });
  });

  it("completes a withdrawal by claiming the funds on L1 after the challenge period", async () => {
    const had = await ethers.provider.getBalance(alice.address);
    const paid = layer2.withdraw(account, ASSET.BNB, parseEther("1"), payer, deadline());
    await passWindow(await nextExit());
    await paid;
    expect((await ethers.provider.getBalance(alice.address)) - had).to.equal(parseEther("1"));
    expect(await layer2.unpaid(alice.address)).to.deep.equal([]);
  });

  it("claims a withdrawal whose original withdraw call was aborted", async () => {
    const page = new AbortController();
    const paid = layer2.withdraw(account, ASSET.BNB, parseEther("0.25"), payer, page.signal).catch(() => "closed");
    const exit = await nextExit();
    page.abort();
    expect(await paid).to.equal("closed");
    await passWindow(exit);
    const had = await ethers.provider.getBalance(alice.address);
    await layer2.claim(exit, payer, deadline());
    expect((await ethers.provider.getBalance(alice.address)) - had).to.equal(parseEther("0.25"));
  });

  it("throws TRANSACTION_LOST instead of waiting for a withdrawal that was rolled back", async () => {
    const [exit] = await layer2.sequencer.exitsOf(alice.address.toLowerCase());
    const lost = { ...(exit as Exit), amount: 1n };
    const error = await layer2.claim(lost, payer, deadline()).catch((cause: unknown) => cause);
    expect(error).to.be.instanceOf(SdkError).and.to.have.property("code", "TRANSACTION_LOST");
  });

  it("ignores a Merkle proof for another withdrawal, and still claims a withdrawal whose index changed in a sequencer rollback", async () => {
    const balance = (await account.balance(ASSET.BNB))!;
    const { exit: other } = await account.withdraw(balance, 1n);
    const { exit } = await account.withdraw(balance, 500n);
    await passWindow(exit);
    await until(
      "the withdrawal is final",
      async () => (await layer2.sequencer.proof(exit.index, "final")) !== undefined,
      PATIENT,
    );
    const had = await ethers.provider.getBalance(alice.address);

    const deceived = await Layer2.connect(rollup, local.url, ethers.provider, fetch);
    const page = new AbortController();
    deceived.sequencer.proof = async (index) => {
      page.abort();
      return { ...(await layer2.sequencer.proof(other.index, "final"))!, index };
    };
    const outcome = await deceived.paid(exit, payer, page.signal).catch((cause: unknown) => cause);
    expect(outcome).to.equal(page.signal.reason);
    expect(await layer2.unpaid(alice.address)).to.deep.equal([other, exit]);

    await layer2.paid({ ...exit, index: other.index }, payer, deadline());
    expect((await ethers.provider.getBalance(alice.address)) - had).to.equal(500n);

    // Another account is faster with its claim.
    const late = await Layer2.connect(rollup, local.url, ethers.provider, fetch);
    late.sequencer.proof = async (index, at) => {
      await layer2.claim(other, payer, deadline());
      return layer2.sequencer.proof(index, at);
    };
    await late.paid(other, payer, deadline());
    expect((await ethers.provider.getBalance(alice.address)) - had).to.equal(501n);
  });

  it("resolves a fast withdrawal once it is filled, and repays the filler when the batch is final", async () => {
    const filler = await funded();
    const { address: receiver } = Wallet.createRandom();
    const paid = layer2.withdraw(account, ASSET.BNB, 1_000n, payer, deadline(), { receiver, fee: 30n });
    const exit = await nextExit();
    await layer2.contracts.fillExit(filler, exit);
    expect(await paid).to.deep.equal(exit);
    expect(await layer2.contracts.fillOf(exit)).to.deep.equal({ payer: filler.address, claimed: false });
    expect(await layer2.unpaid(alice.address)).to.deep.equal([]);

    await passWindow(exit);
    const had = await ethers.provider.getBalance(filler.address);
    await layer2.claim(exit, payer, deadline());
    expect((await ethers.provider.getBalance(filler.address)) - had).to.equal(1_000n);
    expect(await ethers.provider.getBalance(receiver)).to.equal(970n);
  });

  it("finds the account of a first deposit even if an attacker opens 1-wei accounts for the same owner meanwhile", async () => {
    const bob = await funded();
    const raced = await Layer2.connect(rollup, local.url, ethers.provider, fetch);
    raced.contracts.deposit = async (...all) => {
      for (let count = 0; count < 9; count++) await layer2.contracts.deposit(payer, ASSET.BNB, 1n, bob.address);
      return layer2.contracts.deposit(...all);
    };
    const found = await raced.deposit(bob, ASSET.BNB, parseEther("1"), deadline());
    expect(await found.balance(ASSET.BNB)).to.include({ amount: parseEther("1") });
    expect((await layer2.account(bob))?.index).to.equal(found.index);
  });

  it("deposits into a new account instead of one that an attacker filled with empty balances and then transferred to the user", async () => {
    const bob = await funded();
    const stranger = await funded();
    const gift = await layer2.deposit(stranger, ASSET.BNB, 1n, deadline());
    for (let count = 1; count < 16; count++) await gift.openBalance(ASSET.BNB);
    await gift.changeOwner(bob.address);
    expect(await layer2.account(bob)).to.equal(undefined);
    expect((await layer2.deposit(bob, ASSET.BNB, 500n, deadline())).index).not.to.equal(gift.index);
  });

  it("selects the owner's account with the largest balance of the requested asset", async () => {
    const balances = (index: number, asset: number, amount: string) => ({
      index,
      kind: "Account",
      owner: alice.address.toLowerCase(),
      nonce: "0",
      keys: [],
      balances: [{ index: index + 1, kind: "Balance", account: index, asset, amount }],
    });
    const text = JSON.stringify({ accounts: [balances(7, ASSET.BNB, "1"), balances(5, ASSET.COS, "1000")] });
    const listing: Fetch = async (url, init) =>
      url.endsWith("/accounts") ? { ok: true, status: 200, text: async () => text } : fetch(url, init);
    const client = await Layer2.connect(rollup, local.url, ethers.provider, listing);
    expect((await client.account(alice, ASSET.COS))?.index).to.equal(5);
  });

  it("lets any account force a move through L1 that a session key signed while the sequencer was unreachable", async () => {
    const { registry } = deployment.games!;
    const terms = [await ethers.deployContract("TicTacToe"), 0, 100_000, "ipfs://game", 0] as const;
    const gameId = await registry.connect(payer).registerGame.staticCall(...terms);
    await registry.connect(payer).registerGame(...terms);
    await layer2.contracts.listGame(payer, gameId, ASSET.BNB);
    const bob = await layer2.deposit(await funded(), ASSET.BNB, 100n, deadline());
    const game = (await layer2.sequencer.games()).find((each) => each.gameId === gameId)!;
    const key = await walletSigner(Wallet.createRandom(), layer2.venue);
    const startBy = await layer2.after(3_600);
    await account.grantKey({ key: key.address, expiry: startBy, scope: SCOPE.Games, gameId, asset: 0, budget: 100n });
    const table = { game, stake: 100n, players: 2, moveSeconds: 3_600, lifeSeconds: 360_000, setup: new Uint8Array() };
    const keyed = new L2Account(layer2.sequencer, account.index, key);
    const { session } = await keyed.openSession((await account.balance(ASSET.BNB))!.index, { ...table, startBy });
    await bob.joinSession(session, (await bob.balance(ASSET.BNB))!.index, startBy);
    const seen = (await layer2.sequencer.session(session))!;

    const offline = new L2Account(
      new SequencerApi(local.url, () => Promise.reject(new Error("down"))),
      account.index,
      key,
    );
    const rejected = await offline.signMove(seen, 1, Uint8Array.of(4)).catch((cause: unknown) => cause);
    expect(rejected).to.have.property("code", "NOT_A_SIGNER");
    const { queue } = (await layer2.sequencer.info()).pending;
    await layer2.contracts.forceSigned(payer, await offline.signMove(seen, 0, Uint8Array.of(4)));
    await until(
      "the sequencer consumes the queue entry",
      async () => (await layer2.sequencer.info()).pending.queue > queue,
      PATIENT,
    );
    expect(await layer2.sequencer.session(session)).to.include({ state: "0x000010" });
  });

  async function funded(): Promise<HDNodeWallet> {
    const wallet = Wallet.createRandom(ethers.provider);
    await setBalance(wallet.address, parseEther("10"));
    return wallet;
  }

  async function nextExit(): Promise<Exit> {
    return until("Alice has an unpaid withdrawal", async () => (await layer2.unpaid(alice.address))[0], PATIENT);
  }

  /** Moves the clocks past the challenge window of the batch that has the withdrawal. */
  async function passWindow({ index }: Exit): Promise<void> {
    await until("the withdrawal is posted", () => layer2.sequencer.proof(index, "posted"), PATIENT);
    await local.passTime((await deployment.rollup?.rollup.CHALLENGE_SECONDS()) ?? 0n);
  }
});
