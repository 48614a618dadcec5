import { hexlify } from "ethers";
import type { WorkRates } from "../../../../protocol/layer2/batches/batchRateLimiter";
import { NO_ADDRESS } from "../../../../protocol/layer2/ledger/leaves";
import type { Leaves } from "../../../../protocol/layer2/transactions/leafContext";
import { readSigned, encodeTransaction, type Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { same } from "../../../../protocol/layer2/transition/authority";
import { WireReader } from "../../../../protocol/layer2/wireFormat";
import type { RateLimit } from "../../../../runtime/http/rateLimit";
import type { KnownSigners } from "../../signatures/knownSigners";
import type { SignatureItem, SignatureRecovery } from "../../signatures/signatureBatch";
import type { Prepared } from "../batches/assembler";
import type { Priority } from "../batches/workBudget";
import { hashKey, type Receipt } from "../execution/receipts";
import { gasMicros, segmentMicros, unitsOf, unitsOfGas } from "../quotas/costs";
import { priorityOf, type Payer, type Payment, type Quotas } from "../quotas/quotas";
import { reservedEveryMs, type Applicant, type Reservations } from "../quotas/reservations";
import type { Shares } from "../quotas/shares";
import { contentOf, digestOf, isSigner, rejectSignature, type DiagnosisDeps, type SignedContent } from "./diagnosis";
import type { Mempool, Waiting } from "./mempool";
import { rejected, type RejectedTransaction } from "../rejections";
import { tableOf } from "./tablePolicy";

/** Longest signed transaction: an opening with a setup of 255 bytes and seven guests has 497. */
export const MAX_TRANSACTION_BYTES = 512;
/** Most transactions whose signatures are being verified, over all sources; beyond it each source still has one. */
const MAX_VERIFYING = 16_384;

export type SubmissionResult = { readonly hash: Uint8Array | undefined } & (
  | { readonly receipt: Receipt }
  | { readonly rejected: RejectedTransaction }
);

/** An admitted transaction that waits for its execution. */
export interface Candidate extends Prepared, Waiting {
  /** True for a seat's reserved move. */
  readonly isReserved: boolean;
  /** Party that a table which it opens or joins is reserved for. */
  readonly applicant: Applicant;
  /** Decides who pays, right before its execution; undefined if nobody can any more. */
  readonly confirm: () => Priority | undefined;
  /** Charges its execution, with the gas of its calls to rules. */
  readonly charge: (gas: bigint, isApplied: boolean) => void;
  /** Called when it is part of the pending state (true) or was rejected: it waits no longer. */
  readonly executed: (isApplied: boolean) => void;
  readonly settle: (result: SubmissionResult) => void;
}

type Pending = Leaves & { readonly reservations: Reservations };

export interface IntakeDeps extends DiagnosisDeps {
  readonly signers: KnownSigners;
  readonly recovery: SignatureRecovery;
  readonly rates: WorkRates;
  readonly quotas: Quotas;
  readonly shares: Pick<Shares, "ofOwner" | "ofGame">;
  readonly sponsored: ReadonlySet<bigint>;
  readonly mempool: Mempool<Candidate>;
  /**
   * Limits recoveries in the executing thread, per source. They are needed if the nonce or leaves changed during
   * verification.
   */
  readonly recoveries: Pick<RateLimit, "allows">;
  /** Pending state; undefined while there is none. */
  readonly pending: () => Pending | undefined;
  readonly receiptOf: (hash: Uint8Array) => Receipt | undefined;
  /** True if nothing is accepted now. */
  readonly closed: () => boolean;
  readonly onWaiting: () => void;
}

/** A signature with its predicted digest, and the source and counter that it counts for while it is verified. */
interface Guess extends SignatureItem {
  readonly key: string;
}

interface Checked extends Prepared {
  readonly source: string;
  /** The digest that was predicted for its signature, with the recovered signer. */
  readonly guess: { readonly digest: Uint8Array; readonly address: Uint8Array | undefined } | undefined;
}

/** Transactions of one counter of nonces that wait for execution. */
interface Queued {
  readonly count: number;
  /** Nonce after them. */
  readonly next: bigint;
  /** Their line in the mempool: they stay in the order of their nonces, whoever pays for each. */
  readonly place: Place;
}

type Place = Pick<Waiting, "line" | "favoured">;

/**
 * Admits transactions. Checks everything that is known before execution, cheapest checks first. A transaction uses its
 * signer's quota only after its signature was verified, so other players cannot use it up.
 */
export class Intake {
  private readonly waiting = new Map<string, Queued>();
  private readonly verifying = new Map<string, bigint>();
  private readonly underway = new Map<string, Promise<SubmissionResult>>();
  private readonly lines = new Map<string, Promise<unknown>>();
  private checking = 0;

  constructor(private readonly deps: IntakeDeps) {}

  /** Nonce that is signed next for a counter (`Signing`), after its waiting transactions. */
  nextNonce(counter: string, current: bigint): bigint {
    const next = this.waiting.get(counter)?.next ?? 0n;
    return next > current ? next : current;
  }

  /** Submits transactions; resolves in order, once each is durable or rejected. */
  async submit(source: string, transactions: readonly Uint8Array[]): Promise<readonly SubmissionResult[]> {
    return Promise.all(await this.enter(source, transactions));
  }

  /** Submits a transaction of the sequencer itself that needs no signature. It waits its turn, and uses no quota. */
  submitOwn(transaction: Transaction): Promise<SubmissionResult> {
    const { crypto, mempool, closed } = this.deps;
    const bytes = encodeTransaction(transaction);
    const hash = crypto.keccak256(bytes);
    if (closed()) return Promise.resolve({ hash, rejected: rejected("BUSY") });
    return new Promise((settle) => {
      const candidate: Candidate = {
        ...{ signed: { transaction, signature: undefined }, bytes, hash, settle, isReserved: false },
        ...{ line: "sequencer", favoured: true, units: unitsOf(transaction.kind), bytesHeld: bytes.length },
        applicant: { source: "sequencer", isSponsored: false, stakes: [] },
        confirm: () => "paid",
        charge: (gas) => mempool.charge(candidate, unitsOfGas(gas)),
        executed: () => undefined,
      };
      this.enqueue(candidate);
    });
  }

  /** Returns the pending results in order. Submissions of one source are processed one at a time. */
  private async enter(
    source: string,
    transactions: readonly Uint8Array[],
  ): Promise<readonly Promise<SubmissionResult>[]> {
    const { pending, closed } = this.deps;
    const state = pending();
    const read = transactions.map((bytes) => this.read(bytes));
    const isAlone = transactions.length === 1 && !this.lines.has(source);
    if (state === undefined || closed() || (this.checking + transactions.length > MAX_VERIFYING && !isAlone)) {
      return read.map(async (each) =>
        each instanceof Uint8Array ? malformed(each) : { hash: each.hash, rejected: rejected("BUSY") },
      );
    }
    this.checking += transactions.length;
    const guesses = read.map((each) => (each instanceof Uint8Array ? undefined : this.guess(source, each, state)));
    const counted = guesses.filter((guess) => guess !== undefined);
    const before = this.lines.get(source) ?? Promise.resolve();
    const working = Promise.all([this.deps.recovery.recover(counted), before.catch(() => undefined)]);
    this.lines.set(source, working);
    try {
      const [addresses] = await working;
      let used = 0;
      return read.map((each, i) => {
        if (each instanceof Uint8Array) return Promise.resolve(malformed(each));
        const guess = guesses[i] && { digest: guesses[i].digest, address: addresses[used++] };
        return this.admit({ ...each, source, guess });
      });
    } finally {
      if (this.lines.get(source) === working) this.lines.delete(source);
      this.checking -= transactions.length;
      for (const { key } of counted) decrease(this.verifying, key);
    }
  }

  /** Decodes a transaction; returns the bytes if they are invalid. */
  private read(bytes: Uint8Array): Prepared | Uint8Array {
    const reader = new WireReader(bytes);
    const signed = bytes.length > MAX_TRANSACTION_BYTES ? undefined : readSigned(reader);
    if (signed === undefined || signed.at !== undefined || reader.left !== 0) return bytes;
    return { signed, bytes, hash: this.deps.crypto.keccak256(bytes) };
  }

  private guess(source: string, { signed, hash }: Prepared, state: Leaves): Guess | undefined {
    const content = this.known(hash) === undefined ? contentOf(state, signed) : undefined;
    if (content === undefined) return undefined;
    const { counter, nonce } = content.signing;
    const key = `${source}|${counter}`;
    const ahead = this.verifying.get(key) ?? 0n;
    this.verifying.set(key, ahead + 1n);
    const digest = digestOf(content, this.nextNonce(counter, nonce) + ahead, this.deps.digests);
    return { key, digest, signature: content.signature };
  }

  /** Result of a signed transaction that was submitted before: a client may repeat it after a lost answer. */
  private known(hash: Uint8Array): Promise<SubmissionResult> | undefined {
    const receipt = this.deps.receiptOf(hash);
    if (receipt !== undefined && receipt.dropped === undefined) return Promise.resolve({ hash, receipt });
    return this.underway.get(hashKey(hash));
  }

  private admit(checked: Checked): Promise<SubmissionResult> {
    const { hash, signed, source } = checked;
    const { pending, quotas, rates } = this.deps;
    const reject = (why: RejectedTransaction): Promise<SubmissionResult> => Promise.resolve({ hash, rejected: why });
    const known = signed.signature && this.known(hash);
    if (known !== undefined) return known;
    const state = pending();
    if (state === undefined) return reject(rejected("BUSY"));
    const content = contentOf(state, signed);
    if (content === undefined && signed.signature !== undefined) return reject(rejected("UNKNOWN_LEAF"));
    const why = content && this.rejectSigner(content, checked);
    if (why !== undefined) return reject(why);
    const payer = content === undefined ? { source } : this.payerOf(source, content, state);
    const payment = quotas.take(payer, segmentMicros(rates, signed.transaction.kind));
    return payment === undefined ? reject(rejected("RATE_LIMITED")) : this.accept(checked, content, payer, payment);
  }

  /** Puts a transaction into the mempool; resolves with its result. */
  private accept(
    checked: Checked,
    content: SignedContent | undefined,
    payer: Payer,
    taken: Payment,
  ): Promise<SubmissionResult> {
    const { hash, signed, bytes } = checked;
    const { mempool, quotas, rates, sponsored } = this.deps;
    const { source, own = [], game } = payer;
    const { kind } = signed.transaction;
    const counter = content?.signing.counter;
    const place = (counter === undefined ? undefined : this.waiting.get(counter)?.place) ?? placeOf(payer, taken);
    const micros = segmentMicros(rates, kind);
    let [payment, isCharged] = [taken, false];
    let resolve: (result: SubmissionResult) => void = () => undefined;
    const result = new Promise<SubmissionResult>((onResult) => (resolve = onResult));
    const candidate: Candidate = {
      ...{ signed, bytes, hash, ...place, units: unitsOf(kind), bytesHeld: bytes.length },
      isReserved: taken.by === "seat",
      applicant: {
        source,
        isSponsored: game !== undefined && sponsored.has(game.id),
        stakes: [...own, ...(game?.quotas ?? [])],
      },
      confirm: () => {
        const confirmed = quotas.confirm(payer, payment, micros);
        payment = confirmed ?? payment;
        return confirmed && priorityOf(confirmed);
      },
      charge: (gas, isApplied) => {
        isCharged = true;
        quotas.settle(payment, micros, gasMicros(rates, gas), isApplied);
        mempool.charge(candidate, unitsOfGas(gas));
      },
      executed: (isApplied) => {
        if (!isCharged) quotas.release(payer, payment);
        if (counter !== undefined) this.dequeue(counter, isApplied);
      },
      settle: (outcome) => {
        this.underway.delete(hashKey(hash));
        resolve(outcome);
      },
    };
    if (content !== undefined && counter !== undefined) {
      const next = this.nextNonce(counter, content.signing.nonce) + 1n;
      this.waiting.set(counter, { count: (this.waiting.get(counter)?.count ?? 0) + 1, next, place });
      this.underway.set(hashKey(hash), result);
    }
    this.enqueue(candidate);
    return result;
  }

  private enqueue(candidate: Candidate): void {
    for (const dropped of this.deps.mempool.add(candidate)) {
      dropped.executed(false);
      dropped.settle({ hash: dropped.hash, rejected: rejected("BUSY") });
    }
    this.deps.onWaiting();
  }

  /** Removes one of a counter's waiting transactions; a rejected one leaves its nonce to the next. */
  private dequeue(counter: string, isApplied: boolean): void {
    const { count, next, place } = this.waiting.get(counter) as Queued;
    if (count === 1) this.waiting.delete(counter);
    else this.waiting.set(counter, { count: count - 1, next: isApplied ? next : next - 1n, place });
  }

  /** Returns the parties whose quotas a signed transaction may use. */
  private payerOf(source: string, { transaction, signing }: SignedContent, state: Pending): Payer {
    const { shares } = this.deps;
    const table = tableOf(state, transaction);
    const game = table && state.leaf(table.game);
    const isReserved = transaction.kind === "SessionMove" && state.reservations.has(transaction.session);
    return {
      source,
      signer: `${signing.holder}/${transaction.signerSlot ?? 0}`,
      own: shares.ofOwner(hexlify(signing.owner)),
      game: game?.kind === "Game" ? { id: game.gameId, quotas: shares.ofGame(game.gameId) } : undefined,
      seat: isReserved && table !== undefined ? { key: signing.counter, everyMs: reservedEveryMs(table) } : undefined,
    };
  }

  /** Checks the signature for the next nonce; caches the signer for the execution. */
  private rejectSigner(content: SignedContent, { guess, source }: Checked): RejectedTransaction | undefined {
    const { digests, crypto, signers, recoveries } = this.deps;
    const { transaction, signature, signing } = content;
    const nonce = this.nextNonce(signing.counter, signing.nonce);
    const digest = digestOf(content, nonce, digests);
    // The nonce or the leaves may have changed since: the predicted digest is useless then.
    const isGuessed = guess !== undefined && same(guess.digest, digest);
    if (!isGuessed && !recoveries.allows(source)) return rejected("BUSY");
    const address = isGuessed ? guess.address : crypto.recover(digest, signature);
    if (!isSigner(content, address)) return rejectSignature(content, nonce, this.deps);
    // Another key of the account must not use up the seat's nonce or its reserved move.
    const { seat } = signing;
    const isStranger = seat !== undefined && !same(address, seat.session.seats[seat.player]?.key ?? NO_ADDRESS);
    if (isStranger && transaction.signerSlot !== undefined) return rejected("WRONG_SCOPE");
    signers.learn([{ digest, signature }], [address]);
    return undefined;
  }
}

/** Line of a transaction: its seat's, its stake's, or its network address's. */
function placeOf({ source, seat }: Payer, { by, shared }: Payment): Place {
  const own = by === "seat" ? seat?.key : by === "stake" ? shared?.[0] : undefined;
  return { line: own ?? `address ${source}`, favoured: by !== "free" };
}

function malformed(bytes: Uint8Array): SubmissionResult {
  return { hash: undefined, rejected: rejected(bytes.length > MAX_TRANSACTION_BYTES ? "OVERSIZED" : "MALFORMED") };
}

function decrease(counts: Map<string, bigint>, key: string): void {
  const left = (counts.get(key) ?? 0n) - 1n;
  if (left > 0n) counts.set(key, left);
  else counts.delete(key);
}
