import { expect } from "chai";
import { parseEther } from "ethers";
import type { Browser } from "playwright-core";
import type { Playground } from "../../../devnet/site/playground";
import { serverAt } from "../../../sdk/command/studio";
import { apiOf } from "../../../sdk/site/siteL2";
import { randomWallet } from "../../support/randomWallet";
import { signUpWith } from "./fundedPlayer";
import { button, confirm, confirmPayment, link, see } from "./holder";
import { newPerson, startBrowser } from "./person";
import { playground } from "./playground";

/** A layer 2 transfer of this amount has two parts. */
const AMOUNT = "1.234567890123456789";

describe("Web app: a layer 2 payment in several parts", () => {
  let browser: Browser;
  let local: Playground;

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
  });

  after(() => browser.close());

  it("shows what is left after a reload between the parts, and sends it once", async () => {
    const person = await newPerson(browser, local.webApp.url, "phone", "prf");
    const { page } = person;
    const receiver = randomWallet().address;
    await signUpWith(page, local, "2", "layer 2");
    await page.goto("/wallet/send");
    await page.getByLabel("Recipient").fill(receiver);
    await page.getByLabel("Amount").fill(AMOUNT);
    // The sequencer executes the first part, but the page is reloaded before it gets the response.
    const executed = Promise.withResolvers<unknown>();
    await page.route("**/rollup/transactions", (route) => executed.resolve(route.fetch()), { times: 1 });
    await button(page, /^Send \d/).click();
    await confirm(page);
    await executed.promise;
    await page.reload();

    const notices = page.locator(".unfinished");
    await see(notices, "0.000000000023456789 BNB has not been sent.");
    await button(notices, "Stop waiting").waitFor({ state: "detached" });
    expect(await notices.innerText()).not.to.contain("confirmed");
    await link(notices, "Finish it on the Wallet page").click();
    await button(notices, "Send the rest").click();
    await confirmPayment(page);
    await button(notices, "Send the rest").waitFor({ state: "detached" });

    const accounts = await apiOf(serverAt(local.webApp.url)).accountsOf(receiver.toLowerCase());
    const received = accounts.flatMap(({ balances }) => balances.map(({ amount }) => amount));
    expect(received).to.deep.equal([parseEther(AMOUNT)]);
    await person.leave();
  });
});
