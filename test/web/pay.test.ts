import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { MaxUint256, Wallet, ZeroAddress, id, parseEther, toBeHex } from "ethers";
import { ethers } from "hardhat";
import type { Page } from "../../protocol/api/indexerApi";
import type { IndexedPayment } from "../../protocol/apps/mining/paymentsApi";
import { GUEST_MARK } from "../../protocol/layer2/guest";
import type { Fetch } from "../../sdk/transport/fetch";
import { Site } from "../../web/src/chain/site";
import { newBill, paidOf, parseBill, payBill, quoteOf, readCheckout } from "../../web/src/features/mining/bill";
import { claim, lock, readMinings, unlock } from "../../web/src/features/mining/mining";
import { DAY, actors } from "../support/contracts/token";
import { startInProcessEndpoint } from "../support/endpoints/inProcessEndpoint";
import { codeOf } from "../support/failures";
import { buyName } from "../support/scenes/buyName";
import { deployForWebApp, accountScene, signerAs } from "../support/scenes/accountScene";
import { runIndexer } from "../support/scenes/runningIndexer";
import { paidIn } from "../support/web/reviews";

const SHOP = new Wallet(id("shop")).address;
const HUNDRED = parseEther("100");

/** A site that lists one of two alike tokens. Each has one token to mine. */
async function shopScene() {
  const home = await loadFixture(deployForWebApp);
  // No day may end by itself in a test.
  await time.increaseTo((BigInt(await time.latest()) / DAY + 1n) * DAY);
  const scene = accountScene(home);
  const { admin } = await actors();
  const mining = home.mining!.connect(admin);
  const listed = await ethers.deployContract("OwnedERC20Mock");
  const imitation = await ethers.deployContract("OwnedERC20Mock");
  for (const token of [listed, imitation]) {
    await token.mint(admin, HUNDRED);
    await token.approve(mining, MaxUint256);
    await mining.create(token, admin, HUNDRED, parseEther("2"));
    await mining.fund(token, parseEther("1"), 0);
  }
  await home.token.cos.connect(await signerAs(home.token.ecosystemVault)).transfer(admin, 2n * HUNDRED);
  await home.token.cos.connect(admin).approve(mining, MaxUint256);
  const tokens = [
    {
      symbol: "HOST",
      decimals: 18,
      contracts: [{ chainId: home.deploymentFile.chainId, address: `${listed.target}` }],
    },
  ];
  const config = { ...scene.site, tokens };
  const site = new Site(scene.site.server, scene.site.network, config);
  const open = (token = listed, more = "") =>
    readCheckout(site, parseBill(site, SHOP, newBill(site, "100", `${token.target}`) + more)!);
  return { ...scene, home, mining, listed, imitation, config, site, open, user: { ...scene.user, site } };
}

