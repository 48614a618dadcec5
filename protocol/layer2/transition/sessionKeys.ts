import { advanced, authorized, same, signerOf, type Step } from "./authority";
import { RESULT, type Result } from "./result";
import { SCOPE, type TransactionOf } from "../transactions/transactions";
import { NO_KEY } from "./transfers";
import { leafOf } from "../ledger/ledgerView";

const ALL_SCOPES = SCOPE.Transfers | SCOPE.Items | SCOPE.Games;

export function grantKey(step: Step, transaction: TransactionOf<"GrantKey">): Result {
  const { view, clock } = step;
  const account = leafOf(view, transaction.account, "Account");
  if (account === undefined) return RESULT.WrongLeaf;
  const { key, expiry, scope, game } = transaction;
  if (expiry <= clock || scope === 0 || scope > ALL_SCOPES || key.every((byte) => byte === 0)) return RESULT.WrongTerms;
  const after = authorized(step, transaction.account, 0);
  if (after === undefined) return RESULT.NotAuthorized;

  view.put(transaction.account, { ...after, key, keyExpiry: expiry, keyScope: scope, keyGame: game });
  return RESULT.Applied;
}

/** Revokes a session key, on behalf of the account's owner or of the key itself. */
export function revokeKey(step: Step, transaction: TransactionOf<"RevokeKey">): Result {
  const { view, authority } = step;
  const account = leafOf(view, transaction.account, "Account");
  if (account === undefined) return RESULT.WrongLeaf;
  if (account.keyExpiry === 0n) return RESULT.WrongTerms;
  const address = signerOf(step, 0, transaction.account);
  if (address === undefined || !(same(address, account.owner) || same(address, account.key))) {
    return RESULT.NotAuthorized;
  }

  view.put(transaction.account, { ...advanced(account, authority), ...NO_KEY });
  return RESULT.Applied;
}
