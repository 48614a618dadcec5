import { getBytes, hexlify, keccak256 } from "ethers";
import { seatProofText } from "../../protocol/api/seats";
import type { Leaf, LeafOf, SessionLeaf } from "../../protocol/layer2/ledger/leaves";
import { leftSeat } from "../../protocol/layer2/transactions/signing";
import {
  TRANSACTIONS,
  encodeSigned,
  type LeafContext,
  type SignerAccount,
  type Transaction,
} from "../../protocol/layer2/transactions/transactions";
import { SdkError } from "../errors";
import { sleep } from "../sleep";
import { leafContextFor } from "./leafContextFor";
import type { L2Signer } from "./l2Signer";
import type { L2Holder, SequencerApi, Receipt } from "./sequencerApi";

/**
 * The account and nonce that a transaction is signed with, plus the signer's key slot. Slot 0 is the account's owner.
 */
export interface SignedAs extends SignerAccount {
  readonly slot: number;
}

/** A signed transaction, with the nonce counter that it uses (see `counterOf`). */
interface Signed {
  readonly signed: Uint8Array;
  readonly signedAs: SignedAs;
  readonly counter: string;
}

/** An accepted transaction. `signedAs` is absent if it needs no signature. */
interface Sent {
  readonly receipt: Receipt;
  readonly signedAs?: SignedAs;
}

const ACCOUNT = "account";
const RESEND_PAUSE_MS = 500;
/** The rejection codes that describe the sequencer's condition and say nothing about the transaction. */
export const TEMPORARY_REJECTIONS: readonly string[] = ["BUSY", "L1_UNAVAILABLE", "RATE_LIMITED"];
/** The rejection codes with which a transaction fails if its nonce or leaf context is out of date. */
const STALE_REJECTIONS: readonly unknown[] = ["NONCE_USED", "NONCE_AHEAD", "FORGED", "UNKNOWN_LEAF"];

/**
 * Signs and submits one account's transactions. It tracks nonces so that a dishonest sequencer cannot get both a
 * transaction and its retry executed. Calls must not overlap, so wait for each one to finish before making the next.
 */
export class L2Sender {
  /** A cache of state leaves by index. Each entry holds the leaf as it was when it was first read. */
  private readonly known = new Map<number, Leaf | undefined>();
  /** The highest account nonce that this sender has signed, together with the key slot that it belongs to. */
  private highest: SignedAs | undefined;
  /** The account nonce that is next, unless another client has used it in the meantime. */
  private next: SignedAs | undefined;
  /**
   * The last signed transaction that the sequencer has not acknowledged, for each nonce counter. A counter belongs
   * either to a seat or to the account (see `counterOf`).
   */
  private readonly open = new Map<string, SignedAs & { readonly hash: string }>();

  constructor(
    private readonly sequencer: SequencerApi,
    private readonly index: number,
    private readonly signer: L2Signer,
    private readonly settings: { readonly resendMs: number },
  ) {}

  /** Remembers the signer's next nonce from a copy of the account. */
  remember({ owner, nonce, keys }: L2Holder): void {
    const slot = [owner, ...keys.map(({ address }) => address)].indexOf(this.signer.address.toLowerCase());
    if (slot >= 0) {
      this.next = { holder: this.index, owner: getBytes(owner), slot, nonce: keys[slot - 1]?.nonce ?? nonce };
    }
  }

  /**
   * Signs a transaction and submits it to the sequencer. It throws the same errors as `L2Account.send`.
   * @param isFree True if the transaction risks no funds, and `expected` is its complete leaf context. It is then signed
   *   without any read, and signed again if that turns out to be stale. A dishonest sequencer could execute both copies.
   * @param onSigned Called before a transaction that is not free is sent.
   */
  async submit(
    transaction: Transaction,
    expected: LeafContext,
    isFree = false,
    onSigned?: (signedAs: SignedAs) => void,
  ): Promise<Sent> {
    if (!TRANSACTIONS[transaction.kind].signed) {
      return { receipt: await this.deliver(transaction, encodeSigned({ transaction, signature: undefined })) };
    }
    const sent = isFree ? await this.submitFromMemory(transaction, expected) : undefined;
    if (sent !== undefined) return sent;
    const next = await this.signNext(transaction, expected);
    if (!isFree) onSigned?.(next.signedAs);
    return this.submitSigned(transaction, next);
  }

