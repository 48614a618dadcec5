import type { Browser } from "playwright-core";
import { startFront, type Front } from "../../../devnet/site/front";
import { newPerson, startBrowser } from "./person";
import { playground } from "./playground";
import { boardOf } from "./table";

describe("Web app: while the local network is starting", () => {
  let browser: Browser;
  let front: Front;

  before(async () => {
    [browser, front] = await Promise.all([startBrowser(), startFront(0)]);
  });

  after(async () => {
    await browser.close();
    await front.stop();
  });

  it("shows the startup progress, and lets a player practice against a bot until online play is available", async () => {
    const person = await newPerson(browser, front.url, "phone");
    const { page } = person;
    await page.goto("/play/tic-tac-toe");
    await page.getByText("Current step: the contracts.").waitFor();
    await page.locator('button:disabled:text("Play now")').waitFor();
    await page.getByRole("link", { name: "Play a bot" }).click();
    await boardOf(page).getByRole("button", { name: "Row 2, column 2: empty" }).click();
    await boardOf(page)
      .getByRole("button", { name: /: theirs$/ })
      .waitFor();
    await page.getByRole("link", { name: "Back" }).click();
    front.done("the contracts");
    await page.getByText("Current step: the game server.").waitFor();
    const unused = (): Promise<void> => Promise.reject(new Error("not used"));
    await front.open((await playground()).site, { giveTestFunds: unused, passDays: unused });
    await page.locator('button:enabled:text("Play now")').waitFor();
    await person.leave();
  });
});
