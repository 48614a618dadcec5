import type { Page } from "playwright-core";
import { until } from "../../support/until";
import { SLOW } from "./holder";
import { boardOf } from "./table";

const LINES = ["012", "345", "678", "036", "147", "258", "048", "246"].map((line) => [...line].map(Number));
/** The easy bot loses most games to `bestCell`, so this many games without a win mean that something is broken. */
const MAX_GAMES = 20;

/** Chooses the cell that wins, else the one that blocks, else the best free one. */
function bestCell(labels: readonly string[]): number | undefined {
  const is = (mark: string) => (cell: number) => labels[cell]?.endsWith(mark);
  const completing = (mark: string) => LINES.filter((line) => line.filter(is(mark)).length === 2).flat();
  return [...completing("yours"), ...completing("theirs"), 0, 8, 2, 6, 4, 1, 3, 5, 7].find(is("empty"));
}

/** Plays tic-tac-toe against the bot until the player has won a game, and returns the number of games. */
export async function beatTheBot(page: Page): Promise<number> {
  const cells = boardOf(page).getByRole("button", { name: /^Row/ });
  const status = page.locator(".table-status [role=status]");
  const result = page.locator(".ending h2");
  for (let games = 0; games < MAX_GAMES; games++) {
    for (let marks = 0; ; marks += 2) {
      const isReady = async (): Promise<boolean> =>
        (await boardOf(page)
          .getByRole("button", { name: /: empty$/ })
          .count()) ===
        9 - marks;
      await until("the bot has moved or the game is over", async () => (await result.isVisible()) || isReady(), SLOW);
      // The status disappears soon after the game ends, so it must be read without waiting for it.
      const [text = "Game over"] = await status.allTextContents();
      if (text === "Game over") break;
      const labels = await cells.evaluateAll((all) => all.map((cell) => cell.getAttribute("aria-label") ?? ""));
      await cells.nth(bestCell(labels) ?? 0).click();
    }
    if ((await result.innerText()) === "You won!") return games + 1;
    await page.locator(".ending[data-armed=true]").getByRole("button", { name: "Rematch" }).click();
    await result.waitFor({ state: "detached" });
  }
  throw new Error(`The player won none of ${MAX_GAMES} games.`);
}
