import { hexlify } from "ethers";
import type { Leaf, LeafOf } from "../../../../protocol/layer2/ledger/leaves";
import { RUNNING } from "../../../../protocol/layer2/ledger/leaves";
import type { Change } from "../execution/draft";
import type { SubmissionResult } from "../intake/intake";
import { addressKey, type OwnerIndex } from "../execution/ownerIndex";
import type { BatchStatus, Receipt } from "../execution/receipts";
import { refused } from "../intake/refusals";
import { jsonOf, leafJson, type JsonValue } from "./leafJson";
import { unixTime, type Halt } from "../../../../protocol/layer2/transition/gameClock";

/** The pending state, for the API. */
export interface PendingState {
  readonly leaf: (index: number) => Leaf | undefined;
  readonly index: OwnerIndex;
  readonly halt: Halt;
}

const PHASES = ["waiting", "running"] as const;

/** JSON of a receipt; `statusOf` returns the status of its batch. */
export function receiptJson(receipt: Receipt, statusOf: (batch: bigint) => BatchStatus): JsonValue {
  const { hash, kind, place, nonce, leaves, dropped } = receipt;
  const base = {
    hash: hexlify(hash),
    kind,
    status: dropped === undefined ? statusOf(place.batch) : "rolledBack",
    batch: place.batch.toString(),
    segment: place.segment,
    position: place.position,
    leaves: [...leaves],
  };
  return {
    ...base,
    ...(nonce !== undefined && { nonce: nonce.toString() }),
    ...(dropped !== undefined && { error: dropped.code, message: dropped.message }),
  };
}

/** JSON answer to a submitted transaction. */
export function resultJson(result: SubmissionResult, statusOf: (batch: bigint) => BatchStatus): JsonValue {
  if ("receipt" in result) return receiptJson(result.receipt, statusOf);
  const { code, message, nonce } = result.refused;
  return {
    ...(result.hash !== undefined && { hash: hexlify(result.hash) }),
    error: code,
    message,
    ...(nonce !== undefined && { nonce: nonce.toString() }),
  };
}

export const busyMessage = refused("BUSY").message;

/** Most accounts in a list, and most balances of each: together as many leaves as a page has. */
const MOST_LISTED = 16;

/** JSON of an account with its first `limit` balances; undefined if there is none. Only its owner can open balances. */
export function accountJson({ leaf, index }: PendingState, account: number, limit: number): JsonValue | undefined {
  const found = leaf(account);
  if (found?.kind !== "Account") return undefined;
  const balances = index.balancesOf(account, { after: 0, limit });
  return {
    ...(leafJson(account, found) as object),
    balances: balances.map((balance) => leafJson(balance, leaf(balance) as Leaf)),
  };
}

/**
 * JSON of an owner's accounts: first those that have signed something, which strangers cannot bring about, then the
 * oldest ones.
 */
export function accountsJson(state: PendingState, owner: Uint8Array): readonly JsonValue[] {
  const page = { after: 0, limit: MOST_LISTED };
  const leaves = new Set([...state.index.signedAccountsOf(owner, page), ...state.index.leavesOf(owner, page)]);
  const accounts = [...leaves].filter((each) => state.leaf(each)?.kind === "Account").slice(0, MOST_LISTED);
  return accounts.map((account) => accountJson(state, account, MOST_LISTED) as JsonValue);
}

/** JSON of a session with its game and players, and its deadlines in Unix seconds; undefined if there is none. */
export function sessionJson({ leaf, halt }: PendingState, index: number): JsonValue | undefined {
  const session = leaf(index);
  if (session?.kind !== "Session") return undefined;
  const { stake, moveSeconds, lifeSeconds, opening, state, items, balances, players } = session;
  const [deadline, endsBy] = [session.deadline, session.endsBy].map((time) =>
    time === 0n ? 0n : unixTime(halt, time),
  );
  const game = leaf(session.game) as LeafOf<"Game">;
  return {
    index,
    phase: PHASES[session.phase === RUNNING ? 1 : 0],
    game: leafJson(session.game, game),
    seats: players,
    ...(jsonOf({ stake, moveSeconds, lifeSeconds, deadline, endsBy, opening, state, items }) as object),
    players: balances.flatMap((balance, player): JsonValue[] => {
      const held = balance === 0 ? undefined : leaf(balance);
      const account = held?.kind === "Balance" ? leaf(held.account) : undefined;
      if (held?.kind !== "Balance" || account?.kind !== "Account") return [];
      const { owner, key } = account;
      return [{ player, balance, account: held.account, owner: hexlify(owner), key: hexlify(key) }];
    }),
  };
}

interface ChangedOwner {
  readonly owner: Uint8Array;
  readonly leaves: Set<number>;
}

/** Changed leaves by owner. */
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
