import { Wallet } from "ethers";
import { simpleTicTacToe } from "../../sdk/games/simplePlayers";
import { ticTacToe, type TicTacToeView } from "../../sdk/games/ticTacToe";
import { enter, keyOwner, type Guest, type KeyStore } from "../../web/src/play/guest";
import { stakeOf } from "../../web/src/play/coins";
import { findTable, keepTable, openTable } from "../../web/src/play/match";
import { ask, type Server } from "../../web/src/shell/server";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import { Table, type TableView } from "../../web/src/play/table";
import type { SessionId } from "../../sdk/layer2/terms";

const TIMEOUT_MS = 60_000;

/**
 * Plays tic-tac-toe through the pages' own code and server: two guests get coins, meet in the lobby, play and are paid.
 * Throws if their coins do not match the result.
 */
export async function playAsGuests(origin: string): Promise<void> {
  const server: Server = { origin, fetcher: fetch };
  const network = await ask<ReadyNetwork>(server, "/network");
  const guests = [await enterAnew(server, network), await enterAnew(server, network)] as const;
  const session = await openTable(server, network, guests[0], "TicTacToe");
  await keepTable(server, session, "TicTacToe");
  const found = await findTable(server, network, guests[1], "TicTacToe");
  if (found?.opening !== session.opening)
    throw new Error(`the lobby leads to ${found?.index ?? "no table"}, not to ${session.index}`);
  const before = await coinsOnTable(guests);
  const views = await Promise.all(guests.map((guest) => play(guest, session)));
  const shares = ticTacToe.result(views[0]?.game as TicTacToeView);
  const gained = (await coinsOnTable(guests)).map((coins, i) => coins - (before[i] as bigint));
  const due = shares?.map((share) => (2n * stakeOf(network) * BigInt(share)) / 10_000n);
  if (`${gained}` !== `${due}`) throw new Error(`the game paid ${gained}, and not ${due}`);
}

async function enterAnew(server: Server, network: ReadyNetwork): Promise<Guest> {
  const { address, privateKey } = Wallet.createRandom();
  return enter(
    server,
    network,
    keyOwner(address, async () => privateKey),
    memoryStore(),
  );
}

/** Plays from one seat until the table is paid. */
async function play(guest: Guest, session: SessionId): Promise<TableView<TicTacToeView>> {
  const secrets = { keep: async () => undefined, find: async () => undefined };
  const table: Table<TicTacToeView, number> = new Table(
    guest,
    session,
    ticTacToe,
    secrets,
    ({ game, seat, isSending }) => {
      if (game === undefined || seat === undefined || isSending || ticTacToe.choices(game, seat).length === 0) return;
      void simpleTicTacToe(game, seat, { secrets, random: Math.random }).then((cell) => table.choose(cell));
    },
  );
  await table.follow(AbortSignal.timeout(TIMEOUT_MS));
  if (!table.view.isPaid) throw new Error(`table ${session.index} was not paid: it is ${table.view.phase}`);
  return table.view;
}

async function coinsOnTable(guests: readonly Guest[]): Promise<readonly bigint[]> {
  return Promise.all(guests.map(async ({ account }) => (await account.balance(0))?.amount ?? 0n));
}

function memoryStore(): KeyStore {
  const kept = new Map<string, string>();
  return {
    get: async (name) => kept.get(name),
    put: async (name, value) => void kept.set(name, value),
    remove: async (name) => void kept.delete(name),
  };
}
