import { loadFixture, setBalance, setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, ZeroAddress, getBytes, parseEther } from "ethers";
import { ethers } from "hardhat";
import { fileDeploymentStore } from "../../../deploy/deploymentFile/deploymentFile";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { ROLLUP_VAULT } from "../../../protocol/abi/rollupVault";
import { encodeTransaction } from "../../../protocol/layer2/transactions/transactions";
import { mined } from "../../../sdk/chain/mined";
import type { Escaped } from "../../../tasks/layer2/contract/escape";
import { deployPureCode, idOf, params } from "../../support/contracts/assets";
import { GAS_BURNING_CODE, frontRun } from "../../support/frontRun";
import { resultOf } from "../../support/layer2/lies";
import { bodyOf } from "../../support/layer2/rollup";
import { parts } from "../../support/scenes/deployment";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { postedLayer2, type PostedLayer2 } from "./postedLayer2";
import { recordingSay, errorMessageOf, run, writeDeploymentFile } from "../support";
import { NEVER, OPEN_TABLE, forcedIn } from "../../support/layer2/ledger";

const STRANGER = "15";
const OTHER = 14;
/** The first sample of the deployment: tic-tac-toe. */
const GAME = 1n;
const COS_ASSET = 1;
/** Bytecode that reverts on every call. */
const REVERTING_CODE = "0x60006000fd";
/** Bytecode that returns false from every call. */
const RETURNING_FALSE_CODE = "0x60206000f3";
const NOTHING = { leaves: [], entries: [] };

/**
 * The user has 1,000 at leaf 2, somebody else 300 at leaf 4. Of these 200 each are in the game that runs at leaf 6, and 100 of
 * the user's have left as leaf 7. Entry 6 waits.
 */
async function unavailable() {
  const fixture = await postedLayer2();
  const { rollup, vault, layer2 } = fixture;
  const { user } = await parts();
  const other = (await ethers.getSigners())[OTHER]!;
  const price = await rollup.depositPrice();
  const deposit = async (amount: bigint, to: string): Promise<void> => {
    const sent = await vault.connect(user).deposit(0, amount, to, 0, { value: amount + price });
    layer2.recordEntry(await mined(sent));
  };
  await deposit(300n, other.address);
  layer2.recordEntry(await mined(vault.connect(user).listGame(GAME, 0, { value: price })));
  const terms = { players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() };
  await layer2.force(
    user,
    encodeTransaction({ kind: "SessionOpen", ...OPEN_TABLE, balance: 2, game: 5, stake: 200n, ...terms }),
  );
  await layer2.run([bodyOf(layer2, 3)]);
  await layer2.force(
    other,
    forcedIn(layer2.ledger, { kind: "SessionJoin", item: 0, session: 6, balance: 4, validUntil: NEVER }),
  );
  await layer2.force(
    user,
    encodeTransaction({
      kind: "Withdraw",
      from: 2,
      amount: 100n,
      receiver: getBytes(await user.getAddress()),
      fee: 0n,
      fillDeadline: 0n,
    }),
  );
  await layer2.run([bodyOf(layer2, 2)], { callRules: resultOf });
  await deposit(70n, await user.getAddress());
  return { ...fixture, user: await user.getAddress(), other: other.address };
}

async function die<Fixture extends PostedLayer2>(fixture: Fixture): Promise<Fixture> {
  const { rollup } = fixture;
  await time.increase((await rollup.OPEN_SECONDS()) + (await rollup.CHALLENGE_SECONDS()));
  return fixture;
}

const dead = async () => die(await unavailable());

