import { getBytes, hexlify, keccak256 } from "ethers";
import * as z from "zod/mini";
import { isHexBytes } from "../../protocol/hex";
import { SEAT_PROOF_HEADER } from "../../protocol/api/seats";
import { decodeLeaf, type Leaf } from "../../protocol/layer2/ledger/leaves";
import type { Loan, OwnerLoans } from "../../protocol/layer2/loan";
import { itemOf } from "../../protocol/game/assetId";
import { addressOf, type NameSource } from "../chain/addressOf";
import { SdkError } from "../errors";
import { excerpt, request, type FetchResponse, type Fetch } from "../transport/fetch";
import type { SessionId } from "./terms";
import type { ReceiverSources } from "../receivers/receiverRule";

const whole = z.pipe(
  z.string().check(z.regex(/^\d{1,78}$/)),
  z.transform((digits: string) => BigInt(digits)),
);
const hex = z.string().check(z.regex(/^0x[0-9a-f]*$/), z.refine(isHexBytes));
const index = z.int().check(z.nonnegative());

/** One of an account's session key slots. The `expiry` of an empty slot is 0. */
const KEY = z.object({
  address: hex,
  expiry: whole,
  scope: index,
  gameId: whole,
  asset: index,
  budget: whole,
  nonce: whole,
});
const ACCOUNT = z.object({ index, kind: z.literal("Account"), owner: hex, nonce: whole, keys: z.array(KEY) });
const BALANCE = z.object({ index, kind: z.literal("Balance"), account: index, asset: index, amount: whole });
const GAME = z.object({
  index,
  kind: z.literal("Game"),
  gameId: whole,
  rules: hex,
  asset: index,
  rakeBps: index,
  callGas: index,
  fees: whole,
  retired: index,
});
const OFFER = z.object({
  amount: whole,
  receive: index,
  market: index,
  feeBps: index,
  price: whole,
  until: whole,
  buyer: hex,
  signer: hex,
});
const MARKET = z.object({
  index,
  kind: z.literal("Market"),
  id: whole,
  asset: index,
  royaltyBps: index,
  feeBps: index,
  royalties: whole,
  fees: whole,
});

const LEAF = z.discriminatedUnion("kind", [
  ACCOUNT,
  BALANCE,
  z.object({ index, kind: z.literal("Item"), account: index, id: whole, amount: whole, offer: z.optional(OFFER) }),
  z.object({ index, kind: z.literal("Allowance"), account: index, id: whole, amount: whole }),
  GAME,
  z.object({ index, kind: z.literal("Session") }),
  z.object({
    index,
    kind: z.literal("FinishedSession"),
    opening: whole,
    game: index,
    seats: z.array(z.object({ balance: index })),
    state: hex,
  }),
  z.object({
    index,
    kind: z.literal("Exit"),
    owner: hex,
    asset: index,
    amount: whole,
    receiver: hex,
    fee: whole,
    account: index,
    nonce: whole,
    fillDeadline: whole,
  }),
  z.object({ index, kind: z.literal("ItemExit"), owner: hex, id: whole, amount: whole, receiver: hex }),
  MARKET,
  z.extend(MARKET, { kind: z.literal("MarketExit") }),
  z.object({ index, kind: z.literal("FeeExit"), gameId: whole, asset: index, amount: whole }),
]);

/**
 * A leaf of the layer 2 state tree, from the sequencer's latest state. `index` is its position in the tree, and `kind`
 * is one of the following:
 * - `Account`: an owner with its nonce and session keys.
 * - `Balance`: an account's funds in one asset.
 * - `Item`: an account's quantity of one item, with an optional offer to sell.
 * - `Allowance`: an account's right to mint a quantity of one item.
 * - `Game`: a game's listing in one asset.
 * - `Session`: a waiting or running game. Use `SequencerApi.session` for its contents.
 * - `FinishedSession`: the final state of a game that has been paid out.
 * - `Market`: the royalty, fee and earnings for sales of one item in one asset.
 * - `Exit` and `ItemExit`: a withdrawal of funds or items to layer 1.
 * - `FeeExit` and `MarketExit`: a withdrawal of a game's or a market's earnings to layer 1.
 */
export type L2Leaf = z.infer<typeof LEAF>;
/** The variant of `L2Leaf` with the given `kind`. */
export type LeafNamed<Kind extends L2Leaf["kind"]> = Extract<L2Leaf, { kind: Kind }>;

