import { expect } from "chai";
import { Wallet, parseEther } from "ethers";
import type { Browser, Page } from "playwright-core";
import type { Playground } from "../../../../devnet/site/playground";
import { until } from "../../../support/until";
import { audit, expectAccessible, picture } from "../../browser/audit";
import {
  SLOW,
  accountOf,
  act,
  button,
  withdraw,
  confirm,
  confirmPayment,
  link as linkTo,
  region,
  see,
  useWallet,
  whileWatching,
} from "../../browser/holder";
import { newPerson, pressAsPlayer, startBrowser, type Person } from "../../browser/person";
import { playground } from "../../browser/playground";
import {
  boardOf,
  bySeats,
  chooseTable,
  follow,
  invite,
  mark,
  meet,
  playDice,
  playOut,
  showHand,
  turn,
} from "../../browser/table";

/** Time limit for a batch to become final. */
const FINAL_MS = 150_000;

describe("Web app: two players without a wallet", () => {
  let browser: Browser;
  let local: Playground;
  let ada: Person;
  let bob: Person;
  /** The URLs of the tables whose games have ended. */
  const tables: string[] = [];

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
    ada = await newPerson(browser, local.webApp.url, "desktop");
    bob = await newPerson(browser, local.webApp.url, "phone");
  });

  after(() => browser.close());

  async function expectEnd(winner: Page, payment: string): Promise<void> {
    const loser = winner === ada.page ? bob.page : ada.page;
    await Promise.all([see(winner, "You won!"), see(winner, payment), see(loser, /^[A-Z]\w+ [A-Z]\w+ \d\d won\.$/)]);
    tables.push(bob.page.url());
  }

  it("can finish tic-tac-toe while a spectator watches, and then play a rematch", async () => {
    const link = await invite(ada.page, "tic-tac-toe");
    await expectAccessible(ada.page);
    await bob.page.goto(link);
    await see(bob.page, "0.1 BNB · 2 players");
    await follow(bob.page, link, [ada.page]);
    const [first, second] = await bySeats(ada.page, bob.page);
    const spectator = await newPerson(browser, local.webApp.url);
    const table = first.url();
    await spectator.page.goto(table);
    const session = `/rollup/sessions/${/table\/(\d+)/.exec(table)?.[1]}`;
    const running: unknown = await (await first.request.get(session)).json();
    for (const [at, cell] of [0, 4, 1, 8, 2].entries()) await mark(at % 2 === 0 ? first : second, cell);
    await expectEnd(first, "You wagered 0.1 BNB and received 0.2 BNB.");
    await boardOf(spectator.page).getByRole("button", { name: "Row 1, column 3: X" }).waitFor();
    for (const { page } of [ada, bob]) await expectAccessible(page);
    await picture(bob.page, "ending-phone");
    await pressAsPlayer(first, "Rematch");
    await pressAsPlayer(second, "Accept rematch");
    await turn(second);
    await button(first, "Resign").click();
    await button(first, "Yes, resign").click();
    await see(second, "You won!");
    // The page finds the table running, as the posted batches have it for a while, and then gone.
    await spectator.page.route(session, (route) => route.fulfill({ json: running }), { times: 1 });
    await spectator.page.reload();
    await spectator.page.getByText("The payout was 0.2 BNB on a wager of 0.1 BNB.").waitFor(SLOW);
    await second.getByText("This result is on-chain.").waitFor(SLOW);
    await spectator.leave();
  });

  it("can finish a rated game of rock, paper, scissors, and see the opponent's choice only after both have chosen", async () => {
    await meet(ada.page, bob.page, "rock-paper-scissors");
    await showHand(ada.page, "Rock");
    await see(ada.page, "Waiting for opponent");
    expect(await boardOf(bob.page).locator(".side path").count()).to.equal(0);
    await showHand(bob.page, "Paper");
    await boardOf(ada.page)
      .getByText(/^Rock vs. paper: point to [A-Z]/)
      .waitFor();
    await boardOf(bob.page).getByText("Paper vs. rock: point to you").waitFor();
    await showHand(ada.page, "Scissors");
    await showHand(bob.page, "Rock");
    await expectEnd(bob.page, "You wagered 0.1 BNB and received 0.2 BNB.");
    const card = region(bob.page, "Result");
    for (const text of ["2 : 0", "+0.1 BNB", "1516? +16"]) await see(card, text);
    await see(bob.page.locator(".seats li", { hasText: "You" }), "1516");
    await see(region(ada.page, "Result"), "1484? −16");
    await audit(bob.page, "rated-phone");
    await button(card, "Verify").click();
    await see(bob.page, "They lead to this result.");
  });

  it('can finish Liar\'s Dice, and see all dice after a player calls "Liar!"', async () => {
    const [first, second] = await meet(ada.page, bob.page, "liars-dice");
    await boardOf(first).getByRole("button", { name: /^Bid/ }).click();
    await boardOf(second).getByRole("button", { name: "Liar!" }).click();
    for (const page of [first, second]) {
      await boardOf(page)
        .getByText(/loses? a die\.$/)
        .waitFor();
      expect(await boardOf(page).locator(".cups .die:not(.hidden)").count()).to.equal(10);
    }
    await audit(bob.page, "showdown-phone");
    await playDice([first, second]);
    await button(bob.page, "Replay").waitFor();
  });

  it("see their quest progress update without a reload once the server has counted a pending game", async () => {
    await local.stockShop();
    const page = await bob.context.newPage();
    let responses = 0;
    await page.route("**/sponsor/quests/*", (route) => {
      const played = ++responses > 3 ? 1 : 0;
      return route.fulfill({
        json: [{ quest: 1, played, won: 0, achievements: "0", pending: played ? [] : ["0x01"] }],
      });
    });
    await page.goto("/play/heist");
    await whileWatching(page, see(region(page, "Heist quests"), "Games 1/2"));
    await page.close();
  });

  it("can buy an item, use it in a Heist tournament, and sell it to the other player", async () => {
    await local.stockShop();
    await ada.page.goto("/market");
    await act(button(ada.page, "Buy for 0.02 BNB"));
    await chooseTable(ada.page, "heist", true);
    await ada.page.getByRole("radio", { name: "Giant" }).check();
    await chooseTable(bob.page, "heist", true);
    for (const { page } of [ada, bob]) await pressAsPlayer(page, "Join tournament", false);
    await bySeats(ada.page, bob.page);
    await boardOf(ada.page).getByRole("button", { name: "Send 8" }).click();
    await boardOf(bob.page).getByRole("button", { name: "Send 7" }).click();
    await boardOf(bob.page)
      .getByRole("img", { name: /^[A-Z]\w+ [A-Z]\w+ \d\d: 4 coins$/ })
      .waitFor();
    await expectAccessible(bob.page);
    await playOut([ada.page, bob.page], /^Send/);
    for (const { page } of [ada, bob]) await button(page, "Next game").click();
    await button(ada.page, "Resign").click();
    await button(ada.page, "Yes, resign").click();
    await see(region(bob.page, "Result"), /^Quest( complete)?: Twins$/);
    await audit(bob.page, "quest-result-phone");

    for (const { page } of [ada, bob]) await page.goto("/market");
    await button(region(ada.page, "Inventory"), "Sell").click();
    await ada.page.getByLabel("Price").fill("0.004");
    await button(ada.page, "Continue").click();
    await see(ada.page, "0.0037 BNB");
    await confirm(ada.page);
    await button(ada.page, "Cancel listing (0.004 BNB)").waitFor();
    await expectAccessible(ada.page);
    // A market that is already open shows the new listing.
    await button(bob.page, "Buy for 0.004 BNB").waitFor();
    // Two reviews of the last piece: the second one pays nothing.
    const late = await bob.context.newPage();
    for (const page of [late, bob.page]) {
      await page.goto("/market");
      await button(page, "Buy for 0.004 BNB").click();
    }
    await confirm(bob.page);
    await see(region(bob.page, "Inventory"), "× 1");
    await confirm(late);
    await see(late, "This listing has changed or was sold. You were not charged.");
    await late.close();
  });

  it("can replay their finished games move by move, and see their ratings and quest progress", async () => {
    const page = await bob.context.newPage();
    await page.goto(tables.at(-1) ?? "");
    await button(page, "Replay").click(SLOW);
    await page.getByRole("slider").fill("2");
    await boardOf(page).getByText("Paper vs. rock: point to you").waitFor();
    await audit(page, "replay-phone");
    await button(page, "Result").click();
    await button(page, "Verify").click();
    await linkTo(page, "Open in the explorer").click();
    await page.getByText("gets 100% of the pot").waitFor(SLOW);
    await page.getByRole("slider").fill("2");
    await boardOf(page)
      .getByText(/^(Rock vs. paper|Paper vs. rock): point to [A-Z]/)
      .waitFor();
    await expectAccessible(page);
    await page.goto("/play/heist");
    await whileWatching(
      page,
      region(page, "Tournament").locator("li", { hasText: "You" }).getByText("2 games", { exact: true }).waitFor(SLOW),
    );
    await see(region(page, "Heist quests"), /Games 2\/2 · Wins 1\/1|Received/);
    await picture(page, "quests-phone");
    await page.goto(`/players/${await accountOf(page)}`);
    await see(region(page, "Ratings").locator("li", { hasText: "Rock, paper" }), "1516");
    await linkTo(page, "Victory: Rock, paper, scissors").waitFor();
    await audit(page, "player-phone");
    await page.close();
  });

  it("receive withdrawals on L1 early, at any address, from the sponsor service, which claims them from the vault once they are final", async () => {
    const { provider, deployment } = local.network.home;
    const anywhere = Wallet.createRandom().address;
    const amounts = [await withdraw(ada.page, anywhere), await withdraw(bob.page)].map(([amount]) => amount);
    // Two gifts, less the shop's price, and royalty and fee of the second sale.
    expect(amounts.reduce((sum, amount) => sum + amount, 0n)).to.equal(parseEther("1.9797"));
    const own = await accountOf(bob.page);
    for (const { page } of [ada, bob]) {
      await page.getByText("Paid", { exact: true }).waitFor(SLOW);
      await expectAccessible(page);
    }
    await picture(bob.page, "coins-phone");
    // The sponsor also sends a little gas with a quest's reward, possibly in the same block as the payout. That is a
    // direct transfer, whereas the payout goes through the vault.
    const payoutTo = async (address: string): Promise<bigint> => {
      for (let block = await provider.getBlockNumber(); block > 0; block--) {
        const gain = (await provider.getBalance(address, block)) - (await provider.getBalance(address, block - 1));
        if (gain <= parseEther("0.1")) continue;
        const transactions = (await provider.getBlock(block, true))?.prefetchedTransactions ?? [];
        const transfers = transactions.filter(({ to }) => to?.toLowerCase() === address.toLowerCase());
        return transfers.reduce((rest, { value }) => rest - value, gain);
      }
      return 0n;
    };
    const received = await Promise.all([anywhere, own].map(payoutTo));
    expect(received).to.deep.equal(amounts.map((amount) => amount - amount / 1_000n - parseEther("0.00003")));
    // The sponsor collects each advance once it is final.
    const vault = deployment.rollup?.vault;
    for (const link of [ada, bob].map(({ page }) => page.getByRole("link", { name: /^Withdrawal of/ }))) {
      const leaf = (await link.getAttribute("href"))?.split("/").at(-1) ?? "";
      await until("the sponsor claims the withdrawal", () => vault?.isClaimed(leaf), { timeout: FINAL_MS });
    }
    expect(await provider.getBalance(anywhere)).to.equal(received[0]);
  });

  it("receive a quest's reward item without paying gas, and can sell it on L1 with a signed order", async () => {
    const { page } = bob;
    await page.goto("/play/heist");
    await whileWatching(page, linkTo(region(page, "Heist quests"), "Received").click(SLOW));
    await button(region(page, "On Home"), "Sell").click();
    await page.getByLabel("Price").fill("0.003");
    await button(page, "Continue").click();
    for (const text of ["Approve the marketplace to transfer", "0.002775 BNB"]) {
      await see(page.getByRole("dialog"), text);
      await confirmPayment(page);
    }
    await button(region(page, "On Home"), "Cancel listing (0.003 BNB)").waitFor();
    await audit(page, "market-phone");
    const buyer = await newPerson(browser, local.webApp.url);
    await useWallet(buyer.page);
    await buyer.page.goto("/market");
    await act(button(buyer.page, "Buy on Home for 0.003 BNB"));
    await button(buyer.page, "Deposit 1 × Twins").waitFor();
    await buyer.leave();
  });

  it("can view a recovery phrase that derives their account's address in a standard wallet", async () => {
    const { page } = ada;
    await page.goto("/account");
    await page.getByRole("button", { name: "Show recovery phrase" }).click();
    await page.locator(".word-list").waitFor();
    const words = await page.locator(".word-list li").allInnerTexts();
    expect(Wallet.fromPhrase(words.join(" ")).address).to.equal(await accountOf(page));
  });

  it("encounter no page error and send no request to a third party during all of these games [WEBAPP-6]", async () => {
    await ada.leave();
    await bob.leave();
  });
});