/** The user has 500 wei of COS at leaf 4 and six potions at leaf 6; entries 3 and 4 bring 70 and two more. */
async function deadWithAssets() {
  const fixture = await postedLayer2();
  const { rollup, vault, layer2, deployment } = fixture;
  const { games, token } = deployment;
  if (games === undefined || token === undefined) throw new Error("not the home chain");
  const { user } = await parts();
  const other = (await ethers.getSigners())[OTHER]!;
  await games.registry.connect(other).registerGame(await deployPureCode(), 0, 1_000_000, "ipfs://game", 0);
  const gameId = await games.registry.gameCount();
  await games.assets.connect(other).defineItem(gameId, params());
  const potion = idOf("item", 1n, { gameId });
  await games.assets.connect(other).mint(user, potion, 8);
  await games.assets.connect(user).setApprovalForAll(vault, true);
  const airdrop = await ethers.getImpersonatedSigner(await token.airdropVault.getAddress());
  await setBalance(airdrop.address, parseEther("1"));
  await token.cos.connect(airdrop).transfer(user, 570n);
  await token.cos.connect(user).approve(vault, 570n);
  const value = await rollup.depositPrice();
  const bring = async (cos: bigint, potions: bigint): Promise<void> => {
    const paid = await vault.connect(user).deposit(COS_ASSET, cos, user, 0, { value });
    layer2.recordEntry(await mined(paid));
    const given = await vault.connect(user).depositItems(potion, potions, user, 0, { value });
    layer2.recordEntry(await mined(given));
  };
  await bring(500n, 6n);
  await layer2.run([bodyOf(layer2, 2)]);
  await bring(70n, 2n);
  return die({ ...fixture, user: await user.getAddress(), cos: token.cos, assets: games.assets, potion });
}

/** The user has bought an item of somebody else for 1,000, and a tenth of it is the royalty in the market at leaf 6. */
async function withMarket() {
  const fixture = await postedLayer2();
  const { rollup, vault, layer2 } = fixture;
  const { registry, assets } = fixture.deployment.games!;
  const { user } = await parts();
  const seller = (await ethers.getSigners())[OTHER]!;
  const royaltyReceiver = ethers.Wallet.createRandom().address;
  await registry.connect(seller).registerGame(await deployPureCode(), 0, 1_000_000, "ipfs://game", 0);
  const gameId = await registry.gameCount();
  await assets.connect(seller).defineItem(gameId, params({ royaltyReceiver, royaltyBps: 1_000 }));
  const id = idOf("item", 1n, { gameId });
  await assets.connect(seller).mint(seller, id, 1);
  await assets.connect(seller).setApprovalForAll(vault, true);
  const own = vault.connect(seller);
  const value = await rollup.depositPrice();
  layer2.recordEntry(await mined(own.deposit(0, 1n, seller, 0, { value: value + 1n })));
  layer2.recordEntry(await mined(own.depositItems(id, 1n, seller, 3, { value })));
  layer2.recordEntry(await mined(own.listItem(id, 0, 0, { value })));
  const sale = { item: 5, amount: 1n, price: 1_000n };
  const buyer = new Uint8Array(20);
  await layer2.force(
    seller,
    encodeTransaction({ kind: "ItemOffer", ...sale, receive: 4, market: 6, until: NEVER, buyer }),
  );
  await layer2.force(user, encodeTransaction({ kind: "ItemBuy", ...sale, into: 0, pay: 2, validUntil: NEVER }));
  await layer2.run([bodyOf(layer2, 3), bodyOf(layer2, 2)]);
  return { ...fixture, royaltyReceiver };
}

const deadWithMarket = async () => die(await withMarket());

/** After the market's leaf, a newcomer has 300 at leaf 8. A further deposit of 70 for the newcomer waits in the queue. */
async function deadWithLaterFunds() {
  const fixture = await withMarket();
  const { rollup, vault, layer2 } = fixture;
  const newcomer = ethers.Wallet.createRandom().address;
  const deposit = async (amount: bigint): Promise<void> => {
    const sent = await vault.deposit(0, amount, newcomer, 0, { value: amount + (await rollup.depositPrice()) });
    layer2.recordEntry(await mined(sent));
  };
  await deposit(300n);
  await layer2.run([bodyOf(layer2, 1)]);
  await deposit(70n);
  return die({ ...fixture, newcomer });
}

const SEATS = 8;

