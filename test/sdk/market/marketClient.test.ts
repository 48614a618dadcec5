import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import type { Signer } from "ethers";
import { ethers } from "hardhat";
import { DeploymentFile } from "../../../sdk/exports/deployment";
import { SdkError } from "../../../sdk/exports/errors";
import { MarketClient, readOrderFile, sendCall, writeOrderFile, type OrderTerms } from "../../../sdk/exports/market";
import { now } from "../../support/contracts/assets";
import { CHAIN, PRICE, deployMarket, divided } from "../../support/contracts/market";
import { failureOf } from "../../support/failures";

/** Alice has ten potions. Neither she nor Bob has approved the marketplace for assets or gold. */
async function deployClient() {
  const fixture = await deployMarket();
  const { market, assets, gold, alice, bob, potion } = fixture;
  for (const account of [alice, bob]) {
    await assets.connect(account).setApprovalForAll(market, false);
    await gold.connect(account).approve(market, 0n);
  }
  const contracts = {
    Marketplace: { address: market.target, block: 0 },
    GameAssets: { address: assets.target, block: 0 },
  };
  const client = new MarketClient(alice, DeploymentFile.read({ chainId: Number(CHAIN), contracts }));
  const time = await now();
  const terms: OrderTerms = {
    side: "ask",
    maker: alice.address,
    id: potion,
    amount: 4n,
    unitPrice: PRICE,
    expiry: time + 1_000n,
  };
  /** Creates, funds and signs an order. */
  const list = async (maker: Signer, changes: Partial<OrderTerms> = {}) => {
    const order = await client.createOrder({ ...terms, maker: await maker.getAddress(), ...changes }, time);
    const funding = await client.fund(order);
    if (funding !== undefined) await sendCall(maker, funding);
    expect(await client.fund(order)).to.equal(undefined);
    return client.sign(maker, order);
  };
  return { ...fixture, client, terms, time, list };
}

describe("MarketClient", () => {
  it("fills a BNB sell order in parts, and credits the seller with the quoted proceeds", async () => {
    const { client, list, terms, assets, alice, bob, carol, potion, time } = await loadFixture(deployClient);
    const signed = await list(alice);
    expect(readOrderFile(writeOrderFile(signed))).to.deep.equal(signed);
    const sale = await client.proceeds(signed.order);
    expect(sale).to.deep.equal({ total: 4n * PRICE, ...divided(4n * PRICE) });

    await sendCall(bob, await client.fill(signed, 1n, terms));
    expect([await client.status(signed.order, time), await client.remaining(signed.order)]).to.deep.equal(["open", 3n]);
    expect(await failureOf(client.fill(signed, 4n, terms))).to.equal("OrderExhausted");
    expect(await failureOf(client.fill(signed, 0n, terms))).to.equal("FillsNothing");
    await sendCall(bob, await client.fill(signed, 3n, terms));
    expect([await client.status(signed.order, time), await assets.balanceOf(bob, potion)]).to.deep.equal([
      "filled",
      4n,
    ]);

    expect(await client.balance(alice.address)).to.equal(sale.proceeds);
    const before = await ethers.provider.getBalance(carol);
    await sendCall(alice, client.withdraw(carol.address));
    expect(await ethers.provider.getBalance(carol)).to.equal(before + sale.proceeds);
  });

  it("fills a sell order priced in an ERC-20 token, approving exactly the price", async () => {
    const { client, list, terms, market, gold, alice, bob } = await loadFixture(deployClient);
    const before = await gold.balanceOf(bob);
    const token = await gold.getAddress();
    await sendCall(bob, await client.fill(await list(alice, { token }), 2n, { ...terms, token }));
    expect([await gold.balanceOf(bob), await gold.allowance(bob, market)]).to.deep.equal([before - 2n * PRICE, 0n]);
  });

  it("tops up the buyer's deposit or token allowance when placing a bid, and approves the seller's items when filling it", async () => {
    const { client, list, assets, gold, alice, bob, potion } = await loadFixture(deployClient);
    await list(bob, { side: "bid", amount: 1n });
    const bids = [await list(bob, { side: "bid" }), await list(bob, { side: "bid", token: await gold.getAddress() })];
    expect(await client.balance(bob.address)).to.equal(4n * PRICE);
    for (const bid of bids) await sendCall(alice, await client.fill(bid, 4n, { ...bid.order, side: "bid" }));
    expect([await assets.balanceOf(bob, potion), await client.balance(bob.address)]).to.deep.equal([8n, 0n]);
  });

  it("throws INVALID_ORDER, naming the field, instead of filling an order that differs from the expected terms", async () => {
    const { client, list, terms, gold, alice } = await loadFixture(deployClient);
    const signed = await list(alice);
    const changes = { side: "bid", id: terms.id + 1n, unitPrice: PRICE - 1n, token: await gold.getAddress() };
    for (const [field, value] of Object.entries(changes)) {
      const error = await client.fill(signed, 1n, { ...terms, [field]: value }).catch((error: unknown) => error);
      expect(error instanceof SdkError && [error.code, error.context.field]).to.deep.equal(["INVALID_ORDER", field]);
    }
  });

  it("throws CONTRACT_MISSING, and sends nothing, if the signer's chain has no contract at the call's address", async () => {
    const { client, list, terms, alice, bob, carol } = await loadFixture(deployClient);
    const call = { ...(await client.fill(await list(alice), 1n, terms)), to: carol.address };
    const nonce = await bob.getNonce();
    const error = await sendCall(bob, call).catch((error: unknown) => error);
    expect([error instanceof SdkError && error.code, await bob.getNonce()]).to.deep.equal(["CONTRACT_MISSING", nonce]);
  });

  it("reports expired and cancelled orders, which cannot be filled", async () => {
    const { client, list, terms, alice, bob, time } = await loadFixture(deployClient);
    const first = await list(alice);
    const second = await list(alice);
    expect(await client.status(first.order, first.order.expiry)).to.equal("expired");
    expect(await failureOf(sendCall(bob, client.cancel(first.order)))).to.equal("NotTheMaker");
    await sendCall(alice, client.cancel(first.order));
    expect(await failureOf(client.fill(first, 1n, terms))).to.equal("OrderIsCancelled");
    const statuses = () => Promise.all([first, second].map(({ order }) => client.status(order, time)));
    expect(await statuses()).to.deep.equal(["cancelled", "open"]);
    await sendCall(alice, client.cancelAll());
    expect(await statuses()).to.deep.equal(["cancelled", "cancelled"]);
    expect(await failureOf(sendCall(bob, await client.fill(second, 1n, terms)))).to.equal("CounterMismatch");
  });

  it("throws INVALID_ORDER, naming the field, when creating an order that could never be filled", async () => {
    const { client, terms, time, alice, carol } = await loadFixture(deployClient);
    const invalid = { amount: 0n, unitPrice: 0n, expiry: time, taker: alice.address, token: carol.address };
    for (const [field, value] of [...Object.entries(invalid), ["amount", 11n] as const]) {
      const error = await client.createOrder({ ...terms, [field]: value }, time).catch((thrown: unknown) => thrown);
      expect(error instanceof SdkError && [error.code, error.context.field]).to.deep.equal(["INVALID_ORDER", field]);
    }
    expect(await failureOf(client.createOrder({ ...terms, id: 7n }, time))).to.equal("UnknownAsset");
  });
});
