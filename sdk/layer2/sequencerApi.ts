import { getBytes, hexlify, keccak256 } from "ethers";
import * as z from "zod";
import { isHexBytes } from "../../protocol/hex";
import { decodeLeaf, type Leaf } from "../../protocol/layer2/ledger/leaves";
import type { Loan } from "../../protocol/layer2/loan";
import { itemOf } from "../../protocol/game/assetId";
import { addressOf, type NameSource } from "../chain/addressOf";
import { SdkError } from "../errors";
import { firstWords, request, type Answer, type Fetch } from "../transport/fetch";
import type { SessionId } from "./terms";

const whole = z
  .string()
  .regex(/^\d{1,78}$/)
  .transform(BigInt);
const hex = z
  .string()
  .regex(/^0x[0-9a-f]*$/)
  .refine(isHexBytes);
const index = z.number().int().nonnegative();

/** A key slot; without a key its `expiry` is 0. */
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
  z.object({ index, kind: z.literal("Item"), account: index, id: whole, amount: whole, offer: OFFER.optional() }),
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
  }),
  z.object({ index, kind: z.literal("ItemExit"), owner: hex, id: whole, amount: whole, receiver: hex }),
  MARKET,
  MARKET.extend({ kind: z.literal("MarketExit") }),
  z.object({ index, kind: z.literal("FeeExit"), gameId: whole, asset: index, amount: whole }),
]);

/** A leaf in the sequencer's newest state. */
export type LedgerLeaf = z.infer<typeof LEAF>;
export type LeafNamed<Kind extends LedgerLeaf["kind"]> = Extract<LedgerLeaf, { kind: Kind }>;

const HOLDER = ACCOUNT.extend({ balances: z.array(BALANCE) }).refine(({ index, balances }) =>
  balances.every(({ account }) => account === index),
);
/** An account with its balances. */
export type LedgerHolder = z.infer<typeof HOLDER>;

const PAGE = z.object({ leaves: z.array(LEAF), next: index.optional() });
/** Part of a list. @property next Cursor of the next part; undefined at the end. */
export type LeafPage = z.infer<typeof PAGE>;

const STATUS = z.enum(["pending", "included", "posted", "certified", "final", "rolledBack"]);
/**
 * Status of a transaction: logged by the sequencer, in a closed batch, posted on layer 1, certified by validators,
 * final.
 */
export type ReceiptStatus = z.infer<typeof STATUS>;

const RECEIPT = z.object({
  hash: hex,
  status: STATUS,
  batch: whole,
  segment: index,
  position: index,
  nonce: whole.optional(),
  leaves: z.array(index),
  error: z.string().optional(),
  message: z.string().optional(),
});
/** Receipt of a transaction. @property leaves Indices of the leaves that it created, such as a session's. */
export type Receipt = z.infer<typeof RECEIPT>;

const REFUSED = z.object({ hash: hex, error: z.string(), message: z.string(), nonce: whole.optional() });
const RESULTS = z.object({ results: z.array(z.union([REFUSED, RECEIPT])) });
export type Submitted = z.infer<typeof REFUSED> | Receipt;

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
  guests: z.array(hex),
  state: hex,
  items: z.array(whole),
  players: z.array(
    z.object({ player: index, balance: index, account: index, owner: hex, key: hex, slot: index, nonce: whole }),
  ),
});
/**
 * A session on layer 2 with its players and the game's state. Deadlines are Unix seconds. A player's `key` may move
 * beside its owner, from this `slot` (0: no key may), and its next move has this `nonce`.
 */
export type LedgerSession = z.infer<typeof SESSION>;

/** Parses a session that a socket has pushed; undefined if it is none. */
export const parseSession = (json: unknown): LedgerSession | undefined => SESSION.safeParse(json).data;