const HOLDER = z
  .extend(ACCOUNT, { balances: z.array(BALANCE) })
  .check(z.refine(({ index, balances }) => balances.every(({ account }) => account === index)));
/** An account leaf together with its balance leaves. */
export type L2Holder = z.infer<typeof HOLDER>;

const PAGE = z.object({ leaves: z.array(LEAF), next: z.optional(index) });
/** One page of a list of leaves. `next` is the cursor of the next page, and is `undefined` on the last page. */
export type LeafPage = z.infer<typeof PAGE>;

const STATUS = z.enum(["pending", "included", "posted", "certified", "final", "rolledBack"]);
/**
 * The status of a layer 2 transaction. It normally passes through the first five in this order:
 * - `pending`: the sequencer has executed it and written it to its log.
 * - `included`: it is in a sealed batch that has not been posted yet.
 * - `posted`: its batch is on layer 1.
 * - `certified`: validators have re-executed and approved its batch. This is not finality.
 * - `final`: its batch can no longer be challenged.
 * - `rolledBack`: its batch was rolled back, and the transaction is no longer valid.
 */
export type ReceiptStatus = z.infer<typeof STATUS>;

const RECEIPT = z.object({
  hash: hex,
  status: STATUS,
  batch: whole,
  segment: index,
  position: index,
  nonce: z.optional(whole),
  leaves: z.array(index),
  error: z.optional(z.string()),
  message: z.optional(z.string()),
  seat: z.optional(z.object({ token: z.string(), session: z.lazy(() => SESSION) })),
});
/**
 * The sequencer's receipt for a transaction.
 * - `hash` is the Keccak-256 hash of the encoded transaction, including its signature.
 * - `status` shows how close the transaction is to finality. See `ReceiptStatus`.
 * - `batch`, `segment` and `position` locate the transaction: its batch, the part of that batch, and its place there.
 * - `leaves` has the indexes of the leaves that the transaction created, such as a new session.
 * - `seat` is present if a session was opened or joined with a seat proof. It has the signer's seat token, which is a
 *   credential, and the current session.
 */
export type Receipt = z.infer<typeof RECEIPT>;

const REJECTED = z.object({ hash: hex, error: z.string(), message: z.string(), nonce: z.optional(whole) });
const RESULTS = z.object({ results: z.array(z.union([REJECTED, RECEIPT])) });
/** The result of submitting one transaction: a receipt, or a rejection with an `error` code and no `status`. */
export type Submitted = z.infer<typeof REJECTED> | Receipt;

const SESSION = z.object({
  index,
  phase: z.enum(["waiting", "running"]),
  opening: whole,
  game: GAME,
  stake: whole,
  seats: index,
  moveSeconds: index,
  lifeSeconds: index,
  deadline: whole,
  endsBy: whole,
  startBy: whole,
  extensions: index,
  extraTimeUntil: z.optional(whole),
  guests: z.array(hex),
  state: hex,
  items: z.array(whole),
  players: z.array(
    z.object({ player: index, balance: index, account: index, owner: hex, key: hex, slot: index, nonce: whole }),
  ),
});
/**
 * A waiting or running game session on layer 2. It has the fields of `ShownSession`, and these in addition:
 * - `phase` is `waiting` until all seats are taken, and then `running`.
 * - `deadline` is the deadline of the current move, and `endsBy` is that of the whole game, both in Unix seconds.
 * - `extensions` counts how often the current turn has been extended.
 * - `extraTimeUntil` is the end of the extra time after a late move, in Unix seconds.
 * - `players` lists the occupied seats. Each has its seat number (`player`), the leaf indexes of its `account` and
 *   `balance`, its `owner`, and the `nonce` of its next move. Besides the owner, the session key `key` in the account's
 *   key slot `slot` can move. If `slot` is 0, only the owner can.
 */
export type L2Session = z.infer<typeof SESSION>;

/** Parses a session that was pushed over a WebSocket. Returns `undefined` if the value is not a valid session. */
export const parseSession = (json: unknown): L2Session | undefined => SESSION.safeParse(json).data;

const MOVE = z.extend(z.pick(SESSION, { opening: true, state: true, deadline: true, endsBy: true, extensions: true }), {
  nonces: z.array(whole),
  extraTimeUntil: z.optional(whole),
});
/** Parses the fields that a move has changed in a session. Returns `undefined` if the value is malformed. */
export const parseMove = (json: unknown): z.infer<typeof MOVE> | undefined => MOVE.safeParse(json).data;

