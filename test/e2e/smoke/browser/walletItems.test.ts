import { expect } from "chai";
import { NonceManager, Wallet, ZeroAddress, getCreateAddress, parseEther } from "ethers";
import type { Page } from "playwright-core";
import { AMPLE_GAS } from "../../../../devnet/economy";
import { ACCOUNTS, type LocalChain } from "../../../../devnet/network";
import { KIND, assetId } from "../../../../protocol/game/assetId";
import { mined } from "../../../../sdk/chain/mined";
import { audit, picture } from "../../browser/audit";
import {
  SLOW,
  act,
  balance,
  button,
  confirmPayment,
  link,
  open,
  pay,
  position,
  see,
  sendAcross,
  useWallet,
  whileWatching,
} from "../../browser/holder";
import { newPerson, startBrowser } from "../../browser/person";
import { playground } from "../../browser/playground";

/** Creates a contract whose code is STOP, which answers no hook. */
const REJECTING_RECEIVER = "0x6001600c60003960016000f300";

async function newAccountOn({ provider, account }: LocalChain): Promise<NonceManager> {
  const wallet = Wallet.createRandom(provider);
  const bank = account(ACCOUNTS.bob);
  bank.reset();
  await mined(bank.sendTransaction({ to: wallet, value: parseEther("1") }));
  return new NonceManager(wallet);
}

/** Gives an account five pieces of a new game's item, and five of a bound one. Returns the first one's id. */
async function giveItems(home: LocalChain, to: string): Promise<bigint> {
  const { registry, assets } = home.deployment.games!;
  const studio = await newAccountOn(home);
  await mined(registry.connect(studio).registerGame((await registry.gameOf(1)).rules, 0, 100_000, "", 0));
  const gameId = await registry.gameCount();
  const idOf = (bound: boolean) =>
    assetId({ gameId, kind: "item", unique: false, bound, number: bound ? 1n : 2n, serial: 0n });
  for (const bound of [true, false]) {
    const item = {
      kind: KIND.item,
      unique: false,
      bound,
      cap: 5,
      royaltyReceiver: ZeroAddress,
      royaltyBps: 0,
      uri: "",
    };
    await assets.connect(studio).defineItem(gameId, item, AMPLE_GAS);
    await assets.connect(studio).mint(to, idOf(bound), 5, AMPLE_GAS);
  }
  return idOf(false);
}

async function fill(page: Page, from: string, to: string, amount: string, receiver = "") {
  await open(page, "Wallet", "Bridge");
  for (const [name, option] of Object.entries({ From: from, To: to, Token: "Items" })) {
    await page.getByRole("combobox", { name, exact: true }).selectOption(option);
  }
  const items = page.getByRole("combobox", { name: "Item", exact: true });
  await whileWatching(page, items.waitFor(SLOW));
  expect(await items.locator("option").count(), "no bound item is offered").to.equal(1);
  await page.getByLabel("Amount").fill(amount);
  await page.getByLabel("Recipient").fill(receiver);
  return button(page, `Send to ${to}`);
}

describe("Web app: bridging items", () => {
  it("bridges an item to the remote chain and back, and reclaims one that the recipient contract rejected", async () => {
    const browser = await startBrowser();
    const { webApp, network } = await playground();
    try {
      const { page, leave } = await newPerson(browser, webApp.url, "phone");
      const [holder, stranger] = await Promise.all([useWallet(page), newAccountOn(network.remote)]);
      const id = await giveItems(network.home, holder);
      const send = await fill(page, "Home", "Remote", "2");
      await audit(page, "items-bridge");
      await pay(send);
      await see(page.getByRole("dialog"), /2 × Item #2 \(game \d+\) on Remote/);
      await picture(page, "items-review");
      await confirmPayment(page);
      await position(page, /^2 × Item.*to Remote/).waitFor(SLOW);

      // The receiver becomes a contract after the page has tried the delivery.
      const receiver = getCreateAddress({ from: await stranger.getAddress(), nonce: 0 });
      await (await fill(page, "Home", "Remote", "1", receiver)).click();
      await page.getByRole("dialog").waitFor();
      await mined(stranger.sendTransaction({ data: REJECTING_RECEIVER }));
      await confirmPayment(page);
      await page.waitForURL(/\/wallet$/);
      await (await fill(page, "Home", "Remote", "1", receiver)).click();
      await see(page, "The recipient cannot receive items.");

      await open(page, "Wallet");
      await whileWatching(
        page,
        balance(page, "On Remote")
          .getByText(/Item #2.*× 2$/)
          .waitFor(SLOW),
      );
      await sendAcross(await fill(page, "Remote", "Home", "2"));
      await whileWatching(page, button(page, /^Reclaim 1 × Item/).waitFor(SLOW));
      const failed = await position(page, /^1 × Item/).boundingBox();
      const returning = await position(page, /^2 × Item.*to Home/).boundingBox();
      expect(failed?.height, "the height of a failed transfer's card").to.equal(returning?.height);
      await audit(page, "items-wallet");
      await link(page.locator(".positions"), /^1 × Item/).click();
      await link(page, /^1 × Item #2 \(game \d+\)$/).waitFor(SLOW);
      await whileWatching(page, button(page, "Reclaim tokens").waitFor(SLOW));
      await picture(page, "items-message");
      await page.goto("/wallet");
      await act(button(page, /^Reclaim 1 × Item/));
      await whileWatching(
        page,
        balance(page, "On Home")
          .getByText(/Item #2.*× 5$/)
          .waitFor(SLOW),
      );
      expect(await network.home.deployment.games?.assets.balanceOf(holder, id)).to.equal(5n);
      await leave();
    } finally {
      await browser.close();
    }
  });
});
