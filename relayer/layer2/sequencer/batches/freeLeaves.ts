import { isFree } from "../../../../protocol/layer2/transition/seats";
import { placedAt, withoutPrefixes } from "../../../../protocol/layer2/transactions/transactions";
import type { Clock } from "../../../../runtime/ports";
import type { Prepared } from "./assembler";
import type { Change } from "../execution/draft";
import type { Engine } from "../execution/engine";
import { leafOf } from "./pendingState";

/**
 * How long a leaf must have been free before it is reused. The delay lets players read a finished session's result and
 * fetch its proof.
 */
export const RETENTION_MS = 3_600_000;

/** Tracks the leaves that new game sessions can reuse, which are those of closed sessions and of removed items. */
export class FreeLeaves {
  /** The time at which each leaf became free, oldest first. */
  private readonly since = new Map<number, number>();

  constructor(private readonly clock: Pick<Clock, "monotonic">) {}

  update(changes: readonly Pick<Change, "index" | "after">[]): void {
    for (const { index, after } of changes) {
      if (!isFree(after)) this.since.delete(index);
      else if (!this.since.has(index)) this.since.set(index, this.clock.monotonic());
    }
  }

  /** Forgets leaves whose creation was rolled back. */
  truncate(nextLeaf: number): void {
    for (const index of this.since.keys()) if (index >= nextLeaf) this.since.delete(index);
  }

  /**
   * Assigns the leaf that has been free the longest to a `SessionOpen`, provided that it has been free for at least
   * `RETENTION_MS`. Otherwise, returns the transaction unchanged.
   */
  place(prepared: Prepared): Prepared {
    const { signed, bytes, hash } = prepared;
    if (signed.transaction.kind !== "SessionOpen") return prepared;
    const [oldest] = this.since;
    if (oldest === undefined || oldest[1] + RETENTION_MS > this.clock.monotonic()) return prepared;
    const [at] = oldest;
    return { signed: { ...signed, at }, bytes: placedAt(at, bytes), hash };
  }
}

/**
 * Prepares a logged transaction for re-execution on a different state. A `SessionOpen` retains its assigned leaf if
 * possible, because the players signed that index. If the leaf is not available, the assignment is removed and the
 * session gets a new leaf.
 */
export function placeAgain(engine: Engine, prepared: Prepared): Prepared {
  const { transaction, signature, at } = prepared.signed;
  if (at === undefined || (at < engine.ledger.nextLeaf && isFree(leafOf(engine, at)))) return prepared;
  const bytes = withoutPrefixes(prepared.signed, prepared.bytes);
  return { signed: { transaction, signature }, bytes, hash: prepared.hash };
}