  /** Submits a transaction with the remembered nonce. Returns `undefined` if there is none, or if it is stale. */
  private async submitFromMemory(transaction: Transaction, leafContext: LeafContext): Promise<Sent | undefined> {
    const { next: signedAs, highest } = this;
    if (signedAs === undefined || this.open.has(ACCOUNT)) return undefined;
    if (highest?.slot === signedAs.slot && signedAs.nonce < highest.nonce) return undefined;
    const signed = await this.sign(transaction, leafContext, signedAs);
    this.highest = signedAs;
    try {
      return await this.submitSigned(transaction, { signed, signedAs, counter: ACCOUNT });
    } catch (error) {
      if (!(error instanceof SdkError) || error.code === "SEQUENCER_UNAVAILABLE") throw error;
      // The nonce was never confirmed, so it must not affect the next transaction.
      this.open.delete(ACCOUNT);
      this.highest = highest;
      this.next = undefined;
      if (error.code !== "L2_REJECTED" || !STALE_REJECTIONS.includes(error.context.error)) throw error;
      return undefined;
    }
  }

  private async submitSigned(transaction: Transaction, { signed, signedAs, counter }: Signed): Promise<Sent> {
    this.open.set(counter, { ...signedAs, hash: keccak256(signed) });
    const receipt = await this.deliver(transaction, signed, signedAs.nonce);
    this.open.delete(counter);
    if (counter === ACCOUNT) this.next = { ...signedAs, nonce: signedAs.nonce + 1n };
    if (transaction.kind === "ChangeOwner") this.known.clear();
    return { receipt, signedAs };
  }

  async signNext(transaction: Transaction, expected: LeafContext): Promise<Signed> {
    const leafContext = await this.leafContext(transaction, expected);
    const signedAs = await this.nextSigner(transaction);
    const counter = counterOf(transaction, leafContext);
    this.requireSafe(counter, signedAs);
    const signed = await this.sign(transaction, leafContext, signedAs);
    if (counter === ACCOUNT) this.highest = signedAs;
    return { signed, signedAs, counter };
  }

  /**
   * Checks that it is safe to sign with this nonce, which means that the new transaction and any earlier unacknowledged
   * one cannot both be executed.
   * @throws `NONCE_WENT_BACK` if a higher nonce was already signed, or `NONCE_MOVED` if an unacknowledged transaction
   * has a different nonce or slot.
   */
  private requireSafe(counter: string, { slot, nonce }: SignedAs): void {
    const { highest } = this;
    if (counter === ACCOUNT && highest?.slot === slot && nonce < highest.nonce) {
      throw new SdkError("NONCE_WENT_BACK", { context: { nonce, signed: highest.nonce } });
    }
    const before = this.open.get(counter);
    if (before === undefined || (before.slot === slot && before.nonce === nonce)) return;
    this.open.delete(counter);
    throw new SdkError("NONCE_MOVED", { context: { hash: before.hash, nonce: before.nonce } });
  }

  /**
   * Submits a transaction, and resends the same bytes for up to `resendMs` while its outcome is unknown, or while the
   * sequencer cannot read layer 1.
   * @param nonce Omitted for an unsigned transaction. That is not resent while its outcome is unknown, because nothing
   *   stops a second copy from acting on a later leaf with the same index.
   */
  private async deliver({ kind }: Transaction, signed: Uint8Array, nonce?: bigint): Promise<Receipt> {
    const named = { hash: keccak256(signed), nonce, signed: hexlify(signed) };
    const takesSeat = kind === "SessionOpen" || kind === "SessionJoin";
    const seatProof = takesSeat ? await this.signer.signText?.(seatProofText(named.hash)) : undefined;
    const until = performance.now() + this.settings.resendMs;
    let unknown: SdkError | undefined;
    for (;;) {
      const [result] = await this.sequencer.submit([signed], seatProof).catch((cause: unknown) => {
        if (!(cause instanceof SdkError)) throw cause;
        const details = { context: { ...cause.context, ...named }, cause };
        if (cause.code === "SEQUENCER_UNAVAILABLE" || cause.context.status === 503) {
          unknown = new SdkError("SEQUENCER_UNAVAILABLE", details);
        } else if (!unknown) throw new SdkError(cause.code, details);
        return [];
      });
      if (result !== undefined && "status" in result) return result;
      // A rejection may mean that the cached leaves are out of date.
      if (result !== undefined) this.known.clear();
      // If an earlier copy may have been executed, no rejection of this one proves that the transaction failed.
      const mayPass = unknown
        ? nonce !== undefined && (result === undefined || TEMPORARY_REJECTIONS.includes(result.error))
        : result?.error === "L1_UNAVAILABLE";
      if (!mayPass || performance.now() >= until) {
        throw unknown ?? new SdkError("L2_REJECTED", { context: { kind, ...result, ...named } });
      }
      await sleep(RESEND_PAUSE_MS);
    }
  }