/** Seven accounts have each put all of their 200 wei into a session with eight seats. */
async function deadWithFullTable() {
  const fixture = await postedLayer2();
  const { rollup, vault, layer2 } = fixture;
  const players = (await ethers.getSigners()).slice(-SEATS - 1, -1);
  const price = await rollup.depositPrice();
  for (const player of players) {
    layer2.recordEntry(await mined(vault.deposit(0, 200n, player, 0, { value: 200n + price })));
  }
  layer2.recordEntry(await mined(vault.listGame(GAME, 0, { value: price })));
  const balanceOf = (seat: number): number => 4 + 2 * seat;
  const game = balanceOf(SEATS - 1) + 1;
  const terms = { players: SEATS, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() };
  await layer2.force(
    players[0]!,
    encodeTransaction({ kind: "SessionOpen", ...OPEN_TABLE, balance: balanceOf(0), game, stake: 200n, ...terms }),
  );
  await layer2.run([bodyOf(layer2, SEATS + 2)]);
  // The last seat stays empty, because tic-tac-toe would reject a start with this many players.
  for (let seat = 1; seat < SEATS - 1; seat++) {
    const join = {
      kind: "SessionJoin",
      item: 0,
      session: game + 1,
      balance: balanceOf(seat),
      validUntil: NEVER,
    } as const;
    await layer2.force(players[seat]!, forcedIn(layer2.ledger, join));
    await layer2.run([bodyOf(layer2, 1)]);
  }
  return die({ ...fixture, seated: players.slice(0, -1).map(({ address }) => address) });
}

const selectorOf = (name: "escape" | "escapeSession" | "claimFees" | "refund"): string =>
  ROLLUP_VAULT.getFunction(name).selector;

