import { expect } from "chai";
import { Wallet } from "ethers";
import type { Page } from "playwright-core";
import { audit, expectAccessible, picture } from "./audit";
import { SLOW, act, button, link, open, pay, region, see, seeInInbox, useWallet } from "./holder";
import { newPerson, startBrowser } from "./person";
import { playground } from "./playground";

const unfold = (page: Page, title: string): Promise<void> => page.locator("summary", { hasText: title }).click();

describe("Web app: savings accounts", () => {
  it("warns a co-signer (recovery partner) of a thief's pending payment, and cancels it when owner and co-signer replace the key", async () => {
    const browser = await startBrowser();
    const { webApp } = await playground();
    try {
      const people = [await newPerson(browser, webApp.url, "phone"), await newPerson(browser, webApp.url, "phone")];
      const [holder, partner] = people.map(({ page }) => page) as [Page, Page];
      const thief = Wallet.createRandom().address;
      const newKey = Wallet.createRandom().address;
      await useWallet(holder);
      const partnerAddress = await useWallet(partner);
      await open(holder, "Wallet", "Savings");
      await holder.getByLabel("Recovery partner 1").fill(partnerAddress);
      await audit(holder, "savings-set-up");
      await pay(button(holder, "Set up savings"));
      await holder.waitForURL(/savings\/0x/, SLOW);
      await unfold(holder, "Deposit to savings");
      await holder.getByLabel("Amount to deposit").fill("50");
      await act(button(holder, "Deposit"));

      await seeInInbox(partner, "You were added to a savings account");
      await partner.goto(holder.url());
      await button(partner, "Accept savings account").click();
      await partner.locator("summary", { hasText: "Savings alerts" }).waitFor();
      await link(partner.getByRole("navigation", { name: "Main" }), "Play").click();

      // The thief has the holder's key.
      await unfold(holder, "Pay or withdraw");
      await holder.getByLabel("Recipient").fill(thief);
      await holder.getByLabel("Amount to pay").fill("50");
      await act(button(holder, "Pay from savings"));
      const banner = partner.locator(".savings-banner");
      await banner.getByText(`Pay 50 BNB to ${thief.slice(0, 8)}`).waitFor(SLOW);
      await link(partner, /^Savings of .* pending activity/).waitFor();
      await audit(partner, "savings-banner");

      // On a new device the index's word brings the warning, but no form that takes money.
      await holder.evaluate(
        `for (const key of Object.keys(localStorage)) if (key.startsWith("savings ")) delete localStorage[key]`,
      );
      await holder.reload();
      for (const each of [holder.locator(".savings-banner"), button(holder, "Accept savings account")]) {
        await each.waitFor(SLOW);
      }
      expect(await holder.locator("summary", { hasText: "Deposit to savings" }).count()).to.equal(0);

      await unfold(holder, "Replace a stolen key");
      await holder.getByLabel("New key").fill(newKey);
      await button(holder, "Replace key").click();
      await act(button(holder, "Sign (no gas)"));
      await expectAccessible(holder);
      await partner.goto(holder.url());
      await see(
        region(partner, "Transaction for all owners to sign"),
        new RegExp(`^${newKey} replaces 0x\\w{40} as the main key`),
      );
      await picture(partner, "savings-link");
      await act(button(partner, "Execute"));
      await see(region(partner, "Owners"), newKey.slice(0, 8));
      await banner.waitFor({ state: "detached" });
      expect(await region(partner, "Waiting").count()).to.equal(0);
      await see(partner.getByRole("list", { name: "Balances" }), /^50 BNB$/);
      for (const person of people) await person.leave();
    } finally {
      await browser.close();
    }
  });
});
