import { expect } from "chai";
import { parseEther } from "ethers";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { audit, picture } from "./audit";
import { SLOW, button, link, open, pay, position, region, see, sendAcross, useWallet } from "./holder";
import { newPerson, startBrowser } from "./person";
import { playground } from "./playground";

describe("Web app: swap", () => {
  it("swaps BNB for a token and bridges that token, and hides the swap if the network has no router", async () => {
    const browser = await startBrowser();
    const { webApp, tokens, seed } = await playground();
    try {
      const person = await newPerson(browser, webApp.url, "phone");
      const { page } = person;
      const [account] = await Promise.all([useWallet(page), seed("swap")]);
      const choose = (name: string, label: string) =>
        page.getByRole("combobox", { name, exact: true }).selectOption({ label });
      await open(page, "Wallet", "Swap");
      await choose("You buy", "GOLD");
      await page.getByLabel("Amount").fill("50");
      await see(page, "High price impact");
      await audit(page, "swap");
      await page.getByLabel("Amount").fill("1");
      await choose("After the swap", "Bridge to Remote");
      const before = await tokens.gold.home.balanceOf(account);
      await pay(button(page, "Swap 1 BNB for GOLD"));
      await see(page, "Simulation passed on both chains");
      const bought = (await tokens.gold.home.balanceOf(account)) - before;
      expect(parseEther(await page.getByLabel("Amount").inputValue())).to.equal(bought);
      await sendAcross(button(page, /^Send 1\.9\d+ GOLD to Remote/));
      await position(page, "GOLD to Remote").getByText("Arrived.").waitFor(SLOW);
      expect(await tokens.gold.remote.balanceOf(account)).to.equal(bought);
      await region(page, "Activity")
        .getByText(/^1 BNB was swapped for 1\.9\d+ GOLD/)
        .waitFor(SLOW);
      await picture(page, "swapped");

      await page.evaluate('localStorage.language = "zh-Hans"');
      await page.goto("/swap");
      await button(page, "将 BNB 兑换为 COS").waitFor();
      await picture(page, "swap-zh");
      await page.evaluate('localStorage.removeItem("language")');
      const network = (await (await fetch(`${webApp.url}/network`)).json()) as ReadyNetwork;
      const chains = network.onchain?.chains.map((chain) => ({ ...chain, optional: {} }));
      await page.route("**/network", (route) =>
        route.fulfill({ json: { ...network, onchain: { ...network.onchain, chains } } }),
      );
      await page.reload();
      await see(page, "This feature is not available on this network.");
      await open(page, "Wallet");
      await link(page, "Bridge").waitFor();
      expect(await link(page, "Swap").count()).to.equal(0);
      await person.leave();
    } finally {
      await browser.close();
    }
  });
});
