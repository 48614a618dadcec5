import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import type { Playground } from "../../../devnet/site/playground";
import { audit } from "./audit";
import { see } from "./holder";
import { newPerson, pressAsPlayer, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { boardOf, bySeats, chooseTable, follow, turn } from "./table";

/** A one-minute turn has to run out by the real clock, which the sequencer and the pages share. */
const OVERDUE = { timeout: 180_000 };
/** A player who waits more than 30 seconds beyond a normal turn may have left. */
const AWAY_MS = 31_000;

describe("Web app: a late move after an outage", () => {
  let browser: Browser;
  let local: Playground;
  const people: Person[] = [];

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
    while (people.length < 2) people.push(await newPerson(browser, local.webApp.url, "phone", "prf"));
  });

  after(async () => {
    for (const person of people) await person.leave();
    await browser.close();
  });

  async function meetAtFastTable(): Promise<readonly [Page, Page]> {
    const [host, invitee] = people.map(({ page }) => page) as [Page, Page];
    await chooseTable(host, "tic-tac-toe", true);
    await pressAsPlayer(host, "Invite a friend", false);
    await follow(invitee, await host.locator("[data-invitation]").innerText(), [host]);
    return bySeats(host, invitee);
  }

  it("tells the waiting player that timeouts are suspended, and shows the extra time after the late move [SEQ-12]", async () => {
    const [ada, bob] = await meetAtFastTable();
    await bob.emulateMedia({ colorScheme: "dark" });
    await turn(ada);
    await local.site.without("sequencer", async () => {
      await bob.getByText(/timeouts are suspended/).waitFor(OVERDUE);
      await audit(bob, "timeouts-suspended");
      await sleep(AWAY_MS);
      await boardOf(ada).getByRole("button", { name: "Row 2, column 2: empty" }).click();
    });
    await see(bob, "Your move. The game was interrupted, so you have extra time.");
    await see(ada, /your opponent has extra time/);
    expect(await bob.getByRole("timer").innerText()).to.match(/^9:\d\d:\d\d$/);
    await audit(bob, "extra-time");
    const corner = boardOf(bob).getByRole("button", { name: "Row 1, column 1: empty" });
    expect(await corner.isEnabled()).to.equal(false);
    await bob.getByRole("button", { name: "Continue the game" }).click();
    await corner.click();
    await boardOf(ada).getByRole("button", { name: "Row 1, column 1: theirs" }).waitFor();
  });
});
