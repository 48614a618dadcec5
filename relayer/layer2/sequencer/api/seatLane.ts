import type { IncomingMessage, Server } from "node:http";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { SEATS_PATH } from "../../../../protocol/api/seats";
import { SEAT_SUBJECT } from "../../../../protocol/api/tokens";
import { readSigned } from "../../../../protocol/layer2/transactions/transactions";
import type { Leaf, LeafOf, SessionLeaf } from "../../../../protocol/layer2/ledger/leaves";
import { same } from "../../../../protocol/layer2/transition/authority";
import { WireReader } from "../../../../protocol/layer2/wireFormat";
import { clientOf, verifiedToken, type Client } from "../../../../runtime/http/client";
import { HttpError } from "../../../../runtime/http/httpError";
import { isSeat } from "../quotas/source";
import { busyMessage, type PendingState } from "./apiJson";

// These functions decide what a seat token is good for. See docs/specification/seat-lane.md.

type State = Pick<PendingState, "leaf">;

/** The maximum size of a request body or WebSocket message in the seat lane, in bytes. */
export const MAX_SEAT_BYTES = 2_000;
const PROBE = `${SEAT_SUBJECT}probe`;

const tableTag = (index: number, opening: bigint): string =>
  `${SEAT_SUBJECT}${index}/${BigInt.asUintN(96, opening).toString(16)}/`;

const keyTag = (key: Uint8Array): string => Buffer.from(key).toString("hex", 0, 11);

/**
 * Returns the subject of a seat token, which has at most 63 characters. It names the key instead of the seat's number,
 * because an attacker could take a seat, keep its token, and leave the seat to the victim.
 */
export const seatSubject = (index: number, opening: bigint, key: Uint8Array): string =>
  tableTag(index, opening) + keyTag(key);

/** Returns the leaf index of the table that a seat token's subject names. It is NaN for the probe. */
export const tableIndexOf = (subject: string): number => Number.parseInt(subject.slice(SEAT_SUBJECT.length), 10);

/** Returns `client` with the subject of the request's seat token as its `id`, or undefined if it has none. */
export function seatOf(server: Server, request: IncomingMessage, client: Client): Client | undefined {
  const verified = client.token === undefined ? verifiedToken(server, request) : undefined;
  if (verified === undefined || !isSeat(verified.subject)) return undefined;
  return { id: verified.subject, address: client.address, ip: client.ip, token: verified.token };
}

/** Like `clientOf`, but also recognizes seat tokens. */
export function senderOf(request: FastifyRequest): Client {
  const client = clientOf(request);
  return seatOf(request.server.server, request.raw, client) ?? client;
}

export const outsideSeat = (): HttpError =>
  new HttpError(403, "WRONG_SEAT", "This seat token is not valid for this request. Send the request without it.");

/** Makes a server reject every request with a seat token, unless its route and leaf index are those of the token. */
export function restrictSeats(api: FastifyInstance): void {
  api.addHook("onRequest", async (request) => {
    const { id } = senderOf(request);
    if (isSeat(id) && !routesOf(id).includes(`${request.method} ${request.url.split("?", 1)[0]}`)) throw outsideSeat();
  });
}

function routesOf(subject: string): readonly string[] {
  if (subject === PROBE) return ["GET /rollup/ping"];
  const index = tableIndexOf(subject);
  const reads = [`GET /rollup/sessions/${index}`, `GET /rollup/leaves/${index}`];
  return [...reads, "POST /rollup/transactions", `POST ${SEATS_PATH}`];
}

/** Returns the addresses that may move for a seat: its owner, and its session key while the account has that key. */
function moversOf({ leaf }: State, { balance, key }: SessionLeaf["seats"][number]): readonly Uint8Array[] {
  const { owner, keys } = leaf((leaf(balance) as LeafOf<"Balance">).account) as LeafOf<"Account">;
  return keys.some(({ address, expiry }) => expiry !== 0n && same(address, key)) ? [owner, key] : [owner];
}

/** Returns the leaf that a seat token's subject names. It may no longer hold that table. */
function tableOf(state: State, subject: string): Leaf | undefined {
  const index = tableIndexOf(subject);
  return Number.isNaN(index) ? undefined : state.leaf(index);
}

/**
 * Returns true if the key in a seat token's subject may move at its table now.
 * @param player The seat to move for. By default, any seat counts.
 */
export function mayMove(state: State, subject: string, player?: number): boolean {
  const session = tableOf(state, subject);
  if (session?.kind !== "Session") return false;
  const tag = tableTag(tableIndexOf(subject), session.opening);
  const isNamed = (key: Uint8Array): boolean => tag + keyTag(key) === subject;
  const seats = session.seats.filter((_, at) => at < session.joined && at === (player ?? at));
  // Start with the seat that names the key, which saves reading the accounts of the others.
  const likely = seats.find(({ key }) => isNamed(key));
  return (likely ? [likely, ...seats] : seats).some((seat) => moversOf(state, seat).some(isNamed));
}

/** Returns true if a seat token's key has a seat at its table, or if the leaf holds that table's result. */
export function mayRead(state: State, subject: string): boolean {
  const leaf = tableOf(state, subject);
  if (leaf?.kind === "FinishedSession") return subject.startsWith(tableTag(tableIndexOf(subject), leaf.opening));
  return mayMove(state, subject);
}

/**
 * Checks a request of the sender `id` against the pending state. A seat may read its table, and may submit one
 * transaction at a time: its own move, or the settlement of its table. Senders without a seat token always pass.
 * @throws An `HttpError` with `WRONG_SEAT`, or with `BUSY` while the state is being recovered.
 */
export function requireScope(state: State | undefined, id: string, transactions: readonly Uint8Array[] = []): void {
  if (!isSeat(id)) return;
  if (state === undefined) throw new HttpError(503, "BUSY", busyMessage);
  const isOwn = (bytes: Uint8Array): boolean => {
    const transaction = readSigned(new WireReader(bytes))?.transaction;
    if (transaction?.kind !== "SessionMove" && transaction?.kind !== "SessionSettle") return false;
    if (transaction.session !== tableIndexOf(id)) return false;
    return transaction.kind === "SessionSettle" ? mayRead(state, id) : mayMove(state, id, transaction.player);
  };
  const [first] = transactions;
  if (transactions.length > 1 || !(first === undefined ? mayRead(state, id) : isOwn(first))) throw outsideSeat();
}
