import { expect } from "chai";
import { parseEther } from "ethers";
import { ACCOUNTS } from "../../../../devnet/network";
import { audit } from "../audit";
import { SLOW, accountOf, act, button, link, open, region, see, useWallet } from "../holder";
import { newPerson, pressAsPlayer, startBrowser } from "../person";
import { passSeconds, playgroundForTimeTravel } from "../playground";

const DAY_SECONDS = 86_400;

/** It moves the clocks by a day without a batch, which freezes layer 2. */
describe("Web app: payment links and rewards", () => {
  it("lets a customer pay a shop by link and claim token rewards the next day, and shows the shop if a bill is underpaid", async () => {
    const browser = await startBrowser();
    const { webApp, network, tokens, seed } = await playgroundForTimeTravel({ stopsRelayers: true });
    try {
      const people = [
        await newPerson(browser, webApp.url, "phone"),
        await newPerson(browser, webApp.url, "phone"),
      ] as const;
      const [{ page: shop }, { page: payer }] = people;
      // Tasks use this account, too.
      network.home.account(ACCOUNTS.issuer).reset();
      const [customer] = await Promise.all([
        useWallet(payer),
        seed("mining"),
        shop.goto("/wallet").then(() => pressAsPlayer(shop, "Sign in or sign up", false)),
      ]);
      const payee = await accountOf(shop);
      await open(shop, "Wallet", "Pay");
      await shop.getByLabel("Amount in COS").fill("500");
      await shop.getByLabel("Reward token").selectOption("GOLD");
      await button(shop, "Show QR code").click();
      await see(shop, "No payment received yet.");
      const url = (await link(shop, "Payment link as a QR code").getAttribute("href")) ?? "";

      await payer.goto(`${url.replace("amount=500", "amount=100")}&name=bakery`);
      await see(payer, "Unnamed account");
      expect(await payer.getByRole("main").innerText())
        .to.contain(payee)
        .and.not.contain("bakery");
      await audit(payer, "pay-link");
      await act(button(payer, "Pay 101 COS"));
      await shop.getByText("Underpaid: received 100 COS, with 400 COS still due.").waitFor(SLOW);
      await audit(shop, "pay-bill");
      await payer.goto(url);
      await act(button(payer, "Pay 404 COS"));
      await see(payer, "This bill is paid: 500 COS.");
      await shop.getByText("Paid in full.").waitFor(SLOW);
      expect(await tokens.cos.home.balanceOf(payee)).to.equal(parseEther("500"));
      await link(shop, "Back").click();
      await link(region(shop, "Payments received"), "400 COS").waitFor(SLOW);
      await audit(shop, "pay-shop");
      await shop.goto(`/pay/bill${new URL(url).search.replace("amount=500", "amount=499")}`);
      await see(shop, "A link from a payer is not proof of payment.");

      await link(payer, "View your rewards").click();
      const before = await tokens.gold.home.balanceOf(customer);
      await payer.getByLabel("GOLD to lock").fill("10");
      await act(button(payer, "Lock GOLD"));
      await passSeconds(DAY_SECONDS);
      await act(button(payer, "Unlock"));
      await button(payer, "Claim").waitFor(SLOW);
      await audit(payer, "pay-mining");
      for (const name of ["Claim", "Collect"]) await act(button(payer, name));
      expect(await tokens.gold.home.balanceOf(customer)).to.equal(before + parseEther("0.05"));
      for (const person of people) await person.leave();
    } finally {
      await browser.close();
    }
  });
});