describe("Web app: shop checkout", () => {
  it("reads the shop's name from the chain instead of the link, shows amount and commission, and pays a bill only once", async () => {
    const { home, site, user, listed, reviews, open } = await shopScene();
    expect((await open(listed, "&name=bakery")).name).to.equal("");
    await buyName(home, "thief", SHOP);
    await home.names!.connect(await signerAs(new Wallet(id("shop")))).setPrimary(ethers.namehash("thief.cos"));
    const checkout = await open(listed, "&name=bakery");
    expect(quoteOf(checkout, HUNDRED).mined).to.equal("0.5 HOST");
    await payBill(user, checkout, HUNDRED);
    expect(reviews[0]).to.include({ name: "@thief", to: SHOP, arrives: "100 COS", fee: "1 COS" });
    expect(paidIn(reviews[0])).to.equal("101 COS");
    expect(await codeOf(payBill(user, checkout, HUNDRED))).to.equal("BILL_PAID");
    expect(await paidOf(site, checkout, "latest")).to.equal(HUNDRED);
  });

  it("rejects a malformed payment link, and one whose payee is a contract that would lock the funds", async () => {
    const { site, mining } = await shopScene();
    const bill = `bill=${toBeHex(2, 16)}`;
    expect(parseBill(site, SHOP, "")).to.include({ payee: SHOP, amount: undefined });
    for (const query of [
      bill,
      "amount=1",
      "amount=1&bill=0x12",
      `amount=1&bill=${toBeHex(0, 16)}`,
      `amount=-1&${bill}`,
      `amount=${"9".repeat(15)}&${bill}`,
    ]) {
      expect(parseBill(site, SHOP, query), query).to.equal(undefined);
    }
    for (const payee of ["bakery", SHOP.slice(0, -1), ZeroAddress, site.cos.address, `${mining.target}`]) {
      expect(parseBill(site, payee, ""), payee).to.equal(undefined);
    }
  });

  it("rejects with NOT_A_RECEIVER before any review if a payment link names a guest [GUEST-1]", async () => {
    const { site, config, user, reviews, open } = await shopScene();
    const checkout = await open();
    const guestAccounts = JSON.stringify({ accounts: [{ keys: [{ asset: GUEST_MARK }] }] });
    const fetcher: Fetch = async (url, init) =>
      url.endsWith(`/rollup/owners/${SHOP.toLowerCase()}/accounts`)
        ? new Response(guestAccounts)
        : site.server.fetcher(url, init);
    const siteWithGuest = new Site({ ...site.server, fetcher }, site.network, config);
    expect(await codeOf(payBill({ ...user, site: siteWithGuest }, checkout, HUNDRED))).to.equal("NOT_A_RECEIVER");
    expect(reviews).to.deep.equal([]);
  });

  it("charges no commission on a payment if the shop's reward token is not listed by the site or has no rewards left", async () => {
    const { home, user, mining, imitation, open } = await shopScene();
    await payBill(user, await open(imitation), HUNDRED);
    expect(await home.token.cos.balanceOf(mining)).to.equal(0);
    const stale = await open();
    await payBill(user, await open(), HUNDRED);
    await time.increase(DAY);
    expect(await codeOf(payBill(user, stale, HUNDRED))).to.equal("NothingToMine");
    await payBill(user, await open(), HUNDRED);
    expect(await home.token.cos.balanceOf(mining)).to.equal(parseEther("1"));
  });

  it("refuses to lock a reward token that charges a transfer fee, and warns before unlocking one", async () => {
    const { site, user, listed, reviews, open } = await shopScene();
    const read = async () => (await readMinings(site, user.address))[0]!;
    await payBill(user, await open(), HUNDRED);
    await time.increase(DAY);
    await claim(user, await read());
    expect(reviews.at(-1)).to.include({ arrives: "0.5 HOST" }).and.not.have.property("warning");
    await lock(user, (await read()).token, 100n);
    await listed.setFee(100);
    expect(await codeOf(lock(user, (await read()).token, 100n))).to.equal("TokenTookFee");
    await unlock(user, await read());
    expect(reviews.at(-1)).to.have.property("warning");
    expect(await listed.balanceOf(user.address)).to.equal(parseEther("0.5") - 1n);
  });

  it("lists a shop's payments from the indexer, and can filter out dust with minAmount", async () => {
    const { home, mining } = await shopScene();
    const block = await ethers.provider.getBlockNumber();
    for (const amount of [HUNDRED, 1n, 2n]) await mining.pay(ZeroAddress, SHOP, amount, toBeHex(2, 16));
    const { Gateway, ValidatorRegistry, ConsumptionMining } = home.deploymentFile.contracts;
    const read = Object.entries({ Gateway, ValidatorRegistry, ConsumptionMining });
    const deploymentFile = {
      ...home.deploymentFile,
      contracts: Object.fromEntries(read.map(([name, each]) => [name, { ...each, block }])),
    };
    const endpoint = await startInProcessEndpoint();
    const indexer = await runIndexer([{ name: "home", deploymentFile, rpcUrls: [endpoint.url], finality: "latest" }]);
    try {
      await indexer.reached(await ethers.provider.getBlockNumber());
      const amounts = async (query: string) =>
        (await indexer.get<Page<IndexedPayment>>(`/payments?limit=2&${query}`)).rows.map(({ amount }) => amount);
      expect(await amounts(`payee=${SHOP}`)).to.deep.equal(["2", "1"]);
      expect(await amounts(`payee=${SHOP}&minAmount=100`)).to.deep.equal([`${HUNDRED}`]);
      expect(await amounts(`payee=${(await actors()).admin.address}`)).to.deep.equal([]);
    } finally {
      await indexer.stop();
      await endpoint.stop();
    }
  });
});
