import type { Leaf, LeafKind, LeafOf, SessionLeaf } from "../ledger/leaves";
import type { LeafContext, Transaction } from "./transactions";
import { WireWriter } from "../wireFormat";

/** Read access to a state. */
export interface Leaves {
  /** Undefined for an empty leaf. */
  leaf(index: number): Leaf | undefined;
}

type Read = <Kind extends LeafKind>(index: number, kind: Kind) => Extract<Leaf, { readonly kind: Kind }>;

/** A named leaf is missing, or has another kind than the transaction needs. */
class LeafKindMismatch extends Error {}

const NOTHING: LeafContext = {};

/**
 * Returns the content of a transaction's leaves in this state. It is signed with the transaction, so that an index
 * cannot come to mean another owner's leaf, another asset or another game, in whatever order transactions are executed.
 * Undefined if a leaf is missing or of another kind: then the transaction has no effect.
 */
export function leafContextOf(leaves: Leaves, transaction: Transaction): LeafContext | undefined {
  try {
    return read(transaction, (index, kind) => {
      const leaf = leaves.leaf(index);
      if (leaf?.kind !== kind) throw new LeafKindMismatch();
      return leaf as Extract<Leaf, { readonly kind: typeof kind }>;
    });
  } catch (error) {
    if (error instanceof LeafKindMismatch) return undefined;
    throw error;
  }
}

function read(transaction: Transaction, leaf: Read): LeafContext {
  switch (transaction.kind) {
    case "Transfer": {
      const { account, asset } = leaf(transaction.to, "Balance");
      return { receiver: leaf(account, "Account").owner, asset };
    }
    case "TransferToNew":
    case "Withdraw":
      return { asset: leaf(transaction.from, "Balance").asset };
    case "ItemMint":
      return { id: leaf(transaction.allowance, "Allowance").id, receiver: leaf(transaction.to, "Account").owner };
    case "ItemTransfer":
      return { id: leaf(transaction.item, "Item").id, receiver: leaf(transaction.to, "Account").owner };
    case "ItemBurn":
    case "ItemWithdraw":
      return { id: leaf(transaction.item, "Item").id };
    case "ItemOffer": {
      const { asset, feeBps } = leaf(transaction.market, "Market");
      return { id: leaf(transaction.item, "Item").id, asset, feeBps };
    }
    case "ItemBuy": {
      const { id, account } = leaf(transaction.item, "Item");
      return { id, asset: leaf(transaction.pay, "Balance").asset, seller: leaf(account, "Account").owner };
    }
    case "SessionOpen":
      return { ...termsOf(leaf(transaction.game, "Game")), id: shownId(transaction.item, leaf) };
    case "SessionJoin": {
      const session: SessionLeaf = leaf(transaction.session, "Session");
      return {
        ...sessionOf(session, leaf(session.game, "Game")),
        startBy: session.startBy,
        guests: session.guests,
        setup: session.state,
        items: itemWords(session.items),
        id: shownId(transaction.item, leaf),
      };
    }
    case "SessionLeave":
    case "GiveSeat": {
      const { opening } = leaf(transaction.session, "Session");
      return { opening };
    }
    case "SessionMove": {
      const session: SessionLeaf = leaf(transaction.session, "Session");
      return sessionOf(session, leaf(session.game, "Game"));
    }
    case "OpenBalance":
    case "ChangeOwner":
    case "GrantKey":
    case "RevokeKey":
    case "SessionTimeout":
    case "SessionSettle":
    case "CollectFees":
      return NOTHING;
  }
}

function shownId(item: number, leaf: Read): bigint {
  return item === 0 ? 0n : leaf(item, "Item").id;
}

/** The items of a session as a joining player signs them: a word for each id. */
export function itemWords(items: readonly bigint[]): Uint8Array {
  return items.reduce((writer, id) => writer.write("u256", id), new WireWriter()).bytes();
}

function sessionOf(session: SessionLeaf, game: LeafOf<"Game">): LeafContext {
  const { stake, players, moveSeconds, lifeSeconds, opening } = session;
  return { ...termsOf(game), stake, players, moveSeconds, lifeSeconds, opening };
}

function termsOf({ gameId, rules, rakeBps, asset }: LeafOf<"Game">): LeafContext {
  return { gameId, rules, rakeBps, asset };
}