/** Parses a game's leaf that was sent over a WebSocket. Returns `undefined` if the value is malformed. */
export const parseGame = (json: unknown): LeafNamed<"Game"> | undefined => GAME.safeParse(json).data;

/**
 * Parses the results of submitting one transaction over a WebSocket. Returns `undefined` if they are malformed or about
 * another transaction.
 */
export function parseSubmitted(results: unknown, signed: Uint8Array): Submitted | undefined {
  const result = RESULTS.safeParse({ results }).data?.results[0];
  return result?.hash === keccak256(signed) ? result : undefined;
}

const BATCH = z.object({
  number: whole,
  parent: hex,
  state: z.object({ root: hex, nextLeaf: index, queue: whole, work: whole }),
  time: whole,
  queueTime: whole,
  postedAt: whole,
  blockNumber: whole,
  poster: hex,
  mode: index,
  segments: index,
  data: hex,
});
/** A batch's header, in the format that the `Rollup` contract accepts. */
export type PostedBatch = z.infer<typeof BATCH>;

const PROOF = z.object({ batch: BATCH, hash: hex, index, leaf: hex, siblings: z.array(hex).check(z.length(32)) });
/**
 * A Merkle proof that a leaf is part of a batch's state. `RollupVault` pays out against these proofs. It contains the
 * `batch`, the leaf's `index`, the encoded `leaf` in hex, and the 32 `siblings` from the leaf up to the root.
 */
export type LeafEvidence = z.infer<typeof PROOF>;

const INFO = z.object({
  chainId: whole,
  rollup: hex,
  mode: z.enum(["calldata", "blobs", "cheapest"]),
  /** The maximum wager at a fast table, for each asset. The limit is 0 for assets that are not listed here. */
  fastStakes: z.array(z.object({ asset: index, stake: whole })),
  pending: z.object({ batch: whole, time: z.optional(whole), nextLeaf: index, queue: whole, transactions: index }),
  sealed: whole,
  posted: whole,
  certified: whole,
  final: whole,
});
/**
 * The sequencer's configuration and progress. `sealed`, `posted`, `certified` and `final` are the numbers of the latest
 * batch at each stage, and `pending` describes the batch that is being built.
 */
export type L2Info = z.infer<typeof INFO>;

/**
 * The maximum number of pages to fetch when reading a complete list. It allows for about 250,000 withdrawals or seats.
 */
const MAX_PAGES = 1_000;
/**
 * The number of pages of an item list that are loaded for display. A limit is needed because anyone can add any number
 * of items to such a list.
 */
const FIRST_PAGES = 4;

const LOAN = z.object({ lender: hex, borrower: hex, gameId: whole, shareBps: index, until: whole });
const OWNER_LOANS = z.object({ owner: hex, given: z.array(LOAN), received: z.array(LOAN) });

const FAILURE = z.object({ error: z.string(), message: z.string() });

/**
 * A client for a sequencer's HTTP API. It reads the layer 2 state and submits signed transactions.
 *
 * Responses are checked for their format, but they are not verified against layer 1. The safety of funds depends only
 * on signatures and on layer 1. Every method can throw an `SdkError` with one of these codes:
 * - `SEQUENCER_UNAVAILABLE`: the request failed or timed out.
 * - `SEQUENCER_REJECTED`: the sequencer, or a proxy in front of it, returned an HTTP error.
 * - `SEQUENCER_FAILED`: the response is malformed, or is about a different leaf, owner or transaction than requested.
 */
export class SequencerApi {
  /**
   * Creates a client. `Layer2.connect` does this for you, and also checks which rollup the sequencer serves.
   *
   * @param baseUrl The URL of the sequencer, such as `https://layer2.example`.
   * @param fetcher The function that sends HTTP requests, usually the global `fetch`.
   */
  constructor(
    private readonly baseUrl: string,
    private readonly fetcher: Fetch,
    /**
     * Resolves names that are passed in place of addresses, both here and in any `L2Account` that uses this client.
     * The sequencer is never trusted to resolve a name.
     */
    readonly names?: NameSource,
    /**
     * What an `L2Account` that uses this client knows about layer 1 when it checks a receiver. `Layer2.connect` sets it.
     * Without it, only the zero address and guests are refused.
     */
    readonly layer1?: Pick<ReceiverSources, "chain" | "contracts">,
  ) {}

