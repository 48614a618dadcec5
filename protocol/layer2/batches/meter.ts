import type { L1QueueEntry } from "../transactions/l1QueueEntries";
import type { TransactionKind } from "../transactions/transactions";

/** Maximum number of transactions and entries in a segment, together. */
export const MAX_IN_SEGMENT = 16;

/**
 * Maximum proof cost of a segment. Each kind is charged its worst case in a full tree: its gas, or `BYTE` per byte of
 * its proof, whichever is more.
 */
export const SEGMENT_METER = 9_000_000;
/** Cost per proof byte: limits a segment's proof to 90 KB. */
export const BYTE = 100;

/** Cost of a transaction without its leaves, its signature included. */
const BASE = 28_000;
/** Cost by bytes: a path of 32 siblings, the index and up to 64 encoded bytes. */
const LEAF = 118_000;
/** Cost by bytes: an account with four keys, or any shorter leaf. */
const ACCOUNT = 144_000;
/** Cost by bytes: a running session. Any index that a transaction names may be one, if only to be refused. */
const LONG_LEAF = 253_000;
/** Cost of a transfer, and the least for anything signed. */
const SIGNED = BASE + 2 * LEAF + 2 * ACCOUNT;
/** Cost by bytes: a setup of 255 bytes, and seven guests. */
const SETUP = 40_000;
/** Cost by gas: one call to rules, with a state of 1,024 bytes before and after it. */
const CALL = 1_070_000;
/** Cost by gas: one leaf of a transaction that calls rules. */
const CALL_LEAF = 45_000;

export const METER: Readonly<Record<TransactionKind, number>> = {
  Transfer: SIGNED,
  TransferToNew: SIGNED,
  OpenBalance: SIGNED,
  Withdraw: SIGNED,
  ItemMint: SIGNED,
  ItemTransfer: BASE + 3 * ACCOUNT + LONG_LEAF,
  ItemBurn: SIGNED,
  ChangeOwner: SIGNED,
  ItemWithdraw: SIGNED,
  GrantKey: SIGNED,
  RevokeKey: SIGNED,
  SessionOpen: BASE + SETUP + 2 * LEAF + 2 * ACCOUNT + LONG_LEAF,
  SessionJoin: BASE + 9 * LEAF + 2 * ACCOUNT + LONG_LEAF,
  SessionLeave: SIGNED,
  SessionMove: BASE + CALL + 4 * CALL_LEAF,
  SessionTimeout: BASE + 2 * CALL + 10 * CALL_LEAF,
  SessionSettle: BASE + CALL + 10 * CALL_LEAF,
  CollectFees: BASE + 2 * ACCOUNT,
  ItemOffer: BASE + 3 * LONG_LEAF,
  ItemBuy: BASE + 2 * LEAF + 5 * ACCOUNT,
  GiveSeat: BASE + 2 * LEAF + ACCOUNT + LONG_LEAF,
};

/** Cost of a plain entry, and of a forced one that is no valid transaction. */
export const DEPOSIT = SIGNED;
const MALFORMED = LEAF;

/** Proof cost of an entry; a forced transaction costs the same as a signed one. */
export function meterOf(entry: L1QueueEntry): number {
  if (entry.kind !== "Forced") return DEPOSIT;
  return entry.transaction === undefined ? MALFORMED : METER[entry.transaction.kind];
}
