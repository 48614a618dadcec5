import { isFree } from "../../../../protocol/layer2/transition/seats";
import { AT_BYTES, placedAt } from "../../../../protocol/layer2/transactions/transactions";
import type { Clock } from "../../../../runtime/ports";
import type { Prepared } from "./assembler";
import type { Change } from "../execution/draft";
import type { Engine } from "../execution/engine";
import { leafOf } from "./pendingState";

/** Time for which a free leaf is not reused: players can read a finished session's end, and fetch its proof. */
export const RETENTION_MS = 3_600_000;

/** Leaves that new sessions can take: those of closed sessions, and of items that are gone. */
export class FreeLeaves {
  /** Time since which each is free, oldest first. */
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

  /** Gives a `SessionOpen` the leaf that has been free for longest, if one has been for `RETENTION_MS`. */
  place(prepared: Prepared): Prepared {
    const { signed, bytes, hash } = prepared;
    if (signed.transaction.kind !== "SessionOpen") return prepared;
    const [oldest] = this.since;
    if (oldest === undefined || oldest[1] + RETENTION_MS > this.clock.monotonic()) return prepared;
    const [at] = oldest;
    return { signed: { ...signed, at }, bytes: placedAt(at, bytes), hash };
  }
}

/** A logged transaction for another state: a session keeps its leaf, which its players signed, unless that is taken. */
export function placeAgain(engine: Engine, prepared: Prepared): Prepared {
  const { at, ...signed } = prepared.signed;
  if (at === undefined || (at < engine.ledger.nextLeaf && isFree(leafOf(engine, at)))) return prepared;
  return { signed, bytes: prepared.bytes.subarray(AT_BYTES), hash: prepared.hash };
}
