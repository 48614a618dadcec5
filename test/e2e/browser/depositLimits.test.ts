import { parseEther } from "ethers";
import type { Browser, Page } from "playwright-core";
import { AMPLE_GAS } from "../../../devnet/economy";
import { ACCOUNTS } from "../../../devnet/network";
import type { Playground } from "../../../devnet/site/playground";
import { mined } from "../../../sdk/chain/mined";
import { ASSET } from "../../../sdk/layer2/rollupClient";
import { until } from "../../support/until";
import { audit } from "./audit";
import { SLOW, fillBridge, see, useWallet } from "./holder";
import { newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";

describe("Web app: deposit form", () => {
  let browser: Browser;
  let local: Playground;
  let person: Person;
  let page: Page;
  let lowerCap: () => Promise<void>;
  let restoreCap: () => Promise<void>;
  let resumeDeposits: () => Promise<void>;

  const vault = () => local.network.home.deployment.rollup!.vault;

  /** Schedules a call to the vault as the multisig. Returns a function that executes it once its delay has passed. */
  async function schedule(data: string): Promise<() => Promise<void>> {
    const { home } = local.network;
    const multisig = home.account(ACCOUNTS.multisig);
    const manager = home.deployment.accessManager.connect(multisig);
    multisig.reset();
    await mined(manager.schedule(vault(), data, 0, AMPLE_GAS));
    const readyAt = await manager.getSchedule(await manager.hashOperation(multisig, vault(), data));
    return async () => {
      await until("the delay has passed", async () => (await home.deployment.cosStaking!.clock()) > readyAt, SLOW);
      await mined(manager.execute(vault(), data, AMPLE_GAS));
    };
  }

  before(async () => {
    browser = await startBrowser();
    local = await playground();
    const calls = vault().interface;
    const lowCap = (await vault().heldOf(ASSET.COS)) + parseEther("5");
    const usualCap = await vault().depositCapOf(ASSET.COS);
    lowerCap = await schedule(calls.encodeFunctionData("setDepositCap", [ASSET.COS, lowCap]));
    restoreCap = await schedule(calls.encodeFunctionData("setDepositCap", [ASSET.COS, usualCap]));
    resumeDeposits = await schedule(calls.encodeFunctionData("resumeDeposits"));
    person = await newPerson(browser, local.webApp.url, "phone");
    page = person.page;
    await useWallet(page);
  });

  after(() => person.leave().finally(() => browser.close()));

  it("shows how much can be deposited if the vault is close to its cap, and rejects more", async () => {
    await lowerCap();
    try {
      const deposit = await fillBridge(page, "COS: Home → Layer 2", "20");
      await see(page, /You can deposit up to [\d.,]+ COS/);
      await deposit.click();
      await see(page.getByRole("alert"), /[\d.,]+ COS/);
      await audit(page, "deposit-cap");
    } finally {
      await restoreCap();
    }
  });

  it("explains that deposits are stopped if the guardian has stopped them", async () => {
    const guardian = local.network.home.account(ACCOUNTS.guardian);
    guardian.reset();
    await mined(vault().connect(guardian).stopDeposits(AMPLE_GAS));
    try {
      await page.reload();
      const deposit = await fillBridge(page, "COS: Home → Layer 2", "1");
      await deposit.click();
      await see(page.getByRole("alert"), "Deposits are stopped for now");
      await audit(page, "deposit-stopped");
    } finally {
      await resumeDeposits();
    }
  });
});