describe("layer2:escape", () => {
  let endpoint: InProcessEndpoint;
  before(async () => {
    endpoint = await startInProcessEndpoint();
  });
  after(() => endpoint.stop());

  const escape = (file: string, args: Readonly<Record<string, unknown>> = {}): Promise<Escaped> =>
    run<Escaped>(file, "layer2:escape", { from: STRANGER, rpcUrls: endpoint.url, ...args });

  it("refuses to run while the rollup is not frozen, and rejects invalid --account options", async () => {
    const { file, rollup, user } = await loadFixture(unavailable);
    expect(await errorMessageOf(escape(file))).to.contain("Layer 2 is not frozen, so use layer2:withdraw");
    expect(await errorMessageOf(escape(file, { account: user, all: true }))).to.contain("--account or --all, not both");
    expect(await errorMessageOf(escape(file, { account: "0x1" }))).to.contain("--account 0x1: not an address");
    expect((await rollup.head()).frozen).to.equal(false);
  });

  it("lists the payouts with --dry-run, and sends no transaction", async () => {
    const { file, rollup, user } = await loadFixture(dead);
    const block = await ethers.provider.getBlockNumber();
    const { lines, ...found } = await recordingSay(() => escape(file, { account: user, dryRun: true, quiet: false }));
    expect(found).to.deep.include({ leaves: [2, 6, 7], entries: [6n], dryRun: true });
    expect(found).to.have.property("transactions").with.length(5);
    expect(lines.join("\n"))
      .to.contain(`Leaf 2: pay `)
      .and.contain(`BNB to ${user}`)
      .and.contain("L1 queue entry 6: refund");
    expect(await ethers.provider.getBlockNumber()).to.equal(block);
    expect((await rollup.head()).frozen).to.equal(false);
  });

  it("lets anyone freeze a stalled rollup and pay out one account using only L1 data, and then pays the rest with --all", async () => {
    const { file, rollup, vault, user, other } = await loadFixture(dead);
    const balances = () => Promise.all([user, other].map((each) => ethers.provider.getBalance(each)));
    const [userBefore, otherBefore] = await balances();
    expect(await escape(file, { account: user })).to.deep.equal({ leaves: [2, 6, 7], entries: [6n] });
    const head = await rollup.head();
    expect([head.frozen, head.number]).to.deep.equal([true, 4n]);
    const [userAfter, otherThen] = await balances();
    expect(userAfter! - userBefore!).to.equal(700n + 200n + 100n + 70n);
    // A session is paid to both who sit in it.
    expect(otherThen! - otherBefore!).to.equal(200n);
    expect(await vault.heldOf(0)).to.equal(100n);

    expect(await escape(file, { account: user })).to.deep.equal(NOTHING);
    // Of the account that sends there is nothing.
    expect(await escape(file)).to.deep.equal(NOTHING);
    expect(await escape(file, { all: true })).to.deep.equal({ leaves: [4], entries: [] });
    const [, otherAfter] = await balances();
    expect(otherAfter! - otherBefore!).to.equal(300n);
    expect(await vault.heldOf(0)).to.equal(0n);
    expect(await ethers.provider.getBalance(vault)).to.equal(0n);
  });

  it("pays out an L2 market's accrued royalties with --all", async () => {
    const { file, royaltyReceiver } = await loadFixture(deadWithMarket);
    expect(await escape(file, { all: true })).to.deep.equal({ leaves: [4, 5, 6], entries: [] });
    expect(await ethers.provider.getBalance(royaltyReceiver)).to.equal(100n);
  });

  it("pays later leaves and refunds if one leaf's payment reverts, reports that leaf, and pays it in a later run", async () => {
    const { file, vault, newcomer, royaltyReceiver } = await loadFixture(deadWithLaterFunds);
    const revenue = await vault.REVENUE();
    const code = await ethers.provider.getCode(revenue);
    await setCode(revenue, REVERTING_CODE);
    expect(await errorMessageOf(escape(file, { all: true })))
      .to.match(/their funds stay in the vault:\n {2}Leaf 6: pay out/)
      .and.contain("You can run this command again later");
    expect(await ethers.provider.getBalance(newcomer)).to.equal(370n);
    expect(await ethers.provider.getBalance(royaltyReceiver)).to.equal(0n);

    await setCode(revenue, code);
    expect(await escape(file, { all: true })).to.deep.equal({ leaves: [6], entries: [] });
    expect(await ethers.provider.getBalance(royaltyReceiver)).to.equal(100n);
  });

  it("pays later leaves and refunds if a payment reverts only when it is mined", async () => {
    const { file, vault, newcomer } = await loadFixture(deadWithLaterFunds);
    const block = async () => setCode(await vault.REVENUE(), REVERTING_CODE);
    const escaping = frontRun(selectorOf("claimFees"), block, () => escape(file, { all: true }));
    expect(await errorMessageOf(escaping)).to.match(/their funds stay in the vault:\n {2}Leaf 6: pay out/);
    expect(await ethers.provider.getBalance(newcomer)).to.equal(370n);
  });

  for (const method of ["escape", "refund"] as const) {
    it(`succeeds if somebody else sends the same ${method} call first`, async () => {
      const { file, vault } = await loadFixture(dead);
      const rival = (await ethers.getSigners())[0]!;
      await frontRun(
        selectorOf(method),
        ({ to, data }) => rival.sendTransaction({ to, data }),
        () => escape(file, { all: true }),
      );
      expect(await ethers.provider.getBalance(vault)).to.equal(0n);
    });
  }

  it("pays out if somebody else freezes the rollup first", async () => {
    const { file, vault } = await loadFixture(dead);
    const rival = (await ethers.getSigners())[0]!;
    await frontRun(
      ROLLUP.getFunction("freeze").selector,
      ({ to, data }) => rival.sendTransaction({ to, data }),
      () => escape(file, { all: true }),
    );
    expect(await ethers.provider.getBalance(vault)).to.equal(0n);
  });

  it("succeeds for a session's last player if the others start to burn gas after the estimate", async () => {
    const { file, vault, seated } = await loadFixture(deadWithFullTable);
    const honest = seated.at(-1)!;
    const hostile = seated.slice(0, -1);
    const before = await ethers.provider.getBalance(honest);
    await frontRun(
      selectorOf("escapeSession"),
      () => Promise.all(hostile.map((address) => setCode(address, GAS_BURNING_CODE))),
      () => escape(file, { account: honest, from: "0" }),
    );
    expect((await ethers.provider.getBalance(honest)) - before).to.equal(200n);
    for (const address of hostile) expect(await vault.owed(address, ZeroAddress)).to.equal(200n);
  });

  it("reports every player of a session whose transfer failed if --all is given", async () => {
    const { file, seated } = await loadFixture(deadWithFullTable);
    for (const address of seated) await setCode(address, REVERTING_CODE);
    const message = await errorMessageOf(escape(file, { all: true, from: "0" }));
    for (const address of seated) expect(message).to.contain(`The transfer to ${address} failed`);
  });

  it("points to the payouts task if a leaf was claimed earlier, because its transfer may have failed", async () => {
    const { file, user } = await loadFixture(dead);
    await setCode(user, REVERTING_CODE);
    await errorMessageOf(escape(file, { account: user }));
    const { lines } = await recordingSay(() => escape(file, { account: user, quiet: false }));
    expect(lines.at(-1)).to.contain(`payouts --from ${user}`);
  });

  it("pays BNB and items if a token has no symbol and rejects transfers, and reports the amount that it owes", async () => {
    const { deployment, vault, user, cos, assets, potion } = await loadFixture(deadWithAssets);
    // Tasks refuse a COS contract with other code, so the file lists a copy, and the asset becomes a foreign token.
    const copy = { ...deployment.deploymentFile.contracts.COSToken!, address: Wallet.createRandom().address };
    await setCode(copy.address, await ethers.provider.getCode(cos));
    const file = await writeDeploymentFile();
    const contracts = { ...deployment.deploymentFile.contracts, COSToken: copy };
    await fileDeploymentStore(file).save({ ...deployment.deploymentFile, contracts });
    await setCode(await cos.getAddress(), REVERTING_CODE);
    expect(await errorMessageOf(escape(file, { account: user }))).to.contain(
      `Leaf 4: pay 500 units of ${await cos.getAddress()} to ${user}: The transfer to ${user} failed`,
    );
    expect(await vault.owed(user, cos)).to.equal(570n);
    expect(await vault.heldOf(0)).to.equal(0n);
    expect(await assets.balanceOf(user, potion)).to.equal(8n);
  });

  it("reports items that their owner has rejected", async () => {
    const { file, vault, user, potion } = await loadFixture(deadWithAssets);
    await setCode(user, REVERTING_CODE);
    expect(await errorMessageOf(escape(file, { account: user }))).to.contain(
      `item ${potion} to ${user}: The transfer to ${user} failed`,
    );
    expect(await vault.owedItems(user, potion)).to.equal(8n);
  });

  it("reports a market's fees that the revenue splitter does not accept", async () => {
    const { file, deployment, vault, royaltyReceiver } = await loadFixture(deadWithMarket);
    await setCode(await deployment.revenueSplitter!.getAddress(), RETURNING_FALSE_CODE);
    expect(await errorMessageOf(escape(file, { all: true }))).to.contain("Only the royalties were paid");
    expect(await ethers.provider.getBalance(royaltyReceiver)).to.equal(100n);
    expect(await vault.isClaimed(6)).to.equal(false);
  });

  it("pays out tokens and items, and refunds deposits that the rollup never processed", async () => {
    const { file, vault, user, cos, assets, potion } = await loadFixture(deadWithAssets);
    const { lines, ...found } = await recordingSay(() => escape(file, { account: user, quiet: false }));
    expect(found).to.deep.equal({ leaves: [2, 4, 6], entries: [3n, 4n] });
    expect(lines.join("\n"))
      .to.contain(`Leaf 4: pay 0.0000000000000005 COS to ${user}`)
      .and.contain(`Leaf 6: pay 6 × item ${potion} to ${user}`);
    expect(await cos.balanceOf(user)).to.equal(570n);
    expect(await assets.balanceOf(user, potion)).to.equal(8n);
    expect(await Promise.all([vault.heldOf(COS_ASSET), vault.heldItemsOf(potion)])).to.deep.equal([0n, 0n]);
  });
});
