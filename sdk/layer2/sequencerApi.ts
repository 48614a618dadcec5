import { getBytes, hexlify } from "ethers";
import * as z from "zod";
import { isHexBytes } from "../../protocol/hex";
import { decodeLeaf, type Leaf } from "../../protocol/layer2/ledger/leaves";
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

const ACCOUNT = z.object({
  index,
  kind: z.literal("Account"),
  owner: hex,
  nonce: whole,
  key: hex,
  keyExpiry: whole,
  keyScope: index,
  keyGame: index,
});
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
});
const OFFER = z.object({ amount: whole, receive: index, price: whole, until: whole });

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
    balances: z.array(index),
    state: hex,
  }),
  z.object({ index, kind: z.literal("Exit"), owner: hex, asset: index, amount: whole }),
  z.object({ index, kind: z.literal("ItemExit"), owner: hex, id: whole, amount: whole }),
  z.object({ index, kind: z.literal("FeeExit"), gameId: whole, asset: index, amount: whole }),
]);

/** A leaf in the sequencer's newest state. */
export type LedgerLeaf = z.infer<typeof LEAF>;
export type LeafNamed<Kind extends LedgerLeaf["kind"]> = Extract<LedgerLeaf, { kind: Kind }>;

const HOLDER = ACCOUNT.extend({ balances: z.array(BALANCE) });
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
  state: hex,
  items: z.array(whole),
  players: z.array(z.object({ player: index, balance: index, account: index, owner: hex, key: hex })),
});
/** A session on layer 2 with its players and the game's state. Deadlines are Unix seconds. */
export type LedgerSession = z.infer<typeof SESSION>;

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
  pending: z.object({ batch: whole, time: whole.optional(), nextLeaf: index, queue: whole, transactions: index }),
  sealed: whole,
  posted: whole,
  certified: whole,
  final: whole,
});
/** Progress of layer 2: the newest batch in each status. */
export type LedgerInfo = z.infer<typeof INFO>;

const FAILURE = z.object({ error: z.string(), message: z.string() });

/**
 * Client of a sequencer's HTTP interface. Its answers are not proofs: money depends on signatures and on layer 1 alone.
 */
export class SequencerApi {
  /** @param endpoint URL such as `https://layer2.example`. */
  constructor(
    private readonly endpoint: string,
    private readonly fetcher: Fetch,
  ) {}

  info(): Promise<LedgerInfo> {
    return this.get("/rollup", INFO);
  }

  /** Submits signed transactions, executed in this order. Each is either stored durably or refused with a code. */
  async submit(transactions: readonly Uint8Array[]): Promise<readonly Submitted[]> {
    const body = JSON.stringify({ transactions: transactions.map((bytes) => hexlify(bytes)) });
    const { results } = await this.ask("POST", "/rollup/transactions", RESULTS, body);
    if (results.length !== transactions.length) throw new SdkError("SEQUENCER_FAILED", { context: { results } });
    return results;
  }

  /** Returns a transaction's receipt; undefined if the sequencer does not know it. */
  receipt(hash: string): Promise<Receipt | undefined> {
    return this.find(`/rollup/transactions/${hash}`, RECEIPT);
  }

  /** Returns a leaf; undefined if it is empty. */
  leaf(leaf: number): Promise<LedgerLeaf | undefined> {
    return this.find(`/rollup/leaves/${leaf}`, LEAF);
  }

  /** Returns a leaf in the ledger's own form; undefined if it is empty. */
  async stateOf(leaf: number): Promise<Leaf | undefined> {
    const found = await this.find(`/rollup/leaves/${leaf}`, z.object({ bytes: hex }));
    return found && decodeLeaf(getBytes(found.bytes));
  }

  /** Returns the account's next nonce. */
  async nonce(account: number): Promise<bigint> {
    const { nonce } = await this.get(`/rollup/accounts/${account}/nonce`, z.object({ nonce: whole }));
    return nonce;
  }

  /** Returns an account with its balances; undefined if the leaf is none. */
  account(account: number): Promise<LedgerHolder | undefined> {
    return this.find(`/rollup/accounts/${account}`, HOLDER);
  }

