// A studio's program, written from the SDK guide of 3.0.0. It plays wagered games at a site and makes payments. Its
// parent process names one of the steps below in each message, and gets the step's result back.
/* global AbortController, AbortSignal, WebSocket, fetch */
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { nobleSignatures } from "cos-gamenet/keys";
import { ASSET, L2Account, keySigner } from "cos-gamenet/layer2";
import { rulesOfCode } from "cos-gamenet/rules";
import {
  Table,
  ask,
  enter,
  findTable,
  forcingAt,
  keyOwner,
  memoryKeyStore,
  tablesOffered,
  watch,
} from "cos-gamenet/site";

const [origin = ""] = process.argv.slice(2);
const signal = AbortSignal.timeout(30 * 60_000);
/** The moves of a game that the first seat wins. */
const CELLS = [0, 3, 1, 4, 2];
const PAYMENT = 1_000_000_000n;
const PAYMENT_INTERVAL_MS = 1_000;
const POLL_MS = 200;

/** Signs in a new player, who gets funds from the site's sponsor. */
async function signIn() {
  /** @type {import("cos-gamenet/site").Server} */
  const server = { origin, fetcher: (url, init) => fetch(url, init), connect: (url) => new WebSocket(url) };
  /** @type {import("cos-gamenet/site").ReadyNetwork} */
  const network = await ask(server, "/network");
  const secret = `0x${randomBytes(32).toString("hex")}`;
  const key = nobleSignatures.keyOf(secret);
  const store = memoryKeyStore();
  const owner = keyOwner(key.address, async () => secret);
  const player = await enter(server, network, owner, store, BigInt(network.stake));
  return { server, network, key, store, player };
}

/** @typedef {Awaited<ReturnType<typeof signIn>>} Member */

/** @param {Member} member */
async function balanceOf({ player }) {
  const balance = await player.account.balance(ASSET.BNB);
  return balance?.amount ?? 0n;
}

/**
 * Waits for an opponent at the table with the highest wager, and starts to watch it.
 * @param {Member} member
 */
async function sit(member) {
  const { server, network, store, player } = member;
  const before = await balanceOf(member);
  /** @type {import("cos-gamenet/site").GameWithRules} */
  const game = await ask(server, `/games/${network.games.TicTacToe}`);
  const ticket = tablesOffered(game, 2, { max: BigInt(network.stake), fast: 0n }).at(-1);
  const session = ticket && (await findTable({ server, player, ticket, signal }));
  if (ticket === undefined || session === undefined) throw new Error("no table was found");
  const rules = await rulesOfCode(game.code, game.callGas);
  const forcing = forcingAt(server, network, session);
  /** @type {{ view?: import("cos-gamenet/site").TableView }} */
  const shown = {};
  const onView = (/** @type {import("cos-gamenet/site").TableView} */ view) => void Object.assign(shown, { view });
  const table = new Table({ api: player.api, player, session, agreed: ticket, rules, store, forcing, onView });
  return { member, before, table, shown, posted: watch(server, table, session, signal) };
}

/** @type {Awaited<ReturnType<typeof sit>>[]} */
let seats = [];
let moveCount = 0;

/** Waits for the next turn, and returns the player whose turn it is. */
async function nextPlayer() {
  const seat = moveCount % 2;
  for (;;) {
    const due = seats.find(({ shown: { view } }) => view?.seat === seat && view.due.includes(seat) && !view.isSending);
    if (due?.shown.view?.position?.canPlay === true) return due;
    await sleep(POLL_MS, undefined, { signal });
  }
}

async function move() {
  const { table } = await nextPlayer();
  const error = await table.play({ move: `0x0${CELLS[moveCount]}` });
  if (error !== undefined) throw new Error(`the move was rejected with ${error}`);
  moveCount += 1;
}

/** @type {string[]} */
const receipts = [];
const endOfPayments = new AbortController();
/** @type {{ payer: L2Account, paying: Promise<void> } | undefined} */
let payments;

/**
 * Pays at a steady pace. A payment that fails, as it does while the site is down, has no receipt.
 * @param {L2Account} payer
 * @param {number} from The leaf of the payer's balance.
 * @param {Member} receiver
 */
async function pay(payer, from, { player }) {
  const expected = { receiver: player.address, asset: ASSET.BNB };
  while (!endOfPayments.signal.aborted) {
    const receipt = await payer.transfer(from, player.balance, PAYMENT, expected).catch(() => undefined);
    if (receipt !== undefined) receipts.push(receipt.hash);
    await sleep(PAYMENT_INTERVAL_MS, undefined, { signal });
  }
}

const STEPS = {
  /** Seats two new players, and makes the first two moves. */
  async startGame() {
    const members = [await signIn(), await signIn()];
    seats = await Promise.all(members.map(sit));
    moveCount = 0;
    await move();
    await move();
    await nextPlayer();
  },
  move,
  /** Plays to the end. Returns each seat's gain in wei, once the result is posted. */
  async finishGame() {
    while (moveCount < CELLS.length) await move();
    await Promise.all(seats.map(({ posted }) => posted));
    const ordered = seats.toSorted((a, b) => Number(a.shown.view?.seat) - Number(b.shown.view?.seat));
    return Promise.all(ordered.map(async ({ member, before }) => `${(await balanceOf(member)) - before}`));
  },
  async startPayments() {
    const { key, player } = await signIn();
    const payer = new L2Account(player.api, player.account.index, keySigner(key, player.venue));
    payments = { payer, paying: pay(payer, player.balance, await signIn()) };
  },
  countReceipts: async () => receipts.length,
  /** Stops paying. Returns the number of receipts, once the validators have certified each of them. */
  async certifyPayments() {
    endOfPayments.abort();
    await payments?.paying;
    for (const hash of receipts) await payments?.payer.reached(hash, "certified", POLL_MS, signal);
    return receipts.length;
  },
};

process.on("message", async (/** @type {keyof typeof STEPS} */ step) => {
  const result = await STEPS[step]();
  process.send?.({ result });
});
process.once("disconnect", () => process.exit());