const BATCH = z.object({
  number: whole,
  parent: hex,
  state: z.object({ root: hex, nextLeaf: index, queue: whole, gas: whole }),
  time: whole,
  queueTime: whole,
  postedAt: whole,
  blockNumber: whole,
  poster: hex,
  mode: index,
  segments: index,
  data: hex,
});
/** A batch in the form that the contract `Rollup` takes. */
export type PostedBatch = z.infer<typeof BATCH>;

const PROOF = z.object({ batch: BATCH, hash: hex, index, leaf: hex, siblings: z.array(hex).length(32) });
/** Merkle proof that a leaf is in the state of a batch; `RollupVault` pays out against it. */
export type LeafEvidence = z.infer<typeof PROOF>;

const INFO = z.object({
  chainId: whole,
  rollup: hex,
  mode: z.enum(["calldata", "blobs", "cheapest"]),
  /** Highest stake of a fast table, by asset; 0 in any other. */
  fastStakes: z.array(z.object({ asset: index, stake: whole })),
  pending: z.object({ batch: whole, time: whole.optional(), nextLeaf: index, queue: whole, transactions: index }),
  sealed: whole,
  posted: whole,
  certified: whole,
  final: whole,
});
/** Progress of layer 2: the newest batch in each status. */
export type LedgerInfo = z.infer<typeof INFO>;

/** Pages of a whole list: a quarter of a million exits or seats. */
const MOST_PAGES = 1_000;
/** Pages of a list of items that are shown; strangers can add any number. */
const FIRST_PAGES = 4;

const FAILURE = z.object({ error: z.string(), message: z.string() });

/**
 * Client of a sequencer's HTTP interface. Its answers are not proofs: money depends on signatures and on layer 1 alone.
 * An answer about another leaf, owner or transaction than was asked for throws SEQUENCER_FAILED.
 */
export class SequencerApi {
  /**
   * @param endpoint URL such as `https://layer2.example`.
   * @param names Resolves the names that are given for owners, also to a `LedgerAccount`. The sequencer never does.
   */
  constructor(
    private readonly endpoint: string,
    private readonly fetcher: Fetch,
    readonly names?: NameSource,
  ) {}

  info(): Promise<LedgerInfo> {
    return this.get("/rollup", INFO);
  }

  /** Submits signed transactions, executed in this order. Each is either stored durably or refused with a code. */
  async submit(transactions: readonly Uint8Array[]): Promise<readonly Submitted[]> {
    const body = JSON.stringify({ transactions: transactions.map((bytes) => hexlify(bytes)) });
    const { results } = await this.ask("POST", "/rollup/transactions", RESULTS, body);
    if (results.length !== transactions.length) throw new SdkError("SEQUENCER_FAILED", { context: { results } });
    return results.map((result, i) => about(result, { hash: keccak256(transactions[i] as Uint8Array) }));
  }

  /** Lends a part of a staker's quota; `Layer2.lend` signs it. */
  async lend({ borrower, gameId, shareBps, until }: Loan, signature: string): Promise<void> {
    const body = JSON.stringify({ borrower, gameId: gameId.toString(), shareBps, until: until.toString(), signature });
    await this.ask("POST", "/rollup/loans", z.object({ lender: hex }), body);
  }

  /** Returns a transaction's receipt; undefined if the sequencer does not know it. */
  async receipt(hash: string): Promise<Receipt | undefined> {
    return about(await this.find(`/rollup/transactions/${hash}`, RECEIPT), { hash: hash.toLowerCase() });
  }

  /** Returns a leaf; undefined if it is empty. */
  async leaf(leaf: number): Promise<LedgerLeaf | undefined> {
    return about(await this.find(`/rollup/leaves/${leaf}`, LEAF), { index: leaf });
  }

  /** Returns a leaf in the ledger's own form; undefined if it is empty. */
  async stateOf(leaf: number): Promise<Leaf | undefined> {
    const found = about(await this.find(`/rollup/leaves/${leaf}`, z.object({ index, bytes: hex })), { index: leaf });
    return found && decodeLeaf(getBytes(found.bytes));
  }

