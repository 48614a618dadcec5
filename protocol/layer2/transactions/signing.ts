import type { LeafOf, SessionLeaf } from "../ledger/leaves";
import type { Leaves } from "./leafContext";
import type { SignerAccount, Transaction, TransactionOf } from "./transactions";

/** The signer that a transaction needs in some state, with its next nonce. */
export interface Signing extends SignerAccount {
  readonly account: LeafOf<"Account">;
  /** Address of the owner, or of the key in the transaction's slot; undefined if the account has no such slot. */
  readonly address: Uint8Array | undefined;
  /** Name of the counter that the nonce comes from: transactions with the same name are valid in one order only. */
  readonly counter: string;
  /** The seat whose nonce a move or a leave uses. */
  readonly seat?: { readonly session: SessionLeaf; readonly player: number };
}

/** Returns the signer of a transaction; undefined if it is not signed, or a leaf on the way to its account is missing. */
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

/** Name of the counter of an account's owner (slot 0) or key. */
export const counterOf = (account: number, slot: number): string => `${account}/${slot}`;

/** The seat that a `SessionLeave` gives up: the first one of its balance; -1 if there is none. */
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

/** The account that signs a transaction which names no seat. */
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
