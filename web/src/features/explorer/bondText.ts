import { signal } from "@preact/signals";
import { nameFilter, type NamedEvent } from "../../../../protocol/api/indexedEvents";
import type { IndexedEvent, Page } from "../../../../protocol/api/indexerApi";
import { ask } from "../../../../sdk/site/server";
import { server } from "../../chain/networkState";
import { COS, roundedAmountOf } from "./format";

/** The index of a pool that was never slashed, at which one share is worth one wei. Mirrors `SCALE` in `BondMath`. */
const SCALE = 10n ** 27n;

/** The index of the validator's pool at the time of each event, by the event's key. */
const indexes = signal<ReadonlyMap<string, bigint>>(new Map());
const requested = new Set<string>();

async function loadIndex({ key, args }: IndexedEvent): Promise<void> {
  const path = `/api/events?address=${args.validator}&${nameFilter("BondSlashed")}&before=${key}&limit=1`;
  const { rows } = await ask<Page<NamedEvent<"BondSlashed">>>(server, path);
  const index = BigInt(rows[0]?.args.index ?? SCALE);
  indexes.value = new Map(indexes.peek()).set(key, index);
}

/**
 * Formats the COS that shares of a validator's pool were worth at the time of an event. That depends on the pool's last
 * slashing before it, so the amount is left out until the indexer has responded. A component that calls this is then
 * rendered again.
 */
export function bondText(event: IndexedEvent, shares: bigint): string {
  if (!requested.has(event.key)) {
    requested.add(event.key);
    loadIndex(event).catch(() => requested.delete(event.key));
  }
  const index = indexes.value.get(event.key);
  return index === undefined ? COS.symbol : roundedAmountOf(`${(shares * index) / SCALE}`, COS);
}