  /** Returns the next nonce of an account's owner, or of the key in a slot. */
  async nonce(account: number, slot = 0): Promise<bigint> {
    const form = z.object({ account: index, slot: index, nonce: whole });
    return about(await this.get(`/rollup/accounts/${account}/nonce?slot=${slot}`, form), { account, slot }).nonce;
  }

  /** Returns an account with its balances; undefined if the leaf is none. */
  async account(account: number): Promise<LedgerHolder | undefined> {
    return about(await this.find(`/rollup/accounts/${account}`, HOLDER), { index: account });
  }

  /**
   * Returns an owner's accounts with their balances: those with a session key, the richest in each asset, then the
   * oldest. Strangers can open any number for an address, but hide one only by giving it more than that one holds.
   */
  async accountsOf(account: string): Promise<readonly LedgerHolder[]> {
    const owner = (await addressOf(account, this.names)).toLowerCase();
    const { accounts } = await this.get(`/rollup/owners/${owner}/accounts`, z.object({ accounts: z.array(HOLDER) }));
    return accounts.map((each) => about(each, { owner }));
  }

  /**
   * Returns some of all accounts of an owner, oldest first.
   * @param after Cursor: `next` of the page before.
   */
  async allAccountsOf(account: string, after = 0): Promise<LeafPage> {
    const owner = (await addressOf(account, this.names)).toLowerCase();
    return this.page(`/rollup/owners/${owner}?after=${after}`, { owner });
  }

  /** Returns all withdrawals that an owner has made, oldest first. */
  async exitsOf(account: string): Promise<readonly LeafNamed<"Exit" | "ItemExit">[]> {
    const owner = (await addressOf(account, this.names)).toLowerCase();
    const pages = await this.allPages(`/rollup/owners/${owner}/exits`, PAGE);
    const exits = pages
      .flatMap(({ leaves }) => leaves)
      .filter((leaf) => leaf.kind === "Exit" || leaf.kind === "ItemExit");
    return exits.map((exit) => about(exit, { owner }));
  }

  /** Returns the markets of an item, or of any of its pieces: one for each asset in which it is listed. */
  async marketsOf(id: bigint): Promise<readonly LeafNamed<"Market">[]> {
    const { markets } = await this.get(`/rollup/markets?id=${id}`, z.object({ markets: z.array(MARKET) }));
    return markets.map((market) => about(market, { id: itemOf(id) }));
  }

  /** Returns some of an account's items and allowances, oldest first. Strangers can give it any number. */
  itemsOf(account: number, after = 0): Promise<LeafPage> {
    return this.page(`/rollup/accounts/${account}/items?after=${after}`, { account });
  }

  /** Returns some of the accounts that have granted a session key, oldest first. Strangers can grant it, too. */
  accountsOfKey(key: string, after = 0): Promise<LeafPage> {
    return this.get(`/rollup/keys/${key}?after=${after}`, PAGE);
  }

  /** Returns some of the items of one id that have an offer, expired or not, oldest leaf first. */
  offersOf(id: bigint, after = 0): Promise<LeafPage> {
    return this.page(`/rollup/offers?id=${id}&after=${after}`, { id });
  }

  /**
   * Returns a session; undefined if it is over or never existed.
   * @param session Its identity, or a leaf for whichever session is there now.
   */
  async session(session: SessionId | number): Promise<LedgerSession | undefined> {
    if (typeof session === "number")
      return about(await this.find(`/rollup/sessions/${session}`, SESSION), { index: session });
    const found = await this.session(session.index);
    return found?.opening === session.opening ? found : undefined;
  }

  /** Returns a session that was paid by its outcome, with its last state; undefined once its leaf is reused. */
  async finished({ index, opening }: SessionId): Promise<LeafNamed<"FinishedSession"> | undefined> {
    const found = await this.leaf(index);
    return found?.kind === "FinishedSession" && found.opening === opening ? found : undefined;
  }

