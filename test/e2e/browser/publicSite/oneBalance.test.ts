import { expect } from "chai";
import { MaxUint256, parseEther } from "ethers";
import type { Browser, Page } from "playwright-core";
import { AMPLE_GAS } from "../../../../devnet/economy";
import { ACCOUNTS } from "../../../../devnet/network";
import type { Playground } from "../../../../devnet/site/playground";
import { SWAP_ROUTER } from "../../../../protocol/abi/swapRouter";
import { mined } from "../../../../sdk/chain/mined";
import { audit } from "../audit";
import { act, balance, button, confirm, confirmPayment, position, see } from "../holder";
import { newPerson, startBrowser, type Person } from "../person";
import { startPublicPlayground } from "../playground";
import { chooseTable } from "../table";
import { signUpWith } from "../fundedPlayer";

/** A pool in which 100 COS cost 0.01 BNB, and which is so deep that the players do not move each other's price. */
const POOL = { cos: parseEther("2000000"), bnb: parseEther("200") };

describe("Web app: a player with funds on only one layer", () => {
  const people: Person[] = [];
  let browser: Browser;
  let local: Playground;

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), startPublicPlayground(["swap", "world"])]);
    const { home } = local.network;
    const faucet = home.account(ACCOUNTS.faucet);
    const to = home.deployment.parameters.apps.swap?.address ?? "";
    const cos = local.tokens.cos.home.connect(faucet);
    const owner = await faucet.getAddress();
    await cos.approve(to, POOL.cos, AMPLE_GAS);
    const data = SWAP_ROUTER.encodeFunctionData("addLiquidityETH", [
      await cos.getAddress(),
      POOL.cos,
      0,
      0,
      owner,
      MaxUint256,
    ]);
    await Promise.all([
      mined(faucet.sendTransaction({ to, data, value: POOL.bnb, gasLimit: 4_000_000n })),
      local.stockShop(),
    ]);
  });

  after(async () => {
    try {
      for (const person of people) await person.leave();
    } finally {
      await Promise.all([browser.close(), local.stop()]);
    }
  });

  async function playerWith(amount: string, place: "layer 1" | "layer 2", scheme: "light" | "dark"): Promise<Page> {
    const person = await newPerson(browser, local.webApp.url, "phone", "prf", scheme);
    people.push(person);
    await signUpWith(person.page, local, amount, place);
    return person.page;
  }

  /** Accepts the offer that covers a shortfall, and confirms the action's own review once the funds have arrived. */
  async function acceptAndConfirm(page: Page, offer: string | RegExp, picture: string): Promise<void> {
    const sheet = page.getByRole("dialog");
    await button(sheet, offer).waitFor();
    await see(sheet, /Within a minute|In about a minute/);
    await see(sheet.locator("dt"), /^Fee$/);
    await audit(page, picture);
    await button(sheet, offer).click();
    await confirmPayment(page);
  }

  async function swapAndBuyAnItem(page: Page): Promise<void> {
    await page.goto("/market");
    await act(button(page, /^Buy for/).first());
    await page.goto("/swap");
    await see(page, /^Balance: 1\.1\d+ BNB$/);
    await page.getByLabel("Amount").fill("0.1");
    await button(page, "Swap 0.1 BNB for COS").click();
    await acceptAndConfirm(page, /^Move 0\.10\d+ BNB and swap$/, "move-and-swap");
    await see(page, "Done: Swap 0.1 BNB for COS");
    await page.goto("/wallet");
    await see(balance(page, "On Home"), /^99\d[.\d]* COS$/);
    await balance(page, "Game balance").locator("img").waitFor();
    await audit(page, "wallet-rows");
  }

  async function stakeCosAndANode(page: Page): Promise<void> {
    await page.goto("/earn");
    await page.getByLabel("COS to stake").fill("100");
    await button(page, /^Stake 100 COS/).click();
    await acceptAndConfirm(page, "Get COS and stake", "get-cos");
    await see(page, "Done: Stake 100 COS");

    await page.goto("/earn/nodes");
    await button(page, /^Stake 1 BNB/).click();
    await see(page, "Fast withdrawals are limited to 0.25 BNB, so this takes 7 days.");
    await audit(page, "seven-days");
    await button(page, /^Move 1\.00\d+ BNB and wait 7 days$/).click();
    await see(page, "is on its way. Follow it on the Wallet page.");
    // The same shortfall now shows the withdrawal, instead of offering a second one.
    await page.evaluate('localStorage.language = "zh-Hans"');
    await page.reload();
    await page.locator("form .primary").first().click();
    await page.locator("dialog .positions li").waitFor();
    expect(await page.locator("dialog button.primary").count()).to.equal(0);
    await audit(page, "already-moving-zh");
  }

  async function claimLand(page: Page): Promise<void> {
    // Without WebGL the page shows a map, which takes far less CPU time to draw.
    await page.addInitScript("HTMLCanvasElement.prototype.getContext = () => null;");
    await page.goto("/world?at=1,0");
    await button(page, "Claim this parcel").click();
    await acceptAndConfirm(page, "Get COS and claim", "claim-land");
    await see(page, "Parcel 1, 0 is yours");
  }

  async function wagerFromLayer1(page: Page): Promise<void> {
    // A live network has no gift.
    await page.route("**/sponsor/fund", (route) => route.fulfill({ status: 409, json: { error: "NO_GIFT" } }));
    await chooseTable(page, "tic-tac-toe");
    await button(page, "Invite a friend").click();
    await acceptAndConfirm(page, /^Deposit 0\.\d+ BNB and play$/, "deposit-and-play");
    await page.locator("[data-invitation]").waitFor();

    // The sequencer executes a withdrawal, but no response about it arrives until after a reload.
    await page.goto("/wallet/cash-out");
    await page.route("**/rollup/transactions/*", (route) => route.abort());
    await page.route("**/rollup/transactions", (route) => route.fetch().then(() => route.abort()));
    await page.route("**/sponsor/forces", (route) => route.abort());
    await button(page, "Max").click();
    await button(page, /^Withdraw \d/).click();
    await Promise.all([
      page.waitForEvent("requestfailed", (sent) => sent.url().endsWith("/transactions")),
      confirm(page),
    ]);
    await page.goto("/wallet");
    await see(page, /^Withdraw .*: pending\./);
    await audit(page, "pending-row");
    await page.unrouteAll({ behavior: "ignoreErrors" });
    await see(page, /^Withdraw .*: confirmed\./);
    const paid = position(page, "Withdrawal of").getByText("Paid", { exact: true });
    await paid.waitFor();
    await page.reload();
    await paid.waitFor();
  }

  /** Runs a journey for a new player. Returns its failure together with the text of the page, or nothing. */
  async function journey(run: (page: Page) => Promise<void>, ...player: Parameters<typeof playerWith>) {
    const page = await playerWith(...player);
    try {
      await run(page);
      return [];
    } catch (error) {
      return [`${run.name}: ${error}\n${await page.locator("body").innerText()}`];
    }
  }

  // The players act at the same time, because each of them mostly waits for a batch.
  it("moves funds between L1 and L2 to swap, stake, claim land or wager, and warns before a seven-day withdrawal", async () => {
    const failures = await Promise.all([
      journey(swapAndBuyAnItem, "1.18", "layer 2", "light"),
      journey(stakeCosAndANode, "1.18", "layer 2", "dark"),
      journey(claimLand, "1.18", "layer 2", "light"),
      journey(wagerFromLayer1, "0.05", "layer 1", "dark"),
    ]);
    expect(failures.flat()).to.deep.equal([]);
  });
});