  async sign(unsigned: Transaction, leafContext: LeafContext, { slot, ...account }: SignedAs): Promise<Uint8Array> {
    const transaction = { ...unsigned, signerSlot: slot };
    return encodeSigned({ transaction, signature: await this.signer.sign(transaction, leafContext, account) });
  }

  /**
   * Returns the signer's account, key slot and next nonce. Moves and leaving a session use the seat's nonce, so for
   * those the session must have been loaded into the cache just before.
   */
  private async nextSigner(transaction: Transaction): Promise<SignedAs> {
    const { address } = this.signer;
    const cached = this.known.get(this.index);
    const account =
      cached?.kind === "Account" && signerSlot(cached, address) !== undefined ? cached : await this.account();
    const slot = signerSlot(account, address);
    if (slot === undefined) throw new SdkError("NOT_A_SIGNER", { context: { address, account: this.index } });
    const signer = { holder: this.index, owner: account.owner, slot };
    if (transaction.kind !== "SessionMove" && transaction.kind !== "SessionLeave") {
      return { ...signer, nonce: await this.sequencer.nonce(this.index, slot) };
    }
    const session = this.known.get(transaction.session) as SessionLeaf;
    const seat =
      session.seats[transaction.kind === "SessionMove" ? transaction.player : leftSeat(session, transaction)];
    return { ...signer, nonce: seat?.nonce ?? 0n };
  }

  /** Fetches the account's current state leaf from the sequencer, and updates the cache. */
  async account(): Promise<LeafOf<"Account">> {
    const account = await this.sequencer.stateOf(this.index);
    if (account?.kind !== "Account") throw new SdkError("UNKNOWN_L2_ACCOUNT", { context: { account: this.index } });
    this.known.set(this.index, account);
    return account;
  }

  private async leafContext(transaction: Transaction, expected: LeafContext): Promise<LeafContext> {
    // Always reload a session, whose seats change, and an item being bought, which may have changed hands.
    if ("session" in transaction) this.known.delete(transaction.session);
    if (transaction.kind === "ItemBuy") this.known.delete(transaction.item);
    for (let isFresh = false; ; isFresh = true) {
      const leafContext = await leafContextFor(this.sequencer, transaction, this.known);
      const name = Object.entries(expected).find(([each, value]) => !equal(leafContext[each], value))?.[0];
      if (name === undefined) return leafContext;
      this.known.clear();
      if (!isFresh) continue;
      throw new SdkError("TERMS_CHANGED", {
        context: { ...transaction, [name]: expected[name], found: leafContext[name] },
      });
    }
  }
}

/**
 * Returns a key that identifies the nonce counter that a transaction uses. Moves and leaving a session use the seat's
 * counter. All other transactions use the signer's counter in the account.
 */
function counterOf(transaction: Transaction, { opening }: LeafContext): string {
  if (transaction.kind === "SessionMove") return `${String(opening)} seat ${transaction.player}`;
  return transaction.kind === "SessionLeave" ? `${String(opening)} balance ${transaction.balance}` : ACCOUNT;
}

/** Returns the slot of a session key, counted from 1, or 0 if the account does not have the key. */
export function keySlot({ keys }: LeafOf<"Account">, key: string): number {
  return keys.findIndex(({ address }) => hexlify(address) === key.toLowerCase()) + 1;
}

/**
 * Returns the key slot with which an address signs for the account. It is 0 for the owner, and `undefined` for an
 * address that is neither the owner nor a session key.
 */
function signerSlot(account: LeafOf<"Account">, address: string): number | undefined {
  return hexlify(account.owner) === address.toLowerCase() ? 0 : keySlot(account, address) || undefined;
}

/** Compares two values of a leaf context field. Byte arrays are compared by content. */
function equal(one: LeafContext[string] | undefined, other: LeafContext[string]): boolean {
  return one instanceof Uint8Array && other instanceof Uint8Array ? hexlify(one) === hexlify(other) : one === other;
}