  /**
   * Returns an owner's accounts with their balances, at most 16: first those that have signed something, then the oldest
   * ones. Strangers can open any number of accounts for an address, but not sign with them.
   */
  async accountsOf(owner: string): Promise<readonly LedgerHolder[]> {
    const { accounts } = await this.get(`/rollup/owners/${owner}/accounts`, z.object({ accounts: z.array(HOLDER) }));
    return accounts;
  }

  /**
   * Returns some of an owner's leaves, oldest first: accounts, balances, items, allowances and exits. Strangers can add
   * any number.
   * @param after Cursor: `next` of the page before.
   */
  leavesOf(owner: string, after = 0): Promise<LeafPage> {
    return this.get(`/rollup/owners/${owner}?after=${after}`, PAGE);
  }

  /** Returns all withdrawals of an owner, oldest first. */
  async exitsOf(owner: string): Promise<readonly LedgerLeaf[]> {
    const found: LedgerLeaf[] = [];
    for (let after: number | undefined = 0; after !== undefined;) {
      const { leaves, next }: LeafPage = await this.get(`/rollup/owners/${owner}?kind=Exit&after=${after}`, PAGE);
      found.push(...leaves);
      after = further(after, next);
    }
    return found;
  }

  /** Returns some of an account's items and allowances, oldest first. Strangers can give it any number. */
  itemsOf(account: number, after = 0): Promise<LeafPage> {
    return this.get(`/rollup/accounts/${account}/items?after=${after}`, PAGE);
  }

  /** Returns some of the accounts that have granted a session key, oldest first. Strangers can grant it, too. */
  accountsOfKey(key: string, after = 0): Promise<LeafPage> {
    return this.get(`/rollup/keys/${key}?after=${after}`, PAGE);
  }

  /** Returns some of the items of one id that have an offer, expired or not, oldest leaf first. */
  offersOf(id: bigint, after = 0): Promise<LeafPage> {
    return this.get(`/rollup/offers?id=${id}&after=${after}`, PAGE);
  }

  /**
   * Returns a session; undefined if it is over or never existed.
   * @param session Its identity, or a leaf for whichever session is there now.
   */
  async session(session: SessionId | number): Promise<LedgerSession | undefined> {
    if (typeof session === "number") return this.find(`/rollup/sessions/${session}`, SESSION);
    const found = await this.session(session.index);
    return found?.opening === session.opening ? found : undefined;
  }

  /** Returns a session that was paid by its outcome, with its last state; undefined once its leaf is reused. */
  async finished({ index, opening }: SessionId): Promise<LeafNamed<"FinishedSession"> | undefined> {
    const found = await this.leaf(index);
    return found?.kind === "FinishedSession" && found.opening === opening ? found : undefined;
  }

  /** Returns the sessions in which an owner's accounts have a seat. */
  async sessionsOf(owner: string): Promise<readonly number[]> {
    const found: number[] = [];
    for (let after: number | undefined = 0; after !== undefined;) {
      const page = z.object({ sessions: z.array(index), next: index.optional() });
      const { sessions, next }: z.infer<typeof page> = await this.get(
        `/rollup/sessions?owner=${owner}&after=${after}`,
        page,
      );
      found.push(...sessions);
      after = further(after, next);
    }
    return found;
  }

  async games(): Promise<readonly LeafNamed<"Game">[]> {
    const { games } = await this.get("/rollup/games", z.object({ games: z.array(LEAF) }));
    return games.filter((leaf) => leaf.kind === "Game");
  }

  /**
   * Returns the proof of a leaf in the newest posted or newest final batch; undefined if that batch does not contain
   * it.
   */
  proof(leaf: number, at: "posted" | "final"): Promise<LeafEvidence | undefined> {
    return this.find(`/rollup/proofs/${leaf}?at=${at}`, PROOF);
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

/** Returns the next cursor; undefined at the end, and if a sequencer would go round in circles. */
function further(after: number, next: number | undefined): number | undefined {
  return next !== undefined && next > after ? next : undefined;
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