  /** Returns the rollup that the sequencer serves, its wager limits for fast tables, and its latest batch numbers. */
  info(): Promise<L2Info> {
    return this.get("/rollup", INFO);
  }

  /**
   * Submits signed transactions, which the sequencer executes in the given order.
   *
   * @param seatProof A signature of `seatProofText`. If the first transaction takes a seat, its receipt then has `seat`.
   * @returns One result per transaction: a receipt if the sequencer stored it durably, or else a rejection with an
   *   `error` code. A rejected transaction does not make this method throw.
   */
  async submit(transactions: readonly Uint8Array[], seatProof?: string): Promise<readonly Submitted[]> {
    const body = JSON.stringify({ transactions: transactions.map((bytes) => hexlify(bytes)) });
    const headers = seatProof === undefined ? {} : { [SEAT_PROOF_HEADER]: seatProof };
    const { results } = await this.ask("POST", "/rollup/transactions", RESULTS, body, headers);
    if (results.length !== transactions.length) throw new SdkError("SEQUENCER_FAILED", { context: { results } });
    return results.map((result, i) => about(result, { hash: keccak256(transactions[i] as Uint8Array) }));
  }

  /** Submits a quota delegation with the staker's EIP-712 signature. `Layer2.lend` signs and submits in one call. */
  async lend({ borrower, gameId, shareBps, until }: Loan, signature: string): Promise<void> {
    const body = JSON.stringify({ borrower, gameId: gameId.toString(), shareBps, until: until.toString(), signature });
    await this.ask("POST", "/rollup/loans", z.object({ lender: hex }), body);
  }

  /**
   * Returns the unexpired quota delegations that an owner has given and received.
   *
   * @param account The owner's address or name.
   */
  async loansOf(account: string): Promise<OwnerLoans> {
    const owner = (await addressOf(account, this.names)).toLowerCase();
    const { given, received } = about(await this.get(`/rollup/owners/${owner}/loans`, OWNER_LOANS), { owner });
    return { given, received };
  }

  /** Returns a transaction's receipt, or `undefined` if the sequencer does not know the transaction. */
  async receipt(hash: string): Promise<Receipt | undefined> {
    return about(await this.find(`/rollup/transactions/${hash}`, RECEIPT), { hash: hash.toLowerCase() });
  }

  /** Returns the leaf at an index, or `undefined` if that leaf is empty. */
  async leaf(leaf: number): Promise<L2Leaf | undefined> {
    return about(await this.find(`/rollup/leaves/${leaf}`, LEAF), { index: leaf });
  }

  /**
   * Returns the leaf at an index, decoded from its raw bytes into the protocol's own `Leaf` type, or `undefined` if
   * that leaf is empty. Most callers should use `leaf` instead.
   */
  async stateOf(leaf: number): Promise<Leaf | undefined> {
    const found = about(await this.find(`/rollup/leaves/${leaf}`, z.object({ index, bytes: hex })), { index: leaf });
    return found && decodeLeaf(getBytes(found.bytes));
  }

  /**
   * Returns the next nonce of one of an account's signers.
   *
   * @param account The leaf index of the account.
   * @param slot The slot of a session key, from 1 to 4. The default, 0, selects the owner.
   */
  async nonce(account: number, slot = 0): Promise<bigint> {
    const form = z.object({ account: index, slot: index, nonce: whole });
    return about(await this.get(`/rollup/accounts/${account}/nonce?slot=${slot}`, form), { account, slot }).nonce;
  }

  /** Returns the account at a leaf index with its balances, or `undefined` if that leaf is not an account. */
  async account(account: number): Promise<L2Holder | undefined> {
    return about(await this.find(`/rollup/accounts/${account}`, HOLDER), { index: account });
  }

  /**
   * Returns an owner's most relevant accounts with their balances: those with a session key, the one with the largest
   * balance in each asset, and then the oldest.
   *
   * Anyone can open any number of accounts for an address, so the list may be incomplete. However, an attacker can only
   * push a funded account off the list by giving the owner more than that account holds. Use `allAccountsOf` for the
   * complete list.
   *
   * @param account The owner's address or name.
   */
  async accountsOf(account: string): Promise<readonly L2Holder[]> {
    const owner = (await addressOf(account, this.names)).toLowerCase();
    const { accounts } = await this.get(`/rollup/owners/${owner}/accounts`, z.object({ accounts: z.array(HOLDER) }));
    return accounts.map((each) => about(each, { owner }));
  }

