import { hexlify } from "ethers";
import type { Leaf, LeafOf } from "../../../../protocol/layer2/ledger/leaves";
import { same } from "../../../../protocol/layer2/transition/authority";
import { NO_ADDRESS, RUNNING } from "../../../../protocol/layer2/ledger/leaves";
import { toJson } from "../../../../runtime/json";
import type { Change } from "../execution/draft";
import type { SubmissionResult } from "../intake/intake";
import { addressKey, type OwnerIndex } from "../execution/ownerIndex";
import type { BatchStatus, Receipt } from "../execution/receipts";
import { rejected } from "../rejections";
import { jsonOf, leafJson, type JsonValue } from "./leafJson";
import { unixTime, type Halt } from "../../../../protocol/layer2/transition/gameClock";

/**
 * The API's read-only view of the sequencer's pending state, which includes transactions that have not been posted yet.
 */
export interface PendingState {
  readonly leaf: (index: number) => Leaf | undefined;
  readonly index: OwnerIndex;
  readonly halt: Halt;
  /** Returns the end of a turn's extra time on the game clock, or undefined if the session's turn has none. */
  readonly extraTimeUntil: (session: number) => bigint | undefined;
}

const PHASES = ["waiting", "running"] as const;

/** JSON of a receipt; `statusOf` returns the status of its batch. */
export function receiptJson(receipt: Receipt, statusOf: (batch: bigint) => BatchStatus): JsonValue {
  const { hash, kind, place, nonce, leaves, dropped } = receipt;
  return {
    hash: toJson(hash),
    kind,
    status: dropped === undefined ? statusOf(place.batch) : "rolledBack",
    batch: place.batch.toString(),
    segment: place.segment,
    position: place.position,
    leaves: [...leaves],
    ...(nonce !== undefined && { nonce: nonce.toString() }),
    ...(dropped !== undefined && { error: dropped.code, message: dropped.message }),
  };
}

/**
 * Returns the JSON response for a submitted transaction, which is either its receipt or the reason for its rejection.
 */
export function resultJson(result: SubmissionResult, statusOf: (batch: bigint) => BatchStatus): JsonValue {
  if ("receipt" in result) return receiptJson(result.receipt, statusOf);
  const { code, message, nonce } = result.rejected;
  return {
    ...(result.hash !== undefined && { hash: hexlify(result.hash) }),
    error: code,
    message,
    ...(nonce !== undefined && { nonce: nonce.toString() }),
  };
}

export const busyMessage = rejected("BUSY").message;

/** The maximum number of accounts listed per category (see `OwnerIndex.mainAccountsOf`). */
const MAX_ACCOUNTS = 8;
/** The maximum number of balances listed per account. */
const MAX_BALANCES = 16;

/**
 * Returns the JSON of an account with its first `limit` balances, or undefined if the leaf is not an account. Other
 * users cannot crowd this list, because only the account's own signers can open balances in it.
 */
export function accountJson({ leaf, index }: PendingState, account: number, limit: number): JsonValue | undefined {
  const found = leaf(account);
  if (found?.kind !== "Account") return undefined;
  const balances = index.balancesOf(account, { after: 0, limit });
  return {
    balances: balances.map((balance) => leafJson(balance, leaf(balance) as Leaf)),
    ...(leafJson(account, found) as object),
  };
}

/** JSON of an owner's main accounts. */
export function accountsJson(state: PendingState, owner: Uint8Array): readonly JsonValue[] {
  const accounts = state.index.mainAccountsOf(owner, MAX_ACCOUNTS);
  return accounts.map((account) => accountJson(state, account, MAX_BALANCES) as JsonValue);
}

/** Returns a session's field `extraTimeUntil` in Unix seconds, or no field if its turn has no extra time. */
function extraTimeJson({ extraTimeUntil, halt }: PendingState, index: number): { extraTimeUntil?: string } {
  const until = extraTimeUntil(index);
  return until === undefined ? {} : { extraTimeUntil: `${unixTime(halt, until)}` };
}

