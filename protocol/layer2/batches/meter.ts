import type { L1QueueEntry } from "../transactions/l1QueueEntries";
import type { TransactionKind } from "../transactions/transactions";

/** The maximum combined number of transactions and L1 queue entries in a segment. */
export const MAX_IN_SEGMENT = 16;

/**
 * The maximum cost of a segment's fraud proof, in meter units. Each transaction type is charged its worst-case cost in
 * a full state tree. That cost is the greater of its gas usage and its proof size in bytes multiplied by `BYTE`.
 */
export const SEGMENT_METER = 9_000_000;
/** The meter cost of one byte of proof data. This limits a segment's fraud proof to 90 KB. */
export const BYTE = 100;

/** The base cost of a transaction, including its signature but excluding the leaves that it accesses. */
const BASE = 28_000;
/**
 * The size-based cost of a small leaf, which covers a Merkle path of 32 siblings, the leaf index and up to 64 encoded
 * bytes.
 */
const LEAF = 118_000;
/** The size-based cost of an account leaf with four session keys. It also covers any shorter leaf. */
const ACCOUNT = 144_000;
/**
 * The size-based cost of a running game session's leaf. Any leaf index in a transaction may point to such a leaf, even
 * if the transaction is then rejected.
 */
const LONG_LEAF = 253_000;
/** The cost of a transfer, which is also the minimum cost of any signed transaction. */
const SIGNED = BASE + 2 * LEAF + 2 * ACCOUNT;
/** The size-based cost of a 255-byte game setup and the addresses of seven invited players. */
const SETUP = 40_000;
/**
 * The gas-based cost of one call to a game's rules contract, with a 1,024-byte game state before and after the call.
 */
const CALL = 1_070_000;
/** The gas-based cost of each leaf in a transaction that calls a game's rules contract. */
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

/** The cost of any L1 queue entry other than a forced transaction, such as a deposit. */
export const DEPOSIT = SIGNED;
const MALFORMED = LEAF;

/**
 * Returns the fraud proof cost of an L1 queue entry. A forced transaction costs the same as a regular transaction of
 * its type.
 */
export function meterOf(entry: L1QueueEntry): number {
  if (entry.kind !== "Forced") return DEPOSIT;
  return entry.transaction === undefined ? MALFORMED : METER[entry.transaction.kind];
}
