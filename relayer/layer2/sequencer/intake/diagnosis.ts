import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { leafContextOf, type Leaves } from "../../../../protocol/layer2/transactions/leafContext";
import { signingOf, type Signing } from "../../../../protocol/layer2/transactions/signing";
import type {
  LeafContext,
  SignedTransaction,
  Transaction,
  TransactionDigests,
} from "../../../../protocol/layer2/transactions/transactions";
import { same } from "../../../../protocol/layer2/transition/authority";
import { RESULT, type Result } from "../../../../protocol/layer2/transition/result";
import type { RateLimit } from "../../../../runtime/http/rateLimit";
import { LEDGER_REJECTIONS, rejected, type RejectedTransaction } from "../rejections";

/** Nonces tried on either side, to tell a wrong nonce from a forgery. */
const NONCES_TRIED = 8n;

/** A signed transaction with its signer and the context of its leaves in some state. */
export interface SignedContent {
  readonly transaction: Transaction;
  readonly signature: Uint8Array;
  readonly leafContext: LeafContext;
  readonly signing: Signing;
}

export interface DiagnosisDeps {
  readonly digests: TransactionDigests;
  readonly crypto: LedgerCrypto;
  /** Limits searches for the nonce that was signed. */
  readonly searches: Pick<RateLimit, "allows">;
}

/** Undefined for a transaction without a signature, and if a leaf is missing. */
export function contentOf(leaves: Leaves, { transaction, signature }: SignedTransaction): SignedContent | undefined {
  const signing = signingOf(leaves, transaction);
  const leafContext = signing && leafContextOf(leaves, transaction);
  return signature && signing && leafContext && { transaction, signature, leafContext, signing };
}

export function digestOf(
  { transaction, leafContext, signing }: SignedContent,
  nonce: bigint,
  digests: TransactionDigests,
): Uint8Array {
  return digests.digest(transaction, leafContext, { holder: signing.holder, owner: signing.owner, nonce });
}

/** True if `recovered` is the signer in the transaction's slot. */
export function isSigner(
  { signing: { address } }: SignedContent,
  recovered: Uint8Array | undefined,
): recovered is Uint8Array {
  return address !== undefined && recovered !== undefined && same(address, recovered);
}

/**
 * Explains why a signature is not valid for the next `nonce`. Telling a wrong nonce from a forgery takes many recoveries,
 * so `deps.searches` limits it.
 */
export function rejectSignature(content: SignedContent, nonce: bigint, deps: DiagnosisDeps): RejectedTransaction {
  const tried = deps.searches.allows("everybody") ? NONCES_TRIED : 0n;
  for (let distance = 1n; distance <= tried; distance++) {
    if (isSignedFor(content, nonce + distance, deps)) return rejected("NONCE_AHEAD", nonce);
    if (distance <= nonce && isSignedFor(content, nonce - distance, deps)) return rejected("NONCE_USED", nonce);
  }
  return rejected("FORGED", nonce);
}

function isSignedFor(content: SignedContent, nonce: bigint, { digests, crypto }: DiagnosisDeps): boolean {
  return isSigner(content, crypto.recover(digestOf(content, nonce, digests), content.signature));
}

/** Explains why the ledger rejected a transaction, given the state in which it did. */
export function diagnose(
  leaves: Leaves,
  signed: SignedTransaction,
  result: Exclude<Result, 0>,
  clock: bigint,
  deps: DiagnosisDeps,
): RejectedTransaction {
  const { transaction } = signed;
  if (result === RESULT.WrongAmount) {
    const amounts = Object.entries(transaction).filter(([name]) => name === "amount" || name === "price");
    return rejected(amounts.some(([, value]) => value === 0n) ? "WRONG_AMOUNT" : "UNDERFUNDED");
  }
  if (result !== RESULT.NotAuthorized) return rejected(LEDGER_REJECTIONS[result]);
  const content = contentOf(leaves, signed);
  if (content === undefined) return rejected("UNKNOWN_LEAF");
  const { account, nonce } = content.signing;
  if (!isSignedFor(content, nonce, deps)) return rejectSignature(content, nonce, deps);
  const key = account.keys[(transaction.signerSlot ?? 0) - 1];
  return rejected(key !== undefined && clock >= key.expiry ? "KEY_EXPIRED" : "WRONG_SCOPE");
}
