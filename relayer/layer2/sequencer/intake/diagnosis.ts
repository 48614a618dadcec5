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
import { LEDGER_REJECTIONS, rejected, type RejectedTransaction } from "../rejections";
import type { Source, SourceLimit } from "../quotas/source";

/** How many nonces above and below the expected one are tried, to distinguish a wrong nonce from a forged signature. */
const NONCES_TRIED = 8n;

/**
 * A signed transaction, together with its expected signer and the leaf data that its digest covers, as read from a
 * particular L2 state.
 */
export interface SignedContent {
  readonly transaction: Transaction;
  readonly signature: Uint8Array;
  readonly leafContext: LeafContext;
  readonly signing: Signing;
}

export interface DiagnosisDeps {
  readonly digests: TransactionDigests;
  readonly crypto: LedgerCrypto;
  /** Rate limit on searches for the nonce that an invalid signature was made for. */
  readonly searches: Pick<SourceLimit, "allows">;
}

/**
 * Looks up the signer and leaf data of a signed transaction. Returns undefined if the transaction has no signature or
 * refers to a missing leaf.
 */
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

/** Returns true if `recovered` is the address in the signer slot that the transaction specifies. */
export function isSigner(
  { signing: { address } }: SignedContent,
  recovered: Uint8Array | undefined,
): recovered is Uint8Array {
  return address !== undefined && recovered !== undefined && same(address, recovered);
}

/**
 * Returns the reason why a signature is invalid for the expected `nonce`. Distinguishing a wrong nonce from a forgery
 * takes many signature recoveries, so the search is rate limited by `deps.searches`.
 */
export function rejectSignature(
  content: SignedContent,
  nonce: bigint,
  deps: DiagnosisDeps & { readonly source: Source },
): RejectedTransaction {
  const tried = deps.searches.allows(deps.source) ? NONCES_TRIED : 0n;
  for (let distance = 1n; distance <= tried; distance++) {
    if (isSignedFor(content, nonce + distance, deps)) return rejected("NONCE_AHEAD", nonce);
    if (distance <= nonce && isSignedFor(content, nonce - distance, deps)) return rejected("NONCE_USED", nonce);
  }
  return rejected("FORGED", nonce);
}

function isSignedFor(content: SignedContent, nonce: bigint, { digests, crypto }: DiagnosisDeps): boolean {
  return isSigner(content, crypto.recover(digestOf(content, nonce, digests), content.signature));
}

/**
 * Converts the result code of a failed transaction into a detailed rejection reason. `leaves` must be the state in
 * which the transaction failed.
 */
export function diagnose(
  leaves: Leaves,
  signed: SignedTransaction,
  result: Exclude<Result, 0>,
  clock: bigint,
  deps: DiagnosisDeps & { readonly source: Source },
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
