import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import { ethers } from "hardhat";
import { loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { ZeroAddress, parseEther } from "ethers";
import type { GameContracts } from "../../../deploy/deploymentFile/deployedContracts";
import type { Deployment } from "../../../deploy/deployment";
import { readOrderFile, type SignedOrder } from "../../../protocol/game/marketOrder";
import type { DefinedItem } from "../../../tasks/asset/define";
import type { Minted } from "../../../tasks/asset/mint";
import type { Trade } from "../../../tasks/market/buy";
import type { Payout } from "../../../tasks/payouts/findPayouts";
import { deployPureCode, idOf, params } from "../../support/contracts/assets";
import { KIND, readAssetId } from "../../../protocol/game/assetId";
import { errorMessageOf, run, running, type TasksFixture } from "../support";
import { temporaryFolder } from "../../support/temporaryFolder";

const RECEIVER = "0x2000000000000000000000000000000000000002";
const PRICE = parseEther("0.25");
/** The account index of the game's developer, who sells. */
const SELLER = "10";
/** The account index of the buyer. */
const BUYER = "11";
/** The account index of an onlooker. */
const OTHER = "12";

interface MarketTasks extends TasksFixture {
  readonly games: GameContracts;
  readonly potion: bigint;
  readonly hero: bigint;
  readonly file: string;
  /** File that an order is written to. */
  readonly out: string;
}

/** A running home chain with a game of the seller's, which has five potions. */
async function withGame(): Promise<MarketTasks> {
  const fixture = await running();
  const { games } = fixture.deployment;
  if (games === undefined) throw new Error("not the home chain");
  const seller = (await ethers.getSigners())[Number(SELLER)]!;
  await games.registry.connect(seller).registerGame(await deployPureCode(), 0, 1_000_000, "ipfs://game", 0);
  const gameId = await games.registry.gameCount();
  const royalty = { royaltyReceiver: RECEIVER, royaltyBps: 500n };
  await games.assets.connect(seller).defineItem(gameId, params(royalty));
  await games.assets.connect(seller).defineItem(gameId, params({ kind: KIND.character, unique: true }));
  const potion = idOf("item", 1n, { gameId });
  const out = join(temporaryFolder("order-"), "order.json");
  await run(fixture.file, "asset:mint", { from: SELLER, item: String(potion), amount: "5" });
  return { ...fixture, games, potion, hero: idOf("character", 2n, { gameId, unique: true }), out };
}

async function account(index: string): Promise<string> {
  return (await ethers.getSigners())[Number(index)]!.address;
}

/** Ten COS of the airdrop's vault. */
async function giveCOS({ token }: Deployment, to: string): Promise<void> {
  if (token === undefined) throw new Error("not the home chain");
  const vault = await ethers.getImpersonatedSigner(await token.airdropVault.getAddress());
  await setBalance(vault.address, parseEther("1000"));
  await token.cos.connect(vault).transfer(to, parseEther("10"));
}

/** The seller's ask for three potions in BNB, as a file. */
async function listed(): Promise<MarketTasks> {
  const fixture = await loadFixture(withGame);
  const { file, potion, out } = fixture;
  await run(file, "market:list", { from: SELLER, id: String(potion), amount: "3", price: "0.25", out });
  return fixture;
}

describe("asset:* and market:* tasks", () => {
  it("define an item, return its ID and mint it, and reject invalid options or an unauthorized sender", async () => {
    const { file, games } = await loadFixture(withGame);
    const gameId = await games.registry.gameCount();
    const args = {
      from: SELLER,
      game: String(gameId),
      kind: "character",
      cap: "3",
      royalty: "2.5",
      royaltyTo: RECEIVER,
    };
    const { itemId } = await run<DefinedItem>(file, "asset:define", { ...args, bound: true, uri: "ipfs://hero" });
    const item = await games.assets.itemOf(itemId);
    expect([item.cap, item.royaltyBps, item.royaltyReceiver, item.uri]).to.deep.equal([
      3n,
      250n,
      RECEIVER,
      "ipfs://hero",
    ]);
    expect(readAssetId(itemId)).to.include({ gameId, kind: "character", unique: true, bound: true, serial: 0n });
    expect((await run<Minted>(file, "asset:mint", { from: SELLER, item: String(itemId) })).firstId).to.equal(
      itemId + 1n,
    );

    expect(await errorMessageOf(run(file, "asset:define", { ...args, kind: "sword" }))).to.contain("--kind sword");
    expect(await errorMessageOf(run(file, "asset:define", { ...args, royalty: "10.01" }))).to.contain("at most 10");
    expect(await errorMessageOf(run(file, "asset:define", { ...args, from: BUYER }))).to.contain(
      "Not authorized for game",
    );
  });

  it("mint items to an account, and return the first and last token IDs", async () => {
    const { file, games, potion, hero } = await loadFixture(withGame);
    expect(await games.assets.balanceOf(await account(SELLER), potion)).to.equal(5n);
    const args = { from: SELLER, item: String(hero), to: await account(BUYER) };
    expect(await run<Minted>(file, "asset:mint", args)).to.deep.equal({ firstId: hero + 1n, lastId: hero + 1n });
    const three = await run<Minted>(file, "asset:mint", { ...args, amount: "3" });
    expect(three).to.deep.equal({ firstId: hero + 2n, lastId: hero + 4n });
    expect(await games.assets.balanceOf(await account(BUYER), hero + 4n)).to.equal(1n);
  });

  it("reject minting an unknown item or a zero amount, and a sender that is not authorized for the game", async () => {
    const { file, potion, hero } = await loadFixture(withGame);
    for (const item of ["5", String(hero + 1n)]) {
      expect(await errorMessageOf(run(file, "asset:mint", { from: SELLER, item }))).to.contain(`--item ${item}`);
    }
    expect(await errorMessageOf(run(file, "asset:mint", { from: BUYER, item: String(potion) }))).to.contain(
      "Not authorized for game",
    );
    const none = { from: SELLER, item: String(potion), amount: "0" };
    expect(await errorMessageOf(run(file, "asset:mint", none))).to.contain("Mints nothing");
  });

  it("list an item for BNB, fill the order in parts, and withdraw the seller's proceeds", async () => {
    const { file, games, potion, out } = await listed();
    const market = games.marketplace;
    const seller = await account(SELLER);
    const buyer = await account(BUYER);
    expect(await games.assets.isApprovedForAll(seller, market)).to.equal(true);
    const saved = readOrderFile(await readFile(out, "utf8"));
    expect(saved?.order).to.include({ maker: seller, taker: ZeroAddress, amount: 3n, unitPrice: PRICE });
    const first = await run<Trade>(file, "market:buy", { from: BUYER, order: out, amount: "1" });
    expect(first).to.deep.equal({ amount: 1n, total: PRICE, left: 2n });
    const rest = await run<Trade>(file, "market:buy", { from: BUYER, order: out });
    expect(rest).to.deep.equal({ amount: 2n, total: 2n * PRICE, left: 0n });
    expect(await games.assets.balanceOf(buyer, potion)).to.equal(3n);
    expect(await errorMessageOf(run(file, "market:buy", { from: BUYER, order: out }))).to.contain(
      "filled or cancelled",
    );

    const due = await market.owed(seller, ZeroAddress);
    const before = await ethers.provider.getBalance(RECEIVER);
    const [paid] = await run<readonly Payout[]>(file, "payouts", { withdraw: true, from: SELLER, to: RECEIVER });
    expect(paid?.amount).to.equal(due);
    expect((await ethers.provider.getBalance(RECEIVER)) - before).to.equal(due);
    expect(await run(file, "payouts", { from: SELLER })).to.deep.equal([]);
  });

  it("place and fill buy orders in BNB and in COS", async () => {
    const { file, deployment, games, potion, out } = await loadFixture(withGame);
    const cos = deployment.token!.cos;
    const seller = await account(SELLER);
    const bid = { from: BUYER, id: String(potion), bid: true, price: "0.25", amount: "2", out };
    await run(file, "market:list", bid);
    expect(await games.marketplace.owed(await account(BUYER), ZeroAddress)).to.equal(2n * PRICE);
    await run(file, "market:list", { ...bid, amount: "1" });
    expect(await games.marketplace.owed(await account(BUYER), ZeroAddress)).to.equal(2n * PRICE);
    await run(file, "market:buy", { from: SELLER, order: out });
    expect(await games.marketplace.owed(await account(BUYER), ZeroAddress)).to.equal(PRICE);

    await giveCOS(deployment, await account(BUYER));
    await run(file, "market:list", { ...bid, token: "COS", price: "2" });
    expect(await cos.allowance(await account(BUYER), games.marketplace)).to.equal(parseEther("4"));
    const before = await cos.balanceOf(seller);
    await run(file, "market:buy", { from: SELLER, order: out, amount: "2" });
    const fee = await games.marketplace.feeBps();
    expect((await cos.balanceOf(seller)) - before).to.equal((parseEther("4") * (10_000n - 500n - fee)) / 10_000n);
  });

  it("sell an item for COS, and approve the buyer's payment automatically", async () => {
    const { file, deployment, games, potion, out } = await loadFixture(withGame);
    const cos = deployment.token!.cos;
    await giveCOS(deployment, await account(BUYER));
    await run(file, "market:list", { from: SELLER, id: String(potion), price: "1.5", token: "COS", out });
    await run(file, "market:buy", { from: BUYER, order: out });
    expect(await cos.balanceOf(await account(BUYER))).to.equal(parseEther("8.5"));
    expect(await games.assets.balanceOf(await account(BUYER), potion)).to.equal(1n);
  });

  it("cancel a single order, or all of an account's orders with --all", async () => {
    const { file, games, potion, out } = await listed();
    expect(await errorMessageOf(run(file, "market:cancel", { from: OTHER, order: out }))).to.contain(
      "it was created by",
    );
    await run(file, "market:cancel", { from: SELLER, order: out });
    expect(await errorMessageOf(run(file, "market:buy", { from: BUYER, order: out }))).to.contain(
      "filled or cancelled",
    );
    expect(await errorMessageOf(run(file, "market:cancel", { from: SELLER, order: out }))).to.contain(
      "already filled or cancelled",
    );
    await run(file, "market:list", { from: SELLER, id: String(potion), price: "0.25", out });
    await run(file, "market:cancel", { from: SELLER, all: true });
    expect(await games.marketplace.counterOf(await account(SELLER))).to.equal(1n);
    expect(await errorMessageOf(run(file, "market:buy", { from: BUYER, order: out }))).to.contain("Counter mismatch");
    for (const args of [{}, { order: out, all: true }]) {
      expect(await errorMessageOf(run(file, "market:cancel", { from: SELLER, ...args }))).to.contain("either --order");
    }
  });

  it("reject a purchase by an account other than the order's taker, or after the order expires", async () => {
    const { file, potion, out } = await loadFixture(withGame);
    const expiry = (await time.latest()) + 1_000;
    const args = { from: SELLER, id: String(potion), price: "0.25", out, taker: await account(BUYER) };
    await run(file, "market:list", { ...args, expiry: String(expiry) });
    expect(await errorMessageOf(run(file, "market:buy", { from: OTHER, order: out }))).to.contain("Not the taker");
    await time.increaseTo(expiry);
    expect(await errorMessageOf(run(file, "market:buy", { from: BUYER, order: out }))).to.contain("Order expired");
  });

  it("reject invalid market:list and market:buy options and order files with readable errors", async () => {
    const { file, potion, hero, out } = await listed();
    const list = (args: Readonly<Record<string, unknown>>): Promise<string> =>
      errorMessageOf(run(file, "market:list", { from: SELLER, id: String(potion), price: "1", ...args }));
    expect(await list({ amount: "6" })).to.contain("can transfer only 5");
    expect(await list({ amount: "0" })).to.contain("--amount 0");
    expect(await list({ price: "0" })).to.contain("--price 0");
    expect(await list({ price: "a lot" })).to.contain("--price a lot");
    expect(await list({ id: String(hero + 1n) })).to.contain("can transfer only 0");
    expect(await list({ id: "7" })).to.contain("Unknown asset");
    expect(await list({ token: "NONE" })).to.contain("--token NONE");
    expect(await list({ expiry: "1000000000" })).to.contain("--expiry 1000000000");
    expect(await list({ taker: await account(SELLER) })).to.contain("--taker");
    const buy = (args: Readonly<Record<string, unknown>>): Promise<string> =>
      errorMessageOf(run(file, "market:buy", { from: BUYER, order: out, ...args }));
    expect(await buy({ amount: "4" })).to.contain("a quantity from 1 to 3");
    expect(await buy({ amount: "0" })).to.contain("a quantity from 1 to 3");
    expect(await buy({ order: `${out}.none` })).to.contain("cannot be read");
    const text = await readFile(out, "utf8");
    await writeFile(out, text.replace(/"chainId": "\d+"/, '"chainId": "56"'));
    expect(await buy({})).to.contain("on chain 56. Check --network");
    await writeFile(out, text.replace("0.", "").replace('"amount": "3"', '"amount": "300"'));
    expect(await buy({})).to.contain("Order not signed");
    await writeFile(out, "{}");
    expect(await buy({})).to.contain("not an order file created by market:list");
  });

  it("reject an order for a non-transferable item or unsupported token, and send no approval for a canceled order", async () => {
    const { file, games, potion, out } = await listed();
    const game = String(await games.registry.gameCount());
    const medal = { game, kind: "item", cap: "3", bound: true, from: SELLER };
    const { itemId } = await run<DefinedItem>(file, "asset:define", medal);
    const foreign = await (await ethers.deployContract("HostileERC20Mock")).getAddress();
    const list = (args: Readonly<Record<string, unknown>>): Promise<string> =>
      errorMessageOf(run(file, "market:list", { from: OTHER, price: "1", bid: true, ...args }));
    expect(await list({ id: String(itemId) })).to.contain("is not transferable");
    expect(await list({ id: String(potion), token: foreign })).to.contain(`--token ${foreign}`);

    const bid = { from: BUYER, id: String(potion), price: "0.1", bid: true, out };
    await run(file, "market:list", bid);
    await run(file, "market:cancel", { from: BUYER, all: true });
    const holder = await account(OTHER);
    const sent = await ethers.provider.getTransactionCount(holder);
    expect(await errorMessageOf(run(file, "market:buy", { from: OTHER, order: out }))).to.contain("Counter mismatch");
    expect(await ethers.provider.getTransactionCount(holder)).to.equal(sent);
  });

  it("return the signed order with a default amount and expiry if --out is omitted", async () => {
    const { file, potion } = await loadFixture(withGame);
    const signed = await run<SignedOrder>(file, "market:list", { from: SELLER, id: String(potion), price: "0.25" });
    expect(signed.order.amount).to.equal(1n);
    expect(signed.order.expiry).to.be.greaterThan(BigInt(await time.latest()));
  });
});
