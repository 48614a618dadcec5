import type { LeafOf, SessionLeaf } from "../ledger/leaves";
import type { Leaves } from "./leafContext";
import type { SignerAccount, Transaction, TransactionOf } from "./transactions";

/** Describes who must sign a transaction in a given state, and with which nonce. */
export interface Signing extends SignerAccount {
  readonly account: LeafOf<"Account">;
  /**
   * The address of the account owner, or of the session key in the transaction's `signerSlot`. Undefined if the account
   * has no such slot.
   */
  readonly address: Uint8Array | undefined;
  /**
   * Identifies the counter that the nonce comes from. Transactions that share a counter are valid only in nonce order.
   */
  readonly counter: string;
  /** The seat whose nonce a `SessionMove` or `SessionLeave` transaction uses. */
  readonly seat?: { readonly session: SessionLeaf; readonly player: number };
}

/**
 * Returns the required signer and nonce of a transaction. Returns undefined if the transaction type is unsigned, or if
 * a leaf that is needed to find the signing account is missing.
 */
export function signingOf(leaves: Leaves, transaction: Transaction): Signing | undefined {
  const seat = "session" in transaction ? seatOf(leaves, transaction) : undefined;
  const taken = seat?.session.seats[seat.player];
  const holder = taken === undefined ? holderOf(leaves, transaction) : accountOf(leaves, taken.balance);
  const account = holder === undefined ? undefined : leaves.leaf(holder);
  if (holder === undefined || account?.kind !== "Account") return undefined;
  const { signerSlot = 0 } = transaction;
  const { owner } = account;
  const key = account.keys[signerSlot - 1];
  const address = signerSlot === 0 ? owner : key?.address;
  if (seat === undefined || taken === undefined || transaction.kind === "GiveSeat") {
    const nonce = signerSlot === 0 ? account.nonce : (key?.nonce ?? 0n);
    return { holder, owner, nonce, account, address, counter: counterOf(holder, signerSlot) };
  }
  const counter = `${seat.session.opening}/${seat.player}/${taken.balance}`;
  return { holder, owner, nonce: taken.nonce, account, address, counter, seat };
}

/** Returns the identifier of the nonce counter for an account's owner (slot 0) or one of its session keys. */
export const counterOf = (account: number, slot: number): string => `${account}/${slot}`;

/**
 * Returns the index of the seat that a `SessionLeave` vacates, which is the first seat funded by the transaction's
 * balance. Returns -1 if there is no such seat.
 */
export function leftSeat({ seats, joined }: SessionLeaf, { balance }: TransactionOf<"SessionLeave">): number {
  return seats.slice(0, joined).findIndex((seat) => seat.balance === balance);
}

function seatOf(leaves: Leaves, transaction: Transaction): Signing["seat"] {
  const { kind } = transaction;
  if (kind !== "SessionMove" && kind !== "SessionLeave" && kind !== "GiveSeat") return undefined;
  const session = leaves.leaf(transaction.session);
  if (session?.kind !== "Session") return undefined;
  return { session, player: kind === "SessionLeave" ? leftSeat(session, transaction) : transaction.player };
}

/**
 * Returns the index of the account that must sign a transaction, for transaction types that do not act on an existing
 * seat.
 */
function holderOf(leaves: Leaves, transaction: Transaction): number | undefined {
  switch (transaction.kind) {
    case "OpenBalance":
    case "ChangeOwner":
    case "GrantKey":
    case "RevokeKey":
      return transaction.account;
    case "Transfer":
    case "TransferToNew":
    case "Withdraw":
      return accountOf(leaves, transaction.from);
    case "SessionOpen":
    case "SessionJoin":
      return accountOf(leaves, transaction.balance);
    case "ItemMint":
      return accountOf(leaves, transaction.allowance);
    case "ItemTransfer":
    case "ItemOffer":
    case "ItemBurn":
    case "ItemWithdraw":
      return accountOf(leaves, transaction.item);
    case "ItemBuy":
      return accountOf(leaves, transaction.pay);
    case "SessionLeave":
    case "SessionMove":
    case "GiveSeat":
    case "SessionTimeout":
    case "SessionSettle":
    case "CollectFees":
      return undefined;
  }
}

function accountOf(leaves: Leaves, index: number): number | undefined {
  const leaf = leaves.leaf(index);
  return leaf?.kind === "Balance" || leaf?.kind === "Item" || leaf?.kind === "Allowance" ? leaf.account : undefined;
}
