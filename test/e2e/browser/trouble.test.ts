import { expect } from "chai";
import type { Browser, Page } from "playwright-core";
import type { Playground } from "../../../devnet/site/playground";
import { ScriptedPlayer } from "../../../devnet/traffic/scriptedPlayer";
import type { MatchmakingTicket } from "../../../protocol/api/lobby";
import { serverAt } from "../../../sdk/command/studio";
import { ask } from "../../../sdk/site/server";
import { tablesOffered } from "../../../sdk/site/tableSettings";
import type { Fetch } from "../../../sdk/transport/fetch";
import { picture } from "./audit";
import { button, confirm, see } from "./holder";
import { newPerson, pressAsPlayer, startBrowser, type Passkeys, type Person } from "./person";
import { playground } from "./playground";
import { boardOf, bySeats, chooseTable, mark, meet, showHand, turn } from "./table";

describe("Web app: interruptions during a game", () => {
  let browser: Browser;
  let local: Playground;
  const people: Person[] = [];

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
  });

  after(() => browser.close());

  const someone = async (passkeys: Passkeys = "prf"): Promise<Person> => {
    const person = await newPerson(browser, local.webApp.url, people.length % 2 === 0 ? "phone" : "desktop", passkeys);
    people.push(person);
    return person;
  };

  afterEach(async () => {
    for (const person of people.splice(0)) await person.leave();
  });

  const seated = async (game = "tic-tac-toe", passkeys: Passkeys = "prf") =>
    meet((await someone(passkeys)).page, (await someone(passkeys)).page, game);
  const theirs = (page: Page, name: string) =>
    boardOf(page)
      .getByRole("button", { name: `${name}: theirs` })
      .waitFor();

  it("reveals a player's committed move even if the page was reloaded after the commitment", async () => {
    const [ada, bob] = await seated("rock-paper-scissors");
    await showHand(ada, "Rock");
    await see(ada, "Waiting for opponent");
    await ada.reload();
    await showHand(bob, "Scissors");
    await boardOf(bob)
      .getByText(/^Scissors vs. rock: point to [A-Z]/)
      .waitFor();
  });

  it("reconnects after going offline during the opponent's move, and announces the player's turn on other pages", async () => {
    const [ada, bob] = await seated();
    await mark(ada, 4);
    await see(ada, "Waiting for opponent");
    await ada.context().setOffline(true);
    await mark(bob, 0);
    const silence = ada.getByText(/(has not responded|is not responding)/).first();
    await silence.waitFor();
    await ada.context().setOffline(false);
    await silence.waitFor({ state: "hidden" });
    await bob.goto("/earn");
    await see(bob, "Your Tic-tac-toe game is in progress.");
    await mark(ada, 8);
    await see(bob, "Your move in Tic-tac-toe");
    await bob.waitForFunction(() => document.title.startsWith("● Your move · Earn"));
  });

  it("submits a move made while the sequencer was down exactly once after it returns", async () => {
    const [ada, bob] = await seated();
    await turn(ada);
    await local.site.without("sequencer", async () => {
      await mark(ada, 4);
      await see(ada, /has not responded since/);
    });
    await theirs(bob, "Row 2, column 2");
    await mark(bob, 0);
    await turn(ada);
  });

  it("lets seated players finish and settle a game while the web server is down [SEAT-2]", async () => {
    const site = serverAt(local.webApp.url);
    const [free] = tablesOffered(await ask(site, "/games/tic-tac-toe"), 2, { max: 0n, fast: 0n });
    const bots = [] as ScriptedPlayer[];
    const sitting = [] as Promise<void>[];
    while (bots.length < 2) {
      let seated = (): void => undefined;
      sitting.push(
        new Promise((resolve) => {
          seated = resolve;
        }),
      );
      const fetcher: Fetch = (url, init) => {
        if (url.endsWith("/rollup/seats")) seated();
        return site.fetcher(url, init);
      };
      bots.push(new ScriptedPlayer({ ...site, fetcher }, 300));
    }
    const ticket = { ...(free as MatchmakingTicket), room: bots[0]?.address };
    const games = Promise.all(bots.map((bot) => bot.play(ticket, AbortSignal.timeout(60_000))));
    await Promise.race([Promise.all(sitting), games]);
    await local.site.without("web", async () => {
      expect((await games).map((view) => view?.isPaid)).to.deep.equal([true, true]);
    });
  });

  it("lets a player move a running game to another tab, to a second device, and back", async () => {
    const [first, bob] = await seated("tic-tac-toe", "none");
    const { page: device } = await someone("none");
    const ada = await first.context().newPage();
    await ada.goto(first.url());
    await button(ada, "Play in this tab").click();
    await see(first, "This game is open in another tab.");
    await mark(ada, 4);
    await mark(bob, 0);
    await first.goto("/account");
    await button(first, "Show recovery phrase").click();
    await first.locator(".word-list").waitFor();
    await device.goto("/play/tic-tac-toe");
    await button(device, "Sign in").click();
    await button(device, "Use my recovery phrase").click();
    await device
      .getByLabel("Your recovery phrase")
      .fill((await first.locator(".word-list li").allInnerTexts()).join(" "));
    await button(device, "Restore account").click();
    await device.getByRole("link", { name: "Return to game" }).click();
    await button(device, "Continue on this device").click();
    await see(device.getByRole("dialog"), "Total authorized");
    await confirm(device);
    await mark(device, 8);
    await mark(bob, 1);
    await see(ada, "You continued this game on another device.");
    await picture(ada, "elsewhere");
    await button(ada, "Continue on this device").click();
    await see(device, "You continued this game on another device.");
    await mark(ada, 2);
    await theirs(bob, "Row 1, column 3");
  });

  it('shows "This game has ended" for a link to a table that does not exist', async () => {
    const bob = await someone();
    await bob.page.goto("/table/4000000000");
    await see(bob.page, "This game has ended.");
  });

  it("lets a player practice against a bot during matchmaking, and covers the board when the real game starts to block stray taps", async () => {
    const ada = await someone();
    const bob = await someone();
    for (const { page } of [ada, bob]) await chooseTable(page, "tic-tac-toe", true);
    await pressAsPlayer(ada.page, "Play now", false);
    await see(ada.page, "Looking for an opponent…");
    await ada.page.getByRole("link", { name: "Play a bot" }).click();
    await boardOf(ada.page).getByRole("button", { name: "Row 2, column 2: empty" }).click();
    await boardOf(ada.page)
      .getByRole("button", { name: /: theirs$/ })
      .waitFor();
    // The tap lands on the greeting, which is over the whole board.
    const tapped = ada.page.waitForFunction(() => {
      const { x = 0, y = 0 } = document.querySelector(".table-board")?.getBoundingClientRect() ?? {};
      const isLive = location.pathname.startsWith("/table/") && !document.body.innerText.includes("Practice");
      return isLive && y > 0 && document.elementFromPoint(x + 100, y + 20)?.className;
    });
    await pressAsPlayer(bob.page, "Play now", false);
    expect(await (await tapped).jsonValue()).to.equal("greeting");
    const [first, second] = await bySeats(ada.page, bob.page);
    await mark(first, 4);
    await theirs(second, "Row 2, column 2");
  });
});
