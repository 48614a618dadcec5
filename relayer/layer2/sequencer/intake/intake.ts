import { same } from "../../../../protocol/layer2/transition/authority";
import { leafContextOf } from "../../../../protocol/layer2/transactions/leafContext";
import { readSigned, encodeTransaction, type Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../../../protocol/layer2/wireFormat";
import type { KnownSigners } from "../../signatures/knownSigners";
import type { SignatureItem, SignatureRecovery } from "../../signatures/signatureBatch";
import type { RateLimit } from "../../../../runtime/http/rateLimit";
import type { Prepared } from "../batches/assembler";
import { requiredSigners, gameOf, signerAccountOf, type RequiredSigner, type Leaves } from "./requiredSigners";
import { refuseSignature, type DiagnosisDeps, type SignedContent } from "./diagnosis";
import type { StakeSource } from "../sequencerPorts";
import type { Mempool, Waiting } from "./mempool";
import { addressKey } from "../execution/ownerIndex";
import type { AccountOrigins } from "./accountOrigins";
import { unitsOf, unitsOfGas, type Payer, type Quotas } from "./quotas";
import { hashKey, type Receipt } from "../execution/receipts";
import { refused, type RefusedTransaction } from "./refusals";

/** Longest signed transaction: two signatures, or a setup or move of 255 bytes. */
export const MAX_TRANSACTION_BYTES = 400;
/** Most transactions whose signatures are being verified, over all sources. */
const MAX_VERIFYING = 16_384;

export type SubmissionResult = { readonly hash: Uint8Array | undefined } & (
  { readonly receipt: Receipt } | { readonly refused: RefusedTransaction }
);

/** An admitted transaction that waits for its execution. */
export interface Candidate extends Prepared, Waiting {
  /** True if its quotas owe so much that it must be rejected instead of executed. */
  readonly isOverdrawn: () => boolean;
  /** Charges the gas of its calls to rules. */
  readonly charge: (gas: bigint) => void;
  /** Called when it is part of the pending state (true) or was rejected: it waits no longer. */
  readonly executed: (isApplied: boolean) => void;
  readonly settle: (result: SubmissionResult) => void;
}

export interface IntakeDeps extends DiagnosisDeps {
  readonly signers: KnownSigners;
  readonly recovery: SignatureRecovery;
  readonly stakes: StakeSource;
  readonly quotas: Quotas;
  readonly origins: Pick<AccountOrigins, "nameOf">;
  readonly mempool: Mempool<Candidate>;
  /**
   * Limits recoveries in the executing thread, per source. They are needed if the nonce or leaves changed during
   * verification.
   */
  readonly recoveries: Pick<RateLimit, "allows">;
  /** Pending state and clock for the next transaction; undefined while there is none. */
  readonly pending: () => (Leaves & { readonly clock: bigint }) | undefined;
  readonly receiptOf: (hash: Uint8Array) => Receipt | undefined;
  /** True if nothing is accepted now. */
  readonly closed: () => boolean;
  readonly onWaiting: () => void;
}

interface Checked extends Prepared {
  readonly source: string;
  /** Digests that were predicted for its signatures, with the recovered signers. */
  readonly guesses: readonly { readonly digest: Uint8Array; readonly address: Uint8Array | undefined }[];
}

/** An account's transactions that wait for execution. */
interface Queued {
  readonly count: number;
  /** Nonce after them. */
  readonly next: bigint;
  /** The account's line in the mempool: its transactions stay in the order of their nonces, whoever pays for each. */
  readonly place: Pick<Waiting, "line" | "favoured">;
}

/**
 * Admits transactions. Checks everything that is known before execution, cheapest checks first. A transaction uses its
 * owner's quota only after its signature was verified, so other players cannot use it up.
 */
export class Intake {
  private readonly waiting = new Map<number, Queued>();
  private readonly verifying = new Map<string, bigint>();
  private readonly underway = new Map<string, Promise<SubmissionResult>>();
  private readonly lines = new Map<string, Promise<unknown>>();
  private checking = 0;

  constructor(private readonly deps: IntakeDeps) {}

  /** Nonce that an account signs next, counting waiting transactions. */
  nextNonce(account: number, current: bigint): bigint {
    const next = this.waiting.get(account)?.next ?? 0n;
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
    if (closed()) return Promise.resolve({ hash, refused: refused("BUSY") });
    return new Promise((settle) => {
      const candidate: Candidate = {
        ...{ signed: { transaction, signatures: [] }, bytes, hash, settle },
        ...{ line: "sequencer", favoured: true, units: unitsOf(transaction.kind), bytesHeld: bytes.length },
        isOverdrawn: () => false,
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
    if (state === undefined || closed() || this.checking + transactions.length > MAX_VERIFYING) {
      return read.map(async (each) =>
        each instanceof Uint8Array ? malformed(each) : { hash: each.hash, refused: refused("BUSY") },
      );
    }
    this.checking += transactions.length;
    const guesses = read.map((each) => (each instanceof Uint8Array ? [] : this.guess(source, each, state)));
    const counted = guesses.flat();
    const owners = counted.map(({ owner }) => owner);
    const items = counted.map(({ item }) => item);
    const before = this.lines.get(source) ?? Promise.resolve();
    const working = Promise.all([
      this.deps.recovery.recover(items),
      Promise.all(distinct(owners).map((owner) => this.deps.stakes.stakeOf(owner))),
      before.catch(() => undefined),
    ]);
    this.lines.set(source, working);
    try {
      const [addresses, stakes] = await working;
      const stakeOf = new Map(distinct(owners).map((owner, i) => [addressKey(owner), stakes[i] as bigint]));
      let used = 0;
      return read.map((each, i) => {
        const own = (guesses[i] as readonly Guess[]).map(({ item }) => ({
          digest: item.digest,
          address: addresses[used++],
        }));
        if (each instanceof Uint8Array) return Promise.resolve(malformed(each));
        return this.admit({ ...each, source, guesses: own }, stakeOf);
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

  private guess(source: string, { signed, hash }: Prepared, state: Leaves): readonly Guess[] {
    if (signed.signatures.length > 0 && (this.deps.receiptOf(hash) !== undefined || this.underway.has(hashKey(hash))))
      return [];
    const required = requiredSigners(state, signed.transaction);
    const leafContext = leafContextOf(state, signed.transaction);
    if (required === undefined || leafContext === undefined) return [];
    return required.map(({ index, account }, i) => {
      const key = `${source}|${index}`;
      const nonce = this.nextNonce(index, account.nonce) + (this.verifying.get(key) ?? 0n);
      this.verifying.set(key, (this.verifying.get(key) ?? 0n) + 1n);
      const digest = this.deps.digests.digest(
        signed.transaction,
        leafContext,
        signerAccountOf({ index, account }, nonce),
      );
      return {
        key,
        owner: account.owner,
        item: { digest, signature: signed.signatures[i] as Uint8Array },
      };
    });
  }

  private admit(checked: Checked, stakeOf: ReadonlyMap<string, bigint>): Promise<SubmissionResult> {
    const { hash, signed, bytes } = checked;
    const { pending, receiptOf, mempool, quotas } = this.deps;
    const refuse = (why: RefusedTransaction): Promise<SubmissionResult> => Promise.resolve({ hash, refused: why });
    const key = hashKey(hash);
    if (signed.signatures.length > 0) {
      // A client may submit again after a lost answer: each transaction has one receipt.
      const receipt = receiptOf(hash);
      if (receipt !== undefined && receipt.dropped === undefined) return Promise.resolve({ hash, receipt });
      const underway = this.underway.get(key);
      if (underway !== undefined) return underway;
    }
    const state = pending();
    if (state === undefined) return refuse(refused("BUSY"));
    const { transaction } = signed;
    const required = requiredSigners(state, transaction);
    const leafContext = leafContextOf(state, transaction);
    if (required === undefined || leafContext === undefined) return refuse(refused("UNKNOWN_LEAF"));
    for (const [i, signer] of required.entries()) {
      const why = this.refuseSignature(signer, { transaction, leafContext }, i, checked, state.clock);
      if (why !== undefined) return refuse(why);
    }

    const payer = this.payerOf(checked, required[0], state, stakeOf);
    const units = unitsOf(transaction.kind);
    const payment = quotas.take(payer, units);
    if (payment === undefined) return refuse(refused("RATE_LIMITED"));

    const indices = required.map(({ index }) => index);
    const place = indices.map((index) => this.waiting.get(index)?.place).find((each) => each !== undefined) ?? {
      line: payment.by === "stake" ? `owner ${payer.signer?.owner}` : `client ${payer.source}`,
      favoured: payment.by !== "free",
    };
    let resolve: (result: SubmissionResult) => void = () => undefined;
    const result = new Promise<SubmissionResult>((onResult) => (resolve = onResult));
    const candidate: Candidate = {
      ...{ signed, bytes, hash, ...place, units, bytesHeld: bytes.length },
      isOverdrawn: () => quotas.isOverdrawn(payment),
      charge: (gas) => {
        if (gas === 0n) return;
        quotas.charge(payment, unitsOfGas(gas));
        mempool.charge(candidate, unitsOfGas(gas));
      },
      executed: (isApplied) => {
        for (const index of indices) this.dequeue(index, isApplied);
      },
      settle: (outcome) => {
        this.underway.delete(key);
        resolve(outcome);
      },
    };
    for (const { index, account } of required) {
      const next = this.nextNonce(index, account.nonce) + 1n;
      this.waiting.set(index, { count: (this.waiting.get(index)?.count ?? 0) + 1, next, place });
    }
    if (signed.signatures.length > 0) this.underway.set(key, result);
    this.enqueue(candidate);
    return result;
  }

  private enqueue(candidate: Candidate): void {
    for (const dropped of this.deps.mempool.add(candidate)) {
      dropped.executed(false);
      dropped.settle({ hash: dropped.hash, refused: refused("BUSY") });
    }
    this.deps.onWaiting();
  }

  /** Removes one of an account's waiting transactions; a rejected one leaves its nonce to the next. */
  private dequeue(account: number, isApplied: boolean): void {
    const { count, next, place } = this.waiting.get(account) as Queued;
    if (count === 1) this.waiting.delete(account);
    else this.waiting.set(account, { count: count - 1, next: isApplied ? next : next - 1n, place });
  }

  /** Returns the parties whose quotas a transaction may use. Without a signer, a game's sponsor does not pay either. */
  private payerOf(
    { source, signed }: Checked,
    signer: RequiredSigner | undefined,
    state: Leaves,
    stakeOf: ReadonlyMap<string, bigint>,
  ): Payer {
    if (signer === undefined) return { source, signer };
    const gameLeaf = gameOf(state, signed.transaction);
    const game = gameLeaf === undefined ? undefined : state.leaf(gameLeaf);
    const owner = addressKey(signer.account.owner);
    return {
      source,
      signer: {
        owner,
        stake: stakeOf.get(owner) ?? 0n,
        origin: this.deps.origins.nameOf(signer.index),
        gameId: game?.kind === "Game" ? game.gameId : undefined,
      },
    };
  }

  /** Checks signature number `index` for the account's next nonce; caches the signer for the execution. */
  private refuseSignature(
    signer: RequiredSigner,
    content: SignedContent,
    index: number,
    { signed, guesses, source }: Checked,
    clock: bigint,
  ): RefusedTransaction | undefined {
    const { digests, crypto, signers, recoveries } = this.deps;
    const signature = signed.signatures[index] as Uint8Array;
    const guess = guesses[index];
    const nonce = this.nextNonce(signer.index, signer.account.nonce);
    const digest = digests.digest(content.transaction, content.leafContext, signerAccountOf(signer, nonce));
    // The nonce or the leaves may have changed since: the predicted digest is useless then.
    const isGuessed = guess !== undefined && same(guess.digest, digest);
    if (!isGuessed && !recoveries.allows(source)) return refused("BUSY");
    const address = isGuessed ? guess.address : crypto.recover(digest, signature);
    const why = refuseSignature(signer, content, { signature, address }, nonce, clock, this.deps);
    if (why !== undefined || address === undefined) return why;
    signers.learn([{ digest, signature }], [address]);
    return undefined;
  }
}

interface Guess {
  readonly key: string;
  readonly owner: Uint8Array;
  readonly item: SignatureItem;
}

function malformed(bytes: Uint8Array): SubmissionResult {
  return { hash: undefined, refused: refused(bytes.length > MAX_TRANSACTION_BYTES ? "OVERSIZED" : "MALFORMED") };
}

function distinct(addresses: readonly Uint8Array[]): readonly Uint8Array[] {
  return [...new Map(addresses.map((address) => [addressKey(address), address])).values()];
}

function decrease(counts: Map<string, bigint>, key: string): void {
  const left = (counts.get(key) ?? 0n) - 1n;
  if (left > 0n) counts.set(key, left);
  else counts.delete(key);
}
