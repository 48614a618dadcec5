import { getBytes, parseEther, toBeHex } from "ethers";
import { ticTacToe } from "../../sdk/exports/games";
import { rulesOfCode } from "../../sdk/exports/rules";
import { Table, ask, findTable, forcingAt, logIn, tablesOffered, watch } from "../../sdk/exports/site";
import type { GameWithRules, ReadyNetwork, Server, TableView } from "../../sdk/exports/site";

// A game's own page, at its own origin. A studio imports all of this from "cos-gamenet/…".

/** Set by `serve.ts`. */
declare const SITE: string;
declare const GAME_ID: number;

const WAGER = parseEther("0.01");
const server: Server = { origin: SITE, fetcher: (url, init) => fetch(url, init) };
const cells = [...document.querySelectorAll("button")];
const say = (text: string): void => {
  document.querySelector("output")!.textContent = text;
};

async function main(): Promise<void> {
  // The one call. The first time it leaves for the site's portal, which sends the player back here.
  const login = await logIn(server, { gameId: GAME_ID, budget: 3n * WAGER, stake: WAGER });
  if (login === undefined) return;
  const { player, store } = login;
  document.querySelector("code")!.textContent = player.address;

  say("Waiting for somebody else: open this page in a private window.");
  const network = await ask<ReadyNetwork>(server, "/network");
  const game = await ask<GameWithRules>(server, `/games/${GAME_ID}`);
  const ticket = tablesOffered(game, 2, { max: WAGER, fast: 0n }).at(-1);
  const { signal } = new AbortController();
  const session = ticket && (await findTable({ server, player, ticket, signal }));
  if (session === undefined) return;
  const rules = await rulesOfCode(game.code, game.callGas);
  const forcing = forcingAt(server, network, session);
  const table = new Table({ api: player.api, player, session, agreed: ticket, rules, store, forcing, onView: show });
  cells.forEach((cell, at) => {
    cell.onclick = () => table.play({ move: toBeHex(at, 1) });
  });
  await watch(server, table, session, signal);
}

function show({ position, seat = 0, due, isProvisional }: TableView): void {
  if (position === undefined) return;
  const view = ticTacToe.read(getBytes(position.state));
  const share = ticTacToe.result(view)?.[seat];
  const isMyTurn = position.canPlay && due.includes(seat);
  cells.forEach((cell, at) => {
    cell.textContent = "XO"[view.cells[at] ?? 2] ?? "·";
    cell.disabled = !isMyTurn || view.cells[at] !== undefined;
  });
  if (share === undefined) {
    say(isMyTurn ? "Your turn." : "Their turn.");
  } else {
    say(
      `${share === 5_000 ? "A draw." : share > 0 ? "You win." : "You lose."}${isProvisional ? " (Provisional)" : ""}`,
    );
  }
}

main().catch((error: Error) => say(`That did not work (${error.message}). Load the page again.`));