/** JSON of a session with its game and players, and its deadlines in Unix seconds; undefined if there is none. */
export function sessionJson(pending: PendingState, index: number): JsonValue | undefined {
  const { leaf, halt } = pending;
  const session = leaf(index);
  if (session?.kind !== "Session") return undefined;
  const { stake, moveSeconds, lifeSeconds, opening, startBy, extensions, state, items, seats, players } = session;
  const guests = Array.from({ length: session.guests.length / 20 }, (_, i) =>
    session.guests.subarray(20 * i, 20 * (i + 1)),
  );
  const [deadline, endsBy] = [session.deadline, session.endsBy].map((time) =>
    time === 0n ? 0n : unixTime(halt, time),
  );
  const game = leaf(session.game) as LeafOf<"Game">;
  return {
    index,
    phase: PHASES[session.phase === RUNNING ? 1 : 0],
    game: leafJson(session.game, game),
    seats: players,
    ...(jsonOf({
      stake,
      moveSeconds,
      lifeSeconds,
      deadline,
      endsBy,
      opening,
      startBy,
      extensions,
      guests,
      state,
      items,
    }) as object),
    ...extraTimeJson(pending, index),
    players: seats.slice(0, session.joined).map(({ balance, key, nonce }, player) => {
      const { account } = leaf(balance) as LeafOf<"Balance">;
      const { owner, keys } = leaf(account) as LeafOf<"Account">;
      const slot = keys.findIndex(({ address, expiry }) => expiry !== 0n && same(address, key)) + 1;
      return jsonOf({ player, balance, account, owner, key, slot, nonce });
    }),
  };
}

/**
 * Returns the JSON of the fields that moves have changed in a session, or undefined if anything other than moves has
 * changed it.
 * @param changes The changes to the session's leaf, in order.
 */
export function moveJson(pending: PendingState, index: number, changes: readonly Change[]): JsonValue | undefined {
  const session = changes.at(-1)?.after;
  if (session?.kind !== "Session" || !changes.every(isMove)) return undefined;
  const { opening, state, extensions, seats } = session;
  const deadline = unixTime(pending.halt, session.deadline);
  const endsBy = unixTime(pending.halt, session.endsBy);
  const nonces = seats.map(({ nonce }) => nonce);
  return jsonOf({ opening, state, deadline, endsBy, extensions, nonces, ...extraTimeJson(pending, index) });
}

/** Returns true if a change advances a seat's nonce in a running session, and gives no seat to another key. */
function isMove({ before, after }: Change): boolean {
  if (before?.kind !== "Session" || after?.kind !== "Session") return false;
  if (before.phase !== RUNNING || before.opening !== after.opening) return false;
  const hasSameKeys = before.seats.every(({ key }, seat) => same(key, after.seats[seat]?.key ?? NO_ADDRESS));
  return hasSameKeys && before.seats.some(({ nonce }, seat) => nonce !== after.seats[seat]?.nonce);
}

/** Returns the JSON of a table for its seats: the session or null, and the result if the table was paid out. */
export function tableJson(state: PendingState, index: number): Record<string, JsonValue> {
  const leaf = state.leaf(index);
  return {
    session: sessionJson(state, index) ?? null,
    ...(leaf?.kind === "FinishedSession" && { finished: leafJson(index, leaf) }),
  };
}

interface ChangedOwner {
  readonly owner: Uint8Array;
  readonly leaves: Set<number>;
}

/** Groups the indices of changed leaves by the address of their owner. */
export function ownersOf({ leaf }: PendingState, changes: readonly Change[]): Iterable<ChangedOwner> {
  const owners = new Map<string, ChangedOwner>();
  const note = (owner: Uint8Array, index: number): void => {
    const known = owners.get(addressKey(owner)) ?? { owner, leaves: new Set<number>() };
    known.leaves.add(index);
    owners.set(addressKey(owner), known);
  };
  for (const { index, before, after } of changes) {
    for (const each of [before, after]) {
      if (each === undefined) continue;
      if ("owner" in each) note(each.owner, index);
      else if ("account" in each) {
        const account = leaf(each.account);
        if (account?.kind === "Account") note(account.owner, index);
      }
    }
  }
  return owners.values();
}
