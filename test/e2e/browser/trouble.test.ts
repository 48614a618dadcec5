import type { Browser } from "playwright-core";
import type { Playground } from "../../../devnet/site/playground";
import { picture } from "./audit";
import { newPerson, pressAsPlayer, startBrowser, type Passkeys, type Person } from "./person";
import { playground } from "./playground";
import { follow, mark, showHand, sitDown } from "./table";

describe("A player in trouble", () => {
  let browser: Browser;
  let local: Playground;
  const people: Person[] = [];

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
  });

  after(() => browser.close());

  const someone = async (passkeys: Passkeys = "prf"): Promise<Person> => {
    const person = await newPerson(browser, local.pages.url, people.length % 2 === 0 ? "phone" : "desktop", passkeys);
    people.push(person);
    return person;
  };

  afterEach(async () => {
    for (const person of people.splice(0)) await person.leave();
  });

  it("loads the page again in the middle of a game, with a secret choice made", async () => {
    const [ada, bob] = [await someone(), await someone()];
    await follow(bob.page, await sitDown(ada.page, "rock-paper-scissors"));
    await showHand(ada.page, "Rock");
    await ada.page.getByText(/^Their move/).waitFor();
    await ada.page.reload();
    await showHand(bob.page, "Scissors");
    await bob.page.getByText("Scissors against rock: theirs").waitFor();
  });

  it("closes the lid during the other's move, and goes on where the game is", async () => {
    const [ada, bob] = [await someone(), await someone()];
    await follow(bob.page, await sitDown(ada.page, "tic-tac-toe"));
    await mark(ada.page, 4);
    await ada.page.getByText(/^Their move/).waitFor();
    await ada.context.setOffline(true);
    await mark(bob.page, 0);
    await ada.page
      .getByText(/(has|does) not answer/)
      .first()
      .waitFor();
    await ada.context.setOffline(false);
    await ada.page
      .getByText(/(has|does) not answer/)
      .first()
      .waitFor({ state: "hidden" });
    await mark(ada.page, 8);
    await bob.page.getByText(/^Your move/).waitFor();
  });

  it("moves while the game server is gone, and has moved once when it is back", async () => {
    const [ada, bob] = [await someone(), await someone()];
    await follow(bob.page, await sitDown(ada.page, "tic-tac-toe"));
    await ada.page.getByText(/^Your move/).waitFor();
    await local.site.without("sequencer", async () => {
      await mark(ada.page, 4);
      await ada.page.getByText(/has not answered since/).waitFor();
    });
    await bob.page.getByRole("button", { name: "Row 2, column 2: theirs" }).waitFor();
    await mark(bob.page, 0);
    await ada.page.getByText(/^Your move/).waitFor();
  });

  it("opens the table in a second tab, and plays in one of them", async () => {
    const [ada, bob] = [await someone(), await someone()];
    const link = await sitDown(ada.page, "tic-tac-toe");
    const second = await ada.context.newPage();
    await second.goto(link);
    await second.getByText("You sit here in another tab.").waitFor();
    await second.getByRole("button", { name: "Play in this tab" }).click();
    await ada.page.getByText("You sit here in another tab.").waitFor();
    await follow(bob.page, link);
    await mark(second, 4);
    await bob.page.getByText(/^Your move/).waitFor();
  });

  it("goes on with a running game on a second device, and takes the seat back", async () => {
    const [ada, bob, second] = [await someone("none"), await someone(), await someone("none")];
    const link = await sitDown(ada.page, "tic-tac-toe");
    await picture(ada.page, "waiting-phone");
    await follow(bob.page, link);
    await mark(ada.page, 4);
    await mark(bob.page, 0);
    const coins = await ada.context.newPage();
    await coins.goto("/account");
    await coins.getByRole("button", { name: "Show my twelve words" }).click();
    await coins.locator(".word-list").waitFor();
    await picture(coins, "account-phone");
    await second.page.goto("/account");
    await second.page.getByRole("button", { name: "Sign in" }).click();
    await second.page.getByRole("button", { name: "Use my twelve words" }).click();
    await second.page
      .getByLabel("Your twelve words")
      .fill((await coins.locator(".word-list li").allInnerTexts()).join(" "));
    await second.page.getByRole("button", { name: "Find my coins" }).click();
    await second.page.getByRole("link", { name: "Return" }).click();
    await second.page.getByRole("button", { name: "Play on here" }).click();
    await mark(second.page, 8);
    await mark(bob.page, 1);
    await ada.page.getByText("You went on playing on another device.").waitFor();
    await picture(ada.page, "elsewhere-phone");
    await ada.page.getByRole("button", { name: "Play on here" }).click();
    await second.page.getByText("You went on playing on another device.").waitFor();
    await mark(ada.page, 2);
    await bob.page.getByRole("button", { name: "Row 1, column 3: theirs" }).waitFor();
  });

  it("comes too late for an invitation, to a table that was left, and to one that never was", async () => {
    const [ada, bob, eve] = [await someone(), await someone(), await someone()];
    const link = await sitDown(ada.page, "tic-tac-toe");
    // Two players follow the link, and only one gets the seat.
    await eve.page.goto(link);
    const seat = eve.page.getByRole("button", { name: "Take the seat" });
    await seat.waitFor();
    await follow(bob.page, link);
    await bob.page.getByText(/^Their move/).waitFor();
    await pressAsPlayer(eve.page, "Take the seat");
    await eve.page.getByText("Somebody was faster: this seat is taken.").waitFor();
    await eve.page.reload();
    await eve.page.getByText("This seat is taken.").waitFor();

    const left = await sitDown(eve.page, "tic-tac-toe");
    await eve.page.getByRole("button", { name: /^Leave/ }).click();
    await eve.page.getByText("This table is over.").waitFor();
    for (const stale of [left, "/table/4000000000"]) {
      const late = await someone();
      await late.page.goto(stale);
      await late.page.getByText("This table is over.").waitFor();
      await late.page.getByRole("link", { name: "Choose a game" }).waitFor();
    }
  });

  it("is alone, and plays against a program until somebody who looks for a game is seated there", async () => {
    const [ada, bob] = [await someone(), await someone()];
    await ada.page.goto("/play/tic-tac-toe");
    await pressAsPlayer(ada.page, "Play now");
    await ada.page.locator("[data-invitation]").waitFor();
    await ada.page.getByRole("button", { name: "Row 2, column 2: free" }).click();
    await ada.page.getByRole("button", { name: /: theirs$/ }).waitFor();
    await bob.page.goto("/play/tic-tac-toe");
    await pressAsPlayer(bob.page, "Play now");
    await bob.page.getByText(/^Their move/).waitFor();
    await mark(ada.page, 0);
  });
});
