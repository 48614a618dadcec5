import { Signature } from "ethers";
import { generateSecretKey } from "nostr-tools/pure";
import type { GameWithRules } from "../../../protocol/api/hostedGames";
import type { ReadyNetwork } from "../../../protocol/api/siteNetwork";
import { Chat } from "../../../sdk/chat/chat";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { findTable } from "../../../sdk/site/lobby";
import { enter, keyOwner, memoryKeyStore } from "../../../sdk/site/playerAccount";
import { ask, type Server } from "../../../sdk/site/server";
import { Table } from "../../../sdk/site/table/table";
import type { TableView } from "../../../sdk/site/table/tableView";
import { tablesOffered } from "../../../sdk/site/tableSettings";
import { forcingAt, watch } from "../../../sdk/site/watch";
import { siteClient, type Route } from "../siteClient";
import { LONG_WAIT, until } from "../until";
import { randomWallet } from "../randomWallet";

/** The tic-tac-toe cells that each seat marks, by the number of moves that it has made. Seat 0 wins. */
const CELLS = [
  ["0x00", "0x01", "0x02"],
  ["0x03", "0x04"],
] as const;

const GROUP_SIZE = 4;
/** Turns are long enough for the first tables to wait until everyone is seated. */
const CLOCK = { moveSeconds: 1_800, lifeSeconds: 180_000 };

/** The number of players who have completed each activity. */
export interface Lesson {
  readonly signedUp: number;
  readonly chatted: number;
  readonly played: number;
}

/** Returns a listener for a table's views that plays the given moves in order, each as soon as it is due. */
export function playInOrder(movesOf: (seat: number) => readonly string[]): (view: TableView, table: Table) => void {
  // A seat's nonce continues from that of its key.
  let first: number | undefined;
  return ({ seat, due, position, isSending }, table) => {
    if (seat === undefined || position?.nonce === undefined) return;
    const { nonce } = position;
    first ??= nonce;
    const move = movesOf(seat)[nonce - first];
    if (move !== undefined && due.includes(seat) && !isSending) void table.play({ move, nonce });
  };
}

type Pupil = Awaited<ReturnType<typeof signUp>>;

/**
 * Has an even number of new players at one IP address open accounts, send each other a chat message, and meet in the
 * lobby. They then play their free games at the same time. Rejects with the first error that any of them gets.
 */
export async function holdLesson(route: Route, size: number, signal: AbortSignal): Promise<Lesson> {
  const pupils = await inGroups(
    Array.from({ length: size }, () => siteClient(route)),
    signUp,
  );
  try {
    await inGroups(pupils, openChat);
    const chatted = await inGroups(pupils, (pupil) => greet(pupil, pupils[pupils.indexOf(pupil) ^ 1] as Pupil));
    const games = await inGroups(pupils, (pupil) => sitDown(pupil, signal));
    const views = await Promise.all(games.map((play) => play()));
    const played = views.filter(({ isPaid, position }) => isPaid && `${position?.shares}` === "10000,0");
    return { signedUp: pupils.length, chatted: chatted.length, played: played.length };
  } finally {
    for (const { chat } of pupils) chat.close();
  }
}

/**
 * Runs a step for a few players at a time. All players sign in this one thread, so thirty at once would exceed the
 * clients' own timeouts on a busy machine.
 */
async function inGroups<Item, Result>(items: readonly Item[], step: (item: Item) => Promise<Result>) {
  const results: Result[] = [];
  for (let at = 0; at < items.length; at += GROUP_SIZE) {
    results.push(...(await Promise.all(items.slice(at, at + GROUP_SIZE).map(step))));
  }
  return results;
}

async function signUp(server: Server) {
  const wallet = randomWallet();
  const store = memoryKeyStore();
  const network = await ask<ReadyNetwork>(server, "/network");
  const account = wallet.address.toLowerCase();
  const player = await enter(
    server,
    network,
    keyOwner(account, async () => wallet.privateKey),
    store,
    0n,
  );
  const { chainId, rollup } = network;
  const identity = { chainId, rollup, account, secret: generateSecretKey() };
  const chat = new Chat({ ...identity, origin: server.origin, server, onChange: () => undefined });
  return { server, network, wallet, store, player, chat };
}

async function openChat({ chat, wallet }: Pupil): Promise<void> {
  chat.open();
  await until("the chat is connected", async () => chat.state === "unbound", LONG_WAIT);
  await chat.bind(
    async ({ domain, types, message }) =>
      Signature.from(await wallet.signTypedData(domain, types, message)).compactSerialized,
  );
}

/** Sends a neighbor a message, and resolves when the neighbor's message has arrived. */
async function greet({ chat, player }: Pupil, neighbor: Pupil): Promise<void> {
  await chat.send(await chat.befriend(neighbor.player.address), `Hello from ${player.address}`);
  const expected = `Hello from ${neighbor.player.address}`;
  await until(
    "the neighbor's message arrives",
    async () => chat.shown.some(({ text }) => text === expected),
    LONG_WAIT,
  );
}

/** Finds a table in the lobby, and returns a function that plays its game until the payout. */
async function sitDown({ server, network, player, store }: Pupil, signal: AbortSignal) {
  const game = await ask<GameWithRules>(server, "/games/tic-tac-toe");
  const [free] = tablesOffered(game, 2, { max: 0n, fast: 0n });
  const rules = await rulesOfCode(game.code, game.callGas);
  const session = free && (await findTable({ server, player, ticket: { ...free, ...CLOCK }, signal }));
  if (session === undefined) throw new Error("the lobby found no table in time");
  return async (): Promise<TableView> => {
    const paid = new AbortController();
    const moves = playInOrder((seat) => CELLS[seat] ?? []);
    const onView = (view: TableView): void => (view.isPaid ? paid.abort() : moves(view, table));
    const forcing = forcingAt(server, network, session);
    const table: Table = new Table({ api: player.api, player, session, rules, store, forcing, onView });
    await watch(server, table, session, AbortSignal.any([signal, paid.signal]));
    return table.view;
  };
}
