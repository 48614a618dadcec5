import type { LeafOf } from "../ledger/leaves";
import { contextHashOf, type Transaction, type TransactionDigests } from "../transactions/transactions";
import type { LedgerCrypto } from "../crypto";
import { leafContextOf } from "../transactions/leafContext";
import { leafOf, type LedgerView } from "../ledger/ledgerView";
import type { Halt } from "./gameClock";
import { needsContext } from "../transactions/entries";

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

/** Authorization of a transaction: signatures over its digest, or a sender authenticated by layer 1. */
export type Authority =
  | { readonly signatures: readonly Uint8Array[] }
  | {
      readonly sender: Uint8Array;
      /**
       * Last account nonce at which a forced transaction is valid; it uses up all nonces up to there. Undefined: valid
       * at any nonce, uses none.
       */
      readonly lastNonce: bigint | undefined;
      /** Hash of the leaves' context that the sender expects; undefined for any. */
      readonly contextHash: Uint8Array | undefined;
    };

/** A transaction with all that decides whether it applies. Twin of `Step` in `LedgerAuthority.sol`. */
export interface Step {
  readonly view: LedgerView;
  readonly transaction: Transaction;
  readonly authority: Authority;
  /** Leaf that the poster chose for a `SessionOpen`; undefined for a new one. */
  readonly at?: number | undefined;
  /** The batch's time, or the time at which a forced transaction was queued. */
  readonly clock: bigint;
  /** Number of the queue's entries consumed so far. */
  readonly queue: bigint;
  readonly context: BatchContext;
}

/** Limit on the nonces that one forced transaction uses up, so that no account can run out of them. */
const MOST_NONCES = 2n ** 32n;

type Account = LeafOf<"Account">;

/**
 * Permission that a session key needs: a scope bit and, for games, the session's game. Undefined: only the owner may
 * sign.
 */
export interface KeyRight {
  readonly scope: number;
  readonly game?: number;
}

/** Returns the address that authorized a step for the account at leaf `holder`, by signature number `index`. */
export function signerOf(step: Step, index: number, holder: number): Uint8Array | undefined {
  const { view, transaction, authority, context } = step;
  const account = leafOf(view, holder, "Account");
  if (account === undefined) return undefined;
  const { owner, nonce } = account;
  if ("sender" in authority) {
    const { sender, lastNonce = nonce } = authority;
    // The zero address is never a valid signer, even for accounts that it owns.
    const isKnown = sender.some((byte) => byte !== 0);
    const holds = nonce <= lastNonce && lastNonce - nonce < MOST_NONCES;
    return index === 0 && isKnown && holds && isExpected(step, authority.contextHash) ? sender : undefined;
  }
  const signature = authority.signatures[index];
  if (signature === undefined) return undefined;
  const leafContext = leafContextOf(view, transaction);
  return (
    leafContext &&
    context.crypto.recover(context.digests.digest(transaction, leafContext, { holder, owner, nonce }), signature)
  );
}

/** True if the leaves of a forced transaction have the context that its sender expects. */
function isExpected({ view, transaction, context }: Step, expected: Uint8Array | undefined): boolean {
  if (expected === undefined) return !needsContext(transaction);
  const leafContext = leafContextOf(view, transaction);
  return leafContext !== undefined && same(expected, contextHashOf(context.crypto, transaction.kind, leafContext));
}

/** True if `address` may act for `account` at `clock`. */
export function mayAct(account: Account, address: Uint8Array, clock: bigint, right: KeyRight | undefined): boolean {
  if (same(account.owner, address)) return true;
  if (right === undefined || clock >= account.keyExpiry || !same(account.key, address)) return false;
  if ((account.keyScope & right.scope) === 0) return false;
  return right.game === undefined || account.keyGame === 0 || account.keyGame === right.game;
}

/**
 * The account after an authorized transaction: a signature uses one nonce, a forced transaction all nonces up to its
 * last one.
 */
export function advanced(account: Account, authority: Authority): Account {
  const used = "sender" in authority ? authority.lastNonce : account.nonce;
  return used === undefined ? account : { ...account, nonce: used + 1n };
}

export function same(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

/** The account at leaf `holder` as it is after the transaction; undefined if the transaction is not authorized. */
export function authorized(step: Step, holder: number, index: number, right?: KeyRight): Account | undefined {
  const account = leafOf(step.view, holder, "Account");
  const address = signerOf(step, index, holder);
  if (account === undefined || address === undefined) return undefined;
  return mayAct(account, address, step.clock, right) ? advanced(account, step.authority) : undefined;
}