  /** Returns the sessions in which an account has a seat. */
  async sessionsOf(account: number): Promise<readonly number[]> {
    const form = z.object({ sessions: z.array(index), next: index.optional() });
    return (await this.allPages(`/rollup/accounts/${account}/sessions`, form)).flatMap(({ sessions }) => sessions);
  }

  async games(): Promise<readonly LeafNamed<"Game">[]> {
    const { games } = await this.get("/rollup/games", z.object({ games: z.array(LEAF) }));
    return games.filter((leaf) => leaf.kind === "Game");
  }

  /**
   * Returns the proof of a leaf in the newest posted or newest final batch; undefined if that batch does not contain
   * it.
   */
  async proof(leaf: number, at: "posted" | "final"): Promise<LeafEvidence | undefined> {
    return about(await this.find(`/rollup/proofs/${leaf}?at=${at}`, PROOF), { index: leaf });
  }

  /** Reads a list until its cursor ends or goes back. Throws SEQUENCER_FAILED if it goes on without end. */
  private async allPages<Page extends Pick<LeafPage, "next">>(path: string, form: z.ZodType<Page>): Promise<Page[]> {
    const pages: Page[] = [];
    for (let after = 0; pages.length < MOST_PAGES;) {
      const page = await this.get(`${path}?after=${after}`, form);
      pages.push(page);
      if (page.next === undefined || page.next <= after) return pages;
      after = page.next;
    }
    throw new SdkError("SEQUENCER_FAILED", { context: { pages: pages.length } });
  }

  private async page(path: string, asked: Partial<LedgerLeaf>): Promise<LeafPage> {
    const page = await this.get(path, PAGE);
    for (const leaf of page.leaves) about(leaf, asked);
    return page;
  }

  private async get<Value>(path: string, form: z.ZodType<Value>): Promise<Value> {
    return this.ask("GET", path, form);
  }

  private async find<Value>(path: string, form: z.ZodType<Value>): Promise<Value | undefined> {
    const { status, text } = await this.send("GET", path);
    return status === 404 ? undefined : read(path, status, text, form);
  }

  private async ask<Value>(
    method: "GET" | "POST",
    path: string,
    form: z.ZodType<Value>,
    body?: string,
  ): Promise<Value> {
    const { status, text } = await this.send(method, path, body);
    return read(path, status, text, form);
  }

  private async send(method: "GET" | "POST", path: string, body?: string): Promise<Answer> {
    try {
      return await request(this.fetcher, `${this.endpoint}${path}`, method, body);
    } catch (cause) {
      throw new SdkError("SEQUENCER_SILENT", { context: { endpoint: this.endpoint, path }, cause });
    }
  }
}

/** Returns the items on the first pages of a list, and whether it ends there. */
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

/** Returns an answer; throws SEQUENCER_FAILED unless it has the values that were asked for. */
function about<Value extends object | undefined>(answer: Value, asked: Partial<NonNullable<Value>>): Value {
  const isOther = ([name, value]: [string, unknown]): boolean => (answer as Record<string, unknown>)[name] !== value;
  if (answer === undefined || !Object.entries(asked).some(isOther)) return answer;
  throw new SdkError("SEQUENCER_FAILED", { context: { asked, answer } });
}

function read<Value>(path: string, status: number, text: string, form: z.ZodType<Value>): Value {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    // The answer of a proxy in front of the sequencer, such as a rate limit.
    if (status !== 200)
      throw new SdkError("SEQUENCER_REFUSED", { context: { path, status, message: firstWords(text) } });
    throw new SdkError("SEQUENCER_FAILED", { context: { path, status }, cause });
  }
  if (status !== 200) {
    const failure = FAILURE.safeParse(value);
    throw new SdkError("SEQUENCER_REFUSED", { context: { path, status, ...(failure.data ?? {}) } });
  }
  const parsed = form.safeParse(value);
  if (!parsed.success) throw new SdkError("SEQUENCER_FAILED", { context: { path }, cause: parsed.error });
  return parsed.data;
}
