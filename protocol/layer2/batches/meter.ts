import type { Entry } from "../transactions/entries";
import type { TransactionKind } from "../transactions/transactions";

/** Maximum number of transactions and entries in a segment, together. */
export const MAX_IN_SEGMENT = 16;

/**
 * Maximum proof cost of a segment. Each kind is charged its worst case in a full tree: its gas, or `BYTE` per byte of
 * its proof, whichever is more.
 */
export const SEGMENT_METER = 9_000_000;
/** Cost per proof byte: limits a segment's proof to 82 KB. */
export const BYTE = 110;

/** Cost of a transaction without its leaves, one signature included. */
const BASE = 20_000;
/** Cost by the work of followers: two sixteenths of a segment. */
const TWO_SIGNATURES = 1_125_000;
/** Cost by bytes: a path of 32 siblings, the index and up to 62 encoded bytes. */
const LEAF = 130_000;
/** Cost by bytes: a session of 1,202. Any index that a transaction names may be one, if only to be refused. */
const LONG_LEAF = 260_000;
/** Cost of a transfer, and the least for anything signed: so no segment has more than 16 signatures. */
const SIGNED = BASE + 4 * LEAF;
/** Cost by bytes: a setup of 255 bytes. */
const SETUP = 20_000;
/** Cost by gas: one call to rules, with a state of 1,024 bytes before and after it. */
const CALL = 1_060_000;
/** Cost by gas: one leaf of a transaction that calls rules. */
const CALL_LEAF = 35_000;

export const METER: Readonly<Record<TransactionKind, number>> = {
  Transfer: SIGNED,
  TransferToNew: SIGNED,
  OpenBalance: SIGNED,
  Withdraw: SIGNED,
  ItemMint: SIGNED,
  ItemTransfer: BASE + 3 * LEAF + LONG_LEAF,
  ItemBurn: SIGNED,
  ItemSwap: TWO_SIGNATURES,
  ItemWithdraw: SIGNED,
  GrantKey: SIGNED,
  RevokeKey: SIGNED,
  SessionOpen: BASE + SETUP + 4 * LEAF + LONG_LEAF,
  SessionJoin: BASE + 11 * LEAF + LONG_LEAF,
  SessionLeave: SIGNED,
  SessionMove: BASE + CALL + 4 * CALL_LEAF,
  SessionTimeout: BASE + 2 * CALL + 10 * CALL_LEAF,
  SessionSettle: BASE + CALL + 10 * CALL_LEAF,
  CollectFees: BASE + 2 * LEAF,
  ItemOffer: SIGNED,
  ItemBuy: BASE + 5 * LEAF + LONG_LEAF,
};

/** Cost of a plain entry, and of a forced one that is no valid transaction. */
const DEPOSIT = BASE + 4 * LEAF;
const MALFORMED = LEAF;

/** Proof cost of an entry; a forced transaction costs the same as a signed one. */
export function meterOf(entry: Entry): number {
  if (entry.kind !== "Forced") return DEPOSIT;
  return entry.transaction === undefined ? MALFORMED : METER[entry.transaction.kind];
}
