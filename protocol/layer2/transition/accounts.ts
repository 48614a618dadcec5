import { NO_ADDRESS, type LeafOf, type SessionKey } from "../ledger/leaves";
import { leafOf } from "../ledger/ledgerView";
import { MAX_KEYS, SCOPE, type TransactionOf } from "../transactions/transactions";
import { OWNER_ONLY, authorize, nonceAfter, same, withKey, type Step } from "./authority";
import { RESULT, type Result } from "./result";

export const ALL_SCOPES = SCOPE.Transfers | SCOPE.Items | SCOPE.Games;

type Account = LeafOf<"Account">;

export function grantKey(step: Step, transaction: TransactionOf<"GrantKey">): Result {
  const { view, clock } = step;
  const account = leafOf(view, transaction.account, "Account");
  if (account === undefined) return RESULT.WrongLeaf;
  const { slot, key: address, expiry, scope, gameId, asset, budget } = transaction;
  if (slot === 0 || slot > Math.min(account.keys.length + 1, MAX_KEYS)) return RESULT.WrongTerms;
  if (expiry <= clock || scope === 0 || scope > ALL_SCOPES || same(address, NO_ADDRESS)) return RESULT.WrongTerms;
  if (gameId !== 0n && (scope & SCOPE.Items) !== 0) return RESULT.WrongTerms;
  const result = authorize(step, transaction.account, OWNER_ONLY);
  if (result !== RESULT.Applied) return result;

  const key = { address, expiry, scope, gameId, asset, budget, nonce: account.keys[slot - 1]?.nonce ?? 0n };
  view.put(transaction.account, withKey(view.leaf(transaction.account) as Account, slot, key));
  return RESULT.Applied;
}

/**
 * Revokes a session key. The account owner or the key itself can do this, even after the key has expired.
 *
 * The owner's revocation also succeeds if the slot is already empty. Otherwise, a key that revoked itself first would
 * leave the owner's nonce unused and block the owner's later transactions.
 */
export function revokeKey(step: Step, transaction: TransactionOf<"RevokeKey">): Result {
  const { view } = step;
  const account = leafOf(view, transaction.account, "Account");
  if (account === undefined) return RESULT.WrongLeaf;
  const { slot, signerSlot = 0 } = transaction;
  const key = account.keys[slot - 1];
  if (key === undefined) return RESULT.WrongTerms;
  const isOwn = signerSlot === slot;
  const nonce = nonceAfter(step, transaction.account, (isOwn ? key : account).nonce);
  if (nonce === undefined || (!isOwn && signerSlot !== 0)) return RESULT.NotAuthorized;

  const [signed, left] = isOwn ? [account, { ...key, nonce }] : [{ ...account, nonce }, key];
  view.put(transaction.account, withKey(signed, slot, revoked(left)));
  return RESULT.Applied;
}

/** Transfers an account to a new owner and revokes all of its session keys. */
export function changeOwner(step: Step, transaction: TransactionOf<"ChangeOwner">): Result {
  const { view } = step;
  if (leafOf(view, transaction.account, "Account") === undefined) return RESULT.WrongLeaf;
  if (same(transaction.to, NO_ADDRESS)) return RESULT.WrongTerms;
  const result = authorize(step, transaction.account, OWNER_ONLY);
  if (result !== RESULT.Applied) return result;

  const account = view.leaf(transaction.account) as Account;
  view.put(transaction.account, { ...account, owner: transaction.to, keys: account.keys.map(revoked) });
  return RESULT.Applied;
}

/**
 * Returns an empty key slot that retains the key's nonce. If the nonce were reset, granting the same key again would
 * allow its old signatures to be replayed.
 */
function revoked({ nonce }: SessionKey): SessionKey {
  return { address: NO_ADDRESS, expiry: 0n, scope: 0, gameId: 0n, asset: 0, budget: 0n, nonce };
}
