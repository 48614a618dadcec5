import { NO_ADDRESS, type LeafOf, type Seat, type SessionKey } from "../ledger/leaves";
import { contextHashOf, type Transaction, type TransactionDigests } from "../transactions/transactions";
import type { LedgerCrypto } from "../crypto";
import { leafContextOf } from "../transactions/leafContext";
import type { LedgerView } from "../ledger/ledgerView";
import type { Halt } from "./gameClock";
import { needsContext, type ForcedEntry } from "../transactions/l1QueueEntries";
import { RESULT, type Result } from "./result";

/** Values shared by all transactions of a batch. */
export interface BatchContext {
  /** The batch's clock, in Unix seconds. */
  readonly time: bigint;
  /** Queue cutoff in Unix seconds: the batch consumes every entry queued until then. */
  readonly queueTime: bigint;
  /** Queue position after the batch. */
  readonly queueTo: bigint;
  /** The latest halt of moves (`Rollup.movesHaltAt`). */
  readonly movesHalt: Halt;
  readonly digests: TransactionDigests;
  readonly crypto: LedgerCrypto;
}

/** A transaction with all that decides whether it applies. Twin of `Step` in `LedgerAuthority.sol`. */
export interface Step {
  readonly view: LedgerView;
  readonly transaction: Transaction;
  /** Undefined if it is not signed, or if the sender of its entry authorizes it. */
  readonly signature: Uint8Array | undefined;
  /** The entry of a forced transaction. */
  readonly forced?: ForcedEntry;
  /** Leaf that the poster chose for a `SessionOpen`; undefined for a new one. */
  readonly at?: number | undefined;
  /** The batch's time, or the time at which a forced transaction was queued. */
  readonly clock: bigint;
  /** Number of the queue's entries consumed so far. */
  readonly queue: bigint;
  readonly context: BatchContext;
}

/** Limit on the nonces that one forced transaction uses up, so that no signer can run out of them. */
const MAX_NONCES = 2n ** 32n;

type Account = LeafOf<"Account">;

/** Permission that a session key needs. */
export interface KeyRight {
  /** Scope bits, of which it needs one; 0 if only the owner may sign. */
  readonly scope: number;
  /** The game of a stake. */
  readonly gameId?: bigint;
  /** Amount that is staked or spent. */
  readonly spends?: { readonly asset: number; readonly amount: bigint };
}

export const OWNER_ONLY: KeyRight = { scope: 0 };

/**
 * Authorizes a step for the account at leaf `holder`, and writes the signer's new nonce and budget: it must be the last
 * check. Returns `Applied`, or the reason why nothing was written.
 */
export function authorize(step: Step, holder: number, right: KeyRight): Result {
  const account = step.view.leaf(holder) as Account;
  const key = keyOf(step, account);
  const nonce = nonceAfter(step, holder, (key ?? account).nonce);
  if (nonce === undefined) return RESULT.NotAuthorized;
  const signed = key && charged(key, right, step.clock);
  if (typeof signed === "number") return signed;
  const slot = step.transaction.signerSlot ?? 0;
  step.view.put(holder, signed === undefined ? { ...account, nonce } : withKey(account, slot, { ...signed, nonce }));
  return RESULT.Applied;
}

/** Returns a seat's nonce after a step; undefined unless its owner or its key has authorized the step. */
export function authorizeAt(step: Step, holder: number, seat: Seat): bigint | undefined {
  const key = keyOf(step, step.view.leaf(holder) as Account);
  return key === undefined || same(key.address, seat.key) ? nonceAfter(step, holder, seat.nonce) : undefined;
}

/** Returns a key after it has used a right at `clock`, or the reason why it may not. */
export function charged(key: SessionKey, { scope, gameId = 0n, spends }: KeyRight, clock: bigint): SessionKey | Result {
  const isOtherGame = gameId !== 0n && key.gameId !== 0n && key.gameId !== gameId;
  if (clock >= key.expiry || (key.scope & scope) === 0 || isOtherGame) return RESULT.NotAuthorized;
  if (spends === undefined || spends.amount === 0n) return key;
  if (spends.asset !== key.asset || spends.amount > key.budget) return RESULT.OverBudget;
  return { ...key, budget: key.budget - spends.amount };
}

/** The key in a step's slot; undefined for the owner, and for a slot that the account does not have. */
export function keyOf({ transaction: { signerSlot = 0 } }: Step, account: Account): SessionKey | undefined {
  return signerSlot === 0 ? undefined : account.keys[signerSlot - 1];
}

/** The account with this key in a slot that it has, or in the next one. */
export function withKey(account: Account, slot: number, key: SessionKey): Account {
  return { ...account, keys: account.keys.toSpliced(slot - 1, 1, key) };
}

/** Returns the nonce that follows `nonce`; undefined unless the signer in the step's slot has authorized it for that. */
export function nonceAfter(step: Step, holder: number, nonce: bigint): bigint | undefined {
  const { view, transaction, signature, forced, context } = step;
  const account = view.leaf(holder) as Account;
  const { owner } = account;
  const signer = (transaction.signerSlot ?? 0) === 0 ? owner : keyOf(step, account)?.address;
  // The zero address never signs, even for accounts that it owns.
  if (signer === undefined || same(signer, NO_ADDRESS)) return undefined;
  if (signature === undefined) {
    const { sender, contextHash, lastNonce = nonce } = forced as ForcedEntry;
    const holds = nonce <= lastNonce && lastNonce - nonce < MAX_NONCES;
    return holds && same(sender, signer) && isExpected(step, contextHash) ? lastNonce + 1n : undefined;
  }
  const leafContext = leafContextOf(view, transaction);
  const digest = leafContext && context.digests.digest(transaction, leafContext, { holder, owner, nonce });
  const recovered = digest && context.crypto.recover(digest, signature);
  return recovered !== undefined && same(recovered, signer) ? nonce + 1n : undefined;
}

/** True if the leaves of a forced transaction have the context that its sender expects. */
function isExpected({ view, transaction, context }: Step, expected: Uint8Array | undefined): boolean {
  if (expected === undefined) return !needsContext(transaction);
  const leafContext = leafContextOf(view, transaction);
  return leafContext !== undefined && same(expected, contextHashOf(context.crypto, transaction.kind, leafContext));
}

export function same(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}
