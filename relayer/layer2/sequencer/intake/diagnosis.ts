import { mayAct, same } from "../../../../protocol/layer2/transition/authority";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { leafContextOf } from "../../../../protocol/layer2/transactions/leafContext";
import { RESULT, type Result } from "../../../../protocol/layer2/transition/result";
import type {
  LeafContext,
  SignedTransaction,
  Transaction,
  TransactionDigests,
} from "../../../../protocol/layer2/transactions/transactions";
import type { RateLimit } from "../../../../runtime/http/rateLimit";
import { requiredSigners, signerAccountOf, type RequiredSigner, type Leaves } from "./requiredSigners";
import { LEDGER_REFUSALS, refused, type RefusedTransaction } from "./refusals";

/** Nonces tried on either side, to tell a wrong nonce from a forgery. */
const NONCES_TRIED = 8n;

/** The signed content: a transaction, and the context of its leaves in the current state. */
export interface SignedContent {
  readonly transaction: Transaction;
  readonly leafContext: LeafContext;
}

export interface DiagnosisDeps {
  readonly digests: TransactionDigests;
  readonly crypto: LedgerCrypto;
  /** Limits searches for the nonce that was signed. */
  readonly searches: Pick<RateLimit, "allows">;
}

/** True for the account's owner or its session key, expired or not. */
function signsFor({ account }: RequiredSigner, address: Uint8Array): boolean {
  return same(account.owner, address) || (account.keyExpiry !== 0n && same(account.key, address));
}

/** True if `address` may sign this at `clock`. */
function isAdmitted({ account, right, anyKey }: RequiredSigner, address: Uint8Array, clock: bigint): boolean {
  return anyKey ? signsFor({ account, right, anyKey, index: 0 }, address) : mayAct(account, address, clock, right);
}

/**
 * Explains why a signature by `address` is invalid for an account with this next `nonce`; undefined if it is valid.
 * Telling a wrong nonce from a forgery takes many recoveries, so `deps.searches` limits it.
 */
export function refuseSignature(
  signer: RequiredSigner,
  content: SignedContent,
  { signature, address }: { readonly signature: Uint8Array; readonly address: Uint8Array | undefined },
  nonce: bigint,
  clock: bigint,
  deps: DiagnosisDeps,
): RefusedTransaction | undefined {
  if (address !== undefined && signsFor(signer, address)) {
    if (isAdmitted(signer, address, clock)) return undefined;
    return refused(clock >= signer.account.keyExpiry && signer.right !== undefined ? "KEY_EXPIRED" : "WRONG_SCOPE");
  }
  const signed = deps.searches.allows("everybody") ? otherNonce(signer, content, signature, nonce, deps) : undefined;
  if (signed === undefined) return refused("FORGED", nonce);
  return refused(signed < nonce ? "NONCE_USED" : "NONCE_AHEAD", nonce);
}

/** Finds another nonce near `nonce` for which the signature is valid. */
function otherNonce(
  signer: RequiredSigner,
  { transaction, leafContext }: SignedContent,
  signature: Uint8Array,
  nonce: bigint,
  { digests, crypto }: DiagnosisDeps,
): bigint | undefined {
  for (let distance = 1n; distance <= NONCES_TRIED; distance++) {
    for (const candidate of [nonce + distance, nonce - distance]) {
      if (candidate < 0n) continue;
      const address = crypto.recover(
        digests.digest(transaction, leafContext, signerAccountOf(signer, candidate)),
        signature,
      );
      if (address !== undefined && signsFor(signer, address)) return candidate;
    }
  }
  return undefined;
}

/** Explains why the ledger rejected a transaction, given the state in which it did. */
export function diagnose(
  leaves: Leaves,
  { transaction, signatures }: SignedTransaction,
  result: Exclude<Result, 0>,
  clock: bigint,
  deps: DiagnosisDeps,
): RefusedTransaction {
  if (result === RESULT.WrongAmount) {
    const amounts = Object.entries(transaction).filter(([name]) => name === "amount" || name === "price");
    return refused(amounts.some(([, value]) => value === 0n) ? "WRONG_AMOUNT" : "UNDERFUNDED");
  }
  if (result !== RESULT.NotAuthorized) return refused(LEDGER_REFUSALS[result]);
  const leafContext = leafContextOf(leaves, transaction);
  if (leafContext === undefined) return refused("UNKNOWN_LEAF");
  for (const [i, signer] of (requiredSigners(leaves, transaction) ?? []).entries()) {
    const { nonce } = signer.account;
    const signature = signatures[i] as Uint8Array;
    const address = deps.crypto.recover(
      deps.digests.digest(transaction, leafContext, signerAccountOf(signer, nonce)),
      signature,
    );
    const why = refuseSignature(signer, { transaction, leafContext }, { signature, address }, nonce, clock, deps);
    if (why !== undefined) return why;
  }
  return refused("FORGED");
}
