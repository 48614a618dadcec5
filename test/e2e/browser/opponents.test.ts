import { expect } from "chai";
import { getBytes } from "ethers";
import type { Browser } from "playwright-core";
import { generatedName } from "../../../protocol/api/generatedName";
import type { Playground } from "../../../devnet/site/playground";
import type { GameResult, Player } from "../../../protocol/api/indexerApi";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { heist } from "../../../sdk/games/heist";
import { until } from "../../support/until";
import { audit } from "./audit";
import { SLOW, accountOf, button, link, see, whileWatching } from "./holder";
import { newPerson, pressAsPlayer, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { boardOf, bySeats, chooseTable, follow, invite, mark, playOut, turn } from "./table";

describe("Web app: invitations and bot opponents", () => {
  let browser: Browser;
  let local: Playground;
  let ada: Person;
  let bob: Person;

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
    ada = await newPerson(browser, local.webApp.url, "phone", "prf", "light");
    bob = await newPerson(browser, local.webApp.url, "phone");
  });

  after(() => Promise.all([ada.leave(), bob.leave()]).finally(() => browser.close()));

  it("lets a player accept an invitation while its sender is away, and takes no wager until the sender returns to start the game [INVITE-2]", async () => {
    const url = await invite(ada.page, "tic-tac-toe");
    const name = generatedName(await accountOf(ada.page), "en");
    await audit(ada.page, "invitation-sent");
    await ada.page.goto("about:blank");
    expect(await (await fetch(url)).text()).to.contain(`content="${name} invites you to play Tic-tac-toe"`);

    await bob.page.goto(url);
    await see(bob.page, `${name} invites you to play Tic-tac-toe`);
    await button(bob.page, "Join game").waitFor();
    await audit(bob.page, "invitation-received");
    await follow(bob.page, url);
    await see(bob.page, `Waiting for ${name} to be ready…`);
    await whileWatching(bob.page, audit(bob.page, "invitation-waiting"));

    const comeBack = async (): Promise<void> => {
      await ada.page.goto("/inbox");
      await link(ada.page, /^Your invitation was accepted/).click();
      await see(ada.page, "Waiting for you to be ready…");
      await audit(ada.page, "invitation-accepted");
    };
    await whileWatching(bob.page, comeBack());
    for (const { page } of [ada, bob]) await see(page.locator("header"), /^1 BNB$/);
    await button(ada.page, "I’m ready").click();
    const [first, second] = await bySeats(ada.page, bob.page);
    await mark(first, 4);
    await turn(second);
    // Both players decide to resign, and the one who confirms too late is told so.
    for (const page of [first, second]) await button(page, "Resign").click();
    await button(second, "Yes, resign").click();
    await see(first, /^You won/);
    await button(first, "Yes, resign").click();
    await see(first, "The game ended before your resignation took effect.");
    await audit(first, "resignation-not-sent");
    await second.goto(url);
    await see(second, "This game has started.");
  });

  it("shows the invited player at once that the invitation was canceled", async () => {
    await chooseTable(ada.page, "heist", true);
    await pressAsPlayer(ada.page, "Invite a friend", false);
    await bob.page.goto(await ada.page.locator("[data-invitation]").innerText());
    await button(bob.page, /^(Join game|Play as guest)$/).waitFor();
    await button(ada.page, "Cancel invitation").click();
    await see(bob.page, "This invitation was cancelled.");
    await bob.page.goto("/i/000000000000");
    await see(bob.page, "This invitation has expired");
  });

  it("labels a bot opponent, finishes the game after the bot service restarts, and awards no rating for it [BOTS-5, BOTS-6]", async () => {
    const { page } = ada;
    const owner = (await accountOf(page)).toLowerCase();
    await chooseTable(page, "heist", true);
    await pressAsPlayer(page, "Play now", false);
    await button(page, "Hard").waitFor();
    await audit(page, "bot-offer");
    await button(page, "Hard").click();
    await see(page.locator(".table"), "Hard bot");
    const table = /table\/([\w-]+)/.exec(page.url())?.[1] ?? "";
    const read = async <Value>(path: string): Promise<Value> => (await page.request.get(path)).json();
    // The last 32 bytes of the state are the bot's commitment.
    const isSealed = async () =>
      !/0{64}$/.test((await read<{ state: string }>(`/rollup/sessions/${Number.parseInt(table)}`)).state);
    await until("the bot has sealed its choice", isSealed, SLOW);
    await local.site.without("bots", () => boardOf(page).getByRole("button", { name: "Send 4" }).click());
    await playOut([page], /^Send/);
    await see(page.locator(".ending"), /^\d of 1 won/);
    await audit(page, "bot-result");
    await until("the indexer has the result", async () => (await page.request.get(`/api/results/${table}`)).ok(), SLOW);
    // Both players made every move, so the bot did not lose by a timeout.
    expect(heist.read(getBytes((await read<GameResult>(`/api/results/${table}`)).state)).late).to.deep.equal([]);
    const { ratings } = await read<Player>(`/api/players/${owner}`);
    const { games } = await read<ReadyNetwork>("/network");
    expect(ratings.map(({ gameId }) => gameId)).not.to.include(games.Heist);

    await button(page, "Rematch").click();
    await button(page, "Resign").click();
    await button(page, "Yes, resign").click();
    await see(page, "Hard bot won.");
  });
});