  /**
   * Returns one page of all of an owner's accounts, oldest first.
   *
   * @param account The owner's address or name.
   * @param after The `next` cursor of the previous page. Omit it for the first page.
   */
  async allAccountsOf(account: string, after = 0): Promise<LeafPage> {
    const owner = (await addressOf(account, this.names)).toLowerCase();
    return this.page(`/rollup/owners/${owner}?after=${after}`, { owner });
  }

  /**
   * Returns all of an owner's withdrawals of funds and items, paid or not, oldest first.
   *
   * @param account The owner's address or name.
   */
  async exitsOf(account: string): Promise<readonly LeafNamed<"Exit" | "ItemExit">[]> {
    const owner = (await addressOf(account, this.names)).toLowerCase();
    const pages = await this.allPages(`/rollup/owners/${owner}/exits`, PAGE);
    const exits = pages
      .flatMap(({ leaves }) => leaves)
      .filter((leaf) => leaf.kind === "Exit" || leaf.kind === "ItemExit");
    return exits.map((exit) => about(exit, { owner }));
  }

  /**
   * Returns an item's markets, one for each asset that it is listed in.
   *
   * @param id The ID of the item, or of any individual copy of it.
   */
  async marketsOf(id: bigint): Promise<readonly LeafNamed<"Market">[]> {
    const { markets } = await this.get(`/rollup/markets?id=${id}`, z.object({ markets: z.array(MARKET) }));
    return markets.map((market) => about(market, { id: itemOf(id) }));
  }

  /**
   * Returns one page of an account's items and minting allowances, oldest first. Anyone can send items to an account,
   * so the list can be arbitrarily long.
   *
   * @param account The leaf index of the account.
   * @param after The `next` cursor of the previous page. Omit it for the first page.
   */
  itemsOf(account: number, after = 0): Promise<LeafPage> {
    return this.page(`/rollup/accounts/${account}/items?after=${after}`, { account });
  }

  /**
   * Returns one page of the accounts that have authorized a session key, oldest first. Anyone can authorize any key, so
   * check each account's owner before you use it.
   *
   * @param key The address of the session key.
   * @param after The `next` cursor of the previous page. Omit it for the first page.
   */
  accountsOfKey(key: string, after = 0): Promise<LeafPage> {
    return this.get(`/rollup/keys/${key}?after=${after}`, PAGE);
  }

  /**
   * Returns one page of the item leaves that have this item ID and an offer, oldest leaf first. Expired offers are
   * included.
   *
   * @param after The `next` cursor of the previous page. Omit it for the first page.
   */
  offersOf(id: bigint, after = 0): Promise<LeafPage> {
    return this.page(`/rollup/offers?id=${id}&after=${after}`, { id });
  }

  /**
   * Returns a waiting or running session, or `undefined` if it has been closed or never existed.
   *
   * @param session The session's ID, or a leaf index to get whichever session is at that leaf now.
   */
  async session(session: SessionId | number): Promise<L2Session | undefined> {
    if (typeof session === "number") {
      return about(await this.find(`/rollup/sessions/${session}`, SESSION), { index: session });
    }
    const found = await this.session(session.index);
    return found?.opening === session.opening ? found : undefined;
  }

  /**
   * Returns the final state of a session that was paid out according to its outcome. Returns `undefined` for any other
   * session, and once the leaf has been reused.
   */
  async finished({ index, opening }: SessionId): Promise<LeafNamed<"FinishedSession"> | undefined> {
    const found = await this.leaf(index);
    return found?.kind === "FinishedSession" && found.opening === opening ? found : undefined;
  }

  /** Returns the leaf indexes of the sessions in which the account at this leaf index has a seat. */
  async sessionsOf(account: number): Promise<readonly number[]> {
    const form = z.object({ sessions: z.array(index), next: z.optional(index) });
    return (await this.allPages(`/rollup/accounts/${account}/sessions`, form)).flatMap(({ sessions }) => sessions);
  }

  /** Returns the games that are listed on layer 2. A game has one entry for each asset that it is listed in. */
  async games(): Promise<readonly LeafNamed<"Game">[]> {
    const { games } = await this.get("/rollup/games", z.object({ games: z.array(LEAF) }));
    return games.filter((leaf) => leaf.kind === "Game");
  }

  /**
   * Returns the Merkle proof of a leaf, or `undefined` if the selected batch does not contain the leaf.
   *
   * @param at Selects the latest posted batch or the latest final batch. Claims on layer 1 need a final batch.
   */
  async proof(leaf: number, at: "posted" | "final"): Promise<LeafEvidence | undefined> {
    return about(await this.find(`/rollup/proofs/${leaf}?at=${at}`, PROOF), { index: leaf });
  }

  /**
   * Fetches every page of a list, until the cursor is missing or stops advancing.
   * @throws `SEQUENCER_FAILED` if the list has not ended after `MAX_PAGES` pages.
   */
  private async allPages<Page extends Pick<LeafPage, "next">>(
    path: string,
    form: z.ZodMiniType<Page>,
  ): Promise<Page[]> {
    const pages: Page[] = [];
    for (let after = 0; pages.length < MAX_PAGES;) {
      const page = await this.get(`${path}?after=${after}`, form);
      pages.push(page);
      if (page.next === undefined || page.next <= after) return pages;
      after = page.next;
    }
    throw new SdkError("SEQUENCER_FAILED", { context: { pages: pages.length } });
  }

  private async page(path: string, asked: Partial<L2Leaf>): Promise<LeafPage> {
    const page = await this.get(path, PAGE);
    for (const leaf of page.leaves) about(leaf, asked);
    return page;
  }

  private async get<Value>(path: string, form: z.ZodMiniType<Value>): Promise<Value> {
    return this.ask("GET", path, form);
  }

  private async find<Value>(path: string, form: z.ZodMiniType<Value>): Promise<Value | undefined> {
    const { status, text } = await this.send("GET", path);
    return status === 404 ? undefined : read(path, status, text, form);
  }

  private async ask<Value>(
    method: "GET" | "POST",
    path: string,
    form: z.ZodMiniType<Value>,
    body?: string,
    headers?: Record<string, string>,
  ): Promise<Value> {
    const { status, text } = await this.send(method, path, body, headers);
    return read(path, status, text, form);
  }

  private async send(
    method: "GET" | "POST",
    path: string,
    body?: string,
    headers?: Record<string, string>,
  ): Promise<FetchResponse> {
    try {
      return await request(this.fetcher, `${this.baseUrl}${path}`, method, body, headers);
    } catch (cause) {
      throw new SdkError("SEQUENCER_UNAVAILABLE", { context: { baseUrl: this.baseUrl, path }, cause });
    }
  }
}

/**
 * Returns the item leaves on the first few pages of a list in `rows`. `isComplete` is true if the list has no further
 * pages.
 */
export async function firstItems(readPage: (after: number) => Promise<LeafPage>) {
  const rows: LeafNamed<"Item">[] = [];
  let after: number | undefined = 0;
  for (let count = 0; count < FIRST_PAGES && after !== undefined; count++) {
    const page = await readPage(after);
    rows.push(...page.leaves.filter((leaf) => leaf.kind === "Item"));
    after = page.next;
  }
  return { rows, isComplete: after === undefined };
}

/**
 * Checks that a response is about what was requested, and returns it.
 * @throws `SEQUENCER_FAILED` if any field in `asked` has a different value in the response.
 */
function about<Value extends object | undefined>(response: Value, asked: Partial<NonNullable<Value>>): Value {
  const isOther = ([name, value]: [string, unknown]): boolean => (response as Record<string, unknown>)[name] !== value;
  if (response === undefined || !Object.entries(asked).some(isOther)) return response;
  throw new SdkError("SEQUENCER_FAILED", { context: { asked, response } });
}

function read<Value>(path: string, status: number, text: string, form: z.ZodMiniType<Value>): Value {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    // An error that is not JSON comes from a proxy in front of the sequencer, for example from its rate limiter.
    if (status !== 200) throw new SdkError("SEQUENCER_REJECTED", { context: { path, status, message: excerpt(text) } });
    throw new SdkError("SEQUENCER_FAILED", { context: { path, status }, cause });
  }
  if (status !== 200) {
    const failure = FAILURE.safeParse(value);
    throw new SdkError("SEQUENCER_REJECTED", { context: { path, status, ...(failure.data ?? {}) } });
  }
  const parsed = form.safeParse(value);
  if (!parsed.success) throw new SdkError("SEQUENCER_FAILED", { context: { path }, cause: parsed.error });
  return parsed.data;
}
